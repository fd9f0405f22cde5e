using static Apparat.Tests.ProposalSamples;

namespace Apparat.Tests;

/// <summary>What a redline does not show: a change without a mark, and a reference that would point elsewhere.</summary>
public sealed class HiddenChangeFacts
{
    private const string Protected = "8. Clause 3 may be changed only by all the members.";

    [Theory]
    [InlineData("<del>one year</del> <ins>three years</ins>")]
    [InlineData("{--one year--}{++three years++}")]
    [InlineData("~~one year~~ <u>three years</u>")]
    [InlineData("~~one year~~ three years")]
    public void A_change_without_a_mark_is_named_and_shown_once(string marks)
    {
        var marked = Choir.Replace("one year", marks);

        var page = PageOf(Choir, marked.Replace("Twenty-five", "Three"));

        Assert.StartsWith("Apparat found no mark in the redline for 1 change.", page, StringComparison.Ordinal);
        Assert.Contains("Changed without a mark\n  Clause 6: [-Twenty-five-]{+Three+} members", page, StringComparison.Ordinal);
        Assert.Equal(1, page.AsSpan().Count("Twenty-five-]"));
        Assert.DoesNotContain("no mark", PageOf(Choir, marked), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Each director", "Each elected director", "Clause 4: Each {+elected+} director serves for one year.")]
    [InlineData(" The Board elects the Chair.", "", "Clause 2: [-The Board elects the Chair.-]")]
    [InlineData("form a quorum.", "form a quorum. The Chair may waive it.", "Clause 6: {+The Chair may waive it.+}")]
    public void Only_the_words_without_a_mark_are_called_so(string old, string now, string shown) =>
        Assert.Contains(
            $"Changed without a mark\n  {shown}\n\n",
            PageOf(Choir, Choir.Replace("one year", "<del>one year</del><ins>life</ins>").Replace(old, now)),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_redline_of_one_section_can_hide_a_word_but_not_the_other_sections()
    {
        const string Excerpt = "4\\. Each director serves for <del>one year</del><ins>life</ins>.";

        Assert.DoesNotContain("no mark", PageOf(Choir, Excerpt), StringComparison.Ordinal);
        Assert.Contains(
            "no mark in the redline for 1 change",
            PageOf(Choir, Excerpt.Replace("Each", "Each male")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "Repeal section 2 and renumber the following sections accordingly.",
        "It would point to “Each director serves for one year.”"
    )]
    [InlineData("Section 3 is repealed.", "Apparat finds no such clause in the new text.")]
    public void A_reference_that_would_point_elsewhere_is_shown_with_both_clauses(string resolution, string now) =>
        Assert.EndsWith(
            $"“Clause 3 may be changed only by all the members.” Today “Clause 3” points to “The directors are elected by the members.” {now}",
            Assert.Single(Compare($"{Choir}\n\n{Protected}", resolution).Changes.References),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(Protected, "Section 3 is amended to read: Lots decide who sits.")]
    [InlineData(Protected, "Repeal section 5 and renumber the following sections accordingly.")]
    [InlineData(Protected, "Repeal section 2 and renumber accordingly.\n\nIn section 8, strike \"3\" and insert \"2\".")]
    [InlineData("8. Section 3 of the Societies Act binds the choir.", "Repeal section 2 and renumber accordingly.")]
    public void A_reference_that_keeps_its_clause_is_not_shown(string clause, string resolution) =>
        Assert.Empty(Compare($"{Choir}\n\n{clause}", resolution).Changes.References);

    [Theory]
    [InlineData("Article II, Section 2(b)", true)]
    [InlineData("Section 2 of Article II", true)]
    [InlineData("Article II, Sections 1 through 2", true)]
    [InlineData("Article II (see item 2)", true)]
    [InlineData("Article II", false)]
    [InlineData("Article I, Section 2", false)]
    [InlineData("Section 1", false)]
    public void Sections_are_followed_within_their_articles(string reference, bool hasShifted)
    {
        var current = $"{Garden} They may not touch {reference}.";
        var proposed = current
            .Replace("Section 3. Meetings", "Section 4. Meetings")
            .Replace("Section 2. Powers", "Section 2. Badges. The Chair wears a badge.\n\nSection 3. Powers");

        Assert.Equal(hasShifted ? 1 : 0, Compare(current, proposed).Changes.References.Length);
    }

    private static string PageOf(string current, string proposed) => ComparisonText.Of(Compare(current, proposed), width: 1000);

    private static ComparisonPage Compare(string current, string proposed)
    {
        var proposal = Proposal.Read([File(current, "rules.md")], [File(proposed, "proposal.md")]);
        var before = ByLawDocument.Of(proposal.Current, Rowers.NoChoices);
        return ComparisonPage.Of("old", "new", proposal, ByLawDocument.Of(proposal.Proposed, Rowers.NoChoices).CompareWith(before));
    }
}
