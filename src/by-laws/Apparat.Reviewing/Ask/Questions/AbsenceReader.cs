namespace Apparat.Reviewing;

/// <summary>What a question tells of those whom a quorum needs by name, as in "ten members, including one officer".</summary>
internal sealed class AbsenceReader(Inquiry asked, RuleIndex rules)
{
    // So many words may stand between a number and those whom it counts.
    private const int Reach = 7;

    private static readonly string Vice = StemTokenizer.Stem("vice");

    private readonly HashSet<string> _away = [.. PhraseList.Cues.Words(Cue.IsAway, asked.Stems).SelectMany(OfficialsIn)];

    public bool SaysWhoWasAway => _away.Count > 0;

    /// <summary>Whether it says how many of those who came sit on the board.</summary>
    public bool SaysHowManySeated =>
        asked
            .Stems.Where(
                (stem, at) =>
                    StemTokenizer.Number(stem) < asked[NumberRole.Present]
                    && PhraseList.Cues.NamesAround(asked.Stems, at).Contains(Cue.SeatedPresent)
            )
            .Any();

    /// <summary>Whether it says anything of who was there, besides how many.</summary>
    public bool SaysWho =>
        SaysWhoWasAway || OfficesIn(asked.Stems).Any() || asked.Stems.Any(stem => stem is "but" or "except" or "not" or "them" or "whom");

    private HashSet<string> Came => [.. PhraseList.Cues.Words(Cue.OfficeCame, asked.Stems).SelectMany(OfficesIn).Except(_away)];

    private bool TellsOfStandIn => asked.Cues.Contains(Cue.StandIn) && !asked.Cues.Contains(Cue.NoStandIn);

    /// <summary>The offices that some stems name. The chair has its id, and a deputy "vice-" before that of the office.</summary>
    public static IEnumerable<string> OfficesIn(string[] stems) =>
        from at in Enumerable.Range(0, stems.Length)
        where PhraseList.Cues.Lists(Cue.Office, stems[at]) && stems[at] != Vice
        let office = stems[at] is "president" or "chairman" or "chairperson" ? BodyIds.Chair : stems[at]
        select stems.ElementAtOrDefault(at - 1) == Vice ? $"vice-{office}" : office;

    /// <summary>Whether it shows that they were missing. Of a choice between offices, all must have been.</summary>
    public bool ShowsMissing(RuleRow quorum)
    {
        if (ConditionOf(quorum) is not { } words || TellsOfStandIn)
            return false;
        var (offices, officials) = (OfficesIn(words).ToHashSet(), OfficialsIn(words).ToHashSet());
        var isChoice = words.Contains("or") || (offices.Count > 1 && words.Any(stem => StemTokenizer.Number(stem) is not null));
        var areAllAway = _away.IsSupersetOf(offices.Count > 0 ? offices : officials) || (_away.Contains(BodyIds.Board) && Came.Count == 0);
        return (_away.Overlaps(officials) && (areAllAway || !isChoice)) || SurplusOfOfficers(words, quorum) < 0;
    }

    /// <summary>Whether it shows that they were there. That takes a condition which asks only for some offices, or for a number of officers.</summary>
    public bool ShowsPresent(RuleRow quorum)
    {
        if (
            ConditionOf(quorum) is not { } words
            || asked.OnCounting.Overlaps([MeetingPhrase.SomeLeft, MeetingPhrase.SomeBarred])
            || asked.Cues.Contains(Cue.OtherOccasion)
        )
            return false;
        var (offices, numbers) = (OfficesIn(words).ToHashSet(), words.Select(StemTokenizer.Number).OfType<int>().ToList());
        if (
            words.Any(stem => PassageSearch.IsTelling(stem) && !Inquiry.IsParty(stem) && !PhraseList.Cues.Lists(Cue.OfCondition, stem))
            && !words.Contains("or")
        )
            return false;
        if (offices.Count == 0)
            return !SaysWhoWasAway
                && SurplusOfOfficers(words, quorum) >= 0
                && SeatedIn(words, quorum) is [_]
                && !words.SkipWhile(stem => !IsSeated(stem)).Contains("and");
        var needsAnyOne = words.Contains("or") && !words.Skip(1).Contains("and") && numbers.TrueForAll(number => number == 1);
        if (needsAnyOne)
            return Came.Overlaps(offices);
        var needsJustThese = numbers is [] && !words.Any(IsSeated);
        return needsJustThese && Came.IsSupersetOf(offices);
    }

    /// <summary>The question without the number of officers among those present, once that has met the condition.</summary>
    public Inquiry WithoutOfficers(RuleRow quorum) =>
        ShowsPresent(quorum) && SeatedIn(asked.Stems, quorum) is [var officers] && officers < asked[NumberRole.Present]
            ? asked with
            {
                Unplaced = asked.Unplaced.Remove(officers),
                Unused = asked.Unused.Remove(officers),
            }
            : asked;

    // The words of its own sentence from where they say who must be there.
    private string[]? ConditionOf(RuleRow quorum) =>
        quorum.NeedsCertainPeople
        && rules.Of(quorum) is [{ Sentence.Parsed.Stems: var stems }, ..]
        && PhraseList.Cues.StartOf(Cue.CertainPeople, stems) is { } start
            ? stems[start..]
            : null;

    private static bool IsSeated(string stem) => PhraseList.Cues.Lists(Cue.Seated, stem);

    private static IEnumerable<string> OfficialsIn(string[] stems) =>
        [
            .. OfficesIn(stems),
            .. stems.Where(IsSeated).Select(_ => BodyIds.Board),
            .. stems.Where(stem => stem is "advisor" or "adviser").Select(_ => "adviser"),
        ];

    // "Fourteen came, but only two were on the committee" lacks one, where the clause goes on "of whom three must be on the committee".
    private int? SurplusOfOfficers(string[] condition, RuleRow quorum)
    {
        // An officer who is named would have to be added to the number.
        var namesOfficer = OfficesIn([.. asked.Stems.Where((_, at) => at > 0 && asked.Stems[at - 1] is "the" or "our")]).Any();
        if (condition.Any(stem => stem is "not" or "or") || asked.Story.Contains("not") || namesOfficer)
            return null;
        return (SeatedIn(condition, quorum), SeatedIn(asked.Stems, quorum)) is ([var needed, ..], [var came]) ? came - needed : null;
    }

    // The numbers that count people in office, such as the 3 of "three (3) of the five officers".
    private static List<int> SeatedIn(string[] stems, RuleRow quorum)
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
            where after.Take(Reach).TakeWhile(stem => !StemTokenizer.EndsPhrase(stem)).Any(isMeant)
            select StemTokenizer.Number(words[at])!.Value,
        ];
    }
}
