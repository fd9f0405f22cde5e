using Apparat.English;
using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Convening;

/// <summary>What was entered for a meeting cannot be used. The message says what to enter instead.</summary>
internal sealed class MeetingException(string message) : Exception(message);

/// <summary>The rules of one kind of meeting: those that were read, with the user's corrections in their place.</summary>
internal sealed class RuleBook
{
    public const string QuorumId = "quorum";
    public const string OrdinaryId = "ordinary";

    private readonly MeetingKind _kind;
    private readonly RuleSearch _search;
    private readonly List<MeetingRule> _all;

    public RuleBook(RuleIndex rules, MeetingKind kind)
    {
        (Rules, _kind, _search) = (rules, kind, new(rules, kind));
        _all = [.. _search.FindAll()];
        foreach (var (key, saved) in rules.Page.Meetings.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            if (
                Open(key[(key.IndexOf(' ') + 1)..], saved.Words) is { } rule
                && KeyOf(rule) == key
                && RuleWords.Read(
                    rule with
                    {
                        Sources = saved.Sources,
                        Unread = rule.Sources.SequenceEqual(saved.Sources) ? rule.Unread : [],
                    },
                    saved.Words
                )
                    is { } given
                && AgreesWithThePage(given)
            )
                Put(given with { IsConfirmed = true, IsCorrected = Differ(rule, given) });
        }
    }

    public RuleIndex Rules { get; }

    public Forum Forum => _kind == MeetingKind.Board ? Forum.Board : Forum.Members;

    public MeetingRule Quorum => Find(QuorumId)!;

    public IEnumerable<MeetingRule> this[RulePart part] => _all.Where(rule => rule.Part == part);

    /// <summary>The meeting that a question is about.</summary>
    public static MeetingKind KindOf(Inquiry asked) =>
        asked.Forum == Forum.Board ? MeetingKind.Board
        : asked.Subjects.Contains("special") ? MeetingKind.Special
        : MeetingKind.Annual;

    /// <summary>The readings that the user has confirmed for the clause of a figure; null if there are none.</summary>
    public static List<CountReading>? Confirmed(RuleIndex rules, Inquiry asked, Requirement figure) =>
        rules.Page.Meetings.IsEmpty || figure.Purpose == Purpose.Request
            ? null
            : new RuleBook(rules, KindOf(asked))[figure.Purpose == Purpose.Vote ? RulePart.Majority : RulePart.Quorum]
                .Where(rule => rule.IsConfirmed && rule.Sources.Contains(figure.Source.Passage) && rule.Readings is [{ Tests: [_, ..] }])
                .OrderBy(rule => rule.Id != asked.Matter)
                .FirstOrDefault(rule => rule.Id == (asked.Matter ?? rule.Id) || !Matters.Grave.Contains(rule.Id))
                ?.Readings.ToList();

    /// <summary>A quorum for one decision alone, as yet without a figure.</summary>
    public static MeetingRule QuorumOf(MeetingRule decision) => new($"{decision.Id}-{QuorumId}", "Its own quorum", RulePart.Quorum);

    public MeetingRule? Find(string id) => _all.Find(rule => rule.Id.Equals(id, StringComparison.OrdinalIgnoreCase));

    public MeetingRule QuorumFor(MeetingRule decision) =>
        Find(QuorumOf(decision).Id) is { } own && (own.HasFigure || !own.IsConfirmed) ? own : Quorum;

