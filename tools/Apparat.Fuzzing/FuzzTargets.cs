using System.Text;

namespace Apparat.Fuzzing;

/// <summary>What must hold for any bytes as a row, a reply or a file of answers. Each throws if it does not. The tests run them on all saved inputs.</summary>
internal static class FuzzTargets
{
    private const string Text = """
        1. The Committee consists of nine members.
        2. The members elect the Committee.
        3. The quorum at a general meeting is twelve members.
        4. The members may amend these rules by two thirds of the votes cast.
        5. The Committee may expel a member.
        """;

    private static ImportedDocument Document => field ??= Import.Read(Encoding.UTF8.GetBytes(Text), "rules.md");

    private static PassageIndex Sentences => field ??= new(Document);

    public static void Run(string target, byte[] input)
    {
        Action<byte[]> check = target switch
        {
            "rows" => CheckRow,
            "replies" => CheckReply,
            "answers" => CheckAnswers,
            _ => throw new ArgumentException("Give rows, replies or answers.", nameof(target)),
        };
        check(input);
    }

    // "members amend=two thirds of those present": what is saved of it is read back as the same.
    private static void CheckRow(byte[] input)
    {
        if (Encoding.UTF8.GetString(input).TrimEnd().Split('=', 2) is not [var name, var words] || RuleKey.Parse(name) is not { } key)
            return;
        CountGrammar.ReadLeading(words)?.Count.Needed(100);
        if (RowGrammar.Read(key, words, RowContext.Usual).Value is not { } row)
            return;
        var saved = FactWording.Of(row);
        Require(
            RowGrammar.Read(key, saved, RowContext.Usual).Value is { } again && FactWording.Of(again) == saved,
            $"\"{words}\" is saved as \"{saved}\""
        );
    }

    // The lines of a rulebook: they merge, and are saved whole beside a person's answer.
    private static void CheckReply(byte[] input)
    {
        var reply = $"RULEBOOK {RulebookRequest.CodeOf(Sentences.Marks)}\n{PlainText.Of(Encoding.UTF8.GetString(input))}\nEND";
        SavedModelRulebook reading;
        try
        {
            reading = SavedModelRulebook.Of(ReplyLineMender.Mend(reply.Split('\n')), Sentences.Marks, "");
        }
        catch (ReplyException)
        {
            return;
        }
        var rows = new ParsedModelRulebook(reading, Sentences).Rows;
        Require(
            Rulebook.Merge(rows, []).Meetings.SelectMany(meeting => meeting.Rows).All(row => row.View.Words.Length > 0),
            "a rule has no words"
        );
        if (!rows.IsEmpty)
            CheckSaving(SavedAnswers.None with { Reading = reading });
    }

    private static void CheckAnswers(byte[] input)
    {
        SavedAnswers saved;
        try
        {
            saved = AnswersFile.Read("answers.yaml", input);
        }
        catch (AnswersException)
        {
            return;
        }
        var versions = new SavedVersions(Document, saved, Sentences);
        Require(versions.Change is not null || !saved.Entries.Any(versions.IsOutdated), "a change has no mark");
        CheckSaving(saved);
        Require(new SavedVersions(Document, CheckSaving(versions.Accept()), Sentences).Change is null, "a yes does not end the mark");
    }

    // One more answer is added, and none is lost.
    private static SavedAnswers CheckSaving(SavedAnswers saved)
    {
        var more = saved with
        {
            Rules = saved.Rules.SetItem("board quorum", new SavedVersions(Document, saved, Sentences).ToSave("5 members", [Sentences[0]])),
        };
        var again = AnswersFile.Read("saved.yaml", Encoding.UTF8.GetBytes(AnswersFile.Write(more)));
        Require(
            ContentOf(more).SequenceEqual(ContentOf(again)),
            $"\"{ContentOf(more).Except(ContentOf(again)).FirstOrDefault()}\" is lost"
        );
        return again;
    }

    // Spaces and control codes may be tidied.
    private static IEnumerable<string> ContentOf(SavedAnswers saved) =>
        saved
            .Confirmed.Concat(saved.Rules)
            .Concat(saved.Verdicts)
            .Concat(saved.Suggested)
            .Select(entry => $"{entry.Key}={entry.Value.Answer}@{string.Concat(entry.Value.Quotes)}")
            .Concat(saved.Names.Values.Order(StringComparer.Ordinal))
            .Concat(saved.Reading?.Lines ?? [])
            .Append(saved.Title ?? "")
            .Select(text => string.Concat(text.Where(c => !char.IsWhiteSpace(c) && !char.IsControl(c))));

    private static void Require(bool holds, string problem)
    {
        if (!holds)
            throw new InvalidOperationException(problem);
    }
}
