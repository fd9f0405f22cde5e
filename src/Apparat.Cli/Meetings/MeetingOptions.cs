using System.CommandLine;
using System.Globalization;
using Apparat.Cli.Importing;
using Apparat.Files.Tables;
using Apparat.Recounting.Attendance;
using Apparat.Reviewing.Meetings;
using Apparat.Tallying;

namespace Apparat.Cli.Meetings;

/// <summary>The form of a meeting as options.</summary>
internal sealed class MeetingOptions
{
    private readonly Option<string?> kind = SharedOptions.Text(
        "--kind",
        "KIND",
        "Who meets: the members (annual, special, regular or adjourned), or the board. If you leave it out, annual."
    );
    private readonly Option<string?> body = SharedOptions.Text(
        "--body",
        "NAME",
        "Another body that meets, as a language model's reading names it."
    );
    private readonly Option<string?> day = SharedOptions.Text("--on", "DAY", "Before: the day of the meeting, such as 2027-04-20.");
    private readonly Option<string?> sent = SharedOptions.Text("--sent", "DAY", "The day on which the notice went out, to test it.");
    private readonly Option<string[]> holidays = SharedOptions.Texts("--holiday", "DAY", "A weekday that is no working day.");
    private readonly Option<string?> time = SharedOptions.Text("--time", "TEXT", "The time of the meeting, for the notice.");
    private readonly Option<string?> place = SharedOptions.Text("--place", "TEXT", "Its place, for the notice.");
    private readonly Option<string?> signatures = Votes("--signatures", "The valid signatures on a request for the meeting.");
    private readonly Option<string?> list = SharedOptions.Text(
        "--list",
        "FILE",
        "At the door: a list of members (.xlsx or CSV) with the columns name and present, and perhaps proxy for, guest and weight."
    );
    private readonly PeopleTableOptions onTheList = new(AttendanceColumnRoles.Chosen);
    private readonly Option<int?> members = People("--members", "How many may vote, present or not. For a board, those in office.");
    private readonly Option<int?> vacancies = People("--vacancies", "The empty seats.");
    private readonly Option<int?> present = People("--present", "The people in the room, with any guests.");
    private readonly Option<int?> guests = People("--guests", "Those of them who have no vote.");
    private readonly Option<int?> proxies = People("--proxies", "The absent members for whom somebody votes.");
    private readonly Option<string?> allVotes = Votes("--all-votes", "If votes have weights: those of all members.");
    private readonly Option<string?> votesPresent = Votes("--votes-present", "The votes of the members in the room.");
    private readonly Option<string?> votesByProxy = Votes("--votes-by-proxy", "The votes of the members who gave a proxy.");
    private readonly Option<string?> decision = SharedOptions.Text(
        "--decision",
        "ID",
        "The count: what is decided, such as ordinary, amend or elect."
    );
    private readonly Option<string?> yes = Votes("--for", "The votes in favour, with those by proxy.");
    private readonly Option<string?> no = Votes("--against", "The votes against.");
    private readonly Option<string?> abstain = Votes("--abstain", "The abstentions, with blank and spoilt ballots.");
    private readonly Option<string?> casting = SharedOptions.Text("--casting-vote", "SIDE", "How a tie was broken: for or against.");
    private readonly Option<string[]> exceptions = SharedOptions.Texts(
        "--exception",
        "ID=ANSWER",
        "Whether an exception that the count asks about applies, such as amend-a=no."
    );
    private readonly Option<string[]> candidates = SharedOptions.Texts(
        "--candidate",
        "NAME=VOTES",
        "A candidate's total, such as Ada=17. Give it once for each."
    );
    private readonly Option<int?> places = People("--places", "How many are to be elected. If you leave it out, one.");
    private readonly Option<string?> ballots = Votes("--ballots", "The valid ballots, if there are several places.");
    private readonly Option<string?> motion = SharedOptions.Text("--motion", "TEXT", "The motion or the office, for the minutes.");

    public MeetingOptions()
    {
        kind.AcceptOnlyFromAmong([.. Enum.GetNames<MeetingKind>().Select(name => name.ToLowerInvariant())]);
        casting.AcceptOnlyFromAmong("for", "against");
    }

    public Option[] All =>
        [
            kind,
            body,
            day,
            sent,
            holidays,
            time,
            place,
            signatures,
            list,
            .. onTheList.All,
            onTheList.Means,
            members,
            vacancies,
            present,
            guests,
            proxies,
            allVotes,
            votesPresent,
            votesByProxy,
            decision,
            yes,
            no,
            abstain,
            casting,
            exceptions,
            candidates,
            places,
            ballots,
            motion,
        ];

