using System.Collections.Concurrent;
using Apparat.Tests.Importing;
using Apparat.Vocabulary;
using static Apparat.Sentences.RuleQuestion;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>The page, a counted answer, the steps and the scenario give one head count and one base, or none of them gives any.</summary>
public sealed class AgreementLaws
{
    private const int Largest = 200;
    private const int Members = 60;

    /// <summary>A scenario is drafted anew for each size, so it and the steps are tried at a small, a round and a prime one.</summary>
    private static readonly int[] Sizes = [13, Members, 199];

    private static readonly (RuleQuestion Question, InquiryKind Kind, Subject? Matter, Subject Procedure)[] Counts =
    [
        (MembersQuorum, InquiryKind.Quorum, null, Subject.Call),
        (BoardQuorum, InquiryKind.Quorum, null, Subject.Remove),
        (MembersCallMeeting, InquiryKind.Signatures, null, Subject.Call),
        (MembersAmend, InquiryKind.Vote, Subject.Amend, Subject.Amend),
        (BoardAmends, InquiryKind.Vote, Subject.Amend, Subject.Amend),
        (MembersRemove, InquiryKind.Vote, Subject.Remove, Subject.Remove),
        (BoardRemoves, InquiryKind.Vote, Subject.Remove, Subject.Remove),
    ];

