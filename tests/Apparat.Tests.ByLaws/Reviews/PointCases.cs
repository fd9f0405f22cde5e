using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Apparat.Vocabulary;
using static System.FormattableString;

namespace Apparat.Tests;

/// <summary>Small sets of rules, each with the points that its review makes. tests/Cases/points/README.md explains the files.</summary>
public sealed partial class PointCases
{
    private const string RulebookOfRowers =
        "BODY board = Board [2] | seats: 9 [2] | filled: all by members [3] | term: 1 year [3] | "
        + "BODY chair = Chair [4] | filled: 1 by board [4] | BODY members = Members [1]";

    private static readonly string[] UsualBodies =
    [
        "Members: {count: 200, turnout: 0.25, meets: yearly}",
        "Board: {seats: 9, term: 3 years}",
        "Chair: {office of: Board, term: 1 year}",
    ];

    [GeneratedRegex(@"\b[A-Z]{3}\d{3}\b", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex RuleId { get; }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(CaseFile.In), "points/scenarios.txt", MemberType = typeof(CaseFile))]
    public void A_scenario_gets_its_points_and_their_usual_fixes(string file, int number) =>
        Holds(file, number, lines => Points(new(ScenarioOf(lines), null, Cancel), lines));

    [Theory]
    [MemberData(nameof(CaseFile.In), "points/documents.txt", MemberType = typeof(CaseFile))]
    public void A_document_gets_its_points_and_questions(string file, int number) => Holds(file, number, lines =>
        {
            var draft = DraftOf(lines);
            return Points(new(draft.Scenario, draft.ReviewSource, Cancel), lines);
        });

    [Theory]
    [MemberData(nameof(CaseFile.In), "points/chains.txt", MemberType = typeof(CaseFile))]
    public void A_scenario_shows_who_chooses_its_governing_body(string file, int number) => Holds(file, number, lines =>
        {
            var scenario = After("1. ", lines).Any() ? DraftOf(lines).Scenario : ScenarioOf(lines);
            if (ScenarioChain.Of(scenario, Lint.Context(scenario)) is not { } chain)
                return ["No chain."];
            if (!lines.Contains("with routes"))
                return ChainText.Of(chain, 120).Split('\n');
            var answer = ControlOf.Seats(scenario, Cancel)!;
            var routes = answer.Routes.Select(route => $"{route.By}: {route.People} people, day {route.Days}");
            return [.. ControlText.Of(answer, 120, withQuotes: false).Split('\n'), .. routes];
        });

    private static void Holds(string file, int number, Func<string[], IEnumerable<string>> tell) =>
        CaseFile.Holds(file, number, input =>
            tell([CaseFile.TitleOf(file, number), .. input]).Where(line => line.Length > 0).DefaultIfEmpty("Nothing.")
        );

    private static IEnumerable<string> After(string start, string[] lines) =>
        lines.Where(line => line.StartsWith(start, StringComparison.Ordinal)).Select(line => line[start.Length..]);

    private static Scenario ScenarioOf(string[] lines)
    {
        var clauses = After("- ", lines).ToList();
        var bodies = After("body ", lines)
            .Concat(UsualBodies.Where(body => clauses.Exists(clause => clause.Contains(body.Split(':')[0], StringComparison.Ordinal))))
            .DistinctBy(body => body.Split(':')[0]);
        string[] yaml =
        [
            "scenario: A club\nfrom: 2027-01-01\nuntil: 2036-12-31",
            .. After("under ", lines).Select(law => $"under: {law}"),
            "bodies:",
            .. bodies.Select(body => $"  {body}"),
            "clauses:",
            .. clauses.Select((clause, at) => $"  {at + 1}: {clause}"),
        ];
        var read = new ScenarioReader(StandardLexicon.Instance).ReadText(string.Join('\n', yaml));
        return read.IsUsable ? read.Scenario! : throw new ScenarioException(read);
    }

