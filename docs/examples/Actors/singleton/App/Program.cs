using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Pattern;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using Tickets;

// A persistent actor stops when a write fails, and the singleton manager would not start it again.
var machine = BackoffSupervisor.Props(Backoff.OnStop(
    Props.Create(() => new TicketMachine()), "machine",
    TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(4), randomFactor: 0.2, maxNrOfRetries: -1)
    .WithFinalStopMessage(message => message is Close));

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("tickets", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://tickets@localhost:4053"] })
    .WithSqlPersistence("Data Source=tickets.db", LinqToDB.ProviderName.SQLiteMS)

    // With Akka.Persistence.Sql 1.5.73, the filter discards the events of an actor that has returned to a node.
    .AddHocon("akka.persistence.journal.sql.replay-filter.mode = off", HoconAddMode.Prepend)
    .WithSingleton<TicketMachine>("tickets", machine, new ClusterSingletonOptions { TerminationMessage = new Close() }));

await builder.Build().RunAsync();
