using System.Text.RegularExpressions;

namespace Apparat.Recounting.Seating;

/// <summary>What the name in a column of appointers stands for.</summary>
internal static partial class AppointerNameClassifier
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    [GeneratedRegex(
        @"^\W*((directly |popularly |member.)?elect(ed|ion)\b|ex.?officio|by virtue|(by )?statute)"
            + @"|^(the )?(members|membership|voters|electorate|shareholders|residents|parents|staff|students|alumni|agm|(annual )?(general|annual) meeting)( \(.*\))?$"
            + @"|\b(partisan|general|popular) election|\(elected\)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex NoAppointment { get; }

    [GeneratedRegex(
        @"\b(council|senate|board|committee|commission|assembly|parliament|congress|chamber|court|government|legislature|judiciary|ministry|department"
            + @"|authority|association|union|university|foundation|trust|trustees|body|city|county|district|ward|diocese|bundestag|bundesrat|co.?opted|ltd|inc|of)\b"
            + @"|\b(governor|mayor|president|speaker|minister|leader|chair|chairman|secretary|house|executive|manager|tem|tempore|chief justice)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Office { get; }

    [GeneratedRegex(
        @"^(the )?((former|previous|acting) |ex-)?(?<office>gov(?=ernor|\b)|pres(?=ident|\b)|mayor\b|speaker\b|chair(?=man|woman|\b)|bishop\b|chief justice\b|prime minister\b)",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Title { get; }

    /// <summary>A key for the office in a name such as "Gov. Pierce", if one person holds it at a time; otherwise null.</summary>
    public static string? OfficeIn(string? name) =>
        Title.Match(name ?? "").Groups["office"] is { Success: true } office ? office.Value.ToLowerInvariant() : null;

    /// <summary>Elected members and those who sit by office owe their seats to no appointer.</summary>
    public static bool Appoints(string name) => name.Length > 0 && !NoAppointment.IsMatch(name);

    /// <summary>A person has a successor. An office or a body goes on filling its seats.</summary>
    public static bool IsPerson(string name) => Appoints(name) && !Office.IsMatch(name);
}
