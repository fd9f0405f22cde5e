using System.Collections.Immutable;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Model.Scenarios;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;
using Apparat.Vocabulary.Tails;

namespace Apparat.Reviewing;

/// <summary>Something that a concern rests on, and that is neither sure nor confirmed.</summary>
/// <param name="Premise">The answer on the page that would settle it; null if only a yes or no to the whole concern can.</param>
/// <param name="Unread">Sentences that may disprove it.</param>
internal sealed record Doubt(Premise? Premise = null, IReadOnlyList<CitedSentence>? Unread = null)
{
    public RuleQuestion? Fact => Premise?.Fact;
}

/// <summary>Finds the doubts about a concern: in the readings of its clauses, in the silence that it claims, and in other answers.</summary>
/// <remarks>A scenario without <see cref="Scenario.Checks"/> is its writer's word. Only a silence that unread words may break is in doubt there.</remarks>
internal sealed class FindingDoubts(ReviewContext rules)
{
    private readonly ReadingChecks? _checks = rules.Scenario.Checks;

    public ScenarioToPage Claims => field ??= new(rules.Scenario.Charter, new(_checks!.Board, _checks.Members, _checks.Chair));

    /// <summary>Whether the page gives an appeal, which the scenario may have no words for.</summary>
    public bool HasAppeal => Answer(AppealTo) is not (null or "silent");

    /// <summary>Whether an answer of the page is sure or confirmed, with its figures.</summary>
    public bool Has(RuleQuestion id) => _checks is not null && Assured(id, exactly: true) is not null;

    /// <summary>An answer of the page whose gist is sure or confirmed; null if it is not, or if there is no page.</summary>
    public string? Answer(RuleQuestion id) => _checks is null ? null : Assured(id, exactly: false);

    public bool IsConfirmed(RuleQuestion id) => IsConfirmed(id.Id);

    public bool IsConfirmed(string key) => _checks?.Confirmed.ContainsKey(key) == true;

    public bool IsBoard(OrganId body) => _checks is not null && body == Claims.Board;

    public bool IsChair(OrganId body) => _checks is not null && body == Claims.Chair;

    /// <summary>Whether the page has a rule where a concern claims a gap, the user has denied it, or it rests on a far-fetched guess.</summary>
    public bool IsRuledOut(string key, Concern concern, ImmutableArray<Doubt> doubts)
    {
        if (_checks is null)
            return false;
        // A no answers the question that was put. What the page bears out under the same key was no part of that.
        if (_checks.Confirmed.GetValueOrDefault(key) == SavedAnswer.No && !doubts.IsEmpty)
            return true;
        if (doubts.Any(doubt => IsFarFetched(doubt.Fact)))
            return true;
        if (FactOn(concern) is not { } id || Assured(id, exactly: false) is not ({ } answer and not "silent"))
            return false;
        return concern.RestsOn == QuotationPurpose.Silence
            || id == MembersRemove
            || (id == ChairRemovedBy && rules.Elections(concern.Body).Any(e => answer.Split('+').Contains(Claims.RoleOf(e.Holder))));
    }

    public ImmutableArray<Doubt> Of(string key, Finding finding, Concern concern)
    {
        if ((_checks?.Confirmed.GetValueOrDefault(key) ?? _checks?.Sure.GetValueOrDefault(key)) == SavedAnswer.Yes)
            return [];
        if (_checks is null)
            return OfSilence(concern) is { } silence ? [silence] : [];
        var others = concern.Needs.Where(need => Assured(need.Fact, need.IsExact) is null).Select(need => new Doubt(need));
        var all = ProvisionsOf(finding, concern)
            .Select(provision => OfProvision(provision, concern.RestsOn, concern.Body))
            .Append(OfSilence(concern))
            .Append(concern.Unless.IsEmpty && concern.Sentences.IsEmpty ? null : new(Unread: concern.Unless))
            .Concat(others)
            .OfType<Doubt>();
        return [.. all.DistinctBy(doubt => (object?)doubt.Fact ?? doubt)];
    }

