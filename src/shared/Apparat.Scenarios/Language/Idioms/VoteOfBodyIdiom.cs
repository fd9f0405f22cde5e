using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>
/// Whose vote it is and how large it must be, in one: "by a two-thirds vote of the Members" is "by the Members, by a two-thirds vote". Two thirds
/// of the Members, without more, may be two thirds of those who vote or of them all.
/// </summary>
internal sealed partial class VoteOfBodyIdiom : Idiom
{
    private static readonly string[] Either = ["of those voting", "of all members"];

    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        foreach (Match vote in Vote().Matches(text))
        {
            var start = vote.Index + vote.Length;
            if (names.OrganAt(text, start) is not { } body)
                continue;
            var whose = text[start..body.End];
            var among = Among().Match(text[body.End..]);
            string[] bases =
                vote.Groups["all"].Success || among.Groups["all"].Success || whose.Contains("remaining ") ? ["of all members"]
                : among.Groups["present"].Success ? ["of those present"]
                : among.Groups["voting"].Success || vote.Groups["voted"].Success ? ["of those voting"]
                : Either;
            var (before, after) = (text[..vote.Index], text[(body.End + among.Length)..]);
            foreach (var of in bases)
            {
                var how = $"by {(vote.Groups["least"].Success ? "at least " : "")}{vote.Groups["share"].Value} {of}{after}";
                yield return $"{before}by {whose} {how}";
                // The actor need not be repeated: "the Board may amend .. by two thirds of the Directors".
                if (names.FirstOrgan(before) == body.Organ)
                    yield return before + how;
            }
        }
    }

    [GeneratedRegex(
        @"\bby (the |an? )?((affirmative |favou?rable )?votes? of )?(?<least>(at least|not less than|no fewer than) )?(an? )?(?<share>[\w/%-]+( (thirds?|quarters?|fifths?|(?<voted>resolution)))?)(?<voted> votes?)? of (?<all>all )?",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Vote();

    [GeneratedRegex(
        @"^( who are)? ((?<voting>(present and )?voting)|(?<present>present)|(?<all>(then |currently )?in office|entitled to vote))\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Among();
}
