using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>Text that is no rule is not read as one, and rules that only look like such text are.</summary>
public sealed class OnlyRulesFacts
{
    [Theory]
    [InlineData("{\n  \"title\": \"BAD\"\n}\n\nGOOD")]
    [InlineData("+++\r\ntitle = \"BAD\"\r\n+++\r\nGOOD")]
    public void The_settings_above_a_Markdown_page_are_left_out(string body) =>
        Assert.Equal("The members shall elect the Board.", Assert.Single(Read("md", body).Clauses).Text);

    [Theory]
    [InlineData("html", "<p>GOOD<sup><a href='#cmnt1'>[a]</a></sup><div><p><a href='#cmnt_ref1' id='cmnt1'>[a]</a>BAD<p>BAD</div>")]
    [InlineData("html", "<p>GOOD<a href='#_ftn1'><span>[1]</span></a><p class=MsoFootnoteText>BAD")]
    [InlineData("html", "<p>GOOD<a href='#x'><sup>1</sup></a><ol><li id=x>BAD</ol>")]
    [InlineData("html", "<p>GOOD<div id=sdfootnote1><p>BAD</div><ol class=comment-list><li>BAD</ol>")]
    [InlineData("html", "<p>The members<span class=sidenote>BAD</span> shall elect the Board.")]
    [InlineData("html", "<p>GOOD<sup>1</sup><p><sup>1</sup> BAD")]
    [InlineData("md", "GOOD[^1]\n\n> [!NOTE]\n> BAD\n\n[^1]: BAD")]
    [InlineData("txt", "GOOD[a]\n\n[a]BAD")]
    [InlineData("txt", "GOOD [Comment: BAD]\n\nRationale: BAD")]
    [InlineData(
        "odt",
        "<p>GOOD<annotation><p>BAD</p></annotation><note><note-citation>1</note-citation><note-body><p>BAD</p></note-body></note></p>"
    )]
    [InlineData("rtf", @"{\header BAD}The members{\super\chftn}{\footnote BAD\par} shall elect the Board.{\*\annotation BAD}")]
    [InlineData("tex", "GOOD\\marginpar{BAD} % BAD\n\\begin{comment}BAD\\end{comment}")]
    [InlineData("rst", ".. note:: BAD\n\n   BAD\n\nGOOD")]
    [InlineData("txt", "GOOD*\n\n* BAD")]
    public void Comments_and_footnotes_are_kept_as_notes(string format, string body)
    {
        var document = Read(format, body);

        Assert.Equal([Good], document.Rules());
        Assert.Contains(document.Clauses, c => c.Aside is "a note" && c.Text.Contains(Bad, StringComparison.Ordinal));
    }

    [Fact]
    public void A_column_of_comments_holds_no_rules() =>
        Assert.Equal([Good], Read("md", "| Rule | Comment |\n| --- | --- |\n| GOOD | BAD |").Rules());

    [Theory]
    [InlineData("html", "<style>/* old: {gone} */ .old{text-decoration:line-through}</style><p>GOOD <span class=old>BAD</span>")]
    [InlineData("html", "<style>@charset 'utf-8';p .old{text-decoration:line-through}</style><p>GOOD <span class=old>BAD</span>")]
    [InlineData("html", "<style>@media screen, print {a:hover,.old{text-decoration:line-through}}</style><p>GOOD<p class=old>BAD")]
    [InlineData("html", "<pre>GOOD <s>BAD</s></pre>")]
    [InlineData("md", "<span style='text-decoration:line-through'><span>BAD</span> BAD</span> GOOD")]
    [InlineData("md", "<del>\n\nBAD\n\n</del>\n\nGOOD")]
    [InlineData("md", "<s>BAD\n\nGOOD")]
    [InlineData("txt", "GOOD ~~BAD~~")]
    [InlineData("docx", "<p><r><t>GOOD</t></r><r><rPr><strike/></rPr><t>BAD</t></r></p>")]
    [InlineData("odt", "<p>GOOD <span style-name='struck'>BAD</span></p>")]
    [InlineData("odt", "<tracked-changes><changed-region><deletion><p>BAD</p></deletion></changed-region></tracked-changes><p>GOOD</p>")]
    [InlineData("rtf", @"\strike BAD\strike0 GOOD{\deleted BAD}")]
    [InlineData("tex", @"\sout{BAD} \replaced[id=a]{GOOD}{BAD}")]
    [InlineData("rst", ".. class:: strike\n\nBAD\n\nGOOD :del:`BAD`")]
    [InlineData("txt", "The members shall n\u0336o\u0336t\u0336 elect the Board.")]
    public void Struck_text_is_left_out_with_a_notice(string format, string body) => IsStruck(Read(format, body));

