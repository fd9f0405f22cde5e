namespace Apparat.Runs;

/// <summary>What the pictures of an answer are made of. A kind is a class of answer.css.</summary>
internal static class PictureElements
{
    private const int MostColumns = 28;

    /// <summary>A dot for each member or run.</summary>
    public static Html Dots(string says, params IEnumerable<(string Kind, int Count)> groups) =>
        $"<span class=\"dots\" role=\"img\" aria-label=\"{says}\">{Html.Each(Kinds(groups), Dot)}</span>";

    /// <summary>The same in columns that fill the width, so that the shares of a small and a large group can be compared.</summary>
    public static Html Columns(string says, params IEnumerable<(string Kind, int Count)> groups)
    {
        var columns = Kinds(groups).Chunk(1 + ((groups.Sum(g => g.Count) - 1) / MostColumns));
        return $"<span class=\"dots columns\" role=\"img\" aria-label=\"{says}\">{Html.Each(columns, column => $"<span>{Html.Each(column, Dot)}</span>")}</span>";
    }

    public static Html Key(params IEnumerable<(string Kind, string Means)> kinds) =>
        $"<p class=\"legend\">{Html.Each(kinds, k => $"<span>{Dot(k.Kind)}{k.Means}</span> ")}</p>\n";

    public static Html Line(SourcedText p) =>
        $"<p>{Html.If(p.Lead.Length > 0, $"<b>{p.Lead}</b> ")}{p.Text}{Html.If(p.Source.Length > 0, $" <cite>[{p.Source}]</cite>")}</p>";

    /// <summary>Facts with their sources, one step away.</summary>
    public static Html Closed(string summary, IEnumerable<SourcedText> facts) =>
        $"<details class=\"facts\"><summary>{summary}</summary>{Html.Each(facts, Line)}</details>\n";

    private static IEnumerable<string> Kinds(IEnumerable<(string Kind, int Count)> groups) =>
        groups.SelectMany(g => Enumerable.Repeat(g.Kind, g.Count));

    private static Html Dot(string kind) => $"<i class=\"{kind}\"></i>";
}
