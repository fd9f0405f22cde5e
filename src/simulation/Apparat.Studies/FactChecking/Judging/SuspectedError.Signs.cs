namespace Apparat.Studies;

// The measures of a suspicion that the judge was trained on. After any change here, train it again.
internal sealed partial record SuspectedError
{
    private const int Year = 366;

    /// <summary>What the judge goes by.</summary>
    /// <param name="rivals">What the record bears out in this clause.</param>
    /// <param name="others">All suspicions of this clause.</param>
    public NamedFeatures Signs(List<ClauseFinding> rivals, List<SuspectedError> others)
    {
        var signs = new NamedFeatures { { $"fault: {Kind}", 1 }, { $"likeness: {Kind}", Similarity } };
        signs.Add("plain", IsPlain(rivals));
        AddSimilarity(signs);
        AddRest(signs);
        AddGrammar(signs);
        AddShape(signs);
        AddSetting(signs, others);
        AddRivals(signs, rivals, others);
        if (Kind == Fault.Time)
            AddTime(signs, Differs!);
        else
        {
            signs.Add("right date", Match.IsDated);
            signs.Add("right date of a short event", Match.IsDated && Match.Statement.When is { } days && TimeComparer.Years(days) < 1.5);
            signs.Add("other date", Match.IsMisdated);
            signs.Add("date not checked", Match.Times[Truth.Unknown].Any());
            signs.Add("lead over true wordings", Similarity - (Match.For?.Similarity ?? 0));
        }
        if (By.Swap is var (own, other))
            AddSwap(signs, own, other);
        return signs;
    }

    private void AddSimilarity(NamedFeatures signs)
    {
        var (index, pairs, missing) = (Match.Clause.Index, By.Pairs, Lacking);
        var same = Kind == Fault.Swap ? Match.Swaps : Match.All.FindAll(a => a.Agrees == By.Agrees);
        signs.Add("likeness", Similarity);
        signs.Add("recall", By.Recall);
        signs.Add("whole wording", missing.Count == 0);
        signs.Add("precision", By.Precision);
        signs.Add("shared weight", Math.Min(By.Shared, 20) / 10);
        signs.Add("shared words", Math.Min(Core.Count(t => !t.IsPerson && !t.IsNeutral), 5) / 3.0);
        var telling = Core.Where(t => !t.IsPerson && !t.IsReference).Select(index.Weight).OrderDescending().ToList();
        signs.Add("best shared word", telling.ElementAtOrDefault(0) / 5);
        signs.Add("second shared word", telling.ElementAtOrDefault(1) / 5);
        signs.Add("one shared word", telling.Count < 2);
        signs.Add("shared name", Core.Exists(t => t is { Name: not null, IsPerson: false, IsNeutral: false, IsReference: false }));
        signs.Add(
            "share of the clause",
            Core.Append(Differs).OfType<SentenceToken>().Where(t => t.Time is null).Sum(index.Weight) / Match.Clause.Weights.Sum()
        );
        signs.Add(
            "statement's words lacking",
            Match.Statement.Shares.Where(p => p.Value >= 0.6 && !Context.Has(p.Key) && p.Key != By.Swap?.Own.Key).Sum(p => p.Value)
        );
        signs.Add(
            "statement's words in the sentence",
            Math.Min(Context.Words.Where(t => !Core.Contains(t) && Match.Statement.Shares.ContainsKey(t.Key)).Sum(index.Weight), 12) / 6
        );
        signs.Add("shared people", Math.Min(Core.Count(t => t.IsPerson), 3) / 2.0);
        signs.Add("shared verb", pairs.Exists(p => p.Other.IsVerb));
        signs.Add("shared subject", Clause.Subject.Any(t => t == Differs || Core.Contains(t)));
        signs.Add("synonyms", pairs.Count(p => p.Own.Key != p.Other.Key && p.Other != Differs) / 2.0);
        signs.Add("other roles", By.OtherRoles / 2.0);
        signs.Add("like wordings", Math.Min(same.Count(a => a.Similarity >= 0.6 * Similarity), 8) / 4.0);
        signs.Add("near wordings", Math.Min(Match.Near.Count(w => w.IsTrue == By.Wording.IsTrue), 12) / 6.0);
        signs.Add("usual words", Math.Min(Core.Sum(t => Match.Statement.Shares.GetValueOrDefault(t.Key) * index.Weight(t)), 12) / 6);
        signs.Add("missing person", missing.Exists(t => t.IsPerson));
        signs.Add("missing name", missing.Exists(t => t is { Name: not null, IsPerson: false, IsNeutral: false }));
        signs.Add("missing verb", missing.Exists(t => t.IsVerb && !t.IsNeutral));
        signs.Add("missing, but in the sentence", missing.Where(Context.IsInSentence).Sum(index.Weight) / 4);
        signs.Add(
            "shared false words",
            Math.Min(pairs.Where(p => Match.Statement.MakesFalse(p.Own)).Sum(p => index.Weight(p.Own)), 10) / 5
        );
        signs.Add("missing false words", Math.Min(missing.Where(Match.Statement.MakesFalse).Sum(index.Weight), 10) / 5);
        signs.Add("from the context", By.Supplied);
        signs.Add("flipped", By.IsFlipped);
        signs.Add("flipped by the clause", By.IsFlipped && !By.Wording.IsDenial);
    }

