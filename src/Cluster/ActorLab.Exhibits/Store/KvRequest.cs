using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace ActorLab.Exhibits;

/// <summary>Reads the requests of the key-value API. What makes no sense is a <see cref="FormatException"/> with a sentence.</summary>
public static class KvRequest
{
    public static readonly TimeSpan DefaultLimit = OperationsApi.DefaultLimit;
    public static readonly TimeSpan MostLimit = OperationsApi.MostLimit;

    private static readonly UTF8Encoding Utf8 = new(false, throwOnInvalidBytes: true);

    /// <summary>The time limit of the query or the header <c>timeout</c>, such as <c>2s</c>.</summary>
    public static TimeSpan Limit(HttpRequest request)
    {
        string? text = request.Query["timeout"];
        text ??= request.Headers["timeout"];
        return OperationsApi.Limit(text);
    }

    public static TimeSpan Limit(string text) => OperationsApi.Limit(text);

    /// <summary>The key: a segment of the path as it was sent, for keys with a slash have <c>%2F</c> there.</summary>
    public static string Key(HttpContext context, int segment)
    {
        var segments = RequestPath.Segments(context);
        return segments.Length == segment + 2 && segments[^1].Length == 0
            ? throw new FormatException("The path ends with a slash. If that belongs to the key, write it as %2F; else leave it out.")
            : Decode(segments[segment]);
    }

    /// <summary>Percent-encoded UTF-8.</summary>
    public static string Decode(string segment)
    {
        var bytes = new List<byte>(segment.Length);
        for (var i = 0; i < segment.Length; i++)
        {
            if (segment[i] != '%')
            {
                bytes.Add((byte)segment[i]); // a target is ASCII
                continue;
            }

            if (i + 2 >= segment.Length
                || !byte.TryParse(segment.AsSpan(i + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value))
            {
                throw NotUtf8();
            }

            bytes.Add(value);
            i += 2;
        }

        try
        {
            return Utf8.GetString(bytes.ToArray());
        }
        catch (DecoderFallbackException)
        {
            throw NotUtf8();
        }
    }

    public static bool Stale(HttpRequest request) => request.Query["stale"].ToString() switch
    {
        "" when !request.Query.ContainsKey("stale") => false,
        "true" => true,
        "false" => false,
        var text => throw new FormatException($"stale is true or false, not \"{SafeText.Shorten(text, 40)}\"."),
    };

    public static KvCommand Scan(HttpRequest request)
    {
        var text = request.Query["limit"].ToString();
        var limit = 100;
        return text.Length == 0 || int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out limit)
            ? new KvCommand.Scan(From(request), limit, Stale(request))
            : throw new FormatException($"limit needs a whole number from 1 to {KvLimits.MostScanned}, not \"{SafeText.Shorten(text, 40)}\".");
    }

    /// <summary>ASP.NET would join two keys to one, and take what is no UTF-8 for a text of percent signs.</summary>
    private static string From(HttpRequest request)
    {
        string? from = null;
        foreach (var pair in new QueryStringEnumerable(request.QueryString.Value))
        {
            if (pair.DecodeName().Span.Equals("from", StringComparison.OrdinalIgnoreCase))
            {
                from = from is null
                    ? Decode(pair.EncodedValue.ToString().Replace('+', ' '))
                    : throw new FormatException("from is one key: give it once.");
            }
        }

        return from ?? "";
    }

    /// <summary>The named texts of a JSON body; null for one that is null or not there and may be so.</summary>
    public static async Task<IReadOnlyList<string?>> Texts(HttpRequest request, params (string Name, bool Optional)[] fields)
    {
        var shape = $"{{{string.Join(", ", fields.Select(field => $"\"{field.Name}\": \"...\"{(field.Optional ? " or null" : "")}"))}}}";
        try
        {
            using var body = await JsonDocument.ParseAsync(request.Body, default, request.HttpContext.RequestAborted).ConfigureAwait(false);
            var known = fields.Select(field => field.Name).ToHashSet(StringComparer.Ordinal);
            return body.RootElement.ValueKind == JsonValueKind.Object
                && body.RootElement.EnumerateObject().All(property => known.Contains(property.Name))
                ? [.. fields.Select(field => Text(body.RootElement, field.Name, field.Optional, shape))]
                : throw Misshapen(shape);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw Misshapen(shape);
        }
    }

    private static string? Text(JsonElement body, string name, bool optional, string shape) =>
        body.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : optional && value.ValueKind is JsonValueKind.Null or JsonValueKind.Undefined ? null : throw Misshapen(shape);

    private static FormatException Misshapen(string shape) => new($"The body must be {shape}, and nothing else.");

    private static FormatException NotUtf8() => new("The key is not percent-encoded UTF-8.");
}
