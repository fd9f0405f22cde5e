namespace Apparat.Studies;

/// <summary>A design choice of the model with an alternative: a way of combining numbers, or a constant.</summary>
/// <param name="Name">What was chosen.</param>
/// <param name="Standard">As it is.</param>
/// <param name="Alternative">As it could be.</param>
/// <param name="Change">The edit that makes it so.</param>
internal sealed record ModellingChoice(string Name, string Standard, string Alternative, Amendment Change);
