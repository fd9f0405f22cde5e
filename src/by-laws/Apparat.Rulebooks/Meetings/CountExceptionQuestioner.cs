namespace Apparat.Rulebooks;

/// <summary>Puts the exceptions of the rules that a count uses to the user, as far as they could change its result.</summary>
internal sealed class CountExceptionQuestioner(MeetingForm form)
{
    private const int MostQuoted = Reservation.MostQuoted;

    /// <summary>Every question that a count by a rule may ask.</summary>
    public static IEnumerable<ExceptionView> AllOf(RuleRow rule, ResolvedMeetingRules meeting)
    {
        var blank = new CountExceptionQuestioner(new(MeetingKind.Annual, new(), [], Decision: rule.Id));
        return blank
            .Numbered(rule)
            .Select(one => one.View)
            .Append(blank.AskIfProtected(rule, meeting.Entrenchment))
            .OfType<ExceptionView>();
    }

    /// <summary>The exceptions of a rule that no answer has ruled out or put in its place.</summary>
    public IEnumerable<RowException> StillOpen(RuleRow rule) =>
        Numbered(rule)
            .Take(rule.Exceptions.Length)
            .Where(one => one.View.Applies is null || (one.View.Applies == true && one.Exception.Instead is null))
            .Select(one => one.Exception);

    /// <summary>What a rule asks for, or what holds in its place by the user's answer.</summary>
    public RuleRow Settle(RuleRow rule) =>
        InForce(rule).Where(one => one.View.Applies == true).Select(one => one.Exception.Instead).LastOrDefault(row => row is not null)
        ?? rule;

    /// <summary>A count with the exceptions of one of its rules.</summary>
    /// <param name="countBy">Counts again with another threshold in its place.</param>
    public CountView Check(CountView count, RuleRow rule, Func<RuleRow, CountView> countBy)
    {
        foreach (var (exception, view) in InForce(rule))
        {
            if (exception.Outcome is { } outcome)
                count = exception.IsMetByYes ? Require(count, view, outcome) : Defeat(count, view, outcome);
            else if (exception.Instead is not { } instead)
                count = Qualify(count, view);
            else if (view.Applies is not null)
                count = count with { Exceptions = [.. count.Exceptions, view] };
            else if (countBy(instead) is var other && Differ(count, other))
                count = Withhold(
                    count,
                    view,
                    $"That depends on a question. {Ask(view)}",
                    [$"If so: {other.Text}", $"If not: {count.Text}"]
                );
        }
        return count;
    }

    /// <summary>What stands beside a confirmed figure, or is not counted, leaves a verdict as it is, with a question.</summary>
    public CountView CheckConditions(CountView count, RuleRow rule)
    {
        if (count.Verdict is not (CountVerdict.Carried or CountVerdict.Elected or CountVerdict.Quorate))
            return count;
        List<CountProviso> doubts = rule.IsConfirmed && form.AsksConditions ? [.. ConditionsBeside(rule)] : [];
        if (AskAbout(rule, WithNotCounted(doubts, rule)) is not { } view)
            return count;
        return doubts.Exists(doubt => doubt.IsOtherCount) ? AwaitAnswer(count, view) : Qualify(count, view);
    }

    /// <summary>No amendment is carried while it may change a rule that is protected. To confirm its majority does not answer that.</summary>
    public CountView CheckProtected(CountView count, RuleRow majority, EntrenchmentRow? entrenchment) =>
        count.Verdict == CountVerdict.Carried && AskIfProtected(majority, entrenchment) is { } view ? AwaitAnswer(count, view) : count;

    /// <summary>A given majority decides only at its kind of meeting, with its last vote, and if no other majority may be the one that holds.</summary>
    /// <param name="countBy">Counts again with another majority in its place.</param>
    public CountView CheckReserved(CountView count, RuleRow majority, Func<RuleRow, CountView> countBy)
    {
        if (!Gate.MayAffirm(majority.Certainty))
            return count;
        var others = majority.Unassigned.Where(other => Differ(count, countBy(other)));
        if (count.Verdict is CountVerdict.Carried or CountVerdict.Elected)
            return majority
                .Reservations.Where(open => open.OnlyWith is not { } fact || Has(fact, count))
                .Concat(AskWhichClause(others, majority.OtherLimits))
                .Aggregate(count, (so, open) => so.Verdict == CountVerdict.Open ? so : AwaitAnswer(so, ViewOf(open)));
        if (!form.Circumstances.Contains(Circumstance.IsDeclaredCarried))
            return count;
        // Another clause may also ask for less, and the chair may have gone by it.
        var saving = count.Verdict switch
        {
            CountVerdict.Lost => AskWhichClause(others.Where(other => other.Matters.Contains(majority.Id)), majority.OtherLimits),
            CountVerdict.Tied => majority.Reservations.Where(open => open.OnlyWith == VoteFact.LevelVotes),
            CountVerdict.NoQuorum => majority.Reservations.Where(open => open.OnlyWith == VoteFact.MissedQuorum),
            _ => [],
        };
        return saving.Select(ViewOf).Aggregate(count, Qualify);

        ExceptionView ViewOf(Reservation open) =>
            new($"{majority.Id}-{open.Name}", open.Question, [.. open.Sources], Applies($"{majority.Id}-{open.Name}"));
    }

