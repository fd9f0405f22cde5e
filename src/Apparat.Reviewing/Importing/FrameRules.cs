using Apparat.ByLaws;
using Apparat.Model;
using Apparat.Reviewing;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Importing;

/// <summary>
/// Joins the rules that were written from rows with those of the frames. A frame's rule passes through as far as no row can say it:
/// a secret ballot, the election of a treasurer, a harder vote for one case. It never gives the figure of a row.
/// </summary>
internal sealed class FrameRules(UsableDraft draft, RulesPage page, RoleNames names, List<WrittenRule> written)
{
    private const string OtherAnswer = "The page of rules has another answer";

    private readonly ScenarioToPage _claims = new(draft.Scenario.Charter, names);
    private readonly List<(string Id, string Rule)> _displaced = [];

    // The questions on which a frame has read just what the rulebook has.
    private HashSet<RuleQuestion> Stated =>
        field ??= [.. draft.Rules.SelectMany(one => _claims.Of(one.Rule)).Where(Agrees).Select(claim => claim.Question)];

    private ILookup<string?, string> Additions => field ??= draft.Sentences.ToLookup(one => one.Source.AddsTo, one => one.Source.Id);

    /// <summary>Changes the sentences of the draft, and gives the rules that made way for an unsure row.</summary>
    public List<(string Id, string Rule)> MakeWay()
    {
        do draft.Sentences.Where(sentence => !sentence.Rules.IsEmpty).SelectMany(Follow).ToList().ForEach(draft.Change);
        while (draft.SplitChangedRules());
        var placed = draft.Rules.SelectMany(one => TwinsOf(one.Rule, one.Sentence));
        written.Except(placed).Where(one => one.Sentence is not null).ToList().ForEach(Add);
        return _displaced;
    }

    // The sentence and those that add to it, if its rules change.
    private IEnumerable<DraftSentence> Follow(DraftSentence sentence)
    {
        var rules = Rewrite(sentence.Rules, sentence, _ => true);
        if (rules.SequenceEqual(sentence.Rules))
            return [];
        _displaced.AddRange(
            from text in sentence.Rules.Except(rules)
            where Disputes(text).Any(claim => !claim.IsOfTail && page[claim.Question] is { IsRoughlySure: false, IsCorrected: false })
            select (sentence.Source.Id, text)
        );
        return Additions[sentence.Source.Id]
            .Select(id => draft[id])
            .Where(one => one.Rules.IsEmpty)
            .Prepend(sentence with { Rules = rules })
            .Select(one => WithReadings(one, sentence));
    }

    // The readings show what a sentence says by itself. They lose what a row contradicts, and gain nothing from other sentences.
    private DraftSentence WithReadings(DraftSentence sentence, DraftSentence first)
    {
        var readings = Rewrite(
            sentence.Readings,
            first,
            text =>
                Disputes(text)
                    .Any(claim => claim.Answer != SavedAnswer.Yes || page[claim.Question].Answer.Count is null || sentence.Rules.IsEmpty)
        );
        if (
            !readings.IsEmpty
            || !sentence.Rules.IsEmpty
            || !sentence.Source.Reading.Describes.IsEmpty
            || sentence.Readings.SelectMany(Disputes).ToList() is not [var (question, _), ..]
        )
            return sentence with { Readings = readings };
        return sentence.Opened($"{OtherAnswer} to “{new PageWording(names).Ask(question)}” To settle it: apparat rules") with
        {
            Candidates = page[question].IsCorrected ? [] : [.. sentence.Readings.Take(ByLawReader.MostCandidates)],
        };
    }

    private ImmutableArray<string> Rewrite(ImmutableArray<string> texts, DraftSentence sentence, Func<string, bool> which) =>
        [.. texts.Select(text => which(text) ? Rewrite(text, sentence) : text).OfType<string>().Distinct()];

