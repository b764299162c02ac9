using System.CommandLine;
using System.CommandLine.Help;
using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Site;

// The packages and the manual are built with this.
if (args is ["api", var folder, .. var assemblies])
{
    ApiReference.Write(folder, assemblies);
    return ExitCode.Success;
}

// This is lab play in a clone. What it serves is made as the browser asks for it, and what it writes to a folder is fit to publish.
var play = PlayCommand.Build(Play);
var parsed = new RootCommand { play }.Parse([play.Name, .. args]);
try
{
    if (parsed.Errors.Count > 0 && parsed.Action is not HelpAction)
    {
        throw new BadInput(Refusals.SentenceOf(parsed));
    }

    return await parsed.InvokeAsync(new() { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null });
}
catch (Exception error) when (error is BadInput or CommandFailed or UnauthorizedAccessException)
{
    Console.Error.WriteLine(error.Message);
    return error is CommandFailed ? ExitCode.Failed : ExitCode.BadInput;
}

static async Task<int> Play(PlayRequest request)
{
    var inputs = new Inputs(AppContext.BaseDirectory);
    if (request.Folder is null)
    {
        return await SiteMaker.Make(inputs, isPublished: false).Play(request);
    }

    var watch = Stopwatch.StartNew();
    await using var progress = new System.Threading.Timer(
        _ => Console.Error.WriteLine($"Building the playground, which takes minutes: {watch.Elapsed.TotalSeconds:0} s so far."),
        null, TimeSpan.Zero, TimeSpan.FromSeconds(10));
    return await SiteMaker.Make(inputs, isPublished: true).Play(request);
}
