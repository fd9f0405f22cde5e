namespace Apparat.Tests;

/// <summary>The reference on changes lists one change for each mechanism.</summary>
[Trait("Speed", "Slow")]
public sealed class MechanismSwitches
{
    [Fact]
    public void Each_change_in_the_manual_changes_runs_of_the_full_model()
    {
        var model = ScenarioFile.Load("history/bolshevik-party/complete");
        var changes = File.ReadLines(Path.Combine(Golden.Root, "docs", "reference", "changes.md"))
            .SkipWhile(line => line != "| mechanism | change | then |")
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'))
            .Select(line => line.Split('`')[1])
            .ToList();

        Assert.NotEmpty(changes);
        // Votes are seldom close enough to be bought.
        Assert.All(changes, change =>
            Assert.True(
                ModellingChoiceFacts.ChangesSomeRun(
                    model,
                    ScenarioFile.Change(model, [change], [])!,
                    isRare: change == "without voters weigh the seats promised to them"
                ),
                $"\"{change}\" changes nothing"
            )
        );
    }
}
