using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// Says what a decision takes in the words of a scenario. What those cannot say becomes a proviso in quotation marks,
/// and a finding that rests on such a rule is only a question.
/// </summary>
internal sealed class DecisionTails(Charter charter, Func<string, OrganId?> find)
{
    /// <summary>The short answer for a special resolution that the document does not define.</summary>
    public const string Special = "special";

    // The largest denominator that a scenario can write.
    private const int LargestBody = 10_000;

    /// <summary>A scenario has no "plus one" and no number of votes, so it takes the share that they come to at its size.</summary>
    public static Threshold? ThresholdOf(RuleRow row, Charter charter, OrganId body)
    {
        if (row.Readings is not [{ IsRejection: false, Tests: [var test, ..] }, ..])
            return row.ShortAnswer == Special ? new(Threshold.Kind.ThreeQuarters) : null;
        var (count, size) = (test.Required, Math.Clamp(CharterHeads.SizeOf(charter, body), 1, LargestBody));
        var share = count.At(size).IsShare ? count.Amount : CanonicalAnswer.Reduced(Math.Min(size, count.Needed(size)), size);
        var of = (count.Amount.IsShare ? RowAnswers.CountsOf(row).First().Base ?? MajorityBase.Voting : test.Base) switch
        {
            MajorityBase.Voting => Threshold.Of.OfThoseVoting,
            MajorityBase.Present => Threshold.Of.OfThosePresent,
            _ => Threshold.Of.OfAllMembers,
        };
        return share.MoreThan ? new(Base: of, Above: new(share.Number, share.OutOf)) : new(Base: of, Least: new(share.Number, share.OutOf));
    }

    /// <summary>What a row says beyond one figure. The doubts about a draft are kept with the checks instead.</summary>
    public static IEnumerable<string> Unsaid(RuleRow row)
    {
        if (row.IsDraft)
            return [];
        var hasOneFigure =
            row.Readings.All(reading => reading is { IsRejection: false, Tests.Length: <= 1 })
            && row.Readings.SelectMany(reading => reading.Tests).DistinctBy(test => test.Amount).Count() <= 1;
        return hasOneFigure && row.Proviso.Length == 0 ? ExceptionsOf(row) : ExceptionsOf(row).Prepend(row.Words);
    }

    public static Rule Provided(Rule rule, IEnumerable<string> unsaid) =>
        string.Join("; ", unsaid.Distinct()) is [_, ..] words
            ? With(
                rule,
                new Proviso(Proviso.Opening.SubjectTo, new(string.Concat(words.Where(c => c is not ('"' or '“' or '”' or '[' or ']')))))
            )
            : rule;

    public WrittenRule AddTo(Rule rule, PowerRow power, ResolvedDecision? decision)
    {
        var (rows, unsaid) = (new List<Row> { power }, ExceptionsOf(power).ToList());
        foreach (
            var (row, tail) in decision is null ? [] : FiguresOf(decision, find(power.Key.Body)!.Value).Where(one => IsOf(power, one.Row))
        )
        {
            if (TryAdd(tail))
                rows.Add(row);
            else if (row.Part is MeetingRuleKind.Quorum or MeetingRuleKind.Request)
                unsaid.Add($"{row.Title}: {row.Words}");
            unsaid.AddRange(row.Part == MeetingRuleKind.Deadline ? [] : Unsaid(row));
        }

        foreach (var condition in power.Conditions.Where(one => one.Kind != ConditionKind.PossibleConsent))
        {
            if (condition.Kind == ConditionKind.Grounds)
                rule = With(rule, new Cause());
            else if (
                condition is not { Bodies: [var id], Case: "" }
                || find(id) is not { } other
                || other == rule.Decider
                || !TryAdd(new Consent(other))
            )
                unsaid.Add(condition.Text);
        }

        return new(Provided(rule, unsaid), power.Sources.FirstOrDefault(), [.. rows]);

        bool TryAdd(Tail? tail)
        {
            if (tail is null || !Takes(rule, tail))
                return false;
            rule = rule.Tails.Contains(tail) ? rule : With(rule, tail);
            return true;
        }
    }

    // A guess from another sentence may be about another power. A quorum of its own only makes a finding more careful.
    private static bool IsOf(PowerRow power, RuleRow figure) =>
        figure is not { IsDraft: true, Certainty: Certainty.PleaseCheck }
        || figure.Part == MeetingRuleKind.Quorum
        || (figure.Part == MeetingRuleKind.Majority && figure.Sources.Intersect(power.Sources).Any());

    // An exception with a figure is another way. The usual one stays open beside it.
    private static IEnumerable<string> ExceptionsOf(Row row) =>
        row.Exceptions.Where(one => one is { IsRefusal: false, Instead: null }).Select(one => one.Question);

    private IEnumerable<(RuleRow Row, Tail? Tail)> FiguresOf(ResolvedDecision decision, OrganId body)
    {
        var majority = decision.Majority;
        // Where no row gives an ordinary majority either, Apparat only assumes one.
        if (CharterHeads.SizeOf(charter, body) > 1 && (!majority.IsInherited || majority is { IsGiven: true, Sources.Length: > 1 }))
            yield return (majority, ThresholdOf(majority, charter, body));
        if (majority.Readings is [{ Tests: [{ LeavesOut: > 0 }, ..] }])
            yield return (majority, new Recusal());
        if (CharterHeads.HeadsOf(decision.OwnQuorum, charter, body) is { } present)
            yield return (decision.Quorum, new OwnQuorum(present));
        if (CharterHeads.HeadsOf(decision.Request, charter, body) is { } signers)
            yield return (decision.Request!, new Petition(new(signers, body)));
        if (decision.Notice is { Id: not RuleIds.Notice, Times: [{ Least.NominalDays: > 0 and var days }, ..] })
            yield return (decision.Notice, new Notice(days));
    }

    public static bool Takes(Rule rule, Tail tail) =>
        (tail, rule) switch
        {
            (Consent, _) when rule.TailOf<Consent>() is { } first => first == tail,
            (Recusal, _) => rule is Dismisses or Expels,
            (_, Amends or Dissolves or Dismisses) => true,
            (Threshold or OwnQuorum or Notice, Expels or Admits or Recalls) => true,
            (Threshold or OwnQuorum or Consent, FillsVacancies) => true,
            (Threshold, HearsAppeals or InWriting) or (Consent, Elects or Appoints) => true,
            _ => false,
        };

    /// <summary>A rule with some tails added, or put in place of those of their kinds.</summary>
    public static Rule With(Rule rule, params Tail[] tails) =>
        rule with
        {
            Tails = [.. rule.Tails.Where(old => tails.All(t => t.GetType() != old.GetType())), .. tails],
        };
}
