namespace Apparat.Scenarios;

/// <summary>The shape of a scenario file, key by key.</summary>
internal static class ScenarioShapes
{
    private static readonly (string, ValueShape)[] Cited =
    [
        ("source", new ListShape("where it comes from: keys of sources.bib, or declared", new TextShape("a key"))),
        ("known", new DateShape("the first day on which people could have known it")),
        ("coder", new TextShape("the person who took this value from the source")),
        ("basis", new TextShape("record: stated in a document; interpretation: a later judgement", null, "record", "interpretation")),
    ];

    private static readonly ListShape Organs = new("organs", new TextShape("a body or office"));

    public static FieldsShape Belief { get; } =
        new(
            "a number with its citation",
            [("prior", new NumberShape("the assumed range")), ("value", new NumberShape("the number")), .. Cited]
        );

    private static readonly EitherShape Number = new(
        "a number or an assumed range",
        new NumberShape("a number, a range or a distribution"),
        Belief
    );

    public static FieldsShape Issue { get; } =
        new(
            "where policy stands on the first day, and what the ends of the issue are called",
            [
                ("down", new TextShape("what -1 stands for, as in \"policy turns towards the market\"")),
                ("up", new TextShape("what 1 stands for")),
                .. Belief.Keys,
            ]
        );

    public static FieldsShape Meets { get; } =
        new(
            "the days on which it met, and how often the rules ask it to meet",
            ("dates", new ListShape("the days on which it met", new DateShape("a day"))),
            ("statute", new TextShape("how often the rules ask it to meet"))
        );

    public static FieldsShape Organ { get; } =
        new(
            "an office or a body",
            [
                (
                    "seats",
                    new EitherShape(
                        "the number of seats, a range, or a number for each day on which it changed",
                        new WholeNumberShape("a number"),
                        new TextShape("the fewest and the most, such as 3..9", @"^\d+ *\.\. *\d+$"),
                        new NamedEntriesShape("sizes by day", new WholeNumberShape("a number"), @"^\d{4}-\d{2}-\d{2}$")
                    )
                ),
                ("least", new WholeNumberShape("the smallest number of seats its rules allow")),
                ("most", new WholeNumberShape("the largest number of seats it can ever have")),
                ("each", new TextShape("what one member is called, such as Director")),
                ("member", new TextShape("older name of each")),
                ("also called", new ListShape("its other names in the document", new TextShape("a name"))),
                ("assumed", new ListShape("the keys whose values the document does not give", new TextShape("a key, such as seats"))),
                ("office of", new TextShape("the body that the office-holder leads and is a member of")),
                ("part of", new TextShape("the body in which these seats are, if its parts have their own electors")),
                ("of", Organs.As("the bodies that meet together in this joint meeting")),
                (
                    "meets",
                    new EitherShape(
                        "when it meets",
                        new TextShape("weekly, monthly, quarterly, half-yearly, yearly, never, every 2 months"),
                        new ListShape("the days", new DateShape("a day")),
                        Meets
                    )
                ),
                ("term", new TextShape("at pleasure, for life, 36 months, 4 years or until next BODY")),
                ("rank", Number.As("what a seat is worth; an office has the rank of its body")),
                ("turnover", Number.As("how often a seat falls vacant by itself, per month")),
                (
                    "faction leaders leave",
                    new FlagShape("whether faction leaders can lose their seats by natural turnover too; they stay faction leaders")
                ),
                (
                    "starts full",
                    new FlagShape("for a closed body or an office: whether people without names hold its free seats on the first day")
                ),
                (
                    "age at entry",
                    new NumberShape("the age at which people take a seat, such as 50..65, if their dates of birth are not known")
                ),
                ("years served", new NumberShape("after how many years members leave, such as 5..30; drawn for each of them")),
                ("leads branches", new FlagShape("whether each seat leads a branch of the membership")),
                ("counted", new FlagShape("whether its members are only counted by faction, not simulated one by one")),
                ("count", Number.As("for ordinary members: how many there are")),
                ("turnout", Number.As("the part of the members that comes to a meeting; all if you leave it out")),
                ("split", new TextShape("for ordinary members: the attribute that splits them into groups with seats of their own")),
                ("pool", Organs.As("the bodies from which its seats are filled")),
                ("closed", new FlagShape("yes if nobody else can get a seat; for ordinary members: yes if nobody can join freely")),
                .. Cited,
            ]
        );

