using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Tests.Console;

/// <summary>The client's own HTTP, against a server that answers with given bytes.</summary>
public sealed class PbmClientTests
{
    private const string Ok = "HTTP/1.1 200 OK\r\n";
    private const string Chunked = Ok + "Transfer-Encoding: chunked\r\n\r\n";
    private const string NoLab = "but not as a lab's console";
    private const string Unknown = "its outcome is unknown";

    private static readonly Call Any = new("a", "b", new Dictionary<string, IReadOnlyList<string>>());

    [Theory]
    [InlineData(Chunked + "19\r\n{\"line\":\"hi\"}\n{\"exit\":0}\n\r\n0\r\n\r\n")]
    [InlineData(Chunked + "3\r\n{\"l\r\nD\r\nine\":\"hi\"}\n{\"\r\n9\r\nexit\":0}\n\r\n0\r\n\r\n")]
    [InlineData(Ok + "content-length: 25\r\n\r\n{\"line\":\"hi\"}\n{\"exit\":0}\n")]
    [InlineData("HTTP/1.0 200 OK\n\n{\"line\":\"hi\"}\n{\"exit\":0}\n")]
    public async Task Events_are_read_however_the_answer_is_framed(string answer)
    {
        var outputs = await Answered(answer);
        Assert.Equal("hi", Assert.IsType<Output.Line>(outputs[0]).Text);
        Assert.Equal([new Output.Exit(0)], outputs[1..]);
    }

    [Theory]
    [InlineData("SSH-2.0-OpenSSH\r\n", NoLab)]
    [InlineData("HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n", NoLab)]
    [InlineData(Ok + "Content-Length: -1\r\n\r\n", NoLab)]
    [InlineData(Chunked + "FFFFFFFFFFFFFFFF\r\n", NoLab)]
    [InlineData(Ok + "\r\n<html>\n", NoLab)]
    [InlineData("HTTP/1.1 429 Too Many\r\n\r\n{\"error\":\"Wait.\"}", "Wait.")]
    [InlineData(Ok, "broke: The answer ended too early.")]
    [InlineData(Chunked + "19\r\n{\"line\":\"hi\"}\n", Unknown)]
    [InlineData(Chunked + "0\r\n\r\n", Unknown)]
    public async Task Any_other_answer_is_a_sentence(string answer, string sentence) =>
        Assert.Contains(sentence, (await Assert.ThrowsAsync<CommandFailed>(() => Answered(answer))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(1, 20_000)]
    [InlineData(200, 1)]
    public async Task Headers_have_limits(int headers, int length)
    {
        var answer = Ok + string.Concat(Enumerable.Repeat($"a: {new string('b', length)}\r\n", headers)) + "\r\n{\"exit\":0}\n";
        Assert.Contains(NoLab, (await Assert.ThrowsAsync<CommandFailed>(() => Answered(answer))).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lab_gives_one_palette_if_it_has_that_one_and_otherwise_all()
    {
        await using var lab = await TestLab.Start();
        using var http = new HttpClient { BaseAddress = lab.Address.Uri };
        http.DefaultRequestHeaders.Authorization = new("Bearer", lab.Token);
        var all = await Names("");
        Assert.True(all.Count > 1);
        Assert.Equal(["echo"], await Names("?palette=echo"));
        Assert.Equal(all, await Names("?palette=ecco"));

        async Task<List<string>> Names(string query) =>
            [.. ClientJson.ReadDefinitions(await http.GetByteArrayAsync($"pbm/definitions{query}")).Palettes.Select(one => one.Name)];
    }

    private static async Task<List<Output>> Answered(string answer)
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        using var client = new PbmClient(new PbmAddress("127.0.0.1", ((IPEndPoint)server.LocalEndpoint).Port), () => "token");
        var outputs = Task.Run(() => client.Execute(Any, CancellationToken.None).ToBlockingEnumerable().ToList());
        using var socket = server.AcceptSocket(); // Under Wine, the asynchronous call can end the process.
        await socket.SendAsync(Encoding.UTF8.GetBytes(answer));
        socket.Shutdown(SocketShutdown.Send);
        return await outputs;
    }
}
