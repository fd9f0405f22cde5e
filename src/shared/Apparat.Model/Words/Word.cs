using System.Diagnostics.CodeAnalysis;

namespace Apparat.Model;

/// <summary>Sentence pattern: anything a scenario file can say, one record a word; its constructor's parameters are the slots of its sentence.</summary>
[DynamicallyAccessedMembers(Reflected)]
public abstract record Word
{
    /// <summary>What the reader asks of a word's type: trimming must leave it in place.</summary>
    internal const DynamicallyAccessedMemberTypes Reflected =
        DynamicallyAccessedMemberTypes.PublicConstructors | DynamicallyAccessedMemberTypes.PublicProperties;

    /// <summary>The model parameters that belong to this word.</summary>
    public virtual IEnumerable<Parameter> Parameters =>
        GetType()
            .GetProperties()
            .Where(p => p.PropertyType == typeof(Parameter) && p.GetIndexParameters().Length == 0)
            .Select(p => (Parameter)p.GetValue(this)!);

    /// <summary>Whether this word of behaviour, given as a change, takes the place of another.</summary>
    public virtual bool Replaces(Word other) => other?.GetType() == GetType();
}
