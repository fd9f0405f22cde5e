namespace Apparat.Simulation;

/// <summary>Documents of which people heard a part, or of which they know only that they exist and are withheld.</summary>
internal sealed class DocumentsHeardInPart(
    CompiledScenario compiled,
    ChangeCounters revision,
    Clock clock,
    RunJournal journal,
    LoyaltyTable loyalties,
    MeetingSchedule sittings,
    DocumentStates papers
)
{
    // The part of each document's damage that reaches those who only suspect it, and those who heard some of it.
    private readonly double[] _suspected = new double[compiled.Scenario.Documents.Length];
    private readonly double[] _heardInPart = new double[compiled.Scenario.Documents.Length];

    private readonly uint[] _inPart = new uint[compiled.Persons];
    private readonly bool[] _fresh = new bool[compiled.Persons];

    /// <summary>For each person, a bit for each document they know.</summary>
    public uint[] Knows { get; } = new uint[compiled.Persons];

    /// <summary>Whether anybody has heard of any document in this run.</summary>
    public bool AnyHeard { get; set; }

    public void Reset()
    {
        Array.Clear(Knows);
        AnyHeard = false;

        Array.Clear(_suspected);
        Array.Fill(_heardInPart, 1);
        Array.Clear(_inPart);
    }

    /// <summary>Whether what somebody knows of a document is a part.</summary>
    public bool IsInPart(int document, int person) => (_inPart[person] >> document & 1) != 0;

    /// <summary>Somebody knows these documents and no others, some of them in part.</summary>
    public void Know(int person, uint documents, uint inPart) => (Knows[person], _inPart[person]) = (documents, inPart);

    /// <summary>A range of classes gets new members, who know nothing yet.</summary>
    public void Forget(int first, int count)
    {
        Knows.AsSpan(first, count).Clear();
        _inPart.AsSpan(first, count).Clear();
    }

    /// <summary>Lowers the esteem of several people for a person whom a document harms. The more loyal they are, the less it falls.</summary>
    public void Harm(int document, PersonId of, ReadOnlySpan<PersonId> seenBy, Span<double> esteem)
    {
        var head = compiled.HeadNumber(of);
        var damage = papers.Damage(document, of.Index);
        for (var i = 0; i < esteem.Length; i++)
        {
            var person = seenBy[i].Index;
            var part =
                IsInPart(document, person) ? _heardInPart[document]
                : (Knows[person] >> document & 1) != 0 ? 1
                : _suspected[document];
            var tie = head < 0 ? 0 : loyalties.LoyaltyTo(person, head);
            esteem[i] *= 1 - (part * damage * (1 - tie));
        }
    }

    /// <summary>Those of an audience who have not heard it in full have now heard a part.</summary>
    public void Tell(int document, int audience, double part)
    {
        var bit = 1u << document;
        foreach (var person in papers.Listeners(audience))
            _fresh[person] = (Knows[person] & ~_inPart[person] & bit) == 0;
        Read(new DocumentId(document), new OrganId(audience));
        foreach (var person in papers.Listeners(audience))
            _inPart[person] |= _fresh[person] ? bit : 0;
        _heardInPart[document] = part;
    }

    public void Suspect(int document, double part)
    {
        if (part <= 0)
            return;
        _suspected[document] = part;
        AnyHeard = true;
        revision.MindsChanged();
    }

    /// <summary>Reads a document to the members of a body.</summary>
    public void Read(DocumentId document, OrganId audience)
    {
        var d = document.Index;
        papers.Read(compiled.Scenario.Documents[d], audience);
        Spread(document, audience);
    }

    /// <summary>Has a document read to its widest audience, as soon as that meets.</summary>
    public void ReadToAll(DocumentId document)
    {
        var widest = compiled.Scenario.Documents[document.Index].Audiences[^1];
        if (sittings.Meets(widest))
        {
            Read(document, widest);
            return;
        }
        papers.Await(document.Index);
    }

    /// <summary>An organ's members come to know a document, whether it was read to them or not.</summary>
    public void Spread(DocumentId document, OrganId audience)
    {
        var d = document.Index;
        if (!papers.Reach(d, audience.Index))
            return;
        journal.Note(FingerprintEventKind.Delivered, compiled.Scenario.Documents[d].Key, compiled.Organs[audience.Index].Key);
        journal.Tell(new TraceEntry(new Turn(clock.Turn), TraceKind.Heard, PersonId.None, PersonId.None, audience, default, d));
        AnyHeard = true;
        foreach (var person in papers.Listeners(audience.Index))
        {
            Knows[person] |= 1u << d;
            _inPart[person] &= ~(1u << d);
        }
    }
}
