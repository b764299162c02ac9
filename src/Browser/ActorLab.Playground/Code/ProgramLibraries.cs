namespace ActorLab.Playground;

/// <summary>The libraries that an Akka.NET program can use in the tab.</summary>
public static class ProgramLibraries
{
    public const string AspNet = "Microsoft.AspNetCore";

    private const string Extensions = "Microsoft.Extensions.";

    private static readonly string[] OfHosts =
    [
        .. new[]
        {
            "Configuration", "Configuration.Binder", "Configuration.CommandLine", "Configuration.EnvironmentVariables",
            "Configuration.FileExtensions", "Configuration.Json", "DependencyInjection", "Hosting", "Logging", "Logging.Configuration",
            "Logging.Console", "Options.ConfigurationExtensions",
        }.Select(name => Extensions + name),
    ];

    /// <summary>These are a part of .NET itself.</summary>
    private static readonly string[] HostAbstractions =
    [
        .. new[]
        {
            "Configuration.Abstractions", "DependencyInjection.Abstractions", "Diagnostics.Abstractions", "FileProviders.Abstractions",
            "Hosting.Abstractions", "Logging.Abstractions", "Options", "Primitives",
        }.Select(name => Extensions + name),
    ];

    /// <summary>Each group is given to the compiler if the source has one of its words, because opening all takes seconds.</summary>
    private static readonly (string[] Words, string[] Libraries)[] Packages =
    [
        ([""], ["Akka"]),
        (["Akka.Remote", "Akka.Cluster"], ["Akka.Remote"]),
        (["Akka.Cluster", "Akka.DistributedData"], ["Akka.Cluster"]),
        (["Akka.Cluster.Tools", "Akka.Cluster.Sharding", "Akka.Cluster.Hosting"], ["Akka.Cluster.Tools", "Akka.Coordination"]),
        (["Akka.Cluster.Sharding", "Akka.Cluster.Hosting"], ["Akka.Cluster.Sharding"]),
        (["Akka.Coordination"], ["Akka.Coordination"]),
        (["Akka.DistributedData", "Akka.Cluster.Hosting"], ["Akka.DistributedData"]),
        (["Akka.Discovery"], ["Akka.Discovery"]),
        (["Akka.Persistence"], ["Akka.Persistence"]),
        (["Akka.Persistence.Query"], ["Akka.Persistence.Query"]),
        (["Akka.Persistence.Sql"], ["Akka.Persistence.Sql", "Akka.Persistence.Sql.Hosting", "Akka.Persistence.Query", "linq2db"]),
        (["Akka.Streams", "Akka.Persistence.Query"], ["Akka.Streams", "Reactive.Streams"]),
        (["Akka.DependencyInjection", "Hosting"], ["Akka.DependencyInjection"]),
        (["Hosting"], ["Akka.Hosting"]),
        (["Akka.Remote.Hosting", "Akka.Cluster.Hosting"], ["Akka.Remote.Hosting"]),
        (["Akka.Cluster.Hosting"], ["Akka.Cluster.Hosting"]),
        (["Akka.Persistence.Hosting", "Akka.Persistence.Sql", "Akka.Cluster.Hosting"], ["Akka.Persistence.Hosting"]),
        (["Microsoft.Extensions", "Hosting"], OfHosts),
        (["HealthCheck", "Akka.Persistence.Sql"],
            [$"{Extensions}Diagnostics.HealthChecks", $"{Extensions}Diagnostics.HealthChecks.Abstractions"]),
        (["UserSecrets"], [$"{Extensions}Configuration.UserSecrets"]),
        (["AddDebug"], [$"{Extensions}Logging.Debug"]),
        (["FileProvider"], [$"{Extensions}FileProviders.Physical"]),
        (["Serilog"], ["Serilog", "Serilog.Sinks.Console", "Serilog.Extensions.Logging", "Serilog.Extensions.Hosting"]),
        (["Serilog"], ["Akka.Logger.Serilog"]),
        (["Hyperion"], ["Akka.Serialization.Hyperion", "Hyperion"]),
        (["Newtonsoft"], ["Newtonsoft.Json"]),
        (["Google.Protobuf"], ["Google.Protobuf"]),
        (["System.Configuration", "ConfigurationSection"], ["System.Configuration.ConfigurationManager"]),
        (["ActorLab.Agent"], ["ActorLab.Agent"]),
    ];

