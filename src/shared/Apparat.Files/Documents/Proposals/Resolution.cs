namespace Apparat.Files;

/// <summary>A proposal read as a resolution: its instructions, and the text around them.</summary>
internal sealed class Resolution
{
    private readonly ResolutionText text;
    private readonly int endOfPreamble;
    private ClauseCitation? context;
    private string? instrument;
    private Surrounding surrounding;
    private bool hasBegun;

    public Resolution(IReadOnlyList<string> paragraphs, CancellationToken cancel)
    {
        text = new(paragraphs);
        if (!text.HasInstruction)
            return;
        endOfPreamble = text.EndOfPreamble();
        for (var at = 0; at < text.Text.Length; )
        {
            cancel.ThrowIfCancellationRequested();
            at = ReadSentence(at);
        }
    }

    private enum Surrounding
    {
        None,

        /// <summary>A paragraph that begins with "Whereas".</summary>
        Recital,
        Reasons,
        Closing,
    }

    /// <summary>The sentences that are instructions, or may be.</summary>
    public List<AmendingSentence> Sentences { get; } = [];

    /// <summary>How many of them are worded as only an instruction is.</summary>
    public int PlainInstructions { get; private set; }

    /// <summary>The sentences that are neither such instructions nor reasons. Whole by-laws have little else.</summary>
    public List<string> OtherSentences { get; } = [];

    /// <summary>What it decides without changing any wording, such as its transition.</summary>
    public List<string> Provisos { get; } = [];

    /// <summary>The paragraphs of its recitals and reasons.</summary>
    public List<string> Reasons { get; } = [];

    /// <summary>Whether a sentence of its own has the later sections renumbered.</summary>
    public bool Renumbers { get; private set; }

    /// <summary>Where it says "The by-laws are amended as follows:", the number of paragraphs up to there.</summary>
    public int? CoverLength { get; private set; }

    /// <summary>The paragraphs after "The by-laws are amended to read:", if that is its first instruction.</summary>
    public string[]? RestatedText { get; private set; }

    private int ReadSentence(int at)
    {
        var sentence = text.SentenceAt(at);
        if (text.GivesReasonsAt(at))
        {
            surrounding = AmendingWords.IsRecital(sentence) ? Surrounding.Recital : Surrounding.Reasons;
            var mayInstruct = surrounding == Surrounding.Recital && at >= endOfPreamble && AmendingWords.Amends(sentence);
            return mayInstruct ? Ask(at) : LeaveOut(at);
        }
        var endsReasons = surrounding == Surrounding.Reasons && AmendingWords.Commands(sentence);
        if ((surrounding == Surrounding.Recital || endsReasons) && text.BeginsParagraph(at))
            surrounding = Surrounding.None;
        var isPlain = text.InstructsAt(at);
        if (!isPlain && AmendingWords.Closes(sentence))
            return ReadOther(at, sentence);
        var scanner = new InstructionScanner(text, AfterOwnNumber(at, sentence));
        var mayBeOne =
            isPlain
            || AmendingWords.MayInstruct(sentence)
            || AmendingWords.Enacts(sentence)
            || (hasBegun && surrounding == Surrounding.None);
        if (mayBeOne && scanner.Scan() && scanner.At > at && Take(scanner.Phrases, at, scanner.At, isPlain))
            return scanner.At;
        if (!isPlain)
            return ReadOther(at, sentence);
        (surrounding, hasBegun) = (Surrounding.None, true);
        PlainInstructions++;
        return Ask(at);
    }

    // "Section 1." may be the resolution's own number, or the clause that it amends.
    private static int AfterOwnNumber(int at, string sentence)
    {
        if (NumberingLabel.Read(sentence) is not { } label)
            return at;
        var rest = sentence[label.Length..].Split('"', '“', ':')[0];
        var namesOther =
            ClauseCitation.In(rest) is { Steps: [{ IsBracketed: false }, ..] }
            || rest.Contains(" amended", StringComparison.OrdinalIgnoreCase);
        var mayBeOwn = label.Word is "" || (label.Word is "section" && sentence.AsSpan(0, label.Length).TrimEnd() is [.., '.']);
        return label is { Word: "", Parts: 1 } || (mayBeOwn && namesOther) ? at + label.Length : at;
    }

    private bool Take(List<InstructionPhrase> phrases, int start, int end, bool isPlain)
    {
        bool Has(InstructionPhraseKind kind) => phrases.Exists(phrase => phrase.Kind == kind);
        var named = phrases.Find(phrase => phrase.Kind == InstructionPhraseKind.Instrument)?.Text;
        var outer = named is null ? context : null;
        if (!phrases.Exists(phrase => phrase.IsVerb))
        {
            if (
                Has(InstructionPhraseKind.Words)
                || Has(InstructionPhraseKind.Part)
                || InstructionParser.Cited(phrases, outer) is not { Count: <= 1 } cited
                || !Introduces(phrases, end)
            )
                return false;
            (context, instrument, surrounding) = (
                Has(InstructionPhraseKind.Clauses) ? cited[0] : outer,
                named ?? instrument,
                Surrounding.None
            );
            Renumbers |= Has(InstructionPhraseKind.Renumber);
            hasBegun |= Has(InstructionPhraseKind.Amend);
            if (Has(InstructionPhraseKind.Amend) && named is not null && context is null)
                CoverLength ??= text.Text.AsSpan(0, end).Count('\n');
            return true;
        }
        var instructions = InstructionParser.Parse(phrases, outer);
        var replacesAllUnnamed =
            named is null && instructions.Exists(one => one is { Clauses: [], Old: null, Side: InsertionSide.Instead });
        if (instructions is [] || replacesAllUnnamed)
            return false;
        if (instructions is [{ Clauses: [], Old: null, Side: InsertionSide.Instead, New: { } all }] && PlainInstructions == 0)
            (RestatedText, CoverLength) = (all.Split('\n'), text.Text.AsSpan(0, start).Count('\n') + 1);
        Sentences.Add(
            new(Words(start, end), instructions) { Instrument = named ?? instrument, Renumbers = Has(InstructionPhraseKind.Renumber) }
        );
        PlainInstructions += isPlain ? 1 : 0;
        (surrounding, hasBegun) = (Surrounding.None, true);
        // An instruction on another part ends the list that a heading began.
        if (
            context is not null
            && instructions[0].Clauses is [var own, ..]
            && !own.Steps.Take(context.Steps.Count).SequenceEqual(context.Steps)
        )
            context = null;
        return true;
    }

