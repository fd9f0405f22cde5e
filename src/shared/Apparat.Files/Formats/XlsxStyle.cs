using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;

namespace Apparat.Files;

/// <summary>How a cell of an .xlsx file is shown. Its format is the code of its number format, without literal text and colours.</summary>
internal sealed partial record XlsxStyle(bool IsBold = false, bool IsCrossedOut = false, string Format = "")
{
    private const double LastDay = 2_957_003;

    [GeneratedRegex(
        """("[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]|General)""",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        Timeout.Infinite
    )]
    private static partial Regex Literal { get; }

    /// <summary>The styles of cells, from the elements of styles.xml.</summary>
    public static List<XlsxStyle> In(IEnumerable<XmlReader> elements)
    {
        var (fonts, formats, styles, within) = (new List<XlsxStyle>(), new Dictionary<int, string>(), new List<XlsxStyle>(), "");
        foreach (var element in elements)
        {
            within = element.Depth == 1 ? element.LocalName : within;
            var (isOn, format) = (element["val"] is not ("0" or "false"), XlsxReader.Whole(element["numFmtId"]) ?? 0);
            switch (within, element.LocalName)
            {
                case ("numFmts", "numFmt"):
                    formats[format] = Literal.Replace(element["formatCode"] ?? "", "");
                    break;
                case ("fonts", "font"):
                    fonts.Add(new());
                    break;
                case ("fonts", "b"):
                    fonts[^1] = fonts[^1] with { IsBold = isOn };
                    break;
                case ("fonts", "strike"):
                    fonts[^1] = fonts[^1] with { IsCrossedOut = isOn };
                    break;
                case ("cellXfs", "xf"):
                    var font = fonts.ElementAtOrDefault(XlsxReader.Whole(element["fontId"]) ?? 0) ?? new();
                    styles.Add(font with { Format = formats.GetValueOrDefault(format) ?? BuiltIn(format) });
                    break;
            }
        }
        return styles;
    }

    /// <summary>A stored number as the number, date or span of time that it stands for.</summary>
    public object ValueOf(string stored, bool countsFrom1904)
    {
        if (!double.TryParse(stored, CultureInfo.InvariantCulture, out var number))
            return stored;
        if (Format.AsSpan().IndexOfAny("dmyhsDMYHS") < 0 || number is not (>= 0 and <= LastDay))
            return number;
        // Excel counts a 29 February 1900, which never was.
        var days = countsFrom1904 ? number + 1462 : number + (number < 60 ? 1 : 0);
        return Format.Contains('[') ? TimeSpan.FromDays(number) : DateTime.FromOADate(days);
    }

    // Only their kind matters. Those from 27 on are dates of East Asia.
    private static string BuiltIn(int format) =>
        format switch
        {
            9 or 10 => "%",
            17 => "my",
            46 => "[h]",
            (>= 14 and <= 22) or (>= 27 and <= 36) or 45 or 47 or (>= 50 and <= 58) => "dmy",
            _ => "",
        };
}
