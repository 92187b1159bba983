list-separator = 、
press-enter-to-close = 按回车键关闭窗口。
role-replica = { $master } 的副本
