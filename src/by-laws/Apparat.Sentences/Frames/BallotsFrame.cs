namespace Apparat.Sentences;

/// <summary>How an election is held, where the sentence does not say who elects whom: "Elections are by secret ballot".</summary>
internal sealed class BallotsFrame()
    : RuleFrame(
        "secret secretly anonymously anonymous <share> plurality majority largest highest "
            + "greatest most condorcet schulze stv transferable transferrable instant ranked lot"
    )
{
    private static readonly TokenPattern MostVotes = new(
        "ballot/most-votes",
        "The candidate with the most votes is elected.",
        "receiving|receive|received|with|obtaining|obtain|polling|having|securing|gaining|getting "
            + "( largest|highest|greatest number of vote | most vote | highest vote )"
    );
    private static readonly TokenPattern ByLot = new("ballot/by-lot", "A tie in an election is settled by lot.", "by [drawing [of]] lot");
    private static readonly TokenPattern Whose = new([
        new("ballot/election-of", "The election of the Chair is by secret ballot.", "election|ballot|voting of|to|for who=BODIES"),
        new("ballot/whose-election", "Board elections are by secret ballot.", "who=<body> election"),
        new("ballot/are-elected", "Directors are elected by secret ballot.", "^ who=BODIES be elected"),
    ]);

    protected override void Read(ParsedStatement s)
    {
        if (
            s.Notes.HasRead(s)
            || s.IsNegative
            || (s.Actor is { HasSeats: true } && s.Predicate.At(0) is not ("be" or "declare"))
            || s.Main.Has("removed", "removal", "quorum", "retire", "request", "demand")
        )
            return;
        var isElection =
            s.Front.Has("election")
            || (s.Main.Has("candidate", "nominee") && s.Main.Has("elected", "winner", "win"))
            || s.Predicate.Take(3).Any(t => t.Symbol == "elected")
            || (
                s.IsAbout("election", "electing", "ballot")
                && (s.How.Has(ConditionKinds.Method | ConditionKinds.Secret) || s.Main.Has("lot"))
            );
        var (most, lot) = (MostVotes.Find(s.Main), s.Words.Has("tie", "tied", "equal", "equality", "same") ? ByLot.Find(s.Main) : null);
        if (
            !isElection
            || (most is null && lot is null && !s.How.Has(ConditionKinds.Secret | ConditionKinds.Method | ConditionKinds.Majority))
            || s.Main.Has("runoff", "run", "second") && !s.How.Has(ConditionKinds.Method)
        )
            return;
        var named = Whose.Find(s.Core) is { } whose ? s.SeatsIn(whose["who"]) : [];
        var targets =
            named.Length > 0 ? named
            : s.Context.Seats is [_, ..] seats ? seats
            : s.Who.Governing is { } governing ? [governing]
            : [];
        foreach (var target in targets)
        {
            var known = s.Context.SelectionOf(target);
            if (
                (
                    known?.Form == RuleTemplate.Elects ? known
                    : s.Who.GeneralMeeting is { } members ? new DraftRule(RuleTemplate.Elects, members, target)
                    : null
                )
                is not { } rule
            )
                continue;
            if (s.How.Voters is { IsVague: false, Named: { } voters } && voters != rule.Actor)
                continue;
            rule =
                lot is not null ? rule.With(ConditionKinds.Ties, "ties by lot")
                : most is not null ? rule.With(ConditionKinds.Majority, "by plurality")
                : rule;
            var sure =
                (known?.Form == RuleTemplate.Elects || (known is null && target == s.Who.Governing && s.Context.HasPreview))
                && (lot is not null || !s.Words.Has("if", "when"))
                && !VacanciesFrame.IsAbout(s);
            s.Say(rule, [.. most?.Words ?? [], .. lot is null ? [] : s.Words], sure);
        }
    }
}
