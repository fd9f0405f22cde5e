using System.Collections.Immutable;
using System.Text;
using CsCheck;

namespace Apparat.Tests;

/// <summary>What holds for the comparison of any two versions.</summary>
public sealed class ComparisonLaws
{
    private static readonly string[] Subjects = ["The Board", "The Chair", "The members", "The Treasurer", "A director", "Any cox"];
    private static readonly string[] Deeds = ["may sell", "shall wash", "may not lend", "shall insure", "may paint"];
    private static readonly string[] Things = ["the boats", "five oars", "the jetty", "two thirds of the fleet", "the trophy"];

    private static readonly string[] Gatekeepers = ["the Chair", "the Board", "the lock-keeper", "the oldest cox"];

    private static readonly string[] Conditions =
    [
        "It comes to nothing without a nod from @.",
        "None of that sticks until @ has rung the bell.",
        "First, @ gets to thumb it down.",
        "That counts for naught if @ frowns on it.",
    ];

    private static readonly string[] WaysToAmend =
    [
        "These by-laws may be amended by two thirds of the members present.",
        "The Board may amend these by-laws by a majority vote.",
        "Amendments to these by-laws need three quarters of the votes cast at a general meeting.",
    ];

    private enum Fate
    {
        Kept,
        Reworded,
        Removed,
        Added,
    }

    // No reader knows these words. Each stands in the clause of its rule, or in another one.
    private static Gen<(string Words, bool IsInClause)> SecondConditions =>
        Gen.Select(AnyOf(Conditions), AnyOf(Gatekeepers), Gen.Bool, (words, who, isInClause) => (words.Replace("@", who), isInClause));

    // The sentences are much alike, as in real by-laws. Each is known by its rack.
    private static Gen<string[]> Sentences =>
        Gen.Select(AnyOf(Subjects), AnyOf(Deeds), AnyOf(Things))
            .Array[6, 30]
            .Select(all => all.Select((s, at) => $"{s.Item1} {s.Item2} {s.Item3} at rack R{at}x.").ToArray());

    private static Gen<(string Text, Fate Fate)[]> Amendments =>
        Sentences.SelectMany(all =>
            AnyOf([.. Enumerable.Repeat(Fate.Kept, 6), Fate.Reworded, Fate.Removed, Fate.Added])
                .Array[all.Length]
                .Select(fates => all.Zip(fates).ToArray())
        );

    [Fact]
    public void Every_changed_added_or_removed_sentence_is_shown_exactly_once()
    {
        foreach (var all in Seeded(Amendments, SampleCount.Of(2000, few: 60)))
        {
            var old = all.Where(s => s.Fate != Fate.Added).ToList();
            var now = all.Where(s => s.Fate != Fate.Removed)
                .Select(s => s.Fate == Fate.Reworded ? (Text: Reworded(s.Text), s.Fate) : s)
                .ToList();

            var shown = Shown(Numbered(old.Select(s => s.Text)), Numbered(now.Select(s => s.Text)));

            Assert.Equal(old.Where(s => s.Fate != Fate.Kept).Select(s => s.Text).Order(), Texts(shown, one => one.Before));
            Assert.Equal(now.Where(s => s.Fate != Fate.Kept).Select(s => s.Text).Order(), Texts(shown, one => one.After));
            Assert.DoesNotContain(shown, one => one.IsMinor);
        }
    }

    // Of two neighbours that change places, either may be called the moved one.
    [Fact]
    public void A_moved_sentence_is_shown_exactly_once()
    {
        var moves = Sentences.SelectMany(all => Gen.Select(Gen.Const(all), Gen.Int[0, all.Length - 1], Gen.Int[0, all.Length - 1]));
        foreach (var (all, from, to) in Seeded(moves.Where(move => Math.Abs(move.Item2 - move.Item3) > 1), SampleCount.Of(1000, few: 40)))
        {
            var now = all.Except([all[from]]).ToList();
            now.Insert(to, all[from]);

            var shown = Assert.Single(Shown(Numbered(all), Numbered(now)));

            Assert.Equal((all[from], $"moved from clause {from + 1}"), (Words(shown.After), shown.Remark));
        }
    }

