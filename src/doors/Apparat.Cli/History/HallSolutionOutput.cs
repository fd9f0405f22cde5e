using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>apparat check</c> says of a file of chapters.</summary>
internal static class HallSolutionOutput
{
    public static IEnumerable<string> Lines(HallSolution solution)
    {
        var game = solution.Game;
        yield return $"{game.Title} ({Writing.Count(game.Chapters.Length, "chapter")}, each after the real moves of those before it)";
        foreach (var (real, survey, recipes) in solution.Chapters)
        {
            var chapter = real.Start.Chapter;
            yield return $"  {chapter.When}: {chapter.Story.Heading}";
            yield return $"    {HallWording.Ways(survey, chapter)}";
            yield return $"    The real moves win. {string.Join("; ", real.Counts.Select(count => $"{game.RoomNames[count.Room]}: {HallWording.Score(count)}"))}.";
            yield return recipes.IsEmpty ? "    No simple recipe wins it." : $"    Simple recipes that win it: {Quoted(recipes)}.";
        }
        yield return solution.Whole is { } whole
            ? Invariant($"  Of {whole.Lines:N0} ways to play the whole game, {whole.Wins:N0} {(whole.Wins == 1 ? "wins" : "win")}.")
            : "  The whole game has too many ways to play to count them.";
        yield return solution.Recipes.IsEmpty
            ? "  No simple recipe wins every chapter."
            : $"  Simple recipes that win every chapter: {Quoted(solution.Recipes)}.";
        yield return $"  Counting one move ahead and reading the hints {(solution.CarefulPlayWins ? "wins" : "does not win")} every chapter.";
    }

    public static JsonObject ToJson(HallSolution solution) =>
        new()
        {
            ["title"] = solution.Game.Title,
            ["chapters"] = JsonArrays.Of(solution.Chapters, solved => new JsonObject
            {
                ["when"] = solved.Real.Start.Chapter.When,
                ["ways"] = solved.Survey.Lines,
                ["wins"] = solved.Survey.Wins,
                ["appointments_alone_win"] = solved.Survey.AppointmentsAloneWin,
                ["deals_alone_win"] = solved.Survey.DealsAloneWin,
                ["recipes"] = JsonArrays.Of(solved.Recipes),
            }),
            ["ways"] = (double?)solution.Whole?.Lines,
            ["wins"] = (double?)solution.Whole?.Wins,
            ["careful_play_wins"] = solution.CarefulPlayWins,
            ["recipes"] = JsonArrays.Of(solution.Recipes),
        };

    private static string Quoted(IEnumerable<string> recipes) => string.Join("; ", recipes.Select(recipe => $"\"{recipe}\""));
}
