namespace Apparat.History;

/// <summary>Packs and reads the tokens of a record's texts. They have no verbs and roles yet, as <see cref="Lexer.Shared"/> gives them.</summary>
internal static class PackedTokens
{
    public static void Write(PackWriter pack, LexedTexts lexed, NamedEntityIndex glossary)
    {
        var names = glossary.All;
        var alike = lexed.Tokens.Values.SelectMany(tokens => tokens).Distinct().GroupBy(token => Signature(token, names)).ToList();
        var numbers = alike.SelectMany((same, number) => same.Select(token => (token, number))).ToDictionary();
        pack.Each(alike, same => Write(pack, same.First(), names));
        pack.Each(lexed.Tokens, text =>
        {
            pack.Text(text.Key);
            pack.Each(text.Value, token => pack.Number(numbers[token]));
        });
        pack.Each(lexed.Spellings, word =>
        {
            pack.Text(word.Key);
            pack.Text(word.Value);
        });
    }

    public static LexedTexts Read(PackReader pack, NamedEntityIndex glossary)
    {
        var names = glossary.All;
        var all = pack.Each(() => ReadToken(pack, names));
        var count = pack.Number();
        var texts = new Dictionary<string, List<SentenceToken>>(count);
        while (texts.Count < count)
        {
            var (text, length) = (pack.Text(), pack.Number());
            var tokens = new List<SentenceToken>(length);
            for (var at = 0; at < length; at++)
                tokens.Add(all[pack.Number()]);
            texts.Add(text, tokens);
        }
        return new(texts, new(pack.Each(() => KeyValuePair.Create(pack.Text(), pack.Text()))));
    }

    private static string Signature(SentenceToken token, List<NamedEntity> names)
    {
        var alone = new PackWriter();
        Write(alone, token, names);
        return Convert.ToBase64String(alone.ToBytes());
    }

    private static void Write(PackWriter pack, SentenceToken token, List<NamedEntity> names)
    {
        pack.Text(token.Text);
        pack.Number((int)token.Kind);
        pack.Texts(token.Keys);
        pack.OptionalNumber(token.Name is null ? null : names.IndexOf(token.Name));
        pack.Fraction(token.Number);
        pack.Flag(token.IsPossessive);
        pack.Flag(token.IsUnknownName);
        if (pack.Has(token.Time))
            Write(pack, token.Time!);
    }

    private static SentenceToken ReadToken(PackReader pack, List<NamedEntity> names) =>
        new(pack.Text(), (TokenKind)pack.Number())
        {
            Keys = pack.Texts(),
            Name = pack.OptionalNumber() is { } name ? names[name] : null,
            Number = pack.Fraction(),
            IsPossessive = pack.Flag(),
            IsUnknownName = pack.Flag(),
            Time = pack.Flag() ? ReadTime(pack) : null,
        };

    private static void Write(PackWriter pack, TimePhrase time)
    {
        if (pack.Has(time.Days))
        {
            pack.Number((int)time.Days!.Word);
            pack.Days(time.Days.First);
            pack.Days(time.Days.Last);
        }
        pack.Flag(time.IsRough);
    }

    private static TimePhrase ReadTime(PackReader pack) =>
        new(pack.Flag() ? new((DaysWord)pack.Number(), pack.Days(), pack.OptionalDays()) : null, pack.Flag());
}
