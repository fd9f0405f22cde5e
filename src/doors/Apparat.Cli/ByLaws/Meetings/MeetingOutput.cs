using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>meeting</c> prints: each rule with its clause, and then what follows from it.</summary>
internal sealed class MeetingOutput(Terminal terminal)
{
    private const int Width = 112;

    private readonly StringBuilder _text = new();
    private readonly HashSet<string> _quoted = [];
    private readonly TopicText _topics = new(terminal);
    private string? _unconfirmed;

    /// <summary>The parts that are filled in, or all three if none is.</summary>
    public static string Text(Terminal terminal, MeetingView meeting, MeetingForm form)
    {
        var output = new MeetingOutput(terminal);
        var isBlank = form.Day is null && meeting is { Door: null, Count: null, Signatures: null } && form.Decision is null;
        output.Line($"{meeting.Name}{(form.Day is { } day ? $" on {DateText.Said(day)}" : "")}: {meeting.Title}", 0);
        if (meeting.Change is { } change)
            output.Changed(change);
        if (meeting.Request is { } request && (isBlank || meeting.Signatures is not null))
            output.Request(request, meeting.Signatures);
        if (isBlank || form.Day is not null)
            output.Before(meeting, isBlank);
        var chosen = meeting.Chosen;
        if (chosen is not null)
            output.Count(meeting, chosen);
        else if (isBlank || (meeting.Door is not null && (meeting.Signatures is null || form.Tally.Present is not null)))
            output.AtTheDoor(meeting);
        // Without a verdict to stand beside.
        if (chosen is not null && meeting.Count is null)
            output.Line(string.Join(' ', form.OnTheList ?? []), 2);
        output._text.Append('\n');
        foreach (var open in (meeting.Count ?? meeting.Door)?.Exceptions.Where(exception => exception.Applies is null) ?? [])
            output.Line($"{open.Question} Add --exception {open.Id}=yes or --exception {open.Id}=no.", 0);
        if (HowToSettle(meeting) is { } settle)
            output.Line(settle, 0);
        else if (meeting.Change is null && output._unconfirmed is { } id)
            output.Line(HowToConfirm([id]), 0);
        RuleView[] counted = chosen is null ? [meeting.Quorum] : [chosen.Rule, chosen.Quorum ?? meeting.Quorum];
        foreach (var question in (meeting.Count ?? meeting.Door) is null ? [] : RuleWording.AskWhatElse(counted))
            output.Line(question, 0);
        if (meeting.Change is not null)
            output.Line(
                $"Correct any rule that has changed, with --confirm \"{output._unconfirmed ?? meeting.Quorum.Id}=RULE@CLAUSE\". If the others still hold, add --confirm {DocumentChange.Id}.",
                0
            );
        output.Line(
            meeting.Count is null ? "For an agenda and minutes, add --record." : "To keep this vote for the minutes, add --record.",
            0
        );
        output.Line(ByLawReview.NoLegalAdvice, 0);
        return output._text.ToString();
    }

    public static string HowToConfirm(string[] ids) =>
        $"To confirm, add {string.Join(' ', ids.Select(id => $"--confirm {id}"))}. If a clause is not simple, that lists the rules to choose from. "
        + $"Or write your own: --confirm \"{ids[0]}=RULE@CLAUSE\".";

    /// <summary>The options that choose between two sentences or two readings, where that decides a count.</summary>
    public static string? HowToSettle(MeetingView meeting)
    {
        if ((meeting.Count ?? meeting.Door)?.Doubt is var (rule, rival))
            return $"If that sentence applies, add --confirm {ImportSummary.Typed($"{rule.Id}@{rival.Id}")}. If not, add --confirm {rule.Id}{(rule.Readings is [] ? "=none" : "")}.";
        if (meeting.Count?.Exceptions.FirstOrDefault(IsOnOtherMajority) is { Clauses: [var other, ..] })
            return $"To settle such a clause for all votes, name its decision: --confirm \"NAME=RULE@{other.Id}\". If it sets no majority of this body, write none for RULE.";
        return RulesInUse.Ambiguous(meeting) is { } open ? AskWhich(open) : null;

        static bool IsOnOtherMajority(ExceptionView one) =>
            one.Applies != false && one.Id.EndsWith($"-{Reservation.OnOtherMajority}", StringComparison.Ordinal);
    }

