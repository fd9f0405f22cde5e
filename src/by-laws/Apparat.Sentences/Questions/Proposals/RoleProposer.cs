namespace Apparat.Sentences;

/// <summary>Proposes who does something: each role alone, and the roles that a sentence names together.</summary>
internal static class RoleProposer
{
    // "Until the general meeting" gives a time, and "from the members" the candidates. Neither says who decides.
    private static readonly string[] Prepositions = ["by", "until", "befor", "from", "among", "at", "to", "on", "for", "with"];

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Of(AnswerProposer proposer)
    {
        var mentions = CanonicalAnswer.Roles.ToDictionary(role => role, role => Mentions(proposer, role).ToList());
        var named = Array.FindAll(CanonicalAnswer.Roles, role => mentions[role].Count > 0);
        var inside = CanonicalAnswer.Roles.ToDictionary(
            role => role,
            role =>
                proposer.Describe(
                    mentions[role].DefaultIfEmpty($"absent {role}").Append($"acts nearby {ActsNearby(proposer, role)} {named.Length > 0}")
                )
        );
        var outside = named.ToDictionary(role => role, role => proposer.Describe(mentions[role].Select(sign => $"left out {sign}")));
        var usual = CanonicalAnswer.Roles.Intersect([.. named, "members", "board"]).ToArray();
        string[][] answers =
        [
            .. CanonicalAnswer.Roles.Select(role => new[] { role }),
            .. usual.SelectMany((first, at) => usual.Skip(at + 1).Select(second => new[] { first, second })),
        ];
        foreach (var roles in answers)
            yield return proposer.Propose(
                new(string.Join('+', roles)),
                $"{roles.Intersect(named).Count()} of {roles.Length} named",
                [],
                [
                    .. roles.Select(role => inside[role]),
                    .. roles.Select(proposer.Wording),
                    .. named.Except(roles).Select(role => outside[role]),
                ]
            );
        if (proposer.Question.OwnWord is { } word)
            yield return proposer.Propose(new(word), word, [], proposer.Wording(word));
    }

    // A sentence that names nobody often leaves that to its neighbour.
    private static bool ActsNearby(AnswerProposer proposer, string role) =>
        proposer.Document.Near(proposer.Passage, 1, 1).Any(p => p.Acts.Any(a => a.Actor >= 0 && p.Whole[a.Actor].Role == role));

    private static IEnumerable<string> Mentions(AnswerProposer proposer, string role)
    {
        var (passage, terms) = (proposer.Passage, proposer.Passage.Whole);
        foreach (var at in terms.PlacesOf(t => t.Role == role))
        {
            yield return terms[at].Word;
            yield return $"after {terms.At(at - 1)}";
            yield return $"after {terms.At(at - 2)} {terms.At(at - 1)}";
            yield return $"before {terms.At(at + 1)}";
            yield return $"before {terms.At(at + 1)} {terms.At(at + 2)}";
            yield return $"after by {terms.Within(at - 6, at).Has("by")}";
            yield return $"governed by {terms.Within(at - 5, at).Select(t => t.Word).LastOrDefault(Prepositions.Contains)} {terms[at].Word is ReaderTerm.GeneralMeeting or ReaderTerm.BoardMeeting}";
        }
        foreach (var (topic, actor, target) in passage.Acts)
        {
            if (actor >= 0 && terms[actor].Role == role)
            {
                yield return $"does {topic}";
                yield return $"does {topic} {(target < 0 ? null : terms[target].Class)}";
                yield return $"does own topic {proposer.Question.IsDeed(topic)}";
            }
            if (target >= 0 && terms[target].Role == role)
                yield return $"suffers {topic}";
        }
        foreach (var (rule, isRead) in passage.Readings.Where(r => r.Rule.Length > 1 && r.Rule[0].Role == role))
            yield return $"reading {isRead} {rule[1].Word}";
        if (Array.Exists(passage.LastHeading, t => t.Role == role))
            yield return "in heading";
    }
}
