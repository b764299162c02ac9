using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Console;

namespace ActorLab.Tests.Console;

public sealed class ClientJsonTests
{
    [Fact]
    public void Every_field_that_a_host_writes_is_read()
    {
        var parameter = Parameter.NodeList("p", "A parameter.").Above(1, 2.5).OrEmpty() with { Default = "n1", Allowed = ["n1"], MaxBytes = 7 };
        var command = new Command("c", "A command.") { Parameters = [parameter], Example = "a c", TimeLimit = TimeSpan.FromDays(1.5), RunsAtPrompt = true };
        var definitions = new Definitions([new Palette("a", "A palette.", [command]) { Aliases = ["b"] }]);
        var written = Write(definitions, JsonIgnoreCondition.Never);

        Assert.Equal(written, Write(definitions, JsonIgnoreCondition.WhenWritingDefault)); // a new field needs a value above
        Assert.Equal(written, Write(ClientJson.ReadDefinitions(Encoding.UTF8.GetBytes(written)), JsonIgnoreCondition.Never));

        static string Write(Definitions value, JsonIgnoreCondition ignored) =>
            JsonSerializer.Serialize(value, new JsonSerializerOptions(OutputJson.Options) { DefaultIgnoreCondition = ignored });
    }

    [Theory]
    [InlineData("<html>")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("""{"palettes":[{"name":null}]}""")]
    public void Other_shapes_are_refused(string text) => Assert.ThrowsAny<JsonException>(() => ClientJson.ReadDefinitions(Encoding.UTF8.GetBytes(text)));
}
