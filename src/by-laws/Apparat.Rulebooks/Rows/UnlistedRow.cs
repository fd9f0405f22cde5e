namespace Apparat.Rulebooks;

/// <summary>
/// A figure of the document as a rule of its own, such as the signatures that nominate.
/// No meeting lists it, but a question or a form can choose it.
/// </summary>
internal sealed record UnlistedRow(RuleRow Rule) : Row(Rule.Key);
