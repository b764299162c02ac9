using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using Call = ActorLab.Controller.Call;

namespace ActorLab.Tests.Applications;

/// <summary>The console commands that a description gets, over a host that answers 7 to everything.</summary>
public sealed class OperationPalettesTests
{
    [Theory]
    [InlineData("shop order zoë 3", "n1 answers: that makes 7", "basket", "zoë", 3L)]
    [InlineData("shop ring --node n2", "n2 answers: 7", "bell", "bell-0", 1L)]
    [InlineData("shop count ann", "n1 answers: 7", "basket", "ann", null)]
    [InlineData("client write basket-1 5", "n1 answers: 7", "basket", "basket-1", 5L)]
    public async Task A_command_on_a_counter_is_checked_as_its_operation(string line, string said, string counter, string key, long? adds)
    {
        var host = new AnsweringHost(new Shop());

        Assert.Equal(said, await host.Type(line));
        Assert.Equal((key, adds, $"{(adds is null ? "read" : "add")} {counter}"), (host.Sent!.Key, host.Sent.Adds, host.Sent.Kind));
    }

    [Fact]
    public async Task A_command_that_keeps_the_application_busy_gets_its_time_in_milliseconds()
    {
        var host = new AnsweringHost(new Shop());
        await host.Type("shop close 2s --timeout 5s");

        Assert.Equal(("shop close", 2_000L, TimeSpan.FromSeconds(5)), (host.Order!.Command, host.Order.Value, host.Order.Limit));
        Assert.Equal((null, "close", TimeSpan.FromSeconds(2)), (host.Sent!.Key, host.Sent.Kind, host.Sent.Stalls));
    }

    [Theory]
    [InlineData("shop order a/b 3", "only letters")]
    [InlineData("shop order bell-0 3", "a key of bell")]
    [InlineData("shop order ann 0", "amount")]
    [InlineData("client read basket-9", "basket-0")]
    [InlineData("client call order", "operation")]
    public async Task A_wrong_argument_is_refused_before_anything_is_sent(string line, string reason)
    {
        var host = new AnsweringHost(new Shop());

        Assert.Contains(reason, (await Assert.ThrowsAsync<BadInput>(() => host.Type(line))).Message, StringComparison.Ordinal);
        Assert.Null(host.Order);
    }

    [Theory]
    [InlineData("client mine", "basket", "palette \"client\"")]
    [InlineData("Shop mine", "basket", "lower-case")]
    [InlineData("shop mine", "baskets", "no Counter or Set")]
    public async Task A_command_that_cannot_be_used_is_refused_with_its_reason(string example, string counter, string reason)
    {
        var refusal = await Assert.ThrowsAsync<BadInput>(() => new AnsweringHost(new Shop(example, counter)).Type("shop ring"));

        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
    }

    private sealed class Shop : ClusterApp
    {
        public Shop(string example = "shop count ann", string counter = "basket")
        {
            Counter("basket", Run, (_, _) => Task.FromResult(0L), keys: 2);
            Counter("bell", Run, (_, _) => Task.FromResult(0L), keys: 1);
            ConsoleCommand("shop order ann 2", "Orders.", Run)
                .WithKey("customer", "who").WithNumber("amount", "how many").AddsTo("basket").Answers("that makes");
            ConsoleCommand("shop ring", "Rings.", Run).AddsTo("bell");
            ConsoleCommand("shop close 1s", "Closes.", Run).KeepsBusy();
            ConsoleCommand(example, "Counts.", Run).WithKey("customer", "who").Reads(counter);
        }

        private static Task<long> Run(AppNode node, string key, long number) => Task.FromResult(number);
    }

    private sealed class AnsweringHost(ClusterApp description) : IOperationHost
    {
        private readonly AppManifest _manifest = description.ToManifest();

        public OperationOrder? Order { get; private set; }

        public WatchedRequest? Sent => Order is null ? null : WatchedOrders.RequestOf(Order, "n1", _manifest.Workloads);

        public string Asked(string? node) => node ?? "n1";

        public Task<HistoryOperation> Send(Func<AppWorkload, Call> make, TimeSpan limit, CancellationToken cancellationToken)
        {
            var call = make(new AppWorkload(new Application("shop", new AppRequest([]), [])));
            Order = (OperationOrder)call.Request.Body!;
            return Task.FromResult(new HistoryOperation(call.Client, 1, call.Command, 0, 1, Outcome.Ok, JsonValue.Create(7)));
        }

        public async Task<string> Type(string line)
        {
            var palettes = new PaletteSet(new OperationPalettes(_manifest.Workloads, _manifest.Commands, this).AddTo([], []));
            var call = CommandLine.Parse(CommandLine.Split(line), palettes);
            var command = palettes.Find(call.Palette, call.Command).Command;
            var outputs = new List<Output>();
            var given = ArgumentBinder.Bind(call.Palette, command, call.Arguments, ["n1", "n2"]);
            await command.Handler!(new CommandContext(given, outputs.Add), CancellationToken.None);
            return ((Output.Line)Assert.Single(outputs)).Text;
        }
    }
}
