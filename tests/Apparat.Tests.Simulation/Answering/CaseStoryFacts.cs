namespace Apparat.Tests.Answering;

/// <summary>The story of an answer takes its people and counts from the tables of the recount.</summary>
public sealed class CaseStoryFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";

    private static readonly Lazy<CaseAnswer> Shipped = new(() => Of(Flagship));

    private static CaseStory Story => Shipped.Value.Story!;

    private static CaseStory WithoutChapters => Story with { Steps = [.. Story.Steps.Select(step => step with { Chapter = "" })] };

    [Theory]
    [InlineData("Jan 1925", "6-1", "1-6", "9-10")]
    [InlineData("Dec 1925", "4-2", "1-5", "5-10")]
    [InlineData("Jul 1926", "7-2", "4-5", "6-10")]
    [InlineData("Apr 1929", "6-3", "6-3", "8-4")]
    public void The_switch_recounts_both_bodies(string month, string count, string switched, string namedDeciders)
    {
        var (_, table, deciders) = Story.Steps.Single(step => step.Label == month);

        Assert.Equal(
            (count, switched, namedDeciders),
            (table.Count.InShort, table.Switched.Count.InShort, deciders!.Switched.Named.Count.InShort)
        );
        Assert.True(deciders.Switched.Count.Leads);
    }

    [Fact]
    public void Without_an_authors_title_the_sides_are_headed_by_their_body() =>
        Assert.Equal("Sides in the Politburo", new SideChart(WithoutChapters).Lines(100).First());

    [Fact]
    public void The_key_to_the_sides_of_one_vote_names_its_year() =>
        Assert.Contains(
            "● Stalin and those still allies in 1925",
            string.Join(
                '\n',
                new SideChart(Story with { Steps = [WithoutChapters.Steps.Single(step => step.Label == "Jan 1925")] }).Lines(100)
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void Its_counts_are_those_of_the_recount()
    {
        var votes = Shipped.Value.Votes!;
        var recounted = new RecountResults(votes.Record, votes.UsualNewcomers).Votes.ToDictionary(
            v => v.Vote.Title,
            v => v.Everybody.Heads
        );
        var lineUps = Story.Steps.Skip(2).SelectMany(step => new[] { step.Table, step.Deciders! }).ToList();

        Assert.Equal(8, lineUps.Count);
        Assert.All(lineUps, one => Assert.Equal(new(recounted[one.Vote!.Title].For, recounted[one.Vote.Title].Against), one.Count));
    }

    [Fact]
    public void Every_step_has_sourced_rows_and_everybody_a_portrait()
    {
        Assert.Empty(Shipped.Value.Notices);
        Assert.All(Story.Steps, step =>
            Assert.True(step.Rows.Length > 0 && step.Rows.All(row => row.Text.Length > 0 && row.Source.Length > 0))
        );
        Assert.All(Story.Steps.SelectMany(step => step.Table.Seats), seat => Assert.NotEmpty(Story.People[seat.Name].Look));
    }

    [Fact]
    public void Each_clash_has_a_verdict_that_the_handouts_and_a_question_repeat()
    {
        string[] verdicts = [.. Story.Chapters.Skip(1).Select(chapter => chapter.Verdict)];

        var asked = RecordLibrary.Of(Flagship).Ask(ScenarioFile.Load(Flagship).Question!.Text);

        Assert.Equal([2, 1, 1, 1, 1], Story.Chapters.Select(chapter => chapter.Steps.Length));
        Assert.All(verdicts, verdict => Assert.Matches("[Ww]e (judge|rank) .*, because ", verdict));
        Assert.Equal(verdicts, Shipped.Value.Opening[1..5]);
        var (repeated, overall) = (Shipped.Value.Opening.Take(5), Shipped.Value.Opening[5]);
        var answers = asked.Topic!.Answers.Select(answer => answer.Fact.Text).ToList();
        Assert.Empty(repeated.Except(answers));
        Assert.All([overall, Assert.Single(answers.Except(repeated))], text =>
            Assert.Matches(
                "[Oo]ur recount.*have won the Central Committee without those who joined.*We still rank the job first, narrowly, because it best explains",
                text
            )
        );
    }

    [Fact]
    public void A_backer_whom_no_source_names_is_presumed() =>
        Assert.Equal("Rudzutak", Story.Steps[^1].Table.Seats.Single(seat => seat.IsPresumed).Name);

    [Fact]
    public void A_narrow_terminal_puts_each_caption_below_its_marks()
    {
        var captioned = Story with { Steps = Story.Steps.SetItem(2, Story.Steps[2] with { Sides = "against Trotsky" }) };

        var text = new AnswerText(50).Chapters(captioned);

        Assert.Contains("  Politburo, January 1925   ● ○ ○ ○ ○ ○ ×\n     against Trotsky\n", text, StringComparison.Ordinal);
        Assert.All(text.Split('\n'), line => Assert.InRange(line.Length, 0, 50));
    }

    [Fact]
    public void Chapters_without_captions_draw_no_sides() => Assert.DoesNotContain('●', Shipped.Value.BeforeTheRuns(100));

    [Theory]
    [InlineData("", "class=\"sitting\".*id=\"part-circle\".*class=\"claimed-circle\"")]
    [InlineData(", picture: circle", "class=\"claimed-circle\".*class=\"onward\"")]
    public async Task The_circle_is_drawn_once_in_its_step_or_after_the_story(string picture, string order)
    {
        var copy = CopyOf("history/cpsu-1953");
        Write(
            "copy/scenario.answer.yaml",
            $"story:\n  steps:\n    - {{on: 1955-01-31, heading: He waits, tab: Early, aside: Long.{picture}}}\n"
        );

        await Run("explain", $"{copy}/scenario.yaml", "--runs", "2", "--html", Path("page.html"));

        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Matches($"(?s)<span>Early</span>.*class=\"aside\">Long.*{order}", page);
        Assert.Equal(2, page.Split("class=\"claimed-circle\"").Length);
    }

    [Fact]
    public void A_changed_side_moves_its_face_and_withdraws_the_words_that_it_belies()
    {
        var copy = CopyOf(Flagship);
        var ballots = File.ReadAllText($"{copy}/recount/ballots.csv");
        Write("copy/recount/ballots.csv", ballots.Replace("Politburo on Bukharin,Kalinin,for", "Politburo on Bukharin,Kalinin,against"));

        var steps = Of(copy).Story!.Steps;

        Assert.Equal(("5-4", "The Politburo on Bukharin"), (steps[^1].Table.Count.InShort, steps[^1].Words.Heading));
        Assert.Equal(("Bukharin, 1928-29", ""), (steps[^1].Chapter, steps[^1].Words.Verdict));
        Assert.Equal(LineUpPosition.Ally, steps[^2].Table.PositionOf("Kalinin"));
    }

    [Fact]
    public async Task Votes_of_one_day_go_by_their_names_and_a_lead_can_lose()
    {
        var copy = CopyOf("history/cpsu-1953");
        File.Delete($"{copy}/scenario.answer.yaml");
        Write(
            "copy/recount/votes.csv",
            "vote,date,body,majority,presumed\nBudget,1955-01-10,Presidium,half,for\nPurge,1955-01-10,Presidium,two thirds,for\n"
        );
        string[] opponents = ["Malenkov", "Molotov", "Kaganovich", "Saburov"];
        Write(
            "copy/recount/ballots.csv",
            $"vote,name,side\nBudget,Molotov,against\n{string.Concat(opponents.Select(name => $"Purge,{name},against\n"))}"
        );

        await Run("explain", copy, "--runs", "2", "--html", Path("page.html"));

        Assert.Matches(
            "(?s)Presidium, Budget.*leads 8 to 1.*Presidium, Purge.*leads 5 to 4.*that side lost",
            await File.ReadAllTextAsync(Path("page.html"))
        );
    }

    [Fact]
    public void A_step_loses_its_words_with_a_row_that_it_cites()
    {
        var copy = CopyOf("history/cpsu-1953");
        Write("copy/scenario.answer.yaml", "story:\n  steps:\n    - {on: 1955-01-31, heading: He waits, rows: apeal}\n");

        var answer = Of(copy);

        Assert.Equal("Who had a seat", answer.Story!.Steps.Single().Words.Heading);
        Assert.Contains("line 3: no row has the id \"apeal\" (did you mean \"appeal\"?)", answer.Notices.Single());
    }

    [Fact]
    public async Task Without_a_story_the_votes_are_the_steps_and_released_parts_keep_their_words()
    {
        var copy = CopyOf("history/cpsu-1953");
        Write("copy/scenario.answer.yaml", "parts:\n  votes: {heading: Outnumbered, says: <i>Seven</i> turned on him.}\n");

        await Run("explain", copy, "--runs", "2", "--html", Path("page.html"));

        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Matches("(?s)<h2>The Presidium tries to remove Khrushchev</h2>.*trails 4 to 7.*Outnumbered.*&lt;i&gt;Seven", page);
        Assert.DoesNotContain("role=\"switch\"", page);
    }

    private static CaseAnswer Of(string name) => new(name, ScenarioFile.Load(name), default);
}
