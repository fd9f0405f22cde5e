namespace Apparat.Vocabulary;

/// <summary>
/// A leader who has beaten a revolt may answer it at once, but only with a motion against somebody. Without this sentence, the answer may
/// be any motion, such as one to enlarge a body.
/// </summary>
[Sentence("only sanctions answer a revolt", Example = "only sanctions answer a revolt")]
internal sealed record SanctionsInAnswer : DefeatRule
{
    public override bool AnswersWithSanctions => true;
}
