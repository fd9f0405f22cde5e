namespace Apparat.Sentences;

/// <summary>One statement by which a body fills seats of another.</summary>
/// <param name="Agent">Its words for the chooser.</param>
/// <param name="Patient">Its words for the seats.</param>
internal sealed record Choice(VerbClause Statement, Mention Agent, Mention Patient)
{
    private static readonly TokenPattern Task = LinkLexicon.Pattern(
        "task",
        "to !Article|fill|replace|succeed|join|sit|serve|represent|hold | as !Pronoun"
    );

    public NamedBody By => Agent.Body!;

    public NamedBody Of => Patient.Body!;

    public LinkSentence Sentence => Statement.Sentence;

    /// <summary>Whether the chooser sits there in person, as in "the Congress consists of the secretaries".</summary>
    public bool IsPart => Statement.Act != VerbMeaning.Choose;

    public bool IsCounted => Patient.Share is { Seats: > 0 };

    /// <summary>Whether its number is that of each branch, and so says nothing of the whole.</summary>
    public bool IsByEachOfMany => !IsPart && (Agent.Has("each", "every") || (By.IsMany && Statement is { Agents: [_], SaysEach: true }));

    /// <summary>Whether it says "at the annual meeting", and not whose meeting that is.</summary>
    public bool OnlyNamesOccasion =>
        Agent.Has("meeting")
        && !Agent.Has("general", "member", "membership")
        && !Statement.Subjects.Contains(Agent)
        && Patient.Share is null;

    /// <summary>Whether a body gives work to one of its own, as in "appoint a director to inspect the slipway".</summary>
    public bool GivesTask =>
        By == Of
        && Patient is { IsSeats: true, IsPlural: false }
        && Patient.Has("a", "an", "1")
        && !Patient.Has("new", "additional", "further")
        && Statement.Verb != "coopt"
        && Task.All(Sentence.Words).Any(match => match.Words[0].Start > Patient.Start);

    /// <summary>Whether a body only may add people to itself, which says nothing of its ordinary seats.</summary>
    public bool IsCoopting => Statement is { Verb: "coopt", IsOptional: true } && By == Of;

    /// <summary>Whether its chooser is one particular member, and not the members.</summary>
    public bool IsByOneMember =>
        By.IsElectorate
        && Agent is { SaysMembers: true, IsDefinite: true, IsPlural: false, IsVenue: false }
        && Agent.Has("member")
        && !Agent.Has("body", "membership");

    /// <summary>Whether its sentence holds only in some case.</summary>
    public bool HasCondition => !IsOfFirstPeriod && !FollowsLife && IsConditional(Sentence);

    /// <summary>The end of a term is no condition, since every term ends.</summary>
    public static bool IsConditional(LinkSentence sentence) =>
        StartOfCondition(sentence) is not null && !(sentence.Has(Sign.TermEnd) && sentence.Words.Has("term"));

    /// <summary>The verb for its arrow.</summary>
    public string Verb =>
        IsPart ? SeatGroup.VerbOfSitters
        : Statement.Verb is "elect" or "appoint" or "hire" or "pick" or "name" or "select" ? Statement.Verb
        : "choose";

    /// <summary>Whether it only fills a seat that fell empty before its time.</summary>
    public bool IsRefill => FollowsRemoval || (IsStopgap && !Sentence.Has(Sign.TermEnd) && !IsOfFirstPeriod && !FollowsLife);

    /// <summary>Whether an office is filled when its holder dies, and not only if they do.</summary>
    public bool FollowsLife =>
        Of.IsPerson
        && !Sentence.Words.Has("if", "resign", "resignation", "vacancy")
        && Sentence.Words.Has("when", "on", "upon", "after")
        && Sentence.Words.Has("die", "death");

    public bool IsOfFirstPeriod
    {
        get
        {
            var isByOutsider = !By.IsElectorate && !By.Head.Is(WordClass.Body | WordClass.Office | WordClass.Sitter);
            return isByOutsider && Sentence.Has(Sign.FirstPeriod) && !Sentence.Has(Sign.ForLife) && !Statement.Has(Sign.Afterwards);
        }
    }

    /// <summary>The words that say how long its first period lasts.</summary>
    public string Period
    {
        get
        {
            var start = Sentence.PlaceOf(Sign.FirstPeriod)!.Value;
            var end = Math.Min(Agent.Start, Patient.Start) is var subject && subject > start ? subject : Sentence.Text.Length;
            var words = Sentence.Text[start..end].Split(',', ';')[0].TrimEnd('.', ' ');
            return char.ToLowerInvariant(words[0]) + words[1..];
        }
    }

    private bool FollowsRemoval =>
        Patient.IsOfRemoved
        || (
            Patient.Sense != Sense.Name
            && Sentence.Statements.TakeWhile(other => other != Statement).Any(other => other.Act == VerbMeaning.Remove)
        );

    private bool IsStopgap
    {
        get
        {
            var isSaid = Statement.Has(Sign.Stopgap) || Patient.Has("replacement", "substitute", "vacancy");
            var isSaidBefore = Patient.Sense != Sense.Name && Sentence.PlaceOf(Sign.Stopgap, 0, Statement.Start) is not null;
            var occasions = Sentence.Statements.Where(other =>
                other.Condition is not null || (other.Verb == "fill" && other.Subjects.Contains(Patient))
            );
            return isSaid || isSaidBefore || occasions.Any(other => other.Act == VerbMeaning.Remove || other.Has(Sign.Stopgap));
        }
    }

    /// <summary>Whether a sentence is only for the case that there are no members, or few.</summary>
    public static bool IsForLackOfMembers(LinkSentence sentence) =>
        StartOfCondition(sentence) is { } start
        && sentence.Words.Skip(start).TakeWhile(word => word.Symbol != ",").ToArray() is var condition
        && condition.Has("member", "membership")
        && condition.Has("no", "not", "fewer", "less", "below", "atmost");

    // The spelling of words turns "should" into "shall".
    private static int? StartOfCondition(LinkSentence sentence) =>
        sentence.Text.StartsWith("Should ", StringComparison.Ordinal) || sentence.Words.At(0) is "when" or "where" or "while" ? 0
        : Array.FindIndex(sentence.Words, word => word.Symbol is "if" or "unless" || word.Text is "event") is >= 0 and var at ? at
        : null;

    public static IEnumerable<Choice> In(VerbClause statement) =>
        from patient in statement is { Act: VerbMeaning.Choose, IsAsserted: true, Patients: [{ Sense: not Sense.Candidate }, ..] }
            ? statement.Patients
            : []
        where patient is { Body: not null, IsDenied: false, Sense: not (Sense.Candidate or Sense.Applicant) }
        from agent in statement.Verb == "coopt" && statement.Agents is [] ? [patient] : statement.Agents
        where agent.Body is not null
        select new Choice(statement, agent, patient);
}
