namespace Apparat.Reviewing;

/// <summary>What a change seems to be about, by its words. Programs get it, but no page shows it: it is too often wrong.</summary>
/// <param name="Title">What members would call it.</param>
/// <param name="Signs">The entries of <c>Phrases/topics.txt</c> that speak of it.</param>
internal sealed record ChangeTopic(string Title, params TopicPhrase[] Signs)
{
    // A heading says more of a clause than a word in passing, and the changed words more than the others.
    private const int WeightOfHeading = 4;
    private const int WeightOfEdit = 2;

    public static ChangeTopic Other { get; } = new("Other changes");

    public static ChangeTopic Minor { get; } = new("Minor edits");

    /// <summary>Of two that fit equally well, the first is taken.</summary>
    private static IReadOnlyList<ChangeTopic> All { get; } =
    [
        new("Removal and expulsion", TopicPhrase.Removal, TopicPhrase.Expulsion),
        new("Who may stand", TopicPhrase.Nomination),
        new("Terms of office", TopicPhrase.Tenure),
        new("Who fills the seats", TopicPhrase.Election, TopicPhrase.Vacancy, TopicPhrase.MakeUp, TopicPhrase.Ballot),
        new("Changing the rules", TopicPhrase.Amendment, TopicPhrase.Dissolution),
        new("Who is a member", TopicPhrase.Applicants, TopicPhrase.Joining),
        new("Meetings and votes", TopicPhrase.Assembly, TopicPhrase.Quorum, TopicPhrase.Vote, TopicPhrase.Proxy, TopicPhrase.Ties),
    ];

    /// <summary>The topic of the changes in one clause, which stay together.</summary>
    public static ChangeTopic Of(IEnumerable<Revision> changes)
    {
        var texts = changes
            .SelectMany(change =>
                change
                    .Redline.Runs.Select(run => (run.Text, Weight: run.Kind == RunKind.Kept ? 1 : WeightOfEdit))
                    .Append((Text: change.LeadIn ?? "", Weight: 1))
                    .Append((Text: change.Place.Heading, Weight: WeightOfHeading))
            )
            .Select(text => (Found: ParsedText.Of(text.Text).Find(PhraseList.Topics), text.Weight))
            .ToList();
        var (best, score) = All.Select(topic =>
                (topic, Score: texts.Where(text => topic.Signs.Any(text.Found.Contains)).Sum(text => text.Weight))
            )
            .MaxBy(fit => fit.Score);
        return score > 0 ? best : Other;
    }
}
