using ActorLab.Bank;
using ActorLab.BankNode;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var settings = BankNodeSettings.Read(overridingFiles: args);
var branch = new TaskCompletionSource<Branch>(TaskCreationOptions.RunContinuationsAsynchronously);

var builder = Host.CreateEmptyApplicationBuilder(settings: null);
builder.Services.AddSingleton(branch.Task);
builder.Services.AddAkka(BankSettings.SystemName, akka => akka
    .AddHocon(settings, HoconAddMode.Prepend)
    .WithActors(async (system, _) => branch.SetResult(await Branch.Open(system).ConfigureAwait(false))));

await builder.Build().RunAsync().ConfigureAwait(false);
