namespace Apparat.Tests;

public sealed class PdfLigatureFacts
{
    [Fact]
    public void A_sign_that_stands_for_two_letters_is_restored_inside_words()
    {
        var restore = PdfLigatureRepairer.Learn(["NoCce of a meeCng is wriVen by the CommiVee."]);

        Assert.Equal("The Chair and Vice Chair attend to motions.", restore("The Chair and Vice Chair aVend to moCons."));
        Assert.Equal("McCoy", PdfLigatureRepairer.Learn(["Notice of a meeting"])("McCoy"));
    }
}
