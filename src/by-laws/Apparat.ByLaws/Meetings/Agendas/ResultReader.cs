using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>
/// Reads a result as it is typed in one line: "25-2-3, carried as amended, moved by Ada". It takes out the figures and the fields.
/// All other words are what the chair declared, so none is refused or lost.
/// </summary>
internal sealed class ResultReader
{
    public const string Help = """
          What the chair declared, in your own words, with or without figures:
                       carried as amended, 2 against | referred to the committee | no candidate | Ada elected unopposed
          Or figures:  25-2-3 (for, against, abstaining) | 14-14, casting vote for
                       Ada 16, Bo 14, none of these 1 | Ada 15, Bo 15, Ada by lot
          More votes:  amendment to leave out the bar: 5-12, then 15-2 | 8-8, then 7-5
          After a comma: moved by Ada | seconded by Bo | present 31 (with any guests) | postal 4 (in the totals)
                       decision amend | places 2 | ballots 30 | blank 1 | candidates Ada and Bo | counted by ranked ballot
          At the end:  note: any text | result: any text, which is kept word for word
        """;

    private const string Number = @"[0-9]+(\.[0-9]+)?";
    private const string Tally = $@"(?<n>{Number})(( votes?)?(\s*[-–/:]\s*|\s+to\s+|,?\s+)(?<n>{Number}))";
    private const string Elects = $"((unanimously|duly) )?((re-?)?(elected|appointed)|returned|acclaimed|{DeclaredWords.VotedIn})";
    private const string Moves = "moved|seconded|proposed";
    private const string Manner = "(a )?(show of hands|(secret |written |paper )?ballot|roll[- ]call( vote)?|voice vote|poll|division)";

    private static readonly string[] Sides = ["for", "against", "abstain"];

    private static readonly Dictionary<string, string> OtherKeys = new(StringComparer.OrdinalIgnoreCase)
    {
        ["in favour"] = "for",
        ["in favor"] = "for",
        ["yes"] = "for",
        ["aye"] = "for",
        ["ayes"] = "for",
        ["yea"] = "for",
        ["yeas"] = "for",
        ["no"] = "against",
        ["noes"] = "against",
        ["nay"] = "against",
        ["nays"] = "against",
        ["opposed"] = "against",
        ["abstaining"] = "abstain",
        ["abstained"] = "abstain",
        ["abstains"] = "abstain",
        ["abstention"] = "abstain",
        ["abstentions"] = "abstain",
        ["spoilt"] = "blank",
        ["spoiled"] = "blank",
        ["seats"] = "places",
        ["by post"] = "postal",
        ["postal votes"] = "postal",
        ["proposed by"] = "moved by",
        ["nominated by"] = "moved by",
        ["moved"] = "moved by",
        ["proposed"] = "moved by",
        ["seconded"] = "seconded by",
        ["by casting vote"] = "casting vote",
        ["elected by lot"] = "by lot",
    };

    private const string KeyOfText =
        "moved by|seconded by|proposed by|nominated by|moved|proposed|seconded|decision|candidates|counted by|exceptions";

    private static readonly string KeyOfNumber = string.Join(
        '|',
        MeetingFields
            .Attendance.Keys.Concat([.. Sides, "places", "none of these", "blank", "ballots", "postal"])
            .SelectMany(key => OtherKeys.Keys.Where(other => OtherKeys[other] == key).Append(key))
            .OrderByDescending(key => key.Length)
    );

    private readonly List<string> _declared = [];
    private readonly bool _takesNewNames;
    private AgendaItem _item;

    // Whether the line elects all who stand, as "elected en bloc, 18-1" does.
    private bool _electsAll;

    private ResultReader(AgendaItem item) => (_item, _takesNewNames) = (item, item.Vote.Candidates is []);

    private ItemVote Vote
    {
        get => _item.Vote;
        set => _item = _item with { Vote = value };
    }

