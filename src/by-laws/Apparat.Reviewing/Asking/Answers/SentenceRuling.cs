using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>What one sentence says to a question of yes or no.</summary>
/// <param name="Source">The sentence.</param>
/// <param name="IsYes">Its answer; null if it bears on the question but leaves it open.</param>
/// <param name="Reason">The words that follow its citation: "allows it". The first four are a learned sign: train again if they change.</param>
internal sealed record SentenceRuling(RuleSentence Source, bool? IsYes, string Reason)
{
    /// <summary>See <see cref="RuleAnswer.IsPlain"/>.</summary>
    public bool IsPlain { get; init; }

    public static SentenceRuling Of(RuleSentence source, bool? allows) =>
        new(source, allows, allows == true ? "allows it" : "rules it out");

    /// <summary>The rule stands with a warning of its exception, unless the question tells of something that the exception is about.</summary>
    public static SentenceRuling Of(ModalClause norm, bool? allows, Inquiry inquiry)
    {
        var ruling = Of(norm.Source, allows);
        if (norm is { Proviso: [], IsQualified: false } && !PhraseList.Cues.NamesIn(norm.Stems).Contains(Cue.Approval))
            return ruling;
        var (own, rest) = (PassageSearch.KeysIn(norm.Main), PassageSearch.KeysIn(norm.Source.Stems));
        var isTouched =
            inquiry.Topics.Any(topic => topic.Overlaps(rest) && !topic.Overlaps(own))
            || (allows == true && (inquiry.Cues.Contains(Cue.Alone) || inquiry.Measures is not []));
        var warning = allows == true ? "on the conditions that it names" : "unless its exception applies";
        return new(norm.Source, isTouched ? null : allows, $"{ruling.Reason}, {warning}");
    }

    public SentenceRuling UnlessExcepted() => this with { Reason = $"{Reason}, unless its exception applies" };

    /// <summary>A verdict if all of them give the same one, or if the first says no and none says yes; null if there are none.</summary>
    public static RuleAnswer? Together(IEnumerable<SentenceRuling?> rulings)
    {
        if (rulings.OfType<SentenceRuling>().ToList() is not [var first, ..] all)
            return null;
        var sources = all.Select(ruling => ruling.Source).Distinct();
        if (first.IsYes is not { } isYes || all.Exists(other => isYes ? other.IsYes != true : other.IsYes == true))
            return new($"That depends on the details. Read {first.Source.Passage.Citation}.") { Grounds = [.. sources] };
        var text = $"{(isYes ? "Yes" : "No")}. {Writing.Capital(first.Source.Passage.Citation)} {first.Reason}.";
        var kind = string.Join(' ', first.Reason.Split(' ').Take(4));
        return new RuleAnswer(text, RuleAnswer.YesIf(isYes)) { Reason = kind, IsPlain = first.IsPlain }.RestingOn(sources);
    }
}
