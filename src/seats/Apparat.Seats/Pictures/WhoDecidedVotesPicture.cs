using System.Globalization;

namespace Apparat.Seats;

/// <summary>All contested votes, in a row for each period, coloured by who decided them.</summary>
internal static class WhoDecidedVotesPicture
{
    private const int MostRows = 16;
    private const int MostDots = 1200;

    // From left to right, each with its class in answer.css.
    private static readonly (string Kind, string Means)[] Kinds =
    [
        ("with", "they made the majority"),
        ("against", "they blocked it"),
        ("neither", "no verdict"),
        ("none", "same result without them"),
    ];

    private static readonly string[] Paints = [Colours.Blue, Colours.Vermilion, "#aaa496", "#ddd7c9"];

    /// <param name="votes">By date, and at least one.</param>
    public static Html Of(List<RecountedVote> votes)
    {
        var rows = InPeriods(votes);
        var (most, hasDots) = (rows.Max(row => row.Count()), votes.Count <= MostDots);
        return Html.In(
            "figure.periods",
            PictureElements.Key(votes.Select(KindOf).Distinct().Order().Select(kind => Kinds[kind])),
            Html.Each(rows, Row),
            Html.In(
                "figcaption",
                $"{(hasDots ? "Each dot is a contested vote." : "A bar's length is the number of contested votes.")} The figures say how many they decided."
            )
        );

        Html Row(IGrouping<string, RecountedVote> row)
        {
            var counts = row.CountBy(KindOf).OrderBy(k => k.Key).ToList();
            var says = string.Join("; ", counts.Select(k => $"{Kinds[k.Key].Means}: {k.Value}"));
            var groups = counts.ConvertAll(k => (Kinds[k.Key].Kind, k.Value));
            return Html.In(
                "div",
                $"<span>{row.Key}</span>",
                hasDots ? PictureElements.Dots(says, groups) : Bar(says, groups, most),
                $"<span><b>{Figures.Count(row.Count(v => v.NewDecided))}</b> of {Figures.Count(row.Count())}</span>"
            );
        }
    }

    /// <summary>The same as bars in a file.</summary>
    public static void Draw(List<RecountedVote> votes, ChartFile file)
    {
        const int RowHeight = 24;
        const int LabelWidth = 90;
        var (picture, rows) = (file.Canvas, InPeriods(votes));
        var voteWidth = (ChartFile.Width - (2.2 * LabelWidth)) / rows.Max(row => row.Count());
        file.Key(votes.Select(KindOf).Distinct().Order().Select(kind => (Kinds[kind].Means, Paints[kind])));
        foreach (var row in rows)
        {
            var (x, middle) = ((double)LabelWidth, picture.Height + (RowHeight / 2));
            picture.Text(0, middle, row.Key, ChartFile.Plain);
            foreach (var (kind, count) in row.CountBy(KindOf).OrderBy(one => one.Key))
            {
                picture.Rectangle(x, picture.Height + 3, voteWidth * count, RowHeight - 6, new(Fill: Paints[kind]));
                x += voteWidth * count;
            }
            picture.Text(x + 6, middle, $"{Figures.Count(row.Count(v => v.NewDecided))} of {Figures.Count(row.Count())}", ChartFile.Strong);
            picture.Height += RowHeight;
        }
        picture.Height += ChartFile.Gap;
        picture.Footnote("A bar's length is the number of contested votes. The figures say how many they decided.", ChartFile.Small);
    }

    private static List<IGrouping<string, RecountedVote>> InPeriods(List<RecountedVote> votes) =>
        [.. votes.GroupBy(votes[0].Vote.IsDated ? PeriodsOf(votes[0].Vote.Date, votes[^1].Vote.Date) : _ => "All votes")];

    private static int KindOf(RecountedVote v) =>
        v.Verdict switch
        {
            RecountVerdict.MadeTheMajority => 0,
            RecountVerdict.Blocked => 1,
            RecountVerdict.NotNeeded or RecountVerdict.DependsOnThoseWhoLeft => 3,
            _ => 2,
        };

    private static Func<RecountedVote, string> PeriodsOf(DateOnly first, DateOnly last)
    {
        if ((12 * (last.Year - first.Year)) + last.Month - first.Month < MostRows)
            return v => v.Vote.Date.ToString("MMM yyyy", CultureInfo.InvariantCulture);
        var years = 1 + ((last.Year - first.Year) / MostRows);
        return v =>
        {
            var from = v.Vote.Date.Year - ((v.Vote.Date.Year - first.Year) % years);
            return string.Join('–', new[] { from, Math.Min(last.Year, from + years - 1) }.Distinct());
        };
    }

    private static Html Bar(string says, List<(string Kind, int Count)> groups, int most)
    {
        var parts = groups.Select(
            (g, i) => (g.Kind, From: 100.0 * groups.Take(i).Sum(before => before.Count) / most, Width: 100.0 * g.Count / most)
        );
        return $"<svg role=\"img\" aria-label=\"{says}\">{Html.Each(parts, p => $"<rect class=\"{p.Kind}\" x=\"{p.From}%\" width=\"{p.Width}%\" height=\"100%\"/>")}</svg>";
    }
}
