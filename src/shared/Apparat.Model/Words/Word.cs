using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Apparat.Model;

/// <summary>Sentence pattern: anything a scenario file can say, one record a word; its constructor's parameters are the slots of its sentence.</summary>
[DynamicallyAccessedMembers(Reflected)]
public abstract record Word
{
    /// <summary>What the reader asks of a word's type: trimming must leave it in place.</summary>
    internal const DynamicallyAccessedMemberTypes Reflected =
        DynamicallyAccessedMemberTypes.PublicConstructors | DynamicallyAccessedMemberTypes.PublicProperties;

    private static readonly ConcurrentDictionary<Type, PropertyInfo[]> ParameterProperties = new();

    /// <summary>The model parameters that belong to this word.</summary>
    public virtual IEnumerable<Parameter> Parameters
    {
        get
        {
            if (!ParameterProperties.TryGetValue(GetType(), out var properties))
                ParameterProperties[GetType()] = properties = Array.FindAll(GetType().GetProperties(), IsParameter);
            return properties.Select(p => (Parameter)p.GetValue(this)!);

            static bool IsParameter(PropertyInfo property) =>
                property.PropertyType == typeof(Parameter) && property.GetIndexParameters().Length == 0;
        }
    }

    /// <summary>Whether this word of behaviour, given as a change, takes the place of another.</summary>
    public virtual bool Replaces(Word other) => other?.GetType() == GetType();
}
