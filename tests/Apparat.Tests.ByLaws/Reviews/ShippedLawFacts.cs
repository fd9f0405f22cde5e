namespace Apparat.Tests;

/// <summary>The laws that come with Apparat: found by short name, sourced, and proposed only where a document points to them.</summary>
public sealed class ShippedLawFacts
{
    public static TheoryData<string> Ids => [.. Laws.All.Select(l => l.Id)];

    [Theory]
    [MemberData(nameof(Ids))]
    public void Every_section_applies_to_rules_that_say_nothing_and_has_a_source_and_a_date(string id)
    {
        var scenario = Under(id, "Council admits Rowers").Scenario!;

        Assert.Equal(scenario.Law!.Sections.Select(s => s.Clause), Defaults(scenario).Select(c => c.Id));
        Assert.NotEmpty(scenario.Law.TextOf);
        Assert.NotEmpty(scenario.Law.LeftOut);
        Assert.All(Defaults(scenario), c =>
            Assert.Contains(scenario.Sources, s => s.Key == c.Source.Keys[0] && s.Fields.ContainsKey("edition"))
        );
        Assert.DoesNotContain(scenario.Charter.Influences, i => scenario.Charter[i.Influence.To].Name is "Director" or "Board");
        Assert.Contains($"`{id}`", File.ReadAllText(Path.Combine(Golden.Root, "docs", "reference", "laws.md")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("germany-ev", "Council calls special meetings of Rowers", "default.37", true)]
    [InlineData("germany-ev", "one quarter of Rowers call a meeting of Assembly", "default.37", false)]
    [InlineData("england-guarantee", "one quarter of Rowers call a meeting of Assembly", "default.303", true)]
    [InlineData("england-guarantee", "Assembly needs 12 Rowers", "default.318", false)]
    [InlineData("california-nonprofit", "Rowers do not vote by proxy", "default.5613(a)", false)]
    public void A_default_gives_way_to_a_clause_on_its_own_matter_unless_it_is_binding(
        string law,
        string own,
        string section,
        bool applies
    ) => Assert.Equal(applies, Defaults(Under(law, own).Scenario!).Any(c => c.Id.Text == section));

    [Theory]
    [InlineData("own.yaml", 2, false)]
    [InlineData("australia-nsw", 3, false)]
    [InlineData("roberts-rules", 3, true)]
    public void A_special_resolution_means_what_the_law_says(string law, int numerator, bool isAssumed)
    {
        var read = Under(law, "Rowers dismiss Council by special resolution");

        Assert.Equal(numerator, read.Scenario!.Charter.Clauses[0].Rules[0].By(default).Majority.Numerator);
        Assert.Equal(isAssumed, read.Diagnostics.Any(d => d.Code == "APP331"));
    }

    [Theory]
    [InlineData("Weir Rowers is a company limited by guarantee, registered in England.", "england-guarantee")]
    [InlineData("Our name is Ruderclub Wehr e.V.", "germany-ev")]
    [InlineData("We are an incorporated association based in Dubbo, NSW.", "australia-nsw")]
    [InlineData("Weir is a California nonprofit public benefit corporation and follows Robert's Rules.", "california-nonprofit")]
    [InlineData("Weir is a Delaware nonstock corporation with a boathouse in California.", "delaware-nonprofit")]
    [InlineData("In debate we follow Robert’s Rules.", "roberts-rules")]
    [InlineData("The incorporated association must answer every letter.", null)]
    [InlineData("This nonprofit club rows on the Delaware.", null)]
    [InlineData("The Companies Act 2006|Private Company Limited by Guarantee", "england-guarantee")]
    [InlineData("By-laws of Weir|A California Public Benefit Corporation", "california-nonprofit")]
    [InlineData("Weir is a not-for-profit corporation organized under the laws of the State of Delaware.", "delaware-nonprofit")]
    [InlineData("The Act means the Associations Incorporation Act 2009.", "australia-nsw")]
    [InlineData("The Club is an Ohio nonprofit corporation founded by E. V. Marsh.|Meetings follow Robert's Rules.", null)]
    [InlineData("The name of the club is the E. V. Marsh Rowing Club.", null)]
    [InlineData("The Club is a co-operative society registered in England.|The liability of each member is limited.", null)]
    [InlineData("The Club is a chapter of Oars, a California nonprofit public benefit corporation.", null)]
    [InlineData("Our sponsor is a Delaware nonstock corporation.", null)]
    [InlineData("What is left goes to Ruderclub Wehr e.V.", null)]
    [InlineData("The Club races against Ruderclub Wehr e.V.", null)]
    [InlineData("The Club is not a Delaware nonstock corporation.", null)]
    [InlineData("The Club is an Oregon nonprofit public benefit corporation.|Its office is in California.", null)]
    [InlineData("The Club is a Pennsylvania nonprofit corporation in Delaware County.", null)]
    [InlineData("The Club is a company limited by guarantee in New South Wales.", null)]
    [InlineData("Weir is a Delaware nonstock corporation.|Oars is a California nonprofit public benefit corporation.", null)]
    [InlineData("We need not follow Robert's Rules.", null)]
    public void A_law_is_proposed_only_where_the_document_points_to_it(string sentence, string? law) =>
        Assert.Equal(law, Laws.Propose(sentence.Split('|'))?.Law.Id);

    private static IEnumerable<Clause> Defaults(Scenario scenario) => scenario.Charter.Clauses.Where(c => c.DefaultOf is not null);

    private static ReadResult Under(string law, string clause)
    {
        var read = Reading.With(
            $$$"""
            scenario: Weir Rowers
            from: 2026-01-01
            until: 2026-12-31
            under: {law: {{{law}}}, as: {Members: Rowers, Board: Council}}
            bodies:
              Rowers:   {count: 200, turnout: 0.2}
              Assembly: {of: [Rowers], meets: yearly}
              Council:  {seats: 5, term: 3 years}
              Director: {seats: 1}
              Board:    {seats: 3}
            clauses:
              1: {{{clause}}}
            """,
            ("own.yaml", "law: Societies Act\nspecial resolution: two thirds\nbodies: {Members: {}, Board: {}}")
        );
        Assert.DoesNotContain(read.Diagnostics, d => d.Severity == Severity.Error);
        return read;
    }
}
