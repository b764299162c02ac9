namespace ActorLab.Applications;

/// <summary>What is simulated: a cluster, or tests.</summary>
public abstract record Subject
{
    private Subject()
    {
    }

    /// <summary>The nodes of an application, under storms of faults and operations.</summary>
    public sealed record Cluster : Subject;

    /// <summary>Tests, each alone in a simulated process, under many schedules.</summary>
    /// <param name="Source">How they are found.</param>
    /// <param name="Name">The one test that is meant; null for all tests of a project.</param>
    public sealed record Tests(TestSource Source, string? Name) : Subject
    {
        /// <summary>What <c>--test</c> names; null for a test project.</summary>
        public string? Method => Source == TestSource.Method ? Name : null;

        /// <summary>
        /// Whether several tests take turns in each worker. Then a test gets limited time and memory, and one that cannot be simulated
        /// does not end the search for the others.
        /// </summary>
        public bool ShareWorkers => Source == TestSource.Project;
    }
}

public enum TestSource
{
    /// <summary><c>--tests</c>: the project's own framework finds its tests.</summary>
    Project,

    /// <summary><c>--test</c>: any one method, which needs no framework.</summary>
    Method,
}
