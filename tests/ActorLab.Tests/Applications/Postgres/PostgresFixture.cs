using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Tests.Seeded;

namespace ActorLab.Tests.Applications.Postgres;

/// <summary>Runs one of the <see cref="SqlPrograms"/>, in lock step or in real time, on tables that a SQL file has made.</summary>
public sealed class PostgresFixture : IAsyncLifetime
{
    private const string Dump = """
        create table accounts (id int primary key, amount int, made text default now() || ' ' || gen_random_uuid());
        copy accounts (id, amount) from stdin (format csv);
        1,10
        2,20
        \.
        create role tenant;
        create table notes as select * from (values ('Me'), ('other')) as owners (owner);
        alter table notes enable row level security;
        create policy own on notes using (owner = current_user);
        """;

    private readonly PatchedRuntime _runtime = new();
    private PostgresTemplate? _template;

    public async Task InitializeAsync() => _template = PostgresPrograms.Folder is null ? null : await TemplateOf(Dump);

    public Task DisposeAsync()
    {
        _runtime.Dispose();
        _template?.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>The file is saved as Windows PowerShell would save it.</summary>
    internal static async Task<PostgresTemplate> TemplateOf(string sql)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, $"{sql}\n".ReplaceLineEndings("\r\n"), System.Text.Encoding.Unicode);
            return await PostgresTemplate.Create(file, isSimulated: true, CancellationToken.None);
        }
        finally
        {
            File.Delete(file);
        }
    }

    internal Task<PatchedRuntime.Result> Simulate(string program, long seed = 1) => _runtime.Try(
        _template!,
        static async world =>
        {
            var transactions = new List<SqlTransaction>();
            var database = new SimulatedDatabase(PatchedRuntime.Postgres!, transactions.Add);
            const string foreign = "Host=db.example;Port=6432;Database=my-shop;Username=Me;Password=secret;SSL Mode=VerifyFull";
            var programs = new SqlPrograms(foreign, database.Strike) { Transactions = transactions };
            System.Console.WriteLine(await programs.Run(world.Driver.Environment.Arguments[0]));
        },
        seed, program);

    internal async Task<string> RunReally(string program, string options = "")
    {
        using var database = new ProcessDatabase(_template!);
        var connection = PostgresAddress.ConnectionTo(database.AddressFor("n1"), "my-shop") + options;
        return await new SqlPrograms(connection, database.Bridge.Strike).Run(program).WaitAsync(TimeSpan.FromMinutes(1));
    }
}

public sealed class PostgresTheoryAttribute : TheoryAttribute
{
    public PostgresTheoryAttribute() => Skip = PostgresPrograms.Folder is null ? PostgresPrograms.Missing : null;
}

public sealed class PostgresFactAttribute : FactAttribute
{
    public PostgresFactAttribute() => Skip = PostgresPrograms.Folder is null ? PostgresPrograms.Missing : null;
}