    public static FieldsShape Person { get; } =
        new(
            "a person who can hold seats",
            [
                ("holds", Organs.As("the seats this person holds on the first day")),
                ("born", new DateShape("day of birth")),
                ("joined", new DateShape("day of joining")),
                ("branch", new WholeNumberShape("the branch this person comes from, counted from 0")),
                ("leads branch", new TextShape("the name of the branch that this person leads on the first day")),
                ("attributes", new NamedEntriesShape("numbers known about this person, and what they share with others", Number)),
                ("note", new TextShape("anything")),
                .. Cited,
            ]
        );

    public static FieldsShape Heads { get; } =
        new("who counts as a faction leader", [("people", new ListShape("their names", new TextShape("a person"))), .. Cited]);

    public static FieldsShape Cadres { get; } =
        new(
            "a group of people without names",
            [("number", new WholeNumberShape("how many")), ("called", new TextShape("what one of them is called")), .. Cited]
        );

    public static FieldsShape NamedBranch { get; } =
        new(
            "a branch with a name",
            [
                ("members", Number.As("its members")),
                ("leanings", new NamedEntriesShape("the leaders whose part of the members differs here", Number)),
                ("next bosses", new ListShape("whom an office sends to lead it, one after the other", new TextShape("a person"))),
                .. Cited,
            ]
        );

    public static FieldsShape Branches { get; } =
        new(
            "the membership by branches",
            [
                ("named", new NamedEntriesShape("branches with names, which come before the numbered ones", NamedBranch)),
                ("number", new WholeNumberShape("how many numbered branches")),
                ("called", new TextShape("what one branch is called")),
                ("members", Number.As("members of a branch")),
                ("leanings", new NamedEntriesShape("which part of the members supports which faction leader", Number)),
                ("loyalties", Number.As("how strong the loyalties of ordinary people are at the start")),
                .. Cited,
            ]
        );

    public static FieldsShape Tie { get; } =
        new(
            "a loyalty from before the first day",
            [
                ("from", new TextShape("the follower")),
                ("to", new TextShape("the faction leader")),
                ("strength", Number.As("from 0 to 1; below 0 for a grudge")),
                .. Cited,
            ]
        );

    public static FieldsShape Trait { get; } =
        new(
            "a formula for one quality",
            [
                ("base", Number.As("its value without attributes, drawn for each person separately")),
                ("plus", new NamedEntriesShape("what each unit of an attribute adds", Number)),
                ("low", Number.As("the least value")),
                ("high", Number.As("the greatest value")),
                .. Cited,
            ]
        );

    public static FieldsShape Traits { get; } =
        new(
            "qualities by group",
            ("faction leaders", new NamedEntriesShape("formulas for contenders and founders", TraitOrNumber)),
            ("other eligible people", new NamedEntriesShape("formulas for all others", TraitOrNumber))
        );

    private static EitherShape TraitOrNumber => new("prestige, competence, capacity or an issue", new NumberShape("its value"), Trait);

    public static FieldsShape Document { get; } =
        new(
            "a document that harms the people it names",
            [
                ("harms", new NamedEntriesShape("whose reputation it lowers, and by how much", Number)),
                ("asks to remove", new TextShape("the office whose holder it asks to remove")),
                ("against holder", Number.As("extra harm to that holder")),
                ("audiences", Organs.As("who may hear it, from the smallest body to the largest")),
                .. Cited,
            ]
        );

