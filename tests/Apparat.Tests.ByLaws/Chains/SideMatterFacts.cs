namespace Apparat.Tests;

/// <summary>A sentence that was not understood casts doubt only on an arrow that it could change.</summary>
public sealed class SideMatterFacts
{
    private const string Circle =
        "The society is run by a Board of six directors. The President appoints the directors for three years. "
        + "Two directors retire each year. The Board elects the President. ";

    private const string OnEvents =
        "The Events Committee shall be made up of such volunteers as may from time to time be chosen, in whatever way has been usual, from among those who care to help. ";

    private const string OnGrounds =
        "The Grounds Committee is appointed in whatever manner the tenants of the plots may between them have agreed upon before the start of the season. ";

    private const string OnArchives =
        "The Archives Committee shall be chosen each autumn in such manner as the teachers of the school may from time to time think best for the collection. ";

    [Theory]
    [InlineData(OnEvents + OnGrounds)]
    [InlineData(OnGrounds + OnArchives)]
    [InlineData(OnEvents + OnGrounds + OnArchives)]
    public void Long_sentences_on_other_committees_leave_the_circle_and_its_year(string others)
    {
        var (alone, beside) = (TypedRules.ChainOf(Circle)!, TypedRules.ChainOf(Circle + others)!);

        Assert.Equal((ChainEnd.Circle, alone.Arrows()), (beside.Ends, beside.Arrows()));
        Assert.Equal((2, false), (beside.Years!.AloneFrom, beside.Years.IsExample));
    }

    [Fact]
    public void A_plainly_named_chooser_is_never_replaced_by_nobody()
    {
        var chain = TypedRules.ChainOf(
            "The President names the five trustees. The trustees choose the President. "
                + "A Scholarship Committee, whose members need not be trustees, shall be chosen each autumn in such manner as the teachers of the school may from time to time think best. "
                + "Any trustee who is away for a whole year shall be taken to have asked that somebody else be found and appointed in whatever way has been usual."
        )!;

        Assert.Equal(ChainEnd.Circle, chain.Likely);
    }

    [Fact]
    public void A_committee_with_a_hand_in_the_ballot_is_no_side_matter()
    {
        var byLaws = TypedRules.Open(
            "The members elect the board. "
                + "The Appointments Panel shall be such persons as may from time to time be chosen, in whatever way has been usual, from among those who have served the club well. "
                + "No candidate shall be put before the meeting for a place on the board unless the Appointments Panel has first seen fit to let that name go forward."
        );

        Assert.Contains(1, byLaws.Draft.Source.Links.FindUnread(TestContext.Current.CancellationToken).Indices);
    }
}
