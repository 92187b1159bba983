### Messages for tutorial/logs/lines/slots.toml.

slot-migrated-node-shard = Slots have moved from { $old } to { $who }.
marking-slot-stable = Somebody ended the move of a slot (SETSLOT STABLE).
failover-occurred-migration-source = A master was replaced while a slot was moving. The move continues with the new master.
last-slot-migrated-node = The last slot of this master has moved to { $who }. It stays a master, without slots and without a vote.
lost-last-slot-during = The last slot of this master has moved to { $who }, so it becomes a replica of { $who }.
deleting-keys-dirty-slot = This server deletes its keys of slots that another server owns now.
slot-command-refused = While slots were moving, the receiving side rejected the command { $command }: { $why }. The move cannot finish.
slot-job-cancelled = Somebody cancelled a slot migration.
slot-job-failed = A slot migration has failed: { $why }.
slot-job-in-doubt = Slotscope's server does not know whether the target has taken the slots, and accepts no writes for them until it does.
slot-writes-at-risk = The new owner of the slots did not announce itself before this server accepted writes again. Those writes may be lost.
slot-job-broken = A slot migration ended early.
slot-job-done = A slot migration has finished. The slots have their new master.
slot-migration-initiated-through = This master begins to move whole slots to another one. It keeps serving them until the handover.
new-slot-import-job = This master begins to receive whole slots. Clients do not see their keys here until the handover.
slot-job-paused = The slots are almost copied. This server pauses writes for a moment to hand them over.
slot-migration-target-dropped = The transfer of the snapshot has ended. Valkey 9.1 also writes this in jobs that succeed; the line with "finished" has the result.
slot-migration = This is a routine step of an atomic slot migration.
