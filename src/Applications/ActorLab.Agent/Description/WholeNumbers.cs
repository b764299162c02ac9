using System.Collections;
using System.Globalization;

namespace ActorLab.Agent;

/// <summary>Lets a read return whatever sequence of whole numbers the program has at hand.</summary>
internal static class WholeNumbers
{
    /// <exception cref="ArgumentException">Its elements are something else.</exception>
    public static void Require<TSequence>(string workload)
    {
        var elements = typeof(TSequence).GetInterfaces().Append(typeof(TSequence))
            .Where(one => one.IsGenericType && one.GetGenericTypeDefinition() == typeof(IEnumerable<>))
            .Select(one => one.GenericTypeArguments[0]);
        if (!elements.Any(one => !one.IsEnum && Type.GetTypeCode(one) is >= TypeCode.SByte and <= TypeCode.UInt64))
        {
            throw new ArgumentException($"The read of \"{workload}\" must return a sequence of whole numbers, such as List<int>.");
        }
    }

    /// <summary>Null is not an empty sequence: an answer that could not be parsed must not look like a loss.</summary>
    public static async Task<long[]> Of<TSequence>(Task<TSequence> read)
        where TSequence : IEnumerable? => await read is { } numbers
        ? [.. numbers.Cast<object>().Select(one => Convert.ToInt64(one, CultureInfo.InvariantCulture))]
        : throw new InvalidOperationException("The read returned null.");
}
