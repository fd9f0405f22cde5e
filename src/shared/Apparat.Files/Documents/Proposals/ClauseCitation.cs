using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>One number of a citation.</summary>
/// <param name="Word">"article", "section" or the like; empty if it has none.</param>
/// <param name="Numeral">"IV", "7.3", "b".</param>
/// <param name="IsBracketed">Whether it is written "(b)".</param>
internal sealed record CitationStep(string Word, string Numeral, bool IsBracketed = false)
{
    public static CitationStep Of(NumberingLabel label) => new(label.Word, label.Numeral, label.Mark != '.');

    /// <summary>The lower, the further out.</summary>
    public double Rank => IsBracketed || Word.Length == 0 ? DivisionHierarchy.Usual("paragraph") + 1 : DivisionHierarchy.Usual(Word);

    public bool IsDotted => ClauseNumerals.PrefixOf(Numeral).Length > 0;
}

/// <summary>How a resolution names a part of the rules: "Article IV, Section 2(b)", "paragraph (b) of rule 12".</summary>
/// <param name="Steps">Its numbers, outermost first.</param>
internal sealed record ClauseCitation(IReadOnlyList<CitationStep> Steps)
{
    /// <summary>What every citation begins with.</summary>
    public const string Start = $@"({Word}s? ?({Numeral}|{Bracket})|{Bare})";

    private const string Word =
        @"(\b(sub-? ?)?(?<word>article|section|clause|rule|bye?-?law|paragraph|item|part|chapter|regulation|statute|standing order|title|division|schedule|appendix|annex|exhibit)|\b(?<word>art|sec|para)\b\.?|§?(?<word>§))";
    private const string Single =
        @"([0-9]{1,4}[A-Za-z]?|(?-i:[IVXL]{1,7}|[A-Z]|[b-z]|[ivx]{2,4}|a(?=[ ,.:]))|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve)\b";
    private const string Numeral = $@"((?<![a-z])|(?=[0-9]))(?<numeral>{Single}(\.{Single}|-([0-9]{{1,3}}|(?-i:[A-Z]))\b)*)";
    private const string Bracket = @"\((?<bracket>[0-9]{1,3}[a-z]?|[a-z]{1,2}|[ivx]{3,5})\)";
    private const string Bare = @"(?<![\w$.])(?<numeral>[0-9]{1,3}((\.[0-9]{1,3})+\b|(?=\(\w{1,4}\))))";

    // "Article IV (Officers), Section 2" and "Article IV – Officers, Section 2".
    private const string WithHeading =
        @"( \((?<heading>(?-i:\p{Lu})[^()\n]{3,60})\)|,? \(?((en)?titled|under) [""“](?<heading>[^""”\n]{1,60})[""”]\)?|, [""“][^""”\n]{1,60}[""”],?(?= (is|be|section|of the)\b)"
        + @"|(,|:|\.| ?[-–—])? (?!(strike|delete|insert|add|replace|amend|repeal|change|remove|omit|substitute|is|be|of|in|the|section|article|clause|rule|paragraph)\b)(?-i:\p{Lu})\w+( ((?-i:\p{Lu})\w+|of|and|the)){0,5}?(?=[,:]|\.? (section|is|be|by|to read|of the)\b))?";

    private static readonly Regex Group = AmendingWords.Pattern(
        $@"\G({Word}(?<plural>s)? ?({Numeral}|{Bracket})|{Bare})( ?{Bracket})*{WithHeading}"
    );
    private static readonly Regex Further = AmendingWords.Pattern($@"\G((?<range> (through|to) | ?– ?)|,? and |, )({Numeral}|{Bracket})");
    private static readonly Regex Joint = AmendingWords.Pattern(@"\G(,? (?<outward>of|in) |(?<stop>\.) |,? | ?[-–—] ?)");
    private static readonly Regex Anywhere = AmendingWords.Pattern(Start);

    /// <summary>The heading that it gives with its number, if any.</summary>
    public string Heading { get; init; } = "";

    /// <summary>For a range of sections, the last of them.</summary>
    public CitationStep? Through { get; init; }

    /// <summary>The citation of a numbered section.</summary>
    public static ClauseCitation Of(OutlineSection section) =>
        new([
            .. section
                .Path.Select(outer => outer.Label)
                .OfType<NumberingLabel>()
                .Where(label => !label.IsBullet)
                .Select(CitationStep.Of)
                .Reverse(),
        ]);

    /// <summary>The first citation in some words, if there is any.</summary>
    public static ClauseCitation? In(string text) =>
        Anywhere.Match(text) is { Success: true, Index: var at } ? Read(text, ref at).FirstOrDefault() : null;

    /// <summary>Each place in some words that names clauses with a word such as "section", and what it names.</summary>
    public static IEnumerable<(Range Place, List<ClauseCitation> Cited)> AllIn(string text)
    {
        for (var at = 0; Anywhere.Match(text, at) is { Success: true } start; at = Math.Max(at, start.Index + start.Length))
        {
            at = start.Index;
            if (start.Groups["word"].Success && Read(text, ref at) is [_, ..] cited)
                yield return (start.Index..at, cited);
        }
    }

