using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Binding law beats a clause, and a clause beats a default even if it was not understood.</summary>
public sealed class LawInReviewFacts
{
    private const string English = "The Club is a company limited by guarantee, registered in England.";
    private const string Californian = "The Club is a California nonprofit public benefit corporation.";
    private const string OfDelaware = "The Club is a Delaware nonstock corporation.";
    private const string German = "The Club is a registered association under German law.";

    [Theory]
    [InlineData(English, "A director may be removed by a two-thirds vote of the members.", "168")]
    [InlineData(English, "The members may remove a director or the Chair by a two-thirds vote.", "168")]
    [InlineData(English, "The members may remove a director only for cause.", "168")]
    [InlineData(English, "These articles may be amended by a majority vote of the Board.", "21")]
    [InlineData(English, "These articles may be amended by a two-thirds vote of the members.", "21")]
    [InlineData(English, "Members may not vote by proxy.", "324")]
    [InlineData(English, "Special meetings of the members may be called by the Board or by half of the members.", "303")]
    [InlineData(Californian, "Directors may vote by proxy.", "5211(c)")]
    public void A_conflict_is_a_finding_at_its_clause_and_the_motion_ends_it(string form, string clause, string section)
    {
        var draft = Draft(Read(Text(form, clause)));
        var sentence = draft.Source.Sentences.Single(s => s.Id == "6");

        var charter = Linted(Import.Draft(draft.Source, draft.Choices.With(sentence.Key, sentence.Reading.Readings)));

        Assert.Contains("LAW001", RulesOf(Linted(draft)));
        var point = Assert.Single(charter.Review!.WeakPoints, p => p.Clauses.Any(c => c.Id == "6"));
        Assert.Equal(("LAW001", 8), (point.Findings[0].Rule.Id, point.Findings[0].Place.Line));
        Assert.EndsWith($"section {section})", point.Statement, StringComparison.Ordinal);
        Assert.Matches(@"source: .* text of \d+ \w+ 20\d\d", point.Clauses[1].Shown);
        Assert.DoesNotContain(Lint.Run(ScenarioFile.Amended(charter.Scenario!, point.Motion!.Changes, [])).Findings, f =>
            f.Rule.Id == "LAW001"
        );
    }

    [Theory]
    [InlineData(English, "A director may be removed by a majority vote of the members.")]
    [InlineData(English, "The Board may remove a director by a two-thirds vote.")]
    [InlineData(English, "These articles may be amended by a unanimous vote of the members.")]
    [InlineData(English, "These by-laws are made under the Articles. The Board may amend these by-laws.")]
    [InlineData(English, "Directors may not vote by proxy.")]
    [InlineData(Californian, "Members may not vote by proxy.")]
    public void What_the_law_permits_is_no_conflict(string form, string clause) =>
        Assert.DoesNotContain("LAW001", RulesOf(Under(form, clause)));

    [Theory]
    [InlineData(English, 30, "a majority of the votes (Companies Act 2006, section 168")]
    [InlineData(Californian, 30, "section 5222(a)(1)). That is 16 of all 30 members.")]
    [InlineData(Californian, 49, "25 of all 49")]
    [InlineData(Californian, 50, "a majority of the votes (California Corporations Code, section 5222(a))")]
    public void The_summary_gives_the_majority_that_the_law_sets(string form, int members, string majority) =>
        Assert.Contains(
            majority,
            Under(form, "A director may be removed by a two-thirds vote of the members.", members).Review!.Summary,
            StringComparison.Ordinal
        );

    [Fact]
    public void Directors_do_not_get_the_rights_of_members_where_there_are_none()
    {
        var charter = Linted(
            Draft(Read($"1. {Californian}\n2. The Board shall consist of nine directors.\n3. The Board shall elect the directors."))
        );

        Assert.DoesNotContain("BAL004", RulesOf(charter));
        Assert.DoesNotContain(charter.Scenario!.Charter.Clauses, c =>
            c.Id.Text is "default.5510(e)" or "default.5512(a)" or "default.5613(a)"
        );
        var purge = Assert.Single(charter.Review!.WeakPoints, p => p.Key == "CAP016:Board");
        Assert.EndsWith("section 5222(a)(3)", purge.Clauses[0].Citation, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(OfDelaware, "Proxies are frowned upon.", "215(b)")]
    [InlineData(OfDelaware, "Quorum. A full boat is enough.", "215(c)(1)")]
    [InlineData(German, "Dissolution is unthinkable.", "41")]
    [InlineData(German, "Removal is a matter of custom.", "27(2)")]
    [InlineData(German, "A petition for a meeting goes by custom.", "37")]
    public void A_default_does_not_fill_a_topic_with_unread_words(string form, string clause, string section)
    {
        var charter = Under(form, clause);

        Assert.Equal((true, false), (IsUsed(Under(form, "Boats are washed after use.")), IsUsed(charter)));
        Assert.Contains(charter.Review!.Basis, b => b.EndsWith($"(clause 6): section {section}.", StringComparison.Ordinal));

        bool IsUsed(LintedCharter linted) => Lint.Context(linted.Scenario!).Rules.Any(r => r.Name == $"default.{section}");
    }

    [Fact]
    public void Without_a_sentence_that_names_a_known_law_the_review_asks() =>
        Assert.EndsWith(
            "Which law applies to you?",
            Under("The Club is an Ohio corporation.", MayExpel).Review!.Basis[^1],
            StringComparison.Ordinal
        );

    private static LintedCharter Under(string form, string clause, int members = 200) => Linted(Draft(Read(Text(form, clause)), members));
}
