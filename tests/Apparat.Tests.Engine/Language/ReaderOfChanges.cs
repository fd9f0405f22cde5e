using System.Text;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Changes as people say them.</summary>
public sealed class ReaderOfChanges
{
    private static readonly Scenario Club = Reading.Text(Reading.Club + "\nevents:\n  2020-05-01: Anna dies [declared]\n").Scenario!;

    [Theory]
    [InlineData("Anna stands together against Bert")]
    [InlineData("Anna dies happens 1 month later")]
    [InlineData("strike 3.1; there are no alliances;")]
    public void A_change_is_read(string text)
    {
        var diagnostics = new Diagnostics();

        Assert.NotNull(new AmendmentReader(Club, StandardLexicon.Instance, diagnostics).Read(text));
        Assert.Empty(diagnostics.All);
    }

    [Fact]
    public void A_change_that_strikes_nothing_is_told()
    {
        var diagnostics = new Diagnostics();

        Assert.Null(new AmendmentReader(Club, StandardLexicon.Instance, diagnostics).Read("strike ,"));
        Assert.Contains("which clause to strike out", Assert.Single(diagnostics.All).Message);
    }

    [Fact]
    public void The_second_of_two_changes_is_placed_where_it_stands()
    {
        const string Line = "switches: ['there are no alliances; redraft 3.1: Members elct Board']";
        var read = new AccountReader(StandardLexicon.Instance).Read(
            "a",
            "a.yaml",
            Encoding.UTF8.GetBytes($"account: a\nof: club.yaml\n{Line}\n"),
            Club
        );

        Assert.Equal(Line.IndexOf("elct", StringComparison.Ordinal) + 1, Assert.Single(read.Diagnostics).Span.Column);
    }
}
