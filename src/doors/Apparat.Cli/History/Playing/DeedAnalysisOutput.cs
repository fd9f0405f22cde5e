using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What several commands print about deeds.</summary>
internal static class DeedAnalysisOutput
{
    public static JsonArray ToJson(IEnumerable<DeedCount> counts) => JsonArrays.Of(counts, c => new JsonObject
        {
            ["deed"] = c.Deed,
            ["runs"] = c.Runs,
            ["missed"] = c.Missed,
            ["text"] = c.Text,
        });

    /// <summary>The single decisions of a run for <c>responsible</c>: its deeds, and the other votes at one division.</summary>
    public static (Section Section, JsonObject Json) Decisions(
        Scenario world,
        Statement said,
        DeedResponsibility run,
        int? division,
        CancellationToken cancel
    )
    {
        var (deeds, votes) = (run.OfDeeds(cancel), division is { } number ? run.OfVote(number) : []);
        var alone =
            deeds.Length > DeedResponsibility.MostCombined ? ". There are too many deeds to combine, so each was only left out alone" : "";
        Table[] tables =
        [
            new(
                $"How far each deed is responsible for that: 1 if leaving it out changes the answer, 1/2 if one more must be left out{alone}",
                [new("deed"), new("degree", true)],
                [
                    .. deeds.Select(d =>
                        Cell.Row(
                            d.Result.InWords(world),
                            d.OthersToOmit switch
                            {
                                null => "0",
                                0 => "1",
                                var k => $"1/{k + 1}",
                            }
                        )
                    ),
                ]
            ),
            new(
                "What if one contender had voted the other way at that meeting, and the others had known it?",
                [new("deed"), new("the motion"), new("true at the end?")],
                [.. votes.Select(v => Cell.Row(v.Deed.Describe(world), Fate(v), v.Holds ? "yes" : "no"))]
            ),
        ];
        var lead = new Paragraph(
            $"At the end of this run it is {(run.Holds ? "true" : "not true")} that {said.Sentence}. In one run, a small change can have large effects by chance. For the usual effect of a deed, use apparat compare."
        );
        var json = new JsonObject
        {
            ["statement"] = said.Text,
            ["holds"] = run.Holds,
            ["deeds"] = JsonArrays.Of(deeds, d => new JsonObject
            {
                ["deed"] = d.Result.Deed.Describe(world),
                ["occasions"] = d.Result.Occasions,
                ["responsibility"] = d.Degree,
            }),
            ["other_votes"] = JsonArrays.Of(votes, v => new JsonObject
            {
                ["deed"] = v.Deed.Describe(world),
                ["for"] = v.Vote?.Yes,
                ["against"] = v.Vote?.No,
                ["carried"] = v.Vote?.Value > 0,
                ["holds"] = v.Holds,
            }),
        };
        return (new("decisions", "Single decisions", [lead, .. tables.Where(t => !t.Rows.IsEmpty)]), json);
    }

    private static string Fate(OtherVote other) =>
        other.Vote is { } vote ? $"{(vote.Value > 0 ? "carried" : "lost")} {vote.Yes} to {vote.No}" : "not moved";
}
