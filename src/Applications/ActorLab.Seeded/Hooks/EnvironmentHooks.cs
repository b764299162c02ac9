using System.Collections;
using System.Globalization;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Shows each simulated process its own <see cref="ProcessEnvironment"/>.</summary>
internal static class EnvironmentHooks
{
    private const string Env = "System.Environment";
    private const string Cultures = "System.Globalization.CultureInfo";
    private const string NoTlsResume = "System.Net.Security.DisableTlsResume";
    private const string NoDynamicEngine = "Microsoft.Extensions.DependencyInjection.DisableDynamicEngine";

    /// <summary>The real process's default. A thread that has it has not set a culture of its own.</summary>
    private static readonly CultureInfo Unset = CultureInfo.ReadOnly((CultureInfo)CultureInfo.InvariantCulture.Clone());

    /// <summary>A library that asks for one of these variables gets it, unless its process has another value. No list has them.</summary>
    private static readonly Dictionary<string, string> ForLibraries = new()
    {
        // DotNetty's static pool would keep the buffers of every killed process, and start a thread that only the first one has.
        ["io.netty.allocator.type"] = "unpooled",

        // Npgsql would ask the real machine for a Kerberos ticket.
        ["PGGSSENCMODE"] = "Disable",
    };

    /// <summary>All that a program sees of the real process's <see cref="AppContext"/>.</summary>
    private static readonly string[] SharedData =
        ["RUNTIME_IDENTIFIER", "FX_DEPS_FILE", "PROBING_DIRECTORIES", "HOST_RUNTIME_CONTRACT", NoTlsResume, NoDynamicEngine];

    private static ProcessEnvironment Own => World.Current.Process.Environment;

    public static void Install()
    {
        CultureInfo.DefaultThreadCurrentCulture = Unset;
        CultureInfo.DefaultThreadCurrentUICulture = Unset;
        AppContext.SetSwitch(NoTlsResume, true); // a session would outlive its process
        AppContext.SetSwitch(NoDynamicEngine, true); // it compiles anew for each host
    }

    [Hook(Env, "GetEnvironmentVariable(String)")]
    public static string? Variable(string name) =>
        Own.Variables.TryGetValue(name, out var value) ? value : ForLibraries.GetValueOrDefault(name) ?? Inherited(name);

    [Hook(Env, "SetEnvironmentVariable(String,String)")]
    public static void SetVariable(string name, string? value) => Own.Variables[name] = value;

    [Hook(Env, "GetEnvironmentVariables()")]
    public static IDictionary Variables()
    {
        var all = new Hashtable();
        if (OperatingSystem.IsWindows())
        {
            // A default host would write its warnings to the real event log, which waits for a mutex in native code.
            all["Logging__EventLog__LogLevel__Default"] = "None";
        }

        foreach (var name in HookSwitch.Outside(Environment.GetEnvironmentVariables).Keys.Cast<string>().Union(Own.Variables.Keys))
        {
            if ((Own.Variables.TryGetValue(name, out var own) ? own : Inherited(name)) is { } value)
            {
                all[name] = value;
            }
        }

        return all;
    }

    [Hook(Env, "GetCommandLineArgs()")]
    public static string[] CommandLine() => [Own.EntryAssembly?.Location ?? "", .. Own.Arguments];

    [Hook(Env, "get_ProcessPath()")]
    public static string? ProcessPath() => ProcessEnvironment.Dotnet ?? HookSwitch.Outside(() => Environment.ProcessPath);

    [Hook("System.Reflection.Assembly", "GetEntryAssembly()")]
    public static Assembly? EntryAssembly() => Own.EntryAssembly ?? HookSwitch.Outside(Assembly.GetEntryAssembly);

    [Hook("System.AppContext", "GetData(String)")]
    public static object? Data(string name) => Probes.IsOne(name) ? Probes.Reach(name)
        : HasOwn(name) ? Own.AppData.GetValueOrDefault(name) : HookSwitch.Outside(() => AppContext.GetData(name));

    [Hook("System.AppContext", "SetData(String,Object)")]
    public static void SetData(string name, object? value)
    {
        if (Probes.IsOne(name))
        {
            Probes.Hear(name, (object?[])value!);
        }
        else
        {
            Own.AppData[name] = value;
        }
    }

