### The text around every procedure.

heading-check = 先检查
heading-repair = 修复
heading-verify = 确认结果
heading-loss = 可能丢什么
heading-see-also = 这里提到的其他步骤
placeholders = 命令里的 <master> 等节点名代表 -h 主机 -p 端口；「# <名字>」表示记下这条命令的结果。以「如果」开头的步骤，不符合条件就跳过。用 Valkey 的话，请换成 valkey-server 和 valkey-cli。{ $placeholders }
check-expect = 应当看到：{ $condition }
check-wait = 重复执行最多一分钟（载入大量数据时会更久），直到看到：{ $condition }
check-otherwise = 如果不是这样，先停下。{ $advice }
condition-or = { $list } 或 { $item }
condition-lacks = 没有 { $list }
condition-nothing = 没有输出
quoted-title = 「{ $title }」
