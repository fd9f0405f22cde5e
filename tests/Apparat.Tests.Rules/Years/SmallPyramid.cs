namespace Apparat.Tests;

/// <summary>A chair, and up to four bodies of which each fills seats in the next. The last is the board, which elects the chair.</summary>
internal sealed record SmallPyramid(SmallPyramid.Body[] Bodies, int? TermLimit)
{
    public const int Years = 30;
    private const string Chair = "chair";

    /// <summary>One body. The members elect those of its seats that its chooser does not fill.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Chooser">The chair, or the body before it.</param>
    /// <param name="Chosen">The seats that they fill.</param>
    /// <param name="Elected">The others.</param>
    /// <param name="Term">In years.</param>
    /// <param name="IsStaggered">Whether some terms end every year.</param>
    /// <param name="IsAtWill">Whether its chooser may replace anybody at any time.</param>
    /// <param name="ForEach">How many each member of its chooser sends; null if they vote on all.</param>
    public sealed record Body(string Id, string Chooser, int Chosen, int Elected, int Term, bool IsStaggered, bool IsAtWill, int? ForEach)
    {
        public int Seats => Chosen + Elected;
    }

    public string Rows =>
        string.Join(
            '|',
            [
                .. Bodies.SelectMany(RowsOf),
                "chair seats=all by the board",
                "chair term=1 year",
                $"chair limit={(TermLimit is { } most ? $"{most} terms" : "none")}",
            ]
        );

    public static SmallPyramid Draw(int seed)
    {
        var random = new Random(seed);
        var bodies = new List<Body>();
        foreach (var id in new[] { "bureau", "congress", "senate", "board" }[random.Next(4)..])
        {
            var before = bodies.LastOrDefault();
            int? each = before is not null && random.Next(3) == 0 ? random.Next(1, 4) : null;
            var elected = each is null && random.Next(3) == 0 ? random.Next(1, 7) : 0;
            var isAtWill = each is null && elected == 0 && random.Next(5) == 0;
            var chosen = (each * before?.Seats) ?? random.Next(2, 14);
            bodies.Add(new(id, before?.Id ?? Chair, chosen, elected, random.Next(1, 6), random.Next(2) == 0, isAtWill, each));
        }

        return new([.. bodies], random.Next(4) == 0 ? random.Next(2, 9) : null);
    }

    /// <summary>The chair's people on the board in each year, by following every single seat.</summary>
    public IEnumerable<int> Replay()
    {
        var isOwn = Bodies.ToDictionary(body => body.Id, body => new bool[body.Seats]);
        isOwn[Chair] = [true];
        for (var year = 0; year <= (TermLimit ?? Years); year++)
        {
            foreach (var body in Bodies)
            {
                var choosers = isOwn[body.Chooser];
                for (var seat = 0; seat < body.Chosen; seat++)
                {
                    if (body.IsAtWill || Ends(body, seat, year))
                        isOwn[body.Id][seat] = body.ForEach is { } each
                            ? seat / each < choosers.Count(own => own)
                            : 2 * choosers.Count(own => own) > choosers.Length;
                }
            }

            yield return isOwn["board"].Count(own => own);
        }
    }

    private static bool Ends(Body body, int seat, int year)
    {
        var first = body.IsStaggered ? Enumerable.Range(1, body.Term).First(end => seat < body.Chosen * end / body.Term) : body.Term;
        return year >= first && (year - first) % body.Term == 0;
    }

    private static IEnumerable<string> RowsOf(Body body)
    {
        var (id, by) = (body.Id, body.Chooser);
        yield return $"{id} size={body.Seats}";
        yield return body.ForEach is { } each
            ? $"{id} seats={each} for each branch by the {by}"
            : $"{id} seats={body.Chosen} by the {by}{(body.Elected > 0 ? $"; {body.Elected} by the members" : "")}";
        yield return $"{id} term={body.Term} years";
        yield return $"{id} retire={(body is { IsStaggered: true, Term: > 1 } ? $"1/{body.Term}" : "none")}";
        if (!body.IsAtWill)
            yield break;
        var removal = RuleIds.On(RuleIds.Remove, id);
        yield return $"{removal}-by={by}";
        yield return $"{by} {removal}-free=yes";
    }
}
