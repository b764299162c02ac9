using ActorLab.Playground;
using Mono.Cecil;

namespace ActorLab.Site;

/// <summary>The assemblies that run a web application in a browser.</summary>
internal static class WebPack
{
    /// <summary>Its hooked copy is in this pack alone, so that other programs do not download it twice.</summary>
    public const string Client = "System.Net.Http.dll";

    public static readonly string[] Roots = [.. ProgramLibraries.OfWeb, "Microsoft.AspNetCore.TestHost"];

    /// <summary>Pages need a source generator, which the tab does not have.</summary>
    private static readonly string[] OfPages = ["Components", "Razor", "TagHelpers", "JSInterop"];

    /// <summary>The roots and all that they refer to, without what the other packs have.</summary>
    public static List<SiteFile> FilesBeside(Inputs inputs, List<SiteFile> others)
    {
        var known = others.Select(file => file.Name).ToHashSet();
        var files = new List<SiteFile>();
        var open = new Queue<string>(Roots);
        while (open.TryDequeue(out var name))
        {
            var isOfWeb = Roots.Contains(name) || File.Exists(Path.Combine(inputs.WebFolder, $"{name}.dll"));
            if (isOfWeb && !Array.Exists(OfPages, name.Contains) && known.Add($"{name}.dll"))
            {
                files.Add(new SiteFile($"{name}.dll", inputs.Read(name)));
                using var module = ModuleDefinition.ReadModule(new MemoryStream(files[^1].Bytes));
                foreach (var reference in module.AssemblyReferences)
                {
                    open.Enqueue(reference.Name);
                }
            }
        }

        return files;
    }

    public static SiteFile WithoutMachineCode(Inputs inputs, SiteFile file)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(inputs.WebFolder);
        using var module = ModuleDefinition.ReadModule(new MemoryStream(file.Bytes), new ReaderParameters { AssemblyResolver = resolver });
        module.Attributes = ModuleAttributes.ILOnly;
        module.Architecture = TargetArchitecture.I386;
        module.Assembly.Name.Version = typeof(object).Assembly.GetName().Version; // The engine is compiled against that one.
        using var portable = new MemoryStream();
        module.Write(portable);
        return file with { Bytes = portable.ToArray() };
    }
}
