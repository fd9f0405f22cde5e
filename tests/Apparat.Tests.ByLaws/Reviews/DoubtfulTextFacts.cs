using System.Text.Json;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Every output says what was not read, and what was only recognised. A saved draft remembers both.</summary>
public sealed class DoubtfulTextFacts
{
    private const string Notice = "Page 7 is a picture and was not read.";
    private static readonly ImportedDocument Whole = Read(Text(MayExpel, "The Club is a Delaware nonstock corporation."));
    private static readonly ImportedDocument InPart = Whole with
    {
        Document = Whole.Document with { Unread = [new("by-laws.md", [7], Notice)] },
    };

    public static TheoryData<string> Formats => ["text", "html", "markdown", "json", "sarif", "github", "junit", "site"];

    [Theory]
    [MemberData(nameof(Formats))]
    public void An_unread_page_is_named_before_the_first_finding(string format) =>
        Assert.All(Outputs(InPart, format), output => Assert.Matches(@"Page 7 is a picture.* can (expel|remove|choose)", output));

    [Fact]
    public void No_gap_is_claimed_or_filled_by_the_law_while_a_page_is_unread()
    {
        var (whole, inPart) = (Linted(Draft(Whole)), Linted(Draft(InPart)));

        Assert.Superset(new HashSet<string> { "GAP004", "BAL004", "TEN001" }, RulesOf(whole).ToHashSet());
        Assert.Empty(StatedIn(inPart));
        Assert.Contains("appeal_to", inPart.Review!.Questions.Single(q => q.Key == "CAP003:Board").TurnsOn);
        Assert.DoesNotContain(Draft(InPart).Page.Facts, fact => fact.Answer.Value.IsSilent && fact.Trust == Trust.Sure);
        Assert.Equal(("CAP003:Board", Severity.Error), (whole.Review!.WeakPoints[0].Key, whole.Review.WeakPoints[0].Severity));
        Assert.DoesNotMatch("(found|certain that) no clause|No clause|have gaps", Outputs(InPart, "text").First());
        Assert.Contains("read only in part", Badge.Render([inPart]), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Formats))]
    [Trait("Speed", "Slow")]
    public void A_finding_names_the_recognised_clause_behind_its_numbers(string format)
    {
        var seats = Whole.Sentences.Single(s => s.Id == "2");
        var scanned = Whole with
        {
            Sentences = Whole.Sentences.Replace(seats, seats with { Sentence = seats.Sentence with { IsRecognised = true } }),
        };

        Assert.All(Outputs(scanned, format), output =>
            Assert.Contains("check the numbers in clause 2 against", output, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("text recognition", Outputs(Whole, format).First(), StringComparison.Ordinal);
    }

    [Fact]
    public void Names_stay_text_in_markdown()
    {
        var page = MarkdownFindings.Render([Linted(Draft(Whole)) with { Name = "a<i> [b](c) *d*", File = "`<i>.txt" }]);

        Assert.StartsWith(@"## a\<i\> \[b\](c) \*d\*", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<i>", page, StringComparison.Ordinal);
    }

    // Of the document and of its saved draft, each on one line.
    private static IEnumerable<string> Outputs(ImportedDocument document, string format)
    {
        var draft = Draft(document);
        yield return Render(Linted(draft));
        yield return Render(Review.AddTo(Lint.Of(Reading.Text(draft.FormattedYaml), "scenario.yaml")));

        string Render(LintedCharter charter) =>
            string.Join(
                ' ',
                (
                    format switch
                    {
                        "text" => TextFindings.Render(charter),
                        "html" => ReviewPage.Render(charter.Review!),
                        "markdown" => MarkdownFindings.Render([charter]),
                        "json" => JsonFindings.Render([charter]),
                        "sarif" => SarifFindings.Render([charter], "1.0.0"),
                        "github" => GithubFindings.Render([charter]),
                        "junit" => JunitFindings.Render([charter], Severity.Warning),
                        _ => JsonSerializer.Serialize(
                            CheckView.Of(draft, charter.Scenario!, draft.ReviewSource, Review.Of(charter.Scenario!), [], default),
                            CallJson.Default.CheckView
                        ),
                    }
                ).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
            );
    }
}
