using System.Text;

namespace Apparat.LanguageModels;

/// <summary>Estimates how many tokens a text has. Only the model's own tokenizer could count them.</summary>
internal static class TokenEstimator
{
    /// <summary>A server that reads fewer has shortened the text, since nearly every word takes a token or more.</summary>
    public static int AtLeast(string text) => text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries).Length * 4 / 5;

    /// <summary>Enough for ordinary text, where a token has about four bytes.</summary>
    public static int Generously(string text) => Encoding.UTF8.GetByteCount(text) / 3;
}
