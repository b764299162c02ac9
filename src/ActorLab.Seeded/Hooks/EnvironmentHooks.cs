using System.Collections;
using System.Globalization;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Shows each simulated process its own <see cref="ProcessEnvironment"/>.</summary>
internal static class EnvironmentHooks
{
    private const string Env = "System.Environment";
    private const string Cultures = "System.Globalization.CultureInfo";

    /// <summary>The real process's default. A thread that has it has not set a culture of its own.</summary>
    private static readonly CultureInfo Unset = CultureInfo.ReadOnly((CultureInfo)CultureInfo.InvariantCulture.Clone());

    private static ProcessEnvironment Own => World.Current.Process.Environment;

    public static void Install()
    {
        CultureInfo.DefaultThreadCurrentCulture = Unset;
        CultureInfo.DefaultThreadCurrentUICulture = Unset;
    }

    [Hook(Env, "GetEnvironmentVariable(String)")]
    public static string? Variable(string name) =>
        Own.Variables.TryGetValue(name, out var value) ? value : HookSwitch.Outside(() => Environment.GetEnvironmentVariable(name));

    [Hook(Env, "SetEnvironmentVariable(String,String)")]
    public static void SetVariable(string name, string? value) => Own.Variables[name] = value;

    [Hook(Env, "GetEnvironmentVariables()")]
    public static IDictionary Variables()
    {
        var all = HookSwitch.Outside(Environment.GetEnvironmentVariables);
        foreach (var (name, value) in Own.Variables)
        {
            all.Remove(name);
            if (value is not null)
            {
                all[name] = value;
            }
        }

        return all;
    }

    [Hook(Env, "GetCommandLineArgs()")]
    public static string[] CommandLine() => [Own.EntryAssembly?.Location ?? "", .. Own.Arguments];

    [Hook("System.Reflection.Assembly", "GetEntryAssembly()")]
    public static Assembly? EntryAssembly() => Own.EntryAssembly ?? HookSwitch.Outside(Assembly.GetEntryAssembly);

    [Hook("System.AppContext", "GetData(String)")]
    public static object? Data(string name) => Probes.IsOne(name) ? Probes.Hear(name, null)
        : Own.AppData.TryGetValue(name, out var value) ? value : HookSwitch.Outside(() => AppContext.GetData(name));

    [Hook("System.AppContext", "SetData(String,Object)")]
    public static void SetData(string name, object? value)
    {
        if (Probes.IsOne(name))
        {
            Probes.Hear(name, (object?[]?)value);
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
        return Own.AppData.TryGetValue(name, out var value)
            ? bool.TryParse(value as string, out isOn)
            : AppContext.TryGetSwitch(name, out isOn);
    }

    [Hook(DotNetInternals.TransactionTable)]
    public static object Transactions() => Own.TransactionTable ??= DotNetInternals.NewTransactionTable();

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

    private static CultureInfo? OfThread(Func<CultureInfo> read) =>
        HookSwitch.Outside(read) is var set && !ReferenceEquals(set, Unset) ? set : null;
}
