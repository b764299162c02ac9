using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence;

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
        Rebuild.Invoke(settings, null);
    }

    /// <summary>Akka takes a provider with another name for a custom one, so it is told which this is.</summary>
    public static void Select(Settings settings, ProviderSelection provider)
    {
        Selection.SetValue(settings, provider);
        if (provider is ProviderSelection.Cluster)
        {
            HasCluster.SetValue(settings, true);
            Telemetry.SetValue(settings, true);
        }
    }

    /// <summary>For every actor system that is created without a setup of its own.</summary>
    public static void AddToEmptySetup(Setup setup) =>
        Setups.SetValue(ActorSystemSetup.Empty, ImmutableDictionary<Type, Setup>.Empty.Add(setup.GetType(), setup));

    /// <summary>Before any code has read <see cref="Persistence.Instance"/>.</summary>
    public static void Replace(Persistence instance)
    {
        try
        {
            PersistenceInstance(null) = instance;
        }
        catch (MissingFieldException)
        {
            Missing<Persistence>("Persistence.Instance");
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "<Instance>k__BackingField")]
    private static extern ref Persistence PersistenceInstance(Persistence? owner);

    private static FieldInfo Field<TOwner, TValue>(string name) =>
        typeof(TOwner).GetField(name, Private) is { } field && field.FieldType == typeof(TValue)
            ? field
            : Missing<FieldInfo>($"{typeof(TOwner).Name}.{name}");

    private static T Missing<T>(string member)
    {
        AgentEvent.Refuse(AkkaVersion.Lacks(member));
        return default!;
    }
}
