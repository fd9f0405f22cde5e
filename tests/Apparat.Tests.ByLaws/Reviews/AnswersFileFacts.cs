using System.Diagnostics;
using System.Globalization;
using System.Text;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Saved answers are the user's work: no save loses any of it, and none of it hides a later clause.</summary>
public sealed class AnswersFileFacts : AtTheConsole
{
    private const string MembersExpel = "The members may expel a member by a two-thirds vote.";
    private const string MayAmend = "The Board may amend these by-laws by a majority vote.";
    private const string MayDissolve = "The Board may dissolve the Club by majority vote.";

    private string Document => Path("by-laws.md");

    private string Saved => Path("by-laws.answers.yaml");

    [Theory]
    [InlineData("expelled_by", "members", MayExpel)]
    [InlineData("expelled_by", "members", "The Chair may terminate any membership at any time.")]
    [InlineData("expelled_by", "members", "The members may expel a member by a majority vote for misconduct.")]
    [InlineData("board_amends", "silent", MayAmend)]
    [InlineData("proxies", "silent", "A member may vote by proxy.")]
    public void A_new_sentence_on_its_subject_lapses_an_answer_until_it_is_confirmed_again(string id, string answer, string sentence)
    {
        var file = AnswersFile.Write(Confirmed(Draft(Read(Text(MembersExpel))), id, answer, "5").Choices.Answers);

        var next = With(file, MembersExpel, sentence);
        var again = AnswersFile.Write(Confirmed(next, id, answer, "5").Choices.Answers);

        Assert.False(next.Page[id].IsGiven);
        Assert.Contains(Linted(next).FailingAlerts(Severity.Warning), alert => alert.Code == "APP155");
        Assert.Contains($"Clause 6 now says: “{sentence}”", next.Notices[0], StringComparison.Ordinal);
        Assert.Empty(With(again, MembersExpel, sentence).Notices);
    }

