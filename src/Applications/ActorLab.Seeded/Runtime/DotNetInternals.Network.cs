using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

// The rows for sockets, names and certificates.
public static partial class DotNetInternals
{
    private const string Sockets = "System.Net.Sockets";
    private const string SocketPal = $"{Sockets}.SocketPal";
    private const string SocketCall = $"{Sockets}.SocketAsyncEventArgs";
    private const string Names = "System.Net.NameResolution";

    // Watched by hooks.

    [MemberOf("System.Net.Http.SocketsHttpHandler", "System.Net.Http")]
    public const string SendRequest = "SendAsync(HttpRequestMessage,CancellationToken)";

    // Replaced by hooks.

    [MemberOf(SocketPal, Sockets)]
    public const string CreateSocket = "CreateSocket(AddressFamily,SocketType,ProtocolType,SafeSocketHandle&)";

    [MemberOf(SocketPal, Sockets)]
    public const string Bind = "Bind(SafeSocketHandle,ProtocolType,ReadOnlySpan`1)";

    [MemberOf(SocketPal, Sockets)]
    public const string Listen = "Listen(SafeSocketHandle,Int32)";

    [MemberOf(SocketPal, Sockets)]
    public const string Accept = "Accept(SafeSocketHandle,Memory`1,Int32&,SafeSocketHandle&)";

    [MemberOf(SocketPal, Sockets)]
    public const string Connect = "Connect(SafeSocketHandle,Memory`1)";

