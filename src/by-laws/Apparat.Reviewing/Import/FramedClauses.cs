namespace Apparat.Reviewing;

/// <summary>The clause of a sentence that a frame or a person has read: the rules that were written from rows, and the <see cref="FrameRemainder"/>.</summary>
internal sealed class FramedClauses(UsableDraft frames, FrameRemainder remainder, RoleNames names)
{
    // Reading the draft takes back what it cannot use, so that comes first.
    private readonly SentenceWriter _writer = frames.Writer;
    private readonly ILookup<string?, WrittenRule> _unframed = remainder.Unframed.ToLookup(one => one.Sentence?.Id);

    public DraftSentence Of(DraftSentence read) => _unframed[read.Source.Id].Aggregate(Sifted(read), WithRule);

    // A rule that is spread over several sentences stands at the first. The readings of each show only what it says by itself.
    private DraftSentence Sifted(DraftSentence read)
    {
        var first = read is { Rules: [], Source.AddsTo: { } id } ? frames[id] : read;
        var readings = read.Readings.Select(text => remainder.Sift(text, first)).ToList();
        var sentence = read with
        {
            Rules = [.. read.Rules.SelectMany(text => remainder.Sift(text, read).Rules).Distinct()],
            Readings = [.. readings.SelectMany(one => one.IsDenied ? one.Rules : [one.Read]).Distinct()],
        };
        if (readings is [] || sentence is not { Readings: [], Rules: [], Source.Reading.Describes: [] })
            return sentence;
        var matter = readings[0].Lost is [var claim, ..] ? $" to “{claim.Question.TextWith(names)}”" : ".";
        return new(read.Source, SentenceStatus.Open)
        {
            Problem = _unframed.Contains(read.Source.Id)
                ? null
                : $"The page of rules has another answer{matter} To settle it: apparat rules",
            LeftOut = read.Source.Reading.LeftOut,
            Candidates = [.. read.Readings.Take(ByLawReader.MostCandidates)],
        };
    }

    // A guess is in the scenario, as it is on the page, but its sentence stays open with the guess as a candidate.
    private DraftSentence WithRule(DraftSentence sentence, WrittenRule written)
    {
        var (rule, row) = (written.Spell(_writer.Write(written.Rule)), written.Rows[0]);
        var isRead = sentence.Status == SentenceStatus.Read;
        sentence = sentence with
        {
            Rules = [.. sentence.Rules.Union([rule])],
            LeftOut = sentence.LeftOut.IsEmpty ? row.Qualifiers : sentence.LeftOut,
        };
        return row.IsGiven || (row.Certainty == Certainty.Sure && !isRead && sentence.Problem is null)
            ? sentence with
            {
                Status = SentenceStatus.Read,
                Problem = null,
                Readings = sentence.Readings.Add(rule),
                Candidates = sentence.Candidates.Remove(rule),
            }
            : sentence with
            {
                Status = isRead ? SentenceStatus.Read : SentenceStatus.Open,
                Candidates = [.. sentence.Candidates.Take(ByLawReader.MostCandidates - 1).Union([rule])],
            };
    }
}
