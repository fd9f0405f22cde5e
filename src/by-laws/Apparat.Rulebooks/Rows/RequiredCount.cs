using System.Text.Json.Nodes;

namespace Apparat.Rulebooks;

/// <summary>How many people a rule asks for. The page, the answers, the steps and the scenario all count and speak by this.</summary>
/// <param name="Amount">A number or a share; 0 for those who are present.</param>
internal sealed record RequiredCount(Quantity Amount)
{
    /// <summary>The one in "a third plus one"; -2 for "all but two".</summary>
    public int Plus { get; init; }

    public bool RoundsDown { get; init; }

    /// <summary>A half is rounded up.</summary>
    public bool RoundsToNearest { get; init; }

    /// <summary>The number in "a tenth or 20, whichever is fewer".</summary>
    public int? OrNumber { get; init; }

    public bool TakesFewer { get; init; }

    /// <inheritdoc cref="CountTest.Floor"/>
    public int? Floor { get; init; }

    /// <summary>What a share is taken of; null if the words leave that open.</summary>
    public MajorityBase? Base { get; init; }

    /// <summary>Whether <see cref="Amount"/> says it all: nothing is added, rounded in a special way or offered in its place.</summary>
    public bool IsPlain => this == new RequiredCount(Amount) { Base = Base };

    /// <summary>"Two thirds", "10% or 20, whichever is fewer".</summary>
    public string InWords => Share + Bounds;

    /// <summary>What follows the share: " or 20, whichever is fewer". Mostly empty.</summary>
    public string Bounds =>
        this switch
        {
            { OrNumber: null } => "",
            { Floor: null } => $" or {OrNumber}, whichever is {(TakesFewer ? "fewer" : "more")}",
            _ => $", but at least {Floor} and at most {OrNumber}",
        };

    /// <summary>The same with the base of a vote: "two thirds of those present".</summary>
    public string AsVote =>
        InWords
        + (Amount.IsShare ? Base : null) switch
        {
            null => "",
            MajorityBase.Voting => " of the votes cast",
            MajorityBase.Present => " of those present",
            _ => InWords == "all" ? " who may vote, present or not" : " of all who may vote, present or not",
        };

    private string Share => $"{Part}{Rest}";

    private string Part =>
        Amount switch
        {
            { Number: 0 } => "anyone who is present",
            { IsShare: false } => $"{Amount.Number}",
            { Number: 1, OutOf: 1 } => Plus < 0 ? $"all but {-Plus}" : "all",
            _ when Amount == Quantity.Majority => "a majority",
            _ => $"{(Amount.MoreThan ? "more than " : "")}{NumberWords.Share(Amount.Number, Amount.OutOf)}",
        };

    private string Rest =>
        Plus > 0 ? $" plus {Plus}"
        : Plus < 0 && Amount.Number != Amount.OutOf ? $" less {-Plus}"
        : "";

    private string Rounding =>
        RoundsDown ? ", rounded down"
        : RoundsToNearest ? ", rounded to the nearest"
        : "";

    /// <summary>The same without <see cref="OrNumber"/>.</summary>
    public RequiredCount WithoutChoice() => this with { OrNumber = null, TakesFewer = false, Floor = null };

    /// <summary>The same where one vote counts as several.</summary>
    public RequiredCount Times(int scale) =>
        this with
        {
            Amount = Amount.IsShare ? Amount : Amount with { Number = Amount.Number * scale },
            Plus = Plus * scale,
            OrNumber = OrNumber * scale,
            Floor = Floor * scale,
        };

    /// <summary>The fewest people who are enough out of so many.</summary>
    public int Needed(int size) => (int)Limit(size, step: 1, atMost: false);

    /// <summary>The same for votes that come in parts of a step, or else the most that are allowed.</summary>
    public decimal Limit(decimal size, decimal step, bool atMost) =>
        OrNumber is not { } number ? PartOf(size, step, atMost)
        : TakesFewer ? Math.Min(Math.Max(PartOf(size, step, atMost), Floor ?? 0), number)
        : Math.Max(PartOf(size, step, atMost), number);

    /// <summary>The sum that gives <see cref="Limit"/>.</summary>
    public string ShowSum(decimal size, string ofWhom, decimal step = 1, bool atMost = false)
    {
        var part = Figure(PartOf(size, step, atMost));
        if (!Amount.IsShare)
            return atMost ? $"The rule allows {part}."
                : Amount.Number == 0 ? "Any number is enough."
                : $"The rule asks for {part}.";
        var rounding =
            Amount.MoreThan || Amount.Number * size % (Amount.OutOf * step) == 0 ? ""
            : RoundsToNearest ? ", rounded,"
            : RoundsDown || atMost ? ", rounded down,"
            : ", rounded up,";
        var sum = $"{Writing.Capital(Share)} of {Figure(size)} {ofWhom}{rounding} is {part}.";
        if (Floor is not null)
            return $"{sum} With at least {Floor} and at most {OrNumber}, that makes {Figure(Limit(size, step, atMost))}.";
        return OrNumber is { } number
            ? $"{sum} The {(TakesFewer ? "smaller" : "larger")} of {part} and {number} is {Figure(Limit(size, step, atMost))}."
            : sum;
    }

    /// <summary>"1200", "33.5".</summary>
    public static string Figure(decimal number) => Invariant($"{number:0.########}");

    /// <summary>For a scenario, which has no sums: the share itself where that gives the same at this size, and otherwise the head count.</summary>
    public Quantity At(int size) =>
        Amount.IsShare && WithoutChoice().IsPlain && (Amount.In(size) == Needed(size) || size == 0) ? Amount : new(Needed(size));

    /// <summary>The same in words with whom it counts: "one third of the members plus 1".</summary>
    public string Say(string people) =>
        Amount switch
        {
            { Number: 0 } => "those who are present",
            { IsShare: false } => Writing.Count(Amount.Number, "member"),
            _ when Floor is not null => WithoutChoice().Say(people) + Bounds,
            _ when OrNumber is { } number =>
                $"{Writing.Count(number, "member")} or {Share} of them, whichever is {(TakesFewer ? "fewer" : "more")}",
            _ => $"{Part} of {people}{Rest}{Rounding}",
        };

    /// <summary>The <c>figure</c> of <c>rules --json</c>: all that a program needs to work out <see cref="Needed"/>.</summary>
    public JsonObject ToJson() =>
        new()
        {
            ["text"] = InWords,
            ["number"] = Amount.Number,
            ["out_of"] = Amount.IsShare ? Amount.OutOf : null,
            ["more_than"] = Amount.MoreThan,
            ["plus"] = Plus,
            ["rounds_down"] = RoundsDown,
            ["rounds_to_nearest"] = RoundsToNearest,
            ["at_most"] = TakesFewer ? OrNumber : null,
            ["at_least"] = TakesFewer ? Floor : OrNumber,
        };

    private decimal PartOf(decimal size, decimal step, bool atMost)
    {
        var steps = (Amount.IsShare ? Amount.Number * size / Amount.OutOf : Amount.Number) / step;
        var part =
            RoundsDown ? Math.Floor(steps * step)
            : RoundsToNearest ? Math.Round(steps * step, MidpointRounding.AwayFromZero)
            : atMost ? Math.Floor(steps) * step
            : (Amount.MoreThan ? Math.Floor(steps) + 1 : Math.Ceiling(steps)) * step;
        return Math.Max(atMost ? 0 : step, part + Plus);
    }
}
