using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>In every month, the dots, figures and captions of the moving picture agree with each other, and with the chronicle of their run.</summary>
/// <remarks>The visit "watch" holds the headings and cards, which the page words, against the same record.</remarks>
public sealed partial class PictureLaws : AtTheConsole
{
    private const ulong Seed = 1922;

    public static TheoryData<string, int> Runs =>
        [
            .. from name in new[] { "history/bolshevik-party", "history/cpsu-1953", Board }
            from run in Enumerable.Range(0, SampleCount.Of(8, few: 1)).Append(PrecomputedResults.Read(name)?.ClosestRun ?? 0).Distinct()
            select (name, run),
        ];

    [Theory]
    [MemberData(nameof(Runs))]
    public async Task Every_month_agrees_with_itself_and_with_the_chronicle(string name, int number)
    {
        var watcher = WatchCall.WatcherOf(LoadedScenario.Shipped(name));
        var pair = watcher.Pair(new ChangeMenu(watcher.Machine, Seed).WithoutPowers(), number);
        var chronicle = (await Run("tell", name, "--run", $"{number}", "--all")).Out.Split('\n');

        foreach (var run in new[] { pair.Left!, pair.Right! })
        {
            foreach (var month in Enumerable.Range(0, run.Months.Length).Select(at => new Month(watcher.Machine.Stage, run, at)))
            {
                FiguresCountTheDots(month);
                DelegatesFollowTheBossWhoIsDrawn(month);
                EverybodyIsOnOneSide(month);
                TheCaptionCountsTheDots(month);
                EveryFallIsTold(month);
                if (run == pair.Left)
                    TheChronicleHasTheVote(month, chronicle);
            }
        }
        TheFollowedVoterCanBeFound(watcher.Machine.Stage, pair.Left!, string.Join(' ', chronicle.Select(line => line.Trim())));
    }

    private static void FiguresCountTheDots(Month month)
    {
        foreach (var (body, figures) in month.Now.Counts.Index())
        {
            var (dots, blocks) = (month.Dots(body), month.Assembly(body)?.Blocks ?? []);
            Assert.Equal(
                new(
                    dots.Count + blocks.Sum(block => block.Followers.Sum()),
                    dots.Count(dot => dot.Follows == month.Stage.Holder) + blocks.Sum(block => block.Followers[month.Stage.Holder]),
                    dots.Count(dot => dot.ByOffice)
                ),
                figures
            );
        }
    }

    private static void DelegatesFollowTheBossWhoIsDrawn(Month month)
    {
        foreach (var (region, block) in month.Stage.Regions.Zip(month.Congress?.Blocks ?? []).Where(one => one.Second.Boss >= 0))
        {
            var boss = Assert.Single(month.Bosses, dot => dot.Seat == region.Branches[0]);
            Assert.Equal(block.Boss, boss.Person);
            Assert.InRange(block.Led, 0, block.Followers[boss.Follows < 0 ? ^1 : boss.Follows]);
        }
    }

    private static void EverybodyIsOnOneSide(Month month)
    {
        var torn = month.Dots().GroupBy(dot => dot.Person).Count(dots => dots.DistinctBy(dot => dot.Follows).Count() > 1);
        var told = Bosses().Match(month.Caption);
        Assert.InRange(torn, 0, told.Success ? Number(told, "bosses") : 0);
    }

    private static void TheCaptionCountsTheDots(Month month)
    {
        var (stage, caption) = (month.Stage, month.Caption);
        if (month.Now.Event?.Vote is { } vote)
        {
            Assert.Equal((vote.Yes, vote.No), (vote.Ballots.Yes.Sum(), vote.Ballots.No.Sum()));
            if (Tally().Match(caption) is { Success: true } tally)
                Assert.Equal(new[] { vote.Yes, vote.No }.Order(), new[] { Number(tally, "one"), Number(tally, "other") }.Order());
        }
        if (Delegates().Match(caption) is { Success: true } delegates)
        {
            var (blocks, leader) = (month.Congress!.Blocks, month.Leader(delegates.Groups["leader"].Value));
            Assert.Equal(Number(delegates, "all"), blocks.Sum(block => block.Followers.Sum()));
            Assert.Equal(Number(delegates, "own"), blocks.Sum(block => block.Followers[leader]));
        }
        if (Brought().Match(caption) is { Success: true } brought)
            Assert.Equal(Number(brought, "own"), month.Now.Counts[month.Congress!.Body].Supporters);
        if (Seats().Match(caption) is { Success: true } seats)
        {
            Assert.Equal(Number(seats, "before"), month.Run.Months[month.At - 1].Counts[^1].Supporters);
            Assert.Equal((Number(seats, "now"), Number(seats, "all")), (month.Now.Counts[^1].Supporters, month.Now.Counts[^1].Members));
        }
        foreach (var region in stage.Regions)
        {
            var backed = stage
                .Leaders.Select(leader => $"{region.Name} backs {stage.People[leader.Person]}")
                .ToList()
                .FindIndex(caption.Contains);
            if (backed >= 0)
                Assert.Equal(backed, month.Bosses.Single(dot => dot.Seat == region.Branches[0]).Follows);
        }
    }

