using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The open lists of a LaTeX file and their labels, also as the packages enumitem and enumerate set them.</summary>
internal sealed partial class TexListNumbering(TexTokenStream input, TexMacros macros)
{
    private readonly Stack<(string Name, string? Counter, string Label)> open = [];
    private readonly Dictionary<string, string> settings = [];
    private readonly Dictionary<string, string> lastOptions = [];
    private readonly Dictionary<string, bool> isNumbered = new()
    {
        ["enumerate"] = true,
        ["compactenum"] = true,
        ["itemize"] = false,
        ["compactitem"] = false,
        ["description"] = false,
    };

    public int Depth => open.Count;

    [GeneratedRegex(@"\b(?<key>label\*?|start) *= *(?<value>[^,]*)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Setting { get; }

    [GeneratedRegex(@"(?<![\w\\])[1aAiI](?!\w)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex FirstNumeral { get; }

    /// <summary>Reads the arguments of \newlist.</summary>
    public void Declare()
    {
        isNumbered[input.Name()] = input.Name() is "enumerate";
        input.Argument();
    }

    /// <summary>Reads the arguments of \setlist.</summary>
    public void Configure() => settings[string.Concat(input.Option()?.Where(token => token != " ") ?? [])] = Source(input.Argument());

    /// <summary>Opens an environment if it is a list.</summary>
    public bool Begin(string name)
    {
        if (!isNumbered.TryGetValue(name, out var counts))
            return false;
        var own = Source(input.Option() ?? []);
        if (!counts)
        {
            open.Push((name, null, ExtractedLine.Bullet));
            return true;
        }
        var level = open.Count(list => list.Name == name) + 1;
        var counter = (name is "enumerate" or "compactenum" ? "enum" : name) + ClauseNumerals.Write(level, NumeralStyle.LowerRoman);
        // With a star, a list goes on in the form of the one before.
        if (own.Contains("resume*"))
            own = $"{lastOptions.GetValueOrDefault(counter)},{own}";
        else
            lastOptions[counter] = Setting.Replace(own, m => m.Groups["key"].Value is "start" ? "" : m.Value);
        var label = ShortLabel(own) ?? (macros.Has($@"\label{counter}") ? $@"\label{counter} " : @"\arabic*.");
        var options = $"{settings.GetValueOrDefault(name)},{settings.GetValueOrDefault($"{name},{level}")},{own}";
        input.Spend(options.Length);
        if (!options.Contains("resume"))
            macros[counter] = 0;
        foreach (var (key, value) in Setting.Matches(options).Select(m => (m.Groups["key"].Value, m.Groups["value"].Value.Trim())))
        {
            if (key is "start")
                macros[counter] = ClauseNumerals.Whole(value) - 1 ?? 0;
            else
                label = (key is "label*" && open.Count > 0 ? open.Peek().Label : "") + value;
        }
        // With enumitem, a label also says how the counter is printed.
        foreach (var outer in open.Where(list => list.Counter is not null && !list.Label.StartsWith(@"\label", StringComparison.Ordinal)))
            label = label.Replace($@"\the{outer.Counter} ", outer.Label);
        input.Spend(label.Length);
        open.Push((name, counter, label.Replace("*", $"{{{counter}}}")));
        return true;
    }

    /// <summary>Closes an environment if it is the innermost list.</summary>
    public bool End(string name) => open.TryPeek(out var list) && list.Name == name && open.TryPop(out _);

    /// <summary>The label of the next item, as LaTeX.</summary>
    public string Next()
    {
        if (!open.TryPeek(out var list) || list.Counter is null)
            return ExtractedLine.Bullet;
        macros.Step(list.Counter);
        return list.Label;
    }

    private static string Source(List<string> tokens) =>
        string.Concat(tokens.Select(token => token is ['\\', _, _, ..] ? token + " " : token));

    // "[(a)]"
    private static string? ShortLabel(string options) =>
        options.Split(',')[0] is var first && !first.Contains('=') && FirstNumeral.IsMatch(first)
            ? FirstNumeral.Replace(
                first,
                m =>
                    m.Value switch
                    {
                        "a" => @"\alph*",
                        "A" => @"\Alph*",
                        "i" => @"\roman*",
                        "I" => @"\Roman*",
                        _ => @"\arabic*",
                    },
                1
            )
            : null;
}
