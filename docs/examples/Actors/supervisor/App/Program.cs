using Akka.Actor;
using Akka.Hosting;
using Jobs;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("jobs", akka => akka.WithActors((system, registry) =>
    registry.Register<Supervisor>(system.ActorOf(Props.Create(() => new Supervisor()), "supervisor"))));

await builder.Build().RunAsync();
