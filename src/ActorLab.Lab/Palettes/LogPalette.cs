using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>log</c>: the logs of all nodes in one place.</summary>
internal sealed class LogPalette(CentralLog logs)
{
    private const string Off = "off";

    private static readonly TimeSpan FollowPause = TimeSpan.FromMilliseconds(250);

    public Palette Palette => new("log", LogSyntax.Summary,
    [
        LogSyntax.Tail with
        {
            Parameters =
            [
                LogSyntax.Grep,
                LogSyntax.OfNodes,
                LogSyntax.Request,
                LogSyntax.Lines.Or(40),
                Parameter.Flag("follow", "keep showing new lines, for up to an hour"),
            ],
            Example = "log tail --grep leader",
            TimeLimit = TimeSpan.FromHours(1),
            Handler = Tail,
        },
        LogSyntax.Peek with { Handler = Tail },
        new Command("export", "Sends logs and request traces to an OpenTelemetry collector. Without an endpoint, shows how that is going.")
        {
            Parameters = [Parameter.Text("endpoint", $"the collector's base URL for OTLP over HTTP, or {Off}", 500).Optional()],
            Example = $"log export {Off}",
            Handler = (c, _) => Export(c),
        },
    ]);

    /// <exception cref="BadInput">It is not a plain HTTP or HTTPS URL.</exception>
    internal static Uri ParseEndpoint(string text) =>
        Uri.TryCreate(text.TrimEnd('/') + "/", UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "" }
            ? url
            : throw new BadInput($"The endpoint must be {Off}, or an http or https URL without a password or a query, such as http://127.0.0.1:4318.");

    private async Task Tail(CommandContext c, CancellationToken stopped)
    {
        var follower = new LogFollower();
        var position = 0L;
        await Round().ConfigureAwait(false); // the follower holds all of it back
        var lines = await Round().ConfigureAwait(false);
        await Show(c, lines.TakeLast((int)c.Integer("lines")), stopped).ConfigureAwait(false);
        if (logs.Unread.ToList() is { Count: > 0 } unread)
        {
            c.Line($"The logs of {string.Join(", ", unread)} cannot be reached, so their last lines may be missing.", Tone.Warn);
        }

        while (c.Has("follow") && c.Flag("follow"))
        {
            await Task.Delay(FollowPause, stopped).ConfigureAwait(false);
            await Show(c, await Round().ConfigureAwait(false), stopped).ConfigureAwait(false);
        }

        if (lines.Count == 0)
        {
            c.Line(LogSyntax.NoMatch, Tone.Dim);
        }

        async Task<List<LogLine>> Round()
        {
            (var read, position) = await logs.Read(position, stopped).ConfigureAwait(false);
            return follower.Next(read.Where(line => IsWanted(c, line)));
        }
    }

    private static bool IsWanted(CommandContext c, LogLine line) =>
        LogSyntax.IsWanted(c, line.Node, line.Level, line.Source, line.Text)
        && (c.TextOrNull("request") is not { } request || line.Request == request);

    private static async Task Show(CommandContext c, IEnumerable<LogLine> lines, CancellationToken stopped)
    {
        foreach (var line in lines)
        {
            await c.Room(stopped).ConfigureAwait(false);
            LogSyntax.Show(c, line.At, line.Node, line.Level, line.Source, line.Text);
        }
    }

    private async Task Export(CommandContext c)
    {
        var export = logs.Export;
        if (c.TextOrNull("endpoint") is { } endpoint)
        {
            await logs.ExportTo(endpoint == Off ? null : ParseEndpoint(endpoint)).ConfigureAwait(false);
            export = logs.Export ?? export;
        }

        c.Line(logs.Export is { } running ? $"exporting to {running.Endpoint}" : "the export is off");
        if (export?.Deliveries is { } sent && sent.Accepted + sent.Partial + sent.Failed > 0)
        {
            c.Line($"{Counted.Of(sent.Accepted, "batch", "batches")} accepted, {sent.Failed} lost");
            if (sent.Partial > 0)
            {
                var reason = sent.Rejection == "" ? "" : $": {sent.Rejection}";
                c.Line($"The collector rejected {Counted.Of(sent.Rejected, "record")} of {Counted.Of(sent.Partial, "other batch", "other batches")}{reason}", Tone.Warn);
            }

            if (sent.Error is { } error && logs.Export is not null)
            {
                throw new CommandFailed($"The last batch was lost ({error}): check that a collector takes OTLP over HTTP there.");
            }
        }
    }
}
