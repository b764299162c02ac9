namespace ActorLab.Agent;

/// <summary>One test of a test project, as its framework has found it. A row of a theory is a test of its own.</summary>
/// <param name="Class">With its namespace.</param>
/// <param name="FullName">What <c>dotnet test --filter</c> calls its <c>FullyQualifiedName</c>.</param>
/// <param name="DisplayName">What its framework shows.</param>
/// <param name="Traits">Its traits, categories and properties, each as a name and a value.</param>
public sealed record ListedTest(string Class, string FullName, string DisplayName, KeyValuePair<string, string>[] Traits)
{
    /// <summary>Unique in its project.</summary>
    public string Name { get; init; } = "";
}
