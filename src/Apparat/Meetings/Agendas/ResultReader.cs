using System.Text.RegularExpressions;
using Apparat.Tallying;

namespace Apparat.Agendas;

/// <summary>Reads a result as it is typed in one line: "25-2-3, moved by Ada, seconded by Bo". It is read whole or refused.</summary>
internal static class ResultReader
{
    public const string Help = """
          A motion:    25-2-3 (for, against, abstaining) | agreed | carried | lost | 14-14, casting vote for
          An election: Ada 16, Bo 14, none of these 1 | unopposed | Ada 15, Bo 15, Ada by lot
                       Ada elected, counted by ranked ballot
          No vote:     noted | withdrawn | postponed
          After a comma: moved by Ada | seconded by Bo | present 31 | postal 4 (in the totals) | decision amend
                       places 2 | ballots 30 | blank 1 | candidates Ada and Bo | note: any text
        """;

    private const string Number = @"[0-9]+(\.[0-9]+)?";

    private static readonly string[] Sides = ["for", "against", "abstain"];

    private static readonly Dictionary<string, string> OtherKeys = new(StringComparer.OrdinalIgnoreCase)
    {
        ["in favour"] = "for",
        ["in favor"] = "for",
        ["abstaining"] = "abstain",
        ["abstained"] = "abstain",
        ["abstention"] = "abstain",
        ["abstentions"] = "abstain",
        ["spoilt"] = "blank",
        ["spoiled"] = "blank",
        ["proposed by"] = "moved by",
        ["nominated by"] = "moved by",
        ["moved"] = "moved by",
        ["seconded"] = "seconded by",
        ["by post"] = "postal",
        ["postal votes"] = "postal",
        ["by casting vote"] = "casting vote",
        ["elected by lot"] = "by lot",
    };

    private static readonly Dictionary<string, ItemOutcome> Outcomes = new(
        Enum.GetValues<ItemOutcome>().ToDictionary(one => $"{one}"),
        StringComparer.OrdinalIgnoreCase
    )
    {
        ["agreed without dissent"] = ItemOutcome.Agreed,
        ["unanimous"] = ItemOutcome.Agreed,
        ["carried unanimously"] = ItemOutcome.Agreed,
        ["elected unopposed"] = ItemOutcome.Unopposed,
        ["passed"] = ItemOutcome.Carried,
        ["no casting vote"] = ItemOutcome.Tied,
        ["no vote"] = ItemOutcome.Noted,
    };

    private static readonly string AnyKey = string.Join(
        '|',
        MeetingFields.Item.Keys.Concat(OtherKeys.Keys).OrderByDescending(key => key.Length)
    );

    /// <summary>A whole result takes the place of an earlier one. Anything else is added to it, as is "carried" to its figures.</summary>
    /// <exception cref="ByLawException">A part of the line is not understood.</exception>
    public static AgendaItem Read(AgendaItem item, string line)
    {
        var fresh = Add(item.WithoutResult(), line);
        var namesWinner = fresh.Outcome is ItemOutcome.Carried or ItemOutcome.Lost || fresh is { Outcome: null, Elected: not [] };
        if (namesWinner && item.HasFigures && !fresh.HasFigures)
            return Add(item with { Outcome = null, Elected = [] }, line);
        var isWhole = fresh.HasFigures
            ? fresh is { For: not null, Against: not null } || (fresh.IsElection && fresh.Candidates.All(one => one.Votes is not null))
            : fresh.HasResult && fresh.Outcome != ItemOutcome.Tied;
        return isWhole ? fresh : Add(item, line);
    }

    /// <summary>Whether a line says more than who moved an item, its words or a note.</summary>
    public static bool TouchesVote(AgendaItem item, string line) =>
        MeetingFields.CheckOf(Add(item.WithoutResult(), line)) != MeetingFields.CheckOf(item.WithoutResult());

    private static AgendaItem Add(AgendaItem item, string line)
    {
        var halves = ItemReader.Match(line, @"^(?<parts>.*?)((^|[,;])\s*(?<key>note|wording|motion)[: ](?<text>.*))?$").Groups;
        var parts = Regex.Split(
            halves["parts"].Value,
            @";|(?<![0-9]),|,(?![0-9]| *[0-9]+ *(?:,|$))",
            RegexOptions.None,
            Regex.InfiniteMatchTimeout
        );
        var (takesNewNames, isCorrection) = (item.Candidates is [], item.HasFigures);
        foreach (var part in JoinNames(item, parts.Select(part => part.Trim()).Where(part => part.Length > 0)))
        {
            var given = TotalsOf(item);
            item = AddPart(item, part, takesNewNames);
            if (!isCorrection && given.Except(TotalsOf(item)).FirstOrDefault() is { } replaced)
                throw new ByLawException($"\"{part}\" gives \"{replaced.Name}\" a second total. Give each once.");
        }
        if (item is { IsElection: true, Candidates: [] })
            item = item with { Candidates = Array.ConvertAll(item.Elected, name => new Nominee(name)) };
        return halves["key"].Success ? Set(item, halves["key"].Value, halves["text"].Value) : item;
    }

