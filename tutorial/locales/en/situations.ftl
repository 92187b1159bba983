### The text of each file in situations/. A situation about a disabled guard needs no title and no `.watch`.

situation-01-quiet =
    .title = A healthy cluster
    .story = Three masters with a replica each, and one application that writes ten times a second.
    .watch = what the application notices when you kill a master.
    .question = How long does the application see errors when a master dies?

situation-02-six-strangers =
    .title = Six empty servers
    .story = Six servers are running, but none of them knows about the others.
    .watch = the slot bar while redis-cli --cluster create is running.
    .question = Which of the six become masters?

situation-03-two-of-three-dead =
    .title = Two of three masters are dead
    .story = 7000 and 7001 died at the same moment. Their replicas are running.
    .watch = whether 7003 or 7004 ever takes over.
    .question = How many masters must come back before the cluster can recover?

situation-04-forgotten-once =
    .title = A node is removed on one server only
    .story = 7005 has died and should be removed, but [CLUSTER FORGET was sent to 7000 alone](fact:forget).
    .watch = what 7000 knows about 7005 one minute later.
    .question = Will 7005 return to the node list of 7000?

situation-05-copy-behind =
    .title = A replica is cut off from its master
    .story = The link from 7002 to its replica 7005 is cut, but the application keeps writing to 7002.
    .watch = what happens to the acknowledged writes when you kill 7002.
    .question = How many acknowledged writes survive when 7002 dies?

situation-06-wrong-side =
    .title = A master on the minority side of a partition
    .story = The network is split: 7002 and the application are on one side, all other servers on the other.
    .watch = who owns the slots of 7002 on each side, and which acknowledged writes are lost.
    .question = How long does 7002 keep accepting writes?

situation-07-half-moved =
    .title = A half-migrated slot
    .story = Slot 866 is moving from 7000 to 7002. hello has moved, {"{"}hello{"}"}:2 has not.
    .watch = the replies when you read each key on 7000, and then both with MGET.
    .question = Which reads does 7000 still answer?

situation-08-no-copy =
    .title = A master without a replica
    .story = Three masters and no replicas. 7001 has just died. The others have not noticed yet.
    .watch = whether keys of 7000 and 7002 can still be read, now and ten seconds later.
    .question = Which setting decides whether the other masters keep serving?

situation-09-long-pause =
    .title = A master freezes for ten seconds
    .story = 7001 is frozen, as if its disk were slow or its memory full. It will continue after ten seconds.
    .watch = which role 7001 thinks it has when it resumes.
    .question = Are there two masters for its slots then?

situation-10-lonely-master =
    .title = One master has two replicas, one has none
    .story = 7003 was the replica of 7000, and has died. 7001 has two: 7004 and 7006.
    .watch = which master 7006 follows in the next half minute.
    .question = Which master gives 7000 a replica?

situation-11-two-and-two =
    .title = A partition with two masters on each side
    .story = A partition splits a cluster of four masters into two equal halves.
    .watch = whether either side accepts commands after the node timeout.
    .question = Would three masters have done better?

situation-12-closed-bus-port =
    .title = The client port is open, the bus port is not
    .story = A firewall blocks the bus port of 7006. You tried to add 7006 with CLUSTER MEET.
    .watch = how 7006 appears in the node list of 7000, although MEET returned OK.
    .question = Will 7006 stay in the node list of 7000?

situation-13-asks-too-early =
    .title = A vote request arrives before the FAIL message
    .story = 7002 has died. 7000 told all the others, but its link to 7001 was cut at that moment. 7005 asks for votes.
    .watch = whether 7001 considers 7002 down.
    .question = Why does 7001 not vote for 7005, even though 7002 is dead?

situation-14-two-replicas =
    .title = A master with two replicas fails
    .story = 7002 has [two replicas](fact:equal-replicas). Its machine is about to fail: it loses its network, and crashes a moment later.
    .watch = the writes that 7002 accepts after it loses its network.
    .question = Can an acknowledged write still be lost?

situation-15-two-masters =
    .title = Only two masters
    .story = Two masters, each with a replica. 7001 has just died.
    .watch = whether its replica, 7003, takes over.
    .question = 7003 is running. Why can't it take over?

situation-16-no-vote =
    .title = Replicas cannot vote
    .story = 7005 was told to take over from 7002, and asks all others for a vote.
    .watch = what 7003, a replica, does with the request.
    .question = What would 7003 need before it could vote?

situation-17-missed-rounds =
    .title = A vote request with an old epoch
    .story = 7003 received no messages while 7005 and 7004 took over from their masters. Now 7003 asks for votes.
    .watch = the two epochs that 7005 compares.
    .question = What does 7003 need to know before it can get votes?

situation-18-one-vote-each-round =
    .title = One vote per epoch
    .story = 7003 and 7004 were told to take over, and ask for votes [at the same moment](fact:two-failovers).
    .watch = what a master does with the second request.
    .question = Which of the two becomes a master?

situation-19-still-a-master =
    .title = Voters still see the candidate as a master
    .story = 7005 has just replaced 7002. Right away, 7002 wants to [be the master again](fact:failover-back).
    .watch = which role 7002 has, according to 7001.
    .question = How long should 7002 have waited?

