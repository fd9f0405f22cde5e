namespace Apparat.Game;

// What the page draws. A person is a place in the list of contenders, and so is the chair that a player takes.

/// <summary>A shipped scenario that can be played.</summary>
internal sealed record ShelfItem(string Scenario, string Title);

/// <summary>All that is known before a game starts. A link gives the same game for as long as the results and the edition are the same.</summary>
internal sealed record LobbyView(
    string Title,
    StartingPointView[] Starts,
    string Note,
    PlayableContenderView[] Chairs,
    BodyView[] Bodies,
    RoundView[] Rounds,
    string[] ForTeachers,
    string[] Sources,
    int Results,
    Edition? Edition
);

/// <summary>Where a game can start, and with which of the rounds.</summary>
internal sealed record StartingPointView(string When, string Lead, string Goal, int Round, bool FromRecord);

/// <summary>A contender, and what a player can hope for in that chair.</summary>
internal sealed record PlayableContenderView(string Name, string Role, string Life, string Face, string? Outlook = null);

internal sealed record BodyView(string Name, string Does);

internal sealed record RoundView(string When, int Year, string Title, string Text, StoryFact? Really);

internal sealed record StoryFact(string Text, string Source);

/// <summary>A game after some rounds. It has either a next round or an ending.</summary>
/// <param name="Moments">The last round, or the last skipped rounds, from start to end; only the first day if none has been played.</param>
/// <param name="Shown">For each body of the board, whether the players need to see it yet.</param>
/// <param name="Glossary">The hard words in the last round's headlines.</param>
/// <param name="Results">What came of each player's last decision.</param>
/// <param name="Moves">What the players chose in each round so far.</param>
/// <param name="Meanwhile">If the last rounds were skipped, the heading of their news.</param>
/// <param name="Closed">The circle of power, in the round in which it first gives the office a majority.</param>
/// <param name="Lead">The main result of the last round.</param>
/// <param name="Unplayed">The moves of the link from the first that does not fit this run.</param>
/// <param name="Next">What the players may do now.</param>
/// <param name="Ending">How it ended.</param>
internal sealed record GameView(
    BoardView[] Moments,
    bool[] Shown,
    string[] Glossary,
    MoveResult[] Results,
    string[] Moves,
    string? Meanwhile,
    PowerCircleView? Closed,
    RoundHeadlineView? Lead,
    string[] Unplayed,
    NextRound? Next,
    EndingView? Ending
);

/// <summary>
/// The board on one day. Each body has a pile of supporters for each contender, and a last pile for all others. Some of each pile are
/// firm.
/// </summary>
internal sealed record BoardView(
    string When,
    int[][] Piles,
    int[][] Firm,
    string Others,
    PersonState[] People,
    NewsItem[] News,
    string? Alliance
);

internal sealed record RoundHeadlineView(string Headline, VoteView? Vote);

internal sealed record PersonState(string Status, bool IsLeft, bool HasOffice, int? Against, int Offences)
{
    internal Standing Standing { get; init; }

    /// <summary>Whether they sit in the decisive body.</summary>
    public bool HasSeat { get; init; }

    /// <summary>The rival whom they see as the greatest threat.</summary>
    internal PersonId Fears { get; init; }

    /// <summary>The gravest step of sanctions that colleagues would find fair.</summary>
    internal SanctionStep EarnedStep { get; init; }
}

/// <summary>One piece of news. A player's result may tell its vote too.</summary>
internal sealed record NewsItem(string When, string Text, bool IsMajor, VoteView? Vote = null, bool IsInResults = false);

/// <summary>The votes on a motion.</summary>
/// <param name="Number">Its place in the run's trace.</param>
/// <param name="Result">The count in words.</param>
/// <param name="Yes">The votes for it.</param>
/// <param name="No">The votes against it.</param>
/// <param name="For">The contenders who spoke for it.</param>
/// <param name="Against">Those who spoke against it.</param>
/// <param name="YesPiles">The votes for it from each contender's side, and last from all others.</param>
/// <param name="NoPiles">The same against it.</param>
internal sealed record VoteView(int Number, string Result, int Yes, int No, int[] For, int[] Against, int[] YesPiles, int[] NoPiles);

internal sealed record VoterView(string Name, bool IsYes, string Why);

internal sealed record MoveResult(int Person, string Headline, string[] Lines, Tone Tone)
{
    /// <summary>The votes that the lines tell.</summary>
    internal TraceEntry[] Votes { get; init; } = [];
}

internal enum Tone
{
    Plain,
    Good,
    Bad,
}

/// <summary>
/// Only players with a live choice have a turn, and a round without turns is skipped. <paramref name="Title"/> replaces the round's title
/// and text if the dilemma is about something else. If nothing is left to play for, <paramref name="Settled"/> says why. A brief round
/// shows little but the question.
/// </summary>
internal sealed record NextRound(PlayerTurn[] Turns, string? Settled, string? Election, string? Title, bool IsBrief);

internal sealed record PlayerTurn(int Person, string Situation, Tone Tone, AimView[] Aims, Prompt Dilemma)
{
    internal bool IsLive { get; init; }
}

internal sealed record AimView(string Text, bool? IsMet);

internal sealed record Prompt(string Text, string Question, PromptOption[] Options);

/// <summary>An option under its code in the link, with the chance that it turns on, and questions for other players.</summary>
internal sealed record PromptOption(
    string Code,
    OptionKind Kind,
    string Label,
    string Gain,
    string Price,
    Odds? Odds,
    OfferToOtherPlayer[] Invites
);

internal sealed record Odds(double Chance, string Text);

/// <summary>An offer to another player. An answer with an empty code keeps that player's own choice.</summary>
internal sealed record OfferToOtherPlayer(int Person, Prompt Prompt);

internal sealed record EndingView(string Headline, string Summary, Career[] Careers, WhyView[] Whys, string Command);

/// <summary>When a contender held a seat at the top, in the game and on record.</summary>
internal sealed record Career(SeatTimeline Played, SeatTimeline? Recorded, StoryFact? Fate);

internal sealed record SeatTimeline(TimelineSegment[] Stretches, string Text);

/// <summary>A part of the scenario's time, which runs from 0 to 1.</summary>
internal sealed record TimelineSegment(double From, double Until);

/// <summary>Why one player's game ended as it did. The stations form a circle if the last one does something to the first.</summary>
internal sealed record WhyView(
    int Person,
    AimView[] Aims,
    string Question,
    string[] Reasons,
    PowerCircleStepView[] Stations,
    string Ring,
    string Tip
);

internal sealed record PowerCircleView(string Text, string Ring);

internal sealed record PowerCircleStepView(string Body, string Does, int[] Piles, string Text);

/// <summary>The replays so far. There are more to come while <paramref name="Done"/> is less than <paramref name="Of"/>.</summary>
internal sealed record ReplaysView(int Done, int Of, ReplayTally[] Tallies, string Note);

internal sealed record ReplayTally(int Person, string Aim, string Text, bool[] Runs, int Of, string Comparison);
