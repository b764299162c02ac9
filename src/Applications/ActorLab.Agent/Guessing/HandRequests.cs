using System.Text.Json;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Lists what a person can send to one process, and sends it.</summary>
public static class HandRequests
{
    private const int MaxForms = 300, MaxAnswer = 2_000;

    private static readonly JsonSerializerOptions Options = new(AgentJson.Options) { IncludeFields = true };

    public static List<RequestForm> FormsOf(AppNode node, IServiceProvider? services, GuessOrder order) =>
    [
        .. (services is null ? [] : RoutesOf(node.Name, services)).Concat(node.HasSystem ? MessagesOf(node, order) : [])
            .DistinctBy(form => form.Name).Take(MaxForms),
    ];

    public static IEnumerable<RequestForm> RoutesOf(string node, IServiceProvider services) =>
        from route in RouteGuesses.Of(services).Take(MaxForms)
        let guess = route.Guess
        where guess.Method is not null
        select new RequestForm(guess.Name, node, IsRoute: true, $"/{MadeUp.Fill(guess.Path, 1)}", guess.Method!, guess.Shape);

    /// <returns>The answer, in words.</returns>
    /// <exception cref="OperationRefusedException">The request makes no sense, so nothing was sent.</exception>
    public static Task<string> Send(AppNode node, string verb, HandRequest request) =>
        verb == HandRequest.Http ? SendToRoute(node, request) : SendToActor(node, request, waits: verb == HandRequest.Ask);

    private static async Task<string> SendToRoute(AppNode node, HandRequest request)
    {
        // A relative address cannot name another host.
        var path = $"./{request.Target.TrimStart('/')}";
        using var message = AppNode.RequestFor(request.Kind, path, request.Body == "" ? null : request.Body);
        using var response = await node.Http.SendAsync(message);
        var answer = $"{(int)response.StatusCode} {Shorten(await response.Content.ReadAsStringAsync())}".TrimEnd();
        return (int)response.StatusCode < 500 ? answer : throw new HttpRequestException($"The status was {answer.Split('\n')[0]}");
    }

    private static async Task<string> SendToActor(AppNode node, HandRequest request, bool waits)
    {
        var guesses = new MessageGuesses(new GuessOrder(request.Assemblies, []));
        var actor = TargetsOf(node).FirstOrDefault(known => known.Name == request.Target).Actor
            ?? throw new OperationRefusedException($"{node.Name} has no actor {request.Target}.");
        var type = guesses.MessageNamed(request.Kind)
            ?? throw new OperationRefusedException($"The program has no public class {request.Kind}.");
        var message = Read(request.Body, type);
        if (!waits)
        {
            actor.Tell(message, ActorRefs.NoSender);
            return "It was sent, and nobody waits for an answer.";
        }

        var reply = await actor.Ask(message, node.Limit);
        return Shorten($"{reply.GetType().Name} {JsonOf(reply)}".TrimEnd());
    }

    private static IEnumerable<RequestForm> MessagesOf(AppNode node, GuessOrder order)
    {
        var guesses = new MessageGuesses(order);
        var targets = TargetsOf(node).ToList();
        return
            from target in targets
            from message in guesses.AcceptedBy(target.Key, target.Actor)
            let sample = MadeUpObject.Of(message)
            where sample is not null
            select new RequestForm(
                $"{message.Name} to {target.Name}", node.Name, IsRoute: false, target.Name, message.Name, SampleOf(sample));
    }

    /// <summary>The actors of Akka.Hosting's registry, and the other ones that the program has started at the top.</summary>
    private static IEnumerable<(string Name, Type? Key, IActorRef Actor)> TargetsOf(AppNode node)
    {
        var registered = node.HasRegistry ? MessageGuesses.RegistryOf(node.System) : [];
        var ofUser = (((ExtendedActorSystem)node.System).Guardian as ActorRefWithCell)?.Children ?? [];
        return
        [
            .. registered.Select(entry => (entry.Key.Name, (Type?)entry.Key, entry.Actor)),
            .. ofUser.Except(registered.Select(entry => entry.Actor)).OrderBy(actor => actor.Path.Name, StringComparer.Ordinal)
                .Select(actor => (actor.Path.ToStringWithoutAddress(), (Type?)null, actor)),
        ];
    }

    private static object Read(string json, Type type)
    {
        try
        {
            var message = json == "" ? MadeUpObject.Of(type)?.Make(1) : JsonSerializer.Deserialize(json, type, Options);
            return message ?? throw new OperationRefusedException($"Write the {type.Name} as JSON.");
        }
        catch (Exception e) when (e is JsonException or NotSupportedException or InvalidOperationException)
        {
            throw new OperationRefusedException($"That JSON is no {type.Name}: {e.Message}");
        }
    }

    /// <summary>The program's constructors run here, and may refuse made-up values.</summary>
    private static string SampleOf(MadeUpObject sample)
    {
        try
        {
            return JsonOf(sample.Make(1)) is var json && json != "{}" ? json : "";
        }
        catch (System.Reflection.TargetInvocationException)
        {
            return "";
        }
    }

    private static string JsonOf(object value)
    {
        try
        {
            return JsonSerializer.Serialize(value, value.GetType(), Options);
        }
        catch (Exception e) when (e is JsonException or NotSupportedException or InvalidOperationException)
        {
            return ""; // It has an actor in it, for example.
        }
    }

    private static string Shorten(string text) => text.Length > MaxAnswer ? $"{text[..MaxAnswer]}…" : text;
}
