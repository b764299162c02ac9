using Akka.Actor.Setup;

namespace ActorLab.Agent;

/// <summary>The connections that a program gives Akka.Persistence.Sql in code, as linq2db's <c>DataOptions</c>.</summary>
internal sealed class CodedConnections(IEnumerable<Setup> setups)
{
    private const string ForAll = "DataOptionsSetup";
    private const string ByPlugin = "MultiDataOptionsSetup";

    private readonly Dictionary<string, Setup> _setups = setups.Where(IsOne).ToDictionary(setup => setup.GetType().Name);

    public bool AreGiven => _setups.Count > 0;

    public static bool IsOne(Setup setup) => setup.GetType().Name is ForAll or ByPlugin;

    /// <returns>A plug-in's connection string, or a name in its place if it connects by a factory. Null if none is given.</returns>
    public string? Of(string pluginId)
    {
        object?[] arguments = [pluginId, null];
        if (_setups.TryGetValue(ByPlugin, out var many) && Call(many, "TryGetDataOptionsFor", arguments) is true)
        {
            return StringOf(arguments[1]) ?? pluginId;
        }

        return _setups.TryGetValue(ForAll, out var one) ? StringOf(Read(one, "DataOptions")) ?? ForAll : null;
    }

    private static string? StringOf(object? options) => Read(Read(options, "ConnectionOptions"), "ConnectionString") as string;

    private static object? Read(object? owner, string property) => owner is null ? null : Call(owner, $"get_{property}", []);

    /// <summary>These members are public. They are called by name, because the agent does not refer to linq2db.</summary>
    private static object? Call(object owner, string name, object?[] arguments)
    {
        var method = owner.GetType().GetMethod(name);
        if (method is null)
        {
            AgentEvent.Refuse(AkkaVersion.Lacks($"{owner.GetType().Name}.{name}"));
        }

        return method.Invoke(owner, arguments);
    }
}
