using System.Reflection;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Names an actor's behaviour after the method that the program has given to <c>Become</c>.</summary>
internal static class BehaviourNames
{
    private const byte Call = 0x28, MethodTable = 0x06;
    private const int MaxWrappers = 3;

    /// <returns>Null if it has no name.</returns>
    public static string? Of(Delegate behaviour, IRecordedHost host)
    {
        // Akka wraps the program's delegate in closures of its own.
        var inner = behaviour;
        for (var depth = 0; depth < MaxWrappers && inner?.Target is { } closure && !IsOfProgram(inner.Method, host); depth++)
        {
            inner = closure is ActorBase
                ? null
                : ObjectText.FieldsOf(closure).Select(field => field.Value).OfType<Delegate>().FirstOrDefault();
        }

        if (inner is null || !IsOfProgram(inner.Method, host))
        {
            return null;
        }

        // The compiler names a local function <Outer>g__Name|1, and a lambda <Outer>b__1.
        var name = inner.Method.Name;
        if (!name.StartsWith('<'))
        {
            return name;
        }

        if (name.Split("g__") is [_, var local])
        {
            return local.Split('|')[0];
        }

        var outer = name[1..].Split('>')[0];
        var isReturned = MethodsBeside(inner.Method)
            .Any(method => method.Name == outer && method.ReturnType.IsSubclassOf(typeof(Delegate)));
        return isReturned ? outer : OnlyCallIn(inner.Method);
    }

    /// <summary>The state of an <c>FSM</c>.</summary>
    public static string? StateOf(object machine, GlimpseReader glimpses)
    {
        var state = ObjectText.FieldsOf(machine).FirstOrDefault(field => field.Name == "_currentState").Value;
        var name = state is null ? null : ObjectText.FieldsOf(state).FirstOrDefault(field => field.Name == "StateName").Value;
        return name is null ? null : glimpses.Of(name).Label;
    }

    private static bool IsOfProgram(MethodInfo method, IRecordedHost host) => host.IsOfProgram(method.Module.Assembly);

    /// <summary>Those of the class in which a lambda was written.</summary>
    private static MethodInfo[] MethodsBeside(MethodInfo lambda)
    {
        var owner = lambda.DeclaringType!.Name.StartsWith('<') ? lambda.DeclaringType.DeclaringType : lambda.DeclaringType;
        return owner?.GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly) ?? [];
    }

    /// <summary>A lambda such as <c>() => Busy(job)</c> is named after the one method of its actor that it calls.</summary>
    private static string? OnlyCallIn(MethodInfo lambda)
    {
        var code = lambda.GetMethodBody()?.GetILAsByteArray() ?? [];
        var tokens = Enumerable.Range(0, Math.Max(0, code.Length - 4))
            .Where(place => code[place] == Call && code[place + 4] == MethodTable)
            .Select(place => BitConverter.ToInt32(code, place + 1)).ToList();
        var called = MethodsBeside(lambda).Where(method => !method.IsSpecialName && tokens.Contains(method.MetadataToken));
        return called.ToList() is [var only] ? only.Name : null;
    }
}
