using System.Diagnostics;
using ActorLab.Controller;
using ActorLab.Seeded;
using Mono.Cecil;

namespace ActorLab.Tests.Seeded;

/// <summary>Patches the .NET of other systems, and the newest versions, from their runtime packs on NuGet. None of them is run.</summary>
[Trait("Tier", "Weekly")]
public sealed class RuntimePackTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    [Theory]
    [InlineData("win-x64", "11.0.0")]
    [InlineData("osx-arm64", "11.0.0")]
    [InlineData("linux-arm64", "11.0.0")]
    [InlineData("linux-x64", "11.0.1")]
    public async Task Every_hook_finds_its_method(string system, string version)
    {
        var runtime = _folder.CreateSubdirectory("runtime").FullName;
        var pack = await Restore($"microsoft.netcore.app.runtime.{system}", version);
        foreach (var file in Directory.GetFiles(Path.Combine(pack, "runtimes"), "*.dll", SearchOption.AllDirectories))
        {
            File.Copy(file, Path.Combine(runtime, Path.GetFileName(file)), overwrite: true);
        }

        var hooks = Hooks.For(isUnix: !system.StartsWith("win", StringComparison.Ordinal));
        Patcher.Patch(runtime, _folder.FullName, [.. hooks.Select(one => one.Site)]);

        using var core = ModuleDefinition.ReadModule(Path.Combine(_folder.FullName, $"{RuntimeMember.CoreLibrary}.dll"));
        var newGuid = core.GetType("System.Guid").Methods.Single(method => method.Name == nameof(Guid.NewGuid));
        Assert.Equal(HookSwitch.AddedClass, Assert.IsType<FieldDefinition>(newGuid.Body.Instructions[0].Operand).DeclaringType.FullName);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private async Task<string> Restore(string package, string version)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "Pack.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><NuGetAudit>false</NuGetAudit></PropertyGroup>
              <ItemGroup><PackageDownload Include="{package}" Version="[{version}]" /></ItemGroup>
            </Project>
            """);
        string[] arguments = ["msbuild", _folder.FullName, "-restore", "-t:GetTargetPath", "-getProperty:NuGetPackageRoot", "-nr:false"];
        using var restore = Process.Start(new ProcessStartInfo(OwnProgram.DotnetHost(), arguments) { RedirectStandardOutput = true })!;
        var said = await restore.StandardOutput.ReadToEndAsync();
        await restore.WaitForExitAsync();
        Assert.True(restore.ExitCode == 0, $"{package} {version} cannot be restored: {said}");
        return Path.Combine(said.Trim(), package, version);
    }
}
