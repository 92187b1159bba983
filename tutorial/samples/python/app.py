import itertools, time
from redis.backoff import ExponentialWithJitterBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.retry import Retry

r = RedisCluster(
    startup_nodes=[ClusterNode("127.0.0.1", p) for p in (7000, 7001, 7002)],  # (1)
    # 40 retries, at most a second apart: more than 30 seconds in all
    retry=Retry(ExponentialWithJitterBackoff(base=0.1, cap=1), 40),  # (2)
    socket_timeout=5, socket_connect_timeout=1,  # (3)
)

for n in itertools.count():
    print(n, r.set(f"user:{n}", "Ada"))
    time.sleep(0.1)
