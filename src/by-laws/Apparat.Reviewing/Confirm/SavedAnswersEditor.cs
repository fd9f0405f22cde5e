namespace Apparat.Reviewing;

/// <summary>Adds one decision of the user to the saved answers of a document.</summary>
internal static class SavedAnswersEditor
{
    /// <summary>An answer to a question of the page, with the sentences that give it.</summary>
    public static SavedAnswers Answer(DocumentRules document, string id, PageAnswer answer)
    {
        if (answer.Row is { } row)
            return Row(document, row);
        if (answer.Seats is { } seats)
            return Row(document, seats);
        var question = document.Page[id].Question;
        var saved = WithDecider(document, document.Choices.Answers.Without(question), RuleKey.Of(question), !answer.Value.IsSilent);
        var given = document.Page.Saved.Versions.ToSave(answer.Value.Text, answer.Value.IsSilent ? [] : answer.Passages);
        var isFormula = document.Page[id].Question.Kind == AnswerKind.Amount && answer is { Count: null, Value.IsSilent: false };
        return saved with
        {
            Confirmed = saved.Confirmed.SetItem(
                id,
                isFormula ? given with { Seen = given.Seen?.Add(SavedAnswerReader.MarkOfFormula) } : given
            ),
            Suggested = saved.Suggested.Remove(id),
        };
    }

    /// <summary>The name of one of <see cref="AnswerRoles.Named"/>.</summary>
    public static SavedAnswers Name(DocumentRules document, string role, string name) =>
        document.Choices.Answers with
        {
            Names = document.Choices.Answers.Names.SetItem(role, name),
            SuggestedNames = null,
        };

    /// <summary>Whether the weak point behind a question of the review is there.</summary>
    public static SavedAnswers Verdict(DocumentRules document, WeakPoint question, bool isThere)
    {
        var (saved, passages) = (document.Choices.Answers, new PassageIndex(document.Source));
        ImmutableArray<Passage> quoted = [.. question.ClausesToRead.Select(clause => passages.WithId(clause.Id)).OfType<Passage>()];
        var verdict = document.Page.Saved.Versions.ToSave(isThere ? SavedAnswer.Yes : SavedAnswer.No, quoted);
        return saved with { Verdicts = saved.Verdicts.SetItem(question.Key, verdict with { Asked = question.AskedAnswerId }) };
    }

    /// <summary>A no to a point that the review does not ask about. Unlike a yes, it needs no sentence. Null if the key names none.</summary>
    public static SavedAnswers? DenyUnasked(DocumentRules document, Charter drafted, string key)
    {
        var saved = document.Choices.Answers;
        var ofTable = PointTable.Kinds.Keys.SelectMany(rule =>
            rule.Contains(':', StringComparison.Ordinal) ? [rule] : drafted.Organs.Select(body => $"{rule}:{body.Name}")
        );
        var keys = LoopholeScorer.All.Select(LoopholeKey.Of).Concat(ofTable);
        if (keys.FirstOrDefault(one => one.Equals(key, StringComparison.OrdinalIgnoreCase)) is not { } known)
            return null;
        return saved with { Verdicts = saved.Verdicts.SetItem(known, document.Page.Saved.Versions.ToSave(SavedAnswer.No, [])) };
    }

    /// <summary>A row of the rulebook. It replaces a shorter answer to the same question.</summary>
    public static SavedAnswers Row(DocumentRules document, Row row) => Rows(document, [row]);

    /// <summary>Several rows that belong together. Some may give the names that the others use.</summary>
    public static SavedAnswers Rows(DocumentRules document, IReadOnlyList<Row> rows)
    {
        var context = document.Page.Saved.Context.With(rows.OfType<NameRow>());
        return rows.Aggregate(document.Choices.Answers, (saved, row) => WithRow(document, saved, row, context));
    }

    private static SavedAnswers WithRow(DocumentRules document, SavedAnswers saved, Row row, RowContext context)
    {
        var key = $"{row.Key}";
        foreach (
            var question in RuleQuestion.All.Where(question =>
                SavedAnswers.RowOf(question) == key || Contradicts(row, document.Page[question])
            )
        )
            saved = saved.Without(question) with { Suggested = saved.Suggested.Remove(question.Id) };
        if (row is RuleRow { Key.Question: not null } rule)
            saved = WithDecider(document, saved, rule.Key, rule.HasFigure);
        var words =
            row is SeatRow seats ? SeatRowTextFormat.Of(seats, document.Page.Names)
            : row is RuleRow own ? own.SavedWords
            : FactWording.Of(row);
        if (RowGrammar.Read(row.Key, words, context) is { Value: null, Unread: var unread })
            throw new ByLawException(
                $"Apparat could not read \"{unread}\" again in \"{words}\", so it saves nothing. Say that in other words."
            );
        return saved with
        {
            Rules = saved
                .Rules.Remove(SavedAnswer.Withdrawn + key)
                .SetItem(key, document.Page.Saved.Versions.ToSave(words, new PassageIndex(document.Source).Of(row.Sources))),
        };
    }

    // Whether one body can amend or remove is also part of who can. The later answer holds.
    private static bool Contradicts(Row row, PageFact fact) =>
        row is DecidersRow deciders
        && RuleKey.Of(fact.Question) is { } key
        && key.Id == deciders.Decision
        && fact.Answer.Value.IsSilent == deciders.Bodies.Any(body => body.Id == key.Body);

    private static SavedAnswers WithDecider(DocumentRules document, SavedAnswers saved, RuleKey? power, bool canDecide)
    {
        var (key, context) = (DecidersRow.KeyOf(power?.Id ?? ""), document.Page.Saved.Context);
        if (!saved.Rules.TryGetValue($"{key}", out var entry) || RowGrammar.Read(key, entry.Answer, context).Value is not DecidersRow named)
            return saved;
        var own = context.Bodies.Where(body => body.Id == power!.Body);
        var words = FactWording.Of(named with { Bodies = [.. canDecide ? named.Bodies.Union(own) : named.Bodies.Except(own)] });
        return saved with { Rules = saved.Rules.SetItem($"{key}", entry with { Answer = words }) };
    }
}
