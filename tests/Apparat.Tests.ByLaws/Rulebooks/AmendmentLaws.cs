using System.Text;
using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>After any change of the document every row stays, and no count is unmarked until a person has answered.</summary>
public sealed class AmendmentLaws
{
    private const string Title = "Rules of the Larkfield Kite Club";

    private static readonly string[] Sentences =
    [
        .. Text.Split('\n').Where(line => line is [>= '1' and <= '9', ..]).Select(line => line.Split(' ', 2)[1]),
    ];
    private static readonly ByLawDocument Confirmed = Unread
        .Confirm("quorum=12@4")
        .Confirm("amend=two thirds of the votes cast@8")
        .Confirm("expelled_by=board@10");

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData(true)]
    [InlineData(false)]
    public void A_sentence_that_is_added_struck_or_changed_is_shown_and_lapses_only_its_own_rule(bool hasReply)
    {
        var (dice, before) = (new Random(75), hasReply ? Read : Confirmed);
        // The sentences that the rows cite are struck in turn.
        foreach (
            var (at, kind) in new[] { (3, 1), (7, 1), (9, 1), (7, 2) }.Concat(
                Enumerable.Range(0, 3).Select(kind => (dice.Next(Sentences.Length), kind))
            )
        )
        {
            string[][] edits =
            [
                ["Despite all else, nine tenths must agree.", Sentences[at]],
                [],
                [$"{Sentences[at][..^1]} in winter."],
            ];
            var text = Numbered([.. Sentences[..at], .. edits[kind], .. Sentences[(at + 1)..]]);

            var changed = Open(text, before.Answers);
            var accepted = Open(text, changed.Confirm(DocumentChange.Id).Answers);
            var quorum = changed.Meeting(new(MeetingKind.Annual, new(), [])).Quorum;

            Assert.Contains(edits[kind].FirstOrDefault("struck out"), changed.Change!.Lines[0]);
            if (at is 3 or 9 && kind != 0)
                Assert.Equal(at == 9, quorum.Status != "not confirmed");
            Assert.NotEmpty(accepted.Review().Title);
        }
    }

    [Fact]
    public void An_unrelated_sentence_leaves_the_answers_in_use_and_the_next_change_is_shown_alone()
    {
        var corrected = Open($"{Text}13. Kites are red.\n", Confirmed.Answers).Confirm("quorum=15");
        var meeting = corrected.Meeting(new(MeetingKind.Annual, new(), [], Decision: "amend"));

        var next = Open($"{Text}13. Kites are red.\n14. Tails are long.\n", corrected.Confirm(DocumentChange.Id).Answers);

        Assert.Equal((true, true), (meeting.Quorum.IsConfirmed, meeting.Chosen!.Rule.IsConfirmed));
        Assert.Equal(["Clause 14 now says: “Tails are long.”"], next.Change!.Lines);
    }

    [Fact]
    public void Other_numbers_another_order_or_another_format_are_no_change()
    {
        (string Name, string Text)[] copies =
        [
            ("r.md", Numbered(Sentences, first: 21)),
            ("r.md", Numbered([.. Sentences[5..], .. Sentences[..5]])),
            ("r.md", $"{Text}\nLarkfield Kite Club\n"),
            ("r.txt", Text[2..].Replace("\n", "\r\n\r\n").Replace('\'', '’')),
            ("r.html", $"<h1>{Title}</h1><ol>{string.Concat(Sentences.Select(sentence => $"<li>{sentence}</li>"))}</ol>"),
        ];
        var answers = Read.Confirm("quorum").Answers;

        Assert.All(copies, copy =>
            Assert.Null(ByLawDocument.Of(Import.Read(Encoding.UTF8.GetBytes(copy.Text), copy.Name), Rowers.NoChoices, answers).Change)
        );
    }

    [Fact]
    public void A_sentence_that_moves_into_another_clause_is_a_change() =>
        Assert.NotNull(Open(Numbered([$"{Sentences[0]} {Sentences[^1]}", .. Sentences[1..^1]]), Read.Answers).Change);

    [Theory]
    [InlineData("14. Proxies count.\n\n## Board meetings", "## Board meetings\n\n14. Proxies count.", "Proxies count")]
    [InlineData("> £50", "< £50", "< £50")]
    [InlineData("£50", "€50", "€50")]
    [InlineData("2-4", "24", "24")]
    [InlineData("2-4", "2–4", null)]
    [InlineData("## Board meetings", "## Meetings of the Board", null)]
    public void Another_heading_or_sign_is_a_change_and_a_renamed_heading_is_none(string old, string now, string? shown)
    {
        var text =
            $"{Text}\n## General meetings\n\n13. Guests may come.\n\n14. Proxies count.\n\n## Board meetings\n\n15. A bill > £50 needs 2-4 signatures.\n";

        var changed = Open(text.Replace(old, now), Open(text, "").Confirm("quorum=12@4").Answers);

        Assert.Contains(shown ?? "no change", changed.Change?.Lines.Single() ?? "no change");
        Assert.Null(changed.Confirm(DocumentChange.Id).Change);
    }

    [Fact]
    public void Answers_that_know_only_their_own_clause_are_used_and_asked_about_until_a_person_has_answered()
    {
        var withoutVersions = string.Join('\n', Confirmed.Answers.Split('\n').Where(line => !line.Contains("version:")));

        var old = Open($"{Text}13. The Chair may also expel a member.\n", withoutVersions);

        Assert.Equal(CountOf(Confirmed).Needed, CountOf(old).Needed);
        Assert.NotNull(old.Change);
        Assert.Null(old.Confirm(DocumentChange.Id).Change);
    }

    [Fact]
    public void A_kept_rule_does_not_hide_its_change_from_a_comparison()
    {
        var raised = Open(Text.Replace("by two thirds of the votes", "by three quarters of the votes"));

        Assert.Contains(Assert.Single(raised.CompareWith(Confirmed).Passages).After, words =>
            words.IsChanged && words.Text.Contains("quarters")
        );
        Assert.Contains(raised.Confirm("amend=three quarters of the votes cast@8").CompareWith(Confirmed).Powers, power =>
            power.Id == "members_amend"
        );
    }

    private static CountView CountOf(ByLawDocument byLaws) => byLaws.Count(MeetingKind.Annual, "amend", 30, 29, 1);

    private static string Numbered(string[] sentences, int first = 1) =>
        $"# {Title}\n\n{string.Concat(sentences.Select((sentence, at) => $"{first + at}. {sentence}\n"))}";
}
