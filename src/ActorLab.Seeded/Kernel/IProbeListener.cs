namespace ActorLab.Seeded;

/// <summary>Hears the probes in a traced process. The hooks are off meanwhile.</summary>
internal interface IProbeListener
{
    /// <summary>A probed method of a library begins.</summary>
    /// <param name="method">Its name.</param>
    /// <param name="arguments">The first is <c>this</c>.</param>
    void Enters(string method, object?[] arguments);

    /// <summary>A method of the user's that could be a handler begins.</summary>
    /// <returns>Whether it should stop in the debugger.</returns>
    bool Enters(SourceLine line);

    /// <summary>The user's code is about to call a probed method, such as <c>HttpClient.SendAsync</c>.</summary>
    void Calls(string method, SourceLine line);
}
