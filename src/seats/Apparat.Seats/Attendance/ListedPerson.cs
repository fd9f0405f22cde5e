namespace Apparat.Seats;

/// <summary>One member or guest. Somebody who is listed again has several rows, and so have joint owners with one vote.</summary>
internal sealed class ListedPerson(PersonRow row, AttendanceMark mark, bool isGuest)
{
    public List<PersonRow> Rows { get; } = [row];

    public PersonRow Row => Rows[0];

    public AttendanceMark Mark { get; private set; } = mark;

    public bool IsGuest { get; private set; } = isGuest || mark == AttendanceMark.Guest;

    public bool IsHere => Mark is AttendanceMark.Yes or AttendanceMark.Guest;

    public bool VotesInPerson => IsHere && !IsGuest;

    /// <summary>What makes two names the same. The surname may stand first.</summary>
    public static string KeyOf(string name)
    {
        var key = name.All(c => char.IsAsciiLetterOrDigit(c) || c == ' ')
            ? name.ToLowerInvariant()
            : Spoken(PersonNameNormaliser.Parts(name));
        return string.Join(
            ' ',
            key.Split(' ', StringSplitOptions.RemoveEmptyEntries).Where(word => word != "dr").Order(StringComparer.Ordinal)
        );

        static string Spoken((string Title, string Key) parts) => $"{parts.Title} {parts.Key}";
    }

    public void Absorb(ListedPerson other)
    {
        Rows.AddRange(other.Rows);
        Mark = other.Mark > Mark ? other.Mark : Mark;
        IsGuest |= other.IsGuest;
    }
}
