namespace Apparat.Reviewing;

/// <summary>Reads a question in a member's own words. Each kind of question is weighed with each meaning of its numbers.</summary>
internal static class InquiryReader
{
    // More people than any board has.
    public const int LargestBoard = 30;
    private const int MostRivals = 3;

    // Points, on the scale of clues.txt.
    private const double ForNoCounts = 2;
    private const double ForSubject = 2;
    private const double ForMisfit = -3;
    private const double Close = 0.75;
    private const double Plain = 3;

    public static Inquiry Read(string question, RoleNames names, DateOnly today)
    {
        var time = new DateAndPeriodReader(question.Replace('–', '-'), today);
        var (read, stems) = (Words(question, time, names), WithBoard(time.Rest, names));
        var election = new CandidateTotalsReader(question, stems, AskingPart(stems));
        var (tallies, clues) = (NumberMeaningReader.In(election.Rest), ClueScores.In(stems));
        if (!election.Totals.IsEmpty && !read.WantsNumber)
            return As(InquiryKind.Vote, With(read, tallies[0]), clues) with
            {
                Matter = Subject.Elect,
                Candidates = election.Totals,
                Places = election.Places,
            };
        // "61 members. Quorum?"
        if (
            !read.Cues.Overlaps([Cue.AskClosed, Cue.AskOpen])
            && tallies[0] is { Unplaced: [], Counts.Count: 1 } told
            && told[NumberRole.Members] > 0
        )
            read = read with { WantsNumber = true };
        var readings = (
            from kind in KindsOf(read, stems)
            from tally in IsOfCounts(kind.Kind) ? tallies : tallies.Take(1)
            let points = kind.Points + tally.Points + (IsOfCounts(kind.Kind) ? Fit(kind.Kind, read, tally) : 0)
            orderby points descending
            select (kind.Kind, Tally: tally, Points: points)
        ).ToList();
        var close = readings.TakeWhile(reading => reading.Points >= readings[0].Points - Close).Take(1 + MostRivals);
        var likely = close.Select(reading => As(reading.Kind, With(read, reading.Tally), clues)).ToList();
        return likely[0] with { Rivals = [.. likely.Skip(1)] };
    }

    // All that does not depend on the kind of question.
    private static Inquiry Words(string question, DateAndPeriodReader time, RoleNames names)
    {
        var stems = time.Rest;
        var (asking, subjects) = (AskingPart(stems), PhraseList.Subjects.NamesIn(stems));
        var cues = PhraseList.Cues.NamesIn([.. stems, ".", .. WithBoard(stems, names)]);
        // In "the list of who has joined" the word asks nothing.
        var asks = PhraseList
            .Cues.In(asking)
            .Where(cue => cue.Entry is not (Cue.AskOpen or Cue.AskWho) || cue.Start <= 1 || StemTokenizer.EndsPhrase(asking[cue.Start - 1]))
            .Select(cue => cue.Entry)
            .ToHashSet();
        TellOustingApart(subjects, cues, stems);

        return new(InquiryKind.Other, null, null)
        {
            Tokens = ParsedText.Of(question).Tokens,
            Stems = stems,
            Asking = asking,
            Topics = Inquiry.TopicsIn(stems),
            AskedSubjects = PhraseList.Subjects.NamesIn(asking),
            OnCounting = PhraseList.Meetings.NamesIn(stems),

            Measures = [.. Units.In(ParsedText.Of(question).Stems), .. asks.Contains(Cue.AskLength) ? [Units.Time] : Array.Empty<string>()],
            Subjects = [.. subjects],
            Cues = [.. cues.Where(cue => !cue.Name.StartsWith("ask-", StringComparison.Ordinal)), .. asks],
            WantsNumber = asks.Overlaps([Cue.AskNumber, Cue.AskTime]) && !asks.Contains(Cue.AskMore),
            IsTurned = asks.Contains(Cue.AskFault) && asking is not [.., "or", "not", _],
            Share = RequiredCountReader.In(ParsedText.Of(question).Tokens) is [{ Symbol: Token.Share, Count: var share }] ? share : null,
            Notice = time.Period,
            MeetingDay = time.MeetingDay,
        };
    }

    // "Kick out" may mean either. An official is removed, and a member is expelled.
    private static void TellOustingApart(HashSet<Subject> subjects, HashSet<Cue> cues, string[] stems)
    {
        var (isOfficial, isMember, saysRemove) = (
            cues.Contains(Cue.AnOfficial),
            cues.Contains(Cue.AMember),
            subjects.Contains(Subject.Remove)
        );
        var isRemoval =
            (isOfficial && !stems.Any(stem => stem is "expel" or "expulsion") && !cues.Contains(Cue.OustsMember))
            || (!isMember && (!subjects.Contains(Subject.Expel) || stems.Contains(StemTokenizer.Stem("dismiss"))));
        subjects.Remove(isRemoval ? Subject.Expel : Subject.Remove);
        if (saysRemove && isMember && !isRemoval)
            subjects.Add(Subject.Expel);
    }

