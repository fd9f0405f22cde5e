namespace Apparat;

/// <summary>What a document does not say and its user knows. What is left out stays as it was saved, or as Apparat assumes it.</summary>
public sealed record ByLawOptions
{
    /// <summary>What <see cref="Law"/> may be.</summary>
    internal static string[] LawIds => [.. ShippedLaw.Ids, ImportChoices.NoLaw];

    /// <summary>The day from which dates count.</summary>
    public DateOnly Today { get; init; } = DateOnly.FromDateTime(DateTime.Now);

    /// <summary>The id of the law that the organisation is under, or <see cref="ImportChoices.NoLaw"/>.</summary>
    public string? Law { get; init; }

    /// <summary>How many members it has.</summary>
    public int? Members { get; init; }

    /// <summary>The share of them who come to a meeting, from 0 to 1.</summary>
    public double? Turnout { get; init; }

    /// <summary>How many seats some bodies have today. A body without a name is the governing one.</summary>
    public IReadOnlyList<(string? Body, int Seats)> Seats { get; init; } = [];

    /// <exception cref="ByLawException">The document has no such body, or the user has written that part of its scenario by hand.</exception>
    internal ImportChoices AddTo(ImportChoices earlier, ImportedDocument document, CancellationToken cancel)
    {
        if (Members < 1 || Turnout is <= 0 or > 1 || Seats.Any(body => body.Seats < 1))
            throw new ByLawException("A number of members or seats must be at least 1, and the turnout a share above 0 and up to 1.");
        var isAboutMembers = Members is not null || Turnout is not null;
        var bodies = isAboutMembers || Seats.Count > 0 ? DocumentRules.SourceFor(document, earlier, cancel).Bodies : [];
        var sizes = Seats.Select(given => KeyValuePair.Create(Find(given.Body, bodies).Name, given.Seats)).ToList();
        var changed = sizes.ConvertAll(size => size.Key);
        if (isAboutMembers)
        {
            var membership = bodies.FirstOrDefault(body => body.Kind == BodyKind.Membership)
                ?? throw new ByLawException(
                    $"Apparat found no ordinary members in {document.Document.FileName}. For the size of a body, use --seats \"{bodies.FirstOrDefault()?.Name ?? "Board"}=9\"."
                );
            changed.Add(membership.Name);
            if (Members is { } count)
                sizes.Add(new(membership.Name, count));
        }
        if ((changed.Find(earlier.HasEditedBody) ?? (Law is not null && earlier.HasEditedLaw ? "under" : null)) is { } edited)
            throw new ByLawException($"You have edited \"{edited}\" in scenario.yaml, so an option cannot change it. Change it there.");
        return earlier with { Law = Law ?? earlier.Law, Sizes = earlier.Sizes.SetItems(sizes), Turnout = Turnout ?? earlier.Turnout };
    }

    private static Body Find(string? name, IEnumerable<Body> bodies)
    {
        var seated = bodies.Where(body => body.Kind is BodyKind.Committee or BodyKind.Office).ToList();
        return seated.Find(body => name is null ? body.Governs : body.IsCalled(name))
            ?? throw new ByLawException(
                $"The document has no {(name is null ? "governing body" : $"body \"{name}\"")} with seats. It has: {string.Join(", ", seated.Select(body => body.Name))}."
            );
    }
}
