namespace Apparat.Reviewing;

/// <summary>Weighs what each number of a question may count, by the words around it and by whether the numbers then add up.</summary>
internal static class NumberMeaningReader
{
    private const int MostNumbers = 8;
    private const int MostTallies = 200;

    // Points, on the scale of clues.txt.
    private const double ForNoMeaning = -2;
    private const double ForContradiction = -4;
    private const double ForAddingUp = 1.5;
    private const double ForWhole = 2;
    private const double ForPronoun = 2.5;
    private const double ForNames = 5;

    private static readonly string[] Ordinals = ["third", "fourth", "fifth", "sixth", "seventh"];

    // What a number may count although no word says so.
    private static readonly Dictionary<NumberRole, double> Unsaid = new()
    {
        [NumberRole.Members] = -0.5,
        [NumberRole.Present] = -0.5,
        [NumberRole.Signed] = -1,
        [NumberRole.For] = -1,
        [NumberRole.Against] = -2.5,
        [NumberRole.Abstaining] = -2.75,
    };

    /// <summary>The likely ways, the best first.</summary>
    /// <param name="stems">The question, without its dates and lengths of time.</param>
    public static List<NumberMeaningAssignment> In(string[] stems)
    {
        List<NumberMeaningAssignment> tallies = [new(ImmutableSortedDictionary<NumberRole, int>.Empty, [], [], 0)];
        if (OfficersPresent(stems) is > 1 and var named)
            return [tallies[0].With(NumberRole.Present, named, ForNames)];
        foreach (var (index, at) in Enumerable.Range(0, stems.Length).Where(at => ValueAt(stems, at) is not null).Index())
        {
            var meanings = index < MostNumbers ? MeaningsAt(stems, at).ToList() : [];
            if (IsOneMore(stems, at))
                meanings.RemoveAll(meaning => meaning.What is not (NumberRole.Remote or NumberRole.Proxies));
            var number = new Numeral(
                ValueAt(stems, at)!.Value,
                CluesAt(stems[..at], stems[(at + 1)..]),
                PhraseList.Meetings.NamesAround(stems, at),
                IsWhole(stems, at)
            );
            tallies =
            [
                .. tallies
                    .SelectMany(tally => Place(tally, number, meanings).Concat(Adjust(tally, number)))
                    .OfType<NumberMeaningAssignment>()
                    .OrderByDescending(t => t.Points)
                    .Take(MostTallies),
            ];
        }
        return [.. tallies.Select(AddArithmetic).OrderByDescending(t => t.Points)];
    }

    private static IEnumerable<NumberMeaningAssignment?> Place(
        NumberMeaningAssignment tally,
        Numeral numeral,
        List<(NumberRole? What, double Points)> meanings
    )
    {
        var (number, isPart) = (numeral.Value, numeral.Says.Contains(MeetingPhrase.IsPart));
        yield return tally with
        {
            Unplaced = tally.Unplaced.Add(number),
            Points = tally.Points + ForNoMeaning,
        };
        foreach (var (meaning, points) in meanings)
        {
            // "The other eight" are all but the person concerned. "The Secretary and three others" are four.
            var isOneMore =
                meaning == NumberRole.Members
                    ? numeral.Says.Contains(MeetingPhrase.TheOthers)
                    : numeral.Says.Contains(MeetingPhrase.WithOfficer);
            var count = isOneMore ? number + 1 : number;
            var mayBePeople = number is > 1 and not (> 1900 and < 2100) && !numeral.Says.Contains(MeetingPhrase.NoPeople);
            if (meaning is not { } what)
                yield return tally with
                {
                    Unused = mayBePeople ? tally.Unused.Add(number) : tally.Unused,
                    Points = tally.Points + points,
                };
            // "58 took part, 20 of them by proxy".
            else if (isPart && what is NumberRole.Proxies or NumberRole.Remote && tally.Last == NumberRole.Present && tally[what] is null)
                yield return tally.With(what, count, points).Change(NumberRole.Present, -count, 0);
            else if (
                (tally[what] ?? count) == count
                && !(
                    isPart
                    && (
                        points <= 0
                        || (what is NumberRole.Members or NumberRole.Eligible && tally.Last is NumberRole.Present or NumberRole.Signed)
                    )
                )
            )
                yield return tally.With(what, count, points) with
                {
                    Last = numeral.IsWhole || what == NumberRole.Guests ? tally.Last : what,
                };
        }
    }

    // A number may also correct an earlier one: "but three have no vote", "15 of them members", "two left", "four more came".
    private static IEnumerable<NumberMeaningAssignment?> Adjust(NumberMeaningAssignment tally, Numeral numeral)
    {
        var (number, clues, of) = (numeral.Value, numeral.Clues, numeral.Clues[NumberRole.Proxies] > 0 ? NumberRole.Proxies : tally.Last);
        if (clues[Clue.Barred] > 0)
            yield return tally.Bar(of, number, clues[Clue.Barred]);
        if (clues[Clue.Admitted] > 0 && of is NumberRole.Present or NumberRole.Signed or NumberRole.Proxies)
            yield return tally.Bar(of, tally[of.Value] - number ?? 0, clues[Clue.Admitted]);
        if (clues[Clue.Left] > 0)
            yield return tally.Change(NumberRole.Present, -number, clues[Clue.Left]);
        if (clues[Clue.Arrived] > 0)
            yield return tally.Change(NumberRole.Present, number, clues[Clue.Arrived]);
    }

