using System.Text;

namespace Apparat.Scenarios;

/// <summary>TeX as bibliographies have it, in plain letters: accents, special letters, dashes and quotes; braces and commands of style are left out.</summary>
internal static class TexToPlainText
{
    // The accent that a sign or a command puts on the next letter, as Unicode combines it.
    private static readonly Dictionary<string, char> Accents = new()
    {
        ["`"] = '\u0300',
        ["'"] = '\u0301',
        ["^"] = '\u0302',
        ["~"] = '\u0303',
        ["="] = '\u0304',
        ["u"] = '\u0306',
        ["."] = '\u0307',
        ["\""] = '\u0308',
        ["r"] = '\u030A',
        ["H"] = '\u030B',
        ["v"] = '\u030C',
        ["d"] = '\u0323',
        ["c"] = '\u0327',
        ["k"] = '\u0328',
        ["b"] = '\u0331',
    };

    private static readonly Dictionary<string, string> Signs = new()
    {
        ["ss"] = "\u00DF",
        ["o"] = "\u00F8",
        ["O"] = "\u00D8",
        ["l"] = "\u0142",
        ["L"] = "\u0141",
        ["ae"] = "\u00E6",
        ["AE"] = "\u00C6",
        ["oe"] = "\u0153",
        ["OE"] = "\u0152",
        ["aa"] = "\u00E5",
        ["AA"] = "\u00C5",
        ["i"] = "\u0131",
        ["j"] = "\u0237",
        ["dh"] = "\u00F0",
        ["DH"] = "\u00D0",
        ["th"] = "\u00FE",
        ["TH"] = "\u00DE",
        ["dj"] = "\u0111",
        ["DJ"] = "\u0110",
        ["ng"] = "\u014B",
        ["NG"] = "\u014A",
        ["cyryo"] = "\u0451",
        ["CYRYO"] = "\u0401",
        ["cyrie"] = "\u0454",
        ["CYRIE"] = "\u0404",
        ["cyrii"] = "\u0456",
        ["CYRII"] = "\u0406",
        ["cyryi"] = "\u0457",
        ["CYRYI"] = "\u0407",
        ["S"] = "\u00A7",
        ["P"] = "\u00B6",
        ["dag"] = "\u2020",
        ["copyright"] = "\u00A9",
        ["textregistered"] = "\u00AE",
        ["texttrademark"] = "\u2122",
        ["textdegree"] = "\u00B0",
        ["pounds"] = "\u00A3",
        ["textsterling"] = "\u00A3",
        ["euro"] = "\u20AC",
        ["texteuro"] = "\u20AC",
        ["textendash"] = "\u2013",
        ["textemdash"] = "\u2014",
        ["textquoteleft"] = "\u2018",
        ["textquoteright"] = "\u2019",
        ["textquotesingle"] = "'",
        ["textquotedblleft"] = "\u201C",
        ["textquotedblright"] = "\u201D",
        ["quotedblbase"] = "\u201E",
        ["guillemotleft"] = "\u00AB",
        ["guillemotright"] = "\u00BB",
        ["dots"] = "\u2026",
        ["ldots"] = "\u2026",
        ["textellipsis"] = "\u2026",
        ["textbackslash"] = "\\",
        ["textasciitilde"] = "~",
        ["textasciicircum"] = "^",
        ["textunderscore"] = "_",
        ["textbar"] = "|",
        ["textless"] = "<",
        ["textgreater"] = ">",
        ["textexclamdown"] = "\u00A1",
        ["textquestiondown"] = "\u00BF",
        ["textsection"] = "\u00A7",
        ["textquotedbl"] = "\"",
        ["textdollar"] = "$",
        ["textbraceleft"] = "{",
        ["textbraceright"] = "}",
        ["textnumero"] = "\u2116",
        ["times"] = "\u00D7",
        ["pm"] = "\u00B1",
        ["leq"] = "\u2264",
        ["geq"] = "\u2265",
        ["slash"] = "/",
        ["TeX"] = "TeX",
        ["LaTeX"] = "LaTeX",
        [" "] = " ",
        [","] = " ",
        [";"] = " ",
        [":"] = " ",
        ["-"] = "",
        ["/"] = "",
        ["!"] = "",
    };

    // In the order of Unicode.
    private static readonly string[] Greek =
        "alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho varsigma sigma tau upsilon phi chi psi omega".Split(
            ' '
        );

