using System.Text.Json;
using ActorLab.Console;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// A <c>run.json</c> gets committed and uploaded, so it has no secrets. A replay needs them, so they stay in the user's own folder, under
/// a random name that the file has.
/// </summary>
/// <param name="cache">The user's own folder.</param>
public sealed class WithheldSecrets(string cache)
{
    public static WithheldSecrets OfUser => new(RuntimeCache.Usual);

    private string Folder => Path.Combine(cache, "withheld");

    /// <returns>The name under which its values are kept; null if it has no secret.</returns>
    public Guid? Keep(AppRequest app)
    {
        if (!GivenSecrets.Of(app).Any() && GivenSecrets.Without(app).TestName == app.TestName)
        {
            return null;
        }

        var name = Guid.NewGuid();
        try
        {
            CacheNotes.Prepare(Folder);
            PrivateFile.Write(PathOf(name), JsonSerializer.SerializeToUtf8Bytes(app));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Its replay goes as on another machine.
        }

        return name;
    }

    /// <summary>Puts the values back. Where they were not kept, a masked variable comes from this process's environment.</summary>
    /// <param name="app">As the file has it.</param>
    /// <param name="name">What <see cref="Keep"/> has returned.</param>
    /// <param name="warn">Told of what stays masked.</param>
    public AppRequest Restore(AppRequest app, Guid? name, Action<string> warn)
    {
        if (name is null)
        {
            return app;
        }

        var kept = Read(name.Value);
        var restored = app with
        {
            TestName = app.TestName is { } test ? Filled(test, kept?.TestName) : null,
            Environment = app.Environment.ToDictionary(one => one.Key, one => Filled(
                one.Value, kept?.Environment.GetValueOrDefault(one.Key) ?? Environment.GetEnvironmentVariable(one.Key))),
            Settings = app.Settings.ToDictionary(one => one.Key, one => Filled(one.Value, kept?.Settings.GetValueOrDefault(one.Key))),
            Arguments = [.. app.Arguments.Select((word, place) => Filled(word, kept?.Arguments.ElementAtOrDefault(place)))],
        };
        var masked = restored.Environment.Concat(restored.Settings).Where(one => IsMasked(one.Value)).Select(one => one.Key)
            .Concat(restored.Arguments.Where(IsMasked).Take(1).Select(_ => "an argument")).ToList();
        if (kept is null && masked.Count > 0)
        {
            warn($"The file has {Secrets.Masked} for a secret in {string.Join(", ", masked)}, and the application gets that. "
                + "If it needs another value, set the variable in your environment, or edit the file.");
        }

        if (kept is null && IsMasked(app.TestName ?? ""))
        {
            warn($"The file has {Secrets.Masked} for a secret in the name of its test. Write the whole name there.");
        }

        return restored;
    }

    private static bool IsMasked(string value) => value.Contains(Secrets.Masked, StringComparison.Ordinal);

    private static string Filled(string value, string? original) => IsMasked(value) ? original ?? value : value;

    private string PathOf(Guid name) => Path.Combine(Folder, $"{name:N}");

    private AppRequest? Read(Guid name)
    {
        try
        {
            return JsonSerializer.Deserialize<AppRequest>(File.ReadAllBytes(PathOf(name)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }
}
