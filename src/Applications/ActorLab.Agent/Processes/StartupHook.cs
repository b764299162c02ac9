using ActorLab.Agent;

/// <summary>What .NET calls before a program's <c>Main</c> when <c>DOTNET_STARTUP_HOOKS</c> names this assembly.</summary>
internal static class StartupHook
{
    /// <summary>Names no type of Akka, which may be missing or of another version.</summary>
    public static void Initialize()
    {
        var config = Take(AgentConfig.Variable);
        var description = Take(AppManifest.Variable);
        if (config is null && description is null)
        {
            return;
        }

        // Processes that the program starts are not nodes.
        var others = (Take("DOTNET_STARTUP_HOOKS") ?? "").Split(Path.PathSeparator).Where(hook => !hook.EndsWith("ActorLab.Agent.dll"));
        Environment.SetEnvironmentVariable("DOTNET_STARTUP_HOOKS", others.Any() ? string.Join(Path.PathSeparator, others) : null);
        if (config is null)
        {
            AssemblyFallback.Install([]);
            Descriptions.Print(description!);
        }
        else
        {
            ProcessEntry.Begin(AgentJson.Read<AgentConfig>(File.ReadAllText(config)));
        }
    }

    private static string? Take(string variable)
    {
        var value = Environment.GetEnvironmentVariable(variable);
        Environment.SetEnvironmentVariable(variable, null);
        return value;
    }
}
