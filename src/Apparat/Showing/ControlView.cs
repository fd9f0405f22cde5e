using Apparat.Linting.Reviews;
using Apparat.Reporting.Drawing;
using Apparat.Rulebooks.Control;

namespace Apparat.Showing;

/// <summary>A <see cref="ControlBrief"/> with its picture, as the page draws it.</summary>
internal sealed record ControlView(ControlAnswer Answer, string[] Paragraphs, string Picture, string[] Steps)
{
    public static ControlView? Of(ControlBrief? brief) =>
        brief is null ? null : new(brief.Answer, [.. brief.BesideSteps], SeatMapDrawing.Figure(brief.Map).ToString(), [.. brief.Steps]);
}
