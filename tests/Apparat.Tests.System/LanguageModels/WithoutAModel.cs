namespace Apparat.Tests.LanguageModels;

/// <summary>A command that calls no model does not pay for the code that could.</summary>
public sealed class WithoutAModel
{
    [Fact]
    public void Only_one_file_of_the_program_uses_the_project_for_models() =>
        Assert.Equal(
            ["LanguageModelCall.cs"],
            Repository
                .Sources.Where(source => !source.Path.Contains("Apparat.LanguageModels", StringComparison.Ordinal))
                .Where(source => source.Text.Contains("LanguageModels", StringComparison.Ordinal))
                .Select(source => Path.GetFileName(source.Path))
        );
}
