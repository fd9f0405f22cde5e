namespace Apparat.Runs;

/// <summary>Fits a chronicle on one page: a short start and end, and as many of the weightiest events as there is room for.</summary>
internal sealed class OnePage(Chronicle whole, NamedAlliance[] alliances, IEnumerable<(string Name, string Meaning)> words)
{
    private const int MostWords = 999;

    private readonly Trace _trace = whole.Trace;
    private readonly TraceEntryWording _phrases = new(whole.Trace);

    public static int Words(string text) => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Length;

    public Chronicle Make()
    {
        var bodies = new BodyIntroductions(_trace.Scenario, _phrases);
        var lines = new ChronicleShortener(_trace, _phrases) { Alliances = alliances, IsBrief = true }.Lines();
        var frame = whole with
        {
            IsOnePage = true,
            Entries = [],
            Lead =
            [
                .. Chronicle.Start(_trace, _phrases, IsAtTheTop),
                .. (bodies.Circle() is { } circle ? new[] { circle, HeadStart() } : []).OfType<string>(),
            ],
        };
        var picker = new HighlightPicker(_trace.Scenario) { MayDropReasons = whole.Corrections.Any() };
        // The words that explain a body count only if it appears.
        for (var room = MostWords - Words(ChronicleText.Render(frame)); ; room -= 5)
        {
            var picked = picker.Of(lines, room);
            var texts = bodies.Explain([.. frame.Lead, .. picked.Select(line => line.Text)], words);
            var page = frame with
            {
                Lead = [.. texts[..frame.Lead.Length]],
                Entries = [.. picked.Select((line, place) => line with { Text = texts[frame.Lead.Length + place] })],
            };
            if (room <= 0 || Words(ChronicleText.Render(page)) <= MostWords)
                return page;
        }
    }

    private bool IsAtTheTop(Organ organ) =>
        _trace.Scenario.Question is not { } question
        || organ.Id == question.Prize
        || organ.Id == question.Office
        || organ.Id == Chronicle.TitleIn(_trace);

    private string? HeadStart()
    {
        var starts = _trace.Asides.OfType<HeadStart>().ToList();
        if (starts.Find(start => start.Person == _trace.Scenario.Question?.Holder) is not { } own || starts.Count < 2)
            return null;
        var rival = starts.Where(start => start != own).MaxBy(start => start.Share)!;
        var (holder, branches) = (_phrases.Name(own.Person), _trace.Scenario.Cast.Branches);
        var strongholds = Enumerable
            .Range(0, branches.Length)
            .Where(branch => !branches[branch].IsNumbered && branches[branch].OwnLeanings.Contains(own.Person))
            .Take(1)
            .Select(branch =>
                $" An earlier career gives {holder} {AsideWording.Percent(own.OfBranches[branch])} in {branches[branch].Name}."
            );
        return $"{AsideWording.Percent(own.Share)} of ordinary members back {holder}, and {AsideWording.Percent(rival.Share)} {_phrases.Name(rival.Person)}."
            + string.Concat(strongholds);
    }
}
