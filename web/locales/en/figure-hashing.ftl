# Figures that compare modulo, a hash ring and slots.

hashing-modulo = Hash modulo { $n } (not Redis Cluster)
hashing-remainder = remainder { $n }
hashing-tiles = Each box is one key. The number is its hash.
hashing-keys-moved = { $n } of { $all } keys have moved. They have an outline.
hashing-ring = { $n ->
        [one] A hash ring (not Redis Cluster)
       *[other] { $n } points for each server (not Redis Cluster)
    }
hashing-arcs = Each server stores the keys on the arc of its colour.
hashing-share-moved = { $percent }% of the keys have moved.
hashing-slot-table = Slots of each master, from 0 to 16383
hashing-slots = { $n } ({ $percent }%)
hashing-slots-moved = Slots with a new owner: { $n } ({ $percent }%)
hashing-heartbeat = One heartbeat, with gossip about three servers
hashing-heartbeat-size = { $slots } slots take { $bitmap } of { $bytes } bytes
hashing-per-master = { $masters } masters would own { $low } or { $high } slots each
hashing-bitmap = one bit for each slot
hashing-rest = everything else
