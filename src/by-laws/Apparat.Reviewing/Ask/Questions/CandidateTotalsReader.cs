namespace Apparat.Reviewing;

/// <summary>Takes the candidates' totals out of a question on an election, so that they are not taken for other counts.</summary>
internal sealed class CandidateTotalsReader
{
    // Stands for a name in the phrases. No stem of a question has this sign.
    private const string Name = "§";

    public CandidateTotalsReader(string question, string[] stems, string[] asking)
    {
        var names = WordScanner
            .Tokens(question)
            .Where(word => char.IsUpper(word[0]))
            .Select(word => word.Split('\'')[0])
            .ToLookup(word => StemTokenizer.Stem(word.ToLowerInvariant()));
        var marked = Array.ConvertAll(stems, stem => names.Contains(stem) && MayBeName(stem) ? Name : stem);
        var (totals, taken) = (new List<CandidateVotes>(), new HashSet<int>());
        foreach (var at in Enumerable.Range(0, stems.Length).Where(at => StemTokenizer.Number(stems[at]) is not null))
        {
            var (number, says) = (StemTokenizer.Number(stems[at])!.Value, PhraseList.Meetings.NamesAround(marked, at));
            var name =
                says.Contains(MeetingPhrase.AfterName) ? names[stems[Array.LastIndexOf(marked, Name, at)]].First()
                : says.Contains(MeetingPhrase.BeforeName) ? names[stems[Array.IndexOf(marked, Name, at)]].First()
                : null;
            // "Does the one with 18 win?" names a total again.
            if (
                at > stems.Length - asking.Length
                && asking.Length < stems.Length
                && totals.Exists(total => total.Votes == number && total.Name == (name ?? total.Name))
            )
                taken.Add(at);
            else if (says.Contains(MeetingPhrase.IsPlaces) && number > 0)
                Places = number;
            else if (!says.Contains(MeetingPhrase.NoTotal) && (name is not null || says.Contains(MeetingPhrase.IsTotal)))
                totals.Add(
                    new(name is null || totals.Exists(other => other.Name == name) ? $"candidate {totals.Count + 1}" : name, number)
                );
            else if (!says.Contains(MeetingPhrase.IsField))
                continue;
            taken.Add(at);
        }
        Totals = totals.Count > 1 && PhraseList.Meetings.NamesIn(asking).Contains(MeetingPhrase.AsksWinner) ? [.. totals] : [];
        Rest = Totals.IsEmpty ? stems : [.. stems.Select((stem, at) => taken.Contains(at) ? "," : stem)];
    }

    /// <summary>Empty unless there are several.</summary>
    public ImmutableArray<CandidateVotes> Totals { get; }

    public int Places { get; } = 1;

    /// <summary>The stems of the question without those numbers.</summary>
    public string[] Rest { get; }

    private static bool MayBeName(string stem) =>
        stem == "a" || (PassageSearch.IsOfSubject(stem) && !Inquiry.IsParty(stem) && PhraseList.Subjects.NamesIn([stem]).Count == 0);
}
