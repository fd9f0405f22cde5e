namespace Apparat.Model;

/// <summary>Membership status: where a person stands in the organisation.</summary>
public enum Standing : byte
{
    /// <summary>A member.</summary>
    Member,

    /// <summary>Alive and in their seats, but unable to vote or act.</summary>
    Incapacitated,

    /// <summary>Expelled.</summary>
    Expelled,

    /// <summary>Dead.</summary>
    Dead,

    /// <summary>Expelled and sent where nobody can follow them.</summary>
    Exiled,

    /// <summary>In their seats, but without a vote or a power until their suspension ends.</summary>
    Suspended,
}

/// <summary>Simulation view: what can be seen of a run, or of the record, at a moment.</summary>
public abstract class WorldView
{
    /// <summary>The current turn.</summary>
    public abstract Turn Now { get; }

    /// <summary>The first day of the current turn.</summary>
    public abstract DateOnly Today { get; }

    /// <summary>Months for which rates are read: those of the current turn, or all that what changes slowly makes up for.</summary>
    public virtual double Months => 1;

    /// <summary>Months gone since the first day when the current turn begins.</summary>
    public virtual double MonthsGone => Now.Index;

    /// <summary>The contenders, and the other leaders who take part in their struggle.</summary>
    public abstract ReadOnlySpan<PersonId> Contenders { get; }

    /// <summary>Whether one of <see cref="Contenders"/> is among those who may win.</summary>
    public virtual bool MayWin(PersonId leader) => true;

    /// <summary>Everybody whom others may follow: the contenders, and those who lead without being in the contest.</summary>
    public virtual ReadOnlySpan<PersonId> Heads => Contenders;

    /// <summary>Who holds the seats of an organ; empty seats hold nobody.</summary>
    public abstract ReadOnlySpan<PersonId> Holders(OrganId organ);

    /// <summary>How many seats an organ has; of a body of ordinary members, how many they are.</summary>
    public virtual int SizeOf(OrganId organ) => Holders(organ).Length;

    /// <summary>How many seats of an organ are held.</summary>
    public int Sitting(OrganId organ) => Holders(organ).Length - Holders(organ).Count(PersonId.None);

    /// <summary>What a seat in an organ is worth, over the highest rank there is, in [0,1]; an office has the rank of its body.</summary>
    public abstract double Rank(OrganId organ);

    /// <summary>Whether a person holds a seat of an organ.</summary>
    public abstract bool Sits(PersonId person, OrganId organ);

    /// <summary>
    /// Whether a person is a member of an organ: holds a seat there or, where members are counted and not named, is not expelled.
    /// </summary>
    public virtual bool Belongs(PersonId person, OrganId organ) => Sits(person, organ);

    /// <summary>Where a person stands.</summary>
    public abstract Standing StandingOf(PersonId person);

    /// <summary>The turn since which a person has sat in an organ; null if they do not.</summary>
    public abstract Turn? Since(PersonId person, OrganId organ);

    /// <summary>How many members of an organ got their seats through a faction leader since the first day; 0 where the record alone is looked at.</summary>
    public virtual int AppointeesOf(PersonId head, OrganId organ) => 0;

    /// <summary>
    /// How many of a body's counted members support a faction leader, and how many there are. Delegates are those of the last meeting.
    /// Both are 0 where the record alone is looked at.
    /// </summary>
    public virtual (int Supporters, int All) CountedMembers(PersonId head, OrganId organ) => default;

    /// <summary>Whether it is known who has served where: not of the time before the first day.</summary>
    public virtual bool KnowsThePast => Now.Index > 0;

    /// <summary>Whether a person holds or has held a seat of an organ, as far as it is remembered: see <see cref="ServiceRecord"/>.</summary>
    public virtual bool HasSat(PersonId person, OrganId organ) => Sits(person, organ);

    /// <summary>Terms begun in an organ, the present one included: of a lifetime, or those since the last break of a month or more.</summary>
    public virtual int TermsServed(PersonId person, OrganId organ, bool inARow) => Sits(person, organ) ? 1 : 0;

    /// <summary>The first day of the month in which a person last left an organ; null if they sit there, never did, or it is not remembered.</summary>
    public virtual DateOnly? LeftOn(PersonId person, OrganId organ) => null;

    /// <summary>Whether a provision decides in this use: the engine's own draw on its share, one a turn for the provision as a whole.</summary>
    public virtual bool Decides(Provision provision) => true;

    /// <summary>The day a person was born; null if not known.</summary>
    public virtual DateOnly? Born(PersonId person) => null;

    /// <summary>The day a person joined; null if not known.</summary>
    public abstract DateOnly? Joined(PersonId person);

    /// <summary>Loyalty in [0,1]; 0 where the record alone is looked at.</summary>
    public abstract double Loyalty(PersonId from, PersonId to);

    /// <summary>
    /// The living head to whom a person's tie is strongest and at least the parameter weakest_tie; a head is their own patron; nobody if
    /// there is none.
    /// </summary>
    public abstract PersonId Patron(PersonId person);

    /// <summary>Those, other than heads, whom the scenario ties to a head from before the first day; none where the record alone is looked at.</summary>
    public virtual ReadOnlySpan<PersonId> OldFollowers(PersonId head) => [];

    /// <summary>Whether a document has been shown to an organ.</summary>
    public abstract bool Heard(DocumentId document, OrganId audience);

    /// <summary>Whether a document has been handed over at all.</summary>
    public abstract bool Delivered(DocumentId document);

    /// <summary>Whether its custodian has decided who hears it: every telling after the handing-over is that decision.</summary>
    public abstract bool Settled(DocumentId document);

    /// <summary>What a person's best seat is worth over the highest rank there is, in [0,1]; 0 where the record alone is looked at.</summary>
    public virtual double RankOf(PersonId person) => 0;

    /// <summary>Visible standing of a person in [0,1]; 0 where the record alone is looked at.</summary>
    public virtual double EsteemOf(PersonId person) => 0;

    /// <summary>Esteem in [0,1] after what the onlooker has heard; 0 where the record alone is looked at.</summary>
    public virtual double Prestige(PersonId seenBy, PersonId of) => 0;

    /// <summary>Position of a person on an issue (0-based), in [-1,1]; 0 where the record alone is looked at.</summary>
    public virtual double Position(PersonId person, int issue) => 0;

    /// <summary>What those who bargain over an issue would agree on now; the current policy if nobody does.</summary>
    public virtual double BargainingOutcome(int issue) => 0;

    /// <summary>Expected share in [0,1] of the decisive body's votes that follows a head; 0 where the record alone is looked at.</summary>
    public virtual double FollowingOf(PersonId head) => 0;

    /// <summary>Share in [0,1] of the whole membership that leans to a head; 0 where the record alone is looked at.</summary>
    public virtual double LeaningTo(PersonId head) => 0;

    /// <summary>P(carried) of the best motion any rival could now move to remove a head, in [0,1]; 0 where the record alone is looked at.</summary>
    public virtual double Exposure(PersonId head) => 0;

    /// <summary>Mean responsibility in [0,1] of a head for the divisions in which they voted; 0 where the record alone is looked at.</summary>
    public virtual double Responsibility(PersonId head) => 0;

    /// <summary>How many ordinary members the branches have together; 0 where the record alone is looked at.</summary>
    public virtual double Members => 0;

    /// <summary>Alive and able to act.</summary>
    public bool IsActive(PersonId person) => StandingOf(person) is Standing.Member;

    /// <summary>Alive.</summary>
    public bool IsAlive(PersonId person) => StandingOf(person) is not Standing.Dead;
}
