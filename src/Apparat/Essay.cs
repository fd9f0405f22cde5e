using Apparat.Documents;
using Apparat.English;
using Apparat.FactChecking.Essays;
using Apparat.Recounting.Counting;

namespace Apparat;

/// <summary>Checks an essay against the record of a case.</summary>
internal static class Essay
{
    public const int MostWords = 20_000;

    /// <summary>Reads a document, marks its sentences, and adds the recount's figure to each cause that has one.</summary>
    /// <exception cref="DocumentException">It cannot be read, or is too long.</exception>
    public static MarkedEssay Check(
        Claims claims,
        string scenario,
        DocumentSource file,
        IDocumentPrograms? programs = null,
        IProgress<double>? progress = null,
        CancellationToken cancel = default
    )
    {
        var (paragraphs, notices) = DocumentReader.ReadProse(file, programs, progress, cancel);
        if (paragraphs.Sum(p => p.Count(' ') + 1) is > MostWords and var words)
            throw new DocumentException(
                DocumentProblem.TooLarge,
                $"{file.FileName} has {Writing.Count(words, "word")}, and Apparat checks at most {Writing.Count(MostWords, "word")} at once: check one chapter at a time."
            );
        var essay = claims.Mark(paragraphs, cancel);
        var votes =
            essay.Causes.Any(c => c.Cause.Recount.Length > 0) && Recount.Of(scenario, claims.Scenario, cancel: cancel) is { } recount
                ? new Recounted(recount.Record, recount.UsualNewcomers).Votes
                : [];
        var since = DateText.MonthOf(claims.Scenario.Calendar.From);
        return essay with
        {
            Notices = [.. notices],
            Causes = [.. essay.Causes.Select(c => c with { Recount = Figure(c.Cause.Recount, votes, since) })],
        };
    }

    /// <exception cref="DocumentException">It cannot be read.</exception>
    public static string TextOf(DocumentSource file, IDocumentPrograms? programs, IProgress<double>? progress, CancellationToken cancel) =>
        string.Join('\n', DocumentReader.ReadProse(file, programs, progress, cancel).Paragraphs);

    private static string? Figure(string which, IReadOnlyList<RecountedVote> votes, string since)
    {
        var vote = votes.FirstOrDefault(v => which == "all" || DateText.Iso(v.Vote.Date) == which);
        if (vote is null)
            return null;
        var body = votes.Where(v => v.Vote.Roster == vote.Vote.Roster).ToList();
        var figure =
            which == "all"
                ? $"In the {vote.Vote.Roster.Body}, members seated by {since} were enough for the majority in {body.Count(v => v.OldWereEnough)} of {body.Count} recounted votes."
                : $"{vote.Vote.Title} ({vote.Vote.Roster.Body}, {DateText.MonthOf(vote.Vote.Date)}): {vote.Old.For} to {vote.Old.Against} among members seated by {since}, "
                    + $"and {vote.New.For} to {vote.New.Against} among later ones.";
        return vote.Vote.HasPresumptions ? $"{figure} Sides are partly presumed: these are not ballots." : figure;
    }
}
