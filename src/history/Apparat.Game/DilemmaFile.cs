using System.Globalization;
using static Apparat.Game.GameYamlReader;

namespace Apparat.Game;

/// <summary>The dilemmas, plans and script in a file beside the scenario. Without a script, the dilemmas that fit any scenario come after them.</summary>
internal sealed class DilemmaFile
{
    public const string FileName = ScenarioFile.GameScript;

    private readonly List<(string Name, DateOnly[] Rounds, string Otherwise)> _slogans = [];
    private readonly Scenario _scenario;
    private readonly GameStoryFile _story;
    private readonly List<string> _names;
    private readonly Node? _chairs;

    /// <exception cref="RefusedCallException">The file has a mistake.</exception>
    public DilemmaFile(Scenario scenario, GameStoryFile story, byte[]? file, bool checksDeeds, string fileName = FileName)
    {
        var root = Root(fileName, file);
        (_scenario, _story, _chairs) = (scenario, story, root?["chairs"]);
        _names = [.. scenario.Cast.Contenders.Select(c => scenario[c].Name)];
        Allow(root, ["dilemmas", "chairs", "slogans", "script", "script ends"]);
        Allow(_chairs, _names);
        Script = [.. List(root?["script"]).Select(entry => ReadEntry(entry, checksDeeds))];
        ScriptEnds = root?["script ends"]?.Text;
        All = [.. Read(root, checksDeeds), .. Script.Length > 0 ? [] : Read(Root(FileName, Common()), checksDeeds: false)];
        OptionKeys = [.. All.SelectMany(dilemma => dilemma.Options).Select(option => option.Key)];
        foreach (var (name, slogan) in root?["slogans"]?.Entries ?? [])
            _slogans.Add((name.Text, [.. List(Required(slogan, "round")).Select(Round)], Required(slogan, "otherwise").Text));
        Plans = [.. _names.Select(name => ReadPlan(_chairs?[name]))];
    }

    public Dilemma[] All { get; }

    public UnplayedLeaderScript[] Script { get; }

    /// <summary>What is said when the game stops because the office's first holder has lost it; null if the game goes on then.</summary>
    public string? ScriptEnds { get; }

    public HashSet<string> OptionKeys { get; }

    /// <summary>For each contender, the scripted plan if there is one.</summary>
    public ScriptedStrategy?[] Plans { get; }

    public string? Outlook(string name) => _chairs?[name]?["outlook"]?.Text;

    /// <summary>A text with other words for the slogans that are not of its time.</summary>
    public string Reword(string text, DateOnly day) =>
        _slogans
            .Where(slogan => !slogan.Rounds.Contains(_story.Rounds.LastOrDefault(round => round.From <= day, _story.Rounds[0]).From))
            .Aggregate(text, (said, slogan) => said.Replace(slogan.Name, slogan.Otherwise, StringComparison.Ordinal));

    private static byte[] Common()
    {
        using var stream = typeof(DilemmaFile).Assembly.GetManifestResourceStream(FileName)!;
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }

    private IEnumerable<Dilemma> Read(Node? root, bool checksDeeds)
    {
        if (root?["dilemmas"] is { Kind: not NodeKind.Map } wrong)
            throw RefusedCallException.At(wrong.Span, "Give each dilemma a name, followed by a colon.");
        foreach (var (key, dilemma) in root?["dilemmas"]?.Entries ?? [])
        {
            Allow(dilemma, ["round", "for", "if", "unless", "recurs", "needs votes", "text", "ask", "options"]);
            if (Required(dilemma, "options").Entries is not { Length: > 1 } options)
                throw RefusedCallException.At(key.Span, "A dilemma needs two options or more, each under a name of its own.");
            yield return new(
                key.Text,
                [.. List(dilemma["round"]).Select(Round)],
                [.. List(dilemma["for"]).Select(name => OneOf(name, _names))],
                Conditions(dilemma),
                dilemma["text"]?.Text ?? "",
                Required(dilemma, "ask").Text,
                [.. options.Select(option => ReadOption(option.Key, option.Value, checksDeeds))],
                dilemma["recurs"] is { } recurs && OneOf(recurs, ["yes", "no"]) == "yes",
                dilemma["needs votes"] is { } needs && OneOf(needs, ["yes", "no"]) == "yes"
            );
        }
    }

