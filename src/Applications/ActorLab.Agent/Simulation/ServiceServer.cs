using System.Net;
using ActorLab.Seeded;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace ActorLab.Agent;

/// <summary>The web server of one of a description's services: a real Kestrel on a simulated host of its own.</summary>
internal sealed class ServiceServer(ServiceHandler service, ServiceChannel channel)
{
    public Task Start()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
        {
            foreach (var (port, isSecure) in service.Listeners)
            {
                kestrel.Listen(IPAddress.Any, port, listener =>
                {
                    if (isSecure)
                    {
                        listener.UseHttps(WebListeners.NewCertificate());
                    }
                });
            }
        });
        var app = builder.Build();
        app.Run(Handle);
        GenericHostOverrides.ReleaseAfterRun(app.Services);
        return app.StartAsync();
    }

    /// <summary>The work is done at once, so a client that gives up on a slow service has had its effect.</summary>
    private async Task Handle(HttpContext context)
    {
        using var body = new StreamReader(context.Request.Body);
        var request = new ServiceRequest
        {
            From = SimulatedNetwork.Current.NameOf(context.Connection.RemoteIpAddress!) ?? "",
            Method = context.Request.Method,
            Path = context.Request.GetEncodedPathAndQuery(),
            Headers = context.Request.Headers.ToDictionary(header => header.Key.ToLowerInvariant(), header => $"{header.Value}"),
            Body = await body.ReadToEndAsync().ConfigureAwait(false),
        };
        channel.Received.Add(AgentJson.Write(request));
        World.Current.Log.Mix($"{request}");
        var answer = await Answer(request).ConfigureAwait(false);
        channel.Struck += channel.LosesAnswers || channel.Delay > TimeSpan.Zero ? 1 : 0;
        var ids = request.Headers.Where(header => header.Key.Split('-') is [.., "id"] or [.., "idempotency", "key"])
            .Select(header => $", with {header.Key} {header.Value}");
        var loss = channel.LosesAnswers ? "; its answer is lost" : "";
        channel.Handled?.Invoke($"{service.Host} handles {request} from {request.From}{string.Concat(ids)}{loss}");
        if (channel.LosesAnswers)
        {
            context.Abort();
            return;
        }

        await Task.Delay(channel.Delay).ConfigureAwait(false);
        await ServiceAnswers.Write(context.Response, answer).ConfigureAwait(false);
    }

    private async Task<object?> Answer(ServiceRequest request)
    {
        try
        {
            return await ServiceAnswers.Of(service, request).ConfigureAwait(false);
        }
        catch (Exception e) when (e is not ProcessEnded)
        {
            Console.WriteLine($"The handler of {service.Host} threw {e}");
            return HttpStatusCode.InternalServerError;
        }
    }
}
