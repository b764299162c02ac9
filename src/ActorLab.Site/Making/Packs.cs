using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>
/// Puts the runtime and the assemblies into a few compressed files, so that their size does not depend on the web server. A pack is the
/// gzip of a line of JSON, which lists names, lengths and transposed tables, followed by the files.
/// </summary>
/// <remarks>
/// The page starts with <c>runtime</c> and <c>lean</c>, which is trimmed to what the lab's own algorithms use. For a reader's code and for
/// files it takes <c>whole</c> instead, and it adds the others when the engine misses one of their assemblies.
/// A reader's program is compiled against <c>exhibits</c> and <c>akka-modules</c>, and runs with <c>akka-host</c> too, whose hooked
/// assemblies replace those of the others. <c>akka</c> is all of that in one pack, trimmed to what the precompiled bank uses.
/// <c>extras</c>, <c>web</c> and <c>tests</c> are added for a program that names one of their libraries.
/// Size does not matter on loopback, so only a published site is trimmed and compressed.
/// </remarks>
internal sealed class Packs(Inputs inputs, StaticSite site, bool isPublished)
{
    /// <summary>These keep all members in <c>lean</c>, because the canonical form and the codecs read them by reflection.</summary>
    private static readonly string[] Untrimmed =
        ["ActorLab.Core", "ActorLab.Algorithms", "ActorLab.Simulation", "ActorLab.Models", "MemoryPack.Core"];

    /// <summary>Only the compiling of a reader's code calls it, which happens with <c>whole</c>.</summary>
    private const string NotInLean = "System.Reflection.Metadata.dll";

    private static readonly string[] Engine =
        [.. Untrimmed, "ActorLab.Checking", "ActorLab.Console", "ActorLab.Playground", "ActorLab.Workbench", "System.IO.Hashing"];
    private static readonly string[] Signatures = ["BouncyCastle.Cryptography"];

    private static readonly string[] Exhibits =
    [
        "ActorLab.Exhibits", "ActorLab.Cluster", "ActorLab.Controller", "Akka", "Akka.Remote", "Akka.Cluster",
        "Akka.Coordination", "Akka.DistributedData",
    ];

    /// <summary>What the <c>lab</c> commands of a lesson refer to.</summary>
    private static readonly string[] CommandLine = ["System.CommandLine", "Spectre.Console", "Spectre.Console.Ansi", "Serilog"];

    private static readonly string[] Compiler =
        ["Microsoft.CodeAnalysis", "Microsoft.CodeAnalysis.CSharp", "Mono.Cecil", "Mono.Cecil.Rocks", "ActorLab.Seeded", "Akka.Analyzers"];
    private static readonly string[] Runtime = ["dotnet.js", "dotnet.runtime.js", "dotnet.native.js", "dotnet.native.wasm"];

    /// <summary>What a reader's Akka.NET code may refer to, beside the assemblies that the exhibits use.</summary>
    private static readonly string[] Modules = [.. ProgramLibraries.OfPackages.Except(Exhibits)];

    /// <summary>Their handlers report the lines that they run.</summary>
    private static readonly string[] WithRoles = ["ActorLab.Algorithms", "ActorLab.Exhibits"];

    /// <summary>The assemblies of other people's packages.</summary>
    public static IEnumerable<string> Libraries => Engine.Concat(Signatures).Concat(Exhibits).Concat(CommandLine).Concat(Compiler)
        .Union([.. Modules, .. AkkaPack.Host, .. ProgramLibraries.Extras, .. WebPack.Roots, .. TestProjects.Libraries])
        .Where(name => !name.StartsWith("ActorLab.", StringComparison.Ordinal));

