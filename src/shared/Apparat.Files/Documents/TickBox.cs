namespace Apparat.Files;

/// <summary>A box of a form as text. Without it, a figure that nobody chose would read like the rule.</summary>
internal static class TickBox
{
    public const string Empty = "☐";

    public static string Of(bool isTicked) => isTicked ? "☒" : Empty;
}
