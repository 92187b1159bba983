# Messages of the whole page. Commands, flags, error strings and log lines are never translated.

screens = Site sections
keys = Keyboard shortcuts
close = Close
theme-to-dark = Dark mode
theme-to-light = Light mode
typed-copy = These are all the commands of this lesson, including those that failed. Read them before you run them.
share-own = Copy it anyway
share-all = { $n ->
    [one] Copy it with the other run
   *[other] Copy it with the { $n } other runs
  }
lesson-n = Lesson { $n }
menu = More
start-over = Restart this lesson
minutes = { $n } minutes
run-title = About this run
announce = { $seconds } seconds. { $what }
situations = Situations
versions-menu = Differences between versions
to-wall = Show on a projector
to-desk = Leave the projector view
attach = Watch a real cluster

notice-link-old = This link comes from another version of Slotscope and cannot be opened here. You see a new run instead.
notice-link-damaged = This link is damaged and cannot be opened. You see a new run instead. Ask the sender to copy the link again.
notice-from-drill = This is the cluster of your last drill, with its faults and your commands. For a healthy cluster, start over.
notice-link-differs = This link comes from another version of Slotscope. In this version, the run turns out differently.
notice-link-partial = { $n ->
    [0] This link is damaged. Only the starting point could be restored, none of the actions.
    [one] This link is damaged. Only the starting point and the first action could be restored.
   *[other] This link is damaged. Only the starting point and the first { $n } actions could be restored.
  }
notice-quiet = Nothing will change in the next minute unless you do something.
notice-lines-copied = Copied all the commands of this lesson, including those that failed.
notice-copied = Link copied. It opens this run at this moment.
notice-copied-with = { $n ->
    [one] Link copied. It opens this run at this moment, and contains one other run.
   *[other] Link copied. It opens this run at this moment, and contains { $n } other runs.
  }
notice-addresses = Not copied yet: this link will contain the addresses and node IDs of your own cluster. Send it only to people who are allowed to see them.
notice-not-copied = Nothing was copied: this browser does not allow it. Select this text and copy it yourself:
notice-lesson-missing = The lesson could not be loaded. Reload the page to try again. ({ $error })
notice-not-kept = This browser cannot save your progress for the next visit. Everything else works.
notice-progress-old = Your progress in this lesson was saved by an older version and cannot be read. The lesson starts over.
notice-core = The simulated cluster could not start. Reload the page. ({ $error })
notice-text-copied = The text is in the clipboard.
notice-saved = No link was copied: this run is too long for one. It was saved as a file instead. To open it, go to “About this run” in the menu (•••).

explain = Explain a log
explain-title = What is wrong with my cluster?
explain-hint = Paste server logs, the output of CLUSTER NODES or INFO, or a client error, or drop the files here. They never leave your browser.
explain-choose = Choose files
explain-clear = Remove all
explain-text = Pasted text
explain-reading = Reading …
explain-lines = Lines read: { $n }
explain-left-out = Lines that are not listed: { $n }
explain-failed = The logs could not be read. Reload the page, and choose them again. ({ $error })
explain-stage = Replay it in the Lab

incident-facts = What is known, and what is guessed
incident-known = Known from your logs
incident-guessed = Guessed
incident-back = Back to your logs

map-begin = Start with lesson 1
map-go-on = Continue with lesson { $n }
map-again = Repeat lesson { $n }
map-drills = You get an alert and a terminal. Find the cause and repair the cluster.

luggage = Your progress in lessons and drills is saved in this browser only. To transfer it to another browser:
luggage-link = Copy a link
luggage-file = Save a file
luggage-open = Open a file
luggage-copied = Link copied. Open it in the other browser: it adds your progress to what is there.
luggage-saved = Saved as a file. In the other browser, choose “Open a file” at the bottom of this page.
luggage-added = Progress added. Your earlier progress in this browser is still here.
luggage-damaged = This link or file is incomplete, or holds no progress that this version can read. Nothing was changed. Copy or save it again.
luggage-empty = There is no progress in this browser yet.

change-vote-refused-master-up = if this voter had considered { $other } down (FAIL) before the request came
change-vote-refused-already-voted = if this request had come before the other one, or in a later epoch
change-vote-refused-epoch-behind = if { $subject } had known the newer epoch before it asked
change-vote-refused-too-soon = if the request came after 2 × node timeout
change-vote-refused-stale-claim = if { $subject } had known who owns these slots now
change-failure-not-failed-no-quorum = one more report from a master with slots
change-failure-not-failed-not-pfail-here = if { $subject } did not answer this server either
change-failure-not-suspected = if { $subject } did not reply for the rest of the node timeout
change-election-waits-master-not-fail = a majority of masters that consider its master down
change-election-waits-delay = waiting until the election delay is over
change-election-waits-votes = votes of more than half of the masters
change-election-waits-data-age = a larger cluster-replica-validity-factor
change-serving-fail = an owner for every slot, and a majority of masters that can be reached

own-found = { $masters ->
    [one] 1 master
   *[other] { $masters } masters
  }, { $replicas ->
    [one] 1 replica
   *[other] { $replicas } replicas
  }, { $slots } slots
own-down = { $n ->
    [one] { $ports } is down
   *[other] { $ports } are down
  }
own-suspected = The Lab treats suspected servers (fail?) as dead.
own-nothing = There is no node in this text. Run the command and paste its complete output.

note-election-won = Only replicas of { $other } may ask for votes. The one with the most data asks first.
note-election-rank-worse = A replica with more data goes first. Since Valkey 8, so does one with as much data and a smaller node ID.
note-election-won-with-old-votes = This claim carries the old epoch, so the other nodes do not accept it. Valkey 8 and later hold a new election instead.
note-vote-refused-already-voted = Its vote in this epoch went to { $other }.

did-manage-reshard = slots moved
did-manage-create = cluster created
did-manage-add-node = server added
did-manage-del-node = server removed
did-manage-rebalance = slots rebalanced

wall-client = Keys in the slots of the dead server can be neither read nor written.
wall-pfail = The server did not reply within the node timeout. It counts as down once a majority agrees.
wall-fail = A replica of { $subject } can ask for votes now. Until one has won, all servers reject requests.
wall-elected = It tells the others that it owns the slots now, and all servers accept requests again.
wall-say-kill = { $who } is dead.
wall-kill = What will the others do?
wall-say-restart = { $who } is running again.
wall-restart = Is it a master again?
wall-say-client = The application gets an error.
wall-say-fail = A majority of the masters agrees: { $subject } is down (FAIL).
wall-election = Each master has one vote. The replica needs a majority.
wall-demoted = An old master that comes back becomes a replica of the new one.

repairs = Repair procedures
repairs-lead = What to check first, the commands, and what can be lost. Tests follow each procedure on Redis 7.0, Redis 8.8 and Valkey 9.1.
repairs-unknown = There is no procedure at this address. Choose one from the list.
repairs-all = All repair procedures