    private static string AskWhich(RuleView rule)
    {
        var options = Writing.List(rule.Readings.Select(words => $"--confirm \"{rule.Id}={words}\""), "or");
        return rule.Readings is [_] ? $"Does that hold? If so, add {options}." : $"Which holds? Add {options}.";
    }

    public static JsonObject Json(string document, MeetingView meeting, MeetingForm form) =>
        new()
        {
            ["schema"] = "apparat/meeting/1",
            ["document"] = document,
            ["kind"] = form.Kind.ToString().ToLowerInvariant(),
            ["day"] = Day(form.Day),
            ["deadlines"] = JsonArrays.Of(meeting.Deadlines, d =>
                Json(d.Rule, ("safe_day", Day(d.SafeDay)), ("last_day", Day(d.LastDay)), ("first_day", Day(d.FirstDay)), ("text", d.Text))
            ),
            ["on_days"] = JsonArrays.Of(meeting.OnDays, note => note),
            ["on_other_days"] = JsonArrays.Of(meeting.OnOtherDays, TopicText.Json),
            ["attendance"] = new JsonObject
            {
                ["members"] = form.Tally.Members,
                ["present"] = form.Tally.Present,
                ["guests"] = form.Tally.Guests,
                ["proxies"] = form.Tally.Proxies,
                ["all_votes"] = form.Tally.Weights?.All,
                ["votes_present"] = form.Tally.Weights?.InPerson,
                ["votes_by_proxy"] = form.Tally.Weights?.ByProxy,
            },
            ["request"] = meeting.Request is { } request ? Json(request) : null,
            ["signatures"] = Json(meeting.Signatures),
            ["quorum"] = Json(meeting.Quorum),
            ["door"] = Json(meeting.Door),
            ["decisions"] = JsonArrays.Of(meeting.Decisions, d =>
                Json(d.Rule, ("quorum", d.Quorum is { } own ? Json(own) : null), ("needs", d.Needed))
            ),
            ["settings"] = JsonArrays.Of(meeting.Settings, rule => Json(rule)),
            ["count"] = Json(meeting.Count),
            ["whole_clauses"] = JsonArrays.Of(QuorumsAndMajorities(meeting), WholeClauseJson),
            ["document_changes"] = JsonArrays.Of(meeting.Change?.Lines ?? []),
        };

    private static IEnumerable<RuleView> QuorumsAndMajorities(MeetingView meeting) =>
        meeting
            .Decisions.SelectMany(decision => new[] { decision.Rule, decision.Quorum })
            .Prepend(meeting.Quorum)
            .OfType<RuleView>()
            .Where(rule => rule.WholeClauses is not []);

    private static JsonObject WholeClauseJson(RuleView rule) =>
        new()
        {
            ["rule"] = rule.Id,
            ["quotes"] = JsonArrays.Of(rule.WholeClauses, clause => clause.Quote),
            ["not_counted"] = JsonArrays.Of(rule.NotCounted, sentence => sentence.Quote),
        };

    private static string? Day(DateOnly? day) => day is { } known ? DateText.Iso(known) : null;

    private static JsonObject Json(RuleView rule, params (string Name, JsonNode? Value)[] more) =>
        new([
            new("id", rule.Id),
            new("title", rule.Title),
            new("readings", JsonArrays.Of(rule.IsOnlyQuoted ? [] : rule.Readings, words => words)),
            new("candidates", JsonArrays.Of(rule.IsOnlyQuoted ? rule.Readings : [], words => words)),
            new("clauses", JsonArrays.Of(rule.Clauses, clause => clause.Id)),
            new("quotes", JsonArrays.Of(rule.Clauses, clause => clause.Quote)),
            new("caution", rule.Caution),
            new("confirmed", rule.IsConfirmed),
            new("status", rule.Status),
            new("topic", TopicText.Json(rule.Topic)),
            .. more.Select(field => KeyValuePair.Create(field.Name, field.Value)),
        ]);

