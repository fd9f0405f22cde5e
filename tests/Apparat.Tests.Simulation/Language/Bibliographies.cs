namespace Apparat.Tests;

/// <summary>BibTeX as reference managers write it comes out right for readers, and whole in BibTeX again.</summary>
public sealed class Bibliographies
{
    [Theory]
    [InlineData("""M{\"u}ller, J{\"{o}}rg""", "M\u00FCller, J\u00F6rg")]
    [InlineData("""C{\'e}sar, \'{I}\~nigo""", "C\u00E9sar, \u00CD\u00F1igo")]
    [InlineData("""{\v S}af{\'a}{\v r}{\'\i}k, \c{C}a{\u g}r{\i}""", "\u0160af\u00E1\u0159\u00EDk, \u00C7a\u011Fr\u0131")]
    [InlineData("""Wa{\l}{\k e}sa, {\O}yvind and Stra{\ss}e, {\AA}se""", "Wa\u0142\u0119sa, \u00D8yvind and Stra\u00DFe, \u00C5se")]
    [InlineData("""Garc\'\i a, Mar{\'\i}a""", "Garc\u00EDa, Mar\u00EDa")]
    [InlineData("""{\cyrchar\CYRZH}\cyru\cyrk, {\CYRYA}\cyrn""", "\u0416\u0443\u043A, \u042F\u043D")]
    [InlineData("""{The $\alpha$ and $\Omega$ Society}""", "The \u03B1 and \u03A9 Society")]
    [InlineData("Smith, John and others", "Smith, John et al.")]
    [InlineData("{Bell and Sons}", "Bell and Sons")]
    public void Names_are_read_with_their_accents(string tex, string plain) =>
        Assert.Equal(plain, One($"@book{{k, author = {{{tex}}}}}").Fields["author"]);

    [Theory]
    [InlineData("Ludwig van Beethoven", "van Beethoven")]
    [InlineData("van der Berg, Jan", "van der Berg")]
    [InlineData("Kurt G{\\\"o}del", "G\u00F6del")]
    [InlineData("{World Bank}", "World Bank")]
    [InlineData("King, Jr, Martin Luther", "King")]
    public void Surnames_keep_their_particles(string tex, string surname) =>
        Assert.Equal([surname], One($"@book{{k, author = {{{tex}}}}}").Surnames);

    [Fact]
    public void Abbreviations_joins_quotes_and_protected_capitals_are_read_and_written_again()
    {
        var source = One(
            """
            % Encoding: UTF-8
            @string{jme = "Journal of " # {Modern History}}
            @Article(rules2019,
              title   = "Rules \& powers: 50\% of the {NATO} ``case'' -- {\textit{so far}}",
              journal = jme # ", new series",
              month   = jan,
              year    = 2019,
              url     = {https://example.org/a{\_}b--c~d},
            )
            @comment{jabref-meta: databaseType:bibtex;}
            """
        );

        Assert.Equal("Rules & powers: 50% of the NATO \u201Ccase\u201D \u2013 so far", source.Fields["title"]);
        Assert.Equal("Journal of Modern History, new series", source.Fields["journal"]);
        Assert.Equal(("January", "2019"), (source.Fields["month"], source.Fields["year"]));
        Assert.Equal("https://example.org/a_b--c~d", source.Fields["url"]);

        var again = BibTex.Write([source]);
        Assert.Contains("month = jan,", again);
        Assert.Contains("{NATO}", again);
        Assert.Equal(source.Fields.OrderBy(f => f.Key), One(again).Fields.OrderBy(f => f.Key));
    }

    [Fact]
    public void A_name_that_no_string_explains_is_told()
    {
        var diagnostics = new Diagnostics();
        Assert.Equal("jme", BibTexReader.Read("a.bib", "@book{k, journal = jme}", diagnostics).Single().Fields["journal"]);

        Assert.Equal(("APP507", Severity.Warning), (diagnostics.All[0].Code, diagnostics.All[0].Severity));
    }

    private static Source One(string text)
    {
        var diagnostics = new Diagnostics();
        var source = BibTexReader.Read("sources.bib", text, diagnostics).Single();
        Assert.Empty(diagnostics.All);
        return source;
    }
}
