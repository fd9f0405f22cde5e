namespace Apparat.Scenarios;

/// <summary>Reads what is to be forecast: a measure or a condition with a person's name in it, an outcome, or the sentence of a fact.</summary>
internal sealed class ForecastTargetReader
{
    private const string When = "when ";
    private readonly Scenario _scenario;
    private readonly Diagnostics _diagnostics;
    private readonly DeclaredNames _names;
    private readonly Grammar _grammar;
    private readonly HashSet<string> _refused = [];

    public ForecastTargetReader(Scenario scenario, Lexicon lexicon, Diagnostics diagnostics)
    {
        (_scenario, _diagnostics, _names) = (scenario, diagnostics, DeclaredNames.Of(scenario));
        _grammar = Grammar.For(lexicon, _names, typeof(Measure), typeof(Condition), typeof(Observation));
    }

    /// <summary>Null if it cannot be read. That is reported once for each text.</summary>
    public ForecastTarget? Read(string written, DateOnly day, SourceSpan place)
    {
        var text = string.Join(' ', written.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (_refused.Contains(text))
            return null;
        var asksWhen = text.StartsWith(When, StringComparison.OrdinalIgnoreCase);
        var sentence = asksWhen ? text[When.Length..] : text;
        var (word, person) = Parse(sentence, day);
        if (word is null && Respelt(sentence) is var respelt && Parse(respelt, day) is (not null, _) read)
            (text, (word, person)) = (asksWhen ? When + respelt : respelt, read);
        Observation? observation = word switch
        {
            Condition condition when asksWhen => new FirstHolding(text, day, condition, person),
            _ when asksWhen => null,
            Condition condition => new ConditionOnDay(text, day, condition, person),
            Measure measure => new MeasureOnDay(text, day, measure, person),
            _ => word as Observation,
        };
        if (observation is null)
            ReportUnread(text, sentence, day, place);
        else if (Objection(word!, person) is { } objection)
            _diagnostics.Error("APP651", place, objection);
        else
            return new(
                text,
                observation.Period?.To ?? day,
                observation,
                string.Concat(text.Where(c => word is not Observation || !char.IsAsciiDigit(c))).ToLowerInvariant()
            );
        _refused.Add(text);
        return null;
    }

    /// <summary>The most seats of the body whose members a target counts; null if it counts something else.</summary>
    public int? MostMembers(ForecastTarget target) =>
        target.Observation is MeasureOnDay { Measure.Unit: "members" } && _names.FirstOrgan(target.Text) is { } body
            ? _scenario.Charter.SeatsOf(body).Select(o => _scenario.Charter[o]).Sum(o => Math.Max(o.Seats, o.MostSeats))
            : null;

    private (Word? Word, PersonId Person) Parse(string sentence, DateOnly day) =>
        Outcome(sentence)
        ?? Wordings(sentence, day).Select(w => (Word: _grammar.Read(w.Text, null, 0), w.Person)).FirstOrDefault(w => w.Word is not null);

    private string? Objection(Word word, PersonId person) =>
        word switch
        {
            Observation seen when seen.Period?.From > seen.Period?.To => "The two days are in the wrong order.",
            Observation seen when seen.Period?.From < _scenario.Calendar.From =>
                $"This looks at a day before {_scenario.Calendar.From:yyyy-MM-dd}, when the scenario begins.",
            Observation seen when seen.Bodies.Any(b => _scenario.Charter[b] is { Counted: true } or { Count: not null }) =>
                "The members of this body are only counted, so a run does not know who they are.",
            Observation or Measure { IsOfNobody: true } => null,
            _ when person.IsNone => "Write a person's name instead of \"each contender\" or \"X\".",
            Condition { OnRecord: not null } => null,
            _ when !_scenario.Cast.Contenders.Contains(person) =>
                $"Runs keep this only for contenders. Add {_scenario[person].Name} to \"contenders\" in the scenario.",
            _ => null,
        };

    // wins(Ada)
    private (Word? Word, PersonId Person)? Outcome(string text) =>
        text.Split('(', 2, StringSplitOptions.TrimEntries) is [var name, [.. var who, ')']]
        && _scenario.Outcomes.FirstOrDefault(o => o.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } outcome
        && _names.Find(typeof(PersonId), who.Trim()) is >= 0 and var person
            ? (outcome.Condition, new PersonId(person))
            : null;

    // The ways in which a scenario would say it: with a placeholder for the person, or with the days that the row leaves out.
    private IEnumerable<(string Text, PersonId Person)> Wordings(string text, DateOnly day)
    {
        var (tokens, words, person) = (ScenarioToken.Of(text), new List<string?>(), -1);
        for (var at = 0; at < tokens.Count; )
        {
            var (index, end) = _names.Match(typeof(PersonId), tokens, at);
            var isSubject = index >= 0 && (person < 0 || person == index) && _names.Organ(tokens, at).End <= end;
            words.Add(isSubject ? null : tokens[at].Text);
            (person, at) = isSubject ? (index, end) : (person, at + 1);
        }
        foreach (var placeholder in person < 0 ? [] : (string[])["each contender", "X"])
            yield return (string.Join(' ', words.Select(w => w ?? placeholder)), new(person));
        foreach (var days in (string[])["", $" to {day:yyyy-MM-dd}", $" from {_scenario.Calendar.From:yyyy-MM-dd} to {day:yyyy-MM-dd}"])
            yield return (text + days, PersonId.None);
    }

    // Headings come in capitals, or with underscores.
    private string Respelt(string text)
    {
        text = $" {text.ToLowerInvariant().Replace('_', ' ')} ";
        foreach (var name in _names.Of(typeof(OrganId)).Concat(_names.Of(typeof(PersonId))).OrderBy(n => n.Length))
            text = text.Replace($" {name} ", $" {name} ", StringComparison.OrdinalIgnoreCase);
        return text.Trim();
    }

    private void ReportUnread(string text, string sentence, DateOnly day, SourceSpan place)
    {
        var body = _names.FirstOrgan(sentence) is { } named ? _scenario.Charter[named] : _scenario.Charter.Organs.MaxBy(o => o.Seats)!;
        var subject = Wordings(sentence, day).First().Person;
        var who = _scenario.Cast.Contenders.Prepend(subject).Where(p => !p.IsNone).Select(p => _scenario[p].Name).FirstOrDefault("PERSON");
        string[] examples =
        [
            $"share of {body.Name} appointed by {who}",
            $"members of {body.Name} appointed by {who}",
            $"share kept of {body.Name}",
            $"sitting members of {body.Name}",
            $"{who} sits in {body.Name}",
            $"when {who} has appointed a majority of {body.Name}",
            .. _scenario.Outcomes.Take(3).Select(o => $"{o.Name}({who})"),
        ];
        _diagnostics.Error(
            "APP650",
            place,
            $"Apparat cannot forecast \"{text}\".",
            $"a measure, condition or fact with names from the scenario, such as\n{string.Join('\n', examples)}",
            $"Check the names; after \"appointed by\" comes a contender, not an office. {Grammar.SeeAllPatterns}"
        );
    }
}
