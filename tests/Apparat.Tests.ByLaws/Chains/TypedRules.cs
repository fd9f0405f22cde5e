using System.Text;

namespace Apparat.Tests;

/// <summary>Rules as a newcomer types them into a file.</summary>
internal static class TypedRules
{
    private static readonly RecentResultCache<ImportedDocument> Recent = new(32);

    /// <summary>Hundreds of texts, each with the end of its chain. Both readers were tuned on them.</summary>
    public static (string Name, string Ends, string Text)[] Invented =>
        field ??= [
            .. from line in File.ReadLines(Path.Combine(Repository.Root, "tools", "Apparat.Training", "corpus", "invented-chains.tsv"))
                .Skip(1)
            let cells = line.Split('\t')
            select (cells[0], cells[1], cells[2].Replace(" ¶ ", "\n", StringComparison.Ordinal)),
        ];

    /// <summary>Null if the text is refused.</summary>
    public static ChainAnswer? ChainOf(string text)
    {
        try
        {
            return Open(text).Chain();
        }
        catch (DocumentException)
        {
            return null;
        }
    }

    /// <summary>Many tests give one text several sets of answers. What was learned of its sentences is then used again.</summary>
    private static ImportedDocument Read(string text, string file) =>
        Recent.Find($"{file}\n{text}") ?? Recent.Add($"{file}\n{text}", Import.Read(Encoding.UTF8.GetBytes(text), file));

    public static ByLawDocument Open(string text, string answers = "", string file = "rules.txt") =>
        ByLawDocument.Of(Read(text, file), new(new(2027, 1, 1)) { Law = "none" }, answers);

    public static string Arrows(this ChainAnswer chain) =>
        string.Join("; ", chain.Links.Select(link => $"{link.From} {link.Does} {link.To}"));

    /// <summary>Answers the open question by the label of a choice.</summary>
    public static ByLawDocument Choose(this ByLawDocument byLaws, string label) =>
        byLaws
            .Chain()
            .Question!.Choices.Single(choice => choice.Label == label)
            .Rules.Aggregate(byLaws, (sofar, rule) => sofar.Confirm(rule));
}
