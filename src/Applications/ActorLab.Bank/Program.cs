using ActorLab.Bank;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var settings = BankSettings.Read(overridingFiles: args);

var builder = Host.CreateEmptyApplicationBuilder(settings: null);
builder.Services.AddSingleton<Teller>();
builder.Services.AddAkka("bank", akka => akka.AddHocon(settings, HoconAddMode.Prepend).WithActors(Branch.Open));

await builder.Build().RunAsync().ConfigureAwait(false);
