using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Numbers as people and spreadsheets write them: 12,5 and 1 234 and 1.234,50.</summary>
internal static partial class NumberText
{
    /// <summary>What the sign before the last digits of a number is.</summary>
    public enum SeparatorKind
    {
        /// <summary>The number has none, or is no number.</summary>
        None,

        Point,

        Comma,

        /// <summary>A comma before three digits: 1,234 has either a decimal comma or thousands.</summary>
        OpenComma,

        /// <summary>A point before three digits: 1.234.</summary>
        OpenPoint,
    }

    /// <summary>Digits of any script, minus signs and spaces as a keyboard gives them.</summary>
    public static string Typed(string text)
    {
        if (text.AsSpan().IndexOfAnyExceptInRange(' ', '~') < 0)
            return text;
        var typed = new StringBuilder(text.Length);
        foreach (var c in text)
            typed.Append(
                CharUnicodeInfo.GetDecimalDigitValue(c) is >= 0 and var digit ? (char)('0' + digit)
                : c == '\u2212' ? '-'
                : c is > '\uFF00' and < '\uFF5F' ? (char)(c - 0xFEE0)
                : c
            );
        return typed.ToString();
    }

    /// <summary>Whether a text is a number in any of these ways.</summary>
    public static bool IsNumber(string text) => Whole().IsMatch(Typed(text).Trim());

    /// <summary>Which sign a number shows to stand before its decimals.</summary>
    public static SeparatorKind Shows(string text)
    {
        text = Typed(text).Trim();
        if (!Whole().IsMatch(text))
            return SeparatorKind.None;
        var (comma, point) = (text.LastIndexOf(','), text.LastIndexOf('.'));
        if (comma < 0 && point < 0)
            return SeparatorKind.None;
        if (comma >= 0 && point >= 0)
            return comma > point ? SeparatorKind.Comma : SeparatorKind.Point;
        var (sign, last) = comma >= 0 ? (',', comma) : ('.', point);
        // Thousands may repeat, the sign of decimals does not.
        if (text.Count(c => c == sign) > 1)
            return sign == ',' ? SeparatorKind.Point : SeparatorKind.Comma;
        var before = text[..last].TrimStart('-', '+');
        var after = text[(last + 1)..].TakeWhile(char.IsAsciiDigit).Count();
        var isOpen = after == 3 && before.Length is >= 1 and <= 3 && before[0] != '0';
        return sign == ',' ? (isOpen ? SeparatorKind.OpenComma : SeparatorKind.Comma)
            : isOpen ? SeparatorKind.OpenPoint
            : SeparatorKind.Point;
    }

    /// <summary>A number as the rest of the program reads it: a point before the decimals, nothing between the thousands.</summary>
    public static string Plain(string text, bool decimalComma)
    {
        var typed = Typed(text).Trim();
        if (!Whole().IsMatch(typed))
            return text;
        var plain = new StringBuilder(typed.Length);
        foreach (var c in typed)
        {
            if (c == (decimalComma ? ',' : '.'))
                plain.Append('.');
            else if (c is not (',' or '.' or ' ' or '\'' or '\u2019'))
                plain.Append(c);
        }
        return plain.ToString();
    }

    // Digits, alone or in threes.
    [GeneratedRegex(
        @"^[-+]?([0-9]+|[0-9]{1,3}([ '\u2019][0-9]{3})+|[0-9]{1,3}(,[0-9]{3})+|[0-9]{1,3}(\.[0-9]{3})+)([.,][0-9]+)?([eE][-+]?[0-9]+)? ?%?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Whole();
}
