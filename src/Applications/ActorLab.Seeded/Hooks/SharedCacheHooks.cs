using System.Collections.Concurrent;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorLab.Seeded;

/// <summary>
/// The static tables of .NET, which all processes share although each has its own static fields. A table must not give one process the
/// objects of another, nor refuse what every process registers.
/// </summary>
internal static class SharedCacheHooks
{
    private const string Converters = "System.ComponentModel.TypeConverter";
    private const int MaxCompiledRegexes = 2_000;

    private static readonly ConcurrentDictionary<(string Pattern, RegexOptions, bool, string Culture), object?> CompiledRegexes = [];

    /// <summary>For each scheme that a program has registered, the process that did so last.</summary>
    private static readonly Dictionary<string, WeakReference<SimulatedProcess>> Schemes = new(StringComparer.OrdinalIgnoreCase);

    private static SimulatedProcess Own => World.Current.Process;

    /// <summary>Equal options share a cache, which has the converters that attributes name. Those may keep static objects.</summary>
    [Hook(DotNetInternals.JsonCache, IsAfter = true)]
    public static object JsonCache(object shared, JsonSerializerOptions options)
    {
        using var outside = new HookSwitch.Off();
        if (Own.Assemblies is null)
        {
            return shared;
        }

        if (!Own.StandIns.TryGetValue(shared, out var own))
        {
            var create = (ConstructorInfo)DotNetInternals.Member(DotNetInternals.NewJsonCache).Require();
            own = Own.StandIns[shared] = create.Invoke([options, 0]);
        }

        return own;
    }

    /// <summary>Options also remember the last answer of that cache.</summary>
    [Hook(DotNetInternals.JsonRootType, IsBefore = true)]
    public static void ForgetJsonRoot(JsonSerializerOptions options, ref Type type, ref bool fallsBack) =>
        DotNetInternals.LastRootOf(options) = null;

    /// <inheritdoc cref="ForgetJsonRoot"/>
    [Hook(DotNetInternals.JsonObjectType, IsBefore = true)]
    public static void ForgetJsonObject(JsonSerializerOptions options) => DotNetInternals.LastObjectOf(options) = null;

    /// <summary>A converter of the program's is made once in each process, as <see cref="TypeDescriptor"/> makes it.</summary>
    [Hook("System.ComponentModel.TypeDescriptor", "GetConverter(Type)", Converters, IsAfter = true)]
    public static TypeConverter Converter(TypeConverter shared, Type type)
    {
        var kind = shared.GetType();
        if (Own.Assemblies is null || AssemblyLoadContext.GetLoadContext(kind.Assembly) != Own.Assemblies)
        {
            return shared;
        }

        // A converter without such a constructor was not made from an attribute.
        if (HookSwitch.Outside(() => Own.StandIns.GetValueOrDefault(shared)) is not TypeConverter own)
        {
            own = (TypeConverter?)(kind.GetConstructor([typeof(Type)])?.Invoke([type]) ?? kind.GetConstructor([])?.Invoke(null)) ?? shared;
            HookSwitch.Outside(() => Own.StandIns[shared] = own);
        }

        return own;
    }

    /// <summary>The parser of the first process stays. Only a process that registers a scheme twice is refused.</summary>
    [Hook("System.UriParser", "Register(UriParser,String,Int32)", "System.Private.Uri")]
    public static void RegisterScheme(UriParser parser, string scheme, int port)
    {
        using var outside = new HookSwitch.Off();
        if (scheme is null || !Schemes.TryGetValue(scheme, out var last) || (last.TryGetTarget(out var process) && process == Own))
        {
            UriParser.Register(parser, scheme!, port);
        }

        Schemes[scheme!] = new(Own);
    }

    /// <summary>.NET takes one resolver for an assembly, and the static constructor of every process offers it.</summary>
    [Hook("System.Runtime.InteropServices.NativeLibrary", "SetDllImportResolver(Assembly,DllImportResolver)")]
    public static void SetImportResolver(Assembly assembly, DllImportResolver resolver)
    {
        using var outside = new HookSwitch.Off();
        try
        {
            NativeLibrary.SetDllImportResolver(assembly, resolver);
        }
        catch (InvalidOperationException)
        {
            // The first one stays.
        }
    }

    /// <summary>Every process makes its static regular expressions again. Their machine code has no state, so it is made once.</summary>
    [Hook(DotNetInternals.CompileRegex)]
    public static object? CompileRegex(string pattern, object tree, RegexOptions options, bool hasTimeout)
    {
        var key = (pattern, options, hasTimeout, CultureInfo.CurrentCulture.Name);
        using var outside = new HookSwitch.Off();
        if (CompiledRegexes.Count > MaxCompiledRegexes)
        {
            CompiledRegexes.Clear();
        }

        var compile = (MethodInfo)DotNetInternals.Member(DotNetInternals.CompileRegex).Require();
        return CompiledRegexes.GetOrAdd(key, _ => compile.Invoke(null, [pattern, tree, options, hasTimeout]));
    }
}