    // What else the clause says, which may make it about something else.
    private void AddRest(NamedFeatures signs)
    {
        var strays = By.Strays.Where(t => !t.IsNeutral && !Match.Statement.Shares.ContainsKey(t.Key)).ToList();
        var places = Core.Append(Differs).OfType<SentenceToken>().Select(t => Clause.Tokens.IndexOf(t)).ToList();
        var before = Clause.Tokens[..places.Max()].FindAll(t => t != Differs && !Core.Contains(t));
        signs.Add("stray weight", Math.Min(strays.Sum(Match.Clause.Index.Weight), 20) / 10);
        signs.Add("strays between", Math.Min(before.Skip(places.Min()).Count(strays.Contains), 4) / 2.0);
        signs.Add("stray verb", strays.Exists(t => t.IsFinite));
        signs.Add("stray doer", strays.Exists(t => t.Role == GrammaticalRole.Doer));
        signs.Add("stray name", strays.Exists(t => t.Name is not null));
        signs.Add("hedge", before.Exists(t => t.IsHedge) && !By.Wording.IsHedged);
        signs.Add("no finite verb", !Clause.Tokens.Exists(t => t.IsFinite));
        signs.Add("judgement", strays.Exists(t => t.Means("opinion", "praise of")));
        signs.Add("subordinate", WordClasses.Subordinators.Contains(Clause.Link));
        signs.Add("pronoun", Core.Exists(t => t is { IsReference: true, IsPerson: true }));
        signs.Add("it or they", Core.Exists(t => t.IsOneOfSeveral || t is { IsReference: true, IsPerson: false }));
        signs.Add("stray false word", strays.Exists(Match.Statement.MakesFalse));
        signs.Add("stray denial", Match.Clause.Denial is not null && By.IsFlipped == By.Wording.IsDenial);
    }

