using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary>The palette of a program, named after its workload: requests by hand, and the load.</summary>
internal sealed class WorkloadPalette(
    LivePrograms bin, Supervisor supervisor, NodeSurvey survey, SteadyLoads loads, PausedOperations paused)
{
    /// <summary>The load's clients are counted on from those that send <c>init</c>, and never get this far.</summary>
    private const string Client = "c99999";

    private const int MaxBodyBytes = 64 << 10;

    public Palette Palette => new(bin.Name, "Requests to your program's nodes, by hand or as a steady load.",
    [
        paused.In(
            new Command("send", "Sends a request as a client does, and prints the answer. Fails if that is an error.")
            {
                Parameters =
                [
                    Parameter.Text("node", "a node, or a service such as lin-kv", 100),
                    Parameter.Text("body", "a JSON object without msg_id, or only its type", MaxBodyBytes),
                    Parameter.Duration("timeout", "how long to wait").AsSwitch()
                        .Between(TimeSpan.FromMilliseconds(1), TimeSpan.FromMinutes(1)).Or(TimeSpan.FromSeconds(5)),
                ],
                Example = bin.FirstCommand("n1"),
                TimeLimit = TimeSpan.FromMinutes(10),
                Handler = Handlers.OrFailed(Send),
            },
            bin.Name),
        new Command("load", "Sends the workload's requests at a steady rate; live verdict checks the answers.")
        {
            Parameters = [Parameter.Integer("rate", "requests a second; 0 stops the load").Between(0, SteadyLoads.MaxRate)],
            Example = $"{bin.Name} load 10",
            Handler = Command.AtOnce(Load),
        },
        new Command("status", "Shows each node's counts of messages, those of clients included, and its last mishap.")
        {
            Example = $"{bin.Name} status",
            Handler = Command.AtOnce(Status),
        },
    ]);

    /// <exception cref="BadInput">It is not a request.</exception>
    private static JsonObject BodyOf(string text)
    {
        try
        {
            var body = text.Length > 0 && text.All(letter => char.IsLetterOrDigit(letter) || letter is '_' or '-')
                ? new JsonObject { ["type"] = text }
                : Bodies.Read(Encoding.UTF8.GetBytes(text));
            return body?["type"]?.GetValueKind() == JsonValueKind.String && Bodies.Write(body).Length > 0
                ? body
                : throw new JsonException();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new BadInput(
                $"The body must be a JSON object with a type, such as '{{\"type\":\"read\"}}' with its single quotes, "
                + $"not {SafeText.Shorten(text, 100)}.");
        }
    }

    private static string TextOf(JsonObject answer)
    {
        try
        {
            var json = Bodies.Write(answer);
            return json.Length <= MaxBodyBytes ? Encoding.UTF8.GetString(json) : Traffic.TextOf(json);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new CommandFailed("The answer has text that is not valid Unicode.");
        }
    }

    private async Task Send(CommandContext c, CancellationToken stopped)
    {
        var parties = bin.Cluster.Router.Parties.Where(party => party.Kind != PartyKind.Client).ToList();
        var to = parties.Find(party => party.Name == c.Text("node"))
            ?? throw new BadInput(Suggest.Unknown(
                "node", c.Text("node"), parties.Select(party => party.Name).Order(StringComparer.Ordinal)));
        var body = BodyOf(c.Text("body"));
        if (to.Kind == PartyKind.Node)
        {
            survey.RequireRunning(to.Name);
        }

        bin.Load.MakeWayFor(body);
        var answer = await NodeSurvey.Awaited(bin.Call(Client, to, body, c.Duration("timeout"), stopped), writes: true)
            .ConfigureAwait(false);
        c.Line(TextOf(answer));
        if (ErrorAnswer.Of(answer) is { } error)
        {
            throw new CommandFailed($"{to} answered with {error}.");
        }
    }

    private void Load(CommandContext c)
    {
        var rate = (int)c.Integer("rate");
        loads.Set(bin.Plan, rate);
        c.Line(rate == 0 ? "the load is off" : $"{Counted.Of(rate, "request")} a second");
    }

    private void Status(CommandContext c)
    {
        c.Table(
            ["node", "process", Column.Right("sent"), Column.Right("received"), Column.Right("lost")],
            from node in supervisor.Nodes
            let counts = bin.Traffic.CountsOf(node.Name)
            select new Cell[] { Cell.Strong(node.Name), NodeSurvey.LifeOf(node), counts.Sent, counts.Received, counts.Lost });
        c.Line(loads.Of(bin.Name) is { } load ? $"the load is {Counted.Of(load.Rate, "request")} a second" : "the load is off");
        foreach (var trouble in supervisor.Names.Select(bin.TroubleOf).OfType<string>())
        {
            c.Line(trouble, Tone.Warn);
        }
    }
}
