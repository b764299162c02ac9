using System.Text.RegularExpressions;

namespace ActorLab.Agent;

/// <summary>An HTTP request that a <see cref="ClusterApp.Service"/> gets.</summary>
public sealed class ServiceRequest
{
    /// <summary>The node that sent it, such as <c>n1</c>.</summary>
    public string From { get; init; } = "";

    /// <summary>Such as <c>POST</c>.</summary>
    public string Method { get; init; } = "";

    /// <summary>With its query, such as <c>/charges?order=7</c>.</summary>
    public string Path { get; init; } = "";

    /// <summary>By their names in lower case.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>As UTF-8 text; empty if it has none.</summary>
    public string Body { get; init; } = "";

    /// <summary>Its method, path and body.</summary>
    public override string ToString() => $"{Method} {Path} {Body}".TrimEnd();
}

/// <summary>One service of a description.</summary>
/// <param name="Host">Its name, in lower case.</param>
/// <param name="Listeners">Its ports, each with whether it speaks TLS.</param>
/// <param name="Answer">See <see cref="ClusterApp.Service"/>.</param>
public sealed partial record ServiceHandler(string Host, (int Port, bool IsSecure)[] Listeners, Func<ServiceRequest, object?> Answer)
{
    /// <exception cref="ArgumentException">It is not the name of a host outside the application.</exception>
    public static ServiceHandler For(string address, Func<ServiceRequest, object?> answer)
    {
        if (UrlOf(address) is not { HostNameType: UriHostNameType.Dns, Scheme: "http" or "https", IsLoopback: false, PathAndQuery: "/" } url
            || NodeName().IsMatch(url.IdnHost))
        {
            throw new ArgumentException(
                $"\"{address}\" cannot be a service: write a host that is neither localhost nor a node, such as payments.example.");
        }

        return new(url.IdnHost, address.Contains(':') ? [(url.Port, url.Scheme == "https")] : [(80, false), (443, true)], answer);
    }

    public static string HostOf(string address) => UrlOf(address)?.IdnHost ?? address;

    private static Uri? UrlOf(string address)
    {
        var withScheme = address.Contains("://", StringComparison.Ordinal) ? address : $"http://{address}";
        return Uri.TryCreate(withScheme, UriKind.Absolute, out var url) ? url : null;
    }

    [GeneratedRegex(@"^(n\d|lab)$")]
    private static partial Regex NodeName();
}
