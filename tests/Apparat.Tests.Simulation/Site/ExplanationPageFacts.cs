using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>What the engine answers to the site's pages on the founding question.</summary>
public sealed partial class ExplanationPageFacts
{
    private const string Name = "history/bolshevik-party";

    private static readonly LoadedScenario Open = LoadedScenario.Shipped(Name);

    private static readonly Lazy<ExplanationView> View = new(() => Answer(new ExplanationCall(Name)).Explanation!);

    private static Reply Answer(ScenarioCall call) => call.Answer(Open, _ => { }, CancellationToken.None);

    private static ChangeView Finding(ChangeChoice choice) => View.Value.Watch.Saved.Single(one => one.Choice == choice).Finding!;

    private static string Lesson => View.Value.Worksheet + View.Value.TeacherSheet;

    [Fact]
    public void The_page_the_plan_and_the_lesson_give_one_answer()
    {
        var (view, opening) = (View.Value, new CaseAnswer(Name, Open.Scenario, default).Opening);

        Assert.All([view.Answer, view.Plan, view.TeacherSheet], page =>
            Assert.All(opening, p =>
                Assert.Contains(HtmlFragments.Text(p), page.Replace("<b>", "").Replace("</b>", "").Replace("</h2>\n<p>", " "))
            )
        );
        Assert.DoesNotContain('%', view.Plan);
    }

