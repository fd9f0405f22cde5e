namespace Apparat.Tests;

/// <summary>How the reader of links cuts and parses the sentences and noun phrases in <c>Cases/link-sentences</c>.</summary>
/// <remarks>
/// What is read stands indented under each text. A sentence is first shown as it is cut: [a noun phrase], a verb* and a participle~.
/// Then comes a line for each statement, with who acts → on whom. To add a case, add its text and record the file.
/// </remarks>
public sealed class LinkSentenceCases
{
    [Theory]
    [MemberData(nameof(CaseFile.In), "link-sentences/clauses.txt", MemberType = typeof(CaseFile))]
    [MemberData(nameof(CaseFile.In), "link-sentences/verbs-and-names.txt", MemberType = typeof(CaseFile))]
    public void A_sentence_gives_its_phrases_and_statements(string file, int number) =>
        CaseFile.HoldsEachLine(file, number, text => Parsed(new(0, text)));

    [Theory]
    [MemberData(nameof(CaseFile.In), "link-sentences/noun-phrases.txt", MemberType = typeof(CaseFile))]
    public void A_noun_phrase_says_whom_it_means_and_how_many(string file, int number) =>
        CaseFile.HoldsEachLine(file, number, text => new LinkSentence(0, text).Mentions.Select(InWords));

    private static IEnumerable<string> Parsed(LinkSentence sentence) =>
        sentence.Statements.Select(InWords).Prepend(string.Join(' ', sentence.Phrases.Select(Marked)));

    private static string Marked(SentencePart phrase) =>
        phrase.Kind switch
        {
            SentencePartKind.Noun => $"[{Spelt(phrase)}]",
            SentencePartKind.Verb => $"{phrase.Symbol}*",
            SentencePartKind.Participle => $"{phrase.Symbol}~",
            _ => phrase.Symbol,
        };

    private static string Spelt(SentencePart phrase) =>
        string.Join(' ', phrase.Words.Select(word => word.Text is "" ? word.Symbol : word.Text));

    private static string InWords(VerbClause statement)
    {
        var complements =
            from complement in statement.Complements
            let others = complement.Value.Except(statement.Agents).Except(statement.Patients).ToList()
            select others is [] ? null : $"{complement.Key} {Listed(others)}";
        return Joined([
            $"{statement.Verb ?? "no verb"} ({statement.Act}): {Listed(statement.Agents)} → {Listed(statement.Patients)}",
            .. complements,
            statement.IsOptional ? "optional" : null,
            statement.IsDenied ? "denied" : null,
            statement.IsDescription ? "a description" : null,
            statement.Condition is { } condition ? $"a condition ({condition})" : null,
        ]);

        string Listed(List<Mention> mentions) => mentions is [] ? "–" : string.Join(" + ", mentions.Select(PhraseOf).Select(Spelt));

        SentencePart PhraseOf(Mention mention) =>
            statement.Sentence.Phrases.Single(phrase => phrase.Kind == SentencePartKind.Noun && phrase.Mention == mention);
    }

    private static string InWords(Mention mention) =>
        Joined([
            $"{mention.Sense}",
            mention.Name is { } name ? $"named {name.Shown(inPlural: false)}" : null,
            mention.Pronoun is { } pronoun ? $"points back by \"{pronoun}\"" : null,
            mention.Share is { } share ? $"share {InWords(share)}" : null,
            mention.Size is { } size ? $"size {InWords(size)}" : null,
            mention.IsDefinite ? "definite" : null,
            mention.IsDenied ? "denied" : null,
            mention.SaysMembers ? "says members" : null,
            mention.IsSeats ? "seats" : null,
            mention.IsPartOf ? "a part" : null,
            mention.IsPost ? "a post" : null,
            mention.IsVenue ? "a venue" : null,
        ]);

    private static string InWords(PeopleMeant count) =>
        $"{count.Amount}{(count.Seats == 0 ? "" : $" {count.Seats}")}{(count.Least is { } least ? $" (at least {least})" : "")}";

    private static string Joined(string?[] parts) => string.Join("; ", parts.OfType<string>());
}
