using System.Globalization;

namespace Apparat.Runs;

/// <summary>Puts the results of a card table into sentences. They are made from counts; none is written for a particular case.</summary>
internal sealed record CardResultsWording(CardTable Table, ImmutableDictionary<string, string> Provisions)
{
    private Question Question => Table.Scenario.Question!;

    public ImmutableArray<Card> Cards => Table.Cards;

    public string Holder => Table.Scenario[Question.Holder].Name;

    /// <summary>The main outcome said of the holder in words.</summary>
    public string Happens => InText.Say(Table.Scenario.Outcomes.First(o => o.Name == Question.Headline), Table.Scenario, Holder);

    private string HolderInText => InText.Person(Holder);

    public string LastDay => Figures.Day(Table.Scenario.Calendar.Until);

    /// <summary>A statement in a few words: the main outcome, or whom the holder beats.</summary>
    public string Short(int statement) => statement == 0 ? "over all rivals at once" : $"against {Table.Stages[statement - 1].Name}";

    /// <summary>Cards by what taking each away costs, the costliest first.</summary>
    public ImmutableArray<CardEffect> ByCost =>
        [.. Table.Effects.OrderByDescending(e => e.Off[0].Difference.Value).ThenBy(e => Cards[e.Card].Name, StringComparer.Ordinal)];

    /// <summary>The answer in three sentences.</summary>
    public ImmutableArray<string> Lead()
    {
        if (Table[Table.AllOn] is not { } all)
            return ["Nothing was finished."];
        var lead = ImmutableArray.CreateBuilder<string>();
        lead.Add(
            $"Each card is one possible cause. With {Cards.Length switch { 1 => "the card", 2 => "both cards", var count => $"all {Number(count)} cards" }} switched on, {Happens} on {LastDay} {Figures.InHundred(all[0])}."
        );
        if (ByCost is not [var first, ..])
            return lead.ToImmutable();
        var sentence =
            $"Now remove one card and keep the rest. Without \"{Cards[first.Card].Name}\" it happens {Figures.InHundred(Without(first))}";
        if (ByCost is [_, var next, ..])
            sentence += $", without \"{Cards[next.Card].Name}\" {Figures.InHundred(Without(next))}";
        var helped = Table.Effects.Count(e => e.Off[0].Difference.Low > 0);
        lead.Add(
            Cards.Length == 1 ? $"{sentence}."
            : helped == 0 ? $"{sentence}. No card makes a clear difference by itself."
            : $"{sentence}. {Writing.Capital(Number(helped))} of the {Number(Cards.Length)} cards clearly {(helped == 1 ? "helps" : "help")} {HolderInText}."
        );
        var best = Table.Effects.MaxBy(e => Second(e).Value)!;
        lead.Add(
            $"{(Second(best).Low > 0.5 * all[0].Value ? "One card is nearly enough by itself." : "No card is enough by itself.")} With only \"{Cards[best.Card].Name}\" switched on, it happens {Figures.InHundred(Second(best))}. With every card off, it happens {Figures.InHundred(None(best))}."
        );
        return lead.ToImmutable();
    }

    /// <summary>How to take the numbers, in a line.</summary>
    public string HowToRead =>
        $"{Start}The cards use assumed inputs that have not been fitted to real data. Each percentage comes from {Played} runs, with its 95% interval in brackets.";

    private string Start =>
        Table.Scenario.RealSeats is { } real
            ? $"Every run has the real seats and alliances of {DateText.MonthOf(real.Until)}, and a card that is off is off from {Table.Scenario.Calendar.From.Year}. {GivingWay}"
            : "";

