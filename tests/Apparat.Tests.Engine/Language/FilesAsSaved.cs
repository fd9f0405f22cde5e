using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>One table, scenario and bibliography, saved again as Excel, LibreOffice, Windows, telephones and people save and type them: all say the same.</summary>
public sealed class FilesAsSaved
{
    private const string People =
        "person,born,joined,holds,years,source\n"
        + "J\u00F6rg N\u00FA\u00F1ez,1960-03-04,2001-01-01,Board,12.5,declared\n"
        + "Celia,1955-11-30,1999-02-13,,1320.25,declared\n";

    private static readonly string Scenario =
        Reading.Club
        + "\ntables: {people: people.csv}\ntraits:\n  heads:\n    prestige: {base: 0.2, plus: {years: 0.01}, source: declared}\n";

    public static TheoryData<string> Encodings =>
        new("utf-8", "utf-8 marked", "utf-16", "utf-16 big-endian", "utf-32", "windows-1252", "decomposed");

    public static TheoryData<string> Forms =>
        new(
            "lines of Windows",
            "lines of old Macs",
            "semicolons",
            "tabs",
            "bars",
            "decimal commas",
            "thousands",
            "quotes",
            "spaces after commas",
            "headings in capitals",
            "headings with spaces",
            "a title above",
            "remarks above",
            "a separator line",
            "trailing commas",
            "blank lines",
            "rows of commas",
            "another column",
            "a fence",
            "zero bytes",
            "no-break spaces",
            "day first",
            "month first",
            "dots",
            "names of months",
            "with the time of day"
        );

