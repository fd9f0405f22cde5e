namespace Apparat.Sentences;

/// <summary>One verb, with who does it to whom.</summary>
internal sealed class VerbClause(LinkSentence sentence, List<Mention> subjects)
{
    public LinkSentence Sentence => sentence;

    public List<Mention> Subjects => subjects;

    public List<Mention> Objects { get; } = [];

    /// <summary>What stands after each preposition.</summary>
    public Dictionary<string, List<Mention>> Complements { get; } = [];

    public VerbMeaning Act { get; set; }

    /// <summary>In its plain form; null until the parser has come to it.</summary>
    public string? Verb { get; set; }

    public bool IsPassive { get; set; }

    public bool IsDenied { get; set; }

    /// <summary>Whether it says "may".</summary>
    public bool IsOptional { get; set; }

    /// <summary>The word that makes it a condition of another statement, such as "if"; mostly null.</summary>
    public string? Condition { get; init; }

    /// <summary>Whether it only says which subject is meant, as in "a director elected by the Board may resign".</summary>
    public bool IsDescription { get; set; }

    /// <summary>Its stretch of the sentence.</summary>
    public int Start { get; set; }

    public int End { get; set; } = int.MaxValue;

    /// <summary>Those who act. "Elected at the annual meeting" names them by the place.</summary>
    public List<Mention> Agents =>
        !IsPassive ? subjects
        : After("by").FindAll(mention => mention.Sense != Sense.Thing) is [_, ..] named ? named
        : [.. After("at").Concat(After("in")).Concat(After("during")).Where(mention => mention.IsVenue).Take(1)];

    /// <summary>Those to whom it is done. In "elect a member as Chair", that is the office.</summary>
    public List<Mention> Patients =>
        Act == VerbMeaning.Choose
        && After("as").Concat(After("to")).FirstOrDefault(post => post.IsPost) is { } office
        && Undergoers.TrueForAll(who => !who.IsPost || who.IsSeats)
            ? [office]
            : Undergoers;

    /// <summary>The bodies that act.</summary>
    public IEnumerable<NamedBody> Actors => Agents.Bodies();

    public bool IsByElectorate => Actors.Any(actor => actor.IsElectorate);

    public bool ChoosesOwnSuccessors =>
        this is { Act: VerbMeaning.Choose, IsOptional: false, Objects: [{ Sense: Sense.Successor, IsPlural: true } successors] }
        && successors.Has("own");

    /// <summary>Whether its verb is one that can give a link.</summary>
    public bool IsPower => Act >= VerbMeaning.Choose;

    public IEnumerable<Mention> Mentions => subjects.Concat(Objects).Concat(Complements.Values.SelectMany(some => some));

    /// <summary>Whether the rules say that it is so today.</summary>
    public bool IsAsserted =>
        !IsDenied
        && Condition is null
        && (!Has(Sign.Former) || Has(Sign.Afterwards))
        && !(
            sentence.PlaceOf(Sign.Hearsay, 0, End) is { } place
            && !sentence.Words.Any(word => word.Is(WordClass.Break) && word.Start > place && word.Start <= Start)
        );

    public bool SaysEach =>
        sentence
            .Words.Index()
            .Any(one =>
                one.Item.Symbol is "each" or "apiece"
                && one.Item.Start >= Start
                && one.Item.Start < End
                && !sentence.Words.At(one.Index + 1).Is(WordClass.Time)
            );

    private List<Mention> Undergoers => IsPassive ? subjects : Objects;

    public List<Mention> After(string preposition) => Complements.GetValueOrDefault(preposition) ?? [];

    public bool Has(Sign sign) => sentence.PlaceOf(sign, Start, End) is not null;
}
