namespace Apparat.History;

/// <summary>An answer once had four more parts, whose pictures are now its story. An author's words for them become episodes.</summary>
internal static class FormerAnswerParts
{
    public static readonly string[] Names = ["happened", "office", "votes", "seats"];

    public static IEnumerable<Node?> AsEpisodes(Node? parts) => Names.Select(name => parts?[name]).Where(part => part?["says"] is not null);
}
