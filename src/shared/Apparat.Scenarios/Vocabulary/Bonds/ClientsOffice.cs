namespace Apparat.Vocabulary;

/// <summary>
/// People depend on a leader whose client can appoint or remove them, by the strength of that client's loyalty. Without this, an office
/// makes people depend on a leader only while the leader holds it in person.
/// </summary>
[Sentence("the office of a client serves the patron", Example = "the office of a client serves the patron")]
internal sealed record ClientsOffice : Bond
{
    /// <summary>A patron cannot watch every decision, so even a wholly loyal client may keep up to half.</summary>
    public Parameter Share { get; init; } =
        new("client_office", new Uniform(0.5, 1), "share", "how much of a wholly loyal client's powers lies with the patron", "declared");

    public override double PatronsShareOfOffice(Situation now) => now[Share];
}
