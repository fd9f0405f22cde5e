using System.Text;

namespace Apparat.Tests;

/// <summary>Proofreading finds plain slips, quotes them, and is silent where a number may belong elsewhere or may have been lost.</summary>
public sealed class ProofreadingFacts
{
    private const string Start = """
        Bylaws of the Alder Chess Club

        Article I. Members

        Section 1. The members shall elect the Board.

        Section 2. The members shall meet annually.

        Article II. Board

        Section 1. The Board shall consist of five directors.

        Section 2. The Board shall appoint a Treasurer.

        """;

    private const string Amending = "|Article III. Amendments|These bylaws may be amended by two-thirds of the members voting.";

    public static TheoryData<string, string, string> Caught =>
        new()
        {
            {
                "PRF001",
                "Section 3. Dues are set under Article IX.",
                "Article II, Section 3 refers to “Article IX”, but there is no such clause: the numbers end at Article II"
            },
            {
                "PRF001",
                "Section 3. Section 5 of Article I applies to directors.",
                "“Section 5 of Article I”, but there is no such clause: the numbers end at Article I, Section 2"
            },
            { "PRF001", "Section 3. Ballots are counted as in Section 19 of these bylaws.", "“Section 19”" },
            {
                "PRF002",
                "Section 4. The Board shall keep minutes.",
                "The numbers skip Section 3: after Section 2 comes Article II, Section 4"
            },
            { "PRF002", "Section 2. The Board shall keep minutes.", "Two clauses have the same number: Article II, Section 2" },
            { "PRF003", "Section 3. Notice is sent twenty-one (12) days ahead.", "“twenty-one (12)”" },
            { "PRF003", "Section 3. A loan needs two-thirds (3/4) of the votes.", "“two-thirds (3/4)”" },
            {
                "PRF004",
                "Section 3. The number of directors shall be not less than seven nor more than nine.",
                "5 seats in Article II, Section 1, and 7 to 9 seats in Article II, Section 3"
            },
            {
                "PRF005",
                "Section 3. Notice is sent not less than 60 nor more than 10 days ahead.",
                "“not less than 60 nor more than 10 days”"
            },
            {
                "PRF005",
                "Section 3. A special meeting shall be held within two weeks of a request.|Section 4. A special meeting needs at least 21 days' notice.",
                "within two weeks of the request (Article II, Section 3), but it needs notice of at least 21 days"
            },
            { "PRF006", "Section 3. The Board shall keep minutes.", "No clause says how these rules can be amended" },
            {
                "PRF007",
                Amending + " An amendment must first be approved by the Board.",
                "The Board can block every amendment: under Article III"
            },
            {
                "PRF007",
                Amending + " Amendments shall not take effect until approved by the Regional Council.",
                "The Regional Council can block"
            },
            {
                "PRF008",
                "Section 3. A member may be expelled only at a general meeting.|Section 4. The Board may expel a member.",
                "Two clauses disagree on who can expel a member"
            },
        };

    public static TheoryData<string, string> Clean =>
        new()
        {
            { "PRF001", "Section 3. Section 2 of Article I applies to directors." },
            { "PRF001", "Section 3. The Club is exempt under Section 501(c)(3) of the Internal Revenue Code." },
            { "PRF001", "Section 3. The Board shall obey Civil Code Section 9." },
            { "PRF001", "Section 3. Dues are set under Article VII of the Declaration." },
            { "PRF001", "Section 3. The Board may (a) hire staff or (b) rent rooms.|Section 4. Article II, Section 3(b) needs a vote." },
            { "PRF002", "Section 2A. The Board shall keep minutes.|Section 3. The Board shall keep accounts." },
            {
                "PRF002",
                "Section 3. 1. The Board shall keep minutes.|Section 3. 2. The Board shall keep accounts.|Section 4. The Board shall meet."
            },
            {
                "PRF002",
                "Section 3. In these bylaws a report includes:|(a) the results; and|(b) the plans.|“Kit” means (a) the boards;|(b) the clocks; and|(c) the tables."
            },
            { "PRF002", "Article III. Dues|Dues are set by the Board.|Article III (ii): ARREARS|Arrears end a membership." },
            { "PRF002", "Section 3. [Repealed]|Section 4. The Board shall keep minutes." },
            {
                "PRF003",
                "Section 3. Notice is sent one hundred twenty (120) days ahead, and a loan needs two-thirds (66 2/3%) of the votes."
            },
            {
                "PRF003",
                "Section 3. A director serves two and one-half (2 1/2) years, and may chair (1) this meeting or the next one (2) but not both."
            },
            { "PRF004", "Section 3. The Board shall consist of at least three directors." },
            { "PRF004", "Section 3. The Board shall consist of four officers and one other director." },
            { "PRF005", "Section 3. Notice is sent not less than 10 days nor more than two months ahead." },
            {
                "PRF005",
                "Section 3. A special meeting shall be called within 14 days of a request.|Section 4. A special meeting needs at least 21 days' notice."
            },
            { "PRF006", "Section 3. Changes to this document need a vote of the members." },
            { "PRF007", Amending + " An amendment must first be approved by the Board, unless ten members petition for it." },
            { "PRF007", Amending + " The Board may recommend an amendment." },
            { "PRF008", "Section 3. A member may be expelled at a general meeting.|Section 4. The Board may expel a member." },
        };

