namespace Apparat.Reviewing;

/// <summary>Compares the chain of a document with that of the scenario which was drafted from it. A scenario cannot say every link.</summary>
internal sealed class DraftedChain(Scenario scenario, ChainAnswer shown, CancellationToken cancel)
{
    private readonly ChainAnswer? _drafted = new ReviewContext(scenario, source: null, cancel).Chain;

    /// <summary>The arrows that decide the chain of the document, and that the scenario does not have.</summary>
    public IEnumerable<ChainLink> Lacking => Deciding(shown).Where(IsReached).ExceptBy(_drafted?.Links.Select(EndsOf) ?? [], EndsOf);

    /// <summary>Whether the scenario has those arrows and no others, and every size that the document states.</summary>
    public bool IsTheSame =>
        _drafted is not null
        && Deciding(shown).Select(EndsOf).ToHashSet().SetEquals(Deciding(_drafted).Select(EndsOf))
        && (shown.Years?.Tiers ?? []).All(tier => tier.IsSizeAssumed || (Find(tier.Body) is { } body && SeatsOf(body) == tier.Seats));

    /// <summary>The body of the scenario that has a name of the document; null if there is none.</summary>
    public OrganId? Find(string name) =>
        (
            scenario.Charter.Organs.FirstOrDefault(organ => organ.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? scenario.Charter.Organs.FirstOrDefault(organ => organ.AlsoCalled.Contains(name, StringComparer.OrdinalIgnoreCase))
        )?.Id;

    private static IEnumerable<ChainLink> Deciding(ChainAnswer chain) =>
        chain.Links.Where(link => link.IsOnMainLine || link.To == chain.Bodies[0]);

    // Behind a lacking arrow, the chain of the scenario shows nothing either way.
    private bool IsReached(ChainLink link) =>
        link.To == shown.Bodies[0] || _drafted?.Links.Any(other => NameOf(other.From) == NameOf(link.To)) == true;

    private int SeatsOf(OrganId body) => scenario.Charter.SeatsOf(body).Sum(part => scenario.Charter[part].Seats);

    private (string From, LinkKind Kind, string To) EndsOf(ChainLink link) => (NameOf(link.From), link.Kind, NameOf(link.To));

    // The voters go by many names, and their meeting stands for them.
    private string NameOf(string name) =>
        Find(name) is not { } body ? name
        : scenario.Charter.HasCountedMembers(body) ? "Members"
        : scenario.Charter[body].Name;
}