    /// <summary>Itself, or each clause of its range.</summary>
    public IEnumerable<ClauseCitation> EachOfRange()
    {
        const int LongestRange = 30;
        if (Through is not { } last)
            return [this];
        var first = Steps[^1];
        var numerals =
            from start in ClauseNumerals.Read(ClauseNumerals.Split(first.Numeral)[^1])
            join end in ClauseNumerals.Read(ClauseNumerals.Split(last.Numeral)[^1]) on start.Style equals end.Style
            where end.Value - start.Value is > 0 and <= LongestRange
            from value in Enumerable.Range(start.Value + 1, end.Value - start.Value)
            select ClauseNumerals.PrefixOf(first.Numeral) + ClauseNumerals.Write(value, start.Style);
        return numerals
            .Prepend(first.Numeral)
            .Append(last.Numeral)
            .Distinct()
            .Select(numeral => new ClauseCitation([.. Steps.SkipLast(1), first with { Numeral = numeral }]));
    }

    /// <summary>Reads the citation that begins at a place, and moves past it. "Sections 5 and 6" are two.</summary>
    public static List<ClauseCitation> Read(string text, ref int at)
    {
        var cited = ReadGroup(text, ref at);
        while (cited.Count > 0 && Joint.Match(text, at) is { Success: true } joint)
        {
            var after = at + joint.Length;
            if (
                ReadGroup(text, ref after) is not [var first, ..] next
                || cited[0].Steps.Any(step => step.Word == first.Steps[0].Word && step.Word.Length > 0 && !step.IsBracketed)
            )
                break;
            var isOuter = joint.Groups["outward"].Success || first.Steps[0].Word is "article" && cited[0].Steps[0].Word is "section";
            var endsSentence = joint.Groups["stop"].Success && cited[0].Steps[^1].Rank >= DivisionHierarchy.Usual("section");
            if (endsSentence || (isOuter ? next : cited).Count > 1)
                break;
            var outer = isOuter ? first : cited[0];
            // In "(b) of Article IV, Section 2" the section lies between the two.
            if (joint.Groups["outward"].Success)
            {
                after = at + joint.Length;
                outer = Read(text, ref after)[0];
            }
            (cited, at) = ((isOuter ? cited : next).ConvertAll(inner => inner with { Steps = [.. outer.Steps, .. inner.Steps] }), after);
        }
        return cited;
    }

    /// <summary>The same clause, where an earlier citation says which part is meant. What this one names itself goes first.</summary>
    public ClauseCitation Within(ClauseCitation? outer) =>
        outer is null || Steps[0].IsDotted
            ? this
            : this with
            {
                Steps =
                [
                    .. outer.Steps.TakeWhile(step => step.Rank < Steps[0].Rank || (Steps[0].IsBracketed && IsOtherList(step))),
                    .. Steps,
                ],
            };

    public override string ToString() =>
        string.Concat(
            Steps
                .Where((step, at) => step.Word.Length > 0 || !Steps.Skip(at + 1).Any(inner => inner.IsDotted))
                .Select(
                    (step, at) =>
                        step.IsBracketed ? $"({step.Numeral})"
                        : step.Word.Length > 0 ? $"{(at > 0 ? ", " : "")}{Writing.Capital(step.Word)} {step.Numeral}"
                        : at == 0 || step.IsDotted ? $"{(at > 0 ? ", " : "")}clause {step.Numeral}"
                        : $".{step.Numeral}"
                )
        );

    private static List<ClauseCitation> ReadGroup(string text, ref int at)
    {
        if (Group.Match(text, at) is not { Success: true } group)
            return [];
        at += group.Length;
        var word = group.Groups["word"].Value.ToLowerInvariant() switch
        {
            "art" => "article",
            "sec" or "§" => "section",
            "para" => "paragraph",
            var other => other,
        };
        List<ClauseCitation> cited = [new([.. StepsOf(group, word)]) { Heading = group.Groups["heading"].Value }];
        while (group.Groups["plural"].Success && Further.Match(text, at) is { Success: true } further)
        {
            at += further.Length;
            var step = StepsOf(further, word).First();
            if (further.Groups["range"].Success)
                cited[^1] = cited[^1] with { Through = step };
            else
                cited.Add(new([.. step.IsBracketed ? cited[^1].Steps.SkipLast(1) : [], step]));
        }
        return cited;
    }

    // "Subsection 2" and "item 2" say only that it lies further in.
    private static IEnumerable<CitationStep> StepsOf(Match match, string word)
    {
        var isInner = word is "item" || match.ValueSpan.StartsWith("sub", StringComparison.OrdinalIgnoreCase);
        return match
            .Groups["numeral"]
            .Captures.Select(numeral => new CitationStep(isInner ? "" : word, numeral.Value))
            .Concat(match.Groups["bracket"].Captures.Select(numeral => new CitationStep("", numeral.Value, IsBracketed: true)));
    }

    private bool IsOtherList(CitationStep step) => StyleOf(step) != StyleOf(Steps[0]);

    private static NumeralStyle StyleOf(CitationStep step) =>
        ClauseNumerals.Read(step.Numeral).OrderBy(meaning => meaning.Value).FirstOrDefault().Style;
}
