using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Postgres;

public sealed class ConversationTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 5)];

    [Theory]
    [InlineData("update t set a = 1=UPDATE 1", true)]
    [InlineData("update t set a = 1=UPDATE 0", false)]
    [InlineData("begin=BEGIN|select max(a) from t for update =SELECT 1|commit=COMMIT", false)]
    [InlineData("begin=BEGIN|delete from t=DELETE 2|rollback=ROLLBACK", false)]
    [InlineData("begin=BEGIN|delete from t=DELETE 2|rollback to s=ROLLBACK|end=COMMIT", true)]
    [InlineData("with gone as (delete from t returning a) select * from gone=SELECT 1", true)]
    [InlineData("select docs.upsert($1)=SELECT 1", true)]
    public void Only_a_transaction_that_has_written_has_a_commit_to_lose(string statementsAndTags, bool commits)
    {
        var conversation = new Conversation("n1", _ => { });
        var steps = statementsAndTags.Split('|');
        foreach (var step in steps)
        {
            var isLast = step == steps[^1];
            conversation.HearClient(PostgresMessages.Query(step[..step.LastIndexOf('=')]));
            conversation.HearServer(PostgresMessages.Of('C', System.Text.Encoding.UTF8.GetBytes(step.Split('=')[^1])));
            Assert.Equal(isLast && commits, conversation.HearServer(PostgresMessages.Of('Z', [(byte)(isLast ? 'I' : 'T')])) is not null);
        }
    }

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
