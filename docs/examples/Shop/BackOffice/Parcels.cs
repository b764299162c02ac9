using Npgsql;

namespace Shop;

/// <summary>A parcel is stored in a table, and then announced to an actor: the basket of the carrier.</summary>
public sealed class Parcels(NpgsqlDataSource database, Baskets baskets, Mistake mistake, ILogger<Parcels> log) : Chore(database, log)
{
    public const string Carrier = "carrier";
    public const string Tables = "create table parcels (parcel int8); create table outbox (parcel int8);";

    /// <summary>Anything can happen between a commit and a message. So the message is stored too, in the same transaction.</summary>
    public async Task<long> Ship(long parcel)
    {
        await using var session = await Database.OpenConnectionAsync();
        await using var transaction = await session.BeginTransactionAsync();
        await session.Execute("insert into parcels values ($1)", parcel);
        if (mistake == Mistake.NoOutbox)
        {
            await transaction.CommitAsync();
            await baskets.Add(Carrier, parcel);
        }
        else
        {
            await session.Execute("insert into outbox values ($1)", parcel);
            await transaction.CommitAsync();
        }

        return parcel;
    }

    /// <summary>A message leaves the outbox only when it has been acknowledged, so it arrives at least once.</summary>
    protected override async Task Work(NpgsqlConnection session, CancellationToken stopping)
    {
        foreach (var row in await session.Rows("select parcel from outbox"))
        {
            await baskets.Add(Carrier, row[0]);
            await session.Execute("delete from outbox where parcel = $1", row[0]);
        }
    }
}
