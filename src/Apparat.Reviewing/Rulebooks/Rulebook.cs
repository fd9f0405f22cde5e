using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Replies;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>
/// The rules that a person has confirmed or a language model has read, as far as they hold for this version of a document. The page,
/// the scenario, the answers and the meeting all take a rule from here, and from the built-in reader only if it has no row.
/// </summary>
internal sealed class Rulebook(ImmutableArray<RuleRow> confirmed, ParsedModelRulebook? reading)
{
    /// <summary>Null unless a model has read the document.</summary>
    public ParsedModelRulebook? Reading => reading;

    /// <summary>The confirmed row with a key.</summary>
    public RuleRow? this[RuleKey? key] => confirmed.FirstOrDefault(row => row.Key == key);

    /// <summary>The confirmed rows of a body for one kind of meeting alone, or with null those for all its meetings.</summary>
    public IEnumerable<RuleRow> Confirmed(Forum body, MeetingKind? kind) => Pick(confirmed, body, kind).Select(WithWhatWasRead);

    /// <summary>The same of the model's rows.</summary>
    public IEnumerable<RuleRow> Read(Forum body, MeetingKind? kind) => Pick(reading?.Rows ?? [], body, kind);

    /// <summary>What the model says of a body's ties, proxies or delivery of notices.</summary>
    public ReplyRow? On(Forum body, string key) => reading?.Body(body)?.Row(key) is { Sources: [_, ..] } row ? row : null;

    /// <summary>The exceptions to such a row.</summary>
    public IEnumerable<RowException> ExceptionsOn(Forum body, string key) =>
        from row in reading?.Body(body)?["unless"] ?? []
        where row.Case.Equals(key, StringComparison.OrdinalIgnoreCase)
        select new RowException(row.Value, row.Sources);

    private static IEnumerable<RuleRow> Pick(ImmutableArray<RuleRow> rows, Forum body, MeetingKind? kind) =>
        rows.Where(row => row.Key.Body == body && row.Key.Case == kind);

    // A person confirms a figure. The exceptions and conditions that a model found in the same sentence stay.
    private RuleRow WithWhatWasRead(RuleRow row) =>
        reading
            ?.Rows.Where(read => read.Key.Body == row.Key.Body && read.Key.Id == row.Key.Id)
            .FirstOrDefault(read => read.Sources.Intersect(row.Sources).Any())
            is { } same
            ? row with
            {
                Title = same.Title,
                Exceptions = same.Exceptions,
                Conditions = same.Conditions,
            }
            : row;
}
