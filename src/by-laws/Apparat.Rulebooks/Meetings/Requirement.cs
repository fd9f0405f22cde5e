namespace Apparat.Rulebooks;

/// <summary>What a quorum, a majority or a request takes, before anybody is counted.</summary>
/// <param name="Readings">The tests of each way to take the rule, worked out.</param>
internal sealed record Requirement(CountedTest[][] Readings)
{
    /// <summary>The number without which it cannot be worked out.</summary>
    public MeetingNumber? Missing => Tests.FirstOrDefault(test => test.Needed is null)?.Test.Of;

    /// <summary>The fewest who are enough on each reading, in rising order; empty while a number is missing.</summary>
    public decimal[] Numbers => Missing is null ? [.. Readings.Select(Fewest).OfType<decimal>().Distinct().Order()] : [];

    /// <summary>The fewest who are enough on every reading.</summary>
    public decimal? Safe => Numbers is [.., var most] ? most : null;

    public IEnumerable<CountedTest> Tests => Readings.SelectMany(tests => tests);

    /// <summary>The arithmetic of each reading.</summary>
    public IEnumerable<string> Sums =>
        Readings
            .Select(tests => string.Join(' ', tests.Select(test => test.Sum)).Trim())
            .Where(sum => sum.Length > 0)
            .Distinct()
            .Select((sum, index) => index == 0 ? sum : $"Or: {sum}");

    private static decimal? Fewest(CountedTest[] tests) => tests.Where(test => !test.Test.AtMost).Max(test => test.Needed);
}