    [Hook("System.AppContext", "SetSwitch(String,Boolean)")]
    public static void SetSwitch(string name, bool isOn) => Own.AppData[name] = $"{isOn}";

    [Hook("System.AppContext", "TryGetSwitch(String,Boolean&)")]
    public static bool Switch(string name, out bool isOn)
    {
        using var outside = new HookSwitch.Off();
        return HasOwn(name)
            ? bool.TryParse(Own.AppData.GetValueOrDefault(name) as string, out isOn)
            : AppContext.TryGetSwitch(name, out isOn);
    }

    [Hook(DotNetInternals.TransactionTable)]
    public static object Transactions() => Own.TransactionTable ??= DotNetInternals.NewTransactionTable();

    /// <summary>That table refers weakly to its buckets, and would stop its timer whenever the real collector has taken the last.</summary>
    [Hook(DotNetInternals.NewTransactionBucket, IsBefore = true)]
    public static void KeepTransactionBucket(object bucket, ref object table, ref long timeout) => Own.TransactionBuckets.Add(bucket);

    [Hook(Cultures, "get_CurrentCulture()")]
    public static CultureInfo Culture() => OfThread(() => CultureInfo.CurrentCulture) ?? Own.DefaultCulture ?? Own.Culture;

    [Hook(Cultures, "get_CurrentUICulture()")]
    public static CultureInfo UICulture() => OfThread(() => CultureInfo.CurrentUICulture) ?? Own.DefaultUICulture ?? Own.Culture;

    [Hook(Cultures, "get_DefaultThreadCurrentCulture()")]
    public static CultureInfo? DefaultCulture() => Own.DefaultCulture;

    [Hook(Cultures, "set_DefaultThreadCurrentCulture(CultureInfo)")]
    public static void SetDefaultCulture(CultureInfo? culture) => Own.DefaultCulture = culture;

    [Hook(Cultures, "get_DefaultThreadCurrentUICulture()")]
    public static CultureInfo? DefaultUICulture() => Own.DefaultUICulture;

    [Hook(Cultures, "set_DefaultThreadCurrentUICulture(CultureInfo)")]
    public static void SetDefaultUICulture(CultureInfo? culture) => Own.DefaultUICulture = culture;

    [Hook(DotNetInternals.LocalZone)]
    public static TimeZoneInfo LocalZone(object cache) => Own.TimeZone;

    [Hook(DotNetInternals.KindOfZone)]
    public static DateTimeKind KindOf(object cache, TimeZoneInfo? zone) => ReferenceEquals(zone, TimeZoneInfo.Utc) ? DateTimeKind.Utc
        : ReferenceEquals(zone, Own.TimeZone) ? DateTimeKind.Local
        : DateTimeKind.Unspecified;

    /// <summary>.NET's own code keeps the offsets of one zone.</summary>
    [Hook("System.DateTime", "get_Now()")]
    public static DateTime Now() => TimeZoneInfo.ConvertTimeFromUtc(DateTime.UtcNow, Own.TimeZone);

    /// <inheritdoc cref="Now"/>
    [Hook("System.DateTimeOffset", "get_Now()")]
    public static DateTimeOffset NowWithOffset() => TimeZoneInfo.ConvertTime(DateTimeOffset.UtcNow, Own.TimeZone);

    /// <summary>Whether the real process's data does not count. For the lab's own code it does.</summary>
    private static bool HasOwn(string name) =>
        Own.AppData.ContainsKey(name) || (Own.EntryAssembly is not null && !SharedData.Contains(name));

    /// <summary>A variable as the user has set it for the lab.</summary>
    private static string? Inherited(string name)
    {
        if (ProcessEnvironment.Replaced.TryGetValue(name, out var users))
        {
            return users;
        }

        return name.StartsWith(ProcessEnvironment.WorkerPrefix, StringComparison.Ordinal)
            ? null
            : HookSwitch.Outside(() => Environment.GetEnvironmentVariable(name));
    }

    private static CultureInfo? OfThread(Func<CultureInfo> read) =>
        HookSwitch.Outside(read) is var set && !ReferenceEquals(set, Unset) ? set : null;
}
