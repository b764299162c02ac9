using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>The methods that an <see cref="ActTracer"/> hears of. If a version of Akka lacks one, stories only say less.</summary>
internal static class AkkaProbes
{
    public const string Tell = "Tell", Invoke = "Invoke", Starts = "NewActor", Throws = "HandleInvokeFailure", Stops = "FinishTerminate";
    public const string Stashes = "Stash", Ignores = "Unhandled";
    public const string StreamStarts = "Materialize", StageFails = "FailStage", StreamFails = "Fail";

    private const string Fusing = "Akka.Streams.Implementation.Fusing";
    private const string Cell = "Akka.Actor.ActorCell";

    public static ProbePlan Plan { get; } = new(
        ["Akka", "Akka.Streams"],
        [
            $"Akka.Actor.ActorRefBase.{Tell}", $"{Cell}.{Invoke}", $"{Cell}.{Starts}", $"{Cell}.{Throws}", $"{Cell}.{Stops}",
            $"Akka.Actor.Internal.AbstractStash.{Stashes}", $"Akka.Actor.ActorBase.{Ignores}", $"{Fusing}.GraphAssembly.{StreamStarts}",
            $"Akka.Streams.Stage.GraphStageLogic.{StageFails}", $"{Fusing}.GraphInterpreter.{StreamFails}",
        ],
        IsProbed);

    private static bool IsProbed(string type, string method) => type switch
    {
        "Eventsourced" => method.StartsWith("Persist", StringComparison.Ordinal) || method is "SaveSnapshot" or "DeleteMessages",
        "Props" => method == "Create",
        "DependencyResolver" or "IDependencyResolver" => method == "Props",
        "IActorContext" => method == "Stop",
        "IStash" => method == "Stash",
        "HttpClient" or "HttpMessageInvoker" or "HttpClientJsonExtensions" or "EntityFrameworkQueryableExtensions" =>
            method.EndsWith("Async", StringComparison.Ordinal),
        "DbContext" => method.StartsWith("SaveChanges", StringComparison.Ordinal),
        "DbTransaction" or "IDbContextTransaction" => method.StartsWith("Commit", StringComparison.Ordinal),
        "DbCommand" or "NpgsqlCommand" or "SqlMapper" or "RelationalDatabaseFacadeExtensions" =>
            method.StartsWith("Execute", StringComparison.Ordinal) || method.StartsWith("Query", StringComparison.Ordinal),
        _ => false,
    };
}
