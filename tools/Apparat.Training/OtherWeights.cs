namespace Apparat.Training;

/// <summary>Makes Apparat use weights from files in place of the built-in ones, until it is disposed.</summary>
internal sealed class OtherWeights : IDisposable
{
    public void UseAllIn(string folder) => Array.ForEach(WeightSet.All, set => Use(set, set.Locate(folder)));

    public void Use(WeightSet set, string file)
    {
        try
        {
            using var stream = File.OpenRead(file);
            if (set == WeightSet.Reader)
                ReaderModel.Substitute.Value = ReaderModel.Read(stream);
            else if (set == WeightSet.Loopholes)
                LoopholeSentenceModel.Substitute.Value = LoopholeSentenceModel.Read(stream);
            else if (set == WeightSet.Chains)
                ClauseModel.Substitute.Value = ClauseModel.Read(stream);
            else
                DutyReader.Substitute.Value = DutyReader.Load(stream);
        }
        catch (Exception e) when (e is IOException or InvalidDataException or IndexOutOfRangeException)
        {
            throw new InputException(
                $"{file} is missing or holds no weights. Name a folder that \"all FOLDER --out WEIGHTS\" has written."
            );
        }
    }

    public void Dispose() =>
        (ReaderModel.Substitute.Value, LoopholeSentenceModel.Substitute.Value, ClauseModel.Substitute.Value, DutyReader.Substitute.Value) =
            (null, null, null, null);
}
