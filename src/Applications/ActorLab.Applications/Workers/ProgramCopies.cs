using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Has the assemblies of an application rewritten and precompiled, when a worker first needs them. A worker cannot do it, because it
/// runs the user's code and so may not write into the cache.
/// </summary>
/// <param name="scratch">The workers' folder. The copy of a file in it is not worth keeping.</param>
/// <param name="precompiler">Null to go without machine code.</param>
/// <param name="remark">Told what the user must know.</param>
internal sealed class ProgramCopies(string scratch, Precompiler? precompiler, Action<string> remark) : IDisposable
{
    /// <summary>A node runs much of these. Of other packages it uses a corner, and with some the compiler comes to no end.</summary>
    private static readonly string[] CompiledAhead =
    [
        "Akka", "DotNetty.", "Google.Protobuf", "Newtonsoft.Json", "linq2db", "Microsoft.Data.Sqlite",
        "System.Configuration.ConfigurationManager", ProgramAssemblies.Agent,
    ];

    /// <summary>These are large, and a program whose database the lab has replaced often never loads them.</summary>
    private static readonly string[] CompiledWhenLoaded = ["Microsoft.EntityFrameworkCore", "Npgsql"];

    private static readonly string Cache = Path.Combine(RuntimeCache.Usual, "copies");

    private readonly Dictionary<(ProgramForm Program, string Folder), AssemblyCopies> _copies = [];
    private readonly Dictionary<string, string?> _images = [];
    private readonly CancellationTokenSource _ended = new();

    /// <summary>The file that a worker loads in the place of an assembly. Safe for any thread.</summary>
    /// <exception cref="CannotSimulate">It cannot be rewritten, or its copy cannot be kept.</exception>
    public string Of(CopyOrder order) => FileFor(order, progress: "");

    /// <summary>Call it when the application has been built again.</summary>
    public void Forget()
    {
        lock (_copies)
        {
            _copies.Clear();
        }
    }

    /// <summary>Rewrites and precompiles what every node loads, so that the time of a search does not include that.</summary>
    public void Prepare(Application application, CancellationToken stopped)
    {
        using var stopping = stopped.Register(_ended.Cancel);
        RuntimeCache.RemoveOld(Cache);
        if (precompiler is null)
        {
            return;
        }

        List<CopyOrder> orders = [];
        var builds = new[] { application, application.Older }.OfType<Application>();
        foreach (var form in builds.SelectMany(build => build.Nodes.Select(node => ProgramForm.Of(build, node))).Distinct())
        {
            var program = new ProgramAssemblies(form.Library, form.ExtraFolder);
            var names = Directory.GetFiles(Path.GetDirectoryName(form.Library)!, "*.dll").Select(Path.GetFileNameWithoutExtension)
                .Append(ProgramAssemblies.Agent).OfType<string>().Where(name => IsAmong(CompiledAhead, name)).Distinct();
            var paths = names.Select(name => program.PathOf(new() { Name = name })).OfType<string>();
            orders.AddRange(paths.Select(path => new CopyOrder(form, path, IsLoadedOnce: true)));
        }

        foreach (var (done, order) in orders.Index())
        {
            FileFor(order, progress: $" ({done + 1} of {orders.Count})");
            stopped.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Ends the compiler. A worker that still asks gets no machine code.</summary>
    public void Dispose()
    {
        _ended.Cancel();
        lock (_images)
        {
            // Having the lock means that the compiler has ended.
        }
    }

    private static bool IsAmong(string[] prefixes, string name) =>
        prefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    private string FileFor(CopyOrder order, string progress)
    {
        var isKept = !order.Library.StartsWith(scratch, StringComparison.Ordinal);
        var folder = isKept ? Cache : Path.Combine(scratch, "copies");
        var (copy, isUsers) = Use(
            order.Program, folder, copies => (copies.Of(order.Library, order.IsLoadedOnce), copies.IsUsers(order.Library)));
        var name = Path.GetFileNameWithoutExtension(order.Library);
        var isWorthwhile = IsAmong(CompiledAhead, name) || IsAmong(CompiledWhenLoaded, name);
        if (precompiler is null || !isKept || isUsers || !isWorthwhile || MachineCode.IsIn(copy))
        {
            return copy;
        }

        // One compilation uses all processors, and a second worker usually wants the same package.
        lock (_images)
        {
            if (!_images.TryGetValue(copy, out var image) && !_ended.IsCancellationRequested)
            {
                void Announce() => remark($"precompiling {name}{progress}, once");
                var compilation = precompiler.ImageOf(copy, () => ReferencesOf(order.Program, order.Library), Announce, _ended.Token);
                ((Task)compilation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
                image = _images[copy] = compilation.IsCanceled ? null : compilation.GetAwaiter().GetResult();
            }

            return image ?? copy;
        }
    }

    /// <summary>The compiler must see the copies of what a package refers to. Of the rest it needs only the types.</summary>
    private List<string> ReferencesOf(ProgramForm form, string package) => Use(form, Cache, copies => (List<string>)
    [
        .. copies.ReferencesOf(package).Select(path => copies.Of(path)),
        ProgramAssemblies.OfLab[ProgramAssemblies.Seeded],
        .. Directory.GetFiles(Path.GetDirectoryName(form.Library)!, "*.dll"),
    ]);

    private T Use<T>(ProgramForm form, string folder, Func<AssemblyCopies, T> work)
    {
        lock (_copies)
        {
            try
            {
                if (!_copies.TryGetValue((form, folder), out var copies))
                {
                    var program = new ProgramAssemblies(form.Library, form.ExtraFolder);
                    var plan = new CopyPlan(form.IsAfresh ? null : SharedPackages.For(program), form.IsTraced ? CallProbes.Plan : null)
                    {
                        Preempted = form.Preempted.Split(','),
                    };
                    copies = _copies[(form, folder)] = new(program, plan, folder, remark);
                }

                return work(copies);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                throw new CannotSimulate($"Copies cannot be kept in {folder} ({e.Message}): name another folder in XDG_CACHE_HOME.");
            }
        }
    }
}
