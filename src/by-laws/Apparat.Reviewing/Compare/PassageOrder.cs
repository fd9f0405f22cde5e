namespace Apparat.Reviewing;

/// <summary>Lists the changed clauses by their rank, and then in the order of the document. The minor edits come last.</summary>
internal static class PassageOrder
{
    /// <param name="revisions">All changes.</param>
    /// <param name="causes">Those that shift a power.</param>
    /// <param name="rankOf">The changes in one clause stay together, at the best of their ranks.</param>
    public static ImmutableArray<PassageChange> Of(List<Revision> revisions, HashSet<Revision> causes, Func<Revision, ChangeRank> rankOf)
    {
        var topics = revisions.Where(one => !one.IsMinor).GroupBy(one => one.Place).ToDictionary(clause => clause.Key, ChangeTopic.Of);
        var shown = revisions.Where(one => !one.IsMinor).SelectMany(one => one.Before.Concat(one.After)).Select(s => s.Text).ToHashSet();
        return
        [
            .. from one in revisions
            group one by (one.IsMinor, one.Place) into clause
            let rank = clause.Key.IsMinor ? ChangeRank.Other : clause.Min(rankOf)
            orderby clause.Key.IsMinor, rank
            from one in clause
            select ToPassage(one) with
            {
                Rank = rank,
            },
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
