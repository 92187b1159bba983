# 课程界面。

learn = 课程
stop = 。
play = 播放
pause = 暂停
back = 上一屏
forth = 继续
skip = 跳过动画
begin-again = 重来
as-you-said = 你猜对了：{ $answer }。
you-said = 你选的是「{ $answer }」。
other-column = 不对，是另一边。
it-was = 答案是「{ $answer }」。
shortened = 实际 { $passes } 秒，这里 { $lasts } 秒放完
news-lost = { $n ->
   *[other] 有 { $n } 次写入，收到了 OK 却还是丢了。
  }
not-found = 这一屏要讲的事，这次没有发生。请回上一屏，或者从头开始本课（•••）。
working = 正在计算……
hint = 给点提示
n-seconds = { $n } 秒
album-label = 不投票的理由：{ $of } 条里见过 { $n } 条
task-left = 目前没问题，还要 { $seconds } 秒。
task-missed =
    { $lost ->
        [0] { $errors ->
            [0] 这次没成功，
           *[other] 有 { $errors } 次写入失败了，
        }
       *[other] 有 { $lost } 次返回过 OK 的写入丢了，
    }重新开始再试。
took-over = { $port } 已经接替了。
votes-unheard = 票投给它了，可它听不见。
asks-nobody = 它没有请求投票：上一轮还没结束，或者没有主节点要它接替。请重新开始。
try-again = 再试一次

lesson-loading = 正在打开……
lesson-place = 第 { $n } 屏，共 { $of } 屏
lesson-screens = 本课各屏

door-lesson = 第 { $n } 课
door-lab = 到实验台，接着用这个集群
door-lab-scene = 到实验台
