namespace ActorLab.Seeded;

/// <summary>Hears the probes in a traced process. The hooks are off meanwhile.</summary>
public interface IProbeListener
{
    /// <summary>A probed method of a library begins.</summary>
    /// <param name="method">Its name.</param>
    /// <param name="arguments">The first is <c>this</c>.</param>
    void Enters(string method, object?[] arguments);

    /// <summary>A probed method of a library returns.</summary>
    /// <param name="method">Its name.</param>
    /// <param name="values">Its arguments, of which the first is <c>this</c>, and then its result if it has one.</param>
    void Leaves(string method, object?[] values);

    /// <summary>A method of the user's that could be a handler begins.</summary>
    /// <returns>Whether it should stop in the debugger.</returns>
    bool Enters(SourceLine line);

    /// <summary>The user's code is at a probe.</summary>
    /// <returns>Null if the values there are of no interest.</returns>
    ProbeFollower? Reaches(ProbeSite site);

    /// <summary>Any code throws, or throws again. Nothing has caught the exception yet.</summary>
    void Throws(Exception thrown);

    /// <summary>An HTTP request has passed all handlers, such as those that retry, and is about to go to the network.</summary>
    void Sends(HttpRequestMessage request);

    /// <summary>That request is under way.</summary>
    void HasSent(HttpRequestMessage request, Task<HttpResponseMessage> answer);
}
