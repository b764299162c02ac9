using System.Collections;
using System.Resources;
using Mono.Cecil;

namespace ActorLab.Site;

/// <summary>Removes the error messages of .NET that no code asks for after trimming. The trimmer keeps them all.</summary>
internal static class UnusedMessages
{
    /// <param name="path">A trimmed assembly of .NET, in a folder with those that it refers to.</param>
    public static void RemoveFrom(string path)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(path));
        using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = resolver, InMemory = true });
        var table = module.Resources.OfType<EmbeddedResource>()
            .SingleOrDefault(resource => resource.Name.EndsWith(".resources", StringComparison.Ordinal));
        if (table is null)
        {
            return;
        }

        var literals = module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody)
            .SelectMany(method => method.Body.Instructions).Select(instruction => instruction.Operand).OfType<string>().ToHashSet();
        using var kept = new MemoryStream();
        using var reader = new ResourceReader(table.GetResourceStream());
        using var writer = new ResourceWriter(kept);
        foreach (var message in reader.Cast<DictionaryEntry>().Where(message => literals.Contains(message.Key)))
        {
            writer.AddResource((string)message.Key, (string?)message.Value);
        }

        writer.Generate();
        module.Resources.Remove(table);
        module.Resources.Add(new EmbeddedResource(table.Name, table.Attributes, kept.ToArray()));
        module.Write(path);
    }
}
