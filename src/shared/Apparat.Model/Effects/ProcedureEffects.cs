namespace Apparat.Model.Effects;

/// <summary>Only members of a body may be chosen.</summary>
internal sealed record CandidatePool(OrganId From) : IEffect;

/// <summary>One use of the rule fills no more than this number of seats.</summary>
internal sealed record SeatCap(int Most) : IEffect;

/// <summary>Those chosen sit until a body next meets, or longer if it decides to keep them.</summary>
internal sealed record InterimTenure(OrganId Until, Decision? Keeping = null) : IEffect;

/// <summary>Several seats are filled by one count of ballot papers.</summary>
internal sealed record BallotCount(ElectionCount Method) : IEffect;

/// <summary>A lot decides between candidates with equal votes.</summary>
internal sealed record LotBetweenEquals : IEffect;

/// <summary>Consent that is not given within some days counts as granted, or as refused.</summary>
internal sealed record SilenceMeans(bool Granted, int Days) : IEffect;

/// <summary>A motion must be announced some days before its meeting.</summary>
internal sealed record NoticePeriod(int Days) : IEffect;

/// <summary>Another body must agree to a motion. If days are given, it is asked only when it meets within them.</summary>
internal sealed record MotionConsent(Decision By, int? Days) : IEffect;

/// <summary>Changes how a body votes: its majority, its secrecy.</summary>
internal sealed record VoteShape(Func<Decision, Decision> Apply) : IEffect;
