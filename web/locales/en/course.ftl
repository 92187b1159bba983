## The course map

course-title = Redis and Valkey Cluster, step by step
course-lead = Start with the { $n } core lessons, about { $minutes } minutes. Then pick what you need.
course-tabs = Lessons and situations
course-lessons = Lessons
course-core = Core
course-optional = Optional
course-part-keys = Keys and slots
course-part-change = Change and failure
course-part-application = In your application
course-part-failover = Inside a failover
course-part-operations = Running a cluster
course-part-design = Design and deployment
course-part-other = More lessons
course-begun = Screen { $n } of { $of }
course-passed = ✓ Done
course-helped = ✓ Done, with a hint
course-resume = Continue lesson { $n }, screen { $screen } of { $of }
course-drills = Practise being on call

## The catalogue of situations

situations-lead = Each situation opens in the Lab, just before the moment that matters.
situations-words = Filter by word
situations-topics = Topic
situations-by-topic-all = All topics
situations-by-topic-failover = Failure and failover
situations-by-topic-lost-writes = Lost writes and partitions
situations-by-topic-slots = Slot migration
situations-by-topic-membership = Adding and removing nodes
situations-by-topic-replicas = Replicas
situations-by-topic-manual-failover = Manual failover
situations-by-topic-votes = Votes
situations-by-topic-epochs = Epochs
situations-kinds = Kind
situations-by-kind-all = All kinds
situations-by-kind-watch = Watch it happen
situations-by-kind-refusal = Why a server says no
situations-by-kind-rule = Switch a rule off
situations-by-kind-versions = Compare versions
situations-count = Situations shown: { $n }
situations-none = No situation matches these filters.
situations-reset = Show all situations
situations-compared = Compare { $one } and { $other }
situations-after = after lesson { $n }
situations-without-rule = Switch this rule off

## Lessons, situations and drills as text

text-all-lessons = All lessons
text-screens = Screens of this lesson
text-step = Next step:{" "}
text-goal = Your goal:{" "}
text-show-answer = Show the answer
text-show-hints = Show the hints
text-sheet = Type these commands in an empty folder. `slotscope sheet { $name }` prints them for your shell, and also works without Redis.
text-situation = Situation
text-rule = The rule: { $rule }
text-versions = Differences by version
text-read-first = Read first
text-drill = Drill { $n }
text-drills-title = Redis Cluster on-call drills

# For the filter of situations. The words of a row find each other.
situations-synonyms =
    replica slave
    server node
    failover promotion
    dead dies killed crash
    resharding migration
    vote election
