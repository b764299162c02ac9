using System.Security.Cryptography;
using System.Text;

namespace ActorLab.Console;

/// <summary>
/// Who may use the live page. A link carries a code that works once; the tab exchanges it for a session token and sends that
/// as a header. A cookie would not do: browsers send the cookies of 127.0.0.1 to every port there.
/// </summary>
public sealed class PageAccess(TimeProvider time)
{
    /// <summary>The page's files and the exchange of codes, which need no token.</summary>
    public const string Root = "/live";

    /// <summary>Everything that needs a session.</summary>
    public const string Api = Root + "/api";

    /// <summary>Of codes, and of sessions: one more ends the oldest.</summary>
    public const int MaxSecrets = 16;

    public static readonly TimeSpan CodeLife = TimeSpan.FromHours(1);
    public static readonly TimeSpan SessionLife = TimeSpan.FromHours(12);

    private readonly Lock _lock = new();
    private readonly List<Secret> _codes = [];
    private readonly List<Secret> _sessions = [];
    private readonly List<Secret> _watchers = [];

    /// <summary>A code that any number of tabs may use, to watch only. It is their token too.</summary>
    public string NewWatchCode()
    {
        lock (_lock)
        {
            return Issue(_watchers, SessionLife);
        }
    }

    public bool OnlyWatches(string token)
    {
        lock (_lock)
        {
            return Find(_watchers, token) is not null;
        }
    }

    public string NewCode()
    {
        lock (_lock)
        {
            return Issue(_codes, CodeLife);
        }
    }

    /// <summary>The code is in the fragment, which browsers send to nobody.</summary>
    public string NewLink(int port, bool onlyWatches = false) =>
        $"http://127.0.0.1:{port}{Root}/#{(onlyWatches ? NewWatchCode() : NewCode())}";

    /// <returns>A session token; null if the code is unknown, used or expired.</returns>
    public string? Exchange(string code)
    {
        lock (_lock)
        {
            return Find(_codes, code) is { } known && _codes.Remove(known) ? Issue(_sessions, SessionLife)
                : Find(_watchers, code) is not null ? code : null;
        }
    }

    public bool Admits(string token)
    {
        lock (_lock)
        {
            return Find(_sessions, token) is not null;
        }
    }

    /// <summary>Ends all sessions, and all links that were not used yet.</summary>
    public void CloseAll()
    {
        lock (_lock)
        {
            _codes.Clear();
            _sessions.Clear();
            _watchers.Clear();
        }
    }

    private string Issue(List<Secret> secrets, TimeSpan life)
    {
        if (secrets.Count == MaxSecrets)
        {
            secrets.RemoveAt(0);
        }

        var text = RandomNumberGenerator.GetHexString(32, lowercase: true);
        secrets.Add(new Secret(Encoding.UTF8.GetBytes(text), time.GetUtcNow() + life));
        return text;
    }

    private Secret? Find(List<Secret> secrets, string text)
    {
        var given = Encoding.UTF8.GetBytes(text);
        return secrets.Find(secret => CryptographicOperations.FixedTimeEquals(secret.Bytes, given) && time.GetUtcNow() < secret.Expires);
    }

    private sealed record Secret(byte[] Bytes, DateTimeOffset Expires);
}
