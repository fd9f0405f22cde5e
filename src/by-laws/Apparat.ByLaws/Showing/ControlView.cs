namespace Apparat.ByLaws;

/// <summary>A <see cref="ControlBrief"/> as the page draws it.</summary>
internal sealed record ControlView(ControlAnswer Answer, string[] Paragraphs, string[] Steps)
{
    public static ControlView? Of(ControlBrief? brief) =>
        brief is null ? null : new(brief.Answer, [.. brief.BesideSteps], [.. brief.Steps]);
}
