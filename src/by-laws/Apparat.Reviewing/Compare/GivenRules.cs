namespace Apparat.Reviewing;

/// <summary>Tells whether a person or a language model gave a rule. A reply to the other version says nothing of the words that differ.</summary>
internal static class GivenRules
{
    public static bool HaveOwnReply(RulesPage page) => page.Reply is { IsOfThisVersion: true };

    public static bool Give(RulesPage page, PageFact fact) => fact.Certainty == Certainty.Confirmed || (fact.IsGiven && HaveOwnReply(page));

    public static bool Give(DocumentRules document, ChainAnswer chain) =>
        chain.IsGiven && (document.Page.Reply is null || HaveOwnReply(document.Page));
}
