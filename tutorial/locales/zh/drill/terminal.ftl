### The output of `slotscope drill`.

list-head =
    .drill = 演练
    .level = 难度
    .minutes = 分钟
    .lessons = 先学课程
    .runs-on = 运行方式
    .alert = 告警
list-foot = 开始演练：`slotscope drill 08`。本月的演练人人相同：`slotscope drill month`。
how-simulated =
    你思考时，时钟不走；每一行占用 5 秒。输入 `help` 查看工具，`hint` 问同事（30 秒），`alert` 再看一遍告警。
    觉得可以回去睡觉了，就输入 `repaired`。之后集群会被继续观察，同样的事可能再来一次。
colleague = 同事：{ $what }
lost-from = 写入是在 { $time } 的那一行丢掉的。
lesson-explains = 第 { $n } 课讲的就是这件事。
other-cause = 同样的告警，不同的原因：`{ $line }`
link =
    想看这次演练的画面，先启动 `slotscope lab`，再打开：
    { $link }
no-such-name = 没有叫「{ $name }」的演练或文件夹；`slotscope drill` 会列出所有演练
no-twists = 这个演练只有一种原因，没有变体「{ $name }」。请去掉 `--twist`
no-such-twist = 这个演练没有变体「{ $name }」。`--twist` 可以取 0 到 { $n }
