using System.Collections.Immutable;
using Apparat.Register;
using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>
/// A kind of row that is neither a head count nor a period, such as the rule on ties. The build finds each class that derives from this.
/// Its rows are then confirmed, saved, shown and applied to each count like all others.
/// </summary>
internal abstract partial class MeetingSetting
{
    [Every]
    private static partial ImmutableArray<MeetingSetting> Every { get; }

    public static ImmutableArray<MeetingSetting> All { get; } = Every;

    /// <summary>By which it is confirmed and saved: "tie".</summary>
    public abstract string Id { get; }

    /// <summary>"On a tie".</summary>
    public abstract string Title { get; }

    /// <summary>Values to type, each in double quotes, to follow "Write it as in". A test tries each.</summary>
    public abstract string Examples { get; }

    public static MeetingSetting? Find(string id) =>
        All.FirstOrDefault(setting => setting.Id.Equals(id, StringComparison.OrdinalIgnoreCase));

    /// <summary>The value as it is shown and saved, which must read as itself; null if the typed words are no such rule.</summary>
    public abstract string? Read(string typed);

    /// <summary>A count at the door or of a vote, as it stands under this rule. A count shows the rule only if this adds a note.</summary>
    public abstract CountView Apply(SettingRule rule, MeetingForm form, CountView count);
}
