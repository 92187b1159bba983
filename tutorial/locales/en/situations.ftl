### The text of each file in situations/. A situation about a disabled guard needs no title and no `.watch`.

situation-01-quiet =
    .title = A cluster at work
    .story = Three masters with a replica each, and one application that writes ten times a second.
    .watch = what the application notices when you kill a master.
    .question = How long does the application see errors when a master dies?

situation-02-six-strangers =
    .title = Six empty servers
    .story = They are running, but none of them knows about the others.
    .watch = the bar of slots while this command runs: redis-cli --cluster create.
    .question = Which of the six become masters?

situation-03-two-of-three-dead =
    .title = Two of three masters are dead
    .story = 7000 and 7001 died together. Their replicas are alive.
    .watch = whether 7003 or 7004 ever takes over.
    .question = How many masters must come back before anything moves?

situation-04-forgotten-once =
    .title = Forgotten by one node only
    .story = 7005 has died and was to be removed, but [CLUSTER FORGET was sent to 7000 alone](fact:forget).
    .watch = what 7000 knows about 7005 one minute later.
    .question = Will 7005 stay forgotten?

situation-05-copy-behind =
    .title = A replica that heard nothing
    .story = The link from 7002 to its replica 7005 is cut, but the application keeps writing to 7002.
    .watch = the writes that already have an OK when you kill 7002.
    .question = How many writes with an OK survive when its master dies?

situation-06-wrong-side =
    .title = A master on the wrong side
    .story = The network is split: 7002 and the application are on one side, all other servers on the other.
    .watch = who owns the slots of 7002 on either side, and which OKs count in the end.
    .question = How long does 7002 keep saying OK?

situation-07-half-moved =
    .title = A slot halfway between two servers
    .story = Slot 866 is moving from 7000 to 7002. hello has moved, {"{"}hello{"}"}:2 has not.
    .watch = the answers when you ask 7000 for either key, and for both with MGET.
    .question = Which reads does 7000 still answer?

situation-08-no-copy =
    .title = A master without a replica
    .story = Three masters and no replicas. 7001 has just died. The others have not noticed yet.
    .watch = whether keys of 7000 and 7002 can still be read, now and ten seconds later.
    .question = Which setting decides whether the other masters keep serving?

situation-09-long-pause =
    .title = A master that stops for ten seconds
    .story = 7001 is frozen, as if its disk were slow or its memory full. It will continue after ten seconds.
    .watch = what 7001 thinks it is when it wakes up.
    .question = Are there two masters for its slots then?

situation-10-lonely-master =
    .title = One master has two replicas, one has none
    .story = 7003 was the replica of 7000, and has died. 7001 has two: 7004 and 7006.
    .watch = which master 7006 follows in the next half minute.
    .question = Which master gives 7000 a replica?

situation-11-two-and-two =
    .title = Four masters, two on each side
    .story = The network splits a cluster of four masters down the middle.
    .watch = whether either side accepts commands after the node timeout.
    .question = Would three masters have done better?

situation-12-closed-bus-port =
    .title = The client port is open, the bus port is not
    .story = A firewall blocks the bus port of 7006. You introduced 7006 anyway.
    .watch = what 7000 says about 7006, although MEET said OK.
    .question = What will be left of 7006 in the list of 7000?

situation-13-asks-too-early =
    .title = A replica asks before the others know
    .story = 7002 has died. 7000 told all the others, but its link to 7001 was cut at that moment. 7005 asks for votes.
    .watch = what 7001 knows of 7002.
    .question = Why does 7001 not vote for 7005, even though 7002 is dead?

situation-14-two-replicas =
    .title = Two replicas, and the machine fails
    .story = 7002 has [two replicas](fact:equal-replicas). Its machine is about to fail: first the network, and a moment later all of it.
    .watch = the writes that 7002 accepts in that moment.
    .question = Can a write that got an OK still get lost?

situation-15-two-masters =
    .title = Only two masters
    .story = Two masters, each with a replica. 7001 has just died.
    .watch = whether its replica, 7003, takes over.
    .question = The replica is there. What is missing?

situation-16-no-vote =
    .title = It has no vote
    .story = 7005 was told to take over from 7002, and asks all others for a vote.
    .watch = what 7003, a replica, does with the request.
    .question = What would give 7003 a vote?

