namespace Apparat.Simulation;

/// <summary>The delegates whom the leader of one branch brought to a congress.</summary>
/// <param name="Turn">When.</param>
/// <param name="Body">The congress.</param>
/// <param name="Branch">The branch's place in the cast.</param>
/// <param name="Leaders">The body of those who lead the branches.</param>
/// <param name="Leader">Who led the branch; nobody if that post was empty.</param>
/// <param name="Patron">The faction leader whom that person followed, if any.</param>
/// <param name="Delegates">Those of the branch who followed its leader.</param>
internal readonly record struct BranchDelegation(
    Turn Turn,
    OrganId Body,
    int Branch,
    OrganId Leaders,
    PersonId Leader,
    PersonId Patron,
    int Delegates
)
{
    /// <summary>The branch's other delegates, by the faction leader whom they follow. The last number is of those who follow nobody.</summary>
    public ImmutableArray<int> Free { get; init; } = [];
}
