using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Site;

/// <summary>
/// In a browser's .NET, every member of <c>System.Net.Requests</c> throws. Programs throw its <c>WebException</c> to try their
/// supervision, with no network involved. So this gives that class its constructors and properties back.
/// </summary>
internal static class WebExceptionPatch
{
    public const string Library = "System.Net.Requests";

    public static byte[] From(Inputs inputs)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(inputs.PathOf(Library)));
        using var module = ModuleDefinition.ReadModule(inputs.PathOf(Library), new ReaderParameters { AssemblyResolver = resolver });
        var type = module.GetType("System.Net.WebException");
        foreach (var getter in type.Properties.Select(property => property.GetMethod))
        {
            var field = new FieldDefinition($"_{getter.Name}", FieldAttributes.Private, getter.ReturnType);
            type.Fields.Add(field);
            var code = (getter.Body = new MethodBody(getter)).GetILProcessor();
            code.Emit(OpCodes.Ldarg_0);
            code.Emit(OpCodes.Ldfld, field);
            code.Emit(OpCodes.Ret);
        }

        var constructors = type.Methods.Where(method => method is { IsConstructor: true, IsPublic: true }).ToList();
        var widest = constructors.MaxBy(constructor => constructor.Parameters.Count)!;
        var ofBase = new MethodReference(".ctor", module.TypeSystem.Void, type.BaseType)
        {
            HasThis = true,
            Parameters = { new(widest.Parameters[0].ParameterType), new(widest.Parameters[1].ParameterType) },
        };
        constructors.ForEach(constructor => Fill(constructor, ofBase));
        using var image = new MemoryStream();
        module.Write(image);
        return image.ToArray();
    }

    /// <summary>Passes the message and the cause to the base class, and keeps the status and the response.</summary>
    private static void Fill(MethodDefinition constructor, MethodReference ofBase)
    {
        var code = (constructor.Body = new MethodBody(constructor)).GetILProcessor();
        code.Emit(OpCodes.Ldarg_0);
        foreach (var parameter in ofBase.Parameters)
        {
            Load(parameter.ParameterType);
        }

        code.Emit(OpCodes.Call, ofBase);
        foreach (var field in constructor.DeclaringType.Fields)
        {
            code.Emit(OpCodes.Ldarg_0);
            Load(field.FieldType);
            code.Emit(OpCodes.Stfld, field);
        }

        code.Emit(OpCodes.Ret);

        void Load(TypeReference type) => code.Append(
            constructor.Parameters.FirstOrDefault(parameter => parameter.ParameterType.FullName == type.FullName) is { } given
                ? Instruction.Create(OpCodes.Ldarg, given)
            : type.IsValueType ? Instruction.Create(OpCodes.Ldc_I4, (int)System.Net.WebExceptionStatus.UnknownError)
            : Instruction.Create(OpCodes.Ldnull));
    }
}
