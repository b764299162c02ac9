using ActorLab.Bank;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Pattern;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);

// The playground shows this file under Settings. A section such as n1 { } is for the node of that name.
var settings = ConfigurationFactory.ParseString(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "bank.hocon")));
var ofThisNode = settings.GetConfig(builder.Configuration["ACTORLAB_NODE"] ?? "n1") ?? Config.Empty;

builder.Services.AddSingleton<Teller>();
builder.Services.AddAkka("bank", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://bank@localhost:4053"] })
    .WithSqlPersistence("Data Source=bank.db", LinqToDB.ProviderName.SQLiteMS)

    // With Akka.Persistence.Sql 1.5.73, the filter discards the events of an actor that has returned to a node.
    .AddHocon("akka.persistence.journal.sql.replay-filter.mode = off", HoconAddMode.Prepend)
    .WithDistributedData(_ => { })
    .AddHocon(DistributedPubSub.DefaultConfig(), HoconAddMode.Append)
    .WithSingleton<TicketMachine>(
        "tickets", "singleton", (system, _, _) => Supervised(Props.Create<TicketMachine>(MediatorOf(system))),
        new ClusterSingletonOptions { TerminationMessage = new TicketMachine.Close() })
    .WithShardRegion<Account>(
        "accounts",
        id => Props.Create<Account>(id),
        HashCodeMessageExtractor.Create(12, message => (message as IAccountCommand)?.AccountId),
        new ShardOptions())
    .WithActors((system, registry) =>
    {
        registry.Register<Display>(system.ActorOf(Props.Create<Display>(MediatorOf(system)), "display"));
        if (Auditor.CountIn(system.Settings.Config) is > 0 and var audited)
        {
            system.ActorOf(Props.Create<Auditor>(registry.Get<Account>(), audited), "auditor");
        }
    })
    .AddHocon(settings, HoconAddMode.Prepend)
    .AddHocon(ofThisNode, HoconAddMode.Prepend));

await builder.Build().RunAsync();

static IActorRef MediatorOf(ActorSystem system) => DistributedPubSub.Get(system).Mediator;

// A persistent actor stops when a write fails, and the singleton manager would not start it again.
static Props Supervised(Props machine) => BackoffSupervisor.Props(
    Backoff.OnStop(machine, "machine", TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10), randomFactor: 0.2, maxNrOfRetries: -1)
        .WithFinalStopMessage(message => message is TicketMachine.Close));