    // "Only the chair and the treasurer came" gives a count without a number, if the list has nothing but offices.
    private static int OfficersPresent(string[] stems)
    {
        if (
            stems.Any(stem => StemTokenizer.Number(stem) is not null)
            || PhraseList.Cues.Words(Cue.OnlyOfficers, stems).ToList() is not [var words]
        )
            return 0;
        var named = Array.FindAll(words[1..^1], stem => stem is not ("the" or "our" or "and" or ","));
        return named.All(stem => stem != "vic" && PhraseList.Cues.Lists(Cue.Office, stem)) ? named.Length : 0;
    }

    // A number that only sums up others, as "so 85 in all" does, needs no meaning of its own.
    private static NumberMeaningAssignment AddArithmetic(NumberMeaningAssignment tally)
    {
        int?[] sums =
        [
            tally[NumberRole.Present] + (tally[NumberRole.Proxies] ?? tally[NumberRole.Remote] ?? -tally[NumberRole.Guests]),
            tally[NumberRole.Members] - tally[NumberRole.Eligible],
            tally.Changes.ContainsKey(NumberRole.Present) ? tally[NumberRole.Present] : null,
        ];
        var unplaced = tally.Unplaced.RemoveAll(number => sums.Contains(number));
        var points =
            NumberMeaningAssignment.Contradiction(tally.Counts) is not null ? ForContradiction
            : tally.AddsUp ? ForAddingUp
            : 0;
        return tally with
        {
            Unplaced = unplaced,
            Points = tally.Points + points + (unplaced.Length < tally.Unplaced.Length ? ForAddingUp - ForNoMeaning : 0),
        };
    }

    private static bool IsWhole(string[] stems, int at) =>
        Enumerable.Range(0, at).Any(part => ValueAt(stems, part) is not null && WholeAfter(stems, part) == at);

    // A meaning of null is a number that counts no people, such as a year or the "one" in "one of us".
    private static IEnumerable<(NumberRole? What, double Points)> MeaningsAt(string[] stems, int at)
    {
        var own = CluesAt(stems[..at], stems[(at + 1)..]);
        // In "6 of our 85 members came" the verb belongs to the part.
        var shared = WholeAfter(stems, at) is { } whole ? CluesAt(stems[..at], stems[(whole + 1)..]) : own;
        var isWhole = IsWhole(stems, at);
        var ofSize = (isWhole ? ForWhole : 0) - (shared == own ? 0 : ForWhole);
        var isOne = stems[at] == "1";
        foreach (var what in Enum.GetValues<NumberRole>())
        {
            var isSize = what is NumberRole.Members or NumberRole.Seats or NumberRole.Eligible;
            var points = isSize ? own[what] : Math.Max(own[what], shared[what]);
            if (!isSize && IsSizeOfBody(stems, at))
                continue;
            if (isOne && (isSize || what is NumberRole.Present or NumberRole.Cast or NumberRole.Signed))
                continue;
            if (points > 0 || Unsaid.TryGetValue(what, out points))
                yield return (
                    what,
                    points + (isSize ? ofSize : 0) - (isWhole && what is NumberRole.For or NumberRole.Signed ? 2 * ForWhole : 0)
                );
        }
        var none = own[Clue.None] + (isOne ? ForPronoun : 0) + (StemTokenizer.Number(stems[at]) is > 1900 and < 2100 ? 1 : 0);
        if (none > 0)
            yield return (null, none);
    }

    // Whatever "our board of 9" or "the 9 member committee" then does, its number is a size.
    private static bool IsSizeOfBody(string[] stems, int at) =>
        (stems[..at] is [.., var body, "of"] && IsBody(body))
        || (stems[(at + 1)..] is ["member" or "person" or "seat" or "strong", var whole, ..] && IsBody(whole));

    private static bool IsBody(string stem) => ParsedText.Of("board committee council club association society").Stems.Contains(stem);

    // In "how many of the five must be there?" nobody is there yet.
    private static ClueScores CluesAt(string[] before, string[] after)
    {
        var told = after.TakeWhile((stem, at) => !(stem is "how" or "need" or "must" or "should" || after[at..] is ["hav", "to", ..]));
        return new(PhraseList.Clues.Around([.. before, "@", .. told], before.Length));
    }

    private static int? ValueAt(string[] stems, int at) =>
        stems[at] == "half" ? (WholeAfter(stems, at) is { } whole && ValueAt(stems, whole) is { } size && size % 2 == 0 ? size / 2 : null)
        : IsOneMore(stems, at) ? 1
        : StemTokenizer.Number(stems[at]) is <= Inquiry.MostPeople and var number ? number
        : null;

    // "Two came, and a third phoned in", but not "two thirds for and a third against".
    private static bool IsOneMore(string[] stems, int at) =>
        Array.IndexOf(Ordinals, stems[at]) is >= 0 and var place
        && stems[..at] is [.., "a"]
        && stems.ElementAtOrDefault(at + 1) is not ("of" or "meet" or "term" or "tim")
        && stems.Zip(stems[1..at]).Any(pair => StemTokenizer.Number(pair.First) == place + 2 && pair.Second != stems[at]);

    // The place of the 85 in "6 of our 85".
    private static int? WholeAfter(string[] stems, int at)
    {
        var words = stems.Skip(at + 1).TakeWhile(stem => !StemTokenizer.EndsPhrase(stem)).ToList();
        var whole = at + 1 + words.Count;
        var isOf = words.IndexOf("of") is >= 0 and < 4 and var of && words.Count - of < 4;
        return isOf && whole < stems.Length && StemTokenizer.Number(stems[whole]) >= (StemTokenizer.Number(stems[at]) ?? 0) ? whole : null;
    }

    /// <summary>A number of the question, with what the words around it say.</summary>
    private sealed record Numeral(int Value, ClueScores Clues, HashSet<MeetingPhrase> Says, bool IsWhole);
}
