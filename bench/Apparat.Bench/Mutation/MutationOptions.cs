using System.Globalization;

namespace Apparat.Bench;

/// <summary>Which mutants to try: so many that compile, in the order of a seed, from some folders or files.</summary>
internal sealed record MutationOptions(int Count, ulong Seed)
{
    public const string Usage = "--mutants COUNT SEED FOLDER_OR_FILE... [--workers N] [--cap SECONDS] [--only NUMBER]...";

    public List<string> Places { get; private init; } = [];

    public int Workers { get; private init; } = Environment.ProcessorCount;

    /// <summary>The processor time in which a test must notice a mutant.</summary>
    public TimeSpan Cap { get; private init; } = TimeSpan.FromMinutes(5);

    /// <summary>The numbers of mutants to try again; empty for any.</summary>
    public List<int> Only { get; private init; } = [];

    /// <summary>Null if the words do not follow <see cref="Usage"/>.</summary>
    public static MutationOptions? Read(string[] words) =>
        words is [var first, var second, .. var rest]
        && Positive(first) is { } count
        && ulong.TryParse(second, CultureInfo.InvariantCulture, out var seed)
            ? new MutationOptions(count, seed).With(rest)
            : null;

    private static int? Positive(string word) =>
        int.TryParse(word, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;

    private MutationOptions? With(string[] words) =>
        words switch
        {
            [] when Places is not [] => this,
            ["--workers", var word, .. var rest] when Positive(word) is { } workers => (this with { Workers = workers }).With(rest),
            ["--cap", var word, .. var rest] when Positive(word) is { } cap => (this with { Cap = TimeSpan.FromSeconds(cap) }).With(rest),
            ["--only", var word, .. var rest] when Positive(word) is { } number => (this with { Only = [.. Only, number] }).With(rest),
            [var place, .. var rest] when Path.Exists(place) => (this with { Places = [.. Places, place] }).With(rest),
            _ => null,
        };
}
