using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Apparat.Files;

/// <summary>Markup, written as an interpolated string. Text in its holes is escaped, so it stays text; other markup goes in as it is.</summary>
[InterpolatedStringHandler]
internal sealed class Html(int literalLength, int formattedCount)
{
    // Strings and other markup. They are joined once, so that a page is not copied for each element around it.
    private readonly List<object> _parts = new(literalLength == 0 ? formattedCount : (2 * formattedCount) + 1);

    public static Html Of(Html markup) => markup;

    /// <summary>What another renderer has escaped already.</summary>
    public static Html Trusted(string markup)
    {
        var html = new Html(markup.Length, 0);
        html.AppendLiteral(markup);
        return html;
    }

    /// <summary>Text whose quotation marks stay straight, such as a command.</summary>
    public static Html Verbatim(string text) => Trusted(HtmlFragments.Escape(text));

    /// <summary>An element, named as in a style sheet: <c>figure.votes</c>.</summary>
    public static Html In(string element, params Html?[] content) =>
        element.Split('.', 2) is [var tag, var kind]
            ? Of($"<{tag} class=\"{kind}\">{Each(content, part => part)}</{tag}>\n")
            : Of($"<{element}>{Each(content, part => part)}</{element}>\n");

    public static Html? If(bool isWanted, Html markup) => isWanted ? markup : null;

    public static Html Each<T>(IEnumerable<T> items, Func<T, Html?> draw)
    {
        var html = new Html(0, 0);
        foreach (var item in items)
            html.AppendFormatted(draw(item));
        return html;
    }

    public void AppendLiteral(string markup) => _parts.Add(markup);

    public void AppendFormatted(Html? markup) => _parts.Add((object?)markup ?? "");

    public void AppendFormatted(string? text) => _parts.Add(HtmlFragments.Text(text ?? ""));

    public void AppendFormatted(double number) => _parts.Add(number.ToString("0.##", CultureInfo.InvariantCulture));

    public override string ToString() => AppendTo(new()).ToString();

    private StringBuilder AppendTo(StringBuilder markup)
    {
        foreach (var part in _parts)
        {
            if (part is Html inner)
                inner.AppendTo(markup);
            else
                markup.Append((string)part);
        }
        return markup;
    }
}
