using Microsoft.CodeAnalysis;

namespace ActorLab.Playground;

/// <summary>Explains the compiler's errors for calls that Akka.NET had before 1.5. The tab has no stand-ins for them.</summary>
internal static class OlderAkka
{
    private const string Matching = "use a switch on the message, or a ReceiveActor";
    private const string Resolver = "use Akka.DependencyInjection, as in DependencyResolver.For(system).Props<T>()";

    private static readonly Change[] Changes =
    [
        new(["Match", "PatternMatch"], "Match().With<T>()", Matching) { InFile = ".With<" },
        new(["TypedActor", "IHandle"], "TypedActor with IHandle<T>", "derive from ReceiveActor, and call Receive<T>"),
        new(["DI"], "Akka.DI", Resolver) { InFile = "Akka.DI" },
        new(["Shutdown"], "ActorSystem.Shutdown", "call Terminate") { InError = "ActorSystem" },
        new(["AwaitTermination", "WaitForShutdown", "TerminationTask"], "ActorSystem.{0}", "await WhenTerminated")
        {
            InError = "ActorSystem",
        },
        new(["PersistentView"], "PersistentView", "read the events with Akka.Persistence.Query"),
        new(["NoRouter"], "RouterConfig.NoRouter", "use NoRouter.Instance") { InError = "RouterConfig" },
        new(["Option"], "Akka.Streams.Util.Option<T>", "add “using Akka.Util;” for its Option<T>") { InFile = "Akka.Streams.Util" },
        new(["Debug", "Info", "Warning", "Error"], "ILoggingAdapter.{0}", "add “using Akka.Event;” for the extension method of that name")
        {
            InError = "'ILoggingAdapter'",
        },
    ];

    public static bool IsOlder(PackageUse package) => package.Name.Split('.')[0] == "Akka"
        && package.Version?.TrimStart('[').Split('.') is ["1", "0" or "1" or "2" or "3" or "4", ..];

    /// <returns>Null if the error has another cause.</returns>
    public static Mistake? Explain(Diagnostic error)
    {
        if (error is not { Severity: DiagnosticSeverity.Error, Location.SourceTree: { } tree })
        {
            return null;
        }

        var message = error.GetMessage();
        if (error.Id == "CS0535" && message.Contains("IMessageExtractor.ShardId(string", StringComparison.Ordinal))
        {
            return Saying("Since Akka.NET 1.5.15, an IMessageExtractor also needs ShardId(string entityId, object messageHint): "
                + "add that method, or derive from HashCodeMessageExtractor.");
        }

        var name = tree.GetRoot().FindToken(error.Location.SourceSpan.Start).ValueText;
        var change = Array.Find(Changes, change => change.Names.Contains(name) && message.Contains(change.InError, StringComparison.Ordinal)
            && $"{tree}".Contains(change.InFile, StringComparison.Ordinal));
        return change is not null && error.Id is "CS0103" or "CS0117" or "CS0234" or "CS0246" or "CS1061" or "CS1929"
            ? Saying($"Akka.NET 1.5 no longer has {change.Call.Replace("{0}", name)}: {change.Replacement}.")
            : null;

        Mistake Saying(string text) => Mistake.Of(error) with { Text = text };
    }

    /// <param name="Names">What the compiler does not find.</param>
    /// <param name="Call">What is gone. <c>{0}</c> stands for the name.</param>
    /// <param name="Replacement">What to do now.</param>
    private sealed record Change(string[] Names, string Call, string Replacement)
    {
        /// <summary>A text that the compiler's message must have, for a name that other types use too.</summary>
        public string InError { get; init; } = "";

        /// <summary>The same for the file.</summary>
        public string InFile { get; init; } = "";
    }
}
