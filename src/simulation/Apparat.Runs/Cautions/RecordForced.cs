namespace Apparat.Runs;

/// <summary>Seats follow the record up to a day, but loyalties up to that day come from the model.</summary>
internal sealed record RecordForced : Caution
{
    public override string Id => "record-forced";

    public override IEnumerable<Warning> Meet(IAnswer answer) =>
        answer.Branches.Select(day => new Warning(
            Id,
            $"after {day:yyyy-MM-dd}",
            string.Create(
                System.Globalization.CultureInfo.InvariantCulture,
                $"Until {day:d MMMM yyyy} everyone has the seats they really had. Who is loyal to whom by then is the model's guess."
            ),
            "What the office did before that day stays done in both versions, so the difference shows only what it still added.",
            "Read it together with the answer that starts on the first day."
        ));
}
