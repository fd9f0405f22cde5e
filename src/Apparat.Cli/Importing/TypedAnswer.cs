using Apparat.ByLaws.Questions;
using Apparat.Importing;
using Apparat.Reviewing.Page;

namespace Apparat.Cli.Importing;

/// <summary>An answer as <c>--confirm</c> takes it: <c>ID</c>, <c>ID=ANSWER</c> or <c>ID=ANSWER@CLAUSE</c>.</summary>
internal static class TypedAnswer
{
    /// <summary>The draft after some answers. One whose question an earlier answer has closed is passed over with a remark.</summary>
    /// <exception cref="UsageException">There is no such question, answer or clause.</exception>
    public static ScenarioDraft AddAll(Terminal terminal, ScenarioDraft first, IEnumerable<string> texts, CancellationToken cancel)
    {
        var draft = first;
        foreach (var text in texts)
        {
            var id = text.Split('=')[0].Trim();
            if (id.Contains(':', StringComparison.Ordinal) && !IsOpen(draft, id) && IsOpen(first, id))
                terminal.Say($"{text} was not saved: after your other answers, that question is no longer open.");
            else
                draft = Import.Draft(first.Source, first.Choices with { Answers = Add(draft, text, cancel) }, cancel);
        }
        return draft;

        bool IsOpen(ScenarioDraft state, string key) =>
            Review.Of(state.Scenario, state.ReviewSource, cancel).Questions.Any(q => q.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
    }

    /// <exception cref="UsageException">There is no such question, answer or clause.</exception>
    public static SavedAnswers Add(ScenarioDraft draft, string text, CancellationToken cancel)
    {
        var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
        var (id, given) = (parts[0], parts.ElementAtOrDefault(1));
        if (Roles.Named.Contains(id))
            return given is null || (given.Length > 0 && PageReader.IsIn(draft.Source, given))
                ? Confirming.Name(draft, id, given ?? draft.Page.Names.Of(id))
                : throw new UsageException($"The document does not name \"{given}\". Write the name as it stands there.");
        if (RuleQuestion.Find(id) is not null)
            return Confirming.Answer(draft, id, AnswerOf(draft, draft.Page[id], given ?? draft.Page[id].Answer.Value.Text));
        var open = Review.Of(draft.Scenario, draft.ReviewSource, cancel).Questions.ToList();
        if (open.Find(q => q.Key.Equals(id, StringComparison.OrdinalIgnoreCase)) is not { } question)
            throw new UsageException(
                $"There is no open question \"{id}\". Use one of: {string.Join(", ", [.. open.Select(q => q.Key), .. Roles.Named, .. RuleQuestion.All.Select(q => q.Id)])}."
            );
        if (given?.ToLowerInvariant() is not (SavedAnswer.Yes or SavedAnswer.No))
            throw new UsageException($"Answer {id} with =yes or =no. {question.Text}");
        return Confirming.Verdict(draft, question, given.Equals(SavedAnswer.Yes, StringComparison.OrdinalIgnoreCase));
    }

    private static PageAnswer AnswerOf(ScenarioDraft draft, PageFact fact, string text)
    {
        var parts = text.Split('@', 2, StringSplitOptions.TrimEntries);
        var value =
            Answer.Parse(fact.Question, parts[0])
            ?? throw new UsageException($"\"{parts[0]}\" is no answer for {fact.Id}. Write {Answers.FormOf(fact.Question)}.");
        if (value.IsSilent)
            return new(value, []);
        if (parts is [_, var place])
            return new(value, PassagesAt(draft, fact, place));
        return fact.Choices.Concat(fact.Others).FirstOrDefault(offered => offered.Value == value && !offered.Passages.IsEmpty)
            ?? throw new UsageException(
                $"Which clause says so? Add its number or some of its words after @, as in {fact.Id}={value}@{fact.Passages.FirstOrDefault()?.Id ?? "4.2"}"
            );
    }

    // A number may stand for several sentences; the one that the reader finds likeliest decides.
    private static ImmutableArray<Passage> PassagesAt(ScenarioDraft draft, PageFact fact, string place)
    {
        var passages = new Passages(draft.Source);
        var numbered = draft
            .Source.Sentences.Where(s => s.Id == place || s.Number == place)
            .Select(s => passages.WithId(s.Id))
            .OfType<Passage>()
            .ToList();
        if (fact.Passages.Intersect(numbered).Concat(numbered).FirstOrDefault() is { } likeliest)
            return [likeliest];
        return passages.Find(place).FirstOrDefault() is { IsDefault: false } found
            ? found
            : throw new UsageException($"The document has no clause \"{place}\". After @, give its number or at least three of its words.");
    }
}
