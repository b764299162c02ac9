using System.Collections.Concurrent;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>
/// The class that <see cref="StaticFieldRewriter"/> has given a type, as reflection sees it. It has an instance field for each static
/// field of that type, and a method that returns the instance of the running process.
/// </summary>
public sealed class Holder
{
    /// <summary>The names of the nested classes for ordinary and for <c>[ThreadStatic]</c> fields.</summary>
    public const string OfProcess = "<Statics>", OfThread = "<ThreadStatics>";

    /// <summary>The name of the class whose instance says that the module's initializer has run.</summary>
    public const string OfModule = "<ModuleStatics>";

    /// <summary>A static constructor becomes an ordinary method of this name. It stays in its type, which a logger may ask for.</summary>
    public const string Constructor = "<.cctor>";

    /// <summary>The names of a holder's own static members.</summary>
    public const string Accessor = "Current", Slot = "<slot>";

    private static readonly ConcurrentDictionary<(nint Owner, string Name), Holder?> Known = [];

    private readonly Type _type;

    private Holder(Type type)
    {
        _type = type;
        Current = type.GetMethod(Accessor)!.CreateDelegate<Func<object>>();
    }

    /// <summary>Returns the instance of the running process. The first call runs the static constructor.</summary>
    public Func<object> Current { get; }

    /// <summary>Whether the static constructor has returned in the running process.</summary>
    public bool IsReady => StaticFields.Find((int)_type.GetField(Slot)!.GetValue(null)!) is not null;

    /// <returns>Null if all processes share the type's static fields, or if it has none.</returns>
    public static Holder? Of(Type? owner, string name = OfProcess)
    {
        using var outside = new HookSwitch.Off();
        if (owner is null || owner.ContainsGenericParameters || owner.GetType() != typeof(object).GetType())
        {
            return null;
        }

        return Known.GetOrAdd((owner.TypeHandle.Value, name), _ => owner.GetNestedType(name, BindingFlags.NonPublic) switch
        {
            null => null,
            { IsGenericTypeDefinition: true } open => new(open.MakeGenericType(owner.GenericTypeArguments)),
            var type => new(type),
        });
    }

    /// <returns>Null if the module has no initializer.</returns>
    public static Holder? Of(Module module) => HookSwitch.Outside(() => module.GetType(OfModule) is { } type ? new Holder(type) : null);

    /// <returns>Null for a field that is still where it was.</returns>
    public static (Holder Holder, FieldInfo Field)? PlaceOf(FieldInfo field)
    {
        if (!field.IsStatic)
        {
            return null;
        }

        using var outside = new HookSwitch.Off();
        foreach (var holder in (Holder?[])[Of(field.DeclaringType), Of(field.DeclaringType, OfThread)])
        {
            if (holder?._type.GetField(field.Name, BindingFlags.Public | BindingFlags.Instance) is { } moved)
            {
                return (holder, moved);
            }
        }

        return null;
    }

    /// <summary>The name that .NET gives a type whose static constructor has failed.</summary>
    public static string NameOfOwner(Type holder) => holder.DeclaringType switch
    {
        null => "<Module>",
        { IsNested: true } nested => nested.Name,
        var owner => owner.FullName!,
    };
}
