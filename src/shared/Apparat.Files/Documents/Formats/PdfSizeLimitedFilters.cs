using System.IO.Compression;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace Apparat.Files;

/// <summary>PdfPig's own filters, with a limit on what they unpack.</summary>
internal sealed class PdfSizeLimitedFilters(ExtractedLineCollector into) : IFilterProvider
{
    // One page of this size already takes PdfPig about a gigabyte. A font may be larger, and says so with Length1 or Subtype.
    private const int MostContentBytes = 4 << 20;

    public IReadOnlyList<IFilter> GetFilters(DictionaryToken dictionary) => Counted(DefaultFilterProvider.Instance.GetFilters(dictionary));

    public IReadOnlyList<IFilter> GetNamedFilters(IReadOnlyList<NameToken> names) =>
        Counted(DefaultFilterProvider.Instance.GetNamedFilters(names));

    public IReadOnlyList<IFilter> GetAllFilters() => Counted(DefaultFilterProvider.Instance.GetAllFilters());

    private IFilter[] Counted(IReadOnlyList<IFilter> filters) => [.. filters.Select(filter => new CountedFilter(filter, into))];

    private sealed class CountedFilter(IFilter filter, ExtractedLineCollector into) : IFilter
    {
        public bool IsSupported => filter.IsSupported;

        public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
        {
            if (filter is FlateFilter && input.Length > 2)
                CountInflated(input[2..]);
            var output = filter.Decode(input, streamDictionary, filterProvider, filterIndex);
            if (
                output.Length > MostContentBytes
                && !streamDictionary.ContainsKey(NameToken.Length1)
                && !streamDictionary.ContainsKey(NameToken.Subtype)
            )
                into.CountUnpacked(ExtractedLineCollector.MostUnpackedBytes);
            if (filter is not FlateFilter)
                into.CountUnpacked(output.Length);
            return output;
        }

        // A trial run that keeps nothing, so that the limit applies before the memory is taken.
        private void CountInflated(Memory<byte> deflated)
        {
            using var stream = new DeflateStream(new MemoryStream(deflated.ToArray()), CompressionMode.Decompress);
            Span<byte> buffer = stackalloc byte[8192];
            try
            {
                for (int length; (length = stream.Read(buffer)) > 0; )
                    into.CountUnpacked(length);
            }
            catch (InvalidDataException)
            {
                into.TellOfUnread("A part of the PDF is damaged, so some text may be missing.");
            }
        }
    }
}