    // Copies hide which of them has gone. Taking out what is shown must still leave the same sentences in both versions.
    [Fact]
    public void Nothing_is_missed_among_repeated_and_shuffled_sentences()
    {
        foreach (var versions in Seeded(Sentences.SelectMany(all => AnyOf(all[..6]).Array[1, 12].Array[2]), SampleCount.Of(2000, few: 60)))
        {
            var shown = Shown(Numbered(versions[0]), Numbered(versions[1]));

            Assert.Equal(Without(versions[0], Texts(shown, one => one.Before)), Without(versions[1], Texts(shown, one => one.After)));
            Assert.Equal(versions[0].SequenceEqual(versions[1]), shown is []);
        }
    }

    [Fact]
    public void New_numbers_and_a_new_layout_are_no_change()
    {
        foreach (var (all, layout, first) in Seeded(Gen.Select(Sentences, Gen.Int[0, 4], Gen.Int[2, 90]), SampleCount.Of(500, few: 30)))
        {
            var (name, text) = layout switch
            {
                0 => ("new.txt", Numbered(all, first)),
                1 => ("new.txt", string.Join("\n\n", all.Chunk(3).Select(some => string.Join(' ', some)))),
                2 => ("new.txt", string.Concat(all.Select((s, at) => $"Section {at + 1}. {s.Replace(" at ", "\r\n   at  ")}\r\n\r\n"))),
                3 => ("new.md", string.Concat(all.Select(s => $"- {s.Replace("rack", "**rack**")}\n"))),
                _ => ("new.html", $"<ol>{string.Concat(all.Select(s => $"<li>{s}</li>"))}</ol>"),
            };

            Assert.Empty(Shown(Numbered(all), text, name));
        }
    }

    [Fact]
    public void A_resolution_gives_the_same_page_as_the_text_that_it_makes()
    {
        foreach (var all in Seeded(Amendments.Where(all => all.Any(s => s.Fate == Fate.Reworded)), SampleCount.Of(100, few: 3)))
        {
            var current = Rowers.Text([.. all.Select(s => s.Text)]);
            var whole = Rowers.Text([.. all.Select(s => s.Fate == Fate.Reworded ? Reworded(s.Text) : s.Text)]);
            var orders =
                from s in all.Index()
                where s.Item.Fate == Fate.Reworded
                select s.Index % 2 == 0
                    ? $"In section {s.Index + 5}, strike \"at rack\" and insert \"only beside shelf\"."
                    : $"Section {s.Index + 5} is amended to read: \"{Reworded(s.Item.Text)}\"";

            Assert.Equal(Page(current, whole), Page(current, string.Join("\n\n", orders)));
        }
    }

