using Apparat.ByLaws;
using Apparat.ByLaws.Links;
using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>Saves the links that a person adds or deletes: in a plain sentence, as a <see cref="TypedLink"/>, or as the name that was asked for.</summary>
internal sealed class LinkConfirmer(ScenarioDraft draft, RuleIndex rules, CancellationToken cancel)
{
    private readonly Rulebook _book = draft.Page.Rulebook;

    /// <param name="typed">The links, and after "@" their clause.</param>
    /// <param name="isDeleted">Whether there are no such links.</param>
    /// <exception cref="ByLawException">The words give no link.</exception>
    public SavedAnswers Save(string typed, bool isDeleted)
    {
        var (words, cited) = WithoutClause(typed);
        var saved = (SavedAnswers?)null;
        foreach (var (link, isDenied) in TypedLink.Parse(words) is { } exact ? [(exact, false)] : Read(words))
        {
            var current = saved is null ? draft : Drafter.Draft(draft.Source, draft.Choices with { Answers = saved }, cancel);
            var editor = new LinkEditor(current.Page.Rulebook, link);
            saved = SavedAnswersEditor.Rows(current, [.. isDeleted || isDenied ? editor.Delete() : editor.Add(cited)]);
        }

        return saved
            ?? throw new ByLawException(
                $"Apparat found no link in \"{words}\". Write a sentence such as \"The Mayor appoints the Board\", or \"Mayor > chooses > Board\". "
                    + "In place of \"chooses\" you can write nominates, vets, replaces or admits."
            );
    }

    // A name may have an "@" too, but then the rest of the link follows it, or the name is known.
    private (string Words, ImmutableArray<Excerpt> Cited) WithoutClause(string typed)
    {
        var at = typed.LastIndexOf('@');
        var isInName =
            at < typed.LastIndexOf(" > ", StringComparison.Ordinal) || _book.Bodies.Any(body => body.Name == TypedLink.Parse(typed)?.To);
        return at < 0 || isInName ? (typed, []) : (typed[..at], [.. rules.At(typed[(at + 1)..]).Select(sentence => sentence.Excerpt)]);
    }

    private IEnumerable<(TypedLink Link, bool IsDenied)> Read(string words)
    {
        // The known names go first, so that "the Council" or "the directors" mean what they do in the document.
        var known = _book
            .Bodies.OrderBy(body => body.Id == BodyIds.Board)
            .TakeLast(ChooserGraph.MostBodies)
            .Select(body => $"the {body.Name}");
        var own = words.Split(". ");
        var text = LinkReader.Read(
            [.. known.Concat(own).Select(sentence => new SourceSentence(sentence, []))],
            _book.NameOf(BodyIds.Board),
            cancel
        );
        if (text.Sentences.LastOrDefault()?.Phrases is [{ Kind: PhraseKind.Noun, Mention.Body: { } only }] && own is [_])
            return AsAnswer(
                only.IsElectorate ? BodyIds.Members
                : only == text.Board ? BodyIds.Board
                : words.TrimEnd('.')
            );

        var names = new RowNames(text, draft.Page.Names, _ => new("", "", words));
        var read = new Rulebook(new LinkRows(text, names).Write(), []);
        var stated =
            from body in read.Bodies.Select(one => one.Id).Append(BodyIds.Members)
            from link in new ChosenBody(body, read).Links
            where !link.IsFromUnknown
            select (new TypedLink(NameOf(link.From), link.Kind, NameOf(link.To), SeatsOf(link)), false);
        var denied =
            from statement in text.Statements.Where(one => one is { Act: Act.Choose, IsDenied: true })
            from actor in statement.Actors
            from body in statement.Patients.Select(who => who.Body).OfType<NamedBody>()
            select (new TypedLink(NameOf(names.IdOf(actor)), LinkKind.Chooses, NameOf(names.IdOf(body))), true);
        return denied.Concat(stated).Distinct();

        string NameOf(string id) => BodyIds.IsMain(id) ? id : read.NameOf(id);

        int? SeatsOf(Link link) =>
            text
                .Choices.Find(choice =>
                    link.Kind == LinkKind.Chooses
                    && (names.IdOf(choice.By), names.IdOf(choice.Of)) == (link.From, link.To)
                    && !choice.Agent.Has("each")
                )
                ?.Patient.Share
                is { Seats: > 0 and var seats }
                ? seats
                : null;
    }

    // The open question offers the same link from other bodies.
    private IEnumerable<(TypedLink, bool)> AsAnswer(string name) =>
        (DocumentChain.Of(draft).Question?.Choices ?? [])
            .Select(choice => TypedLink.Parse(choice.Rules[0].Split('@')[0]))
            .OfType<TypedLink>()
            .Take(1)
            .Select(link => (link with { From = name }, false));
}
