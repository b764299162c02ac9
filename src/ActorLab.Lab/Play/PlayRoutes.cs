using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>The page of <c>lab play PATH</c> and its console. <see cref="LabSecurity"/> stands before them.</summary>
internal sealed class PlayRoutes(PlaySession session, PageAccess access, int port, CancellationToken closing)
{
    private const string Json = "application/json";

    /// <summary>A page asks again at once, so this only keeps a connection from looking dead.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    public string NewLink() => access.NewLink(port);

    public void Map(IEndpointRouteBuilder routes)
    {
        var console = new PlayConsole(session, NewLink);
        LiveFiles.OfProject.Map(routes, access);
        routes.MapConsole(console.Host);
        var api = routes.MapGroup(PageAccess.Api);
        api.MapConsole(console.Host);
        api.MapGet("/status", Status);
        api.MapPost("/player", (HttpRequest request) => Answer(request, session.AnswerPlayer, typeof(ClusterPageRequest)));
        api.MapPost("/project", (HttpRequest request) => Answer(request, session.AnswerPage, typeof(ProjectRequest)));
    }

    private static async Task<IResult> Answer(HttpRequest request, Func<EngineRequest, object?> handle, Type known)
    {
        using var reader = new StreamReader(request.Body);
        var text = await reader.ReadToEndAsync(request.HttpContext.RequestAborted).ConfigureAwait(false);
        return Masked(await Task.Run(() => Requests.Answer(text, handle, known)).ConfigureAwait(false));
    }

    private static IResult Masked(string json) => Results.Text(Secrets.HideGivenInJson(json), Json);

    private async Task<IResult> Status(HttpContext context, int after)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, closing);
        await session.Status.AwaitOtherThan(after).WaitAsync(LongestWait, ended.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        context.Response.Headers.CacheControl = "no-store";
        return Masked(FrameJson.Of(session.Status.Now));
    }
}
