using System.Reflection;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>The parts of the lab that rely on private members of Akka.NET.</summary>
[Flags]
public enum AkkaUse
{
    /// <summary>The agent, in real and in simulated processes.</summary>
    Agent = 1,
    Simulation = 2,

    /// <summary>The nodes that host roles. They run on the lab's own version of Akka.NET.</summary>
    RoleNodes = 4,

    /// <summary>The inspector. It does without a member that is missing, so no program is refused for one.</summary>
    Inspector = 8,

    /// <summary>The cluster in a browser. It runs on the lab's own version of Akka.NET.</summary>
    Browser = 16,

    /// <summary>The test kit. It too does without a member that is missing.</summary>
    Specs = 32,
}

/// <summary>A row of <see cref="AkkaInternals"/>. It is looked up when it is first needed.</summary>
/// <param name="use">Who needs it.</param>
/// <param name="assembly">Where its type is defined.</param>
/// <param name="type">The full name of that type, without the assembly's name in front.</param>
/// <param name="name">The name of the member; null if the row is the type itself.</param>
/// <param name="shape">The type of a field or property, or those of a method's parameters, such as <c>String,Int32</c>.</param>
public sealed class AkkaMember(AkkaUse use, string assembly, string type, string? name = null, string shape = "")
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private MemberInfo? _found;
    private MemberInfo? _peeked;
    private bool _isMissing;

    public AkkaUse Use => use;

    public string AssemblyName => assembly;

    public string TypeName { get; } = $"{assembly}.{type}";

    public bool Exists => Find() is not null;

    /// <exception cref="MissingMemberException">This Akka.NET lacks it.</exception>
    public MemberInfo Info => Find() ?? throw new MissingMemberException($"Akka.NET lacks {this}, which the lab relies on.");

    /// <summary>The same member of a generic type that has its type arguments.</summary>
    public MemberInfo In<TOwner>() => typeof(TOwner).GetMemberWithSameMetadataDefinitionAs(Info);

    public T Get<T>(object? owner) => (T)(Info is FieldInfo field ? field.GetValue(owner) : ((PropertyInfo)Info).GetValue(owner))!;

    /// <summary>Reads a field or property, or calls a method that changes nothing, while another thread may work on the owner.</summary>
    /// <returns>Null if the owner is null or of another type, if this Akka.NET lacks the member, or if the member throws.</returns>
    public object? Peek(object? owner, params object?[] arguments)
    {
        if (owner is null || _isMissing)
        {
            return null;
        }

        try
        {
            _peeked ??= Info.DeclaringType!.ContainsGenericParameters ? owner.GetType().GetMemberWithSameMetadataDefinitionAs(Info) : Info;
            return _peeked switch
            {
                _ when !_peeked.DeclaringType!.IsInstanceOfType(owner) => null,
                FieldInfo field => field.GetValue(owner),
                PropertyInfo property => property.GetValue(owner),
                _ => ((MethodInfo)_peeked).Invoke(owner, arguments),
            };
        }
        catch (TargetInvocationException)
        {
            return null;
        }
        catch (Exception e) when (e is MissingMemberException or IOException or ArgumentException or TypeLoadException)
        {
            _isMissing = true;
            return null;
        }
    }

    public void Set(object? owner, object? value) => ((FieldInfo)Info).SetValue(owner, value);

    public void Call(object owner, params object[] arguments) => ((MethodInfo)Info).Invoke(owner, arguments);

    public override string ToString() => name is null ? TypeName : $"{TypeName}.{name}";

    private static string? ShapeOf(MemberInfo member) => member switch
    {
        FieldInfo field => field.FieldType.Name,
        PropertyInfo property => property.PropertyType.Name,
        MethodBase method => string.Join(',', method.GetParameters().Select(parameter => parameter.ParameterType.Name)),
        _ => null,
    };

    private MemberInfo? Find()
    {
        if (_found is null && Assembly.Load(assembly).GetType(TypeName) is { } owner)
        {
            _found = name is null ? owner : owner.GetMember(name, Any).FirstOrDefault(member => ShapeOf(member) == shape);
        }

        return _found;
    }
}
