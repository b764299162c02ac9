using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Has the assemblies of an application rewritten, when a worker first needs them. A worker cannot do it, because it runs the user's code
/// and so may not write into the cache.
/// </summary>
/// <param name="scratch">The workers' folder. The copy of a file in it is not worth keeping.</param>
/// <param name="remark">Told what the user must know.</param>
internal sealed class ProgramCopies(string scratch, Action<string> remark)
{
    private static readonly string Cache = Path.Combine(RuntimeCache.Usual, "copies");

    private readonly Dictionary<(ProgramForm Program, string Folder), AssemblyCopies> _copies = [];

    /// <summary>Safe for any thread.</summary>
    /// <exception cref="CannotSimulate">It cannot be rewritten, or its copy cannot be kept.</exception>
    public string Of(CopyOrder order)
    {
        var isKept = !order.Library.StartsWith(scratch, StringComparison.Ordinal);
        return Use(order.Program, isKept ? Cache : Path.Combine(scratch, "copies"), copies => copies.Of(order.Library, order.IsLoadedOnce));
    }

    /// <summary>Call it when the application has been built again.</summary>
    public void Forget()
    {
        lock (_copies)
        {
            _copies.Clear();
        }
    }

    /// <summary>Rewrites and precompiles what every worker loads.</summary>
    /// <returns>See <see cref="MachineCode.Images"/>.</returns>
    public async Task<Dictionary<string, string>> Precompile(Application application, Precompiler precompiler, CancellationToken stopped)
    {
        RuntimeCache.RemoveOld(Cache);
        var images = new Dictionary<string, string>();
        var builds = new[] { application, application.Older }.OfType<Application>();
        foreach (var form in builds.SelectMany(build => build.Nodes.Select(node => ProgramForm.Of(build, node))).Distinct())
        {
            var program = new ProgramAssemblies(form.Library, form.ExtraFolder);
            var names = Directory.GetFiles(Path.GetDirectoryName(form.Library)!, "*.dll").Select(Path.GetFileNameWithoutExtension)
                .Append(ProgramAssemblies.Agent).OfType<string>().Where(Precompiler.IsWorthwhile).Distinct();
            foreach (var package in names.Select(name => program.PathOf(new() { Name = name })).OfType<string>())
            {
                stopped.ThrowIfCancellationRequested();
                var copy = Of(new(form, package, IsLoadedOnce: true));
                if (program.IsUsers(package) || MachineCode.IsIn(copy))
                {
                    continue;
                }

                if (await precompiler.ImageOf(copy, () => ReferencesOf(form, package), stopped).ConfigureAwait(false) is { } image)
                {
                    images[copy] = image;
                }
            }
        }

        return images;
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