    // With the condition, the Chair may still decide who sits. So the circle may stay, and the members may gain nothing.
    [Fact]
    public void A_second_condition_on_choosing_makes_no_sentence_false()
    {
        const string Electing = "The members shall elect the directors for terms of one year.";
        var current = Rowers.Text().Replace("The members shall elect", "The Chair shall appoint");
        foreach (var (words, isInClause) in Seeded(SecondConditions, SampleCount.Of(40, few: 6)))
        {
            var proposed = isInClause
                ? Rowers.Text().Replace(Electing, $"{Electing} {words}")
                : Rowers.Text($"As to the election of directors: {words}");

            var page = Page(current, proposed);

            Assert.StartsWith("> **This proposal changes a sentence that makes a circle: today the Chair", page.Split("\n\n")[1]);
            Assert.DoesNotMatch("breaks|Members gain", page);
            Assert.Contains(words, page, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_second_condition_on_amending_makes_no_sentence_false_and_is_quoted_with_its_clause()
    {
        foreach (var (rule, (words, isInClause)) in Seeded(Gen.Select(AnyOf(WaysToAmend), SecondConditions), SampleCount.Of(100, few: 10)))
        {
            var current = isInClause
                ? Rowers.Text($"{rule} {words}", "Boats are blue.")
                : Rowers.Text(rule, "Boats are blue.", $"As to any new wording: {words}");

            var page = Page(current, current.Replace("blue", "red")).Split("### To adopt it, start from these current rules");

            Assert.StartsWith("Apparat found 1 change.", page[0].Split("\n\n")[1], StringComparison.Ordinal);
            Assert.Contains(isInClause ? $"“{rule} {words}”" : $"“{rule}”", page[1], StringComparison.Ordinal);
            Assert.All(page[1].Trim().Split('\n'), line => Assert.Matches(@"^- Clause \d+: “[^”]+”( Apparat counts [^.]+\.)?$", line));
        }
    }

    [Fact]
    public void A_redline_loses_no_word_of_either_version()
    {
        var words = "( ) / - % . 0 2/0 1e999 two thirds per cent working days vice Board may not shall all the if 😀".Split(' ');
        var sentence = AnyOf(words).Array[0, 9].Select(some => string.Join(' ', some));
        foreach (var (before, after) in Seeded(Gen.Select(sentence, sentence), SampleCount.Of(5000, few: 500)))
        {
            var redline = Redline.Between(before, after);

            Assert.Equal((before, after), (Words(redline.Before), Words(redline.After)));
            Assert.Equal(before != after, redline.HasChanges);
        }
    }

    private static Gen<T> AnyOf<T>(T[] items) => Gen.Int[0, items.Length - 1].Select(at => items[at]);

    private static IEnumerable<T> Seeded<T>(Gen<T> cases, int count) =>
        Enumerable.Range(1, count).Select(seed => cases.Generate(new PCG(1, (ulong)seed * 0x9E3779B97F4A7C15), null, out _));

    private static string Reworded(string sentence) => sentence.Replace("at rack", "only beside shelf");

    private static string Numbered(IEnumerable<string> sentences, int first = 1) =>
        string.Concat(sentences.Select((sentence, at) => $"{at + first}. {sentence}\n\n"));

    private static string Words(IEnumerable<MarkedWords> parts) => string.Concat(parts.Select(part => part.Text));

    private static IEnumerable<string> Texts(IEnumerable<PassageChange> shown, Func<PassageChange, IEnumerable<MarkedWords>> version) =>
        shown.Select(version).Select(Words).Where(text => text.Length > 0).Order();

    private static List<string> Without(IEnumerable<string> all, IEnumerable<string> some)
    {
        var rest = all.Order().ToList();
        Assert.All(some, one => Assert.True(rest.Remove(one)));
        return rest;
    }

    private static DocumentSource[] FileOf(string name, string text) => [new(name, Encoding.UTF8.GetBytes(text))];

    private static ImmutableArray<PassageChange> Shown(string before, string after, string name = "new.txt")
    {
        return PassageOrder.Of(Revision.Between(Read("old.txt", before), Read(name, after), CancellationToken.None), [], _ =>
            ChangeRank.Other
        );

        static ImportedDocument Read(string name, string text) =>
            Import.ReadSentences(FileOf(name, text), null, null, CancellationToken.None);
    }

    private static string Page(string current, string proposed)
    {
        var proposal = Proposal.Read(FileOf("old.md", current), FileOf("new.md", proposed));
        var changes = ByLawDocument
            .Of(proposal.Proposed, Rowers.NoChoices)
            .CompareWith(ByLawDocument.Of(proposal.Current, Rowers.NoChoices));
        return ComparisonMarkup.Markdown(new("old", "new", changes) { Unplaced = proposal.Unplaced });
    }
}
