namespace Apparat.Rulebooks;

/// <summary>Who decides on the candidates when one body fills some seats.</summary>
internal sealed class BallotAccess(Organisation organisation, ChosenSeats seats, SeatedBody electors)
{
    /// <summary>The ways onto it, of which one is needed; empty if anybody may stand.</summary>
    public ImmutableArray<DecisionPath> Nominations => field.IsDefault ? field = FindNominations() : field;

    /// <summary>The powers to bar any candidate at will.</summary>
    public ImmutableArray<DecisionPath> Vettings => [.. organisation.Ways(IdOf(RuleIds.Vet)).Where(way => way.Covers(seats))];

    private ImmutableArray<DecisionPath> FindNominations()
    {
        var id = IdOf(RuleIds.Nominate);
        var ways = organisation.Ways(id).RemoveAll(way => !Reaches(way));
        var isAutomatic = organisation.Book.Powers(id).Any(power => power.Key.Body == BodyIds.Automatic);
        var areMereProposals = ways.All(way => way.Find<FreeRow>() is { IsFree: false });
        // Other electors are taken to find the few members whom a nomination needs.
        var isOpenToOthers = !electors.IsMembers && ways.Any(way => way.Body.IsMembers);
        return isAutomatic || areMereProposals || isOpenToOthers ? [] : ways;
    }

    // Where the members elect some seats, a rule on nominations is for those, unless it names others.
    private bool Reaches(DecisionPath nomination) =>
        nomination.Find<ScopeRow>() is { Choosers: [_, ..] }
            ? nomination.Covers(seats)
            : electors.IsMembers || !seats.Body.Classes.Any(others => others.IsByMembers);

    // A chair whom the members elect stands on the same ballot as the board, unless it has rules of its own. A reply would list those.
    private string IdOf(string decision)
    {
        var own = RuleIds.On(decision, seats.Body.Id);
        return
            seats is { Body.Id: BodyIds.Chair, IsByMembers: true }
            && !organisation.Book.IsReadByModel
            && !organisation.Book.Rows.Any(row => row.Id == own)
            ? decision
            : own;
    }
}
