using System.Globalization;

namespace Apparat.Scenarios;

/// <summary>Players as they are declared, and what is known of them in numbers.</summary>
/// <param name="context">The file.</param>
/// <param name="rules">What its rules say, which tells the numbers that count.</param>
internal sealed class PlayerDeclarations(BindingContext context, string rules)
{
    private const string Votes = "votes";
    private static readonly string[] Reserved = ["count", "yes", "faction"];

    // What spreadsheets call the row below the last one.
    private static readonly HashSet<string> Sums = new(StringComparer.OrdinalIgnoreCase)
    {
        "total",
        "totals",
        "grand total",
        "subtotal",
        "sum",
        "summe",
        "gesamt",
        "insgesamt",
        "somme",
        "totale",
        "totaal",
        "suma",
        "soma",
        "razem",
        "\u0438\u0442\u043E\u0433\u043E",
        "\u0432\u0441\u0435\u0433\u043E",
        "\u5408\u8BA1",
        "\u5408\u8A08",
        "\uD569\uACC4",
    };

    private readonly Dictionary<string, Dictionary<int, decimal>> _values = [];
    private readonly HashSet<string> _names = [];

    public List<Player> Players { get; } = [];

    public Dictionary<int, string> FactionOf { get; } = [];

    public void ReadTable(Node name)
    {
        if (CsvTable.Read(context, name, "player") is not { } table)
            return;
        // A column without a single number is one of words: notes, sources.
        ImmutableArray<string> numbers =
        [
            .. table
                .Except(["player"])
                .Where(h =>
                    Reserved.Contains(h, StringComparer.OrdinalIgnoreCase)
                    || table.Rows.Any(r =>
                        table.Cell(r, h, context) is { } cell && (NumberText.IsNumber(cell.Text) || TryNumber(cell.Text, out var _))
                    )
                ),
        ];
        foreach (var row in table.Rows)
        {
            if (table.Cell(row, "player", context) is not { } player)
            {
                context.Diagnostics.Error("APP816", new(table.File, row.Line, 1, 1), "This row has no player.");
                continue;
            }
            var unsaid = numbers.FirstOrDefault(h => Counts(h) && table.Cell(row, h, context) is null);
            if (IsSum(player) || (unsaid is not null && !IsZero(player, unsaid)))
                continue;
            var place = Declare(player);
            foreach (var heading in numbers)
            {
                if (place >= 0 && table.Cell(row, heading, context) is { } cell)
                    Know(place, Reserved.FirstOrDefault(r => r.Equals(heading, StringComparison.OrdinalIgnoreCase)) ?? heading, cell);
            }
        }
    }

    /// <summary>Players named in the file itself.</summary>
    public void Add(ImmutableArray<(Node Key, Node Value)> players)
    {
        var haveVotes = Counts(Votes) && players.Any(p => p.Value is { Kind: NodeKind.Text, IsEmpty: false } || p.Value[Votes] is not null);
        foreach (var (key, value) in players)
        {
            if (!haveVotes || !value.IsEmpty || IsZero(key, Votes))
                Add(key, value);
        }
    }

    private void Add(Node key, Node value)
    {
        var place = Declare(key);
        if (place < 0)
            return;
        if (value.Kind == NodeKind.Text && !value.IsEmpty)
            Know(place, Votes, value);
        foreach (var (attribute, number) in value.Kind == NodeKind.Map ? value.Entries : [])
            Know(place, attribute.Text, number);
        if (value.Kind == NodeKind.List)
            context.Diagnostics.Error(
                "APP817",
                value.Span,
                "A player needs a number of votes, or attributes with numbers.",
                "Name: 10, or Name: {votes: 10, population: 83.2}"
            );
    }

    // Whether a rule looks at an attribute.
    private bool Counts(string attribute) => rules.Contains(attribute, StringComparison.OrdinalIgnoreCase);

    // Whether a row that is named as a sum is one. Nothing settles it: errors keep it out as well.
    private bool IsSum(Node player) =>
        Sums.Contains(player.Text.TrimEnd(':'))
        && ReadingChoices.Current.Settle(
            new(
                player.Span,
                $"What is the row \"{player.Text}\"?",
                [new(ReadingChoices.TotalIsSum, "a total that does not vote"), new(ReadingChoices.TotalIsPlayer, "a player who votes")]
            ),
            ReadingChoices.SaidIn(context.Lines[player.Span.File]),
            context.Diagnostics
        ) != ReadingChoices.TotalIsPlayer;

