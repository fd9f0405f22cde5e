namespace Apparat.Model;

/// <summary>Seat filling: seats to be filled, as the word that fills them sees it. One instance per worker, reused.</summary>
public abstract class Ballot
{
    /// <summary>The seats to fill.</summary>
    public abstract ReadOnlySpan<Seat> Open { get; }

    /// <summary>What can be seen.</summary>
    public abstract Situation Now { get; }

    /// <summary>Whether a tail decides for this seat: the engine's own draw on its share.</summary>
    public abstract bool Decides(Provision tail, Seat seat);

    /// <summary>The pick of an organ that acts through its head, with the credit that goes with it; nobody if there is no head or no candidate.</summary>
    public abstract PersonId Named(OrganId by, Seat seat);

    /// <summary>
    /// The pick of that member of a body in whose part the seat lies, each having as many neighbouring seats as the others; nobody if
    /// their place is empty or they cannot act.
    /// </summary>
    public abstract PersonId NamedByItsMember(OrganId tier, Seat seat);

    /// <summary>
    /// The pick of electors voting between persons. Where a majority is asked for and nobody has it, the two who lead are voted on again; without
    /// one most votes win.
    /// </summary>
    public abstract PersonId Voted(OrganId by, Seat seat, Majority? majority);

    /// <summary>Keeps a seat to be filled together with others: see <see cref="NextElected"/>.</summary>
    public abstract void PutTogether(Seat seat);

    /// <summary>The next of the seats put together, and its winner. The papers are counted at the first call.</summary>
    /// <returns>False if all of them have been handed out.</returns>
    public abstract bool NextElected(OrganId by, ElectionCount count, out Seat seat, out PersonId winner);

    /// <summary>The pick of the branch's own members for the seat that leads it.</summary>
    public abstract PersonId ChosenByBranch(Seat seat);

    /// <summary>One of the eligible by lot.</summary>
    public abstract PersonId Lot(Seat seat);

    /// <summary>The one who has sat longest in a body and may take the seat.</summary>
    public abstract PersonId Senior(OrganId body, Seat seat);

    /// <summary>Whether a body meets within some days, this turn included.</summary>
    public abstract bool MeetsWithin(OrganId body, int days);

    /// <summary>Whether a body agrees to a person taking the seat.</summary>
    public abstract bool Agrees(Decision by, Seat seat, PersonId person);

    /// <summary>Seats the person; the credit of the last naming or vote goes with it. Nobody leaves the seat empty.</summary>
    public abstract void Take(Seat seat, PersonId winner);

    /// <summary>For a counted body: delegates sent by the branches these seats lead, the provision's share of them following the seat's head.</summary>
    public abstract void Delegate(OrganId leaders, OrganId body, Provision by, bool byLot);
}

/// <summary>Office routine: what the head of an organ does month by month without a motion.</summary>
internal abstract class Routine
{
    /// <summary>What can be seen.</summary>
    public abstract Situation Now { get; }

    /// <summary>
    /// Remove the disloyal: directed removal: raises the hazard of each seat of the target by the rate, more for those not the head's own, as their capacity
    /// allows.
    /// </summary>
    public abstract void Weed(OrganId maker, OrganId target, double rate);

    /// <summary>Publishes for the branches an organ leads: leanings move by the rate toward the head whose organ publishes, or their patron.</summary>
    public abstract void Publish(OrganId publisher, OrganId leaders, double rate);

    /// <summary>Publishes for the branches an organ leads with equal room for every contender who is still a member.</summary>
    public abstract void PublishForAll(OrganId leaders, double rate);

    /// <summary>Take over followers: lets the head of an organ come to be owed, month by month, what is owed to someone who cannot act.</summary>
    /// <param name="keeper">The body whose head controls access to the person.</param>
    /// <param name="person">The one who cannot act.</param>
    /// <param name="rate">Part of what is owed that passes from one to the other in a month.</param>
    public abstract void Shield(OrganId keeper, PersonId person, double rate);

    /// <summary>Lets a document that was handed over and withheld leak to the widest audience, with a probability a turn.</summary>
    public abstract void Leak(DocumentId document, double rate);

    /// <summary>Lets each expelled head offer to recant, with a probability a turn.</summary>
    public abstract void Recant(double rate);

    /// <summary>Lets the holder of an office offer to resign, where they expect to be refused; a refusal raises their esteem.</summary>
    /// <param name="to">The body that decides, as the tails of the power say.</param>
    /// <param name="rate">How often they think of it, a probability a turn.</param>
    /// <param name="stake">What losing it would cost them, over the highest rank.</param>
    /// <param name="confidence">Part of the esteem still to be had that a refusal gives them.</param>
    public abstract void OfferResignation(OrganId office, OrganId to, double rate, double stake, double confidence);

    /// <summary>Enrols members in every branch: a share of those it has. Recruits defer to the head whom the branch's leader follows.</summary>
    /// <param name="by">Who enrols them; an office in which nobody can act enrols nobody.</param>
    /// <param name="growth">Share of the members, a turn.</param>
    /// <param name="deference">Part of the recruits, in [0,1], who lean as their leader does; the others lean as members do.</param>
    public abstract void Enrol(OrganId by, double growth, double deference);

