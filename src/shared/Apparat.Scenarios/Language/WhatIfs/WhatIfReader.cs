namespace Apparat.Scenarios;

/// <summary>Finds the entry of the <see cref="WhatIfMenu"/>, or the wording of <see cref="CommonWhatIfs"/>, that a what-if fits.</summary>
internal sealed class WhatIfReader(Scenario scenario, Lexicon lexicon, WhatIfMenu menu)
{
    private const int MostLetters = 400;
    private const int MostSplits = 3;

    public WhatIfReading Read(string typed)
    {
        if (typed.Length > MostLetters)
            return new(null, "This question is too long. Ask about one thing at a time.", []);
        var clause = QuestionWordsAndPeriod.ClauseOf(PlainText.Of(typed));
        if ((menu.ReadingOf(typed) ?? menu.ReadingOf(clause)) is { } chosen)
            return Checked(chosen);
        var reading = One(clause, out var gist) ?? Both(clause) ?? ByShortNames(clause) ?? Opposite(gist) ?? new(null, Missing(gist), []);
        return reading.Change is null
            ? reading with
            {
                Instead = [.. reading.Instead.Union(menu.NearestTo(gist.Stems)).Where(IsPlayable).Take(WhatIfMenu.Offered)],
            }
            : reading;
    }

    private bool IsPlayable(string offer) => menu.ReadingOf(offer) is not { } reading || Checked(reading).Change is not null;

    // Null if no wording fits.
    private WhatIfReading? One(string clause, out QuestionGist gist)
    {
        var people = scenario
            .Cast.People.Select(p => (p.Name, QuestionGist.Of(p.Name).Stems))
            .Where(p => p.Stems.Length > 0)
            .OrderByDescending(p => p.Stems.Length)
            .ToList();
        var supposed = QuestionWordsAndPeriod.Of(clause, word =>
            QuestionGist.Of(word).Stems is [var stem] && people.Exists(p => p.Stems[0] == stem)
        );
        var common = new CommonWhatIfs(scenario, lexicon, menu.KnownQuestions, supposed);
        var meanings = common.All.ToList();
        gist = Corrected(
            QuestionGist.Of(supposed.Words),
            [.. meanings.SelectMany(m => m.Pattern.Stems), .. people.SelectMany(p => p.Stems)]
        );
        if (Checked(new(clause, "", [])) is { Change: not null } exact)
            return exact;
        foreach (var meaning in meanings)
        {
            if (meaning.Pattern.Match(gist, people) is { } named)
                return Checked(meaning.Read(named));
        }
        return common.Denied(gist);
    }

    // Two suppositions joined by "and" are played together or not at all.
    private WhatIfReading? Both(string clause)
    {
        var words = clause.Split(' ');
        foreach (var at in Enumerable.Range(0, words.Length).Where(i => words[i] is "and" or "but").Take(MostSplits))
        {
            if (
                One(string.Join(' ', words[..at]).TrimEnd(','), out _) is not { } first
                || One(string.Join(' ', words[(at + 1)..]), out var rest) is not { } second
            )
                continue;
            // "... and not Basil" is no supposition of its own.
            if (rest.Stems.Length == 1 || words[at + 1] == "not")
                continue;
            return first.Change is null ? first
                : second.Change is null ? second
                : new($"{first.Change}; {second.Change}", $"{first.Says} {second.Says}", []);
        }
        return null;
    }

    // "Ada" may be Ada Lee, and a leading "he" or "she" is the holder of the office.
    private WhatIfReading? ByShortNames(string clause)
    {
        var words = clause.Split(' ');
        var meant = words.Select((_, at) => PeopleCalled(words, at)).ToList();
        if (meant.TrueForAll(names => names.Length == 0))
            return null;
        var unclear = meant.FindIndex(names => names.Length > 1);
        if (unclear < 0)
            return One(InFull(0), out _) ?? Both(InFull(0));
        var playable = meant[unclear].Select((_, choice) => InFull(choice)).Where(one => One(one, out _) is { Change: not null });
        return new(
            null,
            $"Several people are called {words[unclear]}. Give the whole name.",
            [.. playable.Select(one => $"What if {one}?")]
        );

        string InFull(int choice) =>
            string.Join(' ', words.Select((word, at) => meant[at].ElementAtOrDefault(choice) ?? meant[at].FirstOrDefault() ?? word));
    }

