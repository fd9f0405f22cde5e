namespace Apparat.Reviewing.Asking;

/// <summary>What a question tells of those whom a quorum needs by name, as in "ten members, including one officer".</summary>
internal sealed class AbsenceReader(Inquiry asked, RuleIndex rules)
{
    private readonly HashSet<string> _away = [.. PhraseList.Cues.Words(Cue.IsAway, asked.Stems).SelectMany(NamedPartyReader.Officials)];

    public bool SaysWhoWasAway => _away.Count > 0;

    /// <summary>Whether it says anything of who was there, besides how many.</summary>
    public bool SaysWho =>
        SaysWhoWasAway
        || NamedPartyReader.Offices(asked.Stems).Count > 0
        || asked.Stems.Any(stem => stem is "but" or "except" or "not" or "them" or "whom");

    /// <summary>Whether it shows that they were missing.</summary>
    public bool ShowsMissing(RuleRow quorum)
    {
        if (
            !quorum.NeedsCertainPeople
            || rules.Of(quorum) is not [var source, ..]
            || PhraseList.Cues.StartOf(Cue.CertainPeople, source.Stems) is not { } start
        )
            return false;
        var words = source.Stems[start..];
        var needed = NamedPartyReader.Officials(words);
        return (_away.Overlaps(needed) && (_away.IsSupersetOf(needed) || !words.Contains("or"))) || HasTooFewSeated(words);
    }

    // "Fourteen came, but only two were on the committee", where the clause goes on "of whom three must be on the committee".
    private bool HasTooFewSeated(string[] condition)
    {
        var told = asked.Stems.Where(
            (stem, at) => StemTokenizer.Number(stem) is not null && PhraseList.Cues.NamesAround(asked.Stems, at).Contains(Cue.SeatedPresent)
        );
        return NamedPartyReader.In(condition).Contains(NamedPartyReader.Board)
            && !condition.Any(stem => stem is "not" or "or")
            && !asked.Story.Contains("not")
            && condition.Select(StemTokenizer.Number).OfType<int>().Distinct().ToList() is [var needed]
            && told.Select(StemTokenizer.Number).ToList() is [var came]
            && came < needed;
    }
}