    [Theory]
    [InlineData("members_quorum", "The quorum of a general meeting is one third of the members plus one.", 60, 21, null)]
    [InlineData(
        "members_quorum",
        "The quorum of a general meeting is twenty members or ten percent of the members, whichever is greater.",
        60,
        20,
        null
    )]
    [InlineData("board_quorum", "All but two of the directors shall constitute a quorum of the Board.", 9, 7, null)]
    [InlineData("board_quorum", "One third of the directors, rounded down, shall constitute a quorum of the Board.", 7, 2, null)]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by two thirds of the members present, at a meeting attended by one fifth of the members, rounded down.",
        20,
        14,
        MajorityBase.Present
    )]
    [InlineData(
        "members_call_meeting",
        "The Chair shall call a special general meeting on the written request of more than one quarter of the members.",
        60,
        16,
        null
    )]
    [InlineData(
        "members_remove",
        "The members may remove a director by a vote of more than two thirds of those present.",
        30,
        21,
        MajorityBase.Present
    )]
    [InlineData(
        "board_removes",
        "The Board may remove a director by the vote of seven out of the nine directors.",
        9,
        7,
        MajorityBase.Members
    )]
    [InlineData("members_amend", "These by-laws may be amended by a majority of the members.", 60, 31, MajorityBase.Members)]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by a vote of 51% of the members present at a general meeting.",
        200,
        102,
        MajorityBase.Present
    )]
    [InlineData(
        "members_quorum",
        "The quorum of a general meeting is one half of the members plus one or 30 members, whichever is less.",
        40,
        21,
        null
    )]
    [InlineData("board_quorum", "The quorum of the Board is a majority of the directors plus one.", 9, 6, null)]
    [InlineData("board_quorum", "The quorum of the Board is two thirds of the directors, less one.", 9, 5, null)]
    [InlineData(
        "members_call_meeting",
        "The Chair shall call a special general meeting on the written request of more than 20 members.",
        60,
        21,
        null
    )]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by two thirds of the entire membership, the amendment taking effect at once.",
        100,
        67,
        MajorityBase.Members
    )]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by two thirds of all members, whether present or not.",
        100,
        67,
        MajorityBase.Members
    )]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by two thirds of the entire membership, voting in person or by proxy.",
        100,
        67,
        MajorityBase.Members
    )]
    [InlineData(
        "members_amend",
        "These by-laws may be amended by twothirds of the members (not only of those present).",
        60,
        40,
        MajorityBase.Members
    )]
    [Trait("Speed", "Slow")]
    public void Every_command_reads_a_clause_alike(string id, string clause, int size, int needed, MajorityBase? of)
    {
        var draft = Draft(Read(Text(clause)), Members);
        var count = draft.Page[id].Answer.Count!;

        Assert.Equal((needed, of ?? count.Base), (count.Needed(size), count.Base));
        Assert.Empty(FindDisagreements(draft.Source));
    }

    [Theory]
    [InlineData("The members may amend these by-laws by a two-thirds vote at a meeting held on a date fixed by the Board.")]
    [InlineData("The members may amend these by-laws by a two-thirds vote, with the text sent to all members in advance.")]
    public void Words_about_something_else_give_no_base(string clause) =>
        Assert.Null(Draft(Read(Text(clause))).Page[MembersAmend].Answer.Count!.Base);

    [Theory]
    [InlineData("The Board may amend these by-laws by a majority of those present if the Board has 5 members or more.")]
    [InlineData("If the Board is 5 members or larger, a majority of those present may amend these by-laws.")]
    public void The_size_of_a_body_is_no_alternative_to_a_share(string clause)
    {
        var tokens = Tokenizer.Read(clause);
        var figures = Array.FindAll(tokens, token => token.Count is not null);

        Assert.Empty(RequiredCountReader.Join(tokens, figures[0], figures[1], eitherWillDo: false));
    }

    [Theory]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    [Trait("Speed", "Slow")]
    public void The_commands_agree_on_a_whole_document(string name) => Assert.Empty(FindDisagreements(InventedByLaws.Draft(name).Source));

    [Fact]
    public void Members_under_another_name_are_no_second_body_that_amends()
    {
        var text = Text("Each branch shall elect a Delegate.", "These by-laws may be amended by two thirds of the Delegates present.");
        var draft = Confirmed(Confirmed(Draft(Read(text)), "members_amend", "2/3", "6"), "board_amends", "silent");

        Assert.Empty(FindDisagreements(draft));
        Assert.DoesNotContain("CAP007", RulesOf(Linted(draft)));
    }

    [Fact]
    public void An_answer_stays_in_the_scenario_when_a_rule_of_two_sentences_falls_apart()
    {
        var text = Rowers.Text(
            "The Board may amend these by-laws, and so may two thirds of the members present at a general meeting. Notice of an amendment must be given 14 days before the meeting."
        );
        var draft = Rowers.Confirmed(Rowers.Draft(Rowers.Read(text)), "amendment_notice", "silent");

        Assert.Empty(FindDisagreements(draft));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void The_commands_agree_on_the_documents_of_a_corpus()
    {
        var folder = Environment.GetEnvironmentVariable("APPARAT_CORPUS");
        Assert.SkipWhen(folder is null, "Set APPARAT_CORPUS to a folder of by-laws.");
        var (found, read) = (new ConcurrentBag<string>(), 0);
        Parallel.ForEach(Directory.GetFiles(folder), file =>
        {
            try
            {
                foreach (var disagreement in FindDisagreements(Import.Read(File.ReadAllBytes(file), file)))
                    found.Add($"{Path.GetFileName(file)}: {disagreement}");
                Interlocked.Increment(ref read);
            }
            catch (DocumentException)
            {
                // A file that cannot be read gives no figures.
            }
        });

        Assert.True(
            found.IsEmpty,
            $"{found.Count} disagreements in {read} documents:\n{string.Join('\n', found.Order(StringComparer.Ordinal))}"
        );
    }

    private static IEnumerable<string> FindDisagreements(ImportedDocument document) =>
        FindDisagreements([.. Sizes.Select(size => Draft(document, size))]);

    private static IEnumerable<string> FindDisagreements(params ScenarioDraft[] drafts)
    {
        var draft = drafts[0];
        var rules = new RuleIndex(draft.Source, draft.Page);
        if (!AgreesOnNotice(rules))
            yield return $"the meeting differs on the notice, for which the page has {draft.Page[NoticeDays].Answer.Value}";
        foreach (var (question, kind, matter, procedure) in Counts)
        {
            var (fact, forum) = (draft.Page[question], question.IsAbout(AnswerRoles.Board) ? Forum.Board : Forum.Members);
            var asked = Inquiry.About(kind, forum, matter) with { WantsNumber = true };
            // Where one sentence has several figures, every command only quotes it.
            if (fact.Answer.IsOnlyQuoted && new RowPicker(asked, rules).Listed is { HasFigure: false, Candidates: [_, _, ..] })
                continue;
            (string Command, bool Agrees)[] all =
            [
                ("ask", AgreesInAnswers(rules, asked, fact.Answer.Count)),
                ("steps", Sizes.All(size => AgreesInSteps(rules, Inquiry.About(InquiryKind.Steps, forum, procedure), fact, size))),
                ("scenario", drafts.All(sized => AgreesInScenario(sized.Scenario, fact))),
            ];
            foreach (var (command, _) in all.Where(one => !one.Agrees))
                yield return $"{command} differs on {question.Id}, for which the page has {fact.Answer.Count?.AsVote ?? fact.Answer.Value.Text}";
        }
    }

    // Everybody comes and votes. The person who is to be removed may not count, if the clause says so.
    private static bool AgreesInAnswers(RuleIndex rules, Inquiry asked, RequiredCount? count)
    {
        var (rule, meeting) = (new RowPicker(asked, rules).Listed, rules.Decisions(asked));
        // Where the page says that no majority is stated, the steps and the count both take the ordinary one.
        if (count is null && rule is { IsInherited: true, Part: MeetingRuleKind.Majority })
            return rule.Words == meeting.Find(RuleIds.Ordinary)!.Words;
        if (count is null || !rule.HasFigure)
            return count is null && !rule.HasFigure;
        return (
                asked.Kind != InquiryKind.Vote
                || count is not { Base: not null, Amount.IsShare: true }
                || rule.Readings[0].Tests[0].Base == count.Base
            )
            && Enumerable
                .Range(1, Largest)
                .All(size =>
                    Needed(size)
                        .Any(needed => needed == count.Needed(size) || (asked.Matter == Subject.Remove && needed == count.Needed(size - 1)))
                );

        decimal[] Needed(int size) =>
            new MeetingPlanner(
                meeting,
                new QuestionForm(asked.Assuming(NumberRole.Members, size).Assuming(NumberRole.Present, size), rules).For(rule, meeting)
            )
                .Require(rule)
                .Numbers;
    }

    private static bool AgreesOnNotice(RuleIndex rules) =>
        (rules.FiguresOf(rules.Decisions(BodyIds.Members, Subject.Annual).Notice).FirstOrDefault()?.AsAnswer ?? CanonicalAnswer.Silent)
        == rules.Page[NoticeDays].Answer.Value;

    private static bool AgreesInSteps(RuleIndex rules, Inquiry asked, PageFact fact, int size)
    {
        var isVote = fact.Question.Kind == AnswerKind.Vote;
        var opening =
            isVote ? "Put it to"
            : fact.Question == MembersCallMeeting ? "hand in signatures"
            : "a quorum of";
        var sized = asked.Assuming(asked.Forum == Forum.Board ? NumberRole.Seats : NumberRole.Members, size);
        // A body without the power gets the steps of the other one.
        var steps = Procedure.For(rules, sized) is var way && way.Forum == asked.Forum ? way.Steps : [];
        var text = steps.Select(step => step.Text).FirstOrDefault(step => step.Contains(opening, StringComparison.Ordinal)) ?? "";
        // A quorum for one decision, from a sentence of its own, is not the one that the page asks about.
        if (
            steps.IsEmpty
            || (Says("for this vote") && !rules.Of(steps.First(step => step.Text == text).Clauses).Intersect(rules.Of(fact.Answer)).Any())
        )
            return true;
        if (fact.Answer.Count is not { } count)
            return !Says(isVote ? "It needs" : ": ");
        return Says(RowWording.Briefly(steps.First(step => step.Text == text).Rule!))
            && steps.First(step => step.Text == text).Rule!.States(count)
            && (
                !count.Amount.IsShare
                || Says($" {count.Needed(size)} of {size}")
                || Says($" {count.Needed(size)} if all {size}")
                || (asked.Matter == Subject.Remove && Says($" {count.Needed(size - 1)} of {size - 1}"))
            );

        bool Says(string words) => text.Split(" [")[0].Contains(words, StringComparison.Ordinal);
    }

    private static bool AgreesInScenario(Scenario scenario, PageFact fact)
    {
        var (checks, charter) = (scenario.Checks!, scenario.Charter);
        var claims = new ScenarioToPage(charter, new(checks.Board, checks.Members, checks.Chair));
        // A scenario cannot state a rule of a body that the document does not have.
        if ((fact.Question.IsAbout(AnswerRoles.Board) ? claims.Board : claims.Members) is not { } body)
            return true;
        var size = charter.SeatsOf(body).Sum(part => charter[part].Voters);
        var own = charter
            .Clauses.Where(c => c.DefaultOf is null)
            .SelectMany(c => c.Rules)
            .Where(rule => claims.Of(rule).Any(c => c.Question == fact.Question));
        if (fact.Answer.Value.IsSilent)
            return !own.Any();
        return fact.Answer.Count is not { } count
            || (fact.Question == RuleQuestion.MembersRemove && claims.Board is null)
            || own.Any(rule =>
                rule switch
                {
                    Quorum quorum => Math.Max(1, quorum.Least.Quantity.In(size)) == count.Needed(size),
                    Requisitions call => Math.Max(1, call.Who.Quantity.In(size)) == count.Needed(size),
                    _ => ScenarioToPage.MajorityOf(rule) is var vote
                        && vote.Needed(size) == count.Needed(size)
                        && vote.Base == (count.Base ?? MajorityBase.Voting),
                }
            );
    }
}
