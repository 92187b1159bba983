using StackExchange.Redis;

var options = ConfigurationOptions.Parse(
    "127.0.0.1:7000,127.0.0.1:7001,127.0.0.1:7002"); // (1)
options.AsyncTimeout = 5000; // (3)
// Check the servers regularly, so that a retry finds the new master.
options.ConfigCheckSeconds = 2;
options.KeepAlive = 2;
var redis = (await ConnectionMultiplexer.ConnectAsync(options)).GetDatabase();

for (var n = 0; ; n++)
{
    Console.WriteLine($"{n} {await Set($"user:{n}", "Ada")}");
    await Task.Delay(100);
}

// SET is safe to repeat; INCR is not.
async Task<bool> Set(string key, string value)
{
    var deadline = DateTime.UtcNow.AddSeconds(60); // (2)
    while (true)
    {
        try { return await redis.StringSetAsync(key, value); }
        catch (Exception e)
            when (e is RedisException or TimeoutException or TaskCanceledException)
        {
            if (DateTime.UtcNow > deadline) throw;
            await Task.Delay(500);
        }
    }
}
