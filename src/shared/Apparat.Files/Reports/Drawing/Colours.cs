namespace Apparat.Files;

/// <summary>Colours that work for colour-blind readers (Okabe and Ito 2008). Ink and paper are the page's own, light or dark.</summary>
internal static class Colours
{
    public const string Ink = "currentColor";
    public const string Paper = "var(--paper, #fff)";
    public const string Black = "#1d1b18";
    public const string White = "#fff";
    public const string Blue = "#0072B2";
    public const string Vermilion = "#D55E00";

    private static readonly string[] Series = [Vermilion, Blue, "#009E73", "#E69F00", "#56B4E9", "#CC79A7", "#7A6A00", "#5B5B8C"];

    /// <summary>For lines and bands; the first is the subject.</summary>
    public static string OfSeries(int number) => Series[number % Series.Length];

    /// <summary>For an area, a small mark, and text on the area. In grey the areas run from dark to light.</summary>
    public static (string Area, string Mark, string Text) Of(PartKind family) =>
        family switch
        {
            PartKind.Baseline => ("#6B6B6B", "#6B6B6B", White),
            PartKind.Rules => (Blue, Blue, White),
            PartKind.People => ("#E69F00", "#D48F00", Black),
            PartKind.Events => ("#6FC7A6", "#2B8F6B", Black),
            _ => ("#DDD8CA", "#8E8775", Black),
        };
}
