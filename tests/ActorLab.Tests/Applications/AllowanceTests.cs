using System.Net;
using ActorLab.Agent;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications;

/// <summary>What an entry allows. Nothing here is connected to.</summary>
public sealed class AllowanceTests
{
    [Theory]
    [InlineData("localhost:1433", "127.0.0.1:1433", true)]
    [InlineData("127.0.0.1:1433", "[::1]:1433", true)]
    [InlineData("localhost:1433", "127.0.0.1:1434", false)]
    [InlineData("localhost:1433", "192.0.2.1:1433", false)]
    [InlineData("Sandbox.example", "192.0.2.1:25", true)]
    [InlineData("https://sandbox.example/pay", "192.0.2.1:443", true)]
    [InlineData("https://sandbox.example/pay", "192.0.2.1:80", false)]
    [InlineData("other.example", "192.0.2.1:443", false)]
    [InlineData("[2001:db8::1]:53", "[2001:db8::1]:53", true)]
    [InlineData("2001:db8::1", "[2001:db8::1]:80", true)]
    [InlineData("./localhost", "127.0.0.1:80", false)]
    public void An_entry_allows_its_host_and_port_only(string given, string target, bool isAllowed)
    {
        string[] names = target.StartsWith("192.", StringComparison.Ordinal) ? ["sandbox.example"] : [];
        Assert.Equal(isAllowed, new Allowance(AllowedEntries.Read([given])).Has(IPEndPoint.Parse(target), names));
    }

    [Fact]
    public void A_list_in_one_entry_is_refused() => Assert.Contains(
        "repeat --allow", Assert.Throws<ActorLab.Console.BadInput>(() => AllowedEntries.Read(["127.0.0.1:5000,./exports"])).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Host=a.example,b.example:6000;Database=shop", "a.example:5432 b.example:6000")]
    [InlineData("Server=tcp:sql.example,1444;Initial Catalog=shop", "sql.example:1444")]
    [InlineData("Server=sql.example;Port=3307;Database=shop", "sql.example:3307")]
    [InlineData("mongodb://ann:secret@a.example,b.example:27018/shop?replicaSet=one", "a.example:27017 b.example:27018")]
    [InlineData("cache.example,password=secret", "cache.example:6379")]
    [InlineData("Data Source=:memory:", "")]
    [InlineData("", "")]
    public void A_configured_store_allows_its_servers(string connection, string servers) =>
        Assert.Equal(servers, string.Join(' ', ConnectionStrings.PlacesOf(connection)));
}