    /// <summary>A concern without doubts as it may be stated. Only a person can say that the rules are silent.</summary>
    public Concern AsStated(string key, Concern concern) =>
        _checks is null
        || concern.NotFound is null
        || IsConfirmed(key)
        || concern.Needs.Select(need => (RuleQuestion?)need.Fact).Prepend(FactOn(concern)).OfType<RuleQuestion>().Take(1).Any(IsConfirmed)
            ? concern
            : concern with
            {
                Title = $"{(rules.IsFromRows ? "the reading has" : "Apparat found")} no clause that {concern.NotFound}",
            };

    /// <summary>The ids of the answers on the page that a concern rests on.</summary>
    public ImmutableArray<string> FactsOf(Finding finding, Concern concern) =>
        _checks is null
            ? []
            :
            [
                .. ProvisionsOf(finding, concern)
                    .Select(provision => ClaimOf(provision, concern.Body)?.Question)
                    .Append(FactOn(concern))
                    .OfType<RuleQuestion>()
                    .Union(concern.Needs.Select(need => need.Fact))
                    .Select(question => question.Id),
            ];

    /// <summary>Whether a provision can be stated as a fact: with its figures, or only who has the power.</summary>
    public bool IsAssured(string provision, OrganId about, QuotationPurpose basis = QuotationPurpose.Figure) =>
        _checks is null || OfProvision(provision, basis, about) is null;

    /// <summary>Whether the majority in a provision can be stated. The page has it only where it asks "by what vote".</summary>
    public bool HasSureMajority(string provision, OrganId about) =>
        IsFromRow(provision)
            ? AsWritten(provision) is { Condition: null } rule && rule.TailOf<Threshold>() is not null
            : IsGiven(provision) || (ClaimOf(provision, about) is var (id, _) && id.Kind == AnswerKind.Vote && IsAssured(provision, about));

    /// <summary>The sure or confirmed figure that a provision stands for; null if there is none.</summary>
    public RequiredCount? CountBehind(string provision, OrganId about) =>
        _checks is not null && ClaimOf(provision, about) is var (id, _) && Has(id) ? CountFor(id) : null;

    /// <summary>The sentences by which the row behind a provision leaves a part of its majority open.</summary>
    public ImmutableArray<CitedSentence> Unsettled(string provision, OrganId about, OpenPart part) =>
        !IsGiven(provision)
        && rules.Clause(provision).DefaultOf is null
        && ClaimOf(provision, about) is var (id, _)
        && _checks!.Unsettled.TryGetValue(UnsettledMajorities.KeyOf(id, part), out var clauses)
            ? [.. rules.Source.Sentences.Where(sentence => clauses.Contains(sentence.Id))]
            : [];

    /// <summary>The figure of an <see cref="Answer"/>, if it has one.</summary>
    public RequiredCount? CountFor(RuleQuestion id) =>
        ByLaws.Questions.CanonicalAnswer.Parse(id, Answer(id) ?? "") is { } answer ? RequiredCount.Of(answer) : null;

    /// <summary>The sentences that the page gives for an answer; none unless its gist is sure or confirmed.</summary>
    public IEnumerable<CitedSentence> SentencesFor(RuleQuestion id) =>
        Answer(id) is null ? [] : rules.Source.Answering[id.Id].SelectMany(own => rules.Source.Sentences.Where(s => s.Id == own));

    /// <summary>The sentence of the answer that bears out a provision; none if no answer does.</summary>
    public IEnumerable<CitedSentence> SentencesBehind(string provision, OrganId about) =>
        FactBehind(provision, about) is { } id ? SentencesFor(id).Take(1) : [];

    /// <summary>The id of the answer that bears out a provision; null if none does.</summary>
    public RuleQuestion? FactBehind(string provision, OrganId about) =>
        !IsGiven(provision) && !rules.IsFromRows && IsAssured(provision, about, QuotationPurpose.Power)
            ? ClaimOf(provision, about)?.Question
            : null;