    private bool IsElection => _item.IsElection && !Vote.IsAmendment;

    /// <summary>Whole figures take the place of earlier ones, and a declaration that of an earlier one. Anything else is added.</summary>
    /// <exception cref="ByLawException">Its figures do not fit the item.</exception>
    public static AgendaItem Read(AgendaItem item, string line)
    {
        var (before, fresh) = (item.Vote, new ResultReader(item with { Vote = item.Vote.WithoutResult() }).Add(line));
        var vote = fresh.Vote;
        // Some may have dropped out before a further ballot.
        if (item.Earlier.Exists(one => one.HasAllTotals) && !before.HasResult && vote.Candidates.Count(one => one.Votes is not null) > 1)
            return fresh with { Vote = vote with { Candidates = Array.FindAll(vote.Candidates, one => one.Votes is not null) } };
        if (!IsWhole(vote))
            return new ResultReader(vote.IsDeclared ? item with { Vote = before with { Declared = null, Elected = [] } } : item).Add(line);
        var wereUnreadFigures = before is { Declared: { } words, Words.Sense: DeclaredSense.Unknown } && LooksLikeFigures(words);
        var keepsDeclaration =
            !vote.IsDeclared && !wereUnreadFigures && before.Words.Sense != DeclaredSense.NotPut && !line.Contains("not declared");
        return keepsDeclaration ? fresh with { Vote = vote with { Declared = before.Declared, Elected = before.Elected } } : fresh;
    }

    /// <summary>The last vote of an item with the figures and the winners that stand in its declaration, as in a file or a form. The words stay.</summary>
    public static ItemVote Understand(AgendaItem item)
    {
        var vote = item.Vote;
        if (
            vote.Declared is not { } words
            || !(item.IsElection || words.Any(char.IsAsciiDigit))
            || vote.Words.Sense == DeclaredSense.Unknown
        )
            return vote;
        try
        {
            var read = new ResultReader(item with { Vote = vote with { Declared = null, Elected = [] } }).Add(words).Vote;
            // Words that name another winner correct those who were picked. For several places, they add to them.
            var namesOthers = read.Elected is not [] && read.Winners.Except(vote.Elected is [] ? [] : vote.Winners).Any();
            if (!namesOthers || !item.IsForOnePlace)
                read = read with { Elected = [.. vote.Elected.Union(namesOthers ? read.Elected : [])] };
            var tellsMore = read.Figures.Count() > vote.Figures.Count() || namesOthers;
            return tellsMore && !vote.Figures.Except(read.Figures).Any()
                ? read with
                {
                    Declared = words,
                    MovedBy = vote.MovedBy,
                    SecondedBy = vote.SecondedBy,
                    CountedBy = vote.CountedBy,
                }
                : vote;
        }
        catch (ByLawException)
        {
            // Then they are only words.
            return vote;
        }
    }

    /// <summary>Whether a line is a result by itself, and not the one that the item has.</summary>
    public static bool IsAnotherResult(AgendaItem item, string line)
    {
        var fresh = new ResultReader(item with { Vote = item.Vote.WithoutResult() }).Add(line).Vote;
        var isSame =
            fresh.Candidates.SequenceEqual(item.Vote.Candidates) && (fresh.For, fresh.Against) == (item.Vote.For, item.Vote.Against);
        var hasSeveralTotals = fresh.Candidates.Count(one => one.Votes is not null) > 1;
        return (IsWhole(fresh) || hasSeveralTotals) && !(isSame && fresh.Words.Sense != DeclaredSense.NotPut);
    }

    /// <summary>Whether a line says more than who moved an item, its words or a note.</summary>
    public static bool TouchesVote(AgendaItem item, string line)
    {
        var blank = item with { Vote = item.Vote.WithoutResult() };
        return MeetingFields.CheckOf(new ResultReader(blank).Add(line).Vote) != MeetingFields.CheckOf(blank.Vote);
    }

