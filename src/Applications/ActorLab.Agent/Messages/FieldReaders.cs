using System.Reflection;
using System.Reflection.Emit;

namespace ActorLab.Agent;

/// <summary>Makes methods that read several fields at once. In a browser, reflection takes longer than all the rest of a glimpse.</summary>
internal static class FieldReaders
{
    /// <param name="type">Whose objects are read.</param>
    /// <param name="fields">In place of one that is null, or that cannot be boxed, the result has <paramref name="instead"/>.</param>
    /// <param name="instead">A text for the reader.</param>
    public static Func<object, object?[]> For(Type type, FieldInfo?[] fields, string instead)
    {
        var method = new DynamicMethod("Read", typeof(object[]), [typeof(object)], typeof(FieldReaders).Module, skipVisibility: true);
        var code = method.GetILGenerator();
        code.Emit(OpCodes.Ldc_I4, fields.Length);
        code.Emit(OpCodes.Newarr, typeof(object));
        foreach (var (place, field) in fields.Index())
        {
            code.Emit(OpCodes.Dup);
            code.Emit(OpCodes.Ldc_I4, place);
            if (field is null || field.FieldType.IsPointer || field.FieldType.IsFunctionPointer)
            {
                code.Emit(OpCodes.Ldstr, instead);
            }
            else
            {
                code.Emit(OpCodes.Ldarg_0);
                code.Emit(type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass, type);
                code.Emit(OpCodes.Ldfld, field);
                if (field.FieldType.IsValueType)
                {
                    code.Emit(OpCodes.Box, field.FieldType);
                }
            }

            code.Emit(OpCodes.Stelem_Ref);
        }

        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<Func<object, object?[]>>();
    }
}
