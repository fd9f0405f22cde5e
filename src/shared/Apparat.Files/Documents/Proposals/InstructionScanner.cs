using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>What a phrase of an instruction says. The first seven are its verbs.</summary>
internal enum InstructionPhraseKind
{
    Strike,
    Insert,
    Add,
    Replace,
    Substitute,

    /// <summary>"Amended as follows", where text follows and no instruction.</summary>
    Follows,
    Read,
    Amend,
    Renumber,
    With,
    For,
    After,
    Before,
    AtEnd,
    AtStart,
    Everywhere,
    New,
    NewSection,
    NewParagraph,
    And,
    Following,
    Words,
    Clauses,
    Part,
    Instrument,
    Filler,
}

internal sealed record InstructionPhrase(InstructionPhraseKind Kind, string Text)
{
    public IReadOnlyList<ClauseCitation> Clauses { get; init; } = [];

    public ClausePart? Part { get; init; }

    /// <summary>Whether no "in" or the like stands before it.</summary>
    public bool IsObject { get; init; }

    public bool IsVerb => Kind <= InstructionPhraseKind.Read;
}

/// <summary>Cuts one instruction into phrases. It gives up at the first word that it does not know, since that word may change the meaning.</summary>
internal sealed class InstructionScanner(ResolutionText resolution, int start)
{
    private const string Unit = "(sub-?)?(section|clause|rule|article|by-?law|item)";
    private const string Later = $"(the |all )*(remaining|subsequent|following|succeeding|later|other) ({Unit}|(sub-?)?paragraph)s";

    private static readonly string[] Ordinals = ["first", "second", "third", "fourth", "fifth", "sixth"];

    // The longer phrases come first.
    private static readonly (InstructionPhraseKind Kind, Regex Words)[] Known =
    [
        Phrase(
            InstructionPhraseKind.Filler,
            $"{AmendingWords.Enacting}|if adopted|as amended|(and )?restated(?! as)|in (its|their) entirety|in full"
        ),
        Phrase(
            InstructionPhraseKind.Filler,
            "in (lieu|place) (thereof|of (it|them))|in (its|their) (place|stead)|(appearing )?there(of|for|to|in)|(where )?(it|they) appears?"
        ),
        Phrase(
            InstructionPhraseKind.Renumber,
            $"(re-?(number|letter)(ing)?( {Later})?|(with )?{Later} ((is|are|shall|to|be|being) )*re-?(number|letter)ed)( accordingly| as (needed|necessary))?"
        ),
        Phrase(
            InstructionPhraseKind.Everywhere,
            @"(in )?(each|every|both|all) (places?|times?|instances?|occurrences?)( of| (where |that )?(it|they|(that|the|such) \w+) (appears?|occurs?))?|wherever (it|they) (appears?|occurs?)|throughout|all references to"
        ),
        Phrase(InstructionPhraseKind.AtEnd, "(at|to) the end"),
        Phrase(InstructionPhraseKind.AtStart, "at the (beginning|start)"),
        Phrase(InstructionPhraseKind.Part, AmendingWords.Part),
        Phrase(
            InstructionPhraseKind.Read,
            @"(so that (it|the \w+) )?((so as )?to |shall |will |would )?(now )?read(s|ing)?|restated(?= as)"
        ),
        Phrase(
            InstructionPhraseKind.Strike,
            "(strik(e|ing)|struck|stricken)( out)?|delet(e|ing|ed|ion)|omit(ting|ted)?|remov(e|ing|ed)|repeal(ing|ed)?|rescind(ing|ed)?"
        ),
        Phrase(InstructionPhraseKind.Insert, "insert(ing|ed|ion)?"),
        Phrase(InstructionPhraseKind.Add, "add(ing|ed|ition)?|append(ing|ed)?"),
        Phrase(InstructionPhraseKind.Replace, "replac(e|ing|ed)|chang(e|ing|ed)"),
        Phrase(InstructionPhraseKind.Substitute, "substitut(e|ing|ed)"),
        Phrase(InstructionPhraseKind.Amend, "amend(ing|ed)?|revis(e|ed)|modif(y|ied)"),
        Phrase(InstructionPhraseKind.After, "after|(?<!the )following(?= (the words?|[\"“]|section|article|clause|rule))"),
        Phrase(InstructionPhraseKind.Before, "before"),
        Phrase(InstructionPhraseKind.Following, "as follows|following"),
        Phrase(InstructionPhraseKind.For, "for|in (place|lieu) of"),
        Phrase(InstructionPhraseKind.With, "with|to|by"),
        Phrase(InstructionPhraseKind.New, "(as )?(a |an )?(new|additional)|as(?= (sub)?(section|clause|rule|article|paragraph))"),
        Phrase(InstructionPhraseKind.NewSection, $"{Unit}s?"),
        Phrase(InstructionPhraseKind.NewParagraph, "(sub-?)?paragraphs?"),
        Phrase(InstructionPhraseKind.And, "and|then|;"),
        Phrase(InstructionPhraseKind.Instrument, AmendingWords.Instrument),
        Phrase(
            InstructionPhraseKind.Filler,
            "the|a|that|of|in|from|under|is|are|be|shall|hereby|further|it|them|instead|immediately|existing|current|words?|phrase|text|wording|language|figures?|number|sentences?|[,–—-]"
        ),
    ];