    private static IEnumerable<string> ProvisionsOf(Finding finding, Concern concern) =>
        concern.RestsOn == QuotationPurpose.Silence || (concern.IsCommon && concern.Lacks is not null) ? []
        : concern.Causes.IsEmpty && concern.Sentences.IsEmpty ? finding.Evidence.Where(e => e.Clause is not null).Select(e => e.Name)
        : concern.Causes;

    // The linter sees a blank where binding law overrides a rule.
    private Rule AsWritten(string provision) =>
        rules.Scenario.Charter.Provisions.FirstOrDefault(p => p.Name == Charter.SentenceOf(provision)).Provision as Rule
        ?? rules.Rule(provision);

    private bool IsFarFetched(RuleQuestion? fact) =>
        LoopholeQuestionPicker.Facts.Any(one =>
            one.Value == fact && _checks!.Loopholes.TryGetValue(one.Key.Id(), out var clauses) && clauses.IsEmpty
        );

    private string? Assured(RuleQuestion id, bool exactly) =>
        _checks!.Confirmed.GetValueOrDefault(id.Id)
        ?? _checks.Sure.GetValueOrDefault(id.Id)
        ?? (exactly ? null : _checks.RoughlySure.GetValueOrDefault(id.Id));

    // Written by hand, binding law, or a reading that the user chose.
    private bool IsGiven(string provision) =>
        _checks is null
        || rules.Clause(provision) is { Says: null, DefaultOf: null }
        || rules.IsBinding(provision)
        || _checks.Confirmed.ContainsKey(rules.Clause(provision).Id.Text);

    private bool IsFromRow(string provision) =>
        rules.IsFromRows
        && !IsGiven(provision)
        && rules.Clause(provision) is { DefaultOf: null } clause
        && !_checks!.MayMean.ContainsKey(clause.Id.Text);

    private PageAnswerOfRule? ClaimOf(string provision, OrganId about) =>
        AsWritten(provision) is var rule && ScenarioToPage.TargetsOf(rule).Contains(about)
            ? Claims.Of(rule, about)
            : Claims.Of(rule).Where(c => !c.IsOfTail).Cast<PageAnswerOfRule?>().FirstOrDefault();

    private Doubt? OfProvision(string provision, QuotationPurpose basis, OrganId about)
    {
        if (IsGiven(provision))
            return null;
        var rule = AsWritten(provision);
        if (IsFromRow(provision))
        {
            var lacksFigure = basis == QuotationPurpose.Figure && rule is Amends or Dismisses or Expels && rule.TailOf<Threshold>() is null;
            return basis == QuotationPurpose.Words || rule.Condition is not null || lacksFigure ? new() : null;
        }

        // The page does not ask who draws up a slate.
        var isSlate = provision != Charter.SentenceOf(provision) && rule.TailOf<Slate>() is not null;
        if (basis == QuotationPurpose.Words || isSlate || ClaimOf(provision, about) is not var (id, own))
            return new();
        if (Assured(id, exactly: basis == QuotationPurpose.Figure) is not { } answer)
            return new(new(id, Ask(id, rule, provision), IsExact: basis == QuotationPurpose.Figure));
        if (rules.Clause(provision).DefaultOf is not null)
            return null;
        // The scenario had no words for a part of the confirmed rule.
        if (IsConfirmed(id) && rule.TailOf<Proviso>() is { If: Proviso.Opening.SubjectTo })
            return new();
        var isBorneOut = id.Kind switch
        {
            // Where an answer names several bodies, the page does not know whether each can act alone.
            AnswerKind.Who => answer == own || (own == AnswerRoles.Members && answer.StartsWith(own, StringComparison.Ordinal)),
            AnswerKind.Vote => basis != QuotationPurpose.Figure || answer is not ("yes" or "special"),
            _ => true,
        };
        return isBorneOut ? null : new();
    }

