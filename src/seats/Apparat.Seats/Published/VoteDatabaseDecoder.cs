namespace Apparat.Seats;

/// <summary>Two databases whose sides are number codes, each known by its columns.</summary>
internal static class VoteDatabaseDecoder
{
    public static bool Knows(BallotList table) => IsVoteview(table) || IsScdb(table);

    /// <summary>The other files of a download from Voteview.</summary>
    public static IEnumerable<string> Companions(string file) =>
        file.EndsWith("_votes.csv", StringComparison.OrdinalIgnoreCase) && file[..^"votes.csv".Length] is var start
            ? [$"{start}rollcalls.csv", $"{start}members.csv"]
            : [];

    /// <exception cref="VoteChoiceException">One of Voteview's three files is missing.</exception>
    public static void Decode(BallotList list)
    {
        // Each says itself which rows it leaves out.
        if (Knows(list))
            list.Lines = [];
        if (IsVoteview(list))
            DecodeVoteview(list);
        else if (IsScdb(list))
            DecodeScdb(list);
    }

    private static bool Has(BallotList list, params string[] headings) => Array.TrueForAll(headings, h => list.Find(h) is not null);

    private static bool IsVoteview(BallotList list) => Has(list, "rollnumber", "icpsr", "cast_code");

    private static bool IsScdb(BallotList list) => Has(list, "caseId", "dateDecision", "justiceName", "vote", "majority", "partyWinning");

    private static void DecodeVoteview(BallotList list)
    {
        if (!Has(list, "date", "bioname"))
            throw new VoteChoiceException(
                $"{list.Sheet.Said} is from Voteview, and has no dates or names. Add its files of roll calls and of members, such as S116_rollcalls.csv and S116_members.csv."
            );
        var (roll, id, code, name) = (list.Find("rollnumber")!, list.Find("icpsr")!, list.Find("cast_code")!, list.Find("bioname")!);
        list.Reading.Add(
            "These are Voteview's columns. Code 1 is for, 6 against, and 7 and 8 are present without a side. Paired and announced votes count as absent, and the President's positions are left out."
        );
        list.Derive(KnownColumnRoles.Vote, row => $"Roll {CellValueParser.Code(roll[row])}", roll);
        list.Derive(
            KnownColumnRoles.Side,
            row =>
                CellValueParser.Code(code[row]) switch
                {
                    // Presidents have the ids from 99800 on, and no row in a chamber.
                    _ when name[row].Length == 0 && CellValueParser.Code(id[row]) is ['9', '9', '8' or '9', _, _] => "",
                    "0" => "",
                    "1" => "for",
                    "6" => "against",
                    "7" or "8" => "abstain",
                    "2" or "3" or "4" or "5" or "9" => "absent",
                    var other => other,
                },
            code,
            id
        );
        BallotColumnValues[] texts =
        [
            .. new[] { "vote_question", "bill_number", "vote_desc", "dtl_desc" }.Select(list.Find).OfType<BallotColumnValues>(),
        ];
        list.Taken[KnownColumnRoles.Description] = list.Join(", ", texts);
        if (list.Find("party_code") is { } party)
            list.Derive(
                KnownColumnRoles.Group,
                row =>
                    CellValueParser.Code(party[row]) switch
                    {
                        "100" => "Democrat",
                        "200" => "Republican",
                        "328" => "Independent",
                        var other => other,
                    },
                party
            );
    }

    private static void DecodeScdb(BallotList list)
    {
        var (id, vote, majority, winner) = (list.Find("caseId")!, list.Find("vote")!, list.Find("majority")!, list.Find("partyWinning")!);
        var all = Enumerable.Range(0, list.Count);
        var unclear = all.Where(row => CellValueParser.Code(vote[row]) == "8" || CellValueParser.Code(winner[row]) is not ("0" or "1"))
            .Select(row => id[row])
            .ToHashSet();
        list.Reading.Add("These are the columns of the SCDB. A justice is for if they sided with the petitioner.");
        if (unclear.Count > 0)
            list.Notices.Add($"Left out: {Writing.Count(unclear.Count, "case")} without a clear winner, or evenly divided.");
        (list.Taken[KnownColumnRoles.Vote], list.Taken[KnownColumnRoles.Name]) = (id, list.Find("justiceName")!);
        list.Derive(KnownColumnRoles.Result, row => CellValueParser.Code(winner[row]) == "1" ? "carried" : "lost", winner);
        list.Derive(
            KnownColumnRoles.Side,
            row =>
                (CellValueParser.Code(majority[row]), CellValueParser.Code(winner[row])) switch
                {
                    _ when unclear.Contains(id[row]) => "",
                    ("2", "1") or ("1", "0") => "for",
                    ("2", "0") or ("1", "1") => "against",
                    _ => "absent",
                },
            majority,
            winner
        );
        list.Used.Add(vote);
    }
}
