namespace Apparat.Tests.ByLaws;

public sealed class RareWordingFacts
{
    [Theory]
    [InlineData("The directors are the only members of the Club.", true)]
    [InlineData("The only members of the charity shall be its charity trustees.", true)]
    [InlineData("The Board shall constitute the sole voting members.", true)]
    [InlineData("The directors are not the only members.", false)]
    [InlineData("The directors are the only members of the Finance Committee.", false)]
    [InlineData("The directors are the only members who may sign cheques.", false)]
    public void The_directors_may_be_the_only_members(string sentence, bool isFound) =>
        Assert.Equal(isFound, RareWordings.MakesDirectorsTheOnlyMembers(Tokenizer.Read(sentence)));

    [Theory]
    [InlineData("The Board may require a member who steals boats to resign from the Club.", true)]
    [InlineData("The Board may require the resignation of any member who steals boats.", true)]
    [InlineData("The Board may not require a member to resign from the Club.", false)]
    [InlineData("The Board may require a member of the Board to resign from the Club.", false)]
    public void To_make_a_member_resign_is_to_expel(string sentence, bool isFound) =>
        Assert.Equal(isFound, RareWordings.MakesAMemberResign(Tokenizer.Read(sentence)));

    [Theory]
    [InlineData("The Board adopts a change before it is put to the members for ratification.", true)]
    [InlineData("The Board may change these rules, subject to ratification.", true)]
    [InlineData("A change needs a resolution of the directors, ratified by a special resolution.", true)]
    [InlineData("A change must be passed by the Board and by two thirds of the members.", true)]
    [InlineData("The Board may change these rules, provided that the members shall approve each change.", true)]
    [InlineData("A change takes a vote of the Board and a majority vote of the members.", true)]
    [InlineData("These rules may be changed by the Board, or by the members.", false)]
    public void The_vote_of_the_board_may_be_a_first_step(string sentence, bool isFound) =>
        Assert.Equal(isFound, RareWordings.GoesOnToTheMembers(Tokenizer.Read(sentence)));

    [Theory]
    [InlineData("The members may amend these rules if the change is recommended by a majority of the Board.", true)]
    [InlineData("These rules may be amended or repealed by the members at a meeting, with the approval of the Executive Committee.", true)]
    [InlineData("These rules may be amended by the members or by a vote of the Board.", false)]
    public void An_amendment_may_need_the_board(string sentence, bool isFound) =>
        Assert.Equal(isFound, RareWordings.NeedsTheBoard(Tokenizer.Read(sentence)));

    [Theory]
    [InlineData("A supermajority means seven of the nine directors.", 7, 9)]
    [InlineData("A super-majority is 4 out of 5 votes.", 4, 5)]
    [InlineData("A majority means five of the nine directors.", 0, 0)]
    public void A_supermajority_may_be_counted_in_heads(string sentence, int part, int whole) =>
        Assert.Equal((part, whole), RareWordings.SupermajorityIn(Tokenizer.Read(sentence)) ?? default);
}