    // The cues know the board by that word, whatever the document calls it.
    private static string[] WithBoard(string[] stems, RoleNames names)
    {
        var name = ParsedText.Of(names.Board).Stems;
        var initials = string.Concat(name.Where(stem => stem != "of").Select(stem => stem[0]));
        return name.Length > 0 && stems.AsSpan().IndexOf(name) is >= 0 and var at
            ? [.. stems[..at], "board", .. stems[(at + name.Length)..]]
            : Array.ConvertAll(stems, stem => name.Length > 1 && stem == initials && PassageSearch.IsTelling(stem) ? "board" : stem);
    }

    private static string[] AskingPart(string[] stems)
    {
        var end = Array.LastIndexOf(stems, "?") is >= 0 and var mark ? mark : stems.Length - 1;
        return end <= 0 ? stems : stems[(Array.FindLastIndex(stems, end - 1, stem => stem is "." or "!") + 1)..(end + 1)];
    }

    private static IEnumerable<(InquiryKind Kind, double Points)> KindsOf(Inquiry read, string[] stems)
    {
        if (KindByOpening(read) is { } only)
            return [(only, 0)];
        // In "if 30 attend, how many must agree?" the attending is only told.
        var asking = AskingPart(stems);
        var focus = asking[(PhraseList.Cues.StartOf(Cue.AskNumber, asking) ?? 0)..];
        List<InquiryKind> kinds = [InquiryKind.Other];
        if (read.WantsNumber || read.Cues.Contains(Cue.OnlyOfficers) || stems.Any(stem => StemTokenizer.Number(stem) > 1))
            kinds.AddRange(InquiryKind.Quorum, InquiryKind.Vote, InquiryKind.Signatures);
        // A few numbers alone do not make a question one of a quorum.
        kinds.RemoveAll(kind => kind == InquiryKind.Quorum && !read.WantsNumber && Points(kind, stems) <= 0);
        if (read is { WantsNumber: false, Notice: not null } && Points(InquiryKind.Notice, stems) > ForNoCounts)
            kinds.Add(InquiryKind.Notice);
        return kinds.Select(kind => (kind, (Points(kind, focus) + Points(kind, stems)) / 2));
    }

    // "When?", "how?" and "who?" want no count.
    private static InquiryKind? KindByOpening(Inquiry read)
    {
        var cues = read.Cues;
        if (cues.Contains(Cue.AskTime))
            return IsOnNotice(read) && !cues.Contains(Cue.AskWho) ? InquiryKind.Notice : InquiryKind.Other;
        if (CountsThings(read))
            return InquiryKind.Other;
        if (read.WantsNumber || cues.Contains(Cue.AskMore))
            return null;
        if (cues.Contains(Cue.AskSteps) && HasProcedure(AskedMatter.Of(read, InquiryKind.Steps)))
            return InquiryKind.Steps;
        return cues.Contains(Cue.AskOpen) ? InquiryKind.Other : null;
    }

    // The notice of a resignation, and the minutes of a meeting, have periods of their own.
    private static bool IsOnNotice(Inquiry read) =>
        (read.Subjects.Contains(Subject.Notice) || read.Stems.Contains("meet"))
        && !read.Subjects.Overlaps([Subject.Resign, Subject.Minutes]);

    // Its "how many" counts no people.
    private static bool CountsThings(Inquiry read) =>
        read.AskedUnit is { } unit && PhraseList.Meetings.NamesIn(["@", unit]).Contains(MeetingPhrase.NoPeople);

    private static bool HasProcedure(Subject? matter) => matter is Subject.Remove or Subject.Expel or Subject.Amend or Subject.Call;

    private static double Points(InquiryKind kind, string[] stems) =>
        ClueScores.In(stems)[kind]
        + (PhraseList.Subjects.NamesIn(stems).Contains(Inquiry.SubjectOf(kind)) ? ForSubject : 0)
        + (IsOfCounts(kind) ? 0 : ForNoCounts);

    private static bool IsOfCounts(InquiryKind kind) => kind is InquiryKind.Quorum or InquiryKind.Vote or InquiryKind.Signatures;

    // "Was that enough?" needs the number that is to be enough, and "how many?" cannot have it.
    private static double Fit(InquiryKind kind, Inquiry read, NumberMeaningAssignment tally)
    {
        (NumberRole[] Had, NumberRole[] Stray) counts = kind switch
        {
            InquiryKind.Quorum => (
                [NumberRole.Present, NumberRole.Cast, NumberRole.Absent, NumberRole.Remote],
                [NumberRole.For, NumberRole.Signed]
            ),
            InquiryKind.Vote => (
                read.Cues.Contains(Cue.AllInFavour) && !read.WantsNumber ? [NumberRole.For, NumberRole.Present] : [NumberRole.For],
                [NumberRole.Signed]
            ),
            _ => (
                [NumberRole.Signed],
                [NumberRole.For, NumberRole.Against, NumberRole.Abstaining, NumberRole.Cast, NumberRole.Absent, NumberRole.Proxies]
            ),
        };
        var support = counts.Had.Where(tally.Counts.ContainsKey).Max(what => (double?)tally.Support[what]);
        var ofHad = (read.WantsNumber, support) switch
        {
            (true, null) => tally.Counts.IsEmpty ? 0 : Close,
            (false, { } points) => Math.Min(points / 2, -ForMisfit),
            _ => ForMisfit,
        };
        // Somebody who tells both sides of a vote asks about its result, unless they ask only about the quorum.
        var ofSides =
            kind == InquiryKind.Vote
            && read is { WantsNumber: false, IsMay: false }
            && !read.Asking.Contains("quorum")
            && tally.Support.GetValueOrDefault(NumberRole.Against) > 0
                ? ForSubject
                : 0;
        return ofHad + ofSides + (counts.Stray.Any(tally.Counts.ContainsKey) ? ForMisfit : 0);
    }