    [Theory]
    [MemberData(nameof(Encodings))]
    public void A_file_is_read_however_its_letters_are_stored(string encoding)
    {
        Same(Read(Saved(People, encoding)));

        var scenario = Scenario
            .Replace("A club", "Le caf\u00E9 d\u2019\u00C9lan", StringComparison.Ordinal)
            .Replace("Anna", "Zo\u00EB", StringComparison.Ordinal);
        var read = new ScenarioReader(StandardLexicon.Instance).Read("scenario.yaml", Saved(scenario, encoding), _ =>
            Encoding.UTF8.GetBytes(People)
        );
        read.ShouldRead();
        Assert.Equal("Le caf\u00E9 d\u2019\u00C9lan", read.Scenario!.Name);
        Assert.Equal("Zo\u00EB", read.Scenario[read.Scenario.Cast.Contenders[0]].Name);
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void A_table_is_read_however_it_is_written(string form) => Same(Read(Encoding.UTF8.GetBytes(Written(People, form))));

    [Fact]
    public void A_file_that_is_not_in_Unicode_is_shown_as_Windows_1252_reads_it()
    {
        var western = Read(Saved(People, "windows-1252")).ShouldSay("APP142");
        Assert.Equal(2, western.Span.Line);
        Assert.Contains("J\u00F6rg N\u00FA\u00F1ez", western.Message);

        var russian = CodePagesEncodingProvider.Instance.GetEncoding(1251)!;
        var boris = russian.GetBytes(
            People.Replace("J\u00F6rg N\u00FA\u00F1ez", "\u0411\u043E\u0440\u0438\u0441", StringComparison.Ordinal)
        );
        Assert.Contains("Line 2 then says \"\u00C1\u00EE\u00F0\u00E8\u00F1,", Read(boris).ShouldSay("APP142").Message);

        byte[] mixed = [.. Encoding.UTF8.GetBytes(People), .. Saved("Zo\u00EB,1970-01-01,2001-01-01,,1,declared\n", "windows-1252")];
        Assert.Contains("Line 2 then says \"J\u00C3\u00B6rg", Read(mixed).ShouldSay("APP142").Message);

        byte[] strayFirst = [.. Saved(People, "windows-1252"), .. Encoding.UTF8.GetBytes("Zo\u00EB,1970-01-01,2001-01-01,,1,declared\n")];
        Assert.Contains("Line 4 then says \"Zo\u00C3\u00AB", Read(strayFirst).ShouldSay("APP142").Message);
    }

    [Fact]
    public void Bytes_that_are_no_letters_of_their_encoding_are_refused()
    {
        // The grave e of a Macintosh is a byte that Windows-1252 does not use.
        var mac = CodePagesEncodingProvider.Instance.GetEncoding("macintosh")!;
        Read(mac.GetBytes(People.Replace("J\u00F6rg N\u00FA\u00F1ez", "Hélène Côté", StringComparison.Ordinal))).ShouldSay("APP102");

        Assert.Equal(4, Read([.. Saved(People, "utf-8 marked"), 0xE9]).ShouldSay("APP102").Span.Line);
        Assert.Equal(4, Read([.. Saved(People, "utf-16"), 0x00, 0xDC]).ShouldSay("APP102").Span.Line);
    }

    [Fact]
    public void Utf16_needs_its_mark_also_where_few_bytes_are_zero() =>
        Read(Encoding.Unicode.GetBytes($"name\n{new string('\u0431', 200)}\n")).ShouldSay("APP102");

    [Theory]
    [InlineData("utf-16", "")]
    [InlineData("utf-16BE", "")]
    [InlineData("utf-16", "\u201C")]
    public void Utf16_needs_its_mark(string encoding, string start) =>
        Read(Encoding.GetEncoding(encoding).GetBytes(start + People)).ShouldSay("APP102");

    [Fact]
    public void Text_copied_from_a_terminal_loses_its_colours() =>
        Assert.Equal("title = {Rules}\n", PlainText.Of("\e[1;32mtitle = {Rules}\e[0m\n"));

    [Fact]
    public void A_record_without_rows_proves_nothing()
    {
        var read = Reading.With(
            Reading.Club + "\ntables: {record: record.csv}\nrecord: {covers: [Board], source: declared}",
            ("record.csv", "person,organ,from,until,source\n")
        );

        read.ShouldSay("APP147");
        Assert.Empty(read.Scenario!.Record.Covers);
    }

    [Theory]
    [InlineData("1.200", false)]
    [InlineData("2.000", false)]
    [InlineData("350.5", true)]
    public void A_point_between_thousands_is_not_taken_for_a_part_of_a_member(string count, bool isRead) =>
        Assert.Equal(isRead, Reading.Text(Reading.Club.Replace("40..60", count, StringComparison.Ordinal)).IsUsable);

    [Fact]
    public void Days_that_other_rows_settle_are_read_and_the_row_is_named()
    {
        var read = Read(Encoding.UTF8.GetBytes(Written(People, "month first")));

        var told = read.Diagnostics.First(d => d.Code == "APP144");
        Assert.Contains("the month comes first, as line 3 shows (\"11/30/1955\"): \"3/4/1960\" is 4 March 1960", told.Message);
    }

    [Fact]
    public void A_day_that_nothing_settles_is_asked_about_and_settled_by_a_line_in_the_file()
    {
        const string Open = "person,born,source\nCarl,3/4/1960,declared\n";

        var told = Read(Encoding.UTF8.GetBytes(Open)).ShouldSay("APP143");
        Assert.Contains("3 April 1960 or 4 March 1960", told.Message);
        Assert.Contains("# read as: day-first", told.Repair);

        foreach (var (line, month) in new[] { ("# read as: day-first\n", 4), ("\"# read as: month-first\",,\n", 3) })
            Assert.Equal(month, Read(Encoding.UTF8.GetBytes(line + Open)).Scenario!.Cast.People[0].Born!.Value.Month);
    }

    [Fact]
    public async Task Whoever_can_be_asked_is_asked_once()
    {
        var asked = new List<OpenReading>();
        await Task.Run(
            () =>
            {
                ReadingChoices.Current = new([], open =>
                {
                    asked.Add(open);
                    return "month-first";
                });
                // Two open days, read twice.
                for (var i = 0; i < 2; i++)
                    Assert.Equal(
                        new DateOnly(1960, 3, 4),
                        Read("person,born,source\nCarl,3/4/1960,declared\nDora,5/6/1971,declared\n"u8.ToArray())
                            .Scenario!.Cast.People[0]
                            .Born
                    );
                Assert.Equal(["month-first"], ReadingChoices.Current.Chosen);
            },
            TestContext.Current.CancellationToken
        );
        Assert.Single(asked);
    }

    [Theory]
    [InlineData("from: 01/01/2020\nuntil: 31/12/2021")]
    [InlineData("from: 1 January 2020\nuntil: December 31, 2021")]
    [InlineData("from: 1.1.2020\nuntil: 2021/12/31")]
    public void Days_of_a_scenario_are_read_as_people_type_them(string days)
    {
        var read = Reading.Text(Reading.Club.Replace("from: 2020-01-01\nuntil: 2021-12-31", days, StringComparison.Ordinal));

        read.ShouldRead();
        Assert.Equal((new DateOnly(2020, 1, 1), new DateOnly(2021, 12, 31)), (read.Scenario!.Calendar.From, read.Scenario.Calendar.Until));
    }

    [Theory]
    [InlineData("12,5", "12.5")]
    [InlineData("1.234,5", "1234.5")]
    [InlineData("1,234.5", "1234.5")]
    [InlineData("1 234", "1234")]
    [InlineData("1'234'567", "1234567")]
    [InlineData("1.234.567", "1234567")]
    [InlineData("0,125", "0.125")]
    [InlineData("12,5 %", "12.5%")]
    [InlineData("\uFF11\uFF12.5", "12.5")]
    [InlineData("\u0661\u0662", "12")]
    [InlineData("3.125", "3.125")]
    [InlineData("about 12", "about 12")]
    public void Numbers_are_read_as_people_type_them(string typed, string plain) =>
        Assert.Equal(
            plain,
            new DateNumberFormatDetector("a test", [], () => [(typed, 1)]).Number(typed, SourceSpan.Nowhere, new Diagnostics())
        );

    [Theory]
    [InlineData("1,234")]
    [InlineData("12,345")]
    public void A_comma_before_three_digits_is_asked_about_unless_others_settle_it(string typed)
    {
        var diagnostics = new Diagnostics();

        Assert.Null(new DateNumberFormatDetector("a test", [], () => [(typed, 1)]).Number(typed, SourceSpan.Nowhere, diagnostics));
        Assert.Equal("APP143", Assert.Single(diagnostics.All).Code);
        Assert.Equal(
            typed.Replace(',', '.'),
            new DateNumberFormatDetector("a test", [], () => [(typed, 1), ("7,5", 2)]).Number(typed, SourceSpan.Nowhere, new Diagnostics())
        );
        Assert.Equal(
            typed.Replace(",", "", StringComparison.Ordinal),
            new DateNumberFormatDetector("a test", [], () => [(typed, 1), ("7.5", 2)]).Number(typed, SourceSpan.Nowhere, new Diagnostics())
        );
    }

    [Theory]
    [InlineData("player,votes\nAnna,\nBert,30\nCarl,20\n", "empty-is-0", "Anna has", 3)]
    [InlineData("player,votes\nAnna,\nBert,30\nCarl,20\n", "empty-is-left-out", "Anna has", 2)]
    [InlineData("player,votes\nAnna,10\nBert,30\nTotal,40\n", "total-is-sum", "a total that does not vote", 2)]
    [InlineData("player,votes\nAnna,10\nBert,30\nTotal,40\n", "total-is-player", "a total that does not vote", 3)]
    public void A_player_without_votes_and_a_row_of_totals_are_asked_about(string table, string settled, string told, int players)
    {
        var open = GameReader.ReadText(table, "council.csv", "votes > half");
        Assert.Null(open.Game);
        Assert.Contains(told, Assert.Single(open.Diagnostics).Message.Replace("\"", "", StringComparison.Ordinal));

        Assert.Equal(players, GameReader.ReadText($"# read as: {settled}\n{table}", "council.csv", "votes > half").Game!.Players.Length);
    }

    private static ReadResult Read(byte[] people) =>
        new ScenarioReader(StandardLexicon.Instance).ReadText(Scenario, open: name => name == "people.csv" ? people : null);

    private static void Same(ReadResult read)
    {
        read.ShouldRead();
        var people = read.Scenario!.Cast.People;
        Assert.Equal(["J\u00F6rg N\u00FA\u00F1ez", "Celia", "Anna", "Bert"], people.Select(p => p.Name));
        Assert.Equal([new(1960, 3, 4), new(1955, 11, 30)], people.Take(2).Select(p => p.Born!.Value));
        Assert.Equal([new(2001, 1, 1), new(1999, 2, 13)], people.Take(2).Select(p => p.Joined!.Value));
        Assert.Equal([1, 0], people.Take(2).Select(p => p.Holds.Length));
        Assert.Equal([12.5, 1320.25], people.Take(2).Select(p => p.Attributes["years"]));
    }

    private static byte[] Saved(string text, string encoding) =>
        encoding switch
        {
            "utf-8" => Encoding.UTF8.GetBytes(text),
            "utf-8 marked" => [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(text)],
            "utf-16" => [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(text)],
            "utf-16 big-endian" => [.. Encoding.BigEndianUnicode.Preamble, .. Encoding.BigEndianUnicode.GetBytes(text)],
            "utf-32" => [.. Encoding.UTF32.Preamble, .. Encoding.UTF32.GetBytes(text)],
            "windows-1252" => CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetBytes(text),
            _ => Encoding.UTF8.GetBytes(
                text.Replace("\u00F6", "o\u0308", StringComparison.Ordinal)
                    .Replace("\u00FA", "u\u0301", StringComparison.Ordinal)
                    .Replace("\u00F1", "n\u0303", StringComparison.Ordinal)
                    .Replace("\u00E9", "e\u0301", StringComparison.Ordinal)
                    .Replace("\u00C9", "E\u0301", StringComparison.Ordinal)
                    .Replace("\u00EB", "e\u0308", StringComparison.Ordinal)
            ),
        };

    private static string Written(string table, string form)
    {
        string[][] rows = [.. table.TrimEnd('\n').Split('\n').Select(r => r.Split(','))];
        string Joined(string separator, Func<string, int, string> cell) =>
            string.Concat(rows.Select(r => string.Join(separator, r.Select(cell)) + "\n"));
        string Days(string format) =>
            Joined(",", (c, _) =>
                DateOnly.TryParseExact(c, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                    ? day.ToString(format, CultureInfo.InvariantCulture)
                    : c
            );
        return form switch
        {
            "lines of Windows" => table.Replace("\n", "\r\n", StringComparison.Ordinal),
            "lines of old Macs" => table.Replace('\n', '\r'),
            "semicolons" => Joined(";", (c, _) => c),
            "tabs" => Joined("\t", (c, _) => c),
            "bars" => Joined("|", (c, _) => c),
            "decimal commas" => Joined(";", (c, i) => i == 4 ? c.Replace('.', ',') : c),
            "thousands" => Joined(";", (c, i) => i == 4 ? c.Replace('.', ',').Replace("1320", "1.320", StringComparison.Ordinal) : c),
            "quotes" => Joined(",", (c, _) => $"\"{c}\""),
            "spaces after commas" => Joined(", ", (c, i) => i == 3 ? $"\"{c}\"" : c),
            "headings in capitals" => table.Replace(
                table[..table.IndexOf('\n', StringComparison.Ordinal)],
                "PERSON,BORN,JOINED,HOLDS,YEARS,SOURCE",
                StringComparison.Ordinal
            ),
            "headings with spaces" => table.Replace(
                table[..table.IndexOf('\n', StringComparison.Ordinal)],
                "Person ,Born ,Joined ,Holds ,Years ,Source ",
                StringComparison.Ordinal
            ),
            "a title above" => "Members of the club,,,,,\n,,,,,\n" + table,
            "remarks above" => "# Exported: 2024-12-12, by hand\n" + table,
            "a separator line" => "sep=,\n" + table,
            "trailing commas" => table.Replace("\n", ",,\n", StringComparison.Ordinal),
            "blank lines" => table.Replace("Celia", "\n  \nCelia", StringComparison.Ordinal) + "\n\n",
            "rows of commas" => table + ",,,,,\n,,,,,\n",
            "another column" => string.Concat(
                table.TrimEnd('\n').Split('\n').Select((r, i) => $"{r},{(i == 0 ? "Remarks" : "checked")}\n")
            ),
            "a fence" => $"```csv\n{table}```\n",
            "zero bytes" => table.Replace("Celia", "Celia\0\0", StringComparison.Ordinal),
            "no-break spaces" => table.Replace(' ', '\u00A0').Replace("Board", "\u200BBoard\u202F", StringComparison.Ordinal),
            "day first" => Days("dd/MM/yyyy"),
            "month first" => Days("M/d/yyyy"),
            "dots" => Days("d.M.yyyy"),
            "names of months" => Days("d MMM yyyy"),
            "with the time of day" => Days("yyyy-MM-dd").Replace("-04,", "-04 00:00:00,", StringComparison.Ordinal),
            _ => throw new ArgumentOutOfRangeException(nameof(form)),
        };
    }
}
