namespace Apparat.Studies;

/// <summary>Who may take a seat in a search for ways into an office: the limits in force, asked of one person with the seats it holds and has held.</summary>
internal sealed class ReachEligibility : SeatEligibility
{
    private readonly OfficeRules _rules;
    private readonly (Qualification Limit, int Provision)[][] _limits;
    private readonly OnePersonView _career;

    /// <param name="cast">Who takes part.</param>
    /// <param name="by">The day by which it must have happened; null if there is time for every waiting period.</param>
    public ReachEligibility(OfficeRules rules, ReachParticipants cast, DateOnly? by)
        : base(rules.Charter)
    {
        _rules = rules;
        _career = new OnePersonView(rules, cast, by ?? DateOnly.MaxValue);
        var limits = rules.Limits.SelectMany(l => l.AllEffects()).Select(s => s.Effect).OfType<Qualification>().ToList();
        _limits = [.. rules.Posts.Select(p => limits.Where(l => l.Organs.Contains(p)).Select(l => (l, -1)).ToArray())];
    }

    protected override WorldView Now => _career;

    protected override ReadOnlySpan<(Qualification Limit, int Provision)> LimitsOn(OrganId organ) => _limits[_rules.PostOf(organ)];

    /// <summary>
    /// What a person holds when it is chosen by an entry: all its seats or, where some of them bar it, those left after stepping down
    /// from these. Null if it may not be chosen either way.
    /// </summary>
    public ulong? HeldWhenChosen(int person, OfficeEntryRule entry, ulong held, ulong marks)
    {
        if (MayTake(person, entry, held, marks))
            return held;
        var free = held & ~_rules.Barring[entry.Post];
        return free != held && MayTake(person, entry, free, marks) ? free : null;
    }

    private bool MayTake(int person, OfficeEntryRule entry, ulong held, ulong marks)
    {
        foreach (var condition in entry.Conditions)
        {
            if (!condition.Holds(held, marks))
                return false;
        }
        _career.Look(person, held, marks, entry.Post);
        return MayTake(new PersonId(person), _rules.Posts[entry.Post], entry.From);
    }

    // One person's seats, as limits look at them. Time is no hindrance: all waiting periods count as served.
    private sealed class OnePersonView(OfficeRules rules, ReachParticipants cast, DateOnly today) : WorldView
    {
        private readonly ulong[] _sitting = [.. rules.Charter.Organs.Select(o => rules.SittingIn(o.Id))];
        private readonly double[] _rank = [.. rules.Charter.Organs.Select(o => rules.Rank(o.Id))];
        private int _person;
        private ulong _held;
        private ulong _marks;
        private OrganId _taking;

        public void Look(int person, ulong held, ulong marks, int taking) =>
            (_person, _held, _marks, _taking) = (person, held, marks, rules.Posts[taking]);

        public override Turn Now => new(1);

        public override DateOnly Today => today;

        public override ReadOnlySpan<PersonId> Contenders => [];

        public override ReadOnlySpan<PersonId> Holders(OrganId organ) => [];

        public override int SizeOf(OrganId organ) => rules.Charter[organ].Voters;

        public override double Rank(OrganId organ) => _rank[organ.Index];

        // The head of a body sits in it, and may still take a seat of its own there.
        public override bool Sits(PersonId person, OrganId organ) => organ != _taking && (_held & _sitting[organ.Index]) != 0;

        public override bool Belongs(PersonId person, OrganId organ) =>
            rules.Charter.HasCountedMembers(organ) || (_held & _sitting[organ.Index]) != 0;

        public override bool HasSat(PersonId person, OrganId organ) =>
            Sits(person, organ) || rules.PostOf(organ) < 0 || rules.TimesIn(rules.PostOf(organ), _marks) > 0;

        public override int TermsServed(PersonId person, OrganId organ, bool inARow) =>
            inARow || rules.PostOf(organ) < 0 ? (Sits(person, organ) ? 1 : 0) : rules.TimesIn(rules.PostOf(organ), _marks);

        public override Standing StandingOf(PersonId person) => Standing.Member;

        public override Turn? Since(PersonId person, OrganId organ) => Sits(person, organ) ? new Turn(0) : null;

        public override DateOnly? Joined(PersonId person) => _person < cast.People.Length ? cast.People[_person].Joined : null;

        public override double Loyalty(PersonId from, PersonId to) => 0;

        public override PersonId Patron(PersonId person) => PersonId.None;

        public override bool Heard(DocumentId document, OrganId audience) => false;

        public override bool Delivered(DocumentId document) => false;

        public override bool Settled(DocumentId document) => false;
    }
}
