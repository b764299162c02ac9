using System.Diagnostics;
using System.Globalization;

namespace ActorLab.Cluster;

/// <summary>Finds and starts the programs of the installed PostgreSQL, on Linux.</summary>
public static class PostgresPrograms
{
    public const string Missing = "There is no PostgreSQL on this machine: Debian's package postgresql has it.";

    /// <summary>PostgreSQL refuses to run as root, so root runs it as this user.</summary>
    public const string User = "postgres";

    private const string DebianVersions = "/usr/lib/postgresql";

    private static readonly string[] Needed = ["initdb", "postgres", "psql"];

    /// <summary>The first folder of <c>PATH</c> that has all, or else that of Debian's newest version; null if there is none.</summary>
    public static string? Folder { get; } = !OperatingSystem.IsLinux() ? null : Candidates()
        .FirstOrDefault(bin => Needed.All(name => File.Exists(Path.Combine(bin, name))));

    /// <summary>It gets SIGQUIT when this process dies, and none of the variables that could point it at another server.</summary>
    public static ProcessStartInfo StartOf(string name, string workingFolder, params string[] arguments)
    {
        string[] user = Environment.IsPrivilegedProcess ? [$"--reuid={User}", "--clear-groups"] : [];
        var start = ChildProcesses.InOwnSession("setpriv", [.. user, "--pdeathsig=QUIT", Path.Combine(Folder!, name), .. arguments]);
        start.WorkingDirectory = workingFolder;
        foreach (var variable in start.Environment.Keys.Where(key => key.StartsWith("PG", StringComparison.Ordinal)).ToList())
        {
            start.Environment.Remove(variable);
        }

        return start;
    }

    private static IEnumerable<string> Candidates()
    {
        var path = $"{Environment.GetEnvironmentVariable("PATH")}".Split(Path.PathSeparator).Where(Path.IsPathFullyQualified);
        var versions = Directory.Exists(DebianVersions) ? Directory.GetDirectories(DebianVersions) : [];
        return path.Concat(versions.OrderByDescending(NumberOf).Select(version => Path.Combine(version, "bin")));

        static double NumberOf(string version) =>
            double.TryParse(Path.GetFileName(version), CultureInfo.InvariantCulture, out var number) ? number : 0;
    }
}
