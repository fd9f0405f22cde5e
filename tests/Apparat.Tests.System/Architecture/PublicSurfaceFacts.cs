namespace Apparat.Tests;

/// <summary>The analyzers hold the lists <c>PublicAPI.*.txt</c> to the code. Each line of an experimental type begins with its id.</summary>
public sealed class PublicSurfaceFacts
{
    private const string Experimental = $"[{ExperimentalApi.Id}]";

    [Fact]
    public void Every_type_that_is_not_released_yet_is_experimental() =>
        Assert.All(Lines("PublicAPI.Unshipped.txt").Where(IsType), line => Assert.StartsWith(Experimental, line, StringComparison.Ordinal));

    private static bool IsType(string line) => !line.StartsWith('#') && !line.Contains("->", StringComparison.Ordinal);

    private static IEnumerable<string> Lines(string list) =>
        Repository.Projects.Values.SelectMany(project => Directory.EnumerateFiles(project, list)).SelectMany(File.ReadLines);
}
