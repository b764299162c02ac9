using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>The folder with .NET's own libraries, and with those of ASP.NET Core.</summary>
public static class SharedFrameworks
{
    public const string AspNet = "Microsoft.AspNetCore.App";

    public static string Folder { get; } = Path.GetFullPath("../..", RuntimeEnvironment.GetRuntimeDirectory());

    public static bool Contain(string? path) => path?.StartsWith(Folder, StringComparison.Ordinal) == true;

    public static bool IsOfAspNet(string path) => path.StartsWith(Path.Combine(Folder, AspNet), StringComparison.Ordinal);
}
