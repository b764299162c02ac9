using System.ComponentModel;
using System.Diagnostics.Metrics;
using System.Diagnostics.Tracing;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Transactions;

namespace Reality;

/// <summary>Where a program's static fields meet the static tables of .NET, which all simulated processes share.</summary>
public static class SharedTables
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Meter Gauges = new("Reality");
    private static int _finalized;

    public static string Converters_return_the_objects_of_this_process() => string.Join(
        ' ', JsonSerializer.Deserialize<Status>("0") == Status.Paid,
        JsonSerializer.Deserialize<Status[]>("[0]", new JsonSerializerOptions { WriteIndented = true })![0] == Status.Paid,
        TypeDescriptor.GetConverter(typeof(Status)).ConvertFromString("paid") == Status.Paid,
        Newtonsoft.Json.JsonConvert.DeserializeObject<Status>("0") == Status.Paid);

    public static string A_scheme_can_be_registered_once()
    {
        static void Register() => UriParser.Register(new GenericUriParser(GenericUriParserOptions.Default), "reality", 7);
        return $"{Program.Try(Register)} {new Uri("reality://host").Port} {Program.Try(Register)}";
    }

    public static async Task<string> A_transaction_times_out_although_an_earlier_process_has_left_one_open()
    {
        _ = new CommittableTransaction(TimeSpan.FromMinutes(9));
        using var brief = new CommittableTransaction(TimeSpan.FromMilliseconds(100));
        var ended = new TaskCompletionSource();
        brief.TransactionCompleted += (_, _) => ended.SetResult();
        await Task.WhenAny(ended.Task, Task.Delay(TimeSpan.FromMinutes(1)));
        return $"{brief.TransactionInformation.Status}";
    }

    public static string A_static_source_of_events_is_heard()
    {
        using var listener = new Listener();
        listener.EnableEvents(Source.Log, EventLevel.Verbose);
        Source.Log.Happened();
        return $"{listener.Heard}";
    }

    public static string A_static_meter_is_asked_once()
    {
        var measured = 0;
        Gauges.CreateObservableGauge("one", () => 1);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Meter.Name == Gauges.Name)
            {
                self.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, value, _, _) => measured += value);
        listener.Start();
        listener.RecordObservableInstruments();
        return $"{measured}";
    }

    public static string Reflection_lists_only_what_was_written() => string.Join(
        ' ', typeof(Status).GetNestedTypes(Any).Length, typeof(Status).GetMethods(Any).Length,
        typeof(Status).Assembly.GetTypes().Length, typeof(Status).Assembly.DefinedTypes.Count());

    public static string A_finalizer_that_is_waited_for_counts_in_a_static_field()
    {
        Drop();
        GC.Collect();
        GC.WaitForPendingFinalizers();
        return $"{_finalized}";
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Drop() => _ = new Finalized();

    [JsonConverter(typeof(StatusJson))]
    [Newtonsoft.Json.JsonConverter(typeof(StatusNewtonsoft))]
    [TypeConverter(typeof(StatusText))]
    public sealed class Status
    {
        public static readonly Status Paid = new();
    }

    public sealed class StatusJson : JsonConverter<Status>
    {
        private readonly Status _paid = Status.Paid;

        public override Status Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => _paid;

        public override void Write(Utf8JsonWriter writer, Status value, JsonSerializerOptions options) => writer.WriteNumberValue(0);
    }

    public sealed class StatusNewtonsoft : Newtonsoft.Json.JsonConverter<Status>
    {
        private readonly Status _paid = Status.Paid;

        public override Status ReadJson(
            Newtonsoft.Json.JsonReader reader, Type objectType, Status? existingValue, bool hasExistingValue,
            Newtonsoft.Json.JsonSerializer serializer) => _paid;

        public override void WriteJson(Newtonsoft.Json.JsonWriter writer, Status? value, Newtonsoft.Json.JsonSerializer serializer) =>
            writer.WriteValue(0);
    }

    public sealed class StatusText : TypeConverter
    {
        private readonly Status _paid = Status.Paid;

        public override object ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object value) => _paid;
    }

    [EventSource(Name = "Reality")]
    private sealed class Source : EventSource
    {
        public static readonly Source Log = new();

        [Event(1)]
        public void Happened() => WriteEvent(1);
    }

    private sealed class Listener : EventListener
    {
        public int Heard { get; private set; }

        protected override void OnEventWritten(EventWrittenEventArgs eventData) => Heard += eventData.EventId;
    }

    private sealed class Finalized
    {
        ~Finalized() => _finalized++;
    }
}