    private static readonly Regex SecondHalf = AmendingWords.Pattern(
        @"\G((and,? (by )?)?((insert|substitut|replac)\w*( (it|them|with|by|the|following|words|instead|in its place))*|with):|(and,? (by )?(insert|substitut|replac)\w*|(replace )?with) )"
    );
    private static readonly Regex AfterPreposition = AmendingWords.Pattern(@"\G(?<=\b(in|of|from|under) )");
    private static readonly Regex AfterQuotation = AmendingWords.Pattern(@"\G([.,;]|$|\n| (and|after|before|in|at|to|for)\b|(?<=\..) )");

    private readonly string text = resolution.Text;

    public List<InstructionPhrase> Phrases { get; } = [];

    /// <summary>How far it has read.</summary>
    public int At { get; private set; } = start;

    private InstructionPhraseKind? LastVerb => Phrases.FindLast(phrase => phrase.IsVerb)?.Kind;

    private bool IsFirstHalf =>
        LastVerb is InstructionPhraseKind.Strike
        || (LastVerb is InstructionPhraseKind.Replace && !SinceVerb.Any(phrase => phrase.Kind == InstructionPhraseKind.With));

    private IEnumerable<InstructionPhrase> SinceVerb => Phrases.Skip(Phrases.FindLastIndex(phrase => phrase.IsVerb));

    private bool AwaitsText =>
        Phrases is not [.., { Kind: InstructionPhraseKind.Words }]
        && LastVerb is { } verb
        && (
            verb != InstructionPhraseKind.Strike
            || !SinceVerb.Any(phrase => phrase.Kind is InstructionPhraseKind.Clauses or InstructionPhraseKind.Words)
        );

    /// <summary>Reads to the end of the instruction. False if it meets a word that it does not know.</summary>
    public bool Scan()
    {
        while (true)
        {
            while (At < text.Length && text[At] == ' ')
                At++;
            var isAtBreak = At == text.Length || text[At] is '\n' or '.';
            var announcesText = isAtBreak
                ? Phrases is [.., { Kind: InstructionPhraseKind.Following or InstructionPhraseKind.Read }]
                : text[At] == ':';
            if (announcesText && BringsTextWithoutVerb())
                Phrases.Add(new(InstructionPhraseKind.Follows, ""));
            if (announcesText && AwaitsText)
            {
                if (!ScanText())
                    return Phrases is [.., { Kind: InstructionPhraseKind.Words }];
            }
            else if (isAtBreak || EndsInQuotation())
            {
                if (!GoesOn())
                    return true;
                if (!ScanPhrase())
                    return false;
            }
            else if (text[At] == ':')
                At++;
            else if (!ScanPhrase())
                return false;
        }
    }

