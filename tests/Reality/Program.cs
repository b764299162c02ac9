using System.Reflection;

namespace Reality;

/// <summary>
/// Without arguments, it prints what each observation sees. An observation is a public method that returns a sentence. It must say the
/// same on any real machine, however busy, so it reports orders and lower bounds, never durations.
/// </summary>
public static class Program
{
    private static readonly Type[] Subjects =
    [
        typeof(Statics), typeof(SharedTables), typeof(Threads), typeof(Waits), typeof(Sockets), typeof(Datagrams), typeof(Actors),
        typeof(Surroundings),
    ];

    public static async Task<int> Main(string[] args)
    {
        if (args is [var ending, var folder])
        {
            return Endings.Run(ending, folder);
        }

        Console.WriteLine(string.Join('\n', await ObserveAll()));
        return 0;
    }

    /// <summary>For <c>lab simulate --test</c>. The variable names a file with what a real run has printed.</summary>
    public static async Task Agrees()
    {
        var real = await File.ReadAllLinesAsync(Environment.GetEnvironmentVariable("REAL")!);
        var differing = (await ObserveAll()).Except(real).ToList();
        if (differing.Count > 0)
        {
            var pairs = differing.Select(line => $"{line} (really {real.FirstOrDefault(one => one.Split(':')[0] == line.Split(':')[0])})");
            throw new InvalidOperationException(string.Join('\n', pairs));
        }
    }

    /// <returns>The result, or the name of the error.</returns>
    internal static string Try(Func<object?> call)
    {
        try
        {
            return $"{call()}";
        }
        catch (Exception e)
        {
            return e.GetBaseException() is System.Net.Sockets.SocketException socket
                ? $"{socket.SocketErrorCode}"
                : e.GetBaseException().GetType().Name;
        }
    }

    /// <inheritdoc cref="Try(Func{object})"/>
    internal static string Try(Action call) => Try(() =>
    {
        call();
        return "done";
    });

    private static async Task<List<string>> ObserveAll()
    {
        var lines = new List<string>();
        foreach (var method in Subjects.SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Static)))
        {
            var seen = method.Invoke(null, BindingFlags.DoNotWrapExceptions, null, null, null);
            lines.Add($"{method.Name}: {(seen is Task<string> later ? await later : seen)}");
        }

        return lines;
    }
}
