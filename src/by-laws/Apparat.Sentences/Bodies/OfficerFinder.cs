namespace Apparat.Sentences;

/// <summary>Finds out whom a document means by "the officers".</summary>
internal static class OfficerFinder
{
    private static readonly TokenPattern Listed = new([
        new(
            "officers/are",
            "The officers are the Chair and the Treasurer.",
            "^ [following] officers=<body> [of ..] [shall] ( be|include|mean | consist [of] ) "
                + "[as follow | following] [:|,] [atleast] &( [COUNT] <body> )"
        ),
        new(
            "officers/there-are",
            "There shall be two officers, namely the Chair and the Treasurer.",
            "^ there be <number> officers=<body> [,] consist|namely|:"
        ),
        new("officers/following", "The club has the following officers: a Chair and a Treasurer.", "following officers=<body> ... :"),
        new(
            "officers/posts-are",
            "The elected posts are Chair and Treasurer.",
            "^ [core|elected|executive|<body>] posts=position|post|role "
                + "[of|on organisation|<body>] [shall] ( be|include | consist of ) [as follow] [:] &<body>"
        ),
    ]);
    private static readonly TokenPattern AreTheBody = new(
        "officers/are-the-board",
        "The Board consists of the officers.",
        "^ body=<body> [shall|be] consist of [<number>] officers=<body> !( ... and|,|plus|together )"
    );

    public static IReadOnlyList<KnownBody> In(TokenizedSentences outline, BodyDirectory who)
    {
        KnownBody[] listed = [];
        var whole = who.Find("board of officer");
        foreach (var index in Enumerable.Range(0, outline.Count).Where(i => outline.Tokens[i].Has("officer", "position", "post", "role")))
        {
            var words = BodyMentionMarker.Mark(outline.WithItems(index), new ReadingContext(who));
            if (AreTheBody.Find(words) is { } same && IsOfOfficers(same) && same.Body("body") == who.Governing)
                whole = who.Governing;
            if (listed.Length < 2 && Listed.Find(words) is { } list && (list.Has("posts") || IsOfOfficers(list)))
                listed = [.. words[list.End..].Bodies().Where(b => b.IsOffice)];
        }
        if (listed.Length < 2)
            return whole is null ? [.. Usual(who)] : [whole];
        who.ListsOfficers = true;
        foreach (var office in listed)
            office.HasRole = true;
        return whole is null ? listed : [whole];
    }

    private static bool IsOfOfficers(PatternMatch match) => match["officers"][0] is { Bodies: [] } word && word.Has("officer");

    private static IEnumerable<KnownBody> Usual(BodyDirectory who)
    {
        var head = who.All.Find(b => b.IsOffice && b.Of is not null);
        return new[]
        {
            head,
            who.Find($"vice {head?.Noun}") ?? who.Find($"deputy {head?.Noun}") ?? who.Find($"second {head?.Noun}"),
            who.Find("secretary"),
            who.Find("treasurer"),
        }.OfType<KnownBody>();
    }
}
