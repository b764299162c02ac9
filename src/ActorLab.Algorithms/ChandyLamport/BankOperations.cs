using System.Globalization;
using ActorLab.Core;
using static ActorLab.Algorithms.ChandyLamport.BankCommand;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What users may ask of an account, once for console, HTTP and workloads.</summary>
public static class BankOperations
{
    /// <summary>They build a <see cref="BankCommand"/>.</summary>
    public static Seq<OperationKind> All { get; } =
    [
        new(
            "take", "Starts a snapshot at this account and waits until it is complete.", [], Account.RoleName,
            _ => new Take())
        {
            WhenLate = node => $"The snapshot continues: snapshot show --node {node} lists it once it is complete.",
        },
        new(
            "show", "Shows the balance and the completed snapshots that this node started.", [], Account.RoleName,
            _ => new Show()),
        new(
            "load", "Makes every account send money continuously.",
            [new OperationParameter("rate", "transfers per second from each account; 0 stops the load", 8, Example: "20") { Range = (0, Account.MostRate) }],
            Account.RoleName,
            given => new Load((int)NumberOf("rate", given["rate"], 0, Account.MostRate)))
        {
            AskedOfAll = given => $"{given["rate"]} transfers a second each",
        },
        new(
            "send", "Sends money to another account.",
            [
                new OperationParameter("to", "the node of the other account", 64, Example: "n2"),
                new OperationParameter("amount", "how much, more than 0", 20, Example: "10"),
            ],
            Account.RoleName,
            given => new Send(new NodeId(given["to"]), NumberOf("amount", given["amount"], 1, long.MaxValue))),
        new(
            "spend", "Spends money; if money stands for work, this is work done.",
            [new OperationParameter("amount", "how much, more than 0", 20, Example: "10")], Account.RoleName,
            given => new Spend(NumberOf("amount", given["amount"], 1, long.MaxValue))),
    ];

    /// <summary>Those of a bank.</summary>
    /// <param name="spends">Whether its promises allow for money that is used up: else users cannot do that.</param>
    public static Seq<OperationKind> Of(bool spends) => [.. All.Where(kind => spends || kind.Name != "spend")];

    internal static OperationKind Named(string name) => All.First(kind => kind.Name == name);

    internal static long NumberOf(string name, string text, long least, long most) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number >= least && number <= most
            ? number
            : throw new FormatException(
                most == long.MaxValue ? $"{name} must be a whole number of at least {least}, not '{text}'."
                : $"{name} must be a whole number from {least} to {most}, not '{text}'.");
}
