using System.Text;
using Apparat.Rulebooks.Chains;

namespace Apparat.Tests;

/// <summary>Rules as a newcomer types them into a file.</summary>
internal static class TypedRules
{
    public static ByLawDocument Open(string text, string answers = "") =>
        ByLawDocument.Of(Import.Read(Encoding.UTF8.GetBytes(text), "rules.txt"), new(new(2027, 1, 1)) { Law = "none" }, answers);

    public static string Arrows(this ChainAnswer chain) =>
        string.Join("; ", chain.Links.Select(link => $"{link.From} {link.Does} {link.To}"));

    /// <summary>Answers the open question by the label of a choice.</summary>
    public static ByLawDocument Choose(this ByLawDocument byLaws, string label) =>
        byLaws
            .Chain()
            .Question!.Choices.Single(choice => choice.Label == label)
            .Rules.Aggregate(byLaws, (sofar, rule) => sofar.Confirm(rule));
}
