namespace Apparat.Model;

internal static class Bisection
{
    /// <summary>The least number from 1 up that is enough, where more are enough too; null if even the most are not.</summary>
    public static int? Fewest(int most, Func<int, bool> isEnough)
    {
        if (most < 1 || !isEnough(most))
            return null;
        var (tooFew, enough) = (0, most);
        while (enough - tooFew > 1)
        {
            var middle = tooFew + ((enough - tooFew) / 2);
            (tooFew, enough) = isEnough(middle) ? (tooFew, middle) : (middle, enough);
        }
        return enough;
    }
}
