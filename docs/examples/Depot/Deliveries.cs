namespace Depot;

/// <param name="Id">The same in every repeat of a request.</param>
/// <param name="Amount">How many pieces have come.</param>
public sealed record Delivery(Guid Id, long Amount);

/// <summary>How a node at the ramp reaches the <see cref="Office"/>.</summary>
public sealed class Deliveries(HttpClient http)
{
    public async Task Report(string item, long amount)
    {
        using var answer = await http.PostAsJsonAsync($"deliveries/{item}", new Delivery(Guid.NewGuid(), amount));
        answer.EnsureSuccessStatusCode();
    }

    public Task<long> Total(string item) => http.GetFromJsonAsync<long>($"deliveries/{item}");
}

/// <summary>The endpoints of the one node that books deliveries.</summary>
public sealed class Office(Shelf shelf, Mistake mistake)
{
    /// <summary>A client whose connection is reset cannot know whether its request has arrived, and sends it again.</summary>
    public void Book(string item, Delivery delivery) => shelf.Change<Delivery>(item, booked =>
        mistake != Mistake.RetryAfterReset && booked.Any(one => one.Id == delivery.Id) ? booked : [.. booked, delivery]);

    public long Total(string item) => shelf.Read<Delivery>(item).Sum(one => one.Amount);
}