    // Whether a player without a number has none, or is none.
    private bool IsZero(Node player, string attribute) =>
        ReadingChoices.Current.Settle(
            new(
                player.Span,
                $"\"{player.Text}\" has no value for \"{attribute}\", which the rule needs.",
                [new(ReadingChoices.EmptyIsZero, $"0 {attribute}"), new(ReadingChoices.EmptyIsOut, "no player at all")]
            ),
            ReadingChoices.SaidIn(context.Lines[player.Span.File]),
            context.Diagnostics
        ) == ReadingChoices.EmptyIsZero;

    // "members" counts heads unless the file means something else by it; a player's own name counts players of that name.
    public ImmutableSortedDictionary<string, ImmutableArray<decimal>> Attributes()
    {
        var all = _values.ToImmutableSortedDictionary(
            a => a.Key,
            a => Enumerable.Range(0, Players.Count).Select(i => a.Value.GetValueOrDefault(i)).ToImmutableArray(),
            StringComparer.Ordinal
        );
        return all.ContainsKey("members") ? all : all.Add("members", [.. Players.Select(_ => 1m)]);
    }

    private int Declare(Node name)
    {
        if (Players.Count >= GameReader.MostPlayers)
        {
            context.Diagnostics.Error(
                "APP818",
                name.Span,
                $"A game can have at most {GameReader.MostPlayers} entries of players.",
                repair: "Write identical players as one entry with a count."
            );
            return -1;
        }
        if (name.Text.Length == 0 || !_names.Add(name.Text))
        {
            context.Diagnostics.Error(
                "APP819",
                name.Span,
                name.Text.Length == 0 ? "A player needs a name." : $"\"{name.Text}\" is here twice."
            );
            return -1;
        }
        Players.Add(new(name.Text));
        return Players.Count - 1;
    }

    private static bool TryNumber(string text, out decimal number)
    {
        text = text.Trim();
        var percent = text.EndsWith('%');
        const NumberStyles Style = NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingSign | NumberStyles.AllowExponent;
        if (!decimal.TryParse(percent ? text[..^1] : text.Replace("_", ""), Style, CultureInfo.InvariantCulture, out number))
            return false;
        number /= percent ? 100 : 1;
        return true;
    }

    private void Know(int place, string attribute, Node node)
    {
        if (attribute.Length == 0)
        {
            context.Diagnostics.Error(
                "APP824",
                node.Span,
                $"A number of \"{Players[place].Name}\" has no name.",
                "Name: {votes: 10, population: 83.2}"
            );
            return;
        }
        if (context.Text(node, $"\"{attribute}\"") is not { } written)
            return;
        if (attribute == "faction")
        {
            FactionOf[place] = written.Trim();
            return;
        }
        if (context.Number(node) is not { } text)
            return;
        if (!TryNumber(text, out var number))
        {
            context.Diagnostics.Error(
                "APP820",
                node.Span,
                $"\"{attribute}\" of \"{Players[place].Name}\" is not a number: \"{text}\".",
                "a number such as 10 or 83.2, without thousands separators"
            );
            return;
        }
        switch (attribute)
        {
            case "count" when number is >= 1 and <= GameReader.MostOfAKind && number == decimal.Truncate(number):
                Players[place] = Players[place] with { Count = (int)number };
                break;
            case "count":
                context.Diagnostics.Error(
                    "APP821",
                    node.Span,
                    $"There cannot be {text} of \"{Players[place].Name}\".",
                    $"a whole number from 1 to {GameReader.MostOfAKind}"
                );
                break;
            case "yes" when number is >= 0 and <= 1:
                Players[place] = Players[place] with { Yes = (double)number };
                break;
            case "yes":
                context.Diagnostics.Error("APP822", node.Span, $"{text} is not a probability.", "a number from 0 to 1, or a percentage");
                break;
            default:
                if (number < 0)
                    context.Diagnostics.Error(
                        "APP823",
                        node.Span,
                        $"\"{attribute}\" of \"{Players[place].Name}\" is negative.",
                        "a number that is not negative"
                    );
                _values.GetOrAdd(attribute, _ => [])[place] = number;
                break;
        }
    }
}
