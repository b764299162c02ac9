using System.Diagnostics;
using System.Reflection;
using System.Text.RegularExpressions;

namespace ActorLab.Seeded;

/// <summary>Names the code that makes a call, for a sentence. Nothing is decided by it.</summary>
internal static partial class Caller
{
    /// <returns>Such as <c> in Mailer.Send (Mailer.cs, line 12), through TcpClient.Connect</c>; empty if nothing is known.</returns>
    public static string Here() => In(new StackTrace(fNeedFileInfo: true));

    /// <inheritdoc cref="Here"/>
    public static string In(StackTrace stack)
    {
        var frames = stack.GetFrames()
            .Where(frame => frame.GetMethod()?.DeclaringType is { } type && !IsOf(type, "ActorLab.")).ToList();
        var own = frames.FindIndex(
            frame => frame.GetMethod()!.DeclaringType! is var type && !IsOf(type, "System") && !IsOf(type, "Microsoft."));
        var outermost = frames.Take(own < 0 ? frames.Count : own).LastOrDefault(frame =>
            frame.GetMethod()!.DeclaringType!.Namespace is not ("System.Runtime.CompilerServices" or "System.Threading.Tasks" or null)
            && (own >= 0 || frame.GetMethod()!.DeclaringType!.Namespace != "System.Threading"));
        var through = outermost is null ? "" : $" through {NameOf(outermost.GetMethod()!)}";
        var line = frames.ElementAtOrDefault(own)?.GetFileName() is { } file
            ? $" ({Path.GetFileName(file)}, line {frames[own].GetFileLineNumber()})"
            : "";
        return own < 0 ? through : $"{through} in {NameOf(frames[own].GetMethod()!)}{line}";
    }

    private static bool IsOf(Type type, string prefix) => type.Assembly.GetName().Name!.StartsWith(prefix, StringComparison.Ordinal);

    /// <summary>Lambdas and asynchronous methods get the name of the method that they are written in.</summary>
    private static string NameOf(MethodBase method)
    {
        var type = method.DeclaringType!;
        var name = Written().Match($"{method.Name} {type.Name}") is { Success: true } written ? written.Groups[1].Value : method.Name;
        while (type.Name.StartsWith('<') && type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return name == ".ctor" ? $"new {type.Name}" : $"{type.Name}.{name}";
    }

    [GeneratedRegex(@"<([\w.]+)>")]
    private static partial Regex Written();
}
