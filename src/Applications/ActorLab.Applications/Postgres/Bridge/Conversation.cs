using ActorLab.Cluster;

namespace ActorLab.Applications;

/// <summary>Follows what a client and its backend say, to know their statements and transactions. It changes nothing.</summary>
/// <param name="node">Where the client is.</param>
/// <param name="began">Told of each transaction as it begins.</param>
public sealed class Conversation(string node, Action<SqlTransaction> began)
{
    private const int MaxRows = 3, MaxStatements = 1_000;

    private readonly MessageScanner _requests = new("BCDEFHPQSXcdfp");
    private readonly MessageScanner _answers = new();
    private readonly Dictionary<string, (string Text, List<int> Types)> _prepared = [];

    /// <summary>What awaits its answer. The server says that it is ready after a simple query, and after a Sync.</summary>
    private readonly Queue<(SqlStatement? Statement, bool EndsRequest)> _pending = new();

    /// <summary>The names and types of each query's columns. The server tells those of a prepared one only once.</summary>
    private readonly Dictionary<string, List<(string Name, int Type)>> _columns = [];

    private (string Text, List<SqlValue> Parameters, bool IsBinary) _bound = ("", [], false);
    private string _lastParsed = "";
    private bool _isIdle = true;
    private bool _isCopying;
    private bool _hasWritten;
    private bool _isRolledBack;

    /// <summary>Told of each statement as it arrives.</summary>
    public Action<SqlStatement>? Arrived { get; init; }

    /// <summary>The backend's process id, and the start of the key that cancels its statements.</summary>
    public (int Pid, int Key) Backend { get; private set; }

    /// <summary>The transaction that is under way, or else the last.</summary>
    public SqlTransaction? Transaction { get; private set; }

    /// <summary>Whether the server has said that a transaction is open.</summary>
    public bool IsInTransaction { get; private set; }

    /// <summary>Whether the client has asked to commit a transaction that has written. Only such a commit waits for a disk.</summary>
    public bool AwaitsCommit => _pending.Any(one => one.Statement?.AsksToCommit == true)
        && (_hasWritten || _pending.Any(one => one.Statement?.LooksLikeWrite == true));

    /// <summary>The text of the last statement that awaits its answer; null if none does.</summary>
    public string? LastSent => _pending.LastOrDefault(one => one.Statement is not null).Statement?.Text;

    /// <summary>An error that says that the real machine is out of disk or memory; null if there was none.</summary>
    public string? Shortage { get; private set; }

    /// <inheritdoc cref="MessageScanner.Scan" path="/exception"/>
    public void HearClient(ReadOnlySpan<byte> bytes)
    {
        foreach (var message in _requests.Scan(bytes))
        {
            switch (message.Type)
            {
                case 'Q': // Query
                    Add(new SqlStatement(message.Text(), []), endsRequest: true);
                    break;
                case 'P': // Parse
                    var name = message.Text();
                    _lastParsed = message.Text();
                    _prepared[name] = (_lastParsed, message.List(message.Int32));
                    break;
                case 'B': // Bind
                    _bound = Bind(message);
                    break;
                case 'E': // Execute
                    Add(new SqlStatement(_bound.Text, _bound.Parameters) { IsBinary = _bound.IsBinary }, endsRequest: false);
                    break;
                case 'S' or 'F' when !_isCopying: // Sync, FunctionCall
                    _pending.Enqueue((null, EndsRequest: true));
                    break;
                default:
                    break; // it starts no statement
            }
        }
    }

    /// <returns>The transaction whose writes these bytes report as committed; null if there is none.</returns>
    public SqlTransaction? HearServer(ReadOnlySpan<byte> bytes)
    {
        SqlTransaction? committed = null;
        foreach (var message in _answers.Scan(bytes))
        {
            switch (message.Type)
            {
                case 'K': // BackendKeyData
                    Backend = (message.Int32(), message.Int32());
                    break;
                case 'T': // RowDescription
                    _columns[Running()?.Text ?? _lastParsed] = message.List(() => ColumnOf(message));
                    break;
                case 'D' when Running() is { Rows.Count: < MaxRows } query: // DataRow
                    query.Rows.Add(RowOf(query, message));
                    break;
                case 'G': // CopyInResponse
                    _isCopying = true;
                    break;
                case 'C' or 'I' or 's': // CommandComplete, EmptyQueryResponse, PortalSuspended
                    Complete(message.Text());
                    break;
                case 'E': // ErrorResponse
                    Fail(message.Error());
                    break;
                case 'Z': // ReadyForQuery
                    committed = Ready(isIdle: message.Text() == "I") ?? committed;
                    break;
                default:
                    break; // it ends no statement
            }
        }

        return committed;
    }