    public static FieldsShape Sentence { get; } =
        new(
            "a sentence, and how often it is followed",
            [
                ("means", new SentenceShape("the sentence", [.. Grammar.RuleFamilies])),
                ("followed", Number.As("how often the rule is really followed, such as 0.25..0.5")),
                ("otherwise", new SentenceShape("what applies when it is not followed", [.. Grammar.RuleFamilies])),
                .. Cited,
            ]
        )
        {
            Ending = " followed",
        };

    public static FieldsShape Clause { get; } =
        new(
            "a clause with the document's own words",
            [
                (
                    "means",
                    new ListShape(
                        "its sentences",
                        new EitherShape("a sentence", new SentenceShape("a sentence", [.. Grammar.RuleFamilies]), Sentence)
                    )
                ),
                ("says", new TextShape("the document's own words")),
                ("gist", new TextShape("what the document says, in other words than its own")),
                ("aside", new TextShape("why it is set aside, such as: not about power")),
                ("number", new TextShape("its number as the document prints it")),
                ("heading", new TextShape("the heading above it in the document")),
                ("recognised", new FlagShape("yes if its words come from text recognition (OCR)")),
                ("lead-in", new TextShape("for a list item, the clause that opens the list")),
                ("left out", new ListShape("the words that its meaning does not carry", new TextShape("a phrase"))),
                ("adds to", new TextShape("the clause whose meaning includes this one")),
                ("describes", Organs.As("the bodies whose seats, term or calendar it gives")),
                ("followed", Number.As("how often the rule is really followed, such as 0.25..0.5")),
                ("otherwise", new SentenceShape("what applies when it is not followed", [.. Grammar.RuleFamilies])),
                .. Cited,
            ]
        )
        {
            Ending = " followed",
        };

    public static FieldsShape Event { get; } =
        new(
            "a dated event",
            [
                ("what", new SentenceShape("what happens", typeof(Happening))),
                (
                    "kind",
                    new TextShape(
                        "given (the same in every run), due (fixed by the rules) or recorded (decided by people whom the model simulates)",
                        null,
                        "given",
                        "due",
                        "recorded"
                    )
                ),
                ("name", new TextShape("the name to use when you leave it out or delay it")),
                .. Cited,
            ]
        );

    public static FieldsShape Question { get; } =
        new(
            "the question",
            ("text", new TextShape("the question in plain words")),
            ("office", new TextShape("the office whose effect is asked about")),
            ("holder", new TextShape("who holds it on the first day")),
            ("decisive body", new TextShape("the body whose votes decide")),
            ("prize", new TextShape("the body whose seats they compete for")),
            ("main outcome", new TextShape("the outcome that the answer is about")),
            ("fall", new TextShape("the outcome that says a rival has fallen")),
            ("branch", new DateShape("the day from which the second comparison removes the powers")),
            ("rivals", new NamedEntriesShape("rivals in the groups that textbooks use", new ListShape("who", new TextShape("a person")))),
            ("scope", new ListShape("limits of the question that reports must mention", new TextShape("a sentence")))
        )
        {
            Required = ["text", "office", "holder", "decisive body", "prize", "main outcome"],
            InParts = true,
        };

    public static FieldsShape Factor { get; } =
        new(
            "a cause that could explain the outcome",
            ("kind", new TextShape("what kind of cause", null, "rules", "people", "events")),
            ("strike", new ListShape("the clauses to remove, such as C2/slate", new TextShape("a provision"))),
            ("without", new TextShape("a change that removes it")),
            ("or", new TextShape("another change that removes it")),
            ("office", new FlagShape("whether it is a power of the office asked about")),
            ("source", new ListShape("where it comes from", new TextShape("a key")))
        );

    public static FieldsShape CardFact { get; } =
        new(
            "a fact of the record",
            (
                "row",
                new ListShape("a CSV file beside the scenario, then cells that only one of its rows has", new TextShape("a file or a cell"))
            ),
            ("says", new TextShape("the fact in the reader's words; the row's own unless given")),
            ("when", new TextShape("when it was; the row's own date or period unless given")),
            ("source", new ListShape("where a fact without a row comes from", new TextShape("a key"))),
            ("confidence", new TextShape("how sure a fact without a row is", null, "high", "medium", "low"))
        );

    public static FieldsShape Card { get; } =
        new(
            "causes under the name that textbooks use",
            ("formerly", new TextShape("an earlier name that commands still take")),
            ("factors", new ListShape("the factors it holds", new TextShape("a factor"))),
            ("strike", new ListShape("provisions it holds, such as C2/slate", new TextShape("a provision"))),
            ("without", new TextShape("a change that removes it")),
            ("played", new TextShape("which part of it the model simulates, and which it does not")),
            ("worked", new TextShape("how it worked, in a sentence")),
            ("link", new TextShape("how it bears on the question, in a sentence")),
            ("evidence", new ListShape("facts that speak for it", CardFact)),
            ("counter", new ListShape("facts that speak against it", CardFact)),
            ("claims", new ListShape("what is often said of it: the ids of claims about the case", new TextShape("a claim")))
        );

    public static FieldsShape Lesson { get; } =
        new(
            "what a class needs beside the cards",
            ("background", new TextShape("what really happened, in a few sentences")),
            ("terms", new NamedEntriesShape("names and words that need explaining", new TextShape("what it means"))),
            ("what if", new ListShape("what-if questions to start from", new TextShape("a question"))),
            ("look up", new ListShape("searches and statements to try on the record", new TextShape("a few words"))),
            ("aftermath", new ListShape("what followed, and who suffered from it", CardFact)),
            ("for teachers", new ListShape("notes for teachers", new TextShape("a note")))
        );

    public static FieldsShape RecordedSeat { get; } =
        new(
            "a seat that someone held",
            ("person", new TextShape("who held it")),
            ("body", new TextShape("the body or office")),
            ("branch", new TextShape("in a body that leads branches: the name of the branch")),
            ("from", new DateShape("the first day")),
            ("until", new DateShape("the first day without the seat, if the person left it")),
            ("source", new ListShape("where it comes from", new TextShape("a key")))
        );

    public static FieldsShape Record { get; } =
        new(
            "what really happened to the seats",
            ("covers", Organs.As("the bodies for which the record names every holder")),
            ("seats", new ListShape("who held what, besides the table", RecordedSeat)),
            (
                "deaths given",
                new FlagShape("yes if every natural death of a named person is a dated event, so that nobody else dies of age")
            ),
            ("source", new ListShape("where it comes from", new TextShape("a key")))
        );

    public static FieldsShape Under { get; } =
        new(
            "a file of default clauses, and which bodies here have another name there",
            ("law", new TextShape("the short name of a shipped law, or a file of default clauses in the same folder")),
            (
                "as",
                new NamedEntriesShape("the names of bodies in the law, each with its name here", new TextShape("an organ of this scenario"))
            )
        );

    public static FieldsShape Checks { get; } =
        new(
            "for a draft, how far the reading of its document can be relied on",
            ("board", new TextShape("the main governing body")),
            ("members", new TextShape("the voting members")),
            ("chair", new TextShape("the highest office")),
            ("sure", new NamedEntriesShape("the answers on the page of rules that Apparat is sure of", new TextShape("an answer"))),
            (
                "roughly sure",
                new NamedEntriesShape("the answers of which only a figure or a second body is unsure", new TextShape("an answer"))
            ),
            (
                "confirmed",
                new NamedEntriesShape(
                    "the answers, clauses and weak points that a person has checked",
                    new TextShape("an answer, yes or no")
                )
            ),
            (
                "may mean",
                new NamedEntriesShape("less likely readings, by their clause", new ListShape("readings", new TextShape("a sentence")))
            ),
            (
                "loopholes",
                new NamedEntriesShape(
                    "the clauses that may open a loophole, by its kind",
                    new ListShape("clauses", new TextShape("the id of a clause"))
                )
            ),
            (
                "unsettled",
                new NamedEntriesShape(
                    "the clauses that leave a majority open, by its question and what is open",
                    new ListShape("clauses", new TextShape("the id of a clause"))
                )
            ),
            ("from rows", new FlagShape("yes if every rule was written from a rulebook")),
            ("little understood", new FlagShape("yes if too little was understood to judge the rules"))
        );

