using System.Text;

namespace Apparat.Seats;

/// <summary>Reads ballots.csv, and votes.csv and renewals.csv where there are any.</summary>
internal sealed class VoteReader
{
    /// <summary>The seats of all votes together.</summary>
    public const int MostStances = 10_000_000;

    private const int LongestMeeting = 31;
    private const int MostAlike = 10;
    private const int FinestWeight = 10_000;

    private readonly RecountFileLoader _folder;
    private readonly RosterReader _rosters;
    private readonly VoteDetailsReader _details;
    private readonly VoteReadingOptions _choices;
    private readonly Side _presumed;
    private readonly bool _isDated;
    private readonly Dictionary<string, string> _keys = [];
    private readonly Dictionary<string, Side?> _sides = [];
    private readonly Dictionary<string, List<VoteDraft>> _namesakes = [];
    private readonly Dictionary<(string Title, DateOnly Day, Roster Body), VoteDraft> _votes = [];
    private VoteDraft? _latest;

    private VoteReader(RecountFileLoader folder, Scenario? scenario, VoteReadingOptions choices)
    {
        (_folder, _choices) = (folder, choices);
        _isDated =
            scenario is not null
            || folder.Has(RecountFileLoader.Votes)
            || folder.HasColumns(RecountFileLoader.Ballots, "date")
            || folder.HasColumns(RecountFileLoader.Members, "from");
        if (
            _isDated
            && folder.HasConvertedBallots
            && !folder.Has(RecountFileLoader.Votes)
            && !folder.HasColumns(RecountFileLoader.Ballots, "date")
        )
            throw new VoteChoiceException(
                $"The votes have no dates, but {folder.NameOf(RecountFileLoader.Members)} has. Name their column with --column date=HEADING, or delete from and to."
            );
        _rosters = new(folder, scenario, DatedBallots(), choices.Appointers);
        _details = new(folder, _rosters, choices);
        // A published roll call names all who took part. In a ballots.csv that was typed for a list of members, a side may just not be known.
        _presumed = choices.Presumed ?? (_rosters.IsFromBallots || !folder.IsInOwnForm ? Side.Absent : Side.Unknown);
    }

    private bool HasErrors => _folder.Diagnostics.HasErrors;

    private IEnumerable<TableRow> VoteRows =>
        _folder.Rows(
            RecountFileLoader.Votes,
            ["vote", "date"],
            ["body", "roster_on", "presumed", "for", "against", "abstain", "joined_by", "status", "rival", .. VoteDetailsReader.Columns]
        );

    /// <summary>Null if the tables have errors. It stops at the first table that has any, since they would cause more in the next.</summary>
    /// <exception cref="VoteChoiceException">A choice does not fit the tables.</exception>
    public static VotingRecord? Read(RecountFileLoader folder, Scenario? scenario, VoteReadingOptions choices)
    {
        var reader = new VoteReader(folder, scenario, choices);
        if (!reader.HasErrors)
            reader.ReadVotes();
        if (!reader.HasErrors)
            reader.ReadBallots();
        if (!reader.HasErrors)
            reader._details.Settle(reader._votes.Values);
        return reader.HasErrors ? null : reader.Complete();
    }

    /// <summary>What makes two titles the same. Word processors bend apostrophes and quotation marks, and lengthen hyphens.</summary>
    public static string KeyOf(string title) =>
        NumberText.Typed(OnOneLine(title)).TrimEnd('.').ToUpperInvariant() is var key && Ascii.IsValid(key)
            ? key
            : string.Concat(
                key.Select(c =>
                    c is '“' or '”' or '„' ? '"'
                    : c == '—' ? '-'
                    : PlainText.Typed(c)
                )
            );

    private static string TitleIn(TableRow row) => OnOneLine(row["vote"]);

