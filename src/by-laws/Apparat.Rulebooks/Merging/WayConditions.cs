namespace Apparat.Rulebooks;

/// <summary>The last part of <see cref="Rulebook.Merge"/>. It puts what each <see cref="WayRow"/> says on its power and its majority, as conditions.</summary>
internal static class WayConditions
{
    public static Rulebook AddTo(Rulebook book)
    {
        var ways = book.Rows.OfType<WayRow>().ToLookup(row => (row.Body, row.Way));
        return ways.Count == 0
            ? book
            : book with
            {
                Rows = [.. book.Rows.Select(row => row is PowerRow power ? Complete(power, power.Way) : row)],
                Meetings =
                [
                    .. book.Meetings.Select(meeting =>
                        meeting with
                        {
                            Rows = [.. meeting.Rows.Select(row => (RuleRow)Complete(row, row.Id))],
                        }
                    ),
                ],
            };

        Row Complete(Row row, string way)
        {
            var details = ways[(row.Key.Body, way)];

            // Once it is known to be free, and who must agree, no other words are left to weigh.
            var isWeighed = details.Any(one => one is FreeRow { IsFree: true, IsGiven: true }) && details.Any(one => one is ConsentRow);
            return details.Aggregate(isWeighed ? row with { Unweighed = [] } : row, (sofar, detail) => With(sofar, detail, book));
        }
    }

    private static Row With(Row row, WayRow detail, Rulebook book)
    {
        return detail switch
        {
            ConsentRow consent => WithConsents(row, consent),
            FreeRow { IsFree: true } => AtWill(row is PowerRow power && detail.IsGiven ? power with { IsShared = false } : row),
            // A note says better what the limit is.
            FreeRow when row.Conditions.Any(one => one.Kind == ConditionKind.Note) => row,
            FreeRow => Under(new("It cannot be used at will", detail.Sources, ConditionKind.Limit)),
            RepeatRow { Meetings: > 1 } repeat => Under(
                new($"It must pass at {repeat.Meetings} meetings", detail.Sources, ConditionKind.Meetings)
            ),
            OccasionRow { Kinds: [_, ..] } occasion when row is RuleRow => Under(OnlyAt(occasion)),
            ScopeRow { Choosers: [_, ..] } scope => Under(OnlyFor(scope, book)),
            RepeatRow or OccasionRow or ScopeRow or WithinRow => row,
        };

        Row Under(RowCondition condition) => row with { Conditions = row.Conditions.Add(condition) };
    }

    private static RowCondition OnlyAt(OccasionRow occasion)
    {
        var article = occasion.Kinds[0] == MeetingKind.Annual ? "the" : Inflection.Article($"{occasion.Kinds[0]}");
        var text = $"It can be decided only at {article} {FactWording.Of(occasion)} meeting";
        return new(text, occasion.Sources, ConditionKind.Occasion) { Kinds = occasion.Kinds };
    }

    private static RowCondition OnlyFor(ScopeRow scope, Rulebook book)
    {
        var choosers = Writing.List(scope.Choosers.Select(id => Organ.WithArticle(book.NameOf(id))));
        return new($"Only for the seats filled by {choosers}", scope.Sources, ConditionKind.Limit);
    }

    private static Row AtWill(Row row) => row with { Conditions = row.Conditions.RemoveAll(one => one.Kind == ConditionKind.Grounds) };

    private static Row WithConsents(Row row, ConsentRow given) =>
        row with
        {
            Conditions =
            [
                .. given.Bodies.Select(body => new RowCondition(
                    $"{Writing.Capital(Organ.WithArticle(body.Name))} must agree too",
                    given.Sources,
                    ConditionKind.Consent
                )
                {
                    Bodies = [body.Id],
                }),
                .. row.Conditions.Where(one => !one.IsConsent),
            ],
            Exceptions =
            [
                .. row.Exceptions.Where(one => !one.IsRefusal),
                .. given.Bodies.Select(body => new RowException(
                    $"Was the consent of {Organ.WithArticle(body.Name)} refused?",
                    given.Sources
                )
                {
                    Outcome = CountVerdict.Lost,
                    IsRefusal = true,
                }),
            ],
        };
}
