import io.lettuce.core.*;
import io.lettuce.core.cluster.*;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.time.*;
import java.util.stream.Stream;

public class App {
  public static void main(String[] args) throws InterruptedException {
    var client = RedisClusterClient.create(Stream.of(7000, 7001, 7002) // (1)
        .map(port -> RedisURI.Builder.redis("127.0.0.1", port)
            .withTimeout(Duration.ofSeconds(5)).build()).toList()); // (3)
    // Reload the slot map regularly, so that a retry finds the new master.
    client.setOptions(ClusterClientOptions.builder()
        .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
            .enablePeriodicRefresh(Duration.ofSeconds(2)).build()).build()); // (2)
    var redis = client.connect().sync();

    for (int n = 0; ; n++) {
      System.out.println(n + " " + set(redis, "user:" + n, "Ada"));
      Thread.sleep(100);
    }
  }

  // Lettuce does not retry after a timeout. SET is safe to repeat; INCR is not.
  static String set(RedisClusterCommands<String, String> redis,
      String key, String value) throws InterruptedException {
    var deadline = Instant.now().plusSeconds(60); // (2)
    while (true) {
      try {
        return redis.set(key, value);
      } catch (RedisException e) {
        if (Instant.now().isAfter(deadline)) throw e;
        Thread.sleep(500);
      }
    }
  }
}
