using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat substitute</c>: office or person.</summary>
internal sealed class SubstituteCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(terminal, 1000, "Number of runs per version; each contender and the newcomer need two versions.");
        var office = SharedOptions.Text(
            "--office",
            "NAME",
            "The office to fill in turn; if you leave it out, the one in the scenario's question."
        );
        var outcome = SharedOptions.Text(
            "--on",
            "OUTCOME",
            "The outcome to look at for each contender; if you leave it out, the scenario's main outcome."
        );
        var man = SharedOptions.Text(
            "--man",
            "NAME",
            "A contender to try in other offices as well; with --offices alone, the first holder of the office."
        );
        var offices = SharedOptions.Texts(
            "--offices",
            "A,B",
            "The other offices, or bodies where the person takes one seat, separated by commas."
        );
        var full = SharedOptions.Flag("--full", "Also print the other tables, and what exactly was compared.");
        var command = new Command(
            "substitute",
            "Office or person? Put each contender, and an ordinary newcomer, in the office in turn, with and without its powers. Nobody else moves."
        );
        study.AddTo(command);
        command.AddOptions(office, outcome, man, offices, full);
        command.SetAction(
            async (parse, cancel) =>
            {
                var scenario = study.Load(parse);
                string[] others =
                [
                    .. (parse.GetValue(offices) ?? []).SelectMany(o =>
                        o.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    ),
                ];
                var who = parse.GetValue(man) ?? (others.Length > 0 && scenario.Question is { } q ? scenario[q.Holder].Name : null);
                var answer = await study.Ask(parse, (runner, progress) =>
                    Substitute.Run(
                        scenario,
                        parse.GetValue(office),
                        parse.GetValue(outcome),
                        who,
                        others,
                        parse.GetValue(study.Seed),
                        parse.GetValue(study.Runs),
                        runner,
                        progress,
                        cancel
                    )
                );
                var again = study.CommandOf(
                    parse,
                    "substitute",
                    [
                        "--office",
                        $"\"{answer.Matrix.Office}\"",
                        "--on",
                        answer.Outcome.Name,
                        .. who is null ? [] : new[] { "--man", $"\"{who}\"" },
                        .. others.Length == 0 ? [] : new[] { "--offices", $"\"{string.Join(',', others)}\"" },
                    ]
                );
                var report = SubstitutionReport.Of(answer, new Frame(ProgramVersion.Line, again, Explain.Provisions(scenario)));
                if (StartWording.WithoutRealSeats(scenario) is [_, ..] start)
                    report = report with { Lead = [start, .. report.Lead] };
                return study.Tell(parse, report, () => ToJson(answer), answer.IsComplete, parse.GetValue(full) ? null : Shortened(report));
            }
        );
        return command;
    }

    private static Report Shortened(Report report) =>
        ReportShortener.Of(report) with
        {
            Colophon = ["For the other tables, and what exactly was compared, add --full.", .. report.Colophon],
        };

    private static JsonObject ToJson(Substitution a)
    {
        var m = a.Matrix;
        return new JsonObject
        {
            ["schema"] = "apparat/substitute/1",
            ["scenario"] = a.Scenario.Name,
            ["scenario_digest"] = a.Scenario.Digest,
            ["office"] = m.Office,
            ["holder"] = a.Holder,
            ["outcome"] = a.Outcome.Name,
            ["powers"] = new JsonArray([.. a.Powers]),
            ["seed"] = a.Seed,
            ["runs"] = m.Runs,
            ["is_complete"] = a.IsComplete,
            ["calibrated"] = false,
            ["mean"] = JsonRenderer.Of(m.Mean),
            ["columns"] = new JsonArray([.. OfficeOrManMatrix.Columns]),
            ["office_effects"] = JsonArrays.Of(m.OfficeEffects, JsonRenderer.Of),
            ["rows"] = new JsonArray([
                .. m.Rows.Select(
                    (r, i) =>
                        new JsonObject
                        {
                            ["contender"] = r.Contender,
                            ["cells"] = new JsonArray([
                                JsonRenderer.Of(r.InOfficeWithPowers),
                                JsonRenderer.Of(r.InOfficeWithout),
                                JsonRenderer.Of(r.AnotherInOffice),
                            ]),
                            ["person"] = JsonRenderer.Of(r.Person),
                            ["fit"] = JsonArrays.Of(r.Fit, JsonRenderer.Of),
                            ["with_powers"] = ToJson(m.WithPowers[i]),
                            ["without"] = ToJson(m.Without[i]),
                        }
                ),
            ]),
            ["newcomer"] = new JsonObject
            {
                ["name"] = a.PowersFor[^1].Who,
                ["with_powers"] = ToJson(a.Newcomer),
                ["without"] = ToJson(a.NewcomerWithout),
            },
            ["man"] = a.Man,
            ["elsewhere"] = new JsonArray([
                .. a.Elsewhere.Select(e => new JsonObject
                {
                    ["office"] = e.Office,
                    ["is_his"] = e.IsHis,
                    ["powers"] = new JsonArray([.. e.Powers]),
                    ["with_powers"] = ToJson(e.With),
                    ["without"] = ToJson(e.Without),
                    ["worth"] = JsonRenderer.Of(e.Worth.Change),
                }),
            ]),
            ["worlds"] = new JsonArray([
                .. a.Worlds.Select(w => new JsonObject
                {
                    ["name"] = w.Name,
                    ["runs"] = w.Runs,
                    ["fingerprint"] = w.Fingerprint.ToString(),
                }),
            ]),
            ["cautions"] = StudyOptions.ToJson(a.Cautions),
        };
    }

    private static JsonObject ToJson(WhetherAndWho w) =>
        new()
        {
            ["world"] = w.World,
            ["someone"] = JsonRenderer.Of(w.Someone),
            ["he"] = JsonRenderer.Of(w.Subject),
            ["he_if_someone"] = JsonRenderer.Of(w.SubjectGivenSomeone),
            ["contenders"] = new JsonArray([
                .. w.Contenders.Select(c => new JsonObject { ["name"] = c.Contender, ["value"] = JsonRenderer.Of(c.Value) }),
            ]),
        };
}
