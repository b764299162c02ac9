using System.Globalization;
using Akka.Actor;

namespace ActorLab.Specs.Framework;

/// <summary>A long conversation between two nodes. <c>bench-interfaces.mjs</c> times it, and sets its length.</summary>
[Trait("Tier", "CI")]
public sealed class RoundTripSpec(ITestOutputHelper output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public async Task Each_request_gets_its_own_answer()
    {
        var requests = int.Parse(Environment.GetEnvironmentVariable("REQUESTS") ?? "100", CultureInfo.InvariantCulture);
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 2,
            Actors = system => Task.FromResult(system.ActorOf<Echo>("echo")),
        });
        var echo = await spec[n1].System.ActorSelection($"{spec[n2].Address}/user/echo").ResolveOne(Patience.Usual);

        for (var request = 0; request < requests; request++)
        {
            Assert.Equal(request, await echo.Ask<int>(request, Patience.Usual));
        }
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => Receive<int>(request => Sender.Tell(request));
    }
}