    private Precondition[] Conditions(Node owner) =>
        [
            .. List(owner["if"]).Select(condition => Precondition.Read(condition, _names, wanted: true)),
            .. List(owner["unless"]).Select(condition => Precondition.Read(condition, _names, wanted: false)),
        ];

    private UnplayedLeaderScript ReadEntry(Node entry, bool checksDeeds)
    {
        Allow(entry, ["round", "for", "if", "unless", "deeds", "why", "motive"]);
        var leaders = _scenario.Cast.Heads.ToDictionary(head => _scenario[head].Name, StringComparer.Ordinal);
        var deeds = List(Required(entry, "deeds"));
        foreach (var deed in checksDeeds ? deeds : [])
            Check(deed);
        return new(
            [.. List(entry["round"]).Select(Round)],
            [.. List(Required(entry, "for")).Select(name => leaders[OneOf(name, leaders.Keys)])],
            Conditions(entry),
            [.. deeds.Select(deed => deed.Text)],
            entry["why"]?.Text ?? "",
            (entry["motive"] ?? entry["why"])?.Text ?? ""
        );
    }

    private static double Chance(Node? given, double otherwise) =>
        given is null ? otherwise
        : double.TryParse(given.Text, CultureInfo.InvariantCulture, out var chance) && chance is >= 0 and <= 1 ? chance
        : throw RefusedCallException.At(given.Span, "Write a number from 0 to 1, such as 0.5.");

    private DateOnly Round(Node day)
    {
        var days = _story.Rounds.ToDictionary(round => $"{round.From:O}", round => round.From, StringComparer.Ordinal);
        return days[OneOf(day, days.Keys)];
    }

    private DilemmaOption ReadOption(Node key, Node option, bool checksDeeds)
    {
        if (key.Text.Length < 2 || !key.Text.All(char.IsAsciiLetterLower) || key.Text is PlayerChoice.Pass or PlayerChoice.Accept)
            throw RefusedCallException.At(
                key.Span,
                $"An option's name goes into links. Use two or more small letters, but not \"{PlayerChoice.Pass}\" or \"{PlayerChoice.Accept}\"."
            );
        Allow(option, ["kind", "do", "gain", "price", "deeds", "also", .. Script.Length > 0 ? ["chance of yes"] : Array.Empty<string>()]);
        var (deeds, also) = (List(option["deeds"]), List(option["also"]));
        foreach (var deed in checksDeeds ? deeds.Concat(also) : [])
            Check(deed);
        var kinds = Enum.GetValues<OptionKind>().ToDictionary(kind => kind.ToString().ToLowerInvariant(), StringComparer.Ordinal);
        return new(
            key.Text,
            kinds[OneOf(Required(option, "kind"), kinds.Keys)],
            Required(option, "do").Text,
            Required(option, "gain").Text,
            Required(option, "price").Text,
            [.. deeds.Select(deed => deed.Text)],
            [.. also.Select(deed => deed.Text)]
        )
        {
            ChanceOfYes = Chance(option["chance of yes"], otherwise: 1),
        };
    }

    // The deed is tried with contenders whom it does not name in its roles.
    private void Check(Node deed)
    {
        var sentence = $"{DilemmaRoleResolver.All[0]} {deed.Text}";
        var roles = DilemmaRoleResolver.All.Where(role => sentence.Contains(role, StringComparison.Ordinal));
        var free = _names.Where(name => !sentence.Contains(name, StringComparison.Ordinal));
        var tried = roles.Zip(free).Aggregate(sentence, (text, cast) => text.Replace(cast.First, cast.Second, StringComparison.Ordinal));
        if (new DeedReader(_scenario).Read(tried, []) is not (null, var refusal))
            return;
        throw RefusedCallException.At(
            deed.Span,
            refusal is null
                ? "This is no deed. Write it without its subject, such as \"opposes <rival>\"."
                : $"{refusal.Cause} {refusal.Repair ?? $"Possible: {refusal.Possible}."}"
        );
    }

    private ScriptedStrategy? ReadPlan(Node? chair)
    {
        Allow(chair, ["outlook", "plan", "least chance"]);
        if (chair?["plan"] is not { } plan)
            return null;
        return new([.. List(plan).Select(key => OneOf(key, OptionKeys))], Chance(chair["least chance"], otherwise: 0));
    }
}
