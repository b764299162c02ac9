using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Talks to the console of one lab. Whatever goes wrong is a <see cref="CommandFailed"/> with a sentence.</summary>
/// <param name="address">Where the lab's console listens.</param>
/// <param name="readToken">Gives the token; asked at most once a second, so that a prompt outlives a restart of its lab.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PbmClient(PbmAddress address, Func<string> readToken) : IDisposable
{
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(15);

    // No proxy may see the token, and no redirect may lead it elsewhere.
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        UseCookies = false,
        ConnectTimeout = TimeSpan.FromSeconds(3),
    })
    {
        BaseAddress = address.Uri,
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = OutputJson.MaxEventBytes,
    };

    private (PaletteSet Palettes, EntityTagHeaderValue Version)? _known;
    private string _token = "";
    private long _tokenExpires;

    public PbmAddress Address => address;

    public void Dispose() => _http.Dispose();

    /// <summary>The palettes that the lab has now; those of the last call where it has the same.</summary>
    public async Task<PaletteSet> FetchDefinitions(CancellationToken stopped)
    {
        var (definitions, version) = await Get("pbm/definitions", ClientJson.ReadDefinitions, _known?.Version, stopped).ConfigureAwait(false);
        if (definitions is null)
        {
            return _known?.Palettes ?? throw NotALab();
        }

        try
        {
            var palettes = new PaletteSet(definitions.Palettes);
            _known = version is null ? null : (palettes, version);
            return palettes;
        }
        catch (ArgumentException e)
        {
            throw new CommandFailed($"This pbm cannot read the command definitions of {address}: {e.Message}");
        }
    }

    /// <summary>The names of the lab's nodes now.</summary>
    public async Task<IReadOnlyList<string>> FetchNodes(CancellationToken stopped) =>
        (await Get("pbm/completions?kind=node", ClientJson.ReadCompletions, null, stopped).ConfigureAwait(false)).Answer?.Values ?? throw NotALab();

    /// <summary>The palettes that are of use now; null from an older lab, which does not tell.</summary>
    internal async Task<IReadOnlyList<string>?> FetchInUse(CancellationToken stopped)
    {
        try
        {
            return (await Get("pbm/in-use", ClientJson.ReadCompletions, null, stopped).ConfigureAwait(false)).Answer?.Values;
        }
        catch (CommandFailed)
        {
            return null;
        }
    }

    /// <summary>Runs a command and gives its output as it comes; the last event is <see cref="Output.Exit"/>.</summary>
    public async IAsyncEnumerable<Output> Execute(Call call, [EnumeratorCancellation] CancellationToken stopped)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "pbm/execute")
        {
            Content = JsonBody.Of(ClientJson.Write(call)),
        };
        using var response = await Send(request, stopped).ConfigureAwait(false);
        await using var stream = await response.Content.ReadAsStreamAsync(stopped).ConfigureAwait(false);
        var reader = PipeReader.Create(stream);
        while (await ReadEvent(reader, stopped).ConfigureAwait(false) is { } output)
        {
            yield return output;
            if (output is Output.Exit)
            {
                yield break;
            }
        }
        throw new CommandFailed("The lab closed the connection before the command finished, so its outcome is unknown.");
    }

    /// <returns>The answer with its version; null where it still is the known version.</returns>
    private async Task<(T? Answer, EntityTagHeaderValue? Version)> Get<T>(
        string path, Func<byte[], T> read, EntityTagHeaderValue? known, CancellationToken stopped)
        where T : class
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(AnswerLimit);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path);
            if (known is not null)
            {
                request.Headers.IfNoneMatch.Add(known);
            }

            using var response = await Send(request, limit.Token).ConfigureAwait(false);
            if (response.StatusCode == HttpStatusCode.NotModified)
            {
                return (null, known);
            }

            return (read(await response.Content.ReadAsByteArrayAsync(limit.Token).ConfigureAwait(false)), response.Headers.ETag);
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new CommandFailed($"{address} did not answer within {Durations.Format(AnswerLimit)}.");
        }
        catch (JsonException)
        {
            throw NotALab();
        }
        catch (HttpRequestException e)
        {
            throw Broken(e);
        }
    }

    private async Task<HttpResponseMessage> Send(HttpRequestMessage request, CancellationToken stopped)
    {
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await Token(stopped).ConfigureAwait(false));
        HttpResponseMessage response;
        try
        {
            response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stopped).ConfigureAwait(false);
        }
        catch (HttpRequestException e) when (e.InnerException is SocketException)
        {
            throw NoLab(address);
        }
        catch (HttpRequestException e)
        {
            throw Broken(e);
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw NoLab(address);
        }
        if (response.IsSuccessStatusCode || response.StatusCode == HttpStatusCode.NotModified)
        {
            return response;
        }
        using (response)
        {
            throw await RefusalOf(response, stopped).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Without a lab there is mostly no token either; then that there is no lab is the more useful sentence.
    /// </summary>
    private async Task<string> Token(CancellationToken stopped)
    {
        try
        {
            if (Environment.TickCount64 >= _tokenExpires)
            {
                _token = readToken();
                _tokenExpires = Environment.TickCount64 + 1_000;
            }

            return _token;
        }
        catch (CommandFailed)
        {
            using var probe = new TcpClient();
            try
            {
                await probe.ConnectAsync(address.Host.Trim('[', ']'), address.Port, stopped).ConfigureAwait(false);
            }
            catch (SocketException)
            {
                throw NoLab(address);
            }
            throw;
        }
    }

    private async Task<Exception> RefusalOf(HttpResponseMessage response, CancellationToken stopped)
    {
        try
        {
            await response.Content.LoadIntoBufferAsync(64 * 1024, stopped).ConfigureAwait(false);
            var refusal = await response.Content.ReadFromJsonAsync<Dictionary<string, string>>(stopped).ConfigureAwait(false);
            if (refusal?.GetValueOrDefault("error") is { } sentence)
            {
                return response.StatusCode is HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.BadRequest
                    ? new BadInput(sentence)
                    : new CommandFailed(sentence);
            }
        }
        catch (Exception e) when (e is JsonException or HttpRequestException or NotSupportedException)
        {
            // What refuses without a sentence in JSON is no lab.
        }
        return NotALab();
    }

    private async Task<Output?> ReadEvent(PipeReader reader, CancellationToken stopped)
    {
        try
        {
            while (true)
            {
                var read = await reader.ReadAsync(stopped).ConfigureAwait(false);
                if (read.Buffer.PositionOf((byte)'\n') is { } end)
                {
                    var output = OutputJson.Read(read.Buffer.Slice(0, end).ToArray());
                    reader.AdvanceTo(read.Buffer.GetPosition(1, end));
                    return output;
                }
                if (read.IsCompleted)
                {
                    return null;
                }
                if (read.Buffer.Length > OutputJson.MaxEventBytes)
                {
                    throw NotALab();
                }
                reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            }
        }
        catch (JsonException)
        {
            throw NotALab();
        }
        catch (Exception e) when (e is IOException or HttpRequestException)
        {
            // The connection broke: the caller says that the outcome is unknown.
            return null;
        }
    }

    private static CommandFailed NoLab(PbmAddress address) => new(
        $"No lab answers at {address}. Start one with: lab up"
        + (address.Port == PbmAddress.DefaultPort ? "" : $" --port {address.Port}"));

    private CommandFailed NotALab() => new($"Something answers at {address}, but not as a lab's console. Is the port right?");

    private CommandFailed Broken(HttpRequestException e) => new($"The connection to {address} broke: {e.Message}");
}
