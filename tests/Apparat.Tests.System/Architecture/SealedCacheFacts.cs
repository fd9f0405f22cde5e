namespace Apparat.Tests;

public sealed class SealedCacheFacts : AtTheConsole
{
    private SealedCache Cache => new(Path("."), ".entry");

    [Fact]
    public void An_entry_counts_only_under_its_own_name_and_origin()
    {
        Cache.Write("one", "today", stream => stream.WriteByte(7));
        File.Copy(Path("one.entry"), Path("other.entry"));

        Assert.Equal("7", Read("one", "today"));
        Assert.Null(Read("one", "yesterday"));
        Assert.Null(Read("other", "today"));

        string? Read(string name, string origin) => Cache.Read(name, origin, stream => $"{stream.ReadByte()}");
    }

    [Fact]
    public void Pruning_keeps_what_was_used_last_and_clearing_only_other_files()
    {
        foreach (var (name, day) in new[] { ("a.entry", 3), ("b.entry", 1), ("c.entry", 2), ("notes.txt", 0) })
            File.SetLastAccessTimeUtc(Write(name, ""), DateTime.UnixEpoch.AddDays(day));

        Cache.Prune(2, _ => 1);
        Assert.Equal(["a.entry", "c.entry", "notes.txt"], Files(Path(".")).Keys);

        Cache.Clear();
        Assert.Equal(["notes.txt"], Files(Path(".")).Keys);
    }

    [Fact]
    public void A_stored_meeting_depends_on_every_library_that_a_draft_uses()
    {
        var used = typeof(ScenarioDraft).Assembly.GetReferencedAssemblies().Select(one => one.FullName);

        Assert.Subset(
            StoredMeeting.Readers.Select(type => type.Assembly.FullName!).ToHashSet(),
            used.Where(name => name.StartsWith("Apparat", StringComparison.Ordinal)).ToHashSet()
        );
    }
}
