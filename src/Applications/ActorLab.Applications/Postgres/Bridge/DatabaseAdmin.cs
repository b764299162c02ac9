using System.Globalization;
using System.Text;

namespace ActorLab.Applications;

/// <summary>What the lab itself asks of the server, each time on a connection of its own.</summary>
/// <param name="connect">Starts a backend.</param>
/// <param name="failed">Told the server's words if it refuses.</param>
internal sealed class DatabaseAdmin(Func<IBackend> connect, Action<string> failed)
{
    private readonly Dictionary<(string Sql, string Database), Task> _done = [];

    /// <summary>Creates a role and a database when a client first names them. One that the application drops stays dropped.</summary>
    public async Task Provide(string user, string database)
    {
        if (database != PrivatePostgres.Admin)
        {
            await Once($"create database \"{database.Replace("\"", "\"\"")}\"").ConfigureAwait(false);
        }

        if (user != PrivatePostgres.Admin)
        {
            await Once(UserRights.Create(user)).ConfigureAwait(false);
            await Once(UserRights.Admit(user), database).ConfigureAwait(false);
        }
    }

    public Task Cancel(int pid) => Ask($"select pg_cancel_backend({pid})");

    public Task Terminate(IEnumerable<int> pids) => Ask($"select pg_terminate_backend(unnest('{{{string.Join(',', pids)}}}'::int[]))");

    public async Task<List<int>> BlockersOf(int pid) => (await Ask($"select unnest(pg_blocking_pids({pid}))").ConfigureAwait(false))
        .ConvertAll(one => int.Parse(one, CultureInfo.InvariantCulture));

    private Task Once(string sql, string database = PrivatePostgres.Admin)
    {
        lock (_done)
        {
            return _done.GetValueOrDefault((sql, database)) ?? (_done[(sql, database)] = Ask(sql, database));
        }
    }

    /// <returns>The first column.</returns>
    private async Task<List<string>> Ask(string sql, string database = PrivatePostgres.Admin)
    {
        const string databaseExists = "42P04", roleExists = "42710", createdMeanwhile = "23505", dropped = "3D000", closed = "55000";
        var backend = connect();
        byte[] request = [.. PostgresMessages.Startup(PrivatePostgres.Admin, database), .. PostgresMessages.Query(sql)];
        await backend.Send(request).ConfigureAwait(false);
        backend.EndInput();
        var scanner = new MessageScanner();
        var column = new List<string>();
        while (await backend.Receive().ConfigureAwait(false) is [_, ..] bytes)
        {
            foreach (var message in scanner.Scan(bytes))
            {
                if (message.Type == 'D')
                {
                    column.Add(Encoding.UTF8.GetString(message.List(message.Value)[0] ?? []));
                }
                else if (message.Type == 'E' && message.Error() is (not (databaseExists or roleExists or createdMeanwhile), var text) error
                    && (database == PrivatePostgres.Admin || error.Code is not (dropped or closed))) // its client is told that
                {
                    failed(text);
                }
            }
        }

        return column;
    }
}
