using System.Runtime.CompilerServices;

namespace Apparat.Model;

/// <summary>
/// Words with places for names, written as an interpolated string: <c>$"to exile {move.Target}"</c>. The report fills in the names of
/// people, bodies and papers.
/// </summary>
/// <param name="literals">How many characters are given.</param>
/// <param name="places">How many places there are.</param>
[InterpolatedStringHandler]
public sealed class Phrase(int literals, int places) : IEquatable<Phrase>
{
    private readonly List<PhrasePart> _parts = new(literals == 0 ? places : (2 * places) + 1);

    /// <summary>Its words and places in order.</summary>
    public IReadOnlyList<PhrasePart> Parts => _parts;

    /// <summary>Adds words.</summary>
    public void AppendLiteral(string text) => _parts.Add(new(text));

    /// <summary>Adds a place for whatever is meant.</summary>
    public void AppendFormatted<T>(T what, string? format = null)
        where T : notnull => _parts.Add(new(what, format));

    /// <summary>Adds a place for each of several people: "a, b and c".</summary>
    public void AppendFormatted(IEnumerable<PersonId> people)
    {
        var all = people.ToList();
        for (var i = 0; i < all.Count; i++)
        {
            if (i > 0)
                AppendLiteral(i == all.Count - 1 ? " and " : ", ");
            AppendFormatted(all[i]);
        }
    }

    /// <inheritdoc/>
    public bool Equals(Phrase? other) => other is not null && _parts.SequenceEqual(other._parts);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Phrase);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_parts.Count, _parts.FirstOrDefault());
}

/// <summary>Words, or a place for what is meant.</summary>
/// <param name="What">The words; or a person, an organ, a document, a number.</param>
/// <param name="How">
/// How it is told: for the number of an issue <c>issue</c>, or <c>up</c> or <c>down</c> for a turn of policy on it; for an organ the word that goes before it ("from", "in"), where an office is told
/// with "as". Null for its name alone.
/// </param>
public readonly record struct PhrasePart(object What, string? How = null);
