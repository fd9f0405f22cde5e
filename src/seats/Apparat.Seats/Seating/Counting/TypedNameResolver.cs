namespace Apparat.Seats;

/// <summary>Finds the appointer or body that the user means by a name or by words of it.</summary>
internal static class TypedNameResolver
{
    private const int MostOffered = 15;

    /// <summary>The same options with names as the list has them.</summary>
    public static SeatOptions WithListedNames(SeatOptions options, AppointmentList list)
    {
        var names = list.Appointers.ToList();
        var succeeds = options.Succeeds is [NextAppointer.All or NextAppointer.None]
            ? options.Succeeds
            : [.. options.Succeeds.Select(name => Require(name, names, "succeeds"))];
        return options with
        {
            Body = options.Body is { } body ? Require(body, list.Bodies.ConvertAll(one => one.Name), "body") : null,
            By = options.By is { } by ? Find(by, names, "by") ?? Alike(by, names.Except(succeeds)) ?? by : null,
            Succeeds = succeeds,
        };
    }

    // Nobody succeeds themselves, so to name a predecessor says that a like name is another person's.
    private static string? Alike(string typed, IEnumerable<string> names)
    {
        var own = new NameWords(typed);
        var alike = names.Select(name => new NameWords(name)).Where(own.IsLike).ToList();
        if (alike.Count == 0 || (alike is [var only] && only.IsShort && !own.IsMisspelt(only)))
            return alike.FirstOrDefault()?.Name;
        throw new TableException(
            $"The list has no \"{typed}\". Which do you mean?",
            [
                .. Answers(alike.Select(name => name.Name), "by"),
                new("succeeds", alike[0].Name, $"Somebody new, who follows {alike[0].Name}"),
            ]
        );
    }

    /// <summary>Null if none fits. Several that fit are a question.</summary>
    public static string? Find(string typed, List<string> names, string option)
    {
        if (names.Contains(typed))
            return typed;
        var words = Words(typed);
        var fitting = names.FindAll(name => words.Count > 0 && words.IsSubsetOf(Words(name)));
        if (fitting.FindAll(name => words.SetEquals(Words(name))) is [var same])
            return same;
        return fitting.Count < 2 ? fitting.FirstOrDefault() : throw Which($"\"{typed}\" fits {fitting.Count} names.", fitting, option);
    }

    public static string Require(string typed, List<string> names, string option) =>
        Find(typed, names, option) ?? throw Which($"The list has no \"{typed}\".", names.FindAll(name => name.Length > 0), option);

    public static TableQuestionChoice[] Answers(IEnumerable<string> names, string option) =>
        [.. names.Take(MostOffered).Select(name => new TableQuestionChoice(option, name, name))];

    private static HashSet<string> Words(string name) =>
        [.. PersonNameNormaliser.Key(name).Split(' ', StringSplitOptions.RemoveEmptyEntries)];

    private static TableException Which(string cause, List<string> names, string option) =>
        new(names.Count > 0 ? $"{cause} Which do you mean?" : cause, Answers(names, option));
}