    // The same words can say another thing: "Anna's plan was rejected", "Anna rejected the plan".
    private void AddGrammar(NamedFeatures signs)
    {
        var pairs = By.Pairs;
        var own = pairs.FindAll(p => p.Other != Differs);
        var places = pairs.ConvertAll(p => Clause.Tokens.IndexOf(p.Other));
        var strays = By.Strays.Where(t => !t.IsNeutral && !Match.Statement.Shares.ContainsKey(t.Key)).ToList();
        var verb = Clause.Tokens.FindIndex(t => t.IsFinite);
        var ownVerb = Array.FindIndex(By.Wording.Words, t => t.IsFinite);
        bool IsShared(SentenceToken? token) => pairs.Exists(p => p.Other == token);
        signs.Add("weakest pair", 1 - own.Select(p => By.FitOf(p.Own)).DefaultIfEmpty(1).Min());
        signs.Add(
            "weakest false word",
            own.Where(p => Match.Statement.MakesFalse(p.Own)).Select(p => 1 - By.FitOf(p.Own)).DefaultIfEmpty().Max()
        );
        signs.Add("no false word", Kind == Fault.RuledOut && !By.IsFlipped && !own.Exists(p => Match.Statement.MakesFalse(p.Own)));
        signs.Add("false name", own.Exists(p => p.Own.Sort is not null && Match.Statement.MakesFalse(p.Own)));
        signs.Add("turns of order", Math.Min(TurnsOfOrder(pairs), 2) / 2.0);
        signs.Add("verb for noun", own.Exists(p => p.Own.IsFinite != p.Other.IsFinite));
        signs.Add("other voice", By.IsOfOtherVoice);
        signs.Add("owner for doer", pairs.Exists(p => p.Own.IsPerson && p.Own.IsPossessive != p.Other.IsPossessive));
        signs.Add("same roles", pairs.Exists(p => p.Own.IsPerson) && pairs.TrueForAll(p => p.Own.Role == p.Other.Role));
        signs.Add("other prepositions", Math.Min(pairs.Count(p => p.Own.Preposition != p.Other.Preposition), 2) / 2.0);
        signs.Add("missing subject", ownVerb > 0 && Lacking.Contains(By.Wording.Words[0]));
        signs.Add("missing, and not around", Math.Min(Lacking.Count(t => !t.IsNeutral && !Context.Has(t.Key)), 2) / 2.0);
        signs.Add(
            "none of its people",
            Lacking.Exists(t => t is { IsPerson: true, Role: GrammaticalRole.Doer or GrammaticalRole.Object })
                && !pairs.Exists(p => p.Own.IsPerson)
        );
        signs.Add(
            "missing name, and not around",
            Lacking.Exists(t => t is { Name: not null, IsNeutral: false, IsPerson: false } && !Context.Has(t.Key))
        );
        signs.Add("missing verb of a false wording", Kind == Fault.RuledOut && Lacking.Exists(t => t.IsFinite && !t.IsNeutral));
        signs.Add("could be said of anything", !IsAnchored);
        signs.Add("unclear", !IsClear);
        signs.Add("second fault", HasSecondFault());
        signs.Add("lacks what is needed", Lacking.Exists(IsNeeded));
        signs.Add("missing false word", Kind == Fault.RuledOut && Lacking.Exists(t => Match.Statement.MakesFalse(t) && !t.IsNeutral));
        signs.Add("no name", !pairs.Exists(p => p.Own is { Name: not null, IsNeutral: false }));
        signs.Add("no name but a pronoun", !own.Exists(p => p.Own is { Name: not null, IsNeutral: false } && !p.Other.IsReference));
        signs.Add("one telling word", Core.Count(t => !t.IsNeutral) < 2);
        signs.Add("only synonyms", !own.Exists(p => !p.Own.IsPerson && !p.Own.IsNeutral && By.FitOf(p.Own) == 1));
        signs.Add("not for never", By.Wording.SaysNever && Match.Clause.Denial is { Lower: not "never" });
        signs.Add("same order of events", !By.Wording.IsTrue && By.Wording.Words.Any(By.Wording.IsAfterLink));
        signs.Add("names shared", Math.Min(pairs.Count(p => p.Own is { Name: not null, IsNeutral: false }), 4) / 2.0);
        signs.Add(
            "whole wording in one piece",
            Lacking.Count == 0
                && places.Max() - places.Min() <= 2 * places.Count
                && !Clause.Tokens[places.Min()..places.Max()].Exists(By.Strays.Contains)
        );
        signs.Add("words of the wording", Math.Min(By.Wording.Words.Length, 8) / 4.0);
        signs.Add("missing small word", Lacking.Exists(t => t.Kind == TokenKind.Small));
        signs.Add("stray subject", strays.Exists(t => Clause.Tokens.IndexOf(t) < verb));
        signs.Add("stray beside a shared word", strays.Exists(t => IsShared(Clause.Beside(t, 1))));
        signs.Add("narrowed by a stray", strays.Exists(t => t.Preposition is not null && IsShared(Clause.Beside(t, -1))));
        signs.Add("narrowed by a name", strays.Exists(t => (t.Name is not null || t.IsUnknownName) && t.Preposition is not null));
        signs.Add("in a title", Core.Exists(t => t.IsUnknownName && t.IsVerb));
        signs.Add("aside", Clause.IsAside);
        signs.Add("carried", pairs.Exists(p => p.Other.IsCarried));
        signs.Add("more verbs", Clause.Tokens.Count(t => t.IsVerb && t.IsContent) > 1);
    }

