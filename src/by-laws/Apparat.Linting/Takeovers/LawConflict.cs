namespace Apparat.Linting;

/// <summary>A sentence of a charter that gives way to a binding law.</summary>
/// <param name="Provision">The name of the sentence.</param>
/// <param name="Written">The sentence as the charter has it.</param>
/// <param name="Law">The name of the law's sentence.</param>
/// <param name="Body">The body that the law speaks of.</param>
/// <param name="Difference">How they differ, as it follows "The clause".</param>
/// <param name="Section">The title of the law and the number of its section.</param>
internal sealed record LawConflict(string Provision, Rule Written, string Law, OrganId Body, string Difference, string Section);
