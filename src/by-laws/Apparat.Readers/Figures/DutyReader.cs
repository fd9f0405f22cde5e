using System.Collections.Concurrent;
using System.IO.Compression;

namespace Apparat.Readers;

/// <summary>The learned reader of procedures: what each sentence asks for, and for what. Each is read once, on first use.</summary>
/// <remarks>To mend a misread sentence, add it to <c>corpus/invented-procedures.tsv</c> of the trainer, and train again.</remarks>
internal sealed class DutyReader(RuleIndex rules)
{
    // These probabilities were chosen by the scores for steps, on a fifth of the training documents that the weights had not seen.
    public const double Possible = 0.1;
    public const double Plausible = 0.2;
    public const double Likely = 0.4;
    public const double Sure = 0.8;

    private readonly DutyFeatures _features = new(rules);
    private readonly ConcurrentDictionary<RuleSentence, DutyOdds> _read = [];

    /// <summary>Takes the place of the shipped weights for the code that sets it. Only Apparat.Training does.</summary>
    public static AsyncLocal<Weights?> Substitute { get; } = new();

    private static Weights Shipped =>
        Substitute.Value ?? (field ??= Load(typeof(DutyReader).Assembly.GetManifestResourceStream("procedures.gz")!));

    public DutyOdds this[RuleSentence sentence] => _read.GetOrAdd(sentence, own => new(Shipped.Scores(_features.Of(own))));

    public static Weights Load(Stream stream)
    {
        using var file = new BinaryReader(new GZipStream(stream, CompressionMode.Decompress));
        return Weights.Read(file);
    }

    /// <summary>How likely a sentence holds for all business at a body's "annual", "special" or "regular" meeting, or with null at any.</summary>
    public double Fit(RuleSentence sentence, string body, Subject? occasion) =>
        body is BodyIds.Members or BodyIds.Board ? FitToMain(sentence, body, occasion)
        : sentence.Holder.Body != body ? 0
        : body == rules.Conference ? FitToMain(sentence, BodyIds.Members, occasion)
        : 1;

    // The weights know only the meetings of the members and of the board.
    private double FitToMain(RuleSentence sentence, string body, Subject? occasion) =>
        this[sentence]
            .OfAny(
                (body, IsOnEveryMeeting(sentence) ? null : occasion) switch
                {
                    _ when !rules.Page.HasMembers =>
                    [
                        ProcedureScope.Annual,
                        ProcedureScope.Special,
                        ProcedureScope.Regular,
                        ProcedureScope.BoardRegular,
                        ProcedureScope.BoardSpecial,
                    ],
                    (BodyIds.Board, null) => [ProcedureScope.BoardRegular, ProcedureScope.BoardSpecial],
                    (BodyIds.Board, _) => [occasion == Subject.Special ? ProcedureScope.BoardSpecial : ProcedureScope.BoardRegular],
                    (_, null) => [ProcedureScope.Annual, ProcedureScope.Special, ProcedureScope.Regular],
                    (_, { } kind) => [Enum.Parse<ProcedureScope>(kind.Name, ignoreCase: true)],
                }
            );

    /// <summary>What is due by a period; null if it is for something else, such as how long a voter must have been a member.</summary>
    public Duty? DutyOf(StatedLeadTime period)
    {
        var odds = this[period.Source];
        var likeliest = new[] { Duty.Notice, Duty.HandIn, Duty.Warn, Duty.Voting }.MaxBy(duty => odds[duty]);
        return likeliest == Duty.Voting || odds[likeliest] < Plausible ? null
            : likeliest == Duty.Warn ? likeliest
            : period.IsHandedIn ? Duty.HandIn
            : Duty.Notice;
    }

    // The weights tell the kinds apart badly. What is said of "each meeting" holds for all, unless a kind is named nearby.
    private static bool IsOnEveryMeeting(RuleSentence sentence) =>
        sentence.OnCounting.Contains(MeetingPhrase.EveryMeeting)
        && Array.TrueForAll(DecisionSubjects.Occasions, occasion => sentence.About(occasion) == 0);
}
