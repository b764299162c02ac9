using ActorLab.Agent;
using Akka.Configuration;

namespace ActorLab.Tests.Applications;

public sealed class StoreOverridesTests : IDisposable
{
    private const string Own = """
        akka.persistence.journal.sql { connection-string = "Server=one", provider-name = SqlServer.2019, table-mapping = sql-server }
        akka.persistence.query.journal.second { connection-string = "Server=one", provider-name = SqlServer.2019 }
        my.store { class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql", connection-string = "Server=two" }
        my.mailer.connection-string = "smtp"
        """;

    private static readonly string[] Stores = ["akka.persistence.journal.sql", "akka.persistence.query.journal.second", "my.store"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Every_SQL_store_goes_to_the_lab_and_those_that_shared_a_database_still_do()
    {
        var config = Overridden(keepsJournal: false);
        var connections = Stores.Select(path => config.GetString($"{path}.connection-string")).ToList();
        Assert.All(connections, connection => Assert.Contains(_folder.FullName, connection, StringComparison.Ordinal));
        Assert.Equal(connections[0], connections[1]);
        Assert.NotEqual(connections[0], connections[2]);
        Assert.Equal("smtp", config.GetString("my.mailer.connection-string"));
    }

    [Fact]
    public void Unless_the_user_asks_for_their_own() => Assert.Equal(
        ["Server=one", "Server=one", "Server=two"],
        Stores.Select(path => Overridden(keepsJournal: true).GetString($"{path}.connection-string")));

    private Config Overridden(bool keepsJournal)
    {
        var hocon = new SettingOverrides(ConfigurationFactory.ParseString(Own));
        var node = new AgentConfig
        {
            Node = "n1",
            Incarnation = 1,
            Ports = [],
            ControlPort = 0,
            HttpPort = 0,
            Folder = _folder.FullName,
            KeepsJournal = keepsJournal,
            TokenFile = "",
            ParentPid = 0,
            Faults = new(0, [], [], [], null),
        };
        new StoreOverrides(hocon, node, hasDataOptions: false, name => ($"Data Source={Path.Combine(node.Folder, name)}.db", name)).Apply();
        return hocon.Result;
    }
}
