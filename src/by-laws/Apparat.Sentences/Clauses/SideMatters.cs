namespace Apparat.Sentences;

/// <summary>Finds the sentences that only fill a body beside the chain, such as a garden committee. However they are read, no arrow changes.</summary>
internal sealed class SideMatters
{
    private const WordClass Posts = WordClass.Office | WordClass.Sitter | WordClass.Delegate | WordClass.Assembly;

    private static readonly Sign[] OnGates = [Sign.Standing, Sign.Joining, Sign.Expelling, Sign.BoardElection];

    private readonly NamedBody _board;

    // The board, those with a power over others, and all who are named in a sentence that may change an arrow.
    private readonly HashSet<NamedBody> _nearChain;

    public SideMatters(ResolvedText text)
    {
        _board = text.Board;
        _nearChain = [_board, .. text.Statements.Where(IsPowerOverOthers).SelectMany(power => power.Actors)];
        var bearing = text.Sentences.FindAll(MayChangeArrow);
        _nearChain.UnionWith(bearing.SelectMany(sentence => sentence.Mentions).Bodies());
    }

    public bool Include(LinkSentence sentence) => sentence.Statements.Exists(FillsSideBody) && !MayChangeArrow(sentence);

    private static bool IsPowerOverOthers(VerbClause statement) =>
        statement.IsPower && !statement.Patients.Bodies().SequenceEqual(statement.Actors);

    private bool IsAside(NamedBody body)
    {
        var isNamedAfterBoard = body.Name.Modifiers.Any(word => word == _board.Head || word.Is(WordClass.Sitter));
        return !body.IsElectorate && !_nearChain.Contains(body) && !body.Head.Is(Posts) && !isNamedAfterBoard;
    }

    private bool FillsSideBody(VerbClause statement)
    {
        var filled = statement.Act switch
        {
            VerbMeaning.Choose => statement.Patients,
            VerbMeaning.Is or VerbMeaning.Consist => statement.Subjects,
            _ => [],
        };
        return filled.Bodies().Any(body => body.IsSomebody && IsAside(body));
    }

    // To fill a side body changes nothing about the chooser. "Those who …" are explained by their own sentence.
    private bool MayChangeArrow(LinkSentence sentence)
    {
        var choosers = sentence.Statements.Where(one => one.Act == VerbMeaning.Choose && FillsSideBody(one)).SelectMany(one => one.Agents);
        var others = sentence.Mentions.Except(choosers).Where(one => one.Pronoun != "those").Bodies();
        return OnGates.Any(sentence.Has) || others.Any(body => !body.IsElectorate && !IsAside(body));
    }
}
