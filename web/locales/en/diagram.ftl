### The figures of answers. A role has to fit inside a server: about eight letters.

figure-master = master
figure-replica = replica
figure-sentinel = sentinel
figure-dead = dead
figure-frozen = frozen
figure-seconds = { $seconds } s
figure-cut-from = cut off from { $ports }
figure-cut-off = { $state }, cut off
figure-migrating = migrating { $slot }
figure-disk-full = disk full
figure-cluster-down = cluster down
figure-no-key = no { $name }
figure-no-slots = no slots
figure-slots = { $n ->
    [one] 1 slot
   *[other] { $n } slots
    }
figure-keys = { $n ->
    [one] 1 key
   *[other] { $n } keys
    }
figure-epoch = epoch { $n }
figure-offset = offset { $n }
figure-knows-none = alone
figure-knows =
    knows
    { $ports }
figure-knows-many = knows { $n } others
figure-app = App
figure-app-number = App { $n }
figure-app-counts = { $name }: { $acked } OK, { $errors } failed
figure-app-lost = { $n ->
    [one] 1 acknowledged write lost
   *[other] { $n } acknowledged writes lost
    }
figure-log = { $port } log:
