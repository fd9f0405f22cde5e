using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Replies;

namespace Apparat.Reviewing.Page;

/// <summary>The rules of a document on one page. <see cref="PageWording"/> puts it into sentences.</summary>
/// <param name="Title">The title of the document.</param>
/// <param name="Names">Who is who.</param>
/// <param name="NamesCertainty">How far those names can be relied on.</param>
/// <param name="Facts">One for each <see cref="RuleQuestion"/>, in their order.</param>
internal sealed record RulesPage(string Title, RoleNames Names, Certainty NamesCertainty, ImmutableArray<PageFact> Facts)
{
    private const int FewestUnderstood = 2;

    /// <summary>Who elects and who amends.</summary>
    public static readonly RuleQuestion[] Basics = [BoardChosenBy, MembersAmend, BoardAmends];

    /// <summary>The names that each of <see cref="AnswerRoles.Named"/> may have, the present one first.</summary>
    public required ImmutableDictionary<string, ImmutableArray<string>> NameChoices { get; init; }

    /// <summary>Those of <see cref="AnswerRoles.Named"/> whose names the user has not confirmed.</summary>
    public required ImmutableArray<string> OpenRoles { get; init; }

    /// <summary>Who fills the seats of the board; null if nothing is known of that.</summary>
    public SeatRow? Seats => Rulebook.StatedSeatsOf(BodyIds.Board);

    /// <summary>The user's yes or no to whole weak points, by their keys, as far as it holds for this version of the document.</summary>
    public ImmutableDictionary<string, bool> Verdicts { get; init; } = ImmutableDictionary<string, bool>.Empty;

    /// <summary>Null unless a language model has read the document.</summary>
    public ParsedModelRulebook? Reply { get; init; }

    /// <summary>What the built-in reader has learned of the clauses that decide the chain; null if it has not read the document.</summary>
    public ByLaws.Clauses.LearnedClauses? Clauses { get; init; }

    /// <summary>What its lines are read from. It is empty while a source is still reading.</summary>
    public Rulebook Rulebook { get; init; } = new([], []);

    /// <summary>What has placed the saved answers, and knows what to save of a new one.</summary>
    public required SavedAnswerReader Saved { get; init; }

    /// <summary>One for each of <see cref="ByLaws.Questions.LoopholeScorer.All"/>, in that order.</summary>
    public required ImmutableArray<PageLoophole> Loopholes { get; init; }

    /// <summary>The saved answers that no longer hold, a sentence each.</summary>
    public ImmutableArray<string> Notices { get; init; } = [];

    /// <summary>Whether enough is understood for a review to mean something: a few rules, or the user's word on who elects and who amends.</summary>
    public bool CanBeJudged =>
        Facts.Count(f => f.Trust == Trust.Sure && !f.Answer.Value.IsSilent) >= FewestUnderstood
        || Basics.All(id => this[id].Certainty == Certainty.Confirmed);

    public bool HasMembers => this[RuleQuestion.HasMembers].Answer.Value.Text != "no";

    public PageFact this[RuleQuestion question] => Facts[(int)question];

    public PageFact this[string id] => Facts.First(f => f.Id == id);

    public RulesPage With(PageFact fact) => this with { Facts = Facts.SetItem((int)fact.Question, fact) };
}

/// <summary>One line of the page.</summary>
internal sealed record PageFact(RuleQuestion Question, PageAnswer Answer, Certainty Certainty)
{
    /// <summary>The chance that a language model is right. It is assumed, and too low for a point to be certain.</summary>
    private const double ChanceOfModel = 0.9;

    public string Id => Question.Id;

    /// <summary>The other likely answers, the likeliest first.</summary>
    public ImmutableArray<PageAnswer> Others { get; init; } = [];

    /// <summary>Up to three clauses to read in order to check it: those of the answer, then the likeliest others.</summary>
    public ImmutableArray<Passage> Passages { get; init; } = [];

    /// <summary>How far its <see cref="AnswerParser.Gist"/> can be relied on. A power may be sure while its majority is a guess.</summary>
    public Trust Trust
    {
        get => Certainty == Certainty.PleaseCheck ? field : Trust.Sure;
        init;
    }

    /// <summary>Whether a person or a language model gave it.</summary>
    public bool IsGiven => Certainty >= Certainty.ReadByModel;

    public bool IsGivenAsSilent => IsGiven && Answer.Value.IsSilent;

    /// <summary>The chance that the gist of its answer is right, and that all of it is.</summary>
    public (double Roughly, double Exactly) Chances =>
        (
            ChanceThat(other => AnswerParser.Gist(Question, other) == AnswerParser.Gist(Question, Answer.Value)),
            // A vote without a figure takes a majority about as often as not.
            Question.Kind == AnswerKind.Vote
            && Answer.Value.Text is "majority" or "yes"
                ? ChanceThat(other => other.Text == "majority") + (ChanceThat(other => other.Text == "yes") / 2)
                : ChanceThat(other => other == Answer.Value)
        );

    /// <summary>What the built-in reader finds, against that of a language model; null if there is none.</summary>
    public PageAnswer? Dispute { get; init; }

    /// <summary>Whether a language model gave it, even if it is now disputed.</summary>
    public bool IsOfModel { get; init; }

    /// <summary>Whether it comes from a plain wording or from the user's yes or no, which leave nothing to ask.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>What one key can choose from: the answer, any that disputes it, the likeliest two others, and silence.</summary>
    public ImmutableArray<PageAnswer> Choices =>
        [.. Others.Take(2).Prepend(Dispute ?? Answer).Prepend(Answer).Append(PageAnswer.Silence).DistinctBy(a => a.Value)];

