namespace Apparat.Cli;

/// <summary>One table for all commands; never changed by the output format.</summary>
internal static class ExitCode
{
    /// <summary>Done, and nothing at or above the threshold.</summary>
    public const int Done = 0;

    public const int Findings = 1;

    public const int WrongUse = 2;

    /// <summary>The input file is bad, or there is a question that only the user can answer.</summary>
    public const int BadInput = 3;

    /// <summary>The answer missed its stated precision.</summary>
    public const int Imprecise = 4;

    public const int Ours = 70;

    /// <summary>Cancelled; partial results are kept.</summary>
    public const int Cancelled = 130;

    /// <summary>The table as help prints it.</summary>
    public const string Table =
        "Exit codes, the same for every command and every format:\n"
        + "    0  done; nothing serious enough to report\n"
        + "    1  findings, or a condition of --assert that is not true\n"
        + "    2  the command was typed wrongly or cannot be carried out\n"
        + "    3  the input file has mistakes, or a question needs your answer\n"
        + "    4  the answer is less precise than you asked for\n"
        + "   70  a fault in Apparat itself\n"
        + "  130  cancelled; finished work is kept\n";
}
