## slotscope sheet

sheet-heading = 课程 { $number }  { $title }
sheet-other-number = 命令里的数字沿用旧版课程的编号。要做现在的第 { $number } 课，请运行 `slotscope sheet { $name }`。
sheet-instructions = 在一个空文件夹里输入 $ 后面的命令。→ 后面是输出里最要紧的部分；还没出现的话，等几秒再输入一次。
sheet-verify-hint = 不知道做到哪里了，就运行 { $verify }，它会说出下一步。
sheet-watch-hint = 服务器启动以后，另开一个终端，在同一个文件夹里运行 slotscope create-cluster watch{ $option }，可以实时查看状态。
sheet-folder-in-use = 这个文件夹里已经有服务器的文件，最后一步会把它们删掉。请换一个文件夹：先运行 mkdir new，再运行 cd new。
sheet-verify-prompt = 关掉之前，先检查一下你的服务器：
sheet-no-redis = 这台机器上没有 Redis 7 或更高的版本，所以下面用 slotscope cli 和 slotscope server。它们的选项和 redis-cli、redis-server 一样。
sheet-for-powershell = 下面的命令适用于 PowerShell。如果用的是命令提示符（cmd），请加上 --shell cmd。
sheet-for-cmd = 下面的命令适用于命令提示符（cmd）。如果用的是 PowerShell，请加上 --shell powershell。
sheet-not-in-path = slotscope 不在 PATH 里。请在每个要用的终端里先输入这一行：
sheet-port-airplay = 端口 { $port } 已被占用，在 Mac 上通常是「隔空播放接收器」。请换一组端口：{ $line }
sheet-port-taken = 端口 { $port } 上已有服务器在运行，本页也可能用到这个端口。如果是你自己的，请先关掉：用上一次练习的最后一条命令，或者 slotscope create-cluster stop。
sheet-port-taken-by-other = 如果是别人的，下面的命令可能会改动它的数据，或者把它关掉。请换一组端口：{ $line }

## slotscope verify

verify-running = 运行中：{ $running }
verify-frozen = 挂起：{ $frozen }
verify-running-and-frozen = 运行中：{ $running }；挂起：{ $frozen }
verify-result-missing = 下一步：第 { $step } 步，还看不到它的结果。有的要等几秒，可以再试一次。
verify-finished = 集群的状态符合本页的最终结果。
verify-no-servers = ✗ { $first } 没有响应，本页的其他服务器也没有。
verify-finished-before = 你在这个文件夹里做完过这一页。想再做一遍，就从第 1 步开始。
verify-other-ports = 如果你用的是别的端口，请用 --port 写出第一个。
verify-after-stop = 如果你刚在第 { $step } 步关掉了它们，请接着做第 { $next } 步。
verify-step-skipped =
    ✗ { $port } 仍处于挂起状态，说明跳过了一步，集群可能已经把它排除在外。
    请用第 { $last } 步关掉服务器，再到一个空文件夹里重新开始。
verify-no-step-matches = ✗ 服务器的状态和任何一步都对不上。
verify-last-done = ✓ 已完成到第 { $done } 步，共 { $total } 步。
verify-next-step = 下一步：第 { $first } 步。
verify-next-steps = 下一步：第 { $first } 到 { $last } 步。只有第 { $last } 步会改变服务器的状态，做过的可以跳过。
verify-no-reply = { $address } 没有响应
verify-expected = 应该看到： { $expected }
verify-empty-reply = （空）
verify-actual = 实际看到： { $actual }
verify-marker-written = 已记在 { $name } 里，关掉服务器以后也查得到。
verify-marker-failed = 没能记到 { $name } 里。原因：{ $error }

## slotscope progress

progress-folder-unreadable = 读不了文件夹
progress-off-sheet = 偏离了步骤
progress-steps-done = { $done } / { $total }
progress-all-but-one = 只差第 { $n } 步
progress-finished = 已完成
progress-running-and-frozen = { $running } 台运行，{ $frozen } 台挂起
progress-unfreeze = 让 { $port } 继续运行，再从头开始
progress-no-servers = 没找到服务器
progress-column-student = 学生
progress-column-port = 端口
progress-column-done = 进度
progress-column-minutes = 分钟
progress-column-servers = 服务器
progress-column-next = 下一步
progress-ports-overlap = { $one } 和 { $other } 的端口有重叠：每个学生要用连续的 { $count } 个。
