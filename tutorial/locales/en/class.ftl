### The pages of `slotscope class`.

## Joining

window-title = Class
join-title = Join the class
join-code = The four letters
join-name = Your name, if you like
join-name-hint = The class may see it
join = Join
error-wrong-code = These letters are wrong. You find them on the wall, below the address.
error-device-full = Too many people have joined with this device. Ask the teacher.
error-bad-request = That did not work. Please reload the page.
error-network = No answer from the class. Check that you are on the same network as the teacher.

## The student's status bar

status-following = Together with the class
status-waiting = The class begins soon. Until then, look around.
status-free = On your own
status-asked = What do you think? Choose your answer.
status-answered = Your answer counts. You can still change it.
status-disconnected = Looking for the class…
hand-in = Send this run to the teacher
handed-in = The teacher has your run.
stays-private = Not sent: this is your own cluster.
not-handed-in = This run is too long to hand in.

## The projector and the speaker's notes

or-type = Or type this address, and the letters below it
online-count = { $n } here
answered-count = { $n } of { $total } answered
lead = Lead the class
set-free = Set the class free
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
may-ask = They may ask
no-notes = There are no notes for this screen. Five questions always help: Who knows this already? Who may vote? What would change the answer? What was the application promised? What would the log say?
notes-begin = Keep this window on your own screen. Let everybody join first: they scan the picture on the wall, or type the address and the four letters below it. When most are here, press the first part of a plan below. From then on, this window tells you what to say.
notes-where = They open in a window of their own. Keep it on your screen, and this one on the wall.
student = Student { $n }
runs = Runs that were handed in
save-results = Save the results
error-save-results = The results could not be saved: the class does not answer. Check that slotscope class is still running.
plans = Plans for a lesson
minutes = { $n } min
error-no-key = Open this page with the address that slotscope class printed in your terminal.

## Lesson plans (see class/plans.toml)

plan-10 = 10 minutes: a server dies, and nobody has to do anything
plan-10-1 = Lead the class through “Automatic failover”, until 7002 comes back. Everybody guesses three times.
plan-10-2 = Two masters die at once: the first question of “Why a failover fails”.
plan-45 = 45 minutes: who has my key, and who takes over?
plan-45-1 = Where a key belongs. Lead, and let everybody try a key of their own.
plan-45-2 = MOVED and the slot map. Show it on the wall.
plan-45-3 = Failure detection. Everybody guesses before each step.
plan-45-4 = The failover. Lead; then everybody tries to let the other replica win.
plan-45-5 = Lead again: the first question of “Why a failover fails”, and talk about it.
plan-90 = 90 minutes: from a key to a cluster that you break yourself
plan-90-1 = Where a key belongs.
plan-90-2 = MOVED and the slot map.
plan-90-3 = Move slots while the application writes. Everybody works alone.
plan-90-4 = Lost writes and WAIT. Everybody guesses, then one loses a write on purpose.
plan-90-5 = Failure detection.
plan-90-6 = The failover.
plan-90-7 = Partitions and split brain.
plan-90-8 = In the lab: who can replace a master with the shortest outage? Hand in the run, and look at the best ones together.
plan-on-call = On call, 15 minutes: an alert, and the room finds the cause
plan-on-call-1 = Drill 8: every write fails. The room says what to type and guesses what it answers. The speaker's notes lead you through it.

## Drills: the student's phone and the projector

drill = Drill { $n }
other-drills = Another drill
error-no-worker = The drills could not be loaded. Check that slotscope class is still running.
status-on-call = On call with the class
what-to-type = What should we type?
propose-how = Propose a line. The teacher chooses what is typed.
second-how = Press a line to second it, or propose your own.
line-hint = A line
propose = Propose
too-many-lines = The list is full. Second one of its lines, or wait until one is typed.
not-a-line = Not sent: it is empty or too long.
what-answer = What will { $line } answer?
which-line = Which line should we type?
prints-nothing = (It prints nothing.)
write-guess = What do you think? Write it in a few words.
guess-hint = Your guess
send-guess = Send
you-guessed = Your guess: { $guess }
class-guessed = The room guessed
class-voted = The room voted
real-answer = The real answer
and-more = and { $n } more
to-terminal = Back to the terminal
own-drill = On your own. When you press “It is repaired”, your run goes to the wall.
too-many-runs = Not handed in: the class takes no more of your runs.
own-how = Now you are on call, each on your own phone. When you press “It is repaired”, your run appears here.
finished-count = { $n } of { $total } finished
all-runs = Show all runs
hide-runs = Show the drill
verdict-with-impact = { $verdict }: { $impact }
legend-read = a line that looks
legend-change = a line that changes something
legend-failed = failed writes
legend-lost = confirmed, then lost

## Drills: the speaker's notes

next-note = Next note
note-of = Note { $n } of { $total }
note-until = until { $time }
type-it = Type it
let-guess = Let the room guess
let-vote = Let the room vote between { $n } lines
own-line = A line of your own
class-proposes = The room proposes
no-proposals = Nothing yet. Students propose lines on their phones; none is typed until you press it.
remove = Take it off the list
preparing = Looking for answers to choose from…
reveal = Type it, and show the guesses
end-vote = End the vote
cancel = Cancel
close-alert = Close the alert
from-here = Try again from there
start-with = Start over with:
cause-n = Cause { $n }
solution = For you alone: hints, cause, repair, a good run
hints = Hints
cause = Cause
repair = What helps
good-run = The lines of a good run
step-alert = Read the alert aloud. Say: “We are on call. Propose on your phones what to type. The clock stands while we talk.”
step-look = Ask: “What do we look at first?” Type what most of them want, and now and then let them guess first. If they are stuck, give these hints, one at a time:
step-repair = Ask: “What do we change?” If they disagree, let the room vote. Then close the alert. (`app` looks back ten seconds, so it shows errors for a while after a repair.) Below are the lines of a good run; it may need time to pass between them.
step-verdict = Read the verdict and the price of each line. If a line did harm, try again from there. Then tell them what it was:
step-free = If there is time: choose a cause below, then press “Set the class free”. Everybody plays it on their own phone, and the finished runs appear on the wall. Press a run to open its debrief.
