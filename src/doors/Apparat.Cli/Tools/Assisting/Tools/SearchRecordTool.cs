using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>search_record</c>: dated facts with their sources, and verdicts on claims.</summary>
internal static class SearchRecordTool
{
    private const int MostFacts = 10;
    private const int MostFigures = 3;
    private const int MostDisputes = 4;

    public static JsonObject Run(ShippedCases cases, ToolArguments call)
    {
        if (!new[] { "query", "from", "until", "claims" }.Any(call.Has))
            throw new ToolException("Give a query, the days from and until, or claims.");
        if (call.Day("from") > call.Day("until"))
            throw call.Wrong("until", "give a day that is not before from.");
        lock (cases.RecordLock)
        {
            var claims = AskRecordCall.ClaimsOf(cases.Open(call));
            var lines = call.Texts("claims");
            var result = new JsonObject
            {
                ["claims"] = JsonArrays.Of(lines, line => Judge(claims, line, Math.Min(4, MostFacts / lines.Length))),
            };
            if (call.Has("query") || call.Has("from") || call.Has("until"))
                Search(claims, call, result);
            result["note"] =
                "Cite the source with each fact. A language model compared this record with its sources, many of them web pages. No historian has checked it. What it lacks may still be true.";
            return result;
        }
    }

    private static void Search(Claims claims, ToolArguments call, JsonObject result)
    {
        var days = new Stretch(call.Day("from") ?? DateOnly.MinValue, call.Day("until") ?? DateOnly.MaxValue);
        var words = call.Text("query") is { } query
            ? claims.Finder.Lexer.Read(query[..Math.Min(query.Length, MemberQuestions.MostLetters)])
            : null;
        var near = words is null ? [] : claims.Finder.Index.Near(words.Where(word => word.IsContent && word.Keys.Length > 0));
        var disputed = near.Take(MostFacts)
            .Where(found => found.IsDisputed)
            .SelectMany(found => found.Rows)
            .Where(IsInTime)
            .Distinct()
            .ToList();
        var rows = words is null
            ? claims.InOrderOfTime()
            : Figures(claims, words)
                .Where(IsInTime)
                .Take(MostFigures)
                .Concat(claims.Finder.Nearest(words))
                .Concat(near.Where(found => !found.IsDisputed).SelectMany(found => found.Rows));
        // The index has a vote without its abstentions.
        var dated = claims.InOrderOfTime().ToLookup(fact => fact.When);
        var facts = rows.Where(IsInTime)
            .Except(disputed)
            .Select(fact => dated[fact.When].FirstOrDefault(whole => whole.Text.StartsWith(fact.Text, StringComparison.Ordinal), fact))
            .DistinctBy(fact => (fact.When, fact.Text))
            .ToList();
        result["facts"] = JsonArrays.Of(facts.Take(MostFacts), fact => Show(claims, fact));
        result["disputes"] = JsonArrays.Of(disputed.Take(MostDisputes), fact => Show(claims, fact));
        result["next"] =
            facts.Count + disputed.Count == 0 ? "The record has nothing on this. Try other words or days."
            : facts.Count > MostFacts ? $"{facts.Count - MostFacts} more match. Narrow the query or the days."
            : null;

        bool IsInTime(RecordedFact fact) => days == Stretch.Always || fact.When?.Meets(days) == true;
    }

    // The index of statements has no counts, votes or events. These are found by their words, and each vote once.
    private static IEnumerable<RecordedFact> Figures(Claims claims, IEnumerable<SentenceToken> words)
    {
        var (record, asked) = (
            claims.Record,
            words.Where(word => word is { IsContent: true, Keys: [_, ..] }).DistinctBy(word => word.Key).ToList()
        );
        var counts = record.Counts.Select(row => new RecordedFact(
            row.When,
            Invariant($"{record.CountNames[row.Count.Index]}: {row.Value}"),
            row.Grounds
        ));
        return from fact in counts.Where(count => !count.Text.StartsWith("votes ", StringComparison.Ordinal)).Concat(claims.InOrderOfTime())
            let keys = claims.Finder.Lexer.Read(fact.Text).SelectMany(word => word.Keys).ToHashSet()
            let shared = asked.Count(word => keys.Overlaps(word.Keys))
            where shared > 0 && shared >= Math.Min(asked.Count, Math.Max(2, asked.Count / 2))
            orderby shared descending
            select fact;
    }

    private static JsonObject Judge(Claims claims, string line, int most)
    {
        var answer = claims.Ask(line[..Math.Min(line.Length, MemberQuestions.MostLetters)]);
        var groups = AskRecordCall.Groups(answer).Where(group => group.Facts.Any()).ToList();
        var facts = groups.SelectMany(
            group => group.Facts.Take(Math.Max(1, most / groups.Count)),
            (group, fact) => Show(claims, fact, group.Heading)
        );
        return new()
        {
            ["claim"] = line,
            ["verdict"] = answer switch
            {
                { IsOpenQuestion: true } => "none, since this is a question",
                { Verdict: { } verdict } => ClaimPhrases.Of(verdict),
                _ => string.Join(". ", answer.Notes.Prepend("none: compare it with the facts")),
            },
            ["read_as"] = answer.Pronouns.IsEmpty ? null : string.Join(' ', answer.Pronouns),
            ["facts"] = JsonArrays.Of(facts.Take(Math.Max(2, most)), fact => fact),
        };
    }

    public static JsonObject Show(Claims claims, RecordedFact fact, string? bearing = null) =>
        new()
        {
            ["bearing"] = bearing,
            ["date"] = ClaimPhrases.DaysOf(fact),
            ["fact"] = fact.Text,
            ["note"] = fact.Grounds.Note,
            ["source"] = fact.Grounds.IsChecked
                ? new FactCitationWording(claims.Scenario, inFull: true).Sources(fact.Grounds.Sources)
                : Grounds.Unchecked,
            ["confidence"] = ClaimPhrases.Of(fact.Grounds.Confidence),
        };
}