    [Fact]
    public void The_last_of_many_styles_still_strikes()
    {
        var others = string.Concat(Enumerable.Range(0, 3000).Select(i => $".c{i}{{text-decoration:none}}"));

        IsStruck(Read("html", $"<style>{others}.old{{text-decoration:line-through}}</style><p>GOOD<p class=old>BAD"));
    }

    [Fact]
    public void An_annotation_strikes_text_in_a_pdf() =>
        IsStruck(DocumentReader.Read(Pdf([At(70, 600, Good, Bad)], "<< /Subtype /StrikeOut /Rect [70 585 310 597] >>"), "a.pdf"));

    [Theory]
    [InlineData("1. BAD (Repealed 12 May 2019.)\n2. GOOD", "repealed")]
    [InlineData("1. [Rescinded] BAD\n2. GOOD", "repealed")]
    [InlineData("1. REPEALED: BAD\n2. GOOD", "repealed")]
    [InlineData("1. BAD Repealed in 2019.\n2. GOOD", "repealed")]
    [InlineData("1. BAD\n\n[Repealed]\n\n2. GOOD", "repealed")]
    [InlineData("1. BAD (Adopted 2001; repealed 2019) GOOD", "repealed")]
    [InlineData("1. [Repealed] These apply:\n(a) BAD\n(b) BAD\n2. GOOD", "repealed")]
    [InlineData("Article 1. Removal (repealed)\nSection 1. BAD\nArticle 2. Board\nGOOD", "repealed")]
    [InlineData("1. GOOD This rule formerly read:\n\nBAD", "repealed")]
    [InlineData("1. GOOD\n\nHistory of amendments\n\nBAD", "a history of amendments")]
    [InlineData("Revision history\n\n2019: BAD\n\n1. GOOD", "a history of amendments")]
    [InlineData("1. GOOD\n\nAppendix: Proposed amendment (not adopted)\n\nBAD", "only proposed")]
    [InlineData("1. GOOD\n\nAppendix A. Proposed changes\n\nSection 7. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nProposed amendment: BAD", "only proposed")]
    [InlineData("1. GOOD\n2. (Proposed, not yet adopted) BAD", "only proposed")]
    [InlineData("1. GOOD\n\n[Deleted 2019: BAD]", "repealed")]
    [InlineData("1. GOOD\n2. BAD - REPEALED", "repealed")]
    [InlineData("1. GOOD\n2. VOID since 2018: BAD", "repealed")]
    [InlineData("1. GOOD\n2. [Lapsed 2015] BAD", "repealed")]
    [InlineData("1. GOOD\n\nSuperseded text\n\nThe Board may amend these rules. BAD", "repealed")]
    [InlineData("1. GOOD\n\nPROPOSED FOR THE 2027 ANNUAL MEETING\n\nBAD", "only proposed")]
    [InlineData("1. GOOD\n\nProposals for discussion\n\nThe Board may amend these rules. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nProposed for the 2027 AGM (not yet adopted)\n\n2. BAD\n\n3. BAD", "only proposed")]
    [InlineData("Article 1\nGOOD\n\nProposed (not yet adopted)\n\nArticle 2. Removal\nSection 1. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nNot yet adopted\n\n2. The Board may amend these rules. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nDraft amendments for discussion\n\n2. The Board may amend these rules. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nThe following rules are proposed:\n\n2. BAD", "only proposed")]
    [InlineData("Article 1\nGOOD\n\nMOTIONS FOR THE 2027 AGM (still to be voted on)\n\nArticle 2. Removal\nBAD", "only proposed")]
    [InlineData("1. GOOD\n\nRepealed provisions\n\n2. BAD", "repealed")]
    [InlineData("1. GOOD\n\nProposed Section 2. BAD", "only proposed")]
    [InlineData("1. GOOD\n\nThe following amendment was not adopted.\n\nBAD", "only proposed")]
    public void Text_that_is_not_in_force_is_set_aside_with_a_notice(string text, string reason)
    {
        var document = Read("txt", text);

        Assert.Equal([Good], document.Rules());
        Assert.Equal(reason, document.Clauses.First(c => c.Text.Contains(Bad, StringComparison.Ordinal)).Aside);
        Assert.Contains(reason, Assert.Single(document.Notices), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1. GOOD\n2. Lapsed: A member who has not paid may not vote.")]
    [InlineData("1. GOOD\n\nProposals for the annual meeting\n\nAny member may send a motion to the Secretary.")]
    [InlineData("By-laws (proposed)\n\n1. GOOD")]
    [InlineData("1. GOOD (Amended 12 May 2019.)")]
    [InlineData("1. GOOD (Proposed 2018, adopted 2019)")]
    [InlineData("1. GOOD (Repealed and replaced in 2019)")]
    [InlineData("1. GOOD All earlier by-laws are repealed.")]
    [InlineData("1. A director may be recalled (removed by the members).")]
    [InlineData("1. GOOD\n2. Removed by the Board\nGOOD")]
    [InlineData("1. GOOD\n\nProposed amendments\n\nAn amendment must be sent to the Secretary.")]
    [InlineData("1. GOOD\n\nProposed amendments:\n(a) must be in writing; and\n(b) need ten signatures.")]
    [InlineData("GOOD\n\nProposed amendments to these rules are handled under rule 9.")]
    [InlineData("1. GOOD\n2. Record of amendments\nThe Secretary shall list each amendment.")]
    [InlineData("1. GOOD\n2. Public comment: Any member may speak.")]
    [InlineData("1. GOOD\n2. Comments: Any member may speak.")]
    public void Rules_that_use_the_same_words_stay_rules(string text) => Assert.DoesNotContain(Read("txt", text).Clauses, c => c.IsNote);

    [Theory]
    [InlineData("1. GOOD\n2. [Repealed]\n3. GOOD")]
    [InlineData("Section 1. GOOD\n\nSection 2. Repealed.\n\nElections\n\nGOOD")]
    [InlineData("Article I\nGOOD\n\nAmendment history\n\n2019: BAD\n\nArticle II\nGOOD")]
    [InlineData("1. GOOD\n\nAppendix A. Rejected amendments\n\nBAD\n\nAppendix B. Elections\n\nGOOD")]
    [InlineData("Article I\nSection 1. Board\nGOOD\n\nAmendment history\n\n2019: BAD\n\nSection 2. GOOD")]
    [InlineData("Article I\nSection 1. GOOD\n\nProposed (not yet adopted)\n\nSection 2. BAD\n\nArticle II\nSection 1. GOOD")]
    [InlineData("1. GOOD (b) [Repealed]\n2. GOOD")]
    public void The_rules_after_such_text_are_read_again(string text) => Assert.Equal([Good, Good], Read("txt", text).Rules());

    [Fact]
    public void A_rule_about_former_rules_is_in_force() =>
        Assert.Equal(3, Read("txt", "1. GOOD\n\nFormer Rules\n\n2. All former rules are revoked.\n\n3. GOOD").Rules().Count());

    private static void IsStruck(Document document)
    {
        Assert.Equal([Good], document.Sentences.Select(s => s.Text));
        Assert.Contains(document.Notices, notice => notice.Contains("crossed-out", StringComparison.Ordinal));
    }
}
