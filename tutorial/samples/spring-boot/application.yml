spring.data.redis:
  cluster.nodes: "127.0.0.1:7000,127.0.0.1:7001,127.0.0.1:7002" # (1)
  # Reload the slot map regularly, so that a retry finds the new master.
  lettuce.cluster.refresh.period: 2s # (2)
  timeout: 5s # (3)
  connect-timeout: 1s # (3)