    private static void EveryFallIsTold(Month month)
    {
        var top = month.Dots(month.Stage.Bodies.Length - 1).ConvertAll(dot => dot.Person);
        Assert.DoesNotContain(month.Now.Fallen, leader => top.Contains(month.Stage.Leaders[leader].Person));
        foreach (var leader in month.At == 0 ? [] : month.Now.Fallen.Except(month.Run.Months[month.At - 1].Fallen))
            Assert.Contains(month.Stage.People[month.Stage.Leaders[leader].Person], month.Caption, StringComparison.OrdinalIgnoreCase);
    }

    private static void TheChronicleHasTheVote(Month month, string[] chronicle)
    {
        if (month.Now.Event?.Vote is { } vote)
            Assert.Contains(chronicle, line =>
                line.Contains($"{month.Stage.Months[month.At].Name}. ", StringComparison.Ordinal)
                && line.Contains(FormattableString.Invariant($"{vote.Motion}: {vote.Yes} to {vote.No}"), StringComparison.Ordinal)
            );
    }

    private static void TheFollowedVoterCanBeFound(Apparat.Runs.Stage stage, RunRecord run, string chronicle)
    {
        if (run.Followed is not { } followed)
            return;
        Assert.Contains(run.Seats, dot => (dot.Person, dot.Since, dot.ByOffice) == (followed.Person, followed.Appointed, true));
        Assert.Contains($"{followed.Motion}. That passes by", chronicle, StringComparison.Ordinal);
        if (run.Months[followed.Voted].Event?.Vote is { } vote && vote.Motion == followed.Motion)
            Assert.Equal(1, vote.Ballots.Yes[Array.IndexOf(vote.Ballots.Person, followed.Person)]);
        if (LoyalBosses().Match(chronicle) is { Success: true } loyal)
        {
            var congress = new Month(stage, run, Array.FindIndex(stage.Months, month => month.Name == loyal.Groups["month"].Value));
            var dots = congress.Bosses.FindAll(dot => dot.Follows == congress.Leader(loyal.Groups["leader"].Value));
            Assert.Equal(Number(loyal, "bosses"), dots.Count);
        }
    }

    private static int Number(Match match, string name) =>
        int.Parse(match.Groups[name].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"After the congress, (?<bosses>\d+) boss", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Bosses();

    [GeneratedRegex(@"(?<!Another vote), (?<one>\d+) to (?<other>\d+)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Tally();

    [GeneratedRegex(@"meets: (?<all>[\d,]+) delegates, of whom (?<own>[\d,]+) follow (?<leader>\w+)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Delegates();

    [GeneratedRegex(@"Loyal bosses brought \d+ of \w+'s (?<own>\d+)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Brought();

    [GeneratedRegex(@"side \w+ from (?<before>\d+) to (?<now>\d+) of the (?<all>\d+)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Seats();

    [GeneratedRegex(
        @"At the congress of (?<month>\w+ \d+), (?<bosses>\d+) local boss\w* followed (?<leader>\w+)",
        RegexOptions.ExplicitCapture,
        10_000
    )]
    private static partial Regex LoyalBosses();

    private sealed record Month(Apparat.Runs.Stage Stage, RunRecord Run, int At)
    {
        public RunMonth Now => Run.Months[At];

        public string Caption => Now.Event?.Text ?? "";

        public List<SeatSpell> Bosses => Dots(Array.FindIndex(Stage.Bodies, body => body.Kind == StageBodyKind.Bosses));

        /// <summary>The one that meets in this month.</summary>
        public DelegateAssembly? Congress => Stage.Regions.Length == 0 ? null : Run.Assemblies.LastOrDefault(one => one.From == At);

        public List<SeatSpell> Dots(int? body = null) =>
            [.. Run.Seats.Where(seat => seat.Body == (body ?? seat.Body) && seat.From <= At && At <= seat.Until)];

        public DelegateAssembly? Assembly(int body) => Run.Assemblies.LastOrDefault(one => one.Body == body && one.From <= At);

        public int Leader(string name) => Array.FindIndex(Stage.Leaders, leader => Stage.People[leader.Person] == name);
    }
}
