using System.Globalization;

namespace ActorLab.Exhibits;

/// <summary>How the tables of benchmarks sum up their rounds.</summary>
internal static class BenchRounds
{
    public static double Median<T>(List<T> rounds, Func<T, double> of)
    {
        var values = rounds.Select(of).Order().ToList();
        return (values[(values.Count - 1) / 2] + values[values.Count / 2]) / 2;
    }

    /// <summary>The figure of each round, which shows the spread.</summary>
    public static string Each<T>(List<T> rounds, Func<T, double> of) =>
        string.Join(", ", rounds.Select(round => of(round).ToString("0", CultureInfo.InvariantCulture)));

    public static string Number(double value) => value.ToString("N0", CultureInfo.InvariantCulture);

    public static string Text(double value) => value.ToString("0.00", CultureInfo.InvariantCulture);
}
