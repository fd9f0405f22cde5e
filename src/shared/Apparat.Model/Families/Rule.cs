namespace Apparat.Model;

/// <summary>A sentence of the charter with a meaning: a head and its tails.</summary>
public abstract record Rule : Provision
{
    /// <summary>Its tails, in canonical order.</summary>
    public ImmutableArray<Tail> Tails { get; init; } = [];

    /// <summary>The tail of a kind; null if the sentence has none. Asked within turns, so it allocates nothing.</summary>
    public TTail? TailOf<TTail>()
        where TTail : Tail
    {
        foreach (var tail in Tails)
        {
            if (tail is TTail found)
                return found;
        }
        return null;
    }

    /// <summary>Everything that the sentence does, its qualifiers excluded.</summary>
    public virtual IEnumerable<IEffect> Effects() => [];

    /// <summary>Its effects, then those of its qualifiers. This is what the engine reads.</summary>
    internal IEnumerable<Stated<IEffect>> AllEffects()
    {
        foreach (var effect in Effects())
            yield return new(effect, this);
        foreach (var tail in Tails)
        {
            foreach (var effect in tail.EffectsOn(this))
                yield return new(effect, tail);
        }
    }

    /// <summary>The holds it gives, those of its tails excluded.</summary>
    public IEnumerable<Influence> Influences => Effects().OfType<Influence>();

    /// <summary>The holds it gives, those of its tails included.</summary>
    public IEnumerable<Influence> AllInfluences => Influences.Concat(Tails.SelectMany(t => t.InfluencesOn(this)));

    /// <summary>True if the charter says it must be done and not only that it may: by-laws write "must".</summary>
    public bool Duty { get; init; }

    /// <summary>What it lays down beside holds, those of its tails excluded.</summary>
    public IEnumerable<Norm> Norms => Effects().OfType<Norm>();

    /// <summary>What it lays down beside holds, those of its tails included.</summary>
    public IEnumerable<Norm> AllNorms => Norms.Concat(Tails.SelectMany(t => t.NormsOn(this)));

    /// <summary>
    /// The matters it speaks of: which seats it fills, what hold it gives on whom, which norms it lays down about what. A default of the law stands
    /// aside where the charter speaks of one of its matters.
    /// </summary>
    public virtual IEnumerable<(string Matter, OrganId? About)> Matters
    {
        get
        {
            var matters = Influences
                .Select(i => ($"{i.Hold}", (OrganId?)i.To))
                .Concat(Norms.Select(n => (n.GetType().Name, n.About)))
                .Distinct()
                .ToList();
            return matters.Count > 0 ? matters : [(GetType().Name, null)];
        }
    }

    /// <summary>True if it speaks of the branches of the membership, and says nothing where there are none.</summary>
    public virtual bool NeedsBranches => false;

    /// <summary>What the rule says among these organs, where the same words mean one body's people here and another's there.</summary>
    public virtual Rule Among(ImmutableArray<Organ> organs) => this;

    /// <summary>
    /// The plain sentences that this one stands for, where it speaks of all parts of a body or of those who choose. Itself otherwise.
    /// </summary>
    public virtual IEnumerable<Rule> SpeltOut(Composition bodies) => [this];

    /// <summary>The body that elects or decides under it; null if none does.</summary>
    public OrganId? Decider => this is SelectionRule selection ? selection.Electors : (this as Power)?.Holder;

    /// <summary>Its condition in the document's own words, such as "unless the seat is contested"; null if it has none.</summary>
    public string? Condition => NormOf<ConditionNorm>()?.Text;

    /// <summary>The first norm of a kind that it or one of its tails lays down; null if there is none.</summary>
    public TNorm? NormOf<TNorm>()
        where TNorm : Norm => AllNorms.OfType<TNorm>().FirstOrDefault();

    /// <summary>The decision of a body under this rule: by simple majority in the open unless a tail says otherwise.</summary>
    public Decision By(OrganId body)
    {
        var decision = new Decision(body, Majority.Simple, Open: true);
        foreach (var tail in Tails)
        {
            if (tail is VotingTail voting)
                decision = voting.Shape(decision);
        }
        return decision;
    }

    private protected TEffect? Effect<TEffect>()
        where TEffect : class, IEffect => Effects().OfType<TEffect>().FirstOrDefault();
}
