namespace Apparat.Reviewing.Asking;

/// <summary>What a question tells of those whom a quorum needs by name, as in "ten members, including one officer".</summary>
internal sealed class AbsenceReader(Inquiry asked, RuleIndex rules)
{
    // So many words may stand between a number and those whom it counts.
    private const int Reach = 5;

    private readonly HashSet<string> _away = [.. PhraseList.Cues.Words(Cue.IsAway, asked.Stems).SelectMany(OfficialsIn)];

    public bool SaysWhoWasAway => _away.Count > 0;

    /// <summary>Whether it says how many of those who came sit on the board.</summary>
    public bool SaysHowManySeated =>
        asked
            .Stems.Where(
                (stem, at) =>
                    StemTokenizer.Number(stem) < asked[Counted.Present]
                    && PhraseList.Cues.NamesAround(asked.Stems, at).Contains(Cue.SeatedPresent)
            )
            .Any();

    /// <summary>Whether it says anything of who was there, besides how many.</summary>
    public bool SaysWho =>
        SaysWhoWasAway || OfficesIn(asked.Stems).Any() || asked.Stems.Any(stem => stem is "but" or "except" or "not" or "them" or "whom");

    // "The Treasurer and one other officer" are two.
    private bool NamesAnOfficer => OfficesIn([.. asked.Stems.Where((_, at) => at > 0 && asked.Stems[at - 1] is "the" or "our")]).Any();

    /// <summary>The offices that some stems name. The chair has its id.</summary>
    public static IEnumerable<string> OfficesIn(string[] stems) =>
        stems
            .Where((stem, at) => PhraseList.Cues.Lists(Cue.Office, stem) && stems.ElementAtOrDefault(at - 1) != "vic")
            .Select(stem => stem is "president" or "chairman" or "chairperson" ? BodyIds.Chair : stem);

    /// <summary>Whether it shows that they were missing.</summary>
    public bool ShowsMissing(RuleRow quorum)
    {
        if (ConditionOf(quorum) is not { } words)
            return false;
        var needed = OfficialsIn(words).ToHashSet();
        var (offices, isChoice) = (OfficesIn(words).ToHashSet(), words.Contains("or") || words.Contains("1"));
        return (_away.Overlaps(needed) && (_away.IsSupersetOf(offices.Count > 0 ? offices : needed) || !isChoice))
            || SeatedBeyond(words, quorum) < 0;
    }

    /// <summary>Whether it shows that they were there. That takes a condition which asks only for some offices, or for a number of officers.</summary>
    public bool ShowsPresent(RuleRow quorum)
    {
        if (
            ConditionOf(quorum) is not { } words
            || SaysWhoWasAway
            || asked.Cues.Contains(Cue.Negation)
            || asked.OnCounting.Contains(MeetingPhrase.SomeLeft)
        )
            return false;
        var (needed, hasAnd) = (OfficesIn(words).ToHashSet(), words.Skip(1).Contains("and"));
        if (needed.Count == 0)
            return SeatedBeyond(words, quorum) >= 0 && !words.SkipWhile(stem => !IsSeated(stem)).Contains("and");
        var came = PhraseList.Cues.Words(Cue.OfficeCame, asked.Stems).SelectMany(OfficesIn).ToHashSet();
        return !words.Any(stem => StemTokenizer.Number(stem) > 1) && words.Contains("or") && !hasAnd
            ? came.Overlaps(needed)
            : !words.Any(stem => StemTokenizer.Number(stem) is not null || IsSeated(stem) || stem == "vic") && came.IsSupersetOf(needed);
    }

    /// <summary>The question without the number of officers among those present, once that has met the condition.</summary>
    public Inquiry WithoutOfficers(RuleRow quorum) =>
        ShowsPresent(quorum) && NumbersOf(asked.Stems, quorum) is [var officers] && officers < asked[Counted.Present]
            ? asked with
            {
                Unplaced = asked.Unplaced.Remove(officers),
                Unused = asked.Unused.Remove(officers),
            }
            : asked;

    private string[]? ConditionOf(RuleRow quorum) =>
        quorum.NeedsCertainPeople
        && rules.Of(quorum) is [var source, ..]
        && PhraseList.Cues.StartOf(Cue.CertainPeople, source.Stems) is { } start
            ? source.Stems[start..]
            : null;

    private static bool IsSeated(string stem) => PhraseList.Cues.Lists(Cue.Seated, stem);

    private static IEnumerable<string> OfficialsIn(string[] stems) =>
        [
            .. OfficesIn(stems),
            .. stems.Where(IsSeated).Select(_ => BodyIds.Board),
            .. stems.Where(stem => stem is "advisor" or "adviser").Select(_ => "adviser"),
        ];

    // "Fourteen came, but only two were on the committee" lacks one, where the clause goes on "of whom three must be on the committee".
    private int? SeatedBeyond(string[] condition, RuleRow quorum)
    {
        if (condition.Any(stem => stem is "not" or "or") || asked.Story.Contains("not") || NamesAnOfficer)
            return null;
        return (NumbersOf(condition, quorum), NumbersOf(asked.Stems, quorum)) is ([var needed, ..], [var came]) ? came - needed : null;
    }

    // The 3 of "three (3) of the five officers".
    private static List<int> NumbersOf(string[] stems, RuleRow quorum)
    {
        // At a meeting of the board, "five of the board" are all who came.
        Func<string, bool> isMeant = quorum.Key.Body == BodyIds.Members ? IsSeated : StemTokenizer.Stem("officer").Equals;
        string[] words = [.. stems.Where((stem, at) => at == 0 || stem != stems[at - 1])];
        return
        [
            .. from at in Enumerable.Range(0, words.Length)
            where
                StemTokenizer.Number(words[at]) is not null
                && words[..at] is not ([.., "of", "the" or "our"] or [.., "of" or "hav" or "has"])
            let after = words[(at + 1)..] is ["of", "the" or "our", var whole, .. var rest] && StemTokenizer.Number(whole) is not null
                ? rest
                : words[(at + 1)..]
            where
                after
                    .Take(Reach)
                    .TakeWhile(stem => StemTokenizer.Number(stem) is null && stem is not ("," or "." or "and" or "but"))
                    .Any(isMeant)
            select StemTokenizer.Number(words[at])!.Value,
        ];
    }
}
