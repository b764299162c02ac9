using System.Text;
using System.Text.Json.Nodes;

namespace ProgramNodes;

/// <summary>
/// An echo node that also keeps a thousand messages to itself under way, as cheaply as it can, so that a run measures the router.
/// </summary>
internal static class Bounce
{
    private const int UnderWay = 1_000;

    public static void Run()
    {
        using var input = new StreamReader(Console.OpenStandardInput(), Encoding.UTF8, false, 1 << 16);
        using var output = new StreamWriter(Console.OpenStandardOutput(), new UTF8Encoding(false), 1 << 16);
        for (var balls = 1; input.ReadLine() is { } line; balls++)
        {
            if (line.Contains("\"ball\"", StringComparison.Ordinal))
            {
                output.WriteLine(line);
            }
            else
            {
                Answer(JsonNode.Parse(line)!, output);
                balls = 0;
            }

            if (balls % (UnderWay / 10) == 0)
            {
                output.Flush();
            }
        }
    }

    private static void Answer(JsonNode request, StreamWriter output)
    {
        var (self, body) = (request["dest"], request["body"]!);
        var isInit = (string?)body["type"] == "init";
        var fields = isInit ? "\"type\":\"init_ok\"" : $"\"type\":\"echo_ok\",\"echo\":{body["echo"]!.ToJsonString()}";
        output.WriteLine(
            $$$"""{"src":"{{{self}}}","dest":"{{{request["src"]}}}","body":{{{{fields}}},"in_reply_to":{{{body["msg_id"]}}}}}""");
        for (var i = 0; isInit && i < UnderWay; i++)
        {
            output.WriteLine(
                $$$"""{"src":"{{{self}}}","dest":"{{{self}}}","body":{"type":"ball","number":{{{i}}},"text":"of a usual size"}}""");
        }
    }
}
