using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Adds the classes of <see cref="Holder"/> to a module, and makes references to them.</summary>
internal sealed class HolderWriter(ModuleDefinition module)
{
    private readonly HashSet<string> _opened = [];

    private TypeReference Object => module.TypeSystem.Object;

    /// <summary>The reference has no version, so that a cached copy suits every lab.</summary>
    private AssemblyNameReference Seeded
    {
        get
        {
            if (field is null)
            {
                field = new AssemblyNameReference(typeof(StaticFields).Assembly.GetName().Name, new Version(0, 0, 0, 0));
                module.AssemblyReferences.Add(field);
                Open(field.Name);
            }

            return field;
        }
    }

    /// <returns>The name of the class that holds this field.</returns>
    public static string NameFor(FieldDefinition field) =>
        field.CustomAttributes.Any(one => one.AttributeType.Name == nameof(ThreadStaticAttribute)) ? Holder.OfThread : Holder.OfProcess;

    /// <summary>A type with its own parameters as arguments, as its own code names it.</summary>
    public static TypeReference Self(TypeDefinition type) => type.WithArguments(type.GenericParameters);

    /// <summary>Refers to a class of this assembly, and lets the module use it.</summary>
    public TypeReference OfSeeded(Type type) => new(type.Namespace, type.Name, module, Seeded);

    /// <summary>Makes a holder for the module's initializer, if it has one.</summary>
    /// <returns>The method that runs the initializer once in each process.</returns>
    public MethodReference? AddForModule()
    {
        var global = module.Types[0];
        if (TakeConstructor(global) is not { } initializer)
        {
            return null;
        }

        var holder = new TypeDefinition("", Holder.OfModule, TypeAttributes.Sealed, Object);
        module.Types.Add(holder);
        initializer.IsAssembly = true;
        AddAccessor(holder, global, initializer, before: null);
        return AccessorOf(holder);
    }

    /// <summary>Gives a type the holders for these of its fields. The fields stay, unused, so that reflection finds them.</summary>
    /// <param name="owner">The type.</param>
    /// <param name="fields">Static fields of it.</param>
    /// <param name="initializeModule">See <see cref="AddForModule"/>.</param>
    public void Add(TypeDefinition owner, List<FieldDefinition> fields, MethodReference? initializeModule)
    {
        var ofProcess = Nest(owner, Holder.OfProcess, fields);
        var constructor = TakeConstructor(owner);
        AddAccessor(ofProcess, owner, constructor, initializeModule);
        if (constructor is not null)
        {
            // Reflection still finds one, and calling it leads to the holder.
            var empty = new MethodDefinition(".cctor", constructor.Attributes | MethodAttributes.RTSpecialName, module.TypeSystem.Void);
            empty.Body.Instructions.Add(Instruction.Create(OpCodes.Ret));
            owner.Methods.Add(empty);
        }

        if (fields.Exists(field => NameFor(field) == Holder.OfThread))
        {
            var ofThread = Nest(owner, Holder.OfThread, fields);
            AddAccessor(ofThread, owner, constructor: null, before: AccessorOf(ofProcess.WithArguments(ofThread.GenericParameters)));
        }
    }

    /// <param name="owner">A type as this module's code names it.</param>
    /// <param name="definition">Its definition, in this module or another.</param>
    /// <param name="name">The name of one of its holders.</param>
    public TypeReference HolderOf(TypeReference owner, TypeDefinition definition, string name)
    {
        TypeReference holder;
        if (definition.Module == module)
        {
            holder = definition.NestedTypes.Last(nested => nested.Name == name);
        }
        else
        {
            Open(definition.Module.Assembly.Name.Name);
            holder = new TypeReference("", name, module, owner.Scope) { DeclaringType = owner.GetElementType() };
        }

        return owner is GenericInstanceType generic ? holder.WithArguments(generic.GenericArguments) : holder;
    }

    public MethodReference AccessorOf(TypeReference holder) =>
        holder is TypeDefinition own && own.Methods.Count > 0 ? own.Methods[0] : new MethodReference(Holder.Accessor, Object, holder);

    private static MethodDefinition? TakeConstructor(TypeDefinition owner)
    {
        var constructor = owner.Methods.FirstOrDefault(method => method is { IsConstructor: true, IsStatic: true });
        if (constructor is not null)
        {
            constructor.Name = Holder.Constructor;
            constructor.IsRuntimeSpecialName = false;
        }

        return constructor;
    }

