namespace Apparat.Tests;

/// <summary>
/// All that a secretary is shown of a vote, after each step. A case begins with 30 of 60 members present, and with these rules:
/// a quorum of 10 (clause 1), a majority of the votes cast (2), two thirds of those present to amend (3), the most votes to elect (4).
/// A rule that is then "confirmed", only "read" or "amended" stands in clause 9.
/// </summary>
public sealed class VoteCases
{
    [Theory]
    [MemberData(nameof(CaseFile.In), "votes", MemberType = typeof(CaseFile))]
    public void Each_step_shows_what_is_recorded(string file, int number) => CaseFile.HoldsEachStep(file, number, new Secretary().Play);

    private sealed class Secretary
    {
        private static readonly PreparedMeeting Usual = new(
            "rules.md",
            [],
            UsesImport: false,
            SavedSize: null,
            SmallMeeting.Rules("quorum=10|ordinary=a majority of cast|amend=2/3 of present|elect=most")
        )
        {
            TextCode = "first",
        };

        private PreparedMeeting _today = Usual;
        private MeetingRecord _meeting = new()
        {
            Attendance = new() { Members = 60, Present = 30 },
        };
        private string[] _shown = [];

        private MeetingClerk Clerk => field ??= new(_ => _today);

        public IEnumerable<string> Play(string verb, string text)
        {
            try
            {
                _today = verb switch
                {
                    "confirmed" => WithRule(text, Certainty.Confirmed),
                    "read" => WithRule(text, Certainty.PleaseCheck),
                    "amended" => WithRule(text, Certainty.PleaseCheck) with { TextCode = "second" },
                    _ => _today,
                };
                _meeting = Clerk.Apply(_meeting, [.. EditsFor(verb, text), new(MeetingAction.RecordAll)]);
            }
            catch (ByLawException refusal)
            {
                return [$"refused: {refusal.Message}"];
            }
            if (verb == "show")
                return Show(text);
            (var before, _shown) = (_shown, [.. _meeting.Items.TakeLast(1).SelectMany(Describe)]);
            return verb != "item" && before is not [] && _shown.SequenceEqual(before) ? ["as before"] : _shown;
        }

        private static Dictionary<string, string> Fields(string text) =>
            text.Split("; ").Select(field => field.Split('=', 2)).ToDictionary(field => field[0], field => field[1].Replace('|', '\n'));

        private static IEnumerable<string> Filled(params (string Name, string? Text)[] lines) =>
            lines.Where(line => !string.IsNullOrEmpty(line.Text)).Select(line => $"{line.Name}: {line.Text}");

        private static string InWords(KeptRule rule) =>
            $"{rule.Id}: {rule.Words} ({rule.Clauses}{(rule.IsConfirmed ? ", confirmed" : "")}{(rule.IsUsed ? ", used" : "")})";

        private PreparedMeeting WithRule(string row, Certainty certainty) =>
            _today with
            {
                Rules = _today.Rules.With(SmallMeeting.Rule(row) with { Certainty = certainty }),
            };

        private MeetingEdit[] EditsFor(string verb, string text) =>
            (verb, text.Split(" -> "), _meeting.Items.Count) switch
            {
                ("item", [var title, var result], var last) =>
                [
                    new(MeetingAction.Add, Text: title),
                    new(MeetingAction.Set, last + 1, Text: result),
                ],
                ("enter", _, var last) => [new(MeetingAction.Set, last, Text: text)],
                ("change", _, var last) => [new(MeetingAction.Change, last, Text: text)],
                ("edit", _, var last) => [new(MeetingAction.Set, last, Fields(text))],
                ("meeting", _, _) => [new(MeetingAction.Set, Fields: Fields(text))],
                _ => [],
            };

        private IEnumerable<string> Show(string what) =>
            what switch
            {
                "file" => Clerk.Write(_meeting).Split('\n', StringSplitOptions.RemoveEmptyEntries),
                "needs" => _meeting.Items.Select(item => Clerk.Check(_meeting, item).Needs),
                "head count" => Filled(("question", HeadcountChange.Question(_meeting)), ("counted with", _meeting.CountedWith.Words)),
                _ => [.. _meeting.RulesOfTheDay.Rules.Select(InWords), .. Clerk.RulesOf(_meeting).ChangedSince],
            };

        private IEnumerable<string> Describe(AgendaItem item) =>
            item.Votes.Index().SelectMany(vote => Describe(item, vote.Item, vote.Index + 1));

        private IEnumerable<string> Describe(AgendaItem item, ItemVote vote, int number)
        {
            var view = ItemVoteView.Of(Clerk, _meeting, item, number);
            var quorum = vote.Recorded?.HadQuorum is { } had ? (had ? "a quorum" : "no quorum") : "quorum left open";
            string?[] state =
            [
                vote.Recorded?.Clauses,
                vote.Attendance.Words,
                quorum,
                vote.Recorded is { IsProvisional: true } ? "provisional" : null,
            ];
            return Filled(
                (
                    view.Label ?? "result",
                    view.Result is null ? null : $"{view.Result} ({string.Join("; ", state.Where(part => part?.Length > 0))})"
                ),
                ("minutes", view.Result is null ? null : VoteWording.Join(new VoteWording(item, vote).Sentences, view.Marks)),
                (vote.Stands ? "overruled" : "objection", view.Objection),
                ("mark", view.Obstacle is null ? view.Mark?.Text : null),
                ("remark", view.OwnRoom),
                ("obstacle", view.Obstacle),
                ("level", string.Join(", ", view.Level)),
                ("other kinds", string.Join(", ", view.Rivals.Select(rule => rule.Id))),
                ("to confirm", string.Join(", ", view.Unconfirmed.Select(rule => rule.Id)))
            );
        }
    }
}
