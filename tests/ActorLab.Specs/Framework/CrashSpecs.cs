using Akka.Actor;

namespace ActorLab.Specs.Framework;

/// <summary>A crash in a spec runs <c>PostStop</c>, which must not let an actor hand its state to another node.</summary>
[Trait("Tier", "CI")]
public sealed class CrashSpecs(ITestOutputHelper output)
{
    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_PostStop_sends_arrives_only_without_a_crash(bool crashes)
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Actors = _ => Task.CompletedTask });
        var heir = spec[n1].Kit.CreateTestProbe();
        var path = heir.Ref.Path.ToStringWithAddress(spec[n1].Address);
        var remoteHeir = await spec[n3].System.ActorSelection(path).ResolveOne(Patience.Usual);
        var actor = spec[n3].System.ActorOf(Props.Create<HandsOver>(remoteHeir));
        await heir.ExpectMsgAsync("started", Patience.Usual);
        await heir.WatchAsync(heir.LastSender);

        await (crashes ? spec.Crash(n3) : actor.GracefulStop(Patience.Usual));

        if (!crashes)
        {
            await heir.ExpectMsgAsync("my state", Patience.Usual);
        }

        Assert.Equal(crashes, (await heir.ExpectMsgAsync<Terminated>(TimeSpan.FromMinutes(1))).AddressTerminated);
    }

    private sealed class HandsOver(IActorRef heir) : ReceiveActor
    {
        protected override void PreStart() => heir.Tell("started");

        protected override void PostStop() => heir.Tell("my state");
    }
}
