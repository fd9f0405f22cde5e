using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Asking;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing.Cures;

/// <summary>What a person must know before they move a draft. It follows the words as they now stand on the worksheet.</summary>
/// <param name="rewrite">The draft.</param>
/// <param name="target">The rulebook.</param>
/// <param name="otherChanges">What else it takes to end the circle.</param>
internal sealed class CureNotes(Rewrite rewrite, CureTarget target, IEnumerable<TestedChange> otherChanges)
{
    private readonly List<RewrittenSection> _changed = rewrite.Sections.FindAll(section => section.IsChanged);
    private readonly List<PlannedSentence> _staying = rewrite.Plan.Sentences.FindAll(rewrite.Stays);
    private readonly List<PowerRow> _amenders = [.. target.Book.Powers(RuleIds.Amend).DistinctBy(power => power.Key.Body)];

    private Cure Cure => rewrite.Plan.Cure;

    /// <param name="obstacle">Why the sections may not be those that a resolution can change; mostly null.</param>
    public IEnumerable<DraftNote> All(string? obstacle) =>
        new DraftNote[]
        {
            new("Check first", [.. Plain(new[] { obstacle, SeatProblem }.OfType<string>().Concat(Filled(Cure.Checks)))]),
            new("Sentences that stay, and may contradict it", [.. Bearing()]),
            new("Clauses that refer to a changed section", [.. References().DefaultIfEmpty(new("Apparat found none."))]),
            new("Figures and names lost by striking", [.. Plain(Lost())]),
            new("Who must adopt it, and whose consent it needs", [.. Plain(Adopters().Concat(Consents()))]),
            new(CureDraft.NotCured, [.. Plain(Filled(Cure.NotCured).Concat(Remaining()))]),
            new(CureDraft.WaysBack, [.. WaysBack(), .. Plain(Repeals())]),
        }.Where(note => !note.Remarks.IsEmpty);

    private string? SeatProblem =>
        Cure != Cure.OutsideAppointers || (rewrite.Slots.Number("seats"), rewrite.Slots.Number("n")) is not ({ } seats, { } each) ? null
        : 2L * each + (rewrite.Slots.Number("rest") ?? 0) != seats ? $"The seats do not add up to {seats}. Change one of the numbers."
        : 4L * each <= seats
            ? $"The outside bodies would fill only {2 * each} of {seats} seats, so the circle would remain. Give them more."
        : null;

    private static IEnumerable<DraftRemark> Plain(IEnumerable<string> texts) => texts.Select(text => new DraftRemark(text));

    private IEnumerable<string> Filled(IEnumerable<string> wordings) => wordings.Select(rewrite.Slots.Fill);

    private DraftRemark Quote(PlannedSentence sentence, string says) =>
        new(
            $"{Writing.Capital(rewrite.Refer(sentence.Section))} {says}: “{sentence.Text}”",
            rewrite.Sections.Exists(one => one.Key == sentence.Section.Key) ? null : sentence.Section.Key
        );

    private IEnumerable<DraftRemark> Bearing() =>
        from sentence in _staying
        where CurePlan.FirstOf(Cure.WaysBack, sentence) is null
        let matter = rewrite.Plan.BearingOf(sentence)
        where matter is not null
        select Quote(sentence, $"is about {matter.Value.InWords()}");

    private IEnumerable<DraftRemark> References() =>
        from sentence in _staying
        let meant = _changed.FindAll(one =>
            !one.IsNew && one.Section != sentence.Section && SectionReferences.Refers(sentence, one.Section)
        )
        where meant.Count > 0
        select Quote(sentence, $"refers to {Writing.List(meant.Select(one => rewrite.Refer(one.Section)))}");

    // A name is lost if no old sentence has it any more, since then nothing may set up that body.
    private IEnumerable<string> Lost()
    {
        var kept = string.Join(
            '\n',
            _staying
                .Select(sentence => sentence.Text)
                .Concat(rewrite.TypedTexts)
                .Append(rewrite.Slots["board"])
                .Append(rewrite.Slots["members"])
        );
        var struck = rewrite.Plan.Sentences.Where(one => !rewrite.Stays(one)).ToLookup(one => one.Section.Key);
        foreach (var section in _changed.Where(one => !one.IsNew))
        {
            var words = string.Join('\n', struck[section.Key].Select(sentence => sentence.Text));
            var names = LostWords.Names(
                words,
                $"{kept}\n{string.Join('\n', struck[section.Key].Select(one => CurePlan.RemainderOf(one.Sentence)))}"
            );
            if (LostWords.Figures(words, section.Text).Concat(names).ToList() is [_, ..] lost)
                yield return $"{Writing.Capital(rewrite.Refer(section.Section))} loses {Writing.List(lost.Select(one => $"“{one}”"))}.";
        }
    }

    private IEnumerable<string> Adopters()
    {
        if (_amenders.FindAll(power => power.IsSure) is not [_, ..] sure)
        {
            yield return "Apparat is not sure who can change these rules. Check the clause on amendments, and your law.";
            yield break;
        }
        yield return $"Under today's rules, {Writing.List(sure.Select(power => $"{target.Rules.The(power.Key.Body)}{Excerpt.Cite([.. power.Sources.Take(1)])}"), "or")} must adopt it.";
        if (_amenders.TrueForAll(IsInsider))
            yield return "Apparat found nobody else who can, so it needs the votes of those who would give up power.";
    }

    private IEnumerable<string> Consents()
    {
        var consents = _amenders.SelectMany(power => target.Book.LimitsOf(power).Conditions).Where(condition => condition.IsConsent);
        var entrenched = target.Book.Find<EntrenchmentRow>(BodyIds.Members) is { IsEntrenched: true } row ? row : null;
        return consents
            .Select(consent => $"{consent.Text}{Excerpt.Cite(consent.Sources)}.")
            .Concat(entrenched is null ? [] : [$"Some rules are harder to change{entrenched.Cited}. Check whether these are among them."])
            .Distinct()
            .DefaultIfEmpty("Apparat found no further consent in these rules. A law, your articles or a parent body may ask for one.")
            .Concat(Filled(Cure.Consents));
    }

    private IEnumerable<string> Remaining() =>
        otherChanges.Select(change => $"To end the circle, a further change is needed: {change.Safeguard.InWords(change.Rules)}.");

    private IEnumerable<DraftRemark> WaysBack() =>
        from sentence in _staying
        let matter = CurePlan.FirstOf(Cure.WaysBack, sentence)
        where matter is not null
        select Quote(sentence, $"stays, and may be a way back through {matter.Value.InWords()}");

    private IEnumerable<string> Repeals()
    {
        var guard = rewrite.Parts.Find(part => part.At == Matter.Amending) is { } part ? rewrite.Slots.Fill(part.Words) : null;
        var isGuarded = guard is not null && _changed.Exists(section => section.Text.Contains(guard, StringComparison.OrdinalIgnoreCase));
        var alone = _amenders.FindAll(power => IsInsider(power) && !target.Book.LimitsOf(power).NeedsVoters);
        var reach = isGuarded ? "can still change the rules that the draft does not protect" : "can repeal all this";
        return alone
            .Select(power => $"{Writing.Capital(target.Rules.The(power.Key.Body))} {reach}{Excerpt.Cite([.. power.Sources.Take(1)])}.")
            .Concat(_amenders is [] && !isGuarded ? ["Those who can change the rules can repeal all this."] : []);
    }

    private bool IsInsider(PowerRow power) => !target.Book.IsElectorate(power.Key.Body);
}
