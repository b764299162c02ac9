using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Talks to the console of one lab. Whatever goes wrong is a <see cref="CommandFailed"/> with a sentence.</summary>
/// <param name="address">Where the lab's console listens.</param>
/// <param name="readToken">Gives the token; asked at most once a second, so that a prompt outlives a restart of its lab.</param>
/// <remarks>
/// Preparing <c>HttpClient</c> would slow every command, so this speaks HTTP on a plain socket, and must not use ASP.NET Core.
/// Native AOT would be faster, but needs a C toolchain and a package for each platform.
/// </remarks>
public sealed class PbmClient(PbmAddress address, Func<string> readToken) : IDisposable
{
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(15);

    private ConsoleConnection? _idle;
    private Known? _known;
    private string _token = "";
    private long _tokenExpires;

    public PbmAddress Address => address;

    public void Dispose() => Interlocked.Exchange(ref _idle, null)?.Dispose();

    /// <summary>The palettes that the lab has now; those of the last call where it has the same.</summary>
    public async Task<PaletteSet> FetchDefinitions(CancellationToken stopped)
    {
        var known = _known;
        var answer = await Get("pbm/definitions", known?.Version, stopped).ConfigureAwait(false);
        if (answer.Body is null)
        {
            return known?.Palettes ?? throw NotALab();
        }

        var palettes = PalettesIn(answer);
        _known = answer.Version is null ? null : new Known(palettes, answer.Version);
        return palettes;
    }

    /// <summary>The names of the lab's nodes now.</summary>
    public async Task<IReadOnlyList<string>> FetchNodes(CancellationToken stopped) =>
        Read(await Get("pbm/completions?kind=node", null, stopped).ConfigureAwait(false), ClientJson.ReadCompletions).Values;

    /// <summary>That palette alone; all of them if the lab has none of that name, or is an older one.</summary>
    internal async Task<PaletteSet> FetchDefinitionsOf(string palette, CancellationToken stopped) => PaletteSet.IsName(palette)
        ? PalettesIn(await Get($"pbm/definitions?palette={palette}", null, stopped).ConfigureAwait(false))
        : await FetchDefinitions(stopped).ConfigureAwait(false);

    /// <summary>The palettes that are of use now; null from an older lab, which does not tell.</summary>
    internal async Task<IReadOnlyList<string>?> FetchInUse(CancellationToken stopped)
    {
        try
        {
            return Read(await Get("pbm/in-use", null, stopped).ConfigureAwait(false), ClientJson.ReadCompletions).Values;
        }
        catch (CommandFailed)
        {
            return null;
        }
    }

    /// <summary>Runs a command and gives its output as it comes; the last event is <see cref="Output.Exit"/>.</summary>
    public async IAsyncEnumerable<Output> Execute(Call call, [EnumeratorCancellation] CancellationToken stopped)
    {
        var body = ClientJson.Write(call).ToArray();
        var connection = await Ask("POST /pbm/execute", $"Content-Type: application/json\r\nContent-Length: {body.Length}\r\n", body, stopped)
            .ConfigureAwait(false);
        try
        {
            using var unread = new MemoryStream();
            while (await ReadEvent(connection, unread, stopped).ConfigureAwait(false) is { } output)
            {
                yield return output;
                if (output is Output.Exit)
                {
                    yield break;
                }
            }
        }
        finally
        {
            Release(connection);
        }

        throw new CommandFailed("The lab closed the connection before the command finished, so its outcome is unknown.");
    }

    private static async Task<byte[]> BodyOf(ConsoleConnection connection, CancellationToken stopped)
    {
        using var body = new MemoryStream();
        while (await connection.Read(body, stopped).ConfigureAwait(false))
        {
            if (body.Length > OutputJson.MaxEventBytes)
            {
                throw new FormatException("The answer is too long.");
            }
        }

        return body.ToArray();
    }

    private PaletteSet PalettesIn(Answer answer)
    {
        try
        {
            return new PaletteSet(Read(answer, ClientJson.ReadDefinitions).Palettes);
        }
        catch (ArgumentException e)
        {
            throw new CommandFailed($"This pbm cannot read the command definitions of {address}: {e.Message}");
        }
    }

    private T Read<T>(Answer answer, Func<byte[], T> read)
    {
        try
        {
            return read(answer.Body ?? throw NotALab());
        }
        catch (JsonException)
        {
            throw NotALab();
        }
    }

