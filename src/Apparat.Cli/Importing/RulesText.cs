using System.Text;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;

namespace Apparat.Cli.Importing;

internal static class RulesText
{
    private const int Width = 112;
    private const int MostToCheck = 3;
    private const string Indent = "                ";

    public static string Of(Terminal terminal, RulesSheet sheet, bool withQuotes)
    {
        var text = new StringBuilder();
        Wrap(terminal, text, sheet.Title, "", "");
        Line(sheet.WhoIsWho);
        foreach (var section in sheet.Sections)
        {
            text.Append('\n').Append(section.Title).Append('\n');
            foreach (var line in section.Lines)
                Line(line);
        }
        Wrap(terminal, text.Append('\n'), "“Please check” is Apparat's best guess. This is not legal advice.", "", "");
        return text.ToString();

        void Line(SheetLine line)
        {
            Wrap(
                terminal,
                text,
                line.Citation.Length > 0 ? $"{line.Text} [{line.Citation}]" : line.Text,
                $"  {line.Certainty}".PadRight(Indent.Length),
                Indent
            );
            foreach (var quote in withQuotes ? line.Quotes : [])
                Wrap(terminal, text, $"“{quote}”", Indent + "> ", Indent + "> ");
        }
    }

    /// <summary>The few things that are most worth a check, each with its clause. Empty if nothing is open.</summary>
    public static string ToCheck(Terminal terminal, RulesPage page, ByLawReview review, string documents)
    {
        var (text, wording) = (new StringBuilder(), new PageWording(page.Names));
        var open = page.ToSettle(review).Where(next => next.Severity != Severity.Note).ToList();
        var needless = open.Take(MostToCheck)
            .SelectMany(next => next.Question?.TurnsOn ?? [])
            .Concat(
                page.Facts.Where(fact => page.CanBeJudged && fact is { Certainty: Certainty.Sure, Dispute: null }).Select(fact => fact.Id)
            );
        var things = open.ExceptBy(needless, next => next.Id).Take(MostToCheck).Select(Say).ToList();
        if (things.Count == 0)
            return "";
        text.Append("\nWorth checking\n");
        foreach (var (index, thing) in things.Index())
            Wrap(terminal, text, thing, $"  {index + 1}. ", "     ");
        return text.Append($"To answer with one key each, run this in a terminal: apparat rules {documents}\n").ToString();

        string Say(ToSettle next) =>
            next.Question is { } question
                ? $"{question.Text}{See(question.Clauses.Select(clause => clause.Citation))} [{next.Id}]"
                : $"{wording.Ask(page[next.Id].Question)}{See(page[next.Id].ToRead.Select(passage => Writing.Capital(passage.Citation)))} [{next.Id}]";

        static string See(IEnumerable<string> places) => places.FirstOrDefault() is { } place ? $" See {place}." : "";
    }

    private static void Wrap(Terminal terminal, StringBuilder text, string words, string first, string further) =>
        Writing.Wrap(text, words, terminal.Fit(Width), first, further);
}
