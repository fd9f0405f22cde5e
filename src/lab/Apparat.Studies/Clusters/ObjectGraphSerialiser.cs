using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Apparat.Studies;

/// <summary>
/// Copies records to another process of the same build, field by field. Studies make versions of a scenario that no file describes, so a node
/// cannot read them from YAML. An object used twice arrives as one object, because the engine tells equal rules apart by identity.
/// </summary>
/// <remarks>Only the model's own types and a few containers are written or created.</remarks>
[RequiresUnreferencedCode(Reflects), RequiresDynamicCode(Reflects)]
internal sealed class ObjectGraphSerialiser
{
    public const string Reflects = "Plans are copied to the nodes by reflection.";

    // Every value starts with one of these marks, or with Seen plus the number of an earlier object.
    private const int Null = 0;
    private const int New = 1;
    private const int Seen = 2;

    private static readonly HashSet<Type> Containers =
    [
        typeof(ImmutableArray<>),
        typeof(List<>),
        typeof(KeyValuePair<,>),
        typeof(string),
        typeof(decimal),
        typeof(DateOnly),
        typeof(BigInteger),
    ];

    // Hash codes differ from process to process, so these travel as their items.
    private static readonly HashSet<Type> Keyed =
    [
        typeof(ImmutableDictionary<,>),
        typeof(ImmutableSortedDictionary<,>),
        typeof(ImmutableHashSet<>),
        typeof(ImmutableSortedSet<>),
    ];

    private readonly Assembly[] _own =
    [
        .. new[] { typeof(Fingerprint), typeof(Scenario), typeof(AmendmentReader), typeof(EnsemblePlan) }
            .Concat(Words.Lexicon.Entries.Select(e => e.Type))
            .Select(t => t.Assembly)
            .Distinct(),
    ];
    private readonly Dictionary<Type, FieldInfo[]> _fields = [];

    private string Build => string.Concat(_own.Select(a => a.ManifestModule.ModuleVersionId));

    /// <exception cref="RefusedCallException">The value holds something other than data, such as a delegate.</exception>
    public byte[] Write<T>(T root)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var objects = new Dictionary<object, int>(ReferenceEqualityComparer.Instance);
        var types = new Dictionary<Type, int>();
        writer.Write(Build);
        Put(root, typeof(T));
        return bytes.ToArray();

        void Put(object? value, Type owner)
        {
            if (value is null || objects.ContainsKey(value))
            {
                writer.Write7BitEncodedInt(value is null ? Null : Seen + objects[value]);
                return;
            }
            var type = value.GetType();
            writer.Write7BitEncodedInt(New);
            writer.Write7BitEncodedInt(types.GetValueOrDefault(type, types.Count));
            if (types.TryAdd(type, types.Count))
                writer.Write(IsData(type) ? type.AssemblyQualifiedName! : throw NoData(owner, type));
            if (!type.IsValueType)
                objects.Add(value, objects.Count);

            if (value is string text)
                writer.Write(text);
            else if (type.IsPrimitive)
                PutNumbers(ArrayOf(type, new[] { value }));
            else if (value is Array array)
                PutArray(array, owner);
            else if (Keyed.Contains(Kind(type)))
                Put(HasUsualKeys(value) ? ArrayOf(ItemOf(type), (ICollection)value) : throw NoData(owner, type), owner);
            else
                Array.ForEach(FieldsOf(type), field => Put(field.GetValue(value), type.IsGenericType ? owner : type));
        }

        void PutArray(Array array, Type owner)
        {
            writer.Write7BitEncodedInt(array.Length);
            if (array.GetType().GetElementType()!.IsPrimitive)
            {
                PutNumbers(array);
                return;
            }
            foreach (var item in array)
                Put(item, owner);
        }

