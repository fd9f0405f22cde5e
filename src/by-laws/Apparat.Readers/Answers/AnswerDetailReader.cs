namespace Apparat.Readers;

/// <summary>Adds to an answer what its clause says besides: the exact figure, the kind of days, names and conditions.</summary>
internal sealed class AnswerDetailReader(ImmutableArray<Body> bodies, RoleNames names)
{
    private static readonly TokenPattern Condition = new(
        "detail/condition",
        "unless the Chair objects",
        "unless|except|if | provided !for|in|by|to|with|herein | only if|for|to|when | subject to | as|so long as"
    );

    /// <param name="question">What it answers.</param>
    /// <param name="answer">The answer with its sentences.</param>
    /// <param name="isGiven">Whether a person gave it, so that it is not spelt again.</param>
    public PageAnswer AddTo(RuleQuestion question, PageAnswer answer, bool isGiven = false)
    {
        if (answer.Passages is not [var deciding, ..])
            return answer;
        var tokens = deciding.Tokens;
        var isUncounted =
            question.Kind == AnswerKind.Amount
            && !isGiven
            && (
                RequiredCountReader.IsFormula(tokens)
                || (RequiredCountReader.FindUnclear(tokens) is not null && FindCounts(question, answer, isGiven) is [])
            );
        var counts = question.Kind is AnswerKind.Vote or AnswerKind.Amount && !isUncounted ? FindCounts(question, answer, isGiven) : [];
        return answer with
        {
            Value = counts is [var count, ..] && !isGiven ? count.Spelling : answer.Value,
            Counts = isUncounted || counts.Length > 0 ? [.. counts] : default(ImmutableArray<RequiredCount>),
            KindOfDays = question.Kind == AnswerKind.Days ? FindKindOfDays(tokens) : "",
            Named = AnswerParser
                .RolesIn(answer.Value)
                .Select(role => (Role: role, Name: FindName(deciding.Quote, role)))
                .Where(named => named.Name is not null)
                .ToImmutableDictionary(named => named.Role, named => named.Name!),
            Conditions = [.. FindConditions(tokens)],
        };
    }

    // An answer only points to a figure: "1/3" to "one third plus one", and "2" to "all but two".
    private static RequiredCount[] FindCounts(RuleQuestion question, PageAnswer answer, bool isGiven)
    {
        foreach (var tokens in answer.Passages.Select(passage => passage.Tokens))
        {
            var figures = RequiredCountReader.In(tokens);
            var pairs = figures
                .Zip(figures.Skip(1), (first, second) =>
                    (
                        Parts: new[] { first, second },
                        Counts: RequiredCountReader.Join(tokens, first, second, question == MembersCallMeeting)
                    )
                )
                .Where(_ => question.Kind == AnswerKind.Amount)
                .ToList();
            if (pairs.Find(pair => pair.Counts.Any(IsMeant)).Counts is { } both)
                return [.. both.OrderBy(count => !IsMeant(count))];
            var found = figures.FindAll(t => IsMeant(t.Count!) || (!isGiven && PointsTo(t)));
            // The learned reader may take the one of "plus one" for a figure.
            if (found.Count == 0 && !isGiven && tokens.Any(t => t.Symbol == Token.Number && !figures.Contains(t) && IsPartOfAnswer(t)))
                found = figures.FindAll(t => t.Count!.Amount.IsShare && question.Kind == AnswerKind.Amount);
            if (found.Count == 0)
                continue;
            if (
                !isGiven
                && tokens.Has("whichever")
                && pairs.Find(pair => pair.Counts.DistinctBy(c => c.TakesFewer).Count() == 1 && pair.Parts.Contains(found[0])).Counts
                    is { } one
            )
                return one;
            // Where a sentence has this figure twice with different bases, it would be a guess to pick one.
            return found.TrueForAll(t => (t.Count!.Base ?? found[0].Count!.Base) == found[0].Count!.Base)
                ? found[0].Counts
                : [.. found[0].Counts.Select(c => c with { Base = null })];
        }
        return [];

        bool IsMeant(RequiredCount count) => count.Spelling == answer.Value;

        bool IsPartOfAnswer(Token number) =>
            RequiredCount.Of(answer.Value) is { } count
            && (count.OrNumber ?? (count.Amount.IsShare ? 0 : count.Amount.Number)) == number.Value;

        bool PointsTo(Token figure) =>
            answer.Value
            == (figure.Symbol == Token.Share ? CanonicalAnswer.Share(figure.Value, figure.Unit) : CanonicalAnswer.Of(figure.Value));
    }

    private static string FindKindOfDays(Token[] tokens) =>
        tokens
            .SelectMany(
                (token, at) =>
                    token.Symbol == Token.Length ? token.Parts
                    : tokens.At(at + 1) == "day" ? [token]
                    : []
            )
            .ToArray()
            .Find("clear", "calendar", "working", "business", "school", "academic", "class", "college", "teaching")
            ?.Symbol
        ?? "";

    /// <summary>The words of a sentence that set a condition or make an exception.</summary>
    public static IEnumerable<string> FindConditions(Token[] tokens)
    {
        for (var found = Condition.Find(tokens); found is not null; )
        {
            var start = found.Start;
            Token[] words = [.. tokens.Skip(start).TakeWhile(t => t.Symbol is not ("," or ";") && t.IsBeside(tokens[start]))];
            if (words.Length > found.Words.Length + 1)
                yield return ScenarioPhraseWriter.Quote(words);
            found = Condition.Find(tokens, start + Math.Max(1, words.Length));
        }
    }

    // Where a sentence names two bodies that fit, it would be a guess to pick one.
    private string? FindName(string words, string role) =>
        bodies
            .Where(body =>
                role switch
                {
                    AnswerRoles.Committee => body is { Kind: BodyKind.Committee, PartOf: null } && !body.IsCalled(names.Board),
                    AnswerRoles.Officer => body.Kind == BodyKind.Office && !body.IsCalled(names.Chair),
                    AnswerRoles.Deputy => body.Kind == BodyKind.Office
                        && body.Name.ToLowerInvariant().Split(' ', '-') is ["vice" or "deputy", ..] or [.., "elect"],
                    _ => false,
                } && body.AllNames().Any(name => words.Contains(name, StringComparison.OrdinalIgnoreCase))
            )
            .ToList()
            is [var only]
            ? only.Name
            : null;
}
