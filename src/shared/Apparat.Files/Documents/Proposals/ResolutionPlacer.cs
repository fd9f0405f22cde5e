namespace Apparat.Files;

/// <summary>Works a resolution into the files of the current rules.</summary>
internal static class ResolutionPlacer
{
    private const string NotUnderstood =
        "Apparat does not understand this as a change of wording. If it is one, write it like this: In section 3, strike \"old words\" and insert \"new words\". Or: Section 3 is amended to read: \"new text\".";

    private static readonly string[] Kinds =
    [
        "constitution",
        "bylaws",
        "charter",
        "statutes",
        "articlesofincorporation",
        "articlesofassociation",
        "standingorders",
        "standingrules",
        "electionrules",
        "houserules",
    ];

    /// <summary>Gives the sentences that could not be placed.</summary>
    public static List<(string Text, string Problem)> Place(Resolution resolution, IReadOnlyList<EditedRules> files)
    {
        var unplaced = new List<(string, string)>();
        foreach (var sentence in resolution.Sentences)
        {
            if (Place(sentence, resolution.Renumbers || sentence.Renumbers, files) is { } problem)
                unplaced.Add((sentence.Text, problem));
        }
        return unplaced;
    }

    private static string? Place(AmendingSentence sentence, bool renumbers, IReadOnlyList<EditedRules> files)
    {
        if (sentence.Instructions is [])
            return NotUnderstood;
        var named = FilesCalled(sentence.Instrument, files);
        if (named is [])
            return $"The instruction amends the {sentence.Instrument}, and the current rules have another name. Name that file too.";
        var cited = sentence.Instructions.SelectMany(instruction => instruction.Clauses).FirstOrDefault();
        if ((named.Count == 1 ? named : named.FindAll(file => cited is not null && file.Finder.Find(cited) is not [])) is not [var rules])
            return "It is not clear in which file of the current rules this belongs. Add its name, as in \"section 3 of the Constitution\".";
        var placer = new InstructionPlacer(rules, renumbers);
        return rules.Attempt(() =>
        {
            foreach (var instruction in sentence.Instructions)
                placer.Place(instruction);
        });
    }

    private static List<EditedRules> FilesCalled(string? instrument, IReadOnlyList<EditedRules> files)
    {
        if (instrument is null)
            return [.. files];
        var kind = Plain(instrument);
        var called = files.Where(file => NameOf(file).Contains(kind, StringComparison.Ordinal)).ToList();
        // "The rules" can mean any of them, and one file may hold a constitution and its by-laws.
        bool MayBeIt(EditedRules file) =>
            !Kinds.Contains(kind)
            || !Kinds.Any(other => NameOf(file).Contains(other, StringComparison.Ordinal))
            || file.Pieces.Exists(piece =>
                piece.Role == PieceRole.Heading && Plain(piece.Original).Contains(kind, StringComparison.Ordinal)
            );
        return called is [] ? [.. files.Where(MayBeIt)] : called;
    }

    private static string NameOf(EditedRules file) =>
        Plain(
            $"{Path.GetFileName(file.Outline.Source.FileName)} {DocumentAssembler.Title(file.Outline)} {file.Outline.Paragraphs.FirstOrDefault(first => !ProseHeuristics.EndsSentence(first.Text))?.Text}"
        );

    private static string Plain(string name) =>
        string.Concat(name.Where(char.IsLetter)).ToLowerInvariant().Replace("byelaws", "bylaws", StringComparison.Ordinal);
}