situation-20-master-forgotten =
    .title = A voter does not know the candidate's master
    .story = Someone [made 7000 forget 7002](fact:forget). Now its replica 7005 asks 7000 for a vote.
    .watch = which server is missing from the node list of 7000.
    .question = Does 7005 take over without this vote?

situation-21-back-too-soon =
    .title = Two elections within ten seconds
    .story = 7005 and 7008 are replicas of 7002. 7005 was told to take over, and right after it 7008. But a master [votes only once in ten seconds](fact:one-vote) to replace 7002.
    .watch = how long 7000 would make 7008 wait.
    .question = When should 7008 ask again?

situation-22-slot-moved-away =
    .title = A candidate with an outdated slot map
    .story = Slot 0 has moved from 7000 to 7001. 7003, the replica of 7000, did not hear about that, and [claims the slot](fact:refused-vote).
    .watch = the slot that 7002 objects to, and the two config epochs that it compares.
    .question = What would happen to slot 0 if 7003 got the votes?

situation-23-may-not-take-over =
    .title = A replica that is not allowed to take over
    .story = 7005 is configured with cluster-replica-no-failover yes. 7002 has died.
    .watch = 7005, which has all the data and does not ask for votes.
    .question = What can an operator do now?

situation-24-handover-without-answer =
    .title = A manual failover times out
    .story = 7005 started a manual failover. Then the link to its master 7002 was cut.
    .watch = what 7005 waits for, and [for how long](fact:manual-timeout).
    .question = Why doesn't 7005 take over anyway?

situation-25-heard-by-one =
    .title = Only one master suspects a failure
    .story = The link between 7000 and 7002 is cut. 7000 suspects 7002, but 7001 can still reach 7002.
    .watch = what 7001 does with the failure report from 7000.
    .question = What has to happen before 7002 counts as down?

situation-26-forgotten-for-a-minute =
    .title = The 60-second ban on a forgotten node
    .story = 7000 was told to forget 7005, which is still running. [All the others know it](fact:forget), and keep telling 7000 about it.
    .watch = how long 7000 ignores gossip about 7005.
    .question = Will 7005 be back in the node list of 7000 after two minutes?

situation-27-none-to-spare =
    .title = The migration barrier keeps a replica in place
    .story = 7003, the replica of 7000, has died. 7001 has two replicas, but is configured to keep both.
    .watch = which setting the number of replicas is compared with.
    .question = What happens if 7000 dies next?

situation-28-no-help-while-down =
    .title = No replica migration while the cluster is down
    .story = 7003 has died, and so have 7002 and its only replica, 7005. 7001 could give 7000 one of its replicas, but does not.
    .watch = the first condition that 7004 checks.
    .question = Which server must come back first?

situation-29-majority =
    .title = Why an election needs a majority
    .story = The network is split: 7001 and 7005 are on one side, the others and the application on the other. 7005 is told to take over from 7002, and gets one vote.
    .question = What happens to the application's writes if one vote is enough?

situation-30-late-vote =
    .title = A vote from an earlier election
    .story = 7003 asks for votes while 7002 is frozen. 7002 resumes during the next election, and answers the old request.
    .question = Does that late vote count?

situation-31-disk-first =
    .title = Why a vote is saved to disk first
    .story = 7002 votes for 7004, but its disk is full: it cannot save the vote, exits, and [is started again](fact:vote-after-start). Then 7003 asks for votes in the same epoch.
    .question = Does 7002 remember that it has voted?

situation-32-newer-claim =
    .title = Why the higher config epoch wins
    .story = 7005 has replaced 7002. Then 7002 comes back, and still believes that it owns the slots.
    .question = Who owns the slots in the end?

situation-33-epochs-of-others =
    .title = Why nodes record each other's config epochs
    .story = 7005 and 7002 swap roles, and 7005 takes a higher config epoch.
    .question = Do the other servers record the new config epoch?

situation-34-last-slot-lost =
    .title = A master loses its last slot
    .story = 7002 was frozen for ten seconds, and 7005 took over. Now 7002 resumes.
    .question = What happens to a master that has lost its last slot?

situation-35-new-round =
    .title = Why each election has a new epoch
    .story = 7002 dies, and 7005 takes over. Ten seconds later 7001 dies, and 7004 asks for votes.
    .question = Would 7004 win in the epoch of the previous election?

situation-36-highest-epoch =
    .title = How the highest epoch spreads
    .story = 7000 has a new epoch. Then 7002 dies, and 7005 wants to take over.
    .question = Does 7005 know the new epoch?

situation-37-whose-votes =
    .title = A vote from a master without slots
    .story = 7001 votes for 7003. But 7003 believes that 7001 has no slots.
    .question = Does 7003 count that vote?

situation-38-on-its-way =
    .title = A failover while a slot is moving
    .story = Slot 0 [is moving](fact:replica-knows-move) from 7000 to 7001. Then 7003 takes over from 7000, with all its slots.
    .question = Who owns slot 0, according to 7001?

