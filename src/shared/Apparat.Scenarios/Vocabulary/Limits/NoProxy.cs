namespace Apparat.Vocabulary;

/// <summary>
/// Members must vote in person. This is so anyway unless a clause allows proxies; say it where the law would otherwise allow them.
/// </summary>
[Sentence("{members} do|does not vote by proxy", Wording = "{members} shall not vote by proxy", Example = "Members do not vote by proxy")]
internal sealed record NoProxy(OrganId Members) : Limit
{
    public override IEnumerable<(string Matter, OrganId? About)> Matters => [(nameof(ProxyNorm), Members)];

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References =>
        [new("the rules are silent on proxies"), new("any number of proxies", new Proxy(Members))];
}
