using Akka.Actor;

namespace ActorLab.Agent;

// Pairs each Ask with its answer. An Ask is known by the name of its promise, because only that reaches another node.
internal sealed partial class MessageRecorder
{
    /// <summary>An answer is seen to be late, if fewer than this many Asks have given up since its own did.</summary>
    private const int MaxGivenUp = 5_000;

    private readonly Dictionary<string, Question> _questions = [];
    private readonly Queue<Question> _givenUp = new();

    /// <summary>A promise is done with, because it has its answer, has timed out or was cancelled.</summary>
    public void EndsPromise(IActorRefProvider provider, ActorPath path)
    {
        if (_questions.Count > 0 && _questions.TryGetValue(KeyOf(NodeOf(provider), path), out var question) && !question.HasGivenUp)
        {
            GiveUp(question);
        }
    }

    private bool IsPromise(IActorRef? actor) => actor is MinimalActorRef && ClassOf(actor).Promised is not null;

    private static string KeyOf(string node, ActorPath path) => $"{node}{path.Address.System}/{path.Name}";

    private string NodeOf(IActorRefProvider provider) => host.NodeOf(provider.RootGuardian is ActorRefWithCell root
        ? root.Underlying.System
        : ((ActorRefWithCell)provider.Guardian).Underlying.System);

    /// <returns>Null if the promise has been a sender before, so that this is no new question.</returns>
    private Promise? NewPromise(IActorRef promise)
    {
        var node = NodeOf(((IInternalActorRef)promise).Provider);
        var key = KeyOf(node, promise.Path);
        return _questions.ContainsKey(key) ? null : new Promise(key, node, promise);
    }

    private void Asks(Promise promise, Hop hop) => _questions[promise.Key] = new Question(promise, hop);

    /// <returns>Null unless the reference leads to an Ask that is known.</returns>
    private Question? QuestionAt(IActorRef to)
    {
        if (IsPromise(to))
        {
            return _questions.GetValueOrDefault(KeyOf(NodeOf(((IInternalActorRef)to).Provider), to.Path));
        }

        var isRemote = to is IInternalActorRef { IsLocal: false };
        return (isRemote || to is EmptyLocalActorRef) && to.Path is { Parent.Name: "temp" } path
            ? _questions.GetValueOrDefault(KeyOf(isRemote ? host.NodeOf(path.Address) : host.Node ?? "", path))
            : null;
    }

    private void Answer(Question question, Hop hop, object content)
    {
        _questions.Remove(question.Promise.Key);
        host.Thread.Cause = hop.Id;
        host.Thread.LastAnswer = content;
        var wanted = ClassOf(question.Promise.Reference).Promised!;
        var flaw = content switch
        {
            Status.Failure { Cause: { } cause } when !typeof(Status).IsAssignableFrom(wanted) =>
                $"a failure: {GlimpseReader.Describe(cause)}",
            _ when !wanted.IsInstanceOfType(content) => $"of the wrong type: the Ask expects {ObjectText.NameOf(wanted)}",
            _ => null,
        };
        WriteArrival(question.HasGivenUp ? HopEvent.Late : HopEvent.Answered, question.Hop.From, hop, flaw);
    }

    private void GiveUp(Question question)
    {
        question.HasGivenUp = true;
        Write(HopEvent.GaveUp, question.Hop.From, question.Hop);
        _givenUp.Enqueue(question);
        if (_givenUp.Count > MaxGivenUp && _givenUp.Dequeue() is var oldest && _questions.GetValueOrDefault(oldest.Promise.Key) == oldest)
        {
            _questions.Remove(oldest.Promise.Key);
        }
    }

    private void ForgetQuestionsOf(string node)
    {
        foreach (var question in _questions.Values.Where(question => question.Promise.Node == node).ToList())
        {
            _questions.Remove(question.Promise.Key);
        }
    }

    private sealed record Promise(string Key, string Node, IActorRef Reference);

    private sealed class Question(Promise promise, Hop hop)
    {
        public Promise Promise => promise;

        public Hop Hop => hop;

        public bool HasGivenUp { get; set; }
    }
}