    /// <summary>Capitals tell a name from "nobody was" and "all three".</summary>
    public static bool IsName(string words) =>
        LooksLikeName(words)
        && Find(words, $@"[0-9=]|\b(not|no|nobody|none|all|both|the|slate|unanimously|duly|withdrew|withdraws|declined|{KeyOfText})\b")
            is null
        && DeclaredWords.Of(words).Sense == DeclaredSense.Unknown;

    /// <summary>Whether some words say how a vote was taken, as "show of hands" does.</summary>
    public static bool IsManner(string words) => Find(words, $"^{Manner}$") is not null;

    public static bool LooksLikeFigures(string words) =>
        ItemReader.Match(words, $@"(?<![0-9-])[0-9]{{1,3}}(\s*[-–]\s*| to )[0-9]{{1,3}}(?![0-9-])|[0-9] (votes?|{KeyOfNumber})\b").Success;

    private static bool IsWhole(ItemVote vote)
    {
        var needsNoFigures = vote.Words is { Sense: DeclaredSense.NotPut } or { IsUnanimous: true };
        return vote.HasAllFigures || (needsNoFigures && !vote.HasFigures);
    }

    private AgendaItem Add(string line)
    {
        if (ResultLine.SplitOffWords(line) is ("", [_, ..] words))
        {
            var at = words.IndexOfAny([':', ' ']);
            return MeetingFields.Item.Set(_item, words[..at].ToLowerInvariant(), words[(at + 1)..]);
        }
        _electsAll = IsElection && ResultLine.PartsOf(line).Any(part => DeclaredWords.Of(part).ElectsAll);
        var isCorrection = Vote.HasFigures;
        // Totals may name somebody whom only this line makes a candidate.
        var parts = JoinNames(ResultLine.PartsOf(TakeAmendment(line)));
        foreach (var part in parts.OrderBy(one => !one.StartsWith("candidates", StringComparison.OrdinalIgnoreCase)))
        {
            var given = Totals();
            AddPart(part);
            if (!isCorrection && given.Except(Totals()).FirstOrDefault() is { } replaced)
                throw new ByLawException($"\"{part}\" gives \"{replaced.Name}\" a second total. Give each once.");
        }
        if (_declared is not [] && !(_declared is ["elected"] && Vote.Elected is not []))
            Set("result", string.Join(", ", _declared));
        if (IsElection && Vote.Candidates is [])
            Vote = Vote with { Candidates = Array.ConvertAll(Vote.Elected, name => new Nominee(name)) };
        return _item;
    }

    // "amendment to leave out the bar: 5-12", "amendment: leave out the bar, 5-12" or "amendment lost". Gives the rest.
    private string TakeAmendment(string line)
    {
        if (!Vote.IsAmendment || Find(line, @"^(the |an )?amendment\b[\s:,]*(was )?(?<rest>.*)$") is not { } found)
            return line;
        var rest = found["rest"].Value;
        var beginsWithResult = Find(rest, $@"^({DeclaredWords.Outcome}|withdrawn|[0-9]|({KeyOfText})\b|$)") is not null;
        if (
            (
                Find(rest, @"^(?<words>.+)(?<!result):\s(?<rest>.+)$")
                ?? (
                    beginsWithResult
                        ? null
                        : Find(
                            rest,
                            $@"^(?<words>.+?)([,;]\s*(?<rest>({DeclaredWords.Outcome}|withdrawn|{Tally}|[0-9]+ for|{KeyOfText})\b.*))?$"
                        )
                )
            )
            is not { } halves
        )
            return rest;
        Set(MeetingFields.Amendment, halves["words"].Value);
        return halves["rest"].Value;
    }

