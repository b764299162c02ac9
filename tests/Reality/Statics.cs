using System.Linq.Expressions;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using static Reality.Program;

namespace Reality;

/// <summary>Static fields and constructors. Each observation changes what it uses, so a later process would see leftovers.</summary>
public static class Statics
{
    private static readonly List<string> Order = [];
    private static int _initializers;

    private interface ICounted
    {
        static int Count { get; set; }
    }

    public static string The_module_is_initialized_once() => $"{_initializers}";

    public static string Every_kind_of_field_starts_empty() => string.Join(
        ' ', ++Kinds.Number, Kinds.Text += "x", ++Kinds.Pair.Left, Kinds.Maybe = (Kinds.Maybe ?? 0) + 1, ++Kinds.Volatile,
        Interlocked.Increment(ref Kinds.Large), ++Kinds.OfThread, ++ICounted.Count, ++Point.Origin.X, Kinds.Table[2]++);

    public static string Each_generic_type_has_its_own() => string.Join(
        ' ', Box<int>.Put(1), Box<int>.Put(2), Box<string>.Put("a"), Box<object>.Put("b"), Box<(int, string)>.Put((3, "c")),
        ++Box<string>.Inner<long>.Count, ++Box<string>.Inner<Uri>.Count);

    public static string A_package_starts_fresh_too()
    {
        var before = Akka.Event.StandardOutLogger.DebugColor;
        Akka.Event.StandardOutLogger.DebugColor = ConsoleColor.Magenta;
        return $"{before} {ReferenceEquals(Akka.Done.Instance, typeof(Akka.Done).GetField("Instance")!.GetValue(null))}";
    }

    public static string A_constructor_runs_before_the_first_call_and_only_once()
    {
        Order.Add("before");
        Eager.Call();
        _ = new Eager();
        Eager.Call();
        return string.Join(' ', Order);
    }

    public static string Constructors_that_need_each_other_see_what_is_set_so_far() => $"{Hen.Age} {Egg.Age}";

    public static string A_constructor_that_throws_does_so_at_every_use()
    {
        var first = Catch(() => _ = Broken.Value);
        var second = Catch(Broken.Call);
        return $"{first.TypeName} {first.InnerException!.Message}, {second.InnerException!.Message}";

        static TypeInitializationException Catch(Action use)
        {
            try
            {
                use();
            }
            catch (TypeInitializationException e)
            {
                return e;
            }

            throw new InvalidOperationException("It did not throw.");
        }
    }

    public static async Task<string> Other_threads_wait_for_a_constructor_that_blocks() =>
        string.Join(' ', await Task.WhenAll(Task.Run(() => Slow.Value), Task.Run(() => Slow.Value)));

    public static string An_initializer_knows_its_type() => $"{Logged.Owner}";

    public static string Reflection_sees_the_same_fields()
    {
        var field = typeof(Reflected).GetField(nameof(Reflected.Number))!;
        var first = field.GetValue(null);
        field.SetValue(null, Reflected.Number + 1);
        var generic = typeof(Box<byte>).GetField(nameof(Box<>.Last))!;
        generic.SetValue(null, (byte)(Box<byte>.Last + 1));
        var readOnly = Try(() => typeof(Reflected).GetField(nameof(Reflected.Fixed))!.SetValue(null, "other"));
        return $"{first} {Reflected.Number} {generic.GetValue(null)} {readOnly} {Reflected.Fixed} {++HiddenOf(null)} {Reflected.Hidden}";
    }

    public static string The_accessor_of_an_instance_field_still_works() => $"{SizeOf([1, 2, 3])}";

    public static string A_constructor_can_be_run_on_request()
    {
        RuntimeHelpers.RunClassConstructor(typeof(Requested).TypeHandle);
        RuntimeHelpers.RunModuleConstructor(typeof(Requested).Module.ModuleHandle);
        typeof(Invoked).TypeInitializer!.Invoke(null, null);
        return $"{Generated.Requests} {_initializers}";
    }

    public static string Expressions_see_the_same_fields()
    {
        var field = Expression.Field(null, typeof(Generated), nameof(Generated.ByExpression));
        var add = Expression.Lambda<Func<long>>(Expression.PreIncrementAssign(field));
        return $"{add.Compile()()} {add.Compile(preferInterpretation: true)()} {Generated.ByExpression}";
    }

