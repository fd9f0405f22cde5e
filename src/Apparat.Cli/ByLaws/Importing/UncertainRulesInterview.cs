using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Showing;

namespace Apparat.Cli.Importing;

/// <summary>Asks at a terminal who is who, and then only what a finding turns on, the worst first. Each answer is saved at once.</summary>
internal sealed class UncertainRulesInterview(Terminal terminal, ByLawDocument first, CancellationToken cancel)
{
    private const char Type = 't';

    private readonly HashSet<string> _asked = [];
    private readonly RuleQuestionPrompt _prompt = new(terminal, cancel);
    private ByLawDocument _byLaws = first;
    private bool _hasQuit;

    public ByLawDocument Run()
    {
        _byLaws = _prompt.AskAboutChange(_byLaws);
        if (Look().Rules.Names is { Certainty: RulesSheet.PleaseCheck } names)
        {
            foreach (var role in names.Roles.Where(role => !role.IsConfirmed).TakeWhile(_ => !_hasQuit))
                AskName(role);
        }
        // Every answer can bring up other questions, or settle several.
        for (var isMinor = false; !_hasQuit; )
        {
            var (rules, review) = Look();
            if (Array.Find(rules.ToSettle, one => !_asked.Contains(one.Id)) is not { } next)
                break;
            if (next.Severity == Severity.Note && !isMinor)
                terminal.Say("\nOnly small matters are left. This is a good place to quit.");
            isMinor |= next.Severity == Severity.Note;
            _asked.Add(next.Id);
            Ask(next.Id, rules, review);
        }
        terminal.Say("");
        return _byLaws;
    }

    private (RulesView Rules, ByLawReview Review) Look()
    {
        var review = _byLaws.Review(cancel);
        return (RulesView.Of(_byLaws.Draft, review), review);
    }

    private void Ask(string id, RulesView rules, ByLawReview review)
    {
        if (review.Questions.FirstOrDefault(question => question.Key == id) is { } open)
            AskVerdict(open);
        else if (rules.Sections.SelectMany(section => section.Facts).FirstOrDefault(fact => fact.Id == id) is { } fact)
            AskFact(fact);
        else
            AskSeats(id, review.Seats!);
    }

    private void AskName(RoleNameChoicesView role)
    {
        terminal.Say($"\n{role.Question}");
        terminal.SayAll(role.Names.Select((name, i) => $"    {i + 1}) {name}"));
        if (Choose(role.Names.Length, role.Id, "its name") is { } index)
            Take(_byLaws.Confirm($"{role.Id}={role.Names[index]}", cancel: cancel));
    }

    private void AskSeats(string id, BoardSeating seats)
    {
        terminal.Say($"\n{seats.Text} {seats.Question}");
        terminal.SayAll(seats.Clauses.Select(clause => $"  {clause.Citation}: {clause.Shown}"));
        terminal.Say($"  1) {seats.Words}");
        if (Choose(1, id, "who fills how many, as in: 5 by the chair; 4 by the members") is not null)
            Take(_byLaws.Confirm(id, cancel: cancel));
    }

    private void AskFact(RulesSheetLineView fact)
    {
        var unshown = fact.Clauses.ToList();
        terminal.Say($"\n{fact.Question}");
        foreach (var (at, choice) in fact.Choices.Index())
        {
            terminal.Say($"  {at + 1}) {choice.Text}");
            terminal.SayAll(unshown.FindAll(IsOfChoice).Select(clause => $"       {clause.Citation}: {clause.Shown}"));
            unshown.RemoveAll(IsOfChoice);

            bool IsOfChoice(QuotedClause clause) => choice.Sentences.Contains(clause.Id, StringComparer.Ordinal);
        }
        terminal.SayAll(unshown.Where(_ => fact.IsSilent).Select(clause => $"  See also {clause.Citation}: {clause.Shown}"));
        if (Choose(fact.Choices.Length, fact.Id, $"{fact.Form.Typed}, then @ and the clause") is { } index)
            Take(
                new AnswersChange { Answer = new(fact.Id, fact.Choices[index].Answer, fact.Choices[index].Sentences) }.ApplyTo(
                    _byLaws,
                    cancel
                )
            );
    }

    private void AskVerdict(OpenQuestion question)
    {
        terminal.Say($"\n{question.Text}");
        terminal.SayAll(question.Clauses.Select(clause => $"  {clause.Citation}: {clause.Shown}"));
        var key = SingleKeyPrompt.Ask(terminal, "y yes (accept), n no (dismiss), s or Enter skip, q quit: ", "yn");
        _hasQuit = key == SingleKeyPrompt.Quit;
        if (key is 'y' or 'n')
            Take(new AnswersChange { Verdict = new(question.Key, key == 'y') }.ApplyTo(_byLaws, cancel));
    }

    // Null if the user skipped, quit or typed an answer.
    private int? Choose(int count, string id, string form)
    {
        while (true)
        {
            var key = SingleKeyPrompt.Ask(
                terminal,
                $"{(count > 1 ? $"1-{count} choose" : "1 take it")}, t type another, s or Enter skip, q quit: ",
                SingleKeyPrompt.Digits(count) + Type
            );
            _hasQuit = key == SingleKeyPrompt.Quit;
            if (key != Type)
                return char.IsAsciiDigit(key) ? key - '1' : null;
            terminal.Error.Write($"Type {form}: ");
            try
            {
                Take(_prompt.Confirm(_byLaws, ConfirmedAnswerArgument.Parse($"{id}={terminal.Input.ReadLine()}")));
                return null;
            }
            catch (ByLawException e)
            {
                terminal.Say(e.Message);
            }
        }
    }

    private void Take(ByLawDocument changed) => _byLaws = changed.Save(terminal.Say, cancel);
}
