namespace Apparat.Tests;

/// <summary>Cases that are based on the party that comes with Apparat.</summary>
public sealed class ShippedBaseFacts : AtTheConsole
{
    // Version 0.10.0 gave these, when each file had all its bodies and clauses.
    [Theory]
    [InlineData("history/cpsu-1985", "d6d60c65f6daa71013cc55060dd40238")]
    [InlineData("history/china-1977", "aa5ecd15b700761c3cd0478ff5e00b64")]
    public async Task A_case_keeps_the_run_that_it_had_without_the_base(string name, string fingerprint) =>
        Assert.Equal(fingerprint, (string)(await Run("tell", name, "--run", "0", "--json")).Json["picture"]!["run"]!["fingerprint"]!);

    [Fact]
    public void Its_clauses_stand_at_the_line_that_names_it()
    {
        var file = ScenarioFile.Find("history/cpsu-1985");
        var line = Array.FindIndex(File.ReadAllLines(file), one => one.StartsWith("based on:", StringComparison.Ordinal)) + 1;

        var place = ScenarioFile.Load(file).InForce.Clauses.Single(clause => clause.Id.Text == "appoint").Span;

        Assert.Equal(("scenario.yaml", line), (place.File, place.Line));
    }
}
