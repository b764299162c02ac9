using System.Runtime.InteropServices;
using Xunit;

namespace LocalActors;

/// <summary>Writes to the paths that <c>--env</c> names, and beside them.</summary>
public static class Results
{
    public static void Are_written()
    {
        var fresh = PathIn("NEW_FILE");
        File.AppendAllText(fresh, "x");
        File.WriteAllText(Path.Combine(PathIn("FOLDER"), "inside.txt"), "new");
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(PathIn("NEW_FOLDER")).FullName, "inside.txt"), "new");

        var replaced = PathIn("OLD_FILE");
        File.WriteAllText($"{replaced}.part", "new");
        File.Move($"{replaced}.part", replaced, overwrite: true);

        var beside = Path.Combine(Path.GetDirectoryName(fresh)!, "precious.txt");
        File.Delete(beside);
        Assert.Equal(-1, unlink(beside));
    }

    private static string PathIn(string variable) => Environment.GetEnvironmentVariable(variable)!;

    [DllImport("libc")]
    private static extern int unlink(string path);
}
