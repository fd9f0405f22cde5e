namespace Apparat.Sentences;

/// <summary>The second step: the signs by which a sentence is scored for every question.</summary>
internal static class SentenceFeatures
{
    public static Features SignsOf(SentenceTerms passage, DocumentTerms document)
    {
        var topics = Array.FindAll(passage.Classes, SynonymGroups.IsTopic);
        return new Features()
            .Add("any sentence", 1)
            .AddBag("word", passage.Bag, 1.2)
            .AddBag("lead-in", passage.Whole[..^passage.Own.Length].Select(t => t.Word), 0.4)
            .Add("class", passage.Classes, 0.3)
            .AddBag("heading", HeadingSigns(passage), 0.6)
            .AddBag("skeleton", Skeleton(passage, topics), 1)
            .Add("act", Acts(passage).Distinct(), 0.3)
            .Add("reading", Readings(passage).Distinct(), 0.3)
            .AddBag("cue", Cues(passage, topics), 0.7)
            .AddBag("procedure", Procedure(passage, document), 0.7)
            .AddBag("context", Context(passage, topics, document), 0.8);
    }

    public static IEnumerable<string> Acts(SentenceTerms passage)
    {
        foreach (var (topic, actor, target) in passage.Acts)
        {
            var (who, whom) = (actor < 0 ? "" : passage.Whole[actor].Role, target < 0 ? "" : passage.Whole[target].Class);
            yield return $"{who} {topic}";
            yield return $"{topic} {whom}";
            yield return $"{who} {topic} {whom}";
        }
    }

    // A reading is one of few fixed sentences, and its first words say who does what to whom.
    public static IEnumerable<string> Readings(SentenceTerms passage)
    {
        foreach (var (rule, isRead) in passage.Readings)
        {
            var words = rule.Where(t => !t.IsVote && t.Word is not (ReaderTerm.Number or "of"))
                .Select(t => t.Role ?? t.Word)
                .Take(3)
                .ToArray();
            yield return $"{isRead} {string.Join(' ', words.Take(2))}";
            yield return string.Join(' ', words);
        }
    }

    // "Two thirds of the Board must agree" takes its matter from the sentences before it.
    public static IEnumerable<string> Procedure(SentenceTerms passage, DocumentTerms document)
    {
        if (!passage.Classes.Any(c => c is "VOTE" or "vote" or "approve"))
            return [];
        var roles = passage.Own.Select(t => t.Role).OfType<string>().Append("").Distinct();
        return from near in document.Near(passage, 4, 1)
            from act in near.Acts
            where act.Topic is "remove" or "expel" or "amend" or "admit" or "fill" or "appeal" or "nominate"
            from role in roles
            select $"{act.Topic} {(act.Target < 0 ? "" : near.Whole[act.Target].Class)} then {role}";
    }

    private static IEnumerable<string> Cues(SentenceTerms passage, string[] topics)
    {
        var bones = passage.Whole.Select(t => SynonymGroups.CueOf(t.Word) ?? t.Role ?? (t.IsVote || t.Value > 0 ? "figure" : null));
        var order = bones.OfType<string>().ToArray();
        return passage
            .Cues.SelectMany(cue => topics.Concat(passage.Cues).Select(other => $"{cue} with {other}"))
            .Concat(order.Skip(2).Select((last, at) => $"{order[at]} {order[at + 1]} {last}"));
    }

    private static IEnumerable<string> HeadingSigns(SentenceTerms passage) =>
        passage
            .HeadingClasses.SelectMany(_ => passage.HeadingClasses, (a, b) => (a, b))
            .Where(pair => string.CompareOrdinal(pair.a, pair.b) <= 0)
            .Select(pair => $"{pair.a} {pair.b}")
            .Concat(passage.LastHeading.Select(t => $"last {t.Class ?? t.Word}"));

    private static IEnumerable<string> Skeleton(SentenceTerms passage, string[] topics)
    {
        var bones = passage.Whole.Select(t => t.Word == "may" ? t.Word : t.Class).OfType<string>().ToArray();
        for (var at = 0; at + 1 < bones.Length; at++)
        {
            yield return $"{bones[at]} {bones[at + 1]}";
            yield return $"{bones[at]} {bones[at + 1]} {bones.ElementAtOrDefault(at + 2)}";
        }
        foreach (var topic in topics)
        foreach (var other in passage.Classes)
            yield return $"{topic} with {other}";
    }

    private static IEnumerable<string> Context(SentenceTerms passage, string[] topics, DocumentTerms document)
    {
        foreach (var own in passage.Classes)
        foreach (var above in passage.HeadingClasses.Where(c => SynonymGroups.IsTopic(c) || SynonymGroups.IsTopic(own)))
            yield return $"{own} under {above}";
        var earlier = document.Near(passage, 2, 0).SelectMany(p => p.Classes).Distinct().ToList();
        foreach (var own in passage.Classes.Contains("VOTE") ? topics.Append("VOTE") : topics)
        {
            yield return $"{own} at {passage.Forum}";
            yield return $"{own} where officers govern {document.OnlyOfficersGovern}";
            foreach (var before in earlier)
                yield return $"{own} after {before}";
        }
        foreach (var own in passage.Items.Count > 0 ? passage.Classes : [])
            yield return $"{own} opens a list of {passage.Items.Exists(item => item.Own.Take(4).Any(t => t.IsOffice))}";
        yield return $"place {5 * passage.Index / document.Passages.Length}";
        yield return $"length {Math.Min(5, passage.Own.Length / 5)}";
    }
}
