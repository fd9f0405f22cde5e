using System.Text;

namespace Apparat.Tests;

/// <summary>A comparison parses what has not changed only once.</summary>
public sealed class UnchangedSentenceFacts
{
    [Fact]
    public void Both_versions_have_one_parse_of_an_unchanged_sentence_and_each_copy_has_its_own()
    {
        var current = Rowers.Text("Boats are blue.", "Boats are blue.", "Oars are long.");

        var proposal = Proposal.ReadSentences(Files(current), Files(current.Replace("long", "short")), null, null, CancellationToken.None);

        var (old, now) = (proposal.Current.Sentences, proposal.Proposed.Sentences);
        Assert.Equal(["Oars are short."], now.Where((one, at) => !ReferenceEquals(one.Parsed, old[at].Parsed)).Select(one => one.Text));
        Assert.NotSame(now[^3].Parsed, now[^2].Parsed);
    }

    private static DocumentSource[] Files(string text) => [new("rules.md", Encoding.UTF8.GetBytes(text))];
}
