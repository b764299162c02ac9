using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>
/// Puts the errors of a program down to a package that the tab lacks, if they are its fault. A package that the code does not call, such
/// as an analyzer or the driver of a journal that the lab replaces, causes no error, so the program runs without it.
/// </summary>
internal static class MissingPackages
{
    /// <summary>What brings in a part of ASP.NET Core that needs sockets or a source generator.</summary>
    private static readonly string[] OfPagesAndHubs =
        ["AddSignalR", "MapHub", "AddRazorComponents", "MapRazorComponents", "AddServerSideBlazor"];

    /// <summary>The compiler's errors for a namespace, a type or an extension method that it does not know.</summary>
    private static readonly string[] OfUnknownNames = ["CS0012", "CS0103", "CS0234", "CS0246", "CS1061", "CS1069", "CS1929"];

    /// <summary>The errors for a partial method that has no body, which a source generator would have written.</summary>
    private static readonly string[] OfGenerators = ["CS8795", "CS9248"];

    private static readonly string[] OfSockets =
        ["Tcp.Bind", "Tcp.Connect", "Udp.Bind", "Udp.SimpleSender", "TcpStream", "TcpListener", "TcpClient", "UdpClient", "HttpClient"];

    public static bool MayLackLibrary(List<Diagnostic> errors) => errors.Exists(error => OfUnknownNames.Contains(error.Id));

    /// <summary>The parts of .NET that the errors ask for, which the compiler was not given.</summary>
    public static IEnumerable<string> ForwardedTo(List<Diagnostic> errors) => errors.Where(error => error.Id is "CS0012" or "CS1069")
        .Select(error => Regex.Match(error.GetMessage(), @"'(System\.[\w.]+), Version=").Groups[1].Value).Where(name => name != "");

    /// <param name="packages">Those of a program and of the projects that it refers to.</param>
    /// <param name="compilation">With all libraries of the tab.</param>
    /// <param name="errors">Of that.</param>
    /// <param name="advice">How else to run the program.</param>
    /// <returns>Null if the errors are the reader's own.</returns>
    public static Mistake? Explain(List<PackageUse> packages, Compilation compilation, List<Diagnostic> errors, string advice)
    {
        var lacking = packages.Where(package => !ProgramLibraries.Has(package.Name)).ToList();
        var culprit = errors.Select(error => CulpritOf(error, lacking, compilation)).FirstOrDefault(found => found is not null);
        if (culprit is null)
        {
            return null;
        }

        return Needs(culprit, advice);
    }

    /// <summary>Code that uses sockets compiles, and the rest of its program may work, so this is a warning.</summary>
    /// <returns>Null if the project does not use any.</returns>
    public static Mistake? WarnOfSockets(Compilation compilation, Func<string> advice)
    {
        var isWeb = compilation.ReferencedAssemblyNames.Any(library => library.Name == ProgramLibraries.AspNet);
        string[] lacking = [.. OfSockets.Where(name => !isWeb || name != nameof(HttpClient))];
        var trees = compilation.SyntaxTrees.Where(tree => Array.Exists(lacking, $"{tree}".Contains));
        var use = trees.SelectMany(tree => tree.GetRoot().DescendantNodes()).FirstOrDefault(node =>
            node is IdentifierNameSyntax or QualifiedNameSyntax { Left: IdentifierNameSyntax } && lacking.Contains($"{node}"));
        if (use?.GetLocation().GetMappedLineSpan() is not { } place)
        {
            return null;
        }

        var network = new PackageUse($"a real network for {use}", place.Path, place.StartLinePosition.Line + 1);
        return Needs(network, advice()) with { IsWarning = true };
    }

    private static Mistake Needs(PackageUse culprit, string advice) => Mistake.At(
        culprit.File, culprit.Line, $"Line {culprit.Line} of {culprit.File} needs {culprit.Name}, which the tab does not have: {advice}.");

    private static PackageUse? CulpritOf(Diagnostic error, List<PackageUse> lacking, Compilation compilation)
    {
        if (error.Location.SourceTree?.GetRoot().FindToken(error.Location.SourceSpan.Start).Parent is not { } node)
        {
            return null;
        }

        var place = Mistake.Of(error);
        if (OfGenerators.Contains(error.Id))
        {
            return node.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.AttributeLists is [{ Attributes: [var attribute, ..] }, ..]
                ? new PackageUse($"the source generator of [{attribute.Name}]", place.File, place.Line)
                : null;
        }

        if (error.Id == "CS0534" && error.GetMessage().Contains("JsonSerializerContext.", StringComparison.Ordinal))
        {
            return new PackageUse("the source generator of [JsonSerializable]", place.File, place.Line);
        }

        if (!OfUnknownNames.Contains(error.Id))
        {
            return null;
        }

        if (node.FirstAncestorOrSelf<UsingDirectiveSyntax>() is { Name: { } imported })
        {
            return Declaring($"{imported}", lacking)
                ?? (IsMisspelt(node, compilation) ? null : new PackageUse($"{imported}", place.File, place.Line));
        }

        if (OfPagesAndHubs.Contains(node.GetFirstToken().ValueText))
        {
            return new PackageUse($"the part of ASP.NET Core with {node.GetFirstToken()}", place.File, place.Line);
        }

        return error.Id switch
        {
            "CS0246" when $"{node}" == "PersistenceTestKit" => new PackageUse("Akka.Persistence.TestKit.Xunit", place.File, place.Line),

            // A package's extension methods often lie in a namespace that is there without it, such as AddRedis or WriteTo.Seq.
            "CS1061" => lacking.Find(package => $"{node}".Contains(package.Name.Split('.')[^1], StringComparison.Ordinal)),

            // Without a using directive, code names a package's class or namespace, which is called like the package.
            "CS0103" or "CS0246" =>
                lacking.Find(package => $"{node}" == package.Name.Split('.')[0] || $"{node}" == package.Name.Replace(".", "")),
            "CS0234" => Declaring($"{node.Parent}", lacking),
            _ => null,
        };
    }

    /// <summary>Of the packages that begin like the namespace, the one that has most parts in common with it.</summary>
    private static PackageUse? Declaring(string imported, List<PackageUse> lacking)
    {
        return lacking.Where(package => $"{imported}.".StartsWith($"{package.Name}.", StringComparison.OrdinalIgnoreCase)
            || package.Name.StartsWith($"{imported}.", StringComparison.OrdinalIgnoreCase)).MaxBy(package => package.Name.Length);
    }

    /// <summary>Whether a namespace that exists is a slip of the keyboard away from the unknown part of a directive.</summary>
    private static bool IsMisspelt(SyntaxNode unknown, Compilation compilation)
    {
        var parent = compilation.GlobalNamespace;
        if (unknown.Parent is QualifiedNameSyntax qualified && qualified.Right == unknown)
        {
            var model = compilation.GetSemanticModel(unknown.SyntaxTree);
            parent = model.GetSymbolInfo(qualified.Left).Symbol as INamespaceSymbol ?? parent;
        }

        return Suggest.Nearest($"{unknown}", parent.GetNamespaceMembers().Select(member => member.Name)) is { } near
            && Math.Abs(near.Length - unknown.Span.Length) <= 1;
    }
}
