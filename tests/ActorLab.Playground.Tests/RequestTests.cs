using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>How an engine reads what the page asks.</summary>
public sealed class RequestTests
{
    [Fact]
    public void A_request_gets_its_own_fields_and_those_of_its_kind() => Assert.Equal(
        new PageRequest.Go(To: 3) { Figures = false, Actors = new ActorsLook(Node: "n2") },
        Requests.Read(JsonNode.Parse("""{"do": "go", "to": 3, "figures": false, "actors": {"node": "n2"}, "other": 1}""")!));

    [Theory]
    [InlineData("""{"do": "fly"}""", "The engine cannot fly.")]
    [InlineData("""{"do": "command"}""", "line is missing.")]
    [InlineData("""{"do": "go", "to": -1}""", "to is out of range.")]
    [InlineData("""{"do": "add", "moves": "one"}""", "moves must be a list.")]
    [InlineData("""{"do": "compile", "kind": "7"}""", "kind must be one of classic, own, exercise, program.")]
    [InlineData("[]", "do is missing.")]
    public void A_wrong_request_is_refused_with_its_field(string request, string sentence) =>
        Assert.Equal(sentence, JsonNode.Parse(Requests.Answer(request, _ => null))!.Text("error"));
}
