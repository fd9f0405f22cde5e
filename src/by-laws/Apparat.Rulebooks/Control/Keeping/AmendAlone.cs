namespace Apparat.Rulebooks.Control;

/// <summary>Rewrite the clauses on their own seats.</summary>
internal sealed class AmendAlone : IKeepingMove
{
    public IEnumerable<Act>? By(SittingDirectors directors) =>
        directors.Use(ActKind.Amend, directors.Organisation.Ways(RuleIds.Amend)) is { } amendment ? [amendment] : null;
}
