using Apparat.Model;

namespace Apparat.Rulebooks.Control;

/// <summary>A change of the rules against a route.</summary>
internal enum Safeguard
{
    ConsentToAmend,
    ConsentToAdd,
    ElectMostSeats,
    ElectAllSeats,
    OpenNominations,
    RemoveOnlyForCause,
    Appeal,
    WaitingPeriod,
    TwoThirds,
    ThreeQuarters,
}

/// <summary>Each safeguard in words, and as a change of rows. None touches a vote of the members.</summary>
internal static class Safeguards
{
    private const string Independent = "independent-body";
    private const int DaysOfWaiting = 90;

    public static string InWords(this Safeguard safeguard, Organisation organisation)
    {
        var (board, others) = (organisation.The(BodyIds.Board), organisation.HasMembers ? "the members" : "an independent body");
        return safeguard switch
        {
            Safeguard.ConsentToAmend => $"Let every change of the rules need the approval of {others}.",
            Safeguard.ConsentToAdd => $"Let every extra seat need the approval of {others}.",
            Safeguard.ElectMostSeats => organisation.Board.Majority == organisation.Board.Size
                ? $"Let {others} fill every seat."
                : $"Let {others} elect at least {StepWriter.Number(organisation.Board.Majority)} of the {StepWriter.Number(organisation.Board.Size)} seats.",
            Safeguard.ElectAllSeats => $"Let {others} elect {board}.",
            Safeguard.OpenNominations => "Let members put up candidates too.",
            Safeguard.RemoveOnlyForCause =>
                $"Allow a removal from {board} only on stated grounds{(organisation.HasMembers ? ", unless the members vote for it" : "")}.",
            Safeguard.Appeal => "Let an expelled member appeal to the members.",
            Safeguard.WaitingPeriod => $"Let new members vote only after {DaysOfWaiting} days.",
            _ =>
                $"Require {(safeguard == Safeguard.TwoThirds ? "two thirds" : "three quarters")} of {board} for every decision on its seats or on the rules.",
        };
    }

    public static Organisation AddTo(this Safeguard safeguard, Organisation organisation)
    {
        var (book, others) = (organisation.Book, organisation.HasMembers ? BodyIds.Members : Independent);
        var changed = safeguard switch
        {
            Safeguard.ConsentToAmend => WithConsent(book, RuleIds.Amend, others),
            Safeguard.ConsentToAdd => WithConsent(book, RuleIds.Add, others),
            Safeguard.ElectMostSeats => With(book, Reseat(organisation.Board, book.ChooserOf(others), organisation.Board.Majority)),
            Safeguard.ElectAllSeats => With(book, Reseat(organisation.Board, book.ChooserOf(others), organisation.Board.Size)),
            Safeguard.OpenNominations => With(book, new PowerRow(new(BodyIds.Members, RuleIds.Nominate))),
            Safeguard.RemoveOnlyForCause => With(
                book,
                [.. OfInsiders(book, RuleIds.Remove).Select(power => new FreeRow(power.Key.Body, power.Way, IsFree: false))]
            ),
            Safeguard.Appeal => With(book, new PowerRow(new(BodyIds.Members, RuleIds.Appeal))),
            Safeguard.WaitingPeriod => With(book, new WaitRow(BodyIds.Members, new(DaysOfWaiting, DayKind.Plain))),
            _ => WithMajority(book, safeguard == Safeguard.TwoThirds ? new(2, 3) : new(3, 4)),
        };
        return new(changed, organisation.Facts, organisation.Cancel);
    }

    private static IEnumerable<PowerRow> OfInsiders(Rulebook book, string decision) =>
        book.Powers(decision).Where(power => power.Key.Body != BodyIds.Members);

    private static Rulebook With(Rulebook book, params Row[] rows) =>
        book with
        {
            Rows =
            [
                .. book.Rows.Where(old => rows.All(row => row.Key != old.Key)),
                .. rows.Select(row => row with { Certainty = Certainty.Confirmed }),
            ],
        };

    private static Rulebook WithConsent(Rulebook book, string decision, string body) =>
        With(
            book,
            [
                .. OfInsiders(book, decision)
                    .Select(power =>
                        power with
                        {
                            Conditions = power.Conditions.Add(new("", [], ConditionKind.Consent) { Bodies = [body] }),
                        }
                    ),
            ]
        );

    // The seats are taken from the largest classes first.
    private static SeatRow Reseat(SeatedBody board, SeatChooser electors, int wanted)
    {
        var own = board.Classes.Where(seats => seats.Chooser == electors.Id).Sum(seats => seats.Seats);
        var groups = new List<SeatGroup>();
        foreach (var seats in board.Classes.Where(seats => seats.Chooser != electors.Id).OrderByDescending(seats => seats.Seats))
        {
            var taken = Math.Clamp(wanted - own, 0, seats.Seats);
            groups.Add(seats.Group with { Amount = SeatCountQualifier.Exactly, Seats = seats.Seats - taken });
            own += taken;
        }
        var byOffice = board.Size - board.Classes.Sum(seats => seats.Seats);
        return new(
            BodyIds.Board,
            [new(electors, SeatCountQualifier.Exactly, own), .. groups, new(SeatChooser.ByOffice, SeatCountQualifier.Exactly, byOffice)]
        );
    }

    // A vote must hold on every reading, so a further one never lowers a majority.
    private static Rulebook WithMajority(Rulebook book, Quantity share)
    {
        var higher = new CountReading(new CountTest(MeetingNumber.Yes, share));
        return book with
        {
            Meetings =
            [
                .. book.Meetings.Select(meeting =>
                    meeting.Body == BodyIds.Board ? meeting with { Rows = [.. meeting.Rows.Select(Raise)] } : meeting
                ),
            ],
        };

        RuleRow Raise(RuleRow row) =>
            row.Part == MeetingRuleKind.Majority && (row.HasFigure || row.Id == RuleIds.Ordinary)
                ? row with
                {
                    Readings = row.Readings.Add(higher),
                }
                : row;
    }
}