    // "Section 3 is amended as follows:" says nothing unless instructions follow.
    private bool Introduces(List<InstructionPhrase> phrases, int end)
    {
        var amendsClause =
            phrases.Exists(phrase => phrase.Kind == InstructionPhraseKind.Amend)
            && phrases.Exists(phrase => phrase.Kind == InstructionPhraseKind.Clauses);
        return !amendsClause || (end < text.Text.Length && text.InstructsAt(end));
    }

    private int ReadOther(int at, string sentence)
    {
        var (words, next, enacts) = (NumberingLabel.After(sentence), text.Next(at), AmendingWords.Enacts(sentence));
        var isNumbered = words.Length < sentence.Length;
        var closes = AmendingWords.Closes(sentence);
        if (closes)
            surrounding = Surrounding.Closing;
        else if (enacts || (surrounding == Surrounding.Reasons && isNumbered && AmendingWords.MayInstruct(sentence)))
            surrounding = Surrounding.None;
        else if (IsHeading(at, sentence))
        {
            context = ClauseCitation.In(sentence)?.Within(context);
            var isShortReason = surrounding == Surrounding.Reasons && ProseHeuristics.EndsSentence(sentence);
            return isShortReason ? LeaveOut(at) : next;
        }
        if (surrounding is Surrounding.Reasons or Surrounding.Recital)
            return LeaveOut(at);
        OtherSentences.Add(sentence);
        // A numbered sentence of the preamble is an item of "Whereas:", whatever it cites.
        var mayBeRule = !isNumbered && (AmendingWords.Commands(sentence) || ClauseCitation.In(sentence) is not null);
        var decides = enacts && ProseHeuristics.EndsSentence(sentence);
        if (at < endOfPreamble && !decides && !mayBeRule)
            return LeaveOut(at);
        var isTransition = AmendingWords.IsTransition(sentence);
        if (surrounding == Surrounding.Closing || (isTransition && !AmendingWords.MayInstruct(sentence)))
        {
            var isSignature = !ProseHeuristics.HasVerb(sentence) && !isTransition && (closes || !ProseHeuristics.EndsSentence(sentence));
            if (!isSignature)
                Provisos.Add(sentence);
        }
        else if (hasBegun || enacts || isNumbered || AmendingWords.MayInstruct(sentence) || AmendingWords.Commands(sentence))
            Sentences.Add(new(Words(at, next), []));
        else if (ProseHeuristics.EndsSentence(sentence))
            Provisos.Add(sentence);
        return next;
    }

    // A title, a caption or a name. "Lower the limit to $100" is one only where an instruction follows it.
    private bool IsHeading(int at, string sentence)
    {
        const int MostWordsOfAName = 4;
        var words = NumberingLabel.After(sentence);
        var (all, next) = (words.Split(' '), text.Next(at));
        var isStatement =
            ProseHeuristics.HasVerb(words) || (ProseHeuristics.EndsPhrase(words) && !ProseHeuristics.IsHeading(words, isBold: false));
        var headsNothing =
            ClauseCitation.In(sentence) is not null && (next >= text.Text.Length || AmendingWords.Closes(text.SentenceAt(next)));
        if (isStatement || headsNothing || !text.BeginsParagraph(at) || AmendingWords.MayInstruct(all[0]))
            return false;
        var isInCapitals = all.All(word => word is not [>= 'a' and <= 'z', _, _, _, ..]);
        return !hasBegun || isInCapitals || all.Length <= MostWordsOfAName || text.InstructsAt(next);
    }

    private int LeaveOut(int at)
    {
        var end = text.Next(at);
        if (Reasons is [] || text.BeginsParagraph(at))
            Reasons.Add(Words(at, end));
        else
            Reasons[^1] += $" {Words(at, end)}";
        return end;
    }

    // An instruction that is not understood is shown with the text that it brings in.
    private int Ask(int at)
    {
        var end = text.Next(at);
        if (end < text.Text.Length && (!text.BeginsParagraph(end) || ProseHeuristics.OpensList(Words(at, end))))
            end = text.EndOfUnquoted(end, alsoEnds: null);
        Sentences.Add(new(Words(at, end), []));
        // What follows may belong to the clause that it named.
        context = ProseHeuristics.OpensList(Words(at, end)) ? ClauseCitation.In(text.SentenceAt(at)) : context;
        return end;
    }

    private string Words(int start, int end) => text.Text[start..end].Replace('\n', ' ').Trim();
}
