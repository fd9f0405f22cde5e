namespace Apparat.ByLaws;

/// <summary>A chain of choosers with its ring, as markup for the page and as an SVG file. Both are null if no body is known.</summary>
/// <remarks>For the id of each question to check, it has the sentences of the sections that the question quotes from.</remarks>
internal sealed record ChainView(ChainAnswer Answer, string? Ring, string? RingFile, Dictionary<string, Excerpt[]> Sections)
{
    /// <summary>Null if there is nothing to break, or no change that does it.</summary>
    public MendedChain? Mended { get; init; }

    /// <summary>Whether there is a circle or a hold to draft a cure for.</summary>
    public bool HasWorksheet => Answer.IsWarning || !Answer.Cuts.IsEmpty;

    /// <summary>Whether the game plays this very ring, with a player in its office.</summary>
    public bool CanBePlayed { get; init; }

    public static ChainView Of(ChainAnswer chain, Func<Excerpt, IEnumerable<Passage>> sectionOf)
    {
        var ring = ChainRing.Of(chain, canChoose: true);
        var sections = chain.ToCheck.ToDictionary(
            question => question.Id,
            question => question.Clauses.SelectMany(sectionOf).Distinct().Excerpts().ToArray()
        );
        return new(chain.AsDrawn(), ring?.Figure.ToString(), ring?.File(chain.Headline), sections);
    }
}

/// <summary>A chain after the change that breaks its circle, or the hold of an office.</summary>
/// <param name="Change">That change, as a sentence.</param>
/// <param name="Headline">Where the chain then ends.</param>
/// <param name="Ring">Its ring. The dots are those of the same holder as before.</param>
internal sealed record MendedChain(string Change, string Headline, string? Ring)
{
    public static MendedChain? Of(ChainAnswer chain, ReviewSource source, CancellationToken cancel)
    {
        var changes = chain.Cuts;
        if (changes.IsEmpty || source.Chain([.. changes.Select(change => change.Safeguard)], cancel) is not { } after)
            return null;

        // Only where the chain now has a plain end is it known that the old holder wins no seat.
        var isSameHolder = after.Years?.Holder == chain.Years?.Holder;
        var winsNone = !isSameHolder && after is { Ends: ChainEnd.Members or ChainEnd.Appointer, Years: not null };
        var drawn = isSameHolder
            ? after
            : after with
            {
                Years =
                    winsNone && chain.Years is { } years
                        ? years with
                        {
                            Tiers = [.. years.Tiers.Select(tier => tier with { Own = [0] })],
                            Figures = [],
                        }
                        : null,
                OpensWithYears = false,
            };

        // The chain now ends elsewhere, but the arrows that the change leaves alone are still there.
        var kept = chain
            .Links.Where(link => !after.Links.Any(other => other.To == link.To))
            .Select(link => link with { IsOnMainLine = false });
        var headline = after is { Ends: ChainEnd.Members, IsOnlyReading: false }
            ? $"Under these rules, {after.InWords}."
            : $"{after.Headline} {after.Caution}".TrimEnd();
        return new(
            string.Join(' ', changes.Select(change => change.Sentence)),
            after.OpensWithYears ? $"{after.Headline} {after.Notes[0]}"
                : !winsNone || chain.Years?.Holder is not { } holder ? headline
                : $"{headline} The office of {holder} then decides none of the seats that were counted.",
            ChainRing.Of(drawn with { Links = [.. after.Links, .. kept] })?.Figure.ToString()
        );
    }
}
