//! Keeps writing through a failover.

use redis::{AsyncTypedCommands, cluster::ClusterClient};
use tokio::time::{Duration, Instant, sleep};

#[tokio::main]
async fn main() -> redis::RedisResult<()> {
    let seeds = [7000, 7001, 7002].map(|port| ("127.0.0.1", port)); // (1)
    let client = ClusterClient::builder(seeds)
        .response_timeout(Duration::from_secs(5)) // (3)
        .overall_response_timeout(Some(Duration::from_secs(5))) // (3)
        .build()?;
    let mut redis = client.get_async_connection().await?;

    for n in 0.. {
        let deadline = Instant::now() + Duration::from_secs(60); // (2)
        // SET is safe to repeat; INCR is not.
        while let Err(error) = redis.set(format!("user:{n}"), "Ada").await {
            if Instant::now() > deadline {
                return Err(error);
            }
            sleep(Duration::from_millis(500)).await;
            // A timeout does not reload the slot map. A new connection does.
            redis = client.get_async_connection().await.unwrap_or(redis);
        }
        println!("{n} OK");
        sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}