    [Theory]
    [InlineData(
        $"expelled_by: {{answer: members, quote: \"{MembersExpel}\", checked against: 8e3043}}",
        $"{MembersExpel} Not in May.",
        true
    )]
    [InlineData($"expelled_by: {{answer: members, quote: \"{MembersExpel}\"}}", MayExpel, false)]
    public void An_answer_without_a_version_is_marked_when_its_own_clause_changes(string entry, string clause, bool wasSavedByApparat)
    {
        Assert.Equal(
            wasSavedByApparat ? [$"{DocumentChange.Unknown}"] : Array.Empty<string>(),
            With($"answers:\n  {entry}", MembersExpel, "Boats are red.").Notices
        );
        Assert.Contains(MembersExpel, With($"answers:\n  {entry}", clause).Notices[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("expelled_by", "members", "The Chair may strike any person off the register.")]
    [InlineData("board_amends", "silent", "The Board may from time to time vary, add to or revoke any of these by-laws.")]
    [InlineData("expelled_by", "members", "Whom the Board sends ashore is gone for good.")]
    public void A_new_sentence_is_named_even_if_no_reader_understands_it(string id, string answer, string sentence)
    {
        var file = AnswersFile.Write(Confirmed(Draft(Read(Text(MembersExpel))), id, answer, "5").Choices.Answers);

        var next = With(file, MembersExpel, sentence);
        var again = AnswersFile.Write(Confirmed(next, id, answer, "5").Choices.Answers);

        Assert.Contains(sentence, next.Notices[0], StringComparison.Ordinal);
        Assert.Empty(With(again, MembersExpel, sentence).Notices);
        // One version: its words, and its headings and signs.
        Assert.Equal(2, Parsed(again).Root!["versions"]!.Entries.Count());
    }

    [Fact]
    public async Task A_no_to_a_weak_point_dismisses_nothing_in_a_changed_document()
    {
        await Run("rules", Write("by-laws.md", Text(MayDissolve)), "--confirm", "CAP015:Board=no");
        var file = await File.ReadAllTextAsync(Saved);

        Assert.Single(With(file, MayDissolve).Page.Verdicts);
        Assert.Empty(With(file, MayDissolve, "The Board may dissolve the Club at any time.").Page.Verdicts);
    }

    [Fact]
    public async Task Comments_and_notes_stay_where_they_are()
    {
        const string Before = """
            # Agreed on 3 May.
            note: for the committee

            answers: # ours
              # Ask Ann.
              board_amends: silent # for now
              proxies:
                answer: silent
                note: |
                  Ann says so.
                  # Ben does not.
                asked:
                  - Ann
                  - "Ben: twice"

            """;
        Write("by-laws.answers.yaml", Before + "\n# The end.\n");

        await Run("rules", Write("by-laws.md", Text(MayExpel)), "--confirm", "expelled_by");
        var added = await File.ReadAllTextAsync(Saved);
        await Run("rules", Document, "--confirm", "board_amends=silent", "--confirm", "proxies=silent");
        var changed = await File.ReadAllTextAsync(Saved);

        var entry = added.IndexOf("  # Who can expel a member?\n  expelled_by:\n", StringComparison.Ordinal);
        var (next, versions) = (
            added.IndexOf("  # Ask Ann.", entry, StringComparison.Ordinal),
            added.IndexOf("\n# Marks of", StringComparison.Ordinal)
        );
        Assert.Equal(Before, added[..entry] + added[next..versions]);
        Assert.EndsWith("\n\n# The end.\n", added, StringComparison.Ordinal);
        Assert.Equal(["  board_amends: silent # for now"], Before.Split('\n').Except(changed.Split('\n')));
        Assert.Contains("  board_amends: # for now\n    answer: silent\n", changed, StringComparison.Ordinal);
    }

    [Fact]
    public void The_notes_of_an_answer_that_is_taken_back_stay_as_comments()
    {
        var saved = Parsed("answers: {proxies: {answer: silent, note: ask Ann}, board_amends: silent} # May");

        var file = AnswersFile.Write(saved with { Confirmed = saved.Confirmed.Remove("proxies") });

        Assert.Equal("answers:\n  # proxies:\n  #   note: ask Ann\n  board_amends: silent # May\n", file);
    }

    [Theory]
    [InlineData("\r", "utf-8")]
    [InlineData("\r\n", "utf-16")]
    public async Task A_file_is_read_however_it_was_saved(string lineEnd, string encoding)
    {
        await File.WriteAllTextAsync(
            Saved,
            "# Mine\nanswers:\n  proxies: silent\n".ReplaceLineEndings(lineEnd),
            Encoding.GetEncoding(encoding)
        );

        await Run("rules", Write("by-laws.md", Text(MayExpel)), "--confirm", "expelled_by");

        Assert.Equal(["expelled_by", "proxies"], AnswersFileStore.Read(Document).Confirmed.Keys);
    }

    [Fact]
    public async Task A_writer_that_has_waited_keeps_what_was_saved_meanwhile()
    {
        var waiting = Draft(Read(Text(MayExpel)));
        await Run("rules", Write("by-laws.md", Text(MayExpel)), "--confirm", "expelled_by");
        await File.AppendAllTextAsync(Saved, "# Checked by Ann.\n");

        var all = AnswersFileStore.Save(Document, waiting.Choices.Answers, Confirmed(waiting, "proxies", "silent").Choices.Answers);

        Assert.Equal(["expelled_by", "proxies"], all.Confirmed.Keys);
        Assert.Contains("# Checked by Ann.", await File.ReadAllTextAsync(Saved), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Writers_at_the_same_moment_take_turns()
    {
        var ids = RuleQuestion.All.Select(question => question.Id).Take(12).ToList();

        await Task.WhenAll(
            ids.Select(id =>
                Task.Factory.StartNew(
                    () => AnswersFileStore.Save(Document, SavedAnswers.None, Parsed($"answers: {{{id}: silent}}")),
                    CancellationToken.None,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                )
            )
        );

        Assert.Equal(ids.Order(StringComparer.Ordinal), AnswersFileStore.Read(Document).Confirmed.Keys);
        Assert.Equal([Saved], Directory.GetFiles(Path(".")).Select(System.IO.Path.GetFullPath));
    }

    [Theory]
    [InlineData("members_quorum", "10%", "A quorum is 51% of the members.", "51%")]
    [InlineData("members_amend", "majority", "The members may amend these by-laws by a two-thirds majority.", "two-thirds")]
    [InlineData("notice_days", "30", "Notice of a meeting shall be given two weeks before.", "two weeks")]
    [InlineData("board_term", "12", "Each director shall serve for three years.", "three years")]
    [InlineData("members_quorum", "majority", "A quorum is 51% of the members.", null)]
    [InlineData("members_quorum", "min(20,10%)", "A quorum is twenty members or ten percent, whichever is less.", null)]
    [InlineData("notice_days", "14", "Notice of a meeting shall be given two weeks before.", null)]
    [InlineData("board_size", "9", "The Board has four officers and five others.", null)]
    public void A_reply_whose_figure_is_not_that_of_its_quotation_is_refused(string id, string answer, string sentence, string? says)
    {
        var reply = Encoding.UTF8.GetBytes($"answers:\n  {id}: {{answer: \"{answer}\", quote: \"{sentence}\"}}");

        var (answers, refused) = ModelQuestionnaire.Take(Read(Text(sentence)), SavedAnswers.None, "reply", reply);

        Assert.Equal(says is null, answers.Suggested.ContainsKey(id));
        Assert.Equal(says is null ? [] : [$"reply:2: Refused. The answer for {id} is {answer}, but its quotation says “{says}”."], refused);
    }

    /// <summary>The moments are spread over the time for which a save holds its lock. <c>APPARAT_KILLS</c> asks for more of them.</summary>
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_program_that_is_killed_while_it_saves_leaves_the_old_file_or_the_new()
    {
        var kills = int.Parse(Environment.GetEnvironmentVariable("APPARAT_KILLS") ?? "5", CultureInfo.InvariantCulture);
        var before = string.Concat(Enumerable.Repeat("# A long remark of the secretary.\n", 5000)) + "answers:\n  proxies: silent\n";
        Write("by-laws.md", Text(MayExpel));
        var length = await Save(killAfter: null);
        var (after, random, replaced) = (await File.ReadAllTextAsync(Saved), new Random(1922), 0);
        Assert.Contains("expelled_by", after, StringComparison.Ordinal);

        for (var i = 0; i < kills; i++)
        {
            await Save(length * random.NextDouble());
            var left = await File.ReadAllTextAsync(Saved);
            Assert.True(left == before || left == after, $"Damaged by kill {i + 1}.");
            replaced += left == after ? 1 : 0;
        }

        TestContext.Current.SendDiagnosticMessage($"{kills} kills within {length.TotalMilliseconds:0} ms: {replaced} left the new file.");
        await File.WriteAllTextAsync(Lock(), "");
        Assert.Equal(ExitCode.Done, (await Run("rules", Document, "--confirm", "board_amends=silent")).Code);
        Assert.Equal(["by-laws.answers.yaml", "by-laws.md"], Files(Path(".")).Keys);

        string Lock() => Path(".by-laws.answers.yaml.lock");

        async Task<TimeSpan> Save(TimeSpan? killAfter)
        {
            Write("by-laws.answers.yaml", before);
            File.Delete(Lock());
            var program = OtherPrograms.ApparatDll;
            using var process = Process.Start(
                new ProcessStartInfo("dotnet", [program, "rules", Document, "--confirm", "expelled_by"])
                {
                    UseShellExecute = false,
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                }
            )!;
            while (!File.Exists(Lock()) && !process.HasExited)
                Thread.Sleep(1);
            var clock = Stopwatch.StartNew();
            SpinWait.SpinUntil(() => clock.Elapsed >= killAfter || !File.Exists(Lock()));
            var held = clock.Elapsed;
            process.Kill();
            await process.WaitForExitAsync();
            return held;
        }
    }

    private static SavedAnswers Parsed(string file) => AnswersFile.Read("a.yaml", Encoding.UTF8.GetBytes(file));

    private static ScenarioDraft With(string file, params string[] clauses) =>
        Import.Draft(Read(Text(clauses)), Importing.InventedByLaws.NoChoices with { Answers = Parsed(file) });
}
