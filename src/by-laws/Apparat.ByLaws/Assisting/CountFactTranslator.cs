namespace Apparat.ByLaws;

/// <summary>Translates the assistant's facts, and the sums of them that its tests name, into those of the count.</summary>
internal sealed class CountFactTranslator
{
    private static readonly string[] Wholes = ["eligible", "in_office", "members"];

    private readonly ToolArguments _facts;

    public CountFactTranslator(ToolArguments facts, ToolArguments[] tests)
    {
        _facts = facts;
        var named = tests.SelectMany(test => test.Texts("of").Concat(test.Texts("count"))).Intersect(Wholes).ToList();
        if (named.Select(facts.Whole).Distinct().Count() > 1)
            throw facts.Wrong("", $"one count has one number of members, but the tests use {named[0]} and {named[1]}. Count them apart.");
        var whole = named.Concat(Wholes).Append("seats").FirstOrDefault(facts.Has);
        var members = whole is null ? null : facts.Whole(whole);
        Assumed =
        [
            .. named.Where(name => whole is not null && !facts.Has(name)).Select(name => $"{name} is taken to be the same as {whole}."),
            .. whole is not null && !facts.Has("seats") && tests.Any(t => t.Texts("of") is ["seats"])
                ? ["No seat is empty."]
                : Array.Empty<string>(),
        ];
        if (facts.Whole("eligible") > facts.Whole("members"))
            throw facts.Wrong("eligible", "this cannot be more than members. Check the numbers.");
        if (members > facts.Whole("seats"))
            throw facts.Wrong(whole!, "this cannot be more than seats. Give only the numbers of the body that decides.");
        Tally = new()
        {
            Members = members,
            Vacancies = facts.Whole("seats") - members ?? 0,
            Present = facts.Whole("present"),
            Proxies = facts.Whole("proxies") ?? 0,
            Yes = facts.Number("yes"),
            No = facts.Number("no"),
            Abstain = facts.Number("abstain"),
            Signed = facts.Number("signed"),
            MeetingsPassed = facts.Whole("meetings_passed"),
        };
        if ((Tally.FindContradiction() ?? (Tally with { Members = facts.Whole("eligible") }).FindContradiction()) is { } contradiction)
            throw facts.Wrong("", $"they do not fit together: {contradiction}. Check the numbers with the user.");
    }

    public MeetingTally Tally { get; }

    public string[] Assumed { get; }

    /// <summary>The facts that make up a number.</summary>
    public static string NameOf(MeetingNumber number) =>
        number switch
        {
            MeetingNumber.InPerson => "present",
            MeetingNumber.Cast => "yes and no",
            MeetingNumber.MeetingsPassed => "meetings_passed",
            _ => number.ToString().ToLowerInvariant(),
        };

    public MeetingNumber NumberFor(ToolArguments test, string key) =>
        test.Texts(key).Order(StringComparer.Ordinal).ToArray() switch
        {
            ["members" or "eligible" or "in_office"] => MeetingNumber.Members,
            ["present"] when Tally.Proxies > 0 => MeetingNumber.InPerson,
            ["present"] or ["present", "proxies"] => MeetingNumber.Present,
            ["no", "yes"] => MeetingNumber.Cast,
            ["abstain", "no", "yes"] when !_facts.Has("present") || Tally.Present + Tally.Proxies == Tally.Yes + Tally.No + Tally.Abstain =>
                MeetingNumber.Present,
            [not "proxies" and var one] => Enum.Parse<MeetingNumber>(one.Replace("_", ""), ignoreCase: true),
            _ => throw test.Wrong(key, "name one fact other than proxies, or [\"present\", \"proxies\"], or [\"yes\", \"no\"]."),
        };
}
