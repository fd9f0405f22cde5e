namespace Apparat.Sentences;

/// <summary>A whole document as terms.</summary>
internal sealed class DocumentTerms
{
    // Real sentences, lead-ins and headings are far shorter. The limits keep the cost linear.
    private const int MostTerms = 160;
    private const int MostOfLeadIn = 50;
    private const int MostOfHeading = 12;

    public DocumentTerms(IReadOnlyList<SourceSentence> sentences, DocumentReading reading, RoleNames names, CancellationToken cancel)
    {
        var reader = new TermReader(reading.Bodies, names);
        var known = new Dictionary<string, ReaderTerm[]>();
        var (section, forum) = (0, "");
        Passages = new SentenceTerms[sentences.Count];
        foreach (var (index, sentence) in sentences.Index())
        {
            cancel.ThrowIfCancellationRequested();
            var tokens = reading.Tokens is [] ? ParsedText.Of(sentence.Text).Tokens : reading.Tokens[index];
            var own = reader.Read(tokens.Length > MostTerms ? tokens[..MostTerms] : tokens);
            var lead = sentence.LeadIn is >= 0 and { } leadIn && leadIn < index ? Passages[leadIn] : null;
            var headings = sentence.Headings.Select(heading => TermsOf(heading).Within(0, MostOfHeading)).ToList();
            ReaderTerm[] heading = [.. headings.TakeLast(3).SelectMany(terms => terms)];
            if (index > 0 && !sentence.Headings.SequenceEqual(sentences[index - 1].Headings))
                (section, forum) = (section + 1, ForumOf(heading) ?? forum);
            var read = reading.Sentences[index];
            Passages[index] = new()
            {
                Index = index,
                Own = own,
                Whole = lead is null ? own : [.. lead.Whole.TakeLast(MostOfLeadIn), .. own],
                Heading = heading,
                LastHeading = headings.LastOrDefault() ?? [],
                Section = section,
                Forum = forum = ForumOf(own) ?? forum,
                Readings =
                [
                    .. read.Readings.Select(rule => (TermsOf(rule), true)),
                    .. read.Candidates.Select(rule => (TermsOf(rule), false)),
                ],
            };
            lead?.Items.Add(Passages[index]);
        }
        OnlyOfficersGovern = BodyDirectory.KeyOf(names.Board) == "officer";

        ReaderTerm[] TermsOf(string text) =>
            known.TryGetValue(text, out var terms) ? terms : known[text] = reader.Read(ParsedText.Of(text).Tokens);
    }

    public SentenceTerms[] Passages { get; }

    public bool OnlyOfficersGovern { get; }

    /// <summary>The sentences of the same section that stand at most so far before and after one.</summary>
    public IEnumerable<SentenceTerms> Near(SentenceTerms passage, int before, int after) =>
        Passages[Math.Max(0, passage.Index - before)..Math.Min(Passages.Length, passage.Index + after + 1)]
            .Where(other => other != passage && other.Section == passage.Section);

    private static string? ForumOf(ReaderTerm[] terms) =>
        terms.LastOrDefault(t => t.Word is ReaderTerm.GeneralMeeting or ReaderTerm.BoardMeeting).Word;
}