    /// <summary>The chance that the true answer is of some sort.</summary>
    public double ChanceThat(Func<CanonicalAnswer, bool> holds)
    {
        if (Certainty == Certainty.Confirmed || (IsCorrected && Answer.Value.IsSilent))
            return holds(Answer.Value) ? 1 : 0;
        if (IsOfModel)
            return holds(Answer.Value) ? ChanceOfModel : 0;
        return Math.Min(Others.Prepend(Answer).Where(one => holds(one.Value)).Sum(one => one.Probability), 1);
    }

    /// <summary>The line with another answer first. That gets at least even odds, and the old one stays as a rival.</summary>
    public PageFact Instead(PageAnswer answer, Certainty certainty = Certainty.PleaseCheck)
    {
        var same = Others.Prepend(Answer).ToLookup(one => one.Value == answer.Value);
        var before = same[true].Sum(one => one.Probability);
        var (chance, scale) = before < 0.5 ? (0.5, 0.5 / (1 - before)) : (before, 1);
        return new(Question, answer with { Probability = chance }, certainty)
        {
            Others = [.. same[false].Select(other => other with { Probability = other.Probability * scale })],
            Passages = PassageIndex.FirstApart(answer.Passages.Concat(Passages)),
        };
    }

    /// <summary>The line as a rulebook gives it, with the rivals and the doubts of this one.</summary>
    public PageFact ShownAs(PageFact line) =>
        line.Answer.Value == Answer.Value && line.Certainty == Certainty
            ? this with
            {
                Answer = line.Answer with { Probability = Answer.Probability },
            }
            : Instead(line.Answer, line.Certainty);
}

/// <summary>An answer with the sentences that give it, the deciding one first. Silence has none.</summary>
internal sealed record PageAnswer(CanonicalAnswer Value, ImmutableArray<Passage> Passages)
{
    public static PageAnswer Silence { get; } = new(CanonicalAnswer.Silent, []);

    /// <summary>The row that it stands for, if any.</summary>
    public RuleRow? Row { get; init; }

    /// <summary>The name of the conference of delegates, if the rule is its own and not that of the members.</summary>
    public string? Conference { get; init; }

    /// <summary>The row of the seats of the board that it stands for, if any.</summary>
    public SeatRow? Seats { get; init; }

    /// <summary>What speaks against the answer of a language model; mostly empty.</summary>
    public string Caution { get; init; } = "";

    /// <summary>The conditions on which its rows give this power, in words. With any, no finding may take it for granted.</summary>
    public ImmutableArray<string> Limits { get; init; } = [];

    /// <summary>How likely the built-in reader finds it.</summary>
    public double Probability { get; init; }

    /// <summary>For a vote or an amount, its exact figure: once for each way to take its words, the usual one first.</summary>
    public ImmutableArray<RequiredCount> Counts
    {
        get => field.IsDefault ? [.. new[] { RequiredCount.Of(Value) }.OfType<RequiredCount>()] : field;
        init;
    }

    public RequiredCount? Count => Counts.FirstOrDefault();

    /// <summary>For a period of notice, the kind of days: "clear", "working", "calendar", or empty if the clause does not say.</summary>
    public string KindOfDays { get; init; } = "";

    /// <summary>For a period of notice, its length in those days; null for silence.</summary>
    public NoticeLength? Period =>
        AnswerParser.Whole(Value.Text) is not { } days
            ? null
            : KindOfDays switch
            {
                "" or "calendar" => new(days, DayKind.Plain),
                "clear" => new(days, DayKind.Clear),
                "working" or "business" => new(days, DayKind.Working),
                _ => new(days, DayKind.Own) { OwnName = $"{KindOfDays} day" },
            };

    /// <summary>The document's names for the roles "officer", "committee" and "deputy", where the deciding sentence has one.</summary>
    public ImmutableDictionary<string, string> Named { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The words of the deciding sentence that set a condition or make an exception.</summary>
    public ImmutableArray<string> Conditions { get; init; } = [];

    /// <summary>Whether its sentences name a body outright.</summary>
    public bool Names(string body) => Passages.Any(passage => passage.Quote.Contains(body, StringComparison.OrdinalIgnoreCase));
}

/// <summary>A sentence of the document, as the page cites and quotes it.</summary>
/// <param name="Key">Made from its words, so that it stays the same when the sentence is moved.</param>
/// <param name="Id">The id of its clause in the scenario.</param>
/// <param name="Citation">"clause 4.2", or else its heading or first words.</param>
/// <param name="Quote">Its exact words. A list item follows its lead-in, and a lead-in its items, joined by " … ".</param>
internal sealed record Passage(string Key, string Id, string Citation, string Quote)
{
    /// <summary>Those words with the rest of their clause, as far as that stays short.</summary>
    public string InContext { get; init; } = Quote;

    /// <inheritdoc cref="Excerpt.Heading"/>
    public string Heading { get; init; } = "";

    /// <summary>Its words as the readers take them.</summary>
    public ParsedText Words
    {
        get => field ??= ParsedText.Of(Quote);
        init;
    }

    public Token[] Tokens => Words.Tokens;

    /// <summary>The sentence that a row cites, where its document is not at hand.</summary>
    public static Passage Of(Excerpt cited) => new("", cited.Id, cited.Citation, cited.Quote) { Heading = cited.Heading };

    /// <summary>As a row cites it.</summary>
    public Excerpt Excerpt => new(Id, Citation, Quote) { Heading = Heading };

    /// <summary>As a review quotes it.</summary>
    public QuotedClause AsQuoted => new(Id, Writing.Capital(Citation), Quote, IsVerbatim: true);

    /// <summary>Two passages are the same if they are the same words of the same sentence.</summary>
    public bool Equals(Passage? other) => (Key, Id, Quote) == (other?.Key, other?.Id, other?.Quote);

    public override int GetHashCode() => HashCode.Combine(Key, Id);
}
