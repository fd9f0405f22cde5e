namespace Apparat.Files;

/// <summary>Counts the automatic numbers of Rich Text, for files that do not spell them out (RTF 1.5, "List Table" and "List Override Table").</summary>
internal sealed class RtfListNumbering
{
    private const int Levels = 9;
    private const int Bullet = 23;
    private const int LeadingZero = 22;
    private const int NoNumber = 255;

    private readonly Dictionary<int, Definition> lists = [];
    private readonly Dictionary<int, Definition> overrides = [];
    private Definition open = new();
    private bool isOverride;

    /// <summary>Takes a control word of either table.</summary>
    public void Obey(string word, int number)
    {
        if (word is "list" or "listoverride")
            (open, isOverride) = (new(), word is "listoverride");
        else if (word is "listid" && isOverride)
            open.List = lists.GetValueOrDefault(number);
        else if (word is "listid" or "ls")
            (isOverride ? overrides : lists)[number] = open;
        else if (word == (isOverride ? "lfolevel" : "listlevel") && open.Levels.Count < Levels)
            open.Levels.Add(new());
        else if (open.Levels is [.., var level])
            open.Levels[^1] = word switch
            {
                "levelnfc" or "levelnfcn" => level with { Format = number },
                "levelstartat" => level with { Start = number },
                "levellegal" => level with { IsLegal = number != 0 },
                "levelnorestart" => level with { CountsOn = number != 0 },
                _ => level,
            };
    }

    /// <summary>Takes the text of a level: its length, and then signs among which 0 to 8 stand for the numbers of the levels.</summary>
    public void SetPattern(string text)
    {
        if (open.Levels is [.., var level] && text is [var length, .. var signs])
            open.Levels[^1] = level with { Pattern = signs[..Math.Min(length, signs.Length)] };
    }

    /// <summary>The label of the next paragraph in a list; empty if there is no such list.</summary>
    public string Next(int index, int depth)
    {
        if (overrides.GetValueOrDefault(index) is not { List: { } list } own || depth < 0 || depth >= list.Levels.Count)
            return "";
        var levels = list
            .Levels.Select((level, i) => own.Levels.ElementAtOrDefault(i) is { Pattern: not null } other ? other : level)
            .ToList();
        // An override starts the count again when it is first used. Its own counts only remember that.
        list.Counts[depth] =
            own.Counts[depth] is null && own.Levels.ElementAtOrDefault(depth)?.Start is { } start ? start : list.Counts[depth] + 1;
        own.Counts[depth] = 0;
        for (var i = 0; i < levels.Count; i++)
            list.Counts[i] =
                i <= depth ? list.Counts[i] ?? levels[i].Start ?? 1
                : levels[i].CountsOn ? list.Counts[i]
                : null;
        string Numeral(int i) =>
            levels[i].Format is NoNumber
                ? ""
                : ClauseNumerals
                    .Write(list.Counts[i] ?? 1, levels[depth].IsLegal && i < depth ? NumeralStyle.Decimal : StyleOf(levels[i].Format))
                    .PadLeft(levels[i].Format is LeadingZero ? 2 : 1, '0');
        return levels[depth].Format is Bullet
            ? ExtractedLine.Bullet
            : string.Concat((levels[depth].Pattern ?? "").Select(sign => sign <= depth ? Numeral(sign) : $"{sign}"));
    }

    private static NumeralStyle StyleOf(int format) =>
        format switch
        {
            1 => NumeralStyle.UpperRoman,
            2 => NumeralStyle.LowerRoman,
            3 => NumeralStyle.UpperLetter,
            4 => NumeralStyle.LowerLetter,
            6 => NumeralStyle.Word,
            _ => NumeralStyle.Decimal,
        };

    private sealed record Level(int Format = 0, int? Start = null, string? Pattern = null, bool IsLegal = false, bool CountsOn = false);

    private sealed class Definition
    {
        public List<Level> Levels { get; } = [];

        public int?[] Counts { get; } = new int?[RtfListNumbering.Levels];

        /// <summary>For an override, the list that it changes.</summary>
        public Definition? List { get; set; }
    }
}
