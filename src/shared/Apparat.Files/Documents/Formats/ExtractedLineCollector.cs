namespace Apparat.Files;

/// <summary>Collects the lines of one file, and keeps the work on it within limits.</summary>
internal sealed class ExtractedLineCollector(string fileName, CancellationToken cancel)
{
    public const int MostDepth = 128;
    public const int MostUnpackedBytes = 128 << 20;
    public const int MostLetters = 6_000_000;
    private const int MostLines = 200_000;
    private const int MostUnreadParts = 50;
    private const int WordsOfAPlace = 6;

    private long letters;
    private long unpacked;

    public List<ExtractedLine> Lines { get; } = [];

    public List<string> Notices { get; } = [];

    public List<UnreadPart> Unread { get; } = [];

    /// <summary>The files that it includes, as it names them.</summary>
    public List<string> Included { get; } = [];

    public HashSet<int> RecognisedPages { get; } = [];

    public SortedSet<int> PagesWithBalloons { get; } = [];

    /// <summary>The white words on white that were left out.</summary>
    public List<string> WhiteWords { get; } = [];

    public required IDocumentPrograms? Programs { get; init; }

    /// <summary>Takes the share of the file that has been read.</summary>
    public required Action<double> Report { get; init; }

    public MarkedVersion View { get; init; }

    /// <summary>The marks that have turned up so far.</summary>
    public ChangeMarks Marks { get; private set; }

    public bool HasPictures { get; private set; }

    public bool HasUnknownMarkup { get; set; }

    public List<string> RunningHeads { get; } = [];

    public string FileName => fileName;

    public CancellationToken Cancel => cancel;

