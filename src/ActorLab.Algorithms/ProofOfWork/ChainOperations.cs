using System.Globalization;
using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The commands of the palette <c>chain</c>.</summary>
internal static class ChainOperations
{
    private const string Block556416 =
        "00000020120b3264562d49df59c400a0f276448db2a9aa4bf6f4080000000000000000005cb4b521"
        + "50fe7dec217b74db424e442ef8b24105c244ebaeb59f638db9c48ef3c94f2a5ca5183217b412a530";

    private static readonly OperationParameter From = new("from", "alice, bob, carol, or the node that is asked", 20, Example: "alice");
    private static readonly OperationParameter To = new("to", "alice, bob, carol or a node", 20, Example: "bob");
    private static readonly OperationParameter Amount = NumberParameter.Required("amount", "how much", 1, 1_000_000, 30);
    private static readonly OperationParameter Coin = new("coin", "the coin to spend, as balance lists it", 20, Optional: true);
    private static readonly OperationParameter Padding = NumberParameter.Optional("padding", "extra bytes in the block, to try the size limit", 0, 1_000_000);
    private static readonly OperationParameter Bits = new("bits", "the target for the header, such as 1d00ffff, to try the rule", 20, Optional: true);
    private static readonly OperationParameter Count = NumberParameter.Optional("count", "how many; 10 if left out", 1, 500);
    private static readonly OperationParameter Hex = new("hex", "80 bytes in hexadecimal", 1000, Example: Block556416);

    public static Seq<OperationKind> All { get; } =
    [
        new("mine", "Mines on one node until it finds a block.", [Padding, Bits], Miner.RoleName,
            given => new ChainCommand.Mine(Padding.In(given, 0), BitsIn(given)))
        {
            Limit = TimeSpan.FromSeconds(60),
        },
        new("pay", "Signs a payment and broadcasts it.", [From, To, Amount, Coin], Miner.RoleName,
            given => new ChainCommand.Pay(given.FindOr(From.Name, ""), given.FindOr(To.Name, ""), Amount.In(given), given.Find(Coin.Name))),
        new("balance", "Shows the accounts as one node sees them.", [], Miner.RoleName, _ => new ChainCommand.ShowBalances()),
        new("blocks", "Shows the end of one node's chain.", [Count], Miner.RoleName, given => new ChainCommand.ShowBlocks(Count.In(given, 10))),
        new("fork", "Shows a node's branches, its last reorganisations and the payments they undid.", [], Miner.RoleName, _ => new ChainCommand.ShowForks()),
        new("pause", "Stops continuous mining on all nodes.", [], Miner.RoleName, _ => new ChainCommand.Auto(false)) { AskedOfAll = _ => "paused" },
        new("resume", "Starts continuous mining on all nodes.", [], Miner.RoleName, _ => new ChainCommand.Auto(true)) { AskedOfAll = _ => "mining" },
        new("header", "Checks the proof of work of a real Bitcoin header.", [Hex], Miner.RoleName,
            given => new ChainCommand.CheckHeader(Header.Parse(given.FindOr(Hex.Name, "")))),
    ];

    private static uint? BitsIn(Map<string, string> given) =>
        given.Find(Bits.Name) is not { } text ? null
        : uint.TryParse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var bits) ? bits
        : throw new FormatException($"bits must be eight hexadecimal digits, such as 1d00ffff, not '{text}'.");
}
