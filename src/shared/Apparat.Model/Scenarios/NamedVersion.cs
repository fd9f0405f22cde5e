namespace Apparat.Model;

/// <summary>A changed version of a scenario that its answer quotes. It is simulated and saved with the answer.</summary>
/// <param name="Name">By which the answer quotes it.</param>
/// <param name="Change">The change, as <c>--with</c> takes it.</param>
/// <param name="Played">How the simulation plays it, in a sentence or two.</param>
/// <param name="Question">Its words in the menu of what-ifs; null if the menu does not offer it.</param>
public sealed record NamedVersion(string Name, string Change, string Played, string? Question)
{
    /// <summary>A heading of its own, under which it ends the menu; null to stand with the other versions.</summary>
    public string? Heading { get; init; }
}
