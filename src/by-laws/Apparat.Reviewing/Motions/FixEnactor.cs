using System.Text.RegularExpressions;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing.Motions;

/// <summary>Puts one change of the tested fix into the clause that it is against.</summary>
internal sealed class FixEnactor(TestedChange change, AmendableDocument text, DocumentTermTranslator names)
{
    private const string Choosing = "appoint|elect|choose|name|select|pick";
    private const string Chosen = "appointed|elected|chosen|named|selected|picked";

    private readonly Safeguard _safeguard = change.Safeguard;
    private readonly Organisation _rules = change.Rules;
    private readonly Counterweight _others = Counterweight.In(change.Rules);

    /// <summary>The new rule as a sentence that outranks the old words.</summary>
    public string Words => names.Say($"Despite anything else in these rules, {Rule}.");

    private string Others => _others.IsIndependent ? "[name an independent body]" : _others.Words;

    private string Body => _rules.The(_safeguard.Body);

    private string Rule =>
        _safeguard.Kind switch
        {
            SafeguardKind.Elect when _safeguard.IsForAllSeats(_rules.Book) =>
                $"{Body} shall be elected by {Others}, and not chosen by {_rules.The(_safeguard.Chooser)}",
            SafeguardKind.Elect =>
                $"the seats on {Body} that were filled by {_rules.The(_safeguard.Chooser)} shall be filled by election by {Others}",
            SafeguardKind.ConsentToAmend => $"no amendment takes effect without the approval of {Others}",
            SafeguardKind.ConsentToAdd => $"no extra seat on {Body} may be created or filled without the approval of {Others}",
            SafeguardKind.OpenNominations =>
                $"{(_others.IsIndependent ? Others : $"any one of {Others}")} may also nominate a candidate for {Body}, and for any office on the same ballot",
            SafeguardKind.VetOnlyForCause =>
                $"a candidate for {Body} may be barred only for lacking a qualification that is stated in these rules",
            SafeguardKind.RemoveOnlyForCause =>
                $"a removal {(_rules[_safeguard.Body].IsOnePerson ? "of" : "from")} {Body}{(_rules.HasMembers ? ", unless the members vote for it," : "")} needs misconduct or neglect of duty, stated in writing",
            SafeguardKind.Appeal => $"anybody who is expelled may appeal to {Body}, whose decision is final",
            SafeguardKind.WaitingPeriod => $"a new member may vote only after {Safeguard.DaysOfWaiting} days of membership",
            _ =>
                $"every decision of {Body} on its seats or on amendments needs {(_safeguard.Kind == SafeguardKind.TwoThirds ? "two thirds" : "three quarters")} of its votes",
        };

    /// <summary>A saved answer may cite no clause. Then the rule becomes a new one.</summary>
    public MotionEdits Draft()
    {
        var edits = new MotionEdits(text);
        if (text.Sentences.Find(one => one.Id == _safeguard.Clause?.Id) is not { } sentence)
            edits.AddLast(text.Amendable.LastOrDefault() ?? text.Sentences[^1], Words);
        else if (_safeguard.Kind != SafeguardKind.Elect || !TryToChangeChooser(sentence, edits))
            edits.Append(sentence, Words);
        return edits;
    }

    private static Match Find(string pattern, CitedSentence sentence) =>
        Regex.Match(sentence.Text, pattern, Proofreading.ProofreadDocument.Words, Timeout.InfiniteTimeSpan);

    // Only in a sentence that says nothing else can the old chooser simply give way to the new one.
    private bool TryToChangeChooser(CitedSentence sentence, MotionEdits edits)
    {
        var chooser = Regex.Escape(_rules.The(_safeguard.Chooser));
        if (Find(@"[,;:]|\b(and|or|own|from|vacanc\w+)\b", sentence).Success)
            return false;
        var (active, passive) = (
            Find($@"^{chooser} (shall )?({Choosing})s?\b", sentence),
            Find($@"\b({Chosen}) by {chooser}(?=\.|$| for\b)", sentence)
        );
        if (active.Success)
            edits.Replace(sentence, active.Index, active.Length, $"{Writing.Capital(Others)} shall elect");
        else if (passive.Success)
            edits.Replace(sentence, passive.Index, passive.Length, $"elected by {Others}");
        return active.Success || passive.Success;
    }
}
