namespace Apparat.Tests.Recounting;

/// <summary>A recount takes its members from any list that <c>seats</c> reads.</summary>
public sealed class ListOfSeatsFacts : OnFilesOfVotes
{
    private string Votes => Table("cases.csv", "Case,Date,Ann,Bob,Cy / Ferry,2025-06-01,Yes,Yes,No / Mill,2025-07-01,Yes,Yes,Yes");

    [Theory]
    [InlineData("Trustee,Nominated by,Term / Ann,Grey,2012-2016 / Ann,Holt,2020- / Bob,Holt,2021- / Cy,Grey,2010-")]
    [InlineData(
        "Name,Appointed by,From,Until,Party / Ann,Holt,2020-01-01,,Red / Bob,\"Holt, reappointed\",2021-01-01,,Red / Cy,Grey,2010-01-01,,Blue"
    )]
    [InlineData("name,appointed_by,since / Ann,Holt,2020 / Bob,Holt,2021")]
    [InlineData("Trustee,Nominated by / Ann,Holt / Bob,Holt / Cy,Grey")]
    [InlineData("name,from,to,appointed_by / # checked / Ann,2020,,Holt / Bob,2021,,Holt / Cy,2010,2025-07-01,Grey / Dee,2025-07-01,,Grey")]
    public async Task A_list_beside_the_votes_gives_the_appointers(string list)
    {
        Table("members.csv", list);

        Assert.Equal("1", Fields((await Count(Votes, "--by", "Holt"))["totals"], "made"));
    }

    [Fact]
    public async Task A_question_about_the_list_has_its_answer()
    {
        var list = Write(
            "list.json",
            """[["name","by","since","notes"],["Ann","Holt",2020,""],["Bob","Holt",2021,""],["Cy","Grey",2010,""],["Dee","Grey",2010,"Died"]]"""
        );

        Assert.Contains("--members-as \"leave-out 5\"", (await Run("recount", Votes, "--members", list)).Error);
        var json = await Count(
            Votes,
            "--members",
            list,
            "--members-as",
            "leave-out 5",
            "--members-as",
            "column appointed_by=by",
            "--by",
            "Holt"
        );
        Assert.Equal("1", Fields(json["totals"], "made"));
    }
}
