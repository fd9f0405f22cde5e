namespace Apparat.Tests;

/// <summary>The top of a saved review, and the ring with buttons that the site shows for the same chain.</summary>
public sealed class ChainOpeningCases
{
    private static readonly Excerpt Election = new("s1", "clause 4", "The Council elects the Board.");
    private static readonly Excerpt Council = new("s2", "clause 7", "The Council has twelve members.");
    private static readonly ChainLink Elects = new("Council", "elects", "Board", LinkKind.Chooses, [Election]) { IsOnMainLine = true };

    [Fact]
    public void An_open_chain_starts_at_a_question_and_quotes_each_clause_once()
    {
        var chain = new ChainAnswer(ChainEnd.Unknown, "The Council elects the Board.", [Elects])
        {
            Bodies = ["Board", "Council"],
            LacksFirstLink = true,
            Notes = ["Apparat found no rule on who chooses the Council."],
            Basis = "Apparat read this link from the document.",
            Question = new("chooser", "Who chooses the Council?", [Election, Council], []),
        };

        Golden.Holds($"{ChainOpening.Of(chain)}\n", "tests", "Cases", "rings", "review.html");
    }

    [Fact]
    public void Without_a_body_there_is_no_ring_and_a_question_that_is_the_headline_is_not_repeated()
    {
        const string Asked = "Which body governs?";
        var chain = new ChainAnswer(ChainEnd.Unknown, Asked, []) { Question = new("body", Asked, [], []) };

        Assert.Equal(
            $"<div class=\"chain\"><h1>{Asked}</h1><p>Apparat could not settle that from the rules.</p>"
                + "<p class=\"basis\">To check who really chooses, run <code>apparat control</code> on the document.</p></div>",
            $"{ChainOpening.Of(chain)}".ReplaceLineEndings("")
        );
    }

    [Fact]
    public void Where_a_chain_ends_its_box_is_filled_and_each_link_can_be_a_button()
    {
        var chain = new ChainAnswer(ChainEnd.Appointer, "The Council elects the Board.", [Elects]) { Bodies = ["Board", "Council"] };

        Golden.Holds($"{ChainRing.Of(chain, canChoose: true)!.Figure}\n", "tests", "Cases", "rings", "buttons.html");
    }

    [Fact]
    public void A_body_whose_chooser_is_not_known_has_an_arrow_that_is_no_button()
    {
        var chain = new ChainAnswer(ChainEnd.Unknown, "Who chooses the Board?", []) { Bodies = ["Board"], LacksFirstLink = true };

        Golden.Holds($"{ChainRing.Of(chain, canChoose: true)!.Figure}\n", "tests", "Cases", "rings", "unknown.html");
    }
}