    private static JsonObject? Json(CountView? count) =>
        count is null
            ? null
            : new()
            {
                ["verdict"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(count.Verdict.ToString()),
                ["by_figures"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(count.ByFigures.ToString()),
                ["answer"] = count.Text,
                ["needed"] = count.Needed,
                ["elected"] = JsonArrays.Of(count.Elected),
                ["arithmetic"] = JsonArrays.Of(count.Sums, sum => sum),
                ["notes"] = JsonArrays.Of(count.Notes, note => note),
                ["minutes"] = count.Minutes,
                ["in_doubt"] = count.Doubt is var (rule, sentence) ? new JsonObject { ["rule"] = rule.Id, ["clause"] = sentence.Id } : null,
                ["exceptions"] = JsonArrays.Of(count.Exceptions, Json),
            };

    private static JsonObject Json(ExceptionView exception) =>
        new()
        {
            ["id"] = exception.Id,
            ["question"] = exception.Question,
            ["quotes"] = JsonArrays.Of(exception.Clauses, clause => clause.Quote),
            ["applies"] = exception.Applies,
        };

    private void Changed(DocumentChange change)
    {
        Heading("Changed since the rules were saved", "");
        Array.ForEach(change.InBrief(), line => Line(line, 2));
    }

    private void Request(RuleView rule, CountView? count)
    {
        Heading("The request", count is null ? "add --members 80 --signatures 9" : "");
        Rule(rule);
        Result(count);
    }

    private void Before(MeetingView meeting, bool isBlank)
    {
        Heading("Before", isBlank ? "add --on 2027-04-20 for the dates" : "");
        foreach (var deadline in meeting.Deadlines)
            Rule(deadline.Rule, deadline.Text);
        foreach (var topic in meeting.OnOtherDays)
            _text.Append(_topics.Of(topic, indent: 2));
        foreach (var note in meeting.OnDays)
            Line(note, 2);
    }

    private void AtTheDoor(MeetingView meeting)
    {
        Heading("At the door", meeting.Door is null ? "add --members 80 --present 30, or --list members.xlsx" : "");
        Rule(meeting.Quorum);
        Result(meeting.Door);
        Heading("The count", "add --decision ordinary --for 18 --against 9, or --candidate Ada=17 for each");
        foreach (var (rule, quorum, needed) in meeting.Decisions)
        {
            Rule(rule, SayNeeded(needed));
            if (quorum is not null)
                Rule(quorum);
        }
        Array.ForEach(meeting.Settings, rule => Rule(rule));
    }

    private void Count(MeetingView meeting, DecisionView decision)
    {
        Heading("The count", meeting.Count is null ? "add --for 18 --against 9, or --candidate Ada=17 for each" : "");
        Rule(decision.Rule, meeting.Count is null ? SayNeeded(decision.Needed) : "");
        Rule(decision.Quorum ?? meeting.Quorum);
        // The rules of the count matter more than a deadline above it.
        _unconfirmed = Array.Find([decision.Rule, decision.Quorum ?? meeting.Quorum], rule => !rule.IsConfirmed)?.Id ?? _unconfirmed;
        Result(meeting.Count);
        if (meeting.Count is { Minutes: [_, ..] minutes })
        {
            Heading("For the minutes", "");
            Line(minutes, 2);
        }
    }

    private static string SayNeeded(string needed) =>
        needed switch
        {
            "" => "",
            DecisionView.NoQuorum => "It has no quorum.",
            _ => $"Votes needed if all vote: {needed}.",
        };

    private void Heading(string title, string hint) => _text.Append($"\n{title}{(hint.Length > 0 ? $" ({hint})" : "")}\n");

    private void Rule(RuleView rule, string result = "")
    {
        _unconfirmed ??= rule.IsConfirmed ? null : rule.Id;
        if (rule.Topic is { } topic)
        {
            _text.Append(_topics.Of(topic, rule.Id, indent: 2));
            return;
        }
        Line($"{rule.Title}: {rule.Words}. [{rule.Id}, {rule.Status}]", 2);
        Quote(rule.WholeClauses);
        Line(rule.Caution, 4);
        Line(result, 4);
    }

    private bool IsQuoted(Excerpt sentence) => _quoted.Contains(sentence.Id);

    private void Quote(IEnumerable<Excerpt> clauses)
    {
        foreach (var clause in clauses)
        {
            _quoted.Add(clause.Id);
            Writing.Wrap(_text, $"{clause.Place}: “{clause.Quote}”", terminal.Fit(Width), "    > ", "    > ");
        }
    }

    private void Result(CountView? count)
    {
        if (count is null)
            return;
        _text.Append('\n');
        Line(count.Text, 2);
        Quote(count.Exceptions.SelectMany(exception => exception.Clauses).Distinct().Where(clause => !IsQuoted(clause)));
        foreach (var line in count.Sums.Concat(count.Notes))
            Line(line, 4);
    }

    private void Line(string words, int indent)
    {
        if (words.Length > 0)
            Writing.Wrap(_text, words.ReplaceLineEndings(" "), terminal.Fit(Width), new(' ', indent), new(' ', indent));
    }
}
