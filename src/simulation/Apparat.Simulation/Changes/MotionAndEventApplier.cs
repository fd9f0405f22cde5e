namespace Apparat.Simulation;

/// <summary>Carries out what words do to a run, each change through the mechanism that owns it.</summary>
internal sealed class MotionAndEventApplier(
    CompiledScenario compiled,
    SettledQuestionsAndBans precedents,
    BodyResizer bodySizes,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    LoyaltyTable loyalties,
    MeetingSchedule sittings,
    BranchMembership membership,
    NewMemberCohorts newcomers,
    DocumentsHeardInPart hearsay,
    PostscriptAppender postscripts,
    ConflictMemory struggle,
    OpinionDynamics opinions,
    TieEditor tieBook,
    Suspensions suspensions,
    SeatEditor seatEditor,
    CandidateFinder candidates,
    Situation scene
) : WorldEdit
{
    public override WorldView Now => scene;

    public override void Vacate(Seat seat) => seatEditor.Vacate(seat);

    public override void Place(PersonId person, Seat seat) => seatEditor.Place(person, seat);

    public override void Install(PersonId person, OrganId organ)
    {
        if (scene.IsAlive(person))
            seatEditor.Install(person, organ.Index);
    }

    public override void Unseat(PersonId person, OrganId organ)
    {
        foreach (var seat in compiled.MemberSeats[organ.Index])
        {
            if (seats.Holder[seat] == person.Index)
                seatEditor.Empty(seat);
        }
    }

    public override void Tell(DocumentId document, OrganId audience) => hearsay.Read(document, audience);

    public override void TellAll(DocumentId document) => hearsay.ReadToAll(document);

    public override void Call(OrganId meeting, Turn when) => sittings.Call(meeting, when);

    public override void Stand(PersonId person, Standing now)
    {
        var p = person.Index;
        if (population.Standing[p] == now)
            return;
        population.SetStanding(p, now);
        journal.Note(FingerprintEventKind.StandingChanged, compiled.PersonKey[p], (ulong)now);
        journal.Tell(
            new TraceEntry(new Turn(clock.Turn), TraceKind.Stood, person, new PersonId(journal.Hand), default, journal.Means, (double)now)
        );
        if (now is not (Standing.Dead or Standing.Expelled or Standing.Exiled))
            return;
        while (seats.Of(p).Length > 0)
            seatEditor.Empty(seats.Of(p)[0]);
        if (now == Standing.Dead)
            tieBook.After(new Deed(DeedKind.Died, person, PersonId.None, 1));
        else if (now == Standing.Exiled)
            tieBook.After(new Deed(DeedKind.Exiled, person, PersonId.None, 1));
    }

    public override void TellPart(DocumentId document, OrganId audience, Parameter part)
    {
        if (draws[part] is < 1 and var heard)
            hearsay.Tell(document.Index, audience.Index, heard);
        else
            Tell(document, audience);
    }

    public override void Suspect(DocumentId document, Parameter part) => hearsay.Suspect(document.Index, draws[part]);

    public override void Reprove(PersonId person, double standing, double esteem)
    {
        if (esteem <= 0)
            return;
        tieBook.Esteem(person, -Math.Min(1, esteem) * population.TraitOf(person.Index, Trait.Prestige));
        journal.Note(FingerprintEventKind.Esteemed, compiled.PersonKey[person.Index], BitConverter.DoubleToUInt64Bits(esteem));
    }

    public override void Suspend(PersonId person, Period? length)
    {
        Stand(person, Standing.Suspended);
        suspensions.Begin(person.Index, length);
    }

    public override void Readmit(PersonId person, double terms)
    {
        var p = person.Index;
        var head = p < compiled.People ? compiled.HeadOf[p] : -1;
        Stand(person, Standing.Member);
        Reprove(person, 0, terms);
        opinions.Conform(p, terms);
        if (head < 0)
            return;
        struggle.Recants(head) = false;
        foreach (var follower in tieBook.People)
            tieBook.Scale(follower, person, 1 - terms);
        if (journal.Hand >= 0 && journal.Hand != p)
            tieBook.Credit(person, new PersonId(journal.Hand), terms);
    }

    public override void ShiftOpinion(IssueId issue, Parameter distance, bool up)
    {
        precedents.Reopen(issue.Index);
        opinions.Shift(issue.Index, up ? draws[distance] : -draws[distance]);
    }

    public override void TurnView(PersonId person, IssueId issue, bool up) => opinions.Turn(person.Index, issue.Index, up ? 1 : -1);

    public override void Steer(int issue, double position)
    {
        opinions.SetPolicy(issue, position);
        journal.Note(FingerprintEventKind.PolicyMoved, (ulong)issue, BitConverter.DoubleToUInt64Bits(opinions.Policy[issue]));
        journal.Tell(
            new TraceEntry(
                new Turn(clock.Turn),
                TraceKind.Steered,
                PersonId.None,
                PersonId.None,
                default,
                default,
                opinions.Policy[issue],
                0,
                issue
            )
        );
    }

    public override void Resize(OrganId organ, int size, bool byLot = false)
    {
        var o = organ.Index;
        var most = compiled.SeatsOf(o);
        var before = seats.Size[o];
        bodySizes.Change(o, most > 0 ? Math.Clamp(size, 0, most) : size);
        membership.FoundBranches();
        for (var k = before; byLot && k < Math.Min(size, most); k++)
        {
            var seat = new Seat(organ, k);
            if (candidates.Lot(seat, rule: null) is { IsNone: false } person)
                Place(person, seat);
        }
    }

    public override void Threaten(OrganId office, OrganId body, double share, Parameter aversion)
    {
        var (holder, felt) = (new PersonId(seats.HolderOf(office.Index)), Math.Min(1, share * draws[aversion]));
        foreach (var member in scene.Holders(body))
        {
            if (!member.IsNone && felt > 0)
                tieBook.After(new Deed(DeedKind.Threatened, member, holder, felt));
        }
    }

    public override void Append(DocumentId document, Parameter alarm) => postscripts.Append(document.Index, draws[alarm]);

    public override void Rule(ClauseId clause, Rule rule)
    {
        var next = compiled.Rules[compiled.RuleOf(rule)];
        rulebook.Replace(clause, next);
        journal.Note(FingerprintEventKind.ClauseChanged, Key.Of(clause.Text), next.Key);
    }

    public override void Strike(ClauseId clause)
    {
        rulebook.Strike(clause);
        journal.Note(FingerprintEventKind.ClauseChanged, Key.Of(clause.Text), 0);
    }

    public override void Enrol(int branch, double members, Parameter? deference = null)
    {
        membership.Enrol(branch, members, deference is null ? 0 : draws[deference]);
        journal.Note(FingerprintEventKind.BranchCounted, (ulong)(branch + 1), BitConverter.DoubleToUInt64Bits(members));
    }

    public override void Admit(OrganId members, PersonId by, Parameter deference)
    {
        var head = by.IsNone ? -1 : loyalties.PatronOf(by.Index);
        var joined = newcomers.Admit(members.Index, head, draws[deference]);
        journal.Note(FingerprintEventKind.Joined, compiled.Organs[members.Index].Key, BitConverter.DoubleToUInt64Bits(joined));
        journal.Tell(new TraceEntry(new Turn(clock.Turn), TraceKind.Joined, PersonId.None, by, members, journal.Means, Math.Round(joined)));
    }
}