    // The comma in "Ada, Bo and Cy elected" starts no new part.
    private List<string> JoinNames(IEnumerable<string> parts)
    {
        var joined = new List<string>();
        foreach (var part in parts.Reverse())
        {
            if (
                IsElection
                && joined is [var next, ..]
                && Find(next, $@" ({Elects}|unopposed|by lot)\b") is not null
                && AreNames(part)
                && AreNames(next.Split(' ')[0])
            )
                joined[0] = $"{part}, {next}";
            else
                joined.Insert(0, part);
        }
        return joined;
    }

    private bool AreNames(string text) =>
        ItemReader
            .NamesIn(text)
            .Split('\n', StringSplitOptions.TrimEntries)
            .All(name => Vote.FindCandidate(name) is not null || IsName(name));

    // Each word has a capital, but for "van" and its like. One or two words may all lack it, as on a phone.
    private static bool LooksLikeName(string text) =>
        text.Split(' ') is var words
        && (
            words.All(word => word is not [>= 'a' and <= 'z', _, _, _, ..]) && words[^1] is not [>= 'a' and <= 'z', ..]
            || (words.Length <= 2 && !text.Any(char.IsUpper))
        );

    private Nominee[] Totals() =>
        Array.FindAll<Nominee>([.. Vote.Candidates, new("for", Vote.For), new("against", Vote.Against)], one => one.Votes is not null);

    private void AddPart(string part)
    {
        if (Find(part, @"^result[:= ]\s*(?<value>.+)$") is { } result)
        {
            _declared.Add(result["value"].Value);
            return;
        }
        if (TakeFigures(part) || TakeField(part) || (IsElection && TakeCandidates(part)))
            return;
        if (part.Any(char.IsAsciiDigit) && part.Contains(',') && !part.Any(char.IsLetter))
            throw new ByLawException($"\"{part}\" can be read in several ways. Write figures as in 25-2-3, and 1200 without a comma.");
        _declared.Add(part);
    }

    private bool TakeFigures(string part)
    {
        if (Vote.For is not null && part.ToLowerInvariant() is "none against" or "nil against" or "none opposed")
            part = "0 against";
        if (Find(part, $@"^\(?{Tally}*\)?\.?$") is { } tally)
        {
            AddTally([.. tally["n"].Captures.Select(one => one.Value)]);
            return true;
        }
        var sides =
            $@"^(with |and )?(((?<n>{Number}) (votes? )?(?<key>{KeyOfNumber})( and | |\.?$))+|((?<key>{KeyOfNumber})[\s:=]+(?<n>{Number})( and | |\.?$))+)$";
        if (Find(part, sides) is { } named)
        {
            foreach (var (key, votes) in named["key"].Captures.Zip(named["n"].Captures))
                Set(key.Value, votes.Value);
            return true;
        }
        var beside = Find(
            part,
            $@"^(?<words>{DeclaredWords.Outcome}|(the |main )*motion)[\s:]+(by |with |on )?(a vote of )?\(?(?<figures>[0-9].*?)\)?\.?$"
        ) ?? Find(part, $@"^(?<figures>[0-9].*?) (?<words>{DeclaredWords.Outcome})$");
        if (beside?["figures"].Value is not { } figures || (Find(figures, $"^{Tally}+$") ?? Find(figures, sides)) is null)
            return false;
        if (AreNoPlainVotes(beside["words"].Value, figures))
            return false;
        _declared.AddRange(Find(beside["words"].Value, "motion$") is null ? [beside["words"].Value] : []);
        return TakeFigures(figures);
    }

    // "Adopted 2027-28" gives years, and "rejected by 12 votes to 5" may give either side first.
    private static bool AreNoPlainVotes(string words, string figures) =>
        Find(figures, "^(19|20)[0-9]{2}[-–/](20)?[0-9]{2}$") is not null
        || (
            DeclaredWords.Of(words).Sense == DeclaredSense.Lost
            && Find(figures, "^(?<first>[0-9]{1,9})( votes?)? to (?<second>[0-9]{1,9})$") is { } sides
            && new FieldValue("", sides["first"].Value).Votes() > new FieldValue("", sides["second"].Value).Votes()
        );

