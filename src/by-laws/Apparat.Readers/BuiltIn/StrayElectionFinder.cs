namespace Apparat.Readers;

/// <summary>Tells an election of others from one of the board. The learned readers take any election for a sign that the members choose it.</summary>
/// <param name="register">The bodies.</param>
/// <param name="board">The board, as the reader of links alone fills it.</param>
/// <param name="passages">All sentences.</param>
internal sealed class StrayElectionFinder(DocumentRegister register, ChosenBody board, PassageIndex passages)
{
    private readonly ResolvedText _text = register.Linked;

    private List<LinkSentence> Elections => field ??= _text.Sentences.FindAll(sentence => sentence.Has(Sign.Election));

    private bool IsAppointed => board.MainChooser is not (null or BodyIds.Board or BodyIds.Members);

    private bool HasElectedSeats => board.Seats?.Choosers.Any(by => by.Id == BodyIds.Members) == true;

    private bool MayBeElected =>
        HasElectedSeats || IsMadeOfOfficers || Elections.Exists(election => SpeaksOfBoard(passages[election.Index]));

    // An election of the officers then fills the board without naming it.
    private bool IsMadeOfOfficers => _text.Sentences.Exists(sentence => _text.Names(sentence, _text.Board) && NamesOfficers(sentence));

    /// <summary>Whether some sentences are about an election of others, and no other sentence has the board elected.</summary>
    public bool AreStray(IReadOnlyList<Passage> cited) =>
        cited is [_, ..] && !cited.Any(SpeaksOfBoard) && (IsAppointed || Elections.Exists(FillsOtherChamber)) && !MayBeElected;

    private bool SpeaksOfBoard(Passage sentence) =>
        register.PartiesIn([.. ParsedText.Of(sentence.Heading).Tokens, .. sentence.Tokens]).Contains(BodyIds.Board);

    private static bool NamesOfficers(LinkSentence sentence) =>
        sentence.Words.Has("officer") || sentence.Mentions.Bodies().Count(body => body.IsOnePerson) > 1;

    private bool FillsOtherChamber(LinkSentence election) => election.Mentions.Where(one => one.IsSeats).Bodies().Any(IsOtherChamber);

    // The election of a lesser committee is often listed with that of the officers.
    private bool IsOtherChamber(NamedBody body) =>
        body != _text.Board && body is { IsElectorate: false, Head: not "committee" } && body.Head.Is(WordClass.Board | WordClass.Assembly);
}