    private static (InstructionPhraseKind, Regex) Phrase(InstructionPhraseKind kind, string words) =>
        (kind, AmendingWords.Pattern($@"\G({words})((?<!\w)|(?!\w))"));

    private bool BringsTextWithoutVerb() =>
        LastVerb is null
        && Phrases.Exists(phrase => phrase.Kind == InstructionPhraseKind.Amend)
        && Phrases.Exists(phrase => phrase.Kind == InstructionPhraseKind.Clauses)
        && StartOfText() is var next
        && next < text.Length
        && !resolution.InstructsAt(next)
        && !resolution.InstructsAt(Math.Min(resolution.Next(next), resolution.EndOfParagraph(next)));

    private int StartOfText() => text.AsSpan(At).IndexOfAnyExcept(":. \n—") is >= 0 and var skipped ? At + skipped : text.Length;

    private bool EndsInQuotation() =>
        Phrases is [.., { Kind: InstructionPhraseKind.Words, Text: [.., '.'] }] && (char.IsUpper(text[At]) || char.IsAsciiDigit(text[At]));

    // "Section 4. Add …" and "Strike … ¶ and insert …" are one instruction each.
    private bool GoesOn()
    {
        var next = At;
        while (next < text.Length && text[next] is '.' or ' ' or '\n')
            next++;
        var isOnlyCitation =
            Phrases is [{ Kind: InstructionPhraseKind.Clauses }] && next < text.Length && !resolution.BeginsParagraph(next);
        At = next;
        return isOnlyCitation || (IsFirstHalf && SecondHalf.IsMatch(text, next));
    }

    private bool ScanPhrase()
    {
        if (QuotationReader.OpensAt(text, At))
            return QuotationReader.Read(text, At) is var (words, end) && Take(new(InstructionPhraseKind.Words, words), end);
        var after = At;
        if (ClauseCitation.Read(text, ref after) is [_, ..] clauses)
            return Take(
                new(InstructionPhraseKind.Clauses, "") { Clauses = clauses, IsObject = !AfterPreposition.IsMatch(text, At) },
                after
            );
        foreach (var (kind, words) in Known)
        {
            if (words.Match(text, At) is { Length: > 0 } match)
                return Take(
                    new(kind, match.Groups["kind"].Value) { Part = kind == InstructionPhraseKind.Part ? PartOf(match) : null },
                    At + match.Length
                );
        }
        return false;
    }

    private static ClausePart PartOf(Match match) =>
        new(
            Array.IndexOf(Ordinals, match.Groups["ordinal"].Value.ToLowerInvariant()) is >= 0 and var place ? place : ^1,
            match.Groups["unit"].Value.Equals("sentence", StringComparison.OrdinalIgnoreCase)
        );

    private bool Take(InstructionPhrase phrase, int end)
    {
        if (phrase.Kind != InstructionPhraseKind.Filler)
            Phrases.Add(phrase);
        At = end;
        return true;
    }

    // Reads the text after a colon. True if the instruction may go on after it.
    private bool ScanText()
    {
        At = StartOfText();
        if (QuotationReader.OpensAt(text, At))
        {
            if (QuotationReader.Read(text, At) is not var (words, end))
                return false;
            if (AfterQuotation.IsMatch(text, end))
            {
                // Each paragraph may have marks of its own.
                while (end < text.Length && text[end] == '\n' && WholeParagraphQuoted(end + 1) is var (more, further))
                    (words, end) = ($"{words}\n{more}", further);
                return Take(new(InstructionPhraseKind.Words, words), end);
            }
        }
        var stop = resolution.EndOfUnquoted(At, IsFirstHalf ? SecondHalf : null);
        return stop > At
            && Take(new(InstructionPhraseKind.Words, text[At..stop].Trim()), stop)
            && IsFirstHalf
            && SecondHalf.IsMatch(text, stop);
    }

    private (string Words, int End)? WholeParagraphQuoted(int at) =>
        QuotationReader.OpensAt(text, at)
        && QuotationReader.Read(text, at) is { } quoted
        && resolution.EndOfParagraph(quoted.End) - quoted.End <= 1
            ? quoted
            : null;
}