    public static string So_does_a_generated_assembly()
    {
        var field = typeof(Generated).GetField(nameof(Generated.ByAssembly))!;
        var inMemory = AssemblyBuilder.DefineDynamicAssembly(new("Dynamic"), AssemblyBuilderAccess.Run);
        var saved = new PersistedAssemblyBuilder(new($"Saved{Guid.NewGuid():N}"), typeof(object).Assembly);
        Increments(inMemory, field).GetMethod("Run")!.Invoke(null, null);
        Increments(saved, field);
        using var image = new MemoryStream();
        saved.Save(image);
        image.Position = 0;
        System.Runtime.Loader.AssemblyLoadContext.Default.LoadFromStream(image).GetType("Code")!.GetMethod("Run")!.Invoke(null, null);
        return $"{Generated.ByAssembly}";
    }

    public static string The_program_refers_to_nothing_new() =>
        $"{typeof(Statics).Assembly.GetReferencedAssemblies().Any(name => name.Name!.StartsWith("ActorLab", StringComparison.Ordinal))}";

    [ModuleInitializer]
    internal static void Initialize() => _initializers++;

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "_hidden")]
    private static extern ref int HiddenOf(Reflected? owner);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_size")]
    private static extern ref int SizeOf(System.Collections.ArrayList list);

    private static Type Increments(AssemblyBuilder assembly, FieldInfo field)
    {
        var type = assembly.DefineDynamicModule("Code").DefineType("Code", TypeAttributes.Public);
        var il = type.DefineMethod("Run", MethodAttributes.Public | MethodAttributes.Static).GetILGenerator();
        il.Emit(OpCodes.Ldsfld, field);
        il.Emit(OpCodes.Ldc_I4_1);
        il.Emit(OpCodes.Add);
        il.Emit(OpCodes.Stsfld, field);
        il.Emit(OpCodes.Ret);
        return type.CreateType();
    }

    public static class Generated
    {
        public static long ByExpression;
        public static int ByAssembly;
        public static int Requests;
    }

    private struct Point
    {
        public static Point Origin;

        public int X;
    }

    private static class Kinds
    {
        public static readonly int[] Table = [1, 2, 3, 4];

        public static int Number;
        public static string? Text;
        public static (int Left, string Right) Pair;
        public static int? Maybe;
        public static volatile int Volatile;
        public static long Large;

        [ThreadStatic]
        public static int OfThread;
    }

    private static class Box<T>
        where T : notnull
    {
        public static T? Last;
        public static KeyValuePair<T, T[]> Both;

        public static string Put(T value)
        {
            var before = $"{Last}/{Both.Key}";
            Last = value;
            Both = new(value, [value]);
            return before;
        }

        public static class Inner<TOther>
        {
            public static int Count = typeof(TOther).Name.Length;
        }
    }

    private sealed class Eager
    {
        static Eager() => Order.Add("constructor");

        public static void Call() => Order.Add("call");
    }

    private static class Hen
    {
        public static readonly int Age;

        static Hen() => Age = Egg.Age + 10;
    }

    private static class Egg
    {
        public static readonly int Age;

        static Egg() => Age = Hen.Age + 1;
    }

    private static class Broken
    {
        public static readonly int Value;

        static Broken() => Value = Order.Count >= 0 ? throw new InvalidOperationException($"attempt {++Kinds.Number}") : 0;

        public static void Call()
        {
        }
    }

    private static class Slow
    {
        public static readonly int Value;

        static Slow()
        {
            Thread.Sleep(10);
            Value = 1;
        }
    }

    private static class Logged
    {
        public static readonly Type? Owner = MethodBase.GetCurrentMethod()!.DeclaringType;
    }

    private sealed class Reflected
    {
        public static readonly string Fixed = "fixed";

        public static int Number = 5;

        private static int _hidden = 7;

        public static int Hidden { get => _hidden; set => _hidden = value; }
    }

    private static class Invoked
    {
        static Invoked() => Generated.Requests += 10;
    }

    private static class Requested
    {
        static Requested() => Generated.Requests++;
    }
}