        void PutNumbers(Array numbers)
        {
            var block = new byte[Buffer.ByteLength(numbers)];
            Buffer.BlockCopy(numbers, 0, block, 0, block.Length);
            writer.Write(block);
        }
    }

    /// <exception cref="IOException">Another build wrote the bytes.</exception>
    public T Read<T>(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var objects = new List<object?>();
        var types = new List<Type>();
        if (reader.ReadString() != Build)
            throw new IOException("Another build of Apparat submitted this job. Start the command again.");
        return (T)Take()!;

        object? Take()
        {
            if (reader.Read7BitEncodedInt() is not New and var mark)
                return mark == Null ? null : objects[mark - Seen];
            var number = reader.Read7BitEncodedInt();
            if (number == types.Count)
                types.Add(Named(reader.ReadString()));
            var type = types[number];
            if (type.IsPrimitive)
                return FillArray(Array.CreateInstance(type, 1)).GetValue(0);
            if (type.IsValueType)
                return Shared(Fill(RuntimeHelpers.GetUninitializedObject(type)));

            // It gets its number before its parts do, which may refer back to it.
            var place = objects.Count;
            objects.Add(null);
            if (type == typeof(string))
                return objects[place] = reader.ReadString();
            if (Keyed.Contains(Kind(type)))
                return objects[place] = Collect(type, Take()!);
            return type.IsArray
                ? FillArray((Array)(objects[place] = Array.CreateInstanceFromArrayType(type, reader.Read7BitEncodedInt())))
                : Fill(objects[place] = RuntimeHelpers.GetUninitializedObject(type));
        }

        object Fill(object value)
        {
            foreach (var field in FieldsOf(value.GetType()))
                field.SetValue(value, Take());
            return value;
        }

        Array FillArray(Array array)
        {
            if (array.GetType().GetElementType()!.IsPrimitive)
            {
                Buffer.BlockCopy(reader.ReadBytes(Buffer.ByteLength(array)), 0, array, 0, Buffer.ByteLength(array));
                return array;
            }
            for (var i = 0; i < array.Length; i++)
                array.SetValue(Take(), i);
            return array;
        }
    }

    // Immutable arrays are equal only if they are the same one, and records such as Citation.None rely on there being one empty array.
    private object Shared(object value) =>
        Kind(value.GetType()) == typeof(ImmutableArray<>) && FieldsOf(value.GetType())[0].GetValue(value) is Array { Length: 0 }
            ? Empty(value.GetType())
            : value;

    private bool IsData(Type type) =>
        type.IsPrimitive
        || type.IsEnum
        || type.IsSZArray
        || type.IsAssignableTo(typeof(ITuple))
        || Containers.Contains(Kind(type))
        || Keyed.Contains(Kind(type))
        || (_own.Contains(type.Assembly) && !type.IsAssignableTo(typeof(Delegate)));

    private Type Named(string name) =>
        Type.GetType(name, a => Array.Find(_own, own => own.FullName == a.FullName) ?? Assembly.Load(a), null) is { } type && IsData(type)
            ? type
            : throw new IOException($"{name} is no part of a plan or a result.");

    private FieldInfo[] FieldsOf(Type type)
    {
        const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        if (!_fields.TryGetValue(type, out var fields))
        {
            var inherited = type.BaseType is null ? [] : FieldsOf(type.BaseType);
            _fields[type] = fields = [.. inherited, .. type.GetFields(Declared).OrderBy(f => f.Name, StringComparer.Ordinal)];
        }
        return fields;
    }

    private static Type Kind(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    private static Type ItemOf(Type collection) => collection.GetInterface(typeof(IEnumerable<>).Name)!.GenericTypeArguments[0];

    private static object Empty(Type collection) => collection.GetField("Empty")!.GetValue(null)!;

    private static object? Collect(Type collection, object items) =>
        (collection.GetMethod("AddRange", [items.GetType()]) ?? collection.GetMethod("Union", [items.GetType()])!).Invoke(
            Empty(collection),
            [items]
        );

    private static bool HasUsualKeys(object collection)
    {
        var comparer = collection.GetType().GetProperty("KeyComparer")!;
        var used = comparer.GetValue(collection);
        return Equals(used, StringComparer.Ordinal) || Equals(used, comparer.GetValue(Empty(collection.GetType())));
    }

    private static Array ArrayOf(Type item, ICollection items)
    {
        var (array, next) = (Array.CreateInstance(item, items.Count), 0);
        foreach (var one in items)
            array.SetValue(one, next++);
        return array;
    }

    private static RefusedCallException NoData(Type owner, Type type) =>
        new(
            $"{owner.Name} cannot be sent to a cluster, because it holds a {type}. Use records, arrays and immutable collections with their default comparers, or leave out --cluster."
        );
}
