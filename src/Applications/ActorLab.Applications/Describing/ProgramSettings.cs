using System.Data.Common;
using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The value of a variable in two forms that agree: as the program gets it, and as C# for its description.</summary>
public sealed record Setting(string Value, string Code)
{
    public static Setting Of(string text) => new(text, CSharpText.Literal(text));

    public bool Calls(string method) => Code.StartsWith($"{method}(", StringComparison.Ordinal);
}

/// <summary>Turns what a composition gives a program into what the lab gives it: its own servers and nodes, and no secret.</summary>
/// <param name="composition">Says which hosts are servers.</param>
/// <param name="nodes">The first node of each program, by its host name.</param>
/// <param name="given">What the command line adds for every program.</param>
public sealed partial class ProgramSettings(Composition composition, IReadOnlyDictionary<string, string> nodes, AppRequest given)
{
    public const string Postgres = "Postgres", Redis = "Redis";

    /// <summary>It is long enough for a signing key, and is valid Base64.</summary>
    public const string StandIn = "StandInForASecretThatLabDescribeDidNotCopy00";

    private static readonly string[] OfAddress =
    [
        "Host", "Server", "Port", "Database", "Username", "User Name", "User Id", "UserId", "User", "Uid", "Password", "Pwd", "Psw",
        "SSL Mode", "SslMode", "Integrated Security",
    ];

    private static readonly string[] OfRedisAddress = ["user", "password", "ssl", "sslHost", "sslProtocols", "serviceName", "tunnel"];

    private readonly DraftSecrets _secrets = new(composition, given);

    /// <summary>The programs that others have the address of, by their host names.</summary>
    public HashSet<string> Addressed { get; } = [];

    /// <summary>In the lab, a web server listens on port 8080 without TLS, and no debugger or profiler is attached.</summary>
    public static bool IsLeftToLab(string name) => OfListener().IsMatch(name);

    public string[] OfArguments(IReadOnlyList<string> arguments) =>
        [.. _secrets.Mask(arguments).Select(argument => WebAddress().Replace(WithStandIns(argument), ToNode))];

    /// <param name="name">Of the variable.</param>
    /// <param name="value">As it was written.</param>
    /// <param name="hasNpgsql">Whether the program can talk to PostgreSQL.</param>
    public Setting Of(string name, string value, bool hasNpgsql) =>
        (hasNpgsql ? OfPostgres(value) : null) ?? OfRedis(name, value) ?? Setting.Of(WebAddress().Replace(Clean(name, value), ToNode));

    /// <returns>Null unless it is a connection string of Npgsql.</returns>
    public Setting? OfPostgres(string value)
    {
        var parts = new DbConnectionStringBuilder();
        try
        {
            parts.ConnectionString = value;
        }
        catch (ArgumentException)
        {
            return null;
        }

        string? Part(string key) => parts.TryGetValue(key, out var part) ? $"{part}" : null;
        if (Part("Host") is null && Part("Port") != "5432" && !composition.PostgresHosts.Contains(Part("Server") ?? ""))
        {
            return null;
        }

        var database = WithStandIns(Part("Database") ?? "app");
        foreach (var key in OfAddress)
        {
            parts.Remove(key);
        }

        var connection = PostgresAddress.ConnectionTo(PostgresAddress.Placeholder, database, PostgresAddress.ProgramsUser);
        var call = $"{Postgres}({CSharpText.Literal(database)})";
        var options = Clean("", $";{parts}");
        return parts.Count == 0 ? new(connection, call) : new(connection + options, $"{call} + {CSharpText.Literal(options)}");
    }

    /// <returns>Null unless it is a connection string of StackExchange.Redis. A variable for a host alone is none.</returns>
    public Setting? OfRedis(string name, string value)
    {
        var address = value.Split(',')[0].Split(':');
        var isConnection = name.StartsWith("ConnectionStrings", StringComparison.OrdinalIgnoreCase);
        var isRedis = address is [_, "6379"]
            || (composition.RedisHosts.Contains(address[0]) && (isConnection || (address is [_, var port] && port.All(char.IsAsciiDigit))))
            || (isConnection && name.Contains(Redis, StringComparison.OrdinalIgnoreCase) && !value.Contains('/'));
        if (!isRedis)
        {
            return null;
        }

        // Options such as abortConnect decide how the program meets a fault.
        var kept = value.Split(',', StringSplitOptions.TrimEntries).Where(part => part.Split('=') is [var key, _, ..]
            && !OfRedisAddress.Contains(key.Trim(), StringComparer.OrdinalIgnoreCase));
        var options = Clean("", string.Concat(kept.Select(option => $",{option}")));
        var code = options.Length == 0 ? $"{Redis}()" : $"{Redis}() + {CSharpText.Literal(options)}";
        return new($"{RedisAddress.Host}:{RedisAddress.Port}{options}", code);
    }

    private static string WithStandIns(string masked) => masked.Replace(Secrets.Masked, StandIn, StringComparison.Ordinal);

    [GeneratedRegex(
        "^((ASPNETCORE_|DOTNET_)?(URLS|HTTPS?_PORTS?)$|(ASPNETCORE_)?Kestrel(__|:)(Certificates|Endpoints.*(Url|Certificate))"
        + "|ASPNETCORE_HOSTINGSTARTUP|DOTNET_STARTUP_HOOKS|CORECLR_|APPDATA$)",
        RegexOptions.IgnoreCase)]
    private static partial Regex OfListener();

    [GeneratedRegex(@"\bhttps?://(?<host>[\w.-]+)(:\d+)?")]
    private static partial Regex WebAddress();

    private string Clean(string name, string value) => WithStandIns(_secrets.Mask(name, value));

    private string ToNode(Match address)
    {
        var host = address.Groups["host"].Value;
        if (!nodes.TryGetValue(host, out var node))
        {
            return address.Value;
        }

        Addressed.Add(host);
        return $"http://{node}:8080";
    }
}
