using Apparat.ByLaws.Words;

namespace Apparat.ByLaws.Links;

/// <summary>What whole by-laws imply about who chooses their board, where no one sentence says it.</summary>
internal static class ImpliedChooser
{
    /// <summary>The members if they vote in elections, and otherwise the board itself; null if the text has signs of both.</summary>
    public static string? In(ResolvedText text) =>
        (text.Sentences.Exists(IsOnMembersElecting), text.Has(Sign.NoMembers)) switch
        {
            (true, false) => BodyIds.Members,
            (false, _) => BodyIds.Board,
            _ => null,
        };

    /// <summary>The sentences that speak against the members as the last choosers, and that gave no link.</summary>
    /// <param name="text">The text.</param>
    /// <param name="choosers">The names of those who were found to fill seats of the board.</param>
    public static IEnumerable<LinkSentence> Rivals(ResolvedText text, ISet<string> choosers) =>
        text.Sentences.Where(sentence =>
            sentence.Has(Sign.NoMembers) ? choosers.Contains(text.Members.Shown) : NamesOutsider(sentence, text, choosers)
        );

    private static bool NamesOutsider(LinkSentence sentence, ResolvedText text, ISet<string> choosers)
    {
        var powers = sentence.Statements.FindAll(statement =>
            statement is { Act: Act.Choose or Act.Remove, IsDenied: false } && !statement.Has(Sign.Former)
        );
        var outsiders = powers
            .Where(power => power.Patients.Exists(who => who.Body == text.Board))
            .SelectMany(power => power.Actors.Where(actor => actor.Head.Is(WordClass.Outsider)))
            .Concat(
                sentence
                    .Mentions.Select(mention => mention.Body)
                    .OfType<NamedBody>()
                    .Where(body => body.Head is "declarant" or "developer" or "sole-member")
            );
        return !text.IsBrief
            && powers is [_, ..]
            && sentence.Mentions.Any(mention => mention.Body == text.Board)
            && outsiders.Any(body => body is { IsElectorate: false, IsMany: false } && !choosers.Contains(body.Shown));
    }

    private static bool IsOnMembersElecting(LinkSentence sentence) => sentence.Has(Sign.Election) && sentence.Has(Sign.Voters);
}
