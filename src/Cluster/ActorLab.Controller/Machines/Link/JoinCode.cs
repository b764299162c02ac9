using System.Security.Cryptography;
using System.Text;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>
/// A secret of 100 bits that introduces a machine and a lab to each other. It never crosses the network: each side sends a keyed
/// hash of the two certificates that it sees, which is useless to anyone in between.
/// </summary>
public sealed class JoinCode
{
    /// <summary>Without 0, 1, l and o, which look alike on a projector.</summary>
    private const string Alphabet = "abcdefghijkmnpqrstuvwxyz23456789";
    private const int Length = 20;

    private readonly string _secret;

    private JoinCode(string secret) => _secret = secret;

    public static JoinCode New() => new(RandomNumberGenerator.GetString(Alphabet, Length));

    /// <exception cref="BadInput">It is too short, too long, or has a character that no code has.</exception>
    public static JoinCode Parse(string text) =>
        text.Trim().Replace("-", "").ToLowerInvariant() is { Length: Length } secret && secret.All(Alphabet.Contains)
            ? new JoinCode(secret)
            : throw new BadInput("That is not a join code: copy all four groups of five characters from the line that the lab printed.");

    public static bool Matches(string expected, string? proof) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(proof ?? ""));

    public string MachineProof(string labFingerprint, string machineFingerprint) => Sign($"machine {labFingerprint} {machineFingerprint}");

    public string LabProof(string labFingerprint, string machineFingerprint) => Sign($"lab {labFingerprint} {machineFingerprint}");

    public override string ToString() => string.Join('-', _secret.Chunk(5).Select(group => new string(group)));

    private string Sign(string text) => Convert.ToHexString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(_secret), Encoding.UTF8.GetBytes(text)));
}
