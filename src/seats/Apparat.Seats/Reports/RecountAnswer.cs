namespace Apparat.Seats;

/// <summary>Recorded votes, counted again without the new members.</summary>
public sealed class RecountAnswer
{
    internal RecountAnswer(RecountResults recounted, OfficeHolderVotes? contest) =>
        (Recounted, Contest, Report) = (recounted, contest, RecountReport.Of(recounted, contest));

    /// <summary>The answer in words, with all its tables.</summary>
    public Report Report { get; }

    /// <summary>How the files were understood.</summary>
    public ImmutableArray<string> Reading => Recounted.Record.Reading;

    /// <summary>Each vote that was held.</summary>
    public IReadOnlyList<VoteRecount> Votes => field ??= [.. Recounted.Votes.Select(VoteRecount.Of)];

    internal RecountResults Recounted { get; }

    internal OfficeHolderVotes? Contest { get; }

    /// <summary>Writes every figure, piece by piece, as <c>apparat recount --json</c> does.</summary>
    public void WriteJson(Action<string> write)
    {
        ArgumentNullException.ThrowIfNull(write);
        RecountJson.Print(Recounted, Contest, Report.Lead, write);
    }

    /// <summary>One page with the pictures.</summary>
    /// <param name="inFull">Whether the part on the method is open and has its charts.</param>
    public string ToHtml(bool inFull = false) =>
        (
            new RecountPage(Recounted, Contest).With(Report, [.. Recounted.Record.Reading, .. Recounted.Record.Notices]) with
            {
                IsInFull = inFull,
            }
        ).Document;

    /// <summary>The list of members as it was read, in which to fill in who appointed them.</summary>
    public string MembersToCsv() => RecountCsv.Members(Recounted.Record);

    /// <summary>A table of members by votes: 1 for, 0 against, NA no side, 9 no seat.</summary>
    public string MatrixToCsv() => RecountCsv.Matrix(Recounted.Record);
}

/// <summary>One vote of a recount.</summary>
/// <param name="Title">Its name in the file.</param>
/// <param name="Date">Null if the file gives none.</param>
/// <param name="Body">Who voted.</param>
/// <param name="Verdict">Whether it took the new members.</param>
/// <param name="Old">The sides of the old members.</param>
/// <param name="New">The sides of the new members.</param>
public sealed record VoteRecount(string Title, DateOnly? Date, string Body, RecountVerdict Verdict, SideCount Old, SideCount New)
{
    internal static VoteRecount Of(RecountedVote counted)
    {
        var vote = counted.Vote;
        return new(vote.Title, vote.IsDated ? vote.Date : null, vote.Roster.Body, counted.Verdict, counted.Old, counted.New);
    }
}
