using System.Globalization;
using System.Numerics;

namespace Apparat.Sentences;

/// <summary>Writes names, numbers and lengths of time as a scenario has them.</summary>
internal static class ScenarioPhraseWriter
{
    public static string InName(Token word)
    {
        var text = word.Text.Replace("(s)", "s");
        const int longestAcronym = 4;
        return word.Symbol is "of" or "and" or "on" or "at" or "for" && text != "&"
            ? word.Symbol
            : Writing.Capital(text.Length > longestAcronym && text.All(char.IsUpper) ? text.ToLowerInvariant() : text);
    }

    public static string Noun(Token word, bool plural)
    {
        var one = Writing.Capital(word.Parts is [var only] ? only.Symbol : word.Symbol);
        return plural ? Inflection.Plural(one) : one;
    }

    public static string WithArticle(string noun) => $"{Inflection.Article(noun)} {noun}";

    public static string Whole(int number) => number.ToString(CultureInfo.InvariantCulture);

    public static string Share(Token share)
    {
        var common = (int)BigInteger.GreatestCommonDivisor(share.Value, share.Unit);
        return NumberWords.Share(share.Value / common, share.Unit / common);
    }

    /// <summary>The first number, share or majority among some words.</summary>
    public static string Amount(Token[] words) =>
        words.Find(Token.Number, Token.Share, "majority") switch
        {
            { Symbol: Token.Number } number => Whole(number.Value),
            { Symbol: Token.Share, Count.Amount.MoreThan: false } share => Share(share),
            { Symbol: Token.Share } share when share.Value * 2 != share.Unit => $"more than {Share(share)}",
            _ => "a majority",
        };

    public static string Length(Token length)
    {
        var unit = length.Unit switch
        {
            NumberTokenReader.Year => "year",
            NumberTokenReader.Month => "month",
            7 => "week",
            _ => "day",
        };
        return $"{Whole(length.Value)} {(length.Value == 1 ? unit : Inflection.Plural(unit))}";
    }

    /// <summary>The document's words as a part of a scenario's sentence, where quotes end them and square brackets would cite a source.</summary>
    public static string InQuotes(Token[] words) =>
        $"\"{string.Concat(Shortened(words).Where(c => c is not ('"' or '“' or '”' or '[' or ']')))}\"";

    /// <summary>The document's own words, or the start of them if they are many.</summary>
    public static string Shortened(Token[] words)
    {
        const int most = 50;
        return words.Length > most ? $"{Quote(words[..most])} ..." : Quote(words);
    }

    /// <summary>The document's own words from one token to another.</summary>
    public static string Quote(Token[] words) =>
        string.Join(' ', words.GroupBy(t => t.Source).Select(g => g.Key[g.Min(t => (t.Article ?? t).Start)..g.Max(t => t.End)]));
}
