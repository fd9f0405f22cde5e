using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Puts new sentences into the names that a document has for its bodies and for the meeting of its members.</summary>
internal sealed partial class DocumentTermTranslator(AmendableDocument text, IEnumerable<Organ> bodies)
{
    private const int FewestUses = 3;

    private static readonly string[] Organisations = ["Association", "Branch", "Chapter", "Club", "Group", "Society"];

    private readonly Token[][] _sentences = [.. text.Sentences.Select(s => ParsedText.Of(s.Text).Tokens)];
    private readonly string _all = string.Join(' ', text.Sentences.Select(s => s.Text));

    [GeneratedRegex(@"meeting of the (?<name>(\p{Lu}\w+ )*Meeting)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex MeetingOfMeeting { get; }

    private static readonly TokenPattern PlainMeeting = new(
        "name/plain-meeting",
        "a meeting of the members",
        "meeting of member|membership | member|membership|regular|monthly ['s] meeting"
    );
    private static readonly TokenPattern NamedMeeting = new(
        "name/named-meeting",
        "the general meeting",
        "general|business meeting | general|delegate|member ['s] assembly"
    );

    /// <summary>Apparat has a name for every body, but a motion may use only the document's.</summary>
    public bool Knows(Organ body) =>
        OtherName(body) is not null
        || _all.Contains(body.NameInText, StringComparison.OrdinalIgnoreCase)
        || (_all.AsSpan().Count(body.Name) >= FewestUses && !IsPartOfName(body.Name));

    public string Say(string words)
    {
        if (text.Amendable is [var first, ..] && text.PlaceOf(first).Instrument.Name is var name)
            words = words.Replace("these rules", $"{(name[^1] is 's' or 'S' ? "these" : "this")} {name}", StringComparison.Ordinal);
        foreach (var body in bodies.Where(body => words.Contains(body.NameInText, StringComparison.Ordinal)))
        {
            if (body.Count is not null && MeetingName() is { } meeting)
                words = words.Replace($"meeting of {body.NameInText}", meeting, StringComparison.Ordinal);
            var the = Spelling(body);
            words = Pattern(body.NameInText).Replace(words, _ => the);
            if (body.Count is null && Inflection.IsPlural(OtherName(body) ?? body.Name))
                words = OfPeople(words, the);
        }
        return MeetingOfMeeting.Replace(words, "${name}");
    }

    // "Members" is Apparat's word where the document has none, and then needs no capital. A guessed name may be that of other people.
    private string Spelling(Organ body)
    {
        if (body.Count is not null && body.Name != "Members" && !text.IsSureOf(body.Name))
            return "the members";

        var capital = OtherName(body) is { } other ? Organ.WithArticle(other) : body.NameInText;
        var small = capital.ToLowerInvariant();
        return Uses(small) > Uses(capital) || (body.Name == "Members" && Uses(capital) == 0) ? small : capital;
    }

    private static string QuoteBare(Token[] words) => words[0].Source[words[0].Start..words[^1].End];

    // A governing body may have been given the name of the whole organisation, or be "the Board" where the document says "the trustees".
    private string? OtherName(Organ body)
    {
        if (body.Count is not null)
            return null;

        if (Organisations.Contains(body.Name))
            return Commonest(1, $"{body.Name} Committee", $"{body.Name} Executive", "Executive Committee", "Committee", "Board");
        return body.Name == "Board" && Mentions(body.Name) < FewestUses ? Commonest(FewestUses, "Trustees", "Directors") : null;

        string? Commonest(int fewest, params string[] names) => names.Where(name => Mentions(name) >= fewest).MaxBy(Mentions);
    }

    private int Mentions(string name) =>
        Regex.Count(_all, $@"\bthe {Regex.Escape(name)}\b", WordPatterns.AnyCase, Timeout.InfiniteTimeSpan);

    // "The Officers" are people, and have no members.
    private static string OfPeople(string words, string the) =>
        words
            .Replace($"an elected member of {the}", $"any of the elected {the.Split(' ', 2)[^1]}", StringComparison.Ordinal)
            .Replace($"to a seat on {the}", $"of any of {the}", StringComparison.Ordinal)
            .Replace($"a member of {the}", $"any of {the}", StringComparison.Ordinal)
            .Replace($"all members of {the}", $"all {the}", StringComparison.Ordinal)
            .Replace("its voting members in office", "those in office who have a vote", StringComparison.Ordinal)
            .Replace("all its voting members", "all those in office who have a vote", StringComparison.Ordinal)
            .Replace("its own members", "their number", StringComparison.Ordinal);

    // Where the members also hold other meetings, a general meeting is only one kind.
    private string? MeetingName()
    {
        var name = _sentences
            .SelectMany(NamedMeeting.All)
            .Where(m => !m.Words[^1].IsPlural)
            .CountBy(m => QuoteBare(m.Words))
            .OrderByDescending(uses => uses.Value)
            .FirstOrDefault();
        return name.Value < FewestUses
            || FewestUses * _sentences.SelectMany(PlainMeeting.All).Count() > name.Value
            || IsOnlyAnnual(name.Key)
                ? null
            : name.Key.EndsWith("meeting", StringComparison.OrdinalIgnoreCase) ? name.Key
            : $"meeting of the {name.Key}";
    }

    private bool IsOnlyAnnual(string name) =>
        !_all.Replace($"annual {name}", "", StringComparison.OrdinalIgnoreCase).Contains(name, StringComparison.OrdinalIgnoreCase);

    // "The Committee" is no name for a body that is always the Steering Committee.
    private bool IsPartOfName(string word) =>
        Regex.Count(_all, $@"\bthe \w+ {Regex.Escape(word)}\b", WordPatterns.AnyCase, Timeout.InfiniteTimeSpan) >= FewestUses;

    private int Uses(string name) => Pattern(name).Count(_all);

    // "The Members" is not the start of "the Members Council".
    private static Regex Pattern(string name) =>
        new($@"\b{Regex.Escape(name)}\b(?! \p{{Lu}})", RegexOptions.CultureInvariant, Timeout.InfiniteTimeSpan);
}
