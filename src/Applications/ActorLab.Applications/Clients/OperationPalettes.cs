using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Call = ActorLab.Controller.Call;

namespace ActorLab.Applications;

/// <summary>Sends single operations of a description, on processes or in a browser. They are checked with the steady load.</summary>
public interface IOperationHost
{
    /// <summary>The named node, or else the first that serves clients.</summary>
    /// <exception cref="CommandFailed">It is not running, or has no clients.</exception>
    string Asked(string? node);

    /// <param name="make">Makes the call from the workload that the load is drawn from.</param>
    /// <param name="limit">How long the host may wait for its clients to begin.</param>
    /// <param name="cancellationToken">Ends the wait for the answer.</param>
    Task<HistoryOperation> Send(Func<AppWorkload, Call> make, TimeSpan limit, CancellationToken cancellationToken);
}

/// <summary>The console commands of a description: <c>client</c> for its workloads, and those that it declares itself.</summary>
public sealed class OperationPalettes(
    IReadOnlyList<WorkloadManifest> workloads, IReadOnlyList<CommandManifest> commands, IOperationHost host)
{
    public const string Client = "client";

    /// <summary>The numbers that the clients draw are smaller.</summary>
    private const long FirstNumber = 1_000_000_000;

    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);
    private static readonly Parameter Key = Parameter.Text("key", "a workload's name and a number, such as account-0", 200);
    private static readonly Parameter Operation = Parameter.Text("name", "as it was declared", 200);
    private static readonly Parameter Value =
        Parameter.Integer("value", "the amount, the element or the new value").Between(1, FirstNumber);

    /// <summary>Adds the palettes to those of a host.</summary>
    /// <param name="ofHost">The host's own.</param>
    /// <param name="additions">Commands that only this host has. Each joins the palette that its example names, if there is one.</param>
    /// <exception cref="BadInput">A command of the description cannot be typed, or names a workload that it does not have.</exception>
    public IReadOnlyList<Palette> AddTo(IReadOnlyList<Palette> ofHost, IEnumerable<Command> additions)
    {
        var added = additions.ToLookup(command => command.Example.Split(' ')[0]);
        var declared = commands.GroupBy(command => command.Palette)
            .Select(same => new Palette(same.Key, "The application's own commands.", [.. same.Select(Declared), .. added[same.Key]]));
        var client = new Palette(Client, "Send one of the description's operations.", [.. OfWorkloads(), .. added[Client]]);
        try
        {
            return new PaletteSet([.. ofHost, client, .. declared]).Palettes;
        }
        catch (ArgumentException clash)
        {
            throw new BadInput($"A ConsoleCommand of the description cannot be used. {clash.Message}");
        }
    }

    public static Parameter Time(string name, string summary) =>
        Parameter.Duration(name, summary).Between(TimeSpan.FromMilliseconds(100), MaxWait);

    /// <summary>Accents and the vowels of many scripts are marks of their own.</summary>
    private static bool FitsInKey(Rune character) => Rune.IsLetterOrDigit(character) || character.Value == '-'
        || Rune.GetUnicodeCategory(character) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    private static Call WithOrder(Call call, Func<OperationOrder, OperationOrder> change)
    {
        var order = change((OperationOrder)call.Request.Body!);
        return call with { Request = call.Request with { Body = order, Limit = order.Limit } };
    }

    private static string WhyUnanswered(HistoryOperation ended, TimeSpan limit)
    {
        var hasTimedOut = ended.CompletedAt - ended.InvokedAt >= 0.9 * limit.TotalMicroseconds;
        var cause = hasTimedOut ? $" after {Durations.Format(limit)}" : $": {ended.Reason.TrimEnd('.')}";
        return $"{ended.Client.Node} has no answer{cause}. The request may still take effect.";
    }

    private Command[] OfWorkloads() =>
    [
        Sending(
            FaultSyntax.Of("client read account-0", "Reads a counter, a set or a register.", Key), AppWorkload.Limit,
            (_, client, c) => AppWorkload.Read(client, WorkloadWith(c.Text("key")), c.Text("key"), isFinal: false)),
        Sending(
            FaultSyntax.Of("client write account-0 5", "Adds a number to a counter or a set, or writes it to a register.", Key, Value),
            AppWorkload.Limit, (_, client, c) => AppWorkload.Write(client, WorkloadWith(c.Text("key")), c.Text("key"), c.Integer("value"))),
        Sending(
            FaultSyntax.Of("client call visit", "Calls an Operation of the description.", Operation), AppWorkload.Limit,
            (workload, client, c) => workload.Own(client, RequireOperation(c.Text("name")), FirstNumber + workload.OwnCalls)),
    ];

    private string RequireOperation(string name)
    {
        var names = workloads.Where(known => known.Kind == WorkloadKind.Operation).Select(known => known.Name);
        return names.Contains(name) ? name : throw new BadInput(Suggest.Unknown("operation", name, names));
    }

    private WorkloadManifest WorkloadWith(string key)
    {
        var keyed = workloads.Where(known => known.Kind is WorkloadKind.Counter or WorkloadKind.Set or WorkloadKind.Register);
        return keyed.FirstOrDefault(known => AppWorkload.KeysOf(known).Contains(key))
            ?? throw new BadInput(Suggest.Unknown("key", key, keyed.SelectMany(AppWorkload.KeysOf)));
    }

    private Command Declared(CommandManifest command)
    {
        var workload = workloads.FirstOrDefault(known => known.Name == command.Workload && WatchedOrders.IsJudged(known));
        if (workload is null && command.Workload is { } missing)
        {
            throw new BadInput($"{command.Palette} {command.Name} names \"{missing}\", which is no Counter or Set of the description.");
        }

        var parameters = new List<Parameter>();
        if (command.Key is { } key)
        {
            parameters.Add(Parameter.Text(key.Name, key.Summary, 30));
        }

        if (command.Number is var (name, summary))
        {
            parameters.Add(command.KeepsBusy ? Time(name, summary) : Parameter.Integer(name, summary).Between(1, 1_000_000));
        }

        var syntax = FaultSyntax.Of(command.Example, command.Summary, [.. parameters]);
        return Sending(syntax, TimeSpan.FromSeconds(30), (_, client, c) => CallOf(command, workload, client, c), command.Answer);
    }

    /// <summary>The history has it as an operation of its workload, and the node runs the command's own code.</summary>
    private Call CallOf(CommandManifest command, WorkloadManifest? workload, Address client, CommandContext c)
    {
        var words = $"{command.Palette} {command.Name}";
        var key = command.Key is { } typed ? RequireKey(c.Text(typed.Name), workload) : workload is null ? "" : $"{workload.Name}-0";
        var busy = command.KeepsBusy ? c.Duration(command.Number!.Name) : TimeSpan.Zero;
        var number = command.Number is null ? 1 : command.KeepsBusy ? (long)busy.TotalMilliseconds : c.Integer(command.Number.Name);
        var call = workload is null ? AppWorkload.Plain(client, words, command.Name, key: null)
            : command.Adds ? AppWorkload.Write(client, workload, key, number)
            : AppWorkload.Read(client, workload, key, isFinal: false);
        return WithOrder(call, order => order with { Command = words, Key = key, Value = number, KeepsBusy = busy });
    }

    /// <summary>The checks keep the keys of all workloads in one table, so a key cannot be that of another workload.</summary>
    private string RequireKey(string key, WorkloadManifest? workload)
    {
        if (!key.EnumerateRunes().All(FitsInKey))
        {
            throw new BadInput($"\"{key}\" cannot be used: write only letters, digits and hyphens.");
        }

        var owner = workloads.FirstOrDefault(other => workload is not null && other != workload && AppWorkload.KeysOf(other).Contains(key));
        return owner is null ? key : throw new BadInput($"{key} is a key of {owner.Name}: choose another name.");
    }

    /// <param name="syntax">Without the switches that all these commands have.</param>
    /// <param name="usualLimit">For its <c>--timeout</c>.</param>
    /// <param name="make">Makes the call from the arguments.</param>
    /// <param name="answer">The words before the reply.</param>
    private Command Sending(
        Command syntax, TimeSpan usualLimit, Func<AppWorkload, Address, CommandContext, Call> make, string? answer = null)
    {
        return syntax with
        {
            Parameters =
            [
                .. syntax.Parameters,
                Parameter.Node("node", "where to ask; the first node that serves if omitted").AsSwitch(),
                Time("timeout", "how long to wait for the answer").AsSwitch().Or(usualLimit),
            ],
            TimeLimit = 3 * MaxWait,
            GoesOn = "The request may still take effect.",
            Handler = Send,
        };

        async Task Send(CommandContext c, CancellationToken cancellationToken)
        {
            var node = host.Asked(c.NodeOrNull("node"));
            var limit = c.Duration("timeout");
            var client = new Address(new NodeId(node), Client);
            Call Limited(AppWorkload workload) => WithOrder(make(workload, client, c), order => order with { Limit = limit });
            var ended = await host.Send(Limited, limit, cancellationToken).ConfigureAwait(false);
            if (ended.Outcome != Outcome.Ok)
            {
                var reason = ended.Outcome == Outcome.Unknown ? WhyUnanswered(ended, limit) : ended.Reason;
                throw new CommandFailed(Secrets.Shorten(reason, 400));
            }

            var reply = ended.Reply switch { null => "done", JsonNode json => json.ToJsonString(), var other => RecordWords.Of(other) };
            c.Line(Cell.Strong(node), $" answers: {Secrets.Shorten($"{answer} {reply}".TrimStart(), 400)}");
        }
    }
}
