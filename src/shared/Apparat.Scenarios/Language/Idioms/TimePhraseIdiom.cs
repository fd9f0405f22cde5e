using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>A sentence that says in passing when or for how long: "annually", "at the annual meeting", "for a term of three years".</summary>
internal sealed partial class TimePhraseIdiom : Idiom
{
    private const int Year = 12;

    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        if (!Times().IsMatch(text))
            yield break;
        yield return Times().Replace(text, "").TrimStart();
        foreach (Match time in Times().Matches(text))
        {
            var before = Times().Replace(text[..time.Index], "");
            var after = Times().Replace(text[(time.Index + time.Length)..], "");
            // What happens at a body's meeting is done by that body.
            if (time.Groups["meeting"].Success && after.StartsWith(" of ", StringComparison.Ordinal) && names.OrganAt(after, 4) is { } body)
            {
                yield return before + after[body.End..];
                yield return By(after[4..body.End], before + after[body.End..]);
            }
            foreach (var organ in names.Organs)
            {
                if (
                    time.Groups["annual"].Success
                        ? organ.Meets.EveryMonths == Year
                        : time.Groups["general"].Success && organ.Count is not null
                )
                    yield return By(organ.Name, before + after);
                else if (time.Groups["yearly"].Success && organ.Meets.EveryMonths == Year)
                    yield return $"{before} at each {organ.Name}{after}";
            }
        }
    }

    // The actor is named before the majority: "amended by the Members by two thirds".
    private static string By(string whom, string text)
    {
        var by = text.IndexOf(" by ", StringComparison.Ordinal);
        return text.Insert(by < 0 ? text.Length : by, $" by {whom}");
    }

    /// <summary>Refuses what organs do not declare, and what would be lost since nothing declares it.</summary>
    public override IdiomRefusal? Refuse(string text, IReadOnlyCollection<Word> meanings, DeclaredNames names) =>
        Times()
            .Matches(text)
            .SelectMany(time => meanings.SelectMany(m => Refuse(time, m, names)))
            .OfType<IdiomRefusal>()
            .OrderBy(refusal => refusal.StandsIn is not null)
            .FirstOrDefault();

    private static IEnumerable<IdiomRefusal?> Refuse(Match time, Word meaning, DeclaredNames names) =>
        meaning is SelectionRule rule ? rule.Fills.Select(f => Refuse(time, rule, names.Organs[f.Index], names))
        : meaning is Power && !time.Groups["meeting"].Success
            ?
            [
                new(
                    $"\"{time.Value.Trim(' ', ',')}\" does not work in this sentence.",
                    "the sentence without it, or with a condition that means the same",
                    "For all conditions: apparat words"
                ),
            ]
        : [];

    private static IdiomRefusal? Refuse(Match time, SelectionRule rule, Organ filled, DeclaredNames names)
    {
        var term = filled.Term.MonthsAmong(names.Organs);
        var said = time.Groups["length"] is { Success: true } length
            ? QuantitySyntax.ReadPeriod(ScenarioToken.Of(length.Value), 0).Period
            : null;
        if (time.Groups["annual"].Success && rule.Electors is { } electors && term != Year)
        {
            // Seats held for several years are filled at annual meetings too, if those who elect have any.
            var meetsYearly = names.Organs.Any(o => o.Meets.EveryMonths == Year && (o.Id == electors || o.Joins.Contains(electors)));
            if (meetsYearly && term % Year == 0)
                return null;
            if (!meetsYearly && names.Organs[electors.Index] is { Count: not null } members)
                return IdiomRefusal.Undeclared("Annual Meeting", $"of: [{members.Name}], meets: yearly");
        }
        else if (time.Groups["meeting"].Success || (time.Groups["length"].Success && said is null))
            return null;
        var held = said ?? new Period(1, TimeUnit.Years);
        return term == held.Length * (held.Unit == TimeUnit.Years ? Year : 1) ? null
            : time.Groups["yearly"].Success && term > Year && term % Year == 0 && rule.Electors is { } voters
                ? Staggered(filled, term.Value / Year, names.Organs[voters.Index])
            : IdiomRefusal.Undeclared(filled.Name, $"term: {QuantitySyntax.Of(held)}");
    }

    // Seats held for several years can be filled every year if part of them falls free each time.
    private static IdiomRefusal Staggered(Organ filled, int years, Organ voters) =>
        new(
            $"Here {filled.Name} is elected every year, but under \"bodies\" it has a term of {years} years.",
            $"{filled.Name}: {{term: 1 year}}",
            $"Write this if the whole {filled.Name} is elected every year. If only part of it is, keep the term and add a clause that says so: \"{QuantitySyntax.Of(new Quantity(1, years))} of {filled.Name} retires at each {voters.Name}\"."
        )
        {
            StandsIn = s => s.Rules.SelectMany(r => r.Norms).OfType<RotationNorm>().Any(r => r.Portion.Of == filled.Id),
        };

    [GeneratedRegex(
        @",? ?\b((?<yearly>annually|yearly|(each|every) year)|(at|during) (the|an?|any|each|every|its|their) (?<meeting>((?<annual>annual )|regular |special |extraordinary )?(?<general>general )?meeting)|for( a)?( terms? of)? (?<length>[\w-]+[ -](years?|months?))( terms?)?)\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Times();
}
