namespace Apparat.Rulebooks;

/// <summary>Admit and expel the members, with no appeal to anybody else.</summary>
internal sealed class ChooseVoters : IKeepingMove
{
    public IEnumerable<Act>? By(Incumbents incumbents)
    {
        var organisation = incumbents.Organisation;
        var admission = incumbents.Use(ActKind.Admit, organisation.Ways(RuleIds.Admit));
        var expulsion = incumbents.Use(ActKind.Expel, organisation.Ways(RuleIds.Expel));
        var isFinal = expulsion?.Decision.Courts.All(incumbents.Hold) == true;
        return admission is not null && isFinal && DoMembersMatter(organisation) ? [admission, expulsion!] : null;
    }

    // Nothing is gained by choosing members who neither amend nor fill a seat anywhere.
    private static bool DoMembersMatter(Organisation organisation) =>
        organisation.Ways(RuleIds.Amend).Any(way => way.Body.IsMembers)
        || organisation
            .Book.Bodies.Select(body => organisation[body.Id])
            .Append(organisation.Board)
            .Any(body => body.Classes.Any(seats => seats.IsByMembers));
}