    private Doubt? OfSilence(Concern concern)
    {
        if (concern.Lacks is not { } topic)
            return concern.IsCommon && !rules.Document.IsWhole ? new() : null;
        var unread = rules.Document.Unread(topic, concern.Body, concern.Causes.Select(rules.Clause));
        if (_checks is null)
            return unread.Count > 0 || !rules.Document.IsWhole ? new(Unread: unread) : null;
        if (FactOn(concern) is not { } id)
            return new(Unread: unread);
        // A reader that is sure of a silence has not seen an unread page, and may have passed over a sentence on the very matter.
        var isAssured =
            _checks.Confirmed.ContainsKey(id.Id)
            || (
                rules.Document.IsWhole
                && Assured(id, exactly: false) is { } answer
                && (answer != "silent" || (_checks.Sure.ContainsKey(id.Id) && !unread.Exists(s => s.IsOpen)))
            );
        var question =
            topic == ByLawTopic.Removal ? "Is that so, also under a name such as recall or no confidence?"
            : topic == ByLawTopic.Calling ? "Are the rules silent on a meeting at the members' request?"
            : topic == ByLawTopic.Quorum ? $"Are the rules silent on how many of {rules.The(concern.Body)} must take part?"
            : $"Do the rules say nothing{(concern.Causes.IsEmpty ? "" : " more")} about {topic.Name}?";
        // The page may have a rule that the scenario has no words for, such as a quorum by formula.
        var isContrary = concern.RestsOn == QuotationPurpose.Silence && rules.Source.Answering[id.Id].Any();
        return isAssured ? null : new(new(id, question) { IsContrary = isContrary }, unread);
    }

    // The page does not say whether others than the members can remove the board.
    private RuleQuestion? FactOn(Concern concern) =>
        (concern.Lacks, Claims.RoleOf(concern.Body)) switch
        {
            (var topic, AnswerRoles.Members) when topic == ByLawTopic.Quorum => MembersQuorum,
            (var topic, AnswerRoles.Members) when topic == ByLawTopic.Calling => MembersCallMeeting,
            (var topic, AnswerRoles.Members) when topic == ByLawTopic.Amending => MembersAmend,
            (var topic, AnswerRoles.Board) when topic == ByLawTopic.Quorum => BoardQuorum,
            (var topic, AnswerRoles.Board)
                when topic == ByLawTopic.Removal && rules.Elections(concern.Body).Any(e => rules.AreMembers(e.Holder)) => MembersRemove,
            (var topic, AnswerRoles.Board) when topic == ByLawTopic.RemovalVote => BoardRemoves,
            (var topic, AnswerRoles.Board) when topic == ByLawTopic.Vacancy => VacancyFilledBy,
            (var topic, AnswerRoles.Board) when topic == ByLawTopic.Election => BoardChosenBy,
            (var topic, AnswerRoles.Board) when topic == ByLawTopic.Nomination => NominatedBy,
            (var topic, AnswerRoles.Chair) when topic == ByLawTopic.Election => ChairChosenBy,
            (var topic, AnswerRoles.Chair) when topic == ByLawTopic.Removal => ChairRemovedBy,
            _ => null,
        };

    private string Ask(RuleQuestion id, Rule rule, string provision) =>
        (id, rule.Decider is { } decider ? rules.The(decider) : null) switch
        {
            _ when rules.Clause(provision).DefaultOf is not null => $"Do the rules leave this to the law ({rules.Cite(provision)})?",
            (BoardChosenBy, { } who) => $"Are the seats on {rules.The(Claims.Board!.Value)} filled by {who}?",
            (VacancyFilledBy, { } who) => $"Can {who} fill a vacancy on {rules.The(Claims.Board!.Value)}?",
            (NominatedBy, { } who) => $"Can only {who} put candidates forward?",

            (MembersAmend, { } who) => $"Can {who} change these rules with {QuantityWording.Of(ScenarioToPage.MajorityOf(rule))}?",
            (BoardRemoves, { } who) => $"Can {who} remove one of its own with {QuantityWording.Of(ScenarioToPage.MajorityOf(rule))}?",
            _ => $"Does {rules.Cite(provision)} mean “{rules.ReadBack(AsWritten(provision)).TrimEnd('.')}”?",
        };
}
