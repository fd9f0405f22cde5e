namespace Apparat.Tests.ByLaws;

public sealed class PhraseNameFacts
{
    [Fact]
    public void The_build_gives_each_entry_of_a_list_one_value_that_leads_back_to_its_name()
    {
        var written = File.ReadLines(Path.Combine(Repository.Root, "src/by-laws/Apparat.Sentences/Phrases/motions.txt"))
            .Where(line => line is [not '#', ..])
            .Select(line => line[..line.IndexOf(':')]);
        var generated = Enum.GetValues<MotionPhrase>();

        Assert.Equal(written.Distinct().Order(StringComparer.Ordinal), generated.Select(entry => entry.Name));
        Assert.All(generated, entry => Assert.Equal(entry, MotionPhrase.Find(entry.Name)));
        Assert.DoesNotContain(default, generated);
        Assert.Null(MotionPhrase.Find("second-lok"));
        // The files have "second-look: …", "quorum!: …" and "by-board 4: …".
        Assert.Equal(["second-look", "quorum", "by-board"], [MotionPhrase.SecondLook.Name, Subject.Quorum.Name, Clue.ByBoard.Name]);
    }
}
