namespace Apparat.Studies;

/// <summary>Compares a clause with what follows from people's lives: their age, their death, and the end of their career.</summary>
internal sealed class LifeComparer(TextClause clause, DatedRecord record)
{
    public IEnumerable<ClauseFinding> Compare() =>
        clause
            .With(GrammaticalRole.Doer)
            .SelectMany(doer => new[] { Age(doer), Posthumous(doer) })
            .OfType<ClauseFinding>()
            .Concat(Fall())
            .Concat(Killings());

    private Life? LifeOf(SentenceToken person) => record.Lives.FirstOrDefault(l => l.Person == person.Name!.Person);

    // "Died aged 53", "was 53 when he died".
    private ClauseFinding? Age(SentenceToken person)
    {
        if (clause.Tokens.Find(t => IsAge(t, person)) is not { } age || LifeOf(person) is not { Born: { } born } life)
            return null;
        var then = clause.Tokens.Exists(t => t.Means("die"))
            ? life.Died
            : clause.Times.FirstOrDefault(t => t.Time is { IsGuess: false, Days.Word: DaysWord.In })?.Time!.Days!.First.From;
        if (then is not { } day)
            return null;
        var found = new ClauseFinding(Truth.Holds, [new(Stretch.Of(born), $"{person.Name!.Title} was born", life.Grounds)], [person, age]);
        return Math.Abs(TimeComparer.Years(new(born, day)) - age.Number) < 2 ? found : found with { Truth = Truth.Fails, Differs = age };
    }

    private bool IsAge(SentenceToken number, SentenceToken person)
    {
        if (number is not { Kind: TokenKind.Number, Number: >= 15 and < 100 } || clause.Beside(number, -1) is not { } before)
            return false;
        var standsAlone = clause.Beside(number, 1) is null or { Time: not null } or { Lower: "years" };
        return before.Lower is "age" or "aged" || (before == person && standsAlone && clause.Tokens.Exists(t => t.IsIn(WordClasses.Be)));
    }

    // Nobody acts after their death.
    private ClauseFinding? Posthumous(SentenceToken person)
    {
        if (person.IsReference || clause.Times.ToList() is not [{ Time: { IsOrder: false, IsGuess: false, Days.Word: DaysWord.In } } time])
            return null;
        if (LifeOf(person) is not { Died: { } died } life || time.Time!.Days!.First.From <= died)
            return null;
        return
            clause.Tokens.Find(t => t.IsFinite && t.IsContent) is { } verb
            && verb.Means("appoint", "remove", "begin", "create", "ban", "recruit", "oppose", "meet", "speak", "attend")
            && !clause.Tokens.Exists(t => t.Lower == "had" || t.Means("not") || t.IsIn(WordClasses.Modals))
            ? new(Truth.Fails, [new(Stretch.Of(died), $"{person.Name!.Title} died", life.Grounds)], [person, verb]) { Differs = time }
            : null;
    }

    // "Had Anna shot in 1920" says when she died.
    private IEnumerable<ClauseFinding> Killings()
    {
        var victims = clause.Tokens.FindAll(t => t is { IsPerson: true, IsReference: false, IsPossessive: false, Opener.Lower: "had" });
        if (victims is [] || clause.Beside(victims[^1], 1) is not { } verb || !verb.Means("kill", "execute", "murder"))
            return [];
        if (clause.Times.ToList() is not [{ Time: { IsOrder: false, IsGuess: false, Days: { Word: DaysWord.In } days } } time])
            return [];
        var datesTheKilling = clause.Beside(verb, 1) == time || clause.Tokens[0] == time;
        if (!datesTheKilling || clause.Tokens.Exists(t => t.IsDenial || t.IsHedge))
            return [];
        return from victim in victims
            let life = LifeOf(victim)
            where life?.Died is { } died && !TimeComparer.Widened(days.First, TimePhrase.UsualSlack).Meets(Stretch.Of(died))
            let death = new RecordedFact(Stretch.Of(life.Died!.Value), $"{victim.Name!.Title} died", life.Grounds)
            select new ClauseFinding(Truth.Fails, [death], [victim, verb]) { Differs = time };
    }

    // "Was ousted in 1964" does not say from what, so any post that ended then for good bears it out.
    private IEnumerable<ClauseFinding> Fall()
    {
        if (
            clause.Tokens.FindAll(t => t.IsContent)
                is not [{ IsPerson: true, Role: GrammaticalRole.Object } person, var verb, { Time.Days: { Word: DaysWord.In } days } time]
            || !verb.Means("remove")
        )
            return [];
        return from held in record.Holdings
            where held.Person == person.Name!.Person && held.Until is { } end && days.First.Meets(Stretch.Of(end))
            let tenancy = new Tenancy(record, held.Person, held.Office)
            where held == tenancy.Rows[^1] && !(LifeOf(person)?.Died <= held.Until)
            select new ClauseFinding(Truth.Holds, tenancy.All, [person, verb]) { Also = [time] };
    }
}
