using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using PingPong;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("pingpong", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://pingpong@localhost:4053"] })
    .WithActors((system, registry) =>
    {
        registry.Register<Ponger>(system.ActorOf(Props.Create(() => new Ponger()), "ponger"));
        system.ActorOf(Props.Create(() => new Pinger()), "pinger");
    }));

await builder.Build().RunAsync();
