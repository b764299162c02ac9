using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Postgres;

public sealed class ConversationTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 5)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Messages_are_found_however_the_bytes_are_cut(int seed)
    {
        var dice = new Random(seed);
        var sent = Enumerable.Range(0, 200).Select(_ => new string('x', dice.Next(3) == 0 ? dice.Next(9_000) : dice.Next(3))).ToList();
        var scanner = new MessageScanner();
        var found = sent.SelectMany(PostgresMessages.Query).Chunk(1 + dice.Next(1 << (3 * seed))).SelectMany(bytes => scanner.Scan(bytes));
        Assert.Equal(sent.Select(text => Math.Min(text.Length, 4_000)), found.Select(message => Math.Min(message.Text().Length, 4_000)));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Messages_with_any_contents_in_any_order_can_be_told(int seed)
    {
        var dice = new Random(seed);
        var transactions = new List<SqlTransaction>();
        var conversation = new Conversation("n1", transactions.Add);
        for (var round = 0; round < 5_000; round++)
        {
            conversation.HearClient(Any("QPBESF"));
            conversation.HearServer(Any("KTDGCIsEZZZ"));
        }

        Assert.NotEmpty(new SqlStory(transactions, 0, long.MaxValue).Events().ToList());

        byte[] Any(string types) =>
            PostgresMessages.Of(types[dice.Next(types.Length)], dice.GetItems<byte>([0, 0, 0, 1, 255, .. "I$1"u8], dice.Next(30)));
    }
}
