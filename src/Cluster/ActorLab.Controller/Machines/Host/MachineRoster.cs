using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>A machine that has joined, and where it was last seen.</summary>
public sealed record KnownMachine(string Name, string Fingerprint, string Address, int Port, int Cores)
{
    [JsonIgnore]
    public IPEndPoint EndPoint => new(IPAddress.Parse(Address), Port);
}

/// <summary><c>machines.json</c> in a lab's folder: who may join without a code. It survives <c>--fresh</c>.</summary>
/// <param name="Listen">The address at which they last joined.</param>
/// <param name="Machines">In the order of their names.</param>
public sealed record MachineRoster(string? Listen, IReadOnlyList<KnownMachine> Machines)
{
    public const int MaxMachines = 64;
    private const string FileName = "machines.json";

    /// <exception cref="BadInput">The file is damaged.</exception>
    public static MachineRoster Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            var roster = File.Exists(path) ? JsonSerializer.Deserialize<MachineRoster>(TextFile.Read(path, 1 << 20), JsonCalls.Options) : new(null, []);
            return roster is not null && roster.Machines.All(one => IPEndPoint.TryParse($"{one?.Address}:{one?.Port}", out _))
                ? roster
                : throw new FormatException("an address is missing");
        }
        catch (Exception e) when (e is JsonException or FormatException or IOException)
        {
            throw new BadInput($"{path} cannot be read ({e.Message}): delete it, and let the machines join with new codes.");
        }
    }

    public void Write(string folder) =>
        WholeFile.Write(Path.Combine(folder, FileName), "The list of machines", stream => JsonSerializer.Serialize(stream, this, JsonCalls.Options));
}
