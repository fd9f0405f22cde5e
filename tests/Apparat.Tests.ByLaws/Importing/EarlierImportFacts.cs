namespace Apparat.Tests.Importing;

/// <summary>A folder that version 0.2.0 saved. It read each topic as part of its sentence, and cited Part B of Section 2 as "B".</summary>
public sealed class EarlierImportFacts
{
    private static readonly ImportFolder Folder = new(InventedByLaws.PathOf("../Earlier/by-laws"));
    private static readonly string Text = File.ReadAllText(InventedByLaws.PathOf("../Earlier/by-laws.txt"));

    [Fact]
    public void Its_choice_and_the_id_that_its_factor_names_are_kept()
    {
        var document = Read(Text);

        var removal = Import.Draft(document, Folder.Choices(new(2027, 1, 1)).Choices).Sentences[^1];

        Assert.True(Folder.IsVersionOf(document));
        Assert.Equal(("B", "2.B"), (removal.Source.Id, removal.Source.Number));
        Assert.Equal(["Members dismiss any Director by two thirds"], removal.Readings);
    }

    [Fact]
    public void It_is_out_of_date_only_if_the_document_has_changed()
    {
        Assert.True(Folder.WasOnlyReadDifferently(Read(Text)));
        Assert.False(Folder.WasOnlyReadDifferently(Read(Text.Replace("may expel", "may not expel", StringComparison.Ordinal))));
        Assert.False(Folder.WasOnlyReadDifferently(Read(Text[..Text.IndexOf("Part B", StringComparison.Ordinal)])));
    }

    private static ImportedDocument Read(string text) => Import.Read(Samples.Bytes("txt", text), "by-laws.txt");
}
