using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;

namespace ActorLab.Seeded;

/// <summary>Leads reflection, and code that is generated at run time, to the <see cref="StaticFields"/> of the running process.</summary>
public static unsafe class StaticFieldHooks
{
    private const string Helpers = "System.Runtime.CompilerServices.RuntimeHelpers";

    /// <summary>The numbers by which generated code names a field, and for each number the way to that field.</summary>
    private static readonly ConcurrentDictionary<FieldInfo, int> Numbers = [];
    private static readonly List<FieldAddress> Addresses = [];

    private delegate ref byte FieldAddress();

    [Hook(DotNetInternals.GetFieldValue, IsBefore = true, ChangesThis = true)]
    public static void GetValue(ref FieldInfo self, ref object? owner)
    {
        if (Holder.PlaceOf(self) is var (holder, moved))
        {
            self = moved;
            owner = holder.Current();
        }
    }

    [Hook(DotNetInternals.SetFieldValue, IsBefore = true, ChangesThis = true)]
    public static void SetValue(
        ref FieldInfo self, ref object? owner, ref object? value, ref BindingFlags flags, ref Binder? binder, ref object? culture)
    {
        if (Holder.PlaceOf(self) is not var (holder, moved))
        {
            return;
        }

        if (self.IsInitOnly && holder.IsReady)
        {
            throw new FieldAccessException(
                $"Cannot set initonly static field '{self.Name}' after type '{self.DeclaringType}' is initialized.");
        }

        self = moved;
        owner = holder.Current();
    }

    [Hook(Helpers, "RunClassConstructor(RuntimeTypeHandle)", IsBefore = true)]
    public static void RunClassConstructor(ref RuntimeTypeHandle type) => Holder.Of(Type.GetTypeFromHandle(type))?.Current();

    [Hook(Helpers, "RunModuleConstructor(ModuleHandle)", IsBefore = true)]
    public static void RunModuleConstructor(ref ModuleHandle handle)
    {
        var wanted = handle;
        var program = World.Current.Process.Assemblies as IUsersAssemblies;
        if (program?.Loaded.FirstOrDefault(one => one.ManifestModule.ModuleHandle == wanted) is { } assembly)
        {
            Holder.Of(assembly.ManifestModule)?.Current();
        }
    }

    /// <summary>Generated code may not see a holder, which is internal. So it calls <see cref="AddressOf"/> through a pointer.</summary>
    [Hook(DotNetInternals.EmitFieldInMethod)]
    [Hook(DotNetInternals.EmitFieldInAssembly)]
    public static void Emit(object self, OpCode code, FieldInfo field)
    {
        using var outside = new HookSwitch.Off();
        var il = (ILGenerator)self;
        var isAccess = code == OpCodes.Ldsfld || code == OpCodes.Ldsflda || code == OpCodes.Stsfld;
        if (!isAccess || field is null || Holder.PlaceOf(field) is not var (_, moved))
        {
            il.Emit(code, field!);
            return;
        }

        var value = code == OpCodes.Stsfld ? il.DeclareLocal(field.FieldType) : null;
        if (value is not null)
        {
            il.Emit(OpCodes.Stloc, value);
        }

        il.Emit(OpCodes.Ldc_I4, Numbers.GetOrAdd(moved, Register));
        il.Emit(OpCodes.Ldc_I8, (long)(delegate*<int, ref byte>)&AddressOf);
        il.Emit(OpCodes.Conv_I);
        il.EmitCalli(OpCodes.Calli, CallingConventions.Standard, typeof(byte).MakeByRefType(), [typeof(int)], null);
        if (value is not null)
        {
            il.Emit(OpCodes.Ldloc, value);
            il.Emit(OpCodes.Stobj, field.FieldType);
        }
        else if (code == OpCodes.Ldsfld)
        {
            il.Emit(OpCodes.Ldobj, field.FieldType);
        }
    }

    private static ref byte AddressOf(int number) => ref Addresses[number]();

    private static int Register(FieldInfo moved)
    {
        var method = new DynamicMethod(moved.Name, typeof(byte).MakeByRefType(), [], typeof(StaticFieldHooks).Module, skipVisibility: true);
        var il = method.GetILGenerator();
        il.Emit(OpCodes.Call, moved.DeclaringType!.GetMethod(Holder.Accessor)!);
        il.Emit(OpCodes.Ldflda, moved);
        il.Emit(OpCodes.Ret);
        Addresses.Add(method.CreateDelegate<FieldAddress>());
        return Addresses.Count - 1;
    }
}
