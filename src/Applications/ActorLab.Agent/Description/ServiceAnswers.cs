using System.Net;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Agent;

/// <summary>Turns what the handler of a <see cref="ClusterApp.Service"/> returns into a response, in a simulation and in the tab.</summary>
public static class ServiceAnswers
{
    /// <summary>Calls the handler, which may return a task, too.</summary>
    public static async Task<object?> Of(ServiceHandler service, ServiceRequest request)
    {
        var answer = service.Answer(request);
        answer = answer?.GetType().GetMethod(nameof(ValueTask.AsTask), [])?.Invoke(answer, null) ?? answer;
        if (answer is not Task task)
        {
            return answer;
        }

        await task.ConfigureAwait(false);
        return task.GetType().GenericTypeArguments is [{ Name: not "VoidTaskResult" }, ..]
            ? task.GetType().GetProperty(nameof(Task<>.Result))!.GetValue(task)
            : null;
    }

    public static async Task Write(HttpResponse response, object? answer)
    {
        switch (answer)
        {
            case HttpStatusCode status:
                response.StatusCode = (int)status;
                break;
            case byte[] bytes:
                await response.Body.WriteAsync(bytes).ConfigureAwait(false);
                break;
            case string text:
                response.ContentType = "text/plain; charset=utf-8";
                await response.WriteAsync(text).ConfigureAwait(false);
                break;
            case HttpResponseMessage message:
                response.StatusCode = (int)message.StatusCode;
                foreach (var (name, values) in message.Headers.Concat(message.Content.Headers))
                {
                    response.Headers[name] = values.ToArray();
                }

                await message.Content.CopyToAsync(response.Body).ConfigureAwait(false);
                break;
            case not null:
                await response.WriteAsJsonAsync(answer, answer.GetType(), AgentJson.Options).ConfigureAwait(false);
                break;
            default:
                break; // an empty 200
        }
    }
}