situation-39-given-up =
    .title = Claiming a slot that was given up
    .story = 7002 has given up slot 16000. 7000 takes it, though its config epoch is lower.
    .question = Do the other servers accept 7000 as the owner?

situation-40-copy-of-a-copy =
    .title = A replica of a replica
    .story = 7005 copies 7004, a master without slots. Then 7004 becomes a replica of 7001.
    .question = Which master does 7005 copy now?

situation-41-keys-left-behind =
    .title = Keys left behind in a lost slot
    .story = 7000 has the key bar. Its slot goes to 7001 without the key, and comes back two seconds later.
    .question = Does the old value of bar reappear?

situation-42-who-tells-it =
    .title = Who corrects an outdated master
    .story = 7002 was frozen while 7005 took over. Now 7002 resumes, and still claims the slots.
    .question = How does 7002 find out that it was replaced?

situation-43-told-twice =
    .title = The same UPDATE arrives twice
    .story = 7002 was frozen while 7005 took over. Now 7002 resumes, and several servers send it an UPDATE message.
    .question = Does 7002 have to apply every UPDATE message?

situation-44-same-epoch =
    .title = Two masters with the same epoch
    .story = The network was split between 7005 and 7006. Both took over from 7002, with the same config epoch. Now the network works again.
    .question = Who owns the slots now?

situation-45-one-steps-up =
    .title = Who resolves an epoch collision
    .story = 7001 and 7002 each take a slot from 7000 at the same moment. Both have the same new config epoch.
    .question = Which of the two has to take a new one?

situation-46-once-is-enough =
    .title = One new epoch for two slots
    .story = 7001 takes over two slots from 7000, one right after the other.
    .question = How many new epochs does it need?

situation-47-false-alarm =
    .title = A master recovers before the vote
    .story = 7005 gets no data from 7002 any more. Then 7002 freezes for three seconds, and 7000 considers it down. When 7005 asks for votes, 7002 works again.
    .question = Is 7002 replaced even though it is healthy?

situation-48-forget-once =
    .title = Is one FORGET enough?
    .story = 7005 has died for good. To remove it, somebody [sends CLUSTER FORGET to 7000](fact:forget), and to no other server.
    .watch = the “Who sees whom” tab: which servers still know 7005, now and a minute later.
    .question = In which version have all servers forgotten 7005 after two minutes?

situation-49-take-over-again =
    .title = The same replica takes over again
    .story = 7005 took over from 7002 for maintenance, and then 7002 became the master again. Now 7005 is [told to take over again](fact:second-failover), twenty seconds after the first time.
    .watch = whether 7005 asks for votes, and how long the writes to 7002 wait.
    .question = In which version is 7005 the master ten seconds later?

situation-50-straight-back =
    .title = Failing back right after a failover
    .story = A script lets 7005 take over from 7002. Half a second later it [tells 7002 to take over again](fact:failover-back). Both commands return OK.
    .watch = whether 7005 pauses its writes for 7002.
    .question = In which version is 7002 the master again ten seconds later?

situation-51-planned-stop =
    .title = A planned shutdown
    .story = The machine of 7002 has to be switched off. A script [sends SHUTDOWN FAILOVER](fact:shutdown-failover) to 7002 and does not read the answer. Three seconds later the power is off.
    .watch = for how long the writes to the slots of 7002 fail.
    .question = In which version do those slots have a working master five seconds after that?

situation-52-two-at-once =
    .title = Two manual failovers at the same time
    .story = To free a machine for maintenance, a script [tells 7004 and 7005 at the same moment](fact:two-failovers) to take over from their masters.
    .watch = in which epoch each of them asks for votes, and what the loser does next.
    .question = In which version are both of them masters ten seconds later?

situation-53-missed-epoch =
    .title = A replica that missed an epoch
    .story = While 7005 could not reach its master, 7002 got a new config epoch, as a master does when it is given a slot. Then 7002 died. 7005 [asks for votes with the old epoch](fact:refused-vote).
    .watch = what the voters send to 7005 after they have refused.
    .question = In which version does the cluster recover without an operator?

situation-54-not-again-yet =
    .title = A second manual failover comes too soon
    .story = These servers behave like Redis 7.0. 7005 took over from 7002, and then 7002 became the master again. Forty seconds after its election, 7005 is [told to take over again](fact:second-failover).
    .watch = what 7005 waits for, while 7002 has paused its writes.
    .question = Will 7005 ask for votes before the five-second timeout?

situation-55-just-started =
    .title = A voter that has just started
    .story = These servers behave like Valkey 9. 7002 is dead, and 7000 has just been restarted. 7005 is told to take over by force, and needs the votes of 7000 and 7001.
    .watch = whether 7000 votes.
    .question = Does 7005 get its two votes?

situation-56-at-once =
    .title = Atomic or key-by-key slot migration
    .story = An application writes two keys of slot 866 with one command. A script first tries to [move the slot in one step](fact:move-slots), then key by key. Where the first try has worked, the later commands find nothing to move.
    .watch = how many writes fail in each version.
    .question = In which version do writes fail?
