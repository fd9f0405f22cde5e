using System.Text.RegularExpressions;
using Apparat.Language;
using Apparat.Model;
using Apparat.Recounting.Evidence;
using Apparat.Recounting.Reports;
using Apparat.Reporting.Cards;

namespace Apparat.Recounting.Answers;

/// <summary>A heading, a few sentences with their figures filled in, and where they come from.</summary>
internal sealed record AuthoredPassage(string Heading, string Says, string Source = "");

/// <summary>
/// The answer in an author's words, from scenario.answer.yaml. A text has places for figures, and lists under "if" what makes it true. One that the data
/// do not bear out is not used, and a notice says why. A text that calls itself unsure may rest on unchecked rows, under "seems", but is no verdict.
/// </summary>
internal sealed partial class AuthoredAnswer
{
    public const string NotProved = "Not proved";

    private static readonly string[] PartNames = ["happened", "office", "votes", "seats", "causes", "model", "historians", "after"];

    private static readonly string[] KeysOfAPart = ["heading", "says", "source", "if", "seems"];

    private readonly Node? _root;
    private readonly Diagnostics _diagnostics;
    private readonly QuotableFigures _findings;
    private readonly List<string> _notices = [];

    public AuthoredAnswer(RecountFileLoader folder, string file, Scenario scenario, QuotableFigures findings)
    {
        (_root, _diagnostics, _findings) = (folder.Yaml(file), folder.Diagnostics, findings);
        Allow(_root, "opening", "chiefs", "episodes", "links", "parts", "model limits", "historians");
        Allow(_root?["parts"], PartNames);
        Allow(_root?["links"], [.. Enum.GetValues<EvidenceChainLink>().Select(RecountWording.Word)]);
        foreach (var (place, text) in Items(_root?["opening"]).Index())
            Check(text, place == 0 ? ["says", "if"] : ["says", "if", "seems"]);
        foreach (var (_, text) in _root?["parts"]?.Entries ?? [])
            Check(text, KeysOfAPart);
        foreach (var text in Items(_root?["episodes"]))
            Check(text, KeysOfAPart);
        if (_root?["chiefs"] is { } chiefs)
            Check(chiefs, [.. KeysOfAPart, "tables"]);
        if (_root?["model limits"] is { } limits)
            Check(limits, "says", "if", "seems");
        foreach (var (_, text) in _root?["links"]?.Entries ?? [])
            Check(text, "who", "claim", "verdict", "says", "if", "seems", "needs");
        Historians = [.. Items(_root?["historians"]).Select(view => View(view, scenario)).OfType<Passage>()];
    }

    /// <summary>The name of the folder with the tables of <see cref="LeaderPrecedents"/>.</summary>
    public Node? TablesOfChiefs => _root?["chiefs"]?["tables"];

    public ImmutableArray<Passage> Historians { get; }

    public IEnumerable<string> Notices => _notices.Distinct();

    /// <summary>Empty if there is none, or if any of it does not hold.</summary>
    public ImmutableArray<string> Opening()
    {
        var paragraphs = Items(_root?["opening"]).Select(text => Filled(text, "the opening")?.Says).ToList();
        return paragraphs.Contains(null) ? [] : [.. paragraphs!];
    }

    /// <summary>Its source holds whatever the data.</summary>
    public AuthoredPassage OnChiefs() =>
        Filled(_root?["chiefs"], "the picture of the chiefs")
        ?? new("", "Share of colleagues who joined under each chief, by years in office", _root?["chiefs"]?["source"]?.Text ?? "");

    public IEnumerable<AuthoredPassage> Episodes() =>
        Items(_root?["episodes"]).Select(text => Filled(text, "the page")).OfType<AuthoredPassage>();

    /// <summary>What the model was given, and what it gets wrong.</summary>
    public string? ModelLimits() => Filled(_root?["model limits"], "the note on the model")?.Says;

    public AuthoredPassage? Part(string name) => Filled(_root?["parts"]?[name], $"the part \"{name}\"");

