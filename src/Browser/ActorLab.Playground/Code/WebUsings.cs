namespace ActorLab.Playground;

/// <summary>The namespaces that the web SDK imports beside the usual ones.</summary>
public static class WebUsings
{
    public const string Sdk = "Microsoft.NET.Sdk.Web";

    private static readonly string[] Names =
    [
        "Microsoft.AspNetCore.Builder", "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Http", "Microsoft.AspNetCore.Routing",
        "Microsoft.Extensions.Configuration", "Microsoft.Extensions.DependencyInjection", "Microsoft.Extensions.Hosting",
        "Microsoft.Extensions.Logging",
    ];

    /// <summary>A pasted file comes without its project, so its call of <c>WebApplication</c> says which SDK that had.</summary>
    public static string[] Of(ProgramProject project, Dictionary<string, string> files)
    {
        var isPasted = ProjectFile.IsSource(project.Path) && !project.IsDescription;
        var hasSdk = project.Packages.Exists(package => package.Name == Sdk)
            || (isPasted && project.Sources.Exists(path => files[path].Contains("WebApplication.Create", StringComparison.Ordinal)));
        return hasSdk && project.Usings.Contains(nameof(System)) ? Names : [];
    }
}
