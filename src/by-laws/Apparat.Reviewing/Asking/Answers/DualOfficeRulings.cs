namespace Apparat.Reviewing.Asking;

/// <summary>Whether one person may hold two offices. Most documents give a general rule, and except some pairs from it.</summary>
internal static class DualOfficeRulings
{
    /// <summary>A rule for just these offices beats the general one, and a rule for another pair says nothing.</summary>
    public static IEnumerable<SentenceRuling> RulingsOn(Inquiry inquiry, RuleIndex rules)
    {
        var asked = NamedPartyReader.Offices(inquiry.Stems);
        var found = (
            from sentence in rules.All
            where PhraseList.Permissions.NamesIn(sentence.Stems).Contains(PermissionPhrase.GovernsTwoOffices)
            from norm in sentence.Norms.Where(norm => norm.Force is Force.Allows or Force.Forbids or Force.Reserves).Take(1)
            let words = sentence.Stems[..ExceptionIn(sentence.Stems)]
            select (Norm: norm, Named: NamedPartyReader.Offices(words), Exception: sentence.Stems[words.Length..])
        ).ToList();
        var own = found.FindAll(rule => asked.Count > 1 && rule.Named.IsSupersetOf(asked));
        return from rule in own.Count > 0 ? own : found.FindAll(rule => rule.Named.Count < 2 && rule.Named.IsSubsetOf(asked))
            let isExcepted = IsUnclear(asked, rule.Named) ? null : IsExcepted(asked, rule.Exception)
            let ruling = SentenceRuling.Of(rule.Norm.Source, rule.Norm.Force == Force.Allows ? !isExcepted : isExcepted)
            select rule.Exception is [] || NamedPartyReader.Offices(rule.Exception).Count > 0 ? ruling : ruling.UnlessExcepted();
    }

    // Words that name three offices keep the chair from the other two. They may or may not keep those two apart.
    private static bool IsUnclear(HashSet<string> asked, HashSet<string> named) =>
        named.Count > 2 && !asked.Contains(Page.AnswerRoles.Chair);

    private static int ExceptionIn(string[] stems) => PhraseList.Permissions.StartOf(PermissionPhrase.Excepts, stems) ?? stems.Length;

    private static bool? IsExcepted(HashSet<string> asked, string[] exception) =>
        NamedPartyReader.Offices(exception) switch
        {
            { Count: 0 } => false,
            var named when asked.Count != 2 || IsUnclear(asked, named) => null,
            var named when named.IsSupersetOf(asked) => true,
            { Count: 1 } named when named.Overlaps(asked) && !exception.Contains("and") => null,
            _ => false,
        };
}