    [Fact]
    public void The_page_the_cards_the_plan_the_lesson_and_the_essay_check_have_one_list_of_causes()
    {
        string[] causes = [.. View.Value.Cards.Select(c => c.Name)];

        Assert.Equal(causes, AskRecordCall.ClaimsOf(Open).Essays.Mark(["Stalin won."], default).Causes.Select(c => c.Name));
        Assert.All([View.Value.Answer, View.Value.Plan], page => Assert.All(causes, c => Assert.Contains(HtmlFragments.Text(c), page)));
        Assert.Equal(5, causes.Count(c => Lesson.Contains($"<b>{HtmlFragments.Text(c)}.</b>", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_essay_page_hands_out_the_request_and_takes_the_reply()
    {
        var call = new EssayCall(SampleEssay.Case, "essay.txt", System.Text.Encoding.UTF8.GetBytes(SampleEssay.Text));
        EssayView Answer(string? reply) => (call with { ReplyText = reply }).Answer(Open, programs: null, CancellationToken.None).Essay!;

        var read = Answer(SampleEssay.Reply(Answer(null).Request));

        Assert.StartsWith("Read by a language model", read.Summary, StringComparison.Ordinal);
        Assert.Contains("Wikipedia", read.Paragraphs[2].Sentences[1].Facts[0].Source, StringComparison.Ordinal);
        Assert.False(Answer(null).IsReadByModel);
        Assert.Throws<RefusedCallException>(() => Answer("No."));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_switch_is_shipped_and_the_what_ifs_show_the_figures_that_the_answer_shows()
    {
        var view = View.Value;
        var shown = Bar().Matches(view.Answer).ToLookup(m => m.Groups["label"].Value, m => m.Groups["figure"].Value);

        Assert.All(CardStudy.OneByOne(view.Cards.Length).Select(on => ((1 << view.Cards.Length) - 1) ^ on).Where(off => off > 0), off =>
            Assert.Equal(1000, Finding(new(CardsOff: off)).Runs)
        );
        var unchanged = Regex
            .Match(view.Answer, "The upright line marks (?<wins>[0-9]+%),", RegexOptions.NonBacktracking)
            .Groups["wins"]
            .Value;
        Assert.StartsWith($"With nothing changed, Stalin wins in {unchanged}", Finding(new()).Exactly, StringComparison.Ordinal);
        Assert.All(view.Cards, c =>
            Assert.Contains(
                $"With the change, it happens in {shown[HtmlFragments.Text(c.Name)].Single()}",
                Finding(new($"Without \"{c.Name}\"")).Exactly,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void Every_what_if_of_the_menu_has_shipped_runs_for_both_sides() =>
        Assert.All(View.Value.Menu.SelectMany(group => group.Questions).Except(["What if Lenin had lived?"]), question =>
        {
            var (watch, saved) = (View.Value.Watch, View.Value.Watch.Saved.Single(one => one.Choice == new ChangeChoice(question)));

            Assert.Equal(1000, saved.Finding!.Runs);
            Assert.All([saved.Change.Before!, saved.Change.After!], version => Assert.Equal(1000, watch.View.Fates[version].Runs));
        });

    [Fact]
    public void A_refusal_has_no_runs_and_a_part_of_the_job_stands_beside_the_answers_figure()
    {
        var noJob = Regex
            .Match(
                Finding(new("What if the job had never had any powers?")).Headline,
                "(?<wins>[0-9.]+%) of the runs",
                RegexOptions.NonBacktracking
            )
            .Groups["wins"]
            .Value;

        Assert.True(
            View.Value.Watch.Saved.Single(one => one.Choice.Question == "What if Lenin had lived?")
                is { Finding: null, Change: { After: null, Instead: ["What if Lenin had died later?", ..] } }
        );
        Assert.All([Finding(new("What if Stalin could not appoint officials?")), Finding(new(CardsOff: 1))], result =>
            Assert.Contains(result.Story, line =>
                line.Contains("the job", StringComparison.Ordinal) && line.EndsWith($"would win {noJob}.", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public void A_what_if_that_mostly_has_no_winner_says_so_first() =>
        Assert.Contains("General Secretary? Mostly no winner;", View.Value.Answer);

    [Fact]
    public void The_cards_have_the_recorded_start_and_name_the_support_that_they_assume() =>
        Assert.All(View.Value.Watch.Saved.Where(one => one.Choice.CardsOff > 0), setting =>
            Assert.Matches("recorded start.*assumes that 12% of members backed Stalin", setting.Finding!.Basis)
        );

    [Fact]
    public void Runs_that_are_counted_in_steps_are_the_saved_ones()
    {
        var watch = View.Value.Watch;
        var call = new FatesCall(Name, watch.Seed, new(), From: 0, Runs: 2);

        var inSteps = Answer(call).Fates + Answer(call with { From = 2, Runs = 6 }).Fates;

        var saved = PrecomputedResults.Read(Name)!.Versions[watch.View.Pair.Change.After!];
        Assert.Equal(WatchCall.WatcherOf(Open).FatesIn(saved)[..8], inSteps);
    }

    [Fact]
    public void The_picture_has_the_figures_of_the_answers_bars()
    {
        var (view, change) = (View.Value.Watch.View, View.Value.Watch.View.Pair.Change);

        Assert.All([view.Fates[change.Before!], view.Fates[change.After!]], tally => Assert.Contains(tally.Won, View.Value.Answer));
        Assert.Equal(1000, view.Fates[change.Before!].Runs);
    }

    [Fact]
    public void A_change_is_told_with_those_who_gain_and_lose_by_it()
    {
        var view = new ChangeEffectWording(HandMadeWorlds.Scenario(), Always("WOO", 800), Always("OWO", 100)).View("");

        Assert.Equal("A wins less often: 0% of the runs instead of 100%.", view.Headline);
        Assert.Equal(
            [
                "A keeps a seat without winning in 0%, and loses it in 100%.",
                "Of the rivals, B wins most often (100%).",
                "On average, A's supporters end up with 10% of the Council instead of 80%.",
                "A has a seat at the end less often.",
                "B has a seat at the end more often.",
            ],
            view.Story
        );

        static RunOutcomes Always(string fates, int support) =>
            new([.. Enumerable.Repeat(fates, 50)], [.. Enumerable.Repeat(support, 50)], []);
    }

    [Fact]
    public void Two_runs_show_nothing_clearly()
    {
        var view = new ChangeEffectWording(
            HandMadeWorlds.Scenario(),
            new(["WOO", "WOO"], [800, 800], []),
            new(["OWO", "OWO"], [0, 0], [])
        ).View("");

        Assert.StartsWith("Too few runs", view.Headline, StringComparison.Ordinal);
        Assert.Empty(view.Story);
    }

    [Theory]
    [InlineData("Stalin became General Secretary in 1922", "Right")]
    [InlineData("Stalin became General Secretary in 1924", "Wrong")]
    [InlineData("Stalin tricked Trotsky into missing the funeral", "Compare your sentence with the record")]
    [InlineData(
        "Trotsky was thrown out of the party in 1925",
        "Your sentence has 1925. The record has November 1927. Do both mean the same event?"
    )]
    [InlineData("When was Trotsky expelled from the party?", "The closest facts in the record")]
    public void The_record_answers_with_its_facts(string line, string says)
    {
        var answer = Answer(new AskRecordCall(Name, line)).AskRecord!;

        Assert.Equal(says, answer.Says);
        Assert.NotEmpty(answer.Groups[0].Facts[0].Source);
    }

    [Theory]
    [InlineData("Who proposed him in 1922?", "\"him\" is taken to be Stalin.")]
    [InlineData("He became General Secretary in 1922", "\"He\" is taken to be Stalin.")]
    public void The_record_says_whom_it_took_a_pronoun_to_mean(string line, string taken) =>
        Assert.Equal([taken], Answer(new AskRecordCall(Name, line)).AskRecord!.Pronouns);

    [Fact]
    public void The_lesson_ends_in_its_45th_minute_and_asks_two_statements_of_each_verdict()
    {
        Assert.Contains(" to 45</b>", Lesson, StringComparison.Ordinal);
        Assert.Equal([2, 2, 2], Verdict().Matches(Lesson).CountBy(m => m.Value).Select(verdict => verdict.Value));
    }

    [Fact]
    public void The_lesson_has_three_credited_extracts_and_a_plain_key_and_sorts_the_evidence_of_the_plan()
    {
        var material = AskRecordCall.ClaimsOf(Open).ForLesson(Open.Scenario.Cards);
        string[] texts =
        [
            .. material.Extracts.SelectMany(extract => new[] { extract.Text, extract.Credit, extract.Question, extract.Answer }),
            .. material.Wordings.SelectMany(wording => new[] { wording.Text.TrimEnd('.'), wording.Answer }),
        ];

        Assert.Equal((3, 16), (material.Extracts.Length, material.Wordings.Length));
        Assert.All(texts, text => Assert.Contains(HtmlFragments.Text(text), Lesson, StringComparison.Ordinal));
        Assert.DoesNotContain("", texts);
    }

    [GeneratedRegex("""class="bar"><span>(?<label>[^<]*)<.*?<b>won (?<figure>[^< ]*)""", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Bar();

    [GeneratedRegex(@"(?<=<b>[0-9]\. )(Right|Wrong|Disputed)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Verdict();
}
