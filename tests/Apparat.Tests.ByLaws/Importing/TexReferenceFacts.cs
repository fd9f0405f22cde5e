using System.Text;

namespace Apparat.Tests;

/// <summary>A reference in LaTeX reads as it is printed.</summary>
public sealed class TexReferenceFacts
{
    [Fact]
    public void A_format_has_the_counters_of_the_label()
    {
        const string Source = """
            \documentclass{article}
            \renewcommand\thesection{\Roman{section}}
            \renewcommand\thesubsection{\arabic{subsection}}
            \labelformat{section}{Article #1}
            \labelformat{subsection}{Article \thesection, Section #1}
            \begin{document}
            \section{Meetings}\label{all}
            \subsection{Annual}\label{annual} The members meet each year under \ref{annual}.
            \section{Board}
            The members elect the Board under \ref{annual} and \ref{all}.
            \end{document}
            """;

        var document = Import.ReadSentences([new("rules.tex", Encoding.UTF8.GetBytes(Source))], null, null, CancellationToken.None);

        Assert.Equal(
            [
                "The members meet each year under Article I, Section 1.",
                "The members elect the Board under Article I, Section 1 and Article I.",
            ],
            document.Sentences.Select(sentence => sentence.Text)
        );
    }
}
