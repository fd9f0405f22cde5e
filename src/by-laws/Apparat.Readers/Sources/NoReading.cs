namespace Apparat.Readers;

/// <summary>A document in another language, until a model has read it. It has the usual two bodies, and only the rows that a person gave.</summary>
internal sealed class NoReading(ImportedDocument document, SavedAnswers saved) : IRuleSource
{
    private readonly RoleNames _names = AnswerRoles.NamesBy(role => saved.Names.GetValueOrDefault(role) ?? Writing.Capital(role));
    private readonly PassageIndex _passages = new(document);

    private GivenAnswers Given => field ??= new(new(document, saved, _passages, _names), saved);

    public ImmutableArray<Body> Bodies =>
        [new(_names.Members, BodyKind.Membership), new(_names.Board, BodyKind.Committee) { Governs = true }];

    public RuleReading Read()
    {
        var page = new RulesPage(saved.Title ?? DocumentTitle.WithOwner(document), _names, Certainty.PleaseCheck, [])
        {
            OpenRoles = [.. AnswerRoles.Named.Except(saved.Names.Keys)],
            NameChoices = AnswerRoles.Named.ToImmutableDictionary(role => role, role => ImmutableArray.Create(_names.Of(role))),
            Saved = Given.Reader,
            Loopholes = [.. LoopholeScorer.All.Select(kind => new PageLoophole(new(kind, [], 0, LoopholeReading.Slight), []))],
            Notices =
            [
                "By itself, Apparat reads only English. Have a chatbot or another language model read this document.",
                .. Given.Reader.Notices,
            ],
        };
        return new(
            page,
            [new BodyRow(BodyIds.Members, _names.Members), new BodyRow(BodyIds.Board, _names.Board)],
            [.. Given.Rows, .. new AnswerRows(_names, []).Of(Given.Confirmed, Certainty.Confirmed)],
            fact => fact
        );
    }
}
