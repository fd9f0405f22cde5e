namespace Apparat.Studies;

/// <summary>A sentence gives somebody an office that another held. That other's row does not say what the person was instead.</summary>
internal static class WrongOfficeCorrector
{
    /// <summary>The person with the wrong title; null if the sentence has no such error.</summary>
    public static NamedEntity? Bearer(CheckedSentence read) =>
        (
            from finding in read.Findings
            where finding is { Truth: Truth.Fails, IsFaint: false }
            let words = finding.Core.Append(finding.Differs).OfType<SentenceToken>().ToList()
            where words.Exists(t => t.Name is { IsOffice: true, Kind: not "body" })
            let people = PronounCues.Names(words.Where(t => t.IsPerson))
            where people.Count == 1
            select people[0]
        ).FirstOrDefault();

    public static bool IsAbout(this RecordedFact fact, NamedEntity person) => fact.Text.StartsWith(person.Title, StringComparison.Ordinal);

    /// <summary>The marked sentence with the person's own post at that time, unless it has a row on them already.</summary>
    public static MarkedSentence WithOwnPost(MarkedSentence marked, CheckedSentence read, DatedRecord record)
    {
        if (marked.Mark != SentenceMark.Contradicted || Bearer(read) is not { } person || marked.Facts.Any(fact => fact.IsAbout(person)))
            return marked;
        var days = read.Tokens.Select(t => t.Time?.Days?.Window).FirstOrDefault(window => window is not null) ?? Stretch.Always;
        var post = record
            .Holdings.Where(held => held.Person == person.Person && record.Offices[held.Office.Index].Single)
            .SelectMany(held => new Tenancy(record, held.Person, held.Office).His(days))
            .FirstOrDefault(row => row.Grounds.IsChecked);
        return post is null ? marked : marked with { Facts = [post, .. marked.Facts] };
    }
}
