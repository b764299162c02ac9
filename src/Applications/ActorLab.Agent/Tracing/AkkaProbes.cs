using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>The methods of Akka that an <see cref="ActTracer"/> hears of. If a version lacks one, stories only say less.</summary>
internal static class AkkaProbes
{
    public const string Tell = "Tell", Invoke = "Invoke", Starts = "NewActor", Throws = "HandleInvokeFailure", Stops = "FinishTerminate";
    public const string Stashes = "Stash", Ignores = "Unhandled";
    public const string RouteeSends = "Send", RouteeAsks = "Ask";
    public const string StreamStarts = "Materialize", StageFails = "FailStage", StreamFails = "Fail";

    private const string Fusing = "Akka.Streams.Implementation.Fusing";
    private const string ByReference = "Akka.Routing.ActorRefRoutee", ByPath = "Akka.Routing.ActorSelectionRoutee";
    private const string Cell = "Akka.Actor.ActorCell";

    public static string[] Libraries { get; } = ["Akka", "Akka.Streams"];

    public static string[] Entries { get; } =
    [
        $"Akka.Actor.ActorRefBase.{Tell}", $"{Cell}.{Invoke}", $"{Cell}.{Starts}", $"{Cell}.{Throws}", $"{Cell}.{Stops}",
        $"Akka.Actor.Internal.AbstractStash.{Stashes}", $"Akka.Actor.ActorBase.{Ignores}", $"{Fusing}.GraphAssembly.{StreamStarts}",
        $"Akka.Streams.Stage.GraphStageLogic.{StageFails}", $"{Fusing}.GraphInterpreter.{StreamFails}",
        $"{ByReference}.{RouteeSends}", $"{ByReference}.{RouteeAsks}", $"{ByPath}.{RouteeSends}", $"{ByPath}.{RouteeAsks}",
    ];

    public static bool IsProbed(Callee callee) => callee.Type switch
    {
        "Eventsourced" => callee.Name.StartsWith("Persist", StringComparison.Ordinal) || callee.Name is "SaveSnapshot" or "DeleteMessages",
        "Props" => callee.Name == "Create",
        "DependencyResolver" or "IDependencyResolver" => callee.Name == "Props",
        "IActorContext" => callee.Name == "Stop",
        "IStash" => callee.Name == "Stash",
        _ => false,
    };
}
