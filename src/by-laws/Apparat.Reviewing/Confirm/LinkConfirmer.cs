namespace Apparat.Reviewing;

/// <summary>Saves the links that a person adds or deletes, in plain words or as a <see cref="TypedLink"/>.</summary>
internal sealed class LinkConfirmer(DocumentRules document, RuleIndex rules, CancellationToken cancel)
{
    /// <param name="typed">The links, and after "@" their clause.</param>
    /// <param name="isDeleted">Whether there are no such links.</param>
    /// <exception cref="ByLawException">The words give no link.</exception>
    public SavedAnswers Save(string typed, bool isDeleted)
    {
        var (words, cited) = WithoutClause(typed);
        var saved = (SavedAnswers?)null;
        foreach (var said in TypedLink.Parse(words) is { } exact ? [new(exact)] : new PlainLinkReader(document, words, cancel).Read())
        {
            var current = saved is null ? document : document.With(saved, cancel);
            var editor = new LinkEditor(current.Book, said.Link);
            saved = SavedAnswersEditor.Rows(
                current,
                isDeleted || said.IsDenied ? [.. editor.Delete()] : [.. editor.Add(cited), .. OnEnds(said, editor)]
            );
        }

        return saved
            ?? throw new ByLawException(
                $"Apparat found no link in \"{words}\". Write a sentence such as \"The Mayor appoints the Board\", or \"Mayor > chooses > Board\". "
                    + "In place of \"chooses\" you can write nominates, vets, replaces or admits. To delete a link, begin with \"unlink=\"."
            );
    }

    // What the name of a chooser suggests counts only if the rules know no better.
    private IEnumerable<Row> OnEnds(PlainLink said, LinkEditor editor)
    {
        var isUnchosen = !BodyIds.IsMain(editor.From.Id) && document.Book.SeatsOf(editor.From.Id) is null;
        if (said.IsFromOutside && isUnchosen)
            yield return new OutsideRow(editor.From.Id, IsOutside: true);
        if (said.IsFromElectorate && isUnchosen)
            yield return new ElectorateRow(editor.From.Id, IsElectorate: true);
        if (said.IsForLife)
            yield return new TermRow(editor.To.Id, null) { IsForLife = true };
    }

    // A name may have an "@" too, but then the rest of the link follows it, or the name is known.
    private (string Words, ImmutableArray<Excerpt> Cited) WithoutClause(string typed)
    {
        var at = typed.LastIndexOf('@');
        var isInName =
            at < typed.LastIndexOf(" > ", StringComparison.Ordinal)
            || rules.Book.Bodies.Any(body => body.Name == TypedLink.Parse(typed)?.To);
        return at < 0 || isInName ? (typed, []) : (typed[..at], [.. rules.At(typed[(at + 1)..]).Select(sentence => sentence.Excerpt)]);
    }
}
