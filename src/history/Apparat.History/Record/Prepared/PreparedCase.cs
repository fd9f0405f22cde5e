namespace Apparat.History;

/// <summary>
/// A case with its tables read and its texts cut into tokens, which is most of the work before a first search. The build of the site
/// makes the file again each time, and only that build reads it, so it has no version.
/// </summary>
internal static class PreparedCase
{
    /// <summary>Where it lies, seen from the scenario.</summary>
    public const string FileName = "record/prepared.bin";

    public static byte[] Pack(EssayCase whole)
    {
        var (pack, material, glossary) = (new PackWriter(), whole.Material(CancellationToken.None), new NamedEntityIndex(whole.Tables));
        new CaseTablesWriter(pack).Tables(whole.Tables);
        pack.Text(whole.Question);
        pack.Each(material.Causes, cause => Write(pack, cause));
        pack.Each(material.Defeats, defeat => Write(pack, defeat));
        PackedTokens.Write(pack, Lexed(whole.Tables, material, glossary), glossary);
        return pack.ToBytes();
    }

    /// <summary>Null unless the case has such a file.</summary>
    /// <param name="open">Gives the bytes of a file beside the scenario, or null.</param>
    public static EssayCase? Open(Func<string, byte[]?> open)
    {
        if (open(FileName) is not { } bytes)
            return null;
        var pack = new PackReader(bytes);
        var (tables, question) = (new CaseTablesReader(pack).Tables(), pack.Text());
        var material = new EssayMaterial(pack.Each(() => ReadCause(pack)), pack.Each(() => ReadDefeat(pack)));
        var glossary = new NamedEntityIndex(tables);
        var lexer = new Lexer(glossary, PackedTokens.Read(pack, glossary));
        return new(tables, question, new(() => new(tables, lexer)), _ => material, open);
    }

    // The texts that every question and every essay have the lexer read.
    private static LexedTexts Lexed(CaseTables tables, EssayMaterial material, NamedEntityIndex glossary)
    {
        var texts = new Dictionary<string, List<SentenceToken>>();
        var finder = new FactFinder(tables, new(glossary) { AfterScan = (text, tokens) => texts[text] = tokens });
        _ = new RecordSearch(finder).Topics;
        _ = EssayMarker.Mark(finder, material, [], CancellationToken.None);
        return new(texts, finder.Lexer.Spellings);
    }

    private static void Write(PackWriter pack, CauseMaterial cause)
    {
        pack.OptionalNumber(cause.Card);
        pack.Each(cause.Evidence, fact =>
        {
            pack.Text(fact.When);
            pack.Text(fact.Text);
            pack.Text(fact.Source);
            pack.Text(fact.Confidence);
        });
        pack.Text(cause.Recount);
    }

    private static CauseMaterial ReadCause(PackReader pack) =>
        new(pack.OptionalNumber(), pack.Each(() => new CardFact(pack.Text(), pack.Text(), pack.Text(), pack.Text())), pack.OptionalText());

    private static void Write(PackWriter pack, RecordedDefeatOfRivals defeat)
    {
        pack.Text(defeat.Rivals);
        pack.Texts(defeat.Names);
        pack.Number(defeat.Year);
        pack.Text(defeat.Fact);
    }

    private static RecordedDefeatOfRivals ReadDefeat(PackReader pack) => new(pack.Text(), pack.Texts(), pack.Number(), pack.Text());
}
