using System.Diagnostics;
using System.Reflection;

namespace ActorLab.Core;

/// <summary>
/// Names places in the code of roles as their authors know them, such as <c>PingPong.Pinger.Receive</c>, for sentences about what is wrong there.
/// </summary>
public static class RoleCode
{
    /// <summary>A type with the last part of its namespace and the types around it.</summary>
    public static string NameOf(Type type)
    {
        var name = type.Name.Split('`')[0];
        return type.DeclaringType is { } outer ? $"{NameOf(outer)}.{name}"
            : type.Namespace?.Split('.')[^1] is { } space ? $"{space}.{name}"
            : name;
    }

    /// <summary>The member that takes an input.</summary>
    public static string HandlerOf(RoleBinding role, Input input) => $"{NameOf(role.RoleType)}.{input switch
    {
        Input.Boot => "Boot",
        Input.Expire => "Expire",
        Input.Deliver { Message: Invoke } => "Serve",
        Input.Deliver { Message: ISharedMessage } => "Hear",
        Input.Deliver { Message: IWork } => "Finish",
        _ => "Receive",
    }}";

    /// <summary>
    /// What a turn threw, as a sentence with the innermost member of the role's own code that it came from.
    /// </summary>
    public static string Tell(Exception error, RoleBinding role, Input input)
    {
        while (error is TypeInitializationException or TargetInvocationException && error.InnerException is { } inner)
        {
            error = inner;
        }

        var place = PlaceOf(error, role.RoleType) ?? HandlerOf(role, input); // the compiler may have left no trace of a short member
        return error is InvariantViolation ? $"{place} failed an assertion: {error.Message}" : $"{place} threw {error.GetType().Name}: {error.Message}";
    }

    private static string? PlaceOf(Exception error, Type role)
    {
        var own = new List<Type>();
        for (var type = role; type is not null && type != typeof(object); type = type.BaseType)
        {
            own.Add(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
            own.AddRange(type.GetGenericArguments()); // of a link that was fitted by hand, they are the role's
        }

        foreach (var method in new StackTrace(error).GetFrames().Select(frame => frame.GetMethod()))
        {
            if (method?.DeclaringType is not { } type)
            {
                continue;
            }

            if (typeof(RoleBinding).IsAssignableFrom(type))
            {
                return null; // what is further out called the role
            }

            var member = method.Name;
            for (; type.Name.StartsWith('<') && type.DeclaringType is { } outer; type = outer)
            {
                member = member.StartsWith('<') ? member : type.Name; // a lambda has the name of its member, an iterator's type has
            }

            if (own.Contains(type) || own.Exists(known => known.Assembly == type.Assembly && type.Assembly != typeof(RoleCode).Assembly))
            {
                return MemberOf(type, member);
            }
        }

        return null;
    }

    private static string MemberOf(Type type, string member)
    {
        var name = member.StartsWith('<') ? member[1..member.IndexOf('>', StringComparison.Ordinal)] : member.Split('.')[^1];
        name = name.StartsWith("get_", StringComparison.Ordinal) ? name[4..] : name;
        return name is "ctor" or "cctor" or "" ? NameOf(type) : $"{NameOf(type)}.{name}";
    }
}
