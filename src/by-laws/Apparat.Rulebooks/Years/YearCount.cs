namespace Apparat.Rulebooks;

/// <summary>How far an office protects its holder: the deciding votes that a new holder's people have, year by year.</summary>
/// <remarks>It starts when all terms have just begun, and counts what the rules allow. It is no forecast.</remarks>
/// <param name="Holder">The name of the office; null if no office decides any of these seats.</param>
/// <param name="Needed">The votes that elect the holder or block their removal. Otherwise it is a majority.</param>
/// <param name="Tiers">The bodies that the holder's people enter, in the order of the arrows. The last one decides.</param>
/// <param name="Headline">The answer. It names a year only if no term is assumed or guessed.</param>
public sealed record YearCount(string? Holder, int Needed, ImmutableArray<YearTier> Tiers, string Headline)
{
    /// <summary>The name of the body that decides.</summary>
    public string Body => Tiers[^1].Body;

    /// <summary>The number of its seats.</summary>
    public int Seats => Tiers[^1].Seats;

    /// <summary>Those that the holder's people have, from year 0 until they have all that they can get. Empty without a holder.</summary>
    public ImmutableArray<int> Own => Holder is null ? [] : Tiers[^1].Own;

    /// <summary>The first year in which those are enough; null for never.</summary>
    public int? AloneFrom => Own.TakeWhile(own => own < Needed).Count() is var year && year < Own.Length ? year : null;

    /// <summary>Whether the years rest on an assumed or guessed figure, and so are only an example.</summary>
    public bool IsExample { get; init; }

    /// <summary>What follows from the headline, a sentence or two each.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>What a filled dot stands for, and how many it takes; empty without a holder.</summary>
    public string Key { get; init; } = "";

    /// <summary>The figures that were read, with their clauses; empty if there are none.</summary>
    public string Basis { get; init; } = "";

    /// <summary>What the rules do not say, or what Apparat only guesses, a sentence each.</summary>
    public ImmutableArray<string> Assumed { get; init; } = [];

    /// <summary>Asks for the sizes and terms that were neither read nor given; empty if none is missing.</summary>
    /// <remarks>The numbers of such a count rest on usual figures, which <see cref="Assumed"/> names. People are shown none of them.</remarks>
    public string Request { get; init; } = "";

    /// <summary>Whether its seats can be drawn year by year.</summary>
    public bool HasPicture => Holder is not null && Request.Length == 0;

    /// <summary>What no such count can know; empty without a holder.</summary>
    public string Caution { get; init; } = "";

    /// <summary>The sizes, terms and majorities behind it.</summary>
    public ImmutableArray<YearFigure> Figures { get; init; } = [];

    /// <summary>The change that takes the holder's first arrow away; null unless a review opens with this count.</summary>
    internal TestedChange? Cut { get; init; }

    /// <summary>The headline with its notes.</summary>
    public string Text => string.Join(' ', Notes.Prepend(Headline));
}

/// <summary>One body in a <see cref="YearCount"/>.</summary>
/// <param name="Body">Its name.</param>
/// <param name="Seats">Its size.</param>
/// <param name="Own">The seats that the holder's people have in each year.</param>
public sealed record YearTier(string Body, int Seats, ImmutableArray<int> Own)
{
    private const int MostDots = 30;

    /// <summary>Whether the rules do not give its size.</summary>
    public bool IsSizeAssumed { get; init; }

    /// <summary>How many seats a dot of its picture stands for.</summary>
    public int SeatsPerDot => ((Seats - 1) / MostDots) + 1;

    /// <summary>How many dots that has.</summary>
    public int Dots => ((Seats - 1) / SeatsPerDot) + 1;

    /// <summary>How many of them are filled in each year. A dot is filled once all its seats are.</summary>
    public ImmutableArray<int> FilledDots => [.. Own.Select(own => own == Seats ? Dots : own / SeatsPerDot)];
}

/// <summary>A size, a term or a majority that a <see cref="YearCount"/> rests on.</summary>
/// <param name="Body">The name of the body or office that it is about.</param>
/// <param name="Title">What it is: "Term".</param>
/// <param name="Value">As it can be typed: "3 years".</param>
/// <param name="Text">As it is shown by itself: "for 3 years".</param>
/// <param name="Confirm">What to put before another value in order to confirm that: "board term=".</param>
public sealed record YearFigure(string Body, string Title, string Value, string Text, string Confirm)
{
    /// <summary>Whether the rules do not give it, or Apparat only guesses that they do.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>Whether it was neither read nor given, and only stands in for the real one.</summary>
    public bool IsMissing { get; init; }

    /// <summary>Whether it is a number of seats.</summary>
    public bool IsSize { get; init; }

    /// <summary>Whether it is a term, which a picture writes at its arrow.</summary>
    public bool IsTerm { get; init; }

    /// <summary>The name of the chooser, if it holds only for the seats that they fill.</summary>
    public string? Chooser { get; init; }

    /// <summary>The sentences that give it.</summary>
    internal ImmutableArray<Excerpt> Sources { get; init; } = [];

    /// <summary>Whether a person has given it.</summary>
    internal bool IsConfirmed { get; init; }

    /// <summary>What the answer must say that it assumes; null if that goes without saying.</summary>
    internal string? Assumption { get; init; }
}
