using Apparat.Analysis;
using Apparat.Answering;
using Apparat.Model;
using Apparat.Reporting;
using Apparat.Reporting.Cards;
using Apparat.WhatIfs;

namespace Apparat.Site.Explaining;

/// <summary>Everything that the pages show without simulating. It is answered when the site is built.</summary>
internal sealed record ExplanationCall(string Scenario) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        var (experiments, claims) = (ExperimentRunner.Of(open), AskRecordCall.ClaimsOf(open));
        var results =
            experiments.Checked(open, cancel)
            ?? throw new RefusedCallException(
                $"The saved results are out of date. To renew them: apparat explain {Scenario} --save --force"
            );
        var answer = new CaseAnswer(open.Folder!, open.Scenario, cancel);
        var scenario = results.Trials.Scenario;
        var frame = answer.HasEveryStudy(isWhole: false) ? answer.OfTheRecord(isAsFiled: true, claims.Ledger) : new("", "", []);
        var report = answer.Report(results.AsKnown($"apparat explain {Scenario}"), frame, isWhole: false);
        var lesson = new LessonHandouts(
            scenario,
            [.. answer.Opening, answer.OnTheModel(results)],
            claims.ForLesson(scenario.Cards),
            on => results.Wins(results.Trials.Cards(on)).Share
        );
        var menu = WhatIf.Menu(scenario);
        var citing = new FactCitationWording(scenario, inFull: true);
        var view = new ExplanationView(
            scenario.Question!.Text,
            answer.Page(results, report, isOnSite: true).Article.ToString(),
            $"Who has a seat in {scenario.Charter[scenario.Question.Prize].NameInText} at the end (% of runs)",
            [.. scenario.Cards.Select(c => new MechanismCardView(c.Name, c.Worked, c.Played, Facts(c.Evidence), Facts(c.Counter)))],
            CardStudy.OneByOne(scenario.Cards.Length).ToDictionary(on => on, on => experiments.Try(new(Scenario, 0, CardsOn: on), cancel)),
            [.. menu.GroupBy(entry => entry.Group, entry => entry.Question).Select(group => new WhatIfGroup(group.Key, [.. group]))],
            experiments.Unchanged(Scenario),
            menu.ToDictionary(entry => entry.Question, entry => experiments.Try(new(Scenario, 0, entry.Question), cancel)),
            TimeLine.Of(claims),
            HandoutHtml.Of(EssayPlan.Of(scenario, answer.Opening)).ToString(),
            HandoutHtml.Of(lesson.Worksheet).ToString(),
            HandoutHtml.Of(lesson.TeacherSheet).ToString(),
            [.. scenario.Lesson.Terms.Select(t => new Passage(t.Term, t.Meaning))],
            Facts(scenario.Lesson.Aftermath),
            [.. scenario.Lesson.ForTeachers]
        );
        return new() { Explanation = view };

        Passage[] Facts(IEnumerable<CardFact> facts) => [.. facts.Select(citing.Of)];
    }
}

/// <summary>The answer, the plan and the lesson are markup, the same as in saved pages.</summary>
internal sealed record ExplanationView(
    string Question,
    string Answer,
    string SeatsTitle,
    MechanismCardView[] Cards,
    Dictionary<int, ExperimentView> Settings,
    WhatIfGroup[] Menu,
    ExperimentView Unchanged,
    Dictionary<string, ExperimentView> WhatIfs,
    TimeLine TimeLine,
    string Plan,
    string Worksheet,
    string TeacherSheet,
    Passage[] Terms,
    Passage[] Aftermath,
    string[] ForTeachers
);

internal sealed record WhatIfGroup(string Heading, string[] Questions);

internal sealed record MechanismCardView(string Name, string Worked, string Played, Passage[] Evidence, Passage[] Counter);
