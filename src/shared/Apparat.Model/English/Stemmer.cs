namespace Apparat.Model;

/// <summary>Gives all forms of a word in lower case one stem. It need not be a word, since both sides of a comparison are cut alike.</summary>
internal static class Stemmer
{
    private static readonly Dictionary<string, string> Irregular = (
        "dying:die became:become made:make took:take taken:take gave:give given:give went:go gone:go "
        + "kept:keep hid:hide hidden:hide wrote:write written:write knew:know known:know saw:see seen:see stood:stand fought:fight "
        + "won:win lost:lose chose:choose chosen:choose spoke:speak spoken:speak heard:hear held:hold broke:break broken:break "
        + "found:find fell:fall fallen:fall came:come stuck:stick grew:grow grown:grow using:use going:go built:build "
        + "led:lead sat:sit left:leave began:begin met:meet sent:send threw:throw thrown:throw ran:run had:have has:have"
    )
        .Split(' ')
        .Select(pair => pair.Split(':'))
        .ToDictionary(pair => pair[0], pair => pair[1]);

    public static string Stem(string word)
    {
        foreach (var sign in word)
        {
            if (!char.IsLetter(sign))
                return word;
        }
        var stem = (Irregular.GetValueOrDefault(word) ?? Inflection.Singular(word)) switch
        {
            ({ Length: <= 3 } or [_, 'e', 'e', 'd'] or [.., 'c', 'e', 'e', 'd']) and var whole => whole,
            ([_, _, 'e', 'd'] or [.., 'e'] or [.., 'i', 's']) and var whole => whole[..^1],
            [.. var start, 'i', 'e', 'd'] => start + "y",
            [.. { Length: > 2 } start, 'i', 'n', 'g'] => start,
            [.. var start, 'e', 'd'] => start,
            var whole => whole,
        };
        if (stem is [.. { Length: > 3 } american, 'i', 'z'])
            return american + "is";
        return stem.Length > 3 && stem[^1] == stem[^2] ? stem[..^1] : stem;
    }
}