    private string? Rewrite(string text, DraftSentence sentence)
    {
        if (draft.Parse(text) is not { } read)
            return text;
        var twin = TwinsOf(read, sentence).FirstOrDefault();
        var rule =
            twin is null || (sentence.IsChosen && twin.Rows.All(row => row is PowerRow || row.IsDraft) && !Disputes(text).Any())
                ? read
                : twin.InWordsOf(read);
        if (
            Disputes(text).Any(claim => claim.Question == NoticeDays) && page[NoticeDays].Answer.Period is { NominalDays: > 0 and var days }
        )
            rule = ProposedFix.With(rule, new Notice(days));
        var rest = _claims
            .Of(rule)
            .Where(claim =>
                !Agrees(claim)
                && (claim.IsOfTail || twin is null || claim.Question.Kind == AnswerKind.Who)
                && !HasNoRow(read, claim, sentence)
            )
            .Aggregate((Rule?)rule, (kept, claim) => kept is null ? null : _claims.Without(kept, claim.Question));
        return rest is null ? null
            : ReferenceEquals(rest, read) ? text
            : twin?.Spell(draft.Writer.Write(rest)) ?? draft.Writer.Write(rest);
    }

    private IEnumerable<PageAnswerOfRule> Disputes(string text) =>
        draft.Parse(text) is { } rule ? _claims.Of(rule).Where(claim => !Agrees(claim)) : [];

    private bool Agrees(PageAnswerOfRule claim) =>
        (claim.Question, page[claim.Question].Answer) switch
        {
            // Each group of seats has a rule of its own.
            (BoardChosenBy, { Seats.Groups.Length: > 1 }) => false,
            // Insiders who share the nominations are one way onto the ballot, and a scenario would take them for two.
            (NominatedBy, var answer)
                when AnswerParser.RolesIn(answer.Value) is [(AnswerRoles.Board or AnswerRoles.Chair) and var first, _, ..] => claim.Answer
                == first,
            var (question, answer) => _claims.Agree(claim, question, answer),
        };

    // The written rules that state the same power or quorum.
    private IEnumerable<WrittenRule> TwinsOf(Rule rule, DraftSentence sentence) =>
        written.Where(one => one.Fits(rule) && IsTwin(one, rule, sentence));

    private bool IsTwin(WrittenRule one, Rule rule, DraftSentence sentence)
    {
        if (_claims.Of(one.Rule).Where(claim => !claim.IsOfTail).ToList() is not [var (question, answer), ..])
            return IsAlike(rule, one.Rule) && (Cites(one, sentence) || one.Rows[0].IsGiven);
        var own = _claims.Of(rule).Where(claim => claim.Question == question).ToList();
        if (question.Kind is not (AnswerKind.Vote or AnswerKind.Amount))
            return own.Exists(claim => claim.Answer == answer && Agrees(claim));
        // Where both readers take the same sentence, the frame has only missed the figure.
        return own.Exists(Agrees)
            || (own is not [] && !Stated.Contains(question) && Cites(one, sentence) && RoleIn(rule) == RoleIn(one.Rule));
    }

    private bool IsAlike(Rule rule, Rule other) => rule.GetType() == other.GetType() && RoleIn(rule) == RoleIn(other);

    private string? RoleIn(Rule rule) =>
        ((rule as AdjournedQuorum)?.Body ?? (rule as Quorum)?.Body ?? rule.Decider) is { } body ? _claims.RoleOf(body) : null;

    private bool Cites(WrittenRule one, DraftSentence sentence) =>
        one.Rows[0].Sources.Any(cited => cited.Id == sentence.Source.Id || draft[cited.Id].Source.AddsTo == sentence.Source.Id);

    // The built-in reader has a row only for the ordinary way and the easiest vote.
    private bool HasNoRow(Rule rule, PageAnswerOfRule claim, DraftSentence sentence)
    {
        var (fact, isStated) = (page[claim.Question], Stated.Contains(claim.Question));
        return rule switch
        {
            _ when sentence.IsChosen && fact.Certainty != Certainty.Confirmed => true,
            _ when claim.IsOfTail || fact.Answer.Seats is not null => false,
            Coopts => true,
            HearsAppeals => page[ExpelledBy].Answer.Value.IsSilent,
            SelectionRule choice => isStated && choice.Fills.All(body => _claims.Charter[body].PartOf is not null),
            Amends when claim.Question == BoardAmends && rule.Decider != _claims.Board => LetsMembersAmend(sentence),
            _ => isStated
                && claim.Question.Kind == AnswerKind.Vote
                && AnswerParser.ShareIn(claim.Answer) > AnswerParser.ShareIn(fact.Answer.Value.Text),
        };
    }

    // Then a further body in it is not the members under another name.
    private bool LetsMembersAmend(DraftSentence sentence) =>
        sentence.Source.Reading.Readings.Select(draft.Parse).OfType<Amends>().Any(rule => _claims.RoleOf(rule.Body) == AnswerRoles.Members);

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
