using System.Globalization;

namespace Apparat.Scenarios;

/// <summary>Why a deed is refused, what is possible instead, and what was probably meant.</summary>
internal sealed record DeedRefusal(string Cause, string Possible, string? Repair = null);

/// <summary>Reads a sentence as a deed.</summary>
internal sealed class DeedReader(Scenario scenario)
{
    private const string Times = "on 2025-01-17, in 2025-01, in 2025, from 2025-01, or from 2025-01 until 2025-06";
    private const int MostNames = 12;

    private List<string> IssueNames => [.. scenario.Issues.Select(i => i.Name)];

    /// <summary>The deed, or why it is refused; neither if the sentence has no form of a deed.</summary>
    /// <param name="drafted">Rules that earlier changes have added to those of the scenario.</param>
    public (Intervention? Deed, DeedRefusal? Refusal) Read(string sentence, IEnumerable<Rule> drafted)
    {
        var (text, from, until) = PeriodText.Split(sentence.TrimEnd('.'));
        var words = text.Split(' ');
        DeedRefusal? first = null;
        foreach (var form in DeedPattern.All)
        {
            foreach (var names in form.Match(words))
            {
                if (names.Select(n => Unknown(form.Kind, n.Key, n.Value)).LastOrDefault(r => r is not null) is { } unknown)
                {
                    first ??= unknown;
                    continue;
                }
                var deed = Deed(form.Kind, names, from, until) with { Topic = form.HasTopic ? TopicOf(names) : null };
                var refusal = OutOfTime(deed, from > until) ?? new DeedChecks(scenario, [.. scenario.Rules, .. drafted]).Refuse(deed);
                return (refusal is null ? deed : null, refusal);
            }
        }
        return (null, first);
    }

    private Intervention Deed(InterventionKind kind, Dictionary<string, string> names, DateOnly? from, DateOnly? until)
    {
        var (calendar, person) = (scenario.Calendar, Person(names[DeedPattern.Subject]));
        var verb = names.GetValueOrDefault(DeedPattern.Verb)?.ToLowerInvariant();
        return new(kind, person, from > calendar.From ? from.Value : calendar.From, until < calendar.Until ? until.Value : calendar.Until)
        {
            Other = Person(names.GetValueOrDefault(DeedPattern.Other)),
            Against = Person(names.GetValueOrDefault(DeedPattern.Third)),
            Body = Organ(names.GetValueOrDefault(DeedPattern.Body)),
            Maker = person.IsNone ? Organ(names[DeedPattern.Subject]) : null,
            Verb = verb is "dismiss" or "recall" ? MotionVerb.Remove : verb,
            Position = Position(names.GetValueOrDefault(DeedPattern.Position)) ?? 0,
        };
    }

    private Topic TopicOf(Dictionary<string, string> names) =>
        new(Issue(names.GetValueOrDefault(DeedPattern.Issue)), Document(names.GetValueOrDefault(DeedPattern.Document)));

    private DeedRefusal? OutOfTime(Intervention deed, bool backwards) =>
        deed.From <= deed.Until
            ? null
            : new(
                backwards ? "This deed ends before it begins." : "This deed lies outside the time that the scenario covers.",
                Invariant($"days from {scenario.Calendar.From:yyyy-MM-dd} until {scenario.Calendar.Until:yyyy-MM-dd}")
            );

    private DeedRefusal? Unknown(InterventionKind kind, string place, string name)
    {
        if (place == DeedPattern.Position)
            return Position(name) is null ? new($"\"{name}\" is no position.", "a number from -1 to 1, such as 0.5") : null;
        if (place == DeedPattern.Issue)
            return Issue(name) is null ? NotFound("issue", name, IssueNames) : null;
        if (place == DeedPattern.Document)
            return Document(name) is null ? NotFound("document", name, [.. scenario.Documents.Select(d => d.Name)]) : null;
        var mayBeBody = place == DeedPattern.Body || (place == DeedPattern.Subject && kind == InterventionKind.Appoints);
        if (place == DeedPattern.Verb || (mayBeBody && Organ(name) is not null) || (place != DeedPattern.Body && !Person(name).IsNone))
            return null;
        if (name.Count(char.IsAsciiDigit) >= 4)
            return new($"Apparat cannot read the time in \"{name}\".", $"at the end of the sentence: {Times}");
        var known = mayBeBody
            ? scenario.Charter.Organs.Select(o => o.Name).ToList()
            : [.. scenario.Cast.Heads.Select(h => scenario[h]).Union(scenario.Cast.People).Select(p => p.Name)];
        return NotFound(mayBeBody ? "body" : "person", name, known);
    }

    private static DeedRefusal NotFound(string kind, string name, List<string> known) =>
        new(
            $"No {kind} is called \"{name}\".",
            known.Count == 0
                ? $"a scenario with {kind}s"
                : string.Join(", ", known.Take(MostNames)) + (known.Count > MostNames ? ", ..." : ""),
            Nearest.To(name, known) is { } meant ? $"Did you mean \"{meant}\"?" : null
        );

    private static double? Position(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var position) && Math.Abs(position) <= 1
            ? position
            : null;

    private IssueId? Issue(string? name) => Named(IssueNames, n => n, name) is { } issue ? new(IssueNames.IndexOf(issue)) : null;

    private DocumentId? Document(string? name) => Named(scenario.Documents, d => d.Name, name)?.Id;

    private PersonId Person(string? name) => Named(scenario.Cast.People, p => p.Name, name)?.Id ?? PersonId.None;

    private OrganId? Organ(string? name) => Named(scenario.Charter.Organs, o => o.Name, name)?.Id;

    private static T? Named<T>(IReadOnlyList<T> all, Func<T, string> nameOf, string? name)
        where T : class =>
        name is null
            ? null
            : all.FirstOrDefault(x => nameOf(x) == name)
                ?? all.FirstOrDefault(x => new[] { nameOf(x), $"the {nameOf(x)}" }.Contains(name, StringComparer.OrdinalIgnoreCase));
}
