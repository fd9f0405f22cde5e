using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>The exact terms of comparisons, as tables and as JSON.</summary>
internal static class Passports
{
    // Above this number, comparisons share one table and what they have in common is said once.
    private const int Boxes = 8;

    /// <summary>A section with a table a comparison, or where there are many with a row a comparison.</summary>
    public static Section Section(IReadOnlyList<Passport> passports) =>
        new(
            "passports",
            "What exactly was compared",
            [
                .. passports.Count > 1
                    ? (ReportBlock[])
                        [
                            new Paragraph(
                                $"For anyone who wants to check or challenge them: the exact terms of the {passports.Count} comparisons. The printed page leaves them out."
                            ),
                        ]
                    : [],
                .. passports.Count > Boxes ? [Rows($"The {passports.Count} comparisons", passports)]
                : passports.Count == 1 ? [Table(passports[0])]
                : passports.Select(p => (ReportBlock)new Folded(Writing.Capital(p.Comparison), [Table(p)])),
            ]
        );

    /// <summary>Many passports in two tables: what all have in common, and a row a comparison with what is special to it.</summary>
    /// <param name="summary">What they are of, in a line.</param>
    public static Folded Rows(string summary, IReadOnlyList<Passport> passports)
    {
        var said = passports.Select(p => SharedItems(p).ToList()).ToList();
        var common = said.Count == 0 ? [] : said[0].Where(l => said.TrueForAll(x => x.Contains(l))).ToList();
        // What several say and not all is said once and pointed to.
        var notes = said.SelectMany(x => x.Except(common))
            .GroupBy(l => l)
            .Where(g => g.Skip(1).Any())
            .Select((g, i) => (Said: g.Key, Number: i + 1))
            .ToDictionary(n => n.Said, n => n.Number);
        return new(
            summary,
            [
                new Table(
                    "What all of them have in common",
                    [new("item"), new("for every comparison")],
                    [.. common.GroupBy(l => l.Item).Select(g => Cell.Row(g.Key, string.Join(" ", g.Select(l => l.Text))))]
                ),
                .. notes.Count == 0
                    ? ImmutableArray<ReportBlock>.Empty
                    :
                    [
                        new Table(
                            "What some of them have in common (the next table refers to these numbers)",
                            [new("no."), new("item"), new("for these comparisons")],
                            [.. notes.Select(n => Cell.Row(Figures.Count(n.Value), n.Key.Item, n.Key.Text))]
                        ),
                    ],
                new Table(
                    "Each comparison, with the measure that differs most clearly between its two versions",
                    [new("comparison"), new(Instead), new("details"), new(Check)],
                    [
                        .. passports.Select(
                            (p, i) =>
                                Cell.Row(
                                    p.Comparison,
                                    i > 0 && passports[i - 1].Replacements.SequenceEqual(p.Replacements)
                                        ? "the same"
                                        : string.Join("; ", p.Replacements),
                                    string.Join(
                                        " ",
                                        said[i]
                                            .Except(common)
                                            .OrderBy(l => notes.TryGetValue(l, out var number) ? number : int.MaxValue)
                                            .Select(l => notes.TryGetValue(l, out var number) ? $"({number})" : l.Text)
                                    ),
                                    p.Checkable.IsEmpty ? "no clear difference" : p.Checkable[0]
                                )
                        ),
                    ]
                ),
            ]
        );
    }

    /// <summary>A passport for machines.</summary>
    public static JsonObject ToJson(Passport passport) =>
        new()
        {
            ["comparison"] = passport.Comparison,
            ["antecedent"] = passport.Antecedent,
            ["consequent"] = passport.Consequent,
            ["replacements"] = Array(passport.Replacements),
            ["minimal"] = passport.Minimal,
            ["also_true"] = Array(passport.AlsoTrue),
            ["estimand"] = passport.Estimand,
            ["coupling"] = passport.Coupling,
            ["checkable"] = Array(passport.Checkable),
            ["is_in_first"] = passport.IsInFirst,
        };

    /// <summary>Reads a passport back.</summary>
    /// <exception cref="InvalidOperationException">It is none.</exception>
    internal static Passport Read(JsonNode json)
    {
        return new(
            Text("comparison"),
            Text("antecedent"),
            Text("consequent"),
            Texts("replacements"),
            Text("minimal"),
            Texts("also_true"),
            Text("estimand"),
            Text("coupling"),
            Texts("checkable")
        )
        {
            // Tables written before there was such a field say it at the end of what is supposed.
            IsInFirst = (bool?)json["is_in_first"] ?? Text("antecedent").EndsWith(SaidInFirst, StringComparison.Ordinal),
        };

        string Text(string name) => (string?)json[name] ?? throw new InvalidOperationException($"A passport has no {name}.");

        ImmutableArray<string> Texts(string name) =>
            [.. (json[name] ?? throw new InvalidOperationException($"A passport has no {name}.")).AsArray().Select(t => (string)t!)];
    }

    private const string SaidInFirst = "; it is so in the first world, and not in the second.";
    private const string Instead = "what replaces it";
    private const string Minimal = "what stays the same";
    private const string AlsoTrue = "what else is true";
    private const string Check = "how to check it elsewhere";

    private static Table Table(Passport p) =>
        new(
            $"Details: {p.Comparison}",
            [new("item"), new("for this comparison")],
            [
                ["what is changed", p.Antecedent],
                ["what is asked", p.Consequent],
                [Instead, string.Join("; ", p.Replacements)],
                [Minimal, p.Minimal],
                [AlsoTrue, p.AlsoTrue.IsEmpty ? "Nothing else." : string.Join(" ", p.AlsoTrue)],
                ["what the number measures (estimand)", p.Estimand],
                ["how runs are paired", p.Coupling],
                [Check, p.Checkable.IsEmpty ? "No measure differs clearly between the two versions." : string.Join(" ", p.Checkable)],
            ]
        );

    // The items that comparisons may have in common.
    private static IEnumerable<(string Item, string Text)> SharedItems(Passport p) =>
        new[]
        {
            ("what is changed", p.IsInFirst ? "The change is made in the first version." : "The change is made in the second version."),
            ("what is asked", p.Consequent),
            (Minimal, p.Minimal),
        }
            .Concat(p.AlsoTrue.Select(t => (AlsoTrue, t)))
            .Concat([("what the number measures (estimand)", p.Estimand), ("how runs are paired", p.Coupling)]);

    private static JsonArray Array(ImmutableArray<string> texts) => new([.. texts]);
}
