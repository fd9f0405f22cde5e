namespace Apparat.Site;

/// <summary>A month of the scenario, with the members of the top body on its last day.</summary>
internal sealed record RecordMonth(string Id, string Name, int Year, string Members);

/// <summary>For each month, whether a faction leader sat in the top body.</summary>
internal sealed record SeatLane(string Name, bool[] Sits);

/// <summary>A fact. Its month counts from the scenario's first, and may lie outside it. A search also looks at its other words.</summary>
internal sealed record RecordEntry(int Month, SourcedText Fact, string OtherWords, Prominence Prominence);

/// <summary>A landmark falls on a day that the scenario itself singles out. A fact without high confidence is doubtful.</summary>
internal enum Prominence
{
    Landmark,
    Ordinary,
    Doubtful,
}

/// <summary>The record in order of time.</summary>
internal sealed record TimeLine(string Title, RecordMonth[] Months, int StartAt, SeatLane[] Lanes, RecordEntry[] Entries, string[] LookUps)
{
    public static TimeLine Of(Claims claims)
    {
        var scenario = claims.Scenario;
        var (first, question) = (scenario.Calendar.From, scenario.Question!);
        var body = scenario.Charter[question.Prize].NameInText;
        var citing = new FactCitationWording(scenario, inFull: true);
        var months = Enumerable
            .Range(0, MonthOf(scenario.Calendar.Until) + 1)
            .Select(first.AddMonths)
            .Select(d => Stretch.Of(d.Year, d.Month))
            .ToList();
        var members = months.ConvertAll(month => MembersOn(month.Until));
        var falls = scenario.Record.Tenures.Where(t => t.Organ == question.Prize).Select(t => t.Until).OfType<DateOnly>();
        HashSet<DateOnly> landmarks = [first, .. falls, .. scenario.Events.Select(e => e.Date)];
        return new(
            $"When the contenders really sat in {body}",
            [
                .. months.Select(
                    (month, i) =>
                        new RecordMonth(
                            Figures.Month(month.From),
                            ClaimPhrases.Of(month),
                            month.From.Year,
                            $"In {body} at the end of the month: {ExplanationWording.And(members[i].Select(p => scenario[p].Name))}."
                        )
                ),
            ],
            MonthOf(question.Branch ?? first),
            [.. scenario.Cast.Heads.Select(head => new SeatLane(scenario[head].Name, [.. members.Select(m => m.Contains(head))]))],
            [
                .. from fact in claims.InOrderOfTime()
                let day = fact.When!.Value.From
                let told = citing.Of(fact)
                select new RecordEntry(
                    MonthOf(day),
                    told,
                    OtherWords(claims, told.Text),
                    fact.Grounds.Confidence != Confidence.High ? Prominence.Doubtful
                        : landmarks.Contains(day) ? Prominence.Landmark
                        : Prominence.Ordinary
                ),
            ],
            [.. scenario.Lesson.LookUps]
        );

        int MonthOf(DateOnly day) => (12 * (day.Year - first.Year)) + day.Month - first.Month;

        List<PersonId> MembersOn(DateOnly day) =>
            [.. scenario.Record.Tenures.Where(t => t.Organ == question.Prize && t.From <= day && !(t.Until <= day)).Select(t => t.Person)];
    }

    private static string OtherWords(Claims claims, string text) =>
        string.Join(
            ' ',
            claims
                .OtherNames.Where(n => text.Contains(n.Name, StringComparison.OrdinalIgnoreCase))
                .SelectMany(n => n.Alias.Split(' '))
                .Distinct(StringComparer.OrdinalIgnoreCase)
        );
}
