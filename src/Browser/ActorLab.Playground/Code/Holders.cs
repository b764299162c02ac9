using System.Reflection;

namespace ActorLab.Playground;

/// <summary>Finds algorithms in assemblies.</summary>
public static class Holders
{
    private const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>The static property of a type that holds an algorithm; null if it has none.</summary>
    public static PropertyInfo? PropertyOf(Type holder) =>
        holder.GetProperties(Static).FirstOrDefault(one => one.PropertyType == typeof(Algorithm));

    /// <param name="holder">The name of its type, from the site's own index.</param>
    /// <param name="edited">A reader's version of it; null for the lab's.</param>
    public static Algorithm Classic(string holder, Assembly? edited)
    {
        var type = edited?.GetType(holder.Split(',')[0]) ?? Type.GetType(holder, throwOnError: true)!;
        return (Algorithm)(PropertyOf(type) ?? throw new BadInput($"{type.Name} no longer has an algorithm.")).GetValue(null)!;
    }

    /// <summary>Runs a program as far as <c>Lab.Run</c>.</summary>
    public static Seq<Algorithm> Own(Assembly program)
    {
        var main = MainOf(program);
        var result = main.Invoke(null, main.GetParameters().Length == 0 ? null : [Array.Empty<string>()]);
        (result as Task)?.GetAwaiter().GetResult();
        var given = (Seq<Algorithm>)program.GetType("ActorLab.Lab.Lab")!.GetProperty("Given")!.GetValue(null)!;
        return given.Any(algorithm => !algorithm.Families.IsEmpty || !algorithm.Models.IsEmpty)
            ? given
            : throw new BadInput("The program gives Lab.Run no algorithm with a scenario: end it as the template does.");
    }

    public static Func<Address, Seq<Address>, RoleBinding> Solution(Assembly solution) =>
        solution.GetType("Solution")?.GetMethod("RoleAt", Static, [typeof(Address), typeof(Seq<Address>)]) is { } method
        && method.ReturnType == typeof(RoleBinding)
            ? method.CreateDelegate<Func<Address, Seq<Address>, RoleBinding>>()
            : throw new BadInput("The solution needs a class Solution with the method RoleAt, as its skeleton has.");

    /// <summary>The entry point of an async <c>Main</c> hands its task to a host that the browser's .NET does not have.</summary>
    private static MethodInfo MainOf(Assembly program)
    {
        var entry = program.EntryPoint!;
        if (entry.Name != "<Main>")
        {
            return entry;
        }

        Type[] parameters = [.. entry.GetParameters().Select(parameter => parameter.ParameterType)];
        var type = entry.DeclaringType!;
        return type.GetMethod("<Main>$", Static, parameters) ?? type.GetMethod("Main", Static, parameters)!;
    }
}
