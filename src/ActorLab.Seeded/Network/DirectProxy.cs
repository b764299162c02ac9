using System.Net;

namespace ActorLab.Seeded;

/// <summary>
/// Takes the place of the machine's HTTP proxy, and lets every request go directly. <see cref="HttpClient"/> asks it while the code that
/// makes the request is still on the stack, so this is where a missing service gets its line.
/// </summary>
internal sealed class DirectProxy : IWebProxy
{
    public ICredentials? Credentials { get; set; }

    public Uri? GetProxy(Uri destination) => null;

    public bool IsBypassed(Uri host)
    {
        if (HookSwitch.IsOn)
        {
            SimulatedNetwork.Current.NoteCaller(host.IdnHost, host.Port);
        }

        return true;
    }
}
