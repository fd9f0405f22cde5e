namespace Apparat.Tests;

/// <summary>The facts that pupils sort by cause, and the teacher's answers.</summary>
public sealed class SortingTaskFacts
{
    private static readonly Scenario Plain = Guild.With("Members elect Board by majority");

    private static readonly Card Rivals = Cause("Rivals' mistakes") with { Evidence = [Fact("Carl missed the meeting.", when: "")] };

    private static readonly Card Posts = Cause("Appointments") with
    {
        Evidence = [Fact("Anna named nine clerks."), Fact("Anna named the tellers.")],
        Counter = [Fact("Three clerks voted against Anna."), Fact("One teller resigned.")],
    };

    [Fact]
    public void Each_cause_has_its_first_fact_for_and_against_under_the_same_number_on_both_sheets()
    {
        var material = new LessonMaterial([])
        {
            Causes = ["Appointments"],
            Wordings = [new("Anna named nine clerks.", "Anna gave jobs to nine people.", "They owed her their jobs.", "minutes")],
        };

        var task = new SortingTask(Plain with { Cards = [Rivals, Cause("Luck"), Posts] }, material);

        Assert.True(task.IsPossible);
        Assert.Equal(
            [
                new("1.", "Three clerks voted against Anna (Mar 2020).", "minutes"),
                new("2.", "Carl missed the meeting.", "minutes"),
                new SourcedText("3.", "Anna gave jobs to nine people (Mar 2020).", "minutes"),
            ],
            task.ForPupils.First().Lines.AsEnumerable()
        );
        Assert.Equal(
            [
                new("Appointments.", "Fact 3 supports it: They owed her their jobs. Fact 1 shows its limits."),
                new SourcedText("Rivals' mistakes.", "Fact 2 supports it."),
            ],
            task.Answers.Lines.SkipLast(1)
        );
    }

    [Fact]
    public void One_cause_with_evidence_leaves_nothing_to_sort() =>
        Assert.False(new SortingTask(Plain with { Cards = [Posts, Cause("Luck")] }, new([])).IsPossible);

    private static Card Cause(string name) =>
        new()
        {
            Name = name,
            Change = new Together([]),
            Reference = "without it",
        };

    private static CardFact Fact(string text, string when = "2020-03") => new(when, text, "minutes", "high");
}
