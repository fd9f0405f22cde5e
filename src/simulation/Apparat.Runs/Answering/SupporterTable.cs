using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>One version's shares in one body, for each of the <see cref="SupporterTable.Days"/>; null while the body has no members.</summary>
internal sealed record SupporterLine(string Version, MiddleHalf?[] Shares);

internal sealed record SupportersInBody(string Name, string Label, SupporterLine[] Lines);

/// <summary>The office holder's supporters by body and year, in some versions side by side.</summary>
/// <param name="Holder">The office holder, as a sentence names them.</param>
/// <param name="Days">The first day, then the ends of years. Only charts show the first.</param>
/// <param name="Bodies">From the bottom up.</param>
internal sealed record SupporterTable(string Holder, ImmutableArray<DateOnly> Days, SupportersInBody[] Bodies)
{
    private const string Gap = "   ";

    public IEnumerable<string> Versions => Bodies[0].Lines.Select(line => line.Version);

    public string Caption =>
        Bodies[0].Lines is [_] ? $"{Holder}'s supporters (%)" : $"{Holder}'s supporters (median %): {string.Join(" / ", Versions)}";

    /// <summary>The figures of the charts.</summary>
    public Table WithRanges =>
        new(
            $"{Holder}'s supporters (median %, and the middle half of the runs)",
            [new("body"), new("end of"), .. Bodies[0].Lines.Select(line => new TableColumn(line.Version, true))],
            [
                .. from body in Bodies
                from day in YearEnds
                select Cell.Row([
                    body.Name,
                    Year(day),
                    .. body.Lines.Select(line =>
                        line.Shares[day] is { } share ? Invariant($"{share.Median} ({share.Low} to {share.High})") : "-"
                    ),
                ]),
            ]
        );

    private IEnumerable<int> YearEnds => Enumerable.Range(1, Days.Length - 1);

    /// <summary>Null unless the supporters were counted in every version.</summary>
    public static SupporterTable? Of(Scenario scenario, params (string Name, IEnumerable<string>? Runs)[] versions)
    {
        if (SupporterColumns.Of(scenario) is not { } layout || Array.Exists(versions, version => version.Runs is null))
            return null;
        var shares = Array.ConvertAll(versions, version => new SupporterShares(version.Runs!));
        return new(InText.Person(scenario[scenario.Question!.Holder].Name), layout.Days, [.. layout.Bodies.Select(Body)]);

        SupportersInBody Body(OrganId id, int body) =>
            new(
                scenario.Charter[id].Name,
                scenario.Lesson.Terms.IsEmpty ? scenario.Charter[id].Name : ForPupils(scenario.Charter[id]),
                [
                    .. shares.Select(
                        (runs, at) =>
                            new SupporterLine(versions[at].Name, [.. layout.Days.Select((_, day) => runs.At(layout.PlaceOf(body, day)))])
                    ),
                ]
            );
    }

    /// <summary>A line for each body. Years that do not fit are left out: those with a gap first, then every second one from the end.</summary>
    public string ToText(int width)
    {
        var columns = YearEnds.ToDictionary(
            day => day,
            day => Aligned(Bodies.Select(body => Medians(body, day, digits: 2)).Prepend(Year(day)))
        );
        string[] labels = ["End of", .. Bodies.Select(body => body.Label)];
        var labelWidth = labels.Max(label => label.Length);
        var spare = YearEnds
            .Reverse()
            .Skip(1)
            .OrderBy(day => Bodies.All(body => body.Lines[0].Shares[day] is not null))
            .ThenBy(day => (Days.Length - day) % 2);
        foreach (var day in spare)
        {
            if (labelWidth + columns.Values.Sum(cells => cells[0].Length) > width)
                columns.Remove(day);
        }
        var shown = YearEnds.Where(columns.ContainsKey).Select(day => columns[day]).ToList();
        return string.Concat(
            labels.Select((label, row) => $"{label.PadRight(labelWidth)}{string.Concat(shown.Select(cells => cells[row]))}\n")
        );

        static string[] Aligned(IEnumerable<string> texts)
        {
            string[] cells = [.. texts];
            var widest = cells.Max(cell => cell.Length);
            return Array.ConvertAll(cells, cell => Gap + cell.PadLeft(widest));
        }
    }

    /// <param name="fields">For each version, the name of the field with its median.</param>
    public JsonArray ToJson(params string[] fields)
    {
        return new([.. Bodies.SelectMany(body => YearEnds.Select(day => Row(body, day)))]);

        JsonObject Row(SupportersInBody body, int day)
        {
            var row = new JsonObject { ["body"] = body.Name, ["date"] = Invariant($"{Days[day]:yyyy-MM-dd}") };
            foreach (var (field, line) in fields.Zip(body.Lines))
                row[field] = line.Shares[day]?.Median;
            return row;
        }
    }

    private static string ForPupils(Organ body) =>
        body.LeadsBranches ? "Local bosses"
        : body.Counted ? "Delegates"
        : body.Name;

    private static string Medians(SupportersInBody body, int day, int digits = 1) =>
        body.Lines.All(line => line.Shares[day] is null)
            ? "-"
            : string.Join(
                " / ",
                body.Lines.Select(line => (line.Shares[day] is { } share ? Invariant($"{share.Median}") : "-").PadLeft(digits))
            );

    private string Year(int day) => Invariant($"{Days[day].Year}");
}
