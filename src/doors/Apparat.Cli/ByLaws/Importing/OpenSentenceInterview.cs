using Apparat.Readers;
using Apparat.Sentences;

namespace Apparat.Cli;

/// <summary>Asks for the law of a draft and goes through its open sentences on a terminal, one key each.</summary>
internal static class OpenSentenceInterview
{
    public static ScenarioDraft Ask(Terminal terminal, ScenarioDraft draft)
    {
        if (draft is { Law: null, LawReason.Length: > 0 })
        {
            terminal.Say($"{draft.LawReason} Choose only an exact match.");
            terminal.SayAll(Laws.All.Select(law => law.Name).Append("None of these").Select((name, i) => $"    {i + 1}) {name}"));
            var answer = ReadKey(terminal, ByLawOptions.LawIds.Length, canGoBack: false, canSetAside: false);
            if (answer == SingleKeyPrompt.Quit)
                return draft;
            if (answer != 's')
                draft = Import.Draft(draft.Source, draft.Choices with { Law = ByLawOptions.LawIds[answer - '1'] });
        }
        return AskSentences(terminal, draft);
    }

    private static ScenarioDraft AskSentences(Terminal terminal, ScenarioDraft draft)
    {
        // Those with readings to choose from come first: they add the most for one key.
        var open = draft
            .Sentences.Index()
            .Where(s =>
                s.Item is { Status: SentenceStatus.Open } or { Status: SentenceStatus.Read, IsChosen: false, Candidates.IsEmpty: false }
            )
            .OrderBy(s => s.Item.Candidates.IsEmpty)
            .Select(s => s.Index)
            .ToList();
        if (open.Count > 0)
            terminal.Say(
                $"Apparat is not sure about {open.Count} of {draft.Sentences.Length} sentences. You can stop at any time; your answers are kept."
            );
        var answered = new Stack<ScenarioDraft>();
        while (answered.Count < open.Count)
        {
            var index = open[answered.Count];
            var sentence = draft.Sentences[index];
            if (sentence.Candidates.IsEmpty && answered.Count > 0 && !draft.Sentences[open[answered.Count - 1]].Candidates.IsEmpty)
                terminal.Say("\nThat was the last sentence with readings to choose from. This is a good place to quit.");
            Show(terminal, sentence, $"[{answered.Count + 1}/{open.Count}]");
            var key = ReadKey(terminal, sentence.Candidates.Length, canGoBack: answered.Count > 0);
            if (key == SingleKeyPrompt.Quit)
                break;
            if (key == 'b')
            {
                draft = answered.Pop();
                continue;
            }
            var next =
                key == 's'
                    ? draft
                    : Import.Draft(
                        draft.Source,
                        draft.Choices.With(sentence.Source.Key, key == 'a' ? [] : [.. sentence.Readings, sentence.Candidates[key - '1']])
                    );
            if (key != 's' && next.Sentences[index].Problem is { } problem)
            {
                terminal.Say(problem);
                continue;
            }
            answered.Push(draft);
            draft = next;
        }
        terminal.Say("");
        return draft;
    }

    private static void Show(Terminal terminal, DraftSentence sentence, string count)
    {
        var source = sentence.Source;
        var text = source.Text;
        for (var leadIn = source.Sentence.LeadIn; leadIn is not null; leadIn = leadIn.LeadIn)
            text = $"{leadIn.Text} ... {text}";
        terminal.Say($"\n{count} {$"{source.Number} {source.Heading}".Trim()}\n  \"{text}\"");
        if (sentence.Problem is { } problem)
            terminal.Say($"  {problem}");
        if (sentence.Status == SentenceStatus.Read)
            terminal.Say(
                $"  Read so far: {string.Join("; ", sentence.Readings.Concat(source.Reading.Describes.Select(body => $"facts about {body}")))}. Skip to keep just that, or add:"
            );
        terminal.SayAll(sentence.Candidates.Select((candidate, i) => $"    {i + 1}) {candidate}"));
        if (sentence.Candidates.IsEmpty)
            terminal.Say("  Apparat has no reading to offer.");
        else if (!sentence.LeftOut.IsEmpty)
            terminal.Say($"  Left out: {string.Join("; ", sentence.LeftOut)}");
    }

    private static char ReadKey(Terminal terminal, int candidates, bool canGoBack, bool canSetAside = true)
    {
        var choose = candidates switch
        {
            0 => "",
            1 => "1 take it, ",
            _ => $"1-{candidates} choose, ",
        };
        return SingleKeyPrompt.Ask(
            terminal,
            $"{choose}{(canSetAside ? "a set aside, " : "")}s or Enter skip, {(canGoBack ? "b back, " : "")}q save and quit: ",
            SingleKeyPrompt.Digits(candidates) + (canSetAside ? "a" : "") + (canGoBack ? "b" : "")
        );
    }
}
