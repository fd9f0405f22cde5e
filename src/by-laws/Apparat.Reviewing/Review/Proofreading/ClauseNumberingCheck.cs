using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Finds numbers that are skipped or used twice, in lists that otherwise count up by one.</summary>
internal sealed class ClauseNumberingCheck(ProofreadDocument proof)
{
    // More slips than this, and the fault is more likely in how the file was converted.
    private const int MostSlips = 5;
    private const int FewestInList = 3;

    private readonly Dictionary<NumberedDivision, int> _starts = StartsOf(proof);
    private readonly Dictionary<NumberedDivision, int> _order = proof.Document.Divisions.Index().ToDictionary(d => d.Item, d => d.Index);

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof) =>
        proof.HasAllNumbers && new ClauseNumberingCheck(proof).Find().Take(MostSlips + 1).ToList() is { Count: <= MostSlips } slips
            ? slips
            : [];

    private static Dictionary<NumberedDivision, int> StartsOf(ProofreadDocument proof)
    {
        var starts = new Dictionary<NumberedDivision, int>();
        foreach (var (index, sentence) in proof.All.Index())
        {
            foreach (var division in sentence.Clause.Division?.Path ?? [])
                starts.TryAdd(division, index);
        }
        return starts;
    }

    private IEnumerable<ProofreadingRemark> Find()
    {
        foreach (var list in proof.Lists.Where(IsOrderly).Where(list => !IsRenumbered(list[0])))
        {
            foreach (var (before, after) in list.Zip(list.Skip(1)))
            {
                if (
                    !_starts.TryGetValue(before, out var from)
                    || !_starts.TryGetValue(after, out var to)
                    || (IsInserted(before) || IsInserted(after))
                )
                    continue;
                var (first, second) = (proof.All[from], proof.All[to]);
                if (first.Clause.IsNote || second.Clause.IsNote || first.Clause.FileName != second.Clause.FileName)
                    continue;
                if (
                    after.Value == before.Value
                    && IsDoubled(before, after, first, second)
                    && !GoesOn(after, second)
                    && !BeginsInText(after, from, to)
                )
                    yield return new($"Two clauses have the same number: {Place(after, second)}", first, second);
                if (after.Value == before.Value + 2 && IsSkipped(before, after, from, to))
                    yield return new(
                        $"The numbers skip {before.LabelAt(before.Value + 1)}: after {before.Label} comes {Place(after, second)}",
                        first,
                        second
                    );
            }
        }
    }

    private static string Place(NumberedDivision division, ImportedSentence first) =>
        first.Clause.Division == division ? PrintedNumbers.Cite(first) : division.Citation;

    // "4A" is put between 4 and 5 on purpose.
    private static bool IsInserted(NumberedDivision division) => ClauseNumerals.InsertionIn(division.Numeral).Length > 0;

    // A list that starts late, goes back or jumps far may be pieces of several lists.
    private static bool IsOrderly(List<NumberedDivision> list)
    {
        var steps = list.Zip(list.Skip(1), (before, after) => after.Value - before.Value).ToList();
        return list is [{ Value: 1, IsAttachment: false }, ..]
            && list.Count >= FewestInList
            && steps.TrueForAll(step => step is >= 0 and <= 2)
            && 2 * steps.Count(step => step == 1) >= steps.Count;
    }

    // Markdown shows a list in order whatever numbers are typed.
    private bool IsRenumbered(NumberedDivision item) =>
        item is { Word: "", IsDotted: false, Style: NumeralStyle.Decimal, Heading: "", Mark: not '(' }
        && Path.GetExtension(proof.Document.FileName).ToLowerInvariant() is ".md" or ".markdown";

    // A second "1" may begin a new list, the first number of all may be in a table of contents, a heading may be repeated on a new page,
    // and "Article 3 (ii)" has the rest of its number in its heading.
    private bool IsDoubled(NumberedDivision before, NumberedDivision after, ImportedSentence first, ImportedSentence second) =>
        (after.Value > 1 || PrintedNumbers.IsCitable(after))
        && _order[before] > 0
        && !after.Heading.StartsWith('(')
        && first.Text != second.Text
        && before.Heading.Length > 0 == after.Heading.Length > 0
        && (before.Heading.Length == 0 || !after.Heading.StartsWith(before.Heading, StringComparison.OrdinalIgnoreCase));

    // "Section B. 2." repeats the label of the section for its second part.
    private static bool GoesOn(NumberedDivision section, ImportedSentence first) =>
        first.Clause.Division?.Path.Any(part => part.Parent == section && part.Value > 1) == true;

    // A second list may have its "(a)" in the middle of a line, as after a defined term.
    private bool BeginsInText(NumberedDivision item, int from, int to) =>
        item is { Word: "", Mark: not '.', Value: > 1 }
        && proof.All.Take(to).Skip(from).Any(s => s.Text.Contains($" {item.LabelAt(item.Value - 1)} ", StringComparison.Ordinal));

    private bool IsSkipped(NumberedDivision before, NumberedDivision after, int from, int to)
    {
        var missing = before.NumeralAt(before.Value + 1);
        // A PDF loses lines where a page ends, and text recognition makes "(1)" of "(l)" and "U)" of "(j)".
        if (proof.All[from].Place.Page != proof.All[to].Place.Page || (missing is "j" or "l" && proof.HasPages))
            return false;
        var between = proof.Document.Divisions.Take(_order[after]).Skip(_order[before] + 1);
        if (
            between.Any(d =>
                d.Numeral.Equals(missing, StringComparison.OrdinalIgnoreCase)
                && (d.Word == before.Word || d.Parent == before.Parent || before.Word.Length == 0)
            )
        )
            return false;
        if (between.Any(d => d.Numeral.StartsWith($"{missing}.", StringComparison.Ordinal) || (d.Word.Length > 0 && d.Word == before.Word)))
            return false;
        // The number may have been taken for part of the text, or have been lost from a heading.
        var label = new Regex(
            $@"(?<![\p{{L}}0-9]){ProofreadDocument.Loosely(missing)}(?![\p{{Ll}}0-9])",
            RegexOptions.CultureInvariant,
            Timeout.InfiniteTimeSpan
        );
        var clauses = proof.All.Take(to).Skip(from).Select(s => s.Clause).Distinct().ToList();
        return clauses.TrueForAll(c =>
            !c.IsNote && c.Division?.Path.Contains(before) == true && !label.IsMatch(c.Text) && !c.Headings.Any(label.IsMatch)
        );
    }
}
