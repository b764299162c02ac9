namespace ActorLab.Seeded;

/// <summary>What the lab asks of a simulated process that has tests.</summary>
/// <param name="Method">The one method that is a test, as <c>--test</c> names it. Null if the project's framework finds the tests.</param>
public abstract record TestTask(string? Method)
{
    /// <summary>Hand the list of all tests, as JSON, to <paramref name="Listed"/>.</summary>
    public sealed record ListAll(string? Method, Action<string> Listed) : TestTask(Method);

    /// <summary>Run the test that has this name in the list.</summary>
    public sealed record RunOne(string? Method, string Name) : TestTask(Method)
    {
        /// <summary>Its method and its place among the rows of that. It finds a row whose arguments differ in each listing.</summary>
        public (string FullName, int Place)? Row { get; init; }
    }
}
