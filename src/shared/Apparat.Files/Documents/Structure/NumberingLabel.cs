using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The number or bullet at the start of a paragraph.</summary>
/// <param name="Word">"article", "section" or the like in small letters; empty if the number has no word.</param>
/// <param name="Numeral">"IV", "4.2", "a"; empty for a bullet.</param>
/// <param name="Mark">What sets it apart from other lists: '(' for "(a)", ')' for "a)", '.' for "a.", or the bullet.</param>
/// <param name="Length">How many letters of the paragraph it takes, with the space after it.</param>
internal sealed record NumberingLabel(string Word, string Numeral, char Mark, int Length)
{
    private const string Bullets = "•◦▪▫■□●○‣⁃·*-–—+➢";

    public static readonly NumberingLabel Bullet = new("", "", '•', 0);

    public bool IsBullet => Numeral.Length == 0;

    /// <summary>How many numbers it joins: 3 for "4.2.1".</summary>
    public int Parts => ClauseNumerals.Split(Numeral).Length;

    /// <summary>The number of the part around it: "4.2" for "4.2.1", and empty for "4".</summary>
    public string Outer => ClauseNumerals.PrefixOf(Numeral).TrimEnd('.', '-', '–', ':');

    /// <summary>Whether it begins an attachment, whose numbers start again.</summary>
    public bool IsAttachment => Rank == 0;

    /// <summary>Whether it has no word and no full stop, and words follow it.</summary>
    public bool IsBare { get; private init; }

    /// <summary>See <see cref="ExtractedLine.IsCounted"/>.</summary>
    public bool IsCounted { get; init; }

    /// <summary>See <see cref="DivisionHierarchy"/>.</summary>
    public double Rank { get; init; } = DivisionHierarchy.Usual(Word);

    public IReadOnlyList<(NumeralStyle Style, int Value)> Meanings { get; init; } =
        Numeral.Length == 0 ? [(NumeralStyle.Bullet, 1)] : [.. ClauseNumerals.Read(ClauseNumerals.Split(Numeral)[^1])];

    /// <summary>A text without the label at its start, if it has one.</summary>
    public static string After(string text) => text[(Read(text)?.Length ?? 0)..];

    public static NumberingLabel? Read(string text)
    {
        if (text is [var sign, ' ', ..] && (Bullets.Contains(sign) || sign == 'o'))
            return new("", "", sign, 2);
        if (text is ['•', ..])
            return Bullet with { Length = 1 };
        // A star or a hash may mark the clauses that a parent body prescribes.
        if (text is ['*' or '#', '(' or >= 'A', ..])
            return Read(text[1..]) is { IsBullet: false } starred ? starred with { Length = starred.Length + 1 } : null;
        return From(NumberingLabelGrammar.Worded.Match(text))
            ?? From(NumberingLabelGrammar.Unspaced.Match(text))
            ?? (From(NumberingLabelGrammar.Plain.Match(text)) is { Meanings: not [(NumeralStyle.Word, _)] } plain ? plain : null);
    }

    /// <summary>A number with no word and no full stop, as in "12 Quorum". Only its context tells it from "12 Members form a quorum".</summary>
    public static NumberingLabel? ReadBare(string text) =>
        From(NumberingLabelGrammar.Doubtful.Match(text)) is { } label ? label with { IsBare = label.Length < text.Length } : null;

    private static NumberingLabel? From(Match match)
    {
        if (!match.Success)
            return null;
        var word = match.Groups["word"].Value.ToLowerInvariant() switch
        {
            "art" => "article",
            "sec" => "section",
            var other => other,
        };
        var label = new NumberingLabel(
            word,
            match.Groups["numeral"].Value,
            match.Groups["mark"].Value is [var mark] ? mark : '.',
            match.Length
        );
        return ClauseNumerals.Split(label.Numeral).All(numeral => ClauseNumerals.Read(numeral).Any()) ? label : null;
    }
}
