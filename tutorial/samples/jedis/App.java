import java.time.*;
import java.util.Set;
import redis.clients.jedis.*;
import redis.clients.jedis.exceptions.*;

public class App {
  public static void main(String[] args) throws InterruptedException {
    var seeds = Set.of(new HostAndPort("127.0.0.1", 7000), // (1)
        new HostAndPort("127.0.0.1", 7001), new HostAndPort("127.0.0.1", 7002)); // (1)
    var config = DefaultJedisClientConfig.builder()
        .socketTimeoutMillis(5000).connectionTimeoutMillis(1000).build(); // (3)
    var redis = RedisClusterClient.builder().nodes(seeds).clientConfig(config)
        .maxAttempts(40).maxTotalRetriesDuration(Duration.ofSeconds(60)).build(); // (2)

    for (int n = 0; ; n++) {
      System.out.println(n + " " + set(redis, "user:" + n, "Ada"));
      Thread.sleep(100);
    }
  }

  // Jedis does not retry after CLUSTERDOWN. SET is safe to repeat; INCR is not.
  static String set(RedisClusterClient redis, String key, String value)
      throws InterruptedException {
    var deadline = Instant.now().plusSeconds(60); // (2)
    while (true) {
      try {
        return redis.set(key, value);
      } catch (JedisClusterException | JedisClusterOperationException e) {
        if (Instant.now().isAfter(deadline)) throw e;
        Thread.sleep(500);
      }
    }
  }
}
