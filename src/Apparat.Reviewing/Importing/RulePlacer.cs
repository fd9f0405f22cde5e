using Apparat.ByLaws;
using Apparat.Model;
using Apparat.Reviewing.Page;

namespace Apparat.Importing;

/// <summary>A frame's rule that gave way to the rows, with the id of its sentence and the question on which they differ.</summary>
internal sealed record DisplacedRule(string Id, string Rule, RuleQuestion Question);

/// <summary>Puts the rules that were written from rows under their sentences, beside the <see cref="FrameRemainder"/> of each sentence.</summary>
internal sealed class RulePlacer(UsableDraft draft, Rulebook book, RoleNames names, List<WrittenRule> written)
{
    private const string OtherAnswer = "The page of rules has another answer";

    private readonly ScenarioToPage _roles = new(draft.Scenario.Charter, names);
    private readonly List<DisplacedRule> _displaced = [];

    private FrameRemainder Remainder => field ??= new(book, _roles, draft, written);

    private ILookup<string?, string> Additions => field ??= draft.Sentences.ToLookup(one => one.Source.AddsTo, one => one.Source.Id);

    public List<DisplacedRule> Place()
    {
        do draft.Sentences.Where(sentence => !sentence.Rules.IsEmpty).SelectMany(Reduce).ToList().ForEach(draft.Change);
        while (draft.SplitChangedRules());
        var placed = draft.Rules.SelectMany(one => Remainder.TwinsOf(one.Rule, one.Sentence));
        written.Except(placed).Where(one => one.Sentence is not null).ToList().ForEach(Add);
        return _displaced;
    }

    // The sentence and those that add to it, if its rules change.
    private IEnumerable<DraftSentence> Reduce(DraftSentence sentence)
    {
        ImmutableArray<string> rules = [.. sentence.Rules.Select(text => RestOf(text, sentence)).OfType<string>().Distinct()];
        if (rules.SequenceEqual(sentence.Rules))
            return [];
        _displaced.AddRange(
            from text in sentence.Rules
            from claim in LostFrom(text, sentence)
            where !claim.IsOfTail
            select new DisplacedRule(sentence.Source.Id, text, claim.Question)
        );
        return Additions[sentence.Source.Id]
            .Select(id => draft[id])
            .Where(one => one.Rules.IsEmpty)
            .Prepend(sentence with { Rules = rules })
            .Select(one => WithReadings(one, sentence));
    }

    private string? RestOf(string text, DraftSentence sentence)
    {
        if (draft.Parse(text) is not { } read)
            return text;
        var rest = Remainder.Of(read, sentence);
        return rest is null ? null
            : ReferenceEquals(rest, read) ? text
            : Remainder.TwinsOf(read, sentence).Aggregate(draft.Writer.Write(rest), (words, twin) => twin.Spell(words));
    }

    // A vote that only gains a figure loses nothing.
    private IEnumerable<PageAnswerOfRule> LostFrom(string text, DraftSentence sentence) =>
        draft.Parse(text) is not { } read ? []
        : Remainder.Of(read, sentence) is { } rest ? _roles.Of(read).Except(_roles.Of(rest)).Where(claim => claim.Answer != SavedAnswer.Yes)
        : _roles.Of(read);

    // The readings show what a sentence says by itself, so they gain nothing from other sentences. With none left it is open.
    private DraftSentence WithReadings(DraftSentence sentence, DraftSentence first)
    {
        var lost = sentence.Readings.SelectMany(text => LostFrom(text, first)).ToList();
        ImmutableArray<string> readings =
        [
            .. sentence
                .Readings.Select(text => RestOf(text, first) is var rest && (rest is null || LostFrom(text, first).Any()) ? rest : text)
                .OfType<string>()
                .Distinct(),
        ];
        if (!readings.IsEmpty || !sentence.Rules.IsEmpty || !sentence.Source.Reading.Describes.IsEmpty)
            return sentence with { Readings = readings };
        var matter = lost is [var claim, ..] ? $" to “{new PageWording(names).Ask(claim.Question)}”" : ".";
        return sentence.Opened($"{OtherAnswer}{matter} To settle it: apparat rules") with
        {
            Candidates = [.. sentence.Readings.Take(ByLawReader.MostCandidates)],
        };
    }

    // A guess is in the scenario, as it is on the page, but its sentence stays open with the guess as a candidate.
    private void Add(WrittenRule one)
    {
        var (sentence, rule, row) = (draft[one.Sentence!.Id], one.Spell(draft.Writer.Write(one.Rule)), one.Rows[0]);
        var problem = sentence.Problem?.StartsWith(OtherAnswer, StringComparison.Ordinal) == true ? null : sentence.Problem;
        var isReading = row.IsGiven || (row.Certainty == Certainty.Sure && sentence.Status != SentenceStatus.Read && problem is null);
        draft.Change(
            sentence with
            {
                Status = isReading || sentence.Status == SentenceStatus.Read ? SentenceStatus.Read : SentenceStatus.Open,
                Problem = isReading ? null : problem,
                Readings = isReading ? sentence.Readings.Add(rule) : sentence.Readings,
                Rules = [.. sentence.Rules.Union([rule])],
                Candidates = isReading
                    ? sentence.Candidates.Remove(rule)
                    : [.. sentence.Candidates.Take(ByLawReader.MostCandidates - 1).Union([rule])],
                LeftOut = sentence.LeftOut.IsEmpty ? row.Qualifiers : sentence.LeftOut,
            }
        );
    }
}
