namespace Apparat.Scenarios;

/// <summary>A scenario or a change that cannot be used, with everything to say about it.</summary>
public sealed class ScenarioException(ReadResult result)
    : Exception($"{result.Diagnostics.Count(d => d.Severity == Severity.Error)} error(s) in the scenario.")
{
    /// <summary>What reading gave.</summary>
    public ReadResult Result { get; } = result;

    /// <summary>The mistakes in a file other than a scenario, with its lines if they are to be quoted.</summary>
    internal static ScenarioException Of(IEnumerable<Diagnostic> errors, string? file = null, IEnumerable<string>? lines = null)
    {
        var none = ImmutableDictionary<string, ImmutableArray<string>>.Empty;
        return new(new(null, [.. errors], file is null ? none : none.Add(file, [.. lines ?? []]), []));
    }
}
