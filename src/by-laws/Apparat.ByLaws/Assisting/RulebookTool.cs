using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary><c>read_rulebook</c> and <c>save_rulebook</c>: the saved rules, and the request and reply that any model gets and gives.</summary>
internal static class RulebookTool
{
    private const int PageLength = 24_000;
    private const string Next = "Write the rulebook, and hand it to save_rulebook.";

    public static JsonObject Read(ByLawDocument byLaws, ToolArguments call, CancellationToken cancel)
    {
        var (form, sentences) = RulebookRequest.PartsFor(byLaws.Draft.Source);
        var start = call.Whole("cursor") ?? 0;
        if (start >= sentences.Length)
            throw call.Wrong("cursor", "this lies past the end. Give the next_cursor of the page before.");
        var room = PageLength;
        var page = sentences.Skip(start).TakeWhile((line, at) => (room -= line.Length) > 0 || at == 0).ToList();
        var isLast = start + page.Count == sentences.Length;
        return new()
        {
            ["saved_rules"] = start == 0 ? SavedRules(byLaws, _ => true, cancel) : null,
            ["request"] = start == 0 ? form : null,
            ["sentences_quote"] = string.Join('\n', page),
            ["next_cursor"] = isLast ? null : start + page.Count,
            ["next"] = isLast ? Next : "Read the other pages first.",
        };
    }

    public static JsonObject Save(ByLawDocument byLaws, ToolArguments call, CancellationToken cancel)
    {
        var remarks = new List<string>();
        var read = byLaws.WithReply(call.Text("reply")!, call.Text("assistant"), remarks.Add, cancel).Save(cancel: cancel);
        var review = read.Review(cancel);
        return new()
        {
            ["saved"] = read.AnswersPath,
            ["status"] = read.AnswersPath is null
                ? "Nothing was saved, since the document has no file."
                : $"Your rows now say \"{RulesSheet.ReadByModel}\". Only a person can confirm one, and theirs outrank yours.",
            ["left_out_with_quote"] = JsonArrays.Of(remarks, remark => remark),
            ["review_with_quote"] = ReviewText.Usual.InBrief(review, failOn: null),
        };
    }

    /// <summary>The rules of the annual meeting and the board that a person or a model gave.</summary>
    public static JsonArray SavedRules(ByLawDocument byLaws, Func<RuleView, bool> isWanted, CancellationToken cancel) =>
        JsonArrays.Of(
            from kind in new[] { MeetingKind.Annual, MeetingKind.Board }
            let meeting = byLaws.Meeting(new(kind, new MeetingTally(), []), cancel)
            let decisions = meeting.Decisions.SelectMany(decision => new[] { decision.Rule, decision.Quorum })
            from rule in decisions.Prepend(meeting.Quorum).Concat(meeting.Deadlines.Select(deadline => deadline.Rule))
            where rule is { Status: not RuleView.NotConfirmed, Readings: [_, ..] } && isWanted(rule)
            select (Meeting: meeting.Name, Rule: rule),
            one => new JsonObject
            {
                ["meeting"] = one.Meeting,
                ["rule_quote"] = $"{one.Rule.Title}: {one.Rule.Words}",
                ["status"] = one.Rule.Status,
            }
        );
}
