using Apparat.Analysis;
using Apparat.Model;
using Apparat.Numerics;
using Apparat.Reporting.Explaining.Sections;

namespace Apparat.Reporting.Cards;

/// <summary>A lesson on two sheets: one for each pupil, and one for the teacher with the times and the answers.</summary>
/// <param name="scenario">It has a question and cards.</param>
/// <param name="opening">The answer from the evidence; empty if there is none.</param>
/// <param name="lineUps">Who stood where in its story: a table and its footnote. With it, pupils work on the record; without it, they test the cards.</param>
/// <param name="claims">What is often said, judged.</param>
/// <param name="wins">How often the holder wins with some cards on (bit i for card i); null where that was not simulated.</param>
internal sealed class LessonHandouts(
    Scenario scenario,
    ImmutableArray<string> opening,
    ImmutableArray<Block> lineUps,
    ImmutableArray<JudgedClaim> claims,
    Func<int, Estimate?> wins
)
{
    public const string Title = "A lesson of 45 minutes";

    private const int ClaimsOfEachVerdict = 2;

    private readonly FactCitationWording _citing = new(scenario, inFull: false);
    private readonly ImmutableArray<JudgedClaim> _claims = Chosen(claims);
    private readonly Table? _lineUps = lineUps.OfType<Table>().FirstOrDefault();

    private string Holder => InText.Person(scenario[scenario.Question!.Holder].Name);

    public ImmutableArray<Handout> Both =>
        [
            new("Worksheet", scenario.Question!.Text, [.. ForPupils()]),
            new($"{Title}: the teacher's sheet", scenario.Question.Text, [.. ForTheTeacher()]),
        ];

    /// <summary>The steps of the lesson. Time that a scenario has no material for goes to the discussion.</summary>
    private ImmutableArray<(int Minutes, string What)> Steps
    {
        get
        {
            var (quiz, aftermath) = (_claims.IsEmpty ? 0 : 7, scenario.Lesson.Aftermath.IsEmpty ? 0 : 4);
            (int Minutes, string)[] steps =
            [
                (5, "Read the question and the top of the worksheet aloud. Form groups of three, each with one device."),
                (quiz, "Groups mark the statements right, wrong or disputed. Give the answers."),
                .. GroupWork,
                (
                    18 - quiz - aftermath,
                    opening.IsEmpty
                        ? "Discuss: can a cause be needed and still not be enough? What might the model get wrong?"
                        : "Show the answer's part on the model. Discuss: what does the model assume that the evidence does not prove?"
                ),
                (8, "Everyone writes a judgement. Hear two of them. Homework: the essay plan."),
                (aftermath, "Read \"What came after\" together."),
            ];
            return [.. steps.Where(s => s.Minutes > 0)];
        }
    }

    private (int Minutes, string What)[] GroupWork =>
        _lineUps is null
            ?
            [
                (4, "Everyone guesses which cards mattered most. Show the class a replay without one."),
                (10, "Groups test three cards each, so that the class covers them all. Collect the numbers on the board."),
            ]
            :
            [
                (10, "Groups open the answer, go through the steps of its story, and fill in the table."),
                (4, $"One group retells the story. Ask: whose help did {Holder} need, and until when?"),
            ];

    // A mix of verdicts, left in the order of the cards so that the order gives nothing away.
    private static ImmutableArray<JudgedClaim> Chosen(ImmutableArray<JudgedClaim> all) =>
        [
            .. all.Where(
                (claim, i) =>
                    claim.Verdict is Verdict.Supported or Verdict.Contradicted or Verdict.Contested
                    && all.Take(i).Count(earlier => earlier.Verdict == claim.Verdict) < ClaimsOfEachVerdict
            ),
        ];

    private IEnumerable<HandoutPart> ForPupils()
    {
        if (scenario.Lesson.Background.Length > 0)
            yield return new("What happened") { Lines = [scenario.Lesson.Background] };
        if (!_claims.IsEmpty)
            yield return new($"What people say about {Holder} and the others")
            {
                Columns = ["Statement", "Right, wrong or disputed?"],
                Rows = [.. _claims.Select((c, i) => HandoutPart.Row($"{Figures.Count(i + 1)}. {c.Claim.Words}.", ""))],
            };
        yield return _lineUps is null ? CardsToTest() : LineUpsToFillIn(_lineUps);
        yield return new("Your judgement")
        {
            Lines = _lineUps is null ? [] : [new("Possible causes:", $"{string.Join("; ", scenario.Cards.Select(card => card.Name))}.")],
            Prompts =
            [
                "The most important cause was",
                "It worked like this:",
                "",
                "A dated fact that shows it:",
                "Another cause, and why it mattered less:",
                "So my answer to \"how far?\" is",
                "",
            ],
        };
        if (!scenario.Lesson.Aftermath.IsEmpty)
            yield return new("What came after") { Lines = [.. scenario.Lesson.Aftermath.Select(_citing.Of)] };
    }

    private IEnumerable<HandoutPart> ForTheTeacher()
    {
        if (!scenario.Lesson.ForTeachers.IsEmpty)
            yield return new("Before you start") { Lines = [string.Join(' ', scenario.Lesson.ForTeachers)] };
        yield return new("Minute by minute") { Lines = [.. Steps.Select((s, i) => new Passage($"{Start(i)} to {Start(i + 1)}", s.What))] };
        if (!_claims.IsEmpty)
            yield return new("Answers: the statements") { Lines = [.. _claims.Select(Answer)] };
        yield return _lineUps is null ? CardAnswers() : LineUpAnswers(_lineUps);
        foreach (var answer in EssayPlan.TheAnswer(opening))
            yield return answer;

        string Start(int step) => Figures.Count(Steps.Take(step).Sum(s => s.Minutes));
    }

    private HandoutPart LineUpsToFillIn(Table table) =>
        new("Follow the story")
        {
            Lines = ["Go through the steps of the answer, and note who stood where. A star asks for the count with the switch on."],
            Columns = [.. table.Columns.Select(column => column.Heading)],
            Rows = [.. table.Rows.Select(row => HandoutPart.Row([row[0].Text, .. row.Skip(1).Select(_ => "")]))],
            Prompts = ["What could the office do?", "What is not proved?"],
        };

    private HandoutPart LineUpAnswers(Table table) =>
        new("Answers: the story")
        {
            Lines = [.. lineUps.OfType<Paragraph>().Select(note => note.Text)],
            Columns = [.. table.Columns.Select(column => column.Heading)],
            Rows = [.. table.Rows.Select(row => HandoutPart.Row([.. row.Select(cell => cell.Text)]))],
        };

    private HandoutPart CardsToTest() =>
        new("Guess, then test")
        {
            Lines =
            [
                "Each card is a possible cause. Tick the ones that you think mattered most. Then let the computer replay these years, "
                    + $"and note how often {Holder} wins. Small gaps mean little.",
                "With all cards: ______ %.",
            ],
            Columns = ["Card", "My guess", "Without it (%)", "One dated fact from the card, in a few words"],
            Rows = [.. scenario.Cards.Select(c => HandoutPart.Row(c.Name, "", "", ""))],
        };

    private HandoutPart CardAnswers()
    {
        var all = (1 << scenario.Cards.Length) - 1;
        return new("Answers: the cards")
        {
            Lines =
            [
                Invariant(
                        $"With all cards, {Holder} wins {Percent(all)} of the runs, which start in {scenario.Calendar.From.Year}. {LeadSentences.StartingSupport(scenario)}"
                    )
                    .Trim(),
            ],
            Columns = ["Card", "Without it"],
            Rows = [.. scenario.Cards.Select((card, i) => HandoutPart.Row(card.Name, Percent(all & ~(1 << i))))],
        };

        string Percent(int on) => wins(on) is { } share ? CardResultsWording.Percent(share) : "an unknown share";
    }

    // The first fact of each side that decides the claim.
    private Passage Answer(JudgedClaim claim, int place)
    {
        var pro = claim.Readings.SelectMany(r => r.For).Take(claim.Verdict == Verdict.Contradicted ? 0 : 1);
        var contra = claim.Readings.SelectMany(r => r.Against).Take(claim.Verdict == Verdict.Supported ? 0 : 1);
        var facts = pro.Concat(contra).Distinct().Select(_citing.Of).ToList();
        return new(
            $"{Figures.Count(place + 1)}. {FactCitationWording.Of(claim.Verdict)}.",
            string.Join(
                ". Against it: ",
                facts.Select((f, i) => f.Lead.Length > 0 && (i == 0 || f.Lead != facts[0].Lead) ? $"{f.Lead}: {f.Text}" : f.Text)
            ),
            string.Join("; ", facts.Select(f => f.Source).Distinct())
        );
    }
}
