namespace Apparat.History;

/// <summary>What a <see cref="Lexer"/> has made of a record, so that another need not read it again.</summary>
/// <param name="Tokens">Those of each text. Equal tokens are one object.</param>
/// <param name="Spellings">The words of the record as they are written, each with the text of its token.</param>
internal sealed record LexedTexts(Dictionary<string, List<SentenceToken>> Tokens, Dictionary<string, string> Spellings);