    /// <summary>The options that give a form.</summary>
    public static string Spell(MeetingForm form)
    {
        var (own, tally) = (new MeetingOptions(), form.Tally);
        (Option Option, object? Value)[] all =
        [
            (own.kind, form.Kind == MeetingKind.Annual ? null : form.Kind.ToString().ToLowerInvariant()),
            (own.members, tally.Members),
            (own.vacancies, Some(tally.Vacancies)),
            (own.present, tally.Present),
            (own.guests, Some(tally.Guests)),
            (own.proxies, Some(tally.Proxies)),
            (own.signatures, tally.Signed),
            (own.decision, form.Decision),
            (own.yes, tally.Yes),
            (own.no, tally.No),
            (own.abstain, tally.Abstain),
            (own.ballots, tally.Cast),
            (own.places, tally.Places > 1 ? tally.Places : null),
            .. tally.Candidates.Select(one => ((Option)own.candidates, (object?)Invariant($"\"{one.Name}={one.Votes}\""))),
        ];
        return string.Join(' ', all.Where(one => one.Value is not null).Select(one => Invariant($"{one.Option.Name} {one.Value}")));

        static int? Some(int number) => number > 0 ? number : null;
    }

    /// <summary>The name of the body that meets, if that is neither the members nor the board.</summary>
    public string? OtherBody(ParseResult parse) => parse.GetValue(body);

    /// <summary>A number that is given replaces that of the list.</summary>
    public MeetingForm Read(Terminal terminal, ParseResult parse, CancellationToken cancel)
    {
        decimal? Given(Option<string?> option) => parse.GetValue(option) is { } text ? Number(option, text) : null;
        DateOnly? meetingDay = parse.GetValue(day) is { } on ? AskCommand.Day(day, on) : null;
        var (listed, notes) = CountList(terminal, parse, meetingDay, cancel);
        var weights = new VoteWeights(
            Given(allVotes) ?? listed.Weights?.All,
            Given(votesPresent) ?? listed.Weights?.InPerson,
            Given(votesByProxy) ?? listed.Weights?.ByProxy ?? 0
        );
        var tally = new MeetingTally
        {
            Members = parse.GetValue(members) ?? listed.Members,
            Vacancies = parse.GetValue(vacancies) ?? listed.Vacancies,
            Present = parse.GetValue(present) ?? listed.Present,
            Guests = parse.GetValue(guests) ?? listed.Guests,
            Proxies = parse.GetValue(proxies) ?? listed.Proxies,
            Weights = weights == new VoteWeights(null) ? null : weights,
            Yes = Given(yes),
            No = Given(no),
            Abstain = Given(abstain),
            Cast = Given(ballots),
            Signed = Given(signatures),
            Candidates = [.. (parse.GetValue(candidates) ?? []).Select(Candidate)],
            Places = parse.GetValue(places) ?? 1,
        };
        if (OtherBody(parse) is not null && parse.GetValue(kind) is not null)
            throw new UsageException("Give --kind or --body, not both: each says who meets.");
        if (tally is { Yes: not null, Candidates: not [] })
            throw new UsageException("Give --for or --candidate, not both: one count is a motion or an election.");
        return new(
            Enum.Parse<MeetingKind>(parse.GetValue(kind) ?? (OtherBody(parse) is null ? "annual" : "board"), ignoreCase: true),
            tally,
            [.. (parse.GetValue(holidays) ?? []).Select(text => AskCommand.Day(holidays, text))],
            meetingDay,
            parse.GetValue(time),
            parse.GetValue(place),
            parse.GetValue(decision),
            parse.GetValue(motion),
            parse.GetValue(casting) is { } side ? side == "for" : null,
            parse.GetValue(sent) is { } posted ? AskCommand.Day(sent, posted) : null,
            notes,
            [.. (parse.GetValue(exceptions) ?? []).Select(Exception)]
        );
    }

    private ExceptionAnswer Exception(string text) =>
        text.ToLowerInvariant().Split('=', StringSplitOptions.TrimEntries) is [var id, ("yes" or "no") and var answer]
            ? new(id, answer == "yes")
            : throw new UsageException($"{exceptions.Name} takes an id and yes or no, such as amend-a=no, not \"{text}\".");

    private static Option<int?> People(string name, string description) =>
        SharedOptions.AtLeast(0, SharedOptions.Value<int?>(name, "N", description));

    private static Option<string?> Votes(string name, string description) => SharedOptions.Text(name, "VOTES", description);

    private static decimal Number(Option option, string text) =>
        decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new UsageException($"{option.Name} takes a number of votes such as 1200 or 33.5, not \"{text}\".");

    private CandidateVotes Candidate(string text) =>
        text.LastIndexOf('=') is > 0 and var at
            ? new(text[..at].Trim(), Number(candidates, text[(at + 1)..].Trim()))
            : throw new UsageException($"--candidate takes a name and a total, such as \"Ada Lee=17\", not \"{text}\".");

    private (MeetingTally Tally, string[] Notes) CountList(
        Terminal terminal,
        ParseResult parse,
        DateOnly? meetingDay,
        CancellationToken cancel
    )
    {
        var answers = onTheList.Answers(parse);
        if (parse.GetValue(list) is not { } file)
            return answers is []
                ? (new(), [])
                : throw new UsageException($"--{answers[0].Option} is about a list of members. Name it with --list.");
        try
        {
            return AttendanceCounter.Count(PeopleTableOptions.FileAt(terminal, file), new(answers), meetingDay, cancel);
        }
        // Only a question ends with the code for questions.
        catch (TableException refusal) when (refusal.Answers is [])
        {
            throw new UsageException(Terminal.Clean(refusal.Message));
        }
    }
}
