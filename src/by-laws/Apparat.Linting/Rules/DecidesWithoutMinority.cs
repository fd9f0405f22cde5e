namespace Apparat.Linting;

/// <summary>Part of a board can sign a decision that the others never get to discuss.</summary>
internal sealed class DecidesWithoutMinority : LintRule
{
    public override string Id => "MTG008";

    public override string Title => "a majority can decide in writing without the others";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source =>
        "Delaware General Corporation Law, section 141(f): a board acts without a meeting only if all its members consent";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from written in charter.Norms<WrittenConsentNorm>()
        let body = written.Norm.Body
        let needed = written.Norm.Majority.Needed(charter.SizeOf(body))
        // Among ordinary members, a majority of all is usually more than come to any meeting.
        where !charter.Charter.HasCountedMembers(body) && needed < charter.SizeOf(body)
        select Found(
            $"{needed} of the {charter.SizeOf(body)} people in {charter.Name(body)} can decide in writing, without a meeting at which the others are heard",
            [charter.Name(body)],
            [charter.Said(written.Name)]
        );
}
