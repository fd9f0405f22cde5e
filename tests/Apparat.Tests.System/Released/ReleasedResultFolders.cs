namespace Apparat.Tests;

/// <summary>Result folders that version 0.1.0 wrote.</summary>
public sealed class ReleasedResultFolders : OnReleasedFiles
{
    [Fact]
    public async Task A_folder_of_another_program_with_our_results_verifies_until_a_sentence_in_it_is_changed()
    {
        await Run("run", Path("monthly/scenario"), "--runs", "2", "--acts", "1", "--out", Path("other"));
        await Replace("other/provenance.json", $"\"{ProgramVersion.Program}\"", "\"0.1.0\"");
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("other"))).Code);

        await Replace("other/acts.csv", " the ", " a ");

        Assert.Equal(ExitCode.Findings, (await Run("verify", Path("other"))).Code);

        async Task Replace(string file, string text, string by) =>
            Write(file, (await File.ReadAllTextAsync(Path(file))).Replace(text, by, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("whole")]
    [InlineData("monthly")]
    public async Task Runs_from_before_a_correction_of_the_model_are_not_taken_for_damage(string folder)
    {
        var said = await Run("verify", Path(folder));

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains("Apparat 0.1.0, results version 1", said.Out.Split('\n')[0], StringComparison.Ordinal);
        Assert.Contains("do not mean that the folder is damaged", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Slices_merge_into_the_folder_that_the_release_wrote_in_one_piece()
    {
        await Run("merge", Path("part1"), Path("part2"), "--out", Path("merged"));

        Same(Path("whole"), Path("merged"));
    }
}
