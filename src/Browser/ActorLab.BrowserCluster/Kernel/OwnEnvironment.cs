namespace ActorLab.BrowserCluster;

/// <summary>
/// The methods of <see cref="Environment"/> that are native code, and so cannot be hooked. The compiler makes a reader's code call these.
/// </summary>
public static class OwnEnvironment
{
    /// <summary>Ends the running process of a program, and does not return. It does nothing for other code.</summary>
    public static Action<int>? Exiting { get; set; }

    public static Func<string[]?>? CommandLine { get; set; }

    public static void Exit(int code)
    {
        Exiting?.Invoke(code);
        CodeGuard.Refuse($"exits with code {code}");
    }

    public static void FailFast(string? message) => FailFast(message, null);

    public static void FailFast(string? message, Exception? exception) =>
        CodeGuard.Refuse($"ends its process with FailFast: {Core.SafeText.Shorten(message ?? $"{exception?.Message}", 200).TrimEnd('.')}");

    public static string[] GetCommandLineArgs() => CommandLine?.Invoke() ?? [];
}
