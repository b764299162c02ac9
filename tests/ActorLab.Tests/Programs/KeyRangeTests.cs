using System.Text;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class KeyRangeTests
{
    [Theory]
    [InlineData("g-set", """{"element":3}""", """{"element":103}""")]
    [InlineData("lin-kv", """{"key":0,"value":3}""", """{"key":100,"value":3}""")]
    [InlineData("txn-list-append", """{"txn":[["append",1,2],["r",3,null]]}""", """{"txn":[["append",101,2],["r",103,null]]}""")]
    [InlineData("kafka", """{"key":"1","keys":["2"],"offsets":{"3":4}}""", """{"key":"101","keys":["102"],"offsets":{"103":4}}""")]
    public void A_request_gets_other_keys_and_keeps_its_values(string workload, string request, string sent) =>
        Assert.Equal(sent, new KeyRange(workload, 100, 10).ToNode(Bodies.Read(Encoding.UTF8.GetBytes(request))!).ToJsonString());

    [Theory]
    [InlineData("broadcast", """{"messages":[7,"by hand",101,101,110]}""", """{"messages":[1,1]}""")]
    [InlineData("broadcast", """{"messages":101}""", """{"messages":101}""")]
    [InlineData("lin-kv", """{"value":[101,7]}""", """{"value":[101,7]}""")]
    [InlineData("txn-list-append", """{"txn":[["r",103,[101]],5]}""", """{"txn":[["r",3,[101]],5]}""")]
    [InlineData("kafka", """{"msgs":{"3":[[0,1]],"103":[[0,2]]}}""", """{"msgs":{"3":[[0,2]]}}""")]
    public void An_answer_loses_what_others_wrote_and_keeps_its_mistakes(string workload, string answer, string read) =>
        Assert.Equal(read, new KeyRange(workload, 100, 10).FromNode(Bodies.Read(Encoding.UTF8.GetBytes(answer))!).ToJsonString());

    [Fact]
    public void A_later_lab_on_the_same_data_takes_keys_beyond_those_of_the_load_and_those_sent_by_hand()
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-keys-");
        try
        {
            var keys = new FreshKeys(folder.FullName);
            Assert.Equal(0, keys.Take(10));
            keys.Avoid(Bodies.Read("""{"txn":[["w","345678",1]]}"""u8.ToArray())!);
            Assert.Equal(400_000, keys.Take(150_000));

            var data = Path.Combine(folder.CreateSubdirectory("n1").FullName, "data");
            File.WriteAllText(data, "");
            Assert.Equal(600_000, new FreshKeys(folder.FullName).Take(10));
            File.Delete(data);
            Assert.Equal(0, new FreshKeys(folder.FullName).Take(10));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
