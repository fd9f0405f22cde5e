namespace Apparat.Rulebooks;

/// <summary>Rewrite the clauses on their own seats.</summary>
internal sealed class AmendAlone : IKeepingMove
{
    public IEnumerable<Act>? By(Incumbents incumbents) =>
        incumbents.Use(ActKind.Amend, incumbents.Organisation.Ways(RuleIds.Amend)) is { } amendment ? [amendment] : null;
}
