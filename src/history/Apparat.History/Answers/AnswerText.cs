namespace Apparat.History;

/// <summary>The parts of an answer in a terminal. What follows a heading is indented, and each part ends with an empty line.</summary>
internal sealed class AnswerText(int width)
{
    private const int FullBar = 20;
    private const char Filled = '█';
    private const char Seated = '▒';
    private const char Rest = '·';
    private const string Gap = "   ";

    private string _indent = "";

    private int Room => width - _indent.Length;

    public string Paragraphs(IEnumerable<AuthoredPassage> passages) => string.Concat(passages.Select(passage => $"{Passage(passage)}\n"));

    /// <summary>Each chapter with its words, its line-ups and its verdict.</summary>
    public string Chapters(CaseStory story)
    {
        return string.Concat(
            story.Chapters.Select(chapter =>
                $"{Heading(chapter.Heading)}{string.Join('\n', chapter.Steps.Select(Step))}{Wrapped(chapter.Verdict)}\n"
            )
        );

        string Step(StoryDay step) => string.Join('\n', step.Paragraphs.Select(Wrapped)) + Indented(new SideChart(story).Lines(step, Room));
    }

    public string Sides(CaseStory story) => new SideChart(story).Lines(Room).ToList() is [_, ..] lines ? $"{Indented(lines)}\n" : "";

    public string Simulation(AuthoredSimulation simulation)
    {
        var (lead, chart) = (Passage(simulation.Text), simulation.Chart);
        var labelWidth = chart.Bars.Select(bar => bar.Label.Length).DefaultIfEmpty().Max();
        var rows = chart.Bars.Select(bar => $"{bar.Label.PadRight(labelWidth)}{Gap}{Bar(bar)}").ToList();
        var bars = rows.TrueForAll(row => row.Length <= Room) ? rows : chart.Bars.SelectMany(bar => new[] { bar.Label, Bar(bar) });
        return $"{lead}{Indented(chart.NeedsKey ? Key(simulation.Key) : [])}{Indented(bars)}{Wrapped(simulation.Caveat)}\n";
    }

    private static string Bar(OutcomeBar bar)
    {
        var filled = new string(Filled, Cells(bar.Filled));
        if (bar.ShowsOnlyLosses || bar.Losses is not { } losses)
            return $"{filled.PadRight(FullBar, bar.ShowsOnlyLosses ? Rest : ' ')}  {Percent(bar.Filled), 4}";
        var cells = filled.PadRight(FullBar - Cells(losses), Seated).PadRight(FullBar, Rest);
        return $"{cells}  won {Percent(bar.Wins), 4}, lost {Percent(losses), 4}";

        static int Cells(Frequency runs) => (int)Math.Round(FullBar * runs.Share.Value, MidpointRounding.AwayFromZero);

        static string Percent(Frequency runs) => CardResultsWording.Percent(runs.Share);
    }

    private string[] Key(OutcomeKey key)
    {
        string[] entries = [$"{Filled} {key.Won}", $"{Seated} {key.Seated}", $"{Rest} {key.Lost}"];
        return string.Join(Gap, entries) is var line && line.Length <= Room ? [line] : entries;
    }

    private string Passage(AuthoredPassage passage) => Heading(passage.Heading) + Wrapped(passage.Says);

    private string Heading(string text)
    {
        if (text.Length == 0)
            return "";
        _indent = "  ";
        return TextRenderer.Render([new Paragraph(text)], width);
    }

    private string Wrapped(string text) =>
        Indented(TextRenderer.Render([new Paragraph(text)], Room).Split('\n', StringSplitOptions.RemoveEmptyEntries));

    private string Indented(IEnumerable<string> lines) => string.Concat(lines.Select(line => $"{_indent}{line}\n"));
}
