using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.History;

/// <summary>Checked claims as JSON.</summary>
internal static class ClaimsJson
{
    /// <summary>The version of the JSON form.</summary>
    public const string Schema = "apparat/claims/1";

    /// <summary>The ledger, or those of its claims that are asked for.</summary>
    public static JsonObject Of(string title, Ledger ledger, ImmutableArray<JudgedClaim> shown, bool accounts) =>
        new()
        {
            ["schema"] = Schema,
            ["case"] = title,
            ["rows"] = ledger.Rows,
            ["verdicts"] = new JsonObject(
                ClaimPhrases.Order.Select(v => KeyValuePair.Create(Snake(v), (JsonNode?)JsonValue.Create(ledger.Count(v))))
            ),
            ["claims"] = JsonArrays.Of(shown, Of),
            ["accounts"] = accounts ? JsonArrays.Of(ledger.Accounts, Of) : null,
            ["clashes"] = accounts ? JsonArrays.Of(ledger.Clashes, Of) : null,
        };

    /// <summary>Lines that were asked, answered.</summary>
    public static JsonObject Of(string title, ImmutableArray<Answer> answers) =>
        new()
        {
            ["schema"] = Schema,
            ["case"] = title,
            ["answers"] = JsonArrays.Of(answers, a => new JsonObject
            {
                ["line"] = a.Line,
                ["verdict"] = a.Verdict is { } v ? Snake(v) : "not_in_the_ledger",
                ["read_as"] = a.Saying is null ? null : new JsonObject { ["sentence"] = a.Saying.Text, ["denied"] = a.Saying.IsDenied },
                ["judged"] = a.Judged is null ? null : Of(a.Judged),
                ["please_check"] = !a.Differences.IsEmpty,
                ["notes"] = JsonArrays.Of(a.Notes),
                ["pronouns"] = JsonArrays.Of(a.Pronouns),
                ["nearest"] = JsonArrays.Of(a.Nearest, Of),
                ["matches"] = JsonArrays.Of(a.Matches, m => new JsonObject
                {
                    ["id"] = m.Claim.Claim.Id,
                    ["claim"] = m.Claim.Claim.Words,
                    ["verdict"] = Snake(m.Claim.Verdict),
                    ["overlap"] = Math.Round(m.Overlap, 3),
                }),
            }),
        };

    private static JsonObject Of(JudgedClaim claim) =>
        new()
        {
            ["id"] = claim.Claim.Id,
            ["claim"] = claim.Claim.Words,
            ["kind"] = claim.Claim.Kind.ToString().ToLowerInvariant(),
            ["verdict"] = Snake(claim.Verdict),
            ["confidence"] = claim.Confidence is { } sure ? ClaimPhrases.Of(sure) : null,
            ["readings"] = JsonArrays.Of(claim.Readings, Of),
            ["factors"] = JsonArrays.Of(claim.Claim.Factors),
            ["accounts"] = JsonArrays.Of(claim.Claim.Accounts),
            ["off"] = JsonArrays.Of(claim.Claim.Off),
            ["note"] = claim.Claim.Note,
            ["told_in"] = JsonArrays.Of(claim.Claim.Sources),
            ["sources"] = JsonArrays.Of(claim.Sources),
            ["file"] = claim.Claim.Span.File,
            ["line"] = claim.Claim.Span.Line,
        };

    private static JsonObject Of(JudgedReading reading) =>
        new()
        {
            ["name"] = reading.Name,
            ["verdict"] = Snake(reading.Verdict),
            ["assertions"] = JsonArrays.Of(reading.Parts, p => new JsonObject
            {
                ["sentence"] = p.Saying.Text,
                ["denied"] = p.Saying.IsDenied,
                ["truth"] = p.Judgement.Truth.ToString().ToLowerInvariant(),
                ["for"] = JsonArrays.Of(p.Judgement.For, Of),
                ["against"] = JsonArrays.Of(p.Judgement.Against, Of),
            }),
        };

    internal static JsonObject Of(RecordedFact fact) =>
        new()
        {
            ["from"] = fact.When is { } w && w.From > DateOnly.MinValue ? DateText.Iso(w.From) : null,
            ["or_earlier"] = fact.Grounds.Dates?.IsStartUnknown == true,
            ["until"] = fact.When is { } u && u.Until < DateOnly.MaxValue ? DateText.Iso(u.Until) : null,
            ["text"] = fact.Text,
            ["note"] = fact.Grounds.Note,
            ["sources"] = JsonArrays.Of(fact.Grounds.Sources),
            ["confidence"] = ClaimPhrases.Of(fact.Grounds.Confidence),
            ["checked"] = fact.Grounds.IsChecked,
            ["file"] = fact.Grounds.Span.File,
            ["line"] = fact.Grounds.Span.Line,
        };

    private static JsonObject Of(JudgedAccount account) =>
        new()
        {
            ["id"] = account.Account.Id,
            ["account"] = account.Account.Words,
            ["claims"] = JsonArrays.Of(account.Facts, f => new JsonObject { ["id"] = f.Claim.Id, ["verdict"] = Snake(f.Verdict) }),
            ["mechanisms"] = JsonArrays.Of(account.Account.Mechanisms),
            ["off"] = JsonArrays.Of(account.Off),
            ["note"] = account.Account.Note,
        };

    private static JsonObject Of(Clash clash) =>
        new()
        {
            ["accounts"] = JsonArrays.Of([clash.First.Id, clash.Second.Id]),
            ["claims"] = JsonArrays.Of([clash.FirstClaim.Claim.Id, clash.SecondClaim.Claim.Id]),
            ["sentences"] = JsonArrays.Of([clash.FirstSays.Text, clash.SecondSays.Text]),
        };

    private static string Snake(Verdict verdict) => JsonNamingPolicy.SnakeCaseLower.ConvertName(verdict.ToString());
}
