using System.Text;

namespace Apparat.Cli;

/// <summary>The hall's screens as text, with dots and a numbered menu.</summary>
internal sealed class HallText(int width)
{
    private const string Key = "● for you   ✕ against   ○ undecided   · sits out";

    private readonly StringBuilder _text = new();

    public override string ToString() => _text.ToString();

    public void Opening(HallGame game)
    {
        Say(game.Title);
        Paragraph(game.Note);
        Paragraph($"{game.Invented} Type help for the rules.");
    }

    public void Show(HallScreen screen, int? guess, bool tellsTheStory)
    {
        Paragraph(screen.Notice);
        Action show = screen switch
        {
            PlanScreen plan => () => Plan(plan, tellsTheStory),
            CountScreen count => () => Count(count, guess),
            WhatIfScreen whatIf => () => WhatIf(whatIf),
            DoubtScreen doubt => () => Doubt(doubt),
            VerdictScreen verdict => () => Verdict(verdict),
            LastScreen last => () => Last(last),
        };
        show();
    }

    public void Menu(HallScreen screen)
    {
        var options = HallScreens.OptionsOn(screen).ToList();
        var cards = (screen as PlanScreen)?.Cards ?? [];
        _text.Append('\n');
        foreach (var card in cards)
        {
            var about = $"{card.Says} {card.Price}".Trim();
            if (card.IsDeal)
            {
                Say($"{card.Name}. {about}", Number(card.Options[0]));
                continue;
            }
            Say($"{card.Name}. {about}", "    ");
            foreach (var row in card.Options.Chunk(width >= 80 ? 3 : 1))
                _text
                    .Append($"    {string.Concat(row.Select(post => $"{Number(post)}to {post.Label}".PadRight(26)))}".TrimEnd())
                    .Append('\n');
        }
        foreach (var option in options.Except(cards.SelectMany(card => card.Options)))
            Say(option.IsChosen ? $"{option.Label} (chosen)" : option.Label, Number(option));

        string Number(HallOption option) => Invariant($"{options.IndexOf(option) + 1, 2}  ");
    }

    private static string Dots(HallSeatView seat)
    {
        var sign = seat.Side switch
        {
            HallSide.For => '●',
            HallSide.Against => '✕',
            HallSide.Undecided => '○',
            _ => '·',
        };
        return new string('●', seat.Anyway) + new string(sign, seat.Dots - seat.Anyway);
    }

    private static string Who(HallSeatView seat)
    {
        var leader = seat.Leader is null || seat.Leader == seat.Holder ? null : $"with {seat.Leader}";
        string?[] parts = [seat.IsCrowd ? null : seat.Holder ?? "open", leader, seat.IsOutOfReach ? "hands off" : null];
        return string.Join(", ", parts.OfType<string>());
    }

    private static IEnumerable<(string Name, string Dots, string Who)> Rows(HallRoomView room) =>
        room.Kind switch
        {
            HallRoom.Committee => from seat in room.Seats
            group seat by seat.Leader into camp
            let old = camp.Count(seat => seat.Post is null)
            let bosses = camp.Where(seat => seat.Post is not null).Sum(seat => seat.Dots)
            select (
                camp.Key is null ? "No leader" : $"With {camp.Key}",
                string.Concat(camp.Select(Dots)),
                Invariant($"{Writing.Count(old, "old member")}, {bosses} from the regions")
            ),
            HallRoom.TopTable => room.Seats.Select(seat =>
                (seat.Holder ?? seat.Post!, Dots(seat), seat.Holder is null ? "open" : Who(seat with { IsCrowd = true }))
            ),
            _ => room.Seats.Select(seat => (seat.Post!, Dots(seat), Who(seat))),
        };

    private void Plan(PlanScreen plan, bool tellsTheStory)
    {
        if (tellsTheStory)
        {
            Heading($"{plan.When}: {plan.Heading}");
            Say(plan.Says);
            Say(plan.Quarrel, "The quarrel: ");
            Each(plan.News, "! ");
            Each(plan.Rules, "Rule: ");
        }
        Rooms(plan);
        _text.Append('\n');
        Say(string.Join(' ', plan.Goals), "Goal: ");
        Say(string.Join("; ", plan.Made), "Done: ");
        Say(plan.Hopeless ?? $"{Writing.Count(plan.MovesLeft, "move")} left. Count the dots before you vote.");
    }

