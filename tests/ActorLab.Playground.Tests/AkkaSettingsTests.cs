using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;

namespace ActorLab.Tests.Playground;

public sealed class AkkaSettingsTests
{
    private const string Resolver = "akka.cluster.split-brain-resolver";

    private const string Production = """
        # The password was tiger.
        patience = 7s
        akka {
          loggers = ["Akka.Logger.Serilog.SerilogLogger, Akka.Logger.Serilog"]
          actor.serialization-bindings { "System.Object" = hyperion }
          remote.dot-netty.tcp { hostname = "shop.example", ssl.certificate.password = tiger }
          persistence.journal.sql.connection-string = "Host=db;Password=tiger"
          cluster {
            seed-nodes = [ "akka.tcp://shop@shop.example:4053" ]
            roles = [ web, "back end" ]
            split-brain-resolver { stable-after = ${patience}, activ-strategy = keep-oldest }
          }
        }
        n2.akka.cluster.roles = [web]
        """;

    [Fact]
    public void Production_settings_are_sorted_into_what_takes_effect_and_why_the_rest_does_not()
    {
        var settings = new NodeSettings(Production);

        Assert.Equal([4, 5, 6, 6, 7, 9], settings.Ignored.Where(key => key.Kind == IgnoredAs.Overridden).Select(key => key.Line));
        Assert.Contains(new($"{Resolver}.activ-strategy", 11, IgnoredAs.Unknown, "Did you mean active-strategy?"), settings.Ignored);
        Assert.Equal(["web", "back end"], settings.For("n1", ["n1"]).GetStringList("akka.cluster.roles"));
        Assert.Equal(["web"], settings.For("n2", ["n1"]).GetStringList("akka.cluster.roles"));
        Assert.Equal(
            $"akka.cluster.roles = [web, back end]\n{Resolver}.stable-after = 7s\nn2.akka.cluster.roles = [web]\n", settings.ForLink);
    }

    [Theory]
    [InlineData("cluster.downing-provider-class = \"Akka.Cluster.SBR.SplitBrainResolverProvider\"", null)]
    [InlineData("cluster.failure-detector.implementation-class = \"Akka.Remote.DeadlineFailureDetector\"", null)]
    [InlineData("cluster.downing-provider-class = \"Shop.Downing\"", "The page lacks that type, so Akka's default is used.")]
    [InlineData("coordinated-shutdown.phases.cluster-leave.timeout = 5s", null)]
    [InlineData("coordinated-shutdown.phases.flush-orders.timeout = 5s", null)]
    [InlineData("coordinated-shutdown.phases.cluster-leave.timout = 5s", "Did you mean timeout?")]
    [InlineData("coordinated-shutdown.phases.cluster-laeve.timeout = 5s", "Did you mean cluster-leave?")]
    [InlineData("cluster.role.back.min-nr-of-member = 2", "Did you mean min-nr-of-members?")]
    public void Types_and_sections_of_ones_own_are_checked(string setting, string? reason) =>
        Assert.Equal(reason, new NodeSettings($"akka.{setting}").Ignored.SingleOrDefault()?.Reason);

    [Fact]
    public void All_of_the_banks_own_settings_take_effect() => Assert.Empty(new NodeSettings(Bank.BankSettings.Editable).Ignored);

    [Theory]
    [InlineData("""akka.home = "https://bob:Tiger4711@example/" """)]
    [InlineData("db.password = Tiger4711\nakka.cluster.roles = [${db.password}]")]
    public void A_secret_in_a_key_that_takes_effect_is_masked(string text) =>
        Assert.DoesNotContain("Tiger", new NodeSettings(text).ForLink, StringComparison.Ordinal);

    [Theory]
    [InlineData("", 1)]
    [InlineData("downing-provider-class = \"\"", 0)]
    public void Auto_down_takes_effect_only_without_the_resolver(string provider, int ignored) =>
        Assert.Equal(ignored, new NodeSettings($"akka.cluster {{ auto-down-unreachable-after = 5s\n{provider} }}").Ignored.Count);

    [Theory]
    [InlineData("\uFEFFakka {\r\n cluster.gossip-interval = 2s\r\n}")]
    [InlineData("<?xml version=\"1.0\"?><configuration><akka>\r\n<hocon><![CDATA[ akka.cluster.gossip-interval : 2s ]]></hocon></akka>")]
    [InlineData("{ \"akka\": {\n \"cluster\": { \"gossip-interval\": \"2s\" } } }")]
    [InlineData("akka.cluster\n{ gossip-interval = 2s } // slower")]
    public void Settings_are_read_as_people_save_them(string text) =>
        Assert.Equal([new HoconSetting(null, "akka.cluster.gossip-interval", "2s", 2)], new NodeSettings(text).Used);

    [Theory]
    [InlineData("akka {\n a = 1", "this { is never closed")]
    [InlineData("}\na = 1", "this } closes nothing")]
    [InlineData("a { b = [1 }", "this [ is never closed")]
    [InlineData("a = \"x\nb = \"y\"", "a double quote is never closed")]
    [InlineData("a = akka.tcp://x", "a value with : or = in it needs double quotes")]
    [InlineData("a 1\nb = 2", "a must be followed by = or {")]
    [InlineData("a =\nb = 2", "a has no value")]
    [InlineData("a = ${b}\nb = ${a}", "${b} refers to itself")]
    [InlineData("a = ${HOST}", "${HOST} is not set")]
    [InlineData("include \"other.conf\"", "these settings cannot include")]
    [InlineData($"{Resolver}.active-strategy = keep-all", "active-strategy = keep-all cannot be used")]
    [InlineData($"{Resolver}.active-strategy = static-quorum", "active-strategy = static-quorum cannot be used (it needs")]
    [InlineData("akka.cluster.failure-detector.threshold = high\nakka.cluster.roles = []", "threshold = high cannot be used")]
    public void A_mistake_gets_its_line_and_one_sentence(string text, string clause) => Assert.StartsWith(
        $"Line 2: {clause}", Assert.Throws<BadInput>(() => new NodeSettings($"akka.log-dead-letters = 5\n{text}")).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Damaged_settings_are_read_or_refused()
    {
        const string marks = "{}[]\"$=:,.#\\\n\t ";
        for (var seed = 0; seed < 2_000; seed++)
        {
            var random = new Random(seed);
            var text = Production;
            for (var edits = random.Next(3); edits >= 0; edits--)
            {
                var place = random.Next(text.Length - 3);
                text = text.Remove(place, random.Next(3)).Insert(place, $"{marks[random.Next(marks.Length)]}");
            }

            var error = Record.Exception(() => new NodeSettings(text));
            Assert.True(error is null or BadInput, $"Seed {seed}: {error}\n{text}");
        }
    }
}
