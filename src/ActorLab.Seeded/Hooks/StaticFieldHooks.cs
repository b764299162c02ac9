using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace ActorLab.Seeded;

/// <summary>Leads reflection, and code that is generated at run time, to the <see cref="StaticFields"/> of the running process.</summary>
internal static unsafe class StaticFieldHooks
{
    private const string Helpers = "System.Runtime.CompilerServices.RuntimeHelpers";
    private const int MaxCompiledRegexes = 2_000;

    /// <summary>The numbers by which generated code names a field, and for each number the way to that field.</summary>
    private static readonly ConcurrentDictionary<FieldInfo, int> Numbers = [];
    private static readonly List<FieldAddress> Addresses = [];

    private static readonly ConcurrentDictionary<(string Pattern, RegexOptions, bool, string Culture), object?> CompiledRegexes = [];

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

    /// <summary>.NET takes one resolver for an assembly, and the static constructor of every process offers it.</summary>
    [Hook("System.Runtime.InteropServices.NativeLibrary", "SetDllImportResolver(Assembly,DllImportResolver)")]
    public static void SetImportResolver(Assembly assembly, DllImportResolver resolver)
    {
        using var outside = new HookSwitch.Off();
        try
        {
            NativeLibrary.SetDllImportResolver(assembly, resolver);
        }
        catch (InvalidOperationException)
        {
            // The first one stays.
        }
    }

    /// <summary>Every process makes its static regular expressions again. Their machine code has no state, so it is made once.</summary>
    [Hook(DotNetInternals.CompileRegex)]
    public static object? CompileRegex(string pattern, object tree, RegexOptions options, bool hasTimeout)
    {
        var key = (pattern, options, hasTimeout, CultureInfo.CurrentCulture.Name);
        using var outside = new HookSwitch.Off();
        if (CompiledRegexes.Count > MaxCompiledRegexes)
        {
            CompiledRegexes.Clear();
        }

        var compile = (MethodInfo)DotNetInternals.Member(DotNetInternals.CompileRegex).Require();
        return CompiledRegexes.GetOrAdd(key, _ => compile.Invoke(null, [pattern, tree, options, hasTimeout]));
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
