namespace Apparat.Tests;

/// <summary>Everybody has numbers of their own, in whatever letters their names are written.</summary>
public sealed class NamesOfOtherLetters
{
    [Theory]
    [InlineData("M\u00FCller", "M\u00F6ller")]
    [InlineData("\u0410\u043D\u043D\u0430", "\u0411\u043E\u0440\u0438\u0441")]
    [InlineData("\u738B\u82B3", "\u674E\u5A1C")]
    [InlineData("\u0905\u0930\u0941\u0923", "\u0905\u0930\u0923")]
    public async Task Contenders_have_columns_of_their_own(string one, string other)
    {
        var read = Reading.Text(
            Reading.Club.Replace("Anna", one, StringComparison.Ordinal).Replace("Bert", other, StringComparison.Ordinal)
                + "\noutcomes:\n  chairs(X): X sits in Chair [declared]\n"
        );
        read.ShouldRead();
        var scenario = read.Scenario!;

        var table = await new LocalRunner(1).Run(EnsemblePlan.Of(scenario, null, 1, 20), null, TestContext.Current.CancellationToken);

        foreach (var person in scenario.Cast.Contenders.Select(c => scenario[c]))
        {
            var column = Assert.Single(table.Columns, c => c.Name == ColumnName.Of(scenario.Outcomes[0], person));
            Assert.Contains($"chairs({person.Name})", column.Meaning);
        }
    }

    [Fact]
    public void Names_that_no_column_could_tell_apart_are_refused() =>
        Reading
            .Text(
                Reading.Club.Replace("Anna", "Carl-Otto", StringComparison.Ordinal).Replace("Bert", "Carl Otto", StringComparison.Ordinal)
            )
            .ShouldSay("APP618");
}
