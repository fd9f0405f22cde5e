namespace Apparat.Files;

/// <summary>The common commands of LaTeX and its packages, reduced to what they mean for the words. A document may redefine each.</summary>
/// <remarks>Commands with "@" are built into <see cref="TexFormat"/> and <see cref="TexMacros"/>.</remarks>
internal static class TexBuiltInMacros
{
    public const string Source = """
        % Commands that print no words, by the number of arguments that go with them. A further argument is printed.
        \@ignore0{\relax\protect\noindent\indent\centering\raggedright\raggedleft\tableofcontents\makeatletter\makeatother\sloppy
          \tiny\scriptsize\footnotesize\small\normalsize\large\Large\LARGE\huge\Huge\selectfont\em\it\sc\sl\tt\sf\rm\itshape\scshape
          \sffamily\rmfamily\ttfamily\upshape\emph\textit\textsc\textsl\texttt\textsf\textrm\textup\textnormal\text\underline\uline\ul\hl
          \mbox\hbox\fbox\centerline\ensuremath\mathrm\url\uppercase\MakeUppercase\textsubscript\caption\hline\toprule\midrule\bottomrule
          \endhead\hrule\hrulefill\dotfill\vfill\smallskip\medskip\bigskip\tightlist\phantomsection\linenumbers\frontmatter\mainmatter
          \singlespacing\onehalfspacing\doublespacing\today\textwidth\linewidth\nopagebreak\leavevmode\ignorespaces\global\-\/\@\!\(\)\[\]}
        \@ignore1{\documentclass\usepackage\author\date\thanks\vspace\pagestyle\thispagestyle\pagenumbering
          \href\hyperlink\hypertarget\hypersetup\geometry\index\cite\pageref\cline\phantom\parbox\fancyhead\fancyfoot\fancyhf
          \lhead\chead\rhead\lfoot\cfoot\rfoot\minipage\multicols\spacing\todo\comment\pdfcomment\linespread}
        \@ignore2{\setlength\addtolength\rule\fontsize\multicolumn\multirow\markboth\addtocontents\adjustwidth}
        \@ignore3{\addcontentsline}
        \let\hyperref\@option \let\footnotemark\@option \let\pagebreak\@option \let\table\@option \let\figure\@option
        \newcommand\includegraphics[2][]{\@picture}
        \def\empty{} \let\@empty\empty \def\pdfoutput{1} \def\makebox{\@option\@option} \def\texorpdfstring#1#2{#1}

        % Environments that only change the look, those that do not print, and the switches of the packages ifthen and etoolbox.
        \@environments{center flushleft flushright quote quotation verse abstract titlepage samepage sloppypar appendices landscape
          singlespace onehalfspace doublespace framed mdframed math displaymath equation equation* table* figure* thebibliography}
        \def\excludecomment#1{\let{\@shown#1}\iffalse} \def\includecomment#1{\let{\@shown#1}\iftrue}
        \let\excludeversion\excludecomment \let\includeversion\includecomment
        \excludecomment{comment} \excludecomment{tikzpicture} \excludecomment{filecontents} \excludecomment{filecontents*}
        \def\setboolean#1#2{\let{\if#1}{\if#2}} \let\setbool\setboolean \let\settoggle\setboolean
        \let\ifTrue\iftrue \let\ifTRUE\iftrue \let\ifFalse\iffalse \let\ifFALSE\iffalse
        \def\newboolean#1{\newif{\if#1}} \let\newbool\newboolean \let\newtoggle\newboolean
        \def\booltrue#1{\setbool{#1}{true}} \let\toggletrue\booltrue \def\boolfalse#1{\setbool{#1}{false}} \let\togglefalse\boolfalse
        \def\ifbool#1{\ifthenelse{\boolean{#1}}} \let\iftoggle\ifbool \def\notbool#1{\ifthenelse{\not\boolean{#1}}} \let\nottoggle\notbool

        \def\textbf#1{{\@bold#1}} \let\bfseries\@bold \let\bf\@bold \let\normalfont\@plain \let\mdseries\@plain
        \def\sout#1{{\@struck#1}} \let\st\sout \let\xout\sout \let\cancel\sout \let\DIFdel\sout
        \newcommand\deleted[2][]{\sout{#2}} \newcommand\added[2][]{#2} \newcommand\replaced[3][]{#2\sout{#3}}
        \let\color\@ink \def\normalcolor{\@ink{black}} \let\cellcolor\@ground
        \newcommand\textcolor[3][]{{\@ink[#1]{#2}#3}} \newcommand\colorbox[3][]{{\@ground[#1]{#2}#3}} \newcommand\fcolorbox[2][]{\colorbox[#1]}
        \def\textsuperscript#1{{\@raised#1}}
        \newcommand\footnote[2][]{\@note{#2}} \let\footnotetext\footnote \let\endnote\footnote \let\marginpar\footnote \let\marginnote\footnote
        \def\frac#1#2{\@fraction#1/#2} \let\nicefrac\frac \let\sfrac\frac \let\tfrac\frac \let\dfrac\frac
        \def\enquote#1{“#1”} \def\S{§} \let\textsection\S \def\P{¶} \def\pounds{£} \def\euro{€} \def\ldots{...} \let\dots\ldots
        \def\textendash{–} \def\textemdash{—} \def\textquotesingle{'} \def\slash{/} \def\textbullet{•} \let\bullet\textbullet
        \def\times{×} \def\geq{≥} \let\ge\geq \def\leq{≤} \let\le\leq \def\textonehalf{1/2} \def\LaTeX{LaTeX} \def\ss{ß} \def\o{ø}
        \def\quad{ } \let\qquad\quad \let\hfill\quad \let\space\quad \let\enspace\quad \let\,\quad \let\;\quad \def\hspace#1{ }
        \let\newpage\par \let\clearpage\par \let\cleardoublepage\par \let\tabularnewline\\ \let\linebreak\newline

        \def\title#1{\def\@title{#1}} \title{} \def\maketitle{\@heading{title}{-2}*{\@title}} \def\thetitle{\@title}
        \def\part{\@heading{part}{-1}} \def\chapter{\@heading{chapter}0} \def\section{\@heading{section}1}
        \def\subsection{\@heading{subsection}2} \def\subsubsection{\@heading{subsubsection}3}
        \def\paragraph{\@heading{paragraph}4} \def\subparagraph{\@heading{subparagraph}5} \setcounter{secnumdepth}3
        \newcounter{chapter} \newcounter{section}[chapter] \counterwithin{subsection}{section}
        \counterwithin{subsubsection}{subsection} \counterwithin{paragraph}{subsubsection} \counterwithin{subparagraph}{paragraph}
        \def\thepart{\Roman{part}} \def\@labelpart{\partname~\thepart} \def\partname{Part}
        \def\@labelchapter{\chaptername~\thechapter} \def\chaptername{Chapter} \def\chaptertitlename{\chaptername}
        \def\thesection{\@inchapter{\thechapter.}\arabic{section}}
        \def\appendix{\setcounter{section}0\def\thesection{\Alph{section}}\def\@labelsection{Appendix~\thesection}%
          \setcounter{chapter}0\def\thechapter{\Alph{chapter}}\def\chaptername{Appendix}}

        \let\item\@item \let\ref\@ref \let\autoref\ref \let\cref\ref \let\Cref\ref \let\vref\ref \let\nameref\ref
        \def\theenumi{\arabic{enumi}} \def\theenumii{\alph{enumii}} \def\theenumiii{\roman{enumiii}} \def\theenumiv{\Alph{enumiv}}
        \def\labelenumi{\theenumi.} \def\labelenumii{(\theenumii)} \def\labelenumiii{\theenumiii.} \def\labelenumiv{\theenumiv.}
        \newcommand\tabular[2][]{\@table{#2}} \let\longtable\tabular \def\tabularx#1{\tabular}
        \let\endtabular\@endtable \let\endlongtable\@endtable \let\endtabularx\@endtable
        """;
}
