using static System.FormattableString;

namespace Apparat.Bench;

/// <summary>What the count of years adds to the review of a document.</summary>
internal static class YearCountCost
{
    private const int Rounds = 21;

    public static void Print(string file)
    {
        var bytes = File.ReadAllBytes(file);
        var rounds = Enumerable.Range(0, Rounds + 1).Select(_ => Measure(bytes, file)).ToList();
        Say("the first count, against the rest of the first review", rounds[0].Count, rounds[0].Others);
        Say("later counts, against the rest of later reviews", Median(round => round.Count), Median(round => round.Others));

        TimeSpan Median(Func<(TimeSpan Count, TimeSpan Others), TimeSpan> part) =>
            rounds.Skip(1).Select(part).Order().ElementAt(Rounds / 2);
    }

    // The count runs by itself first, so that it pays for compiling its own code.
    private static (TimeSpan Count, TimeSpan Others) Measure(byte[] bytes, string file)
    {
        var (reading, byLaws) = ProcessorClock.Of(() => ByLawDocument.Of(Import.Read(bytes, file), new(new(2027, 1, 1))));
        var (following, rules) = ProcessorClock.Of(() =>
        {
            var organisation = new Organisation(byLaws.Book, new(), CancellationToken.None);
            _ = organisation.Chain.Likely.Ends;
            return organisation;
        });
        var count = ProcessorClock.Of(() => new YearCounter(rules).Count()).Time;
        return (count, reading + following + ProcessorClock.Of(() => byLaws.Review()).Time);
    }

    private static void Say(string what, TimeSpan time, TimeSpan other) =>
        Console.WriteLine(Invariant($"{time / other, 6:F3}  {what} ({time.TotalMilliseconds:F1} and {other.TotalMilliseconds:F0} ms)"));
}