    /// <summary>Others ask to join a body of ordinary members, and wait until somebody admits them.</summary>
    /// <param name="members">The body.</param>
    /// <param name="rate">How many, as a share of its members, a turn.</param>
    public abstract void Apply(OrganId members, double rate);

    /// <summary>Others join a body of ordinary members at their own wish; they lean as its members do.</summary>
    /// <param name="members">The body.</param>
    /// <param name="rate">How many, as a share of its members, a turn.</param>
    public abstract void Join(OrganId members, double rate);
}

/// <summary>Simulation actions: what words can do to a run; trace, stakes and fingerprint are made of these.</summary>
public abstract class WorldEdit
{
    /// <summary>Empties a seat.</summary>
    public abstract void Vacate(Seat seat);

    /// <summary>Seats a person.</summary>
    public abstract void Place(PersonId person, Seat seat);

    /// <summary>Seats a person in a body or office whatever the rules say, and makes room if it is full.</summary>
    public virtual void Install(PersonId person, OrganId organ) { }

    /// <summary>Empties the seat that a person holds in a body or in one of its parts, if any.</summary>
    public virtual void Unseat(PersonId person, OrganId organ) { }

    /// <summary>Set status: changes where a person stands; the dead and the expelled leave their seats.</summary>
    public abstract void Stand(PersonId person, Standing now);

    /// <summary>Show document: shows a document to an organ's members.</summary>
    public abstract void Tell(DocumentId document, OrganId audience);

    /// <summary>Moves policy on an issue.</summary>
    public abstract void Steer(int issue, double position);

    /// <summary>Moves the opinion of everyone but the faction leaders on an issue, towards 1 or towards -1.</summary>
    public virtual void ShiftOpinion(IssueId issue, Parameter distance, bool up) { }

    /// <summary>Puts a person's view on one side of an issue, as far from 0 as it was.</summary>
    public virtual void TurnView(PersonId person, IssueId issue, bool up) { }

    /// <summary>Changes an organ's size; new seats stay open for the person who fills them, or are filled at once by lot.</summary>
    public abstract void Resize(OrganId organ, int seats, bool byLot = false);

    /// <summary>Puts another rule in the place of a clause.</summary>
    public abstract void Rule(ClauseId clause, Rule rule);

    /// <summary>Takes the force from a clause: its references decide from now on.</summary>
    public abstract void Strike(ClauseId clause);

    /// <summary>Calls a meeting.</summary>
    public abstract void Call(OrganId meeting, Turn when);

    /// <summary>Enrols members in a branch (0-based); -1 for all in proportion.</summary>
    /// <param name="branch">The branch.</param>
    /// <param name="members">How many.</param>
    /// <param name="deference">Part of them, in [0,1], who lean as the branch's leader does; nobody if null.</param>
    public abstract void Enrol(int branch, double members, Parameter? deference = null);

    /// <summary>Takes into a body of ordinary members all who have asked to join it.</summary>
    /// <param name="members">The body.</param>
    /// <param name="by">Who has them admitted.</param>
    /// <param name="deference">Part of them, in [0,1], who lean to the sponsor's patron; the others lean as members do.</param>
    public virtual void Admit(OrganId members, PersonId by, Parameter deference) { }

    /// <summary>Has a document read to its widest audience, as soon as that meets.</summary>
    public virtual void TellAll(DocumentId document) { }

    /// <summary>Shows part of a document to an organ's members: that part of its damage reaches them.</summary>
    public virtual void TellPart(DocumentId document, OrganId audience, Parameter part) => Tell(document, audience);

    /// <summary>Lets it be known that a document exists and is withheld: those who have not heard it suspect part of the worst.</summary>
    public virtual void Suspect(DocumentId document, Parameter part) { }

    /// <summary>Lowers a person's standing without taking a seat from them.</summary>
    /// <param name="person">Who.</param>
    /// <param name="standing">What it costs them for those who vote, over the highest rank.</param>
    /// <param name="esteem">Part of their visible standing that they lose, in [0,1].</param>
    public virtual void Reprove(PersonId person, double standing, double esteem) { }

    /// <summary>Takes a person's vote and powers away for a time, and leaves them their seats.</summary>
    /// <param name="person">Who.</param>
    /// <param name="length">For how long; null for good.</param>
    public virtual void Suspend(PersonId person, Period? length) { }

    /// <summary>
    /// Takes an expelled person back on terms: they give up that part of their esteem, of their positions, and of what their followers
    /// owe them.
    /// </summary>
    public virtual void Readmit(PersonId person, double terms) { }

    /// <summary>Adds a document's call to remove an office-holder. The more followers the holder has, the likelier this is.</summary>
    /// <param name="document">The document.</param>
    /// <param name="alarm">How fast the likelihood rises with the following: 1 - exp(-alarm following).</param>
    public virtual void Append(DocumentId document, Parameter alarm) { }

    /// <summary>The holder of an office puts a share of a body's seats at risk; its members feel that risk times their aversion.</summary>
    public virtual void Threaten(OrganId office, OrganId body, double share, Parameter aversion) { }

    /// <summary>What can be seen while editing.</summary>
    public abstract WorldView Now { get; }
}