    private string[] PeopleCalled(string[] words, int at)
    {
        var word = words[at].TrimEnd(',');
        if (at == 0 && word.ToLowerInvariant() is "he" or "she" && scenario.Question is { } question)
            return [scenario[question.Holder].Name];
        var (clause, people) = (string.Join(' ', words), scenario.Cast.People.Select(person => person.Name));
        string[] named = [.. people.Where(name => name.Split(' ').Contains(word, StringComparer.OrdinalIgnoreCase))];
        var isPartOfABody = scenario.Charter.Organs.Any(body => body.Name.Split(' ').Contains(word, StringComparer.OrdinalIgnoreCase));
        return isPartOfABody || named.Any(name => clause.Contains(name, StringComparison.OrdinalIgnoreCase)) ? [] : named;
    }

    private WhatIfReading? Opposite(QuestionGist gist) =>
        menu
            .KnownQuestions.Where(q =>
                q.Patterns.Prepend(q.Question)
                    .Any(p => new QuestionPattern(p).Match(gist with { Negations = 1 - gist.Negations }, []) is not null)
            )
            .Select(q => new WhatIfReading(
                null,
                "The model can play only the opposite of this. Ask that, and it shows the difference.",
                [q.Question]
            ))
            .FirstOrDefault();

    // Only the names of leaders and long words are corrected: a short word is too easily another one.
    private QuestionGist Corrected(QuestionGist gist, HashSet<string> known)
    {
        known.UnionWith(scenario.Phrasebook.Missing.SelectMany(t => StemsOf(t.Words)));
        var likely = StemsOf(scenario.Cast.Heads.Select(h => scenario[h].Name)).Concat(known.Where(k => k.Length >= 7)).ToList();
        var ignored = StemsOf(scenario.Phrasebook.Ignored).ToHashSet();
        return gist with { Stems = [.. gist.Stems.Where(s => !ignored.Contains(s)).Select(s => known.Contains(s) ? s : Meant(s) ?? s)] };

        string? Meant(string stem) => Nearest.To(stem, likely.Where(k => k[0] == stem[0] && Math.Abs(k.Length - stem.Length) <= 1));
    }

    private WhatIfReading Checked(WhatIfReading reading)
    {
        if (reading.Change is null)
            return reading;
        var diagnostics = new Diagnostics();
        if (new AmendmentReader(scenario, lexicon, diagnostics).Read(reading.Change) is not { } change)
            return new(null, diagnostics.All.Select(d => d.Message).FirstOrDefault(""), []);
        if (FounderWhoLivesOn(change) is { } founder)
            return new(
                null,
                $"The simulation cannot answer this. It assumes that no leader is voted out while {founder} lives, and it has no way to weigh {founder}'s authority.",
                [
                    .. menu.NearestTo(QuestionGist.Of($"{founder} died later").Stems)
                        .Where(other => other.Contains("later", StringComparison.Ordinal)),
                ]
            );
        return reading.Says.Length > 0 ? reading : reading with { Says = $"The model plays it like this: {change.InWords(scenario)}." };
    }

    // Every run would then only repeat that assumption.
    private string? FounderWhoLivesOn(Amendment change)
    {
        var founders = scenario.Cast.Founders.Where(one =>
            scenario.Question is { } question && scenario[one].Holds.Contains(question.Prize)
        );
        return founders
            .Where(one => Dies(scenario, one) && !Dies(change.Apply(scenario), one))
            .Select(one => scenario[one].Name)
            .FirstOrDefault();

        static bool Dies(Scenario version, PersonId founder) =>
            version.Events.Any(e =>
                e.Happening is IStandingChange { IsDeath: true } death && death.Person == founder && e.Date <= version.Calendar.Until
            );
    }

    private string Missing(QuestionGist gist) =>
        scenario.Phrasebook.Missing.FirstOrDefault(t => StemsOf(t.Words).Intersect(gist.Stems).Any())?.Answer
        ?? "Apparat has no what-if in these words.";

    private static IEnumerable<string> StemsOf(IEnumerable<string> texts) => texts.SelectMany(t => QuestionGist.Of(t).Stems);
}
