#:property PublishAot=false
// A node that speaks Maelstrom's protocol: one JSON message a line, on standard input and output. It passes the first challenge:
//
//   lab glomers 1 --bin node.cs
//
// For the next, add a case for "generate". Standard error is the node's log.
using System.Text.Json.Nodes;

var self = "";
var lastId = 0;

while (Console.ReadLine() is { } line)
{
    var message = JsonNode.Parse(line)!;
    var body = message["body"]!;
    switch ((string?)body["type"])
    {
        case "init":
            self = (string)body["node_id"]!;
            Console.Error.WriteLine($"I am {self}, of {body["node_ids"]!.ToJsonString()}");
            Reply(message, new() { ["type"] = "init_ok" });
            break;
        case "echo":
            Reply(message, new() { ["type"] = "echo_ok", ["echo"] = body["echo"]?.DeepClone() });
            break;
        case var type when body["in_reply_to"] is null:
            Reply(message, new() { ["type"] = "error", ["code"] = 10, ["text"] = $"{type} is not supported" });
            break;
        default: // an answer, which is not answered
            break;
    }
}

void Reply(JsonNode request, JsonObject body)
{
    body["in_reply_to"] = request["body"]!["msg_id"]?.DeepClone();
    Send((string)request["src"]!, body);
}

void Send(string dest, JsonObject body)
{
    body["msg_id"] = ++lastId;
    Console.WriteLine(new JsonObject { ["src"] = self, ["dest"] = dest, ["body"] = body }.ToJsonString());
}
