namespace Apparat.Reviewing;

/// <summary>Puts the seats of the board into words and dots, with the question that they leave open.</summary>
internal sealed class BoardSeatingBuilder(SeatRow row, SeatSumCheck sum, RoleNames names)
{
    private const int MostQuoted = 2;
    private const string TheRest = "the rest";

    private bool IsShared => sum.Shares.Length > 1 || sum.LeftOver > 0;

    private bool IsDraft => !row.IsGiven;

    private string Board => Organ.WithArticle(names.Board);

    /// <summary>Null if nothing is known of the seats.</summary>
    public static BoardSeating? Of(RulesPage page) =>
        page.Seats is { } row
            ? new BoardSeatingBuilder(row, new(row, AnswerParser.SeatsIn(page[BoardSize].Answer.Value)), page.Names).Show()
            : null;

    private BoardSeating Show() =>
        new(names.Board, Say(), [.. Shares()], SeatRowTextFormat.Of(row, names), PageWording.Of(row.Certainty))
        {
            Question = Ask(),
            Clauses = [.. row.Sources.Take(MostQuoted).Select(sentence => Passage.Of(sentence).AsQuoted())],
            Majority = sum is { InsidersHaveMajority: true, Shares.Length: > 1 } ? SayMajority() : "",
            IsShared = IsShared,
        };

    private IEnumerable<SeatShare> Shares()
    {
        if (sum.Total is null || sum.Shares.All(share => share.Seats is null) || (IsDraft && !IsShared))
            yield break;
        foreach (var share in sum.Shares.Where(share => share.Seats > 0))
            yield return new(
                share.By == SeatChooser.ByOffice ? "Ex officio" : Writing.Capital(NameOf(share)),
                share.Seats!.Value,
                share.By.IsInsider
            );
        if (sum.LeftOver > 0)
            yield return new(SeatShare.Unknown, sum.LeftOver, IsInside: false);
    }

    private string Say()
    {
        if (
            IsDraft
            && sum.Shares.FirstOrDefault(share => share is { By.IsInsider: true, Seats: null, HasTheRest: false }) is { } unknown
            && IsShared
        )
            return $"Apparat is not sure who fills all the seats on {Board}: {(unknown.By.Role == AnswerRoles.Chair ? NameOf(unknown) : "those in office")} may fill some.";
        // Those who govern come first, since a takeover turns on their seats. But "the rest" must follow something.
        var shares = sum.Shares.OrderBy(share => (SayNumber(share) == TheRest, !share.By.IsInsider, share.Seats is null)).ToList();
        var parts = shares.Select(
            (share, at) => $"{Does(share)} {(IsShared ? SayNumber(share) + (at == 0 ? SayTotal(share) : "") : Board)}{SayConsent(share)}"
        );
        var text = $"{Writing.List(parts)}.";
        return IsDraft ? $"It seems that {text}" : Writing.Capital(text);
    }

    private string SayMajority()
    {
        var shares = sum.OfInsiders;
        var who = shares is [var only] ? Does(only) : $"{Writing.List(shares.Select(NameOf))} appoint";
        var seats = shares.Sum(share => share.Seats);
        return sum.Total is null
            ? $"{who} most of {Board}, once it is large enough"
            : $"{who} {(shares.Exists(share => share.IsLimit) || !sum.IsFixed ? "up to " : "")}{seats} of the {sum.Total} seats on {Board}";
    }

    // Ask only where the answer could change who has a majority.
    private string Ask() =>
        sum switch
        {
            _ when row.Certainty == Certainty.Confirmed && sum is { LeftOver: 0, Excess: 0 } => "",
            { Excess: > 0 } when !IsDraft || sum.InsidersHaveMajority =>
                $"These are {sum.Total} seats, but {Board} has at most {sum.Total - sum.Excess}. Who fills how many?",
            { IsInDoubt: true, LeftOver: > 0 } when sum.Shares.All(share => share.Seats is not null) =>
                $"Who fills the other {Writing.Count(sum.LeftOver, "seat")}?",
            { IsInDoubt: true } => "Who fills how many seats?",
            { InsidersHaveMajority: true, Shares.Length: > 1 } when IsDraft => $"Is it right that {SayMajority()}?",
            _ => "",
        };

    private string NameOf(SeatSumCheck.Share share) => SeatRowTextFormat.NameOf(share.By, names);

    private string Does(SeatSumCheck.Share share)
    {
        if (share.By == SeatChooser.ByOffice)
            return "holders of other offices have";
        var verb = share.By.Role == AnswerRoles.Members ? "elect" : "appoint";
        return $"{NameOf(share)} {verb}{(Inflection.IsPlural(NameOf(share)) ? "" : "s")}";
    }

    private string SayNumber(SeatSumCheck.Share share) =>
        share switch
        {
            { Groups: [{ Amount: SeatCountQualifier.Most }] } => "most",
            { HasTheRest: true } when share.Seats is null || !sum.IsFixed || sum.Shares.Any(other => other.IsLimit) => TheRest,
            { Seats: null } => "some",
            _ => share.IsLimit ? $"up to {share.Seats}" : $"{share.Seats}",
        };

    private string SayTotal(SeatSumCheck.Share first) =>
        sum.Total is not { } total ? $" of the seats on {Board}"
        : sum.IsFixed || first.IsLimit ? $" of the {total} seats on {Board}"
        : $" of up to {total} seats on {Board}";

    private string SayConsent(SeatSumCheck.Share share) =>
        share.Groups.Select(group => group.Consent).OfType<SeatChooser>().FirstOrDefault() is { } consent
            ? $" (with the consent of {SeatRowTextFormat.NameOf(consent, names)})"
            : "";
}
