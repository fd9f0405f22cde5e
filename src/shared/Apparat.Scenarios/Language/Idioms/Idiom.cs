namespace Apparat.Scenarios;

/// <summary>
/// A turn of phrase in by-laws that can be rewritten as a sentence pattern. Idioms are looked for only where no sentence fits as it
/// stands, so that they never change what a sentence means.
/// </summary>
internal abstract class Idiom
{
    /// <summary>All idioms, in the order in which they are taken out of a sentence.</summary>
    public static ImmutableArray<Idiom> All { get; } =
    [
        new SetPhraseIdiom(),
        new TimePhraseIdiom(),
        new GeneralMeetingIdiom(),
        new OfficerIdiom(),
        new SeveralPowerHoldersIdiom(),
        new VoteOfBodyIdiom(),
        new UnnamedBodyIdiom(),
    ];

    /// <summary>The text in other words, once for everything it may mean; nothing if the idiom is not in it.</summary>
    /// <param name="text">A text that no sentence fits, without its full stop.</param>
    /// <param name="names">The names of the charter.</param>
    /// <param name="reach">How far the text could be read.</param>
    public abstract IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach);

    /// <summary>Why the text cannot stand although its other words can be read; null if it can.</summary>
    public virtual IdiomRefusal? Refuse(string text, IReadOnlyCollection<Word> meanings, DeclaredNames names) => null;
}

/// <summary>Why a sentence that is understood cannot stand, and what to write.</summary>
internal sealed record IdiomRefusal(string Message, string Expected, string Repair)
{
    /// <summary>Whether the sentence can stand after all among the other clauses, which are known only once all are read; null if it never can.</summary>
    public Func<Scenario, bool>? StandsIn { get; init; }

    public Diagnostic At(SourceSpan span) => new("APP330", Severity.Error, span, Message, Expected, Repair);

    /// <summary>A clause may repeat what the organs declare, and this one says something else.</summary>
    public static IdiomRefusal Undeclared(string organ, string fields) =>
        new(
            "This differs from what you wrote under \"bodies\".",
            $"{organ}: {{{fields}}}",
            "If the clause is right, write this under \"bodies\" and keep the other properties of the body. You can keep the clause as well."
        );
}
