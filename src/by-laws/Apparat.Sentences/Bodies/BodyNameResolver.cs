using static Apparat.Sentences.MembershipAndTitleWordings;

namespace Apparat.Sentences;

/// <summary>Decides which of the names in a document mean the same body, which body governs, and what the members are called.</summary>
internal sealed class BodyNameResolver
{
    private readonly BodyDirectory _who = new();
    private readonly List<BodyNameCandidate> _names;
    private readonly Dictionary<string, BodyNameCandidate> _byKey;
    private readonly ILookup<string, BodyNameCandidate> _byNoun;

    private BodyNameResolver(IReadOnlyList<Token[]> sentences)
    {
        _names = BodyNameCandidate.In(sentences);
        _byKey = _names.ToDictionary(n => n.Key);
        _byNoun = _names.ToLookup(n => n.Noun);
    }

    public static BodyDirectory Of(IReadOnlyList<Token[]> sentences)
    {
        var census = new BodyNameResolver(sentences);
        census.FindMembership(sentences);
        census.FindCommittees();
        census.FindSeatHolders();
        census.FindGoverning(sentences);
        census.FindOffices(sentences);
        return census._who;
    }

    private void FindMembership(IReadOnlyList<Token[]> sentences)
    {
        var members = sentences.Any(NoMembers.IsIn) ? 0 : sentences.Count(OfMembers.IsIn);
        var words = sentences
            .SelectMany(s => s.Where((word, at) => NamesPeople(word, next: s.At(at + 1))))
            .CountBy(t => t.Symbol)
            .ToDictionary();
        var other = BodyNouns.Electorates.MaxBy(n => words.GetValueOrDefault(n) * (n == "voter" ? 3 : 1))!;
        var others = words.GetValueOrDefault(other);
        // Where nothing shows that members meet or vote, the word may mean those of a committee, and counts for less.
        if (others > 1 && others * (others > members * 4 ? 3 : 1) > words.GetValueOrDefault("member"))
        {
            var (one, isGroup) = (Writing.Capital(other), other is "faculty" or "congregation");
            _who.Membership = _who.Add(
                new(isGroup ? one : Inflection.Plural(one), BodyKind.Membership, other) { Each = isGroup ? $"{one} Member" : one }
            );
            _who.Call(_who.Membership, other, one);
        }
        else if (members > 0)
        {
            _who.Membership = _who.Add(new("Members", BodyKind.Membership, "member") { Each = "Member" });
            if (others > 0 && other is "congregation" or "voter" or "shareholder" or "owner")
                _who.Call(_who.Membership, other, Writing.Capital(other));
        }
        _who.Membership?.HasRole = true;
        _who.MayHaveVotelessMembers =
            _who.Membership is null && sentences.Any(s => NoMembers.Find(s)?.Words.Has("voting", "statutory") == true);
        // A class of members is a body of its own only if it chooses someone.
        foreach (
            var tokens in sentences.Where(s =>
                s is [{ IsCapital: true }, { Symbol: "member", IsCapital: true }, ..] && ClassChooses.At(s, 0) is not null
            )
        )
        {
            var (key, one) = (BodyDirectory.KeyOf(tokens[..2]), $"{ScenarioPhraseWriter.InName(tokens[0])} Member");
            if (
                _who.Find(key) is null
                && !_byKey.ContainsKey(tokens[0].Symbol)
                && !WordLists.SmallWords.Contains(tokens[0].Symbol)
                && !tokens[0].Text.All(char.IsUpper)
            )
                _who.Call(_who.Add(new(Inflection.Plural(one), BodyKind.Membership, "member") { Each = one }), key, one);
        }
    }

    // In "the faculty liaison" the faculty only describes somebody else.
    private static bool NamesPeople(Token word, string next) =>
        word is { Symbol: "faculty", Article.Symbol: "the" }
            ? !next.Any(char.IsLetter)
                || WordLists.SmallWords.Contains(next)
                || WordLists.Verbs.Contains(next)
                || next is "may" or "meeting"
            : (word.IsPlural || word.Symbol == "congregation") && !BodyNouns.Offices.Contains(next);

