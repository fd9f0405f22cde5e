namespace Apparat.Tests;

/// <summary>The rows that the reader of links gives by itself, for the texts in <c>Cases/links</c>.</summary>
/// <remarks>
/// Each line is a sentence. "## " opens a heading, and "- " an item of a list.
/// A row ends with the numbers of its sentences.
/// </remarks>
public sealed class LinkRowCases
{
    [Theory]
    [MemberData(nameof(CaseFile.In), "links", MemberType = typeof(CaseFile))]
    public void A_text_gives_its_rows(string file, int number) => CaseFile.Holds(file, number, lines => RowsOf([.. SentencesIn(lines)]));

    private static IEnumerable<SourceSentence> SentencesIn(IEnumerable<string> lines)
    {
        var (heading, leadIn, count) = ("", 0, 0);
        foreach (var line in lines)
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                heading = line[3..];
                continue;
            }
            var isItem = line.StartsWith("- ", StringComparison.Ordinal);
            yield return new(isItem ? line[2..] : line, [heading], isItem ? leadIn : null);
            leadIn = isItem ? leadIn : count;
            count++;
        }
    }

    private static IEnumerable<string> RowsOf(SourceSentence[] sentences)
    {
        var text = LinkReader.Read(sentences, Enumerable.Range(0, sentences.Length), board: null, CancellationToken.None);
        var names = new RowNames(text, new(text.Board.Shown, text.Members.Shown, "Chair"), at => new($"{at + 1}", "", sentences[at].Text));
        var rows = new LinkRows(text, names).Write();
        var bodies = rows.OfType<BodyRow>().Select(body => $"{body.Name} ({body.Role}{(body.IsProperName ? ", a name" : "")})");
        return rows.Where(row => row is not BodyRow).Select(InWords).Prepend($"bodies: {string.Join(", ", bodies)}");
    }

    private static string InWords(Row row) =>
        $"{row.Key}{ValueOf(row)}{(row.IsSure ? "" : ", a guess")} [{string.Join(' ', row.Sources.Select(source => source.Id))}]";

    private static string ValueOf(Row row) =>
        row switch
        {
            PowerRow => "",
            UnreadRow unread => $" = {unread.Kind}",
            FirstPeriodRow first => $"{ValueOf(first.Seats)}, {first.Period}",
            SeatRow seats => $" = {FactWording.Of(seats)} ({string.Join(", ", seats.Groups.Select(group => group.Verb ?? "no verb"))})",
            _ => $" = {FactWording.Of(row)}",
        };
}
