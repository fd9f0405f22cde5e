namespace Apparat.Files;

/// <summary>Collects the messages about a file, so that one pass reports all mistakes.</summary>
internal sealed class Diagnostics
{
    /// <summary>The most diagnostics that are kept, errors before all else; a file with more errors is rarely the file that was meant.</summary>
    public const int Most = 500;

    // Guesses cost a walk over all names, and nobody reads a hundred of them.
    private const int MostGuesses = 100;

    private readonly List<Diagnostic> _all = [];
    private readonly HashSet<(string File, string Kind)> _open = [];
    private int _errors;
    private int _others;

    /// <summary>Everything collected, in the order of the file.</summary>
    public IReadOnlyList<Diagnostic> All =>
        [
            .. _all.Distinct()
                .OrderBy(d => d.Span.File, StringComparer.Ordinal)
                .ThenBy(d => d.Span.Line)
                .ThenBy(d => d.Span.Column)
                .ThenBy(d => d.Code, StringComparer.Ordinal),
            .. _errors + _others > Most ? [LeftOut] : Array.Empty<Diagnostic>(),
        ];

    /// <summary>Whether anything makes the file unusable.</summary>
    public bool HasErrors => _errors > 0;

    /// <summary>Whether it is still worth looking for what was meant.</summary>
    internal bool MayGuess => _all.Count < MostGuesses;

    /// <summary>Whether the file is unusable and nothing more will be reported.</summary>
    internal bool AreClosed => _errors > Most;

    /// <summary>Sentences that can stand only if another clause allows it, to be judged once all are read.</summary>
    internal List<(Diagnostic Error, Func<Scenario, bool> StandsIn)> Undecided { get; } = [];

    /// <summary>Whether something of a kind is open in a file for the first time: what settles it once settles it everywhere.</summary>
    internal bool IsFirst(string file, string kind) => _open.Add((file, kind));

    /// <summary>The file cannot be used as it stands.</summary>
    public void Error(string code, SourceSpan span, string message, string? expected = null, string? repair = null)
    {
        Add(new(code, Severity.Error, span, message, expected, repair));
    }

    /// <summary>Withdraws the error just reported, if it has one of these codes, so that another reader can try.</summary>
    internal Diagnostic? TakeBack(params ReadOnlySpan<string> codes)
    {
        if (AreClosed || _all is not [.., { Severity: Severity.Error } last] || !codes.Contains(last.Code))
            return null;
        _all.RemoveAt(_all.Count - 1);
        _errors--;
        return last;
    }

    /// <summary>Probably not meant.</summary>
    public void Warning(string code, SourceSpan span, string message, string? expected = null, string? repair = null) =>
        Add(new(code, Severity.Warning, span, message, expected, repair));

    /// <summary>Worth knowing.</summary>
    public void Note(string code, SourceSpan span, string message, string? repair = null) =>
        Add(new(code, Severity.Note, span, message, null, repair));

    // A large charter may give cause for many warnings and is read all the same.
    private Diagnostic LeftOut =>
        new(
            "APP100",
            _errors > Most ? Severity.Error : Severity.Note,
            SourceSpan.Nowhere,
            $"There are more than {Most} messages. The rest are not shown.",
            Repair: "Correct the first ones and check again: others often disappear with them."
        );

    internal void Add(Diagnostic diagnostic)
    {
        var isError = diagnostic.Severity == Severity.Error;
        _ = isError ? _errors++ : _others++;
        // An error takes the place of something less.
        if (_all.Count == Most && isError && _all.FindLastIndex(d => d.Severity != Severity.Error) is >= 0 and var less)
            _all.RemoveAt(less);
        if (_all.Count < Most)
            _all.Add(diagnostic);
    }
}
