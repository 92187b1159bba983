### Messages for tutorial/repairs/common.toml.

common--count-files =
    .text = If it has a master or a replica, count the keys in its files: load the copy on a free port (<aof> is its appendonly setting). Ask when it says that it is ready.

common--replica-has-keys =
    .text = The replica must hold keys. One that never synced is empty.
    .otherwise = Once promoted, it would erase the master's keys when the master returns. Follow [repair:start-server]. Continue only if the master's files are gone for good.

common--copy-master =
    .text = If you can reach the master's files, copy them. The master erases them when it returns as a replica.

common--replica-is-current =
    .text = If the replica's link broke long before the master stopped, compare it with those files ([repair:start-server] shows how to get <file-keys>).
    .otherwise = The files are the better copy. Follow [repair:start-server].

common--save-replica =
    .text = Keep a snapshot of the replica. Its next full sync replaces all its data.
    .otherwise = Wait for a save that is running, or free or repair the disk.

common--is-promoted =
    .text = OK only means that the failover has begun. Ask for the role.

common--link-is-up =
    .text = The replica has its link.

common--cluster-is-ok =
    .text = The cluster serves all slots.

common--owns-no-slots =
    .text = The old node ID must own no slots.
