namespace ActorLab.Agent;

// How the clients of a description sign in.
public abstract partial class ClusterApp
{
    private readonly Lock _signInGate = new();
    private Func<AppNode, Task>? _signIn;
    private Task? _signingIn;

    /// <summary>
    /// Runs in each process of a node before its first operation, and again before the next one if it has failed. Keep what it gets in
    /// <see cref="AppNode.Http"/>, which all operations of that process share: a default header, or the cookies that it keeps by itself.
    /// </summary>
    /// <remarks><see cref="SetUp"/> comes before it, and can create the user.</remarks>
    protected void SignIn(Func<AppNode, Task> signIn) => _signIn = signIn;

    private async Task<object?> RunSignedIn(AppNode node, OperationOrder order, Func<AppNode, Task> signIn)
    {
        Task signingIn;
        lock (_signInGate)
        {
            if (_signingIn is null or { IsFaulted: true } or { IsCanceled: true })
            {
                _signingIn = Task.Run(() => signIn(node)).WaitAsync(node.Limit);
            }

            signingIn = _signingIn;
        }

        await signingIn;
        return await RunNow(node, order);
    }
}
