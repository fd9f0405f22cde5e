namespace Apparat.Seats;

/// <summary>Finds appointers whose names nearly match. To join two people is as wrong as to split one, so the user decides.</summary>
internal static class AlikeAppointers
{
    public const string Same = "same";
    public const string Apart = "apart";
    public const string All = "all";

    // Each is compared with each.
    private const int MostCompared = 300;
    private const int YearsBetweenGenerations = 8;

    /// <summary>The pairs that are counted apart without a question: those that cannot change the count of the day, and those that can.</summary>
    /// <param name="bodies">Those that are counted.</param>
    /// <param name="options">What the user has said.</param>
    /// <param name="mayAsk">False if the user has just said where the appointers are, and so is owed an answer.</param>
    /// <exception cref="TableException">A pair needs an answer.</exception>
    public static (List<string> Harmless, List<string> Doubtful) Check(List<ListedBody> bodies, SeatOptions options, bool mayAsk)
    {
        var seats = bodies.SelectMany(body => body.Appointments).ToLookup(seat => seat.AppointedBy);
        var sitting = seats.ToDictionary(own => own.Key, own => own.Count(seat => seat.SitsOn(options.Day)));
        var names = sitting
            .Keys.Where(AppointerNameClassifier.Appoints)
            .OrderByDescending(name => sitting[name])
            .Take(MostCompared)
            .Select(name => new NameWords(name))
            .ToList();
        var (apart, unasked, questions) = (options.Said(Apart).ToHashSet(), new List<string>(), new List<TableException>());
        var doubtful = new List<string>();
        for (var at = 1; at < names.Count; at++)
        {
            var rare = names[at];
            foreach (var other in names.Take(at).Where(rare.IsLike))
            {
                var usual = other.Name;
                if (AreGenerations(rare, other) || apart.Contains($"{rare.Name}={usual}") || apart.Contains($"{usual}={rare.Name}"))
                    continue;
                if (apart.Contains(All) || sitting[rare.Name] == 0)
                    unasked.Add($"\"{rare.Name}\" from \"{usual}\"");
                else if (mayAsk)
                    questions.Add(Question(seats[rare.Name].First(), usual));
                else
                    doubtful.Add($"\"{rare.Name}\" from \"{usual}\"");
            }
        }
        QuestionRound.Ask(questions);
        return (unasked, doubtful);

        // Two full names that appointed many years apart are two people, unless both still have members.
        bool AreGenerations(NameWords rare, NameWords usual) =>
            sitting[rare.Name] == 0
            && rare.IsFull
            && usual.IsFull
            && !rare.IsMisspelt(usual)
            && (IsAnEraBefore(rare.Name, usual.Name) || IsAnEraBefore(usual.Name, rare.Name));

        bool IsAnEraBefore(string earlier, string later) =>
            seats[earlier].Max(seat => seat.From?.Last.Year) + YearsBetweenGenerations < seats[later].Min(seat => seat.From?.First.Year);
    }

    /// <summary>"Board of Regents" and "BOR" may stand for the list's "State Board of Regents". That changes no count, but may close a circle.</summary>
    public static List<(string Appointer, string Body)> NearBodies(List<ListedBody> bodies, List<ListedBody> counted, SeatOptions options)
    {
        var apart = options.Said(Apart).ToHashSet();
        var appointers = counted
            .SelectMany(body => body.SittingOn(options.Day))
            .Select(seat => seat.AppointedBy)
            .Distinct()
            .Where(AppointerNameClassifier.Appoints)
            .Take(MostCompared);
        return apart.Contains(All)
            ? []
            : [.. NearBodies(bodies, appointers).Where(pair => !apart.Contains($"{pair.Appointer}={pair.Body}"))];
    }

    private static IEnumerable<(string Appointer, string Body)> NearBodies(List<ListedBody> bodies, IEnumerable<string> appointers)
    {
        var keys = bodies.Select(body => SeatFillers.KeyOf(body.Name)).ToHashSet();
        var listed = bodies.ConvertAll(body => (body.Name, Words: NonPersonRowWords.In(body.Name)));
        return from name in appointers
            let isInitials = name.Count(char.IsUpper) > 1 && !name.Contains(' ') && name.Count(char.IsLower) < 2
            where (isInitials || !AppointerNameClassifier.IsPerson(name)) && !keys.Contains(SeatFillers.KeyOf(name))
            let words = NonPersonRowWords.In(name).SkipWhile(word => word == "the").ToArray()
            let near = listed.FindAll(body =>
                isInitials ? HasInitials(body.Words, string.Concat(words)) : EndsWith(body.Words, words) || EndsWith(words, body.Words)
            )
            where near.Count == 1
            select (name, near[0].Name);

        static bool EndsWith(string[] longer, string[] end) => end.Length > 1 && longer.AsSpan().EndsWith(end);

        static bool HasInitials(string[] words, string letters) =>
            new[] { words, Array.FindAll(words, word => word is not ("of" or "the" or "and" or "for" or "on")) }
                .Select(some => string.Concat(some.Select(word => word[0])))
                .Any(initials => initials == letters || (letters.Length > 2 && initials.EndsWith(letters, StringComparison.Ordinal)));
    }

    private static TableException Question(HeldSeat seat, string usual) =>
        new(
            $"{seat.Row?.Place}: are \"{seat.AppointedBy}\" and \"{usual}\" the same appointer?",
            new(Same, $"{seat.AppointedBy}={usual}", "They are the same"),
            new(Apart, $"{seat.AppointedBy}={usual}", "They are two")
        );
}
