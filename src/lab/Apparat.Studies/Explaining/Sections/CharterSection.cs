using System.Globalization;

namespace Apparat.Studies;

/// <summary>Who fills whose seats, the closed circles through the office, and the clauses in words.</summary>
internal static class CharterSection
{
    private const int MostWays = 4;

    public static Section Of(ExplanationWording t) => new("charter", "The rules and their selection loop", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var charter = t.Answer.Scenario.Charter;
        var office = t.Answer.Scenario.Question!.Office;
        var graph = InfluenceGraph.Of(charter);
        var circles = CharterMapBuilder.Circles(graph, office);
        var name = InText.The(graph[office].Name);
        var map = CharterMapBuilder.Draw(charter, office, t.Powers);
        if (circles.IsEmpty)
            yield return new Paragraph(
                $"{Writing.Capital(name)} is in no selection loop: nobody whom it helps into a seat has a say in who holds it."
            );
        else
        {
            var gain = LoopGain.Of(SelectionMatrix.Of(graph), graph[office].Index).ToString("0.00", CultureInfo.InvariantCulture);
            var statute = map.Arrows.Any(a => !a.OfOffice && a.InCircle && a.From != a.To)
                ? "The rules build upward: each body fills the next. "
                : "";
            yield return new Paragraph(
                $"{statute}The powers of {t.Office} close {(circles.Length == 1 ? "a selection loop" : $"{circles.Length} selection loops")}: people whom the office helps into their seats have a say, directly or through others, in who holds it. "
                    + $"The loop strength is {gain}. It runs from 0 to 1, and 1 means that nobody outside the loop has any say."
            );
        }
        yield return map;
        var ways = circles.GroupBy(c => CharterMapBuilder.Way(graph, c)).ToList();
        if (!circles.IsEmpty)
            yield return new Items([
                .. ways.Take(MostWays)
                    .Select(g =>
                        $"From {g.Key} ({(g.Count() * g.First().Length == 1 ? "clause" : "clauses")} {string.Join("; or ", g.Select(c => string.Join(", ", c.Steps.Select(e => e.Clause.Text))))})."
                    ),
                .. ways.Count > MostWays
                    ? [$"There are {ways.Count - MostWays} longer loops. To see them: apparat lint"]
                    : Array.Empty<string>(),
            ]);
        yield return new Folded(
            "The clauses, one by one",
            [
                new Table(
                    "The clauses as Apparat reads them, and which of them are powers of the office",
                    [new("clause"), new("in words"), new("the document says"), new("source"), new("of the office")],
                    [
                        .. charter.Clauses.Select(c =>
                            Cell.Row(
                                c.Id.Text,
                                string.Join(
                                    "; ",
                                    c.Rules.Select(
                                        (_, i) => t.Frame.Provisions.GetValueOrDefault(i == 0 ? c.Id.Text : $"{c.Id.Text}/{i + 1}", "")
                                    )
                                ),
                                c.Says is { } says ? $"\u201C{says}\u201D" : c.Gist ?? "",
                                string.Join(", ", c.Source.Keys),
                                t.Powers.Any(p => p.Split('/')[0] == c.Id.Text) ? (t.Powers.Contains(c.Id.Text) ? "yes" : "in part") : ""
                            )
                        ),
                    ]
                ),
            ]
        );
    }
}
