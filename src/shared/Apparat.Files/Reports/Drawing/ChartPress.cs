namespace Apparat.Files;

/// <summary>
/// Draws charts as SVG: no browser, no clock, no network, and the same chart gives the same bytes.
/// Colours are the page's ink (<c>currentColor</c>) and paper (<c>--paper</c>), so that a picture also stands alone in a file.
/// </summary>
internal static class ChartPress
{
    /// <summary>Width of a chart on a page or in print, in pixels.</summary>
    public const int Wide = 720;

    /// <summary>Width of a chart on a phone, in pixels.</summary>
    public const int Narrow = 350;

    /// <summary>Draws a chart.</summary>
    /// <param name="width">Its width in pixels; the height follows from what it holds.</param>
    /// <param name="id">A short name, unique on the page.</param>
    /// <returns>An SVG element with its title and its description for those who cannot see it.</returns>
    public static string Draw(Chart chart, int width, string id) => Svg(chart, width, id, standsAlone: false);

    /// <summary>Draws a chart for a file of its own, legible on white paper.</summary>
    public static string Figure(Chart chart, string id) =>
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + Svg(chart, Wide, id, standsAlone: true);

    private static string Svg(Chart chart, int width, string id, bool standsAlone)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        var picture = new SvgCanvas(width);
        chart.Draw(picture);
        var height = SvgCanvas.Number(Math.Ceiling(picture.Height));
        var own = standsAlone ? $" width=\"{width}\" height=\"{height}\" color=\"{Colours.Black}\"" : "";
        return $"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\"{own} role=\"img\" aria-label=\"{HtmlFragments.Escape(chart.Alt)}\" id=\"{HtmlFragments.Escape(id)}-chart\">\n"
            + $"<title>{HtmlFragments.Escape(chart.Title)}</title>\n{picture}\n</svg>\n";
    }
}