    /// <summary>The open exceptions of the rule on ties, which has no figure.</summary>
    public CountView CheckTie(CountView count, RuleRow rule) => Numbered(rule).Select(one => one.View).Aggregate(count, Qualify);

    // A vote may fall under a limit and meet it, so only a majority that it misses is asked about in those words.
    private static IEnumerable<Reservation> AskWhichClause(IEnumerable<RuleRow> missed, ImmutableArray<Excerpt> limits) =>
        Reservation
            .On(Reservation.OnOtherMajority, missed.Select(other => other.Sources[0]).Concat(limits))
            .Select(open =>
                limits.IsEmpty && open.Sources.Length <= MostQuoted
                    ? open with
                    {
                        Question = $"Does this vote fall under {Reservation.Quoted(open.Sources)}?",
                    }
                    : open
            );

    private bool Has(VoteFact fact, CountView count) =>
        fact switch
        {
            VoteFact.Abstentions => form.Tally.Yes - count.Needed < form.Tally.Abstain,
            VoteFact.Proxies => form.Tally.Proxies > 0 || form.Tally.Weights?.ByProxy > 0,
            VoteFact.CastingVote => form.CastingVote is not null || form.BrokenTie is { IsByLot: false },
            VoteFact.Lot => form.BrokenTie is { IsByLot: true },
            _ => false,
        };

    // To confirm a figure answers no condition beside it. Those of the ordinary majority only point to other kinds of motion.
    private IEnumerable<CountProviso> ConditionsBeside(RuleRow rule)
    {
        if (rule is not { Id: not RuleIds.Ordinary, MayNeedMore: true })
            return [];
        var isCountBeyondDoubt = rule.IsRanked || form.Tally.HasOutrightWinner;
        return rule.Unread.Where(one => one.IsCondition && BearsOnVote(one) && !(isCountBeyondDoubt && one.IsOtherCount));
    }

    // Many sentences are too long for a question, and stand below it.
    private static IEnumerable<CountProviso> WithNotCounted(List<CountProviso> doubts, RuleRow rule)
    {
        if (rule.NotCounted.Length > MostQuoted)
            return doubts.Append(new($"the rest of {Writing.List(rule.NotCounted.Select(sentence => sentence.Citation).Distinct())}"));
        var further = rule.NotCounted.Where(sentence => !doubts.Exists(doubt => IsAbout(doubt, sentence)));
        return doubts.Concat(further.Select(sentence => new CountProviso($"“{sentence.Quote.TrimEnd('.')}”")));

        // Any doubt has the rule's own sentences quoted below it.
        bool IsAbout(CountProviso doubt, Excerpt sentence) =>
            rule.Sources.Any(own => own.Id == sentence.Id) || doubt.Words.Contains(sentence.Quote, StringComparison.Ordinal);
    }

    private static CountView AwaitAnswer(CountView count, ExceptionView view) =>
        view.Applies is null
            ? Withhold(
                count,
                view,
                $"That depends on a question. {Ask(view)}",
                [.. count.Sums, $"If not, by the figures alone: {count.Text.Split(". ")[0].TrimEnd('.')}."]
            ) with
            {
                Needed = count.Needed,
            }
            : Qualify(count, view);

    // Once another way to a decision is chosen, its exceptions replace those of the first way.
    private IEnumerable<(RowException Exception, ExceptionView View)> InForce(RuleRow rule) =>
        Numbered(rule).FirstOrDefault(one => one.Exception.IsOtherWay && one.View.Applies == true) is { Exception.Instead: { } way } chosen
            ? Numbered(way).Prepend(chosen)
            : Numbered(rule);

    private ExceptionView? AskAbout(RuleRow rule, IEnumerable<CountProviso> provisos)
    {
        var (id, words) = ($"{rule.Id}-words", provisos.Select(proviso => proviso.Words).ToList());
        var clauses = rule.NotCounted.Length > MostQuoted ? rule.WholeClauses : rule.Sources;
        return words is [] ? null : new(id, $"Does this change the result: {Writing.List(words, "or")}?", [.. clauses], Applies(id));
    }

