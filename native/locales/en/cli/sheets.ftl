## slotscope sheet

sheet-heading = Lesson { $number }  { $title }
sheet-other-number = In commands, numbers follow an earlier order of the course. For lesson { $number } of the course map, run `slotscope sheet { $name }`.
sheet-instructions = In an empty folder, type what follows each $. After → you see the important part of the output. If it is not there yet, wait a few seconds and type the line again.
sheet-verify-hint = If you lose your place, `{ $verify }` names the next step.
sheet-watch-hint = In a second terminal, in the same folder, `slotscope create-cluster watch{ $option }` shows these servers live as soon as they run.
sheet-folder-in-use = This folder already has servers, and the last step would delete their files. Use a new folder: `mkdir new`, then `cd new`.
sheet-verify-prompt = Before you stop the servers, check your result:
sheet-no-redis = This machine has no Redis 7 or newer, so the lines use `slotscope cli` and `slotscope server`. They take the options of redis-cli and redis-server.
sheet-for-powershell = The lines are for PowerShell. For the command prompt, add --shell cmd.
sheet-for-cmd = The lines are for the command prompt. For PowerShell, add --shell powershell.
sheet-not-in-path = `slotscope` is not in your PATH. Type this first, in each terminal that you use:
sheet-port-airplay = Port { $port } is taken, on a Mac usually by AirPlay Receiver. Choose other ports: { $line }
sheet-port-taken = A server is running on port { $port }, which this sheet may need. If it is yours, stop it first: with the last line of the sheet that you began, or with `slotscope create-cluster stop`.
sheet-port-taken-by-other = If it is somebody else's, these lines could change its data or stop it. Choose other ports: { $line }

## slotscope verify

verify-running = running: { $running }
verify-frozen = frozen: { $frozen }
verify-running-and-frozen = running: { $running }; frozen: { $frozen }
verify-result-missing = Next: step { $step }, whose result is missing. Some steps take a few seconds, so try again.
verify-finished = Your cluster matches the end of this sheet.
verify-no-servers = ✗ { $first } does not answer, and no other server of this sheet does.
verify-finished-before = You have finished this sheet in this folder before. To do it again, begin with step 1.
verify-other-ports = If yours are on other ports, name the first one with --port.
verify-after-stop = If you have just stopped them in step { $step }, continue with step { $next }.
verify-step-skipped =
    ✗ { $port } is still frozen, so a step was skipped, and the cluster may have continued without it.
    Stop the servers with step { $last }, and start over in an empty folder.
verify-no-step-matches = ✗ The state of these servers does not match any step.
verify-last-done = ✓ You have completed step { $done } of { $total }.
verify-next-step = Next: step { $first }.
verify-next-steps = Next: steps { $first } to { $last }. Only step { $last } changes the servers, so skip what you have done.
verify-no-reply = { $address } does not answer
verify-expected = should show: { $expected }
verify-empty-reply = (nothing)
verify-actual = shows: { $actual }
verify-marker-written = The result is saved in { $name }, so it is still there after you stop the servers.
verify-marker-failed = The result could not be saved in { $name }. ({ $error })

## slotscope progress

progress-folder-unreadable = folder not readable
progress-off-sheet = no step matches
progress-steps-done = { $done } of { $total }
progress-all-but-one = all but step { $n }
progress-finished = finished
progress-running-and-frozen = { $running } running, { $frozen } frozen
progress-unfreeze = unfreeze { $port }, then start over
progress-no-servers = no server found
progress-column-student = student
progress-column-port = port
progress-column-done = steps done
progress-column-minutes = minutes
progress-column-servers = servers
progress-column-next = next step
progress-ports-overlap = The ports of { $one } and { $other } overlap: each student needs { $count } in a row.
