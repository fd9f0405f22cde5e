namespace Apparat.Sentences;

/// <summary>A sentence as terms, with what stands around it.</summary>
internal sealed class SentenceTerms
{
    public required int Index { get; init; }

    /// <summary>Its own terms.</summary>
    public required ReaderTerm[] Own { get; init; }

    /// <summary>The terms of its lead-ins, and then its own.</summary>
    public required ReaderTerm[] Whole { get; init; }

    /// <summary>The terms of the headings above it.</summary>
    public required ReaderTerm[] Heading { get; init; }

    /// <summary>The terms of the nearest heading.</summary>
    public required ReaderTerm[] LastHeading { get; init; }

    /// <summary>The same for neighbours under the same headings.</summary>
    public required int Section { get; init; }

    /// <summary>The kind of meeting that was named last.</summary>
    public required string Forum { get; init; }

    /// <summary>The rules that the sentence reader found in it, and then those that it only offered.</summary>
    public required (ReaderTerm[] Rule, bool IsRead)[] Readings { get; init; }

    /// <summary>The items of the list that it opens.</summary>
    public List<SentenceTerms> Items { get; } = [];

    public ActorTargetGuess[] Acts => field ??= [.. ActorTargetGuess.In(Whole)];

    /// <summary>The topics, roles and kinds of quantity in it.</summary>
    public string[] Classes => field ??= ClassesOf(Whole);

    /// <summary>The kinds of word in it that tell clauses on one topic apart: see <see cref="SynonymGroups.CueOf"/>.</summary>
    public string[] Cues => field ??= [.. Whole.Select(t => SynonymGroups.CueOf(t.Word)).OfType<string>().Distinct()];

    public string[] HeadingClasses => field ??= ClassesOf(Heading);

    /// <summary>Its words, its pairs of words and the words of its heading, as features.</summary>
    public uint[] Bag =>
        field ??= [
            .. Own.SelectMany((term, at) => new[] { term.Word, $"{term.Word} {Own.At(at + 1)}" })
                .Concat(Heading.Select(term => $"heading {term.Word}"))
                .Select(Features.Key)
                .Distinct(),
        ];

    private static string[] ClassesOf(ReaderTerm[] terms) => [.. terms.Select(t => t.Class).OfType<string>().Distinct()];
}
