namespace ActorLab.RedisServer;

/// <summary>A value of Redis' protocol, in version 2 or 3. Each character of a text stands for one byte.</summary>
internal sealed record Resp(char Kind, string? Text = null, Resp[]? Items = null)
{
    public static readonly Resp Ok = new('+', "OK");

    public bool IsError => Kind == '-';

    public bool IsNull => Kind == '_' || (Text is null && Items is null);

    /// <summary>The texts in it, at any depth.</summary>
    public string[] Texts => Items is null ? [Text ?? ""] : [.. Items.SelectMany(item => item.Texts)];

    public static Resp Error(string text) => new('-', text.ReplaceLineEndings(" "));

    public static Resp Bulk(string text) => new('$', text);

    public static Resp Number(long number) => new(':', $"{number}");

    public static Resp List(params IEnumerable<Resp> items) => new('*', Items: [.. items]);

    public static Resp Command(params IEnumerable<string> words) => List(words.Select(Bulk));

    public static Resp? Parse(ReadOnlySpan<char> input) => Read(ref input);

    /// <summary>Takes one value from the start of the input.</summary>
    /// <returns>Null, with the input unchanged, if the value is not complete.</returns>
    public static Resp? Read(ref ReadOnlySpan<char> input)
    {
        var end = input.IndexOf("\r\n");
        if (end < 0)
        {
            return null;
        }

        var value = new Resp(input[0], input[Math.Min(1, end)..end].ToString());
        var rest = input[(end + 2)..];
        if (value.Kind is '$' or '=' or '*' or '%' or '~' or '>')
        {
            var count = int.Parse(value.Text!, System.Globalization.CultureInfo.InvariantCulture);
            value = count < 0 ? new(value.Kind) : ReadBody(value.Kind, count, ref rest);
        }

        if (value is not null)
        {
            input = rest;
        }

        return value;
    }

    public override string ToString() => this switch
    {
        { Items: { } items } => $"{Kind}{(Kind == '%' ? items.Length / 2 : items.Length)}\r\n{string.Concat<Resp>(items)}",
        { Text: null } => $"{Kind}-1\r\n",
        { Kind: '$' or '=', Text: { } text } => $"{Kind}{text.Length}\r\n{text}\r\n",
        _ => $"{Kind}{Text}\r\n",
    };

    private static Resp? ReadBody(char kind, int count, ref ReadOnlySpan<char> rest)
    {
        if (kind is '$' or '=')
        {
            if (rest.Length - 2 < count)
            {
                return null;
            }

            var text = rest[..count].ToString();
            rest = rest[(count + 2)..];
            return new(kind, text);
        }

        var items = new List<Resp>();
        while (items.Count < (kind == '%' ? count * 2 : count))
        {
            if (Read(ref rest) is not { } item)
            {
                return null;
            }

            items.Add(item);
        }

        return new(kind, Items: [.. items]);
    }
}