    /// <summary>Adds the packs to the site, and returns their list for the page.</summary>
    public JsonObject Add()
    {
        var shell = DatabaseShell.From(inputs);
        var whole = FilesOf(inputs.Framework.Select(path => Path.GetFileNameWithoutExtension(path)).Concat(Engine));
        var signatures = FilesOf(Signatures);
        List<SiteFile> runtime = [.. Runtime.Select(name => new SiteFile(name, File.ReadAllBytes(Path.Combine(inputs.Native, name))))];
        List<SiteFile> forPrograms = [.. whole, .. signatures, .. FilesOf([.. Exhibits, .. Modules, .. AkkaPack.Host])];
        var web = WebPack.FilesBeside(inputs, forPrograms);
        var hooked = new Lazy<List<SiteFile>>(() => [.. AkkaPack.WithHooks(forPrograms), .. AkkaPack.CompileBank(inputs)]);
        (string Name, List<SiteFile> Files)[] packs =
        [
            ("lean", [.. whole.Where(file => file.Name != NotInLean), .. signatures]),
            ("runtime", runtime), ("whole", whole), ("signatures", signatures),
            ("exhibits", FilesOf(Exhibits)), ("commands", FilesOf(CommandLine)), ("compiler", FilesOf(Compiler)),
            ("akka-modules", FilesOf(Modules)), ("extras", FilesOf(ProgramLibraries.Extras)), ("tests", FilesOf(TestProjects.Libraries)),
        ];
        var list = new JsonObject();
        foreach (var (name, files) in packs)
        {
            list[name] = Add(name, files, () => files);
        }

        list["akka"] = Add("akka", forPrograms.FindAll(AkkaPack.MayServeBank), () => hooked.Value.FindAll(AkkaPack.MayServeBank));
        list["akka-host"] = Add("akka-host", forPrograms, () => hooked.Value.FindAll(
            file => file.Name != WebPack.Client
                && (!forPrograms.Contains(file) || AkkaPack.Host.Contains(Path.GetFileNameWithoutExtension(file.Name)))));
        list["web"] = Add("web", web, alsoFrom: forPrograms, make: () =>
            [.. web.Select(file => WebPack.WithoutMachineCode(inputs, file)), hooked.Value.Single(file => file.Name == WebPack.Client)]);
        return list;

        List<SiteFile> FilesOf(IEnumerable<string> names) =>
            [.. names.Select(name => new SiteFile($"{name}.dll", name == DatabaseShell.Name ? shell : ForBrowser(inputs, name)))];
    }

    /// <summary>The name of its file has a hash of what it is made from, so that no cache mixes two versions.</summary>
    private JsonObject Add(string name, List<SiteFile> files, Func<List<SiteFile>> make, List<SiteFile>? alsoFrom = null)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(Join([.. files, .. alsoFrom ?? []])))[..12];
        var path = $"engine/{name}.{hash}.pack";
        if (isPublished)
        {
            // The trimmer uses one processor, so it runs while the puzzles are solved.
            var pack = Task.Run(() => inputs.Cache.Get(name, hash, () => Smallest(name, make())));
            site.Add(path, pack.GetAwaiter().GetResult);
        }
        else
        {
            site.Add(path, () => Compress(make(), CompressionLevel.NoCompression));
        }

        var isAddedOnDemand = name is not ("lean" or "akka" or "akka-modules" or "akka-host");
        var assemblies = files.Where(file => isAddedOnDemand && file.Name.EndsWith(".dll", StringComparison.Ordinal));
        return new JsonObject { ["file"] = path, ["assemblies"] = assemblies.ToJson(file => Path.GetFileNameWithoutExtension(file.Name)) };
    }

    private byte[] Smallest(string name, List<SiteFile> files) => name switch
    {
        "lean" => Trimmed(files, Untrimmed, keepsEngine: true),
        "akka" => Trimmed(files, AkkaPack.Untrimmed, keepsEngine: false),
        "runtime" => Compress(files, CompressionLevel.SmallestSize),
        _ => Compress([.. files.Select(MetadataColumns.Transpose)], CompressionLevel.Optimal),
    };

    private byte[] Trimmed(List<SiteFile> files, string[] roots, bool keepsEngine) =>
        Compress([.. Trimmer.Trim(inputs, files, roots, keepsEngine).Select(MetadataColumns.Transpose)], CompressionLevel.SmallestSize);

    private static byte[] Compress(List<SiteFile> files, CompressionLevel level) => Gzip(Join(files), level);

    public static byte[] Gzip(byte[] content, CompressionLevel level)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, level))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }

    private static byte[] Join(List<SiteFile> files)
    {
        using var joined = new MemoryStream();
        joined.Write(Encoding.UTF8.GetBytes(files.ToJson(EntryOf).ToJsonString() + "\n"));
        files.ForEach(file => joined.Write(file.Bytes));
        return joined.ToArray();
    }

    private static JsonArray EntryOf(SiteFile file) => new(
        file.Name, file.Bytes.Length, file.Tables.ToJson(table => new JsonArray(table.Start, table.Rows, table.Width, table.DeltaColumns)));

    private static byte[] ForBrowser(Inputs inputs, string name) => UnreadParts.Clear(
        WithRoles.Contains(name) ? LineMarks.Add(inputs.Read(name), inputs.Read)
        : name == WebExceptionPatch.Library ? WebExceptionPatch.From(inputs)
        : inputs.Read(name));
}