    private static readonly (string[] Words, string[] Libraries)[] Framework =
    [
        ([""],
        [
            "System.Private.CoreLib", "System.Runtime", "netstandard", "System.Collections", "System.Collections.Concurrent",
            "System.Collections.Immutable", "System.ComponentModel", "System.Console", "System.Linq", "System.Linq.Expressions",
            "System.Memory", "System.Private.Uri", "System.Threading",
        ]),
        (["System.Text.Json", "ActorLab.Agent"], ["System.Text.Json"]),
        (["Microsoft.Extensions", "Hosting"], HostAbstractions),
        (["Regex"], ["System.Text.RegularExpressions"]),
        (["Channel"], ["System.Threading.Channels"]),
        (["Http"], ["System.Net.Http", "System.Net.Http.Json", "System.Net.Primitives"]),
        (["System.Net"], ["System.Net.Primitives", "System.Net.NameResolution", "System.Net.Sockets", "System.Net.NetworkInformation"]),
        (["System.Web"], ["System.Web.HttpUtility"]),
        (["System.Xml"], ["System.Private.Xml", "System.Private.Xml.Linq", "System.Xml.ReaderWriter", "System.Xml.XDocument"]),
        (["System.Diagnostics"], ["System.Diagnostics.DiagnosticSource", "System.Diagnostics.Process", "System.Diagnostics.TraceSource"]),
        (["System.ComponentModel", "System.Timers"],
            ["System.ComponentModel.Annotations", "System.ComponentModel.Primitives", "System.ComponentModel.TypeConverter"]),
        (["System.Collections.Specialized", "System.Configuration"], ["System.Collections.Specialized", "System.Collections.NonGeneric"]),
        (["Observable", "INotify"], ["System.ObjectModel"]),
        (["Cryptography"], ["System.Security.Cryptography"]),
        (["Numerics"], ["System.Runtime.Numerics"]),
        (["Parallel"], ["System.Threading.Tasks.Parallel", "System.Linq.Parallel"]),
        (["AsyncEnumerable"], ["System.Linq.AsyncEnumerable"]),
        (["Dataflow"], ["System.Threading.Tasks.Dataflow"]),
        (["Queryable"], ["System.Linq.Queryable"]),
        (["dynamic ", "<dynamic>"], ["Microsoft.CSharp"]),
        (["Compression"], ["System.IO.Compression"]),
        (["FileSystemWatcher"], ["System.IO.FileSystem.Watcher", "System.ComponentModel.Primitives"]),
        (["System.Data"], ["System.Data.Common"]),
        (["System.Drawing"], ["System.Drawing.Primitives"]),
        (["System.Runtime.Serialization"], ["System.Runtime.Serialization.Primitives", "System.Runtime.Serialization.Formatters"]),
        (["InteropServices"], ["System.Runtime.InteropServices"]),
    ];

    /// <summary>Like <see cref="Packages"/>, for a source that <see cref="IsWeb"/>.</summary>
    private static readonly (string[] Words, string[] Libraries)[] Web =
    [
        ([""],
        [
            AspNet, $"{Extensions}Features", "Microsoft.Net.Http.Headers", .. OfAspNet(
                "Hosting", "Hosting.Abstractions", "Hosting.Server.Abstractions", "Http", "Http.Abstractions", "Http.Extensions",
                "Http.Features", "Http.Results", "Metadata", "Routing", "Routing.Abstractions", "Diagnostics", "HttpsPolicy"),
        ]),
        (["Mvc", "Controller", "ApiExplorer", "[From", "Problem"],
            OfAspNet("Mvc", "Mvc.Abstractions", "Mvc.ApiExplorer", "Mvc.Core", "Mvc.DataAnnotations", "Mvc.ViewFeatures")),
        (["HealthCheck"], OfAspNet("Diagnostics.HealthChecks")),
        (["Auth", "Anonymous"],
            OfAspNet("Authentication", "Authentication.Abstractions", "Authorization", "Authorization.Policy")),
        (["Cors"], OfAspNet("Cors")),
        (["Kestrel"], OfAspNet("Server.Kestrel", "Server.Kestrel.Core", "Connections.Abstractions")),
        (["StaticFiles"], OfAspNet("StaticFiles")),
        (["RateLimit"], OfAspNet("RateLimiting")),
        (["Forwarded"], OfAspNet("HttpOverrides")),
        (["ExceptionHandler"], OfAspNet("Diagnostics.Abstractions")),
        (["HttpClient"], [$"{Extensions}Http"]),
        (["MemoryCache"], [$"{Extensions}Caching.Memory", $"{Extensions}Caching.Abstractions"]),
    ];

    /// <summary>The site puts these, and what they need, into a pack that only a web application loads.</summary>
    public static string[] OfWeb { get; } = [.. Web.SelectMany(group => group.Libraries)];

    /// <summary>The assemblies of packages that a program can refer to. The site puts them into a pack.</summary>
    public static string[] OfPackages { get; } = [.. Packages.SelectMany(group => group.Libraries).Distinct()];

    /// <summary>Libraries that few programs use. They have a pack of their own, which is loaded only for a source that names one.</summary>
    public static string[] Extras { get; } = ["Autofac", "Autofac.Extensions.DependencyInjection", "Bogus", "FluentAssertions"];

    /// <summary>All that the compiler can be given without that pack.</summary>
    public static string[] All { get; } = [.. Framework.SelectMany(group => group.Libraries).Union(OfPackages)];

    /// <summary>The libraries that a source names. It may need others too, which the compiler's errors then show.</summary>
    public static string[] NamedIn(string source) =>
    [
        .. Framework.Concat(Packages).Concat(IsWeb(source) ? Web : [])
            .Where(group => group.Words.Any(word => source.Contains(word, StringComparison.Ordinal)))
            .SelectMany(group => group.Libraries).Distinct(),
    ];

    /// <summary>All that a source can be given, but for <see cref="Extras"/>.</summary>
    public static string[] AllFor(string source) => IsWeb(source) ? [.. All.Union(OfWeb)] : All;

    /// <param name="source">With its implicit usings.</param>
    public static bool IsWeb(string source) => source.Contains(AspNet, StringComparison.Ordinal);

    public static IEnumerable<string> ExtrasIn(string source) =>
        Extras.Where(library => source.Contains(library.Split('.')[0], StringComparison.Ordinal));

    /// <summary>Most packages have the name of their assembly.</summary>
    public static bool Has(string package) =>
        All.Concat(Extras).Concat(TestProjects.Libraries).Contains(package, StringComparer.OrdinalIgnoreCase)
        || package is "Serilog.Sinks.ColoredConsole" or "NETStandard.Library" or "xunit" or "xunit.v3" or WebUsings.Sdk;

    private static string[] OfAspNet(params string[] names) => Array.ConvertAll(names, name => $"{AspNet}.{name}");
}
