using System.IO.Compression;
using System.Text;

namespace Apparat.Tests;

/// <summary>Invented by-laws to amend, and ways to see what a proposal makes of them.</summary>
internal static class ProposalSamples
{
    public const string Choir = """
        Bylaws of the Harbour Choir

        1. Any singer who pays the dues is a member.

        2. The Board has five directors. The Board elects the Chair.

        3. The directors are elected by the members.

        4. Each director serves for one year.

        5. The members may remove a director, and the members may fill the seat.

        6. Twenty-five members form a quorum.

        7. These bylaws may be amended by a two-thirds vote of the members.
        """;

    public const string Garden = """
        Constitution of the Mill Lane Garden Society

        ARTICLE I - MEMBERS

        Section 1. Admission. The Committee admits members.

        Section 2. Dues. The members set the dues.

        ARTICLE II - COMMITTEE

        Section 1. Election. The members elect the Committee.

        Section 2. Powers. The Committee may:

        (a) let the plots;

        (b) spend up to $500; and

        (c) hire a gardener.

        Section 3. Meetings. The Committee meets monthly.

        Three of its members form a quorum.

        ARTICLE III - AMENDMENT

        Section 1. Vote. The members may amend this constitution.
        """;

    public const string Rowing = """
        # Rules of the Estuary Rowing Club

        ## 1. Members

        1.1 The Committee admits members.

        1.2 The members set the dues.

        ## 2. Boats

        2.1 The Captain allots the boats.

        ## 3. Committee

        3.1 The members elect the Committee.

        3.2 The Committee elects the Captain.
        """;

    public static DocumentSource File(string text, string name = "rules.txt") => new(name, Encoding.UTF8.GetBytes(text));

    public static RuleVersions Versions(string? current, string proposal) => Versions(current, File(proposal, "proposal.txt"));

    public static RuleVersions Versions(string? current, DocumentSource proposal) =>
        new ProposalReader(programs: null, progress: null, CancellationToken.None).Read(current is null ? [] : [File(current)], [proposal]);

    /// <summary>Each sentence with its citation and its headings.</summary>
    public static List<string> Cited(Document document) =>
        [
            .. document.Clauses.SelectMany(clause =>
                clause.Sentences.Select(sentence =>
                    $"{sentence.Id} [{string.Join(" > ", clause.Headings)}] {sentence.LeadIn?.Id} {sentence.Text}"
                )
            ),
        ];

    public static List<string> Cited(string text) => Cited(DocumentReader.ReadText(text, "rules.txt"));

    /// <summary>The clauses that go, each after a minus, and those that come, each after a plus.</summary>
    public static string Changes(RuleVersions versions)
    {
        static List<string> Clauses(Document document) => [.. document.Clauses.Select(clause => $"{clause.Number} {clause.Text}")];
        var (before, after) = (Clauses(versions.Current), Clauses(versions.Proposed));
        return string.Join(
            " | ",
            before.Except(after).Select(clause => "-" + clause.Split(' ')[0]).Concat(after.Except(before).Select(clause => "+" + clause))
        );
    }

    public static DocumentSource Zipped(string name, params (string Path, string Xml)[] parts)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (path, xml) in parts)
            {
                using var part = zip.CreateEntry(path).Open();
                part.Write(Encoding.UTF8.GetBytes(xml));
            }
        }
        return new(name, bytes.ToArray());
    }
}
