# The controls of a lesson.

learn = Course
stop = .{" "}
play = Play
pause = Pause
back = Back
skip = Skip the animation
shortened = { $passes } s, shown in { $lasts } s
news-lost = { $n ->
    [one] So far, 1 acknowledged write has been lost.
   *[other] So far, { $n } acknowledged writes have been lost.
  }
not-found = What this screen describes did not happen in this run. Go back, or restart the lesson from the ••• menu.
working = Working …
hint = Give me a hint
n-seconds = { $n } s
album-label = { $n } of { $of } reasons found
task-left = No problem so far. Let the cluster run for another { $seconds } s.
task-missed =
    { $lost ->
        [0] { $errors ->
            [0] This attempt can no longer reach the goal.
            [one] One write failed.
           *[other] { $errors } writes failed.
        }
        [one] One acknowledged write was lost.
       *[other] { $lost } acknowledged writes were lost.
    }
took-over = { $port } has taken over.
votes-unheard = The masters voted for the replica, but their votes cannot reach it.
asks-nobody = The replica did not ask for votes. Its last election is still running, or it has no slots to take over. Press Try again.
try-again = Try again

lesson-loading = Loading …
lesson-place = Screen { $n } of { $of }
lesson-screens = Screens of this lesson

door-lesson = Lesson { $n }
door-lab = In the Lab, with this cluster
door-lab-scene = In the Lab

lesson-continue = Continue
lesson-watch-again = Watch again
lesson-place-short = { $n } of { $of }

# Predictions

choice-yours = Your answer
choice-chosen = Chosen
choice-correct = Correct
choice-yours-correct = You’re right
choice-was-right = Correct. The answer is: { $answer }
choice-was-wrong = Not correct. The answer is: { $answer }
lesson-another-case = Try another case
sort-right = Correct, that was: { $column }
sort-wrong = “{ $column }” is the wrong column

# Tasks

verdict-new = Your turn
verdict-open = Not there yet
verdict-running = Running …
verdict-failed = This attempt failed
verdict-passed = Task completed
verdict-goal = Goal:{" "}
lesson-skip-task = Skip this
lesson-resume-task = Finish this task
lesson-another-way = Try another way
lesson-hint-label = Hint:{" "}
lesson-next-hint = Another hint
lesson-press-number = step { $n }
lesson-target-down = { $port } is down
lesson-reviewing = You have already left this screen. Reopen the task with the button below.
