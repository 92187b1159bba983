# 课程界面。

learn = 课程
stop = 。
play = 播放
pause = 暂停
back = 上一屏
skip = 跳过动画
shortened = 实际 { $passes } 秒，快进为 { $lasts } 秒
news-lost = { $n ->
   *[other] 目前已有 { $n } 次已确认的写入丢失。
  }
not-found = 这一屏要讲的事，这次没有发生。请回上一屏，或在 ••• 菜单中重新开始本课。
working = 正在计算……
hint = 给点提示
n-seconds = { $n } 秒
album-label = 拒绝投票的原因：已找到 { $n }/{ $of }
task-left = 目前一切正常，请让集群再运行 { $seconds } 秒。
task-missed =
    { $lost ->
        [0] { $errors ->
            [0] 这次尝试已无法达成目标。
           *[other] 有 { $errors } 次写入失败。
        }
       *[other] 有 { $lost } 次已确认的写入丢失。
    }
took-over = { $port } 已完成接管。
votes-unheard = 主节点已经投票，但选票无法送达这个从节点。
asks-nobody = 这个从节点没有发起选举：上一轮选举还没结束，或者没有需要接管的槽。请点「再试一次」。
try-again = 再试一次

lesson-loading = 正在打开……
lesson-place = 第 { $n } 屏，共 { $of } 屏
lesson-screens = 本课各屏

door-lesson = 第 { $n } 课
door-lab = 到实验台，接着用这个集群
door-lab-scene = 到实验台

lesson-continue = 继续
lesson-watch-again = 再看一遍
lesson-place-short = { $n } / { $of }

# 预测题

choice-yours = 你的答案
choice-chosen = 所选答案
choice-correct = 正确答案
choice-yours-correct = 答对了
choice-was-right = 回答正确。答案是：{ $answer }
choice-was-wrong = 回答错误。正确答案是：{ $answer }
lesson-another-case = 再做一道类似的题
sort-right = 答对了，刚才那条属于「{ $column }」
sort-wrong = 不对，这一条不属于「{ $column }」

# 任务

verdict-new = 轮到你了
verdict-open = 还没完成
verdict-running = 正在执行……
verdict-failed = 这次没有成功
verdict-passed = 任务完成
verdict-goal = 目标：
lesson-skip-task = 先跳过
lesson-resume-task = 完成这个任务
lesson-another-way = 换一种做法
lesson-hint-label = 提示：
lesson-next-hint = 再给点提示
lesson-press-number = 第 { $n } 步
lesson-target-down = { $port } 已宕机
lesson-reviewing = 你正在回看这一屏。请先用下方的按钮重新打开任务。
