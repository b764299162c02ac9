using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>How much there is of each article, through Entity Framework.</summary>
public sealed class Stock(IDbContextFactory<StockContext> contexts)
{
    public const string Tables = """
        create table "Articles" ("Id" text primary key, "Count" bigint not null);
        insert into "Articles" values ('stock-0', 0);
        """;

    public async Task Add(string id, long count)
    {
        while (true)
        {
            await using var context = await contexts.CreateDbContextAsync();
            var article = await context.Articles.FirstAsync(one => one.Id == id);
            article.Count += count;
            try
            {
                await context.SaveChangesAsync();
                return;
            }
            catch (DbUpdateConcurrencyException)
            {
                // Somebody else has saved since it was read.
            }
        }
    }
}

public sealed class StockContext(DbContextOptions<StockContext> options, Mistake mistake) : DbContext(options)
{
    public DbSet<Article> Articles => Set<Article>();

    /// <summary>With a row version, an update succeeds only if the row is still as it was read.</summary>
    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        if (mistake != Mistake.NoConcurrencyToken)
        {
            modelBuilder.Entity<Article>().Property<uint>("Version").IsRowVersion();
        }
    }
}

public sealed class Article
{
    public required string Id { get; init; }

    public long Count { get; set; }
}
