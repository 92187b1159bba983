### Messages for tutorial/repairs/close-slot.toml.

close-slot =
    .title = Finish a half-moved slot
    .when = A slot is still marked as migrating or importing, or some of its keys are on a master that does not own it. Do not just clear the marks with STABLE. On Redis 8.8, redis-cli --cluster fix can print OK and leave keys behind; these steps work there too.
    .placeholders = <source> is the master that owns <slot> now, <target> the other master that has a mark or keys of it. Redis 8.8 shows stranded keys only in DBSIZE, so take the master that the slot was moving to or from.
    .loss = No keys. Of a key that is on both servers, the value that you delete. A key that was deleted while its twin was stranded comes back.

close-slot--agree =
    .text = Stop any resharding tool. Both masters must be running, and all servers must agree on the owner.
    .otherwise = Wait a few seconds and ask again. For a stopped master, follow [repair:start-server] first.

close-slot--mark =
    .text = Set both marks, the target's first. Only now does Redis 8.8 count the target's keys of this slot.

close-slot--migrate =
    .text = Move the keys. With a password, put AUTH and the password before KEYS.
    .otherwise = BUSYKEY means that a key is on both servers. Read both values (on the target, after ASKING), delete the wrong one, and continue.

close-slot--assign =
    .text = Only when no key is left, assign the slot, on the target first.

close-slot--is-closed =
    .text = No slot is open, and all servers agree.