    // Where the shared words stand in the clause, and what stands in the gaps.
    private void AddShape(NamedFeatures signs)
    {
        var words = Match.Clause.Words;
        var places = By.Pairs.ConvertAll(p => Array.IndexOf(words, p.Other));
        var steps = places.Zip(places.Skip(1), (one, next) => next - one).ToList();
        var (first, last) = (places.Min(), places.Max());
        var statement = Match.Statement;
        bool IsReplaced(SentenceToken lacking) =>
            Array.IndexOf(By.Wording.Words, lacking) is var at
            && By.Pairs.Count(p => Array.IndexOf(By.Wording.Words, p.Own) < at) is var before
            && (before == 0 ? first > 0 : By.Strays.Contains(words.ElementAtOrDefault(places[before - 1] + 1)!));
        signs.Add("neighbours", steps.Count == 0 ? 0 : (double)steps.Count(step => step == 1) / steps.Count);
        signs.Add($"unbroken: {Kind}", Lacking.Count == 0 && steps.TrueForAll(step => step == 1));
        signs.Add($"whole: {Kind}", Lacking.TrueForAll(t => t.IsNeutral));
        signs.Add("opens the clause", first == 0);
        signs.Add("ends the clause", last == words.Length - 1);
        signs.Add("words before", Math.Min(first, 6) / 3.0);
        signs.Add("all gaps filled", Lacking.Count > 0 && Lacking.TrueForAll(IsReplaced));
        signs.Add("verb for verb", Lacking.Exists(t => t.IsVerb) && By.Strays.Exists(t => t.IsVerb));
        signs.Add("main verb", Core.Contains(Clause.Tokens.Find(t => t is { IsFinite: true, IsContent: true })!));
        signs.Add("lacks only usual words", Lacking.Count > 0 && !Lacking.Exists(statement.MakesFalse));
        signs.Add("lacking weight", Math.Min(Lacking.Where(t => !Context.Has(t.Key)).Sum(Match.Clause.Index.Weight), 10) / 5);
        signs.Add(
            "whole in the sentence",
            Lacking.Count > 0 && Lacking.TrueForAll(t => t.IsNeutral || Context.Words.Exists(w => w.Keys.Intersect(t.Keys).Any()))
        );
        signs.Add("true wording lacks more", By.Recall - (Match.For?.Recall ?? 0));
        signs.Add(
            "words beyond the true wording",
            Math.Min(Core.Where(t => Match.For?.Strays.Contains(t) != false).Sum(Match.Clause.Index.Weight), 12) / 6
        );
        signs.Add(
            "true wording has other words",
            Match.For is { } best && best.Pairs.Exists(p => By.Strays.Contains(p.Other) && !p.Other.IsNeutral)
        );
        signs.Add("likest statement", Rank == 0);
        signs.Add("rank", Rank / 4.0);
        signs.Add("own subject", HasOwnSubject);
        signs.Add("passive", Clause.IsPassive);
        signs.Add("dated clause", Clause.Times.Any());
        signs.Add("only clause", Context.Words.Count <= words.Length + 1);
        signs.Add("agreed wordings", Math.Min(Match.All.Count(a => a.Agrees == By.Agrees && a.Recall >= 0.8), 3) / 2.0);
        foreach (var word in Clause.Tokens.Where(t => t.Kind == TokenKind.Small).Select(t => t.Lower).Distinct())
            signs.Add($"word: {word}", NamedFeatures.OfSmallWord);
        signs.Add($"link: {Clause.Link}", NamedFeatures.OfSmallWord);
    }

