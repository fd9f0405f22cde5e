namespace Apparat.Sentences;

/// <summary>One way to say something.</summary>
/// <param name="name">What a trace calls it: its topic, a slash and a few words.</param>
/// <param name="example">Invented text that has it. Each line is a sentence, or a list item after a line with a final colon.</param>
/// <param name="notation">Its words, in the notation of <see cref="PatternParser"/>.</param>
internal sealed class PatternWording(string name, string example, string notation)
{
    public string Name => name;
    public string Example => example;
    public string Notation => notation;
}
