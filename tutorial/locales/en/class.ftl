### The pages of `slotscope class`.

## Joining

window-title = Class
join-title = Join the class
join-code = Class code (four letters)
join-name = Your name (optional)
join-name-hint = The class may see it
join = Join
error-wrong-code = This class code is wrong. It is on the projector, below the address.
error-device-full = Too many people have joined with this device. Ask the teacher.
error-bad-request = Could not join the class. Reload the page.
error-network = Cannot connect to the class. Check that you are on the same network as the teacher.

## The student's status bar

status-following = Following the teacher
status-waiting = The class begins soon. Until then, look around.
status-free = On your own
status-asked = What do you think? Choose your answer.
status-answered = Your answer is saved. You can still change it.
status-disconnected = Reconnecting to the class…
hand-in = Send this run to the teacher
handed-in = The teacher has your run.
stays-private = Not sent: this is your own cluster.
not-handed-in = This run is too long to hand in.

## The projector and the speaker's notes

or-type = Or open this address and enter the code below
online-count = { $n } here
answered-count = { $n } of { $total } answered
lead = Lead the class
set-free = Let students work alone
tools = More
notes = Speaker's notes
how-to-join = How to join
add-minute = Countdown + 1 min
stop-countdown = End the countdown
freeze = Freeze the picture
spotlight = Spotlight
show-answers = Show the guesses
back = Back
lesson = Lesson { $n }
may-ask = Questions that students may ask
no-notes = There are no notes for this screen. Five questions always help: Which servers know this already? Which can vote? What would change the answer? Which writes were acknowledged? What would the log say?
notes-begin = Keep this window on your own screen. Let everybody join first: they scan the QR code on the projector, or type the address and the four letters below it. When most are here, press the first part of a plan below. From then on, this window tells you what to say.
notes-where = The notes open in a separate window. Keep it on your screen, and this one on the projector.
student = Student { $n }
runs = Submitted runs
save-results = Save the results
error-save-results = The results could not be saved: the class does not answer. Check that slotscope class is still running.
plans = Lesson plans
minutes = { $n } min
error-no-key = Open this page with the address that slotscope class printed in your terminal.

## Lesson plans (see class/plans.toml)

plan-10 = 10 minutes: automatic failover
plan-10-1 = Lead the class through “Automatic failover”, until 7002 comes back. Everybody guesses three times.
plan-10-2 = Two masters die at once: the first question of “Why a failover fails”.
plan-45 = 45 minutes: hash slots, redirects and failover
plan-45-1 = Hash slots. Lead the class, then let students try their own keys.
plan-45-2 = MOVED and the slot map. Show it on the projector.
plan-45-3 = Failure detection. Everybody guesses before each step.
plan-45-4 = Failover. Lead the class, then let students try to make the other replica win.
plan-45-5 = Discuss the first question of “Why a failover fails” with the whole class.
plan-90 = 90 minutes: from hash slots to split brain
plan-90-1 = Hash slots.
plan-90-2 = MOVED and the slot map.
plan-90-3 = Move slots while the application writes. Everybody works alone.
plan-90-4 = Lost writes and WAIT. Students predict the result, then lose a write on purpose.
plan-90-5 = Failure detection.
plan-90-6 = Failover.
plan-90-7 = Partitions and split brain.
plan-90-8 = In the Lab: who can replace a master with the shortest outage? Students send in their runs, and you review the best ones together.
plan-on-call = On call, 15 minutes: the class investigates an alert
plan-on-call-1 = Drill 8: every write fails. The class says what to type and predicts the output. The speaker's notes lead you through it.

## Drills: the student's phone and the projector

drill = Drill { $n }
other-drills = Another drill
error-no-worker = The drills could not be loaded. Check that slotscope class is still running.
status-on-call = On call with the class
what-to-type = What should we type?
propose-how = Propose a command. The teacher chooses which one to run.
second-how = Select a command to vote for it, or propose your own.
line-hint = Command
propose = Propose
too-many-lines = The list is full. Vote for one of its commands, or wait until the teacher runs one.
not-a-line = Not sent: the command is empty or too long.
what-answer = What will { $line } print?
which-line = Which command should we run?
prints-nothing = (It prints nothing.)
write-guess = What do you think? Write it in a few words.
guess-hint = Your guess
send-guess = Send
you-guessed = Your guess: { $guess }
class-guessed = The class guessed
class-voted = The class voted
real-answer = Actual output
and-more = and { $n } more
to-terminal = Back to the terminal
own-drill = On your own. When you press “It is repaired”, your run appears on the projector.
too-many-runs = Not sent: the class cannot accept any more of your runs.
own-how = Now you are on call, each on your own phone. When you press “It is repaired”, your run appears here.
finished-count = { $n } of { $total } finished
all-runs = Show all runs
hide-runs = Show the drill
verdict-with-impact = { $verdict }: { $impact }
legend-read = read-only command
legend-change = command that changes something
legend-failed = failed writes
legend-lost = acknowledged, then lost

## Drills: the speaker's notes

next-note = Next note
note-of = Note { $n } of { $total }
note-until = until { $time }
type-it = Run it
let-guess = Let the class guess
let-vote = Let the class vote on { $n } commands
own-line = Your own command
class-proposes = The class proposes
no-proposals = No proposals yet. Students propose commands on their phones. A command runs only when you select it.
remove = Remove from the list
preparing = Preparing the choices…
reveal = Run it and show the guesses
end-vote = End the vote
cancel = Cancel
close-alert = Close the alert
from-here = Try again from there
start-with = Start over with:
cause-n = Cause { $n }
solution = Teacher only: hints, cause and solution
hints = Hints
cause = Cause
repair = How to fix it
good-run = Commands of the model solution
step-alert = Read the alert aloud. Say: “We are on call. Propose on your phones what to type. The clock is stopped while we talk.”
step-look = Ask: “What do we look at first?” Type what most of them want, and now and then let them guess first. If they are stuck, give these hints, one at a time:
step-repair = Ask: “What do we change?” If they disagree, let the class vote. Then close the alert. (`app` looks back ten seconds, so it shows errors for a while after a repair.) Below are the commands of the model solution; you may have to wait between them.
step-verdict = Read the verdict and the effect of each command. If a command did harm, try again from there. Then explain the cause:
step-free = If there is time: choose a cause below, then press “Let students work alone”. Everybody plays it on their own phone, and the finished runs appear on the projector. Press a run to open its debrief.
