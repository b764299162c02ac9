using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Serialization;

namespace ActorLab.Bank;

/// <summary>Writes messages and events under fixed manifests, so that no type name is sent or stored.</summary>
internal sealed class BankSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public override int Identifier => 4200;

    public override string Manifest(object o) => FieldsOf(o).Manifest;

    public override byte[] ToBinary(object obj)
    {
        var (_, accountId, number) = FieldsOf(obj);
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(accountId);
        writer.Write(number);
        return bytes.ToArray();
    }

    public override object FromBinary(byte[] bytes, string manifest)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var accountId = reader.ReadString();
        var number = reader.ReadInt64();
        return manifest switch
        {
            "deposit" => new Deposit(accountId, number),
            "get-balance" => new GetBalance(accountId),
            "audit" => new Audit(accountId),
            "consulted" => new Consulted(),
            "deposited" => new Deposited(number),
            "balance" => new Balance(number),
            "take-tickets" => new TakeTickets(number),
            "get-last-ticket" => new GetLastTicket(),
            "ticket" => new Ticket(number),
            "ticket-issued" => new TicketIssued(number),
            _ => throw new SerializationException($"The bank has no message with the manifest {manifest}."),
        };
    }

    private static (string Manifest, string AccountId, long Number) FieldsOf(object message) => message switch
    {
        Deposit deposit => ("deposit", deposit.AccountId, deposit.Amount),
        GetBalance get => ("get-balance", get.AccountId, 0),
        Audit audit => ("audit", audit.AccountId, 0),
        Consulted => ("consulted", "", 0),
        Deposited deposited => ("deposited", "", deposited.Amount),
        Balance balance => ("balance", "", balance.Amount),
        TakeTickets take => ("take-tickets", "", take.Count),
        GetLastTicket => ("get-last-ticket", "", 0),
        Ticket ticket => ("ticket", "", ticket.Number),
        TicketIssued issued => ("ticket-issued", "", issued.Number),
        _ => throw new SerializationException($"The bank cannot write a {message.GetType().Name}."),
    };
}
