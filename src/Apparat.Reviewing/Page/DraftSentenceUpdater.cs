using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.Importing;
using Apparat.Language;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Page;

/// <summary>Writes the answers of the page into the sentences of a draft, once <see cref="RuleResolver"/> has heard what those sentences say.</summary>
internal sealed class DraftSentenceUpdater(
    Scenario scenario,
    RoleNames names,
    OrderedDictionary<string, DraftSentence> sentences,
    RulesPageBuilder reader
)
{
    private const string OtherAnswer = "The page of rules has another answer";

    private readonly SentenceWriter _writer = new(ActiveLexicon.Lexicon, scenario);
    private readonly ScenarioToPage _claims = new(scenario.Charter, names);
    private readonly Dictionary<string, Rule?> _read = [];

    private PageToScenario Rules => field ??= new(_claims);

    /// <summary>The rules that gave way to an unsure answer, with the ids of their sentences.</summary>
    public List<(string Id, string Rule)> Displaced { get; } = [];

    /// <summary>Whether a sentence was changed.</summary>
    public bool HasChanged { get; private set; }

    /// <summary>Changes the sentences, and gives the page as they now bear it out.</summary>
    public RulesPage Reach(RulesPage page)
    {
        // Who amends must be settled before the notice and the consent that this needs.
        var readings = new SentenceRuleAnswerSource(names, Rules, reader);
        foreach (var question in RuleQuestion.All)
        {
            var claims = Claims(question);
            var fact = readings.AddChosen(page[question], claims, id => sentences[id].IsChosen);
            fact = IsAsked(question) ? RuleResolver.Weigh(fact, readings.Offer(fact, claims)) : fact;
            page = page.With(fact.Origin == AnswerOrigin.Frame ? reader.Misplaced.Correct(fact) : fact);
            if (IsAsked(question))
                Impose(page[question]);
        }
        return page;
    }

    public void ImposeAgain(RulesPage page)
    {
        foreach (var question in RuleQuestion.All.Where(IsAsked))
            Impose(page[question]);
    }

    /// <summary>The sentence of a scenario for an answer; null if there is none.</summary>
    public string? Write(RuleQuestion id, PageAnswer answer) => Rules.Of(id, answer) is { } rule ? Write(rule, answer) : null;

    // A law may define a special resolution, so the draft keeps the term.
    private string Write(Rule rule, PageAnswer answer) =>
        answer.Value.Text == "special"
            ? _writer.Write(rule).Replace("by three quarters", "by special resolution", StringComparison.Ordinal)
            : _writer.Write(rule);

    private Rule? Read(string text) => _read.TryGetValue(text, out var rule) ? rule : _read[text] = _writer.Read(text) as Rule;

    private List<SentenceRuleWithAnswer> Claims(RuleQuestion id) =>
        [
            .. from sentence in sentences.Values
            from rule in sentence.Rules.Select(Read).OfType<Rule>()
            from claim in _claims.Of(rule)
            where claim.Question == id
            select new SentenceRuleWithAnswer(sentence, rule, claim),
        ];

    // The page knows of appeals only against an expulsion.
    private bool IsAsked(RuleQuestion id) => id != AppealTo || Claims(ExpelledBy).Count > 0;

    private void Impose(PageFact fact)
    {
        var (claims, answer) = (Claims(fact.Question), fact.Answer);
        var isStated = claims.Exists(c => Rules.Agree(c.Claim, fact.Question, answer));
        // Where both readers take the same sentence, the rule keeps its conditions and gets the page's figure.
        var same = answer.Passages.SelectMany(p => new[] { p.Id, sentences[p.Id].Source.AddsTo }).ToHashSet();
        var mended =
            fact.Question.Kind == AnswerKind.Vote && !isStated
                ? claims
                    .Find(c =>
                        same.Contains(c.Sentence.Source.Id)
                        && c.Rule is Amends or Dismisses or Recalls
                        && Rules.Of(fact.Question, answer)?.Decider == c.Rule.Decider
                    )
                    ?.Sentence
                : null;
        var additions = sentences.Values.Where(s => s.Source.AddsTo is not null).ToLookup(s => s.Source.AddsTo!, s => s.Source.Id);
        foreach (
            var sentence in sentences.Values.Where(s => !s.Rules.IsEmpty && (!s.IsChosen || fact.Certainty == Certainty.Confirmed)).ToList()
        )
        {
            var isMended = ReferenceEquals(sentence, mended);
            var rules = Change(sentence.Rules, fact, rule => Align(rule, fact, isStated, isMended, IsOnAmending(sentence)));
            if (rules.SequenceEqual(sentence.Rules))
                continue;
            HasChanged = true;
            sentences[sentence.Source.Id] = sentence with { Rules = rules };
            if (fact is { IsRoughlySure: false, IsCorrected: false } && !PageAnswerOfRule.IsTail(fact.Question))
                Displaced.AddRange(sentence.Rules.Except(rules).Select(rule => (sentence.Source.Id, rule)));
            // The readings show what each sentence says by itself. They lose what the page contradicts, and gain nothing from other sentences.
            foreach (var id in additions[sentence.Source.Id].Prepend(sentence.Source.Id))
                ChangeReadings(sentences[id], fact, isStated || isMended);
        }
        if (answer.Passages is [var deciding, ..] && !HasMainRule(fact) && Write(fact.Question, answer) is { } text)
            Add(sentences[deciding.Id], text, fact);
    }

    private Rule? Align(Rule rule, PageFact fact, bool isStated, bool isMended, bool isOnAmending)
    {
        if (_claims.Of(rule).Where(c => c.Question == fact.Question).ToList() is not [var claim, ..])
            return
                fact.Question is AmendmentNotice or AmendmentConsent
                && rule is Amends
                && !fact.Answer.Value.IsSilent
                && fact.IsRoughlySure
                && rule.TailOf<Consent>() is null
                ? Rules.WithDetails(rule, fact.Question, fact.Answer)
                : rule;
        if (claim.IsOfTail)
            return Rules.Agree(claim, fact.Question, fact.Answer) ? rule : Rules.WithDetails(rule, fact.Question, fact.Answer);
        // Insiders who share the nominations are still one way onto the ballot, and the scenario would take them for two.
        if (
            fact.Question == NominatedBy
            && IsSharedByInsiders(fact.Answer)
            && claim.Answer != AnswerParser.Gist(fact.Question, fact.Answer.Value)
        )
            return Rules.Without(rule, fact.Question);
        if (isMended || Rules.Agree(claim, fact.Question, fact.Answer))
            return
                claim.Answer == "yes"
                && !isMended
                && fact.Answer.Count is null or { Base: null or MajorityBase.Voting, Amount.MoreThan: true }
                ? rule
                : Rules.WithDetails(rule, fact.Question, fact.Answer);
        // The clause on amendments may give a second way, through somebody whom the page does not ask about.
        if (fact.Question == BoardAmends && rule.Decider != _claims.Board && isOnAmending)
            return rule;
        // The page gives the ordinary way, the easiest vote and the usual quorum. Added seats, a part of the board, a harder vote and a
        // second quorum do not contradict it. Nor does a body that it has no answer for, as long as it is only guessing.
        // But a page on which nobody besides the members amends leaves no room for one who does. Nor does a majority
        // leave any for the same power without one.
        var isBeside =
            (rule is SelectionRule selection && selection.Fills.All(body => scenario.Charter[body].PartOf is not null))
            || (fact.Question.Kind == AnswerKind.Vote && AnswerParser.ShareIn(claim.Answer) > AnswerParser.ShareIn(fact.Answer.Value.Text))
            || (fact.Question.Kind == AnswerKind.Amount && !fact.IsGiven);
        var isGuess =
            fact
                is { Origin: AnswerOrigin.Guess or AnswerOrigin.Frame, IsRoughlySure: false }
                    and not { Question: BoardAmends, Answer.Value.IsSilent: true }
            && !(claim.Answer == "yes" && fact.Answer.Count is not null);
        return rule is Coopts || (isBeside && isStated) || isGuess ? rule : Rules.Without(rule, fact.Question);
    }

    // Only its own words count. If the page added the members, the other body is the members under another name.
    private bool IsOnAmending(DraftSentence sentence) =>
        sentence.Source.Reading.Readings.Select(Read).OfType<Amends>().Any(rule => _claims.RoleOf(rule.Body) == AnswerRoles.Members);

    private static bool IsSharedByInsiders(PageAnswer answer) =>
        AnswerParser.RolesIn(answer.Value) is [AnswerRoles.Board or AnswerRoles.Chair, _, ..];

    private bool HasMainRule(PageFact fact) =>
        Claims(fact.Question)
            .Exists(c =>
                // Serving at somebody's pleasure has no room for a majority.
                (fact.Question.Kind != AnswerKind.Who && (c.Rule is not ServesAtPleasure || fact.Answer.Count is null))
                || c.Claim.Answer == AnswerParser.Gist(fact.Question, fact.Answer.Value)
                || (c.Rule.TailOf<Consent>() is { } consent && fact.Answer.Value.Names(_claims.RoleOf(consent.Body)))
            );

    private void ChangeReadings(DraftSentence sentence, PageFact fact, bool isKept)
    {
        var readings = Change(
            sentence.Readings,
            fact,
            rule =>
                Contradicts(rule)
                    ? Align(rule, fact, isKept, isKept && fact.Question.Kind == AnswerKind.Vote, IsOnAmending(sentence))
                    : rule
        );
        sentences[sentence.Source.Id] =
            readings.IsEmpty && sentence.Rules.IsEmpty && sentence.Source.Reading.Describes.IsEmpty
                ? sentence.Opened($"{OtherAnswer} to “{new PageWording(names).Ask(fact.Question)}” To settle it: apparat rules") with
                {
                    Candidates = fact.IsCorrected ? [] : [.. sentence.Readings.Take(ByLawReader.MostCandidates)],
                }
                : sentence with
                {
                    Readings = readings,
                };

        bool Contradicts(Rule rule) =>
            _claims
                .Of(rule)
                .Any(c => c.Question == fact.Question && !Rules.Agree(c, fact.Question, fact.Answer) && !(isKept && c.Answer == "yes"));
    }

    private ImmutableArray<string> Change(ImmutableArray<string> texts, PageFact fact, Func<Rule, Rule?> change) =>
        [
            .. texts
                .Select(text =>
                    Read(text) is not { } rule ? text
                    : change(rule) is not { } now ? null
                    : ReferenceEquals(now, rule) ? text
                    : Write(now, fact.Answer)
                )
                .OfType<string>()
                .Distinct(),
        ];

    // A guess is in the scenario, as it is on the page, but its sentence stays open with the guess as a candidate.
    private void Add(DraftSentence sentence, string rule, PageFact fact)
    {
        HasChanged = true;
        var problem = sentence.Problem?.StartsWith(OtherAnswer, StringComparison.Ordinal) == true ? null : sentence.Problem;
        var isReading = fact.IsGiven || (fact.Certainty == Certainty.Sure && sentence.Status != SentenceStatus.Read && problem is null);
        sentences[sentence.Source.Id] = sentence with
        {
            Status = isReading || sentence.Status == SentenceStatus.Read ? SentenceStatus.Read : SentenceStatus.Open,
            Problem = isReading ? null : problem,
            Readings = isReading ? sentence.Readings.Add(rule) : sentence.Readings,
            Rules = sentence.Rules.Add(rule),
            Candidates = isReading
                ? sentence.Candidates.Remove(rule)
                : [.. sentence.Candidates.Take(ByLawReader.MostCandidates - 1).Union([rule])],
            LeftOut = sentence.LeftOut.IsEmpty ? fact.Answer.Conditions : sentence.LeftOut,
        };
    }
}
