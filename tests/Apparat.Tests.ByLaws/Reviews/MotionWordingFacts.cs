using System.IO.Compression;
using System.Xml.Linq;
using static Apparat.Tests.ChessClub;

namespace Apparat.Tests;

/// <summary>A motion changes the document's own words, leaves nothing that contradicts it, and can be handed in as a Word file.</summary>
public sealed class MotionWordingFacts
{
    private const string Start = """
        Bylaws of the Alder Chess Club

        Article I. Members

        Section 1. The members shall meet annually. Twenty percent of the members constitute a quorum.

        Section 2. Directors shall be elected by the members for three-year terms.

        Article II. Board

        Section 1. The Board shall consist of five directors. A majority of the Board constitutes a quorum.

        """;

    private const string Purge =
        "Section 2. The Board may remove a director, with or without cause, by a majority of the directors in office.";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(
        "CAP016:Board",
        Purge,
        "board_removes=majority",
        "The Board may remove a director, for a stated reason, by two thirds of the directors in office."
    )]
    [InlineData(
        "CAP012:Members",
        "Section 2. These bylaws may be amended by a majority vote of the members present, after 45 days' notice.",
        "members_amend=majority",
        "These bylaws may be amended by a two-thirds vote of the members present, after 45 days' notice."
    )]
    [InlineData(
        "CAP012:Members",
        "Section 2. These bylaws may be amended by a majority of the members who attend in person or by proxy.",
        "members_amend=majority",
        "These bylaws may be amended by two thirds of the members who attend in person or by proxy."
    )]
    [InlineData(
        "MTG010:Members",
        "Section 2. A special meeting shall be called on the petition of sixty percent (60%) of the members.",
        "members_call_meeting=60%",
        "A special meeting shall be called on the petition of 10% of the members."
    )]
    [InlineData(
        "CAP006:Board",
        "Section 2. The Board shall fill a vacancy on the Board for the unexpired term.",
        "vacancy_filled_by=board",
        "The Board shall fill a vacancy on the Board until the next meeting of the members, which shall elect a successor for the rest of the term."
    )]
    [InlineData(
        "CAP007:Board",
        "Section 2. The Board may amend these bylaws without a vote of the members.",
        "board_amends=yes",
        "The Board may amend these bylaws. An amendment adopted by the Board takes effect only after approval by the members"
    )]
    [InlineData(
        "CAP003:Board",
        "Section 2. The Board may expel a member. Its decision is final.",
        "expelled_by=board",
        "The Board may expel a member. A member may appeal in writing"
    )]
    public void A_motion_strikes_out_the_old_words_and_keeps_the_rest(string key, string clause, string answer, string after)
    {
        var motion = Point(ReviewOf(clause, answer), key).Motion!;

        var changed = Assert.Single(motion.Clauses);
        Assert.StartsWith(
            "That the bylaws be amended in Article II, Section 2 by striking out",
            motion.Wording,
            StringComparison.OrdinalIgnoreCase
        );
        Assert.Equal(clause["Section 2. ".Length..], changed.Before);
        Assert.StartsWith(after, changed.After, StringComparison.Ordinal);
        Assert.All(changed.Words.Where(w => w.Fate != WordChangeKind.Kept), w =>
            Assert.Contains(w.Text.Trim(), motion.Wording, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(
        "CAP003:Board",
        "Section 2. The Board may expel a member.|Section 3. An expulsion by the Board takes effect immediately, and the member has no appeal.",
        "expelled_by=board"
    )]
    [InlineData(
        "CAP007:Board",
        "Section 2. The Board may amend these bylaws, and its amendments take effect immediately.",
        "board_amends=yes"
    )]
    public void No_motion_is_offered_that_would_leave_a_contradiction(string key, string clause, string answer)
    {
        var point = Point(ReviewOf(clause, answer), key);

        Assert.Null(point.Motion);
        Assert.Contains("contradict Article II, Section", point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Fact]
    public void A_majority_that_also_serves_other_business_is_not_raised()
    {
        const string clause = "Section 2. These bylaws may be amended, and dues may be set, by a majority vote of the members present.";

        var point = Point(ReviewOf(clause, "members_amend=majority"), "CAP012:Members");

        Assert.Null(point.Motion);
        Assert.Contains("other business", point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Fact]
    public void A_majority_that_does_not_name_amendments_stays_for_other_votes()
    {
        var review = ReviewOf("Section 2. The members act by a majority of those present.", "members_amend=majority");

        Assert.StartsWith(
            "The members act by a majority of those present. An amendment of these",
            Assert.Single(Point(review, "CAP012:Members").Motion!.Clauses).After,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_term_of_a_new_officer_does_not_stop_a_motion_on_new_directors()
    {
        var review = ReviewOf(
            "Section 2. The Board shall fill a vacancy on the Board for the unexpired term.|Article III. Clerk|An officer who fills a vacancy as clerk serves until June.",
            "vacancy_filled_by=board"
        );

        Assert.Contains("until the next meeting", Point(review, "CAP006:Board").Motion!.Wording, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("CAP012:Members", "|Article III. Voting|All motions are decided by a simple majority.")]
    [InlineData("TEN001:Board", "|Article III. Voting|All motions are decided by a simple majority.")]
    [InlineData("TEN001:Board", "|Section 3. Questions before the Board are decided by a majority.")]
    public void A_higher_majority_overrides_the_general_rule_and_cites_no_clause(string key, string general)
    {
        var review = ReviewOf(
            $"Section 2. These bylaws may be amended by a majority vote of the members present.{general}",
            "members_amend=majority"
        );

        Assert.Contains("applies despite any other clause that allows", Point(review, key).Motion!.Wording, StringComparison.Ordinal);
    }

    [Fact]
    public void An_appeal_keeps_the_vote_and_does_not_hold_up_an_expulsion_at_once()
    {
        var review = ReviewOf("Section 2. The Board may expel a member. Violence is met with immediate revocation.", "expelled_by=board");

        var wording = Point(review, "CAP003:Board").Motion!.Wording;
        Assert.Contains("the member keeps any right to vote", wording, StringComparison.Ordinal);
        Assert.Contains("In all else the decision takes effect at once.", wording, StringComparison.Ordinal);
    }

    [Fact]
    public void A_motion_has_the_name_of_the_document_and_the_words_behind_each_figure()
    {
        var review = ReviewOf(
            "Section 2. Bylaws may be amended by a majority vote of the members present.|Section 3. These Articles of Incorporation are public.",
            "members_amend=majority"
        );

        var motion = Point(review, "CAP012:Members").Motion!;
        Assert.StartsWith("That the bylaws be amended", motion.Wording, StringComparison.Ordinal);
        Assert.Contains("Twenty percent of the members constitute a quorum.", motion.Steps.SelectMany(step => step.Quotes));
    }

    [Fact]
    public void A_new_clause_goes_at_the_end_of_its_list()
    {
        var motion = Point(ReviewOf(Purge, "board_removes=majority"), "TEN001:Board").Motion!;

        Assert.Contains(
            "by adding a new section after Article II, Section 2, numbered in sequence",
            motion.Wording,
            StringComparison.Ordinal
        );
        Assert.Equal("", Assert.Single(motion.Clauses).Before);
    }

    [Fact]
    public void The_Word_file_is_a_whole_package_that_holds_every_motion()
    {
        var review = ReviewOf(Purge, "board_removes=majority") with { Title = "Pawns & <Kings>\u0001" };

        var bytes = NoticeOfMotions.Write(review);

        using var zip = new ZipArchive(new MemoryStream(bytes));
        var parts = zip.Entries.ToDictionary(entry => entry.FullName, entry => XDocument.Load(entry.Open()));
        Assert.All(Values(parts["[Content_Types].xml"], "Override", "PartName"), name => Assert.Contains(name[1..], parts));
        Assert.Contains(Values(parts["_rels/.rels"], "Relationship", "Target").Single(), parts);
        Assert.Subset(Values(parts["word/styles.xml"], "style", "styleId"), Values(parts["word/document.xml"], "pStyle", "val"));
        var text = string.Join(' ', DocumentReader.ReadProse(new("motions.docx", bytes), null, null, Cancel).Paragraphs);
        Assert.Contains("Pawns & <Kings>", text, StringComparison.Ordinal);
        Assert.All(review.WeakPoints.Select(p => p.Motion).OfType<DraftMotion>(), m =>
            Assert.Contains(m.Redline.IsEmpty ? m.Wording : m.Preamble, text, StringComparison.Ordinal)
        );
        Assert.Equal(1, text.AsSpan().Count("for a stated reason"));
        Assert.Equal(
            ["with or without cause", "a majority"],
            parts["word/document.xml"].Descendants().Where(e => e.Name.LocalName == "strike").Select(e => e.Parent!.Parent!.Value)
        );
    }

    private static HashSet<string> Values(XDocument part, string element, string attribute) =>
        [
            .. part.Descendants()
                .Where(e => e.Name.LocalName == element)
                .Select(e => e.Attributes().Single(a => a.Name.LocalName == attribute).Value),
        ];

    // The page is confirmed: the one answer that the clause gives, and the plain ones of the start.
    private static ByLawReview ReviewOf(string clause, string answer)
    {
        var text = $"{Start}\n{clause.Replace("|", "\n\n", StringComparison.Ordinal)}\n";
        const string election = "Directors shall be elected by the members";
        var confirmed = SavedAnswers
            .None.Confirmed.Add("board_chosen_by", new("members", [election]))
            .Add("board_term", new("36", [election]))
            .Add("board_size", new("5", ["shall consist of five directors"]))
            .Add("members_remove", new("silent", []))
            .Add("appeal_to", new("silent", []))
            .Add("amendment_consent", new("silent", []))
            .Add(answer.Split('=')[0], new(answer.Split('=')[1], [clause.Split('.')[1]]));
        var document = Import.Read(System.Text.Encoding.UTF8.GetBytes(text), "bylaws.txt", cancel: Cancel);
        var draft = Import.Draft(
            document,
            new(new DateOnly(2027, 1, 4))
            {
                Law = "none",
                Answers = new() { Confirmed = confirmed },
            },
            Cancel
        );
        return Review.AddTo(Lint.Run(new LintRequest("bylaws.txt", draft), Cancel), Cancel).Review!;
    }
}
