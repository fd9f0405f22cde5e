namespace Apparat.Simulation;

/// <summary>
/// The discussion in which positions drift: the heads and the members of the decisive body, each anchored where they stood when they
/// joined it, moved by whatever lasts. After it, named people hold the discussions that the scenario describes.
/// </summary>
internal sealed class OpinionDynamics(CompiledScenario compiled, Population population, SeatTable seats, Situation scene)
{
    private readonly OpinionRule[] _rules =
    [
        .. compiled.Scenario.Opinions.Where(r => r is not Participation).OrderBy(r => r.GetType().Name, StringComparer.Ordinal),
    ];
    private readonly (Discussion Discussion, PersonId[] People)[] _named =
    [
        .. from sentences in Participation.ByForum(compiled.Scenario)
        let people = sentences.SelectMany(s => s.People()).Distinct().OrderBy(p => compiled.Scenario[p].Key)
        select (sentences[0].Open(compiled.Scenario, sentences), people.ToArray()),
    ];
    private readonly PersonId[] _people = new PersonId[compiled.Seats + compiled.People];
    private readonly double[] _esteem = new double[compiled.Seats + compiled.People];
    private readonly bool[] _joined = new bool[compiled.Persons];

    // Where each person began: a place per issue.
    private readonly double[] _anchor = new double[compiled.Persons * compiled.Issues];

    // Where those who discuss began and where they stand: a row per issue.
    private readonly double[] _first = new double[(compiled.Seats + compiled.People) * compiled.Issues];
    private readonly double[] _positions = new double[(compiled.Seats + compiled.People) * compiled.Issues];

    private int Issues => compiled.Issues;

    /// <summary>The current policy on each issue.</summary>
    public double[] Policy { get; } = new double[compiled.Scenario.Issues.Length];

    public void Reset()
    {
        Array.Clear(_joined);
        for (var i = 0; i < Policy.Length; i++)
            Policy[i] = compiled.Scenario.Issues[i].Start;
    }

    public void Discuss()
    {
        if (_rules.Length > 0)
            Drift();
        foreach (var (discussion, people) in _named)
        {
            // One round for each month that ends in this turn.
            for (var month = Whole(scene.MonthsGone); month < Whole(scene.MonthsGone + scene.Months); month++)
                HoldRound(discussion, Present(people));
        }

        // Days may add up to a rounding error less than a month.
        static int Whole(double months) => (int)(months + 1e-9);
    }

    /// <summary>What those who bargain over an issue would agree on now; the current policy if nobody does.</summary>
    public double Outcome(int issue)
    {
        foreach (var (discussion, people) in _named)
        {
            if (discussion.Outcome(scene, issue, Present(people)) is { } outcome)
                return outcome;
        }
        return Policy[issue];
    }

    public void SetPolicy(int issue, double position) => Policy[issue] = Math.Clamp(position, -1, 1);

    /// <summary>Moves a person part of the way to the current policy on every issue, for good.</summary>
    public void Conform(int person, double part)
    {
        for (var issue = 0; issue < Issues; issue++)
        {
            var position = population.PositionsOf(person)[issue];
            var given = part * (Policy[issue] - position);
            population.SetTrait(person, Trait.Issue1 + issue, position + given);
            MoveAnchor(person, issue, given);
        }
    }

    private void Drift()
    {
        var people = Gather();
        Read(people);
        for (var issue = 0; issue < Issues; issue++)
        {
            var positions = _positions.AsSpan(issue * people.Length, people.Length);
            var first = _first.AsSpan(issue * people.Length, people.Length);
            foreach (var rule in _rules)
                rule.Drift(scene, people, _esteem.AsSpan(0, people.Length), first, positions);
            Move(people, issue, first, positions);
        }
    }

    /// <summary>What somebody stands for has moved on an issue, by more than talk.</summary>
    public void MoveAnchor(int person, int issue, double by)
    {
        if (!compiled.Scenario.Opinions.IsEmpty)
        {
            ref var anchor = ref _anchor[(person * Issues) + issue];
            anchor = Math.Clamp(anchor + by, -1, 1);
        }
    }

    /// <summary>Mirrors a person's view for good, unless it has this sign already.</summary>
    public void Turn(int person, int issue, int sign)
    {
        population.SetTrait(person, Trait.Issue1 + issue, Math.CopySign(population.PositionsOf(person)[issue], sign));
        ref var anchor = ref _anchor[(person * Issues) + issue];
        anchor = Math.CopySign(anchor, sign);
    }

    /// <summary>Moves everyone on an issue, for good. Leaders find their own view confirmed, and move away from their mean.</summary>
    public void Shift(int issue, double by)
    {
        var mean = 0.0;
        foreach (var leader in scene.Contenders)
            mean += scene.Position(leader, issue) / compiled.Contenders;
        for (var person = 0; person < compiled.People + compiled.Cadres; person++)
        {
            var position = population.PositionsOf(person)[issue];
            var step = compiled.HeadNumber(new PersonId(person)) < 0 ? by : Math.Abs(by) * Math.Sign(position - mean);
            population.SetTrait(person, Trait.Issue1 + issue, Math.Clamp(position + step, -1, 1));
            MoveAnchor(person, issue, step);
        }
    }

    private ReadOnlySpan<PersonId> Gather()
    {
        var n = 0;
        foreach (var head in compiled.Heads)
        {
            if (population.IsActive(head.Index))
                _people[n++] = head;
        }
        foreach (var person in seats.HoldersOf(compiled.Question.DecisiveBody))
        {
            if (person >= 0 && population.IsActive(person) && compiled.HeadNumber(new PersonId(person)) < 0)
                _people[n++] = new PersonId(person);
        }
        return _people.AsSpan(0, n);
    }

    private ReadOnlySpan<PersonId> Present(PersonId[] named)
    {
        var n = 0;
        foreach (var person in named)
        {
            if (population.IsActive(person.Index))
                _people[n++] = person;
        }
        return _people.AsSpan(0, n);
    }

    private void HoldRound(Discussion discussion, ReadOnlySpan<PersonId> people)
    {
        Read(people);
        for (var issue = 0; issue < Issues; issue++)
        {
            var positions = _positions.AsSpan(issue * people.Length, people.Length);
            var first = _first.AsSpan(issue * people.Length, people.Length);
            discussion.Round(issue, people, first, positions);
            Move(people, issue, first, positions);
        }
    }

    private void Read(ReadOnlySpan<PersonId> people)
    {
        for (var i = 0; i < people.Length; i++)
        {
            var person = people[i].Index;
            _esteem[i] = population.TraitOf(person, Trait.Prestige);
            var now = population.PositionsOf(person);
            var first = _anchor.AsSpan(person * now.Length, now.Length);
            if (!_joined[person])
                now.CopyTo(first);
            _joined[person] = true;
            for (var issue = 0; issue < now.Length; issue++)
                (_first[(issue * people.Length) + i], _positions[(issue * people.Length) + i]) = (first[issue], now[issue]);
        }
    }

    private void Move(ReadOnlySpan<PersonId> people, int issue, Span<double> first, Span<double> positions)
    {
        Lanes.Clamp(first, -1, 1);
        Lanes.Clamp(positions, -1, 1);
        for (var i = 0; i < people.Length; i++)
        {
            population.SetTrait(people[i].Index, Trait.Issue1 + issue, positions[i]);
            _anchor[(people[i].Index * Issues) + issue] = first[i];
        }
    }
}
