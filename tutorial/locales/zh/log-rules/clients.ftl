### Messages for tutorial/logs/rules/clients.toml.

create-refused =
    .what = redis-cli 拒绝把 { $addr } 加入集群。

create-refused--not-empty =
    .why = 那个节点里有键，或者已经认识别的节点，例如之前建过一次，或者带着旧文件重启了。
    .advice = 如果集群已经存在，就不必再建；否则先用 DBSIZE 和 CLUSTER NODES 确认那个节点是否还有用，再按[repair:rejoin-node]操作。

create-refused--no-cluster =
    .why = 那个节点没有以集群模式运行。
    .advice = 在它的配置文件里设置 cluster-enabled yes，再按[repair:restart-server]操作。

create-waiting =
    .what = redis-cli 在等各节点互相认识，日志到此为止还没有完成。

create-waiting--bus =
    .why = 节点通过集群总线（端口 + 10000）互相认识；如果几秒钟还没完成，通常是这个端口不通，或者节点之间用这些地址连不上。
    .advice = 在所有节点之间开放总线端口；在 Docker 或 NAT 后面，请使用宿主机网络，或者设置 cluster-announce-ip 及相应端口。

reach =
    .what = 命令行客户端连不上 { $addr }。

reach--name =
    .why = 主机名无法解析成地址（{ $why }）。
    .advice = 在同一个容器里用「getent hosts」试试这个名字，并检查 DNS，以及这个服务有没有正在运行的 Pod。

reach--system =
    .why = 连接失败，报错「{ $why }」。
    .advice = 检查那个地址上的服务器是否在运行，以及它的 port、bind 和 TLS 设置；如果没在运行，原因在它自己的日志里。

garbled =
    .what = { $writer } 断开了一个不按协议通信的客户端。

garbled--protocol =
    .why = 收到的内容不是命令，或者太大。通常是向普通端口发了 TLS 或 HTTP、多个线程共用一条连接，或者值超过了 proto-max-bulk-len。
    .advice = 请按这一行里的地址找到客户端，检查它的 TLS 设置和使用连接的方式。
