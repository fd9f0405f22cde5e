namespace Apparat.Reviewing;

/// <summary>How the page of a review opens: where the chain of choosers ends, its ring, and the sentences that say so.</summary>
internal static class ChainOpening
{
    public static Html Of(ChainAnswer chain)
    {
        var listed = chain.IsOnlyReading ? [] : chain.Links;
        return Html.In(
            "div.chain",
            Html.In("h1", Html.Verbatim(chain.Headline)),
            ChainRing.Of(chain)?.Figure,
            Html.If(!listed.IsEmpty, Html.In("ul", Html.Each(listed, Link))),
            Html.Each(chain.Sentences.Except(listed.SelectMany(link => link.Clauses)), Quote),
            Html.Each(chain.Remarks, text => Html.In("p", Html.Verbatim(text))),
            Html.If(
                !chain.Asked.IsEmpty,
                Html.In("p.basis", $"To check who really chooses, run <code>apparat control</code> on the document.")
            )
        );
    }

    private static Html Link(ChainLink link) =>
        Html.In(
            "li",
            $"<b>{link.From}</b> {link.Does} <b>{link.To}</b>",
            Html.If(link.Mark.Length > 0, $" <span class=\"level\">{link.Mark}</span>"),
            Html.Each(link.Clauses, Quote)
        );

    private static Html Quote(Excerpt clause) =>
        $"<blockquote><cite>{Writing.Capital(clause.Citation)}</cite> “{Html.Verbatim(clause.Quote)}”</blockquote>";
}
