namespace Apparat.Site;

/// <summary>Everything that the pages show without simulating. It is answered when the site is built.</summary>
internal sealed record ExplanationCall(string Scenario) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        var onlySaved = new Simulator(() =>
            throw new RefusedCallException($"The saved results are out of date. To renew them: apparat explain {Scenario} --save --force")
        );
        var explained = Explain.Run(new(Scenario) { IsOnSite = true }, onlySaved, beforeTheRuns: null, cancel).GetAwaiter().GetResult();
        var (answer, results, claims) = (explained.Answer, explained.Results, AskRecordCall.ClaimsOf(open));
        var scenario = results.Trials.Scenario;
        var material = claims.ForLesson(scenario.Cards) with { HasChapters = open.FileBeside(ChaptersFile.FileName) is not null };
        var lesson = new LessonHandouts(scenario, [.. answer.Opening, answer.OnTheModel(results)], material, on =>
            results.Wins(results.Trials.Cards(on)).Share
        );
        var menu = WhatIf.Menu(scenario);
        var citing = new FactCitationWording(scenario, inFull: true);
        var view = new ExplanationView(
            scenario.Question!.Text,
            (explained.Page() with { MovingPicture = MovingPicture.Place }).Article.ToString(),
            SiteWatch.Of(open, explained.Saved!, RealEvent.Of(WatchCall.WatcherOf(open).Machine, answer.Votes, open.FileBeside)),
            [.. scenario.Cards.Select(c => new MechanismCardView(c.Name, c.Worked, c.Played, Facts(c.Evidence), Facts(c.Counter)))],
            [.. menu.GroupBy(entry => entry.Group, entry => entry.Question).Select(group => new WhatIfGroup(group.Key, [.. group]))],
            TimeLine.Of(claims),
            HandoutHtml.Of(EssayPlan.Of(scenario, answer.Opening)).ToString(),
            HandoutHtml.Of(lesson.Worksheet).ToString(),
            HandoutHtml.Of(lesson.TeacherSheet).ToString(),
            [.. scenario.Lesson.Terms.Select(t => new SourcedText(t.Term, t.Meaning))],
            Facts(scenario.Lesson.Aftermath),
            [.. scenario.Lesson.ForTeachers]
        );
        return new() { Explanation = view };

        SourcedText[] Facts(IEnumerable<CardFact> facts) => [.. facts.Select(citing.Of)];
    }
}

/// <summary>The answer, the plan and the lesson are markup, the same as in saved pages.</summary>
internal sealed record ExplanationView(
    string Question,
    string Answer,
    SiteWatch Watch,
    MechanismCardView[] Cards,
    WhatIfGroup[] Menu,
    TimeLine TimeLine,
    string Plan,
    string Worksheet,
    string TeacherSheet,
    SourcedText[] Terms,
    SourcedText[] Aftermath,
    string[] ForTeachers
);

internal sealed record WhatIfGroup(string Heading, string[] Questions);

internal sealed record MechanismCardView(string Name, string Worked, string Played, SourcedText[] Evidence, SourcedText[] Counter);
