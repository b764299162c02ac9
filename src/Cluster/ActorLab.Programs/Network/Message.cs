using System.Buffers.Text;
using System.Text;

namespace ActorLab.Programs;

/// <summary>A message on its way.</summary>
/// <param name="Id">The network's number for it, from 0.</param>
/// <param name="From">Who really sent it.</param>
/// <param name="Source">Who it says it is from: a node may pass a client's request on under the client's name.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Type">That of its body; empty if it has none.</param>
/// <param name="Body">JSON in UTF-8, as its sender wrote it.</param>
public sealed record Message(long Id, Party From, Party Source, Party To, string Type, byte[] Body)
{
    /// <summary>What it costs to keep one, beside its body.</summary>
    private const int Overhead = 128;

    public bool IsOfClient => Source.Kind == PartyKind.Client || To.Kind == PartyKind.Client;

    /// <summary>Only these can be cut, lost, repeated or held.</summary>
    public bool IsBetweenNodes => From.Kind == PartyKind.Node && To.Kind == PartyKind.Node && From != To;

    public int Weight => Body.Length + Overhead;

    public string Text => Encoding.UTF8.GetString(Body);

    /// <summary>Writes the line that its receiver reads.</summary>
    public void WriteTo(Stream input)
    {
        Span<byte> number = stackalloc byte[20];
        Utf8Formatter.TryFormat(Id, number, out var digits);
        input.Write("{\"id\":"u8);
        input.Write(number[..digits]);
        input.Write(",\"src\":"u8);
        input.Write(Source.Quoted);
        input.Write(",\"dest\":"u8);
        input.Write(To.Quoted);
        input.Write(",\"body\":"u8);
        input.Write(Body);
        input.Write("}\n"u8);
    }
}
