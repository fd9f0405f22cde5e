namespace Apparat.Sentences;

/// <summary>Finds the bodies of a text, and says of each mention with a name which of them it means.</summary>
internal sealed class BodyRegister
{
    private readonly OrderedDictionary<string, NamedBody> _byKey = [];
    private readonly Dictionary<NamedBody, NamedBody> _mergedInto = [];
    private readonly Dictionary<NamedBody, HashSet<NamedBody>> _counterparts = [];
    private readonly List<Mention> _mentions = [];
    private readonly HashSet<Mention> _chosen = [];

    public BodyRegister(List<LinkSentence> sentences)
    {
        foreach (var sentence in sentences)
        {
            foreach (var mention in sentence.Mentions)
                Register(mention, sentence.Index);
            sentence.Statements.ForEach(NoteRoles);
        }
    }

    /// <summary>The ordinary members, whether the text names them or not.</summary>
    public NamedBody Members { get; } = new(NameOf("Members")!, 0) { IsElectorate = true };

    /// <summary>In the order in which the text first names them.</summary>
    public List<NamedBody> Bodies => [.. _byKey.Values.Where(body => !_mergedInto.ContainsKey(body))];

    public static BodyName? NameOf(string words) =>
        NounPart.AllOf([.. Idioms.Respell(LinkTokenizer.Read(words))]) is [{ Nouns: [_, ..] } first, .. var rest]
            ? new(first, rest.FirstOrDefault())
            : null;

    public NamedBody? Find(BodyName? name) => name is not null && _byKey.TryGetValue(name.Key, out var body) ? Now(body) : null;

    /// <summary>Whether one sentence has them at the two ends of a power, so that they are hardly the same.</summary>
    public bool AreOpposed(NamedBody one, NamedBody other) =>
        _counterparts.TryGetValue(one, out var ends) && ends.Any(end => Now(end) == other);

    public void Merge(NamedBody alias, NamedBody into)
    {
        (alias, into) = (Now(alias), Now(into));
        if (alias == into)
            return;
        _mergedInto[alias] = into;
        foreach (var name in into == Members ? [] : alias.Names.ToArray())
            into.Add(name);
        (into.Acts, into.IsChosen) = (into.Acts || alias.Acts, into.IsChosen || alias.IsChosen);
    }

    /// <summary>Lets each mention follow the bodies that were merged.</summary>
    public void Refresh()
    {
        foreach (var mention in _mentions)
            mention.Body = mention.Body is null ? null : Now(mention.Body);
    }

    /// <summary>"Members of the Board" are that body. "Members of the club" and "full members" are the ordinary ones.</summary>
    public void FindMembers()
    {
        foreach (var mention in _mentions.Where(mention => mention is { SaysMembers: true, Sense: Sense.Name or Sense.Seats }))
        {
            mention.Body = mention.Body is { } own && AreItsSitters(mention, own) ? own : Members;
            if (mention.Body != Members && AreAllSeats(mention))
                mention.Body.IsChosen |= mention.Body.Head.Is(WordClass.Organisation);
        }
    }

    // A chapter is mostly an organisation. But "the General Chapter" is a body if it acts, and somebody chooses all its members.
    private bool AreItsSitters(Mention members, NamedBody body)
    {
        var areAllChosen =
            _chosen.Contains(members) && members is { IsPlural: true, Share: null, Name: { Modifiers: [_, ..], IsDefinite: true } };
        var hasSeats = areAllChosen || AreAllSeats(members) || !body.Head.Is(WordClass.Organisation | WordClass.People);
        return body.Head.Is(WordClass.Body | WordClass.Sitter) || body.IsChamber || ((body.Acts || body.IsChosen) && hasSeats);
    }

    // "The voters elect the 500 members of the House."
    private bool AreAllSeats(Mention members) => _chosen.Contains(members) && members is { IsDefinite: true, Share.Seats: > 1 };

    private NamedBody Now(NamedBody body) => _mergedInto.TryGetValue(body, out var other) ? Now(other) : body;

    private void Register(Mention mention, int sentence)
    {
        if (mention.Name is { } name)
        {
            var meant = name.PointsBack
                ? _mentions.TakeLast(ReferenceResolver.Memory).LastOrDefault(earlier => earlier.Body?.Head == name.Head)?.Body
                : null;
            mention.Body = meant ?? _byKey.GetValueOrDefault(name.Key);
            mention.Body?.Add(name);
            mention.Body ??= _byKey[name.Key] = new(name, sentence);
            mention.Body.HasSeats |= mention.IsSeats || mention.Size is not null;
        }

        _mentions.Add(mention);
    }

    private void NoteRoles(VerbClause statement)
    {
        if (statement.Act < VerbMeaning.Govern)
            return;
        var (agents, patients) = (Named(statement.Agents), statement.Act == VerbMeaning.Choose ? Named(statement.Patients) : []);
        _chosen.UnionWith(statement.Act == VerbMeaning.Choose ? statement.Patients : []);
        agents.ForEach(agent => agent.Acts = true);
        // A branch sends delegates, but papers are sent and returned too.
        var takesThings = statement.Verb is "send" or "return";
        patients.ForEach(patient => patient.IsChosen |= statement.IsAsserted && (!takesThings || patient.Head.Is(WordClass.Somebody)));
        agents.ForEach(agent => Oppose(agent, patients));
        patients.ForEach(patient => Oppose(patient, agents));

        static List<NamedBody> Named(List<Mention> mentions) =>
            [.. mentions.Where(one => one is { Sense: Sense.Name, SaysMembers: false }).Select(one => one.Body!)];
    }

    private void Oppose(NamedBody body, List<NamedBody> others)
    {
        _counterparts.TryAdd(body, []);
        _counterparts[body].UnionWith(others);
    }
}
