using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The PostgreSQL of one worker. Every run gets a new server on the same data, so even the numbers of tables and transactions repeat.
/// Use it with the hooks off.
/// </summary>
/// <remarks>
/// A real crash is not among the faults, because what survives depends on the log writer, which runs in real time.
/// </remarks>
internal sealed class LockStepServer
{
    private readonly BlockingCollection<Task> _errands = [];
    private readonly List<LockStepBackend> _backends = [];
    private readonly string _data;
    private string _template;
    private PostgresProcess? _server;

    /// <param name="template">See <see cref="PostgresTemplate.Data"/>.</param>
    public LockStepServer(string template)
    {
        _template = template;
        _data = Path.Combine(Path.GetDirectoryName(template)!, $"{Environment.ProcessId}");
        new Thread(RunErrands) { IsBackground = true, Name = "postgres" }.Start();
    }

    /// <summary>The processor time of all children that have ended, and so of the servers of all earlier runs.</summary>
    public static TimeSpan CpuTime
    {
        get
        {
            var ticks = File.ReadAllText("/proc/self/stat").Split(") ")[^1].Split(' ')[13..15];
            return TimeSpan.FromMilliseconds(10 * ticks.Sum(one => long.Parse(one, CultureInfo.InvariantCulture)));
        }
    }

    /// <summary>With a key of RSA, every handshake has the same length.</summary>
    public SslServerAuthenticationOptions Tls { get; } = NewTls();

    /// <summary>Makes a run with a server, which is gone afterwards.</summary>
    /// <param name="run">Returns its trouble, or null.</param>
    /// <param name="isSetUp">Whether later runs start from what this one has stored. All its backends must have ended.</param>
    /// <returns>The run's trouble, unless the server has died: that is not the application's fault.</returns>
    public Exception? Serve(Func<Exception?> run, bool isSetUp)
    {
        try
        {
            PostgresFiles.Mirror(_template, _data);
            _server = PrivatePostgres.Start(_data, ServerPace.LockStep);
            ProcessorClaim.ShareWith(_server.Pid);
            var trouble = run();
            if (trouble is not CannotSimulate && _server.HasEnded)
            {
                return new CannotSimulate(WhyEnded());
            }

            if (trouble is null && isSetUp)
            {
                _server.ShutDown();
                _template = $"{_data}.template";
                Directory.Move(_data, _template);
            }

            return trouble;
        }
        catch (IOException e)
        {
            return new CannotSimulate($"The lab's PostgreSQL could not be set up. {e.Message}");
        }
        finally
        {
            Disconnect();
            _server?.Dispose();
            _server = null;
        }
    }

    /// <summary>The threads of a run are forbidden to open a socket, so another does it for them.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The server has ended.</exception>
    public LockStepBackend Connect(int pid)
    {
        var errand = new Task<LockStepBackend>(() => new LockStepBackend(_server!, pid));
        _errands.Add(errand);
        _backends.Add(errand.GetAwaiter().GetResult());
        return _backends[^1];
    }

    /// <inheritdoc cref="PostgresProcess.WhyEnded"/>
    public string WhyEnded()
    {
        Disconnect();
        return _server!.WhyEnded();
    }

    private static SslServerAuthenticationOptions NewTls()
    {
        using var key = RSA.Create(2_048);
        var request = new CertificateRequest(SimulatedNetwork.TrustedSubject, key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var signer = X509SignatureGenerator.CreateForRSA(key, RSASignaturePadding.Pkcs1);
        using var certificate = request.Create(request.SubjectName, signer, World.Epoch.AddYears(-10), World.Epoch.AddYears(10), [1]);
        return new() { ServerCertificateContext = SslStreamCertificateContext.Create(certificate.CopyWithPrivateKey(key), null, true) };
    }

    private void Disconnect()
    {
        foreach (var backend in _backends)
        {
            backend.Dispose();
        }

        _backends.Clear();
    }

    private void RunErrands()
    {
        foreach (var errand in _errands.GetConsumingEnumerable())
        {
            errand.RunSynchronously(TaskScheduler.Default);
        }
    }
}
