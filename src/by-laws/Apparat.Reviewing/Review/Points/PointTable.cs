namespace Apparat.Reviewing;

/// <summary>The title, effect and fix of each lint rule. Among points of one grade, this is their order.</summary>
internal static class PointTable
{
    private const string Tenth = "Let a tenth of the members demand a meeting, and call it themselves if they are ignored.";
    private const string FullNotice = "Require that every voter is sent the full text of a change well before the vote.";

    public static OrderedDictionary<string, PointKind> Kinds { get; } =
        new()
        {
            ["CAP017"] = new(
                "{actor} alone can {remove} members of {body}",
                "No vote is needed. Those who disagree with that one person risk their seats.",
                "Leave removal to the people who elect."
            )
            {
                Question = "Does it take effect without a vote?",
                Remark = "{actor} alone can {remove} some members of {body}, though the rules limit that power",
                NeedsFreeHand = true,
            },
            ["CAP001"] = new(
                "{body} can choose {its} own successors",
                "They can give those seats to allies, who then choose the next ones.",
                "Let people outside {body} elect most of its members."
            )
            {
                Question = "Is that how the ordinary seats are filled, and not only vacancies?",
                Remark = "{body} can add to {its} own ranks without anybody else's vote",
            },
            ["CAP001:seats"] = new(
                "{insiders' seats}",
                "That is a majority. These seats can go to friends without an election.",
                "Keep the appointed seats to fewer than half, and have the others elected."
            )
            {
                Gravity = PointKind.Worst,
            },
            ["CAP001:chair"] = new(
                "{actor} alone chooses who sits on {body}",
                "One person can give the seats to friends, and leave out every critic.",
                "Let the members elect {body}."
            )
            {
                Question = "Is their choice final?",
            },
            ["CAP002"] = new(
                "{all bodies} can choose one another",
                "Each can pick allies for the next, who then owe their seats to those whom they choose.",
                "Let people who do not depend on the winners choose one of these bodies, or name its candidates."
            )
            {
                Question = "Does each of them have a say in who sits on the other, with no way around it?",
            },
            ["CAP016"] = new(
                "a bare majority of {body} can {remove} colleagues who disagree",
                "They can unseat their critics one by one.",
                "Require a higher majority and a stated reason."
            )
            {
                Question = "Are they the only judges of whether there is a reason?",
                FixBesidePatron = "Require a stated reason, and let the person be heard first.",
                Basis = Basis.Figure,
                NeedsFreeHand = true,
            },
            ["CAP003"] = new(
                "{actor} can {remove} opponents before an election",
                "{They} can shut out those who lead a challenge.",
                "Give a right of appeal to the members, and let the person keep their vote until it is decided."
            )
            {
                Question = "Can a voting member lose their vote before the members have had a say?",
                Remark = "{actor} can {remove} members, though the rules limit that power",
                AlsoNeeds = [RuleIds.Elect, RuleIds.Appeal],
                NeedsFreeHand = true,
            },
            ["CAP007"] = new(
                "{body} can rewrite these rules without anybody else's vote",
                "{They} could lift the limits that these rules put on them.",
                "Let a change take effect only after approval by {others}."
            )
            {
                Question = "Is their vote all that it takes?",
                NeedsFreeHand = true,
            },
            ["CAP007:approved"] = new(
                "{body} can rewrite these rules without a vote of {others}",
                "With that approval, they could lift the limits that these rules put on them.",
                "Let a change take effect only after approval by {others} too."
            )
            {
                Question = "Can such a change take effect without a vote of {others}?",
                NeedsFreeHand = true,
            },
            ["CAP007:alone"] = new(
                "{body} can rewrite these rules with few votes",
                "A narrow majority, or a thin meeting, could change how the seats are filled.",
                "Require the votes of more of {body}, counting the absent too."
            )
            {
                Question = "Is their vote all that it takes?",
                Remark = "{body} can change these rules on {its} own",
                FixBesidePatron = "Let a change take effect only after approval by people whom {patron} cannot choose.",
                NeedsFreeHand = true,
            },
            ["LAW001"] = new(
                "{finding}",
                "The law prevails, and this review follows it. People who read only the clause are misled.",
                "Change the clause to match the law, if that law applies to you and is still in force."
            )
            {
                Basis = Basis.Figure,
            },
            ["CAP008"] = new(
                "{actor} can choose the voters by deciding who may join",
                "Before an election, they can turn away likely opponents and let in friends.",
                "Let a refused applicant appeal to the members, and make new members wait before they vote."
            )
            {
                Question = "Can {actor} refuse an applicant who qualifies?",
                Remark = "{actor} can decide who becomes a member",
                AlsoNeeds = [RuleIds.Elect],
                NeedsFreeHand = true,
            },
            ["CAP008:minority"] = new(
                "a minority of the members can keep an applicant out",
                "They can turn away likely opponents.",
                "Let a majority of the votes admit a member."
            )
            {
                Question = "Can they refuse an applicant who qualifies?",
            },
            ["CAP009"] = new(
                "a group of newcomers could join and decide an election",
                "They can join just before it, and outvote the members who usually come.",
                "Make new members wait before they vote."
            )
            {
                Question = "Can somebody join without anybody's approval and vote straight away?",
                Remark = "new members can vote at once, so a group could join just before an election",
                Lacks = ByLawTopic.Waiting,
            },
            ["CAP012"] = new(
                "a simple majority can rewrite the rules",
                "A side that is only just ahead can change the rules for the next election.",
                "Require two thirds of the votes."
            )
            {
                Question = "Is that one vote all that it takes?",
                FixBesidePatron = FullNotice,
                Basis = Basis.Figure,
                Gravity = LoopholeReading.Slight,
            },
            ["MTG005"] = new(
                "{no clause} lets {body} force a meeting",
                "They must wait for the next regular meeting, unless those in office call one.",
                Tenth
            )
            {
                Question = "Are the rules silent on a meeting at the members' request?",
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Calling,
                AlsoNeeds = [RuleIds.Elect],
            },
            ["TEN001"] = new(
                "{no clause} lets {actor} remove {one of body}",
                "Unless the law gives them that power, somebody whom they no longer trust can stay until the term ends.",
                "Let {actor} remove those they chose, by a vote with notice."
            )
            {
                Question = "Is that so, also under a name such as recall or no confidence?",
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Removal,
                AlsoNeeds = [RuleIds.Elect],
                Gravity = LoopholeReading.Slight,
            },
            ["TEN002"] = new(
                "{no clause} sets a term for {one of body}",
                "Once they are chosen, they can say that no new choice is due, and stay.",
                "Set a term of office, and let those who choose them also remove them."
            )
            {
                Question = "Can they stay without being chosen again?",
                FixBesidePatron = "Set a term of office.",
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Term,
                AlsoNeeds = [RuleIds.Elect],
            },
            ["GAP004"] = new(
                "{no clause} sets a quorum for {body}",
                "Unless the law sets a quorum, a handful of people at a meeting can decide for everyone.",
                "Say what share of {body} must take part."
            )
            {
                Question = "Are the rules silent on how many of {body} must take part?",
                FixBesidePatron = "Set a quorum that {patron} cannot block by keeping people away.",
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Quorum,
                Gravity = LoopholeReading.Slight,
            },
            ["MTG002"] = new(
                "a few people can decide for {body}",
                "If the others stay away, those who come can carry a motion that binds everyone.",
                "Raise the quorum, and state it as a share of the members."
            )
            {
                Question = "Is this the quorum of {body} for ordinary decisions?",
                Remark = "a meeting of {body} can decide with a small part of its members",
                FixBesidePatron = "Raise the quorum only so far that {patron} cannot block it by keeping people away.",
                Basis = Basis.Figure,
            },
            ["MTG002:amending"] = new(
                "a small meeting of {body} can rewrite the rules",
                "Those who come can change the rules for everyone who stayed away.",
                "Raise the quorum, at least for a change of these rules."
            )
            {
                Question = "Can a meeting of {body} with no more than its ordinary quorum change these rules?",
                FixBesidePatron = FullNotice,
                Basis = Basis.Figure,
            },
            ["MTG002:high"] = new(
                "low turnout can leave {body} unable to decide anything",
                "Without their quorum they cannot elect or remove anybody, or even lower the quorum.",
                "Let a second meeting decide with fewer people."
            )
            {
                Question = "Does every meeting need that many people?",
                Basis = Basis.Figure,
                Lacks = ByLawTopic.FailedMeeting,
            },
            ["MTG002:matter"] = new("a vote under {clause} has its own quorum, which may be hard to reach") { Basis = Basis.Words },
            ["MTG002:insiders"] = new(
                "{body} can make up most of the quorum of a meeting of {others}",
                "If they are voting members and most others stay away, they can decide in the name of all.",
                "Count only members who are not on {body} towards the quorum."
            )
            {
                Question = "Do the people on {body} count towards that quorum?",
            },
            ["CAP015"] = new(
                "{body} can dissolve the organisation too easily",
                "No later election can undo that.",
                "Leave dissolution to the members, and make it the hardest decision of all."
            )
            {
                FixBesidePatron = "Leave dissolution to the members.",
                Question = "Is that one vote all that it takes?",
            },
            ["BAL004"] = new(
                "one person with enough proxies can outvote a whole meeting",
                "Somebody who collects the votes of absent members can outvote those who came and heard the debate.",
                "Limit how many proxies one person may hold."
            )
            {
                Question = "May one person hold any number of proxies in a meeting of {body}?",
                Remark = "one person can collect many proxies, which the law allows",
                Lacks = ByLawTopic.ProxyLimit,
                Gravity = LoopholeReading.Slight,
            },
            ["MTG010"] = new(
                "it takes too many members to demand a special meeting",
                "A minority with a complaint can hardly gather so many, and must wait for the regular meeting.",
                Tenth
            )
            {
                Question = "Is that the only way for members to get a meeting?",
                Basis = Basis.Figure,
            },
            ["TEN004"] = new(
                "{body} can control appeals against {its} own decisions",
                "A critic's appeal goes to the same people, or to people they chose.",
                "Have appeals heard by the members, or by people drawn by lot."
            )
            {
                Question = "Are appeals against {body} heard by the same people, or by people they chose?",
                Basis = Basis.Words,
            },
            ["BAL001"] = new(
                "only {actor} can name candidates for {body}",
                "They can name allies and leave out every critic.",
                "Let a few voters nominate a candidate together."
            )
            {
                Question = "Does every candidate for {body} need the backing of {actor}?",
                Lacks = ByLawTopic.Nomination,
            },
            ["BAL002"] = new(
                "{body} can control who counts the votes in {its} own election",
                "In a close race, a few doubtful ballots decide who wins.",
                "Let the voters choose tellers who are not candidates."
            ),
            ["MTG001"] = new(
                "absent members count as votes against a motion under {clause}",
                "The motion can fail even if all who come vote for it.",
                "Count only the votes cast, and rely on notice and a quorum."
            )
            {
                Question = "Does it take that share of all members, present or not?",
                Basis = Basis.Words,
            },
            ["MTG003"] = new(
                "after one failed meeting, a handful of people can decide for {body}",
                "If 3 people come to the second meeting, 2 of them can carry an ordinary motion.",
                "Keep a lower quorum for the second meeting, but set a minimum, such as half the usual one."
            )
            {
                Question = "If a meeting of {body} is called again, are three people enough to decide?",
                Remark = "a meeting of {body} that is called again needs fewer people",
            },
            ["CAP006"] = new(
                "seats on {body} can be handed on without an election",
                "Each time somebody resigns, {actor} can pick a successor who stays for the rest of the term.",
                "Let an appointment last only until the voters next meet."
            )
            {
                Question = "Does somebody who is appointed to a vacancy on {body} stay for the rest of the term?",
                Remark = "{actor} can fill empty seats between elections, which gives those people a head start",
                AlsoNeeds = [RuleIds.Elect],
                NeedsFreeHand = true,
            },
            ["CAP006:dismissing"] = new(
                "{actor} can remove people whom {others} elected",
                "{They} can unseat somebody who disagrees.",
                "Leave removal to the people who elect, or let them fill the seat."
            )
            {
                Question = "Is the removal final without a vote of {others}?",
                Remark = "{actor} can remove some members of {body}, though the rules limit that power",
                AlsoNeeds = [RuleIds.Elect],
                NeedsFreeHand = true,
            },
            ["CAP004"] = new(
                "{actor} can fill vacancies among those who choose {actor}",
                "Each empty seat on {body} can go to an ally.",
                "Let those who choose {body} fill its vacancies too."
            )
            {
                Basis = Basis.Words,
                NeedsFreeHand = true,
            },
            ["CAP005"] = new(
                "a majority can add seats to {body} and fill them with friends",
                "That turns a narrow majority into a safe one.",
                "Fix the number of seats, or make it harder to change than an ordinary decision."
            )
            {
                Question = "Can {actor} fill a new seat without an election?",
                Remark = "{actor} can change the number of seats on {body}",
                FixBesidePatron = "Fix the number of seats.",
            },
            ["INF003"] = new(
                "{actor} can keep a motion off the agenda of {body}",
                "Its supporters have no right under these rules to have it debated.",
                "Give the meeting a way to add an item."
            )
            {
                Lacks = ByLawTopic.Agenda,
            },
            ["MTG008"] = new(
                "part of {body} can decide in writing, without hearing the rest",
                "The others have no meeting at which to argue against it.",
                "Allow a decision without a meeting only if everyone agrees."
            ),
            ["MTG004"] = new(
                "a minority can block meetings of {body} by staying away",
                "Those who expect to lose a vote can leave the others without a quorum.",
                "Lower the quorum."
            )
            {
                Question = "Does every decision need that many people?",
                Basis = Basis.Figure,
                Lacks = ByLawTopic.FailedMeeting,
            },
            ["MTG004:officers"] = new(
                "those in office can stop a meeting of {others} by staying away",
                "Without them it has no quorum, so it can neither remove them nor elect others.",
                "Count only members towards the quorum, and let them choose a chair if no officer comes."
            )
            {
                Question = "Does a meeting of the members need those officers there?",
            },
            ["CAP011:amending"] = new(
                "{body} can block a change of these rules that {others} want",
                "They can refuse their approval to any change that would limit their own power.",
                "Let {body} give an opinion on an amendment, and leave the decision to {others}."
            )
            {
                Question = "Does every change of these rules need the approval of {body}?",
            },
            ["BAL006"] = new("a member who is late with dues can lose their vote at once")
            {
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Joining,
            },
            ["GAP006"] = new("people from one family or employer could hold every seat on {body}")
            {
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Affiliation,
            },
            ["GAP002"] = new("nothing says who fills a vacancy on {body} between elections")
            {
                Basis = Basis.Gap,
                Lacks = ByLawTopic.Vacancy,
            },
            ["GAP005"] = new("nothing says how a tied vote of {body} is settled") { Basis = Basis.Gap, Lacks = ByLawTopic.Ties },
            ["GAP007"] = new("nothing says what happens when a meeting of {body} lacks a quorum")
            {
                Basis = Basis.Gap,
                Lacks = ByLawTopic.FailedMeeting,
            },
            ["GAP003"] = new("{body} can hold up an appointment by never answering") { Basis = Basis.Gap, Lacks = ByLawTopic.Answering },
            ["GAP001"] = new("{no clause} says who chooses {body}") { Basis = Basis.Gap, Lacks = ByLawTopic.Election },
        };

    /// <summary>The rule under which a finding is told. Some rules show one weak point from several sides.</summary>
    public static string HeadOf(string rule) =>
        rule switch
        {
            "MTG006" or "MTG007" => "MTG005",
            "TEN006" => "TEN001",
            "TEN003" => "CAP006",
            "CAP010" => "CAP005",
            _ => rule,
        };

    public static int RankOf(Point point) => Kinds.IndexOf(HeadOf(point.Rule)) is >= 0 and var index ? index : Kinds.Count;
}
