using System.Runtime.CompilerServices;
using Apparat.Analysis;

// Programs compiled against a released version look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(Answer))]
[assembly: TypeForwardedTo(typeof(Clash))]
[assembly: TypeForwardedTo(typeof(JudgedAccount))]
[assembly: TypeForwardedTo(typeof(JudgedClaim))]
[assembly: TypeForwardedTo(typeof(JudgedReading))]
[assembly: TypeForwardedTo(typeof(KeepSizesFrom))]
[assembly: TypeForwardedTo(typeof(Ledger))]
[assembly: TypeForwardedTo(typeof(Match))]
[assembly: TypeForwardedTo(typeof(OfficePowers))]
[assembly: TypeForwardedTo(typeof(Verdict))]
[assembly: TypeForwardedTo(typeof(Wordings))]
