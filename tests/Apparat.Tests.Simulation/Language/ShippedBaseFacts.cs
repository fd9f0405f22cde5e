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
    public async Task The_vote_that_is_followed_back_leads_to_the_office_that_appoints_the_bosses() =>
        Assert.Equal(
            "Personnel Office",
            (string)(await Run("tell", "history/china-1977", "--run", "1", "--json")).Json["followed_vote"]!["office"]!
        );

    [Fact]
    public async Task An_arrest_is_not_told_as_a_death()
    {
        await Run("new", Path("mine"), "--kind", "succession");
        var file = Write("mine/arrest.yaml", "based on: scenario.yaml\nevents:\n  1971-03-10: Basil is arrested [declared]\n");

        var told = await Say("tell", file, "--run", "0", "--all");

        Assert.Contains("Basil is out of politics.", told, StringComparison.Ordinal);
        Assert.DoesNotMatch("Basil (dies|is dead)", told);
    }

    [Fact]
    public void Its_clauses_stand_at_the_line_that_names_it()
    {
        var file = ScenarioFile.Find("history/cpsu-1985");
        var line = Array.FindIndex(File.ReadAllLines(file), one => one.StartsWith("based on:", StringComparison.Ordinal)) + 1;

        var place = ScenarioFile.Load(file).InForce.Clauses.Single(clause => clause.Id.Text == "appoint").Span;

        Assert.Equal(("scenario.yaml", line), (place.File, place.Line));
    }
}
