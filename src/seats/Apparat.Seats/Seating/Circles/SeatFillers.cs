namespace Apparat.Seats;

/// <summary>Tells which appointers are themselves bodies or members of the list.</summary>
internal sealed class SeatFillers
{
    private readonly AppointmentList _list;
    private readonly Dictionary<string, string> _bodies = [];
    private readonly HashSet<string?> _people;

    public SeatFillers(AppointmentList list)
    {
        _list = list;
        _people = [.. list.Appointments.Select(seat => seat.AsAppointer).OfType<string>()];
        var byKey = list.Bodies.ToLookup(body => KeyOf(body.Name), body => body.Name);
        foreach (var name in list.Appointers)
        {
            var alike = byKey[KeyOf(name)].ToList();
            if ((alike is [var only] ? only : alike.Find(other => other.Equals(name, StringComparison.OrdinalIgnoreCase))) is [_, ..] body)
                _bodies[name] = body;
            else if (list.Bodies is [var sole] && StandsForItself(name, sole))
                _bodies[name] = sole.Name;
        }
    }

    public bool AreNone => _bodies.Count == 0 && _people.Count == 0;

    private ILookup<string, ListedBody> Filled =>
        field ??= (
            from body in _list.Bodies
            from name in body.Appointers.Select(Of).Union(body.Appointments.Select(seat => seat.AsAppointer).OfType<string>())
            select (name, body)
        ).ToLookup(pair => pair.name, pair => pair.body);

    /// <summary>The same for "the Board" and "Board of Directors", and for "President" and "Presidency".</summary>
    public static string KeyOf(string body)
    {
        var key = ColumnHeading.KeyOf(body.StartsWith("the ", StringComparison.OrdinalIgnoreCase) ? body[4..] : body);
        return key switch
        {
            "boardofdirectors" or "boardoftrustees" => "board",
            "presidency" => "president",
            _ => key,
        };
    }

    public bool IsBody(string appointer) => _bodies.ContainsKey(appointer);

    public bool IsListed(string appointer) => IsBody(appointer) || _people.Contains(appointer);

    /// <summary>The name of the body that an appointer stands for, or else their own.</summary>
    public string Of(string appointer) => _bodies.GetValueOrDefault(appointer, appointer);

    /// <summary>The bodies in which some appointers sit or appoint, and all that these bodies and their members fill in turn.</summary>
    public List<ListedBody> Reach(IEnumerable<string> appointers)
    {
        var (open, names, seen, reached) = (
            new Queue<string>(appointers),
            new HashSet<string>(),
            new HashSet<ListedBody>(),
            new List<ListedBody>()
        );
        while (open.TryDequeue(out var filler))
        {
            foreach (var body in names.Add(filler) ? Filled[filler].Where(seen.Add) : [])
            {
                reached.Add(body);
                foreach (var name in body.Appointments.Select(seat => seat.AsAppointer).OfType<string>().Prepend(body.Name))
                    open.Enqueue(name);
            }
        }
        return reached;
    }

    // A list that names no body is the board's if "Board" chose a member who appoints others in it.
    private static bool StandsForItself(string appointer, ListedBody body) =>
        KeyOf(appointer) switch
        {
            "coopted" or "cooption" => true,
            "board" => body.Name.Length == 0
                && body.Appointments.Exists(seat => seat.AppointedBy == appointer && seat.AsAppointer is not null),
            _ => false,
        };
}
