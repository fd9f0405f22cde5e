namespace Apparat.Rulebooks;

/// <summary>How long before a meeting something is due, at least and perhaps at most.</summary>
internal sealed record LeadTime(NoticeLength Least, NoticeLength? Most)
{
    public string InWords => Most is { } most ? $"at least {Least} and at most {most}" : $"at least {Least}";
}
