using System.Data.Common;
using System.Security.Cryptography;
using System.Text;

namespace ActorLab.Agent;

/// <summary>Reads connection strings without their drivers.</summary>
public static class ConnectionStrings
{
    private static readonly string[] Servers =
        ["data source", "datasource", "filename", "server", "host", "address", "addr", "network address", "accountname"];

    /// <summary>A text that is the same for all connection strings of one database, whatever their users and options.</summary>
    public static string DatabaseOf(string connection)
    {
        if (ServerOf(connection) is { } server)
        {
            var port = Value(connection, "port") is { } given and not ("5432" or "3306") ? given : "";
            var name = Value(connection, "database", "initial catalog", "db");
            return $"{server}|{port}|{name}|{Value(connection, "search path", "searchpath")}";
        }

        if (connection.Split("://", 2) is [_, var url])
        {
            return url.Split('?')[0].Split('@')[^1];
        }

        // Redis lists its servers, and then its options.
        var kept = connection.Split(',', StringSplitOptions.TrimEntries).Where((part, index) =>
            index == 0 || !part.Contains('=') || part.StartsWith("defaultDatabase", StringComparison.OrdinalIgnoreCase));
        return string.Join(',', kept);
    }

    /// <summary>The servers or the file that a connection string names, as entries of an <see cref="Allowance"/>.</summary>
    public static List<string> PlacesOf(string connection)
    {
        var server = ServerOf(connection);
        var port = Value(connection, "port");
        if (server is null)
        {
            // A URL or a list of Redis' servers. Without a port, a server has the one that is usual for its kind.
            var usual = connection.StartsWith("mongodb", StringComparison.Ordinal) ? 27017 : 6379;
            var servers = DatabaseOf(connection).Split('/')[0].Split(',').Where(one => Allowance.AddressIn(one) is not null);
            return [.. servers.Select(one => WithPort(one, $"{usual}"))];
        }

        var isPostgres = Value(connection, "host") is not null || port is not null;
        if (Value(connection, "database", "initial catalog", "db") is null && !isPostgres && Value(connection, "server") is null)
        {
            return server.Length == 0 || IsInMemory(connection) ? [] : [Path.GetFullPath(server.Split('?')[0].Replace("file:", ""))];
        }

        // SQL Server has its port after a comma.
        var listed = server.Replace("tcp:", "", StringComparison.OrdinalIgnoreCase).Split(',', StringSplitOptions.TrimEntries);
        if (listed is [var host, var number] && ushort.TryParse(number, out _))
        {
            return [WithPort(host, number)];
        }

        string[] ports = port is not null ? [port] : isPostgres ? ["5432"] : ["5432", "1433", "3306"];
        return [.. listed.SelectMany(one => ports.Select(each => WithPort(one, each)))];

        static string WithPort(string host, string port) => host.StartsWith('/') ? Path.Combine(host, $".s.PGSQL.{port}")
            : Allowance.AddressIn(host) is (var name, null) ? name.Contains(':') ? $"[{name}]:{port}" : $"{name}:{port}"
            : host;
    }

    /// <summary>Whether SQLite would keep this database in memory.</summary>
    public static bool IsInMemory(string connection)
    {
        var source = ServerOf(connection) ?? "";
        var isUri = source.StartsWith("file:", StringComparison.Ordinal);
        return source.Split('?')[0] == "file::memory:" || source == ":memory:"
            || (isUri && source.Split('?', '&').Contains("mode=memory"))
            || "Memory".Equals(Value(connection, "mode"), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>For a name that gives nothing of the text away.</summary>
    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..8];

    public static string? ServerOf(string connection) => Value(connection, Servers);

    /// <returns>That of the first key that it has; null if it has none, or is not made of keys and values.</returns>
    public static string? Value(string connection, params string[] keys)
    {
        try
        {
            var parts = new DbConnectionStringBuilder { ConnectionString = connection };
            return keys.Where(parts.ContainsKey).Select(key => $"{parts[key]}").FirstOrDefault();
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
