using System.Globalization;

namespace Apparat.Vocabulary;

/// <summary>How long people keep a seat. The term under "bodies" counts; a clause may repeat it.</summary>
[Sentence(
    "{organ:each} holds/hold office for {length}",
    Wording = "{organ:each} shall hold office for {length}",
    Example = "each Director holds office for 3 years"
)]
[Sentence(
    "{organ:each} holds/hold office until [the] next {meeting}",
    Wording = "{organ:each} shall hold office until the next [meeting of] {meeting:meeting}"
)]
[Sentence("{organ:each} holds/hold office for a term of {length}")]
[Sentence("{organ:each} serves/serve [for] [a] [term/terms of] {length} [term/terms]")]
[Sentence("{organ:each} serves/serve until [the] next {meeting}")]
[Sentence("the term [of office] of {organ} is|be {length}")]
internal sealed record HoldsOffice(OrganId Organ, Period? Length = null, OrganId? Meeting = null) : Declaration
{
    public override OrganId Organ { get; init; } = Organ;

    public override string Field(ImmutableArray<Organ> organs) =>
        Meeting is { } meeting ? $"term: until next {organs[meeting.Index].Name}"
        : Length is (1, var one) ? $"term: 1 {Unit(one)}"
        : Length is (var many, var unit) ? string.Create(CultureInfo.InvariantCulture, $"term: {many} {Unit(unit)}s")
        : "term: at pleasure";

    public override bool IsDeclared(ImmutableArray<Organ> organs)
    {
        var term = organs[Organ.Index].Term;
        return Meeting is { } meeting
            ? term.Until == meeting
            : Length is { Unit: TimeUnit.Months or TimeUnit.Years } length
                && term.MonthsAmong(organs) == length.Length * (length.Unit == TimeUnit.Years ? 12 : 1);
    }

    private static string Unit(TimeUnit unit) => unit.ToString().ToLowerInvariant()[..^1];
}
