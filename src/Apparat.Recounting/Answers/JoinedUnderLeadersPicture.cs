using Apparat.Recounting.Seating;
using Apparat.Reporting.Renderers;

namespace Apparat.Recounting.Answers;

/// <summary>A line for each chief: the share of colleagues who joined under them, by years in office. Places are percentages of the picture.</summary>
internal sealed class JoinedUnderLeadersPicture(LeaderPrecedents chiefs, string holder)
{
    private const int Ticks = 4;
    private const int UsualYears = 12;

    // Long enough to show every removal, and a multiple of the ticks.
    private readonly int _years =
        Ticks
        * (int)
            Math.Ceiling(
                chiefs.All.Where(chief => chief.WasRemoved).Select(chief => chief.MonthsInOffice / 12.0).Append(UsualYears).Max() / Ticks
            );

    public Html Figure(AuthoredPassage caption) =>
        Html.In(
            "figure.chiefs",
            $"<p><b>{caption.Heading}</b> {caption.Says}</p>",
            $"<svg role=\"img\" aria-label=\"{string.Join(' ', chiefs.All.Select(InWords))}\">",
            Html.Each(
                [0, 50, 100],
                share =>
                    $"<line x2=\"100%\" y1=\"{100 - share}%\" y2=\"{100 - share}%\"/><text class=\"share\" x=\"-5\" y=\"{100 - share}%\">{share}%</text>"
            ),
            Html.Each(Enumerable.Range(1, Ticks), Tick),
            $"<svg viewBox=\"0 0 100 100\" preserveAspectRatio=\"none\">{Html.Each(chiefs.All.OrderBy(IsHolder), Line)}</svg>",
            Html.Each(chiefs.All.Where(chief => chief.WasRemoved || IsHolder(chief)), Label),
            $"</svg><figcaption>{Html.If(chiefs.All.Any(chief => chief.WasRemoved), $"✕ chief removed. ")}{caption.Source}</figcaption>"
        );

    private static string InWords(LeaderTenure chief) => $"{chief.Name}: {chief.JoinedAtTheEnd} at the end ({chief.End}).";

    private static double Y(JoinedCount step) => 100 - (100.0 * step.Joined / Math.Max(1, step.Colleagues));

    private double X(int months) => Math.Min(100, 100.0 * months / (12 * _years));

    private bool IsHolder(LeaderTenure chief) => chief.Name == holder;

    private string Kind(LeaderTenure chief) => IsHolder(chief) ? "holder" : "other";

    private IEnumerable<JoinedCount> Shown(LeaderTenure chief) =>
        chief.Colleagues.Steps.Where(step => chief.MonthsUntil(step.On) <= 12 * _years);

    private Html Tick(int tick) =>
        $"<text class=\"{(tick == Ticks ? "last" : "year")}\" x=\"{100.0 * tick / Ticks}%\" y=\"100%\" dy=\"1em\">{tick * _years / Ticks}{(tick == Ticks ? " years" : "")}</text>";

    private Html Line(LeaderTenure chief)
    {
        var steps = Html.Each(Shown(chief), step => $"H{X(chief.MonthsUntil(step.On))}V{Y(step)}");
        return $"<path class=\"{Kind(chief)}\" d=\"M0 100{steps}H{X(chief.MonthsInOffice)}\"><title>{InWords(chief)}</title></path>";
    }

    // Where the lines crowd, there is room for a cross but not for a name.
    private Html Label(LeaderTenure chief)
    {
        var (x, y) = (X(chief.MonthsInOffice), Y(Shown(chief).Last()));
        var name = IsHolder(chief) ? Invariant($"{chief.Name}, from {chief.Colleagues.Steps[0].On.First.Year}") : chief.Name;
        return Html.In(
            $"g.{Kind(chief)}",
            $"<title>{InWords(chief)}</title>",
            Html.If(chief.WasRemoved, $"<text class=\"cross\" x=\"{x}%\" y=\"{y}%\">✕</text>"),
            Html.If(
                IsHolder(chief) || x > 75,
                $"<text class=\"{(chief.WasRemoved ? "below" : "above")}\" x=\"{x}%\" y=\"{y}%\">{name}</text>"
            )
        );
    }
}
