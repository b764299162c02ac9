using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>The live page on the console's port. <see cref="LabSecurity"/> stands before it.</summary>
internal sealed class LiveRoutes(ScenarioBoard board, LiveLab live, CancellationToken closing)
{
    private readonly SemaphoreSlim _drawing = new(1);

    /// <summary>A large state takes long to put into words, and a whole class may click at once.</summary>
    private readonly SemaphoreSlim _inspecting = new(1);

    public void Map(IEndpointRouteBuilder routes, ConsoleHost console)
    {
        LiveFiles.OfLab.Map(routes, live.Access);
        routes.MapGet(PageAccess.Api + "/offers", Offers);
        routes.MapGet(PageAccess.Api + "/frames", Frames);
        routes.MapGet(PageAccess.Api + "/diagram", Diagram);
        routes.MapGet(PageAccess.Api + "/actor", Actor);
        routes.MapGet(PageAccess.Api + "/messages", Messages);
        routes.MapGet(PageAccess.Api + "/message-search", SearchMessages);
        routes.MapGroup(PageAccess.Api).AddEndpointFilter(async (call, next) =>
        {
            var result = await next(call).ConfigureAwait(false);
            if (HttpMethods.IsPost(call.HttpContext.Request.Method))
            {
                live.Stream.Wake();
            }

            return result;
        }).MapConsole(console);
    }

    private Task Offers(HttpContext context) => context.Response.WriteAsJsonAsync(new
    {
        scenarios = live.Source.Offers,
        mutants = LiveMutants.All.Select(one => new { one.Name, scenario = one.Scenario.Name, one.Recipe.Mutant.GivesUp }),
        maxRate = SteadyLoads.MaxRate,
        hasMessages = live.Messages.IsOn,
        onlyWatches = live.Access.OnlyWatches(LabSecurity.BearerOf(context.Request)),
    });

    private async Task Frames(HttpContext context)
    {
        var token = LabSecurity.BearerOf(context.Request);
        var onlyWatches = live.Access.OnlyWatches(token);
        if (live.Stream.Join(onlyWatches, wantsAkka: context.Request.Query.ContainsKey("akka")) is not { } frames)
        {
            var most = onlyWatches ? FrameStream.MaxWatchers : FrameStream.MaxReaders;
            await LabSecurity.RefuseWith(context, StatusCodes.Status429TooManyRequests, $"{most} pages are already open: close one.").ConfigureAwait(false);
            return;
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, closing);
        try
        {
            context.Response.ContentType = "application/x-ndjson";
            context.Response.Headers.CacheControl = "no-store";
            while (await frames.ReadAsync(ended.Token).ConfigureAwait(false) is var line
                && (live.Access.Admits(token) || live.Access.OnlyWatches(token)))
            {
                await context.Response.Body.WriteAsync(line, ended.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The page was closed, or the lab is ending.
        }
        finally
        {
            live.Stream.Leave(frames);
        }
    }

    private Task Actor(HttpContext context) => AnswerOneAtATime(context, _inspecting, async query =>
    {
        var details = await live.Source.Inspect(query["scenario"], query["actor"].ToString(), context.RequestAborted).ConfigureAwait(false);
        return Results.Text(FrameJson.Of(details), "application/json");
    });

    private Task Messages(HttpContext context) => AnswerOneAtATime(context, _inspecting, query =>
    {
        int NumberAt(string key) => int.TryParse(query[key], out var number) ? number : 0;
        var look = new ActorsLook(query["node"] is [{ Length: > 0 } node] ? node : null, NumberAt("actor"), NumberAt("follows"));
        return Task.FromResult(Results.Text(FrameJson.Of(live.Messages.FrameOf(look)), "application/json"));
    });

    private Task SearchMessages(HttpContext context) => AnswerOneAtATime(context, _drawing, query =>
    {
        var which = Enum.TryParse<WantedSteps>(query["show"], ignoreCase: true, out var named) ? named : WantedSteps.Own;
        return Task.FromResult(Results.Text(FrameJson.Of(live.Messages.Search(query["words"].ToString(), which)), "application/json"));
    });

    private Task Diagram(HttpContext context) => AnswerOneAtATime(context, _drawing, async query =>
    {
        var plan = board.PlanOf(query["scenario"].ToString());
        var picture = long.TryParse(query["at"], out var at)
            ? live.Pictures.UpTo(plan, at)
            : await live.Source.Draw(plan, query["property"], context.RequestAborted).ConfigureAwait(false);
        return Results.Bytes(DiagramData.Of(new Drawing(picture)), "application/json");
    });

    /// <summary>The gate is released before the answer is sent, so a slow reader holds up nobody.</summary>
    private static async Task AnswerOneAtATime(HttpContext context, SemaphoreSlim gate, Func<IQueryCollection, Task<IResult>> answerTo)
    {
        await gate.WaitAsync(context.RequestAborted).ConfigureAwait(false);
        IResult answer;
        try
        {
            answer = await answerTo(context.Request.Query).ConfigureAwait(false);
        }
        catch (Exception e) when (e is BadInput or CommandFailed)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status404NotFound, e.Message).ConfigureAwait(false);
            return;
        }
        finally
        {
            gate.Release();
        }

        context.Response.Headers.CacheControl = "no-store";
        await answer.ExecuteAsync(context).ConfigureAwait(false);
    }
}
