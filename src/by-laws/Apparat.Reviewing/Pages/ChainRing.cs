namespace Apparat.Reviewing;

/// <summary>A chain of choosers as boxes and arrows.</summary>
internal static class ChainRing
{
    /// <summary>Null if no body is known.</summary>
    /// <param name="canChoose">Whether each link is a button, with its place in the links of <see cref="ChainAnswer.AsDrawn"/> as its number.</param>
    public static RingDrawing? Of(ChainAnswer chain, bool canChoose = false)
    {
        chain = chain.AsDrawn();
        if (chain is { Bodies: [] } or { Links: [], LacksFirstLink: false, ToCheck: [_, ..] })
            return null;
        var top = chain.Links.FirstOrDefault(link => link.IsOnMainLine)?.From;
        var names = chain.Links.SelectMany(link => new[] { link.From, link.To }).Prepend(top ?? chain.Bodies[0]).Distinct().ToList();
        var marked =
            chain is { OpensWithYears: true, Ends: not ChainEnd.Circle } ? chain.Years!.Holder
            : chain.Ends == ChainEnd.Unknown ? null
            : top;
        var boxes = names.ConvertAll(name => WithSeats(new(name) { IsFilled = name == marked }, chain.Years));
        var arrows = chain.Links.Select(ArrowOf).ToList();
        if (chain.LacksFirstLink)
        {
            arrows.Insert(0, new(boxes.Count, "chooses", 0) { IsOnMainLine = true, IsDashed = true });
            boxes.Add(new("Who?") { IsDashed = true });
        }
        return new(new([.. boxes], [.. arrows]) { IsWarning = chain.IsWarning });

        RingArrow ArrowOf(ChainLink link, int place) =>
            new(names.IndexOf(link.From), link.Does, names.IndexOf(link.To))
            {
                IsOnMainLine = link.IsOnMainLine,
                IsDashed = link.IsAssumed,
                Note = link.Kind == LinkKind.Chooses ? TermOf(link, chain.Years) : "",
                Choice = canChoose ? place : null,
            };
    }

    private static RingBox WithSeats(RingBox box, YearCount? years) =>
        years?.Tiers.FirstOrDefault(tier => tier.Body == box.Name && tier.Seats > 1) is { } tier && !LacksSize(tier, years)
            ? box with
            {
                Note = Marked(Writing.Count(tier.Seats, "seat"), tier.IsSizeAssumed),
                Seats = years.HasPicture ? new(tier.Dots, tier.FilledDots, tier.IsSizeAssumed) : null,
            }
            : box;

    private static bool LacksSize(YearTier tier, YearCount years) =>
        years.Figures.Any(one => one is { IsSize: true, IsMissing: true } && one.Body == tier.Body);

    private static string TermOf(ChainLink link, YearCount? years) =>
        years?.Figures.FirstOrDefault(one =>
            one is { IsTerm: true, IsMissing: false } && one.Body == link.To && (one.Chooser ?? link.From) == link.From
        )
            is { } term
            ? Marked(term.Text, term.IsAssumed)
            : "";

    private static string Marked(string figure, bool isAssumed) => isAssumed ? $"{figure} (assumed)" : figure;
}
