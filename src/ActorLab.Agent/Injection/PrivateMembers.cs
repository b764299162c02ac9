using System.Collections.Immutable;
using System.Reflection;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>All private members of Akka.NET that the agent relies on. They are looked up together, before the program starts.</summary>
internal static class PrivateMembers
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly FieldInfo ProviderName = Field<ProviderSelection, string>("<Fqn>k__BackingField");
    private static readonly FieldInfo UserConfig = Field<Settings, Config>("_userConfig");
    private static readonly FieldInfo Setup = Field<Settings, ActorSystemSetup>("<Setup>k__BackingField");
    private static readonly FieldInfo Telemetry = Field<Settings, bool>("<EmitActorTelemetry>k__BackingField");
    private static readonly FieldInfo HasCluster = Field<Settings, bool>("<HasCluster>k__BackingField");
    private static readonly FieldInfo Selection = Field<Settings, ProviderSelection>("<ProviderSelectionType>k__BackingField");
    private static readonly FieldInfo Setups = Field<ActorSystemSetup, ImmutableDictionary<Type, Setup>>("_setups");
    private static readonly MethodInfo Rebuild =
        typeof(Settings).GetMethod("RebuildConfig", Private, []) ?? Missing<MethodInfo>("Settings.RebuildConfig");

    /// <summary>Makes Akka create another provider wherever a program asks for this one.</summary>
    public static void Redirect(ProviderSelection selection, Type provider) =>
        ProviderName.SetValue(selection, provider.AssemblyQualifiedName);

    /// <summary>What the program passed, without Akka's defaults.</summary>
    public static Config UserConfigOf(Settings settings) => (Config)UserConfig.GetValue(settings)!;

    public static IEnumerable<Setup> SetupsOf(Settings settings) =>
        ((ImmutableDictionary<Type, Setup>)Setups.GetValue(settings.Setup)!).Values;

    public static void Replace(Settings settings, Config config, IEnumerable<Setup> setups)
    {
        Setup.SetValue(settings, ActorSystemSetup.Create([.. setups]));
        UserConfig.SetValue(settings, config);
        Telemetry.SetValue(settings, true);

        // Akka takes a provider with another name for a custom one.
        HasCluster.SetValue(settings, true);
        Selection.SetValue(settings, ProviderSelection.Cluster.Instance);
        Rebuild.Invoke(settings, null);
    }

    private static FieldInfo Field<TOwner, TValue>(string name) =>
        typeof(TOwner).GetField(name, Private) is { } field && field.FieldType == typeof(TValue)
            ? field
            : Missing<FieldInfo>($"{typeof(TOwner).Name}.{name}");

    private static T Missing<T>(string member)
    {
        var version = typeof(Settings).Assembly.GetName().Version!.ToString(3);
        AgentEvent.Refuse($"Its Akka.NET {version} lacks {member}, which the lab relies on: use 1.5.71 to 1.5.75, or a newer ActorLab.");
        return default!;
    }
}