    private static ScenarioDraft DraftOf(string[] lines)
    {
        var clauses = string.Join('\n', lines.Where(line => char.IsDigit(line[0])));
        var isWhole = clauses.StartsWith("1. ", StringComparison.Ordinal);
        var text = isWhole ? $"# Rules\n\n{clauses}" : $"{Rowers.Text().TrimEnd()}\n{clauses}";
        var document = Import.ReadSentences([new("by-laws.md", Encoding.UTF8.GetBytes(text))], programs: null, progress: null, Cancel);
        var choices = Rowers.NoChoices with
        {
            Law = ImportChoices.NoLaw,
            Sizes = Rowers.NoChoices.Sizes.AddRange(
                After("members ", lines).Select(count => KeyValuePair.Create("Members", int.Parse(count, CultureInfo.InvariantCulture)))
            ),
        };
        var answers = SavedAnswers.None;
        if (After("reply ", lines).ToList() is [_, ..] rows)
        {
            var rulebook = (isWhole ? rows : rows.Prepend(RulebookOfRowers)).SelectMany(row => row.Split(" | "));
            answers = answers with { Reading = new("", [.. rulebook], new PassageIndex(document).Version) };
        }
        else
        {
            document = Import.ReadRules(document, Cancel);
        }
        if (!After("confirm ", lines).Any())
            return Import.Draft(document, choices with { Answers = answers }, Cancel);
        var byLaws = ByLawDocument.Of(document, choices, AnswersFile.Write(answers), Cancel);
        return After("confirm ", lines).Aggregate(byLaws, (sofar, rule) => sofar.Confirm(rule, cancel: Cancel)).Draft;
    }

    private static IEnumerable<string> Points(ReviewContext rules, string[] lines)
    {
        var wanted = RuleId.Matches(lines[0]).Select(id => id.Value).ToList();
        var review = ReviewWriter.Write(rules, finding => wanted is [] || wanted.Contains(finding.Rule.Id));
        if (lines.Contains("with motions"))
            review = new MotionDrafter(rules).AddTo(review);
        var isInFull = lines.Contains("in full");
        return
        [
            .. review.WeakPoints.SelectMany(point => Stated(rules, point, isInFull)),
            .. review.Questions.SelectMany(Asked),
            .. review.WarningsOfOpening.Select(point => $"Against “{point.Statement}”: {point.Motion?.Wording}{point.WhyNoMotion}"),
            review.CommonGaps.Replace("These rules also have gaps that are common in by-laws.", "Common:", StringComparison.Ordinal),
            .. rules.IsDocument || wanted.Count != 1 ? review.Top.Select(Shown) : [],
        ];
    }

    private static IEnumerable<string> Stated(ReviewContext rules, WeakPoint point, bool isInFull)
    {
        yield return $"{point.Level}: {point.Statement} [{point.Key}]{Ids(point.Clauses)}{(point.LacksWording ? ", no usual wording" : "")}";
        if (isInFull)
        {
            foreach (var step in point.Steps)
                yield return Invariant($"  {step.Text} [{step.Actor} > {step.Target}{step.Day: yyyy-MM-dd}]");
            foreach (var (label, text) in point.Details)
                yield return $"  {label}: {text}";
            foreach (var finding in point.Findings)
            {
                var evidence = string.Join(", ", finding.Evidence.Select(one => one.Name));
                yield return Invariant(
                    $"  Finding {finding.Rule.Id}{finding.Cause?.Line:' at line '0}, from {evidence}: {finding.Message}"
                );
            }
        }
        if ($"{point.Motion?.Wording}{point.WhyNoMotion}" is [_, ..] motion)
            yield return $"  Motion: {motion.Replace('\n', ' ')}";
        else if (
            rules.Points.Find(one => one.Key == point.Key && one.IsWeakPoint) is { } own
            && RemedyProposer.UsualFor(rules, own) is { } fix
        )
        {
            yield return $"  Fix{(fix.IsWhole ? " (the whole rule)" : "")}: {Writing.Capital(fix.Words)}";
            foreach (var (old, rule) in rules.IsDocument ? [] : fix.Changes)
                yield return $"  {(old is null ? "New" : $"For {old}")}: {rules.ReadBack(rule)}";
        }
    }

    private static IEnumerable<string> Asked(WeakPoint question) =>
        [
            $"Question ({question.Severity}): {question.Question} [{question.Key}]{Ids(question.ClausesToRead)}",
            Invariant($"  chance {question.Probability:0.00}, gravity {question.Gravity:0.00}")
                + string.Concat(question.TurnsOn.Select(id => $", {(id == question.AskedAnswerId ? "asks for" : "turns on")} {id}"))
                + (question.Findings.All(finding => finding.IsQuestion) ? "" : ", counted as a finding"),
        ];

    private static string Shown(WeakPoint point) =>
        $"Shown{(point.IsInOpening ? " in the opening" : "")}: {point.Key} ({point.Certainty}){(point.IsOfModel ? $". {point.Fix}" : "")}";

    private static string Ids(IEnumerable<QuotedClause> clauses) => string.Concat(clauses.Select(clause => $" @{clause.Id}"));
}
