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
        if (detail is ConsentRow consent)
            return WithConsents(row, consent);
        if (detail is FreeRow { IsFree: true })
            return AtWill(row is PowerRow power && detail.IsGiven ? power with { IsShared = false } : row);
        RowCondition? condition = (detail, row) switch
        {
            (RepeatRow { Meetings: > 1 } repeat, _) => new(
                $"It must pass at {repeat.Meetings} meetings",
                detail.Sources,
                ConditionKind.Meetings
            ),
            (OccasionRow { Kinds: [_, ..] kinds }, RuleRow) => new(
                $"It can be decided only at {(kinds is [MeetingKind.Annual, ..] ? "the" : Inflection.Article($"{kinds[0]}"))} {FactWording.Of(detail)} meeting",
                detail.Sources,
                ConditionKind.Occasion
            )
            {
                Kinds = kinds,
            },
            (ScopeRow { Choosers: [_, ..] choosers }, _) => new(
                $"Only for the seats filled by {Writing.List(choosers.Select(id => Organ.WithArticle(book.NameOf(id))))}",
                detail.Sources,
                ConditionKind.Limit
            ),
            // A note says better what the limit is.
            (FreeRow { IsFree: false }, _) when !row.Conditions.Any(one => one.Kind == ConditionKind.Note) => new(
                "It cannot be used at will",
                detail.Sources,
                ConditionKind.Limit
            ),
            _ => null,
        };
        return condition is null ? row : row with { Conditions = row.Conditions.Add(condition) };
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
