## The navigation bar

nav-answers = Answers
nav-drills = Drills
nav-your-cluster = Your cluster
nav-teach = For teachers
nav-install = Install
nav-glossary = Glossary
nav-search = Search, or paste an error

## The share menu

share-menu = Share
share-link = Link
share-link-about = Opens what you see now
share-embed = Embed
share-embed-about = A live figure for a blog or wiki
share-picture = Picture
share-picture-about = For slides and papers
share-copy = Copy
share-copy-picture = Copy picture
share-more = More formats
share-failed = The browser did not allow that. Copy the selected text yourself, or save the picture as SVG.

## Titles and descriptions of pages

title-start = Learn Redis and Valkey Cluster by breaking one
title-course = Redis and Valkey Cluster course
title-situations = Redis Cluster failure scenarios
title-lab = Redis Cluster simulator
title-explain = Explain a Redis log
title-repairs = Redis Cluster repair procedures
title-embed = A live Redis Cluster
title-not-found = Page not found
about-start = A whole Redis or Valkey Cluster runs in your browser. Kill a master, split the network, and see why each server does what it does.
about-course = Short interactive lessons on hash slots, MOVED and ASK, resharding, lost writes and failover. Guess first, then watch a cluster do it.
about-situations = Prepared runs of a Redis Cluster: failovers, partitions, lost writes and refused votes. Each opens just before the moment that matters.
about-lab = Build a Redis or Valkey Cluster in your browser. Kill servers, cut links, move slots, rewind, and ask any server why it did that.
about-explain = Paste a Redis or Valkey log, an error or CLUSTER NODES, and read what happened and what to check. Nothing leaves your browser.
about-embed = This figure is a simulated cluster that runs in your browser.

## The start page. Line breaks are shown.

start-headline =
    Learn Redis Cluster
    and Valkey Cluster
    by breaking one.
start-note =
    Takes one minute.
    Nothing to install.
start-loading = Starting the simulator…
start-role-dead = dead
start-role-master = master
start-role-replica = replica
start-replica = A replica keeps a copy
start-replica-more = and is ready to take over.
start-master = A master owns a third of the keys.
start-master-more = 7000 is its port.
overview = What you can do here
overview-course-action = Take the course
overview-course-note = Eight core lessons in 90 minutes
overview-course-title = Guess first. Then watch.
overview-course-text = Eight short lessons take you from the first key to a failover. More are there when you need them. If you know GET and SET, you can start.
overview-course-link = See all { $lessons } lessons
overview-answers-action = Look up an answer
overview-answers-note = Questions and error messages
overview-answers-title = Came with a question?
overview-answers-text = Each page gives the short answer first, then a run that shows it. The common cluster errors have pages, too.
overview-answers-link = Browse all answers
overview-lab-action = Experiment in the Lab
overview-lab-note = Your own failures, with rewind
overview-lab-title = Run your own experiment.
overview-lab-text = Split the network, or move slots under load. Rewind, and ask any server why it did that. Or start from one of { $situations } ready-made situations.
overview-lab-link = Open the Lab
overview-drills-action = Practise being on call
overview-drills-note = { $drills } alerts to investigate
overview-drills-title = An alert and a terminal.
overview-drills-text = There is no picture to help you. Find the cause and fix it. Afterwards you see what each of your commands did.
overview-drills-link = Start a drill
overview-cluster-title = Understand your log.
overview-cluster-text = Or paste CLUSTER NODES and break a copy of your cluster. Nothing leaves your browser.
overview-cluster-link = Explain my log
overview-teach-title = Let the whole room guess.
overview-teach-text = Students join on their phones. You get speaker's notes and plans for 10, 45 and 90 minutes.
overview-teach-link = Teach with Slotscope
overview-install-title = Run it as real processes.
overview-install-text = One program, and it works offline. redis-cli and your client library connect as usual.
overview-install-link = Install Slotscope
overview-licence = Open source, MIT or Apache 2.0. Not affiliated with Redis or Valkey.
