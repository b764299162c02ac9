using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;
using ActorLab.Console;
using ActorLab.Inspection;
using BankSources = ActorLab.Applications.BankSources;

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
        var settings = OfBank(Production);

        Assert.Equal([4, 5, 6, 6, 7, 9], settings.Ignored.Where(key => key.Kind == IgnoredAs.Overridden).Select(key => key.Line));
        Assert.Contains(new($"{Resolver}.activ-strategy", 11, IgnoredAs.Unknown, "Did you mean active-strategy?"), settings.Ignored);
        Assert.Equal(["web", "back end"], HoconSetting.ToConfig(settings.UsedBy("n1")).GetStringList("akka.cluster.roles"));
        Assert.Equal(["web"], HoconSetting.ToConfig(settings.UsedBy("n2")).GetStringList("akka.cluster.roles"));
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
        Assert.Equal(reason, OfBank($"akka.{setting}").Ignored.SingleOrDefault()?.Reason);

    [Fact]
    public void All_of_the_banks_own_settings_take_effect() => Assert.Empty(OfBank(BankSources.Files[BankSources.Settings]).Ignored);

    [Theory]
    [InlineData("""akka.home = "https://bob:Tiger4711@example/" """)]
    [InlineData("db.password = Tiger4711\nakka.cluster.roles = [${db.password}]")]
    public void A_secret_in_a_key_that_takes_effect_is_masked(string text) =>
        Assert.DoesNotContain("Tiger", OfBank(text).ForLink, StringComparison.Ordinal);

    [Theory]
    [InlineData("", 1)]
    [InlineData("downing-provider-class = \"\"", 0)]
    public void Auto_down_takes_effect_only_without_the_resolver(string provider, int ignored) =>
        Assert.Equal(ignored, OfBank($"akka.cluster {{ auto-down-unreachable-after = 5s\n{provider} }}").Ignored.Count);

    [Theory]
    [InlineData("\uFEFFakka {\r\n cluster.gossip-interval = 2s\r\n}")]
    [InlineData("<?xml version=\"1.0\"?><configuration><akka>\r\n<hocon><![CDATA[ akka.cluster.gossip-interval : 2s ]]></hocon></akka>")]
    [InlineData("{ \"akka\": {\n \"cluster\": { \"gossip-interval\": \"2s\" } } }")]
    [InlineData("akka.cluster\n{ gossip-interval = 2s } // slower")]
    public void Settings_are_read_as_people_save_them(string text) =>
        Assert.Equal([new HoconSetting(null, "akka.cluster.gossip-interval", "2s", 2)], OfBank(text).Used);

    [Theory]
    [InlineData("a { b = [1 }", "this [ is never closed")]
    [InlineData("a = \"x\nb = \"akka.tcp://y\"", "a double quote is never closed")]
    [InlineData("a = 1 @", "@ cannot stand here without double quotes")]
    [InlineData("a = akka.tcp://x", "a value with : or = in it needs double quotes")]
    [InlineData("a = ${b}\nb = ${a}", "${b} refers to itself")]
    [InlineData("ä = ${ä.b}", "${\"ä\".b} refers to itself")]
    [InlineData("a = ${HOST}", "${HOST} is not set")]
    [InlineData("include \"other.conf\"", "these settings cannot include")]
    [InlineData($"{Resolver}.active-strategy = keep-all", "active-strategy = keep-all cannot be used")]
    [InlineData($"{Resolver}.active-strategy = static-quorum", "active-strategy = static-quorum cannot be used (it needs")]
    [InlineData($"{Resolver}.active-strategy = lease-majority", "active-strategy = lease-majority cannot be used (it needs")]
    [InlineData("akka.cluster.failure-detector.threshold = high\nakka.cluster.roles = []", "threshold = high cannot be used")]
    public void A_mistake_gets_its_line_and_one_sentence(string text, string clause) => Assert.StartsWith(
        $"Line 2: {clause}", Assert.Throws<BadInput>(() => OfBank($"akka.log-dead-letters = 5\n{text}")).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("akka {\n a = 1", "this { is never closed.")]
    [InlineData("}", "this } closes nothing.")]
    [InlineData("}\na = 1", "this } closes nothing, and Akka ignores everything after it.")]
    [InlineData("a = \"x\nb = \"y\"", "a double quote is never closed.")]
    [InlineData("a 1\nb = 2", "a must be followed by = or {.")]
    [InlineData("a =\nb = 2", "a has no value.")]
    public void What_Akka_reads_runs_and_a_slip_in_it_gets_a_hint(string text, string hint)
    {
        var settings = OfBank($"akka.log-dead-letters = 5\n{text}");

        Assert.Equal(new IgnoredSetting("", 2, IgnoredAs.Doubtful, hint), settings.Ignored[0]);
        Assert.Equal("akka.log-dead-letters = 5\n", settings.ForLink);
    }

    [Fact]
    public void A_role_can_be_spelt_as_in_Akkas_manual()
    {
        var settings = OfBank("""akka.cluster.role.["clerk"].min-nr-of-members = 4""");

        Assert.Empty(settings.Ignored);
        Assert.Equal("akka.cluster.role.clerk.min-nr-of-members = 4\n", settings.ForLink);
    }

    [Theory]
    [InlineData("cluster.acceptable-heartbeat-pause = 9s", "akka.cluster.failure-detector.acceptable-heartbeat-pause")]
    [InlineData("cluster.clerk.min-nr-of-members = 2", "akka.cluster.role.clerk.min-nr-of-members")]
    [InlineData("actor.info.receive = on", "akka.actor.debug.receive")]
    public void A_key_in_the_wrong_section_is_found(string setting, string meant)
    {
        Assert.Equal($"Did you mean {meant}?", Assert.Single(OfBank($"akka.{setting}").Ignored).Reason);
        Assert.EndsWith($"Did you mean {meant}?", Assert.Single(OfProgram($"akka.{setting}").Ignored).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""akka.actor.provider = "Akka.Cluster.ClusterActorRefProvider, Akka.Cluster" """)]
    [InlineData("akka.cluster.distributed-data.durable.keys = [visits]")]
    [InlineData("akka.cluster.singleton.use-lease = shop.lease\nshop.lease.heartbeat-timeout = 30s")]
    [InlineData("akka.cluster.use-dispatcher = gossip\ngossip { type = ForkJoinDispatcher, throughput = 1 }")]
    [InlineData("n3.akka.cluster.seed-nodes = []")]
    public void These_take_effect_on_the_bank(string text) => Assert.Empty(OfBank(text).Ignored);

    [Fact]
    public void Without_seed_nodes_the_page_names_its_own()
    {
        var settings = OfBank("akka.cluster.seed-nodes = []");

        Assert.Equal(1, Assert.Single(settings.Ignored).Line);
        Assert.Empty(settings.UsedBy("n2"));
    }

    [Fact]
    public void A_programs_overlay_starts_empty_and_may_set_loggers_journals_and_leases()
    {
        Assert.Empty(OfProgram(null).Used);
        Assert.Empty(OfProgram($$"""
            akka.loglevel = DEBUG
            akka.loggers = ["Akka.Logger.Serilog.SerilogLogger, Akka.Logger.Serilog"]
            akka.persistence.journal { plugin = akka.persistence.journal.sql, sql.circuit-breaker.max-failures = 1 }
            akka.coordination.lease.azure.heartbeat-timeout = 30s
            {{Resolver}}.active-strategy = lease-majority
            """).Ignored);
    }

    [Theory]
    [InlineData("shop.db.password = Tiger")]
    [InlineData("shop.api-key = Tiger")]
    [InlineData("""ConnectionStrings.Shop = "Data Source=shop.db;Password=Tiger" """)]
    [InlineData("""akka.persistence.journal.sql.connection-string = "cache:6379,password=Tiger" """)]
    [InlineData("""shop.database = "Host=db;Username=bob;Password=Tiger" """)]
    [InlineData("""shop.broker = "amqp://bob:Tiger@broker/" """)]
    [InlineData("shop.users = [{ name = bob, pass = Tiger }]")]
    [InlineData("shop.password = Tiger\nshop.copy = ${shop.password}")]
    public void A_secret_among_the_readers_own_keys_is_masked(string text)
    {
        var link = OfProgram($"limiter.tokens = 10\n{text}").ForLink;

        Assert.StartsWith("limiter.tokens = 10\n", link, StringComparison.Ordinal);
        Assert.DoesNotContain("Tiger", link, StringComparison.Ordinal);
    }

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

            var error = Record.Exception(() =>
                seed % 2 == 0 ? OfBank(text) : HoconSetting.ToConfig(OfProgram(text).UsedBy("n2")) as object);
            Assert.True(error is null or BadInput, $"Seed {seed}: {error}\n{text}");
        }
    }

    private static NodeSettings OfBank(string text) => new(text, new BankRules());

    private static NodeSettings OfProgram(string? text) => new(text, new SettingRules());
}