situation-17-missed-rounds =
    .title = That round is over
    .story = 7003 heard nobody while 7005 and 7004 took over from their masters. Now it asks for votes itself.
    .watch = the two numbers that 7005 compares.
    .question = What should 7003 have heard before it asked?

situation-18-one-vote-each-round =
    .title = One vote in a round
    .story = 7003 and 7004 were told to take over, and ask for votes [at the same moment](fact:two-failovers).
    .watch = what a master does with the second request.
    .question = Which of the two becomes a master?

situation-19-still-a-master =
    .title = Replaced, and nobody knows yet
    .story = 7005 has just replaced 7002. Right away, 7002 wants to [be the master again](fact:failover-back).
    .watch = what 7001 believes of 7002.
    .question = How long should 7002 have waited?

situation-20-master-forgotten =
    .title = I do not know your master
    .story = Someone [made 7000 forget 7002](fact:forget). Now its replica 7005 asks 7000 for a vote.
    .watch = the list of 7000: who is missing?
    .question = Does 7005 take over without this vote?

situation-21-back-too-soon =
    .title = Not twice in ten seconds
    .story = 7005 and 7008 are replicas of 7002. 7005 was told to take over, and right after it 7008. But a master [votes only once in ten seconds](fact:one-vote) about 7002.
    .watch = how long 7000 would make 7008 wait.
    .question = When should 7008 ask again?

situation-22-slot-moved-away =
    .title = One of your slots has moved
    .story = Slot 0 has moved from 7000 to 7001. 7003, the replica of 7000, did not hear about that, and [claims the slot](fact:refused-vote).
    .watch = the slot that 7002 names, and its two numbers.
    .question = What would happen to slot 0 if 7003 got the votes?

situation-23-may-not-take-over =
    .title = A replica that is not allowed to take over
    .story = 7005 is configured with cluster-replica-no-failover yes. 7002 has died.
    .watch = 7005, which has all the data and does not ask for votes.
    .question = What can an operator do now?

situation-24-handover-without-answer =
    .title = A handover that gets no answer
    .story = 7005 asked 7002 to hand over. Then the link between them was cut.
    .watch = what 7005 waits for, and [for how long](fact:manual-timeout).
    .question = Why does it not simply take over?

situation-25-heard-by-one =
    .title = One suspects it, one hears it
    .story = The link between 7000 and 7002 is cut. 7000 suspects 7002, but 7001 can still hear it.
    .watch = what 7001 makes of what 7000 says.
    .question = What has to happen before 7002 counts as down?

situation-26-forgotten-for-a-minute =
    .title = Forgotten for a minute
    .story = 7000 was told to forget 7005, which is still running. [All the others know it](fact:forget), and keep telling 7000 about it.
    .watch = how long 7000 ignores them.
    .question = Will 7005 be in its list again after two minutes?

situation-27-none-to-spare =
    .title = No replica to spare
    .story = 7003, the replica of 7000, has died. 7001 has two replicas, but was told to keep both.
    .watch = the number that its replicas compare theirs with.
    .question = What is the price if 7000 dies next?

situation-28-no-help-while-down =
    .title = No help while the cluster is down
    .story = 7003 has died, and so have 7002 and its only replica, 7005. 7001 could give 7000 one of its replicas, but does not.
    .watch = the first thing that 7004 asks itself.
    .question = What must come back first?

situation-29-majority =
    .title = Why an election needs a majority
    .story = The network is split: 7001 and 7005 are on one side, the others and the application on the other. 7005 is told to take over from 7002, and gets one vote.
    .question = What happens to the application's writes if one vote is enough?

situation-30-late-vote =
    .title = A vote from an earlier round
    .story = 7003 asks for votes while 7002 is frozen. 7002 wakes up in the next round, and votes in the previous one.
    .question = Does that late vote count?

situation-31-disk-first =
    .title = Why a vote is saved to disk first
    .story = 7002 votes for 7004, but its disk is full: it cannot write that down, dies, and [is started again](fact:vote-after-start). Then 7003 asks for votes in the same epoch.
    .question = Does 7002 remember that it has voted?

situation-32-newer-claim =
    .title = Why the higher config epoch wins
    .story = 7005 has replaced 7002. Then 7002 comes back, and still believes that it owns the slots.
    .question = Who owns the slots in the end?

situation-33-epochs-of-others =
    .title = Remembering the epochs of others
    .story = 7005 and 7002 change places, and 7005 takes a higher config epoch.
    .question = Do the others remember it?

