using System.Globalization;

namespace Apparat;

/// <summary>Who was responsible for a vote: of the record, or of a simulated run.</summary>
public static class Responsible
{
    /// <summary>Where the divisions of a record lie, seen from the folder of its scenario.</summary>
    public const string RecordFile = "record/votes.csv";

    private static readonly string[] Headings = ["date", "body", "question", "for", "against"];

    /// <summary>The file of the divisions of a scenario's record; null if it has none.</summary>
    internal static string? FileOf(string scenario) =>
        scenario != ScenarioFile.StandardInput
        && Path.Combine(Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!, RecordFile) is var file
        && File.Exists(file)
            ? file
            : null;

    /// <summary>
    /// Reads divisions from a CSV file with the columns date, body, question, for, against and, if it has them, abstain, needed, note, source
    /// and confidence.
    /// </summary>
    /// <exception cref="FormatException">It is no such file; the message names the line, what was expected and the likely repair.</exception>
    public static ImmutableArray<RecordedDivision> Recorded(string file)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(file);
        var diagnostics = new Diagnostics();
        var read = TextFile.Read(file, InputFile.Read(file), diagnostics) is { } text
            ? TableText.Read(file, text, diagnostics, Headings)
            : null;
        if (read is not { } table || diagnostics.HasErrors)
            throw Wrong();
        var divisions = ImmutableArray.CreateBuilder<RecordedDivision>();
        foreach (var row in table.Rows)
        {
            if (Cell("date").Length == 0)
                throw new FormatException($"{file}, line {row.Line}: this row has no date; write yyyy-mm-dd.");
            if (table.Day(row, table.Column("date"), diagnostics) is not { } day)
                throw Wrong();
            divisions.Add(
                new(
                    day,
                    Cell("body"),
                    Cell("question"),
                    Count("for"),
                    Count("against"),
                    Count("abstain"),
                    Count("needed"),
                    Cell("note"),
                    Cell("source"),
                    Cell("confidence")
                )
            );

            string Cell(string heading) => table.Column(heading) is var i and >= 0 ? row.Cells[i] : "";

            int? Count(string heading) =>
                Cell(heading) is not { Length: > 0 } cell ? null
                : (table.Number(row, table.Column(heading), diagnostics, isWhole: true) ?? throw Wrong()) is var plain
                && int.TryParse(plain, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
                && n <= 10_000_000
                    ? n
                : throw new FormatException(
                    $"{file}, line {row.Line}: \"{cell}\" in the column {heading} is not a number of votes. Write a whole number, or leave it empty if it is not known."
                );
        }
        return divisions.ToImmutable();

        FormatException Wrong()
        {
            var first = diagnostics.All.First(d => d.Severity == Severity.Error);
            return new(
                $"{file}, line {first.Span.Line}: {first.Message}{(first.Expected is { } expected ? $" Expected: {expected}." : "")}{(first.Repair is { } repair ? $" {repair}" : "")}"
            );
        }
    }

    /// <summary>Every division of a simulated run, with who answers for its result.</summary>
    /// <param name="world">The scenario, changed or not.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="run">Which run of the seed.</param>
    public static ImmutableArray<SimulatedDivision> Simulated(Scenario world, ulong seed, int run)
    {
        ArgumentNullException.ThrowIfNull(world);
        var trace = Histories.Tell(world, seed, run);
        return
        [
            .. Chronicle
                .Of(trace, everything: true)
                .Entries.Where(l => l.Act is { } act && DeedResponsibility.IsDivision(act))
                .Select(
                    (line, i) =>
                    {
                        var act = line.Act!.Value;
                        return new SimulatedDivision(
                            i + 1,
                            line.Day,
                            world.Charter[act.Organ].Name,
                            line.Text,
                            act.Forecast,
                            Answerability.Of(act.Needed, [.. act.Roll!.Lines.SelectMany(l => Groups(trace, l))])
                        );
                    }
                ),
        ];
    }

    private static IEnumerable<VotingGroup> Groups(Trace trace, RollLine line)
    {
        var cast = trace.Scenario.Cast;
        var isUnnamed = line.Voter.Index >= cast.People.Length && line.Voter.Index < cast.People.Length + cast.Cadres;
        var yes = new VotingGroup(trace.Names[line.Voter], line.Yes, 1, true) { CommonName = isUnnamed ? cast.CadreName : null };
        return new[] { yes, yes with { Count = line.No, Yes = false } }.Where(g => g.Count > 0);
    }
}
