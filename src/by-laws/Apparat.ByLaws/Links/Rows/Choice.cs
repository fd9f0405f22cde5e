namespace Apparat.ByLaws.Links;

/// <summary>One statement by which a body fills seats of another.</summary>
/// <param name="Statement">The statement.</param>
/// <param name="Agent">Its words for the chooser.</param>
/// <param name="Patient">Its words for the seats.</param>
internal sealed record Choice(Statement Statement, Mention Agent, Mention Patient)
{
    public NamedBody By => Agent.Body!;

    public NamedBody Of => Patient.Body!;

    public LinkSentence Sentence => Statement.Sentence;

    /// <summary>Whether it only fills a seat that fell empty before its time.</summary>
    public bool IsRefill
    {
        get
        {
            var followsRemoval =
                Patient.Sense != Sense.Name
                && Sentence.Statements.TakeWhile(other => other != Statement).Any(other => other.Act == Act.Remove);
            var isStopgap =
                Statement.Has(Sign.Stopgap)
                || (Patient.Sense != Sense.Name && Sentence.PlaceOf(Sign.Stopgap, 0, Statement.Start) is not null)
                || Sentence.Statements.Exists(other =>
                    (other.Condition is not null || (other is { Verb: "fill", IsDescription: true } && other.Subjects.Contains(Patient)))
                    && (other.Act == Act.Remove || other.Has(Sign.Stopgap))
                );
            return followsRemoval
                || Patient.IsOfRemoved
                || ((isStopgap || Patient.Has("replacement", "substitute", "vacancy")) && !Sentence.Has(Sign.TermEnd) && !IsOfFirstPeriod);
        }
    }

    public bool IsOfFirstPeriod =>
        !By.IsElectorate
        && !By.Head.Is(WordClass.Body | WordClass.Office | WordClass.Sitter)
        && Sentence.Has(Sign.FirstPeriod)
        && !Sentence.Has(Sign.ForLife)
        && !Statement.Has(Sign.Afterwards);

    /// <summary>The words that say how long its first period lasts.</summary>
    public string Period =>
        Sentence.Text[Sentence.PlaceOf(Sign.FirstPeriod)!.Value..].Split(',', ';')[0].TrimEnd('.') is var words
            ? char.ToLowerInvariant(words[0]) + words[1..]
            : "";

    public static IEnumerable<Choice> In(Statement statement) =>
        from patient in statement is { Act: Act.Choose, IsAsserted: true } ? statement.Patients : []
        where patient is { Body: not null, IsDenied: false, Sense: not (Sense.Candidate or Sense.Applicant) }
        from agent in statement.Verb == "coopt" && statement.Agents is [] ? [patient] : statement.Agents
        where agent.Body is not null
        select new Choice(statement, agent, patient);
}
