using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using System.Text.RegularExpressions;

namespace ActorLab.Seeded;

/// <summary>Names the code that makes a call, for a sentence.</summary>
public static partial class Caller
{
    /// <returns>Such as <c> in Mailer.Send (Mailer.cs, line 12), through TcpClient.Connect</c>; empty if nothing is known.</returns>
    public static string Here() => In(new StackTrace(fNeedFileInfo: true));

    /// <summary>Like <see cref="Here"/>, without the method that is called.</summary>
    public static string InUsersCode() => CallIn(new StackTrace(fNeedFileInfo: true)).Own is { } own ? In(own) : "";

    /// <summary>Like <see cref="InUsersCode"/>, for the place that an exception came from.</summary>
    public static string WhereThrown(Exception thrown) =>
        HookSwitch.Outside(() => CallIn(new StackTrace(thrown, fNeedFileInfo: true)).Own is { } own ? In(own) : "");

    /// <summary>Names the user's innermost method, or else a package's, and the method of another assembly that it called.</summary>
    public static string In(StackTrace stack)
    {
        var (own, called) = CallIn(stack);
        var through = called is null ? "" : $" through {NameOf(called)}";
        return own is null ? through : through + In(own);
    }

    /// <summary>The method of another assembly that the user's code, or else a package's, has called. Null if there is none.</summary>
    public static MethodBase? CalledMethod() => CallIn(new StackTrace()).Called;

    /// <returns>Such as <c>Mailer.cs, line 12</c>; null if the calling thread is in no code of the user's.</returns>
    public static string? UsersLine(Func<Type, bool> isOfLibrary)
    {
        var own = Array.Find(
            new StackTrace(fNeedFileInfo: true).GetFrames(),
            frame => frame.GetMethod()?.DeclaringType is { } type && IsUsers(type) && !isOfLibrary(type) && frame.GetFileLineNumber() > 0);
        return own is null ? null : LineOf(own);
    }

    /// <summary>The lines of these assemblies on a stack, the innermost first.</summary>
    public static IEnumerable<SourceLine> LinesIn(StackTrace stack, Func<Assembly, bool> isOwn) =>
        from frame in stack.GetFrames()
        where frame.GetFileLineNumber() > 0 && frame.GetMethod()?.DeclaringType is { } type && isOwn(type.Assembly)
        select new SourceLine(frame.GetFileName()!, frame.GetFileLineNumber());

    /// <summary>The innermost place in the user's own code that an exception has passed through; null if there is none.</summary>
    public static (string Method, SourceLine Line)? UsersPlaceOf(Exception thrown) =>
        (from frame in new StackTrace(thrown, fNeedFileInfo: true).GetFrames()
         where frame.GetFileLineNumber() > 0 && frame.GetMethod()?.DeclaringType is { } type && IsUsers(type)
         let line = new SourceLine(frame.GetFileName()!, frame.GetFileLineNumber())
         where !line.IsGenerated()
         select ((string, SourceLine)?)(NameOf(frame.GetMethod()!), line)).FirstOrDefault();

    /// <summary>The last part of a path, whichever system compiled the file.</summary>
    public static string FileName(string path) => path[(path.LastIndexOfAny(['/', '\\']) + 1)..];

    /// <summary>The name of the assembly that is calling a socket; null if only .NET is on the stack.</summary>
    public static string? OfSocket() => new StackTrace().GetFrames()
        .Select(frame => Path.GetFileNameWithoutExtension(frame.GetMethod()?.Module.Name ?? ""))
        .FirstOrDefault(name => name is not ("System.Net.Sockets" or "System.Private.CoreLib")
            && !name.StartsWith("ActorLab.", StringComparison.Ordinal));

    public static bool HasUsersCode(StackTrace stack) =>
        stack.GetFrames().Any(frame => frame.GetMethod()?.DeclaringType is { } type && IsUsers(type));

    public static bool IsUsers(Type type) => IsUsers(type.Assembly);

    public static bool IsUsers(Assembly assembly) =>
        AssemblyLoadContext.GetLoadContext(assembly) is IUsersAssemblies context && context.IsUsers(assembly);

    public static bool IsStaticConstructor() => HasStaticConstructor(new StackTrace());

    public static bool HasStaticConstructor(StackTrace stack) => stack.GetFrames().Any(frame => frame.GetMethod()?.Name == ".cctor");

    /// <summary>Lambdas and asynchronous methods get the name of the method that they are written in.</summary>
    /// <param name="method">As it was compiled.</param>
    /// <param name="types">The name of its type, and then those of the types around that.</param>
    public static string NameOf(string method, IReadOnlyList<string> types)
    {
        var name = Written().Match($"{method} {types[0]}") is { Success: true } written ? written.Groups[1].Value : method;
        var type = types.FirstOrDefault(one => !one.StartsWith('<'), types[^1]);
        return name switch
        {
            ".ctor" => $"new {type}",
            ".cctor" => $"static {type}",
            _ => $"{type}.{name}",
        };
    }

    private static (StackFrame? Own, MethodBase? Called) CallIn(StackTrace stack)
    {
        var frames = stack.GetFrames()
            .Where(frame => frame.GetMethod()?.DeclaringType is { } type && (IsUsers(type) || !IsOf(type, "ActorLab."))).ToList();
        var own = frames.FindIndex(
            frame => IsUsers(TypeOf(frame)) && !frame.GetMethod()!.Attributes.HasFlag(MethodAttributes.PinvokeImpl));
        if (own < 0)
        {
            own = frames.FindIndex(frame => !IsOf(TypeOf(frame), "System") && !IsOf(TypeOf(frame), "Microsoft."));
        }

        var outermost = frames.Take(own < 0 ? frames.Count : own).LastOrDefault(frame =>
            TypeOf(frame).Namespace is { } space and not "System.Threading.Tasks"
                && !space.StartsWith("System.Runtime", StringComparison.Ordinal)
            && TypeOf(frame) != typeof(AppContext) && (own >= 0 || TypeOf(frame).Namespace != "System.Threading"));
        return (own < 0 ? null : frames[own], outermost?.GetMethod());
    }

    private static string In(StackFrame frame) => $" in {NameOf(frame.GetMethod()!)}{(LineOf(frame) is { } line ? $" ({line})" : "")}";

    private static string? LineOf(StackFrame frame) =>
        frame.GetFileName() is { } file ? $"{FileName(file)}, line {frame.GetFileLineNumber()}" : null;

    private static Type TypeOf(StackFrame frame) => frame.GetMethod()!.DeclaringType!;

    private static bool IsOf(Type type, string prefix) => type.Assembly.GetName().Name!.StartsWith(prefix, StringComparison.Ordinal);

    private static string NameOf(MethodBase method)
    {
        var types = new List<string>();
        for (var type = method.DeclaringType; type is not null; type = type.DeclaringType)
        {
            types.Add(type.Name);
        }

        return NameOf(method.Name, types);
    }

    [GeneratedRegex(@"<([\w.]+)>")]
    private static partial Regex Written();
}