    private string GivingWay =>
        Cards.Where(card => new ChangedStart(Table.Scenario, card.Change).Ended.Count > 0).ToList() is [_, ..] cards
            ? $"Without {Writing.List(cards.Select(card => $"\"{card.Name}\""), "or")}, the real alliances or successions that depend on it go too. "
            : "";

    /// <summary>How many runs a setting has.</summary>
    public string Played =>
        Table.IsFull && Table.OtherRuns < Table.Runs
            ? $"{Figures.Count(Table.OtherRuns)} to {Figures.Count(Table.Runs)}"
            : Figures.Count(Table.Runs);

    /// <summary>Those of the stages who hold no seat of the prize on the first day; empty if all do.</summary>
    public string StartOutside
    {
        get
        {
            var names = Table
                .Stages.SelectMany(s => s.People)
                .Distinct()
                .Where(n =>
                    !Table
                        .Scenario.Cast.People.First(p => p.Name == n)
                        .Holds.Intersect(Table.Scenario.Charter.SeatsOf(Question.Prize))
                        .Any()
                )
                .ToList();
            return names.Count == 0
                ? ""
                : $"{Writing.List(names)} had no seat in {Table.Scenario.Charter[Question.Prize].NameInText} on the first day. Only someone who gains a seat and then loses it counts as defeated.";
        }
    }

    /// <summary>What two cards weigh against each other, and why, in three or four sentences.</summary>
    public ImmutableArray<string> Compare(CardPair pair)
    {
        var (a, b) = (Cards[pair.First].Name, Cards[pair.Second].Name);
        var (off, alone) = (pair.Off[0], pair.Alone[0]);
        var said = ImmutableArray.CreateBuilder<string>();
        said.Add(
            $"{Verdict(pair, off, e => e.Off)} with all other cards on. Without \"{a}\" it happens {Figures.InHundred(Share(off, false))}, without \"{b}\" {Figures.InHundred(Share(off, true))}: a difference of {Figures.OfHundred(off.Difference)}."
        );
        said.Add(
            $"{Verdict(pair, alone, e => e.Alone)} with all other cards off. With only \"{a}\" it happens {Figures.InHundred(Share(alone, true))}, with only \"{b}\" {Figures.InHundred(Share(alone, false))}: a difference of {Figures.OfHundred(alone.Difference)}."
        );
        said.Add(Why(pair));
        return said.ToImmutable();
    }

    // That one card is ahead of another says nothing yet of whether either helped: the lesser may have worked against the holder, or
    // both.
    private string Verdict(CardPair pair, PairedCounts counts, Func<CardEffect, ImmutableArray<PairedCounts>> of)
    {
        var d = counts.Difference;
        var (first, second) = d.Value >= 0 ? (pair.First, pair.Second) : (pair.Second, pair.First);
        var (more, less) = ($"\"{Cards[first].Name}\"", $"\"{Cards[second].Name}\"");
        if (!IsClear(d))
            return $"\"{Cards[pair.First].Name}\" and \"{Cards[pair.Second].Name}\" are too close to call";
        return (Sign(first, 0, of), Sign(second, 0, of)) switch
        {
            (> 0, > 0) => $"{more} helped {HolderInText} more than {less}",
            (< 0, < 0) => $"{less} worked against {HolderInText} more than {more}",
            (0, 0) => $"neither {more} nor {less} had a clear effect",
            var (m, l) => $"{more} {Did(m)} and {less} {Did(l)}",
        };

        string Did(int sign) =>
            sign switch
            {
                > 0 => $"helped {HolderInText}",
                < 0 => $"worked against {HolderInText}",
                _ => "had no clear effect",
            };
    }

    // Whether a card clearly helped the holder (1), worked against them (-1) or did neither (0).
    private int Sign(int card, int statement, Func<CardEffect, ImmutableArray<PairedCounts>> of) =>
        Table.Effects.FirstOrDefault(e => e.Card == card) is { } effect && of(effect)[statement].Difference is var d && IsClear(d)
            ? Math.Sign(d.Value)
            : 0;

    private string Why(CardPair pair)
    {
        var (a, b) = (Cards[pair.First].Name, Cards[pair.Second].Name);
        var why = "Why: ";
        var widest = Enumerable
            .Range(1, Table.Stages.Length)
            .OrderByDescending(s => Math.Abs(pair.Off[s].Difference.Value))
            .FirstOrDefault();
        if (widest > 0 && IsClear(pair.Off[widest].Difference))
        {
            var e = pair.Off[widest].Difference;
            var (more, less) = e.Value > 0 ? (a, b) : (b, a);
            why +=
                $"they differ most {Short(widest)}. There, {HolderInText} wins more often without \"{less}\" than without \"{more}\", by {Figures.OfHundred(Figures.Size(e))}. ";
        }
        else if (Table.Stages.Length > 0)
            why += "they do not clearly differ against any rival. ";
        if (
            Table[Table.AllOn & ~(1 << pair.First)] is { Following: var withoutA }
            && Table[Table.AllOn & ~(1 << pair.Second)] is { Following: var withoutB }
            && Table[Table.AllOn] is { Following: var all }
            && !double.IsNaN(all)
        )
            why += Invariant(
                $"On average, {Followers} is {100 * all:0}% at the end with all cards, {100 * withoutA:0}% without \"{a}\" and {100 * withoutB:0}% without \"{b}\"."
            );
        return why.TrimEnd();
    }

    /// <summary>What the first measure counts.</summary>
    private string Followers =>
        $"the part of {InText.The(Table.Scenario.Charter[Question.DecisiveBody].Name)} that supports {HolderInText}";

    /// <summary>The one or two cards whose removal clearly costs most at a stage.</summary>
    public string LeadersAt(int statement) => string.Join("; ", HelpedAt(statement).Take(2).DefaultIfEmpty("none clearly"));

    private IEnumerable<string> HelpedAt(int statement) =>
        Table
            .Effects.OrderByDescending(e => e.Off[statement].Difference.Value)
            .TakeWhile(e => e.Off[statement].Difference.Low > 0)
            .Select(e => Cards[e.Card].Name);

    public static string ReallyOut(CardStage stage) => stage.Recorded is { } day ? Figures.Day(day) : "not in these years";

    /// <summary>How often something happens, without its interval.</summary>
    public static string Percent(Estimate share) => share.Value == 0 ? "0%" : $"{Figures.HundredthsApart(share).Value}%";

    /// <summary>A probability of the first or of the second version of a pair.</summary>
    public static Estimate Share(PairedCounts c, bool first) => Proportion.Wilson(c.Both + (first ? c.OnlyFirst : c.OnlySecond), c.Runs);

    public static Estimate Without(CardEffect e) => Share(e.Off[0], first: false);

    /// <summary>The main outcome with a card alone on.</summary>
    public static Estimate Second(CardEffect e) => Share(e.Alone[0], first: true);

    public static string Number(int n) => n <= 12 ? NumberWords.Of(n) : n.ToString(CultureInfo.InvariantCulture);

    private static Estimate None(CardEffect e) => Share(e.Alone[0], first: false);

    public static bool IsClear(Estimate e) => e.Low > 0 || e.High < 0;
}
