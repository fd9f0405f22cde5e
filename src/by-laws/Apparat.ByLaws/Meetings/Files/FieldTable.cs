using System.Globalization;

namespace Apparat.ByLaws;

/// <summary>One thing that a person can enter, under the key that it has in the file, at the prompt and on the site.</summary>
internal sealed record Field<T>(string Key, Func<T, object?> Get, Func<T, FieldValue, T> Set)
{
    /// <summary>The field as one of whatever holds its owner.</summary>
    public Field<TOuter> Within<TOuter>(Func<TOuter, T> get, Func<TOuter, T, TOuter> set) =>
        new(Key, outer => Get(get(outer)), (outer, value) => set(outer, Set(get(outer), value)));
}

/// <summary>Reads and writes the fields of a record as text. A list has one entry a line.</summary>
internal sealed class FieldTable<T>(params Field<T>[] fields)
{
    public Field<T>[] Fields => fields;

    public IEnumerable<string> Keys => fields.Select(one => one.Key);

    /// <summary>Those that are filled in.</summary>
    public Dictionary<string, string> Of(T owner) =>
        fields.Select(one => (one.Key, Text: TextOf(one.Get(owner)))).Where(one => one.Text.Length > 0).ToDictionary();

    /// <exception cref="ByLawException">There is no such key, or the text does not fit it.</exception>
    public T Set(T owner, string key, string text) =>
        Array.Find(fields, one => one.Key == key) is { } found
            ? found.Set(owner, new(key, text))
            : throw new ByLawException(
                $"There is no \"{key}\" here. {(Nearest.To(key, Keys) is { } meant ? $"Did you mean \"{meant}\"?" : $"Use {Writing.List(Keys, "or")}.")}"
            );

    public T Set(T owner, Dictionary<string, string>? values) =>
        (values ?? []).Aggregate(owner, (before, one) => Set(before, one.Key, one.Value));

    private static string TextOf(object? value) =>
        value switch
        {
            DateOnly day => DateText.Iso(day),
            bool isSo => isSo ? "yes" : "no",
            Enum choice => choice.ToString().ToLowerInvariant(),
            IEnumerable<string> lines => string.Join('\n', lines),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };
}
