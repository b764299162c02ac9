using System.Buffers.Binary;
using System.Text;

namespace ActorLab.Applications;

/// <summary>The few messages of PostgreSQL's protocol, version 3, that the bridge writes itself.</summary>
internal static class PostgresMessages
{
    /// <summary>The first message of a connection begins with one of these.</summary>
    public const int Version3 = 3 << 16, CancelRequest = 80877102, TlsRequest = 80877103, GssRequest = 80877104;

    public static byte[] PasswordRequest => Of('R', Number(3));

    public static byte[] Startup(string user, string database) =>
        WithLength([.. Number(Version3), .. Strings("user", user, "database", database, "")]);

    public static byte[] Query(string sql) => Of('Q', Strings(sql));

    public static byte[] Fatal(string code, string text) => Of('E', Strings("SFATAL", "VFATAL", $"C{code}", $"M{text}", ""));

    public static byte[] WithLength(byte[] body) => [.. Number(body.Length + sizeof(int)), .. body];

    public static byte[] Of(char type, byte[] body) => [(byte)type, .. WithLength(body)];

    private static byte[] Strings(params string[] texts) => Encoding.UTF8.GetBytes(string.Join('\0', texts) + '\0');

    private static byte[] Number(int number)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        return bytes;
    }
}
