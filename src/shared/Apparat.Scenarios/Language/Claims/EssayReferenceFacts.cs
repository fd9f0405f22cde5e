namespace Apparat.Scenarios;

/// <summary>A row of <c>facts.csv</c> or <c>events.csv</c>, or a vote with a name.</summary>
internal sealed record NamedFact(string Id, RecordedFact Fact);

/// <summary>What somebody holds. Views with one id are the sides of one dispute.</summary>
internal sealed record DisputeSide(string Id, string Holder, string Cause, RecordedFact Fact)
{
    /// <summary>The id of this side alone.</summary>
    public string Side => $"{Id}/{Holder}";
}

/// <summary>A row of <c>wordings.csv</c>: ways to say one thing that a fact proves, and things that it rules out.</summary>
/// <param name="Id">The fact.</param>
/// <param name="When">The days of which it is true; null if it could be said of other days too.</param>
/// <param name="Says">The true wordings.</param>
/// <param name="Denies">The false ones.</param>
internal sealed record FactWordings(string Id, Stretch? When, string[] Says, string[] Denies);

/// <summary>A usual answer to the question why.</summary>
/// <param name="Id">As <c>views.csv</c> calls it.</param>
/// <param name="Name">As people call it.</param>
/// <param name="Cues">The words by which a sentence brings it up.</param>
/// <param name="Fact">The best dated fact for it.</param>
/// <param name="Recount">The day of the recounted vote that bears on it, "all", or nothing.</param>
/// <param name="Phrase">Its name within a sentence, or nothing.</param>
/// <param name="Prompt">What a teacher would ask of a pupil who left it out, or nothing.</param>
/// <param name="Hints">Looser cues, by which a sentence may touch on it.</param>
/// <param name="Objection">What a teacher would put to a pupil who relies on it, or nothing.</param>
internal sealed record StandardExplanation(
    string Id,
    string Name,
    string[] Cues,
    RecordedFact? Fact,
    string Recount,
    string Phrase,
    string Prompt,
    string[] Hints,
    string Objection
);

/// <summary>The kind of question that a topic answers.</summary>
internal enum TopicKind
{
    /// <summary>Its answers are causes.</summary>
    Why,

    /// <summary>Its answer is a short life.</summary>
    Who,

    /// <summary>Its answer explains a term, or sums up a matter.</summary>
    What,
}

/// <summary>A row of <c>topics.csv</c>: one answer to a usual question. The first row of an id has the kind, question and cues of all.</summary>
/// <param name="Id">The topic.</param>
/// <param name="Kind">What is asked.</param>
/// <param name="Question">The question in its plainest form.</param>
/// <param name="Cues">The words by which other questions ask the same.</param>
/// <param name="Answer">It says no more than its facts.</param>
/// <param name="Facts">The ids of the rows behind it.</param>
/// <param name="Span">Where it stands.</param>
internal sealed record TopicRow(string Id, TopicKind Kind, string Question, string[] Cues, string Answer, string[] Facts, SourceSpan Span)
{
    /// <summary>The cues by which a sentence of an essay repeats a myth that the topic answers.</summary>
    public string[] Myth { get; init; } = [];
}

/// <summary>What a text is to a lesson.</summary>
internal enum LessonPart
{
    /// <summary>Words from a source, with a question on them.</summary>
    Extract,

    /// <summary>A claim as pupils read it, with its key.</summary>
    Statement,

    /// <summary>A fact of a card in words that stand alone, with its key.</summary>
    Evidence,

    /// <summary>A model paragraph.</summary>
    Paragraph,
}

/// <summary>A row of <c>lesson.csv</c>.</summary>
/// <param name="Part">What it is.</param>
/// <param name="About">Who speaks in an extract, and when; the id of a statement's claim; or the words of a card's fact.</param>
/// <param name="Text">What pupils read.</param>
/// <param name="Credit">Where an extract is from, and why it is free to use; or the source of a key.</param>
/// <param name="Question">What pupils are asked on an extract.</param>
/// <param name="Answer">What the teacher's sheet says.</param>
internal sealed record LessonRow(LessonPart Part, string About, string Text, string Credit, string Question, string Answer);

/// <summary>The part of a record that only essays, lessons and questions in ordinary words need.</summary>
/// <param name="Facts">The rows of <c>facts.csv</c>.</param>
/// <param name="Dated">Events and votes by the ids that wordings use.</param>
/// <param name="Views">The rows of <c>views.csv</c>.</param>
/// <param name="Wordings">The rows of <c>wordings.csv</c>.</param>
/// <param name="Causes">The rows of <c>causes.csv</c>.</param>
/// <param name="Kinds">The kind of each name that has one.</param>
internal sealed record EssayReferenceFacts(
    ImmutableArray<NamedFact> Facts,
    ImmutableArray<NamedFact> Dated,
    ImmutableArray<DisputeSide> Views,
    ImmutableArray<FactWordings> Wordings,
    ImmutableArray<StandardExplanation> Causes,
    IReadOnlyDictionary<string, string> Kinds
)
{
    public ImmutableArray<TopicRow> Topics { get; init; } = [];

    public ImmutableArray<LessonRow> Lesson { get; init; } = [];

    /// <summary>The id by which a wording rests on somebody's time in an office.</summary>
    public static string IdOf(Holding held, DatedRecord record) =>
        $"{record.People[held.Person.Index]} as {record.Offices[held.Office.Index].Name}";

    /// <summary>Without what came after a day. Facts without a date, views and topics go too, since they may be later.</summary>
    public EssayReferenceFacts AsOf(DateOnly day) =>
        this with
        {
            Facts = [.. Facts.Where(f => f.Fact.When?.Until <= day)],
            Dated = [.. Dated.Where(f => f.Fact.When?.From <= day)],
            Views = [],
            Topics = [],
            Wordings = [.. Wordings.Where(w => w.When?.Until <= day)],
            Causes = [.. Causes.Select(c => c.Fact?.When?.Until <= day ? c : c with { Fact = null })],
        };
}
