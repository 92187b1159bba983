import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "ioredis";

const seeds = [7000, 7001, 7002].map((port) => ({ host: "127.0.0.1", port })); // (1)
const redis = new Cluster(seeds, {
  maxRedirections: 100, // (2)
  retryDelayOnFailover: 500, retryDelayOnClusterDown: 500, // (2)
  redisOptions: { socketTimeout: 5000, connectTimeout: 1000 }, // (3)
});
redis.on("error", (e) => console.error(e.message, e.lastNodeError?.message));

for (let n = 0; ; n++) {
  console.log(n, await redis.set(`user:${n}`, "Ada"));
  await sleep(100);
}
