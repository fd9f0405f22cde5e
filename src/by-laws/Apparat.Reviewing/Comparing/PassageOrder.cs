using System.Collections.Immutable;
using Apparat.ByLaws;

namespace Apparat.Reviewing.Comparing;

/// <summary>Lists the changes by topic and clause. What shifts a power comes first, and the rest keeps the order of the document.</summary>
internal static class PassageOrder
{
    /// <param name="revisions">All changes.</param>
    /// <param name="causes">Those that shift a power.</param>
    public static ImmutableArray<PassageChange> ByTopic(List<Revision> revisions, HashSet<Revision> causes)
    {
        var topics = revisions.Where(one => !one.IsMinor).GroupBy(one => one.Place).ToDictionary(clause => clause.Key, ChangeTopic.Of);
        var shown = revisions.Where(one => !one.IsMinor).SelectMany(one => one.Before.Concat(one.After)).Select(s => s.Text).ToHashSet();
        var byTopic = revisions.ToLookup(TopicOf, ToPassage);
        return
        [
            .. ChangeTopic
                .All.Select(topic => byTopic[topic])
                .OrderBy(topic => !topic.Any(passage => passage.Bearing == Bearing.OnThePage))
                .SelectMany(topic => topic.GroupBy(passage => passage.Citation).OrderBy(clause => clause.Min(passage => passage.Bearing)))
                .SelectMany(clause => clause),
        ];

        ChangeTopic TopicOf(Revision one) => one.IsMinor ? ChangeTopic.Minor : topics[one.Place];

        Bearing BearingOf(Revision one) =>
            causes.Contains(one) ? Bearing.OnThePage
            : !one.IsMinor && (TopicOf(one) != ChangeTopic.Other || HasRule(one)) ? Bearing.OnPower
            : Bearing.Other;

        PassageChange ToPassage(Revision one) =>
            new(
                one.Place.Title,
                BearingOf(one),
                [$"A {(one.IsHeading ? "heading" : "sentence")} is {one.Kind.ToString().ToLowerInvariant()}."],
                one.Redline.Before,
                one.Redline.After
            )
            {
                Group = TopicOf(one).Title,
                Redline = one.Redline,
                LeadIn = !one.IsMinor && one.LeadIn is { } leadIn && !shown.Contains(leadIn) ? leadIn : "",
                Remark = string.Join(", ", new[] { one.IsHeading ? "heading" : "", one.Remark }.Where(part => part.Length > 0)),
            };
    }

    private static bool HasRule(Revision revision) =>
        revision
            .Before.Concat(revision.After)
            .Any(sentence =>
                !sentence.Clause.IsNote
                && (
                    sentence.Reading.Status != SentenceStatus.Aside
                    || sentence.Parsed.Find(PhraseList.Topics).Contains(TopicPhrase.InOffice)
                )
            );
}
