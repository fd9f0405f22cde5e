namespace Apparat.Studies;

/// <summary>Compares the clauses of one sentence with the record, after giving each the times that it takes from the others.</summary>
internal sealed class SentenceComparer(ClauseFactChecker finder, ClauseContext context)
{
    // What a meeting decides is often done some weeks before or after it.
    private const int MeetingSlack = 45;
    private const int Year = 365;

    private static readonly HashSet<string> Units = WordScanner.Set("year years month months week weeks day days");
    private static readonly HashSet<string> Soon = WordScanner.Set("right just shortly soon immediately");

    private readonly List<TextClause> _clauses = ClauseSplitter.Of(context.Tokens);
    private readonly Dictionary<TextClause, List<ClauseFinding>> _findings = [];

    public CheckedSentence Compare()
    {
        _clauses.ForEach(DateByMeeting);
        foreach (var clause in _clauses.Where(c => WordClasses.Ordering.Contains(c.Link)))
            Order(clause);
        foreach (var (at, clause) in _clauses.Index().Where(c => !_findings.ContainsKey(c.Item)))
        {
            if (at > 0 && _findings[_clauses[at - 1]].TrueForAll(f => f.IsFaint))
                HandOnDate(_clauses[at - 1], clause);
            _findings[clause] = Find(clause);
        }
        return new(context, _clauses.ConvertAll(clause => (clause, _findings[clause])));
    }

    private List<ClauseFinding> Find(TextClause clause) => finder.Compare(clause, context);

    private static SentenceToken Implied(string words, Stretch days) =>
        new(words, TokenKind.Time) { Time = new(new(DaysWord.In, days)) { IsMeeting = true } };

    // "At the tenth congress" is a date.
    private static void DateByMeeting(TextClause clause)
    {
        var at = clause.Tokens.FindIndex(t =>
            t.Name?.When is not null && (clause.Before(t) is "at" or "during" or "in" || clause.Subject.Contains(t))
        );
        if (at >= 0)
            clause.Tokens.Insert(
                at,
                Implied(clause.Tokens[at].Text, TimeComparer.Widened(clause.Tokens[at].Name!.When!.Value, MeetingSlack))
            );
    }

    // "In 1929 he was put on a ship and sent abroad": the date is also that of the second verb.
    private static void HandOnDate(TextClause first, TextClause second)
    {
        var isLater =
            second.Times.Any()
            || second.Tokens.Exists(t => t.Lower is "later" or "eventually" or "finally" or "then" or "would" or "never");
        if (
            !isLater
            && second is { Link: "and", Tokens: [{ IsCarried: true }, ..] }
            && first.Tokens is [{ Time.Days.Word: DaysWord.In } date, ..]
        )
        {
            first.Tokens.Remove(date);
            second.Tokens.Insert(0, date);
        }
    }

    private TextClause? MainOf(TextClause clause)
    {
        var at = _clauses.IndexOf(clause);
        return clause.IsFronted || _clauses.Take(at).LastOrDefault(c => c.IsMain) is not { } earlier
                ? _clauses.Skip(at).FirstOrDefault(c => c.IsMain)
            : _clauses[at - 1].IsAside ? _clauses[at - 1]
            : earlier;
    }

    // "After Anna's death" dates the main clause.
    private void Order(TextClause clause)
    {
        var main = MainOf(clause);
        var word = clause.Link switch
        {
            "before" => DaysWord.Before,
            "when" => DaysWord.In,
            _ => DaysWord.After,
        };
        // "And after that he ..." dates the clause itself.
        if (clause.Tokens is [{ Lower: "that" or "this" }, { IsPerson: true }, ..] && _clauses.IndexOf(clause) is > 0 and var at)
        {
            if ((_clauses[at - 1].Times.FirstOrDefault()?.Time!.Days!.First ?? When(Find(_clauses[at - 1]))) is { } earlier)
                Place(clause, $"{clause.Link} that", word, earlier);
            return;
        }
        if (main is not null && !clause.IsFronted)
            ShareDate(clause, main);
        _findings[clause] = Find(clause);
        if (main is null)
            return;
        if (clause.Tokens is [{ IsPerson: true } other] && word != DaysWord.In)
        {
            main.Beyond = (word, other.Name!.Person!.Value);
            _findings[clause] = [.. Find(main).Where(f => f.Bears).Select(f => f with { Core = [other], Also = [], When = null })];
        }
        var isUnderstood = clause.Tokens.TrueForAll(t =>
            !t.IsContent || t.IsNeutral || t.Time is not null || _findings[clause].Exists(f => f.Bears && f.Covers(t))
        );
        var isEarlier = word != DaysWord.Before && main.Tokens.Exists(t => t.Lower == "had");
        if (isUnderstood && !isEarlier && main.Beyond is null && When(_findings[clause]) is { } then)
            Place(main, $"{clause.Link} {clause.Text}", word, then, isSoon: clause.Tokens.Exists(t => t.Lower == "just"));
    }

