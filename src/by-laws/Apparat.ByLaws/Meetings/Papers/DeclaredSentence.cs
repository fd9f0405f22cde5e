namespace Apparat.ByLaws;

/// <summary>Gives a declaration the subject or the verb that a sentence needs. Its own words stay.</summary>
internal static class DeclaredSentence
{
    /// <param name="declared">Such as "carried", "motion passes" or "Ada re-elected".</param>
    /// <param name="subject">What it decides; null if that is not known.</param>
    public static string Of(string declared, string? subject)
    {
        var predicate = ItemReader.Match(declared, "^((the )?motion (was )?)?(?<rest>.*)$").Groups["rest"].Value;
        var words = DeclaredWords.Of(predicate);
        return subject is not null && words.IsParticiple ? $"{subject} was {Lowered(predicate)}"
            : subject is not null && words.IsVerb ? $"{subject} {Lowered(predicate)}"
            : Writing.Capital(WithVerb(declared));
    }

    /// <summary>The same words within a sentence. A word in capitals keeps them.</summary>
    public static string Lowered(string text) =>
        text is [var first, var second, ..] && !char.IsUpper(second) ? char.ToLowerInvariant(first) + text[1..] : text;

    private static string WithVerb(string declared)
    {
        var found = ItemReader
            .Match(declared, @"^(?<names>[^,;:]+?) (?<rest>((duly|unanimously) )?(re-?)?(elected|appointed)\b.*)$")
            .Groups;
        var names = ItemReader.NamesIn(found["names"].Value).Split('\n', StringSplitOptions.TrimEntries);
        return found["names"].Success && names.All(IsName) ? $"{VoteMinutesWriter.Were(names)} {found["rest"].Value}" : declared;

        // A single word in -s may be "Auditors", and nothing tells that from "James".
        static bool IsName(string name) =>
            ResultReader.IsName(name) && name.Any(char.IsUpper) && (name.Contains(' ') || !name.EndsWith('s'));
    }
}
