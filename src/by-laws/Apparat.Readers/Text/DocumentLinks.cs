using System.Collections.Concurrent;

namespace Apparat.Readers;

/// <summary>Who chooses whom in a document. That depends on its sentences alone, so it is read once for all its readings.</summary>
/// <param name="sentences">The sentences that are rules.</param>
internal sealed class DocumentLinks(List<SourceSentence> sentences)
{
    private readonly ConcurrentDictionary<string, ResolvedText> _byBoard = new();
    private List<FoundClause>? _bearing;
    private UnreadClauses? _unread;

    public List<SourceSentence> Sentences => sentences;

    /// <summary>The sentences that bear on who chooses whom.</summary>
    public List<FoundClause> FindClauses(CancellationToken cancel) => _bearing ??= ClauseFinder.Find(sentences, cancel);

    /// <summary>Those sentences by the reader of links, with the governing body that it finds or with a given one.</summary>
    public ResolvedText Read(string? board, CancellationToken cancel) =>
        _byBoard.GetOrAdd(board ?? "", _ =>
            board is not null && Read(null, cancel) is { HasBoard: true } found && found.Find(board) == found.Board
                ? found
                : LinkReader.Read(sentences, FindClauses(cancel).Select(clause => clause.Index), board, cancel)
        );

    /// <summary>Those of them that this reader may not have understood.</summary>
    public UnreadClauses FindUnread(CancellationToken cancel) => _unread ??= new(Read(null, cancel), FindClauses(cancel));
}
