namespace Apparat.Files;

internal enum PdfColumnRole
{
    Rules,

    /// <summary>Guidance, a translation or the like.</summary>
    Aside,

    /// <summary>Either it or the text beside it holds the rules.</summary>
    Unclear,
}

/// <summary>Where sentences stand side by side, tells which of them are the rules. Both are only if one text runs on through both.</summary>
internal static class PdfColumnRoles
{
    public static PdfLine Mark(this PdfColumnRole role, PdfLine line) =>
        role == PdfColumnRole.Rules ? line : line with { IsBesideText = true, IsUnsure = role == PdfColumnRole.Unclear };

    public static PdfColumnRole[] OfTable(List<PdfColumn> columns, Func<PdfColumn, bool> wasAside)
    {
        if (columns.Exists(column => wasAside(column)) && !columns.TrueForAll(column => wasAside(column)))
            return [.. columns.Select(column => wasAside(column) ? PdfColumnRole.Aside : PdfColumnRole.Rules)];
        var titled = ColumnTitles.AreOfNotes(columns.ConvertAll(column => column.Title));
        var roles = titled.Select(isNote => isNote ? PdfColumnRole.Aside : PdfColumnRole.Rules).ToArray();
        var open = columns.Index().Where(one => !titled[one.Index] && one.Item.IsMostlyProse).ToList();
        foreach (var (at, column) in open)
        {
            var own = open.Where(other => other.Index != at).Select(other => Of(column, other.Item, hasRows: true)).ToList();
            roles[at] = own.Contains(PdfColumnRole.Aside) ? PdfColumnRole.Aside : own.DefaultIfEmpty().Max();
        }
        return roles;
    }

    /// <summary>The role of a column beside another. They have rows if they are cells, or if the file stores their paragraphs in turn.</summary>
    public static PdfColumnRole Of(PdfColumn own, PdfColumn other, bool hasRows)
    {
        if (ColumnTitles.AreOfNotes([own.Title, other.Title]) is [var isNote, var isOtherNote] && isNote != isOtherNote)
            return isNote ? PdfColumnRole.Aside : PdfColumnRole.Rules;
        var (left, right) = own.Prose[0].Left < other.Prose[0].Left ? (own, other) : (other, own);
        if (AreOneText(left, right, hasRows))
            return PdfColumnRole.Rules;
        var (ownSigns, otherSigns) = SignsOfRules(own, other)
            .Zip(SignsOfRules(other, own))
            .FirstOrDefault(signs => signs.First != signs.Second);
        // Numbered headings in a narrow margin belong to the text beside them.
        return ownSigns || (otherSigns && own.Width > 2 * other.Width) ? PdfColumnRole.Rules
            : otherSigns ? PdfColumnRole.Aside
            : PdfColumnRole.Unclear;
    }

    // The strongest first.
    private static bool[] SignsOfRules(PdfColumn own, PdfColumn other) =>
        [
            own.Numbers.Count > 2 * other.Numbers.Count,
            own.FlowsAround,
            ColumnTitles.IsOfRules(own.Title),
            own.IsEnglish && other.Numbers.Count > 0,
            own.Width > 1.5 * other.Width && own.Prose.Count > other.Prose.Count,
        ];

    private static bool AreOneText(PdfColumn left, PdfColumn right, bool hasRows)
    {
        if (HaveSameNumbers(left, right))
            return false;
        var (fewer, more) = (Math.Min(left.Numbers.Count, right.Numbers.Count), Math.Max(left.Numbers.Count, right.Numbers.Count));
        if (fewer > 0 && (hasRows ? 3 * fewer >= more : left.Type.Size == right.Type.Size))
            return true;
        if (hasRows || left.Type != right.Type)
            return false;
        if (right.Prose[0].BeginsSmall || left.Prose.FindLast(line => (line.Face, line.Size) == left.Type)!.IsOpen)
            return true;
        var areEqual = Math.Min(left.Width, right.Width) > 0.75 * Math.Max(left.Width, right.Width);
        // Beside several numbers, a column of the same text would have had one too.
        return areEqual && left.FlowsAround == right.FlowsAround && more <= 2;
    }

    // Two versions or two languages have the same numbers side by side.
    private static bool HaveSameNumbers(PdfColumn left, PdfColumn right)
    {
        static bool AreLevel(PdfLine one, PdfLine other) =>
            one.Cell is null ? Math.Abs(one.Y - other.Y) < 2 * one.Size : one.Cell.Top == other.Cell!.Top;
        var twins = left.Numbers.Count(own =>
            right.Numbers.Exists(other => own.Numeral == other.Numeral && AreLevel(own.Line, other.Line))
        );
        return twins > 1 && 2 * twins >= Math.Min(left.Numbers.Count, right.Numbers.Count);
    }
}
