using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>What it takes to pass a motion under the rules of a scenario. A document has <see cref="AmendingSteps"/>.</summary>
internal sealed class ScenarioAmendingSteps(ReviewContext rules)
{
    public DraftMotion AddTo(DraftMotion motion, List<Amendment> changes, OrganId about)
    {
        var vote = Linting
            .AmendmentPassage.Of(rules.Charter, RemedySearch.Touched(rules.Charter, changes), ImmutableHashSet<string>.Empty)
            .Votes.OrderBy(v => !rules.IsBinding(v.Provision))
            .ThenBy(v => (double)v.Needed / v.Present)
            .FirstOrDefault();
        var unread = rules.Document.Unread(ByLawTopic.Amending, about);
        if (vote is null)
        {
            var why =
                unread.Count > 0 ? $"Apparat could not tell what it takes to pass: see {DocumentIndex.Cite(unread)}."
                : !rules.Document.IsWhole ? "What it takes to pass may stand in the part that was not read."
                : "Apparat found no clause on amending these rules, so check what the law requires.";
            return motion with { Needs = why };
        }
        var quorum = rules.Charter.QuorumFor(rules.Rule(vote.Provision));
        var room = Math.Max(Math.Max(quorum, vote.Needed), vote.Present);
        var isGuess = rules.IsAssumed(rules.Charter.Graph.WhoMeets(vote.Terms.By!.Value), AssumedFacts.Size);
        return motion with
        {
            CanPass =
                room == vote.Present ? true
                : isGuess ? null
                : false,
            Needs = string.Join(' ', Formalities(vote, quorum).Prepend(Needs(vote, room))),
            Blockers = Blockers(vote, room),
        };
    }

    private string Needs(AmendmentVote vote, int room)
    {
        var body = vote.Terms.By!.Value;
        var meetings = vote.Terms.Meetings > 1 ? $" at {vote.Terms.Meetings} meetings in a row" : "";
        if (rules.Rule(vote.Provision).TailOf<Threshold>() is null)
            return $"It is for {rules.The(body)} to decide ({rules.Cite(vote.Provision)}). Apparat found no majority stated, and assumes {vote.Needed} votes of {room}.";
        var count =
            IsQuorumUnclear(body) ? $"If {room} people vote and that is a quorum, it needs {vote.Needed}."
            : room > vote.Present
                ? $"With {rules.Charter.SizeOf(body)} members, at least {room} people must take part, so a turnout of {vote.Present} is not enough. Of those {room}, it needs {vote.Needed}."
            : rules.AreMembers(body) || rules.SureSize(body) is null ? $"If {room} people vote, it needs {vote.Needed}."
            : $"It needs {vote.Needed} of {Writing.Count(room, "vote")}.";
        return $"{Writing.Capital(rules.The(body))} can pass it with {QuantityWording.Of(vote.Terms.Majority)}{meetings} ({rules.Cite(vote.Provision)}). {count}";
    }

    private IEnumerable<string> Formalities(AmendmentVote vote, int quorum)
    {
        if (rules.Rule(vote.Provision).TailOf<Notice>() is { } notice)
            yield return !rules.IsDocument || rules.VerdictOn(AmendmentNotice.Id) is not null || rules.IsBinding(vote.Provision)
                ? $"Give notice at least {Writing.Count(notice.Days, "day")} before."
                : "Check how much notice it needs.";
        if (quorum > 1 && quorum <= vote.Present && !IsQuorumUnclear(vote.Terms.By!.Value))
            yield return $"At least {quorum} must take part.";
        if (!rules.IsSure(vote.Provision, vote.Terms.By!.Value))
            yield return $"Apparat is not sure of this reading: please check {rules.Cite(vote.Provision)}.";
        if (rules.Recognised([vote.Provision], vote.Terms.By!.Value) is { } caveat)
            yield return caveat;
    }

    private bool IsQuorumUnclear(OrganId body) =>
        rules.Charter.NormsOn<QuorumNorm>(body).ToList() is [_, ..] quorums
            ? quorums.Exists(q =>
                rules.IsConditional(q.Name) || !rules.IsSure(q.Name, body) || (q.Norm.Least.IsShare && rules.SureSize(body) is null)
            )
            : !rules.IsSilent(ByLawTopic.Quorum, body);

    private string Blockers(AmendmentVote vote, int room)
    {
        List<string> blockers = [$"It can be blocked by {Writing.Count(room - vote.Needed + 1, "vote")} against, out of {room}."];
        if (vote.Terms.ConfirmedBy is { } second)
            blockers.Add($"{Writing.Capital(rules.The(second))} must agree too.");
        blockers.AddRange(
            vote.Gates.Where(g => rules.Rule(g.Provision) is not SetsAgenda || rules.IsSilent(ByLawTopic.Agenda, vote.Terms.By!.Value))
                .Select(g => $"{Writing.Capital(rules.The(g.By))} may be able to block it {g.How} ({rules.Cite(g.Provision)}).")
        );
        if (
            rules.Charter.Norms<ProposalNorm>().ToList() is [{ Norm: { By: { } proposer, Together: null } } only]
            && proposer != vote.Terms.By
        )
            blockers.Add($"{Writing.Capital(rules.The(proposer))} must propose it first ({rules.Cite(only.Name)}).");
        if (
            rules.Rule(vote.Provision).Condition is { } condition
            && rules.Clause(vote.Provision).Says?.Contains(condition, StringComparison.OrdinalIgnoreCase) != false
        )
            blockers.Add($"{Writing.Capital(rules.Cite(vote.Provision))} adds: “{condition}”.");
        else if (rules.IsConditional(vote.Provision))
            blockers.Add($"Read {DocumentIndex.Cite(rules.Document.SentencesOf(rules.Clause(vote.Provision)))} for further conditions.");
        return string.Join(' ', blockers);
    }
}
