## The client programs at the end of the lesson about clients.

code-title = 示例程序
code-tabs = 语言和客户端库
code-copy = 复制
code-copy-what = 复制：{ $what }
code-copied = 已复制。
code-not-copied = 浏览器不允许复制。文本已选中，请手动复制。
code-tested-always = 已用 { $library } 测试：主节点宕机或挂起时，没有写入失败。
code-tested-once = 已用从源码构建的 { $library } 运行过一次：主节点宕机或挂起时，没有写入失败。
code-tested-never = 按 { $library } 编写，但没有实际运行过。使用前请先测试故障转移。
code-try = 在本机试一试
code-no-program = 还没有 slotscope 命令？
code-install = 查看安装方法
code-start = 启动六个节点
code-run = 运行程序
code-run-note = { $sample ->
    [python] 先把文件保存到新目录。在 Windows 上，把 python3 换成 py。
    [jedis] 先把两个文件保存到新目录。需要 Maven 和 Java 17 或更高版本。
    [lettuce] 先把两个文件保存到新目录。需要 Maven 和 Java 17 或更高版本。
    [spring-boot] 先按所示路径把三个文件保存到新目录。只有 YAML 配置还不够：重试由 set() 完成，期间会阻塞当前线程。需要 Maven 和 Java 17 或更高版本。测试时没有使用 Maven，所以 pom.xml 未经验证。
    [csharp] 先把两个文件保存到新目录。需要 .NET 10。
   *[other] 先把两个文件保存到新目录。
}
code-kill = 杀掉一个主节点
code-kill-note = 请另开一个终端执行。预计写入会暂停 20 到 30 秒，然后继续。
code-stop = 关闭所有节点
