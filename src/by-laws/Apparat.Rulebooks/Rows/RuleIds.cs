namespace Apparat.Rulebooks;

/// <summary>The ids of rules and decisions. Users type them, and files of answers hold them.</summary>
internal static class RuleIds
{
    /// <summary>Begins the id of a rule that is known only by its sentence.</summary>
    public const string OfClause = "clause-";

    public const string Notice = "notice";
    public const string OtherDeadline = "other";
    public const string Quorum = "quorum";
    public const string Request = "request";
    public const string Ordinary = "ordinary";
    public const string Tie = "tie";
    public const string Elect = "elect";
    public const string ElectChair = "elect-chair";
    public const string Seats = "seats";
    public const string Term = "term";
    public const string Retire = "retire";
    public const string Sits = "sits";
    public const string Wait = "wait";
    public const string Name = "body-name";
    public const string Written = "written";
    public const string Nominate = "nominate";
    public const string CallForNominations = "nominations-call";
    public const string Vet = "vet";
    public const string Regulate = "regulate";
    public const string Vacancy = "vacancy";
    public const string Add = "add";
    public const string Remove = "remove";
    public const string Admit = "admit";
    public const string Expel = "expel";
    public const string Suspend = "suspend";
    public const string Appeal = "appeal";
    public const string Call = "call";
    public const string Convene = "convene";
    public const string CallBoard = "call-board";
    public const string Amend = "amend";
    public const string Dissolve = "dissolve";
    public const string RemoveChair = "remove-chair";
    public const string SucceedChair = "succeed-chair";
    public const string ProposeAmendment = "propose-amendment";

    /// <summary>The decisions that every meeting lists, with or without a rule.</summary>
    public static ImmutableArray<string> UsualDecisions { get; } = [Elect, Amend, Remove, Expel, Dissolve];

    /// <summary>The decisions that mean the same in every rulebook.</summary>
    public static ImmutableArray<string> KnownDecisions { get; } =
    [.. UsualDecisions, ElectChair, RemoveChair, Nominate, Vet, Regulate, Vacancy, Add, Admit, Appeal, Call, CallBoard, Written];

    /// <summary>The decisions that can act on any body.</summary>
    public static ImmutableArray<string> OnBodies { get; } = [Elect, Nominate, Vet, Regulate, Remove, Vacancy, Add, Admit, Expel, Appeal];

    /// <summary>Such a decision on one body: "remove-chair". By itself, "expel" acts on the members, and "remove" on the board.</summary>
    public static string On(string decision, string body) =>
        body == (decision is Admit or Expel or Appeal ? BodyIds.Members : BodyIds.Board) ? decision : $"{decision}-{body}";

    /// <summary>Whether an id names a rule of the whole meeting, so that no decision can have it.</summary>
    public static bool IsOfMeeting(string id) =>
        id is Notice or Request or Ordinary or Tie || id.EndsWith(Quorum, StringComparison.Ordinal);

    /// <summary>Whether each body has its own answer on a decision. For any other, one answer names all who take it.</summary>
    public static bool IsAskedOfEachBody(string decision) => decision is Amend or Remove;

    /// <summary>The vote by which a body agrees to the decision of another.</summary>
    public static string ConsentTo(string decision) => $"{decision}-consent";

    /// <summary>The appeal against an expulsion from some body; null for any other decision.</summary>
    public static string? AppealAgainst(string decision) => decision.Split('-')[0] == Expel ? Appeal + decision[Expel.Length..] : null;

    /// <summary>The question whether a quorum or a majority needs anything besides its figure.</summary>
    public static string WhatElse(string rule) => $"{rule}-also";

    public static string QuorumOf(string decision) => $"{decision}-{Quorum}";

    public static string RequestOf(string decision) => $"{decision}-{Request}";

    /// <summary>The first deadline of a decision, or with null that of ordinary motions.</summary>
    public static string NoticeOf(string? decision) =>
        decision switch
        {
            null => "motions",
            Nominate => "nominations",
            Amend => "amendments",
            _ => $"{decision}-{Notice}",
        };

    public static string TitleOf(string id) =>
        id switch
        {
            Notice => "Notice of the meeting",
            Request => "Request for a meeting",
            Ordinary => "Ordinary motion",
            Tie => "On a tie",
            Elect => "Elect somebody",
            Amend => "Change the rules",
            Remove => "Remove somebody from office",
            RemoveChair => "Remove the chair",
            Expel => "Expel a member",
            Dissolve => "Dissolve the organisation",
            _ when id.EndsWith($"-{Quorum}", StringComparison.Ordinal) => "Its own quorum",
            _ => Writing.Capital(id.Replace('-', ' ')),
        };
}
