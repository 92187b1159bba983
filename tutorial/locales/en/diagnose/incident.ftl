### An incident that is rebuilt from logs and replayed in the Lab.

incident-title = Your incident
incident-guessed-label = (guessed)

## Servers. $who is the port in the Lab, $name the server's name in the logs.

incident-master =
    .named = { $who } is { $name }, a master.
    .same-name = { $who } is a master.
    .unnamed = { $who } is a master. The logs do not give its name.
    .added = { $who } is a master that was added to complete the cluster.

incident-replica =
    .named = { $who } is { $name }, a replica of { $master }.
    .same-name = { $who } is a replica of { $master }.
    .unnamed = { $who } is a replica of { $master }. The logs do not give its name.
    .added = { $who } is a replica that was added for { $master }.

## Faults: the opening sentence, and the fact as the logs show it or as it is guessed.

incident-killed =
    .story = This is your cluster, rebuilt from the logs. At second { $seconds }, the Lab kills { $who }.
    .known = The process of { $who } ended. The first sign is at { $time }.
    .guessed = The process of { $who } ended. The logs only show that it was missing at { $time }: it may also have been frozen or isolated.

incident-shutdown =
    .story = This is your cluster, rebuilt from the logs. At second { $seconds }, the Lab stops { $who }.
    .known = { $who } was shut down at { $time }.

incident-isolated =
    .story = This is your cluster, rebuilt from the logs. At second { $seconds }, the Lab isolates { $who }.
    .known = { $who } was running, but could not reach the others. They noticed at { $time }.

incident-frozen =
    .story = This is your cluster, rebuilt from the logs. At second { $seconds }, the Lab freezes { $who }.
    .guessed = { $who } froze. The logs only show that it did not answer at { $time }: the network or its machine may also have failed.

incident-manual-failover =
    .story = This is your cluster, rebuilt from the logs. At second { $seconds }, the Lab tells { $who } to take over.
    .known = { $who } was sent { $command } at { $time }.
    .guessed = { $who } was sent { $command }. It got a vote at { $time }, and no line says that its master was down.

## Other facts

incident-returned = { $who } was back after { $seconds } s.
incident-promoted = { $who } became a master. The first sign is at { $time }.
incident-other-may-win = All replicas have the same data here, so a replica other than { $who } may win.
incident-no-promotion = No line shows that a replica took over. If one does here, something was different in your cluster.
incident-timeout = The node timeout is { $ms } ms, because the others took { $seconds } s to agree on the failure.
incident-timeout-default = The node timeout is { $ms } ms, the default. The logs do not show it.
incident-assumptions = The { $masters } masters share the slots evenly, and follow the rules of Redis 7.0. Your cluster may have more servers and other settings.
incident-more-in-logs = The logs have more failures or failovers than this one: { $n } more. To see another one, paste only its lines.

## Suggested experiments

incident-try-anything = What could have changed the result? Change something before the failure. The logged events still happen.
incident-try-shorter-timeout = Would a shorter node timeout have helped? Try it under Settings, before the failure.
incident-try-longer-timeout = Would a longer node timeout have avoided this? Try it under Settings, before the failure.
incident-try-manual-failover = Would a manual failover have helped? Let { $who } take over before the failure.
incident-try-replica = Would one more replica have helped? Give { $who } one under Cluster, before the failure.
incident-try-majority = What if one of them had been a replica? Let its replica take over before the failure.
