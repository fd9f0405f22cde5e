using System.Text;
using System.Text.Json;

namespace Apparat.Tests;

/// <summary>The calls of the page, without a browser.</summary>
public sealed class PageCallsFacts
{
    private const string Rules = """
        1. The Board consists of five directors.

        2. The members shall elect the Board at the annual general meeting.

        3. The Board may suspend a member.

        4. The Board shall appoint the Chair.

        5. The Chair may call special meetings of the Board.

        6. The Board may amend these rules by a majority vote.
        """;

    private static readonly CheckCall First = new(new("a", "rules.txt", Encoding.UTF8.GetBytes(Rules)), new([], [], []), new(2026, 1, 1));
    private static readonly CheckCall Again = First with { Document = First.Document with { Bytes = null } };

    private readonly PageCallDispatcher _calls = new(() => CallJson.Default);

    [Fact]
    public void The_bytes_of_a_document_are_needed_once()
    {
        Assert.True(Ask(Again).NeedsBytes);
        Assert.Equal(Answer(_calls, First), Answer(_calls, Again));
    }

    [Fact]
    public void A_list_is_counted_with_the_open_rules()
    {
        var list = new SeatsCall(
            "board.csv",
            [.. "Name,Appointed by\nAda Fenn,Holt\n"u8],
            [],
            new(First.Today, [], []),
            IsForSaving: false
        );
        var call = new SeatsWithRulesCall(Again.Document, First.Choices, First.Today, list);

        Assert.True(Ask(call).NeedsBytes);
        Assert.Contains("the rules", Ask(call with { Document = First.Document }).Seats!.Count!.Opening);
        Assert.DoesNotContain("the rules", Ask(list).Seats!.Count!.Opening);
    }

    [Fact]
    public void Earlier_calls_do_not_change_an_answer()
    {
        var key = Ask(First).Check!.Clauses[^1].Sentences[0].Key;
        var choices = First.Choices with { Readings = new() { [key] = [] } };

        var answer = Answer(_calls, Again with { Choices = choices });

        Assert.Equal(Answer(new(() => CallJson.Default), First with { Choices = choices }), answer);
        Assert.NotEqual(Answer(_calls, Again), answer);
    }

    [Fact]
    public void A_guess_is_asked_about_and_not_drawn()
    {
        var view = Ask(First).Check!;
        var change = new AnswersChange { Rows = [.. view.Interview.Control[0].Choices[0].Rules] };
        var saved = Ask(new EditSavedAnswersCall(Again.Document, Again.Choices, Again.Today, change)).Answers!.File;

        Assert.Null(view.Control);
        Assert.NotEqual(
            view.Interview.Control[0].Id,
            Ask(Again with { Choices = Again.Choices with { Answers = saved } }).Check!.Interview.Control[0].Id
        );
    }

    [Fact]
    public void A_choice_that_cannot_be_used_is_answered_in_words()
    {
        var stale = new MotionView("", ["strike 99"], "", "", "");

        Assert.Contains(
            "atlantis",
            Ask(First with { Choices = First.Choices with { Law = "atlantis" } }).Problem,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Stop trying",
            Ask(Again with { Choices = First.Choices with { Motions = [stale] } }).Problem,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1, 2]")]
    [InlineData("{}")]
    [InlineData("""{"call": "dance"}""")]
    public void What_is_no_call_gets_a_problem(string request) =>
        Assert.StartsWith("""{"problem":""", _calls.Answer(request, _ => { }, CancellationToken.None), StringComparison.Ordinal);

    private static string Answer(PageCallDispatcher calls, Call call) =>
        calls.Answer(JsonSerializer.Serialize(call, CallJson.Default.Call), _ => { }, CancellationToken.None);

    private Reply Ask(Call call) => JsonSerializer.Deserialize(Answer(_calls, call), CallJson.Default.Reply)!;
}
