using System.Collections.Immutable;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>Changes the settings of an actor system that is starting. Akka has no public way to do that.</summary>
internal static class AkkaSettings
{
    /// <summary>Makes Akka create another provider wherever a program asks for this one.</summary>
    public static void Redirect(ProviderSelection selection, Type provider) =>
        AkkaInternals.ProviderName.Set(selection, provider.AssemblyQualifiedName);

    /// <summary>What the program passed, without Akka's defaults.</summary>
    public static Config UserConfigOf(Settings settings) => AkkaInternals.UserConfig.Get<Config>(settings);

    public static IEnumerable<Setup> SetupsOf(Settings settings) =>
        AkkaInternals.Setups.Get<ImmutableDictionary<Type, Setup>>(settings.Setup).Values;

    public static void Replace(Settings settings, Config config, IEnumerable<Setup> setups)
    {
        AkkaInternals.Setup.Set(settings, ActorSystemSetup.Create([.. setups]));
        AkkaInternals.UserConfig.Set(settings, config);
        AkkaInternals.RebuildConfig.Call(settings);
    }

    /// <summary>Akka takes a provider with another name for a custom one, so it is told which this is.</summary>
    public static void Select(Settings settings, ProviderSelection provider)
    {
        AkkaInternals.Provider.Set(settings, provider);
        if (provider is ProviderSelection.Cluster)
        {
            AkkaInternals.HasCluster.Set(settings, true);
            AkkaInternals.Telemetry.Set(settings, true);
            ShowWarnings(settings);
        }
    }

    /// <summary>Like <see cref="Select"/> for the cluster provider, but it turns on nothing that only a node needs.</summary>
    public static Settings KeepCluster(Settings settings)
    {
        AkkaInternals.Provider.Set(settings, ProviderSelection.Cluster.Instance);
        AkkaInternals.HasCluster.Set(settings, true);
        return settings;
    }

    /// <summary>Gives the setup to every actor system that is created without one.</summary>
    public static void AddToEmptySetup(Setup setup) =>
        AkkaInternals.Setups.Set(ActorSystemSetup.Empty, ImmutableDictionary<Type, Setup>.Empty.Add(setup.GetType(), setup));

    /// <summary>A warning is the only sign that a resolver has decided.</summary>
    private static void ShowWarnings(Settings settings)
    {
        if (settings.LogLevel.ToUpperInvariant() is "ERROR" or "OFF")
        {
            SettingOverrides.Say("akka.loglevel", "WARNING", settings.LogLevel);
            AkkaInternals.LogLevel.Set(settings, "WARNING");
        }
    }
}