    private bool TakeField(string part)
    {
        if (Find(part, @"^(?<first>.+?)( and)? (?<second>seconded .+)$") is { } movers && Find(part, @"\bnot seconded") is null)
        {
            AddPart(movers["first"].Value);
            AddPart(movers["second"].Value);
        }
        else if (Find(part, @"^[\w.-]+=(yes|no)$") is not null)
            Vote = Vote with { Exceptions = [.. Vote.Exceptions, .. new FieldValue("exceptions", part).Answers()] };
        else if (Find(part, $"^(by|on) (?<value>{Manner})$") is { } manner)
            Set("counted by", manner["value"].Value);
        else if (part.ToLowerInvariant() is "no casting vote")
            Set("casting vote", ItemVote.NoCastingVote);
        else if (part.ToLowerInvariant() is "stands" or "it stands")
            Set("stands", "yes");
        else if (part.ToLowerInvariant() is "not declared")
            Vote = Vote with { Declared = null, Elected = [] };
        else if (FieldIn(part) is { } field)
            Set(field["key"].Value, field["value"].Value);
        else
            return false;
        return true;
    }

    private GroupCollection? FieldIn(string part) =>
        Find(part, @"^(?<key>decision)[\s:=]+(?!deferred|postponed|reserved)(?<value>[\w.-]+)$")
        ?? Find(part, @"^(?<key>(by )?casting vote)[\s:=]+(?<value>for|against)$")
        ?? Find(part, $@"^(?!decision|({Moves})(?! by\b))(?<key>{KeyOfText})[\s:=]+(?<value>.+)$")
        ?? MoverIn(part)
        ?? (
            IsElection
            && (
                Find(part, @"^(?<key>by lot|casting vote)[\s:=]+(?<value>.+)$")
                ?? Find(part, @"^(?<value>.+?)\s+(?<key>(elected )?by lot|(by )?casting vote)$")
            )
                is { } tie
            && Vote.HasFigures
            && AreNames(tie["value"].Value)
                ? tie
                : null
        );

    // Without "by", only names are movers: "Ada moved", but not "a motion to table was moved" or "moved to next month".
    private static GroupCollection? MoverIn(string part) =>
        (Find(part, $@"^(?<key>{Moves})[\s:=]+(?<value>.+)$") ?? Find(part, $@"^(?<value>.+?)\s+(?<key>{Moves})$")) is { } found
        && Find(found["value"].Value, @"\b(not|to|that|on|was|were|is|be|been|motion)\b") is null
        && ItemReader.NamesIn(found["value"].Value).Split('\n', StringSplitOptions.TrimEntries).All(LooksLikeName)
            ? found
            : null;

    private bool TakeCandidates(string part)
    {
        var winners = Find(part, $@"^(?<names>.+?)( (was|were|is|are))?( declared)? (?<words>({Elects}|unopposed|by acclamation)\b.*)$")
            ?? (Vote.Elected is [] ? Find(part, @"^(?<words>elected)[\s:=]+(?!by |on |as |en |with|un|nem |for )(?<names>.+)$") : null);
        var names = winners?["names"].Value ?? part;
        if (
            winners is null
                ? ItemReader.NamesIn(part).Split('\n').All(name => Vote.FindCandidate(name.Trim()) is not null)
                : AreNames(names)
        )
        {
            Set("elected", names);
            AddAfterNames(winners?["words"].Value ?? "elected");
            return true;
        }
        if (Find(part, $@"^(?<name>[^0-9]+?)[\s:=(]+(?<n>{Number})( votes?)?\)?$") is not { } total)
            return false;
        var name = total["name"].Value;
        if (Vote.FindCandidate(name) is null && DeclaredWords.Of(name).Sense != DeclaredSense.Unknown)
            return false;
        AddTotal(name, total["n"].Value);
        return true;
    }