    /// <summary>The statement that the server is working on, which thereby joins its transaction; null if there is none.</summary>
    public SqlStatement? Running()
    {
        if (!_pending.TryPeek(out var first) || first.Statement is not { } statement)
        {
            return null;
        }

        if (_isIdle)
        {
            _isIdle = false;
            Transaction = new SqlTransaction(node);
            began(Transaction);
        }

        if (Transaction!.Statements is { Count: < MaxStatements } known && known.LastOrDefault() != statement)
        {
            known.Add(statement);
        }

        return statement;
    }

    /// <summary>The backend has ended.</summary>
    public void End() => Transaction?.AbandonedAt = _isIdle ? null : TraceRing.Now;

    private static (string, int) ColumnOf(MessageReader description)
    {
        const int origin = 6, sizeAndFormat = 8;
        var name = description.Text();
        description.Take(origin);
        var type = description.Int32();
        description.Take(sizeAndFormat);
        return (name, type);
    }

    private List<SqlValue> RowOf(SqlStatement query, MessageReader row)
    {
        var columns = _columns.GetValueOrDefault(query.Text, []);
        query.ColumnNames = columns.ConvertAll(column => column.Name);
        return [.. row.List(row.Value).Select((bytes, i) => new SqlValue(TypeOf(i), bytes))];

        int TypeOf(int i) => query.IsBinary ? columns.ElementAtOrDefault(i).Type : SqlValue.TextType;
    }

    private (string, List<SqlValue>, bool) Bind(MessageReader message)
    {
        message.Text(); // the portal
        var (text, types) = _prepared.GetValueOrDefault(message.Text(), ("", []));
        var formats = message.List(message.Int16);
        var parameters = message.List(message.Value).Select((bytes, i) => new SqlValue(TypeOf(i), bytes)).ToList();
        return (text, parameters, message.List(message.Int16) is [_, ..] results && !results.Contains(0));

        int TypeOf(int i) => formats.ElementAtOrDefault(formats.Count == 1 ? 0 : i) == 0 ? SqlValue.TextType : types.ElementAtOrDefault(i);
    }

    private void Complete(string tag)
    {
        if (Running() is not { } statement)
        {
            return;
        }

        statement.Tag = tag;
        statement.EndedAt = TraceRing.Now;
        _hasWritten |= statement.HasWritten || (tag.Split(' ')[0] is "SELECT" or "DO" && statement.LooksLikeWrite);
        _isRolledBack = tag == "ROLLBACK"; // if that was only to a savepoint, more statements follow
        if (!_pending.Peek().EndsRequest)
        {
            _pending.Dequeue();
        }
    }

    /// <summary>A commit at a Sync can fail too, after its statements have succeeded.</summary>
    private void Fail((string Code, string Text) error)
    {
        var statement = Running() ?? (_isIdle || IsInTransaction ? null : Transaction!.Statements[^1]);
        statement?.Error = $"{error.Code}, {error.Text}";
        statement?.EndedAt = TraceRing.Now;
        _isRolledBack = true;
        Shortage ??= error.Code is "53100" or "53200" or "53400" ? error.Text : null;
    }

    private SqlTransaction? Ready(bool isIdle)
    {
        while (_pending.TryDequeue(out var first) && !first.EndsRequest)
        {
            // The server skips what follows an error.
        }

        var hasCommitted = isIdle && _hasWritten && !_isRolledBack;
        _hasWritten &= !isIdle;
        _isIdle |= isIdle;
        _isCopying = false;
        IsInTransaction = !isIdle;
        return hasCommitted ? Transaction : null;
    }

    private void Add(SqlStatement statement, bool endsRequest)
    {
        Arrived?.Invoke(statement);
        _pending.Enqueue((statement, endsRequest));
    }
}
