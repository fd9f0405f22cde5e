namespace Apparat.Linting;

/// <summary>A place in the charter that a finding rests on: a provision, or an organ about which something is missing.</summary>
/// <param name="Name">The name of the provision, for example <c>C2/slate</c>; the name of the organ if no provision is concerned.</param>
/// <param name="Clause">The clause; null for an organ.</param>
/// <param name="Text">The sentence, or what the organ is.</param>
/// <param name="Place">Where it is written.</param>
public sealed record Evidence(string Name, ClauseId? Clause, string Text, SourceSpan Place);