    [MemberOf(SocketPal, Sockets)]
    public const string HasConnected = "HasNonBlockingConnectCompleted(SafeSocketHandle,Boolean&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SendSpan = "Send(SafeSocketHandle,ReadOnlySpan`1,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SendArray = "Send(SafeSocketHandle,Byte[],Int32,Int32,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SendList = "Send(SafeSocketHandle,IList`1,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string ReceiveSpan = "Receive(SafeSocketHandle,Span`1,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string ReceiveArray = "Receive(SafeSocketHandle,Byte[],Int32,Int32,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string ReceiveList = "Receive(SafeSocketHandle,IList`1,SocketFlags,Int32&)";

    [MemberOf(SocketPal, Sockets, IsUnixOnly = true)]
    public const string SendSpanTo = "SendTo(SafeSocketHandle,ReadOnlySpan`1,SocketFlags,Memory`1,Int32&)";

    [MemberOf(SocketPal, Sockets, IsUnixOnly = true)]
    public const string SendArrayTo = "SendTo(SafeSocketHandle,Byte[],Int32,Int32,SocketFlags,Memory`1,Int32&)";

    [MemberOf(SocketPal, Sockets, IsUnixOnly = true)]
    public const string ReceiveSpanFrom = "ReceiveFrom(SafeSocketHandle,Span`1,SocketFlags,Memory`1,Int32&,Int32&)";

    [MemberOf(SocketPal, Sockets, IsUnixOnly = true)]
    public const string ReceiveArrayFrom = "ReceiveFrom(SafeSocketHandle,Byte[],Int32,Int32,SocketFlags,Memory`1,Int32&,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string Shutdown = "Shutdown(SafeSocketHandle,Boolean,Boolean,SocketShutdown)";

    [MemberOf(SocketPal, Sockets)]
    public const string Disconnect = "Disconnect(Socket,SafeSocketHandle,Boolean)";

    [MemberOf(SocketPal, Sockets)]
    public const string Poll = "Poll(SafeSocketHandle,Int32,SelectMode,Boolean&)";

    [MemberOf(SocketPal, Sockets)]
    public const string Select = "Select(IList,IList,IList,Int32)";

    [MemberOf(SocketPal, Sockets)]
    public const string Available = "GetAvailable(SafeSocketHandle,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string LocalAddress = "GetSockName(SafeSocketHandle,Byte*,Int32*)";

    [MemberOf(SocketPal, Sockets)]
    public const string RemoteAddress = "GetPeerName(SafeSocketHandle,Span`1,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SetBlocking = "SetBlocking(SafeSocketHandle,Boolean,Boolean&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SetOption = "SetSockOpt(SafeSocketHandle,SocketOptionLevel,SocketOptionName,Int32)";

    [MemberOf(SocketPal, Sockets)]
    public const string SetOptionBytes = "SetSockOpt(SafeSocketHandle,SocketOptionLevel,SocketOptionName,Byte[])";

    [MemberOf(SocketPal, Sockets)]
    public const string SetRawOption = "SetRawSockOpt(SafeSocketHandle,Int32,Int32,ReadOnlySpan`1)";

    [MemberOf(SocketPal, Sockets)]
    public const string GetOption = "GetSockOpt(SafeSocketHandle,SocketOptionLevel,SocketOptionName,Int32&)";

    [MemberOf(SocketPal, Sockets)]
    public const string SetLinger = "SetLingerOption(SafeSocketHandle,LingerOption)";

    [MemberOf(SocketPal, Sockets)]
    public const string GetLinger = "GetLingerOption(SafeSocketHandle,LingerOption&)";

    [MemberOf($"{Sockets}.Socket", Sockets, IsUnixOnly = true)]
    public const string DescribeSocket =
        "LoadSocketTypeFromHandle(SafeSocketHandle,AddressFamily&,SocketType&,ProtocolType&,Boolean&,Boolean&,Boolean&)";

    [MemberOf($"{Sockets}.Socket", Sockets, IsWindowsOnly = true)]
    public const string WindowsDescribeSocket = $"{DescribeSocket} ";

    [MemberOf($"{Sockets}.SafeSocketHandle", Sockets)]
    public const string CloseSocket = "CloseAsIs(Boolean)";

    [MemberOf($"{Sockets}.SafeSocketHandle", Sockets, IsUnixOnly = true)]
    public const string SocketContext = "get_AsyncContext()";

    [MemberOf(SocketCall, Sockets)]
    public const string BeginSend = "DoOperationSend(SafeSocketHandle,CancellationToken)";

    [MemberOf(SocketCall, Sockets)]
    public const string BeginReceive = "DoOperationReceive(SafeSocketHandle,CancellationToken)";

    [MemberOf(SocketCall, Sockets, IsUnixOnly = true)]
    public const string BeginSendTo = "DoOperationSendTo(SafeSocketHandle,CancellationToken)";

    [MemberOf(SocketCall, Sockets, IsUnixOnly = true)]
    public const string BeginReceiveFrom = "DoOperationReceiveFrom(SafeSocketHandle,CancellationToken)";

    [MemberOf(SocketCall, Sockets)]
    public const string BeginAccept = "DoOperationAccept(Socket,SafeSocketHandle,SafeSocketHandle,CancellationToken)";

    [MemberOf(SocketCall, Sockets)]
    public const string EndAccept = "FinishOperationAccept(SocketAddress)";

    [MemberOf(SocketCall, Sockets)]
    public const string BeginConnect = "DoOperationConnectEx(Socket,SafeSocketHandle,CancellationToken)";

    [MemberOf("System.Net.NameResolutionPal", Names)]
    public const string HostName = "GetHostName()";

    [MemberOf("System.Net.NameResolutionPal", Names)]
    public const string LookUpName = "TryGetAddrInfo(String,Boolean,AddressFamily,String&,String[]&,IPAddress[]&,Int32&)";

    [MemberOf("System.Net.NameResolutionPal", Names)]
    public const string LookUpAddress = "TryGetNameInfo(IPAddress,SocketError&,Int32&)";

    [MemberOf("System.Net.Dns", Names)]
    public const string RefuseInvalidName = "TryHandleRfc6761InvalidDomain(String,SocketException&)";

    [MemberOf("System.Net.Dns", Names)]
    public const string LookUpAsync = "GetHostEntryOrAddressesCoreAsync(String,Boolean,Boolean,Boolean,AddressFamily,CancellationToken)";

    [MemberOf("System.Net.CertificateValidationPal", "System.Net.Security")]
    public const string VerifyCertificate =
        "VerifyCertificateProperties(SafeDeleteContext,X509Chain,X509Certificate2,Boolean,Boolean,String)";

    // Patched to return a constant.

    [MemberOf("System.Net.SocketProtocolSupportPal", Sockets)]
    public const string SocketsHaveFamily = "IsSupported(AddressFamily)";

    [MemberOf("System.Net.SocketProtocolSupportPal", Names)]
    public const string NamesHaveFamily = "IsSupported(AddressFamily) ";

    // Reached through the accessors below.

    [MemberOf(SocketCall, Sockets)]
    public const string FinishAtOnce = "FinishOperationSync(SocketError,Int32,SocketFlags)";

    [MemberOf(SocketCall, Sockets)]
    public const string FinishLater = "FinishOperationAsyncSuccess(Int32,SocketFlags)";

    [MemberOf(SocketCall, Sockets)]
    public const string FailLater = "FinishOperationAsyncFailure(SocketError,Int32,SocketFlags)";

    [MemberOf(SocketCall, Sockets)]
    public const string SocketOfCall = "_currentSocket";

    [MemberOf(SocketCall, Sockets)]
    public const string AddressOfCall = "_socketAddress";

    [MemberOf(SocketCall, Sockets, IsUnixOnly = true)]
    public const string AddressLengthOfCall = "_socketAddressSize";

    [MemberOf($"{Sockets}.Socket", Sockets)]
    public const string NewAcceptedSocket = "CreateAcceptSocket(SafeSocketHandle,EndPoint)";

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void FinishOperationSync(SocketAsyncEventArgs call, SocketError error, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void FinishOperationAsyncSuccess(SocketAsyncEventArgs call, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void FinishOperationAsyncFailure(SocketAsyncEventArgs call, SocketError error, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern Socket CreateAcceptSocket(Socket listener, SafeSocketHandle handle, EndPoint remote);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = SocketOfCall)]
    public static extern ref Socket SocketOf(SocketAsyncEventArgs call);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = AddressOfCall)]
    public static extern ref SocketAddress AddressOf(SocketAsyncEventArgs call);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = AddressLengthOfCall)]
    public static extern ref int AddressLengthOf(SocketAsyncEventArgs call);
}
