namespace Apparat.Readers;

/// <summary>Lets the reader of by-laws read single sentences about the bodies of a scenario.</summary>
internal sealed class ByLawProse(IReadOnlyList<Organ> organs)
{
    private ByLawReader Reader => field ??= new([.. Bodies()]);

    private ILookup<string, OrganId> BodiesByWord =>
        field ??= (
            from organ in organs
            from name in organ.AlsoCalled.Append(organ.Name).Append(organ.Member ?? "")
            from word in name.Split(' ')
            select (word, organ.Id)
        ).ToLookup(x => x.word, x => x.Id, StringComparer.OrdinalIgnoreCase);

    public ProseReading Read(string sentence)
    {
        var reading = Reader.Read(sentence);
        return new(reading.Rules, [.. reading.Readings, .. reading.Candidates], reading.LeftOut, !reading.Candidates.IsEmpty);
    }

    private IEnumerable<Body> Bodies()
    {
        // With several committees, a sentence has to name the one it means.
        var committees = organs.Count(organ => KindOf(organ) == BodyKind.Committee);
        return organs.Select(organ => new Body(organ.Name, KindOf(organ))
        {
            Also = [.. organ.AlsoCalled, .. ShortName(organ)],
            Each = organ.Member,
            Of =
                organ.OfficeOf is { } headed ? organs[headed.Index].Name
                : organ.Joins is [var part] ? organs[part.Index].Name
                : null,
            Governs = committees == 1 && KindOf(organ) == BodyKind.Committee,
        });
    }

    private BodyKind KindOf(Organ organ) =>
        organ.Count is not null ? BodyKind.Membership
        : organ.Joins.Any(part => organs[part.Index].Count is not null) ? BodyKind.Meeting
        : organ.Seats == 1 && organ.Joins.IsEmpty ? BodyKind.Office
        : BodyKind.Committee;

    // "Council" for the Council of Stewards or the Parish Council, if no other body has that word in a name.
    private IEnumerable<string> ShortName(Organ organ) =>
        organ
            .Name.Split(' ')
            .TakeWhile(word => word is not ("of" or "on" or "for"))
            .TakeLast(1)
            .Where(noun => noun != organ.Name && BodiesByWord[noun].All(id => id == organ.Id));
}