    // The comma in "Ada, Bo and Cy elected" starts no new part.
    private static List<string> JoinNames(AgendaItem item, IEnumerable<string> parts)
    {
        var joined = new List<string>();
        foreach (var part in parts.Reverse())
        {
            var isName =
                item.IsElection && !Outcomes.ContainsKey(part) && !ItemReader.Match(part, $@"[0-9=]|\b({AnyKey}|unopposed)\b").Success;
            if (isName && joined is [var next, ..] && ItemReader.Match(next, @" (elected|unopposed|by lot)$").Success)
                joined[0] = $"{part}, {next}";
            else
                joined.Insert(0, part);
        }
        return joined;
    }

    private static Nominee[] TotalsOf(AgendaItem item) =>
        Array.FindAll<Nominee>([.. item.Candidates, new("for", item.For), new("against", item.Against)], one => one.Votes is not null);

    private static AgendaItem AddPart(AgendaItem item, string part, bool takesNewNames)
    {
        if (Outcomes.TryGetValue(part, out var outcome))
            return item with { Outcome = outcome };
        if (Find($@"^(?<n>{Number})((\s*[-–/:]\s*|\s+to\s+|,?\s+)(?<n>{Number}))*$") is { } figures)
            return AddFigures(item, [.. figures["n"].Captures.Select(one => one.Value)]);
        if (Find($@"^((?<n>{Number}) (?<key>{AnyKey})( and | |$))+$|^((?<key>{AnyKey}) (?<n>{Number})( and | |$))+$") is { } sides)
            return sides["key"]
                .Captures.Zip(sides["n"].Captures)
                .Aggregate(item, (before, side) => Set(before, side.First.Value, side.Second.Value));
        if (Find(@"^(?<first>.+?)( and)? (?<second>seconded .+)$") is { } movers)
            return AddPart(AddPart(item, movers["first"].Value, takesNewNames), movers["second"].Value, takesNewNames);
        if (Find(@"^[\w.-]+=(yes|no)$") is not null)
            return item with { Exceptions = [.. item.Exceptions, .. new FieldValue("exceptions", part).Answers()] };
        if ((Find($@"^(?<key>{AnyKey})[\s:=]+(?<value>.+)$") ?? Find($@"^(?<value>.+?)\s+(?<key>{AnyKey})$")) is { } field)
            return Set(item, field["key"].Value, field["value"].Value);
        if (item.IsElection && Find(@"^(?<names>.+?)( elected)? unopposed$") is { } sole)
            return (takesNewNames ? Set(item, "candidates", sole["names"].Value) : Set(item, "elected", sole["names"].Value)) with
            {
                Outcome = ItemOutcome.Unopposed,
            };
        if (item.IsElection && Find($@"^(?<name>[^0-9]+?)[\s:=]+(?<n>{Number})$") is { } total)
            return AddTotal(item, total["name"].Value, total["n"].Value, takesNewNames);
        throw new ByLawException($"\"{part}\" is not understood. Write the result like one of these:\n{Help}");

        GroupCollection? Find(string pattern) => ItemReader.Match(part, pattern) is { Success: true } match ? match.Groups : null;
    }

    private static AgendaItem AddFigures(AgendaItem item, string[] figures)
    {
        if (!item.IsElection)
            return figures.Length is 2 or 3
                ? MeetingFields.Item.Set(item, Sides.Zip(figures).ToDictionary())
                : throw new ByLawException("Give the votes for, against and any abstentions, as in 25-2 or 25-2-3.");
        return figures.Length == item.Candidates.Length
            ? item with
            {
                Candidates =
                [
                    .. item.Candidates.Zip(figures, (one, votes) => one with { Votes = new FieldValue(one.Name, votes).Votes() }),
                ],
            }
            : throw new ByLawException("Give each candidate's name and votes, as in: Ada 16, Bo 14.");
    }

    private static AgendaItem AddTotal(AgendaItem item, string name, string figure, bool takesNewNames)
    {
        var total = new FieldValue(name, $"{name}={figure}").Nominees()[0];
        var isListed = Array.Exists(item.Candidates, one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (!isListed && (takesNewNames || new CandidateVotes(name, 0).IsNobody))
            return item with { Candidates = [.. item.Candidates, total] };
        var meant = item.CandidateCalled(total.Name);
        return item with
        {
            Candidates = Array.ConvertAll(item.Candidates, one => one.Name == meant ? one with { Votes = total.Votes } : one),
        };
    }

    private static AgendaItem Set(AgendaItem item, string typedKey, string value)
    {
        var key = OtherKeys.GetValueOrDefault(typedKey, typedKey.ToLowerInvariant());
        if (
            key is "moved by" or "seconded by" or "counted by"
            && ItemReader.Match(value, $@"\b(({AnyKey}) {Number}|{Number} ({AnyKey})\b|{Number}[-–]{Number})") is { Success: true } figure
        )
            throw new ByLawException($"Put a comma before \"{figure.Value}\".");
        var set = MeetingFields.Item.Set(item, key, MeetingFile.HoldsNames(key) ? ItemReader.NamesIn(value) : value);
        return key == "elected" ? set with { Elected = [.. item.Elected.Union(set.Elected)] } : set;
    }
}
