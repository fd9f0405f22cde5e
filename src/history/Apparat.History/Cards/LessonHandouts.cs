namespace Apparat.History;

/// <summary>A lesson on two sheets: one for each pupil, and one for the teacher with the times and the answers.</summary>
/// <param name="scenario">It has a question and cards.</param>
/// <param name="opening">The answer from the evidence. With one, pupils work on the evidence; if it is empty, they test the cards.</param>
/// <param name="material">What the record of the case gives.</param>
/// <param name="wins">How often the holder wins with some cards on (bit i for card i); null where that was not simulated.</param>
internal sealed class LessonHandouts(Scenario scenario, ImmutableArray<string> opening, LessonMaterial material, Func<int, Estimate?> wins)
{
    public const string Title = "A lesson of 45 minutes";

    private const int Minutes = 45;
    private const int ClaimsOfEachVerdict = 2;

    private readonly FactCitationWording _citing = new(scenario, inFull: false);
    private readonly ImmutableArray<JudgedClaim> _claims = Chosen(material.Claims);
    private readonly SortingTask _sorting = new(scenario, material);

    private string Holder => InText.Person(scenario[scenario.Question!.Holder].Name);

    private bool TestsCards => opening.IsEmpty;

    private bool Sorts => !TestsCards && _sorting.IsPossible;

    public Handout Worksheet => new("Worksheet", scenario.Question!.Text, [.. ForPupils()]);

    public Handout TeacherSheet => new($"{Title}: the teacher's sheet", scenario.Question!.Text, [.. ForTheTeacher()]);

    public ImmutableArray<Handout> Both => [Worksheet, TeacherSheet];

    /// <summary>The steps of the lesson. Time that a scenario has no material for goes to the discussion.</summary>
    private ImmutableArray<(int Minutes, string What)> Steps
    {
        get
        {
            var (before, discussion, after) = material.HasChapters && !TestsCards ? GameFirst : AnswerFirst;
            (int Minutes, string)[] steps = [.. before, (Minutes - before.Concat(after).Sum(s => s.Minutes), discussion), .. after];
            return [.. steps.Where(s => s.Minutes > 0)];
        }
    }

    // Pupils reach a judgement of their own before they see the author's.
    private ((int Minutes, string)[] Before, string Discussion, (int Minutes, string)[] After) GameFirst =>
        (
            [
                (
                    12,
                    $"Read the question aloud. Groups of three hold {Holder}'s office in the game, on the site or with \"apparat play\". Anyone who would rather not take that seat counts the dots. Ask them not to read our verdict yet: the site keeps it folded, but links to it, and a terminal prints it at the very end. Ask: how does an appointment become a vote, and what did the game make up?"
                ),
                .. EvidenceWork,
                Judgement(6),
                Aftermath,
            ],
            "Only now show our verdict, on the game's last page. Ask: where does yours differ, and which source speaks for you?",
            []
        );

    private ((int Minutes, string)[] Before, string Discussion, (int Minutes, string)[] After) AnswerFirst =>
        (
            [
                (
                    5,
                    $"Open the answer: on the site, or the page that \"apparat explain\" saves. Read the question aloud, and play the moving picture. Ask: how does an appointment become a vote, and what differs without {Holder}'s job? Form groups of three, each with one device."
                ),
                .. GroupWork,
                .. EvidenceWork,
            ],
            TestsCards
                ? "Discuss: can a cause be needed and still not be enough? What might the simulation get wrong?"
                : "Show the answer's part on the simulation. Discuss: what does it assume that the evidence does not prove?",
            [Judgement(8), Aftermath]
        );

    private (int Minutes, string What)[] EvidenceWork =>
        [
            (material.Extracts.IsEmpty ? 0 : 9, "Each pupil in a group answers the question on one source, and tells the others."),
            (Sorts ? 7 : 0, "Groups sort the evidence. Give the answers."),
            (_claims.IsEmpty ? 0 : 4, "Groups mark the statements right, wrong or disputed. Give the answers."),
        ];

    private (int Minutes, string What) Aftermath => (scenario.Lesson.Aftermath.IsEmpty ? 0 : 3, "Read \"What came after\" together.");

    private (int Minutes, string What)[] GroupWork =>
        TestsCards
            ?
            [
                (4, "Everyone guesses which cards mattered most. Show the class a replay without one."),
                (10, "Groups test three cards each, so that the class covers them all. Collect the numbers on the board."),
            ]
            : [(8, $"Groups open the answer and go through its story. Ask: whose help did {Holder} need, and until when?")];

    private static (int Minutes, string What) Judgement(int minutes) =>
        (minutes, "Everyone writes a judgement. Hear two of them. Homework: the essay plan.");