    /// <summary>Signatures name a generic parameter by its position, so the holder can use its owner's types as they are.</summary>
    private TypeDefinition Nest(TypeDefinition owner, string name, List<FieldDefinition> fields)
    {
        var holder = new TypeDefinition("", name, TypeAttributes.NestedAssembly | TypeAttributes.Sealed, Object);
        owner.NestedTypes.Add(holder);
        holder.CustomAttributes.Add(new(Method(OfCore(typeof(CompilerGeneratedAttribute)), ".ctor", module.TypeSystem.Void)));
        foreach (var parameter in owner.GenericParameters)
        {
            var copy = new GenericParameter(parameter.Name, holder)
            {
                Attributes = parameter.Attributes & ~GenericParameterAttributes.VarianceMask,
            };
            holder.GenericParameters.Add(copy);
            foreach (var constraint in parameter.Constraints)
            {
                copy.Constraints.Add(new(constraint.ConstraintType));
            }
        }

        foreach (var field in fields.Where(field => NameFor(field) == name))
        {
            holder.Fields.Add(new(field.Name, FieldAttributes.Public, field.FieldType));
        }

        return holder;
    }

    /// <summary>
    /// Writes <c>static object Current() => Find(slot) ?? Create(ref slot, typeof(this), &amp;constructor)</c>, with a call of
    /// <paramref name="before"/> ahead of <c>Create</c>.
    /// </summary>
    private void AddAccessor(TypeDefinition holder, TypeDefinition owner, MethodDefinition? constructor, MethodReference? before)
    {
        var isOfThread = holder.Name == Holder.OfThread;
        var (number, address, handle) = (module.TypeSystem.Int32, module.TypeSystem.IntPtr, OfCore(typeof(RuntimeTypeHandle)));
        var statics = OfSeeded(typeof(StaticFields));
        holder.Fields.Add(new(Holder.Slot, FieldAttributes.Public | FieldAttributes.Static, number));
        var slot = holder.HasGenericParameters ? new FieldReference(Holder.Slot, number, Self(holder)) : holder.Fields[^1];
        var accessor = new MethodDefinition(Holder.Accessor, MethodAttributes.Public | MethodAttributes.Static, Object);
        holder.Methods.Add(accessor);

        var il = accessor.Body.GetILProcessor();
        var end = il.Create(OpCodes.Ret);
        il.Emit(OpCodes.Ldsfld, slot);
        il.Emit(OpCodes.Call, Method(statics, isOfThread ? nameof(StaticFields.FindOfThread) : nameof(StaticFields.Find), Object, number));
        il.Emit(OpCodes.Dup);
        il.Emit(OpCodes.Brtrue_S, end);
        il.Emit(OpCodes.Pop);
        if (before is not null)
        {
            il.Emit(OpCodes.Call, before);
            il.Emit(OpCodes.Pop);
        }

        il.Emit(OpCodes.Ldsflda, slot);
        il.Emit(OpCodes.Ldtoken, Self(holder));
        if (isOfThread)
        {
            il.Emit(OpCodes.Call, Method(statics, nameof(StaticFields.CreateOfThread), Object, new ByReferenceType(number), handle));
        }
        else
        {
            LoadAddress(il, owner, constructor);
            il.Emit(OpCodes.Call, Method(statics, nameof(StaticFields.Create), Object, new ByReferenceType(number), handle, address));
        }

        il.Append(end);
    }

    private void LoadAddress(ILProcessor il, TypeDefinition owner, MethodDefinition? constructor)
    {
        if (constructor is null)
        {
            il.Emit(OpCodes.Ldc_I4_0);
            il.Emit(OpCodes.Conv_I);
        }
        else
        {
            var ofGeneric = Method(Self(owner), Holder.Constructor, module.TypeSystem.Void);
            il.Emit(OpCodes.Ldftn, owner.HasGenericParameters ? ofGeneric : constructor);
        }
    }

    /// <summary>Lets this module use the internal types of an assembly.</summary>
    private void Open(string assembly)
    {
        var type = OfSeeded(typeof(IgnoresAccessChecksToAttribute));
        if (_opened.Add(assembly))
        {
            module.Assembly.CustomAttributes.Add(new(Method(type, ".ctor", module.TypeSystem.Void, module.TypeSystem.String))
            {
                ConstructorArguments = { new(module.TypeSystem.String, assembly) },
            });
        }
    }

    private TypeReference OfCore(Type type) => new(type.Namespace, type.Name, module, module.TypeSystem.CoreLibrary, type.IsValueType);

    private static MethodReference Method(TypeReference owner, string name, TypeReference result, params TypeReference[] parameters)
    {
        var method = new MethodReference(name, result, owner) { HasThis = name == ".ctor" };
        foreach (var parameter in parameters)
        {
            method.Parameters.Add(new(parameter));
        }

        return method;
    }
}