    private void Count(CountScreen count, int? guess)
    {
        Heading($"{count.When}: {count.Heading}");
        Say(string.Join("; ", count.Made), "Your moves: ");
        Each(count.News, "! ");
        Rooms(count);
        _text.Append('\n');
        foreach (var tally in count.Tallies)
            Tally(tally);
        Say(guess is { } dots ? $"You had counted {HallWording.Dots(dots)} for you." : null);
        Paragraph(count.Circle is [] ? null : $"{string.Join(" → ", count.Circle)} ↺");
        Say(count.Rule, "Rule: ");
        Paragraph(count.Lesson);
        Say(count.Ways);
        Paragraph(count.Cost);
        Paragraph(count.Really is null ? null : $"What really happened: {count.Really}");
        Say(count.Invented is null ? null : $"What we made up: {count.Invented}");
        Say(count.Source is null ? null : $"Sources: {count.Source}");
    }

    private void WhatIf(WhatIfScreen screen)
    {
        Heading(screen.Heading);
        Say(screen.Says);
        Rooms(screen);
        foreach (var tried in screen.Choices.Where(choice => choice.Result is not null))
            Paragraph($"{tried.Label}. {tried.Result}");
    }

    private void Doubt(DoubtScreen doubt)
    {
        Heading(doubt.Heading);
        Say(doubt.Says);
        Rooms(doubt);
        _text.Append('\n');
        Tally(doubt.Tally);
        Paragraph(doubt.Lesson);
        Paragraph($"{doubt.Asks} Type \"{HallSitting.Anyway}\" and a number.");
    }

    private void Verdict(VerdictScreen verdict)
    {
        Heading(verdict.Heading);
        foreach (var (person, fate) in verdict.Fates)
            Say(fate, $"{person}: ");
        Paragraph(verdict.Afterwards);
        Say(verdict.Source is null ? null : $"Sources: {verdict.Source}");
        Paragraph(verdict.Question);
    }

    private void Last(LastScreen last)
    {
        Heading(last.Heading);
        foreach (var chapter in last.Summary.Chapters)
        {
            var moves =
                (chapter.Moves is [] ? "no move" : string.Join("; ", chapter.Moves)) + (chapter.IsCopied ? " (the real moves)" : "");
            Say(Invariant($"{moves}. {chapter.Room}: {HallWording.Dots(chapter.For)} to {chapter.Against}."), $"{chapter.When}: ");
        }
        Paragraph(last.Summary.Question);
        Say(last.Summary.Verdict is { } own ? $"Your verdict: {own}." : null);
        Say(last.OurVerdict is null ? null : $"Our verdict: {last.OurVerdict}");
    }

    private void Rooms(HallScreen screen)
    {
        var rooms = screen.Rooms.Select(room => (Room: room, Rows: Rows(room).ToList())).Where(one => one.Rows.Count > 0).ToList();
        if (rooms is [])
            return;
        var all = rooms.SelectMany(one => one.Rows).ToList();
        var (names, dots) = (all.Max(row => row.Name.Length) + 2, all.Max(row => row.Dots.Length) + 2);
        foreach (var (room, rows) in rooms)
        {
            Paragraph(room.Votes ? $"{room.Name} (decides)" : room.Name);
            foreach (var row in rows)
                _text.Append($"  {row.Name.PadRight(names)}{row.Dots.PadRight(dots)}{row.Who}".TrimEnd()).Append('\n');
        }
        _text.Append($"\n  {Key}\n");
    }

    private void Tally(HallTally tally) => Say($"{tally.Result} {tally.How}".TrimEnd(), tally.IsWon ? "✓ " : "✗ ");

    private void Heading(string heading) => Paragraph($"── {heading} ──");

    private void Each(string[] lines, string lead)
    {
        foreach (var line in lines)
            Say(line, lead);
    }

    private void Paragraph(string? text)
    {
        if (!string.IsNullOrEmpty(text))
            _text.Append('\n');
        Say(text);
    }

    private void Say(string? text, string lead = "")
    {
        if (!string.IsNullOrEmpty(text))
            Writing.Wrap(_text, text, width, lead, new string(' ', Math.Min(lead.Length, width / 4)));
    }
}