    [Theory]
    [MemberData(nameof(Caught))]
    public void A_slip_is_found_and_quoted(string rule, string rest, string message)
    {
        var text = WithStart(rest);
        var finding = Assert.Single(Linted(text).Result.Findings, f => f.Rule.Id == rule);

        Assert.Contains(message, finding.Message, StringComparison.Ordinal);
        Assert.NotEmpty(finding.Evidence);
        Assert.All(finding.Evidence, quote =>
            Assert.Contains(quote.Text, text.Split('\n')[quote.Place.Line - 1], StringComparison.Ordinal)
        );
    }

    [Theory]
    [MemberData(nameof(Clean))]
    public void A_near_miss_is_not_a_slip(string rule, string rest) =>
        Assert.DoesNotContain(Linted(WithStart(rest)).Result.Findings, f => f.Rule.Id == rule);

    [Fact]
    public void The_slips_of_one_rule_make_one_weak_point_and_count_one_by_one()
    {
        var linted = Linted(WithStart("Section 3. Dues are ten (12) pounds.|Section 4. Fines are two (3) pounds."));
        var point = Assert.Single(Review.AddTo(linted, TestContext.Current.CancellationToken).Review!.WeakPoints, p =>
            p.Key == "PRF003:Document"
        );

        Assert.Equal("Words and figures disagree (2 places)", point.Statement);
        Assert.Equal(["Article II, Section 3", "Article II, Section 4"], point.Clauses.Select(c => c.Citation));
        Assert.Equal(2, linted.Open.Where(f => f.Rule.Id == "PRF003").DistinctBy(f => f.Fingerprint).Count());
    }

    [Fact]
    public void An_article_may_have_its_number_after_its_heading()
    {
        const string text = "Officers: Article I\n\nSec. 1. The members elect a Chair.\n\nDues: Article II\n\nDues are ten (12) pounds.\n";

        var finding = Assert.Single(Linted(text).Result.Findings, f => f.Rule.Id == "PRF003");

        Assert.Equal("Article II", finding.Evidence[0].Name);
    }

    [Fact]
    public void Every_format_shows_a_slip()
    {
        var linted = Review.AddTo(Linted(WithStart("Section 3. Dues are ten (12) pounds.")), TestContext.Current.CancellationToken);
        string[] outputs =
        [
            TextFindings.Render(linted),
            GithubFindings.Render([linted]),
            MarkdownFindings.Render([linted]),
            SarifFindings.Render([linted], ProgramVersion.Program),
            ReviewPage.Render(linted.Review!),
        ];

        Assert.All(outputs, output => Assert.Contains("ten (12)", output, StringComparison.Ordinal));
    }

    internal static LintedCharter Linted(string text)
    {
        var document = Import.Read(Encoding.UTF8.GetBytes(text), "bylaws.txt");
        return Lint.Run(new LintRequest("bylaws.txt", Import.Draft(document, new(new DateOnly(2027, 1, 4)) { Law = ImportChoices.NoLaw })));
    }

    private static string WithStart(string rest) =>
        $"{Start}\n{rest.Replace("|", "\n\n", StringComparison.Ordinal)}\n".ReplaceLineEndings("\n");
}
