using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Apparat.ByLaws;
using Apparat.ByLaws.Questions;
using Apparat.ByLaws.Words;

namespace Apparat.Reviewing.Page;

/// <summary>Reads from the deciding clause what the learned reader is not asked: shares, kinds of days, names and conditions.</summary>
internal sealed partial class ClauseDetails(ImmutableArray<Body> bodies, RoleNames names)
{
    private const RegexOptions Words = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const int Reach = 130;

    // "Voting members" and "entitled to vote" say who may vote, not who does. "Voting in favour" says how.
    [GeneratedRegex(
        @"(?<cast>\bvalid (\w+ )?votes|\b(votes?|ballots?) (validly |actually )?(cast|returned|received)|\bwho (actually )?vote\b|(?<!\b(the|all|of|eligible|active|total|with|having|its|full) )\bvoting\b(?! (member|right|power|interest|director|delegate|share|board|officer|in favou?r|in the affirmative|affirmatively|yes)))"
            + @"|(?<present>\bpresent\b|\battend(ing|ance|s|ees)?\b|\brepresented\b)"
            + @"|(?<all>\b(entire|whole|total|full(?! member)|all|in office|then serving|authori[sz]ed number|sitting)\b)",
        Words,
        Timeout.Infinite
    )]
    private static partial Regex Base { get; }

    [GeneratedRegex(
        @"[.;]( |$)|\b(provided|unless|except|if|after|at which|where|notice|quorum|or by|or a|and may)\b",
        Words,
        Timeout.Infinite
    )]
    private static partial Regex EndOfVote { get; }

    [GeneratedRegex(@"\b(?<kind>clear|calendar|working|business|school|academic|class)[ -]days?\b", Words, Timeout.Infinite)]
    private static partial Regex Days { get; }

    [GeneratedRegex(
        @"\b(unless|except|provided(?! (for|in|by|to|with|herein))|only (if|for|to|when)|subject to|if)\b[^,;.…]{8,}",
        Words,
        Timeout.Infinite
    )]
    private static partial Regex Condition { get; }

    [GeneratedRegex(
        @"(?<!without )\bcause\b(?<!with or without cause)|conduct|\babsen|\bmiss(es|ing)\b|\bfail|violat|breach|neglect|detriment|disrepute|grounds|derelict",
        Words,
        Timeout.Infinite
    )]
    private static partial Regex Grounds { get; }

    [GeneratedRegex(@"^(vice|deputy)|elect$", Words, Timeout.Infinite)]
    private static partial Regex Deputy { get; }

    public static bool NeedsGrounds(string words) =>
        Grounds.IsMatch(words) && !words.Contains("without cause", StringComparison.OrdinalIgnoreCase);

    public static bool IsCalled(Body body, string name) => NamesOf(body).Contains(name, StringComparer.OrdinalIgnoreCase);

    public PageAnswer AddTo(RuleQuestion question, PageAnswer answer)
    {
        if (answer.Passages is not [var deciding, ..])
            return answer;
        var words = deciding.Quote;
        return answer with
        {
            ShareOf =
                question.Kind == AnswerKind.Vote
                    ? answer.Passages.Select(p => ShareIn(p.Quote, answer.Value)).FirstOrDefault(share => share != ShareOf.NotStated)
                    : ShareOf.NotStated,
            KindOfDays = question.Kind == AnswerKind.Days ? Days.Match(words).Groups["kind"].Value.ToLowerInvariant() : "",
            Named = Answers
                .RolesIn(answer.Value)
                .Select(role => (Role: role, Name: NameIn(words, role)))
                .Where(named => named.Name is not null)
                .ToImmutableDictionary(named => named.Role, named => named.Name!),
            Conditions = [.. Condition.Matches(words).Select(m => m.Value.TrimEnd())],
        };
    }

    private static IEnumerable<string> NamesOf(Body body) => body.Also.Prepend(body.Name);

    // A sentence may name several votes. Where it names this one twice with different bases, it would be a guess to pick one.
    private static ShareOf ShareIn(string words, Answer vote)
    {
        var starts = Tokenizer
            .Read(words)
            .Where(t =>
                vote.Text == "majority"
                    ? t.Symbol == "majority" || IsAboutHalf(t)
                    : t.Symbol == Token.Share && Answer.Share(t.Value, t.Unit) == vote
            );
        return starts.Select(figure => BaseAt(words, figure.Start)).Distinct().ToList() is [var only] ? only : ShareOf.NotStated;

        static bool IsAboutHalf(Token figure) => figure.Symbol == Token.Share && 100 * figure.Value / figure.Unit is 50 or 51;
    }

    // Of "all members present and voting" the narrowest word counts.
    public static ShareOf BaseAt(string words, int start)
    {
        var after = words.Substring(start, Math.Min(Reach, words.Length - start));
        var found = Base.Matches(EndOfVote.Match(after) is { Success: true } end ? after[..end.Index] : after);
        return Has("cast") ? ShareOf.VotesCast
            : Has("present") ? ShareOf.ThosePresent
            : Has("all") ? ShareOf.All
            : ShareOf.NotStated;

        bool Has(string group) => found.Any(m => m.Groups[group].Success);
    }

    // Where a sentence names two bodies that fit, it would be a guess to pick one.
    private string? NameIn(string words, string role) =>
        bodies
            .Where(body =>
                role switch
                {
                    Roles.Committee => body is { Kind: BodyKind.Committee, PartOf: null } && !IsCalled(body, names.Board),
                    Roles.Officer => body.Kind == BodyKind.Office && !IsCalled(body, names.Chair),
                    Roles.Deputy => body.Kind == BodyKind.Office && Deputy.IsMatch(body.Name),
                    _ => false,
                } && NamesOf(body).Any(name => words.Contains(name, StringComparison.OrdinalIgnoreCase))
            )
            .ToList()
            is [var only]
            ? only.Name
            : null;
}
