namespace Apparat.Tests;

/// <summary>A count by saved rules does not read the document again, and says all that a new reading would say.</summary>
public sealed class StoredMeetingFacts : AtTheConsole
{
    private static readonly string[] Amending = "--members 60 --present 30 --decision amend --for 18 --against 6 --json".Split(' ');

    private string Document => Path("kites.md");

    private string Folder => Path("store/meetings");

    private string[] Entries => Directory.Exists(Folder) ? Directory.GetFiles(Folder) : [];

    private PreparedMeeting? Stored => new StoredMeeting(Path("store"), [Document], MeetingKind.Annual).Find();

    [Theory]
    [InlineData("--on 2027-04-20 --sent 2027-04-10 --members 60 --present 30 --decision amend --for 25 --against 5")]
    [InlineData("--members 60 --present 30 --decision amend --for 21 --against 9 --exception amend-a=yes --json")]
    [InlineData("--members 60 --present 30 --proxies 2 --decision ordinary --for 15 --against 15")]
    [InlineData("--kind special --members 60 --signatures 7 --json")]
    [InlineData("--kind adjourned --present 3 --candidate Ada=2 --candidate Bo=1")]
    [InlineData("--kind board --members 9 --present 6 --decision amend --for 4 --against 2")]
    public async Task A_stored_meeting_prints_what_the_document_gave(string options)
    {
        Write("kites.md", KiteClub.Text);
        ByLawDocument.Open([Document]).WithReply(KiteClub.ReplyTo(ByLawDocument.Open([Document]).Request)).Save();
        string[] command = ["meeting", Document, .. options.Split(' ')];

        var read = await Run(command);
        var written = File.GetLastWriteTimeUtc(Assert.Single(Entries));

        Assert.Equal(0, read.Code);
        Assert.Equal(read, await Run(command));
        Assert.Equal(written, File.GetLastWriteTimeUtc(Entries[0]));
    }

    [Fact]
    public async Task Confirming_a_rule_stores_the_meeting_and_nothing_is_stored_before()
    {
        await Run(["meeting", Write("kites.md", KiteClub.Text), .. Amending]);
        Assert.Empty(Entries);

        await Confirm();

        Assert.True(Stored!.Rules.FindDecision("amend")!.Majority.IsConfirmed);
    }

    [Theory]
    [InlineData("kites.md", "two thirds of the votes cast", "four fifths of the votes cast", null, true)]
    [InlineData("kites.answers.yaml", "answer: two thirds of the votes cast", "answer: three quarters of those present", 23, false)]
    public async Task A_changed_file_is_read_again(string file, string before, string after, int? needed, bool isMarked)
    {
        await Confirm();
        Assert.Equal(16, await VotesNeeded());

        Write(file, File.ReadAllText(Path(file)).Replace(before, after, StringComparison.Ordinal));

        Assert.Equal(needed, await VotesNeeded());
        Assert.Equal(isMarked, Stored!.Change is not null);
        Assert.Single(Entries);
    }

    [Fact]
    public async Task A_later_import_gives_the_number_of_members()
    {
        await Confirm();
        await Run("import", Document, "--out", Path("kites"), "--members", "90", "--no-questions");
        string[] door = ["meeting", Document, "--present", "30", "--json"];

        var read = await Run(door);

        Assert.Equal(90, (int)read.Json["attendance"]!["members"]!);
        Assert.Equal(read, await Run(door));
    }

    [Fact]
    public async Task A_damaged_entry_is_ignored()
    {
        await Confirm();
        var entry = File.ReadAllText(Entries[0]);
        Assert.Contains("\"OutOf\":3", entry, StringComparison.Ordinal);

        File.WriteAllText(Entries[0], entry.Replace("\"OutOf\":3", "\"OutOf\":4", StringComparison.Ordinal));

        Assert.Null(Stored);
        Assert.Equal(16, await VotesNeeded());
    }

    [Fact]
    public async Task A_document_that_changes_while_it_is_read_is_not_stored()
    {
        await Confirm();
        File.Delete(Entries[0]);
        var place = new StoredMeeting(Path("store"), [Document], MeetingKind.Annual);
        var byLaws = ByLawDocument.Open([Document]);

        Write("kites.md", KiteClub.Text + "13. There are no proxies.\n");
        place.Keep(byLaws);

        Assert.Empty(Entries);
    }

    [Fact]
    public async Task The_store_shows_it_and_clears_it()
    {
        await Confirm();
        Assert.Equal(1, (int)(await Run("store", "--json")).Json["meetings"]!);

        var cleared = await Run("store", "--clear");

        Assert.Contains("the rules of 1 meeting", cleared.Out, StringComparison.Ordinal);
        Assert.Empty(Entries);
    }

    [Fact]
    public async Task Other_users_cannot_read_its_quotations()
    {
        await Confirm();

        if (OperatingSystem.IsWindows())
            Assert.Skip("Windows has no such modes.");
        else
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(Folder));
    }

    [Fact]
    public async Task An_import_that_was_edited_by_hand_is_always_read()
    {
        await Confirm();
        await Run("import", Document, "--out", Path("kites"), "--no-questions");
        await File.AppendAllTextAsync(Path("kites/scenario.yaml"), "# Mine.\n", TestContext.Current.CancellationToken);

        Assert.Equal(16, await VotesNeeded());
        Assert.Null(Stored);
    }

    [Fact]
    public void A_document_with_pages_that_were_not_read_is_not_stored()
    {
        var place = new StoredMeeting(Path("store"), [Write("kites.md", KiteClub.Text)], MeetingKind.Annual);
        var whole = ByLawDocument.Open([Document]).Confirm("quorum=12@4").Save();
        var source = whole.Draft.Source;
        var inPart = source with { Document = source.Document with { Unread = [new("kites.md", [2], "Page 2 is a picture.")] } };

        place.Keep(ByLawDocument.Of(inPart, whole.Draft.Choices, whole.Answers));
        Assert.Empty(Entries);

        place.Keep(whole);
        Assert.Single(Entries);
    }

    [Fact]
    public async Task A_store_that_cannot_be_written_stops_no_count()
    {
        Write("store", "a file in the place of the folder");

        Assert.Equal(0, (await Confirm()).Code);
        Assert.Equal(16, await VotesNeeded());
    }

    private Task<Said> Confirm() =>
        Run("meeting", Write("kites.md", KiteClub.Text), "--confirm", "amend=two thirds of the votes cast@8", "--confirm", "quorum=12@4");

    private async Task<int?> VotesNeeded() => (int?)(decimal?)(await Run(["meeting", Document, .. Amending])).Json["count"]!["needed"];
}
