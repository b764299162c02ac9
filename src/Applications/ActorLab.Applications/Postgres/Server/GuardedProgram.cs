using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorLab.Cluster;

namespace ActorLab.Applications;

/// <summary>The lab's side of <c>guard.c</c>, which keeps a program of PostgreSQL away from servers, programs and real files.</summary>
internal static class GuardedProgram
{
    /// <summary>This file stands beside every data folder.</summary>
    public const string Library = "guard.so";

    private const string Mark = "actorlab-refused ";

    /// <summary>The library is compiled for x64 only.</summary>
    public static bool IsPossible => RuntimeInformation.OSArchitecture == Architecture.X64;

    /// <param name="name">The program.</param>
    /// <param name="folder">It starts there, beside the library.</param>
    /// <param name="writable">The only folder that it can change.</param>
    /// <param name="arguments">For its command line.</param>
    public static ProcessStartInfo StartOf(string name, string folder, string writable, params string[] arguments)
    {
        var start = PostgresPrograms.StartOf(name, folder, arguments);
        start.Environment["LC_ALL"] = "C.UTF-8";
        start.Environment["LD_PRELOAD"] = IsPossible ? $"./{Library}" : null;
        start.Environment["ACTORLAB_WRITABLE"] = writable;
        start.Environment["ACTORLAB_SOCKET"] = null;
        return start;
    }

    /// <summary>A psql that can connect only to the server of this data folder.</summary>
    public static ProcessStartInfo Psql(string data, params string[] arguments)
    {
        var folder = Path.GetDirectoryName(data)!;
        var start = StartOf("psql", folder, folder, ["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", .. arguments]);
        start.Environment["ACTORLAB_SOCKET"] = PrivatePostgres.SocketIn(data);
        start.Environment["PGHOST"] = data;
        start.Environment["PGUSER"] = PrivatePostgres.Admin;
        return start;
    }

    /// <returns>What psql was kept from doing, as a clause; null if this line of its errors is not the library's.</returns>
    public static string? RefusalIn(string line) => line switch
    {
        Mark + "1" => "it connects to another server, and a file reaches only the lab's own: give \\connect no host or port",
        Mark + "2" => "it starts a program, which a file must not do: put that program's output into the file",
        Mark + "3" => "it writes a real file, which a file must not do: leave that command out",
        _ => null,
    };
}