    private static readonly string[] Cyrillic =
        "a b v g d e zh z i ishrt k l m n o p r s t u f h c ch sh shch hrdsn ery sftsn erev yu ya".Split(' ');

    /// <summary>The text for readers.</summary>
    public static string Plain(string tex) => Read(tex, isVerbatim: false);

    /// <summary>The text of an address or a number: only its escaped signs are read.</summary>
    public static string Verbatim(string tex) => Read(tex, isVerbatim: true);

    private static string Read(string tex, bool isVerbatim)
    {
        var plain = new StringBuilder(tex.Length);
        for (var i = 0; i < tex.Length; )
        {
            if (tex[i] == '\\')
                i = Command(tex, i + 1, plain);
            else if (tex[i] is '{' or '}' || (tex[i] == '$' && !isVerbatim))
                i++;
            else if (isVerbatim || tex[i] is not ('-' or '`' or '\'' or '~'))
                plain.Append(tex[i++]);
            else
            {
                var (sign, length) = Ligature(tex.AsSpan(i));
                plain.Append(sign);
                i += length;
            }
        }
        var words = string.Join(' ', plain.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return PlainText.Composed(words);
    }

    private static (string Sign, int Length) Ligature(ReadOnlySpan<char> at) =>
        at.StartsWith("---") ? ("\u2014", 3)
        : at.StartsWith("--") ? ("\u2013", 2)
        : at.StartsWith("``") ? ("\u201C", 2)
        : at.StartsWith("''") ? ("\u201D", 2)
        : at[0] == '`' ? ("\u2018", 1)
        : at[0] == '~' ? (" ", 1)
        : (at[0].ToString(), 1);

    // Reads what follows a backslash, and gives the place behind it.
    private static int Command(string tex, int at, StringBuilder plain)
    {
        if (at == tex.Length)
            return at;
        var end = at + 1;
        if (char.IsAsciiLetter(tex[at]))
        {
            while (end < tex.Length && char.IsAsciiLetter(tex[end]))
                end++;
        }
        var name = tex[at..end];
        // Spaces after a command of letters only end its name.
        if (char.IsAsciiLetter(tex[at]))
        {
            while (end < tex.Length && tex[end] == ' ')
                end++;
        }
        if (Accents.TryGetValue(name, out var accent))
            return Accented(tex, end, accent, plain);
        if (Signs.TryGetValue(name, out var sign))
            plain.Append(sign);
        else if (Letter(name) is { } letter)
            plain.Append(letter);
        else if (name == "href" && end < tex.Length && tex[end] == '{')
            return tex.IndexOf('}', end) is var closed and >= 0 ? closed + 1 : tex.Length;
        else if (!char.IsAsciiLetter(tex[at]))
            plain.Append(name);
        return end;
    }

    // A Greek or Cyrillic letter by its command: \alpha, \Omega, \cyrzh, \CYRZH.
    private static char? Letter(string command)
    {
        var (names, first, name) = command.StartsWith("cyr", StringComparison.OrdinalIgnoreCase)
            ? (Cyrillic, '\u0430', command[3..])
            : (Greek, '\u03B1', command);
        var place = Array.FindIndex(names, n => n.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (place < 0)
            return null;
        var small = (char)(first + place);
        return char.IsUpper(command[0]) ? char.ToUpperInvariant(small) : small;
    }

    private static int Accented(string tex, int at, char accent, StringBuilder plain)
    {
        while (at < tex.Length && tex[at] is ' ' or '{')
            at++;
        if (at == tex.Length || tex[at] == '}')
            return at;
        // An i under an accent has no dot, however it is written.
        if (
            tex[at] == '\\'
            && at + 1 < tex.Length
            && tex[at + 1] is 'i' or 'j'
            && (at + 2 == tex.Length || !char.IsAsciiLetter(tex[at + 2]))
        )
        {
            plain.Append(tex[at + 1]).Append(accent);
            // As after any command of letters, spaces only end its name.
            return tex.Length - tex.AsSpan(at + 2).TrimStart(' ').Length;
        }
        if (tex[at] == '\\')
        {
            at = Command(tex, at + 1, plain);
            plain.Append(accent);
            return at;
        }
        plain.Append(tex[at]).Append(accent);
        return at + 1;
    }
}
