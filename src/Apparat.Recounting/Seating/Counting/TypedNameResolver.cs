using Apparat.Files.Tables;
using Apparat.Language.Files;

namespace Apparat.Recounting.Seating;

/// <summary>Finds the appointer or body that the user means by a name or by words of it.</summary>
internal static class TypedNameResolver
{
    private const int MostOffered = 15;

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
