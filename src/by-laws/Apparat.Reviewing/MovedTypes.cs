using System.Runtime.CompilerServices;
using Apparat;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;

// Programs compiled against a released version look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(ByLawException))]
[assembly: TypeForwardedTo(typeof(CountView))]
[assembly: TypeForwardedTo(typeof(DeadlineView))]
[assembly: TypeForwardedTo(typeof(DecisionView))]
[assembly: TypeForwardedTo(typeof(ExceptionAnswer))]
[assembly: TypeForwardedTo(typeof(ExceptionView))]
[assembly: TypeForwardedTo(typeof(Excerpt))]
[assembly: TypeForwardedTo(typeof(MeetingForm))]
[assembly: TypeForwardedTo(typeof(MeetingKind))]
[assembly: TypeForwardedTo(typeof(MeetingView))]
[assembly: TypeForwardedTo(typeof(RuleDoubt))]
[assembly: TypeForwardedTo(typeof(RuleView))]
