using System.Text.RegularExpressions;
using Apparat.ByLaws.Figures;
using Apparat.Model;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>A rule in words. What is shown can be typed back, and is what the file of answers holds.</summary>
internal static partial class RuleRowTextFormat
{
    public const string None = "none";
    public const string Or = "; or ";
    public const string MostVotes = "the most votes";

    private const string Unless = "passes unless ";
    private const string Reject = " vote against";
    private const int LongestPeriod = 1000;

    // Words that narrow a figure or turn it round. No count has room for them.
    private static readonly string[] Conditions =
    [
        .. "against dissent oppose opposition object unless except if including excluding whom which disinterested independent calling petitioner signatory"
            .Split(' ')
            .Select(StemTokenizer.Stem),
    ];

    [GeneratedRegex(
        @"^((it )?(passes|(is )?(adopted|carried)) )?unless (?<count>.{1,200}?) ((votes?|are) against|objects?|(votes? to )?rejects?)( it)?$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Rejection { get; }

    [GeneratedRegex(
        @"[,;]? provided( that)? (?<proviso>.{1,200}?)\.?$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Provided { get; }

    /// <summary>The readings of a rule as one text, with its proviso if it has one.</summary>
    public static string Join(string[] readings, string? proviso) =>
        string.Join(Or, readings) + (proviso is [_, ..] ? $", provided {proviso}" : "");

    /// <summary>How to add a condition, for the end of a message; empty where a rule can have none.</summary>
    public static string HintOnProviso(MeetingRuleKind part) =>
        part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority
            ? " Put any further condition at the end, as in \", provided two officers are present\"."
            : "";

    public static bool LeavesOutProxies(string[] stems) =>
        Has(stems, "proxy") ? Has(stems, "excluding", "not", "no", "without") : Has(stems, "person", "personally");

    public static string WithoutProviso(string words) => Provided.Replace(words, "");

    /// <summary>The rule that a motion passes unless so many are against it.</summary>
    public static string AsRejection(string count) => $"{Unless}{count}{Reject}";

    /// <summary>Each of its readings.</summary>
    public static string[] Of(MeetingRule rule, Forum forum) =>
        rule.Row?.Value is { } value ? [value] : Of(rule.Readings, rule.Times, forum);

    public static string[] Of(IEnumerable<CountReading> readings, IEnumerable<LeadTime> times, Forum forum) =>
        [.. readings.Select(reading => Of(reading, forum)).Concat(times.Select(time => time.InWords)).Distinct()];

    public static string Of(CountReading reading, Forum forum) =>
        reading.Tests.IsEmpty ? MostVotes
        : reading.IsRejection
            ? $"{Unless}{Of(reading.Tests[0] with { Counted = MeetingNumber.Yes }, forum, isOpenOnProxies: false)}{(reading.Tests[0].Amount.IsShare ? Reject : " are against")}"
        : string.Join(" and ", reading.Tests.Select(test => Of(test, forum, reading.IsOpenOnProxies)));

    /// <summary>What to type, for a message.</summary>
    public static string Examples(string id, MeetingRuleKind part) =>
        part switch
        {
            MeetingRuleKind.Setting => MeetingSetting.Find(id)!.Examples,
            MeetingRuleKind.Deadline => "\"21 days\", \"14 clear days\", \"5 working days\" or \"10 days and at most 60 days\"",
            MeetingRuleKind.Request => "\"20 members\" or \"10% of the members\"",
            MeetingRuleKind.Quorum =>
                "\"20 members\", \"one third of the members, in person\", \"25% of all votes\" or \"10% or 20, whichever is fewer\"",
            _ => $"\"two thirds of the votes cast\", \"a majority of those present\", \"75% of all members\" or \"{MostVotes}\"",
        };

    /// <summary>The row that some words give, as yet without its sentences; null if they are no rule.</summary>
    public static RuleRow? Read(RuleKey key, string words) => Read(key, PartOf(key.Id, words), words);

    /// <summary>The same where it is known what the rule sets.</summary>
    public static RuleRow? Read(RuleKey key, MeetingRuleKind part, string words)
    {
        if (part == MeetingRuleKind.Setting && !IsNone(words))
            return MeetingSetting.Find(key.Id)!.Read(words) is { } value ? new(key, part) { Value = value } : null;
        if (part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority && Provided.Match(words) is { Success: true } provided)
            return Read(key, part, words[..provided.Index]) is { HasFigure: true } row
                ? row with
                {
                    Proviso = provided.Groups["proviso"].Value,
                }
                : null;
        string[] ways = IsNone(words)
            ? []
            : [.. words.Split([Or, "??"], StringSplitOptions.TrimEntries).SelectMany(way => RuleShorthandExpander.SpellOut(way, part))];
        var times = part == MeetingRuleKind.Deadline ? Array.ConvertAll(ways, ReadTime) : [];
        var readings = part == MeetingRuleKind.Deadline ? [] : Array.ConvertAll(ways, way => ReadCount(way, part));
        return times.Contains(null) || readings.Contains(null)
            ? null
            : new(key, part) { Times = [.. times.OfType<LeadTime>()], Readings = [.. readings.OfType<CountReading>()] };
    }

    public static string Examples(RuleKey key) => Examples(key.Id, PartOf(key.Id, ""));

    // Under an id of the user's own, the words decide.
    private static MeetingRuleKind PartOf(string id, string words) =>
        id switch
        {
            DecisionList.RequestId => MeetingRuleKind.Request,
            DecisionList.NoticeId => MeetingRuleKind.Deadline,
            _ when MeetingSetting.Find(id) is { } setting && (IsNone(words) || setting.Read(words) is not null) => MeetingRuleKind.Setting,
            _ when id.EndsWith(DecisionList.QuorumId, StringComparison.Ordinal) => MeetingRuleKind.Quorum,
            _ when id == DecisionList.OrdinaryId || RuleSearch.CommonMatters.Contains(Subject.Find(id)) => MeetingRuleKind.Majority,
            _ => IsNone(words) || IsPeriod(ParsedText.Of(words).Tokens) ? MeetingRuleKind.Deadline : MeetingRuleKind.Majority,
        };

    private static bool Has(string[] stems, params string[] any) => any.Select(StemTokenizer.Stem).Any(stems.Contains);

    private static bool IsNone(string words) => words.Trim().Equals(None, StringComparison.OrdinalIgnoreCase);

    private static bool IsPeriod(Token[] words) =>
        words.Any(word => word.Period is not null) && !words.Any(word => word.Count is { Amount.IsShare: true });

    private static string Of(CountTest test, Forum forum, bool isOpenOnProxies)
    {
        if (test.AtMost)
            return $"at most {test.Amount.Number} against";
        var (count, isVote) = (test.Required with { OrNumber = null }, test.Counted == MeetingNumber.Yes);
        var whom = (test.Of, test.LeavesOut > 0) switch
        {
            (MeetingNumber.Cast, _) => "the votes cast",
            (MeetingNumber.Present, _) => "those present",
            (MeetingNumber.InPerson, _) => "those present in person",
            (MeetingNumber.Seats, var others) => others ? "the other seats" : "all seats",
            (_, true) => "the other members",
            _ when forum == Forum.Board => "those in office",
            _ => isVote || test.Counted == MeetingNumber.Signed ? "all members"
            : test.CountsHeads ? "the members"
            : "all votes",
        };
        var figure =
            isVote && !test.Amount.IsShare
                ? English.Writing.Count(test.Amount.Number, "vote")
                : count.Say(whom).Replace("all of all", "all", StringComparison.Ordinal);
        var choice = test.OrNumber is { } number ? $" or {number}, whichever is {(test.TakesFewer ? "fewer" : "more")}" : "";
        var how =
            isVote || isOpenOnProxies || test.Counted == MeetingNumber.Signed ? ""
            : test.Counted == MeetingNumber.InPerson ? ", in person"
            : ", in person or by proxy";
        return figure + choice + how;
    }

    private static LeadTime? ReadTime(string words)
    {
        var tokens = ParsedText.Of(words).Tokens;
        // A number without its unit would be lost.
        return tokens.Select(token => token.Period).OfType<NoticeLength>().ToList() switch
        {
            var spans
                when spans.Exists(span => span.Count >= LongestPeriod)
                    || tokens.Count(t => t.Symbol is Token.Number or Token.Length) > spans.Count => null,
            [var least] => new(least, null),
            [var least, var most] when most.Days.Least > least.Days.Least => new(least, most),
            _ => null,
        };
    }

    private static CountReading? ReadCount(string words, MeetingRuleKind part)
    {
        var stems = ParsedText.Of(words).Stems;
        if (part == MeetingRuleKind.Majority && PhraseList.Meetings.NamesIn(stems).Contains(MeetingPhrase.MostVotes))
            return new();
        if (part == MeetingRuleKind.Majority && Rejection.Match(words) is { Success: true } rejection)
            return ReadTest(rejection.Groups["count"].Value, part) is { AtMost: false } against
                ? new(against with { Counted = MeetingNumber.No })
                : null;
        // "Present and voting" is one test; "two thirds of those present and a majority of all members" are two.
        var parts = new List<string>();
        foreach (var piece in words.Split(" and "))
        {
            if (parts.Count > 0 && RequiredCountReader.In(ParsedText.Of(piece).Tokens) is [])
                parts[^1] += $" and {piece}";
            else
                parts.Add(piece);
        }
        var tests = parts.ConvertAll(piece => ReadTest(piece, part));
        // "3 directors and 5 members" are two groups, and a meeting counts one. So are two shares of what it takes for the same people.
        return
            tests.Contains(null)
            || tests[0]!.AtMost
            || tests.Count(test => test is { Amount.IsShare: false, AtMost: false }) > 1
            || tests
                .Where(test => test!.Amount.IsShare)
                .CountBy(test => (test!.Counted, test.Of, test.CountsHeads))
                .Any(same => same.Value > 1)
            ? null
            : new([.. tests.OfType<CountTest>()])
            {
                IsOpenOnProxies = part == MeetingRuleKind.Quorum && !Has(stems, "person", "personally", "proxy"),
            };
    }

    private static CountTest? ReadTest(string words, MeetingRuleKind part)
    {
        var (tokens, stems) = (ParsedText.Of(words).Tokens, ParsedText.Of(words).Stems);
        bool Has(params string[] any) => RuleRowTextFormat.Has(stems, any);
        if (
            part == MeetingRuleKind.Majority
            && tokens is [{ Symbol: "atmost" }, { Symbol: Token.Number } most, ..]
            && RequiredCountReader.IsAgainst(tokens, most)
        )
            return tokens[^1].Symbol is "against" or "vote" ? new(MeetingNumber.No, new(most.Value)) { AtMost = true } : null;
        // Neither a ceiling alone nor a share of the quorum is a count of members.
        if (tokens is [{ Symbol: "atmost" }, ..] || (part != MeetingRuleKind.Quorum && Has("quorum")))
            return null;
        var count = RequiredCountReader.In(tokens) switch
        {
            [] when stems is ["all", ..] => new(new(1, 1))
            {
                Base =
                    Has("cast") ? MajorityBase.Voting
                    : Has("present") ? MajorityBase.Present
                    : MajorityBase.Members,
            },
            [] when part == MeetingRuleKind.Quorum && Has("any", "anyone", "present") => new(Quantity.WhoeverIsPresent),
            [{ Count.Amount: { IsShare: false } number }] when tokens.Has("whichever") => Has("all") && Has("fewer", "less", "smaller")
                ? new(new(1, 1)) { OrNumber = number.Number, TakesFewer = true }
                : null,
            [{ Symbol: "unanimous" or "unanimously" or "unanimity", Count: { Base: null } everybody }] => everybody with
            {
                Base = MajorityBase.Voting,
            },
            // "Half plus one" is typed as it is meant.
            [var one] when !tokens.Has("whichever") => one.Counts.FirstOrDefault(c => c.Plus != 0) ?? one.Count,
            // A bare "or" leaves open which of the two holds.
            [var first, var second]
                when RequiredCountReader.Join(tokens, first, second, eitherWillDo: false) is [var joined, ..] ways
                    && Array.TrueForAll(ways, way => way.TakesFewer == joined.TakesFewer) => joined,
            _ => null,
        };
        if (
            count is null
            || (stems.Intersect(Conditions).Any() && !Has("abstention", "abstain", "proxy", "vacancy") && count.Plus >= 0)
            || (Has("abstention", "abstain") && Has("as") && Has("yes", "affirmative", "favour", "favor"))
            || (count.Amount.IsShare && count.Amount.Number > count.Amount.OutOf)
        )
            return null;
        var present = LeavesOutProxies(stems) ? MeetingNumber.InPerson : MeetingNumber.Present;
        var all = Has("seat") ? MeetingNumber.Seats : MeetingNumber.Members;
        if (part == MeetingRuleKind.Request)
            return CountTest.From(count, MeetingNumber.Signed, count.Base == MajorityBase.Present ? present : all);
        if (part == MeetingRuleKind.Quorum)
            return CountTest.From(count, present, all) with { CountsHeads = !Has("vote") };
        MeetingNumber? of = count.Base switch
        {
            _ when !count.Amount.IsShare => MeetingNumber.Members,
            MajorityBase.Voting => Has("including") && Has("abstention") && !Has("not") ? present : MeetingNumber.Cast,
            MajorityBase.Present => PhraseList.Cues.NamesIn(stems).Contains(Cue.NoAbstentions) ? MeetingNumber.Cast : present,
            null when stems is [.., "of", "cast"] => MeetingNumber.Cast,
            null when stems is [.., "of", "present"] => present,
            _ => count.Base is not null || Has("seat", "office", "other") ? all : null,
        };
        return of is null ? null : CountTest.From(count, MeetingNumber.Yes, of.Value) with { LeavesOut = Has("other") ? 1 : 0 };
    }
}
