using System.Runtime.CompilerServices;
using Apparat.Language;
using Apparat.Language.Files;

// Programs compiled against a released version look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(Nearest))]
[assembly: TypeForwardedTo(typeof(Diagnostics))]
[assembly: TypeForwardedTo(typeof(InputFile))]
[assembly: TypeForwardedTo(typeof(NumberTable))]
[assembly: TypeForwardedTo(typeof(OpenReading))]
[assembly: TypeForwardedTo(typeof(PlainText))]
[assembly: TypeForwardedTo(typeof(PossibleReading))]
[assembly: TypeForwardedTo(typeof(ReadingChoices))]
[assembly: TypeForwardedTo(typeof(ReplyException))]
[assembly: TypeForwardedTo(typeof(TableText))]
[assembly: TypeForwardedTo(typeof(TextFile))]
