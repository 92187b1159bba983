### `slotscope explain` and `slotscope repairs`. The diagnosis itself is in tutorial/locales.

explain-prompt = 请粘贴日志、redis-cli 的输出或报错，再按回车和 Ctrl-D。
explain-line-number = 第 { $n } 行
explain-summary = 共 { $lines }，{ $messages }。这里没有解释的有 { $unknown }。
explain-line-count = { $n } 行
explain-message-count = { $n } 种消息
explain-truncated-lines = 有 { $n } 行超过 64 KB，只读了开头。
explain-unlisted-lines = 没有解释的行种类太多，有 { $n } 行没有列出。
explain-mixed-group = （次数里包括名字和数字不同的同类行。）
explain-answer-page = 详细解答（先运行 `slotscope lab`）：{ $url }
explain-lesson = 第 { $n } 课
explain-lessons = 相关的课（运行 slotscope，在浏览器里打开；slotscope sheet failover 可以在终端里做）：
explain-lab-hint = 想看其中一台宕机会怎样，请运行 `slotscope lab`，在实验台的「集群」菜单里选择「导入你的集群」，粘贴同一段文字。
repairs-unknown-id = 没有名为 { $id } 的修复步骤，可选的有：{ $known }
