using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Akka's default settings as a simulated process reads them: with <see cref="WatchedDispatchers"/>. So every actor system gets those,
/// whoever creates it.
/// </summary>
internal static partial class AkkaDefaults
{
    private const string Watched = $"type = \"ActorLab.Agent.{nameof(WatchedDispatchers)}, ActorLab.Agent\"";

    private const string OfProbes = "Akka.TestKit.CallingThreadDispatcherConfigurator, Akka.TestKit";

    private const string Silent = $"akka.stdout-logger-class = \"ActorLab.Agent.{nameof(SilentLogger)}, ActorLab.Agent\"";

    private static readonly Dictionary<(Assembly, string), byte[]> Known = [];

    /// <param name="assembly">The assembly whose resource is being read.</param>
    /// <param name="name">The name of the resource.</param>
    /// <param name="own">Its contents.</param>
    /// <param name="channel">That of the process which reads it.</param>
    /// <returns>Null for another resource.</returns>
    public static Stream? Read(Assembly assembly, string name, Stream own, AgentChannel channel)
    {
        if (!name.StartsWith("Akka.", StringComparison.Ordinal) || !name.EndsWith(".conf", StringComparison.Ordinal))
        {
            return null;
        }

        using var reader = new StreamReader(own);
        if (!Known.TryGetValue((assembly, name), out var bytes))
        {
            // Every start parses these, and they are mostly comments.
            var text = DispatcherType().Replace(Comment().Replace(reader.ReadToEnd(), ""), Watched);
            text = channel.Test is not null
                ? text.Replace(OfProbes, "ActorLab.Agent.WatchedTestKit, ActorLab.Agent", StringComparison.Ordinal)
                : Throughput().Replace(text, "throughput = 1");

            // A node's agent relays Akka's log, so the console would only repeat it.
            var more = channel.HasCluster && name == "Akka.Configuration.akka.conf" ? Silent : "";
            bytes = Known[(assembly, name)] = Encoding.UTF8.GetBytes($"{text}\n{more}");
        }

        return new MemoryStream(bytes);
    }

    [GeneratedRegex(@"^\s*(#.*\n\s*)*", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex("^type *[=:] *\"?Dispatcher\\b\"?", RegexOptions.Multiline)]
    private static partial Regex DispatcherType();

    [GeneratedRegex(@"^throughput *[=:] *\d+", RegexOptions.Multiline)]
    private static partial Regex Throughput();
}

internal sealed class SilentLogger : Akka.Event.MinimalLogger
{
    protected override void Log(object message)
    {
    }
}
