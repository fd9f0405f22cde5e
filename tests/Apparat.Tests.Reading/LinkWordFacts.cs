namespace Apparat.Tests;

/// <summary>The words of a sentence as the reader of links spells them, and the signs that it finds among them.</summary>
public sealed class LinkWordFacts
{
    [Theory]
    [InlineData("Twelve chairmen elect a Vice‑Chair", "12 chair elect a vice-chair")]
    [InlineData("The R&D team & the staff + two guests", "the r&d team and the staff and 2 guest")]
    [InlineData("The director(s) (if any) get 50%", "the director < if any > get 50 percent")]
    [InlineData("Chair = founder; yes/no? Members — all!", "chair : founder ; yes or no ? member , all ;")]
    [InlineData("He can't, won't and doesn’t", "he can not , shall not and does not")]
    [InlineData("It's the club's and the members' board", "it be the club 's and the member 's board")]
    [InlineData("They're sure we'll say they've won", "they be sure we shall say they have won")]
    [InlineData("'Board' means the trustees'", "board mean the trustee 's")]
    [InlineData("If he dies, it lies with us", "if he die , it lie with us")]
    [InlineData("we elect the board. it meets", "we elect the board . it meet")]
    [InlineData("so do we. i agree", "so do we . i agree")]
    [InlineData("we follow Maria. she leads", "we follow maria . she lead")]
    [InlineData("Acme Corp. appoints one, e.g. a lawyer. ", "acme corp appoint 1 , e g a lawyer")]
    [InlineData("See example.org. The board meets.", "see example org the board meet")]
    [InlineData("The city is the only voting member here", "the city is the sole-member here")]
    [InlineData("The directors are the only members", "the director are the only member")]
    public void A_text_is_cut_into_words_in_the_singular(string text, string symbols) =>
        Assert.Equal(symbols, string.Join(' ', LinkTokenizer.Read(text).Select(word => word.Symbol)));

    [Theory]
    [InlineData("The club's chair cannot vote", "The|club|'s|chair|can|not|vote")]
    [InlineData("She won't say they're out", "She|won'|t|say|they|'re|out")]
    public void Both_halves_of_a_contraction_have_their_own_letters(string text, string words) =>
        Assert.Equal(words, string.Join('|', LinkTokenizer.Read(text).Select(word => word.Text)));

    [Theory]
    [InlineData("directors", true)]
    [InlineData("freemen", true)]
    [InlineData("director", false)]
    [InlineData("yes", false)]
    public void A_word_remembers_that_it_was_a_plural(string word, bool isPlural) =>
        Assert.Equal(isPlural, Assert.Single(LinkTokenizer.Read(word)).IsPlural);

    [Theory]
    [InlineData("nine", 9)]
    [InlineData("2500", 2500)]
    [InlineData("90210", null)]
    [InlineData("3rd", null)]
    public void A_count_has_up_to_four_digits(string word, int? number) =>
        Assert.Equal(number, Assert.Single(LinkTokenizer.Read(word)).Number());

    [Theory]
    [InlineData("choose/chosen/chose+choice", "", "choose")]
    [InlineData("choose/chosen/chose+choice", "ed", "chosen chose")]
    [InlineData("choose/chosen/chose+choice", "ion", "choice")]
    [InlineData("send/sent", "ed", "sent")]
    public void An_entry_gives_the_irregular_forms_of_its_verb(string entry, string ending, string forms) =>
        Assert.Equal(forms.Split(' '), new LinkVerb(VerbMeaning.Choose, entry).Forms(ending));

    [Theory]
    [InlineData("name", "named", "naming")]
    [InlineData("ratify", "ratified", "ratifying")]
    [InlineData("tap", "tapped", "tapping")]
    public void Regular_forms_need_no_entry(string entry, string participle, string gerund)
    {
        var verb = new LinkVerb(VerbMeaning.Choose, entry);

        Assert.Contains(participle, verb.Forms("ed"));
        Assert.Contains(gerund, verb.Forms("ing"));
    }

