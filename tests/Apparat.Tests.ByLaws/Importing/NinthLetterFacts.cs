using System.Text;

namespace Apparat.Tests.Importing;

/// <summary>"i." after "h.", where neither an indent nor a colon says which list it belongs to.</summary>
public sealed class NinthLetterFacts
{
    [Theory]
    [InlineData("i ii iii", "1(h)(i) 1(h)(ii) 1(h)(iii)")]
    [InlineData("i ii i j", "1(h)(i) 1(h)(ii) 1(i) 1(j)")]
    [InlineData("i j i ii", "1(i) 1(j) 1(j)(i) 1(j)(ii)")]
    [InlineData("i i ii", "1(i) 1(i)(i) 1(i)(ii)")]
    [InlineData("i", "1(i)")]
    public void The_later_numbers_decide(string labels, string cited)
    {
        var items = $"a b c d e f g h {labels}".Split(' ').Select((label, at) => $"{label}. The Board shall paint shed {at} in spring.");
        var text = string.Join("\n\n", items.Prepend("1. The members shall elect the Board."));

        var document = Import.Read(Encoding.UTF8.GetBytes(text), "rules.txt");

        Assert.Equal(cited, string.Join(' ', document.Sentences.Skip(9).Select(sentence => sentence.Number)));
    }
}
