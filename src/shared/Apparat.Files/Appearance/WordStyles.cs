using System.Globalization;

namespace Apparat.Files;

/// <summary>How the styles of a .docx file give words their look, in a document and in a list alike.</summary>
internal static class WordStyles
{
    private const int RaisedHalfPoints = 6;
    private const int MostAncestors = 20;

    /// <summary>A style and those that it is based on, the nearest first.</summary>
    public static List<TStyle> Lineage<TStyle>(string? id, Dictionary<string, TStyle> styles, Func<TStyle, string?> basedOn)
    {
        var lineage = new List<TStyle>();
        for (; lineage.Count < MostAncestors && id is not null && styles.TryGetValue(id, out var style); id = basedOn(style))
            lineage.Add(style);
        return lineage;
    }

    /// <param name="valueOf">
    /// A property as the run sets it, or else its style, or else its paragraph's. Empty if it has no value, and null if none sets it.
    /// </param>
    public static TextAppearance LookOfRun(Func<string, string?> valueOf)
    {
        var isLifted = double.TryParse(valueOf("position"), CultureInfo.InvariantCulture, out var lift) && lift >= RaisedHalfPoints;
        return TextAppearance
            .Plain.With(TextAppearance.Bold, IsOn("b"))
            .With(TextAppearance.Struck, IsOn("strike") || IsOn("dstrike"))
            .With(TextAppearance.Hidden, IsOn("vanish"))
            .With(TextAppearance.Raised, isLifted || valueOf("vertAlign") is "superscript");

        bool IsOn(string name) => valueOf(name) is not (null or "0" or "false" or "off");
    }
}
