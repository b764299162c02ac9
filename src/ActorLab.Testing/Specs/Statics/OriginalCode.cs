using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Testing;

/// <summary>
/// The application's code as its compiler wrote it. A simulation runs rewritten copies, in which static fields have moved and calls have
/// probes. There the check reads the original files, which this context loads and never runs. Elsewhere both are the same code.
/// </summary>
internal sealed class OriginalCode() : AssemblyLoadContext(ContextName, isCollectible: true)
{
    /// <summary>A simulation rewrites nothing that a context of this name loads.</summary>
    private const string ContextName = "ActorLab.OriginalCode";

    private const BindingFlags Declared = ApplicationCode.DeclaredInstance | BindingFlags.Static;

    private static readonly OriginalCode? Originals = AppContext.TryGetSwitch("ActorLab.IsSimulated", out _) ? new() : null;

    public static Assembly Of(Assembly running) => Originals?.LoadFromAssemblyName(running.GetName()) ?? running;

    public static Type Of(Type running) => Originals is null ? running : Counterpart(running, Originals.LoadFromAssemblyName);

    /// <summary>In a simulation, it returns the method's overloads too.</summary>
    public static IEnumerable<MethodBase> Of(MethodInfo running) => Originals is null || running.DeclaringType is null
        ? [running]
        : Of(running.DeclaringType).GetMember(running.Name, Declared).OfType<MethodBase>();

    /// <summary>Reads the field of the running code that corresponds to an original field.</summary>
    public static object? ValueOf(FieldInfo original, object? owner)
    {
        var running = Originals is null ? original : Counterpart(original.DeclaringType!, Assembly.Load).GetField(original.Name, Declared);
        return running?.GetValue(owner);
    }

    /// <summary>Libraries are the running ones, so that the check recognises their types.</summary>
    protected override Assembly Load(AssemblyName assemblyName)
    {
        var running = Assembly.Load(assemblyName);
        if (!ApplicationCode.Owns(running) || running.Location.Length == 0)
        {
            return running;
        }

        using var file = File.OpenRead(running.Location);
        return LoadFromStream(file);
    }

    /// <summary>A type that was made at run time, such as a mock, has no file, and is its own counterpart.</summary>
    private static Type Counterpart(Type type, Func<AssemblyName, Assembly> load) =>
        type.Assembly.IsDynamic ? type : Type.GetType(type.AssemblyQualifiedName!, load, typeResolver: null, throwOnError: false) ?? type;
}
