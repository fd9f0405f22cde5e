using System.Text;
using System.Text.Json;

namespace Apparat.Tests;

/// <summary>Confirming answers on the page of rules, without a browser.</summary>
public sealed class AnswersCallFacts
{
    private const string Rules = """
        1. The Board consists of five directors.

        2. The members shall elect the Board at the annual general meeting.

        3. The Board shall appoint the Chair.

        4. What is written here stands until two in every three of the Board see fit to put it otherwise.
        """;

    private static readonly AnswersChange BoardAmends = new() { Answer = new("board_amends", "2/3", ["4"]) };

    private readonly PageCallDispatcher _calls = new(() => CallJson.Default);
    private CheckCall _open = new(new("a", "rules.txt", Encoding.UTF8.GetBytes(Rules)), new([], [], []), new(2026, 1, 1));

    [Fact]
    public void A_confirmed_answer_changes_the_page_and_the_findings_until_it_is_taken_back()
    {
        var before = Send(_open);

        Assert.Null(Change(BoardAmends).Problem);

        Assert.Equal(("confirmed", "clause 4"), (Fact("board_amends").Certainty, Fact("board_amends").Citation));
        Assert.Contains(Ask(_open).Check!.Findings, finding => finding.Key.StartsWith("CAP007", StringComparison.Ordinal));
        Change(new() { Forget = "board_amends" });
        Assert.Equal(before, Send(_open));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_answer_on_offer_can_be_confirmed()
    {
        var facts = Ask(_open).Check!.Rules.Sections.SelectMany(section => section.Facts).ToList();

        Assert.Equal(
            RuleQuestion.All.Select(q => q.Id).Order(StringComparer.Ordinal),
            facts.Select(f => f.Id).Order(StringComparer.Ordinal)
        );
        foreach (var fact in facts)
        {
            Assert.All(fact.Form.Options, option =>
                Assert.NotNull(CanonicalAnswer.Parse(RuleQuestion.Find(fact.Id)!.Value, option.Answer))
            );
            Assert.Null(Change(new() { Answer = new(fact.Id, fact.Choices[^1].Answer, fact.Choices[^1].Sentences) }).Problem);
            Assert.Equal(("confirmed", fact.Choices[^1].Text), (Fact(fact.Id).Certainty, Fact(fact.Id).Text));
        }
    }

    [Fact]
    public void An_answer_outlives_a_new_version_and_only_a_comparison_leaves_it_out()
    {
        Change(BoardAmends);

        Open(Rules.Replace("five", "six", StringComparison.Ordinal));
        Assert.Equal("confirmed", Fact("board_amends").Certainty);

        Open(Rules.Replace("two in every three", "all", StringComparison.Ordinal));
        Assert.Contains("until all of the Board", Ask(_open).Check!.Rules.Change!.Lines[0], StringComparison.Ordinal);

        Change(new() { ForComparison = true });
        Assert.NotEqual("confirmed", Fact("board_amends").Certainty);
    }

    [Fact]
    public void A_share_of_nobody_gets_a_menu_whose_choice_is_saved()
    {
        var menu = Change(new() { Rule = new(null, "board amend", "two thirds", "4") }).Answers!.Question!;
        Assert.NotEqual("confirmed", Fact("board_amends").Certainty);

        Change(new() { Rule = menu.Choices[1].Rule });

        Assert.Contains("two thirds of those present", Fact("board_amends").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_answer_can_rest_on_two_clauses_with_the_same_words()
    {
        Open($"{Rules}\n\n5. The Board shall appoint the Chair.");

        Change(new() { Answer = new("chair_chosen_by", "board", ["3", "5"]) });

        Assert.Equal(("confirmed", "clause 3 and clause 5"), (Fact("chair_chosen_by").Certainty, Fact("chair_chosen_by").Citation));
    }

    [Fact]
    public void A_file_of_answers_is_read_however_it_was_saved()
    {
        var file = Change(BoardAmends).Answers!.File;
        byte[] fromWindows = [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(file.ReplaceLineEndings("\r\n"))];

        Assert.Equal(file, Change(new() { File = new("rules.answers.yaml", fromWindows) }).Answers?.File);
    }

    [Fact]
    public void What_cannot_be_used_is_refused_in_words()
    {
        (AnswersChange Change, string Words)[] cases =
        [
            (new() { Answer = new("board_amends", "lots", ["4"]) }, "such as 2/3"),
            (new() { Answer = new("board_amends", "2/3", []) }, "Choose the clause"),
            (new() { Names = ["Senate", "Members", "Chair"] }, "does not name “Senate”"),
            (new() { Verdict = new("CAP000:Board", true) }, "no longer open"),
            (new() { File = new("mine.yaml", "bodies: []"u8.ToArray()) }, "mine.yaml:1"),
            (new() { Reply = "Sorry, I cannot." }, "has no line"),
        ];

        Assert.All(cases, one => Assert.Contains(one.Words, Change(one.Change).Problem, StringComparison.Ordinal));
    }

    [Fact]
    public void A_finding_without_a_motion_says_why()
    {
        const string Amending = "These bylaws may be amended, and dues may be set, by a majority vote of the members present.";
        Open($"{Rules[..Rules.IndexOf("4.", StringComparison.Ordinal)]}4. {Amending}\n\n5. Twenty percent of the members are a quorum.");
        Change(new() { Answer = new("members_amend", "majority", ["4"]) });

        var motions = Ask(new RemedyMotionsCall(_open.Document, _open.Choices, _open.Today, "CAP012:Members")).Motions!;

        Assert.Empty(motions.Drafted);
        Assert.Contains("other business", motions.WhyNone, StringComparison.Ordinal);
    }

    private void Open(string text) => _open = _open with { Document = new(text, "rules.txt", Encoding.UTF8.GetBytes(text)) };

    private RulesSheetLineView Fact(string id) =>
        Ask(_open).Check!.Rules.Sections.SelectMany(section => section.Facts).Single(f => f.Id == id);

    private Reply Change(AnswersChange change)
    {
        var reply = Ask(new EditSavedAnswersCall(_open.Document, _open.Choices, _open.Today, change));
        _open = _open with { Choices = _open.Choices with { Answers = reply.Answers?.File ?? _open.Choices.Answers } };
        return reply;
    }

    private string Send(Call call) =>
        _calls.Answer(JsonSerializer.Serialize(call, CallJson.Default.Call), _ => { }, CancellationToken.None);

    private Reply Ask(Call call) => JsonSerializer.Deserialize(Send(call), CallJson.Default.Reply)!;
}
