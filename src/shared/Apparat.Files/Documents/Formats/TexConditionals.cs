namespace Apparat.Files;

/// <summary>
/// The conditions of LaTeX. Switches and tests for a definition are followed. Of any other condition both branches are read, and it is named
/// if it decides something that prints.
/// </summary>
internal sealed class TexConditionals(TexTokenStream input, TexMacros macros)
{
    private const string Switch = @"\boolean{";

    private static readonly string[] Space = [" "];

    // For each open condition its name, or null if it is followed.
    private readonly Stack<string?> open = [];

    /// <summary>The innermost open condition that is not followed; null if there is none.</summary>
    public string? Doubt => open.FirstOrDefault(name => name is not null);

    /// <summary>Carries out a command if it is a condition or a part of one.</summary>
    public bool Obey(string command)
    {
        switch (command)
        {
            case @"\newif" when input.Name() is ['\\', 'i', 'f', .. var name]:
                input.PutBack($@"\def\{name}true{{\let\if{name}\iftrue}}\def\{name}false{{\let\if{name}\iffalse}}\{name}false");
                break;
            case @"\iftrue" or @"\iffalse":
                Follow(command is @"\iftrue");
                break;
            case @"\ifdefined":
                Follow(macros.Has(input.Name()));
                break;
            case @"\ifx":
                Follow(macros.AreAlike(input.Name(), input.Name()));
                break;
            case @"\ifthenelse":
                var (test, yes, no) = (input.Name().Replace(" ", "", StringComparison.Ordinal), input.Argument(), input.Argument());
                var holds = Holds(test);
                Open(holds is null ? command : null);
                input.PutBack([.. holds != false ? yes : [], .. holds is null ? Space : [], .. holds != true ? no : [], @"\fi"]);
                break;
            case @"\else" when open.TryPeek(out var doubt):
                if (doubt is null)
                    SkipBranch();
                break;
            case @"\fi":
                open.TryPop(out _);
                break;
            case @"\unless":
                Open($"{command}{input.Next()}");
                break;
            case ['\\', 'i' or 'I', 'f', ..] or ['\\', '@', 'i', 'f', ..] when command is not @"\iff":
                Open(command);
                if (Arguments() is [_, ..] arguments)
                    input.PutBack([.. arguments.SelectMany(tokens => tokens.Append(" ")), @"\fi"]);
                break;
            default:
                return command is @"\else" or @"\or";
        }
        return true;
    }

    // A command with arguments ends with them, and not with \fi. It has a test and a branch at least, so a single group is text.
    private List<List<string>> Arguments()
    {
        var groups = new List<List<string>>();
        while (input.Skip("{"))
            groups.Add(input.Until("}"));
        if (groups is not [var text])
            return groups;
        input.PutBack(["{", .. text, "}"]);
        return [];
    }

    private bool? Holds(string test) =>
        test.StartsWith(@"\not", StringComparison.OrdinalIgnoreCase) ? !Holds(test[4..])
        : test is ['{', .. var inner, '}'] ? Holds(inner)
        : test.StartsWith(Switch, StringComparison.Ordinal) ? macros.StateOf(@"\if" + test[Switch.Length..^1])
        : null;

    private void Open(string? doubt)
    {
        input.Spend(open.Count);
        open.Push(doubt);
    }

    private void Follow(bool holds)
    {
        Open(doubt: null);
        if (!holds)
            SkipBranch();
    }

    // To the \else or the \fi of the innermost condition.
    private void SkipBranch()
    {
        for (var (depth, line) = (1, input.Line); depth > 0; )
        {
            var token = input.Next() ?? throw input.Unclosed(@"\fi", line);
            if (token is @"\newif")
                input.Next();
            else if (token is ['\\', 'i', 'f', ..] and not @"\iff" && (macros.StateOf(token) is not null || Arguments() is []))
                depth++;
            else if (token is @"\else" && depth == 1)
                return;
            else if (token is @"\fi")
                depth--;
        }
        open.Pop();
    }
}
