using Mono.Cecil;

namespace ActorLab.Seeded;

internal static class MethodBodies
{
    /// <summary>
    /// Its methods that have code. Cecil says that an <c>extern</c> accessor has a body too, and asking for that gives it an empty one.
    /// </summary>
    public static IEnumerable<MethodDefinition> MethodsWithCode(this TypeDefinition type) =>
        type.Methods.Where(method => method.HasBody && method.RVA != 0);
}