    public static string OnOneLine(string title) =>
        !title.AsSpan().ContainsAnyExceptInRange(' ', '~') && !title.Contains("  ")
            ? title.Trim()
            : string.Join(' ', title.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private string KeyIn(TableRow row) => _keys.TryGetValue(row["vote"], out var key) ? key : _keys[row["vote"]] = KeyOf(row["vote"]);

    private DayRange? DaysIn(TableRow row) => _isDated ? row.Days("date") : new(Vote.Undated, Vote.Undated);

    private IEnumerable<TableRow> BallotRows(bool givesSeats)
    {
        List<string> optional = ["date", "body", "basis", "weight", .. VoteDetailsReader.Columns];
        if (givesSeats)
            optional.AddRange("appointed_by", "group");
        // Beside a ballot it may say who was in the majority. A converted table has it only as a rule.
        if (!_folder.HasConvertedBallots)
            optional.Remove("majority");
        return _folder.Rows(
            RecountFileLoader.Ballots,
            _isDated && !VoteRows.Any() ? ["vote", "date", "name", "side"] : ["vote", "name", "side"],
            [.. optional]
        );
    }

    private IEnumerable<DatedBallot> DatedBallots()
    {
        var listed = VoteRows.ToLookup(KeyIn);
        foreach (var row in BallotRows(givesSeats: true))
        {
            var vote = listed.Count == 0 ? row : Listed(row);
            if (row.Needed("name") is not null && DaysIn(row["date"].Length > 0 ? row : vote) is { } days)
                yield return new(row, days, (row["body"].Length > 0 ? row : vote)["body"]);
        }

        TableRow Listed(TableRow row) => listed[KeyIn(row)].OrderBy(v => v["body"] != row["body"]).FirstOrDefault(row);
    }

    private void ReadVotes()
    {
        foreach (var row in VoteRows)
        {
            if (row.Days("date") is null || VoteIn(row) is not { } draft)
                continue;
            if (draft.Row != row)
                row.Error("APP883", "vote", $"This vote already stands in line {draft.Row.Line}.", "Give each vote its own name.");
            _details.Read(row, draft);
            draft.Vote = draft.Vote with
            {
                RosterOn = (row.Lacks("roster_on") ? null : row.Day("roster_on")) ?? draft.Vote.Date,
                Presumed = row.Word<Side>("presumed", VoteWords.SideOf) ?? _presumed,
                Status = row.Word<VoteStatus>("status") ?? VoteStatus.Voted,
                Totals = new(row.Count("for"), row.Count("against"), row.Count("abstain"), row.Lacks("joined_by") ? "" : row["joined_by"]),
                Rivals = [.. row.List("rival")],
                Source = _folder.SourceIn(row),
                Note = row["note"],
            };
        }
    }

    private void ReadBallots()
    {
        var rows = BallotRows(_rosters.IsFromBallots);
        var hasDetails = rows.FirstOrDefault() is { } first && Array.Exists(VoteDetailsReader.Columns, first.Has);
        var (draft, above) = (default(VoteDraft), default(TableRow));
        foreach (var row in rows)
        {
            var side = SideIn(row);
            var basis = row.Word<SideEvidenceKind>("basis") ?? SideEvidenceKind.Ballot;
            // Most rows belong to the vote of the row above.
            if (
                side is not null
                && (draft is null || row["vote"] != above!["vote"] || row["date"] != above["date"] || row["body"] != above["body"])
            )
                (draft, above) = (VoteIn(row), row);
            if (side is null || draft is null || _rosters.MemberIn(row) is not { } member)
                continue;
            if (hasDetails)
                _details.Read(row, draft);
            draft.Add(
                row,
                member,
                side.Value,
                side == Side.Unknown ? SideEvidenceKind.Unknown : basis,
                _folder.SourceIn(row),
                _rosters.GroupIn(row, member)
            );
        }
        // Publishers give unrelated votes the same title, and do not type the date again for each member.
        foreach (
            var namesakes in _namesakes
                .Values.Where(v => v.Count > 1 && !_folder.HasConvertedBallots)
                .SelectMany(v => v.GroupBy(d => d.Vote.Roster))
        )
            RefuseStrayDates([.. namesakes]);
    }

    // Null if the user says that the word means no ballot.
    private Side? SideIn(TableRow row)
    {
        if (
            _sides.TryGetValue(row["side"], out var side)
            || (!_folder.HasConvertedBallots && _choices.Sides.TryGetValue(row["side"], out side))
        )
            return side;
        return row.Word<Side>("side", VoteWords.SideOf) is { } known ? _sides[row["side"]] = known : Side.Unknown;
    }

    // "Budget" may come up every year. But where nobody votes on both days, one vote has a mistyped date.
    private static void RefuseStrayDates(List<VoteDraft> namesakes)
    {
        var repeated = namesakes.SelectMany(d => d.Named).CountBy(m => m).Where(m => m.Value > 1).Select(m => m.Key).ToHashSet();
        var main = namesakes.MaxBy(d => d.Named.Count)!;
        foreach (var stray in namesakes.Where(d => d != main && !repeated.Overlaps(d.Named)))
            stray.Row.Error(
                "APP883",
                "date",
                $"\"{main.Vote.Title}\" is dated {Figures.Day(main.Vote.Date)} elsewhere.",
                "Correct the date. If these are two votes, give them different names."
            );
    }

    private VoteDraft? VoteIn(TableRow row)
    {
        if (row.Needed("vote") is null)
            return null;
        var key = KeyIn(row);
        var namesakes = _namesakes.GetValueOrDefault(key);
        if (_isDated && row["date"].Length == 0)
        {
            if (namesakes is null)
            {
                var titles = _namesakes.Values.Select(v => v[0].Vote.Title);
                row.Unknown(
                    "vote",
                    $"The vote \"{TitleIn(row)}\" has no date.",
                    titles,
                    $"Give its date here or in {RecountFileLoader.Votes}."
                );
                return null;
            }
            if (InItsBody(namesakes, row) is [var only])
                return only;
        }
        if (DaysIn(row) is not var (day, lastDay))
            return null;
        // A ballot needs no body if votes.csv has given it.
        if (_rosters.Rosters.Length > 1 && row["body"].Length == 0 && namesakes?.FindAll(d => d.Vote.Date == day) is [var listed])
            return listed;
        if (_rosters.RosterIn(row) is not { } roster)
            return null;
        if (_votes.TryGetValue((key, day, roster), out var known))
            return known;
        var draft = new VoteDraft(
            row,
            new(TitleIn(row), day, roster, MajorityRule.Simple) { Presumed = _presumed },
            lastDay,
            _latest?.Named.Count ?? 0
        );
        (namesakes ?? (_namesakes[key] = [])).Add(draft);
        return _latest = _votes[(key, day, roster)] = draft;
    }

    private List<VoteDraft> InItsBody(List<VoteDraft> namesakes, TableRow row) =>
        namesakes.Count > 1 && _rosters.Find(row["body"]) is { } roster ? namesakes.FindAll(d => d.Vote.Roster == roster) : namesakes;

    private IEnumerable<WholeBodyElection> ReadRenewals()
    {
        var elections = new HashSet<(Roster, DateOnly)>();
        foreach (var row in _folder.Rows(RecountFileLoader.Renewals, ["date", "checked"], "body", "expelled"))
        {
            var expelled = row.List("expelled").Select(name => _rosters.Named(name, row, "expelled")).OfType<Member>();
            if (row.Day("date") is not { } date || _rosters.RosterIn(row) is not { } roster)
                continue;
            // A congress lasts some days, and only the one on which seats change tells who was dropped.
            var change = roster.Memberships.Select(m => m.From).MinBy(from => Math.Abs(from.DayNumber - date.DayNumber));
            if (Math.Abs(change.DayNumber - date.DayNumber) is > 0 and <= LongestMeeting)
                row.Error(
                    "APP884",
                    "date",
                    $"New members took their seats on {DateText.Said(change)}, not on this day.",
                    "Give the first day of the new term."
                );
            if (!elections.Add((roster, date)))
                row.Error("APP883", "date", "An earlier row has this election.", "Join the two rows.");
            yield return new(date, roster, [.. expelled], _folder.SourceIn(row), row.IsChecked);
        }
    }

    private VotingRecord? Complete()
    {
        var stances = 0L;
        if (Sittings().Any(vote => (stances += vote.Sitting.Length) > MostStances))
            return Refuse(
                $"These votes have more than {Figures.Count(MostStances)} seats in all, the most that a recount takes.",
                _folder.Limits.Repair
            );
        var votes = new List<Vote>();
        var (unlisted, scale) = (0L, Scale());
        var officers = new ChairAndHolderFinder(_rosters, _choices, _votes.Values.Any(d => d.Vote.Holder.Length > 0));
        foreach (var (draft, sitting) in Sittings())
        {
            var named = draft.Named.Count;
            votes.Add(officers.AddTo(draft.Complete(sitting, scale)));
            if (draft.Vote.Status != VoteStatus.Withdrawn && draft.Vote.Presumed == _presumed)
                unlisted += votes[^1].Stances.Length - named;
        }
        if (votes.TrueForAll(v => v.Status == VoteStatus.Withdrawn))
            return Refuse("There is no vote to count.", "Add a row for each member in each vote.");
        var ordered = votes
            .OrderBy(v => v.Date)
            .ThenBy(v => v.Roster.Body, StringComparer.Ordinal)
            .ThenBy(v => v.Title, StringComparer.OrdinalIgnoreCase);
        ImmutableArray<WholeBodyElection> renewals = [.. ReadRenewals().OrderBy(r => r.Date)];
        return HasErrors
            ? null
            : new([.. ordered], _rosters.Rosters, [.. _folder.Notices, .. Assumptions(votes, unlisted, scale)])
            {
                Renewals = renewals,
                HasSeatsFromBallots = _rosters.IsFromBallots,
            };
    }

    private IEnumerable<string> Assumptions(List<Vote> votes, long unlisted, int scale)
    {
        var alike = _rosters.People.Alike.Where(pair =>
            (_rosters.IsFromBallots || _folder.HasConvertedBallots)
            && !votes.Exists(v =>
                v.Stances.Count(s => s.Basis == SideEvidenceKind.Ballot && (s.Seat.Member == pair.Short || s.Seat.Member == pair.Long)) > 1
            )
        );
        if (string.Join("; ", alike.Take(MostAlike).Select(pair => $"\"{pair.Short.Name}\" and \"{pair.Long.Name}\"")) is [_, ..] pairs)
            yield return $"Some names are nearly the same and never stand in one vote, such as {pairs}. They count as two people. If they are one, spell them alike in the file.";
        if (!_isDated)
            yield return "The votes have no dates, so everybody is taken to sit in all of them. If a column has the dates, name it with --column date=HEADING.";
        else if (_rosters.IsFromBallots)
            yield return "No list gives the members' dates, so each seat runs from a first ballot to a last.";
        if (unlisted > 0 && _presumed == Side.Unknown)
            yield return $"Sitting members without a row in {RecountFileLoader.Ballots} count as unknown ({Figures.Count(unlisted)} in all votes). If they were absent, add --presume absent.";
        else if (unlisted > 0 && _choices.Presumed is null)
            yield return $"Sitting members without a ballot count as absent ({Figures.Count(unlisted)} in all votes). If that is not known, add --presume unknown.";
        if (_rosters.IsFromBallots && votes.Where(v => v.Rule.Of == MajorityBase.Members).Min(v => (int?)v.Stances.Length) is { } fewest)
            yield return $"\"All members\" are only those whom the ballots show, {Figures.Count(fewest)} at the fewest. If the body is larger, give the majority as a number of votes.";
        if (_folder.HasPeriods)
            yield return "Some dates are only a month or a year. Such a seat covers all those days, and such a vote is listed under the first.";
        if (_rosters.Rosters.Any(r => r.HasWeights) || _votes.Values.Any(d => d.Weights.Any()))
            yield return $"Members have weights, so the counts are of votes and not of people.{(scale > 1 ? $" Because of their decimals, one vote counts as {Figures.Count(scale)}." : "")}";
    }

    // The smallest power of ten that makes all weights whole.
    private int Scale()
    {
        var weights = _votes
            .Values.SelectMany(d => d.Weights)
            .Concat(_rosters.Rosters.SelectMany(r => r.Memberships).Select(m => m.Weight))
            .ToHashSet();
        var scale = 1;
        while (scale < FinestWeight && weights.Any(w => w * scale % 1 != 0))
            scale *= 10;
        return scale;
    }

    private IEnumerable<(VoteDraft Draft, Membership[] Sitting)> Sittings() =>
        from body in _votes.Values.GroupBy(d => d.Vote.Roster)
        let byDay = body.ToLookup(d => d.Vote.RosterOn)
        from roster in body.Key.On(byDay.Select(d => d.Key))
        from draft in byDay[roster.Day]
        select (draft, roster.Sitting);

    private VotingRecord? Refuse(string message, string repair)
    {
        _folder.Diagnostics.Error("APP886", new(_folder.NameOf(RecountFileLoader.Ballots), 1, 1, 1), message, repair: repair);
        return null;
    }
}