    private void FindCommittees()
    {
        foreach (var names in _byNoun.Where(g => BodyNouns.Committees.Contains(g.Key) || BodyNouns.Meetings.Contains(g.Key)))
        {
            var kind = BodyNouns.Meetings.Contains(names.Key) ? BodyKind.Meeting : BodyKind.Committee;
            if (_byKey.GetValueOrDefault(names.Key) is { } bare && MeansOneBody(bare))
            {
                var full = names.FirstOrDefault(n => n is { Before: [], After: [{ Symbol: "of" }, _] })
                    ?? names.FirstOrDefault(n => IsFullNameOf(bare, n));
                var body = Declare(
                    full is not null && (bare.IsPlural || (full.After is [] && full.Count * 3 >= bare.Count)) ? full : bare,
                    kind
                );
                Call(body, bare);
                Call(body, full ?? bare);
            }
            foreach (var name in names.Where(n => !n.IsBare))
                Call(
                    (name.Before is ["governing" or "organisation"] ? _who.Find(name.Noun) : null)
                        ?? ShorterName(name)
                        ?? Declare(name, kind),
                    name
                );
        }
        if (_byKey.GetValueOrDefault("executive") is { } executive)
            Call(
                _who.Find("executive committee")
                    ?? _who.Find("executive board")
                    ?? _who.Find("executive council")
                    ?? Declare(executive, BodyKind.Committee),
                executive
            );
        var unnamed = _who.Find("committee") is null ? "Committee" : "Subcommittee";
        _who.UnnamedCommittee = _who.Find("standing committee")
            ?? _who.Add(new(Inflection.Plural(unnamed), BodyKind.Committee, "committee") { Each = $"{unnamed} Member" });
    }

    // Next to a board, "the committee" is whichever was named last.
    private bool MeansOneBody(BodyNameCandidate bare) =>
        bare.Noun == "committee"
            ? !bare.IsPlural && Uses("committee") > 2 * (Uses("board") + Uses("council") + Uses("senate") + BodyNouns.SeatHolders.Sum(Uses))
            : bare.Noun != "executive";

    private int Uses(string noun) => _byNoun[noun].Sum(n => n.Count);

    private static bool IsFullNameOf(BodyNameCandidate bare, BodyNameCandidate name) =>
        !name.IsBare
        && !name.IsPlural
        && !name.Before.Except(BodyNouns.Ruling).Any(BodyNouns.Contrasts.Contains)
        && (
            name.Before.Any(BodyNouns.Ruling.Contains)
            || (name.Count > 1 && name.Count * 2 >= bare.Count)
            || name.ShortNames.Exists(s => s.At(0) == bare.Noun)
            || bare.Noun is not ("committee" or "board")
        );

    private void FindSeatHolders()
    {
        foreach (var name in _names.Where(n => n.After is [{ Symbol: "of" }, var held] && BodyNouns.SeatHolders.Contains(held.Symbol)))
            NameHolders(_who.Find(name.Key)!, name.After[1].Symbol);
        foreach (
            var name in _names.Where(n =>
                BodyNouns.SeatHolders.Contains(n.Noun) && n.After is [] && (n.Before is [] or ["organisation"] || n.Noun == "senator")
            )
        )
        {
            var seat = name.Noun switch
            {
                "senator" => Main("senate"),
                "councillor" or "councilor" => Main("council"),
                "elder" or "deacon" => _who.Find($"{name.Noun} board"),
                _ => _who.Find("board") is { } board
                && (name.Noun == "director" || (name.Count * 2 > board.Mentions && board.Name == "Board"))
                    ? board
                    : null,
            };
            var body = _who.Find(name.Noun)
                ?? (seat is { Each: null } ? seat : null)
                ?? Declare(name, name.IsPlural ? BodyKind.Committee : BodyKind.Office);
            body.Mentions += name.Count;
            if (body.IsCommittee)
                NameHolders(body, name.Noun);
            Call(body, name);
        }
        foreach (var body in _who.All.Where(b => b.IsCommittee))
            body.Each ??= $"{(Inflection.IsPlural(body.Name) ? body.Name.TrimEnd('s') : body.Name)} Member";
    }

    private KnownBody? Main(string noun) => _who.Find(noun) ?? _who.All.Find(b => b.Noun == noun);