    private async Task<Answer> Get(string path, string? knownVersion, CancellationToken stopped)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(AnswerLimit);
        ConsoleConnection? connection = null;
        try
        {
            connection = await Ask($"GET /{path}", knownVersion is null ? "" : $"If-None-Match: {knownVersion}\r\n", [], limit.Token)
                .ConfigureAwait(false);
            var body = await BodyOf(connection, limit.Token).ConfigureAwait(false);
            return new Answer(connection.Status == (int)HttpStatusCode.NotModified ? null : body, connection.ETag);
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new CommandFailed($"{address} did not answer within {Durations.Format(AnswerLimit)}.");
        }
        catch (Exception e) when (FailureOf(e) is { } failure)
        {
            throw failure;
        }
        finally
        {
            Release(connection);
        }
    }

    /// <returns>A connection whose answer is no refusal, and is read up to its body.</returns>
    private async Task<ConsoleConnection> Ask(string request, string headers, byte[] body, CancellationToken stopped)
    {
        // Without a lab there is mostly no token either; then that there is no lab is the more useful sentence.
        var connection = TakeIdle() ?? await ConsoleConnection.Open(address, stopped).ConfigureAwait(false) ?? throw NoLab();
        try
        {
            var head = $"{request} HTTP/1.1\r\nHost: {address}\r\nAuthorization: Bearer {Token()}\r\n{headers}\r\n";
            await connection.Ask([.. Encoding.UTF8.GetBytes(head), .. body], stopped).ConfigureAwait(false);
            return connection.Status is >= 200 and < 300 or (int)HttpStatusCode.NotModified
                ? connection
                : throw RefusalOf(connection.Status, await BodyOf(connection, stopped).ConfigureAwait(false));
        }
        catch (Exception e)
        {
            connection.Dispose();
            if (FailureOf(e) is { } failure)
            {
                throw failure;
            }

            throw;
        }
    }

    private ConsoleConnection? TakeIdle()
    {
        var connection = Interlocked.Exchange(ref _idle, null);
        if (connection is { IsIdle: true })
        {
            return connection;
        }

        connection?.Dispose();
        return null;
    }

    /// <summary>Closing a connection in the middle of an answer is what tells the lab to stop that command.</summary>
    private void Release(ConsoleConnection? connection) =>
        (connection is { IsIdle: true } ? Interlocked.Exchange(ref _idle, connection) : connection)?.Dispose();

    private string Token()
    {
        if (Environment.TickCount64 >= _tokenExpires)
        {
            _token = readToken();
            _tokenExpires = Environment.TickCount64 + 1_000;
        }

        return _token;
    }

    /// <param name="connection">Has the rest.</param>
    /// <param name="unread">What came and is no event yet.</param>
    /// <param name="stopped">Ends the wait.</param>
    /// <returns>Null when the connection broke.</returns>
    private async Task<Output?> ReadEvent(ConsoleConnection connection, MemoryStream unread, CancellationToken stopped)
    {
        try
        {
            int end;
            for (var searched = 0; (end = Array.IndexOf(unread.GetBuffer(), (byte)'\n', searched, (int)unread.Length - searched)) < 0;)
            {
                searched = unread.Length <= OutputJson.MaxEventBytes ? (int)unread.Length : throw NotALab();
                if (!await connection.Read(unread, stopped).ConfigureAwait(false))
                {
                    return null;
                }
            }

            var output = OutputJson.Read(unread.GetBuffer().AsSpan(0, end));
            unread.GetBuffer().AsSpan((end + 1)..(int)unread.Length).CopyTo(unread.GetBuffer());
            unread.SetLength(unread.Length - end - 1);
            return output;
        }
        catch (Exception e) when (e is JsonException or FormatException)
        {
            throw NotALab();
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>What refuses without a sentence in JSON is no lab.</summary>
    private Exception RefusalOf(int status, byte[] body) => Read(new Answer(body, null), ClientJson.ReadRefusal) is var sentence
        && (HttpStatusCode)status is HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.BadRequest
            ? new BadInput(sentence)
            : new CommandFailed(sentence);

    private CommandFailed? FailureOf(Exception e) => e switch
    {
        FormatException => NotALab(),
        IOException => new CommandFailed($"The connection to {address} broke: {e.Message.TrimEnd('.')}."),
        _ => null,
    };

    private CommandFailed NoLab() => new(
        $"No lab answers at {address}. Start one with: lab up"
        + (address.Port == PbmAddress.DefaultPort ? "" : $" --port {address.Port}"));

    private CommandFailed NotALab() => new($"Something answers at {address}, but not as a lab's console. Is the port right?");

    /// <param name="Body">Null where it still is the known version.</param>
    /// <param name="Version">The entity tag.</param>
    private sealed record Answer(byte[]? Body, string? Version);

    private sealed record Known(PaletteSet Palettes, string Version);
}
