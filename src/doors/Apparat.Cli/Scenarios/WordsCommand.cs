using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat words</c>: every sentence a scenario may say.</summary>
internal sealed class WordsCommand(Terminal terminal)
{
    private int Wrap => terminal.Fit(110);

    public Command Make()
    {
        var word = new Argument<string[]>("word")
        {
            Description = "The name of a pattern or a piece of its sentence, such as elects, slate or \"controls the files\".",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var json = SharedOptions.Json();
        var command = new Command("words", "List the sentence patterns a scenario can use, or explain one of them.") { word, json };
        command.SetAction(parse => Show(string.Join(' ', parse.GetValue(word) ?? []), parse.GetValue(json)));
        return command;
    }

    private int Show(string asked, bool json)
    {
        var pages = asked.Length == 0 ? Words.All : Words.Find(asked);
        if (pages.IsEmpty)
            throw new UsageException(
                $"There is no sentence pattern called \"{asked}\" or with these words. For all of them: apparat words"
            );
        if (json)
            terminal.Write(new JsonObject { ["schema"] = "apparat/words/1", ["words"] = JsonArrays.Of(pages, ToJson) });
        else if (pages.Length == 1)
            Tell(pages[0]);
        else
            List(pages, asked);
        return ExitCode.Done;
    }

    private void List(IReadOnlyCollection<WordPage> pages, string asked)
    {
        terminal.DataLine(
            asked.Length == 0
                ? $"You write a scenario in sentences, and Apparat knows these {pages.Count} sentence patterns."
                : $"{pages.Count} sentence patterns match \"{asked}\"."
        );
        terminal.DataLine();
        var width = pages.Max(p => p.Name.Length) + 2;
        foreach (var (title, about) in WordPage.Order)
        {
            var family = pages.Where(p => p.Family == title).ToList();
            if (family.Count == 0)
                continue;
            terminal.DataLine($"{title}: {about}");
            foreach (var page in family)
            {
                terminal.DataLine(
                    $"  {page.Name.PadRight(width)}{Words.ForPeople(page.Sentences[0])}{(page.Played ? "" : "   (not simulated)")}"
                );
                foreach (var line in Writing.Lines(page.ShortMeaning, Wrap - width - 2))
                    terminal.DataLine($"  {new string(' ', width)}  {line}");
            }
            terminal.DataLine();
        }
        terminal.DataLine("To read more about one: apparat words NAME");
    }

    private void Tell(WordPage page)
    {
        foreach (var line in Writing.Lines($"{page.Name}: {page.Meaning}", Wrap))
            terminal.DataLine(line);
        terminal.DataLine();
        Row(
            "kind",
            [
                $"{page.Family.ToLowerInvariant()}, {(page.Played ? "simulated" : "checked by lint, not simulated")}{(page.Standard ? ", used unless the scenario chooses its own" : "")}",
            ]
        );
        Row("sentence", page.Sentences);
        Row("example", page.Example is { } example ? [example] : []);
        Row("in by-laws", page.Wording is { } wording ? [wording] : []);
        Row(page.IsTail ? "goes with" : "conditions", page.With.Select(w => $"{w.Name.PadRight(16)}{w.Sentence}"));
        Row("not simulated", page.Unplayed is { } why ? [why] : []);
        Row("instead", page.PlayedAs is { } instead ? [instead] : []);
        Row("power over", page.Holds);
        Row("if removed", page.References.Select((r, i) => $"{i + 1}. {r}"));
        Row("parameters", page.Parameters.Select(p => $"{p.Name} = {p.Prior.Notation} ({p.Unit}): {p.Meaning} [{p.Source}]"));
    }

    private void Row(string title, IEnumerable<string> lines)
    {
        foreach (
            var line in lines
                .Select(Words.ForPeople)
                .SelectMany(l => Writing.Lines(l, Wrap - 16).Select((part, i) => i == 0 ? part : $"  {part}"))
        )
        {
            terminal.DataLine($"  {title, -13} {line}");
            title = "";
        }
    }

    private static JsonObject ToJson(WordPage p) =>
        new()
        {
            ["name"] = p.Name,
            ["family"] = p.Family,
            ["meaning"] = p.Meaning,
            ["sentences"] = JsonArrays.Of(p.Sentences),
            ["example"] = p.Example,
            ["wording"] = p.Wording,
            ["with"] = JsonArrays.Of(p.With, w => w.Name),
            ["holds"] = JsonArrays.Of(p.Holds, h => h),
            ["references"] = JsonArrays.Of(p.References, r => r),
            ["parameters"] = JsonArrays.Of(p.Parameters, x => new JsonObject
            {
                ["name"] = x.Name,
                ["prior"] = x.Prior.Notation,
                ["unit"] = x.Unit,
                ["meaning"] = x.Meaning,
                ["source"] = x.Source,
            }),
            ["played"] = p.Played,
            ["played_as"] = p.PlayedAs,
            ["standard"] = p.Standard,
        };
}
