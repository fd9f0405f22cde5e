using System.Text;
using static System.FormattableString;

namespace Apparat.Bench;

/// <summary>What the reader of links adds to a review, how its cost grows, and how soon 200 bodies that all choose one another are refused.</summary>
internal static class LinkReaderCost
{
    private const int Rounds = 21;

    public static void Print(string file)
    {
        var bytes = File.ReadAllBytes(file);
        var (opening, sentences) = ProcessorClock.Of(() =>
            DocumentReader.Read(bytes, file).Sentences.Select(one => new SourceSentence(one.Text, [])).ToList()
        );
        var firstReading = ProcessorClock.Of(() => ReadLinks(sentences)).Time;
        var firstReview = opening + ProcessorClock.Of(() => Review(bytes, file)).Time;
        Say("first reading of links, against the rest of the first review", firstReading, firstReview);

        var names = Enumerable.Range(0, 200).Select(at => $"the {(char)('B' + (at / 20))}a{(char)('b' + (at % 20))}on Council").ToList();
        var tangle = string.Concat(names.SelectMany(_ => names, (one, other) => $"T{one[1..]} appoints {other}.\n"));
        Say(
            "200 bodies in 40,000 sentences, against that review",
            ProcessorClock.Of(() => Review(Encoding.UTF8.GetBytes(tangle), "tangle.txt")).Time,
            firstReview
        );

        List<SourceSentence> tenfold = [.. Enumerable.Repeat(sentences, 10).SelectMany(same => same)];
        var rounds = Enumerable
            .Range(0, Rounds)
            .Select(_ =>
                new[]
                {
                    ProcessorClock.Of(() => Review(bytes, file)).Time,
                    ProcessorClock.Of(() => ReadLinks(sentences)).Time,
                    ProcessorClock.Of(() => ReadLinks(tenfold)).Time,
                }
            )
            .ToList();
        Say("later readings, against the rest of later reviews", Median(1), Median(0) - Median(1));
        Say("ten times the text, against the text", Median(2), Median(1));

        TimeSpan Median(int job) => rounds.Select(times => times[job]).Order().ElementAt(Rounds / 2);
    }

    private static void Say(string what, TimeSpan time, TimeSpan other) =>
        Console.WriteLine(Invariant($"{time / other, 6:F3}  {what} ({time.TotalMilliseconds:F0} and {other.TotalMilliseconds:F0} ms)"));

    private static int ReadLinks(List<SourceSentence> sentences)
    {
        var text = LinkReader.Read(
            sentences,
            ClauseFinder.Find(sentences, CancellationToken.None).Select(clause => clause.Index),
            board: null,
            CancellationToken.None
        );
        return new LinkRows(text, new(text, new("Board", "Members", "Chair"), at => new("", "", sentences[at].Text))).Write().Length;
    }

    private static string Review(byte[] bytes, string file)
    {
        try
        {
            return ByLawDocument.Of(Import.Read(bytes, file), new(new(2027, 1, 1))).Review().Opening;
        }
        catch (DocumentException refusal)
        {
            return refusal.Message;
        }
    }
}
