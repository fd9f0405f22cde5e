namespace Apparat.ByLaws;

/// <summary>The rules on one page, with all that it takes to check each line.</summary>
internal sealed record RulesView(
    NamesView Names,
    RulesSheetSectionView[] Sections,
    DecisionCardView[] Decisions,
    string Key,
    string[] Notices
)
{
    /// <summary>It is shown with its question, and not among the notices.</summary>
    public DocumentChange? Change { get; init; }

    public static RulesView Of(ScenarioDraft draft)
    {
        var page = draft.Page;
        var (sheet, wording) = (draft.ReviewSource.Sheet!.Value, new PageWording(page));
        return new(
            new(
                sheet.WhoIsWho.Text,
                sheet.WhoIsWho.Certainty,
                [
                    .. AnswerRoles.Named.Select(role => new RoleNameChoicesView(
                        role,
                        PageWording.QuestionOn(role),
                        [.. page.NameChoices[role]]
                    )),
                ]
            ),
            [
                .. sheet.Sections.Select(s => new RulesSheetSectionView(
                    s.Title,
                    [.. s.Lines.Select(line => RulesSheetLineView.Of(line, page, wording))]
                )),
            ],
            [
                .. BodySheet
                    .SectionsOf(page.Rulebook)
                    .Concat(DecisionCard.AllIn(page.Rulebook).Where(card => card.IsGiven).Select(DecisionSheet.SectionOf))
                    .Select(DecisionCardView.Of),
            ],
            RulesSheet.Key,
            [.. page.Notices.Except([$"{page.Saved.Versions.Change}"])]
        )
        {
            Change = page.Saved.Versions.Change,
        };
    }
}

/// <summary>Who is who, in the order of <see cref="AnswerRoles.Named"/>.</summary>
internal sealed record NamesView(string Text, string Certainty, RoleNameChoicesView[] Roles);

/// <summary>The names that a role may have, the present one first.</summary>
internal sealed record RoleNameChoicesView(string Id, string Question, string[] Names);

/// <summary>All that one decision takes.</summary>
internal sealed record DecisionCardView(string Title, CardLineView[] Lines)
{
    public static DecisionCardView Of(SheetSection card) =>
        new(card.Title, [.. card.Lines.Select(line => new CardLineView(line.Text, line.Citation))]);
}

internal sealed record CardLineView(string Text, string Citation);

internal sealed record RulesSheetSectionView(string Title, RulesSheetLineView[] Facts);

/// <summary>A line of the page, with the likeliest clauses and answers.</summary>
internal sealed record RulesSheetLineView(
    string Id,
    string Question,
    string Text,
    string Citation,
    string Certainty,
    bool IsSilent,
    QuotedClause[] Clauses,
    SuggestedAnswerView[] Choices,
    AnswerForm Form,
    OpenTopic? Topic
)
{
    public static RulesSheetLineView Of(SheetLine line, RulesPage page, PageWording wording)
    {
        var fact = page[line.Id];
        var passages = fact.Passages.Union(fact.Choices.SelectMany(choice => choice.Passages));
        return new(
            line.Id,
            SheetWriter.Ask(fact.Question, page),
            line.Topic?.Question ?? line.Text,
            line.Citation,
            line.Certainty,
            line.IsSilent,
            [
                .. passages.Select(p => new QuotedClause(
                    p.Id,
                    Writing.Capital(p.Citation),
                    fact.Passages.Contains(p) ? p.InContext : p.Quote,
                    IsVerbatim: true
                )),
            ],
            [
                .. fact.Choices.Select(a => new SuggestedAnswerView(
                    a.Value.Text,
                    wording.Say(fact.Question, a),
                    [.. a.Passages.Select(p => p.Id)]
                )),
            ],
            AnswerForm.Of(fact.Question, page.Names),
            line.Topic
        );
    }
}

/// <summary>An answer that one click confirms, with the ids of the sentences that give it.</summary>
internal sealed record SuggestedAnswerView(string Answer, string Text, string[] Sentences);

/// <summary>A question on a weak point, by which the page tells what an answer has changed.</summary>
internal sealed record QuestionView(string Key, string Text);
