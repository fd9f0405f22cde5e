using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>The names and figures that a cure needs, in the document's own words. Each is empty unless it is known.</summary>
/// <param name="target">The rulebook.</param>
/// <param name="body">The id of the body that is cured.</param>
/// <param name="text">All sentences of the document.</param>
internal sealed partial class CureNames(CureTarget target, string body, string text)
{
    private static readonly string[] Seats = ["director", "trustee", "governor", "councillor", "councilor", "elder"];

    private readonly LinkWording _wording = new(target.Book);

    /// <summary>The body or the office that is cured.</summary>
    public string Body => field ??= NameOf(body);

    public bool IsOffice => target.Book.IsPerson(body);

    public bool IsBoard => body == BodyIds.Board;

    /// <summary>The likeliest word for one of those who sit in the body.</summary>
    public string Director => field ??= FindDirector();

    public string Nominator => target.Nominator is { } gate ? NameOf(gate) : "";

    // One member can nominate from the floor, as the usual rules of order allow. A cure must not ask for more.
    [GeneratedRegex(@"from the floor|rules of order", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex OpenFloor { get; }

    private string Members
    {
        get
        {
            if (target.Members is not { } members)
                return "";
            var name = target.Book.Find<BodyRow>(members) is { } row && Inflection.IsPlural(row.Name) ? row.Name : "members";
            // Where only some members vote, the rules say so.
            return Spelling($"voting {name}") is [_, ..] voting && Uses(voting) > 1 ? voting
                : Spelling(name) is [_, ..] own ? own
                : "members";
        }
    }

    /// <summary>"Board" for a Board of Trustees.</summary>
    private string Head => Body.Split(" of ")[0];

    private IEnumerable<Excerpt> OnChoosing => target.Links.Where(link => link.To == body).SelectMany(link => link.Sources);

    public string Of(string slot) =>
        slot switch
        {
            "board" => Spelling(IsOffice ? NameOf(BodyIds.Board) : Body),
            "appointer" => target.Book.Find<BodyRow>(body) is { IsProperName: false } ? Spelling(Body) : "",
            "nominator" => Nominator is "" ? "" : Spelling(Nominator),
            "members" => Members,
            "director" => SureDirector(),
            "few" => OpenFloor.IsMatch(text) ? "one of the" : "two",
            "seats" => Size is { } size ? NumberWords.Of(size) : "",
            "term" => target.TermOf(body) is { Months: { } months } ? Length(months) : "",
            _ => "",
        };

    private int? Size =>
        target.Rules.Facts.Seats.TryGetValue(body, out var given) ? given
        : target.Book.Find<SizeRow>(body) is { IsSure: true } size && size.Least == size.Most ? size.Most
        : null;

    private static string Length(int months)
    {
        var (number, unit) = months % 12 == 0 ? (months / 12, "year") : (months, "month");
        return $"{NumberWords.Of(number)} {(number == 1 ? unit : Inflection.Plural(unit))}";
    }

    // A club may have a music director who is not on its committee, so the word must name the body or those who are chosen for it.
    private string SureDirector()
    {
        if (IsOffice || Spelling(Body) is "")
            return "";
        var isAttested = OnChoosing
            .Select(source => source.Quote)
            .Append(Body)
            .Any(text => text.Contains(Director, StringComparison.OrdinalIgnoreCase));
        if (isAttested && !Director.Equals(Body, StringComparison.OrdinalIgnoreCase))
            return Director;
        return Inflection.IsPlural(Head) ? "" : $"{Head} member";
    }

    private string FindDirector()
    {
        if (IsOffice)
            return Body;
        if (Inflection.IsPlural(Body) && !Body.Contains(" of ", StringComparison.OrdinalIgnoreCase))
            return Inflection.Singular(Body);
        var member = $"{Head} member";
        var areOfficers = OnChoosing.Any(source => source.Quote.Contains("officers", StringComparison.OrdinalIgnoreCase));
        string[] words = IsBoard ? [member, .. Seats] : [member];
        return words.Select(Spelling).Where(word => word.Length > 0).MaxBy(Uses) ?? (IsBoard && areOfficers ? Spelling("officer") : member);
    }

    private string NameOf(string id) => Spelling(_wording.Name(id)) is [_, ..] own ? own : _wording.Name(id);

    // The commonest use of capitals, away from the start of a sentence; empty if the document lacks the words.
    private string Spelling(string words) =>
        Find(words).CountBy(found => found.Groups["words"].Value).OrderByDescending(uses => uses.Value).FirstOrDefault().Key ?? "";

    private int Uses(string words) => Find(words).Count;

    // "Board of Directors" and "Executive Director" show no word for one of those who sit.
    private MatchCollection Find(string words) =>
        Regex.Matches(
            text,
            $@"(?<=[\w,)] )(?<!(board of|executive|managing) )(?<words>{Regex.Escape(words)})s?\b",
            WordPatterns.AnyCase,
            Timeout.InfiniteTimeSpan
        );
}
