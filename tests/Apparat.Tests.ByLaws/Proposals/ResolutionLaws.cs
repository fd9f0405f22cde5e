using static Apparat.Tests.ProposalSamples;

namespace Apparat.Tests;

/// <summary>Random by-laws are amended twice: by a resolution, and by hand.</summary>
public sealed class ResolutionLaws
{
    private static readonly string[] Subjects = ["The Board", "The Chair", "Each member", "The Treasurer", "The Council"];
    private static readonly string[] Verbs = ["may appoint", "shall elect", "may remove", "shall consult"];
    private static readonly string[] Headings = ["Elections", "Meetings", "Officers", "Finance", "Records"];
    private static readonly string[] Romans = ["I", "II", "III", "IV"];

    private enum Layout
    {
        Numbered,
        Articles,
        Dotted,
    }

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, SampleCount.Of(1000))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_resolution_gives_the_sentences_and_citations_of_the_text_that_it_makes(int seed)
    {
        var rules = new DrawnRules(new Random(seed), (Layout)(seed % 3));
        var current = rules.Text();
        var resolution = rules.Amend();
        var versions = Versions(current, resolution);
        Assert.True(versions is { IsResolution: true, Unplaced: [] }, $"{resolution}\n{string.Join('\n', versions.Unplaced)}");
        Assert.Equal(Cited(current), Cited(versions.Current));
        Assert.Equal(Cited(rules.Text()), Cited(versions.Proposed));
    }

    private sealed record Section(int Part, int Number, string Heading, List<string> Paragraphs);

    private sealed class DrawnRules
    {
        private readonly Random random;
        private readonly Layout layout;
        private readonly List<Section> sections = [];
        private int wardens;

        public DrawnRules(Random random, Layout layout)
        {
            (this.random, this.layout) = (random, layout);
            for (var part = 1; part <= (layout == Layout.Numbered ? 1 : 3); part++)
                sections.AddRange(Enumerable.Range(1, random.Next(4, 8)).Select(number => Draw(part, number)));
        }

        public string Text() =>
            string.Join(
                "\n\n",
                sections
                    .GroupBy(section => section.Part)
                    .SelectMany(part => part.SelectMany(Printed).Prepend(Title(part.Key)))
                    .Where(line => line.Length > 0)
                    .Prepend("Bylaws of the Kite Club")
            );

        /// <summary>Changes some sections, and gives the resolution that says so.</summary>
        public string Amend()
        {
            var isNumbered = random.Next(2) == 0;
            var chosen = sections.OrderBy(_ => random.Next()).Take(random.Next(1, 4)).ToList();
            var instructions = chosen.Select((section, at) => (isNumbered ? $"{at + 1}. " : "") + Change(section)).ToList();
            var text = string.Join(
                "\n\n",
                [
                    .. Pick<string[]>(
                        [],
                        ["Resolved, that the bylaws be amended as follows:"],
                        ["Motion", "Whereas the Board has reviewed the bylaws;"]
                    ),
                    .. instructions,
                    .. Pick<string[]>([], ["This amendment takes effect at once."], ["Ada Moss, Secretary"]),
                ]
            );
            var (open, close) = Pick(("\"", "\""), ("“", "”"), ("‘", "’"));
            return text.Replace("<", open).Replace(">", close);
        }

        private string Change(Section section)
        {
            var (cited, old, fresh) = (Citation(section), string.Join(' ', section.Paragraphs[0].Split(' ')[4..6]), Warden());
            switch (random.Next(6))
            {
                case 0:
                    section.Paragraphs[0] = section.Paragraphs[0].Replace(old + " ", fresh + " ");
                    return Pick(
                        $"In {cited}, strike <{old}> and insert <{fresh}>.",
                        $"{cited} is amended by deleting <{old}> and substituting <{fresh}.>",
                        $"Replace <{old}> with <{fresh}> in {cited}."
                    );
                case 1:
                    section.Paragraphs[0] = section.Paragraphs[0].Replace(old + " ", $"{old} or {fresh} ");
                    return Pick(
                        $"In {cited}, insert <or {fresh}> after <{old}>.",
                        $"Amend {cited} by inserting after <{old}> the words <or {fresh}>."
                    );
                case 2:
                    var sentence = Sentence();
                    section.Paragraphs[^1] += " " + sentence;
                    return Pick(
                        $"In {cited}, add at the end: <{sentence}>",
                        $"{cited} is amended by adding the following sentence: {sentence}"
                    );
                case 3:
                    sections.Remove(section);
                    return Pick($"{cited} is repealed.", $"Delete {cited}.");
                case 4 when sections.FindLast(other => other.Part == section.Part) == section && section.Number > 3:
                    var added = Draw(section.Part, section.Number + 1);
                    sections.Insert(sections.IndexOf(section) + 1, added);
                    return Pick($"After {cited}, insert:", $"Add a new {Citation(added)}:") + Brought(Printed(added));
                default:
                    var restated = sections[sections.IndexOf(section)] = Draw(section.Part, section.Number) with
                    {
                        Heading = section.Heading,
                    };
                    return Pick($"{cited} is amended to read:", $"Replace {cited} with the following:")
                        + Brought(Pick(Printed(restated), restated.Paragraphs));
            }
        }

        private string Brought(List<string> paragraphs) =>
            Pick(" ", "\n\n")
            + Pick(string.Join("\n\n", paragraphs), $"<{string.Join("\n\n", paragraphs)}>", $"<{string.Join("\n\n<", paragraphs)}>");

        private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

        private string Warden() => $"warden w{++wardens}";

        private string Sentence() => $"{Pick(Subjects)} {Pick(Verbs)} {Warden()} each year.";

        private Section Draw(int part, int number) =>
            new(
                part,
                number,
                layout == Layout.Articles ? Pick(Headings) + ". " : "",
                [.. Enumerable.Range(0, Pick(1, 1, 2)).Select(_ => Pick(Sentence(), $"{Sentence()} {Sentence()}"))]
            );

        private string Title(int part) =>
            layout switch
            {
                Layout.Articles => $"ARTICLE {Romans[part - 1]} - {Headings[part].ToUpperInvariant()}",
                Layout.Dotted => $"{part}. {Headings[part]}",
                _ => "",
            };

        private string Citation(Section section) =>
            layout switch
            {
                Layout.Articles => Pick(
                    $"Article {Romans[section.Part - 1]}, Section {section.Number}",
                    $"Section {section.Number} of Article {section.Part}"
                ),
                Layout.Dotted => $"{Pick("Clause", "Rule", "Section")} {section.Part}.{section.Number}",
                _ => $"{Pick("Section", "By-law", "Rule")} {section.Number}",
            };

        private List<string> Printed(Section section)
        {
            var label = layout switch
            {
                Layout.Articles => $"Section {section.Number}.",
                Layout.Dotted => $"{section.Part}.{section.Number}",
                _ => $"{section.Number}.",
            };
            return [$"{label} {section.Heading}{section.Paragraphs[0]}", .. section.Paragraphs.Skip(1)];
        }
    }
}
