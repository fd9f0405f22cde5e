namespace Apparat.Tests.Recounting;

/// <summary>Votes that are published in several files, or in a rarer form.</summary>
public sealed class VoteFolderFacts : OnFilesOfVotes
{
    [Fact]
    public async Task Each_vote_may_have_a_folder_with_its_attendance()
    {
        Table("all/hall/roll.csv", "Member,Vote / Ann,Yes / Bob,Yes / Cy,No");
        Table("all/dues/roll.csv", "Member,Vote / Ann,No / Bob,No / Cy,Yes");
        Table("all/hall/door.csv", "Member,Came / Ann,Present / Bob,Present / Cy,Present");
        Table("all/dues/door.csv", "Member,Came / Ann,Present / Bob,Present / Cy,Present");

        var json = await Count(Path("all"));

        Assert.Equal(["dues/roll", "hall/roll"], OfVotes(json, "vote"));
        Assert.Equal("1 1", Fields(json["totals"], "carried failed"));
    }

    [Fact]
    public async Task Files_that_are_named_by_the_ids_of_a_list_get_its_dates_and_results()
    {
        Table(
            "all/list.csv",
            "Id,Fecha,Resultado / 71,2024-03-05,Aprobado (sí 2 no 1) / 72,2024-04-09,No aprobado / 72,2024-04-09,No aprobado"
        );
        Table("all/rolls/71.csv", "Member,Vote / Ann,Yes / Bob,Yes / Cy,No");
        Table("all/rolls/72.csv", "Member,Vote / Ann,Yes / Bob,No / Cy,Yes");

        var json = await Count(Path("all"));

        Assert.Equal(["71 2024-03-05", "72 2024-04-09"], OfVotes(json, "vote date"));
        Assert.Equal("1", Fields(json["totals"], "rule_disagrees"));
    }

    [Fact]
    public async Task Panels_are_read_with_the_publishers_list_of_members()
    {
        var cases = Table(
            "cases.csv",
            "Case,Y,M,D,Judge1,Judge2,Judge3,Vote1,Vote2,Vote3 / Roe,2016,3,1,Ann,Bob,Cy,1,1,0 / Doe,2016,3,1,Dee,Cy,Ann,0,0,1"
        );
        var list = Table("bench.csv", "index,Party / Ann,Red / Bob,Blue / Cy,Blue / Dee,Blue / Eve,Red");

        var json = await Count(cases, "--side", "1=for,0=against", "--members", list, "--by", "Red", "--column", "date=Y + M + D");

        Assert.Equal(["Doe 2016-03-01", "Roe 2016-03-01"], OfVotes(json, "vote date"));
        Assert.Equal("1 1 1 0", Fields(json["totals"], "carried failed made blocked"));
    }

    [Fact]
    public async Task Several_columns_are_taken_out_of_a_grid()
    {
        var grid = Table("grid.csv", "Motion,Urgent,Public,Ann,Bob,Cy / Hall,Yes,Yes,Yes,Yes,No / Dues,No,No,Yes,Yes,No");

        Assert.Equal("2", Fields((await Count(grid, "--column", "note=Urgent", "--column", "note=Public"))["totals"], "carried"));
    }

    [Fact]
    public async Task A_code_page_can_be_named_and_a_majority_in_a_title_is_pointed_out()
    {
        var czech = System.Text.CodePagesEncodingProvider.Instance.GetEncoding(1250)!;
        await File.WriteAllBytesAsync(
            Path("a.csv"),
            czech.GetBytes("Motion,Result,Ann,Bob,Cy\nDěčín (3 Votes Required),Passed,Yes,Yes,Yes\nDues,Passed,Yes,Yes,No")
        );

        var json = await Count(Path("a.csv"), "--encoding", "windows-1250");

        Assert.Contains("Děčín (3 Votes Required)", OfVotes(json, "vote"));
        Assert.Contains("counted 1 vote by simple majority despite words", json.ToJsonString());
    }

    [Fact]
    public async Task An_old_copy_in_a_subfolder_is_left_alone()
    {
        Table("all/hall.csv", "Member,Vote / Ann,Yes / Bob,Yes / Cy,No");
        Table("all/old/hall.csv", "Member,Vote / Ann,No / Bob,No / Cy,Yes");

        Assert.Equal("1 1", Fields((await Count(Path("all")))["totals"], "votes carried"));
    }

    [Fact]
    public async Task Two_chambers_in_one_grid_vote_apart()
    {
        var grid = Table(
            "grid.csv",
            "Name,Sits in,SB 1,SB 2 / Ann,House,Yes,Yes / Bob,House,Yes,Yes / Cy,House,Yes,No / Dee,Senate,No,Yes"
        );

        Assert.Equal("4 3 1", Fields((await Count(grid))["totals"], "votes carried failed"));
    }

    [Fact]
    public async Task Headings_may_differ_a_little_and_an_item_with_only_absences_is_no_vote()
    {
        Table("all/dues.csv", "Voters,Vote / Ann,Yes / Bob,Yes / Cy,No");
        Table("all/hall.csv", "voter,Vote,, / Ann,No,, / Bob,No,, / Cy,Yes,,");
        Table("all/roll.csv", "Voters,Vote / Ann,Absent / Bob,Absent");

        Assert.Equal(["dues", "hall"], OfVotes(await Count(Path("all")), "vote"));
    }

    [Fact]
    public async Task The_names_of_rows_need_no_heading()
    {
        var json = await Count(Table("r.csv", "Vote 1,Vote 2 / Ann,Yes,No / Bob,Yes,No / Cy,No,Yes"), "--encoding", "cp949");

        Assert.Equal(["Vote 1", "Vote 2"], OfVotes(json, "vote"));
        Assert.Equal("1 1", Fields(json["totals"], "carried failed"));
    }

    [Fact]
    public async Task A_title_in_wide_letters_is_the_same_vote() =>
        Assert.Equal(
            ["Hall"],
            OfVotes(await Count(Table("a.csv", "Motion,Member,Vote / Hall,Ann,Yes / Ｈａｌｌ,Bob,No / Hall,Cy,Yes / Hall,Dee,Yes")), "vote")
        );
}
