namespace ActorLab.Agent;

/// <summary>
/// Each place in a cluster, such as <c>n2</c>, has two hosts with addresses of their own: <c>n2</c> and the spare <c>n2b</c>. A deployment
/// replaces one with the other. Clients and faults name the place.
/// </summary>
public static class Twins
{
    private const char Mark = 'b';

    public static string PlaceOf(string host) => host.TrimEnd(Mark);

    public static string OtherOf(string host) => host.EndsWith(Mark) ? PlaceOf(host) : host + Mark;
}
