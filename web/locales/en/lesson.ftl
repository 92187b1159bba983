# The controls of a lesson.

learn = Course
stop = .{" "}
play = Play
pause = Pause
back = Back
forth = Next
skip = Skip the animation
begin-again = Start over
as-you-said = As you said: { $answer }.
you-said = You said: { $answer }.{" "}
other-column = No, the other one.{" "}
it-was = {" "}The answer: { $answer }.
shortened = { $passes } s, shown in { $lasts } s
news-lost = { $n ->
    [one] So far, 1 write that got an OK has turned out to be lost.
   *[other] So far, { $n } writes that got an OK have turned out to be lost.
  }
not-found = What this screen describes did not happen in this run. Go back, or restart the lesson (•••).
working = Working …
hint = Give me a hint
n-seconds = { $n } s
album-label = { $n } of { $of } reasons found
task-left = So far so good: { $seconds } s to go.
task-missed =
    { $lost ->
        [0] { $errors ->
            [0] Not this time.
            [one] One write failed.
           *[other] { $errors } writes failed.
        }
        [one] One write that got an OK was lost.
       *[other] { $lost } writes that got an OK were lost.
    } Start over.
took-over = { $port } has taken over.
votes-unheard = It got the votes, but they cannot reach it.
asks-nobody = It did not ask for votes: its last attempt is still running, or there is nothing to take over. Start over.
try-again = Try it again

lesson-loading = Loading …
lesson-place = Screen { $n } of { $of }
lesson-screens = Screens of this lesson

door-lesson = Lesson { $n }
door-lab = In the lab, with this cluster
door-lab-scene = In the lab
