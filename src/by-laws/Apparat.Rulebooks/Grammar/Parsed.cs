namespace Apparat.Rulebooks;

/// <summary>What a grammar made of some words: a value that accounts for all of them, or the words that are left over.</summary>
/// <param name="Value">Null unless every word was read.</param>
/// <param name="Unread">From the first word that was not read; empty if words are missing instead.</param>
internal sealed record Parsed<T>(T? Value, string Unread = "")
    where T : class
{
    /// <summary>What the words before those say. It may be offered to a person, and is never counted by.</summary>
    public T? Beginning { get; init; }

    /// <summary>Whether the value has several readings because the words leave something out, as "two thirds" does not say of whom.</summary>
    public bool IsOpen { get; init; }
}
