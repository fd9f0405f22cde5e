using System.Text.RegularExpressions;

namespace Apparat.Model;

/// <summary>The arrows that people type between two names, as in "chair -> board".</summary>
internal static partial class Arrows
{
    [GeneratedRegex(@"[-–—=]{1,3}>|[→⇒⟶➔➜]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Arrow { get; }

    public static bool AreIn(string text) => Arrow.IsMatch(text);

    /// <summary>The words before, between and after the arrows.</summary>
    public static string[] Split(string text) => Arrow.Split(text);
}
