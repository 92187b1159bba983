package demo;

import java.time.Instant;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;

@SpringBootApplication
public class App {
  public static void main(String[] args) throws InterruptedException {
    try (var context = SpringApplication.run(App.class, args)) {
      var redis = context.getBean(StringRedisTemplate.class);
      for (int n = 0; ; n++) {
        set(redis, "user:" + n, "Ada");
        System.out.println(n + " OK");
        Thread.sleep(100);
      }
    }
  }

  // Spring does not retry after a timeout. SET is safe to repeat; INCR is not.
  static void set(StringRedisTemplate redis, String key, String value)
      throws InterruptedException {
    var deadline = Instant.now().plusSeconds(60); // (2)
    while (true) {
      try {
        redis.opsForValue().set(key, value);
        return;
      } catch (DataAccessException e) {
        if (Instant.now().isAfter(deadline)) throw e;
        Thread.sleep(500);
      }
    }
  }
}