    // A sentence that the majority cites itself is weighed with that rule.
    private ExceptionView? AskIfProtected(RuleRow majority, EntrenchmentRow? entrenchment)
    {
        var cited = majority.Sources.Concat(majority.Exceptions.SelectMany(exception => exception.Sources));
        if (majority.Id != RuleIds.Amend || entrenchment is not { IsEntrenched: true, Sources: [var limit, ..] } || cited.Contains(limit))
            return null;
        var id = $"{majority.Id}-protected";
        return new(id, $"Does the amendment touch what this sentence protects: “{limit.Quote.TrimEnd('.')}”?", [limit], Applies(id));
    }

    // "Except for amendments" has no bearing on an election.
    private bool BearsOnVote(CountProviso proviso) =>
        (proviso.Unless is not { } settling || !form.Circumstances.Contains(settling))
        && (
            !proviso.CanSave
            || proviso.Matters.IsEmpty
            || proviso.Matters.Contains(
                form.Decision ?? (form.Tally.Candidates.IsEmpty ? RuleIds.Ordinary : RuleIds.Elect),
                StringComparer.OrdinalIgnoreCase
            )
        );

    private bool? Applies(string id) =>
        form.Exceptions?.LastOrDefault(given => given.Id.Equals(id, StringComparison.OrdinalIgnoreCase))?.Applies;

    private IEnumerable<(RowException Exception, ExceptionView View)> Numbered(RuleRow rule) =>
        from one in rule.Questions.Index()
        let id = $"{rule.Id}-{(char)('a' + (one.Index % 26))}"
        let met = $"{rule.Id}-met"
        // Stored meetings say under the letter whether a proviso was missed.
        select (
            one.Item,
            one.Item.IsMetByYes
                ? new ExceptionView(met, one.Item.Question, [.. one.Item.Sources], Applies(met) ?? !Applies(id))
                : new ExceptionView(id, one.Item.Question, [.. one.Item.Sources], Applies(id))
        );

    private static bool Differ(CountView one, CountView other) =>
        one.Verdict != CountVerdict.Open
        && (one.Verdict != other.Verdict || !one.Elected.SequenceEqual(other.Elected, StringComparer.Ordinal));

    // A motion that has failed anyway needs no question about a further way to fail.
    private static bool HasFailed(CountView count, CountVerdict outcome) =>
        count.Verdict == CountVerdict.NoQuorum
        || (outcome == CountVerdict.Lost && count.Verdict is CountVerdict.Lost or CountVerdict.NobodyElected);

    private static string Say(CountVerdict outcome) => outcome == CountVerdict.Lost ? "Lost, whatever the votes" : "There is no quorum";

    private static CountView Require(CountView count, ExceptionView view, CountVerdict outcome) =>
        view.Applies switch
        {
            _ when HasFailed(count, outcome) => count,
            false => new(outcome, $"{Say(outcome)}, since the answer to this is no: {Ask(view)}", count.Sums)
            {
                Exceptions = [.. count.Exceptions, view],
            },
            _ when count.Verdict == CountVerdict.Open => count,
            true => count with { Exceptions = [.. count.Exceptions, view] },
            null => count.Marked($" [Not settled: {view.Question}]") with
            {
                Text = $"{count.Text} That holds only if the answer to this is yes: {Ask(view)}",
                Exceptions = [.. count.Exceptions, view],
            },
        };

    private static CountView Defeat(CountView count, ExceptionView view, CountVerdict outcome)
    {
        if (HasFailed(count, outcome))
            return count;
        return view.Applies == true
            ? new(outcome, $"{Say(outcome)}, since the answer to this is yes: {Ask(view)}", count.Sums)
            {
                Exceptions = [.. count.Exceptions, view],
            }
            : Qualify(count, view);
    }

    // Nobody can tell whether an exception without a figure matters, so the verdict stands with its question.
    private static CountView Qualify(CountView count, ExceptionView view) =>
        view.Applies switch
        {
            _ when count.Verdict == CountVerdict.Open => count,
            true => Withhold(count, view, $"The figures do not settle this case. Read the clause{Excerpt.Cite(view.Clauses)}.", []),
            false => count with { Exceptions = [.. count.Exceptions, view] },
            null => count.Marked($" [Not settled: {view.Question}]") with
            {
                Text =
                    $"{count.Text} {(count.Exceptions.Any(one => one.Applies is null) ? "Or to this" : "That holds unless the answer to this is yes")}: {Ask(view)}",
                Exceptions = [.. count.Exceptions, view],
            },
        };

    private static CountView Withhold(CountView count, ExceptionView view, string text, string[] sums) =>
        new(CountVerdict.Open, text, sums) { Exceptions = [.. count.Exceptions, view] };

    private static string Ask(ExceptionView view) => view.Question + Excerpt.Cite(view.Clauses);
}