    private void NameHolders(KnownBody body, string noun)
    {
        if (_who.Find(noun) is not null)
            return;
        body.Each = Writing.Capital(noun);
        _who.Call(body, noun, Inflection.Plural(body.Each));
    }

    private void FindGoverning(IReadOnlyList<Token[]> sentences)
    {
        // Short names such as "TSC" were not known when the names were counted.
        foreach (var word in sentences.SelectMany(s => s).Where(t => t.IsCapital && !_byKey.ContainsKey(t.Symbol)))
            _who.Find(word.Symbol)?.Mentions += 1;
        _who.Governing = _who.All.Where(b => b is { IsCommittee: true, Mentions: > 0 }).MaxBy(b => b.Mentions);
        _who.Governing?.HasRole = true;
    }

    private void FindOffices(IReadOnlyList<Token[]> sentences)
    {
        var groups = sentences
            .SelectMany(s =>
                s.Where((_, i) => s.At(i + 1) == "member" || s.At(i + 2) == "consist" || s.At(i - 2) == "member" || s.At(i - 3) == "member")
            )
            .Select(t => t.Symbol)
            .ToHashSet();
        var titles = new Dictionary<string, string>();
        foreach (var match in sentences.Where(s => s.Has("officer")).SelectMany(SecondTitle.All))
            titles.TryAdd(BodyDirectory.KeyOf(match["title"]), BodyDirectory.KeyOf(match["office"]));
        var offices = _names.Where(n => !BodyNouns.Committees.Contains(n.Noun) && _who.Find(n.Key) is null);
        foreach (var same in offices.GroupBy(WithoutOwner).Where(g => g.Key != "officer"))
        {
            var first = same.First();
            var isGroup =
                !BodyNouns.Offices.Contains(first.Noun) && !BodyNouns.SeatHolders.Contains(first.Noun) && groups.Contains(first.Noun);
            var body = _who.Find(same.Key)
                ?? _who.Find(titles.GetValueOrDefault(same.Key, ""))
                ?? ShorterName(first)
                ?? Declare(first, isGroup ? BodyKind.Committee : BodyKind.Office);
            foreach (var name in same)
                Call(body, name);
        }
        if (
            (_who.Find("president"), _who.Find("chair")) is var (president, chair)
            && (president?.Mentions * 2 > chair?.Mentions ? president : chair ?? president) is { Each: null } head
        )
            head.Of = _who.Governing;
    }

    private string WithoutOwner(BodyNameCandidate name) =>
        name.Before is [var first, ..] && (BodyNouns.Owning.Contains(first) || (_who.Find(first) is { } owner && owner == _who.Governing))
            ? name.Key[(first.Length + 1)..]
        : name.After is [_, { Symbol: "record" }] ? name.Noun
        : name.Key;

    // "The Riverside Steering Committee" once, and "the Steering Committee" from then on.
    private KnownBody? ShorterName(BodyNameCandidate name)
    {
        var words = name.Key.Split(' ');
        for (var skip = 0; skip <= name.Before.Length && skip < words.Length - 1; skip++)
        {
            if (_who.Find(string.Join(' ', words[skip..])) is { } body)
                return body;
            if (BodyNouns.Contrasts.Contains(words[skip]))
                break;
        }
        return null;
    }

    private KnownBody Declare(BodyNameCandidate name, BodyKind kind) =>
        _who.Find(name.Key)
        ?? _who.Add(
            new(name.Spelt(name.IsPlural), kind == BodyKind.Meeting && _who.Membership is null ? BodyKind.Committee : kind, name.Noun)
            {
                Each = name.IsPlural && !BodyNouns.Committees.Contains(name.Noun) ? name.Spelt(plural: false) : null,
                Of = kind == BodyKind.Meeting ? _who.Membership : null,
            }
        );

    private void Call(KnownBody body, BodyNameCandidate name)
    {
        if (_who.Find(name.Key) is null)
            body.Mentions += name.Count;
        _who.Call(body, name.Key, name.Spelt(name.IsPlural));
        foreach (var other in name.ShortNames)
            _who.Call(body, BodyDirectory.KeyOf(other), string.Join(' ', other.Select(ScenarioPhraseWriter.InName)));
    }
}
