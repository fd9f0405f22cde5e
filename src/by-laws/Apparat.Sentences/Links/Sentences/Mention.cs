namespace Apparat.Sentences;

/// <summary>What a noun phrase stands for.</summary>
internal enum Sense
{
    Name,
    Pronoun,

    /// <summary>The one who acts: "itself", "their colleagues".</summary>
    Self,

    /// <summary>Seats or people of a body that it does not name: "the other four".</summary>
    Seats,
    Anybody,
    Candidate,
    Successor,
    Applicant,

    /// <summary>Nobody: a time, a ballot, a budget.</summary>
    Thing,
}

/// <summary>A noun phrase, read from the outside in: "five | of the nine members | of the Board".</summary>
internal sealed class Mention
{
    private const WordClass Wrapper =
        WordClass.Seat | WordClass.Member | WordClass.Anybody | WordClass.Candidate | WordClass.Successor | WordClass.Applicant;

    private readonly List<Token> _words;

    public Mention(List<Token> words)
    {
        _words = words;
        var parts = NounPart.AllOf(words);
        (Share, Sense) = (parts[0].Share, Sense.Seats);
        var at = 0;
        while (!Read(parts[at], parts.ElementAtOrDefault(at + 1)))
            at++;
        IsSeats |= at > 0 || Name is { IsOneOfMany: true };
        Size = parts
            .Skip(1)
            .Take(at + 1)
            .Where(part => !part.Has("year", "month"))
            .Select(part => part.Share)
            .FirstOrDefault(share => share?.Seats > 1)
            ?? parts[at].Size;
        IsPartOf = at > 0 && parts[0].Nouns is [];
    }

    public Sense Sense { get; private set; }

    /// <summary>Null if it has none. That of a candidate or a successor names the body that they are for.</summary>
    public BodyName? Name { get; private set; }

    /// <summary>The pronoun by which it points to an earlier body, if any.</summary>
    public string? Pronoun { get; private set; }

    /// <summary>Whether it says "members". Without a body to be members of, they are the ordinary ones.</summary>
    public bool SaysMembers { get; private set; }

    /// <summary>Whether it means people who sit in a body.</summary>
    public bool IsSeats { get; private set; }

    /// <summary>Whether it says that there are others, as "two of the directors" does.</summary>
    public bool IsPartOf { get; }

    /// <summary>How many it means; null if it does not say.</summary>
    public PeopleMeant? Share { get; }

    /// <summary>How many the whole body has, as in "a board of nine".</summary>
    public PeopleMeant? Size { get; }

    /// <summary>Whom it means, once the whole text has been read.</summary>
    public NamedBody? Body { get; set; }

    /// <summary>Whether it means the successor of somebody who was removed.</summary>
    public bool IsOfRemoved { get; set; }

    public int Start => _words[0].Start;

    public bool IsDefinite => _words[0].Symbol is "the" or "its";

    /// <summary>Whether it means those who are left, as "the other four" does.</summary>
    public bool IsRest => _words.Exists(word => word.Is(WordClass.Rest));

    /// <summary>Whether it is "these" or "those" with a noun or a number, and nothing that narrows them.</summary>
    public bool IsDemonstrative =>
        _words is [{ Symbol: "these" or "those" }, _, ..] && Sense is Sense.Seats or Sense.Name && !Has("of", "present", "voting");

    /// <summary>Whether it means those who sit there already, and names no body.</summary>
    public bool IsIncumbent => Sense == Sense.Seats && Has("other", "remaining", "those", "rest", "sitting", "existing", "current");

    public bool IsPlural => _words.Exists(word => word.IsPlural);

    public bool IsDenied => _words[0].Is(WordClass.Nobody);

    public bool IsCount => Sense == Sense.Seats && Share is not null;

    /// <summary>Whether it takes talk of an election for its noun to mean candidates.</summary>
    public bool MayBeNoPerson => Sense == Sense.Candidate && Has("name", "list", "ticket");

    public bool IsVenue => _words.Exists(word => word.Is(WordClass.Meeting | WordClass.Assembly));

    public bool IsPost => Sense == Sense.Name && Name!.Head.Is(WordClass.Body | WordClass.Office | WordClass.Sitter | WordClass.Delegate);

    public bool Has(params ReadOnlySpan<string> symbols) => _words.ToArray().Has(symbols);

    /// <summary>Whether a later "who" or "elected by" can be about it.</summary>
    public bool MayBeAntecedent(string? preposition, VerbClause? statement) =>
        IsPost
        || preposition == "by"
        || (
            preposition is null
                ? statement is not { Act: VerbMeaning.Govern, IsPassive: false }
                : Sense != Sense.Name || (!IsVenue && (Name!.IsPlural || Name.HasCapitals) && !Name.Head.Is(WordClass.Organisation))
        );

    // False if the body is named further on.
    private bool Read(NounPart part, NounPart? next)
    {
        var head = part.Nouns.LastOrDefault()?.Symbol ?? "";
        var isMeetingOfBody =
            head.Is(WordClass.Meeting)
            && (part.Nouns.Exists(word => word.Is(WordClass.Board | WordClass.Sitter)) || next?.NamesSomebody == true);
        var isNamedOffice = head == "office" && part.Nouns.Count > 1 && next is null;
        if (isNamedOffice || (head.Length > 0 && !head.Is(Wrapper) && !isMeetingOfBody))
        {
            ReadName(part, next, head);
            return true;
        }

        SaysMembers |= head.Is(WordClass.Member);
        Sense = Sense is Sense.Seats or Sense.Anybody ? SenseOf(head, part) : Sense;
        var isNamedBefore =
            part.Nouns is [.., var before, _] && (before.Is(WordClass.Body | WordClass.Sitter) || (next is null && SaysMembers));
        if (isNamedBefore)
            (Name, IsSeats, Sense) = (new(part with { Nouns = part.Nouns[..^1] }, null), true, Sense == Sense.Seats ? Sense.Name : Sense);
        else if (next is null && Sense == Sense.Seats && part.Owner is "its" or "their")
            (Sense, Pronoun, IsSeats) = (
                part.Has("own") || head == "number" ? Sense.Self : Sense.Pronoun,
                part.Owner == "its" ? "it" : "they",
                true
            );
        return isNamedBefore || next is null;
    }

    private void ReadName(NounPart part, NounPart? next, string head)
    {
        var own =
            head.Is(WordClass.Pronoun) ? Sense.Pronoun
            : head.Is(WordClass.Self) ? Sense.Self
            : head.Is(WordClass.Thing | WordClass.Time | WordClass.Nobody) ? Sense.Thing
            : Sense.Name;
        Pronoun = own == Sense.Pronoun ? head : null;
        Name = own == Sense.Name ? new(part, next) : null;
        Sense = Sense is Sense.Seats or Sense.Anybody && !(SaysMembers && own == Sense.Thing) ? own : Sense;
    }

    private static Sense SenseOf(string head, NounPart part) =>
        head.Is(WordClass.Candidate) ? Sense.Candidate
        : head.Is(WordClass.Successor) || part.Has("vacant", "empty", "vacated", "replacement") ? Sense.Successor
        : head.Is(WordClass.Applicant) ? Sense.Applicant
        : head.Is(WordClass.Anybody) || (head.Length == 0 && part.Has("whoever", "whomever")) ? Sense.Anybody
        : Sense.Seats;
}

internal static class MentionExtensions
{
    /// <summary>Those that they mean, each once.</summary>
    public static IEnumerable<NamedBody> Bodies(this IEnumerable<Mention> mentions) =>
        mentions.Select(mention => mention.Body).OfType<NamedBody>().Distinct();
}
