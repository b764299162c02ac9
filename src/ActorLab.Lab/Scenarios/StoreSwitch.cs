using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>The value of <c>--store</c>.</summary>
internal static class StoreSwitch
{
    /// <exception cref="BadInput">There is no such store, or the connection string makes no sense.</exception>
    public static (string Store, string? Postgres) Read(string text)
    {
        const string postgres = "postgres";
        if (text is "sqlite" or "memory")
        {
            return (text, null);
        }

        if (text != postgres && !text.StartsWith($"{postgres}=", StringComparison.Ordinal))
        {
            throw new BadInput(Suggest.Unknown("--store", text, ["sqlite", postgres, "memory"]));
        }

        var connection = text == postgres ? Environment.GetEnvironmentVariable(PostgresStore.Variable) : text[(postgres.Length + 1)..];
        if (text == postgres && string.IsNullOrWhiteSpace(connection))
        {
            throw new BadInput($"--store postgres reads the connection string from the variable {PostgresStore.Variable}, "
                + "which is not set: set it, or write --store postgres=CONNECTION.");
        }

        try
        {
            return (postgres, PostgresStore.Checked(connection!));
        }
        catch (FormatException e)
        {
            throw new BadInput(e.Message);
        }
    }
}
