### The pages of `slotscope class`.

## Joining

window-title = 课堂
join-title = 加入课堂
join-code = 课堂码（四个字母）
join-name = 姓名（选填）
join-name-hint = 全班可能看得到
join = 加入
error-wrong-code = 课堂码不对。请看投影上网址下面的四个字母。
error-device-full = 这台设备加入的次数太多了，请告诉老师。
error-bad-request = 没能加入，请刷新页面再试。
error-network = 无法连接课堂。请确认你和老师在同一个网络里。

## The student's status bar

status-following = 正在跟随老师
status-waiting = 课马上开始，可以先随便看看。
status-free = 自由练习
status-asked = 请选择你的答案。
status-answered = 答案已记下，现在还可以改。
status-disconnected = 正在重新连接课堂……
hand-in = 提交实验记录
handed-in = 老师收到了。
stays-private = 没有提交：这是你自己的集群。
not-handed-in = 实验记录太长，无法提交。

## The projector and the speaker's notes

or-type = 也可以打开这个网址，输入下面的课堂码
online-count = { $n } 人在线
answered-count = 已答 { $n }/{ $total }
lead = 带全班一起看
set-free = 让学生自由练习
tools = 更多
notes = 讲稿
how-to-join = 怎样加入
add-minute = 倒计时加一分钟
stop-countdown = 停止倒计时
freeze = 定住画面
spotlight = 聚光灯
show-answers = 显示大家的选择
back = 返回
lesson = 第 { $n } 课
may-ask = 学生可能会问
no-notes = 这一屏没有讲稿。有五个问题总用得上：现在谁知道这件事？谁能投票？什么会改变答案？应用得到过什么保证？日志里会写什么？
notes-begin = 这个窗口留在你自己的屏幕上。先让大家加入：扫投影上的二维码，或者输入网址和下面的四个字母。人差不多到齐了，就按下面教案的第一项。接下来该说什么，都会写在这里。
notes-where = 讲稿在另一个窗口里打开。把它留在自己的屏幕上，这个窗口放到投影上。
student = 学生 { $n }
runs = 已提交的实验记录
save-results = 保存答题结果
error-save-results = 没能保存：课堂没有响应。请确认 slotscope class 还在运行。
plans = 教案
minutes = { $n } 分钟
error-no-key = 请用 slotscope class 打印给你的网址打开这个页面。

## Lesson plans (see class/plans.toml)

plan-10 = 10 分钟：自动故障转移
plan-10-1 = 带全班看「自动故障转移」，看到 7002 回来为止。每人猜三次。
plan-10-2 = 两个主节点同时宕机：「故障转移为什么失败」的第一个问题。
plan-45 = 45 分钟：哈希槽、重定向与故障转移
plan-45-1 = 哈希槽。先带全班看，再让每人试一个自己的键名。
plan-45-2 = MOVED 与槽位映射表。在投影上演示。
plan-45-3 = 故障检测。每一步之前，大家先猜。
plan-45-4 = 故障转移。先带全班看，再让学生设法让另一个从节点当选。
plan-45-5 = 再带全班一起看：「故障转移为什么失败」的第一个问题，然后讨论。
plan-90 = 90 分钟：从哈希槽到脑裂
plan-90-1 = 哈希槽。
plan-90-2 = MOVED 与槽位映射表。
plan-90-3 = 在应用持续写入时迁移槽。学生自己练习。
plan-90-4 = 写入丢失与 WAIT。大家先猜，再故意弄丢一次写入。
plan-90-5 = 故障检测。
plan-90-6 = 故障转移。
plan-90-7 = 网络分区与脑裂。
plan-90-8 = 在实验台比一比：更换主节点时，谁的服务中断最短？学生提交实验记录，再一起看最好的几份。
plan-on-call = 值班，15 分钟：一条告警，全班一起找原因
plan-on-call-1 = 演练 8：写入全部失败。大家说执行什么，再猜会输出什么。照着讲稿讲就行。

## Drills: the student's phone and the projector

drill = 演练 { $n }
other-drills = 其他演练
error-no-worker = 没能加载演练。请确认 slotscope class 还在运行。
status-on-call = 和全班一起值班
what-to-type = 接下来执行什么？
propose-how = 提议一条命令，执行哪一条由老师决定。
second-how = 按一条命令表示支持，也可以自己提一条。
line-hint = 命令
propose = 提议
too-many-lines = 列表已满。请支持其中一条，或者等老师执行一条后再提。
not-a-line = 没有发送：内容为空，或者太长。
what-answer = { $line } 会输出什么？
which-line = 执行哪一条？
prints-nothing = （没有输出）
write-guess = 你觉得呢？用几个字写下来。
guess-hint = 你的猜测
send-guess = 发送
you-guessed = 你猜的是：{ $guess }
class-guessed = 大家猜的
class-voted = 投票结果
real-answer = 实际的输出
and-more = 还有 { $n } 个
to-terminal = 回到终端
own-drill = 自己值班。按下「修好了」以后，你的结果会出现在投影上。
too-many-runs = 没有提交：实验记录的数量已达上限。
own-how = 现在每个人在自己的手机上值班。按下「修好了」以后，你的结果会出现在这里。
finished-count = 已完成 { $n }/{ $total }
all-runs = 显示所有人的结果
hide-runs = 显示演练
verdict-with-impact = { $verdict }：{ $impact }
legend-read = 只读命令
legend-change = 变更命令
legend-failed = 失败的写入
legend-lost = 确认后又丢失的写入

## Drills: the speaker's notes

next-note = 下一条讲稿
note-of = 第 { $n } 条，共 { $total } 条
note-until = 讲到 { $time }
type-it = 执行这一条
let-guess = 先让大家猜
let-vote = 让大家在 { $n } 条命令里投票
own-line = 自己输入命令
class-proposes = 大家的提议
no-proposals = 还没有。学生在手机上提议命令；你不按，就不会执行。
remove = 从列表里去掉
preparing = 正在准备选项……
reveal = 执行这一条，并显示大家的猜测
end-vote = 结束投票
cancel = 取消
close-alert = 关闭告警
from-here = 从那一步重来
start-with = 从头开始，原因选：
cause-n = 原因 { $n }
solution = 仅老师可见：提示、原因和示范做法
hints = 提示
cause = 原因
repair = 修复方法
good-run = 示范做法里的命令
step-alert = 念一遍告警。说：「今晚我们值班。想执行什么，在手机上提议。讨论的时候，时钟不走。」
step-look = 问：「先看什么？」执行支持最多的命令，不时先让大家猜一猜。卡住了，就一条一条地给提示：
step-repair = 问：「要改什么？」意见不一致就投票。然后关闭告警。（`app` 看的是最近十秒，所以修好以后还会显示一阵错误。）下面是示范做法里的命令，两条之间可能需要等一会儿。
step-verdict = 念出结论和每条命令的作用。哪条命令造成了损失，就从那一步重来。然后告诉大家是怎么回事：
step-free = 还有时间的话：在下面选一个原因，再按「让学生自由练习」。每个人在自己的手机上做一遍，做完的结果会出现在投影上。按其中一个，就能打开它的复盘。