    /// <summary>The saved answers with one rule confirmed. A rule that is also on the page of rules is confirmed there too.</summary>
    /// <param name="draft">The document with its answers so far.</param>
    /// <param name="id">That of a rule, or a new one.</param>
    /// <param name="words">The rule; null to take it from the clause.</param>
    /// <param name="clause">The number of another clause, or some of its words; null to keep the clause.</param>
    /// <exception cref="MeetingException">There is no such rule or clause, or the words give no figure.</exception>
    public SavedAnswers Confirm(ScenarioDraft draft, string id, string? words, string? clause)
    {
        var rule =
            Open(id, words ?? "")
            ?? throw new MeetingException(
                $"There is no rule \"{id}\". Use {Writing.List(_all.Select(known => known.Id), "or")}. A new one needs a name of letters and hyphens, and words such as {RuleWords.Examples(RulePart.Majority)}."
            );
        if (clause is not null)
        {
            var sentences = SentencesAt(draft, clause);
            rule = _search.PointTo(rule, sentences);
            rule = rule.Sources.IsEmpty ? rule with { Sources = [sentences[0].Passage] } : rule;
        }
        var example = $"Write it as in {RuleWords.Examples(rule.Part)}, or \"{RuleWords.None}\".";
        if (words is not null)
            rule = RuleWords.Read(rule, words) ?? throw new MeetingException($"Apparat cannot use \"{words}\" for {rule.Id}. {example}");
        else if (!rule.HasFigure)
            throw new MeetingException($"Apparat found no figure for {rule.Id}{rule.Cited}. {example}");
        var saved = OnThePage(rule) is { } answer
            ? Confirming.Answer(draft, rule.Question!.Value.Id, new(answer, rule.Sources))
            : draft.Choices.Answers;
        var said = rule.HasFigure ? string.Join(RuleWords.Or, RuleWords.Of(rule, Forum)) : RuleWords.None;
        return saved with { Meetings = saved.Meetings.SetItem(KeyOf(rule), Confirming.ToSave(draft, KeyOf(rule), said, rule.Sources)) };
    }

    // The majorities are the same at every meeting of a body, but the notice and the quorum are not.
    private string KeyOf(MeetingRule rule) =>
        $"{(rule.Part == RulePart.Deadline || rule.Id == QuorumId ? $"{_kind}" : $"{Forum}").ToLowerInvariant()} {rule.Id}";

    private MeetingRule? Open(string id, string words) =>
        Find(id)
        ?? this[RulePart.Majority].Select(QuorumOf).FirstOrDefault(rule => rule.Id == id)
        ?? (
            id.Length > 0 && id.All(c => char.IsLetterOrDigit(c) || c is '-' or '.') && RuleWords.PartOf(id, words) is { } part
                ? new(id, Writing.Capital(id.Replace('-', ' ')), part)
                : null
        );

    // A quorum that only says more about proxies begins with the same words.
    private bool Differ(MeetingRule read, MeetingRule given) =>
        read.Sources.SequenceEqual(given.Sources)
        && RuleWords.Of(read, Forum) is [_, ..] words
        && !RuleWords.Of(given, Forum).Any(own => words.Any(one => own.StartsWith(one, StringComparison.Ordinal)));

    private void Put(MeetingRule rule)
    {
        if (_all.FindIndex(known => known.Id == rule.Id) is >= 0 and var at)
            _all[at] = rule;
        else
            _all.Add(rule);
    }

    // An answer that was changed or has lapsed on the page of rules must not live on here.
    private bool AgreesWithThePage(MeetingRule rule) =>
        OnThePage(rule) is not { } answer
        || (Rules.Page[rule.Question!.Value] is { Certainty: Certainty.Confirmed } fact && fact.Answer.Value == answer);

    private static Answer? OnThePage(MeetingRule rule) =>
        rule switch
        {
            { Question: null } or { Sources: [] } => null,
            { Times: [{ Least.Kind: not DayKind.Months } time] } => Answer.Of(time.Least.Count),
            { Readings: [{ Tests: [var test, ..] }, ..] } => Answer.Parse(rule.Question.Value, test.Required.Spelling.Text),
            _ => null,
        };

    private List<Provision> SentencesAt(ScenarioDraft draft, string place)
    {
        var quoted = new Passages(draft.Source).Find(place).FirstOrDefault([]);
        Predicate<Provision>[] ways = [p => p.Sentence.Number == place, p => p.Sentence.Id == place, p => quoted.Contains(p.Passage)];
        return ways.Select(way => Array.FindAll(Rules.All, way).ToList()).FirstOrDefault(found => found.Count > 0)
            ?? throw new MeetingException($"The document has no clause \"{place}\". Give its number, or at least three of its words.");
    }
}