    // A passage about other years, or about things that the record lacks, is seldom about this fact.
    private void AddSetting(NamedFeatures signs, List<SuspectedError> others)
    {
        var (context, statement) = (Context, Match.Statement);
        var unknown = context.Words.FindAll(t => !Match.Clause.Index.Knows(t));
        signs.Add("length of the sentence", Math.Min(context.Words.Count, 30) / 15.0);
        signs.Add("length of the clause", Math.Min(Match.Clause.Words.Length, 16) / 8.0);
        signs.Add("marks", Math.Min(context.Tokens.Count(t => t.Lower is "," or ";" or "(" or "—" or "–"), 4) / 2.0);
        signs.Add("unknown words", Math.Min(unknown.Count, 6) / 3.0);
        signs.Add("unknown names", Math.Min(unknown.Count(t => t.IsUnknownName), 2) / 2.0);
        signs.Add("fact of the sentence before", statement.Rows.Any(context.EarlierFacts.Contains));
        signs.Add("points back", context.PointsBack);
        signs.Add("lacks only what the passage has", Lacking.Count > 0 && Lacking.TrueForAll(t => t.IsNeutral || context.Has(t.Key)));
        signs.Add("true wordings", Math.Min(statement.Wordings.Count(w => w.IsTrue), 24) / 12.0);
        signs.Add("false wordings", Math.Min(statement.Wordings.Count(w => !w.IsTrue), 24) / 12.0);
        signs.Add(
            "same words, other fact",
            others.Exists(s => s.Match != Match && s.Kind == Kind && s.Core.Count == Core.Count && s.Core.TrueForAll(Core.Contains))
        );
        if ((statement.When ?? statement.Rows[0].When) is not { } days)
            return;
        var times = context.Tokens.Select(t => t.Time?.Days?.First).OfType<Stretch>().ToList();
        if (Kind != Fault.Time && times.Count > 0)
            signs.Add(times.Exists(TimeComparer.Widened(days, Year).Meets) ? "sentence of that time" : "sentence of another time", 1);
        else if (context.EarlierTime is { } earlier)
            signs.Add(TimeComparer.Widened(days, 2 * Year).Meets(earlier) ? "passage of that time" : "passage of another time", 1);
    }

    private void AddRivals(NamedFeatures signs, List<ClauseFinding> rivals, List<SuspectedError> others)
    {
        var index = Match.Clause.Index;
        double Overlap(ClauseFinding rival) => Core.Where(rival.Covers).Sum(index.Weight) / Core.Sum(index.Weight);
        double Best(IEnumerable<double> values) => values.DefaultIfEmpty().Max();
        var explaining = rivals.FindAll(r => Differs is null || r.Covers(Differs));
        var explained = Best(explaining.Select(r => r.Similarity * Overlap(r)));
        var own = Core.Append(Differs)
            .OfType<SentenceToken>()
            .Where(t => t.Time is null && !rivals.Exists(r => r.Bears && r.Covers(t)))
            .ToList();
        signs.Add("words that no rival has", Math.Min(own.Sum(index.Weight), 12) / 6);
        signs.Add("rivals have all its words", own.Count == 0 && Kind != Fault.Time);
        signs.Add(
            "rival with all its words",
            Best(explaining.Where(r => Core.TrueForAll(t => t.IsNeutral || r.Covers(t))).Select(r => r.Similarity))
        );
        signs.Add("best rival", Best(rivals.Select(r => r.Similarity)));
        signs.Add("rival with the same words", explained);
        signs.Add($"lead over that rival: {Kind}", Similarity - explained);
        signs.Add("rival with the wrong word", Differs is null ? 0 : Best(explaining.Select(r => r.Similarity)));
        signs.Add(
            "rival with the date",
            Best(
                rivals.Where(r => r.Rows != Match.Statement.Rows && r.Also.Any(t => t.Time is { IsOrder: false })).Select(r => r.Similarity)
            )
        );
        signs.Add("rival in dispute", Best(rivals.Where(r => r.Truth == Truth.Disputed).Select(r => r.Similarity)));
        signs.Add("behind the likest suspicion", Best(others.Select(s => s.Similarity)) - Similarity);
        signs.Add("seconded", Best(others.Where(s => s.Match != Match && s.Differs == Differs).Select(s => s.Similarity)));
        signs.Add("seconded otherwise", Best(others.Where(s => s.Kind != Kind).Select(s => s.Similarity)));
    }

