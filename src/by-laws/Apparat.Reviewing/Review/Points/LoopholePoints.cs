namespace Apparat.Reviewing;

/// <summary>The loopholes that the learned reader suspects. Each is only a question. A yes to one on a power gives that power its row.</summary>
internal sealed class LoopholePoints(ReviewContext rules, OrganId board)
{
    private const int MostSentences = 3;

    private readonly Rulebook _book = rules.Rows.Book;

    /// <summary>A loophole that another point tells is left out, but after a yes only if that point is stated.</summary>
    public IEnumerable<Point> Beside(IEnumerable<Point> others)
    {
        // The quorum of the board says nothing of that of the members, nor a minority's veto of whom the board may admit.
        var told = others
            .Where(other => !other.IsCommon && (other.Rule, other.Body) != ("MTG002", board) && other.Key != "CAP008:minority")
            .Select(other => (other.Key, other.IsQuestion))
            .Concat(rules.Slips.Select(slip => (Key: slip.Rule.Id, IsQuestion: false)))
            .SelectMany(other => LoopholeTable.Behind(other.Key), (other, kind) => (Kind: kind, other.IsQuestion))
            .ToLookup(other => other.Kind, other => other.IsQuestion);
        return from kind in LoopholeScorer.All
            where told[kind].All(isQuestion => isQuestion && rules.VerdictOn(LoopholeKey.Of(kind)) is not null)
            where kind != Loophole.Newcomers || _book.Find<WaitRow>(BodyIds.Members) is not { Length.Count: > 0 }
            let holders = ConfirmedHolders(kind)
            where holders is not []
            let sentences = SentencesOn(kind, holders)
            where sentences is not []
            select Of(kind, sentences, holders);
    }

    // Null unless a person has said who has the power. That outranks their yes to a loophole, as it does on the page.
    private List<PowerRow>? ConfirmedHolders(Loophole kind)
    {
        if (DecisionOf(kind) is not [_, ..] decision || !LoopholeQuestionPicker.Facts.TryGetValue(kind, out var question))
            return null;
        return rules.Rows.On(AnswerRows.KeyOf(question)).IsConfirmed ? [.. _book.Powers(decision).Where(CanHarmVoters)] : null;

        bool CanHarmVoters(PowerRow way) =>
            _book.RoleOf(way.Key.Body) is not (BodyIds.Automatic or BodyIds.Outside)
            && !_book.IsElectorate(way.Key.Body)
            && !_book.LimitsOf(way).SparesVoters;
    }

    private List<string> SentencesOn(Loophole kind, List<PowerRow>? holders)
    {
        var suspected = rules.SentencesOn(kind).Union(kind == Loophole.Appointing ? AppointedSeats() : []).ToList();
        var confirmed = (holders ?? []).SelectMany(power => power.Sources).Select(cited => cited.Id).Distinct().ToList();
        return [.. (suspected is [] || confirmed is [] ? suspected : confirmed).Take(MostSentences)];
    }

    private Point Of(Loophole kind, List<string> sentences, List<PowerRow>? holders)
    {
        var read = holders
            ??
            [
                .. _book
                    .Rows.OfType<PowerRow>()
                    .Where(power => DecisionOf(kind) is var decision && (decision is "" || power.Id == decision))
                    .Where(power => power.Sources.Any(cited => cited.Id == sentences[0])),
            ];
        var suspicion = rules.SuspicionOf(kind);
        var point = Point.Of(rules, LoopholeKey.Of(kind), LoopholeTable.KindOf(kind), board, sentences);
        return point with
        {
            Grade = LoopholeTable.GradeOf(kind),
            Actor = SoleHolderOf(read) ?? point.Actor,

            Rows =
            [
                .. read.Where(power =>
                    power.Id == DecisionOf(kind) && _book.LimitsOf(power).SeemsToSpareVoters && (power.IsSure || power.Id != RuleIds.Admit)
                ),
                new Doubt(Math.Clamp(suspicion.Chance, 0.01, 0.99)) { FailsQuoteCheck = suspicion.FailsQuoteCheck },
            ],
            // An appeal to the members takes the harm out of an expulsion, and their right to nominate out of a committee's.
            IsUsual = kind switch
            {
                Loophole.Expelling => CanMembersHearAppeals,
                Loophole.Nominators => CanMembersNominate || HasOpenFloor(),
                _ => false,
            },
        };
    }

    // The reader of loopholes does not say who acts. The rows of the same sentence may.
    private string? SoleHolderOf(List<PowerRow> powers) =>
        powers.Select(power => power.Key.Body).Except([BodyIds.Members, BodyIds.Automatic]).ToList() is [var holder]
        && _book.Find<BodyRow>(holder) is not null
            ? new PowerWording(_book).Holder(holder)
            : null;

    private bool HasOpenFloor() =>
        rules
            .Document.On(new([TopicPhrase.Nomination, TopicPhrase.OpenFloor]))
            .Except(rules.Document.On(new([TopicPhrase.ClosedFloor])))
            .Any();

    // The decision whose row may limit it; empty if there is none.
    private static string DecisionOf(Loophole kind) =>
        kind switch
        {
            Loophole.Expelling => RuleIds.Expel,
            Loophole.Admitting => RuleIds.Admit,
            Loophole.Amending => RuleIds.Amend,
            Loophole.Purging or Loophole.Removing => RuleIds.Remove,
            Loophole.Vetting => RuleIds.Vet,
            _ => "",
        };

    // A motion that is being tried adds its appeal to the scenario, and to no row.
    private bool CanMembersHearAppeals =>
        _book.Powers(RuleIds.Appeal).Any(appeal => _book.IsElectorate(appeal.Key.Body))
        || rules.Charter.Norms<AppealNorm>().Any(appeal => rules.AreMembers(appeal.Norm.By));

    private bool CanMembersNominate => _book.Powers(RuleIds.Nominate).Any(way => way is { Key.Body: BodyIds.Members, IsSure: true });

    // The sentences by which those in office fill seats beside the elected ones, with nobody else's consent.
    private IEnumerable<string> AppointedSeats()
    {
        if (_book.SeatsOf(BodyIds.Board) is { IsGiven: true } seats)
            return from share in seats.Groups
                where
                    share is { By.IsInsider: true, Consent: null or { IsInsider: true } }
                    && seats.Choosers.Any(chooser => !chooser.IsInsider)
                from sentence in share.Source is { } own ? [own] : seats.Sources
                select sentence.Id;
        var elections = _book.Powers(RuleIds.Elect).Where(way => way.IsSure).ToList();
        return from way in elections
            where _book.ChooserOf(way.Key.Body).IsInsider && elections.Exists(other => other.Key.Body == BodyIds.Members)
            from sentence in way.Sources
            select sentence.Id;
    }
}