    /// <summary>The verdict on a link as its heading, and the evidence.</summary>
    public AuthoredPassage? Verdict(EvidenceChainLink link) =>
        Filled(Of(link), $"the link \"{RecountWording.Word(link)}\"") is { } text
            ? text with
            {
                Heading = Of(link)!["seems"] is null ? Plain(link, "verdict") ?? "" : NotProved,
            }
            : null;

    /// <summary>Words on a link that hold whatever the data: its "who", "claim" or "needs".</summary>
    public string? Plain(EvidenceChainLink link, string key) => Of(link)?[key]?.Text;

    private static ImmutableArray<Node> Items(Node? node) =>
        node is null or { IsEmpty: true } ? []
        : node.Kind == NodeKind.List ? node.Items
        : [node];

    private Node? Of(EvidenceChainLink link) => _root?["links"]?[RecountWording.Word(link)];

    private AuthoredPassage? Filled(Node? text, string what)
    {
        if ((text?["says"] ?? text?["heading"]) is not { } at)
            return null;
        try
        {
            foreach (var condition in Items(text!["if"]))
                _findings.Require((at = condition).Text, mayBeUnchecked: false);
            foreach (var condition in Items(text["seems"]))
                _findings.Require((at = condition).Text, mayBeUnchecked: true);
            return new(Fill(text["heading"]), Fill(text["says"]), Fill(text["source"]));
        }
        catch (UnfoundedException e)
        {
            _notices.Add(Invariant($"{at.Span.File}, line {at.Line}: {e.Message}, so {what} has the general wording."));
            return null;
        }

        string Fill(Node? words) =>
            words is null
                ? ""
                : Place()
                    .Replace((at = words).Text.Trim(), place => _findings.Say(place.Value[1..^1], isHedged: text["seems"] is not null));
    }

    private Passage? View(Node view, Scenario scenario)
    {
        Allow(view, "who", "says", "source");
        if (
            view["who"] is { } who
            && view["says"] is { } says
            && scenario.Sources.FirstOrDefault(s => s.Key == view["source"]?.Text) is { IsOpened: true } work
        )
            return new(who.Text, says.Text, work.Citation());
        _diagnostics.Error(
            "APP880",
            view.Span,
            "A view needs \"who\", \"says\" and a \"source\" that was opened.",
            repair: "Name a key of the scenario's bibliography, or delete the view."
        );
        return null;
    }

    // What is miswritten is an error. Only what the data do not bear out gives way to the general wording.
    private void Check(Node text, params string[] keys)
    {
        Allow(text, keys);
        if (
            text.Kind == NodeKind.Map
            && text["says"] is null
            && text["heading"] is null
            && (text["if"] ?? text["seems"] ?? text["verdict"]) is not null
        )
            _diagnostics.Error("APP880", text.Span, "This text has no words.", repair: "Add \"says:\" with a sentence.");
        foreach (var (key, value) in text.Entries)
        {
            if (key.Text is "if" or "seems")
            {
                foreach (var wrong in Items(value).Where(condition => !Condition().IsMatch(condition.Text)))
                    _diagnostics.Error(
                        "APP881",
                        wrong.Span,
                        "This is no condition.",
                        repair: "Write a figure, alone or with one of < = >: recalled > 40%"
                    );
            }
            else if (value is not { Kind: NodeKind.Text, IsEmpty: false } || Place().Replace(value.Text, "").AsSpan().ContainsAny('{', '}'))
                _diagnostics.Error(
                    "APP881",
                    value.Span,
                    "This is no sentence with figures in {braces}.",
                    repair: "Close every brace, and put the sentence in quotation marks."
                );
        }
    }

    private void Allow(Node? map, params string[] keys)
    {
        var wrong = map is { Kind: not NodeKind.Map }
            ? map
            : map?.Entries.Select(e => e.Key).FirstOrDefault(key => !keys.Contains(key.Text));
        if (wrong is not null)
            _diagnostics.Error(
                "APP112",
                wrong.Span,
                "Apparat does not know this here.",
                repair: $"Write one of these, followed by a colon: {string.Join(", ", keys)}."
            );
    }

    [GeneratedRegex(@"\{[^{}]+\}", RegexOptions.NonBacktracking)]
    private static partial Regex Place();

    [GeneratedRegex("^[^<=>]+([<=>][^<=>]+)?$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Condition();
}
