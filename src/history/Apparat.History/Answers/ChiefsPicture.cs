namespace Apparat.History;

/// <summary>A named bar for each chief: the months until most of their colleagues had joined under them.</summary>
internal sealed class ChiefsPicture(LeaderPrecedents chiefs, string holder)
{
    private readonly int _longest = chiefs.All.Select(chief => chief.Colleagues.MonthsToMajority ?? 0).Append(1).Max();

    public Html Figure =>
        Html.In(
            "figure.chiefs",
            $"<figcaption>Months until most of the chief’s colleagues were new</figcaption>",
            Html.Each(chiefs.All.OrderBy(chief => chief.Colleagues.MonthsToMajority ?? int.MaxValue), Bar)
        );

    private Html Bar(LeaderTenure chief)
    {
        var since = chief.Colleagues.Steps[0].On.First.Year;
        var length = chief.Colleagues.MonthsToMajority is { } months
            ? Html.Of($"<b>{months}</b><svg aria-hidden=\"true\"><rect width=\"{100.0 * months / _longest}%\" height=\"100%\"/></svg>")
            : Html.Of($"<b>–</b> <small>not in {chief.MonthsInOffice} months</small>");
        return Html.In(
            chief.Name == holder ? "div.holder" : "div",
            $"<span>{chief.Name} <small>{since}{(chief.WasRemoved ? ", later removed" : "")}</small></span> ",
            length
        );
    }
}