    private static ListShape Behaviour => new("sentences about behaviour", new SentenceShape("a sentence", [.. Lexicon.Behaviour]));

    /// <summary>The shape of a file of default clauses.</summary>
    public static FieldsShape Law { get; } =
        new(
            "a law that applies where the rules say nothing",
            ("law", new TextShape("its title")),
            ("about", new TextShape("what it is about")),
            ("sources", new TextShape("its bibliography")),
            ("text of", new TextShape("the date of the text that was read")),
            ("left out", new TextShape("what this file does not cover")),
            ("special resolution", new TextShape("the majority that this term means")),
            ("binding", new ListShape("the clauses that apply whatever the rules say", new TextShape("the number of a clause"))),
            ("exceptions", new NamedEntriesShape("the clauses that replace another where there are few members", LawException)),
            ("bodies", new NamedEntriesShape("the bodies and offices it is about", LawOrgan)),
            (
                "clauses",
                new NamedEntriesShape(
                    "its clauses",
                    new EitherShape("a clause", new SentenceShape("a sentence", [.. Grammar.RuleFamilies]), Clause),
                    @"^[^/,;\s]+$"
                )
            )
        );

    /// <summary>When one clause of a law takes the place of another.</summary>
    internal static FieldsShape LawException =>
        new(
            "an exception",
            ("to", new TextShape("the clause that it replaces")),
            ("members below", Number.As("it applies to fewer members than this"))
        );

    private static FieldsShape LawOrgan => new("a body or office", ("each", new TextShape("what one member is called")));

    public static FieldsShape Tables { get; } =
        new(
            "lists in CSV files in the same folder",
            ("people", new TextShape("a CSV file: person, holds, born, joined, branch, attributes, source, known, coder, basis")),
            ("branches", new TextShape("a CSV file: branch, members")),
            ("loyalties", new TextShape("a CSV file: from, to, strength, source")),
            ("record", new TextShape("a CSV file: person, organ, from, until, source"))
        );

