using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Reads the rows back from an imported scenario, which keeps its rules and how sure each short answer was.</summary>
internal static class StoredRows
{
    public static Rulebook Of(ScenarioToPage roles, ReadingChecks checks, DocumentIndex document)
    {
        var claims = (
            from clause in roles.Charter.Clauses
            where clause.DefaultOf is null
            from sentence in document.SentencesOf(clause).Take(1)
            from claim in clause.Rules.SelectMany(roles.Of)
            select (claim.Question, claim.Answer, Sentence: Passage.Of(document.ExcerptOf(sentence)))
        ).ToLookup(claim => claim.Question);
        var answers = new AnswerRows(roles.Names, []);
        List<Row> rows = [new BodyRow(BodyIds.Board, checks.Board), new BodyRow(BodyIds.Chair, checks.Chair)];
        foreach (var question in RuleQuestion.All)
        {
            var (confirmed, sure) = (checks.Confirmed.GetValueOrDefault(question.Id), checks.Sure.GetValueOrDefault(question.Id));
            var gist = checks.RoughlySure.GetValueOrDefault(question.Id);
            if (IsEditedSince(question, confirmed ?? sure ?? gist))
                (confirmed, sure, gist) = (null, null, null);

            var text = confirmed ?? sure ?? gist ?? claims[question].Select(claim => claim.Answer).FirstOrDefault();
            if (CanonicalAnswer.Parse(question, text ?? "") is not { } value)
                continue;
            var certainty =
                confirmed is not null ? Certainty.Confirmed
                : sure is null ? Certainty.PleaseCheck
                : checks.IsFromRows ? Certainty.ReadByModel
                : Certainty.Sure;
            var sentences = claims[question].OrderBy(claim => claim.Answer != text).Select(claim => claim.Sentence).Distinct();
            var answer = new PageAnswer(value, value.IsSilent ? [] : [.. sentences]);
            var own = value.IsSilent ? answers.WithoutFigures(question, answer, certainty) : answers.Of(question, answer, certainty);
            rows.AddRange(own.Select(row => gist is null || row is RuleRow ? row : row with { Chance = 1 }));
        }
        return Rulebook.Merge(
            checks.IsFromRows
                ? rows.ConvertAll(WithProviso)
                : ReaderOf(roles, checks, document).AddTo([.. rows.Select(AsBelieved), .. Suspensions(roles, document)]),
            []
        );

        // The clauses say who has a power. A stored answer whose holders they no longer name was overtaken by an edit.
        bool IsEditedSince(RuleQuestion question, string? stored) =>
            question.Kind == AnswerKind.Who
            && claims.Contains(question)
            && CanonicalAnswer.Parse(question, stored ?? "") is { IsSilent: false } answer
            && AnswerParser.RolesIn(answer).All(role => BodyIds.IsMain(role) && claims[question].All(claim => claim.Answer != role));

        // What the words of a scenario could not say of a row was stored as a proviso.
        Row WithProviso(Row row) =>
            row with
            {
                Unweighed = row.Sources.RemoveAll(cited =>
                    checks.Confirmed.ContainsKey(cited.Id) || !LimitReader.HasProviso(ClauseOf(cited, roles).Rules)
                ),
            };

        // The checks list a power without a sentence where neither reader believed in it.
        Row AsBelieved(Row row) =>
            LoopholeQuestionPicker.KindOf(row) is { } kind
            && checks.Loopholes.TryGetValue(kind.Id(), out var sentences)
            && sentences.IsEmpty
            && !row.IsSure
                ? row with
                {
                    Chance = 0,
                }
                : row;
    }

    /// <summary>A scenario keeps the sentences of its loopholes, but not their odds.</summary>
    public static SuspectedLoophole SuspicionOf(Loophole kind, ReadingChecks checks, DocumentIndex document, Rulebook book)
    {
        var test = new LoopholeQuoteChecker(kind, checks.Board, book.Rows);
        var first = document.Find(checks.Loopholes.GetValueOrDefault(kind.Id(), [])).Take(1).Select(document.Quote);
        return new(
            Row.UsualChance,
            TopPoints.UsualGravity,
            !checks.IsFromRows && first.Any(words => !test.Shows(words.Citation, words.Text, document.After(words.Id)))
        );
    }

    private static IEnumerable<Row> Suspensions(ScenarioToPage roles, DocumentIndex document) =>
        from clause in roles.Charter.Clauses
        from rule in clause.Rules.OfType<Suspends>()
        select new PowerRow(new(roles.IdOf(rule.Decider!.Value), RuleIds.Suspend))
        {
            Sources = [.. document.SentencesOf(clause).Take(1).Select(document.ExcerptOf)],
        };

    private static Clause ClauseOf(Excerpt cited, ScenarioToPage roles) =>
        roles.Charter.Clauses.First(clause => clause.Id.Text == cited.Id);

    private static LimitReader ReaderOf(ScenarioToPage roles, ReadingChecks checks, DocumentIndex document) =>
        new(
            document.SectionOf,
            cited => (ClauseOf(cited, roles).Rules, !ClauseOf(cited, roles).Origin.LeftOut.IsEmpty),
            cited => checks.Confirmed.ContainsKey(cited.Id),
            roles.Names
        );
}