    private static Stretch? When(List<ClauseFinding> findings)
    {
        var dated = findings.FindAll(f => f is { Bears: true, When: not null });
        var likest = dated.Where(f => f.Similarity >= 0.9 * dated.Max(d => d.Similarity)).Select(f => f.When!.Value).ToList();
        return likest.Count > 0 ? new(likest.Min(days => days.From), likest.Max(days => days.Until)) : null;
    }

    private void ShareDate(TextClause clause, TextClause main)
    {
        // "Until 1930, when Anna took over": the year is that of both.
        if (
            clause.Link == "when"
            && !clause.Times.Any()
            && main.Tokens is [.., { Time: { IsGuess: false, Days: { Word: DaysWord.In or DaysWord.Until } days } } year]
        )
            clause.Tokens.Add(Implied(year.Text, days.First));
        // In "became Chair after the strike in 1920" the year may be that of either.
        if (
            main.Times.Any()
            || clause.Tokens.Exists(t => t.IsFinite)
            || Find(clause).Find(f => !f.IsFaint && f.Differs?.Time is not null)?.Differs is not { } date
        )
            return;
        main.Tokens.Add(date);
        (Find(main).Exists(f => f.Bears && f.Covers(date)) ? clause : main).Tokens.Remove(date);
    }

    private static void Place(TextClause clause, string words, DaysWord word, Stretch then, bool isSoon = false)
    {
        var days = word switch
        {
            DaysWord.In => new Days(word, then),
            _ when TimeComparer.Years(then) < 1 && (Distance(clause) ?? (isSoon ? 0 : null)) is { } years => new(
                DaysWord.In,
                Away(then, word, years)
            ),
            DaysWord.Before => new(word, Stretch.Of(then.Until)),
            _ => new(word, Stretch.Of(then.From.AddDays(-1))),
        };
        clause.Tokens.Add(
            new(words, TokenKind.Time)
            {
                Time = new(days) { IsOrder = true, Slack = word == DaysWord.In ? Year : MeetingSlack },
            }
        );
    }

    // The years of "two years after", which are taken out of the clause; 0 for "shortly after" and "weeks after".
    private static double? Distance(TextClause clause)
    {
        var unit = clause.Tokens.FindLastIndex(t => t.IsIn(Units));
        if (
            unit < 0
            || (unit != clause.Tokens.Count - 1 && (unit > 2 || clause.Tokens.Take(unit).Any(t => t.IsVerb || t.Name is not null)))
        )
            return clause.Tokens is [.., var last] && last.IsIn(Soon) ? 0 : null;
        if (clause.Tokens[unit].Lower[0] != 'y')
            return 0;
        if (clause.Tokens.ElementAtOrDefault(unit - 1) is not { Kind: TokenKind.Number, Number: < 100 } count)
            return clause.Tokens[unit].Lower == "year" ? 1 : null;
        // "For three years before" says how long, not how long ago.
        if (clause.Before(count) == "for")
            return null;
        clause.Tokens.Remove(count);
        return count.Number;
    }

    // A year more or less counts as right.
    private static Stretch Away(Stretch then, DaysWord word, double years)
    {
        var (near, far) = ((int)(Year * Math.Max(0, years - 1)), (int)(Year * (years + 1)) - (years == 0 ? MeetingSlack : 0));
        return word == DaysWord.After
            ? new(then.From.AddDays(near), then.Until.AddDays(far))
            : new(then.From.AddDays(-far), then.Until.AddDays(-near));
    }
}
