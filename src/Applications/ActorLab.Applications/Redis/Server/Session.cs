using System.Runtime.CompilerServices;
using System.Text;
using Garnet.common;
using Garnet.networking;

namespace ActorLab.RedisServer;

/// <summary>A session of Garnet that answers at once, without a socket.</summary>
internal sealed unsafe class Session : INetworkSender
{
    private readonly byte[] _buffer = GC.AllocateUninitializedArray<byte>(1 << 17, pinned: true);
    private readonly StringBuilder _replies = new();
    private readonly IMessageConsumer _consumer;
    private readonly Action<string> _send;

    /// <summary>With <paramref name="send"/>, all output goes there, and <see cref="Call"/> cannot be used.</summary>
    public Session(GarnetStore store, Action<string>? send = null)
    {
        _send = send ?? (text => _replies.Append(text));
        _consumer = store.Open(this);
    }

    public int Database { get; private set; }

    public bool IsResp3 { get; private set; }

    public Resp Null => IsResp3 ? new('_', "") : new('$');

    public Resp NullList => IsResp3 ? Null : new('*');

    public MaxSizeSettings GetMaxSizeSettings { get; } = new();

    public string RemoteEndpointName => "";

    public string LocalEndpointName => "";

    public void Send(params string[] words)
    {
        var request = Encoding.Latin1.GetBytes($"{Resp.Command(words)}");
        fixed (byte* start = request)
        {
            _consumer.TryConsumeMessages(start, request.Length);
        }
    }

    public Resp Call(params string[] words)
    {
        _replies.Clear();
        Send(words);
        var reply = Resp.Parse(_replies.ToString());
        if (reply is null || (reply.IsError && reply.Text!.StartsWith("ERR Garnet Exception", StringComparison.Ordinal)))
        {
            return Caveats.Differs($"failed on {words[0]}");
        }

        if (words[0] == "SELECT" && !reply.IsError)
        {
            Database = int.Parse(words[1]);
        }
        else if (words[0] == "HELLO" && !reply.IsError)
        {
            IsResp3 = reply.Kind == '%';
        }

        return reply;
    }

    public Session In(int database)
    {
        if (database != Database)
        {
            Call("SELECT", $"{database}");
        }

        return this;
    }

    public void Close() => _consumer.Dispose();

    public byte* GetResponseObjectHead() => (byte*)Unsafe.AsPointer(ref _buffer[0]);

    public byte* GetResponseObjectTail() => GetResponseObjectHead() + _buffer.Length;

    public void EnterAndGetResponseObject(out byte* head, out byte* tail)
    {
        head = GetResponseObjectHead();
        tail = GetResponseObjectTail();
    }

    public bool SendResponse(int offset, int size)
    {
        SendResponse(_buffer, offset, size, this);
        return true;
    }

    public void SendResponse(byte[] buffer, int offset, int count, object context) =>
        _send(Encoding.Latin1.GetString(buffer, offset, count));

    public bool IsLocalConnection() => true;

    public bool TryClose() => false;

    // There is one buffer and one caller at a time, so these have nothing to do.
    public void Enter() { }
    public void Exit() { }
    public void ExitAndReturnResponseObject() { }
    public void GetResponseObject() { }
    public void ReturnResponseObject() { }
    public void SendCallback(object context) { }
    public void DisposeNetworkSender(bool waitForSendCompletion) { }
    public void Throttle() { }
    public void Dispose() { }
}
