using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>One statement that a node has sent, and what became of it. Times are those of <see cref="TraceRing.Now"/>.</summary>
public sealed partial class SqlStatement(string text, IReadOnlyList<SqlValue> parameters)
{
    private const RegexOptions AnyForm = RegexOptions.IgnoreCase | RegexOptions.Singleline;

    public string Text => text;

    public IReadOnlyList<SqlValue> Parameters => parameters;

    /// <summary>Whether it has asked for its result in the binary format.</summary>
    public bool IsBinary { get; init; }

    public long SentAt { get; } = TraceRing.Now;

    /// <summary>The call of the user's code that has sent it; null if that is not known.</summary>
    public Seeded.Act? Call { get; set; }

    /// <summary>Null while it has no answer.</summary>
    public long? EndedAt { get; set; }

    /// <summary>The server's summary, such as <c>UPDATE 1</c>; empty unless it has succeeded.</summary>
    public string Tag { get; set; } = "";

    public string? Error { get; set; }

    /// <summary>Those of its result; empty if that has no rows.</summary>
    public IReadOnlyList<string> ColumnNames { get; set; } = [];

    /// <summary>The first few rows of its result.</summary>
    public List<IReadOnlyList<SqlValue>> Rows { get; } = [];

    /// <summary>The transactions whose locks it has waited for.</summary>
    public List<SqlTransaction> Blockers { get; } = [];

    public bool HasWritten => Tag.Split(' ') is ["INSERT" or "UPDATE" or "DELETE" or "MERGE" or "COPY", .., not "0"] or ["CALL"];

    /// <summary>By its text: it has a verb that writes, or calls a function for its own sake.</summary>
    public bool LooksLikeWrite => Write().IsMatch(text);

    public bool AsksToCommit => Commit().IsMatch(text);

    [GeneratedRegex(@"\b(insert|(?<!for\s)update|delete|merge)\s|^\s*select\s+(\*\s+from\s+)?[\w.""]+\((?!.*\bfrom\b)", AnyForm)]
    private static partial Regex Write();

    [GeneratedRegex(@"(^|;)\s*(commit|end)\b", AnyForm)]
    private static partial Regex Commit();
}

/// <summary>The statements of one connection, up to the moment at which it is idle again.</summary>
public sealed class SqlTransaction(string node)
{
    public string Node => node;

    public List<SqlStatement> Statements { get; } = [];

    public bool HasLostAnswer { get; set; }

    /// <summary>When its connection ended in the middle of it; null if that has not happened.</summary>
    public long? AbandonedAt { get; set; }
}

/// <summary>A parameter or a column as it is on the wire.</summary>
/// <param name="Type">The OID of its type; <see cref="TextType"/> for any value in the text format.</param>
/// <param name="Bytes">Null for SQL's null.</param>
public readonly record struct SqlValue(int Type, byte[]? Bytes)
{
    public const int TextType = 25;

    private const int BoolType = 16, BigintType = 20, SmallintType = 21, IntType = 23, XidType = 28, VarcharType = 1043, UuidType = 2950;

    public bool IsText => Type is TextType or VarcharType && Bytes is not null;

    public override string ToString() => (Type, Bytes) switch
    {
        (_, null) => "null",
        (BoolType, [var truth]) => truth == 0 ? "false" : "true",
        (SmallintType, { Length: 2 }) => $"{BinaryPrimitives.ReadInt16BigEndian(Bytes)}",
        (IntType or XidType, { Length: 4 }) => $"{BinaryPrimitives.ReadInt32BigEndian(Bytes)}",
        (BigintType, { Length: 8 }) => $"{BinaryPrimitives.ReadInt64BigEndian(Bytes)}",
        (UuidType, { Length: 16 }) => $"'…{Convert.ToHexStringLower(Bytes, 13, 3)}'",
        (TextType or VarcharType, _) => $"'{Secrets.Shorten(Encoding.UTF8.GetString(Bytes), 24)}'",
        _ => "…",
    };
}
