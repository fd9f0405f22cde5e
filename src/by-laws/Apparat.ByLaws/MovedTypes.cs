using System.Runtime.CompilerServices;
using Apparat.Tallying;

// Programs compiled against a released version look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(CandidateVotes))]
[assembly: TypeForwardedTo(typeof(CountResult))]
[assembly: TypeForwardedTo(typeof(CountRule))]
[assembly: TypeForwardedTo(typeof(CountTest))]
[assembly: TypeForwardedTo(typeof(CountVerdict))]
[assembly: TypeForwardedTo(typeof(CountedTest))]
[assembly: TypeForwardedTo(typeof(DayCount))]
[assembly: TypeForwardedTo(typeof(DayKind))]
[assembly: TypeForwardedTo(typeof(MeetingCount))]
[assembly: TypeForwardedTo(typeof(MeetingNumber))]
[assembly: TypeForwardedTo(typeof(MeetingTally))]
[assembly: TypeForwardedTo(typeof(VoteWeights))]
