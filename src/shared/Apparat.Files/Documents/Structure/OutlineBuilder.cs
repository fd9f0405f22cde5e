using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Sorts paragraphs into sections, and takes numbers and headings off their text.</summary>
internal sealed partial class OutlineBuilder(Dictionary<string, double> ranks)
{
    private const int LongestMarkedHeading = 200;
    private const int MostLabelsInARow = 4;
    private const int MostLookedAhead = 20;

    // By the number of the part around them, and by whether they are digits.
    private readonly Dictionary<(string Outer, bool IsDecimal), int> lastBareNumbers = [];
    private OutlineSection current = new(parent: null, 0) { HasContent = true };
    private IEnumerable<PlacedText> ahead = [];

    public List<OutlineSection> Sections { get; } = [];

    /// <summary>Headings and paragraphs in the order of the document.</summary>
    public List<OutlinePassage> Entries { get; } = [];

    [GeneratedRegex(
        @"^(?<heading>[^.:?–—]{2,100}?[.:?]?)((?<=[.:?]) | ?[–—] ?| --? )(?=[\p{Lu}“""(]|(?<=: )[0-9].{0,80} (shall|may|must) )",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex RunIn { get; }

    [GeneratedRegex(@"^([IVX]{1,5}|([IVX]{1,5}|[0-9]{1,3})(\.[A-Za-z0-9]{1,4}){1,6})$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NumberAnchor { get; }

    public void Add(PlacedText passage, IEnumerable<PlacedText> following)
    {
        ahead = following.Take(MostLookedAhead);

        // "Note" on a line of its own makes a note of the next paragraph.
        var followsNoteTitle =
            Entries is [.., { Aside: not null, Passage.Text: var title }] && NonRuleWords.Note.Match(title).Length == title.Length;
        if (
            passage.Format.IsNote
            || NonRuleWords.Note.IsMatch(passage.Text)
            || (followsNoteTitle && passage.Format.HeadingLevel == 0 && NumberingLabel.Read(passage.Text) is null)
        )
        {
            Entries.Add(new(passage.Format.IsNote ? new(parent: null, 0) : current, passage, NonRuleTextMarker.Note));
            return;
        }
        var isContinued = ahead.FirstOrDefault() is { } next && BeginsInSmallLetters(next.Text);
        var level =
            IsMarkedHeading(passage) && !(isContinued && (ProseHeuristics.HasVerb(passage.Text) || ProseHeuristics.OpensList(passage.Text)))
                ? passage.Format.HeadingLevel
                : 0;
        var rest = OpenNumbers(passage, level);
        var isNumbered = rest != passage;
        var anchor = passage.Format.Anchor is { } name && NumberAnchor.IsMatch(name) ? name : null;
        if (!isNumbered && anchor is not null && level == 0)
            Open(ParentSectionFinder.Numbered(current, NumberingLabel.Bullet, passage.Format.Indent, 0));
        var topic = passage.Topic;
        var isRemark = topic is not null && IsRemark(topic.Text);
        if (topic is not null && !isRemark)
            AddRunIn(topic);
        if (rest.Text.Length > 0)
            AddWords(rest, level, isNumbered, isContinued);
        if (isRemark)
            Entries.Add(new(new(parent: null, 0), topic!, NonRuleTextMarker.Note));
        current.Anchor ??= anchor;
    }

    // A margin may also hold a comment or a reference to a law.
    private static bool IsRemark(string margin) =>
        margin.Any(char.IsAsciiDigit)
        || NonRuleWords.Note.IsMatch(margin)
        || (margin[^1] == '.' && (ProseHeuristics.IsStatement(margin) || BeginsLikeSentence(margin)));

    private static bool BeginsLikeSentence(string text) =>
        text.Split(' ') is [var first, _, _, _, _, ..] && SentenceSplitter.Openers.Contains(first);

    private static bool BeginsInSmallLetters(string text) => text.AsSpan(NumberingLabel.Read(text)?.Length ?? 0) is [>= 'a' and <= 'z', ..];

    // Lawyers' templates use heading styles for whole clauses, to get their numbers.
    private static bool IsMarkedHeading(PlacedText passage)
    {
        if (passage.Format.HeadingLevel == 0 || passage.Text.Length > LongestMarkedHeading)
            return false;
        var words = NumberingLabel.After(passage.Text);
        return words.Length == 0
            || (
                !char.IsLower(words[0])
                && (!ProseHeuristics.EndsPhrase(words) || ProseHeuristics.IsHeading(words, isBold: words.AsSpan().Count(' ') < 4))
            );
    }

    private PlacedText OpenNumbers(PlacedText passage, int level)
    {
        // A page may show the number twice, once as a badge: "4 Article 4: Officers".
        if (
            (NumberingLabel.Read(passage.Text) ?? NumberingLabel.ReadBare(passage.Text)) is { Word: "", IsBullet: false } badge
            && NumberingLabel.Read(passage.Text[badge.Length..]) is { Word: not "" } named
            && named.Meanings.Any(meaning => meaning.Value == badge.Meanings[0].Value)
        )
            passage = passage.From(badge.Length);
        for (
            var i = 0;
            i < MostLabelsInARow && (NumberingLabel.Read(passage.Text) ?? (i == 0 ? BareNumber(passage, level) : null)) is { } label;
            i++
        )
        {
            var isGlued = passage.Text.AsSpan(0, label.Length) is [.., not ' '];
            var offset = passage.Offset;
            passage = passage.From(label.Length);
            // "4(b)" repeats the number of "4(a)".
            if (
                isGlued
                && passage.Text is ['(', ..]
                && current.Path.Any(s => (s.Label?.Word, s.Label?.Numeral) == (label.Word, label.Numeral))
            )
                continue;
            if (label.IsBullet && NumberingLabel.Read(passage.Text) is not null)
                continue;
            PrepareFor(label);
            Open(
                ParentSectionFinder.Numbered(
                    current,
                    label with
                    {
                        Rank = ranks.GetValueOrDefault(label.Word, label.Rank),
                        Meanings = OpensRomanList(label, passage) ? [(ClauseNumerals.StyleOf(label.Numeral), 1)] : label.Meanings,
                        IsCounted = i == 0 && passage.Format.IsCounted,
                    },
                    passage.Format.Indent + (current.HasContent ? 0 : i * ExtractedLine.IndentStep),
                    i == 0 ? level : 0
                )
            );
            current.LabelOffset = offset;
        }
        return passage;
    }

    private void PrepareFor(NumberingLabel label)
    {
        if (ParentSectionFinder.CountsOn(current, label))
            return;
        // A footnote or the edge of a page may have seemed to end the list that this number goes on with.
        if (Sections is [.., var last] && ParentSectionFinder.CountsOn(last, label))
            current = last;
        // "Last amended:" has got its date, and leads into no clause after that.
        else if (current is { Parent.Label: null, LeadIn: not null, LastParagraph.Text: var item } && ProseHeuristics.IsDateStamp(item))
        {
            current = current.Parent;
            current.LastParagraph = null;
        }
    }

    // After "h", only what follows tells the ninth letter from the first Roman number.
    private bool OpensRomanList(NumberingLabel label, PlacedText rest)
    {
        if (label is not { Word: "", Numeral: "i" or "I" })
            return false;
        var (nextRoman, nextLetter) = label.Numeral == "i" ? ("ii", "j") : ("II", "J");
        var outerListAwaitsIt = current.Path.Any(outer =>
            outer.Count.Value == 1 && outer.Label?.Numeral == label.Numeral && outer.Label.Mark == label.Mark
        );
        var later = ahead
            .Prepend(rest)
            .Select(one => NumberingLabel.Read(one.Text))
            .Where(other => other is { Word: "" } && other.Mark == label.Mark)
            .Select(other => other!.Numeral);
        return !outerListAwaitsIt
            && later.FirstOrDefault(numeral => numeral == nextRoman || numeral == nextLetter || numeral == label.Numeral) == nextRoman;
    }

    private NumberingLabel? BareNumber(PlacedText passage, int level)
    {
        if (NumberingLabel.ReadBare(passage.Text) is not { } label)
            return null;
        var (style, value) = label.Meanings.MinBy(meaning => meaning.Value);
        var series = (label.Outer, style == NumeralStyle.Decimal);
        var lastBareNumber = lastBareNumbers.GetValueOrDefault(series);
        var isListed = current.LastParagraph is { } last && ProseHeuristics.OpensList(last.Text);
        var isInserted = value == lastBareNumber && ClauseNumerals.InsertionIn(label.Numeral).Length > 0;
        var words = passage.Text[label.Length..];
        var isHeading =
            ProseHeuristics.IsHeading(words, passage.IsBold(words))
            && (passage.IsBold(words) || (lastBareNumber > 0 && value > lastBareNumber && value <= lastBareNumber + 3));
        // Footnotes are also written as "1: Such as a committee".
        var isNote =
            style == NumeralStyle.Decimal
            && passage.Text[label.Numeral.Length..] is [':', ..]
            && !ProseHeuristics.IsStatement(words)
            && !ProseHeuristics.IsTopic(words);
        var isSure =
            level > 0
            || passage.Format.IsNumbered
            || NumberingLabel.Read(ahead.FirstOrDefault()?.Text ?? "")?.Numeral == $"{label.Numeral}.1";
        if (!isSure && (isListed || isNote || (value != lastBareNumber + 1 && !isInserted && !isHeading)))
            return null;
        lastBareNumbers[series] = value;
        return label;
    }

    private void AddWords(PlacedText passage, int level, bool isNumbered, bool isContinued)
    {
        var isBold = passage.IsBold(passage.Text);
        // In "If a member: (a) ...; or (b) ..., the Board may expel them" the last words depend on the lead-in, as the items do.
        if (
            !isNumbered
            && char.IsLower(passage.Text[0])
            && current is { LeadIn: not null, HasContent: true, OpenLeadIn.Text: [.., ',' or ';'] }
        )
            Open(new(current.Parent, current.Indent) { Label = NumberingLabel.Bullet, LeadIn = current.LeadIn });
        else if (!isNumbered && level == 0 && !isBold && IsUnmarkedItem(passage))
            Open(ParentSectionFinder.Numbered(current, NumberingLabel.Bullet, passage.Format.Indent, 0));
        var awaitsHeading = current is { HasContent: false, Heading: null };
        var isItem = awaitsHeading && (current.LeadIn is not null || current.Label is { IsBullet: true });
        var isShortRule =
            passage.Format.IsTypedRule || (!awaitsHeading && passage.Text[^1] == '.' && !ProseHeuristics.IsCapitals(passage.Text));
        if (level > 0 || ((isBold || !(isItem || isContinued || isShortRule)) && ProseHeuristics.IsHeading(passage.Text, isBold)))
        {
            if (!awaitsHeading)
                Open(ParentSectionFinder.Headed(current, passage, level));
            current.Heading = passage;
            Entries.Add(new(current, passage));
            return;
        }
        if (RunInHeading(passage, needsBold: isItem || !awaitsHeading) is var (heading, body))
        {
            AddRunIn(heading);
            passage = NumberingLabel.Read(body.Text) is { } label && label.Length < body.Text.Length ? OpenNumbers(body, 0) : body;
        }
        else if (!awaitsHeading)
            current = ParentSectionFinder.Unnumbered(current, passage.Format.Indent);
        if (passage.Text.Length == 0)
            return;
        (current.LastParagraph, current.HasContent) = (passage, true);
        Entries.Add(new(current, passage));
    }

    private void AddRunIn(PlacedText heading)
    {
        if (current is not { HasContent: false, Heading: null })
            Open(ParentSectionFinder.RunIn(current, heading.Format.Indent));
        current.Heading = heading;
        Entries.Add(new(current, heading));
    }

    // Text that was copied from a page has lost its bullets.
    private bool IsUnmarkedItem(PlacedText passage) =>
        current.LastParagraph is { Text: var before }
        && (
            ProseHeuristics.OpensList(before)
            || (ReferenceEquals(current.Label, NumberingLabel.Bullet) && !ProseHeuristics.EndsSentence(before))
        )
        && (char.IsLower(passage.Text[0]) || !ProseHeuristics.HasVerb(passage.Text))
        && !ProseHeuristics.IsCapitals(passage.Text);

    private static (PlacedText Heading, PlacedText Body)? RunInHeading(PlacedText passage, bool needsBold)
    {
        if (RunIn.Match(passage.Text) is not { Success: true } match)
            return null;
        var heading = passage.Part(0, match.Groups["heading"].Length);
        var body = passage.From(match.Length);
        var isBold = passage.IsBold(heading.Text);
        if (
            heading.Text[^1] is not ('.' or '?')
            && ProseHeuristics.IsTopic(heading.Text.TrimEnd(':'))
            && ProseHeuristics.IsStatement(body.Text)
        )
            return (heading, body);
        var endsThere = heading.Text[^1] != '.' || ProseHeuristics.SentenceStarts(passage.Text).FirstOrDefault() == match.Length;
        return
            endsThere
            && (isBold || !needsBold)
            && ProseHeuristics.IsHeading(heading.Text.TrimEnd('.', ':') + (heading.Text[^1] == '?' ? "" : "."), isBold)
            ? (heading, body)
            : null;
    }

    private void Open(OutlineSection section)
    {
        // An item such as "Treasurer" with clauses under it is their heading too.
        if (
            section.Parent is { Heading: null, LeadIn: not null, LastParagraph: { } item } parent
            && ProseHeuristics.IsHeading(item.Text, isBold: false)
        )
            parent.Heading = item.From(0);
        section.Parent!.HasContent = true;
        Sections.Add(section);
        current = section;
    }
}
