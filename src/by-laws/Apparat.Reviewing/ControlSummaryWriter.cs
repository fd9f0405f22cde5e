using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Stories;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// What opens a review: who chooses the governing body, and who decides on the rules.
/// What only the built-in reader has read is not stated, but left to the document's own words.
/// </summary>
internal sealed class ControlSummaryWriter(ReviewContext rules)
{
    private const int MostQuoted = 2;

    private OrganId? Board =>
        rules.IsDocument ? rules.Doubts.Claims.Board
        : rules.Members is { } members ? rules.ElectedBy(members)
        : null;

    /// <summary>A line for each of the two.</summary>
    public string Say() => rules.Scenario.Checks is { IsLittleUnderstood: true } ? "" : $"{SayWhoChooses()}\n{SayWhoAmends()}".Trim();

    private bool IsGiven(RuleQuestion question) => !rules.IsDocument || rules.IsFromRows || rules.Doubts.IsConfirmed(question);

    private string SayWhoChooses()
    {
        if (rules.Source.Seating is { IsShared: true, IsGiven: true } seats)
            return seats.Text;
        var elections = Board is { } body ? rules.Elections(body).Where(e => rules.Rule(e.Provision) is not FillsVacancies).ToList() : [];
        if (!IsGiven(BoardChosenBy) || elections.MinBy(e => !rules.AreMembers(e.Holder)) is not { } main)
            return rules.IsDocument || Board is not null
                ? Quote("who chooses the governing body", ByLawTopic.Election, [BoardChosenBy], elections.Select(e => e.Provision))
                : "";
        var board = Board!.Value;
        var isShared = rules.Source.Seating is { IsShared: true } || elections.Exists(e => !rules.Charter.SameMeet(e.Holder, main.Holder));
        var who = main.Holder == board ? "those already in office" : rules.The(main.Holder);
        var verb = Inflection.IsPlural(rules[board].Name) ? "are" : "is";
        return Writing.Capital($"{rules.The(board)} {verb} chosen{(isShared ? ", at least in part," : "")} by {who}.");
    }

    // That a body votes on a change stays true if others must propose or approve it.
    private string SayWhoAmends()
    {
        RuleQuestion[] questions = [MembersAmend, BoardAmends];
        var ways = rules
            .Charter.Norms<AmendmentNorm>()
            .Where(way => way.Norm.By is not null)
            .Select(way => (way.Name, By: way.Norm.By!.Value))
            .DistinctBy(way => rules.Charter.Graph.WhoMeets(way.By))
            .ToList();
        if (ways is [] || !ways.TrueForAll(way => IsGiven(rules.AreMembers(way.By) ? MembersAmend : BoardAmends)))
            return Quote("who can change the rules", ByLawTopic.AnyChange, questions, ways.Select(way => way.Name));
        var who = ways.Select(way =>
            rules.The(way.By)
            + (rules.Sure.MajorityOf(way.By, way.Name) is { } vote ? $" ({QuantityWording.ShareOf(vote)} must agree)" : "")
        );
        var consent = rules.Doubts.SentencesFor(AmendmentConsent).FirstOrDefault() is { } clause
            ? $", and {(IsGiven(AmendmentConsent) && ways.TrueForAll(way => rules.Rule(way.Name).TailOf<Consent>() is not null || ways.Count == 1) ? "" : "may ")}need a further approval ({DocumentIndex.Cite(clause)})"
            : "";
        return $"Changes to the rules are voted on by {Writing.List(who, "or")}{consent}.";
    }

    // A saved scenario has no page, so there the sentences are those of its rules.
    private string Quote(string topic, ByLawTopic words, RuleQuestion[] questions, IEnumerable<string> provisions)
    {
        var ids = questions.SelectMany(question => rules.Source.Answering[question.Id]).ToList();
        var quotes = rules
            .Source.Sentences.Where(sentence => ids.Contains(sentence.Id))
            .Union(provisions.SelectMany(provision => rules.Document.SentencesOf(rules.Clause(provision)).Take(1)))
            .Where(sentence =>
                rules.IsFromRows || questions.Any(rules.Doubts.Has) || words.IsIn(sentence.Heading, sentence.LeadIn, sentence.Text)
            )
            .Take(MostQuoted)
            .Select(sentence =>
                $"{Writing.Capital(DocumentIndex.Cite(sentence))}: “{TopPoints.Shorten(rules.Document.Quote(sentence), topic)!.Text}”"
            )
            .ToList();
        return quotes is [_, ..] ? $"{Writing.Capital(topic)}? {string.Join(' ', quotes)}"
            : !rules.Document.IsWhole ? $"{Writing.Capital(topic)}? That may stand on a page that was not read."
            : rules.IsFromRows ? $"The reading has nothing on {topic}."
            : $"Apparat found no clause on {topic}.";
    }
}