    // A mix of verdicts, left in the order of the cards so that the order gives nothing away.
    private static ImmutableArray<JudgedClaim> Chosen(ImmutableArray<JudgedClaim> all) =>
        [
            .. all.Where(
                (claim, i) =>
                    claim.Verdict is Verdict.Supported or Verdict.Contradicted or Verdict.Contested
                    && all.Take(i).Count(earlier => earlier.Verdict == claim.Verdict) < ClaimsOfEachVerdict
            ),
        ];

    private static string SourceName(int index) => $"Source {(char)('A' + index)}";

    private IEnumerable<HandoutPart> ForPupils()
    {
        if (scenario.Lesson.Background.Length > 0)
            yield return new("What happened") { Lines = [scenario.Lesson.Background] };
        if (TestsCards)
            yield return CardsToTest();
        foreach (var (index, extract) in material.Extracts.Index())
            yield return new($"{SourceName(index)}: {extract.About}")
            {
                Lines = [new("", $"“{extract.Text}”", extract.Credit)],
                Prompts = [extract.Question, ""],
            };
        foreach (var part in Sorts ? _sorting.ForPupils : [])
            yield return part;
        if (!_claims.IsEmpty)
            yield return new($"What people say about {Holder} and the others")
            {
                Columns = ["Statement", "Right, wrong or disputed?"],
                Rows =
                [
                    .. _claims.Select(
                        (c, i) =>
                            HandoutPart.Row($"{Figures.Count(i + 1)}. {material.WordingOf(c.Claim.Id)?.Text ?? $"{c.Claim.Words}."}", "")
                    ),
                ],
            };
        yield return new("Your judgement")
        {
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
        yield return new("Minute by minute")
        {
            Lines = [.. Steps.Select((s, i) => new SourcedText($"{Start(i)} to {Start(i + 1)}", s.What))],
        };
        if (TestsCards)
            yield return CardAnswers();
        if (!material.Extracts.IsEmpty)
            yield return new("Answers: the sources")
            {
                Lines = [.. material.Extracts.Select((extract, i) => new SourcedText($"{SourceName(i)}.", extract.Answer))],
            };
        if (Sorts)
            yield return _sorting.Answers;
        if (!_claims.IsEmpty)
            yield return new("Answers: the statements") { Lines = [.. _claims.Select(Answer)] };
        yield return new("Marking the judgement")
        {
            Lines =
            [
                new("Basic:", "it names a cause."),
                new("Sound:", "it explains how the cause worked, and gives a dated fact."),
                new("Strong:", "it also weighs that cause against another, and says what the evidence leaves open."),
                .. material.ModelParagraphs.Select(paragraph => new SourcedText("A strong paragraph:", paragraph)),
            ],
        };
        foreach (var answer in EssayPlan.TheAnswer(opening))
            yield return answer;

        string Start(int step) => Figures.Count(Steps.Take(step).Sum(s => s.Minutes));
    }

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
                        $"With all cards, {Holder} wins {Percent(all)} of the runs, which start in {scenario.Calendar.From.Year}. {StartWording.UntestedSupport(scenario)}"
                    )
                    .Trim(),
            ],
            Columns = ["Card", "Without it"],
            Rows = [.. scenario.Cards.Select((card, i) => HandoutPart.Row(card.Name, Percent(all & ~(1 << i))))],
        };

        string Percent(int on) => wins(on) is { } share ? CardResultsWording.Percent(share) : "an unknown share";
    }

    // The case's own key, or else the first fact of each side that decides the claim.
    private SourcedText Answer(JudgedClaim claim, int place)
    {
        var verdict = $"{Figures.Count(place + 1)}. {FactCitationWording.Of(claim.Verdict)}.";
        if (material.WordingOf(claim.Claim.Id) is { Answer: [_, ..] } key)
            return new(verdict, key.Answer, key.Credit);
        var pro = claim.Readings.SelectMany(r => r.For).Take(claim.Verdict == Verdict.Contradicted ? 0 : 1);
        var contra = claim.Readings.SelectMany(r => r.Against).Take(claim.Verdict == Verdict.Supported ? 0 : 1);
        var facts = pro.Concat(contra).Distinct().Select(_citing.Of).ToList();
        return new(
            verdict,
            string.Join(
                ". Against it: ",
                facts.Select((f, i) => f.Lead.Length > 0 && (i == 0 || f.Lead != facts[0].Lead) ? $"{f.Lead}: {f.Text}" : f.Text)
            ),
            string.Join("; ", facts.Select(f => f.Source).Distinct())
        );
    }
}