    /// <summary>Text with single spaces, and without the signs that would command a terminal.</summary>
    public static string Folded(string text)
    {
        var plain = PlainText.Of(text);
        if (plain.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            plain = string.Concat(plain.EnumerateRunes().Select(Typed));
        return string.Join(' ', plain.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    public string[] Split(string text) => text.AsSpan().Count('\n') > 2 * MostLines ? throw TooLong() : text.Split('\n');

    public void Add(ExtractedLine line)
    {
        cancel.ThrowIfCancellationRequested();
        letters += line.Text.Length;
        if (letters > MostLetters || Lines.Count >= MostLines)
            throw TooLong();
        if (Folded(FormulaTextReader.Rendered(Unstruck(line.Text), this)) is { Length: > 0 } text)
            Lines.Add(line with { Text = text, Bold = Folded(line.Bold), Margin = Folded(line.Margin) });
    }

    public void Tell(string notice)
    {
        if (!Notices.Contains(notice))
            Notices.Add(notice);
    }

    public void TellOfUnread(string notice, params IReadOnlyList<int> pages)
    {
        if (Unread.Count >= MostUnreadParts || Notices.Contains(notice))
            return;
        Unread.Add(new(fileName, pages, notice));
        Tell(notice);
    }

    /// <summary>Names something in a sentence that prints and cannot be read, and gives what stands in its place.</summary>
    public string Omit(string what, string wordsBefore)
    {
        var last = string.Join(' ', Folded(wordsBefore).Split(' ').TakeLast(WordsOfAPlace));
        TellOfUnread(
            $"The {what} {(last.Length > 0 ? $"after \"{last}\"" : "at the start of a paragraph")} was not read, and is shown as [{what}]. Type what it says in its place."
        );
        return $"[{what}]";
    }

    public void TellOfCondition(string condition) =>
        Tell(
            $"Some text is shown only on a condition that Apparat cannot follow: {Folded(condition)}. It was read as shown. If it is not, use the PDF."
        );

    public void TellOfChanges(ChangeMarks kind = ChangeMarks.Struck)
    {
        Marks |= kind;
        if (View == MarkedVersion.Accepted)
            Tell("The document has tracked changes or crossed-out words. Apparat reads it as if all changes were accepted.");
    }

    /// <summary>Takes note of how some words are marked.</summary>
    public void Observe(TextAppearance look)
    {
        if (look.HasFlag(TextAppearance.Struck))
            TellOfChanges();
        else if (look.HasFlag(TextAppearance.Inserted))
            Marks |= ChangeMarks.Inserted;
        else if (look.HasFlag(TextAppearance.Underlined))
            Marks |= ChangeMarks.Underlined;
    }

    /// <summary>Whether words with this look belong only to the other version.</summary>
    public bool Drops(TextAppearance look) =>
        View switch
        {
            MarkedVersion.Accepted => look.HasFlag(TextAppearance.Struck),
            MarkedVersion.Rejected => look.HasFlag(TextAppearance.Inserted),
            _ => look.HasFlag(TextAppearance.Underlined) && !look.HasFlag(TextAppearance.Struck),
        };

    public bool Prints(TextAppearance look) => !look.HasFlag(TextAppearance.Hidden) && !Drops(look);

    /// <summary>Words as the eye gets them: white on white leaves a gap, and is noted.</summary>
    public string Seen(string words, TextAppearance look)
    {
        if (!look.IsWhiteOnWhite())
            return words;
        if (words.Any(char.IsLetterOrDigit))
            WhiteWords.Add(Folded(words));
        return string.Concat(words.Select(sign => char.IsWhiteSpace(sign) ? sign : ' '));
    }

    /// <summary>Whether a sign follows its word without a space, even where a space stood before dropped words.</summary>
    public static bool Clings(char sign) => sign is '.' or ',' or ';' or ':' or ')';

    /// <summary>Takes note of a picture in a word processor's file. A large one may be a scanned page.</summary>
    public void AddPicture(double? widthInInches, double? heightInInches)
    {
        HasPictures = true;
        if (widthInInches >= 4.5 && heightInInches >= 3)
            TellOfUnread("A large picture was not read. If it shows rules, save the document as a PDF, which Apparat can read as a scan.");
    }

    public void TellOfIncluded(string name)
    {
        Included.Add(name);
        TellOfUnread($"The document includes the file \"{Folded(name)}\", which was not read. Use a PDF of the whole document.");
    }

    /// <summary>The advice where another program is needed.</summary>
    public string HowToUse(string program) =>
        Programs is null ? $"use \"apparat open\" on a computer with {program}" : $"install {program}";

    /// <summary>Unpacks something that is dropped again, and so does not add up.</summary>
    public T Briefly<T>(Func<T> unpack)
    {
        var before = unpacked;
        var result = unpack();
        unpacked = before;
        return result;
    }

    /// <summary>Counts bytes that come out of a compressed part: a small file can hold gigabytes.</summary>
    public void CountUnpacked(long bytes)
    {
        cancel.ThrowIfCancellationRequested();
        unpacked += bytes;
        if (unpacked > MostUnpackedBytes)
            throw TooLong();
    }

    public DocumentException Refusal(DocumentProblem problem, string predicate, Exception? cause = null) =>
        new(problem, $"{Folded(fileName)} {predicate}.", cause);

    public DocumentException TooLong() =>
        Refusal(DocumentProblem.TooLarge, "holds more than Apparat reads (about 2,000 pages): save the by-laws as a file of their own");

    public DocumentException TooDeep() =>
        Refusal(DocumentProblem.TooLarge, "has parts nested more deeply than Apparat reads: save it as plain text");

    public DocumentException Broken(Exception? cause = null) =>
        Refusal(DocumentProblem.Broken, "is damaged or incomplete: download or save it again", cause);

    public DocumentException Locked() => Refusal(DocumentProblem.Locked, "is locked with a password: open it and save a copy without one");

    // Plain text crosses out a letter with a stroke that follows it.
    private string Unstruck(string text)
    {
        const char Stroke = '\u0336';
        if (!text.Contains(Stroke))
            return text;
        TellOfChanges();
        if (View != MarkedVersion.Accepted)
            return text.Replace($"{Stroke}", "");
        var kept = new System.Text.StringBuilder();
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] == Stroke || text.AsSpan(i + 1) is [Stroke, ..])
                continue;
            while (i > 0 && text[i - 1] == Stroke && Clings(text[i]) && kept is [.., ' '])
                kept.Length--;
            kept.Append(text[i]);
        }
        return kept.ToString();
    }

    private static string Typed(System.Text.Rune sign) =>
        sign.Value switch
        {
            < ' ' or (>= 0x7F and <= 0x9F) or 0xFFFE or 0xFFFF => " ",
            0x2010 or 0x2011 => "-",
            0x2044 or 0x2215 or 0xFF0F => "/",
            >= 0x2160 and <= 0x216B => ClauseNumerals.Write(sign.Value - 0x215F, NumeralStyle.UpperRoman),
            >= 0x2170 and <= 0x217B => ClauseNumerals.Write(sign.Value - 0x216F, NumeralStyle.LowerRoman),
            // Numbers in circles and in brackets, and wide digits.
            >= 0x2460 and <= 0x2487 => Invariant($"({((sign.Value - 0x2460) % 20) + 1})"),
            >= 0xFF10 and <= 0xFF19 => Invariant($"{sign.Value - 0xFF10}"),
            0xFB00 => "ff",
            0xFB01 => "fi",
            0xFB02 => "fl",
            0xFB03 => "ffi",
            0xFB04 => "ffl",
            // Word takes its bullets from symbol fonts, whose signs have private codes.
            >= 0xF020 and <= 0xF0FF => ExtractedLine.Bullet,
            _ => sign.ToString(),
        };
}
