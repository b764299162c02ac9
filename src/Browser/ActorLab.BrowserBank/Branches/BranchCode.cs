using System.Reflection;
using ActorLab.Bank;
using ActorLab.BankCommands;
using ActorLab.Console;
using Akka.Actor;

namespace ActorLab.BrowserBank;

/// <summary>
/// The actors that the nodes run: the bank's, or a reader's. A reader's code refers to nothing of the lab, so it is called by convention:
/// it has a class like <see cref="Branch"/>, with <c>Open</c> and any of the requests.
/// </summary>
internal sealed class BranchCode
{
    private static readonly Dictionary<string, MethodInfo> BankRequests = new Dictionary<string, string>
    {
        ["deposit"] = nameof(Branch.Deposit),
        ["balance"] = nameof(Branch.BalanceOf),
        ["ticket"] = nameof(Branch.TakeTickets),
        ["last-ticket"] = nameof(Branch.LastTicket),
        ["visit"] = nameof(Branch.Visit),
        ["visits"] = nameof(Branch.KnownVisits),
        ["display"] = nameof(Branch.DisplayedTicket),
        ["stall"] = nameof(Branch.Stall),
    }.ToDictionary(request => request.Key, request => typeof(Branch).GetMethod(request.Value)!);

    private readonly Dictionary<string, MethodInfo> _requests = [];
    private readonly MethodInfo _open;
    private readonly MethodInfo? _withPatience;

    /// <param name="code">A reader's assembly; null for the bank.</param>
    /// <exception cref="BadInput">It does not follow the convention.</exception>
    public BranchCode(byte[]? code)
    {
        Own = code is null ? null : OwnAssemblies.LoadAfresh(code)[0]; // a run repeats only if its static fields start afresh
        var branch = Own is null ? typeof(Branch) : Own.GetType(typeof(Branch).FullName!);
        if (branch?.GetMethod(nameof(Branch.Open), [typeof(ActorSystem)]) is not { IsStatic: true } open
            || open.ReturnType != typeof(Task<>).MakeGenericType(branch))
        {
            throw new BadInput("Each node starts at public static Task<Branch> Open(ActorSystem system), in the class Branch of the "
                + "namespace ActorLab.Bank, and this code lacks it.");
        }

        _open = open;
        _withPatience = branch.GetMethod(nameof(Branch.WithPatience), [typeof(TimeSpan)]);
        foreach (var (request, usual) in BankRequests)
        {
            if (branch.GetMethod(usual.Name, ParametersOf(usual)) is { } method && method.ReturnType == usual.ReturnType)
            {
                _requests[request] = method;
            }
            else if (branch.GetMember(usual.Name).Length > 0)
            {
                throw new BadInput($"The customers call Branch.{usual.Name}, so declare it as {SignatureOf(request)}, or rename it.");
            }
        }
    }

    /// <summary>The reader's assembly; null for the bank.</summary>
    public Assembly? Own { get; }

    public static string SignatureOf(string request)
    {
        var parameters = ParametersOf(BankRequests[request]).Select(type => type == typeof(string) ? "string" : "long");
        return $"public Task<long> {BankRequests[request].Name}({string.Join(", ", parameters)})";
    }

    public bool Takes(string request) => _requests.ContainsKey(request);

    /// <summary>Starts a node's actors, and returns its branch.</summary>
    public async Task<object?> Open(ActorSystem system)
    {
        var opening = (Task)_open.Invoke(null, [system])!;
        await opening.ConfigureAwait(false);
        return _open.ReturnType.GetProperty(nameof(Task<>.Result))!.GetValue(opening);
    }

    /// <summary>What the method throws at once fails the task too.</summary>
    public Task<long> Serve(object branch, BankRequest request, TimeSpan? patience = null)
    {
        var method = _requests[request.Name];
        var arguments = Array.ConvertAll(ParametersOf(method), type => type == typeof(string) ? (object)request.Account : request.Amount);
        try
        {
            var asked = patience is null || _withPatience is null ? branch : _withPatience.Invoke(branch, [patience]);
            return (Task<long>)method.Invoke(asked, arguments)!;
        }
        catch (TargetInvocationException error)
        {
            return Task.FromException<long>(error.GetBaseException());
        }
    }

    private static Type[] ParametersOf(MethodInfo method) => Array.ConvertAll(method.GetParameters(), parameter => parameter.ParameterType);
}
