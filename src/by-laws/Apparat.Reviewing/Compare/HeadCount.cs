namespace Apparat.Reviewing;

/// <summary>Turns the share in a clause into votes, for a bare quorum and for a full meeting. It does not say who votes.</summary>
internal sealed class HeadCount
{
    private readonly ResolvedMeetingRules _meeting;
    private readonly RuleRow _majority;
    private readonly int? _size;

    public HeadCount(DocumentRules document, RuleRow majority, RuleRow? quorum)
    {
        var (book, body) = (document.Book, majority.Key.Body);
        var stated = book.Find<SizeRow>(body) is { IsSure: true } size && size.Least == size.Most ? size.Most : null;
        (_meeting, _majority) = (book.Meeting(body), majority);
        _size = DocumentControl.SizesOf(document).TryGetValue(body, out var given) ? given : stated;
        var fewest = quorum is { IsSure: true } ? Needed(quorum, present: null) : null;
        var ofQuorum = fewest == _size ? null : VotesOf(fewest);
        var counts = new[] { ofQuorum, VotesOf(_size) }.OfType<string>().ToList();
        Quorum = ofQuorum is null ? [] : quorum!.Sources;
        Text = counts is [] ? "" : $"Apparat counts {RowWording.Briefly(majority)} as {Writing.List(counts, "or")}.";
    }

    /// <summary>Empty if the majority is no share, or if no number of voters is known.</summary>
    public string Text { get; }

    /// <summary>The sentences on the quorum, if it has counted with that.</summary>
    public ImmutableArray<Excerpt> Quorum { get; }

    private string? VotesOf(int? present)
    {
        var isShare = _majority.Readings.SelectMany(reading => reading.Tests).All(test => test.Amount.IsShare);
        return isShare && present > 1 && Needed(_majority, present) is { } needed && needed <= present ? $"{needed} of {present}" : null;
    }

    private int? Needed(RuleRow rule, int? present) =>
        (int?)new MeetingPlanner(_meeting, new(_meeting.Kind, new() { Members = _size, Present = present }, [])).Require(rule).Safe;
}
