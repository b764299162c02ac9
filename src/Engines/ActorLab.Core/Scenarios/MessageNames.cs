using System.Reflection;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// What people call the kinds of messages: by the type's name, such as <c>AppendEntries</c>. A frame of a
/// <see cref="ReliableLink{TState,TDisk,TMessage}"/> has the name of what it carries, or <c>Acknowledge</c>.
/// </summary>
public static class MessageNames
{
    public static string Of(object message) =>
        message is not ICarrier carrier ? NameOf(message.GetType())
        : carrier.Carried is { } carried ? NameOf(carried.GetType())
        : carrier.OwnName;

    /// <summary>Of all messages that the roles of a scenario take.</summary>
    public static Set<string> Of(Scenario scenario) =>
        scenario.Placements.SelectMany(placement => placement.Role.Protocols).Where(type => !type.IsAssignableTo(typeof(IWork))).Distinct().SelectMany(OfType).ToSet();

    /// <summary>A type's name without the count of its type parameters.</summary>
    public static string NameOf(Type type) => type.Name.IndexOf('`') is > 0 and var end ? type.Name[..end] : type.Name;

    private static IEnumerable<string> OfType(Type type) => type.IsAssignableTo(typeof(ICarrier))
        ? OfType(type.GetGenericArguments()[0]).Concat(type.GetGenericTypeDefinition() == typeof(Frame<>) ? [nameof(FrameKind.Acknowledge)] : [])
        : type.IsAbstract && DerivedCodec.AppliesTo(type) ? DerivedCodec.CasesOf(type).Select(one => NameOf(one.Type))
        : type.IsAbstract ? CasesOf(type).SelectMany(OfType)
        : [NameOf(type)];

    /// <summary>The cases of a generic union stand beside it, not inside.</summary>
    private static IEnumerable<Type> CasesOf(Type union) => union.GetNestedTypes().Where(one => one.IsSubclassOf(union))
        .Concat(union.GetCustomAttributes<MemoryPackUnionAttribute>(inherit: false).Select(one => one.Type));
}
