using System.Data.Common;

namespace ActorLab.Agent;

/// <summary>The part of a connection string that leads to the lab's own PostgreSQL.</summary>
public static class PostgresAddress
{
    /// <summary>The environment variable that has it, in every process that can reach that server.</summary>
    public const string Variable = "ACTORLAB_DATABASE";

    /// <summary>It is loaded by name, because it may be the program's own.</summary>
    public const string Driver = "Npgsql.NpgsqlConnection, Npgsql";

    /// <summary>The user in the connection strings that a description gives its program. It is not a superuser.</summary>
    public const string ProgramsUser = "actorlab";

    /// <summary>It works in a simulation, where any host does. Real processes get their own in its place.</summary>
    public static string Placeholder { get; } = Of("database.invalid", 5432, "any");

    /// <summary>Null if this process has no such server.</summary>
    public static string? OfProcess => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } address ? address : null;

    /// <summary>Whether a <c>host:port</c> has the port of PostgreSQL.</summary>
    public static bool IsUsual(string address) => address.EndsWith(":5432", StringComparison.Ordinal);

    public static string Of(string host, int port, string password) => $"Host={host};Port={port};Password={password};SSL Mode=Disable";

    public static string ConnectionTo(string address, string database, string user = "postgres") =>
        $"{address};Username={user};{new DbConnectionStringBuilder { ["Database"] = database }}";

    /// <summary>A program's own connection string with this address. Its database, user and options stay.</summary>
    public static string Redirect(string connection, string address)
    {
        var kept = new DbConnectionStringBuilder { ConnectionString = connection };
        string[] replaced = ["Host", "Server", "Port", "Password", "PSW", "PWD", "SSL Mode", "SslMode", "Channel Binding"];
        foreach (var key in replaced)
        {
            kept.Remove(key);
        }

        return $"{kept};{address}".TrimStart(';');
    }
}
