using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary><c>count</c>: the sums of quoted rules, with what the assistant may have overlooked.</summary>
internal static class CountTool
{
    public static JsonObject Run(QuotableDocument document, ByLawDocument? answered, ToolArguments call, CancellationToken cancel)
    {
        document.Require(Quotations(call));
        var count = new QuotedRuleEvaluation(document, call);
        var quoted = count.Tests.SelectMany(test => test.Test.Quotation.Sentences).Select(sentence => sentence.Passage.Id).ToHashSet();
        return new()
        {
            ["verdict"] =
                (count.Verdict ?? count.Outlook)
                + (count.Tests.Any(test => test.Doubt is not null) ? " This rests on your own reading of a quotation." : "")
                + (count.Rivals.Any() ? " Another reading gives a test another result." : ""),
            ["checked"] = count.Tests.Any(test => test.Doubt is not null)
                ? "Sums checked, but a test with assistants_reading is not borne out by its quotation, as Apparat reads that. Read it again. If you are right, keep the test and tell the user that it is your reading."
                : "Quotations and sums checked. Which clauses apply is your reading.",
            ["tests"] = JsonArrays.Of(count.Tests, Show),
            ["saved_rules"] = answered is null
                ? null
                : RulebookTool.SavedRules(answered, rule => rule.Clauses.Any(clause => quoted.Contains(clause.Id)), cancel),
            ["rival_readings"] = JsonArrays.Of(count.Rivals),
            ["warnings"] = JsonArrays.Of(Warnings(count).Append(document.Caveat).OfType<string>()),
            ["assumed"] = JsonArrays.Of(Assumed(count, call.Part("facts"))),
            ["related_but_not_tested"] = JsonArrays.Of(OverlookedRuleFinder.Of(count, document.Rules), QuotableDocument.Show),
        };
    }

    public static IEnumerable<(string Place, string Words)> Quotations(ToolArguments call) =>
        call.Parts("tests").Select(test => ($"{test.Place}.quote", test.Text("quote")!));

    public static IEnumerable<string> Warnings(QuotedRuleEvaluation count)
    {
        if (count.LacksQuorum)
            yield return "No quorum was tested.";
        foreach (var (index, (test, _, _, _)) in count.Tests.Index())
        {
            if (test.Quotation.Tokens.Any(word => word.Symbol is "unless" or "except" or "provided" && !test.Quotation.Has(word)))
                yield return $"The sentence of test {index + 1} has an exception or condition outside the quoted words.";
            if (test.Count is { Counted: MeetingNumber.InPerson } or { Of: MeetingNumber.InPerson })
                yield return $"Test {index + 1} does not count proxies as present.";
        }
    }

    public static IEnumerable<string> Assumed(QuotedRuleEvaluation count, ToolArguments facts) =>
        count.Tests.Any(test => test.Test.Period?.Kind == DayKind.Working) && !facts.Has("holidays")
            ? count.Facts.Assumed.Append("Working days are Monday to Friday, and none is a holiday.")
            : count.Facts.Assumed;

    private static JsonObject Show(EvaluatedCondition test)
    {
        var shown = test.Test.Quotation.Show();
        (shown["sum"], shown["holds"], shown["assistants_reading"]) = (test.Sum, test.Holds, test.Doubt);
        return shown;
    }
}