    [Theory]
    [InlineData("vote", "vote for,* out,vote in")]
    [InlineData("put", "* out,put in")]
    [InlineData("12", "* out,# seat")]
    [InlineData("board", "* out")]
    public void A_word_finds_the_patterns_that_can_begin_with_it_in_their_order(string word, string patterns)
    {
        var index = new PatternIndex<string>();

        foreach (var notation in new[] { "vote for", "* out", "vote in", "put in", "# seat" })
            index.Add(LinkLexicon.Pattern("idiom", notation), notation);

        Assert.Equal(patterns.Split(','), index.At(Token.From([word])[0]));
    }

    [Theory]
    [InlineData("Petitions are accepted.", true, false)]
    [InlineData("No petition is accepted.", false, true)]
    [InlineData("Petitions are prohibited.", false, true)]
    [InlineData("Petitions and proxies are prohibited.", false, true)]
    [InlineData("No fee is due and petitions are accepted.", true, false)]
    [InlineData("No fee is due; petitions are accepted.", true, false)]
    [InlineData("Petitions are accepted; no fee is due.", true, false)]
    [InlineData("Petitions are accepted, but write-ins are void.", true, true)]
    [InlineData("No fee is due.", false, false)]
    public void A_denial_reaches_only_the_signs_of_its_own_clause(string text, bool isOpen, bool isClosed)
    {
        var sentence = new LinkSentence(0, text);

        Assert.Equal((isOpen, isClosed), (sentence.Has(Sign.OpenBallot, isDenied: false), sentence.Has(Sign.OpenBallot, isDenied: true)));
        Assert.Equal(isOpen || isClosed, sentence.Has(Sign.OpenBallot));
    }

    [Theory]
    [InlineData("Each year the chair names two and the staff elect one.", "Each year the chair names two |and the staff elect one.")]
    [InlineData("In May, the chair names two and may remove them.", "In May, the chair names two and |may remove them.")]
    [InlineData("He hires and fires staff; we pay.", "He hires and fires staff; |fires staff; |we pay.")]
    [InlineData("Two are named by the City, one by the County.", "Two are named by the City, |one by the County.")]
    public void A_statement_stretches_to_the_next_one_that_has_its_own_object(string text, string stretches) =>
        Assert.Equal(
            stretches.Split('|'),
            new LinkSentence(0, text).Statements.Select(statement => text[statement.Start..Math.Min(statement.End, text.Length)])
        );

    [Theory]
    [InlineData("The members elect the board and the board elects the chair.", "elect elect")]
    [InlineData("The chair may not appoint directors.", "")]
    [InlineData("If the chair resigns, the board elects another.", "elect")]
    [InlineData("Originally the founder appointed the board.", "")]
    [InlineData("The founder names two and initial directors pick the rest.", "name")]
    [InlineData("Initial directors pick two and the members elect the rest.", "elect")]
    [InlineData("The initial board is thereafter elected by the members.", "elect")]
    [InlineData("Nothing in these rules permits the chair to appoint directors.", "")]
    [InlineData("Some say the chair appoints the board, but the members elect it.", "elect")]
    [InlineData("Some say the chair appoints the board; the members elect it.", "elect")]
    public void Only_a_power_that_holds_today_is_asserted(string text, string verbs) =>
        Assert.Equal(
            verbs,
            string.Join(' ', new LinkSentence(0, text).Statements.Where(said => said.IsPower && said.IsAsserted).Select(said => said.Verb))
        );

    [Theory]
    [InlineData("Each branch elects one and the chair names two.", true, false)]
    [InlineData("The chair names two and each branch elects one.", false, true)]
    [InlineData("The chair names two each year and the branches elect one apiece.", false, true)]
    public void Each_belongs_to_its_own_statement_and_not_to_a_time(string text, bool first, bool second) =>
        Assert.Equal([first, second], new LinkSentence(0, text).Statements.Select(statement => statement.SaysEach));
}
