namespace Apparat.Reviewing;

internal enum RunKind
{
    Kept,
    Struck,
    Inserted,
}

/// <summary>Some words of a redline, with the spaces around them.</summary>
internal sealed record RedlineRun(RunKind Kind, string Text);

/// <summary>
/// Two versions of a text in one. Its kept and inserted runs are the new text. Its kept and struck runs are the old one, apart from spaces
/// and the style of quotation marks.
/// </summary>
internal sealed record Redline(ImmutableArray<RedlineRun> Runs)
{
    private const string Gap = "…";

    public bool HasChanges => Runs.Any(run => run.Kind != RunKind.Kept);

    public ImmutableArray<MarkedWords> Before => Without(RunKind.Inserted);

    public ImmutableArray<MarkedWords> After => Without(RunKind.Struck);

    public static Redline Between(string before, string after)
    {
        var reader = new PhraseReader();
        return Of(before, after, PhraseEdit.Between(reader.Read(before), reader.Read(after)));
    }

    public static Redline Of(string before, string after, List<PhraseEdit> edits)
    {
        var (runs, at) = (new List<RedlineRun>(), 0);
        foreach (var edit in PhraseEdit.Joined(edits))
        {
            var (gone, come) = (Around(edit.Struck, before), Around(edit.Inserted, after));
            // The spaces that both versions have around an edit are kept.
            for (; gone.Start < gone.End && come.Start < come.End && AreSpaces(gone.Start, come.Start); gone.Start++)
                come.Start++;
            for (; gone.Start < gone.End && come.Start < come.End && AreSpaces(gone.End - 1, come.End - 1); gone.End--)
                come.End--;
            runs.Add(new(RunKind.Kept, after[at..come.Start]));
            runs.Add(new(RunKind.Struck, before[gone.Start..gone.End]));
            runs.Add(new(RunKind.Inserted, after[come.Start..come.End]));
            at = come.End;
        }
        return new([.. runs.Append(new(RunKind.Kept, after[at..])).Where(run => run.Text.Length > 0)]);

        bool AreSpaces(int old, int now) => char.IsWhiteSpace(before[old]) && before[old] == after[now];
    }

    /// <summary>The redline with at most so many unchanged words on each side of an edit. Without an edit, only the first ones stay.</summary>
    public Redline Shortened(int context) =>
        new([
            .. Runs.Select(
                (run, at) =>
                    run.Kind == RunKind.Kept
                        ? run with
                        {
                            Text = Cut(run.Text, at > 0 || Runs.Length == 1 ? context : 0, at < Runs.Length - 1 ? context : 0),
                        }
                        : run
            ),
        ]);

    /// <summary>About so many of the first words of a text.</summary>
    public static string Opening(string text, int words) => Cut(text, words, 0);

    // A gap takes a place itself, so it stands for at least three words.
    private static string Cut(string text, int first, int last)
    {
        var words = text.Split(' ');
        var (head, tail) = (first + (first > 0 && words[0] == "" ? 1 : 0), last + (last > 0 && words[^1] == "" ? 1 : 0));
        return words.Length < head + tail + 3 ? text : string.Join(' ', [.. words[..head], Gap, .. words[^tail..]]);
    }

    // From the end of the phrase before to the start of the phrase after.
    private static (int Start, int End) Around(ArraySegment<ComparedPhrase> part, string text)
    {
        var (all, next) = (part.Array!, part.Offset + part.Count);
        return (part.Offset == 0 ? 0 : all[part.Offset - 1].End, next == all.Length ? text.Length : all[next].Start);
    }

    private ImmutableArray<MarkedWords> Without(RunKind other) =>
        [.. Runs.Where(run => run.Kind != other).Select(run => new MarkedWords(run.Text, run.Kind != RunKind.Kept))];
}