situation-34-last-slot-lost =
    .title = A master loses its last slot
    .story = 7002 was frozen for ten seconds, and 7005 took over. Now 7002 continues.
    .question = What happens to a master that has lost its last slot?

situation-35-new-round =
    .title = Why each election has a new epoch
    .story = 7002 dies, and 7005 takes over. Ten seconds later 7001 dies, and 7004 asks for votes.
    .question = Would 7004 win in the epoch of the election before?

situation-36-highest-epoch =
    .title = How the highest epoch spreads
    .story = 7000 has a new epoch. Then 7002 dies, and 7005 wants to take over.
    .question = Has 7005 heard of the new epoch?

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
    .question = Do the others believe 7000?

situation-40-copy-of-a-copy =
    .title = A replica of a replica
    .story = 7005 copies 7004, a master without slots. Then 7004 becomes a replica of 7001.
    .question = Which master does 7005 copy now?

situation-41-keys-left-behind =
    .title = Keys left behind in a lost slot
    .story = 7000 has the key bar. Its slot goes to 7001 without the key, and comes back two seconds later.
    .question = Is the old bar there again?

situation-42-who-tells-it =
    .title = Who corrects an outdated master
    .story = 7002 was frozen while 7005 took over. Now it continues, and still claims the slots.
    .question = Who tells it?

situation-43-told-twice =
    .title = The same UPDATE arrives twice
    .story = 7002 was frozen while 7005 took over. Now it continues, and several servers tell it the news.
    .question = Does it have to hear it more than once?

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
    .story = 7005 has died for good. To remove it, somebody [sends CLUSTER FORGET to 7000](fact:forget), and to nobody else.
    .watch = the Matrix tab: who still knows 7005, at once and a minute later.
    .question = On which side has everybody forgotten 7005 after two minutes?

situation-49-take-over-again =
    .title = The same replica takes over again
    .story = 7005 took over from 7002 for some maintenance, and handed back. Now it is [told to take over again](fact:second-failover), twenty seconds after the first time.
    .watch = whether 7005 asks for votes, and how long the writes to 7002 wait.
    .question = On which side is 7005 the master ten seconds later?

situation-50-straight-back =
    .title = Straight back
    .story = A script lets 7005 take over from 7002. Half a second later it [tells 7002 to take its place back](fact:failover-back). Both commands are answered with OK.
    .watch = whether 7005 pauses its writes for 7002.
    .question = On which side is 7002 the master again ten seconds later?

situation-51-planned-stop =
    .title = A planned stop
    .story = The machine of 7002 has to be switched off. A script [sends SHUTDOWN FAILOVER](fact:shutdown-failover) to 7002 and does not read the answer. Three seconds later the power is off.
    .watch = for how long the writes to the slots of 7002 fail.
    .question = On which side do those slots have a working master five seconds after that?

situation-52-two-at-once =
    .title = Two handovers at once
    .story = To empty a machine quickly, a script [tells 7004 and 7005 at the same moment](fact:two-failovers) to take over from their masters.
    .watch = in which epoch each of them asks for votes, and what the loser does next.
    .question = On which side are both of them masters ten seconds later?

situation-53-missed-epoch =
    .title = A replica that missed an epoch
    .story = While 7005 could not hear its master, 7002 got a new config epoch, as a master does when it is given a slot. Then 7002 died. 7005 [asks for votes with the old epoch](fact:refused-vote).
    .watch = what the voters send to 7005 after they have refused.
    .question = On which side does the cluster recover without a person?

situation-54-not-again-yet =
    .title = Not again yet
    .story = These servers behave like Redis 7.0. 7005 took over from 7002 and handed back. Forty seconds after its election it is [told to take over again](fact:second-failover).
    .watch = what 7005 waits for, while 7002 has paused its writes.
    .question = Will 7005 ask for votes before the five seconds are over?

situation-55-just-started =
    .title = A voter that has just started
    .story = These servers behave like Valkey 9. 7002 is dead, and 7000 has just been restarted. 7005 is told to take over by force, and needs the votes of 7000 and 7001.
    .watch = what 7000 answers.
    .question = Does 7005 get its two votes?

situation-56-at-once =
    .title = Slots move at once
    .story = An application writes two keys of slot 866 with one command. A script first tries to [move the slot in one step](fact:move-slots), then key by key. Where the first try has worked, the later commands find nothing to move.
    .watch = how many errors each side counts.
    .question = On which side do writes fail?
