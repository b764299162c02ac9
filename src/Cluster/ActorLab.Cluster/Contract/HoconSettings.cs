using Akka.Configuration;

namespace ActorLab.Cluster;

/// <summary>Settings out of the nodes' HOCON.</summary>
public sealed class HoconSettings(Config hocon) : ISettings
{
    public TimeSpan Time(string key) => Read(key, () =>
    {
        try
        {
            return hocon.GetTimeSpan(key, allowInfinite: false);
        }
        catch (Exception e) when (e is FormatException or ArgumentException)
        {
            throw new FormatException($"'{hocon.GetString(key)}' is not a time such as 50ms or 1s", e);
        }
    });

    public long Bytes(string key) => Read(key, () => hocon.GetByteSize(key) ?? 0);

    public int Number(string key) => Read(key, () => hocon.GetInt(key));

    public bool Switch(string key) => Read(key, () => hocon.GetBoolean(key));

    private T Read<T>(string key, Func<T> read)
    {
        try
        {
            return hocon.HasPath(key) ? read() : throw new FormatException("it is missing");
        }
        catch (Exception e) when (e is FormatException or ArgumentException or OverflowException or NotSupportedException or ConfigurationException)
        {
            throw new FormatException($"{key} cannot be read: {e.Message}", e);
        }
    }
}
