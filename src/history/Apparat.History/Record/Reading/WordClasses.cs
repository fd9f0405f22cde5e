using static Apparat.Model.WordScanner;

namespace Apparat.History;

/// <summary>The closed classes of English words by which clauses are cut and read.</summary>
internal static class WordClasses
{
    public static readonly HashSet<string> Be = Set("was were is are be been being got get gets");
    public static readonly HashSet<string> Auxiliaries = [.. Be, .. Set("had has have having did does do")];
    public static readonly HashSet<string> Modals = Set("would could might should may must will can");
    public static readonly HashSet<string> Determiners = Set("the a an this that these those another some any each every such");

    public static readonly HashSet<string> Prepositions = Set(
        "of in on at to for from with by as into onto over under against about through during between among within across towards toward "
            + "upon off out up down back alongside like unlike than via around behind throughout amongst"
    );

    public static readonly HashSet<string> Coordinators = Set("and but or yet so then");
    public static readonly HashSet<string> Relatives = Set("who whom whose which where");
    public static readonly HashSet<string> Ordering = Set("after before when following once");

    public static readonly HashSet<string> Subordinators =
    [
        .. Ordering,
        .. Set("because although though while whilst whereas since until till despite if unless whether"),
    ];

    public static readonly HashSet<string> Pronouns = Set("he him his she her they them their it its");
    public static readonly HashSet<string> Denials = Set("not never no nobody none neither nor nothing without cannot least");

    /// <summary>Words that add nothing that could be checked.</summary>
    public static readonly HashSet<string> Fillers = Set(
        "also too just even still already soon later earlier finally eventually ultimately actually really literally ever again now there here "
            + "however therefore thus hence meanwhile furthermore moreover additionally firstly secondly thirdly lastly next instead indeed "
            + "very quite rather more most much many several few both all other others own same one himself herself themselves itself "
            + "formally officially famously openly publicly initially originally previously subsequently shortly quickly immediately promptly "
            + "duly simply basically ok okay well yes fully completely entirely directly effectively largely mostly mainly together along away "
            + "afterwards afterward thereafter aswell anyway what how why i we you my our your me us example instance fact nevertheless "
            + "nonetheless consequently similarly likewise gradually increasingly briefly personally further far long always often only"
    );

    /// <summary>Phrases that only look like times, denials or statements.</summary>
    public static readonly ILookup<string, string[]> Idioms = (
        "at that point,at this point,by this point,by that point,at that stage,at this stage,to begin with,to start with,as for,for a while,after all,on the other hand,on the one hand,by contrast,in contrast,in the end,of course,for his part,for this reason,believe it or not,no doubt,"
        + "no more than,nothing more than,no less than,not just,none other than,at least,not only,not least,as a result,as well as,as well,in turn,at first,at once,more than once,either way,in addition,as late as,as early as,straight away,in order,once again"
    )
        .Split(',')
        .Select(idiom => idiom.Split(' '))
        .ToLookup(words => words[0]);

    /// <summary>Words that carry so little that a fact need not account for them.</summary>
    public static readonly HashSet<string> Light = Set(
        "would year years time called known named post position role job man men leader leaders new so-called famous great idea policy "
            + "theory way went came took place happened occurred member members full document wing group leading main people thing things "
            + "managed able comrade became gave made delivered suffered decided meant"
    );

    /// <summary>Past forms that do not end in -ed.</summary>
    public static readonly HashSet<string> Irregular = Set(
        "became made took taken gave given went gone kept hid hidden wrote written knew known saw seen stood fought won lost chose chosen "
            + "spoke spoken heard held broke broken found fell fallen came grew grown built led sat left began begun met sent threw thrown ran "
            + "put set shot said told thought brought bought sought meant felt born beat beaten drew drove driven rose let read swore spent "
            + "struck sold paid fled forbade withdrew overthrew overthrown split cut quit lay understood withheld oversaw undertook taught run hung laid arose flew flown sworn forbidden risen"
    );

    /// <summary>Past forms that the stemmer does not know.</summary>
    public static readonly Dictionary<string, string> Present = (
        "brought:bring bought:buy said:say told:tell thought:think sought:seek felt:feel swore:swear sworn:swear drove:drive driven:drive "
        + "beaten:beat sold:sell paid:pay fled:flee struck:strike got:get rose:rise risen:rise spent:spend oversaw:oversee drew:draw "
        + "forbade:forbid forbidden:forbid overthrew:overthrow overthrown:overthrow withheld:withhold begun:begin lying:lie flew:fly flown:fly"
    )
        .Split(' ')
        .Select(pair => pair.Split(':'))
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>After "was", these describe the subject and are no passive.</summary>
    public static readonly HashSet<string> Stative = Set(
        "allied opposed married involved based committed determined joined aligned convinced prepared supposed associated"
    );
}
