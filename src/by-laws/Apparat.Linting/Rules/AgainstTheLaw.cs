namespace Apparat.Linting;

/// <summary>A clause says otherwise than a law that applies whatever the rules say.</summary>
internal sealed class AgainstTheLaw : LintRule
{
    public override string Id => "LAW001";

    public override string Title => "a clause conflicts with binding law";

    public override LintCategory Category => LintCategory.Law;

    public override string Source => "California Corporations Code, s. 5151(e), limits on by-laws";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        charter.Conflicts.Select(conflict =>
            Found(
                $"Clause {charter.Said(conflict.Provision).Clause} {conflict.Difference} ({conflict.Section})",
                [charter.Name(conflict.Body)],
                charter.Said([conflict.Provision, conflict.Law]),
                "The other findings follow the law."
            )
        );
}
