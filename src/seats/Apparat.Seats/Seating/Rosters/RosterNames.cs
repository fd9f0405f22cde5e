namespace Apparat.Seats;

/// <summary>Tells a person's name in running text from the titles, employers and links around it.</summary>
internal static class RosterNames
{
    private const int MostWords = 6;
    private const int MostPartsBeforeAName = 2;

    private static readonly HashSet<string> Particles = WordScanner.Set(
        "de del della der den da di do dos du van von la le bin al el y ter"
    );

    private static readonly HashSet<string> Articles = WordScanner.Set("le la les el los las il der die das o os");

    private static readonly HashSet<string> Things = WordScanner.Set(
        "board council committee commission authority foundation association university college institute department office city county "
            + "district school library senate assembly court inc ltd llc corporation company group project projects services term terms seat "
            + "meeting meetings minutes agenda agendas policy report contact email phone about more home note notes the our this these all "
            + "each current new at large one two three four five six seven eight nine"
    );

    /// <summary>The name among the first parts of a line, which may open with a post; null if there is none.</summary>
    public static string? In(SeatPhrases line) =>
        line
            .Rest.Take(Math.Max(MostPartsBeforeAName, 1 + line.Rest.TakeWhile(IsPost).Count()))
            .Select(part => NameIn(part, mayGoOn: line.TellsOfASeat))
            .FirstOrDefault(name => name is not null);

    /// <summary>A first name or a handle that opens a line; null if there is none.</summary>
    public static string? SingleIn(SeatPhrases line) =>
        line.Rest is [var word, ..]
        && NonPersonRowWords.In(word) is [var only]
        && !NonPersonRowWords.IsPost(only)
        && !Things.Contains(only)
        && !NonPersonRowWords.IsGroup(word)
            ? word
            : null;

    public static bool IsPost(string part) =>
        part.Split(' ').Length < MostWords && NonPersonRowWords.In(part) is [.., var last] && NonPersonRowWords.IsPost(last);

    private static string? NameIn(string part, bool mayGoOn)
    {
        if (CellTextReader.IsVacant(part) && part.Split(' ').Length <= MostPartsBeforeAName)
            return part;
        var all = part.Split(' ').SkipWhile(word => word is [>= '0' and <= '9', .., '.']).ToList();
        var words = all.TakeWhile(IsOfAName).ToList();
        var own = NonPersonRowWords.In(string.Join(' ', words)).SkipWhile(NonPersonRowWords.IsPost).ToList();
        var name = string.Join(' ', words);
        var isWhole = words.Count == all.Count || (mayGoOn && !Articles.Contains(all[0].ToLowerInvariant()));
        var hasTwoWords = words.Count is > 1 and <= MostWords && own.Count > 1;
        return
            isWhole
            && hasTwoWords
            && !own.Exists(word => NonPersonRowWords.IsPost(word) || Things.Contains(word))
            && !NonPersonRowWords.IsGroup(name)
            ? name
            : null;
    }

    private static bool IsOfAName(string word) =>
        Particles.Contains(word)
        || (
            word.TrimStart('"', '“', '‘', '\'', '*') is [var first, ..]
            && char.IsLetter(first)
            && !char.IsLower(first)
            && !word.Any(char.IsDigit)
        );
}
