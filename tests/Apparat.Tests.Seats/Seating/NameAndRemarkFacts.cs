namespace Apparat.Tests;

/// <summary>Where a name ends, and what the words around it say.</summary>
public sealed class NameAndRemarkFacts
{
    [Theory]
    [InlineData("Chair, Jo Lee", "Jo Lee")]
    [InlineData("Chair, Treasurer, Jo Lee", "Jo Lee")]
    [InlineData("District 4, Jo Lee", "Jo Lee")]
    [InlineData("Chair, retired, Acme Widgets", null)]
    [InlineData("10. Jo Lee", "Jo Lee")]
    [InlineData("Jo van der Lee", "Jo van der Lee")]
    [InlineData("Ana Maria de la Cruz Vega", "Ana Maria de la Cruz Vega")]
    [InlineData("Read How We Keep Your Parks Green", null)]
    [InlineData("Jo Lee was appointed by the Mayor", "Jo Lee")]
    [InlineData("Jo Lee was there", null)]
    [InlineData("La Ville Nouvelle existe, since 2019", null)]
    [InlineData("Form B12", null)]
    [InlineData("Parks Director", null)]
    [InlineData("Honorary Fellows", null)]
    [InlineData("Vacant seat", "Vacant seat")]
    [InlineData("One seat is vacant", null)]
    public void A_name_is_told_from_posts_and_other_words(string line, string? name) =>
        Assert.Equal(name, RosterNames.In(SeatPhrases.In(line)));

    [Theory]
    [InlineData("Andi", "Andi")]
    [InlineData("Chair", null)]
    [InlineData("Library", null)]
    [InlineData("Alternates", null)]
    public void A_single_word_is_a_name_unless_it_is_a_post_a_thing_or_a_group(string word, string? name) =>
        Assert.Equal(name, RosterNames.SingleIn(SeatPhrases.In(word)));

    [Theory]
    [InlineData("Deputy Chair of the Finance Director", false)]
    [InlineData("First Vice Chair and Treasurer", true)]
    public void A_post_has_at_most_five_words(string words, bool isPost) => Assert.Equal(isPost, RosterNames.IsPost(words));

    [Theory]
    [InlineData("Jo Lee, Mayor's appointee., alternate, 555-0100", "Mayor", "alternate", "Jo Lee")]
    [InlineData("Jo Lee, Elected staff seat", "Elected staff seat", null, "Jo Lee")]
    [InlineData("Jo Lee, resigned in early May", null, "resigned in early May", "Jo Lee")]
    [InlineData("Jo Lee, resigned from the old firm", null, null, "Jo Lee|resigned from the old firm")]
    public void An_appointer_and_a_short_status_are_taken_out_of_the_other_words(string line, string? by, string? status, string rest)
    {
        var read = SeatPhrases.In(line);

        Assert.Equal((by, status, rest), (read.By, read.Status, string.Join('|', read.Rest)));
    }

    [Fact]
    public void The_end_of_a_long_biography_names_no_appointer() =>
        Assert.Null(SeatPhrases.In($"Jo Lee. {string.Concat(Enumerable.Repeat("She has run a farm. ", 20))}Once appointed by Grey.").By);

    [Theory]
    [InlineData("Elected — served as treasurer — now retired", "Elected")]
    [InlineData("Holt in 2019", "Holt (0000)")]
    [InlineData("Holt in 2019 to fill a vacancy", "Holt")]
    [InlineData("Nora Holt after a tie", "Nora Holt")]
    [InlineData("Nora Holt, her first choice", "Nora Holt")]
    [InlineData("Nora Holt (Nephew of the founder)", "Nora Holt")]
    [InlineData("Senate, after a tie", "Senate")]
    public void A_remark_is_cut_from_an_appointer(string cell, string name) => Assert.Equal(name, AppointerRemarks.Without(cell));

    [Theory]
    [InlineData("Nora Holt (acting)")]
    [InlineData("Nora Holt (Mayor of Leeds)")]
    [InlineData("Nora Holt (North East Labour Party)")]
    [InlineData("Nora Holt, Mayor of the town")]
    [InlineData("Holt (as a member), Imrie (as the chair)")]
    [InlineData("Senate (Leeds, after a tie)")]
    [InlineData("Senate (its majority leader)")]
    [InlineData("Faculty (directly elected)")]
    [InlineData("County Council in full session")]
    [InlineData("Nora Holt, on the advice of Joss")]
    public void Words_that_may_tell_two_appointers_apart_stay(string cell) => Assert.Equal(cell, AppointerRemarks.Without(cell));
}
