namespace Apparat.Files;

/// <summary>The commands of LaTeX that only stand for other tokens: definitions and counters.</summary>
/// <param name="input">The tokens.</param>
/// <param name="doubt">The condition that the present text depends on, if it is one that is not followed.</param>
/// <param name="tellOfDoubt">Is given that condition whenever something is used that was defined under it.</param>
internal sealed class TexMacros(TexTokenStream input, Func<string?> doubt, Action<string> tellOfDoubt)
{
    /// <summary>With the name of an environment, the switch that says whether it prints.</summary>
    public const string Shown = @"\@shown";

    private readonly Dictionary<string, Macro> macros = [];
    private readonly Dictionary<string, int> counters = [];
    private readonly Dictionary<string, string> resetBy = [];

    public bool Has(string command) => macros.ContainsKey(command);

    public void Define(string command, List<string> body, int arguments = 0) => Set(command, new(arguments, Default: null, body));

    /// <summary>Whether two tokens mean the same, or are both undefined commands.</summary>
    public bool AreAlike(string one, string other) =>
        !one.StartsWith('\\') || !other.StartsWith('\\')
            ? one == other
            : (Use(one), Use(other)) is var (a, b) && (a is null || b is null ? a == b : a.Body.SequenceEqual(b.Body));

    /// <summary>Whether a switch is on; null if the command is no switch.</summary>
    public bool? StateOf(string command) => Use(command)?.Body is [@"\iftrue" or @"\iffalse"] body ? body[0] is @"\iftrue" : null;

    public int this[string counter]
    {
        get => counters.GetValueOrDefault(counter);
        set => counters[counter] = value;
    }

    public void Step(string counter)
    {
        this[counter]++;
        input.Spend(resetBy.Count / 10);
        foreach (var (inner, outer) in resetBy)
        {
            if (outer == counter || resetBy.GetValueOrDefault(outer) == counter)
                this[inner] = 0;
        }
    }

    /// <summary>Carries out a command if it is of these kinds.</summary>
    public bool Expand(string command)
    {
        if (Use(command) is not { } macro)
            return Defines(command) || Counts(command);
        if (macro.Arguments > 0)
            input.Skip("*");
        var arguments = Enumerable
            .Range(0, macro.Arguments)
            .Select(i => i == 0 && macro.Default is { } usual ? input.Option() ?? usual : input.Argument())
            .ToList();
        for (var i = macro.Body.Count - 1; i >= 0; i--)
            input.PutBack(macro.Body[i] is ['#', var digit] ? arguments.ElementAtOrDefault(digit - '1') ?? [] : [macro.Body[i]]);
        return true;
    }

    private void Set(string command, Macro macro) => macros[command] = macro with { Doubt = doubt() ?? macro.Doubt };

    private Macro? Use(string command)
    {
        var macro = macros.GetValueOrDefault(command);
        if (macro?.Doubt is { } condition)
            tellOfDoubt(condition);
        return macro;
    }

    private bool Defines(string command)
    {
        switch (command)
        {
            case @"\newcommand"
            or @"\renewcommand"
            or @"\providecommand"
            or @"\DeclareRobustCommand"
            or @"\newenvironment"
            or @"\renewenvironment":
                input.Skip("*");
                var name = input.Name().TrimStart('\\');
                var macro = new Macro(
                    Math.Min(9, ClauseNumerals.Whole(string.Concat(input.Option() ?? [])) ?? 0),
                    input.Option(),
                    input.Argument()
                );
                // A heading that is only restyled keeps its meaning.
                if (!macro.Body.Contains(@"\@startsection") && !(command is @"\providecommand" && Has(@"\" + name)))
                    Set(@"\" + name, macro);
                if (!command.EndsWith("environment", StringComparison.Ordinal))
                    return true;
                var end = input.Argument();
                Define(@"\end" + name, end);
                Define(Shown + name, [end.Contains(@"\endcomment") ? @"\iffalse" : @"\iftrue"]);
                return true;
            case @"\def" or @"\gdef":
                var (defined, count) = (input.Name(), input.Until("{").Count(token => token[0] == '#'));
                Define(defined, input.Until("}"), Math.Min(9, count));
                return true;
            case @"\let":
                var (alias, _, original) = (input.Name(), input.Skip("="), input.Name());
                Set(alias, macros.GetValueOrDefault(original) ?? new(0, Default: null, original.Length > 0 ? [original] : []));
                return true;
            case @"\@ignore":
                var arguments = Math.Min(9, ClauseNumerals.Whole(input.Name()) ?? 0);
                foreach (var ignored in input.Argument().Where(token => token[0] == '\\'))
                    macros[ignored] = arguments == 0 ? new(0, Default: null, []) : new(arguments + 1, [], []);
                return true;
            case @"\@environments":
                foreach (var plain in input.Name().Split(' '))
                    Define(Shown + plain, [@"\iftrue"]);
                return true;
            case @"\@option":
                input.Option();
                return true;
            default:
                return false;
        }
    }

    private bool Counts(string command)
    {
        switch (command)
        {
            case @"\newcounter":
                var name = input.Name();
                resetBy[name] = string.Concat(input.Option() ?? []);
                Define(@"\the" + name, input.Tokens($@"\arabic{{{name}}}"));
                return true;
            case @"\counterwithin" or @"\numberwithin" or @"\counterwithout":
                var (keepsLabel, inner, outer) = (input.Skip("*"), input.Name(), input.Name());
                resetBy[inner] = command is @"\counterwithout" ? "" : outer;
                if (!keepsLabel)
                    Define(@"\the" + inner, input.Tokens((resetBy[inner] is "" ? "" : $@"\the{outer}.") + $@"\arabic{{{inner}}}"));
                return true;
            case @"\setcounter" or @"\addtocounter":
                var (counter, value) = (input.Name(), input.Name());
                this[counter] =
                    (command is @"\setcounter" ? 0 : this[counter])
                    + (
                        int.TryParse(value, System.Globalization.CultureInfo.InvariantCulture, out var number)
                            ? number
                            : this[value.Split('{')[^1].TrimEnd('}')]
                    );
                return true;
            case @"\stepcounter":
                Step(input.Name());
                return true;
            case @"\arabic" or @"\alph" or @"\Alph" or @"\roman" or @"\Roman":
                var first = command switch
                {
                    @"\alph" => "a",
                    @"\Alph" => "A",
                    @"\roman" => "i",
                    @"\Roman" => "I",
                    _ => "1",
                };
                input.PutBack([ClauseNumerals.Write(this[input.Name()], ClauseNumerals.StyleOf(first))]);
                return true;
            default:
                return false;
        }
    }

    // With a default, the first argument is optional.
    private sealed record Macro(int Arguments, List<string>? Default, List<string> Body, string? Doubt = null);
}