    // These words follow the names of the winners, so they stand before any others.
    private void AddAfterNames(string words)
    {
        if (!TakeFigures(words) && !_declared.Contains(words))
            _declared.Insert(0, words);
    }

    // In an election, figures are the totals of its candidates. Where nobody stands against them, they may be for and against.
    private void AddTally(string[] figures)
    {
        var people = Math.Max(Vote.People.Length, Vote.Elected.Length);
        var isUncontested =
            people <= (Vote.Places ?? 1) || (Vote.Places is null && _item.Earlier.IsEmpty && ItemReader.IsPlural(_item.Title));
        if (IsElection && figures.Length == Vote.Candidates.Length && !(isUncontested && _electsAll && figures.Length > 1))
            Vote = Vote with
            {
                Candidates =
                [
                    .. Vote.Candidates.Zip(figures, (one, votes) => one with { Votes = new FieldValue(one.Name, votes).Votes() }),
                ],
            };
        else if (IsElection && !isUncontested)
            throw new ByLawException("Give each candidate's name and votes, as in: Ada 16, Bo 14.");
        else if (figures.Length is 2 or 3)
            Vote = MeetingFields.Vote.Set(Vote, Sides.Zip(figures).ToDictionary());
        else
            throw new ByLawException("Give the votes for, against and any abstentions, as in 25-2 or 25-2-3.");
    }

    private void AddTotal(string name, string figure)
    {
        var total = new FieldValue(name, $"{name}={figure}").Nominees()[0];
        var isListed = Array.Exists(Vote.Candidates, one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (!isListed && (_takesNewNames || new CandidateVotes(name, 0).IsNobody))
        {
            Vote = Vote with { Candidates = [.. Vote.Candidates, total] };
            return;
        }
        var meant = Vote.CandidateCalled(total.Name);
        Vote = Vote with
        {
            Candidates = Array.ConvertAll(Vote.Candidates, one => one.Name == meant ? one with { Votes = total.Votes } : one),
        };
    }

    private void Set(string typedKey, string value)
    {
        var key = OtherKeys.GetValueOrDefault(typedKey, typedKey.ToLowerInvariant());
        if (
            key is "moved by" or "seconded by" or "counted by"
            && ItemReader.Match(value, $@"\b(({KeyOfNumber}) {Number}|{Number} ({KeyOfNumber})\b|{Number}[-–]{Number})")
                is { Success: true } figure
        )
            throw new ByLawException($"Put a comma before \"{figure.Value}\".");
        var before = Vote;
        Vote = MeetingFields.Vote.Set(Vote, key, MeetingFile.HoldsNames(key) ? ItemReader.NamesIn(value) : value);
        // For several places, the lot tells of only some of the winners.
        if (typedKey.Equals("elected by lot", StringComparison.OrdinalIgnoreCase) && _item.IsForOnePlace)
            Set("elected", value);
        if (key == "elected")
            Vote = Vote with { Elected = [.. before.Elected.Union(Vote.Elected)] };
        if (key == "candidates")
            Vote = Vote with { Candidates = [.. Vote.Candidates.Select(one => one with { Votes = one.Votes ?? TotalBefore(one.Name) })] };

        decimal? TotalBefore(string name)
        {
            var gone = before.Candidates.ExceptBy(Vote.Candidates.Select(one => one.Name), one => one.Name);
            var mended = gone.Where(one => one.MayBeMendedTo(name)).ToList() is [var only] ? only : null;
            var heirs = Vote.Candidates.ExceptBy(before.Candidates.Select(one => one.Name), one => one.Name);
            var isOnlyHeir = heirs.Count(one => mended?.MayBeMendedTo(one.Name) == true) == 1;
            return (Array.Find(before.Candidates, one => one.Name == name) ?? (isOnlyHeir ? mended : null))?.Votes;
        }
    }

    private static GroupCollection? Find(string text, string pattern) =>
        ItemReader.Match(text, pattern) is { Success: true } match ? match.Groups : null;
}