    private void AddTime(NamedFeatures signs, SentenceToken token)
    {
        var (time, fact) = (token.Time!, Match.Statement.When!.Value);
        var said = time.Days!.Last ?? time.Days.First;
        var miss = Math.Max(0, Math.Max(said.From.DayNumber - fact.Until.DayNumber, fact.From.DayNumber - said.Until.DayNumber));
        signs.Add("time: miss", StableMath.Log(1 + (miss / 30.0)) / 3);
        signs.Add("time: too early", said.Until < fact.From);
        signs.Add("time: doubtful", !Match.Times[Truth.Fails].Contains(token));
        signs.Add("time: of a long state", TimeComparer.Years(fact) > 1.5);
        signs.Add($"time: {time.Days.Word}", 1);
        signs.Add("time: short event", TimeComparer.Years(fact) < 0.2);
        signs.Add("time: far", miss > 6 * 365);
        signs.Add("time: order", time.IsOrder);
        signs.Add("time: meeting", time.IsMeeting);
        signs.Add("time: counted", time.YearsOn is not null);
        signs.Add("time: guessed", time.IsGuess);
        signs.Add("time: beside a shared word", Core.Contains(Clause.Beside(token, -1)!) || Core.Contains(Clause.Beside(token, 1)!));
        signs.Add("time: of a stray word", token.FirstWord == "of" && !Core.Contains(Clause.Beside(token, -1)!));
        signs.Add("time: several in the sentence", Context.Tokens.Count(t => t.Time is not null) > 1);
        signs.Add("time: without a preposition", char.IsAsciiDigit(token.Text[0]) && Clause.Beside(token, -1) is not null);
        signs.Add("time: order of things", time.IsOrder && !Clause.Subject.Any(t => t.IsPerson));
        signs.Add("time: earlier past", Clause.Tokens.Exists(t => t.Lower == "had"));
    }

    private void AddSwap(NamedFeatures signs, SentenceToken own, SentenceToken other)
    {
        var statement = Match.Statement;
        signs.Add("swap: in brackets", own.IsExclusive);
        signs.Add("swap: often in brackets", statement.ExclusiveShares.GetValueOrDefault(own.Key) / statement.Shares[own.Key]);
        signs.Add("swap: usual word", statement.Shares[own.Key]);
        signs.Add("swap: the other is true too", statement.Shares.ContainsKey(other.Key));
        signs.Add("swap: the other is ruled out", statement.MakesFalse(other));
        signs.Add("swap: same sort", own.Sort is not null && own.Sort == other.Sort);
        signs.Add("swap: person", own.IsPerson);
        signs.Add("swap: number", own.Kind == TokenKind.Number);
        signs.Add("swap: place", own.Sort == "place");
        signs.Add("swap: opposite", Thesaurus.AreOpposite(own.Keys, other.Keys));
        signs.Add("swap: plain word", other.Name is null && !other.IsUnknownName && other.Kind == TokenKind.Word);
        signs.Add("swap: same role", own.IsPerson && own.Role == other.Role);
        signs.Add("swap: neighbours", By.SwapNeighbours() / 2.0);
        signs.Add("swap: same preposition", own.Preposition is not null && own.Preposition == other.Preposition);
        signs.Add("swap: other preposition", own.Preposition != other.Preposition && own.Role != GrammaticalRole.Doer);
        signs.Add("swap: the other is rare", Match.Clause.Index.Weight(other) / 5);
        signs.Add("swap: unknown name", other.IsUnknownName);
        signs.Add("swap: of a move", Core.Exists(t => t.Means("live", "go", "return", "send")));
        signs.Add("swap: of influence", other.IsPerson && Core.Exists(t => t.IsVerb && t.Means("sway")));
        signs.Add("swap: pronoun", other.IsReference);
        signs.Add("swap: right word in the sentence", Context.IsInSentence(own));
    }
}
