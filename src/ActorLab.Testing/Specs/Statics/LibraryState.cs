using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>
/// Recognises changes of a library's static state, such as a default culture or a global list of listeners. It goes by the shape of the
/// call, and not by a list of libraries.
/// </summary>
internal static class LibraryState
{
    private static readonly string[] Changers = ["set_", "add_", "Set", "Add", "Register", "TryRegister", "Subscribe", "Use", "Configure"];

    /// <summary>Their static members belong to a thread, an actor or a log, or change only their arguments.</summary>
    private static readonly string[] OtherNamespaces =
        ["Akka", "ActorLab", "Xunit", "Serilog", "NLog", "System.Threading", "System.Runtime", "System.IO", "System.Buffers"];

    private static readonly Type[] OtherTypes = [typeof(System.Console), typeof(Activity), typeof(GC), typeof(Buffer)];

    /// <returns>The library's type whose static state the instruction changes; null if there is none.</returns>
    public static Type? ChangedBy(Instruction step) => ApplicationCode.IsInProject(step.Method.DeclaringType)
        && step.Member?.DeclaringType is { } type && MayHaveState(type) && Changes(step) ? type : null;

    /// <summary>A listener of the whole process hears the other nodes, even if each node has one.</summary>
    public static bool IsListenedToBy(Instruction step) => ChangedBy(step) is not null
        && (step.Member!.Name.EndsWith("Listener", StringComparison.Ordinal) || step.Consumer()?.Step.Member?.Name == "Subscribe");

    private static bool MayHaveState(Type type) => !ApplicationCode.Owns(type) && !OtherTypes.Contains(type)
        && !OtherNamespaces.Any(start => type.Namespace?.StartsWith(start, StringComparison.Ordinal) == true);

    private static bool Changes(Instruction step) => step.Member switch
    {
        FieldInfo { IsStatic: true } => step.Is("stsfld") || IsChangedNext(step),
        MethodInfo { Name: "set_CurrentCulture" or "set_CurrentUICulture" or "set_ExitCode" } => false,
        MethodInfo { IsStatic: true, Name: ['g', 'e', 't', '_', ..] } => IsChangedNext(step),
        MethodInfo { IsStatic: true } callee => IsChanger(callee) && !callee.IsDefined(typeof(ExtensionAttribute))
            && (callee.ReturnType == typeof(void) || callee.Name.Contains("Register", StringComparison.Ordinal)),
        _ => false,
    };

    /// <summary>Recognises <c>Library.Defaults.Add(...)</c>. A value, and an immutable collection, give a changed copy.</summary>
    private static bool IsChangedNext(Instruction load) =>
        load.LoadedType is { IsValueType: false, Namespace: not "System.Collections.Immutable" }
        && load.Consumer() is ({ Member: MethodInfo callee }, IsFirst: true)
        && (!callee.IsStatic || callee.IsDefined(typeof(ExtensionAttribute)))
        && IsChanger(callee) && !ApplicationCode.Owns(callee.DeclaringType);

    private static bool IsChanger(MethodInfo callee) => Changers.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal));
}
