using Apparat.Fuzzing;
using SharpFuzz;

switch (args)
{
    case ["instrument", .. var assemblies]:
        Array.ForEach(assemblies, assembly => Fuzzer.Instrument(assembly, _ => true, Options.Value));
        return 0;
    case [var target]:
        Fuzzer.Run(input => FuzzTargets.Run(target, BytesOf(input)));
        return 0;
    case [var target, .. var files]:
        return files.Count(file => Fails(target, file)) == 0 ? 0 : 1;
    default:
        Console.Error.WriteLine("Give rows, replies or answers, and the files to try. The script \"fuzz\" searches for such files.");
        return 2;
}

static byte[] BytesOf(Stream input)
{
    using var bytes = new MemoryStream();
    input.CopyTo(bytes);
    return bytes.ToArray();
}

static bool Fails(string target, string file)
{
    try
    {
        FuzzTargets.Run(target, File.ReadAllBytes(file));
        return false;
    }
    catch (Exception failure)
    {
        Console.WriteLine($"{file}: {failure}");
        return true;
    }
}
