namespace Apparat.Reviewing;

/// <summary>A reference whose words stay, while its clause gets another number or goes. No redline shows that.</summary>
/// <param name="Sentence">Where it stands in the new version.</param>
/// <param name="Words">The reference itself.</param>
/// <param name="Before">The start of the clause that it names today.</param>
/// <param name="After">The start of the clause that it would name; null if there is none.</param>
internal sealed record ShiftedReference(TextUnit Sentence, string Words, TextUnit Before, TextUnit? After)
{
    private const int OpeningWords = 14;

    public string Text =>
        $"{Sentence.Place.Title}: “{Sentence.Text}” Today “{Words}” points to “{Opening(Before)}” "
        + (After is null ? "Apparat finds no such clause in the new text." : $"It would point to “{Opening(After)}”");

    public static IEnumerable<ShiftedReference> Between(Alignment versions)
    {
        var (oldClauses, newClauses) = (new ClauseReferences(versions.Old), new ClauseReferences(versions.New));
        var shifted =
            from match in versions.Matches
            from old in versions.Old[match.Old..(match.Old + match.OldCount)]
            from reference in ClauseReferences.In(old)
            from now in versions.New[match.New..(match.New + match.NewCount)]
            where ClauseReferences.In(now).Any(kept => kept.Cited.Steps.SequenceEqual(reference.Cited.Steps))
            let before = oldClauses.Follow(reference, old)
            let after = newClauses.Follow(reference, now)
            where before is not [] && AreOtherClauses(before, after, versions)
            select new ShiftedReference(now, reference.Words, Start(versions.Old, before), after is [] ? null : Start(versions.New, after));
        return shifted.DistinctBy(one => (one.Sentence, one.Words));
    }

    private static bool AreOtherClauses(List<int> before, List<int> after, Alignment versions)
    {
        var kept = before.Select(versions.OfOld).OfType<UnitMatch>().ToList();
        // A clause that is written anew under its old number is still the same one.
        if (kept is [])
            return after is [] || after.Exists(at => versions.OfNew(at) is not null);
        var moved = kept.Count(match => !after.Contains(match.New) && HasNewNumber(match));
        return 2 * moved > kept.Count;

        bool HasNewNumber(UnitMatch match) =>
            versions.New[match.New].Sentence.Number is [_, ..] number && number != versions.Old[match.Old].Sentence.Number;
    }

    private static TextUnit Start(TextUnit[] all, List<int> clause) => clause.Select(at => all[at]).MinBy(unit => unit.IsHeading)!;

    private static string Opening(TextUnit unit) => Redline.Opening(unit.Text, OpeningWords);
}
