namespace Apparat.Runs;

/// <summary>A few words in bold, such as a date, then a text, then where it is from. Any of them may be empty.</summary>
internal sealed record SourcedText(string Lead, string Text, string Source = "")
{
    public static implicit operator SourcedText(string text) => new("", text);
}