    // Further counts follow from words such as "the rest".
    private static Inquiry With(Inquiry read, NumberMeaningAssignment tally)
    {
        read = read with { Counts = tally.Counts, Unplaced = tally.Doubtful, Unused = tally.Unused, Changes = tally.Changes };
        if (read.OnCounting.Contains(MeetingPhrase.AllCame) && !read.WantsNumber)
            read = read.Assuming(NumberRole.Present, read[NumberRole.Members] ?? read[NumberRole.Seats] - (read[NumberRole.Vacant] ?? 0));
        // In "it lost 12 to 10" the larger number comes first all the same. A grave motion can be lost with more for than against.
        if (
            read.Cues.Contains(Cue.WasLost)
            && AskedMatter.Of(read, read.Kind) is not (Subject.Amend or Subject.Remove or Subject.Expel or Subject.Dissolve)
            && (tally[NumberRole.For], tally[NumberRole.Against]) is ({ } first, { } second)
            && first > second
        )
            read = read with { Counts = read.Counts.SetItem(NumberRole.For, second).SetItem(NumberRole.Against, first) };
        var present = read[NumberRole.Present] + (read[NumberRole.Remote] ?? 0) - (read[NumberRole.Guests] ?? 0) ?? read[NumberRole.Cast];
        if (read.Cues.Contains(Cue.AllInFavour) && !read.WantsNumber && present is not null && (read[NumberRole.For] ?? present) == present)
            read = read.Assuming(NumberRole.For, present).Assuming(NumberRole.Against, 0);
        if (read.Cues.Contains(Cue.NoneAgainst) && read[NumberRole.For] is not null)
            read = read.Assuming(NumberRole.Against, 0);
        if (read.OnCounting.Contains(MeetingPhrase.Level))
            read = read.Assuming(NumberRole.Against, read[NumberRole.For]);
        if (read.Cues.Contains(Cue.RestAgainst))
            read = read.Assuming(NumberRole.Against, Rest(NumberRole.Abstaining));
        if (read.Cues.Contains(Cue.RestAbstained))
            read = read.Assuming(NumberRole.Abstaining, Rest(NumberRole.Against)).Assuming(NumberRole.Against, 0);
        if (read[NumberRole.Seats] is not null)
            return read;
        var inRoom = present ?? (read[NumberRole.For] + read[NumberRole.Against] + (read[NumberRole.Abstaining] ?? 0));
        var isEverybody = present is not null && read.Stems.AsSpan().IndexOf(["all", $"{present}"]) >= 0 && read[NumberRole.For] != present;
        return read.Assuming(NumberRole.Members, isEverybody ? present : inRoom + read[NumberRole.Absent]);

        int? Rest(NumberRole other) => present - read[NumberRole.For] - (read[other] ?? 0) is >= 0 and var rest ? rest : null;
    }

    private static Inquiry As(InquiryKind kind, Inquiry read, ClueScores clues)
    {
        if (kind is InquiryKind.Quorum or InquiryKind.Notice)
            read = read with { Subjects = read.Subjects.Except(AskedMatter.FindDenied(read)) };
        var isLarge = kind is not (InquiryKind.Other or InquiryKind.Steps) && read.Counts.Values.Any(count => count > LargestBoard);
        var points = clues[Clue.ByMembers] - clues[Clue.ByBoard] + (isLarge ? 2 * Plain : 0);
        if (kind == InquiryKind.Steps && PhraseList.Steps.NamesIn(read.Asking).Contains(StepPhrase.ByTheBoard))
            points -= 2 * Plain;
        // Members ask about their own meetings unless they say otherwise.
        if (kind is InquiryKind.Signatures or InquiryKind.Notice or InquiryKind.Quorum)
            points += Plain / 4;
        if (
            kind is InquiryKind.Quorum or InquiryKind.Vote
            && read.Subjects.Contains(Subject.Board)
            && !read.Subjects.Contains(Subject.Remove)
        )
            points -= Plain / 3;
        return read with
        {
            Kind = kind,
            Body =
                points > 0 || (kind == InquiryKind.Steps && read.Subjects.Contains(Subject.Special)) ? BodyIds.Members
                : points < 0 ? BodyIds.Board
                : null,
            SureOfBody = Math.Clamp(Math.Abs(points) / Plain, 0.6, 1),
            Matter = AskedMatter.Of(read, kind),
            Subjects = Inquiry.SubjectOf(kind) is { } subject ? read.Subjects.Add(subject) : read.Subjects,
        };
    }
}
