namespace Shop;

/// <summary>The client of the payment provider, which charges once for each idempotency key.</summary>
public sealed class Payments(HttpClient http, Mistake mistake)
{
    private const int Attempts = 3;

    /// <summary>A request without an answer may have been charged. So it is sent again with the same key.</summary>
    /// <returns>The provider's receipt.</returns>
    public async Task<string> Charge(long order)
    {
        var key = Guid.NewGuid();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                using var request = new HttpRequestMessage(HttpMethod.Post, $"https://payments.example/charges/{order}");
                request.Headers.Add("Idempotency-Key", $"{(mistake == Mistake.ChargedTwice ? Guid.NewGuid() : key)}");
                using var answer = await http.SendAsync(request);
                return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
            }
            catch (Exception e) when (e is HttpRequestException or TaskCanceledException && attempt < Attempts)
            {
                await Task.Delay(100 * attempt);
            }
        }
    }
}
