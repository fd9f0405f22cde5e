using System.Text;
using Apparat.Tests.Importing;

namespace Apparat.Tests.ByLaws;

/// <summary>What the reader makes of sentences together: names, lists, rules that are spread out, and the words it leaves out.</summary>
public sealed class WholeDocumentFacts
{
    [Theory]
    [InlineData("The Board may expel a member unless the member has appealed.", "unless the member has appealed")]
    [InlineData("If the accounts are late, the Board may remove the Treasurer.", "If the accounts are late")]
    [InlineData("The Board may expel any member who damages a boat.", "who damages a boat")]
    [InlineData("The members may remove the Chair (but not during a regatta).", "but not during a regatta")]
    [InlineData("A director may be removed by a majority of the other directors.", "the other directors")]
    [InlineData("The Board may remove the Treasurer for late accounts.", "for late accounts")]
    public void What_a_reading_does_not_carry_is_left_out_in_the_words_of_the_document(string sentence, string words) =>
        Assert.Equal([words], WordingFacts.Read("Discipline", sentence).Sentences[^1].LeftOut);

    [Fact]
    public void A_rule_in_three_sentences_is_written_once_with_all_its_conditions()
    {
        var read = WordingFacts
            .Read(
                "Expulsion",
                "The Board may expel a member if a boat is lost.",
                "Expulsion requires a two-thirds vote.",
                "The member must be given two weeks' notice."
            )
            .Sentences;

        Assert.Equal(["Board expels any Member by two thirds, with 14 days notice, if \"a boat is lost\""], read.SelectMany(s => s.Rules));
        Assert.Equal([null, read.Length - 3, read.Length - 3], read[^3..].Select(s => s.AddsTo));
    }

    [Theory]
    [InlineData("The Board may:", "Board dismisses Treasurer")]
    [InlineData("The Board may not:", "")]
    [InlineData("The Board may ask the general meeting to:", "")]
    public void A_list_item_is_read_with_its_lead_in(string leadIn, string meaning) =>
        Assert.Equal(
            meaning,
            string.Concat(
                ByLawReader
                    .Read([new(leadIn, []), new("dismiss the Treasurer; and", [], LeadIn: 0)], TestContext.Current.CancellationToken)
                    .Sentences[1]
                    .Readings
            )
        );

    [Theory]
    [InlineData("The Board shall be elected by the members.", "Members elect Board")]
    [InlineData("The Board may expel a member for cause.", "Board expels any Member for cause")]
    public void One_sentence_can_show_that_there_are_ordinary_members(string sentence, string meaning) =>
        Assert.Equal([meaning], ByLawReader.Read([new(sentence, [])], TestContext.Current.CancellationToken).Sentences[0].Readings);

    [Fact]
    public void One_body_is_found_under_all_its_names()
    {
        string[] text =
        [
            "The Harbour Management Council (HMC) has nine members.",
            "The HMC meets monthly.",
            "Councillors serve for two years.",
            "The Council appoints a Pilot.",
        ];

        var bodies = ByLawReader.Read([.. text.Select(t => new SourceSentence(t, []))], TestContext.Current.CancellationToken).Bodies;

        Assert.Equal(["Harbour Management Council", "Pilot"], bodies.Select(b => b.Name));
        Assert.Equal((9, "monthly", "2 years", "Councillor"), (bodies[0].MostSeats, bodies[0].Meets, bodies[0].Term, bodies[0].Each));
    }

    [Fact]
    public void Electors_who_share_a_body_each_get_their_part()
    {
        const string text = """
            # Rules

            The Board of Directors consists of nine directors. Six directors are elected by the general meeting and three are appointed by the Harbour Council.
            """;

        var draft = Import.Draft(
            Import.Read(Encoding.UTF8.GetBytes(text), "rules.md", null, TestContext.Current.CancellationToken),
            InventedByLaws.NoChoices,
            TestContext.Current.CancellationToken
        );

        Assert.Contains("Members elect Elected Directors", draft.Yaml, StringComparison.Ordinal);
        Assert.Contains("Harbour Council appoints Appointed Directors", draft.Yaml, StringComparison.Ordinal);
        Assert.Equal(3, draft.Scenario.Charter.Organs.Single(o => o.Name == "Appointed Directors").Seats);
    }

    [Fact]
    public void A_sentence_that_does_not_say_who_acts_is_open_with_offers()
    {
        var read = WordingFacts.Read("Officers", "The Treasurer may be dismissed.").Sentences[^1];

        Assert.Equal(SentenceStatus.Open, read.Status);
        Assert.Equal(["Members dismiss Treasurer", "Board dismisses Treasurer"], read.Candidates);
    }

    [Fact]
    public void An_endless_sentence_is_left_open() =>
        Assert.Equal(
            SentenceStatus.Open,
            WordingFacts.Read("Board", string.Concat(Enumerable.Repeat("The Board shall also elect and ", 5000))).Sentences[^1].Status
        );

    [Fact]
    public void Reading_stops_when_it_is_cancelled() =>
        Assert.Throws<OperationCanceledException>(() =>
            ByLawReader.Read([new("The Board meets monthly.", [])], new CancellationToken(canceled: true))
        );
}
