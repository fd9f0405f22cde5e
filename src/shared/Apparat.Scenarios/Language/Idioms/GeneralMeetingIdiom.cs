using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>A general meeting is one of the ordinary members.</summary>
internal sealed partial class GeneralMeetingIdiom : Idiom
{
    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach) =>
        Meeting().IsMatch(text)
            ? names
                .Organs.Where(o => o.Count is not null)
                .SelectMany(o => new[] { $"a special meeting of {o.Name}", o.Name }.Select(m => Meeting().Replace(text, m)))
            : [];

    [GeneratedRegex(
        @"\b(an? |the )?(extraordinary |special )?general meetings?\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Meeting();
}
