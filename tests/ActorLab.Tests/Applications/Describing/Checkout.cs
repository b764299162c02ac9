namespace ActorLab.Tests.Applications.Describing;

/// <summary>A user's repository in a temporary folder.</summary>
internal sealed class Checkout : IDisposable
{
    public Checkout() => Directory.CreateDirectory(this[".git"]);

    public string Root { get; } = Directory.CreateTempSubdirectory("actorlab-test-").FullName;

    public string this[string path] => Path.GetFullPath(path, Root);

    /// <returns>Its full path.</returns>
    public string Write(string path, string text, System.Text.Encoding? encoding = null)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[path])!);
        File.WriteAllText(this[path], text, encoding ?? new System.Text.UTF8Encoding());
        return this[path];
    }

    public string Program(string name, string properties = "") =>
        Write($"src/{name}/{name}.csproj", $"""<Project Sdk="Microsoft.NET.Sdk.Web">{properties}</Project>""");

    /// <summary>Empty files in the place of a build.</summary>
    /// <returns>The program's dll.</returns>
    public string Build(string name, params string[] packages)
    {
        foreach (var package in packages)
        {
            Write($"src/{name}/bin/{package}.dll", "");
        }

        return Write($"src/{name}/bin/{name}.dll", "");
    }

    public void Dispose() => Directory.Delete(Root, recursive: true);
}
