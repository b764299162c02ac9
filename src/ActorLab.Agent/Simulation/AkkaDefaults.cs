using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using Akka.Configuration.Hocon;

namespace ActorLab.Agent;

/// <summary>
/// Akka's default settings as a simulated process reads them: with the simulation's dispatchers and scheduler. So every actor system
/// gets those, whoever creates it.
/// </summary>
internal static partial class AkkaDefaults
{
    public const string Dispatcher = $"ActorLab.Agent.{nameof(SimulatedDispatchers)}, ActorLab.Agent";

    private const string Kinds = "Dispatcher|TaskDispatcher|PinnedDispatcher|ForkJoinDispatcher|SynchronizedDispatcher";

    private const string Core = $"""
        akka.scheduler.implementation = "ActorLab.Agent.{nameof(SimulatedScheduler)}, ActorLab.Agent"
        akka.coordinated-shutdown.run-by-clr-shutdown-hook = off
        """;

    /// <summary>This logger is not an actor. Akka blocks while a logging actor starts, and a blocked step costs a thread.</summary>
    private const string Printed = """
        akka.loggers = ["Akka.Event.StandardOutLogger, Akka"]
        akka.stdout-loglevel = INFO
        """;

    private const string Silent = $"""
        akka.loggers = ["ActorLab.Agent.{nameof(SilentLogger)}, ActorLab.Agent"]
        akka.stdout-logger-class = "ActorLab.Agent.{nameof(SilentLogger)}, ActorLab.Agent"
        """;

    private static readonly Dictionary<(Assembly, string), byte[]> Known = [];

    public static IEnumerable<(string Path, HoconObject Section)> DispatchersIn(SettingOverrides hocon) => hocon.Sections()
        .Where(one => SettingOverrides.TextAt(one.Section, "type") is { Length: > 0 } type && Kinds.Split('|').Contains(type));

    /// <param name="assembly">The assembly whose resource is being read.</param>
    /// <param name="name">The name of the resource.</param>
    /// <param name="own">Its contents.</param>
    /// <param name="hasAgent">Whether an agent relays Akka's log, so that the console would only repeat it.</param>
    /// <returns>Null for another resource.</returns>
    public static Stream? Read(Assembly assembly, string name, Stream own, bool hasAgent)
    {
        if (!name.StartsWith("Akka.", StringComparison.Ordinal) || !name.EndsWith(".conf", StringComparison.Ordinal))
        {
            return null;
        }

        using var reader = new StreamReader(own);
        if (!Known.TryGetValue((assembly, name), out var bytes))
        {
            // Every start parses these, and they are mostly comments.
            var text = DispatcherType().Replace(Comment().Replace(reader.ReadToEnd(), ""), $"type = \"{Dispatcher}\"");
            var more = name != "Akka.Configuration.akka.conf" ? "" : $"{Core}\n{(hasAgent ? Silent : Printed)}";
            bytes = Known[(assembly, name)] = Encoding.UTF8.GetBytes($"{text}\n{more}");
        }

        return new MemoryStream(bytes);
    }

    [GeneratedRegex(@"^\s*(#.*\n\s*)*", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex($"^type *[=:] *\"?({Kinds})\\b\"?", RegexOptions.Multiline)]
    private static partial Regex DispatcherType();
}

internal sealed class SilentLogger : Akka.Event.MinimalLogger
{
    protected override void Log(object message)
    {
    }
}
