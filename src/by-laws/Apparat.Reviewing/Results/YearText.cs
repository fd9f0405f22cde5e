using System.Text;

namespace Apparat.Reviewing;

/// <summary>A count of years for the terminal: the answer, and a row of dots for each body and year.</summary>
internal static class YearText
{
    /// <summary>In a longer count, only the years are shown in which something changes.</summary>
    private const int MostRows = 16;

    public static string Of(YearCount years, int width, bool withHeadline = true)
    {
        var text = new StringBuilder();
        Paragraph(withHeadline ? years.Headline : "");
        Paragraph(string.Join(' ', years.Notes));
        if (years.HasPicture)
        {
            foreach (var tier in years.Tiers)
                Draw(text.Append('\n'), tier, years.IsExample, width);
            text.Append('\n');
            Paragraph($"● {years.Key}");
        }

        Paragraph(years.Basis.Length > 0 ? $"Read: {years.Basis}" : "");
        Paragraph(years.Request);
        Paragraph(years.Request.Length > 0 || years.Assumed.IsEmpty ? "" : $"Assumed: {string.Join(' ', years.Assumed)}");
        Paragraph(years.HasPicture ? years.Caution : "");
        return text.ToString();

        void Paragraph(string words)
        {
            if (words.Length > 0)
                Writing.Wrap(text, words, width, "", "");
        }
    }

    private static void Draw(StringBuilder text, YearTier tier, bool isExample, int width)
    {
        string[] remarks =
        [
            .. tier.SeatsPerDot > 1 ? [$"a dot is {Writing.Count(tier.SeatsPerDot, "seat")}"] : Array.Empty<string>(),
            .. isExample ? ["the years are only an example"] : Array.Empty<string>(),
        ];
        Writing.Wrap(text, remarks is [] ? tier.Body : $"{tier.Body} ({string.Join("; ", remarks)})", width, "", "");
        foreach (var (year, filled) in tier.FilledDots.Index())
        {
            var isNew = year == 0 || tier.Own[year] != tier.Own[year - 1];
            var dots = new string('●', filled).PadRight(tier.Dots, '○');
            if (isNew || tier.Own.Length <= MostRows)
                text.Append(Invariant($"{(year == 0 ? "start" : $"year {year}"), -8} {dots}  {tier.Own[year]:N0} of {tier.Seats:N0}\n"));
        }
    }
}
