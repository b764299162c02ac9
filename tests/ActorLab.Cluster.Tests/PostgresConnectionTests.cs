using Npgsql;

namespace ActorLab.Cluster.Tests;

public sealed class PostgresConnectionTests
{
    [Fact]
    public void By_default_commits_are_synced_and_Kerberos_is_not_tried()
    {
        var connection = new NpgsqlConnectionStringBuilder(PostgresStore.Checked("Host=db"));

        Assert.Contains("synchronous_commit=on", connection.Options, StringComparison.Ordinal);
        Assert.Equal((5, GssEncryptionMode.Disable), (connection.Timeout, connection.GssEncryptionMode));
    }

    [Fact]
    public void The_values_of_the_user_are_kept_from_the_launcher_to_the_node()
    {
        var launcher = PostgresStore.Checked("Host=db;timeout=15;GssEncryptionMode=Prefer;Options=-c synchronous_commit=remote_apply");
        var node = new NpgsqlConnectionStringBuilder(PostgresStore.Checked(launcher));

        Assert.Equal(launcher, node.ToString());
        Assert.EndsWith(" -c synchronous_commit=remote_apply", node.Options, StringComparison.Ordinal);
        Assert.Equal((15, GssEncryptionMode.Prefer), (node.Timeout, node.GssEncryptionMode));
    }
}