    public static FieldsShape Scenario { get; } =
        new(
            "a scenario: the rules, the people, what happens to them, and the question",
            ("scenario", new TextShape("its title")),
            (
                ParentScenarioMerger.Key,
                new TextShape("a scenario in the same folder, or soviet-party, that supplies everything this file leaves out")
            ),
            ("about", new TextShape("what it is about, in a sentence")),
            ("from", new DateShape("the first day")),
            ("until", new DateShape("the last day")),
            ("step", new TextShape("how long a time step is", "^(month|week|day|meeting( of .+)?)$")),
            ("sources", new TextShape("the bibliography in the same folder; sources.bib if you leave it out")),
            (
                "under",
                new EitherShape("the law that applies where these rules say nothing", new TextShape("a file of default clauses"), Under)
            ),
            ("unread", new ListShape("the parts of the document that could not be read", new TextShape("a sentence"))),
            ("checks", Checks),
            ("tables", Tables),
            (
                "attributes",
                new NamedEntriesShape(
                    "what persons may share by name, such as an employer, with what it can be",
                    new ListShape("what it can be; empty for anything", new TextShape("a value"))
                )
            ),
            ("bodies", new NamedEntriesShape("the bodies and offices", Organ)),
            (
                "issues",
                new NamedEntriesShape(
                    "at most three political issues, with the common position on the first day",
                    new EitherShape("an issue", new NumberShape("a number, a range or a distribution"), Issue)
                )
            ),
            ("people", new NamedEntriesShape("people with names", Person)),
            (
                "contenders",
                new EitherShape(
                    "faction leaders who compete with each other",
                    new ListShape("their names", new TextShape("a person")),
                    Heads
                )
            ),
            (
                "other leaders",
                new EitherShape(
                    "faction leaders who take sides and can fall, but are not among those who may win",
                    new ListShape("their names", new TextShape("a person")),
                    Heads
                )
            ),
            (
                "founders",
                new EitherShape("faction leaders who do not compete", new ListShape("their names", new TextShape("a person")), Heads)
            ),
            ("other eligible people", new EitherShape("people without names who can be chosen", new WholeNumberShape("how many"), Cadres)),
            ("branches", Branches),
            ("loyalties", new ListShape("loyalties from before the first day", Tie)),
            ("traits", Traits),
            ("documents", new NamedEntriesShape("papers", Document)),
            (
                "clauses",
                new NamedEntriesShape(
                    "the rules, by the numbers of the document",
                    new EitherShape(
                        "a clause",
                        new SentenceShape("a sentence", [.. Grammar.RuleFamilies]),
                        new ListShape(
                            "sentences",
                            new EitherShape("a sentence", new SentenceShape("a sentence", [.. Grammar.RuleFamilies]), Sentence)
                        ),
                        Clause
                    ),
                    @"^[^/,;\s]+$"
                )
            ),
            (
                "events",
                new NamedEntriesShape(
                    "what happens, by day",
                    new EitherShape(
                        "an event",
                        new SentenceShape("what happens", typeof(Happening)),
                        new ListShape(
                            "events of one day",
                            new EitherShape("an event", new SentenceShape("what happens", typeof(Happening)), Event)
                        ),
                        Event
                    ),
                    @"^\d{4}-\d{2}-\d{2}$"
                )
            ),
            (
                "behaviour",
                new EitherShape(
                    "what matters to people, how loyalties form and who joins whom; the standard sentences if you leave it out",
                    Behaviour,
                    new FieldsShape(
                        "the standard sentences, changed",
                        (
                            ShippedBehaviour.Key,
                            new TextShape("a shipped behaviour, whose sentences and numbers are added", null, "ruling-party")
                        ),
                        ("also", Behaviour),
                        ("without", Behaviour)
                    )
                )
            ),
            ("priors", new NamedEntriesShape("your own assumed range for any parameter, by name", Number)),
            (
                "outcomes",
                new NamedEntriesShape(
                    "what to count, for each person X",
                    new SentenceShape("when it is true of X", typeof(Condition)),
                    @"^[a-z][a-z0-9_]*\(X\)$"
                )
            ),
            ("measures", new ListShape("numbers that every run records", new SentenceShape("a sentence", typeof(Measure)))),
            ("question", Question),
            ("factors", new NamedEntriesShape("a cause that could explain the outcome", Factor)),
            ("cards", new NamedEntriesShape("causes grouped under the names that textbooks use", Card)),
            (
                "stages",
                new NamedEntriesShape(
                    "rivals in the stages of the textbooks, for the cards",
                    new ListShape("who", new TextShape("a contender"))
                )
            ),
            ("phrasebook", PhrasebookBinder.Shape),
            ("versions", VersionBinder.Shape),
            ("deeds", RecordedStartBinder.Deeds),
            ("recorded start", RecordedStartBinder.Shape),
            ("lesson", Lesson),
            ("record", Record),
            (
                "facts",
                new NamedEntriesShape(
                    "observations with the values they really had, to fit the model and to check it",
                    new EitherShape(
                        "the value",
                        new TextShape("recorded, to read it from the recorded seats"),
                        new NumberShape("a number or a range"),
                        new FlagShape("yes or no")
                    )
                )
            ),
            ("notes", new ListShape("notes that reports repeat", new TextShape("a sentence")))
        )
        {
            Required = ["scenario", "from", "until", "bodies"],
            Instead = ParentScenarioMerger.Key,
        };
}
