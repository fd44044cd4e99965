<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>BrokerModel</name>
    <message>
        <source>Acknowledged records that would be lost if this broker failed now</source>
        <translation>这个 broker 若现在故障，会丢失的已确认消息</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Delay added to each log append</source>
        <translation>每次追加日志的额外延迟</translation>
    </message>
    <message>
        <source>Delay added to each replica fetch by this broker</source>
        <translation>这个 broker 每次复制拉取的额外延迟</translation>
    </message>
    <message>
        <source>Disk delay</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>拉取延迟</translation>
    </message>
    <message>
        <source>Leads</source>
        <translation>Leader 数</translation>
    </message>
    <message>
        <source>Lost if killed</source>
        <translation>故障时丢失</translation>
    </message>
    <message>
        <source>Offline if killed</source>
        <translation>故障时离线</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Partitions that this broker leads</source>
        <translation>这个 broker 担任 Leader 的分区</translation>
    </message>
    <message>
        <source>Partitions that would have no clean leader candidate if this broker failed now</source>
        <translation>这个 broker 若现在故障，无法通过干净选举选出 Leader 的分区</translation>
    </message>
    <message>
        <source>Partitions whose preferred leader is this broker</source>
        <translation>以这个 broker 为首选 Leader 的分区</translation>
    </message>
    <message>
        <source>Preferred</source>
        <translation>首选</translation>
    </message>
    <message>
        <source>Process</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Registration</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>Registration state at the controller. A fenced broker cannot be a leader or in an ISR.</source>
        <translation>在控制器的注册状态。已隔离的 broker 不能担任 Leader，也不能在 ISR 中。</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Replicas assigned to this broker</source>
        <translation>分配给这个 broker 的副本</translation>
    </message>
    <message>
        <source>Replicas on this broker that are not in the ISR</source>
        <translation>这个 broker 上不在 ISR 中的副本</translation>
    </message>
    <message>
        <source>State of the broker process</source>
        <translation>broker 进程的状态</translation>
    </message>
</context>
<context>
    <name>BrokerPage</name>
    <message numerus="yes">
        <source>%1 (%n record(s) behind)</source>
        <translation>
            <numerusform>%1（滞后 %n 条消息）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>%1 秒前</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>强制终止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (SIGSTOP)</source>
        <translation>挂起（SIGSTOP）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (controlled shutdown)</source>
        <translation>停止（受控关闭）(&amp;S)</translation>
    </message>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Broker %1 is not in the cluster.</source>
        <translation>集群里没有 broker %1。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>If it fails now</source>
        <translation>若现在故障</translation>
    </message>
    <message>
        <source>Kills the broker. Each of its logs loses its last 3 unflushed records.</source>
        <translation>强制终止 broker。它的每份日志都会丢失最后 3 条未刷盘的消息。</translation>
    </message>
    <message>
        <source>Power loss (last 3 records)</source>
        <translation>断电（最后 3 条消息）</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>启动(&amp;T)</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Show all settings</source>
        <translation>显示所有设置</translation>
    </message>
    <message>
        <source>acknowledged records lost</source>
        <translation>丢失的已确认消息</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>fetch delay</source>
        <translation>拉取延迟</translation>
    </message>
    <message>
        <source>last heartbeat</source>
        <translation>最近的心跳</translation>
    </message>
    <message>
        <source>leader of</source>
        <translation>担任 Leader</translation>
    </message>
    <message>
        <source>metadata offset</source>
        <translation>元数据位移</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>preferred leader of</source>
        <translation>担任首选 Leader</translation>
    </message>
    <message>
        <source>process</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>registration</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>replica of</source>
        <translation>存放副本</translation>
    </message>
    <message>
        <source>risk</source>
        <translation>风险</translation>
    </message>
    <message>
        <source>session timeout</source>
        <translation>会话超时</translation>
    </message>
    <message>
        <source>since</source>
        <translation>始于</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
</context>
<context>
    <name>ClientFaults</name>
    <message>
        <source>Another fault is still running. Wait for its result.</source>
        <translation>另一个故障尚未结束，请等待它的结果。</translation>
    </message>
    <message>
        <source>Running %1 on %2. The fault starts with the client&apos;s next request.</source>
        <translation>正在对 %2 运行 %1。故障会在客户端的下一个请求时开始。</translation>
    </message>
</context>
<context>
    <name>ClientPages</name>
    <message>
        <source>Request &amp;transcript</source>
        <translation>请求与响应记录(&amp;T)</translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>%1 requests/min</source>
        <translation>每分钟 %1 个请求</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n 个会话</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢复(&amp;B)</translation>
    </message>
    <message>
        <source>0 known</source>
        <translation>已知 0</translation>
    </message>
    <message>
        <source>Click a broker, replica, record, client, link or packet to inspect it.</source>
        <translation>单击 broker、副本、消息、客户端、链路或数据包，即可查看详情。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>ELR</source>
        <translation>ELR</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>broker %1, epoch %2</source>
        <translation>broker %1，epoch %2</translation>
    </message>
    <message>
        <source>brokers up</source>
        <translation>运行中的 broker</translation>
    </message>
    <message>
        <source>cluster id</source>
        <translation>集群 ID</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>controllers up</source>
        <translation>运行中的控制器</translation>
    </message>
    <message>
        <source>events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>leader unreachable</source>
        <translation>Leader 不可达</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message numerus="yes">
        <source>on for %n topic(s)</source>
        <translation>
            <numerusform>%n 个主题开启</numerusform>
        </translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>polling</source>
        <translation>轮询频率</translation>
    </message>
    <message>
        <source>preset</source>
        <translation>版本预设</translation>
    </message>
    <message>
        <source>replica.lag.max.messages</source>
        <translation>replica.lag.max.messages</translation>
    </message>
    <message>
        <source>replica.lag.time.max.ms</source>
        <translation>replica.lag.time.max.ms</translation>
    </message>
    <message>
        <source>seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>Coming</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Expected without further actions (click to jump to just before the event):</source>
        <translation>若不再操作，预计会发生（单击可跳到事件发生前）：</translation>
    </message>
    <message>
        <source>in %1: %2</source>
        <translation>再过 %1：%2</translation>
    </message>
</context>
<context>
    <name>CompareModel</name>
    <message>
        <source>%1 (current)</source>
        <translation>%1（当前）</translation>
    </message>
    <message>
        <source>%1 (worst %2)</source>
        <translation>%1（最差 %2）</translation>
    </message>
    <message>
        <source>A command was rejected with these settings: %1</source>
        <translation>使用这些设置时，有命令被拒绝：%1</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>Lost (acks=0)</source>
        <translation>丢失（acks=0）</translation>
    </message>
    <message>
        <source>Outage (s)</source>
        <translation>中断（秒）</translation>
    </message>
    <message>
        <source>Records that were acknowledged and then lost</source>
        <translation>已确认、之后却丢失的消息</translation>
    </message>
    <message>
        <source>Records that were sent with acks=0 and lost</source>
        <translation>以 acks=0 发送而丢失的消息</translation>
    </message>
    <message>
        <source>Seconds in which a partition accepted no writes</source>
        <translation>有分区无法接受写入的秒数</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>The settings that differ from the current run</source>
        <translation>与当前这次运行不同的设置</translation>
    </message>
</context>
<context>
    <name>ComparePage</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 个</translation>
    </message>
    <message>
        <source>%1: settings comparison</source>
        <translation>%1：设置对比</translation>
    </message>
    <message>
        <source>Availability versus data loss. The larger point marks the current settings.</source>
        <translation>可用性与数据丢失对比。较大的点代表当前设置。</translation>
    </message>
    <message>
        <source>Settings comparison</source>
        <translation>设置对比</translation>
    </message>
    <message>
        <source>The same commands were run for each combination of %1. Runs per combination: %2.</source>
        <translation>对 %1 的每种组合运行相同的命令，各 %2 次。</translation>
    </message>
    <message>
        <source>records lost, up to %1</source>
        <translation>丢失的消息，最多 %1</translation>
    </message>
    <message>
        <source>seconds without writes, up to %1</source>
        <translation>无法写入的秒数，最多 %1</translation>
    </message>
</context>
<context>
    <name>ConsumerLag</name>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>ConsumerPage</name>
    <message>
        <source>%1 of %2, %3</source>
        <translation>%1/%2，%3</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>&amp;Explain last error</source>
        <translation>解释最近的错误(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill (crash)</source>
        <translation>强制终止（崩溃）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Stop (leaves group)</source>
        <translation>停止（离开组）(&amp;S)</translation>
    </message>
    <message>
        <source>; group offset %1</source>
        <translation>；组位移 %1</translation>
    </message>
    <message>
        <source>; open transaction from offset %1</source>
        <translation>；进行中的事务始于位移 %1</translation>
    </message>
    <message>
        <source>Assignment</source>
        <translation>分配的分区</translation>
    </message>
    <message>
        <source>Assignment: position of high watermark, lag</source>
        <translation>分配的分区：读取位置/高水位，滞后量</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消费者 %1</translation>
    </message>
    <message>
        <source>Go to the &amp;group</source>
        <translation>转到组(&amp;G)</translation>
    </message>
    <message>
        <source>None yet: the consumer is finding its coordinator.</source>
        <translation>暂无：消费者正在查找协调器。</translation>
    </message>
    <message>
        <source>None: the consumer is not running. See its group for the lag.</source>
        <translation>无：消费者未运行。滞后量请查看所属的组。</translation>
    </message>
    <message>
        <source>None: the group has more consumers than partitions.</source>
        <translation>无：组中的消费者比分区多。</translation>
    </message>
    <message>
        <source>None: the group has no coordinator.</source>
        <translation>无：组没有协调器。</translation>
    </message>
    <message>
        <source>None: the group is rebalancing.</source>
        <translation>无：组正在再均衡。</translation>
    </message>
    <message>
        <source>The consumer is stopped.</source>
        <translation>消费者已停止。</translation>
    </message>
    <message>
        <source>The consumer no longer exists.</source>
        <translation>此消费者已不存在。</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已获取</translation>
    </message>
    <message>
        <source>exceeded</source>
        <translation>已超出</translation>
    </message>
    <message>
        <source>group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>last error</source>
        <translation>最近的错误</translation>
    </message>
    <message>
        <source>member id</source>
        <translation>成员 ID</translation>
    </message>
    <message>
        <source>poll interval</source>
        <translation>poll 间隔</translation>
    </message>
    <message>
        <source>processing time per record</source>
        <translation>每条消息的处理时间</translation>
    </message>
    <message>
        <source>records read</source>
        <translation>已读取消息</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>shared with the group&apos;s other members</source>
        <translation>与组的其他成员共用</translation>
    </message>
    <message>
        <source>software</source>
        <translation>软件</translation>
    </message>
    <message>
        <source>stalled</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>ControllerPage</name>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>强制终止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (SIGSTOP)</source>
        <translation>挂起（SIGSTOP）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (hands over leadership)</source>
        <translation>停止（移交 Leader）(&amp;S)</translation>
    </message>
    <message>
        <source>Add as &amp;voter</source>
        <translation>添加为投票者(&amp;V)</translation>
    </message>
    <message>
        <source>Controller %1</source>
        <translation>控制器 %1</translation>
    </message>
    <message>
        <source>Controller %1 is not in the cluster.</source>
        <translation>控制器 %1 不在集群里。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Rem&amp;ove</source>
        <translation>移除(&amp;O)</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>启动(&amp;T)</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>directory id</source>
        <translation>目录 ID</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>if it fails now</source>
        <translation>若现在故障</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>log end</source>
        <translation>日志末端</translation>
    </message>
    <message>
        <source>log start</source>
        <translation>日志起点</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>quorum lost: metadata cannot change</source>
        <translation>失去多数派：无法变更元数据</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>snapshot offset</source>
        <translation>快照位移</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>voter, leader</source>
        <translation>投票者，Leader</translation>
    </message>
</context>
<context>
    <name>CostWords</name>
    <message numerus="yes">
        <source>%1 (%n more partition(s) resumed)</source>
        <translation>
            <numerusform>%1（另有 %n 个分区已恢复）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 acked but lost</source>
        <translation>确认后丢失 %1 条</translation>
    </message>
    <message numerus="yes">
        <source>%1 duplicate(s)</source>
        <translation>
            <numerusform>重复 %1 条</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 duplicated</source>
        <translation>重复 %1 条</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>写入失败 %1 条</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>丢失 %1 条</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n consumer(s)</source>
        <translation>
            <numerusform>%n 个消费者中有 %1 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区中有 %1 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n producer(s)</source>
        <translation>
            <numerusform>%n 个生产者中有 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>重复处理 %1 条</translation>
    </message>
    <message>
        <source>%1 reordered</source>
        <translation>%1 条乱序</translation>
    </message>
    <message>
        <source>%1 retried</source>
        <translation>重试 %1 条</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 sent but lost</source>
        <translation>发送后丢失 %1 条</translation>
    </message>
    <message>
        <source>%1 sent but not delivered</source>
        <translation>发送后未送达 %1 条</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>跳过 %1 条</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>%1（持续中）</translation>
    </message>
    <message>
        <source>%1 stalled for up to %2</source>
        <translation>%1停滞，最长 %2</translation>
    </message>
    <message>
        <source>%1 unavailable</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1. Now: %2</source>
        <translation>%1。目前：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost and %1 without writes</source>
        <translation>
            <numerusform>丢失 %n 条消息，写入中断 %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost and stalls for %1</source>
        <translation>
            <numerusform>丢失 %n 条消息，停滞 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>A stall of %1</source>
        <translation>客户端停滞 %1</translation>
    </message>
    <message>
        <source>Both runs have %1.</source>
        <translation>两次运行的结果相同：%1。</translation>
    </message>
    <message>
        <source>Consumers stalled for %1</source>
        <translation>消费者停滞 %1</translation>
    </message>
    <message>
        <source>Delayed: %1</source>
        <translation>读取延迟：%1</translation>
    </message>
    <message>
        <source>Has read every acked record</source>
        <translation>已读取所有已确认的消息</translation>
    </message>
    <message>
        <source>Has read every acked record since it joined</source>
        <translation>已读取加入后所有已确认的消息</translation>
    </message>
    <message>
        <source>Has read its share of the acked records since it joined</source>
        <translation>已读完加入后分给它的已确认消息</translation>
    </message>
    <message>
        <source>No errors, retries, losses or duplicates</source>
        <translation>没有错误、重试、丢失或重复</translation>
    </message>
    <message>
        <source>Nothing was lost or duplicated.</source>
        <translation>没有消息丢失或重复。</translation>
    </message>
    <message>
        <source>Nothing was lost.</source>
        <translation>没有消息丢失。</translation>
    </message>
    <message>
        <source>Processing takes %1 per record</source>
        <translation>处理每条消息需要 %1</translation>
    </message>
    <message>
        <source>Records so far: %1.</source>
        <translation>消息累计：%1。</translation>
    </message>
    <message>
        <source>Stalled for %1</source>
        <translation>已停滞 %1</translation>
    </message>
    <message>
        <source>Stopped for %1</source>
        <translation>写入中断 %1</translation>
    </message>
    <message>
        <source>The left run has %1, against %2 on the right.</source>
        <translation>左侧：%1；右侧：%2。</translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but %n record(s) lost on its partitions</source>
        <translation>
            <numerusform>已读到最新，但它的分区丢失了 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but its group skipped %n record(s)</source>
        <translation>
            <numerusform>已读到最新，但消费者组跳过了 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>coordinator unavailable</source>
        <translation>协调器不可用</translation>
    </message>
    <message>
        <source>leader change</source>
        <translation>Leader 变更</translation>
    </message>
    <message>
        <source>no controller</source>
        <translation>没有控制器</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>no running owner</source>
        <translation>负责的消费者未运行</translation>
    </message>
    <message>
        <source>none duplicated</source>
        <translation>没有重复</translation>
    </message>
    <message>
        <source>none lost</source>
        <translation>没有丢失</translation>
    </message>
    <message>
        <source>none lost or duplicated</source>
        <translation>没有丢失或重复</translation>
    </message>
    <message>
        <source>rebalance</source>
        <translation>正在再均衡</translation>
    </message>
    <message>
        <source>request error</source>
        <translation>请求错误</translation>
    </message>
    <message>
        <source>too few brokers for __consumer_offsets</source>
        <translation>broker 太少，无法创建 __consumer_offsets</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
</context>
<context>
    <name>Curves</name>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>99th percentile of the time from a batch&apos;s first record to the response.</source>
        <translation>从批次的第一条消息到收到响应的时间，第 99 百分位数。</translation>
    </message>
    <message>
        <source>Largest follower lag, in records.</source>
        <translation>Follower 的最大滞后量，以消息数计。</translation>
    </message>
    <message>
        <source>Leader elections. Each one briefly interrupts the partition&apos;s clients.</source>
        <translation>Leader 选举。每次选举都会短暂中断该分区的客户端。</translation>
    </message>
    <message>
        <source>Median time from a batch&apos;s first record to the response.</source>
        <translation>从批次的第一条消息到收到响应的时间中位数。</translation>
    </message>
    <message>
        <source>Partitions that reject acks=all writes.</source>
        <translation>拒绝 acks=all 写入的分区。</translation>
    </message>
    <message>
        <source>Partitions whose ISR is smaller than the replication factor. The value is 0 in a healthy cluster.</source>
        <translation>ISR 小于副本因子的分区。集群正常时为 0。</translation>
    </message>
    <message>
        <source>Partitions without a leader. Clients cannot read from or write to them.</source>
        <translation>没有 Leader 的分区。客户端无法读取或写入。</translation>
    </message>
    <message>
        <source>Replicas removed from an ISR. A high rate without a broker failure means that followers cannot keep up.</source>
        <translation>被移出 ISR 的副本。若没有 broker 故障而数值偏高，说明 Follower 跟不上。</translation>
    </message>
    <message>
        <source>Total lag of all groups, in records after the committed offsets.</source>
        <translation>所有组的滞后总和，即已提交位移之后的消息数。</translation>
    </message>
    <message>
        <source>Writes that a broker failed to append to its log. Each attempt counts. Pending writes do not count.</source>
        <translation>broker 未能追加到日志的写入。每次尝试都计入，等待中的写入不计入。</translation>
    </message>
</context>
<context>
    <name>DemoList</name>
    <message>
        <source>Demo: a broker dies, and its leaders move</source>
        <translation>演示：broker 故障后，Leader 转移到其他 broker</translation>
    </message>
    <message>
        <source>Demo: a consumer dies, and the others take its partitions</source>
        <translation>演示：一个消费者故障，其他成员接管它的分区</translation>
    </message>
    <message>
        <source>Demo: a slow follower leaves the ISR and joins it again</source>
        <translation>演示：滞后的 Follower 离开 ISR，追上后重新加入</translation>
    </message>
    <message>
        <source>Demo: acks=1 loses acknowledged records</source>
        <translation>演示：acks=1 会丢失已确认的消息</translation>
    </message>
    <message>
        <source>Demo: rejected writes cannot be lost</source>
        <translation>演示：被拒绝的写入不会悄悄丢失</translation>
    </message>
    <message>
        <source>Demo: stay offline, or lose records</source>
        <translation>演示：宁可让分区离线，还是宁可丢失消息</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>故障转移</translation>
    </message>
    <message>
        <source>Follower lag</source>
        <translation>Follower 滞后</translation>
    </message>
    <message>
        <source>Followers lag, then the leader fails</source>
        <translation>Follower 滞后，接着 Leader 故障</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>副本滞后</translation>
    </message>
    <message>
        <source>Leader failover</source>
        <translation>Leader 故障转移</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Rebalance</source>
        <translation>再均衡</translation>
    </message>
    <message>
        <source>The leader fails and restarts</source>
        <translation>Leader 故障后重启</translation>
    </message>
    <message>
        <source>Too few replicas are in sync</source>
        <translation>同步的副本太少</translation>
    </message>
    <message>
        <source>Try %1</source>
        <translation>改用 %1</translation>
    </message>
    <message>
        <source>Try a clean stop</source>
        <translation>试试正常停止</translation>
    </message>
    <message>
        <source>Try a controlled shutdown</source>
        <translation>改用受控关闭</translation>
    </message>
    <message>
        <source>Try a kill (SIGKILL)</source>
        <translation>改用强制终止（SIGKILL）</translation>
    </message>
    <message>
        <source>Try an unclean election</source>
        <translation>改用 Unclean 选举</translation>
    </message>
    <message>
        <source>Try waiting for broker 0</source>
        <translation>改为等待 broker 0</translation>
    </message>
    <message>
        <source>Unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
</context>
<context>
    <name>Direction</name>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Cut %1</source>
        <translation>切断 %1</translation>
    </message>
    <message>
        <source>Delay %1</source>
        <translation>延迟 %1</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Heal %1</source>
        <translation>修复 %1</translation>
    </message>
    <message>
        <source>Jitter %1</source>
        <translation>抖动 %1</translation>
    </message>
    <message>
        <source>Loss %1</source>
        <translation>丢包 %1</translation>
    </message>
    <message>
        <source>The link has no faults.</source>
        <translation>链路没有故障。</translation>
    </message>
    <message>
        <source>The link is already cut.</source>
        <translation>链路已切断。</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>loss</source>
        <translation>丢包</translation>
    </message>
</context>
<context>
    <name>GroupModel</name>
    <message>
        <source>%1, stuck</source>
        <translation>%1，卡住</translation>
    </message>
    <message>
        <source>Assignor</source>
        <translation>分配策略</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调器</translation>
    </message>
    <message>
        <source>Generation</source>
        <translation>世代</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Group protocol. In a classic group, a member assigns partitions. In a consumer group, the coordinator assigns partitions. In a streams group, the coordinator assigns tasks.</source>
        <translation>组协议。classic 组由一个成员分配分区，consumer 组由协调器分配分区，streams 组由协调器分配任务。</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>Increases with each rebalance</source>
        <translation>每次再均衡后递增</translation>
    </message>
    <message>
        <source>Leader of __consumer_offsets-%1</source>
        <translation>__consumer_offsets-%1 的 Leader</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>没有协调器</translation>
    </message>
    <message>
        <source>Offset lag</source>
        <translation>位移滞后</translation>
    </message>
    <message>
        <source>Partition assignment strategy</source>
        <translation>分区的分配策略</translation>
    </message>
    <message>
        <source>Records between the group offset and the high watermark. It includes processed records that are not committed yet.</source>
        <translation>组位移与高水位之间的消息数，包含已处理但尚未提交位移的消息。</translation>
    </message>
    <message>
        <source>Records that share group members have acquired but not yet acknowledged</source>
        <translation>共享组成员已获取但尚未确认的消息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>The broker that leads the group&apos;s partition of __consumer_offsets</source>
        <translation>组所属的 __consumer_offsets 分区的 Leader broker</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
</context>
<context>
    <name>GroupPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>Describe &amp;offsets</source>
        <translation>描述位移(&amp;O)</translation>
    </message>
    <message>
        <source>Finding its coordinator</source>
        <translation>正在查找协调器</translation>
    </message>
    <message>
        <source>Go to the &amp;coordinator</source>
        <translation>转到协调器(&amp;C)</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>Members and assignments</source>
        <translation>成员与分配</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>没有协调器</translation>
    </message>
    <message>
        <source>No coordinator is available.</source>
        <translation>没有可用的协调器。</translation>
    </message>
    <message>
        <source>The group does not exist.</source>
        <translation>此组不存在。</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>成员已获取</translation>
    </message>
    <message>
        <source>active %1</source>
        <translation>活跃任务 %1</translation>
    </message>
    <message>
        <source>assignor</source>
        <translation>分配策略</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>commits</source>
        <translation>提交次数</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>协调器</translation>
    </message>
    <message>
        <source>fetched</source>
        <translation>已拉取</translation>
    </message>
    <message>
        <source>fetched again</source>
        <translation>重复拉取</translation>
    </message>
    <message>
        <source>generation</source>
        <translation>世代</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>lag from group offsets</source>
        <translation>自组位移起的滞后</translation>
    </message>
    <message>
        <source>last departure</source>
        <translation>最近离开的成员</translation>
    </message>
    <message>
        <source>none available</source>
        <translation>无可用协调器</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>无：空闲</translation>
    </message>
    <message>
        <source>offsets partition</source>
        <translation>位移分区</translation>
    </message>
    <message>
        <source>processed once</source>
        <translation>处理一次</translation>
    </message>
    <message>
        <source>processed twice</source>
        <translation>重复处理</translation>
    </message>
    <message>
        <source>rebalances without progress</source>
        <translation>没有进展的再均衡</translation>
    </message>
    <message>
        <source>rejected commits</source>
        <translation>被拒绝的提交</translation>
    </message>
    <message>
        <source>share group: members consume from the same partitions</source>
        <translation>共享组：成员共同消费相同的分区</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>skipped without a fetch</source>
        <translation>未拉取即跳过</translation>
    </message>
    <message>
        <source>standby %1</source>
        <translation>备用任务 %1</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>卡住</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>warm-up %1</source>
        <translation>预热任务 %1</translation>
    </message>
</context>
<context>
    <name>Help</name>
    <message>
        <source>A Kafka cluster in a window. Highwater draws brokers, partitions, leaders and in-sync replicas live. Click to inject a failure and see what happens to each record.

It simulates Apache Kafka 4.4 (KRaft) unless you choose another preset. Apache Kafka is a trademark of the Apache Software Foundation. Highwater is not part of Apache Kafka.</source>
        <translation>窗口里的 Kafka 集群。Highwater 实时绘制 broker、分区、Leader 与同步副本。点击即可注入故障，观察每条消息的结果。

除非另选版本预设，否则模拟的是 Apache Kafka 4.4（KRaft）。Apache Kafka 是 Apache 软件基金会的商标。Highwater 并非 Apache Kafka 的一部分。</translation>
    </message>
    <message>
        <source>About Highwater</source>
        <translation>关于 Highwater</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Shortcuts without Ctrl are disabled while you type text. Page Down and Page Up scroll tables and text, except in full screen, where they always control the presentation.</source>
        <translation>输入文字时，不含 Ctrl 的快捷键会停用。Page Down 与 Page Up 用于滚动表格与文字，但在全屏时始终用于控制放映。</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>版本 %1</translation>
    </message>
</context>
<context>
    <name>IfDiedPartitionModel</name>
    <message>
        <source>%1 lost</source>
        <translation>丢失 %1 条</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Unclean off</source>
        <translation>Unclean 选举关</translation>
    </message>
    <message>
        <source>Unclean on</source>
        <translation>Unclean 选举开</translation>
    </message>
    <message>
        <source>at min ISR: one more failure blocks acks=all</source>
        <translation>刚好等于最小 ISR：再少一个副本就拒绝 acks=all</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>possible data loss</source>
        <translation>可能丢失数据</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
</context>
<context>
    <name>IncidentDock</name>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
</context>
<context>
    <name>IncidentFiles</name>
    <message>
        <source>Export report</source>
        <translation>导出报告</translation>
    </message>
    <message>
        <source>HTML files (*.html)</source>
        <translation>HTML 文件 (*.html)</translation>
    </message>
    <message>
        <source>Replay an incident</source>
        <translation>回放事故</translation>
    </message>
    <message>
        <source>Replays (*.hwreplay)</source>
        <translation>回放文件 (*.hwreplay)</translation>
    </message>
    <message>
        <source>Save replay</source>
        <translation>保存回放</translation>
    </message>
</context>
<context>
    <name>LedgerModel</name>
    <message>
        <source>Acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Acknowledged records that are no longer in the leader&apos;s log</source>
        <translation>已确认，但已不在 Leader 日志中的消息</translation>
    </message>
    <message>
        <source>Duplicate records in the log</source>
        <translation>日志中重复的消息</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失败但已写入</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>最近的错误</translation>
    </message>
    <message>
        <source>Never acknowledged</source>
        <translation>从未确认</translation>
    </message>
    <message>
        <source>Other producers</source>
        <translation>其他生产者</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Records for which the producer received a successful response</source>
        <translation>生产者收到成功响应的消息</translation>
    </message>
    <message>
        <source>Records for which the producer received an error</source>
        <translation>生产者收到错误的消息</translation>
    </message>
    <message>
        <source>Records passed to send()</source>
        <translation>传给 send() 的消息</translation>
    </message>
    <message>
        <source>Records sent and awaiting a response</source>
        <translation>已发送、正在等待响应的消息</translation>
    </message>
    <message>
        <source>Records sent with acks=0 that are not in the leader&apos;s log</source>
        <translation>以 acks=0 发送，且不在 Leader 日志中的消息</translation>
    </message>
    <message>
        <source>Records sent with acks=0, for which the broker sends no response</source>
        <translation>以 acks=0 发送的消息，broker 不会响应</translation>
    </message>
    <message>
        <source>Records that appear in the log after records that were produced later</source>
        <translation>在日志中排在较晚产生的消息之后的消息</translation>
    </message>
    <message>
        <source>Records that are in the log although the producer received an error or no response</source>
        <translation>生产者收到错误或未收到响应，但已写入日志的消息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>The producer is stopped. Its delivery report is kept.</source>
        <translation>生产者已停止，发送报告仍会保留。</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Unacked and lost</source>
        <translation>未确认且丢失</translation>
    </message>
    <message>
        <source>Unknown: this producer&apos;s records have no sequence numbers (enable.idempotence=false)</source>
        <translation>未知：这个生产者的消息没有序号（enable.idempotence=false）</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
</context>
<context>
    <name>LessonLibrary</name>
    <message>
        <source>%1 is too large to be a lesson file.</source>
        <translation>%1 过大，无法作为课程文件打开。</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
</context>
<context>
    <name>LessonResults</name>
    <message>
        <source>%1 (yours)</source>
        <translation>%1（你的）</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
</context>
<context>
    <name>LinkPage</name>
    <message>
        <source>&amp;Cut both</source>
        <translation>双向切断(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>修复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>Both directions</source>
        <translation>双向</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>链路</translation>
    </message>
</context>
<context>
    <name>LostModel</name>
    <message>
        <source>Acknowledged by</source>
        <translation>由谁确认</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>Lost in</source>
        <translation>丢失于</translation>
    </message>
    <message>
        <source>Offsets</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>Offsets that the records had in the log</source>
        <translation>这些消息原先在日志中的位移</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>The election in which the records were lost. Click to see why.</source>
        <translation>导致这些消息丢失的选举。单击以查看原因。</translation>
    </message>
    <message>
        <source>The leader epoch in which the records were written</source>
        <translation>写入时的 Leader epoch</translation>
    </message>
    <message>
        <source>The leader that acknowledged the records</source>
        <translation>确认这些消息的 Leader</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
</context>
<context>
    <name>MemberModel</name>
    <message>
        <source>Consumer</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>最近的错误</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Partitions assigned to this consumer</source>
        <translation>分配给这个消费者的分区</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>已读取</translation>
    </message>
    <message>
        <source>Records between the consumer&apos;s position and the high watermark</source>
        <translation>消费者的读取位置与高水位之间的消息数</translation>
    </message>
    <message>
        <source>Records read</source>
        <translation>已读取的消息</translation>
    </message>
    <message>
        <source>Records that this share group member has acquired but not yet acknowledged</source>
        <translation>这个共享组成员已获取但尚未确认的消息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>无：空闲</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message>
        <source>%1 asked to stop.</source>
        <translation>%1 曾收到停止请求。</translation>
    </message>
    <message numerus="yes">
        <source>%1 joined %n ISR(s).</source>
        <translation>
            <numerusform>%1 已加入 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 killed and restarted.</source>
        <translation>%1 被强制终止后重新启动。</translation>
    </message>
    <message>
        <source>%1 killed.</source>
        <translation>%1 被强制终止。</translation>
    </message>
    <message>
        <source>%1 lag.</source>
        <translation>%1 的拉取有延迟。</translation>
    </message>
    <message numerus="yes">
        <source>%1 left %n ISR(s).</source>
        <translation>
            <numerusform>%1 已离开 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lost power and restarted.</source>
        <translation>%1 断电后重新启动。</translation>
    </message>
    <message>
        <source>%1 lost power.</source>
        <translation>%1 断电。</translation>
    </message>
    <message>
        <source>%1 moved from %2 to %3.</source>
        <translation>%1 从 %2 移到了 %3。</translation>
    </message>
    <message>
        <source>%1 moved to %2.</source>
        <translation>%1 移到了 %2。</translation>
    </message>
    <message>
        <source>%1 paused earlier.</source>
        <translation>%1 先前曾挂起。</translation>
    </message>
    <message>
        <source>%1 paused.</source>
        <translation>%1 已挂起。</translation>
    </message>
    <message>
        <source>%1 restarted.</source>
        <translation>%1 已重启。</translation>
    </message>
    <message>
        <source>%1 resumed earlier.</source>
        <translation>%1 先前已恢复运行。</translation>
    </message>
    <message>
        <source>%1 resumed.</source>
        <translation>%1 已恢复运行。</translation>
    </message>
    <message>
        <source>%1 shutting down.</source>
        <translation>%1 正在关闭。</translation>
    </message>
    <message>
        <source>%1 stalled for up to %2.</source>
        <translation>%1曾停滞，最长 %2。</translation>
    </message>
    <message numerus="yes">
        <source>%1 stalled on %n partition(s).</source>
        <translation>
            <numerusform>%1 在 %n 个分区上停滞。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 started earlier.</source>
        <translation>%1 先前曾启动。</translation>
    </message>
    <message>
        <source>%1 started.</source>
        <translation>%1 已启动。</translation>
    </message>
    <message>
        <source>%1 starting.</source>
        <translation>%1 正在启动。</translation>
    </message>
    <message>
        <source>%1 still act as leaders.</source>
        <translation>%1 仍以为自己是 Leader。</translation>
    </message>
    <message>
        <source>%1 still acts as a leader.</source>
        <translation>%1 仍以为自己是 Leader。</translation>
    </message>
    <message>
        <source>%1 stopped.</source>
        <translation>%1 已停止。</translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated %n record(s).</source>
        <translation>
            <numerusform>%1 截断了 %n 条消息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated up to %n record(s) each.</source>
        <translation>
            <numerusform>%1 各自截断了消息，最多 %n 条。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>%1: the high watermark has stopped.</source>
        <translation>%1：高水位没有推进。</translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist on one broker only.</source>
        <translation>
            <numerusform>%n 条已确认的消息只在一个 broker 上。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist only on broker %1.</source>
        <translation>
            <numerusform>%n 条已确认的消息只在 broker %1 上。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled on %1.</source>
        <translation>
            <numerusform>%n 个客户端在 %1上停滞。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, %1 completely.</source>
        <translation>
            <numerusform>%n 个客户端停滞，其中 %1 个完全停止。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, none completely.</source>
        <translation>
            <numerusform>%n 个客户端停滞，但都没有完全停止。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled.</source>
        <translation>
            <numerusform>%n 个客户端停滞。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n consumer(s) stalled.</source>
        <translation>
            <numerusform>%n 个消费者停滞。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable.</source>
        <translation>
            <numerusform>%n 个 Leader 无法连接。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s).</source>
        <translation>
            <numerusform>选出 %n 个新 Leader。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) moved to other members.</source>
        <translation>
            <numerusform>%n 个分区移给了其他成员。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline.</source>
        <translation>
            <numerusform>%n 个分区离线。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) reassigned.</source>
        <translation>
            <numerusform>%n 个分区已完成重分配。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR.</source>
        <translation>
            <numerusform>%n 个分区低于最小 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated.</source>
        <translation>
            <numerusform>%n 个分区副本不足。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n producer(s) stalled.</source>
        <translation>
            <numerusform>%n 个生产者停滞。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed (%1 in total).</source>
        <translation>
            <numerusform>%n 条消息写入失败（累计 %1 条）。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed.</source>
        <translation>
            <numerusform>%n 条消息写入失败。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost (%1 in total).</source>
        <translation>
            <numerusform>丢失 %n 条消息（累计 %1 条）。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost without acks=all.</source>
        <translation>
            <numerusform>%n 条未使用 acks=all 的消息丢失。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost.</source>
        <translation>
            <numerusform>丢失 %n 条消息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) joined the ISR.</source>
        <translation>
            <numerusform>%n 个副本已加入 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) left the ISR.</source>
        <translation>
            <numerusform>%n 个副本已离开 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s).</source>
        <translation>
            <numerusform>发生 %n 次 Unclean 选举。</numerusform>
        </translation>
    </message>
    <message>
        <source>About to happen: %1</source>
        <translation>即将发生：%1</translation>
    </message>
    <message>
        <source>All replicas are in sync.</source>
        <translation>所有副本都已同步。</translation>
    </message>
    <message>
        <source>All replicas of your topics are in sync.</source>
        <translation>你创建的主题，副本都已同步。</translation>
    </message>
    <message>
        <source>At %1: %2</source>
        <translation>%1 时，%2</translation>
    </message>
    <message>
        <source>Automatic leader rebalance.</source>
        <translation>Leader 已自动再均衡。</translation>
    </message>
    <message numerus="yes">
        <source>Balancing: %1 of %n partition(s) done.</source>
        <translation>
            <numerusform>均衡中：%n 个分区已完成 %1 个。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 has %n cut link(s).</source>
        <translation>
            <numerusform>Broker %1 有 %n 条链路中断。</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker %1 is cut off.</source>
        <translation>Broker %1 的链路全部中断。</translation>
    </message>
    <message>
        <source>Broker %1 lags by %2.</source>
        <translation>Broker %1 的拉取延迟 %2。</translation>
    </message>
    <message>
        <source>Broker %1&apos;s lag set to %2.</source>
        <translation>Broker %1 的拉取延迟已设为 %2。</translation>
    </message>
    <message>
        <source>Broker returns in %1</source>
        <translation>%1后 broker 恢复</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>Commits wait for %1.</source>
        <translation>要等 %1 拉取后才能提交。</translation>
    </message>
    <message numerus="yes">
        <source>Commits wait on %n partition(s).</source>
        <translation>
            <numerusform>%n 个分区的消息等待提交。</numerusform>
        </translation>
    </message>
    <message>
        <source>Consumer %1 is stalled on %2.</source>
        <translation>消费者 %1 停滞：%2读不到消息。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled on %2: %3.</source>
        <translation>消费者 %1 在 %2上停滞：%3。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled.</source>
        <translation>消费者 %1 停滞。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled: %2.</source>
        <translation>消费者 %1 停滞：%2。</translation>
    </message>
    <message>
        <source>Consumer %1 is up to %2 behind the leader.</source>
        <translation>消费者 %1 最多比 Leader 晚 %2。</translation>
    </message>
    <message>
        <source>Consumer %1 stopped.</source>
        <translation>消费者 %1 已停止。</translation>
    </message>
    <message>
        <source>Controller change in %1</source>
        <translation>%1后更换控制器</translation>
    </message>
    <message>
        <source>Disk full in %1</source>
        <translation>%1后磁盘写满</translation>
    </message>
    <message>
        <source>Election in %1</source>
        <translation>%1后选举 Leader</translation>
    </message>
    <message>
        <source>Elections await the controller&apos;s check.</source>
        <translation>控制器下次检查时才会选举。</translation>
    </message>
    <message>
        <source>Every known replica is in the ISR.</source>
        <translation>每个已知的副本都在 ISR 中。</translation>
    </message>
    <message>
        <source>Every replica is in the ISR.</source>
        <translation>每个副本都在 ISR 中。</translation>
    </message>
    <message>
        <source>ISR expands in %1</source>
        <translation>%1后 ISR 扩大</translation>
    </message>
    <message>
        <source>ISR shrinks in %1</source>
        <translation>%1后 ISR 缩小</translation>
    </message>
    <message>
        <source>ISRs flap around broker %1.</source>
        <translation>Broker %1 相关的 ISR 反复变动。</translation>
    </message>
    <message numerus="yes">
        <source>ISRs flap: %n shrink(s).</source>
        <translation>
            <numerusform>ISR 反复变动：已缩小 %n 次。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It joined %n ISR(s).</source>
        <translation>
            <numerusform>它已加入 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It left %n ISR(s).</source>
        <translation>
            <numerusform>它已离开 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>It still uses %1.</source>
        <translation>它的请求仍发往 %1。</translation>
    </message>
    <message>
        <source>Kafka waits for %1.</source>
        <translation>Kafka 正在等 %1 恢复。</translation>
    </message>
    <message>
        <source>Keys can move at the producer&apos;s next metadata refresh.</source>
        <translation>生产者下次刷新元数据时，有些键会换到别的分区。</translation>
    </message>
    <message>
        <source>Keys can now hash to other partitions, which can break their order.</source>
        <translation>有些键现在会对应到别的分区，同一个键的顺序可能因此打乱。</translation>
    </message>
    <message>
        <source>Leaders do not move back by themselves.</source>
        <translation>Leader 不会自动移回。</translation>
    </message>
    <message>
        <source>Load test: %1 left</source>
        <translation>负载测试还剩 %1</translation>
    </message>
    <message>
        <source>Metadata refresh in %1</source>
        <translation>%1后更新元数据</translation>
    </message>
    <message>
        <source>Min ISR set to %1.</source>
        <translation>最小 ISR 设为 %1。</translation>
    </message>
    <message>
        <source>No brokers are known yet.</source>
        <translation>还没有发现任何 broker。</translation>
    </message>
    <message>
        <source>No consumer is reading %1.</source>
        <translation>%1无人读取。</translation>
    </message>
    <message>
        <source>No controller is active.</source>
        <translation>没有活跃控制器。</translation>
    </message>
    <message>
        <source>No partition is left for %1.</source>
        <translation>没有分区可以分给 %1。</translation>
    </message>
    <message>
        <source>No topics are known at this time.</source>
        <translation>此时没有已知的主题。</translation>
    </message>
    <message>
        <source>Now %1</source>
        <translation>目前 %1</translation>
    </message>
    <message>
        <source>Only an unclean election helps.</source>
        <translation>只能靠 Unclean 选举恢复。</translation>
    </message>
    <message>
        <source>Only rack %1 has a quorum.</source>
        <translation>只有机架 %1 能形成仲裁。</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>Preferred election in %1</source>
        <translation>%1后换回原 Leader</translation>
    </message>
    <message>
        <source>Preferred election requested.</source>
        <translation>已请求选回首选 Leader。</translation>
    </message>
    <message>
        <source>Preferred leaders await the controller&apos;s check.</source>
        <translation>控制器下次检查时才会选回首选 Leader。</translation>
    </message>
    <message>
        <source>Producer %1 and consumer %2 are stalled.</source>
        <translation>生产者 %1 和消费者 %2 停滞。</translation>
    </message>
    <message>
        <source>Producer %1 gets %2.</source>
        <translation>生产者 %1 收到 %2。</translation>
    </message>
    <message>
        <source>Producer %1 has finished with errors.</source>
        <translation>生产者 %1 已结束，但有错误。</translation>
    </message>
    <message>
        <source>Producer %1 has finished.</source>
        <translation>生产者 %1 已结束。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled on %2.</source>
        <translation>生产者 %1 停滞：%2无法写入。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled or delayed on %2.</source>
        <translation>生产者 %1 在 %2上停滞或延迟。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled.</source>
        <translation>生产者 %1 停滞。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled: %2.</source>
        <translation>生产者 %1 停滞：%2。</translation>
    </message>
    <message>
        <source>Producer %1 waits %2 for acks, as requests queue up.</source>
        <translation>请求排队，生产者 %1 要等 %2才收到确认。</translation>
    </message>
    <message>
        <source>Producer %1 waits %2 for acks.</source>
        <translation>生产者 %1 等待确认需要 %2。</translation>
    </message>
    <message>
        <source>Producer %1 waits for input.</source>
        <translation>生产者 %1 正在等待输入。</translation>
    </message>
    <message>
        <source>Racks %1 and %2 have the quorum.</source>
        <translation>机架 %1 和 %2 能形成仲裁。</translation>
    </message>
    <message>
        <source>Reads resumed after %1.</source>
        <translation>读取中断 %1，现已恢复。</translation>
    </message>
    <message>
        <source>Reads resumed within %1.</source>
        <translation>读取最多中断 %1，现已恢复。</translation>
    </message>
    <message>
        <source>Reads stalled up to %2 on %1.</source>
        <translation>%1曾无法读取，最长 %2。</translation>
    </message>
    <message>
        <source>Reads trail the leader by %1.</source>
        <translation>读取比 Leader 晚 %1。</translation>
    </message>
    <message numerus="yes">
        <source>Reassigning %n partition(s).</source>
        <translation>
            <numerusform>正在重分配 %n 个分区。</numerusform>
        </translation>
    </message>
    <message>
        <source>Reassignment completes in %1</source>
        <translation>%1后重分配完成</translation>
    </message>
    <message>
        <source>Rebalance in %1</source>
        <translation>%1后再均衡</translation>
    </message>
    <message numerus="yes">
        <source>Rebalance storm: %n rebalance(s).</source>
        <translation>
            <numerusform>再均衡风暴：已再均衡 %n 次。</numerusform>
        </translation>
    </message>
    <message>
        <source>Record loss in %1</source>
        <translation>%1后消息丢失</translation>
    </message>
    <message>
        <source>Records arrive faster than %1 processes them.</source>
        <translation>消息到达的速度比 %1 处理得快。</translation>
    </message>
    <message>
        <source>Records arrive faster than its consumers process them.</source>
        <translation>消息到达的速度超过消费者的处理速度。</translation>
    </message>
    <message>
        <source>Records fail in %1</source>
        <translation>%1后写入失败</translation>
    </message>
    <message>
        <source>Requests queue up, so writes wait %1.</source>
        <translation>请求排队，写入要等 %1。</translation>
    </message>
    <message>
        <source>Requests still go to %1.</source>
        <translation>请求仍发往 %1。</translation>
    </message>
    <message>
        <source>Rolling restart: broker %1 (%2 of %3).</source>
        <translation>滚动重启：broker %1（第 %2 个，共 %3 个）。</translation>
    </message>
    <message>
        <source>Session timeout in %1</source>
        <translation>%1后会话超时</translation>
    </message>
    <message>
        <source>Shutdown ends in %1</source>
        <translation>%1后关闭完成</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>第 %1 步，共 %2 步：%3</translation>
    </message>
    <message>
        <source>The ISR keeps %1 where no record is missing.</source>
        <translation>%1 在不缺消息的分区仍留在 ISR 中。</translation>
    </message>
    <message>
        <source>The canvas shows its last known state.</source>
        <translation>画面显示的是最后已知的状态。</translation>
    </message>
    <message>
        <source>The cluster is unreachable.</source>
        <translation>无法连接到集群。</translation>
    </message>
    <message>
        <source>The copy is throttled to %1 per second.</source>
        <translation>复制限速为每秒 %1。</translation>
    </message>
    <message>
        <source>The lag of group %1 is growing.</source>
        <translation>消费者组 %1 的滞后持续增加。</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not have the state of %n partition(s).</source>
        <translation>
            <numerusform>有 %n 个分区的状态不在日志中。</numerusform>
        </translation>
    </message>
    <message>
        <source>The lost writes did not use acks=all.</source>
        <translation>丢失的消息不是以 acks=all 发送的。</translation>
    </message>
    <message>
        <source>The old session of %1 must end first.</source>
        <translation>%1 的旧会话必须先结束。</translation>
    </message>
    <message>
        <source>The reassignment waits for %1.</source>
        <translation>重分配正在等待 %1。</translation>
    </message>
    <message>
        <source>The rolling restart waits for full ISRs before it begins.</source>
        <translation>滚动重启要等 ISR 补齐才会开始。</translation>
    </message>
    <message>
        <source>Their writes and reads would fail.</source>
        <translation>这些分区无法写入，也无法读取。</translation>
    </message>
    <message>
        <source>There are no topics.</source>
        <translation>没有任何主题。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主题 %1</translation>
    </message>
    <message>
        <source>Unclean election in %1</source>
        <translation>%1后 Unclean 选举</translation>
    </message>
    <message>
        <source>Unclean election requested.</source>
        <translation>已请求 Unclean 选举。</translation>
    </message>
    <message>
        <source>With no ISR or ELR, the last known leader is elected.</source>
        <translation>ISR 和 ELR 都为空，选出最后已知的 Leader。</translation>
    </message>
    <message>
        <source>Writes did not stop.</source>
        <translation>写入没有中断。</translation>
    </message>
    <message>
        <source>Writes get %1.</source>
        <translation>写入时收到 %1。</translation>
    </message>
    <message>
        <source>Writes resumed after %1.</source>
        <translation>写入中断 %1，现已恢复。</translation>
    </message>
    <message>
        <source>Writes resumed within %1.</source>
        <translation>写入最多中断 %1，现已恢复。</translation>
    </message>
    <message>
        <source>Writes stalled up to %2 on %1.</source>
        <translation>%1曾无法写入，最长 %2。</translation>
    </message>
    <message>
        <source>Writes wait %1.</source>
        <translation>每次写入要等 %1。</translation>
    </message>
    <message>
        <source>acks=all would be rejected.</source>
        <translation>acks=all 的写入会被拒绝。</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>brokers %1</source>
        <translation>broker %1</translation>
    </message>
</context>
<context>
    <name>PacketPage</name>
    <message>
        <source>&amp;Drop</source>
        <translation>丢弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Hold for 1 s</source>
        <translation>延迟 1 秒(&amp;H)</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>数据包 %1</translation>
    </message>
    <message>
        <source>Packet fields</source>
        <translation>数据包字段</translation>
    </message>
    <message>
        <source>The packet is blocked by a cut link.</source>
        <translation>链路已切断，数据包受阻。</translation>
    </message>
    <message>
        <source>The packet is no longer in flight.</source>
        <translation>数据包已不在发送中。</translation>
    </message>
    <message>
        <source>The packet was already delivered.</source>
        <translation>数据包已送达。</translation>
    </message>
    <message>
        <source>arrives</source>
        <translation>到达</translation>
    </message>
    <message>
        <source>blocked: link cut</source>
        <translation>受阻：链路已切断</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>已送达</translation>
    </message>
    <message>
        <source>delivered or lost</source>
        <translation>已送达或已丢失</translation>
    </message>
    <message>
        <source>error code</source>
        <translation>错误码</translation>
    </message>
    <message>
        <source>from</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>not while link is cut</source>
        <translation>链路切断期间无法送达</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>records</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>to</source>
        <translation>目标</translation>
    </message>
</context>
<context>
    <name>PartitionModel</name>
    <message>
        <source>Acknowledged records that would be lost if the leader failed now</source>
        <translation>Leader 若现在故障，会丢失的已确认消息</translation>
    </message>
    <message>
        <source>Assigned replicas, including offline ones. The first is the preferred leader.</source>
        <translation>分配的副本，包含离线的副本。第一个是首选 Leader。</translation>
    </message>
    <message>
        <source>Consumers can read only below this offset</source>
        <translation>消费者只能读取这个位移之前的消息</translation>
    </message>
    <message>
        <source>ELR IDs</source>
        <translation>ELR ID</translation>
    </message>
    <message>
        <source>Eligible leader replicas: replicas outside the ISR that have all records below the high watermark</source>
        <translation>合格 Leader 副本：不在 ISR 中，但拥有高水位以下所有消息的副本</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>High watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>ISR IDs</source>
        <translation>ISR ID</translation>
    </message>
    <message>
        <source>In-sync replicas</source>
        <translation>同步副本</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader epoch: increases with each leader election</source>
        <translation>Leader epoch：每次 Leader 选举后递增</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日志末端</translation>
    </message>
    <message>
        <source>Log end offset of the leader</source>
        <translation>Leader 的日志末端位移</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Replica IDs</source>
        <translation>副本 ID</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>The broker that currently leads the partition</source>
        <translation>当前担任 Leader 的 broker</translation>
    </message>
    <message>
        <source>The preferred leader is broker %1</source>
        <translation>首选 Leader 是 broker %1</translation>
    </message>
    <message>
        <source>Would lose</source>
        <translation>会丢失</translation>
    </message>
    <message>
        <source>goes offline</source>
        <translation>将离线</translation>
    </message>
    <message>
        <source>min.insync.replicas</source>
        <translation>min.insync.replicas</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>PartitionPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: a transaction is open</source>
        <translation>%1：有进行中的事务</translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) in rack %1</source>
        <translation>
            <numerusform>机架 %1 有 %n 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Drop below min ISR</source>
        <translation>降到最小 ISR 以下(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leader</source>
        <translation>选举首选 Leader(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即强制终止 Leader(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Produce 10 (acks=all)</source>
        <translation>发 10 条（acks=all）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Reassign…</source>
        <translation>重分配副本(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Unclean election</source>
        <translation>Unclean 选举(&amp;U)</translation>
    </message>
    <message>
        <source>E&amp;xplain this state</source>
        <translation>解释此状态的原因(&amp;X)</translation>
    </message>
    <message>
        <source>Elr</source>
        <translation>Elr</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message>
        <source>Isr</source>
        <translation>Isr</translation>
    </message>
    <message>
        <source>LastKnownElr</source>
        <translation>LastKnownElr</translation>
    </message>
    <message>
        <source>Open &amp;log</source>
        <translation>打开日志(&amp;L)</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>The partition no longer exists.</source>
        <translation>此分区已不存在。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主题 %1</translation>
    </message>
    <message>
        <source>adding</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>broker %1 reports: led by %2, ISR: %3</source>
        <translation>broker %1 报告：Leader 为 %2，ISR：%3</translation>
    </message>
    <message>
        <source>compacted records</source>
        <translation>压缩清理的消息</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>if the leader fails now</source>
        <translation>若 Leader 现在故障</translation>
    </message>
    <message>
        <source>last stable offset</source>
        <translation>最后稳定位移</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
    </message>
    <message>
        <source>lost if the leader fails now</source>
        <translation>Leader 若现在故障将丢失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>offline replicas</source>
        <translation>离线的副本</translation>
    </message>
    <message>
        <source>other views</source>
        <translation>不一致的元数据</translation>
    </message>
    <message>
        <source>partition epoch</source>
        <translation>分区 epoch</translation>
    </message>
    <message>
        <source>preferred</source>
        <translation>首选 Leader</translation>
    </message>
    <message>
        <source>racks</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>recovery</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>removing</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>Preferences</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>首选项</translation>
    </message>
</context>
<context>
    <name>ProcessingModel</name>
    <message>
        <source>Consumer group</source>
        <translation>消费者组</translation>
    </message>
    <message>
        <source>Processed once</source>
        <translation>处理一次</translation>
    </message>
    <message>
        <source>Processed twice</source>
        <translation>重复处理</translation>
    </message>
    <message>
        <source>Records that the group moved past without processing them</source>
        <translation>组未处理就越过的消息</translation>
    </message>
    <message>
        <source>Records that the group processed exactly once</source>
        <translation>组恰好处理一次的消息</translation>
    </message>
    <message>
        <source>Records that the group processed two or more times</source>
        <translation>组处理了两次或更多次的消息</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>已跳过</translation>
    </message>
</context>
<context>
    <name>ProducerPage</name>
    <message numerus="yes">
        <source>%1 byte(s)</source>
        <translation>
            <numerusform>%1 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 committed, %2 aborted</source>
        <translation>已提交 %1，已中止 %2</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>应用(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Explain last error</source>
        <translation>解释最近的错误(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Explain &amp;lost records</source>
        <translation>解释消息丢失的原因(&amp;L)</translation>
    </message>
    <message>
        <source>No changes to apply.</source>
        <translation>没有可应用的更改。</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生产者 %1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>The producer is stopped. Its delivery report is kept.</source>
        <translation>生产者已停止，发送报告仍会保留。</translation>
    </message>
    <message>
        <source>The producer no longer exists.</source>
        <translation>此生产者已不存在。</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acked, above the HW</source>
        <translation>已确认，高于高水位</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>delivery.timeout.ms</source>
        <translation>delivery.timeout.ms</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>failed but written</source>
        <translation>失败但已写入</translation>
    </message>
    <message>
        <source>idempotent</source>
        <translation>幂等</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>in the log, waiting</source>
        <translation>已在日志，等待确认</translation>
    </message>
    <message>
        <source>last error</source>
        <translation>最近的错误</translation>
    </message>
    <message>
        <source>never acknowledged</source>
        <translation>从未确认</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>on one broker only</source>
        <translation>只在一个 broker 上</translation>
    </message>
    <message>
        <source>open since %1</source>
        <translation>自 %1 起进行中</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>record size</source>
        <translation>消息大小</translation>
    </message>
    <message>
        <source>request acks</source>
        <translation>请求的 acks</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>sent, not acked</source>
        <translation>已发送，未确认</translation>
    </message>
    <message>
        <source>software</source>
        <translation>软件</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>unacked, lost</source>
        <translation>未确认且丢失</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>written, not acked</source>
        <translation>已写入，未确认</translation>
    </message>
    <message>
        <source>yes (observed)</source>
        <translation>是（据观察）</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>Actions in this window will change the real cluster.
Type its name to continue: %1</source>
        <translation>这个窗口中的操作会更改真实集群。
请输入集群名称以继续：%1</translation>
    </message>
    <message>
        <source>Allow changes to this cluster</source>
        <translation>允许更改这个集群</translation>
    </message>
</context>
<context>
    <name>RecordPage</name>
    <message>
        <source>%1, offset %2</source>
        <translation>%1，位移 %2</translation>
    </message>
    <message>
        <source>&amp;Why was it lost?</source>
        <translation>消息为何丢失(&amp;W)？</translation>
    </message>
    <message>
        <source>As text, JSON and &amp;bytes</source>
        <translation>文本、JSON 和字节(&amp;B)</translation>
    </message>
    <message>
        <source>Go to the &amp;replica</source>
        <translation>转到副本(&amp;R)</translation>
    </message>
    <message>
        <source>On each replica</source>
        <translation>在每个副本上</translation>
    </message>
    <message>
        <source>The replica no longer exists.</source>
        <translation>此副本已不存在。</translation>
    </message>
    <message>
        <source>above the high watermark</source>
        <translation>在高水位以上</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>below the high watermark</source>
        <translation>在高水位以下</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>different record, epoch %1</source>
        <translation>不同的消息，epoch %1</translation>
    </message>
    <message>
        <source>divergent</source>
        <translation>分叉</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺少</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>not in this log</source>
        <translation>不在此日志中</translation>
    </message>
    <message>
        <source>offline, %1</source>
        <translation>离线，%1</translation>
    </message>
    <message>
        <source>offset</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>zoom in to view</source>
        <translation>放大即可查看</translation>
    </message>
</context>
<context>
    <name>ReplicaPage</name>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>&amp;Freeze</source>
        <translation>冻结(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Thaw</source>
        <translation>解冻(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Why does it not lead?</source>
        <translation>为什么它不是 Leader(&amp;W)？</translation>
    </message>
    <message>
        <source>A leader does not fetch.</source>
        <translation>Leader 不拉取。</translation>
    </message>
    <message>
        <source>Broker %1 no longer has a replica of this partition.</source>
        <translation>Broker %1 已没有这个分区的副本。</translation>
    </message>
    <message>
        <source>Fetcher faults</source>
        <translation>拉取故障</translation>
    </message>
    <message>
        <source>Go to the &amp;broker</source>
        <translation>转到 &amp;broker</translation>
    </message>
    <message>
        <source>Go to the &amp;partition</source>
        <translation>转到分区(&amp;P)</translation>
    </message>
    <message>
        <source>Leader epochs</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Open &amp;log</source>
        <translation>打开日志(&amp;L)</translation>
    </message>
    <message>
        <source>The replica is already frozen.</source>
        <translation>副本已冻结。</translation>
    </message>
    <message>
        <source>The replica is not frozen.</source>
        <translation>副本未冻结。</translation>
    </message>
    <message>
        <source>being added</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>being removed</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>delay before each fetch</source>
        <translation>每次拉取前的延迟</translation>
    </message>
    <message>
        <source>diverges at</source>
        <translation>分叉起点</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
    </message>
    <message>
        <source>from %1, empty</source>
        <translation>从 %1 起，空</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>in Elr</source>
        <translation>在 Elr 中</translation>
    </message>
    <message>
        <source>in Isr</source>
        <translation>在 Isr 中</translation>
    </message>
    <message>
        <source>log directory</source>
        <translation>日志目录</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
    </message>
    <message>
        <source>log size</source>
        <translation>日志大小</translation>
    </message>
    <message>
        <source>log start offset</source>
        <translation>日志起始位移</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>reassignment</source>
        <translation>副本重分配</translation>
    </message>
    <message>
        <source>replica lag</source>
        <translation>副本滞后量</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>throttled</source>
        <translation>限速中</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
</context>
<context>
    <name>Shot</name>
    <message>
        <source>%1: the image file name must end in .png or .svg.</source>
        <translation>%1：图片的文件名要以 .png 或 .svg 结尾。</translation>
    </message>
    <message>
        <source>Image size %1x%2 is out of range. Use a size from 200x150 to 16384x16384.</source>
        <translation>图片尺寸 %1x%2 超出范围。请使用 200x150 到 16384x16384 之间的尺寸。</translation>
    </message>
</context>
<context>
    <name>StorageSection</name>
    <message numerus="yes">
        <source>%1, %n replica(s)</source>
        <translation>
            <numerusform>%1，%n 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>Log directories</source>
        <translation>日志目录</translation>
    </message>
</context>
<context>
    <name>StoryPicture</name>
    <message numerus="yes">
        <source>%n more event(s)</source>
        <translation>
            <numerusform>另有 %n 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>Expected without further actions. Click to go to just before it.</source>
        <translation>若无其他操作，预计会发生。单击可前往它发生之前。</translation>
    </message>
    <message>
        <source>Faint: forecast</source>
        <translation>浅色：预测</translation>
    </message>
</context>
<context>
    <name>StoryText</name>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is down, but still the owner</source>
        <translation>%1 已宕机，但仍持有分区</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n ISR(s) expand</source>
        <translation>
            <numerusform>%n 个分区的 ISR 扩大</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ISR(s) shrink</source>
        <translation>
            <numerusform>%n 个分区的 ISR 缩小</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n last known leader(s) elected</source>
        <translation>
            <numerusform>选出 %n 个最后已知的 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more broker(s)</source>
        <translation>
            <numerusform>另有 %n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>另有 %n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s)</source>
        <translation>
            <numerusform>%n 个新 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost</source>
        <translation>
            <numerusform>丢失 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) recovered</source>
        <translation>
            <numerusform>找回 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s)</source>
        <translation>
            <numerusform>%n 次 Unclean 选举</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>(+%n event(s))</source>
        <translation>
            <numerusform>（另有 %n 个事件）</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3)</source>
        <translation>从 %1 到 %2（%3）</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>ISR expands</source>
        <translation>ISR 扩大</translation>
    </message>
    <message>
        <source>ISR shrinks</source>
        <translation>ISR 缩小</translation>
    </message>
    <message>
        <source>Log truncated</source>
        <translation>日志已截断</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>Partition offline</source>
        <translation>分区离线</translation>
    </message>
    <message>
        <source>Partitions %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>Times after %1 are a forecast.</source>
        <translation>%1 之后的时间是预测。</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>all running</source>
        <translation>全部运行中</translation>
    </message>
    <message>
        <source>assigned</source>
        <translation>已分配</translation>
    </message>
    <message numerus="yes">
        <source>assigned to %n member(s)</source>
        <translation>
            <numerusform>已分配给 %n 个成员</numerusform>
        </translation>
    </message>
    <message>
        <source>fenced</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>in the ISR</source>
        <translation>在 ISR 中</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>已强制终止</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>滞后中</translation>
    </message>
    <message numerus="yes">
        <source>lagging on %n partition(s)</source>
        <translation>
            <numerusform>有 %n 个分区滞后</numerusform>
        </translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message numerus="yes">
        <source>leads %n partition(s)</source>
        <translation>
            <numerusform>是 %n 个分区的 Leader</numerusform>
        </translation>
    </message>
    <message>
        <source>not yet fenced</source>
        <translation>尚未隔离</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message numerus="yes">
        <source>out of %n ISR(s)</source>
        <translation>
            <numerusform>已离开 %n 个分区的 ISR</numerusform>
        </translation>
    </message>
    <message>
        <source>out of the ISR</source>
        <translation>不在 ISR 中</translation>
    </message>
    <message>
        <source>owner is down</source>
        <translation>负责的消费者已宕机</translation>
    </message>
    <message>
        <source>process paused</source>
        <translation>进程已挂起</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>shutting down</source>
        <translation>关闭中</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>still in the ISR</source>
        <translation>仍在 ISR 中</translation>
    </message>
    <message>
        <source>still the leader</source>
        <translation>仍是 Leader</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>unassigned</source>
        <translation>未分配</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>%1 (only on the former coordinator)</source>
        <translation>%1（仅发生在前任协调器上）</translation>
    </message>
    <message>
        <source>an ISR member is offline</source>
        <translation>有 ISR 成员离线</translation>
    </message>
    <message>
        <source>fenced</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>in controlled shutdown</source>
        <translation>受控关闭中</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>not registered</source>
        <translation>未注册</translation>
    </message>
    <message>
        <source>unfenced</source>
        <translation>已解除隔离</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>Things</name>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Consumer in group %1</source>
        <translation>组 %1 的消费者</translation>
    </message>
    <message>
        <source>Event, %1</source>
        <translation>事件，%1</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Producer, writes to %1</source>
        <translation>生产者，写入 %1</translation>
    </message>
    <message>
        <source>Reads all topics, newest records first</source>
        <translation>读取所有主题，从最新的消息开始</translation>
    </message>
    <message>
        <source>Record %1 of %2</source>
        <translation>%2 中位移 %1 的消息</translation>
    </message>
    <message>
        <source>Search records for &quot;%1&quot;</source>
        <translation>在消息中搜索“%1”</translation>
    </message>
    <message numerus="yes">
        <source>Topic, %n partition(s)</source>
        <translation>
            <numerusform>主题，%n 个分区</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicModel</name>
    <message>
        <source>Configs</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Partitions with replicas that are not in the ISR</source>
        <translation>有副本不在 ISR 中的分区</translation>
    </message>
    <message>
        <source>Partitions without a leader</source>
        <translation>没有 Leader 的分区</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Topic-level configuration overrides</source>
        <translation>主题级别的覆盖设置</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>Under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>min.insync.replicas</source>
        <translation>min.insync.replicas</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable</source>
        <translation>unclean.leader.election.enable</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>TopicPage</name>
    <message>
        <source>&amp;Delete topic</source>
        <translation>删除主题(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leaders</source>
        <translation>选举首选 Leader(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Produce 10 (acks=all)</source>
        <translation>发 10 条（acks=all）(&amp;P)</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Show all settings</source>
        <translation>显示所有设置</translation>
    </message>
    <message>
        <source>The topic was deleted.</source>
        <translation>主题已被删除。</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>topic id</source>
        <translation>主题 ID</translation>
    </message>
</context>
<context>
    <name>TopicSettings</name>
    <message>
        <source>Add</source>
        <translation>增加</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>When enabled, any live replica can become leader if no in-sync replica is alive. Acknowledged records may be lost.</source>
        <translation>启用后，若没有存活的同步副本，任何存活的副本都可成为 Leader。已确认的消息可能丢失。</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分区</translation>
    </message>
</context>
<context>
    <name>WhatIfModel</name>
    <message>
        <source>%1 (worst)</source>
        <translation>%1（最严重）</translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>%1 秒前</translation>
    </message>
    <message>
        <source>Acknowledged or acks=0 records that the new leaders would not have, with unclean leader election disabled</source>
        <translation>禁用 Unclean 选举时，新 Leader 会缺少的已确认消息或 acks=0 消息</translation>
    </message>
    <message>
        <source>Additional partitions that would have a leader but fall below min.insync.replicas</source>
        <translation>仍有 Leader，但会因此降到 min.insync.replicas 以下的分区</translation>
    </message>
    <message>
        <source>Age of the snapshot that the simulation started from</source>
        <translation>模拟所用的快照是多久以前的</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>数据时间</translation>
    </message>
    <message>
        <source>Failure of</source>
        <translation>故障对象</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>No broker process is running here, so a failure would change nothing.</source>
        <translation>这里没有运行中的 broker 进程，故障不会造成任何变化。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Partitions that would have no leader, with unclean leader election disabled</source>
        <translation>禁用 Unclean 选举时，会没有 Leader 的分区</translation>
    </message>
    <message>
        <source>The broker or rack whose failure is simulated, starting from the current state</source>
        <translation>从当前状态开始，模拟其故障的 broker 或机架</translation>
    </message>
    <message>
        <source>The result with unclean.leader.election.enable=true for every topic</source>
        <translation>所有主题都设为 unclean.leader.election.enable=true 时的结果</translation>
    </message>
    <message>
        <source>Unclean: lost</source>
        <translation>Unclean：丢失</translation>
    </message>
    <message>
        <source>Unclean: offline</source>
        <translation>Unclean：离线</translation>
    </message>
    <message>
        <source>Under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>possible</source>
        <translation>可能</translation>
    </message>
    <message>
        <source>rack %1</source>
        <translation>机架 %1</translation>
    </message>
    <message>
        <source>simulating…</source>
        <translation>模拟中…</translation>
    </message>
</context>
<context>
    <name>hw::ui::ActionWords</name>
    <message>
        <source>Add a broker.</source>
        <translation>添加一个 broker。</translation>
    </message>
    <message>
        <source>Click *Send one* on producer %1.</source>
        <translation>点击生产者 %1 的“发送一条”。</translation>
    </message>
    <message>
        <source>Create %1 topics.</source>
        <translation>创建 %1 个主题。</translation>
    </message>
    <message>
        <source>Create the cluster.</source>
        <translation>创建集群。</translation>
    </message>
    <message>
        <source>Create topic %1.</source>
        <translation>创建主题 %1。</translation>
    </message>
    <message>
        <source>Delay the fetches of broker %1 by %2.</source>
        <translation>将 broker %1 的拉取延迟设为 %2。</translation>
    </message>
    <message>
        <source>Kill broker %1.</source>
        <translation>强制终止 broker %1。</translation>
    </message>
    <message>
        <source>Kill consumer %1.</source>
        <translation>强制终止消费者 %1。</translation>
    </message>
    <message>
        <source>Pause broker %1.</source>
        <translation>暂停 broker %1。</translation>
    </message>
    <message>
        <source>Remove the fetch delay of broker %1.</source>
        <translation>移除 broker %1 的拉取延迟。</translation>
    </message>
    <message>
        <source>Request a preferred election.</source>
        <translation>请求选回首选 Leader。</translation>
    </message>
    <message>
        <source>Request an unclean election.</source>
        <translation>请求进行 Unclean 选举。</translation>
    </message>
    <message>
        <source>Resume broker %1.</source>
        <translation>恢复 broker %1。</translation>
    </message>
    <message>
        <source>Run `%1`.</source>
        <translation>执行 `%1`。</translation>
    </message>
    <message>
        <source>Set %1 on consumer %2.</source>
        <translation>为消费者 %2 设置 %1。</translation>
    </message>
    <message>
        <source>Set %1 on producer %2.</source>
        <translation>将生产者 %2 设为 %1。</translation>
    </message>
    <message>
        <source>Set %1 on topic %2.</source>
        <translation>将主题 %2 设为 %1。</translation>
    </message>
    <message>
        <source>Set the replication factor of topic %1 to %2.</source>
        <translation>把主题 %1 的副本因子设为 %2。</translation>
    </message>
    <message>
        <source>Start broker %1.</source>
        <translation>启动 broker %1。</translation>
    </message>
    <message>
        <source>Start consumer %1.</source>
        <translation>启动消费者 %1。</translation>
    </message>
    <message>
        <source>Start producer %1 with %2.</source>
        <translation>以 %2 启动生产者 %1。</translation>
    </message>
    <message>
        <source>Start producer %1.</source>
        <translation>启动生产者 %1。</translation>
    </message>
    <message>
        <source>Stop broker %1.</source>
        <translation>停止 broker %1。</translation>
    </message>
    <message>
        <source>Stop consumer %1.</source>
        <translation>停止消费者 %1。</translation>
    </message>
</context>
<context>
    <name>hw::ui::Actions</name>
    <message>
        <source>%1 fps</source>
        <translation>每秒 %1 帧</translation>
    </message>
    <message>
        <source>%1 is already the shortcut for &quot;%2&quot;.</source>
        <translation>%1 已经是“%2”的快捷键。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n broker(s), %2</source>
        <translation>
            <numerusform>%1：%n 个 broker，%2</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;About Highwater</source>
        <translation>关于 Highwater(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Balance replicas and leaders</source>
        <translation>均衡副本和 Leader(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢复(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Controller traffic</source>
        <translation>控制器的通信(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Elect all preferred leaders</source>
        <translation>选举所有首选 Leader(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Failures</source>
        <translation>故障(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>全屏(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>修复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Import a real cluster…</source>
        <translation>导入真实集群(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Internal topics</source>
        <translation>内部主题(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill</source>
        <translation>强制终止(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即强制终止 Leader(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>课程(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Live</source>
        <translation>实时(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Map of all brokers</source>
        <translation>所有 broker 的地图(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;New cluster…</source>
        <translation>新建集群(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>打开(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Panels</source>
        <translation>面板(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>挂起(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Preferences…</source>
        <translation>首选项(&amp;P)…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Recent runs</source>
        <translation>最近的运行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Rolling restart</source>
        <translation>滚动重启(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save session</source>
        <translation>保存会话(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Step</source>
        <translation>单步(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Tables of brokers and partitions</source>
        <translation>Broker 与分区表格(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Timeline</source>
        <translation>时间轴(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Unlock or lock the real cluster</source>
        <translation>解锁或锁定真实集群(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Zoom</source>
        <translation>缩放(&amp;Z)</translation>
    </message>
    <message>
        <source>A broker, topic, partition, group, client, record or event</source>
        <translation>Broker、主题、分区、组、客户端、消息或事件</translation>
    </message>
    <message>
        <source>A replay has no connection to a cluster.</source>
        <translation>回放没有连接到任何集群。</translation>
    </message>
    <message>
        <source>A&amp;dd a broker</source>
        <translation>添加 broker(&amp;D)</translation>
    </message>
    <message>
        <source>Accept real &amp;clients during this lesson</source>
        <translation>在本课程中接受真实客户端(&amp;C)</translation>
    </message>
    <message>
        <source>Action or console command</source>
        <translation>操作或控制台命令</translation>
    </message>
    <message>
        <source>All &amp;lanes of the timeline</source>
        <translation>时间轴的所有泳道(&amp;L)</translation>
    </message>
    <message>
        <source>Attach to a &amp;real cluster…</source>
        <translation>连接到真实集群(&amp;R)…</translation>
    </message>
    <message>
        <source>B  or  .</source>
        <translation>B 或 .</translation>
    </message>
    <message>
        <source>Back to my cluster</source>
        <translation>回到我的集群</translation>
    </message>
    <message>
        <source>Blank or restore the window (&quot;black screen&quot; on a presentation remote)</source>
        <translation>遮住或恢复窗口（翻页笔的“黑屏”）</translation>
    </message>
    <message>
        <source>Blank the window</source>
        <translation>遮住窗口</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比较设置</translation>
    </message>
    <message>
        <source>Cop&amp;y the run as a scenario</source>
        <translation>将这次运行复制为场景文件(&amp;Y)</translation>
    </message>
    <message>
        <source>Copy the run as a lin&amp;k</source>
        <translation>将这次运行复制为链接(&amp;K)</translation>
    </message>
    <message>
        <source>Create &amp;topic…</source>
        <translation>创建主题(&amp;T)…</translation>
    </message>
    <message>
        <source>Cust&amp;omize shortcuts…</source>
        <translation>自定义快捷键(&amp;O)…</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Demos</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Det&amp;ails</source>
        <translation>详细信息(&amp;A)</translation>
    </message>
    <message>
        <source>Drop below min &amp;ISR</source>
        <translation>降到最小 &amp;ISR 以下</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 以下</translation>
    </message>
    <message>
        <source>Export a picture, a GIF, a page that plays the run, or a report</source>
        <translation>导出图片、GIF、可播放这次运行的网页或报告</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>更快</translation>
    </message>
    <message>
        <source>Fi&amp;nd…</source>
        <translation>查找(&amp;N)…</translation>
    </message>
    <message>
        <source>Find an actio&amp;n…</source>
        <translation>查找操作(&amp;N)…</translation>
    </message>
    <message>
        <source>Find and go to a broker, topic, client, record or event</source>
        <translation>查找 Broker、主题、客户端、消息或事件，并前往</translation>
    </message>
    <message>
        <source>Fold i&amp;dentical partitions</source>
        <translation>折叠相同的分区(&amp;D)</translation>
    </message>
    <message>
        <source>Frame rate</source>
        <translation>帧率</translation>
    </message>
    <message>
        <source>Full motion</source>
        <translation>完整动画</translation>
    </message>
    <message>
        <source>Full screen on or off</source>
        <translation>打开或关闭全屏</translation>
    </message>
    <message>
        <source>Go back or clear the selection</source>
        <translation>返回，或取消选择</translation>
    </message>
    <message>
        <source>Go to a panel or a table: Events, Describe, Brokers, …</source>
        <translation>转到面板或表格：事件、Describe、Broker…</translation>
    </message>
    <message>
        <source>Go to the console</source>
        <translation>转到控制台</translation>
    </message>
    <message>
        <source>Go to the inspector</source>
        <translation>转到检查器</translation>
    </message>
    <message>
        <source>Go to the next or previous unhealthy partition, worst first</source>
        <translation>转到下一个或上一个异常分区，最严重的优先</translation>
    </message>
    <message>
        <source>Hide all panels</source>
        <translation>隐藏所有面板</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>高对比度</translation>
    </message>
    <message>
        <source>In a lesson: answer the current question</source>
        <translation>课程中：回答当前的问题</translation>
    </message>
    <message>
        <source>In a lesson: next or previous step</source>
        <translation>课程中：下一步或上一步</translation>
    </message>
    <message>
        <source>In the console: command history and completion</source>
        <translation>在控制台：命令历史与自动补全</translation>
    </message>
    <message>
        <source>In the timeline: select a branch and switch to it</source>
        <translation>在时间轴：选择分支并切换过去</translation>
    </message>
    <message>
        <source>It is already in progress.</source>
        <translation>已在进行中。</translation>
    </message>
    <message>
        <source>It needs a simulation, outside a lesson or a demo</source>
        <translation>需要模拟集群，而且不能在课程或演示中</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即强制终止 Leader</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Large text</source>
        <translation>大字体</translation>
    </message>
    <message>
        <source>Le&amp;gend</source>
        <translation>图例(&amp;G)</translation>
    </message>
    <message>
        <source>Leave the lesson first: click All lessons in the Lessons panel (F2).</source>
        <translation>请先退出课程：在课程面板（F2）中点击“所有课程”。</translation>
    </message>
    <message>
        <source>Left, Page Up</source>
        <translation>左方向键、Page Up</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Maint&amp;enance</source>
        <translation>维护(&amp;E)</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单</translation>
    </message>
    <message>
        <source>Metrics o&amp;ver time</source>
        <translation>指标变化(&amp;V)</translation>
    </message>
    <message>
        <source>Motion</source>
        <translation>动画</translation>
    </message>
    <message>
        <source>Move between controls, including those on the canvas</source>
        <translation>在控件之间移动，包括画布上的控件</translation>
    </message>
    <message>
        <source>N, Shift+N</source>
        <translation>N、Shift+N</translation>
    </message>
    <message>
        <source>Ne&amp;xt unhealthy partition</source>
        <translation>下一个异常分区(&amp;X)</translation>
    </message>
    <message>
        <source>No demo is running.</source>
        <translation>当前没有进行中的演示。</translation>
    </message>
    <message>
        <source>No recent runs. A run that you changed is listed here after you open another one.</source>
        <translation>没有最近的运行。你更改过的运行，会在打开另一个之后列在这里。</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>正常速度</translation>
    </message>
    <message>
        <source>Older runs…</source>
        <translation>更早的运行…</translation>
    </message>
    <message>
        <source>On the canvas: activate the focused control</source>
        <translation>在画布上：激活获得焦点的控件</translation>
    </message>
    <message>
        <source>Only a lesson closes the brokers&apos; ports.</source>
        <translation>只有课程会关闭 broker 的端口。</translation>
    </message>
    <message>
        <source>Open a running cluster read-only in a new window</source>
        <translation>在新窗口以只读方式打开运行中的集群</translation>
    </message>
    <message>
        <source>Open a scenario, a lesson, a session or a saved replay</source>
        <translation>打开场景文件、课程、会话文件或已保存的回放</translation>
    </message>
    <message>
        <source>Pas&amp;te a run</source>
        <translation>粘贴一次运行(&amp;T)</translation>
    </message>
    <message>
        <source>Paste the output of kafka-topics --describe or kcat to simulate the loss of a broker</source>
        <translation>粘贴 kafka-topics --describe 或 kcat 的输出，模拟失去一个 broker 的影响</translation>
    </message>
    <message>
        <source>Pause at key &amp;moments</source>
        <translation>在关键时刻暂停(&amp;M)</translation>
    </message>
    <message>
        <source>Pause just before an election, a rejected write or data loss, and skip long waits</source>
        <translation>在选举、写入被拒绝或数据丢失之前暂停，并跳过漫长的等待</translation>
    </message>
    <message>
        <source>Pause or &amp;play</source>
        <translation>暂停或播放(&amp;P)</translation>
    </message>
    <message>
        <source>Pause or play</source>
        <translation>暂停或播放</translation>
    </message>
    <message>
        <source>Play back&amp;wards</source>
        <translation>倒放(&amp;W)</translation>
    </message>
    <message>
        <source>Pr&amp;esentation mode</source>
        <translation>放映模式(&amp;E)</translation>
    </message>
    <message>
        <source>Presentation mode on or off: full screen, large records, no panels</source>
        <translation>打开或关闭放映模式：全屏、放大消息、不显示面板</translation>
    </message>
    <message>
        <source>Real c&amp;luster</source>
        <translation>真实集群(&amp;L)</translation>
    </message>
    <message>
        <source>Real clients are connected, and cannot go back in time. Disconnect them first.</source>
        <translation>真实客户端已连接，无法回到过去。请先断开其连接。</translation>
    </message>
    <message>
        <source>Real clients still have connections. End the clients, and resume to close them.</source>
        <translation>真实客户端仍有连接。请结束客户端，再继续运行以关闭连接。</translation>
    </message>
    <message>
        <source>Record&amp;s of one partition</source>
        <translation>一个分区的消息(&amp;S)</translation>
    </message>
    <message>
        <source>Redone: %1</source>
        <translation>已重做：%1</translation>
    </message>
    <message>
        <source>Reduced motion</source>
        <translation>减少动画</translation>
    </message>
    <message>
        <source>Replay &amp;log files…</source>
        <translation>回放日志文件(&amp;L)…</translation>
    </message>
    <message>
        <source>Replay a &amp;folder of logs…</source>
        <translation>回放日志文件夹(&amp;F)…</translation>
    </message>
    <message>
        <source>Replay the &amp;example incident</source>
        <translation>回放示例事故(&amp;E)</translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation>重置布局(&amp;L)</translation>
    </message>
    <message>
        <source>Restore a blanked window, close the record view, exit full screen, or clear the selection</source>
        <translation>恢复遮住的窗口、关闭消息视图、退出全屏，或取消选择</translation>
    </message>
    <message>
        <source>Right, Page Down</source>
        <translation>右方向键、Page Down</translation>
    </message>
    <message>
        <source>Rolling restart &amp;without waiting for ISRs</source>
        <translation>滚动重启，不等待 ISR(&amp;W)</translation>
    </message>
    <message>
        <source>S&amp;hare</source>
        <translation>分享(&amp;H)</translation>
    </message>
    <message>
        <source>S&amp;how</source>
        <translation>显示(&amp;H)</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>启动(&amp;T)</translation>
    </message>
    <message>
        <source>Sa&amp;ve session as…</source>
        <translation>会话另存为(&amp;V)…</translation>
    </message>
    <message>
        <source>Save as s&amp;cenario…</source>
        <translation>另存为场景文件(&amp;C)…</translation>
    </message>
    <message>
        <source>Save the session: this run, with all its branches</source>
        <translation>保存会话：这次运行和它的所有分支</translation>
    </message>
    <message>
        <source>Se&amp;nd a record…</source>
        <translation>发送一条消息(&amp;N)…</translation>
    </message>
    <message>
        <source>Search all actions by name</source>
        <translation>按名称搜索所有操作</translation>
    </message>
    <message>
        <source>Select a broker first: click it, or press its number.</source>
        <translation>请先选择一个 broker：点一下，或按它的数字键。</translation>
    </message>
    <message>
        <source>Select the broker with that id</source>
        <translation>选择该编号的 broker</translation>
    </message>
    <message>
        <source>Selected broker</source>
        <translation>选中的 broker</translation>
    </message>
    <message>
        <source>Show all panels</source>
        <translation>显示所有面板</translation>
    </message>
    <message>
        <source>Show or hide charts of Kafka metrics above the timeline</source>
        <translation>显示或隐藏时间轴上方的 Kafka 指标图表</translation>
    </message>
    <message>
        <source>Show or hide figures, timers, epochs and the timeline&apos;s lanes</source>
        <translation>显示或隐藏数据、计时、epoch 与时间轴的泳道</translation>
    </message>
    <message>
        <source>Show or hide the full-size tables of brokers and partitions</source>
        <translation>显示或隐藏 broker 与分区的大型表格</translation>
    </message>
    <message>
        <source>Show or hide the lessons</source>
        <translation>显示或隐藏课程</translation>
    </message>
    <message>
        <source>Show or hide the records of one partition (or double-click the partition)</source>
        <translation>显示或隐藏一个分区的消息（也可以双击分区）</translation>
    </message>
    <message>
        <source>Si&amp;mulate this cluster</source>
        <translation>模拟这个集群(&amp;M)</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>更慢</translation>
    </message>
    <message>
        <source>Slower, faster, back to 1×</source>
        <translation>变慢、变快、回到 1×</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>空格键</translation>
    </message>
    <message>
        <source>Start &amp;consumer…</source>
        <translation>启动消费者(&amp;C)…</translation>
    </message>
    <message>
        <source>Start &amp;producer…</source>
        <translation>启动生产者(&amp;P)…</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Start over with 3 controllers that can fail</source>
        <translation>以 3 个可故障的控制器重新开始</translation>
    </message>
    <message>
        <source>Step &amp;back</source>
        <translation>后退一步(&amp;B)</translation>
    </message>
    <message>
        <source>Step back to just before the previous notable event</source>
        <translation>后退到上一个重要事件之前</translation>
    </message>
    <message>
        <source>Step to the next notable event (&quot;next&quot; on a presentation remote)</source>
        <translation>单步到下一个重要事件（翻页笔的“下一页”）</translation>
    </message>
    <message>
        <source>Switch between the broker map and the partition matrix</source>
        <translation>在 broker 地图与分区矩阵之间切换</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>系统默认</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The controllers of this cluster can already fail.</source>
        <translation>这个集群的控制器已经可以故障。</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>There is no broker %1.</source>
        <translation>没有 broker %1。</translation>
    </message>
    <message>
        <source>There is no command to redo</source>
        <translation>没有可重做的命令</translation>
    </message>
    <message>
        <source>There is no command to undo</source>
        <translation>没有可撤销的命令</translation>
    </message>
    <message>
        <source>There is no topic yet.</source>
        <translation>还没有主题。</translation>
    </message>
    <message>
        <source>This action applies only to a real cluster. This window already shows a simulation.</source>
        <translation>这个操作只适用于真实集群。这个窗口显示的已经是模拟。</translation>
    </message>
    <message>
        <source>This window does not save settings.</source>
        <translation>这个窗口不会保存设置。</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>已撤销：%1</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>缩小(&amp;O)</translation>
    </message>
    <message>
        <source>Zoom in, zoom out, zoom to fit</source>
        <translation>放大、缩小、缩放到全部</translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation>缩放到全部(&amp;F)</translation>
    </message>
</context>
<context>
    <name>hw::ui::AddedSettings</name>
    <message>
        <source>&amp;Setting</source>
        <translation>配置(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Values</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Add a setting</source>
        <translation>添加配置</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Other setting…</source>
        <translation>其他配置…</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>Shorter session timeout</source>
        <translation>较短的会话超时</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>separated by commas</source>
        <translation>以逗号分隔</translation>
    </message>
</context>
<context>
    <name>hw::ui::AttachDialog</name>
    <message>
        <source>&amp;Address:</source>
        <translation>地址(&amp;A)：</translation>
    </message>
    <message>
        <source>&amp;Choose…</source>
        <translation>选择(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Never allow changes from this window</source>
        <translation>始终禁止从这个窗口更改集群(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Token command:</source>
        <translation>令牌命令(&amp;T)：</translation>
    </message>
    <message>
        <source>A shell command, such as a signer for Amazon MSK IAM. It is not saved with the recent clusters.</source>
        <translation>Shell 命令，例如 Amazon MSK IAM 的签名程序。它不会随最近使用的集群一起保存。</translation>
    </message>
    <message>
        <source>Address &amp;mapping:</source>
        <translation>地址映射(&amp;M)：</translation>
    </message>
    <message>
        <source>Attach to a real cluster</source>
        <translation>连接到真实集群</translation>
    </message>
    <message>
        <source>C&amp;lient config:</source>
        <translation>客户端配置(&amp;L)：</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Client config file</source>
        <translation>客户端配置文件</translation>
    </message>
    <message>
        <source>For tunnels: maps a broker&apos;s advertised address to an address that is reachable from this computer</source>
        <translation>用于隧道：将 broker 公布的地址映射到本机可访问的地址</translation>
    </message>
    <message>
        <source>Optional: prints a token for SASL OAUTHBEARER</source>
        <translation>可选：输出 SASL OAUTHBEARER 的令牌</translation>
    </message>
    <message>
        <source>Properties (*.properties);;All files (*)</source>
        <translation>属性文件 (*.properties);;所有文件 (*)</translation>
    </message>
    <message>
        <source>The cluster opens in a new window. Viewing it does not change it.</source>
        <translation>集群会在新窗口中打开。查看不会更改集群。</translation>
    </message>
    <message>
        <source>client.properties, as for Kafka&apos;s tools: TLS and SASL</source>
        <translation>client.properties，格式与 Kafka 工具相同：TLS 与 SASL</translation>
    </message>
</context>
<context>
    <name>hw::ui::BrokerBar</name>
    <message>
        <source>Not available in a replay</source>
        <translation>回放中不可用</translation>
    </message>
    <message>
        <source>Only in a simulation</source>
        <translation>仅限模拟</translation>
    </message>
</context>
<context>
    <name>hw::ui::BrokersPanel</name>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Filter brokers</source>
        <translation>筛选 broker</translation>
    </message>
</context>
<context>
    <name>hw::ui::Canvas</name>
    <message>
        <source>%1 % of the writes</source>
        <translation>写入占 %1%</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n hit(s))</source>
        <translation>
            <numerusform>%1（命中 %n 次）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n hit(s), used up)</source>
        <translation>
            <numerusform>%1（命中 %n 次，已用完）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 acked but lost</source>
        <translation>确认后丢失 %1 条</translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) at risk</source>
        <translation>
            <numerusform>%1 条已确认的消息有丢失风险</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) exist only on broker %2</source>
        <translation>
            <numerusform>%1 条已确认的消息只存在于 broker %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>丢失 %1 条已确认消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 acknowledged, but on no disk</source>
        <translation>%1 条已确认的消息不在任何磁盘上</translation>
    </message>
    <message>
        <source>%1 acknowledged, but only on broker %2</source>
        <translation>%1 条已确认的消息只存在于 broker %2 上</translation>
    </message>
    <message>
        <source>%1 acknowledged, then lost</source>
        <translation>%1 条已确认的消息丢失</translation>
    </message>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 个分区刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>%1 at offset %2</source>
        <translation>%1 的位移 %2</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>滞后 %1 条</translation>
    </message>
    <message>
        <source>%1 being reassigned</source>
        <translation>%1 个分区正在重分配</translation>
    </message>
    <message>
        <source>%1 divergent</source>
        <translation>%1 条分叉</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%1，持续 %2</translation>
    </message>
    <message>
        <source>%1 has no majority</source>
        <translation>%1 连不上过半成员</translation>
    </message>
    <message>
        <source>%1 internal</source>
        <translation>%1 条内部消息</translation>
    </message>
    <message>
        <source>%1 is a real client</source>
        <translation>%1 是真实的客户端</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>丢失 %1 条</translation>
    </message>
    <message>
        <source>%1 missing</source>
        <translation>少了 %1 条</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 条</translation>
    </message>
    <message>
        <source>%1 more acked but lost</source>
        <translation>另有 %1 条确认后丢失</translation>
    </message>
    <message>
        <source>%1 more at min ISR</source>
        <translation>另有 %1 个分区刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>%1 more lost</source>
        <translation>再丢失 %1 条</translation>
    </message>
    <message>
        <source>%1 more offline</source>
        <translation>另有 %1 个离线</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 个分区低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 个分区副本不足</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1／%2</translation>
    </message>
    <message>
        <source>%1 of %2 partitions</source>
        <translation>%2 个分区中的 %1 个</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个分区离线</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>%1 only here</source>
        <translation>%1 条只在这里</translation>
    </message>
    <message>
        <source>%1 only on broker %2</source>
        <translation>%1 条仅在 broker %2 上</translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>%1 条重复处理</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) at risk</source>
        <translation>
            <numerusform>%1 条消息有丢失风险</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) exist nowhere else</source>
        <translation>
            <numerusform>%1 条消息没有其他副本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>丢失 %1 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 since %2</source>
        <translation>%1（自 %2 起）</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 条已跳过</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 个分区低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 个分区副本不足</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 个分区状态未知</translation>
    </message>
    <message>
        <source>%1 unread</source>
        <translation>%1 条未读</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 条等待中</translation>
    </message>
    <message>
        <source>%1 waiting, oldest %2 s</source>
        <translation>%1 条等待中，最久 %2 秒</translation>
    </message>
    <message>
        <source>%1 with %2 acked but lost</source>
        <translation>%1 条确认后丢失（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 being retried</source>
        <translation>%1 条正在重试（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 failed with a producer error</source>
        <translation>%1 条失败并报错（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 lost</source>
        <translation>%2 丢失 %1 条</translation>
    </message>
    <message>
        <source>%1 with %2 retried successfully</source>
        <translation>%1 条已重试成功（%2）</translation>
    </message>
    <message>
        <source>%1 writes to %2</source>
        <translation>%1 写入 %2</translation>
    </message>
    <message>
        <source>%1% loss</source>
        <translation>丢包 %1%</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>list of ids</comment>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1, %2 of them acknowledged</source>
        <translation>%1，其中 %2 条已确认</translation>
    </message>
    <message>
        <source>%1, nearly full</source>
        <translation>%1，即将写满</translation>
    </message>
    <message>
        <source>%1, static member</source>
        <translation>%1，静态成员</translation>
    </message>
    <message>
        <source>%1, still in the ISR: no running leader to remove it</source>
        <translation>%1，仍在 ISR 中：没有运行中的 Leader 可将它移出</translation>
    </message>
    <message>
        <source>%1. Differs from the other run: %2</source>
        <translation>%1。与另一次运行不同：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: %2 in this run, %3 in the other run</source>
        <translation>%1：本次运行为 %2，另一次运行为 %3</translation>
    </message>
    <message>
        <source>%1: from broker %2 to broker %3</source>
        <translation>%1：从 broker %2 移到 broker %3</translation>
    </message>
    <message>
        <source>%1: min.insync.replicas=%2</source>
        <translation>%1：min.insync.replicas=%2</translation>
    </message>
    <message>
        <source>%1: replication factor %2</source>
        <translation>%1：副本因子 %2</translation>
    </message>
    <message>
        <source>%1: truncated on its next fetch</source>
        <translation>%1：下次拉取时截断</translation>
    </message>
    <message>
        <source>%1: truncated when it returns</source>
        <translation>%1：恢复后截断</translation>
    </message>
    <message>
        <source>%1: unclean leader election</source>
        <translation>%1：Unclean 选举</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) unavailable</source>
        <translation>
            <numerusform>%n 个 broker 不可用</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n divergent record(s)</source>
        <translation>
            <numerusform>%n 条分叉的消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s)</source>
        <translation>
            <numerusform>%n 个键</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s)</source>
        <translation>
            <numerusform>%n 个 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 个 Leader 无法连接</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more consumer(s)</source>
        <translation>
            <numerusform>另有 %n 个消费者</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group(s)</source>
        <translation>
            <numerusform>另有 %n 个组</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>另有 %n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>再有 %n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n 个分区低于最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) above the high watermark</source>
        <translation>
            <numerusform>%n 条消息高于高水位</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) acquired</source>
        <translation>
            <numerusform>已获取 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) behind</source>
        <translation>
            <numerusform>滞后 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) not fetched</source>
        <translation>
            <numerusform>%n 条消息尚未拉取</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) only on broker %1</source>
        <translation>
            <numerusform>%n 条消息仅在 broker %1 上</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) read</source>
        <translation>
            <numerusform>已读取 %n 条</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) unread</source>
        <translation>
            <numerusform>%n 条消息未读</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) wait</source>
        <translation>
            <numerusform>%n 条消息等待中</numerusform>
        </translation>
    </message>
    <message>
        <source>A Kafka server. It stores replicas of partitions.</source>
        <translation>一台 Kafka 服务器，负责存储分区的副本。</translation>
    </message>
    <message>
        <source>A client that reads committed records.</source>
        <translation>读取已提交消息的客户端。</translation>
    </message>
    <message>
        <source>A client that writes records to the leaders of their partitions.</source>
        <translation>把消息写入所属分区 Leader 的客户端。</translation>
    </message>
    <message>
        <source>A consumer never reads past the high watermark.</source>
        <translation>消费者只能读取高水位之前的消息。</translation>
    </message>
    <message>
        <source>A delay that is added to the fetches of this broker&apos;s followers.</source>
        <translation>这个 broker 上的 Follower 每次拉取消息时，额外等待的时间。</translation>
    </message>
    <message>
        <source>A named stream of records, split into partitions.</source>
        <translation>有名称的消息流，分成若干分区。</translation>
    </message>
    <message>
        <source>A new key for each record</source>
        <translation>每条消息用新的键</translation>
    </message>
    <message>
        <source>A newer record has the same key. Compaction keeps only the newest record of each key and does not change offsets.</source>
        <translation>已有相同键的较新消息。压缩只保留每个键最新的消息，不会改变位移。</translation>
    </message>
    <message>
        <source>A paused process cannot handle a stop signal. Kill it, or resume it first.</source>
        <translation>挂起的进程无法处理停止信号。请强制终止它，或先恢复。</translation>
    </message>
    <message>
        <source>A replica that fetches the leader&apos;s records, so that it can replace the leader.</source>
        <translation>向 Leader 拉取消息的副本，以便在需要时接替 Leader。</translation>
    </message>
    <message>
        <source>A replication throttle limits how fast this replica catches up.</source>
        <translation>复制限速限制了此副本追赶的速度。</translation>
    </message>
    <message>
        <source>A request or response without records, at its place on its path. Pause to inspect or drop it.</source>
        <translation>不含消息的请求或响应，画在它当前在路径上的位置。暂停后可以检查或丢弃它。</translation>
    </message>
    <message>
        <source>A retry wrote this record a second time.</source>
        <translation>重试让这条消息被写入第二次。</translation>
    </message>
    <message>
        <source>A retry wrote this record after records that were sent later.</source>
        <translation>重试让这条消息排到了较晚发出的消息后面。</translation>
    </message>
    <message>
        <source>A static member that restarts within its session gets its partitions back without a rebalance.</source>
        <translation>静态成员若在会话内重启，无需再均衡就能取回分区。</translation>
    </message>
    <message>
        <source>A successful produce response: the records are written as the producer&apos;s acks setting requires.</source>
        <translation>写入成功的响应：消息已按生产者的 acks 设置写入。</translation>
    </message>
    <message>
        <source>A transaction has been open since offset %1, the last stable offset (LSO). Consumers with isolation.level=read_committed read only below that offset.</source>
        <translation>从位移 %1（最后稳定位移，LSO）起有进行中的事务。isolation.level=read_committed 的消费者只能读取该位移之前的消息。</translation>
    </message>
    <message>
        <source>Abort the transaction</source>
        <translation>中止事务</translation>
    </message>
    <message>
        <source>Above the HW</source>
        <translation>高于高水位</translation>
    </message>
    <message>
        <source>Above the high watermark (HW): %1. Consumers cannot read them now.</source>
        <translation>有 %1 条消息高于高水位（HW），消费者目前无法读取。</translation>
    </message>
    <message>
        <source>Above the mark (%1, replica.lag.time.max.ms), its followers leave the ISR. They can from half of that, because catching up takes two fetches.</source>
        <translation>延迟超过刻度（%1，replica.lag.time.max.ms）时，这个 broker 上的 Follower 会离开 ISR。追上 Leader 需要拉取两次，因此延迟达到一半就可能离开。</translation>
    </message>
    <message>
        <source>Acked</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Acked by ISR</source>
        <translation>ISR 已确认</translation>
    </message>
    <message>
        <source>Acked by all in-sync replicas</source>
        <translation>所有同步副本已确认</translation>
    </message>
    <message>
        <source>Acked by leader</source>
        <translation>Leader 已确认</translation>
    </message>
    <message>
        <source>Acked by the ISR</source>
        <translation>ISR 已确认</translation>
    </message>
    <message>
        <source>Acked by the leader</source>
        <translation>Leader 已确认</translation>
    </message>
    <message>
        <source>Acked in %1</source>
        <translation>确认耗时 %1</translation>
    </message>
    <message>
        <source>Acked, not committed</source>
        <translation>已确认，未提交</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Add a broker</source>
        <translation>添加 broker</translation>
    </message>
    <message>
        <source>Add a partition</source>
        <translation>增加一个分区</translation>
    </message>
    <message>
        <source>Add controller %1</source>
        <translation>加入控制器 %1</translation>
    </message>
    <message>
        <source>Add to the voters</source>
        <translation>加入投票者</translation>
    </message>
    <message>
        <source>Adds this delay to each of the broker&apos;s replica fetches.</source>
        <translation>这个 broker 的每次副本拉取都会加上这段延迟。</translation>
    </message>
    <message>
        <source>After processing (at least once)</source>
        <translation>处理之后（至少一次）</translation>
    </message>
    <message>
        <source>All brokers</source>
        <translation>所有 broker</translation>
    </message>
    <message>
        <source>All brokers are up and there are no faults.</source>
        <translation>所有 broker 都在运行，也没有故障。</translation>
    </message>
    <message>
        <source>All partitions</source>
        <translation>所有分区</translation>
    </message>
    <message>
        <source>All partitions: %1</source>
        <translation>所有分区：%1</translation>
    </message>
    <message>
        <source>An error response. Hover over it to see the error.</source>
        <translation>错误响应。将鼠标悬停在上面可查看错误。</translation>
    </message>
    <message>
        <source>An ordered log of records. Each record has a number, its offset.</source>
        <translation>有顺序的消息日志。每条消息都有编号，也就是它的位移。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection.</source>
        <translation>%1 时，%2 检测到连接中断。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It reconnects and resends after retry.backoff.ms.</source>
        <translation>%1 时，%2 检测到连接中断。它会重新连接，并在 retry.backoff.ms 后重发。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It reconnects and retries the request after retry.backoff.ms.</source>
        <translation>%1 时，%2 检测到连接中断。它会重新连接，并在 retry.backoff.ms 后重试请求。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It retries the fetch after replica.fetch.backoff.ms.</source>
        <translation>%1 时，%2 检测到连接中断，并在 replica.fetch.backoff.ms 后重试拉取。</translation>
    </message>
    <message>
        <source>Back to all partitions</source>
        <translation>返回所有分区</translation>
    </message>
    <message>
        <source>Becomes leader in %1</source>
        <translation>%1后成为 Leader</translation>
    </message>
    <message>
        <source>Before Kafka 0.9, a follower left the ISR if it was more records behind than this.</source>
        <translation>在 Kafka 0.9 之前，Follower 滞后的消息数超过这个上限就会离开 ISR。</translation>
    </message>
    <message>
        <source>Before processing (at most once)</source>
        <translation>处理之前（至多一次）</translation>
    </message>
    <message>
        <source>Being removed</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>Blocked by a cut link.</source>
        <translation>因链路切断而受阻。</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Broker %1 already has a replica</source>
        <translation>Broker %1 已有副本</translation>
    </message>
    <message>
        <source>Broker %1 already has a replica of %2.</source>
        <translation>Broker %1 已有 %2 的副本。</translation>
    </message>
    <message>
        <source>Broker %1 is the controller</source>
        <translation>Broker %1 是控制器</translation>
    </message>
    <message>
        <source>Broker %1 is the controller, epoch %2</source>
        <translation>broker %1 是控制器，epoch %2</translation>
    </message>
    <message>
        <source>Broker %1 loading</source>
        <translation>broker %1 加载中</translation>
    </message>
    <message>
        <source>Broker %1, %2, leader replicas: %3 of %4</source>
        <translation>Broker %1，%2，%4 个副本中有 %3 个是 Leader</translation>
    </message>
    <message>
        <source>Broker %1: %2</source>
        <translation>Broker %1：%2</translation>
    </message>
    <message>
        <source>Broker heartbeat</source>
        <translation>broker 的心跳</translation>
    </message>
    <message>
        <source>Calculated from the current state. Point at another broker to see the impact of losing it.</source>
        <translation>根据当前状态计算。指向另一个 broker 可查看失去它的影响。</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重分配</translation>
    </message>
    <message>
        <source>Click for the rack&apos;s actions and links.</source>
        <translation>点击可显示机架的操作和链路。</translation>
    </message>
    <message>
        <source>Click to see the records. Drag to another broker to reassign this replica.</source>
        <translation>单击可查看消息。拖动到另一个 broker 可重新分配这个副本。</translation>
    </message>
    <message>
        <source>Click to show these records.</source>
        <translation>单击以显示这些消息。</translation>
    </message>
    <message>
        <source>Click to stop ZooKeeper or kill the controller.</source>
        <translation>点击可停止 ZooKeeper 或强制终止控制器。</translation>
    </message>
    <message>
        <source>Click to stop, kill or pause this controller.</source>
        <translation>点击可停止、强制终止或挂起这个控制器。</translation>
    </message>
    <message>
        <source>Clients write only to the leader. Records wait here, with the reason, while it cannot acknowledge them.</source>
        <translation>客户端只写入 Leader。Leader 无法确认时，消息在这里等待，并显示原因。</translation>
    </message>
    <message>
        <source>Commit offsets</source>
        <translation>提交位移</translation>
    </message>
    <message>
        <source>Commit the transaction</source>
        <translation>提交事务</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Committed records that the group has not processed. For a real client, they count from its committed offset.</source>
        <translation>消费者组尚未处理的已提交消息。真实客户端从它已提交的位移算起。</translation>
    </message>
    <message>
        <source>Committed: consumers can read</source>
        <translation>已提交：消费者可读取</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比较设置</translation>
    </message>
    <message>
        <source>Connection lost</source>
        <translation>连接中断</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消费者 %1</translation>
    </message>
    <message numerus="yes">
        <source>Consumer %1 processes %n record(s) per second</source>
        <translation>
            <numerusform>消费者 %1 每秒处理 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>Consumer %1 reads at full speed</source>
        <translation>消费者 %1 全速读取</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>消费者组</translation>
    </message>
    <message>
        <source>Consumer protocol (KIP-848)</source>
        <translation>Consumer 协议（KIP-848）</translation>
    </message>
    <message>
        <source>Consumers cannot read the record now. A new leader starts from the high watermark that it last fetched, so the former leader may have committed the record.</source>
        <translation>消费者目前无法读取这条消息。新 Leader 从它最后拉取到的高水位开始，因此前任 Leader 可能已经提交了这条消息。</translation>
    </message>
    <message>
        <source>Consumers that divide the partitions of their topics among themselves.</source>
        <translation>彼此分摊主题各分区的一组消费者。</translation>
    </message>
    <message>
        <source>Controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Controller %1</source>
        <translation>控制器 %1</translation>
    </message>
    <message>
        <source>Controller %1: %2</source>
        <translation>控制器 %1：%2</translation>
    </message>
    <message>
        <source>Controller message</source>
        <translation>控制器的消息</translation>
    </message>
    <message>
        <source>Controller notices in</source>
        <translation>距控制器察觉还有</translation>
    </message>
    <message>
        <source>Controller notices in %1</source>
        <translation>距控制器察觉还有 %1</translation>
    </message>
    <message>
        <source>Controller vote</source>
        <translation>控制器投票</translation>
    </message>
    <message>
        <source>Controller: %1</source>
        <translation>控制器：%1</translation>
    </message>
    <message>
        <source>Cooperative rebalancing</source>
        <translation>协作式再均衡</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调器</translation>
    </message>
    <message>
        <source>Coordinator of group %1</source>
        <translation>组 %1 的协调器</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>已复制：%1</translation>
    </message>
    <message>
        <source>Copy the equivalent Kafka command</source>
        <translation>复制对应的 Kafka 命令</translation>
    </message>
    <message>
        <source>Copy to broker %1: %2 of %3 records</source>
        <translation>复制到 broker %1：共 %3 条消息，已完成 %2 条</translation>
    </message>
    <message>
        <source>Copying</source>
        <translation>复制中</translation>
    </message>
    <message>
        <source>Create a topic</source>
        <translation>创建主题</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Cut link in one direction</source>
        <translation>单向切断链路</translation>
    </message>
    <message>
        <source>Cut the link</source>
        <translation>切断链路</translation>
    </message>
    <message>
        <source>Cuts every link to the outside. The rack&apos;s processes keep running.</source>
        <translation>切断所有对外链路。机架里的进程继续运行。</translation>
    </message>
    <message>
        <source>Dead leader</source>
        <translation>Leader 失效</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Delay by %1</source>
        <translation>延迟 %1</translation>
    </message>
    <message>
        <source>Delay by 1 s</source>
        <translation>延迟 1 秒</translation>
    </message>
    <message>
        <source>Delay of %1</source>
        <translation>延迟 %1</translation>
    </message>
    <message>
        <source>Delay the link to</source>
        <translation>延迟链路</translation>
    </message>
    <message>
        <source>Delayed</source>
        <translation>读取延迟</translation>
    </message>
    <message>
        <source>Delete the topic</source>
        <translation>删除主题</translation>
    </message>
    <message>
        <source>Differs from the other run:</source>
        <translation>与另一次运行不同：</translation>
    </message>
    <message>
        <source>Disable unclean leader election</source>
        <translation>关闭 Unclean 选举</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Disk offline</source>
        <translation>磁盘离线</translation>
    </message>
    <message>
        <source>Double-click to show the packet&apos;s fields. Right-click to delay or drop it.</source>
        <translation>双击可显示数据包的字段。右键单击可延迟或丢弃数据包。</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 以下</translation>
    </message>
    <message>
        <source>Drop below min ISR with SIGKILL (delayed detection)</source>
        <translation>以 SIGKILL 降到最小 ISR 以下（较晚检测到）</translation>
    </message>
    <message>
        <source>Drop this packet (breaks the connection)</source>
        <translation>丢弃这个数据包（连接会断开）</translation>
    </message>
    <message>
        <source>ELR</source>
        <translation>ELR</translation>
    </message>
    <message>
        <source>Each broker has a ZooKeeper session. The first broker to create /controller becomes the controller. If it fails, another broker can take over only after its session expires. No leaders are elected until the new controller has loaded the state of all partitions.</source>
        <translation>每个 broker 都有一个 ZooKeeper 会话。最先创建 /controller 的 broker 成为控制器。控制器故障后，要等它的会话过期，其他 broker 才能接管。新控制器加载所有分区的状态之前，不会选举 Leader。</translation>
    </message>
    <message>
        <source>Each new leader starts a new epoch. A dotted line marks its first record.</source>
        <translation>每个新 Leader 都会开始新的 epoch。点线标出它的第一条消息。</translation>
    </message>
    <message numerus="yes">
        <source>Each record takes %1. A poll returns at most %n record(s).</source>
        <translation>
            <numerusform>每条消息耗时 %1。每次 poll 最多返回 %n 条消息。</numerusform>
        </translation>
    </message>
    <message>
        <source>Eager rebalancing</source>
        <translation>Eager 再均衡</translation>
    </message>
    <message>
        <source>Elect preferred leaders of all partitions</source>
        <translation>为所有分区选举首选 Leader</translation>
    </message>
    <message>
        <source>Elect the preferred leader</source>
        <translation>选举首选 Leader</translation>
    </message>
    <message>
        <source>Electing</source>
        <translation>选举中</translation>
    </message>
    <message>
        <source>Electing a controller: no metadata changes</source>
        <translation>正在选举控制器：无法变更元数据</translation>
    </message>
    <message>
        <source>Eligible leader replicas: replicas that left the ISR while it was below min ISR. They have every committed record, so they can be elected without data loss.</source>
        <translation>合格 Leader 副本：在 ISR 低于最小 ISR 时离开的副本。它们拥有所有已提交的消息，当选 Leader 也不会丢失数据。</translation>
    </message>
    <message>
        <source>Enable unclean leader election</source>
        <translation>开启 Unclean 选举</translation>
    </message>
    <message>
        <source>Equivalent to kill -9. The controller detects the failure after the session timeout.</source>
        <translation>等同 kill -9。控制器要等到会话超时才会检测到故障。</translation>
    </message>
    <message>
        <source>Every broker already has a replica of this partition.</source>
        <translation>每个 broker 都已有这个分区的副本。</translation>
    </message>
    <message>
        <source>Every broker and controller in this rack is running.</source>
        <translation>这个机架里的 broker 和控制器都在运行。</translation>
    </message>
    <message>
        <source>Every in-sync replica has the record, so consumers can read it.</source>
        <translation>每个同步副本都有这条消息，因此消费者可以读取。</translation>
    </message>
    <message>
        <source>Explain last error</source>
        <translation>解释最近的错误</translation>
    </message>
    <message>
        <source>Explain the duplicates</source>
        <translation>解释消息重复的原因</translation>
    </message>
    <message>
        <source>Explain the lost records</source>
        <translation>解释消息丢失的原因</translation>
    </message>
    <message>
        <source>Explain the wait</source>
        <translation>解释等待的原因</translation>
    </message>
    <message>
        <source>Fail a disk</source>
        <translation>使磁盘故障</translation>
    </message>
    <message>
        <source>Fail after writing (REQUEST_TIMED_OUT)</source>
        <translation>写入后再失败（REQUEST_TIMED_OUT）</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失败但已写入</translation>
    </message>
    <message>
        <source>Fast</source>
        <translation>全速</translation>
    </message>
    <message>
        <source>Fenced</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>Fenced, out of the ISR</source>
        <translation>已隔离，不在 ISR</translation>
    </message>
    <message>
        <source>Fetch (consumer)</source>
        <translation>拉取（消费者）</translation>
    </message>
    <message>
        <source>Fetch (follower)</source>
        <translation>拉取（Follower）</translation>
    </message>
    <message>
        <source>Fetch response</source>
        <translation>拉取响应</translation>
    </message>
    <message>
        <source>Fetch response (consumer)</source>
        <translation>拉取响应（消费者）</translation>
    </message>
    <message>
        <source>Fetches slowly</source>
        <translation>拉取缓慢</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Follows the record to the consumer, step by step.</source>
        <translation>一步步跟着消息走到消费者。</translation>
    </message>
    <message>
        <source>Freeze the fetcher</source>
        <translation>冻结拉取</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>拉取冻结</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>Group request</source>
        <translation>组请求</translation>
    </message>
    <message>
        <source>HW</source>
        <translation>HW</translation>
    </message>
    <message>
        <source>HW %1</source>
        <translation>HW %1</translation>
    </message>
    <message>
        <source>HW %1 (last checkpoint)</source>
        <translation>HW %1（最后的检查点）</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>Heartbeats of broker %1</source>
        <translation>Broker %1 的心跳</translation>
    </message>
    <message>
        <source>High watermark %1, last known to the new leader</source>
        <translation>高水位 %1（新 Leader 最后得知的值）</translation>
    </message>
    <message>
        <source>High watermark unknown</source>
        <translation>高水位未知</translation>
    </message>
    <message>
        <source>High watermark: offset %1</source>
        <translation>高水位：位移 %1</translation>
    </message>
    <message>
        <source>ISR</source>
        <translation>ISR</translation>
    </message>
    <message>
        <source>ISR (broker ids)</source>
        <translation>ISR（broker 编号）</translation>
    </message>
    <message>
        <source>ISR (in-sync replicas)</source>
        <translation>ISR（同步副本集合）</translation>
    </message>
    <message>
        <source>ISR has %1, needs %2</source>
        <translation>ISR 有 %1 个，需 %2 个</translation>
    </message>
    <message>
        <source>ISR: broker</source>
        <translation>ISR：broker</translation>
    </message>
    <message>
        <source>Idempotence</source>
        <translation>幂等性</translation>
    </message>
    <message>
        <source>If broker %1 died</source>
        <translation>若 broker %1 故障</translation>
    </message>
    <message>
        <source>If broker %1 died now</source>
        <translation>若 broker %1 现在故障</translation>
    </message>
    <message>
        <source>If no in-sync replica is running, an out-of-sync replica may be elected. That loses records.</source>
        <translation>同步副本都停止运行时，允许未同步的副本当选 Leader。这会丢失消息。</translation>
    </message>
    <message>
        <source>If the operation stops</source>
        <translation>假设操作停止</translation>
    </message>
    <message numerus="yes">
        <source>If this leader died now, %n record(s) would be lost.</source>
        <translation>
            <numerusform>若此 Leader 现在故障，将丢失 %n 条消息。</numerusform>
        </translation>
    </message>
    <message>
        <source>If this leader died now, the partition would go offline: %1.</source>
        <translation>若这个 Leader 现在故障，分区将离线：%1。</translation>
    </message>
    <message>
        <source>In the ELR</source>
        <translation>在 ELR 中</translation>
    </message>
    <message>
        <source>In the ISR</source>
        <translation>在 ISR 中</translation>
    </message>
    <message>
        <source>In the log, waiting: %1. The leader has written them, but the producer has no acknowledgment.</source>
        <translation>有 %1 条消息已写入 Leader 的日志，但生产者尚未收到确认。</translation>
    </message>
    <message>
        <source>In-sync replicas: the leader and the followers that keep up with it. A follower is removed if it does not catch up within replica.lag.time.max.ms.</source>
        <translation>同步副本集合：Leader 和跟得上它的 Follower。未在 replica.lag.time.max.ms 内追上的 Follower 会被移出。</translation>
    </message>
    <message numerus="yes">
        <source>Inject a fault into the next %n request(s)</source>
        <translation>
            <numerusform>向接下来的 %n 个请求注入故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Injected fault: %1</source>
        <translation>注入的故障：%1</translation>
    </message>
    <message>
        <source>Isolate</source>
        <translation>断网</translation>
    </message>
    <message>
        <source>Isolate (cut all of its links)</source>
        <translation>断网（切断它的所有链路）</translation>
    </message>
    <message>
        <source>Isolate rack %1</source>
        <translation>让机架 %1 断网</translation>
    </message>
    <message>
        <source>Isolate the rack</source>
        <translation>让机架断网</translation>
    </message>
    <message>
        <source>It then elects new leaders from the ISRs.</source>
        <translation>然后，控制器从各分区的 ISR 中选出新的 Leader。</translation>
    </message>
    <message>
        <source>Its previous process still owns %1</source>
        <translation>上一个进程仍持有：%1</translation>
    </message>
    <message>
        <source>Jitter up to 100 ms</source>
        <translation>抖动，最多 100 ms</translation>
    </message>
    <message>
        <source>Joined the ISR</source>
        <translation>已加入 ISR</translation>
    </message>
    <message>
        <source>Kafka waits for it, and then elects the last known leader</source>
        <translation>Kafka 等它恢复，再选出最后已知的 Leader</translation>
    </message>
    <message>
        <source>Keeps its partitions for %1 s</source>
        <translation>分区再保留 %1 秒</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>强制终止</translation>
    </message>
    <message>
        <source>Kill (SIGKILL)</source>
        <translation>强制终止（SIGKILL）</translation>
    </message>
    <message>
        <source>Kill (detected after the session timeout)</source>
        <translation>强制终止（会话超时后才会检测到）</translation>
    </message>
    <message>
        <source>Kill broker %1</source>
        <translation>强制终止 broker %1</translation>
    </message>
    <message>
        <source>Kill consumer %1</source>
        <translation>强制终止消费者 %1</translation>
    </message>
    <message>
        <source>Kill rack %1</source>
        <translation>强制终止机架 %1</translation>
    </message>
    <message>
        <source>Kill the controller (broker %1)</source>
        <translation>强制终止控制器（broker %1）</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即强制终止 Leader</translation>
    </message>
    <message>
        <source>Kill the rack</source>
        <translation>强制终止整个机架</translation>
    </message>
    <message>
        <source>Killed</source>
        <translation>已强制终止</translation>
    </message>
    <message>
        <source>LEO</source>
        <translation>LEO</translation>
    </message>
    <message>
        <source>LEO %1</source>
        <translation>LEO %1</translation>
    </message>
    <message>
        <source>LSO %1</source>
        <translation>LSO %1</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>拉取延迟</translation>
    </message>
    <message>
        <source>Lag is the high watermark minus the position, which is the next record to process. kafka-consumer-groups.sh measures from the group offset, which changes only with a commit.</source>
        <translation>滞后量等于高水位减去读取位置（下一条要处理的消息）。kafka-consumer-groups.sh 则从组位移算起，而组位移只在提交时改变。</translation>
    </message>
    <message>
        <source>Lag: %1</source>
        <translation>滞后量：%1</translation>
    </message>
    <message>
        <source>Lag: fetching %1 new</source>
        <translation>正在拉取 %1 条新消息</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>滞后中</translation>
    </message>
    <message>
        <source>Lagging, in ISR</source>
        <translation>滞后，仍在 ISR</translation>
    </message>
    <message>
        <source>Lagging, still in the ISR</source>
        <translation>滞后，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Last ack %1 s ago</source>
        <translation>上次确认在 %1 秒前</translation>
    </message>
    <message>
        <source>Last known high watermark %1</source>
        <translation>最后已知的高水位 %1</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader again</source>
        <translation>再次成为 Leader</translation>
    </message>
    <message>
        <source>Leader in %1</source>
        <translation>%1后当选</translation>
    </message>
    <message>
        <source>Leader unreachable</source>
        <translation>Leader 无法连接</translation>
    </message>
    <message>
        <source>Leader, unreachable</source>
        <translation>Leader，无法连接</translation>
    </message>
    <message>
        <source>Leader: broker %1.</source>
        <translation>Leader：broker %1。</translation>
    </message>
    <message>
        <source>Leaves in %1</source>
        <translation>%1后离开</translation>
    </message>
    <message>
        <source>Leaves the ISR in %1</source>
        <translation>%1后离开 ISR</translation>
    </message>
    <message>
        <source>Left the ISR</source>
        <translation>已离开 ISR</translation>
    </message>
    <message>
        <source>Limit: %1 behind</source>
        <translation>上限：滞后 %1 条</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>链路 %1 – %2</translation>
    </message>
    <message>
        <source>Link between racks %1 and %2: %3</source>
        <translation>机架 %1 和 %2 之间的链路：%3</translation>
    </message>
    <message>
        <source>Link to rack %1</source>
        <translation>通往机架 %1 的链路</translation>
    </message>
    <message>
        <source>Link to the leader</source>
        <translation>与 Leader 的链路</translation>
    </message>
    <message>
        <source>Log directory %1: %2</source>
        <translation>日志目录 %1：%2</translation>
    </message>
    <message>
        <source>Log directory offline</source>
        <translation>日志目录离线</translation>
    </message>
    <message>
        <source>Log start offset %1</source>
        <translation>日志起始位移 %1</translation>
    </message>
    <message>
        <source>Lost connection</source>
        <translation>连接中断</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>曾丢失消息</translation>
    </message>
    <message>
        <source>Lost with its disk, or with a new leader</source>
        <translation>磁盘损坏或更换 Leader 时就会丢失</translation>
    </message>
    <message>
        <source>Lost: the new leader does not have them</source>
        <translation>已丢失：新 Leader 没有这些消息</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Metadata</source>
        <translation>元数据（Metadata）</translation>
    </message>
    <message>
        <source>Metadata is frozen</source>
        <translation>无法变更元数据</translation>
    </message>
    <message>
        <source>Move this replica to</source>
        <translation>把这个副本移到</translation>
    </message>
    <message>
        <source>New controller (broker %1) is loading partition state</source>
        <translation>新控制器（broker %1）正在加载分区状态</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>New leader, from broker %1</source>
        <translation>新 Leader，接替 broker %1</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>即将接任</translation>
    </message>
    <message>
        <source>Next leader</source>
        <translation>下任 Leader</translation>
    </message>
    <message>
        <source>No ack for %1 s</source>
        <translation>%1 秒未获确认</translation>
    </message>
    <message>
        <source>No ack yet</source>
        <translation>尚未确认</translation>
    </message>
    <message>
        <source>No acks</source>
        <translation>不等确认</translation>
    </message>
    <message>
        <source>No acks requested</source>
        <translation>不等待确认</translation>
    </message>
    <message>
        <source>No broker or controller in this rack is running.</source>
        <translation>这个机架里没有运行中的 broker 或控制器。</translation>
    </message>
    <message>
        <source>No consumers</source>
        <translation>没有消费者</translation>
    </message>
    <message>
        <source>No controller</source>
        <translation>没有控制器</translation>
    </message>
    <message>
        <source>No controller quorum: no new leaders, ISR changes or new topics</source>
        <translation>控制器未过半数：无法选举 Leader、变更 ISR 或创建主题</translation>
    </message>
    <message>
        <source>No controller: leader elections wait until a broker takes over</source>
        <translation>没有控制器：在 broker 接管之前无法选举 Leader</translation>
    </message>
    <message>
        <source>No delay</source>
        <translation>无延迟</translation>
    </message>
    <message>
        <source>No group</source>
        <translation>没有组</translation>
    </message>
    <message>
        <source>No heartbeat</source>
        <translation>没有心跳</translation>
    </message>
    <message>
        <source>No key</source>
        <translation>不用键</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>No leader elections, ISR changes or session expiry</source>
        <translation>不会选举 Leader、变更 ISR，会话也不会过期</translation>
    </message>
    <message>
        <source>No leader.</source>
        <translation>没有 Leader。</translation>
    </message>
    <message>
        <source>No link has a fault.</source>
        <translation>所有链路都正常。</translation>
    </message>
    <message>
        <source>No live replica is available for election.</source>
        <translation>没有存活的副本可供选举。</translation>
    </message>
    <message>
        <source>No producer</source>
        <translation>没有生产者</translation>
    </message>
    <message>
        <source>No quorum: metadata is frozen</source>
        <translation>未过半数：无法变更元数据</translation>
    </message>
    <message>
        <source>No transaction is open.</source>
        <translation>没有进行中的事务。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>无法确定是否已提交</translation>
    </message>
    <message>
        <source>Not known yet</source>
        <translation>尚未得知</translation>
    </message>
    <message numerus="yes">
        <source>Nothing lost: %n record(s) sent again</source>
        <translation>
            <numerusform>没有丢失：已重发 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing new to read on %1: the high watermark is stalled</source>
        <translation>%1 没有新消息可读：高水位停滞</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Offline, in ISR</source>
        <translation>离线，在 ISR 中</translation>
    </message>
    <message>
        <source>Offline, in the ELR</source>
        <translation>离线，在 ELR 中</translation>
    </message>
    <message>
        <source>Offline, still in the ISR</source>
        <translation>离线，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Offsets %1 to %2</source>
        <translation>位移 %1 到 %2</translation>
    </message>
    <message>
        <source>Old leader</source>
        <translation>旧 Leader</translation>
    </message>
    <message>
        <source>On one broker only</source>
        <translation>只在一个 broker 上</translation>
    </message>
    <message>
        <source>On one broker only: %1. They are lost if another replica becomes the leader.</source>
        <translation>有 %1 条消息只在一个 broker 上。若其他副本成为 Leader，它们就会丢失。</translation>
    </message>
    <message>
        <source>One more failure loses the quorum</source>
        <translation>再故障一个就不足半数</translation>
    </message>
    <message>
        <source>One more failure stops all metadata changes</source>
        <translation>再有一个故障，就无法变更元数据</translation>
    </message>
    <message>
        <source>One replica</source>
        <translation>仅一个副本</translation>
    </message>
    <message>
        <source>One share group member is processing the record. No other member receives it until that member responds or the acquisition lock expires.</source>
        <translation>共享组的一个成员正在处理这条消息。在该成员响应或锁到期之前，不会投递给其他成员。</translation>
    </message>
    <message>
        <source>Other records now have these offsets</source>
        <translation>这些位移现在是其他消息</translation>
    </message>
    <message>
        <source>Out of ISR</source>
        <translation>不在 ISR</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>顺序错乱</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>数据包 %1</translation>
    </message>
    <message>
        <source>Packet loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Pause broker %1 (SIGSTOP)</source>
        <translation>挂起 broker %1（SIGSTOP）</translation>
    </message>
    <message>
        <source>Pause the controller (broker %1)</source>
        <translation>挂起控制器（broker %1）</translation>
    </message>
    <message>
        <source>Pause the process (SIGSTOP)</source>
        <translation>挂起进程（SIGSTOP）</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>Poison record</source>
        <translation>毒消息</translation>
    </message>
    <message>
        <source>Poll interval exceeded</source>
        <translation>已超出 poll 间隔</translation>
    </message>
    <message>
        <source>Poll timeout</source>
        <translation>poll 超时</translation>
    </message>
    <message>
        <source>Power loss: kill and lose the last 3 unflushed records of each log</source>
        <translation>断电：强制终止，并丢失每份日志最后 3 条未刷盘的消息</translation>
    </message>
    <message>
        <source>Preferred leader: broker %1.</source>
        <translation>首选 Leader：broker %1。</translation>
    </message>
    <message>
        <source>Processing time per record</source>
        <translation>每条消息的处理时间</translation>
    </message>
    <message>
        <source>Produce</source>
        <translation>发送（Produce）</translation>
    </message>
    <message>
        <source>Produce response</source>
        <translation>Produce 响应</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生产者 %1</translation>
    </message>
    <message>
        <source>Quorum at risk</source>
        <translation>无法再容忍故障</translation>
    </message>
    <message>
        <source>RF</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Rack %1</source>
        <translation>机架 %1</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>速率</translation>
    </message>
    <message>
        <source>Read by %1</source>
        <translation>%1 已读取</translation>
    </message>
    <message>
        <source>Reassign its replicas first.</source>
        <translation>请先重分配它的副本。</translation>
    </message>
    <message>
        <source>Reassigns every partition. New replicas go to other racks first, and copy the leader&apos;s log.</source>
        <translation>重分配每个分区。新副本优先放到其他机架，并复制 Leader 的日志。</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>恢复连接</translation>
    </message>
    <message>
        <source>Reconnect rack %1</source>
        <translation>恢复机架 %1 的连接</translation>
    </message>
    <message>
        <source>Reconnect the rack</source>
        <translation>恢复机架的连接</translation>
    </message>
    <message>
        <source>Records above the high watermark: %1</source>
        <translation>高水位之上的消息：%1 条</translation>
    </message>
    <message>
        <source>Records below the high watermark are committed: every in-sync replica has them. Consumers read only these records.</source>
        <translation>高水位之前的消息已提交：每个同步副本都有这些消息。消费者只能读取这些消息。</translation>
    </message>
    <message>
        <source>Records that are not in the leader&apos;s log. They are truncated when this replica follows the leader again.</source>
        <translation>不在 Leader 日志中的消息。这个副本再次跟随 Leader 时，会截断这些消息。</translation>
    </message>
    <message>
        <source>Records that the producer holds for this partition until they are acknowledged.</source>
        <translation>生产者为这个分区保留、尚未得到确认的消息。</translation>
    </message>
    <message>
        <source>Records that the producer takes for written, and that the leader does not have.</source>
        <translation>生产者认为已写入，但 Leader 没有的消息。</translation>
    </message>
    <message>
        <source>Records with the same key go to the same partition, until partitions are added.</source>
        <translation>键相同的消息会进入同一个分区，直到分区增加为止。</translation>
    </message>
    <message>
        <source>Remove an injected fault</source>
        <translation>移除注入的故障</translation>
    </message>
    <message>
        <source>Remove from the cluster</source>
        <translation>从集群移除</translation>
    </message>
    <message>
        <source>Remove from the voters</source>
        <translation>从投票者中移除</translation>
    </message>
    <message>
        <source>Remove this broker</source>
        <translation>移除这个 broker</translation>
    </message>
    <message>
        <source>Removes the cuts, and keeps the delays.</source>
        <translation>恢复被切断的链路，并保留延迟。</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Replicas: %1</source>
        <translation>副本：%1</translation>
    </message>
    <message>
        <source>Replicas: %1. In the ISR: %2.</source>
        <translation>副本：%1。ISR 成员：%2。</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>Replication lag of broker %1</source>
        <translation>broker %1 的拉取延迟</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重新启动</translation>
    </message>
    <message>
        <source>Restart the producer</source>
        <translation>重新启动生产者</translation>
    </message>
    <message>
        <source>Restart with</source>
        <translation>以指定协议重启</translation>
    </message>
    <message>
        <source>Restore the link</source>
        <translation>恢复链路</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Resume broker %1</source>
        <translation>恢复 broker %1</translation>
    </message>
    <message>
        <source>Resume the process</source>
        <translation>恢复进程</translation>
    </message>
    <message>
        <source>Retention risk</source>
        <translation>有过期风险</translation>
    </message>
    <message>
        <source>Retention will overtake it</source>
        <translation>消息将在读取前过期</translation>
    </message>
    <message>
        <source>Right-click to add delay or packet loss, or to cut the link.</source>
        <translation>右键单击可添加延迟、丢包或切断链路。</translation>
    </message>
    <message>
        <source>Run an unclean election (may lose records)</source>
        <translation>执行 Unclean 选举（可能丢失消息）</translation>
    </message>
    <message>
        <source>Run until it arrives</source>
        <translation>运行到数据包到达</translation>
    </message>
    <message>
        <source>Running, but fenced</source>
        <translation>运行中，但已隔离</translation>
    </message>
    <message>
        <source>Scroll the brokers</source>
        <translation>滚动 Broker</translation>
    </message>
    <message>
        <source>Scroll the partitions</source>
        <translation>滚动分区</translation>
    </message>
    <message>
        <source>Scroll the records</source>
        <translation>滚动消息</translation>
    </message>
    <message>
        <source>Send a record…</source>
        <translation>发送一条消息…</translation>
    </message>
    <message>
        <source>Send and trace one record</source>
        <translation>发送并跟踪一条消息</translation>
    </message>
    <message>
        <source>Send one</source>
        <translation>发送一条</translation>
    </message>
    <message>
        <source>Send one record with %1</source>
        <translation>用 %1 发送一条消息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Sent again to the new leader</source>
        <translation>已重发给新的 Leader</translation>
    </message>
    <message>
        <source>Sent, not acked</source>
        <translation>已发送，未确认</translation>
    </message>
    <message>
        <source>Session ends in %1 s</source>
        <translation>会话 %1 秒后结束</translation>
    </message>
    <message>
        <source>Session lasts through the rebalance</source>
        <translation>会话持续到再均衡结束</translation>
    </message>
    <message>
        <source>Share group %1: start offset %2</source>
        <translation>共享组 %1：起始位移 %2</translation>
    </message>
    <message>
        <source>Share group member. Each record is delivered to one member, which locks it while processing it.</source>
        <translation>共享组的成员。每条消息投递给一个成员，处理期间由该成员锁定。</translation>
    </message>
    <message>
        <source>Shares a connection with %1</source>
        <translation>与 %1 共用连接</translation>
    </message>
    <message>
        <source>Show fields</source>
        <translation>显示字段</translation>
    </message>
    <message>
        <source>Show the records of %1</source>
        <translation>显示 %1 的消息</translation>
    </message>
    <message>
        <source>Shutting down</source>
        <translation>关闭中</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message>
        <source>Slow down the fetcher</source>
        <translation>减慢拉取</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>最慢</translation>
    </message>
    <message>
        <source>Slowest record</source>
        <translation>最慢的消息</translation>
    </message>
    <message>
        <source>Stale</source>
        <translation>过时</translation>
    </message>
    <message>
        <source>Stale leader</source>
        <translation>过时的 Leader</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Start ZooKeeper</source>
        <translation>启动 ZooKeeper</translation>
    </message>
    <message>
        <source>Start another consumer</source>
        <translation>再启动一个消费者</translation>
    </message>
    <message>
        <source>Start another consumer in this group</source>
        <translation>在这个组再启动一个消费者</translation>
    </message>
    <message>
        <source>Start another consumer with</source>
        <translation>以指定协议再启动一个消费者</translation>
    </message>
    <message>
        <source>Start another producer</source>
        <translation>再启动一个生产者</translation>
    </message>
    <message>
        <source>Start broker %1</source>
        <translation>启动 broker %1</translation>
    </message>
    <message>
        <source>Start consumer %1</source>
        <translation>启动消费者 %1</translation>
    </message>
    <message>
        <source>Start over with 3 controllers that can fail</source>
        <translation>以 3 个可故障的控制器重新开始</translation>
    </message>
    <message>
        <source>Start rack %1</source>
        <translation>启动机架 %1</translation>
    </message>
    <message>
        <source>Start the rack</source>
        <translation>启动整个机架</translation>
    </message>
    <message>
        <source>Start with an empty disk</source>
        <translation>以空磁盘启动</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>Starting, still in the ISR</source>
        <translation>启动中，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Still a member of its group</source>
        <translation>仍是组的成员</translation>
    </message>
    <message>
        <source>Still in ISR</source>
        <translation>仍在 ISR</translation>
    </message>
    <message>
        <source>Still owns %1</source>
        <translation>仍持有：%1</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stop (controlled shutdown)</source>
        <translation>停止（受控关闭）</translation>
    </message>
    <message>
        <source>Stop (leave the group)</source>
        <translation>停止（离开组）</translation>
    </message>
    <message>
        <source>Stop (resign and name a successor)</source>
        <translation>停止（卸任并指定继任者）</translation>
    </message>
    <message>
        <source>Stop ZooKeeper</source>
        <translation>停止 ZooKeeper</translation>
    </message>
    <message>
        <source>Stop broker %1 (controlled shutdown)</source>
        <translation>停止 broker %1（受控关闭）</translation>
    </message>
    <message>
        <source>Stop consumer %1</source>
        <translation>停止消费者 %1</translation>
    </message>
    <message>
        <source>Stop it first.</source>
        <translation>请先停止它。</translation>
    </message>
    <message>
        <source>Stop the producer</source>
        <translation>停止生产者</translation>
    </message>
    <message>
        <source>Stop the rack</source>
        <translation>停止整个机架</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>Thaw the fetcher</source>
        <translation>恢复拉取</translation>
    </message>
    <message>
        <source>The ISR is already below min.insync.replicas.</source>
        <translation>ISR 已低于 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The ISR is too small</source>
        <translation>ISR 成员不足</translation>
    </message>
    <message>
        <source>The active controller manages partition leaders, ISRs and topics. A metadata change is committed once a majority of the controllers has written it.</source>
        <translation>活跃控制器负责管理分区的 Leader、ISR 和主题。过半数的控制器写入后，元数据变更才算提交。</translation>
    </message>
    <message>
        <source>The broker is already running.</source>
        <translation>这个 broker 已经在运行。</translation>
    </message>
    <message>
        <source>The broker is already shutting down.</source>
        <translation>这个 broker 已经在关闭中。</translation>
    </message>
    <message>
        <source>The broker is not running.</source>
        <translation>这个 broker 未在运行。</translation>
    </message>
    <message>
        <source>The broker keeps its logs. Its replicas rejoin the ISR after they catch up.</source>
        <translation>broker 的日志仍保留。它的副本追上后会重新加入 ISR。</translation>
    </message>
    <message>
        <source>The broker moves its leaders to other brokers, then shuts down.</source>
        <translation>broker 会先将 Leader 转移到其他 broker，再关闭。</translation>
    </message>
    <message>
        <source>The broker that keeps a consumer group&apos;s members and committed offsets.</source>
        <translation>保存消费者组成员和已提交位移的 broker。</translation>
    </message>
    <message>
        <source>The broker&apos;s process is not running.</source>
        <translation>这个 broker 的进程没有在运行。</translation>
    </message>
    <message>
        <source>The consumer did not poll within %1 (max.poll.interval.ms), so it left the group.</source>
        <translation>消费者未在 %1（max.poll.interval.ms）内 poll，因此离开了组。</translation>
    </message>
    <message>
        <source>The consumer is not running.</source>
        <translation>消费者未在运行。</translation>
    </message>
    <message>
        <source>The controller fences a broker after %1 without a heartbeat.</source>
        <translation>broker 的心跳中断 %1，控制器就会隔离它。</translation>
    </message>
    <message>
        <source>The controller is already running.</source>
        <translation>控制器已经在运行。</translation>
    </message>
    <message>
        <source>The controller will elect this replica if nothing else happens.</source>
        <translation>如果没有其他变化，控制器会选出这个副本。</translation>
    </message>
    <message>
        <source>The controller&apos;s process is not running.</source>
        <translation>控制器的进程没有运行。</translation>
    </message>
    <message>
        <source>The coordinator removes a member only when its heartbeats have been missing for the session timeout.</source>
        <translation>心跳中断超过会话的超时时间，协调器才会移除成员。</translation>
    </message>
    <message>
        <source>The delay is one way. Click to change it, or to cut the link.</source>
        <translation>这是单向延迟。点击可更改延迟或切断链路。</translation>
    </message>
    <message>
        <source>The election of a leader that is not in the ISR, and may lack records.</source>
        <translation>从 ISR 之外选出 Leader，它可能缺少消息。</translation>
    </message>
    <message>
        <source>The follower is still in the ISR, but is at least 1 s behind or held back that long. acks=all waits for it.</source>
        <translation>这个 Follower 仍在 ISR 中，但已滞后至少 1 秒，或拉取延迟达 1 秒。acks=all 的写入要等它。</translation>
    </message>
    <message>
        <source>The high watermark is not known, so this record may or may not be committed.</source>
        <translation>高水位未知，因此无法确定这条消息是否已提交。</translation>
    </message>
    <message>
        <source>The last voter cannot be removed.</source>
        <translation>无法移除最后一个投票者。</translation>
    </message>
    <message>
        <source>The leader accepts all writes to the partition. Followers replicate from it.</source>
        <translation>Leader 接收分区的所有写入，Follower 再向它拉取消息。</translation>
    </message>
    <message>
        <source>The leader does not have them</source>
        <translation>Leader 没有这些消息</translation>
    </message>
    <message>
        <source>The leader has these records, and this replica does not.</source>
        <translation>Leader 有这些消息，而这个副本没有。</translation>
    </message>
    <message>
        <source>The link has no fault.</source>
        <translation>这条链路没有故障。</translation>
    </message>
    <message>
        <source>The link is already cut.</source>
        <translation>链路已切断。</translation>
    </message>
    <message>
        <source>The log directory is already offline.</source>
        <translation>此日志目录已离线。</translation>
    </message>
    <message>
        <source>The log starts after the consumer&apos;s position</source>
        <translation>日志的起点已超过消费者的位置</translation>
    </message>
    <message>
        <source>The logs do not have the leader or the ISR at this time.</source>
        <translation>日志中没有此刻的 Leader 或 ISR。</translation>
    </message>
    <message>
        <source>The new leader wrote this record at an offset where the former leader had another one.</source>
        <translation>新 Leader 写入了这条消息，而前任 Leader 在同一位移上是另一条消息。</translation>
    </message>
    <message>
        <source>The number of brokers that store each partition.</source>
        <translation>每个分区要存放在几个 broker 上。</translation>
    </message>
    <message>
        <source>The offset of the next record that a consumer reads.</source>
        <translation>消费者接下来要读取的消息的位移。</translation>
    </message>
    <message>
        <source>The offset of the next record to be appended.</source>
        <translation>下一条要追加的消息的位移。</translation>
    </message>
    <message>
        <source>The offset that a consumer group has committed. A new owner of the partition starts there.</source>
        <translation>消费者组已提交的位移。分区的新所有者从这里开始读取。</translation>
    </message>
    <message>
        <source>The packet has already arrived.</source>
        <translation>数据包已到达。</translation>
    </message>
    <message>
        <source>The packet is blocked by a cut link.</source>
        <translation>数据包因链路切断而受阻。</translation>
    </message>
    <message>
        <source>The part of the cluster that watches the brokers&apos; heartbeats and elects leaders.</source>
        <translation>集群中监视 broker 心跳并选举 Leader 的角色。</translation>
    </message>
    <message>
        <source>The partition has a leader. An unclean election applies only to offline partitions.</source>
        <translation>这个分区已有 Leader。Unclean 选举只适用于离线的分区。</translation>
    </message>
    <message>
        <source>The partition has no leader.</source>
        <translation>这个分区没有 Leader。</translation>
    </message>
    <message numerus="yes">
        <source>The power loss erased %n record(s)</source>
        <translation>
            <numerusform>断电清除了 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>The preferred leader is already the leader.</source>
        <translation>首选 Leader 已经担任 Leader。</translation>
    </message>
    <message>
        <source>The preferred leader is not alive.</source>
        <translation>首选 Leader 未在运行。</translation>
    </message>
    <message>
        <source>The preferred leader is not in sync.</source>
        <translation>首选 Leader 没有同步。</translation>
    </message>
    <message>
        <source>The process is already paused.</source>
        <translation>进程已经挂起了。</translation>
    </message>
    <message>
        <source>The process is not paused.</source>
        <translation>进程没有被挂起。</translation>
    </message>
    <message>
        <source>The record can be delivered to the next share group member that fetches.</source>
        <translation>这条消息可以投递给下一个拉取的共享组成员。</translation>
    </message>
    <message>
        <source>The record is lost if this broker is lost or another broker becomes the leader.</source>
        <translation>若这个 broker 损毁，或由其他 broker 担任 Leader，这条消息就会丢失。</translation>
    </message>
    <message>
        <source>The record is on the leader, but not yet on every in-sync replica. Consumers cannot read it, and it can still be lost.</source>
        <translation>消息已写入 Leader，但尚未复制到所有同步副本。消费者无法读取，而且仍可能丢失。</translation>
    </message>
    <message>
        <source>The record that you sent, wherever it is.</source>
        <translation>你发送的那条消息，无论它在哪里。</translation>
    </message>
    <message>
        <source>The record was rejected or reached the delivery limit. It is never delivered to this share group again.</source>
        <translation>消息已被拒绝或达到投递次数上限，不会再投递给这个共享组。</translation>
    </message>
    <message>
        <source>The replica fetcher is frozen.</source>
        <translation>副本拉取已冻结。</translation>
    </message>
    <message>
        <source>The replica fetcher waits %1 before each fetch.</source>
        <translation>副本每次拉取前会等待 %1。</translation>
    </message>
    <message>
        <source>The replica is in the ISR and keeps up with the leader. It can be elected leader, and acks=all waits for it.</source>
        <translation>副本在 ISR 中，跟得上 Leader。它可以当选 Leader，acks=all 会等待它。</translation>
    </message>
    <message>
        <source>The replica list shows broker ids in order. The first is the preferred leader. An election chooses the first replica that is running and in the ISR.</source>
        <translation>副本列表按顺序列出 broker id，第一个是首选 Leader。选举会选出第一个运行中且在 ISR 内的副本。</translation>
    </message>
    <message>
        <source>The replica still fetches, but it lags and is not in the ISR. acks=all does not wait for it.</source>
        <translation>副本仍在拉取，但因滞后而不在 ISR 中。acks=all 不会等待它。</translation>
    </message>
    <message>
        <source>The replica&apos;s broker is down. Its log remains on disk.</source>
        <translation>副本所在的 broker 已宕机。日志仍保留在磁盘上。</translation>
    </message>
    <message>
        <source>The replica&apos;s log directory is offline, so its requests fail with KAFKA_STORAGE_ERROR.</source>
        <translation>副本的日志目录已离线，因此对它的请求会以 KAFKA_STORAGE_ERROR 失败。</translation>
    </message>
    <message>
        <source>The replicas that must have a record before the producer gets an acknowledgement.</source>
        <translation>决定哪些副本收到消息后，生产者才会得到确认。</translation>
    </message>
    <message>
        <source>The share group gave up on the record. The start offset stays here until the leader writes a dead letter or that write fails.</source>
        <translation>共享组已放弃这条消息。起始位移会停在这里，直到 Leader 写入死信或写入失败。</translation>
    </message>
    <message>
        <source>The share group has finished with the record. It stays in the log for other groups.</source>
        <translation>共享组已处理完这条消息。消息仍留在日志中，供其他组读取。</translation>
    </message>
    <message>
        <source>There is no active controller to make this change.</source>
        <translation>没有活跃控制器可以进行这项更改。</translation>
    </message>
    <message>
        <source>There is no topic to read from.</source>
        <translation>没有可读取的主题。</translation>
    </message>
    <message>
        <source>There is no topic to write to.</source>
        <translation>没有可写入的主题。</translation>
    </message>
    <message>
        <source>These offsets are below the log start offset. Retention or DeleteRecords removed their records.</source>
        <translation>这些位移低于日志起始位移，消息已被保留策略或 DeleteRecords 删除。</translation>
    </message>
    <message>
        <source>Thinks that it leads</source>
        <translation>以为自己是 Leader</translation>
    </message>
    <message>
        <source>This action is not available on a real cluster. Try it in a simulation (File &gt; Real cluster &gt; Simulate this cluster).</source>
        <translation>真实集群无法使用这个操作。请在模拟中尝试（文件 &gt; 真实集群 &gt; 模拟这个集群）。</translation>
    </message>
    <message>
        <source>This applies to the rack&apos;s brokers and controllers.</source>
        <translation>这会作用于机架里的 broker 和控制器。</translation>
    </message>
    <message>
        <source>This client has not received an error.</source>
        <translation>这个客户端没有收到错误。</translation>
    </message>
    <message>
        <source>This cluster has a static controller quorum (kraft.version 0), so its voters cannot change.</source>
        <translation>这个集群使用静态的控制器仲裁（kraft.version 0），无法更改投票者。</translation>
    </message>
    <message>
        <source>This controller is already a voter.</source>
        <translation>这个控制器已经是投票者。</translation>
    </message>
    <message>
        <source>This controller is not a voter. Stop it to remove it from the cluster.</source>
        <translation>这个控制器不是投票者。停止后即可从集群移除。</translation>
    </message>
    <message>
        <source>This controller never fails</source>
        <translation>这个控制器永远不会故障</translation>
    </message>
    <message>
        <source>This is a real client. Configure it in its own application.</source>
        <translation>这是真实的客户端。请在它自己的应用程序中配置。</translation>
    </message>
    <message>
        <source>This is an internal topic.</source>
        <translation>这是内部主题。</translation>
    </message>
    <message>
        <source>This item differs between the two runs shown side by side.</source>
        <translation>此项在并排显示的两次运行中不同。</translation>
    </message>
    <message>
        <source>This new leader still has the high watermark that it received as a follower. The high watermark advances after the followers fetch.</source>
        <translation>新 Leader 仍沿用担任 Follower 时收到的高水位。Follower 拉取后，高水位才会推进。</translation>
    </message>
    <message>
        <source>This real cluster is read-only. Unlock it first (File &gt; Real cluster &gt; Unlock).</source>
        <translation>这个真实集群当前为只读。请先解锁（文件 &gt; 真实集群 &gt; 解锁）。</translation>
    </message>
    <message>
        <source>This replica exists only in the other run.</source>
        <translation>这个副本只存在于另一次运行。</translation>
    </message>
    <message>
        <source>This replica exists only in this run.</source>
        <translation>这个副本只存在于本次运行。</translation>
    </message>
    <message>
        <source>This replica is the leader. Only followers fetch.</source>
        <translation>这个副本是 Leader。只有 Follower 会拉取。</translation>
    </message>
    <message>
        <source>This replica was elected since your last action.</source>
        <translation>这个副本是在你上一个操作之后当选的。</translation>
    </message>
    <message>
        <source>Throttled</source>
        <translation>限速中</translation>
    </message>
    <message>
        <source>To partition %1</source>
        <translation>发往分区 %1</translation>
    </message>
    <message numerus="yes">
        <source>Tolerates %n failure(s)</source>
        <translation>
            <numerusform>可容忍 %n 个故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主题 %1</translation>
    </message>
    <message>
        <source>Total lag: %1</source>
        <translation>总滞后：%1</translation>
    </message>
    <message>
        <source>Tries each acks value and min ISR against typical failures.</source>
        <translation>用常见的故障测试每一种 acks 和最小 ISR。</translation>
    </message>
    <message>
        <source>Unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 选举</translation>
    </message>
    <message>
        <source>Uncommitted</source>
        <translation>未提交</translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s)</source>
        <translation>
            <numerusform>%1 条消息未提交</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait for %2</source>
        <translation>
            <numerusform>%1 条消息未提交，正在等 %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait until the ISR has %2 replicas</source>
        <translation>
            <numerusform>%1 条消息未提交，要等 ISR 有 %2 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>Uncommitted: under min ISR</source>
        <translation>未提交：低于最小 ISR</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Unknown to the producer</source>
        <translation>生产者还不知道它</translation>
    </message>
    <message>
        <source>Unlike a killed process, a paused process keeps its connections open.</source>
        <translation>与强制终止不同，进程被挂起时连接仍保持打开。</translation>
    </message>
    <message>
        <source>Unlimited</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Unread: %1 of the %2 records in the log</source>
        <translation>日志共 %2 条消息，%1 条未读</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>运行中</translation>
    </message>
    <message numerus="yes">
        <source>Up to %1 record(s) lost if another replica is elected</source>
        <translation>
            <numerusform>若选出其他副本，最多丢失 %1 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>已读到最新</translation>
    </message>
    <message>
        <source>Up to date, but %1 lost</source>
        <translation>已追上，但丢失 %1 条</translation>
    </message>
    <message>
        <source>High watermark stopped</source>
        <translation>高水位没有推进</translation>
    </message>
    <message>
        <source>HW stopped</source>
        <translation>高水位停滞</translation>
    </message>
    <message>
        <source>Uses the old leader</source>
        <translation>仍使用旧 Leader</translation>
    </message>
    <message>
        <source>Verify against a fault</source>
        <translation>用故障验证</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>Waiting %1 s for %2 brokers</source>
        <translation>已等 %1 秒，正在等 %2 个 broker</translation>
    </message>
    <message>
        <source>Waiting %1 s for broker %2</source>
        <translation>已等 broker %2 达 %1 秒</translation>
    </message>
    <message>
        <source>Waiting %1 s for brokers %2</source>
        <translation>已等 %1 秒，正在等 broker %2</translation>
    </message>
    <message>
        <source>Waiting %1 s for the high watermark</source>
        <translation>已等 %1 秒：高水位没有推进</translation>
    </message>
    <message>
        <source>Waiting %1 s, now for %2</source>
        <translation>已等 %1 秒，正在等 %2</translation>
    </message>
    <message>
        <source>Waiting %1 s. Now: %2</source>
        <translation>已等 %1 秒，目前%2</translation>
    </message>
    <message>
        <source>Waiting %1 s. Now: outdated metadata</source>
        <translation>已等 %1 秒，目前元数据过时</translation>
    </message>
    <message>
        <source>Waiting %1 s: no leader</source>
        <translation>已等 %1 秒：没有 Leader</translation>
    </message>
    <message>
        <source>Waiting %1 s: under min ISR</source>
        <translation>已等 %1 秒：低于最小 ISR</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>Waiting to register</source>
        <translation>等待注册</translation>
    </message>
    <message>
        <source>Waits for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>Waits until more is committed</source>
        <translation>等待更多消息提交</translation>
    </message>
    <message>
        <source>Was in sync</source>
        <translation>原本同步</translation>
    </message>
    <message>
        <source>Why does broker %1 not lead this partition?</source>
        <translation>为什么 broker %1 不是此分区的 Leader？</translation>
    </message>
    <message>
        <source>With fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>同步副本少于这个数量时，acks=all 的写入会被拒绝。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1, the ISR drops below the minimum only if the leader fails. Kill the leader instead.</source>
        <translation>min.insync.replicas=1 时，只有 Leader 故障才会低于最小 ISR。请改为强制终止 Leader。</translation>
    </message>
    <message>
        <source>Writing, after a loss</source>
        <translation>已恢复，此前有丢失</translation>
    </message>
    <message>
        <source>Written without acks=all</source>
        <translation>写入时未使用 acks=all</translation>
    </message>
    <message>
        <source>Written, not acked</source>
        <translation>已写入，未确认</translation>
    </message>
    <message>
        <source>ZooKeeper is stopped</source>
        <translation>ZooKeeper 已停止</translation>
    </message>
    <message numerus="yes">
        <source>ZooKeeper: %n session(s)</source>
        <translation>
            <numerusform>ZooKeeper：%n 个会话</numerusform>
        </translation>
    </message>
    <message>
        <source>a broker that shuts down leaves the ISR</source>
        <translation>正在关闭的 broker 会离开 ISR</translation>
    </message>
    <message>
        <source>a client</source>
        <translation>某个客户端</translation>
    </message>
    <message>
        <source>a consumer</source>
        <translation>某个消费者</translation>
    </message>
    <message>
        <source>a member</source>
        <translation>一个成员</translation>
    </message>
    <message>
        <source>a producer</source>
        <translation>某个生产者</translation>
    </message>
    <message>
        <source>above the HW</source>
        <translation>高于高水位</translation>
    </message>
    <message>
        <source>ack</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acked but lost: %1</source>
        <translation>确认后丢失：%1</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged to the producer</source>
        <translation>已向生产者确认</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
    <message>
        <source>acks %1 for producer %2</source>
        <translation>生产者 %2 使用 acks=%1</translation>
    </message>
    <message>
        <source>acks=%1: not committed yet</source>
        <translation>acks=%1：尚未提交</translation>
    </message>
    <message>
        <source>acks=0: no acknowledgement</source>
        <translation>acks=0：不会确认</translation>
    </message>
    <message>
        <source>acks=0: the producer does not wait for a response. Highest throughput, highest risk of data loss.</source>
        <translation>acks=0：生产者不等待响应。吞吐量最高，数据丢失的风险也最高。</translation>
    </message>
    <message>
        <source>acks=1: the producer waits for the leader only. A record is lost if the leader fails before a follower fetches it.</source>
        <translation>acks=1：生产者只等待 Leader。若 Leader 在 Follower 拉取之前故障，消息就会丢失。</translation>
    </message>
    <message numerus="yes">
        <source>acks=all stalls on %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的 acks=all 写入停滞</numerusform>
        </translation>
    </message>
    <message>
        <source>acks=all waits for %1</source>
        <translation>acks=all 等待 %1</translation>
    </message>
    <message>
        <source>acks=all: the producer waits for all in-sync replicas. Writes are rejected while the ISR is smaller than min.insync.replicas.</source>
        <translation>acks=all：生产者等待所有同步副本。ISR 小于 min.insync.replicas 时，写入会被拒绝。</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已获取</translation>
    </message>
    <message>
        <source>acquired by %1</source>
        <translation>由 %1 获取</translation>
    </message>
    <message>
        <source>acquired by %1, %2</source>
        <translation>由 %1 获取，%2</translation>
    </message>
    <message>
        <source>archived</source>
        <translation>已归档</translation>
    </message>
    <message>
        <source>archived: will not be redelivered</source>
        <translation>已归档：不再投递</translation>
    </message>
    <message>
        <source>archiving</source>
        <translation>归档中</translation>
    </message>
    <message>
        <source>archiving: waiting for the dead letter to be written to %1</source>
        <translation>归档中：等待死信写入 %1</translation>
    </message>
    <message>
        <source>assignment unknown</source>
        <translation>分配情况未知</translation>
    </message>
    <message>
        <source>at min ISR</source>
        <translation>刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>available</source>
        <translation>可取用</translation>
    </message>
    <message>
        <source>available again after %1</source>
        <translation>%1之后可再次取用</translation>
    </message>
    <message>
        <source>available again, delivered ×%1</source>
        <translation>可再次取用，已投递 %1 次</translation>
    </message>
    <message>
        <source>being added</source>
        <translation>正在加入</translation>
    </message>
    <message>
        <source>below the high watermark: visible to consumers</source>
        <translation>在高水位之下：消费者可以读取</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>blocked at %1</source>
        <translation>阻塞于 %1</translation>
    </message>
    <message>
        <source>blocked by a poison record at offset %1</source>
        <translation>被位移 %1 的毒消息阻塞</translation>
    </message>
    <message>
        <source>broker</source>
        <translation>broker</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>broker %1 disagrees</source>
        <translation>broker %1 不一致</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2</source>
        <translation>broker %1 在 %2 当选 Leader，但它没有这些消息</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2 (unclean)</source>
        <translation>broker %1 在 %2 经 Unclean 选举当选，但它没有这些消息</translation>
    </message>
    <message>
        <source>brokers %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>calculating…</source>
        <translation>计算中…</translation>
    </message>
    <message>
        <source>can lead</source>
        <translation>可担任 Leader</translation>
    </message>
    <message>
        <source>can lead only by unclean election</source>
        <translation>须经 Unclean 选举才能担任 Leader</translation>
    </message>
    <message>
        <source>cannot register until its old session ends in %1</source>
        <translation>旧会话在 %1后结束，之后才能注册</translation>
    </message>
    <message>
        <source>clears in %1</source>
        <translation>%1后追上</translation>
    </message>
    <message>
        <source>combined with broker %1</source>
        <translation>与 broker %1 合并部署</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>committed %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>compacted away</source>
        <translation>已被压缩移除</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>连接中</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>连接断开</translation>
    </message>
    <message>
        <source>consumer</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>consumer group</source>
        <translation>消费者组</translation>
    </message>
    <message>
        <source>consumer position</source>
        <translation>读取位置</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>controller %1</source>
        <translation>控制器 %1</translation>
    </message>
    <message>
        <source>controller quorum lost</source>
        <translation>控制器仲裁失效</translation>
    </message>
    <message>
        <source>controller, epoch %1</source>
        <translation>控制器，epoch %1</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>dead letter pending</source>
        <translation>等待写入死信</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>delivery %1 of %2</source>
        <translation>第 %1 次投递（最多 %2 次）</translation>
    </message>
    <message>
        <source>differs from the other run</source>
        <translation>与另一次运行不同</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>已断开连接</translation>
    </message>
    <message>
        <source>disputed</source>
        <translation>信息不一致</translation>
    </message>
    <message>
        <source>divergent</source>
        <translation>分叉</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>done (below the start offset)</source>
        <translation>已完成（在起始位移之前）</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>drop it on another broker</source>
        <translation>放到另一个 broker 上</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>duplicate of offset %1</source>
        <translation>与位移 %1 重复</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
    </message>
    <message>
        <source>epoch %1 since offset %2</source>
        <translation>epoch %1 自位移 %2 起</translation>
    </message>
    <message>
        <source>error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>error %1</source>
        <translation>错误 %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>failed but written: %1, duplicated: %2</source>
        <translation>失败但已写入：%1，重复：%2</translation>
    </message>
    <message>
        <source>fenced and removed from the ISR</source>
        <translation>已隔离并移出 ISR</translation>
    </message>
    <message>
        <source>fenced, but thinks that it leads</source>
        <translation>已隔离，但以为自己是 Leader</translation>
    </message>
    <message>
        <source>fetch</source>
        <translation>拉取</translation>
    </message>
    <message>
        <source>fetch delay %1</source>
        <translation>拉取延迟 %1</translation>
    </message>
    <message>
        <source>first in-sync replica in the list</source>
        <translation>副本列表中第一个同步副本</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>former offset %1</source>
        <translation>原来的位移 %1</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>gate</source>
        <translation>闸门</translation>
    </message>
    <message>
        <source>group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>group %1: %2</source>
        <translation>组 %1：%2</translation>
    </message>
    <message>
        <source>group coordinator</source>
        <translation>组协调器</translation>
    </message>
    <message>
        <source>group offset</source>
        <translation>组位移</translation>
    </message>
    <message>
        <source>group offset %1</source>
        <translation>组位移 %1</translation>
    </message>
    <message>
        <source>group offset %1, position %2, high watermark %3, log end %4</source>
        <translation>组位移 %1，读取位置 %2，高水位 %3，日志末端 %4</translation>
    </message>
    <message>
        <source>growing</source>
        <translation>持续增加</translation>
    </message>
    <message>
        <source>has all committed records: can lead when it returns</source>
        <translation>拥有所有已提交的消息：恢复后可担任 Leader</translation>
    </message>
    <message>
        <source>headers %1</source>
        <translation>消息头 %1</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>idle: no free partition</source>
        <translation>空闲：没有可分配的分区</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1后</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>in the ISR, not yet fenced</source>
        <translation>仍在 ISR 中，尚未隔离</translation>
    </message>
    <message>
        <source>injected</source>
        <translation>已注入故障</translation>
    </message>
    <message>
        <source>internal topic offline</source>
        <translation>内部主题离线</translation>
    </message>
    <message>
        <source>isolated</source>
        <translation>已断网</translation>
    </message>
    <message>
        <source>isolated for %1</source>
        <translation>已断网 %1</translation>
    </message>
    <message>
        <source>jitter %1</source>
        <translation>抖动 %1  {1?}</translation>
    </message>
    <message>
        <source>joining as voter</source>
        <translation>正在加入投票者</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>已强制终止</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>lag %1</source>
        <translation>滞后 %1</translation>
    </message>
    <message>
        <source>lag %1, %2</source>
        <translation>滞后 %1，%2</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>滞后中</translation>
    </message>
    <message>
        <source>lagging, still in the ISR</source>
        <translation>滞后，仍在 ISR 中</translation>
    </message>
    <message>
        <source>last error: %1</source>
        <translation>最近的错误：%1</translation>
    </message>
    <message>
        <source>last heartbeat %1 ago, timeout %2</source>
        <translation>距上次心跳 %1，超时上限 %2</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>leader epoch %1, written %2</source>
        <translation>Leader epoch %1，写入于 %2</translation>
    </message>
    <message>
        <source>leader since %1</source>
        <translation>自 %1 起担任 Leader</translation>
    </message>
    <message>
        <source>leader, epoch %1</source>
        <translation>Leader，epoch %1</translation>
    </message>
    <message>
        <source>leader, unreachable</source>
        <translation>Leader，无法连接</translation>
    </message>
    <message>
        <source>led by broker %1, epoch %2</source>
        <translation>Leader 为 broker %1，epoch %2</translation>
    </message>
    <message>
        <source>left the ISR</source>
        <translation>已离开 ISR</translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation>上限 %1</translation>
    </message>
    <message>
        <source>limit %1, checked every %2</source>
        <translation>上限 %1，检查间隔 %2</translation>
    </message>
    <message>
        <source>loading snapshot</source>
        <translation>载入快照</translation>
    </message>
    <message>
        <source>log %1 to %2</source>
        <translation>日志 %1 到 %2</translation>
    </message>
    <message>
        <source>log end %1</source>
        <translation>日志末端 %1</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
    </message>
    <message>
        <source>log end offset %1, checkpointed high watermark %2, leader epoch %3</source>
        <translation>日志末端位移 %1，检查点中的高水位 %2，Leader epoch %3</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2</source>
        <translation>日志末端位移 %1，高水位 %2</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2, leader epoch %3</source>
        <translation>日志末端位移 %1，高水位 %2，Leader epoch %3</translation>
    </message>
    <message>
        <source>log end offset (LEO)</source>
        <translation>日志末端位移（LEO）</translation>
    </message>
    <message>
        <source>log end unknown</source>
        <translation>日志末端未知</translation>
    </message>
    <message>
        <source>log to %1</source>
        <translation>日志到 %1</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>lost, undetected by the producer (acks=0)</source>
        <translation>已丢失，生产者无从得知（acks=0）</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>min ISR %1</source>
        <translation>最小 ISR %1</translation>
    </message>
    <message>
        <source>min ISR capped at %1</source>
        <translation>最小 ISR 上限为 %1</translation>
    </message>
    <message>
        <source>min ISR unknown</source>
        <translation>最小 ISR 未知</translation>
    </message>
    <message>
        <source>min.insync.replicas: with fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>min.insync.replicas：ISR 中的副本少于此数时，acks=all 的写入会被拒绝。</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>new record at that offset</source>
        <translation>同一位移的新消息</translation>
    </message>
    <message>
        <source>next leader</source>
        <translation>下任 Leader</translation>
    </message>
    <message>
        <source>no acks</source>
        <translation>不等确认</translation>
    </message>
    <message>
        <source>no broker</source>
        <translation>没有 broker</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>没有协调器</translation>
    </message>
    <message>
        <source>no delay</source>
        <translation>无延迟</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>no member</source>
        <translation>没有成员</translation>
    </message>
    <message>
        <source>no partition</source>
        <translation>没有分区</translation>
    </message>
    <message>
        <source>no rack</source>
        <translation>没有机架</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>not acknowledged yet</source>
        <translation>尚未确认</translation>
    </message>
    <message>
        <source>not acknowledged: being retried</source>
        <translation>未确认：重试中</translation>
    </message>
    <message>
        <source>not being read</source>
        <translation>无人读取</translation>
    </message>
    <message>
        <source>not below the leader&apos;s high watermark: not visible to consumers</source>
        <translation>不在 Leader 的高水位之下：消费者无法读取</translation>
    </message>
    <message>
        <source>not delivered yet</source>
        <translation>尚未投递</translation>
    </message>
    <message>
        <source>not enough replicas</source>
        <translation>写入被拒：ISR 不足</translation>
    </message>
    <message>
        <source>not fetched</source>
        <translation>尚未拉取</translation>
    </message>
    <message>
        <source>not fetching (frozen)</source>
        <translation>未拉取（已冻结）</translation>
    </message>
    <message>
        <source>not in the ISR</source>
        <translation>不在 ISR 中</translation>
    </message>
    <message>
        <source>not in the leader&apos;s log since %1</source>
        <translation>从 %1 起不在 Leader 的日志里</translation>
    </message>
    <message>
        <source>not in the logs</source>
        <translation>日志未记载</translation>
    </message>
    <message>
        <source>not preferred leader</source>
        <translation>不是首选 Leader</translation>
    </message>
    <message>
        <source>not the leader</source>
        <translation>对方不是 Leader</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>offers %1</source>
        <translation>目标 %1</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>offline, disk failed</source>
        <translation>离线，磁盘故障</translation>
    </message>
    <message>
        <source>offline, disk full</source>
        <translation>离线，磁盘已满</translation>
    </message>
    <message>
        <source>offline, still in the ISR</source>
        <translation>离线，仍在 ISR 中</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>位移 %1</translation>
    </message>
    <message>
        <source>offsets</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>old session ends in %1</source>
        <translation>旧会话 %1后结束</translation>
    </message>
    <message>
        <source>on one broker only</source>
        <translation>只在一个 broker 上</translation>
    </message>
    <message>
        <source>one run</source>
        <translation>仅一侧</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>out of order: %1</source>
        <translation>顺序错乱：%1</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>out of the ISR, on a fenced broker</source>
        <translation>不在 ISR，所在的 broker 已隔离</translation>
    </message>
    <message>
        <source>overtaken in %1</source>
        <translation>%1后过期</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>partitions %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>读取位置 %1</translation>
    </message>
    <message>
        <source>possible data loss</source>
        <translation>可能丢失数据</translation>
    </message>
    <message>
        <source>processed once: %1, processed twice: %2, skipped: %3</source>
        <translation>处理一次：%1，重复处理：%2，已跳过：%3</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>producer %1</source>
        <translation>生产者 %1</translation>
    </message>
    <message>
        <source>rack %1</source>
        <translation>机架 %1</translation>
    </message>
    <message>
        <source>reads ≤ LSO</source>
        <translation>读到 LSO 为止</translation>
    </message>
    <message>
        <source>real client</source>
        <translation>真实客户端</translation>
    </message>
    <message>
        <source>record</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>records</source>
        <translation>条消息</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>rejoins after catching up</source>
        <translation>追上后回到 ISR</translation>
    </message>
    <message>
        <source>rejoins the ISR after catching up</source>
        <translation>追上后重新加入 ISR</translation>
    </message>
    <message>
        <source>removed by compaction, which keeps only the newest record of each key</source>
        <translation>已被压缩移除：每个键只保留最新的消息</translation>
    </message>
    <message>
        <source>replication factor %1</source>
        <translation>副本因子 %1</translation>
    </message>
    <message>
        <source>replication factor %1 to %2</source>
        <translation>副本因子 %1 到 %2</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>retention overtakes it in %1</source>
        <translation>%1后未读消息将超出保留期限</translation>
    </message>
    <message>
        <source>retried successfully</source>
        <translation>已重试成功</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>sent %1, in flight %2, acknowledged %3, failed %4</source>
        <translation>已发送 %1，发送中 %2，已确认 %3，失败 %4</translation>
    </message>
    <message>
        <source>sent with acks=0 (never acknowledged): %1, lost: %2</source>
        <translation>以 acks=0 发送（不会确认）：%1，丢失：%2</translation>
    </message>
    <message>
        <source>sequence gap</source>
        <translation>序号不连续</translation>
    </message>
    <message>
        <source>share group</source>
        <translation>共享组</translation>
    </message>
    <message>
        <source>shut down, so not in the ISR</source>
        <translation>已关闭，因此不在 ISR 中</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message>
        <source>slow disk: %1</source>
        <translation>慢磁盘：%1</translation>
    </message>
    <message>
        <source>stale controller, epoch %1</source>
        <translation>过期的控制器，epoch %1</translation>
    </message>
    <message>
        <source>start offset %1</source>
        <translation>起始位移 %1</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>state %1, records read: %2, lag %3</source>
        <translation>状态 %1，已读取消息：%2，滞后 %3</translation>
    </message>
    <message>
        <source>still in the ISR</source>
        <translation>仍在 ISR 中</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>stopped, no owner</source>
        <translation>已停止，未分配</translation>
    </message>
    <message>
        <source>the controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>the leader was elected from outside the ISR.</source>
        <translation>Leader 是从 ISR 之外选出的。</translation>
    </message>
    <message>
        <source>the preferred leader is broker %1</source>
        <translation>首选 Leader 是 broker %1</translation>
    </message>
    <message>
        <source>the producer reported a failed send</source>
        <translation>生产者报告发送失败</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>tombstone: a null value that deletes the key</source>
        <translation>墓碑：值为 null，用于删除该键</translation>
    </message>
    <message>
        <source>topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>truncated on broker %1 at %2: not in the leader&apos;s log</source>
        <translation>broker %1 在 %2 截断：Leader 的日志没有这些消息</translation>
    </message>
    <message>
        <source>unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>unclean election off</source>
        <translation>Unclean 选举：关</translation>
    </message>
    <message>
        <source>unclean election on</source>
        <translation>Unclean 选举：开</translation>
    </message>
    <message>
        <source>uncommitted</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>unreachable leader, not yet fenced</source>
        <translation>Leader 无法连接，尚未隔离</translation>
    </message>
    <message>
        <source>unread</source>
        <translation>未读</translation>
    </message>
    <message>
        <source>until its session ends</source>
        <translation>之后会话结束</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>值 %1</translation>
    </message>
    <message>
        <source>voting, epoch %1</source>
        <translation>投票中，epoch %1</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>waiting for partitions</source>
        <translation>等待分配分区</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>was leader</source>
        <translation>原 Leader</translation>
    </message>
    <message>
        <source>written, not acked: %1, duplicated: %2</source>
        <translation>已写入，未确认：%1，重复：%2</translation>
    </message>
    <message>
        <source>your record</source>
        <translation>你发送的消息</translation>
    </message>
</context>
<context>
    <name>hw::ui::CaptionStrip</name>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Back to my cluster</source>
        <translation>回到我的集群</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>均衡</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>说明栏</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Continue (Space)</source>
        <translation>继续（空格键）</translation>
    </message>
    <message>
        <source>Elect now</source>
        <translation>立即选举</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>结束放映</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Next step (Right). Space plays the rest.</source>
        <translation>下一步（右方向键）。按空格键可播放其余步骤。</translation>
    </message>
    <message>
        <source>Previous step (Left)</source>
        <translation>上一步（左方向键）</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重播</translation>
    </message>
    <message>
        <source>Runs the election at once, as kafka-leader-election does</source>
        <translation>立即进行选举，如同 kafka-leader-election</translation>
    </message>
    <message>
        <source>Runs the simulation to the end of this wait</source>
        <translation>将模拟运行到这段等待结束</translation>
    </message>
    <message>
        <source>Show the forecast</source>
        <translation>显示预测</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>跳过等待</translation>
    </message>
    <message>
        <source>Spreads replicas and leaders evenly, with the fewest moves</source>
        <translation>以最少的迁移，平均分布副本和 Leader</translation>
    </message>
    <message>
        <source>Throttle</source>
        <translation>限速</translation>
    </message>
    <message>
        <source>Try another setting</source>
        <translation>试试其他设置</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>hw::ui::Captions</name>
    <message>
        <source>%1 per second</source>
        <translation>每秒 %1</translation>
    </message>
    <message>
        <source>Ahead in this run: %1</source>
        <translation>本次运行即将发生：%1</translation>
    </message>
    <message>
        <source>Click Send one, or kill a broker.</source>
        <translation>点击“发送一条”，或强制终止一个 broker。</translation>
    </message>
    <message>
        <source>Exercise: read the canvas, and then act.</source>
        <translation>练习：先观察画布，再动手操作。</translation>
    </message>
    <message>
        <source>No throttle</source>
        <translation>不限速</translation>
    </message>
    <message>
        <source>Paused. What happens next?</source>
        <translation>已暂停。接下来会发生什么？</translation>
    </message>
    <message>
        <source>The caption returns with your first action, or with the hints.</source>
        <translation>执行第一个操作或显示提示后，说明就会恢复。</translation>
    </message>
</context>
<context>
    <name>hw::ui::CausesPanel</name>
    <message>
        <source>%1 is offline</source>
        <translation>%1 离线</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>丢失 %1 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failure(s) not simulated yet.</source>
        <translation>
            <numerusform>尚有 %n 种故障未模拟。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>再有 %n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) under min ISR</source>
        <translation>
            <numerusform>再有 %n 个分区低于最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n 个分区低于最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated</source>
        <translation>
            <numerusform>%n 个分区副本不足</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Bring back %n broker(s)</source>
        <translation>
            <numerusform>恢复 %n 个 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>Bring back broker %1</source>
        <translation>恢复 broker %1</translation>
    </message>
    <message>
        <source>Bring back brokers %1</source>
        <translation>恢复 broker %1</translation>
    </message>
    <message>
        <source>Broker %1 cannot lead: it was not in the ISR.</source>
        <translation>Broker %1 不在 ISR 中，无法成为 Leader。</translation>
    </message>
    <message>
        <source>Broker %1 is down.</source>
        <translation>broker %1 已宕机。</translation>
    </message>
    <message>
        <source>Broker %1 is up, but out of sync.</source>
        <translation>Broker %1 运行中，但未同步。</translation>
    </message>
    <message>
        <source>Broker %1 recovers it without loss.</source>
        <translation>重启 broker %1 即可恢复，不会丢失消息。</translation>
    </message>
    <message>
        <source>Broker %1 recovers it, but records may be lost.</source>
        <translation>重启 broker %1 即可恢复，但可能丢失消息。</translation>
    </message>
    <message>
        <source>Brokers %1 are down.</source>
        <translation>broker %1 已宕机。</translation>
    </message>
    <message>
        <source>If broker %1 fails: %2.</source>
        <translation>broker %1 故障时：%2。</translation>
    </message>
    <message>
        <source>If rack %1 fails: %2.</source>
        <translation>机架 %1 故障时：%2。</translation>
    </message>
    <message>
        <source>No in-sync replica is up.</source>
        <translation>没有运行中的同步副本。</translation>
    </message>
    <message>
        <source>No single broker takes more partitions offline or under min ISR.</source>
        <translation>任何单一 broker 故障都不会使更多分区离线或低于最小 ISR。</translation>
    </message>
    <message>
        <source>Restart broker %1 to recover all.</source>
        <translation>重启 broker %1 即可全部恢复。</translation>
    </message>
    <message>
        <source>Restart brokers %1 to recover all.</source>
        <translation>重启 broker %1 可全部恢复。</translation>
    </message>
    <message>
        <source>The replicas of %1 are on %2.</source>
        <translation>%1 的副本位于 %2。</translation>
    </message>
    <message>
        <source>Their brokers are up. A replica lags, or cannot reach its leader.</source>
        <translation>这些 broker 都在运行，但有副本滞后或连不上 Leader。</translation>
    </message>
    <message>
        <source>Worst next failure</source>
        <translation>影响最大的下一次故障</translation>
    </message>
    <message>
        <source>no more partitions offline or under min ISR</source>
        <translation>不会再有分区离线或低于最小 ISR</translation>
    </message>
</context>
<context>
    <name>hw::ui::ChoiceButton</name>
    <message>
        <source>Correct: %1</source>
        <translation>正确：%1</translation>
    </message>
    <message>
        <source>Incorrect: %1</source>
        <translation>错误：%1</translation>
    </message>
    <message>
        <source>Your answer: %1</source>
        <translation>你的答案：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClientChart</name>
    <message>
        <source>%1 lost at %2.</source>
        <translation>在 %2 丢失 %1 条消息。</translation>
    </message>
    <message>
        <source>%1 lost at %2. With acks=0, the producer did not learn that no leader took them.</source>
        <translation>在 %2 丢失 %1 条消息。acks=0 的生产者不知道没有 Leader 收下它们。</translation>
    </message>
    <message>
        <source>%1 still lost</source>
        <translation>%1 条仍丢失</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>Acknowledged writes, and reads, per second. The peak of a catch-up is cut off.</source>
        <translation>每秒确认的写入数和每秒的读取数。追赶时的峰值超出图表，未完整显示。</translation>
    </message>
    <message>
        <source>Click to see why.</source>
        <translation>单击查看原因。</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Reads from %1 to %2. %3.</source>
        <translation>%1 到 %2 的读取：%3。</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Writes and reads per second</source>
        <translation>每秒写入与读取</translation>
    </message>
    <message>
        <source>Writes from %1 to %2. %3.</source>
        <translation>%1 到 %2 的写入：%3。</translation>
    </message>
    <message>
        <source>the present</source>
        <translation>现在</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClientList</name>
    <message numerus="yes">
        <source>%n partition(s) on broker %1</source>
        <translation>
            <numerusform>broker %1 上的 %n 个分区</numerusform>
        </translation>
    </message>
    <message>
        <source>Not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Stalled at the high watermark</source>
        <translation>停在高水位</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterCanvas</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Columns are brokers, rows are partitions, and each cell is a replica.</source>
        <translation>列是 broker，行是分区，一格是一个副本。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterMap</name>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 个刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 个分区副本不足</translation>
    </message>
    <message>
        <source>%1 not preferred</source>
        <translation>%1 个未由首选 Leader 担任</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message>
        <source>%1 offline, %2 unreachable</source>
        <translation>%1 个离线，%2 个无法连接</translation>
    </message>
    <message>
        <source>%1 unclean</source>
        <translation>%1 个经过 Unclean 选举</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 个分区副本不足</translation>
    </message>
    <message>
        <source>%1 unreachable</source>
        <translation>%1 个无法连接</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) fenced</source>
        <translation>
            <numerusform>%n 个 broker 已隔离</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) killed</source>
        <translation>
            <numerusform>%n 个 broker 被强制终止</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) offline</source>
        <translation>
            <numerusform>%n 个 broker 离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) paused</source>
        <translation>
            <numerusform>%n 个 broker 已挂起</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) shutting down</source>
        <translation>
            <numerusform>%n 个 broker 正在关闭</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) stopped</source>
        <translation>
            <numerusform>%n 个 broker 已停止</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) use broker %1</source>
        <translation>
            <numerusform>%n 个客户端使用 broker %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group(s) stuck</source>
        <translation>
            <numerusform>%n 个组卡住</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker map</source>
        <translation>broker 地图</translation>
    </message>
    <message>
        <source>Brokers that are missing from the cluster metadata.</source>
        <translation>不在集群元数据中的 broker。</translation>
    </message>
    <message>
        <source>Brokers that are transferring leadership before they stop.</source>
        <translation>正在转移 Leader、即将停止的 broker。</translation>
    </message>
    <message>
        <source>Brokers that were killed.</source>
        <translation>被强制终止的 broker。</translation>
    </message>
    <message>
        <source>Brokers that were shut down.</source>
        <translation>已关闭的 broker。</translation>
    </message>
    <message>
        <source>Brokers whose process is paused (SIGSTOP).</source>
        <translation>进程已挂起（SIGSTOP）的 broker。</translation>
    </message>
    <message>
        <source>Causes of unhealthy partitions</source>
        <translation>分区异常的原因</translation>
    </message>
    <message>
        <source>Click to select the first one.</source>
        <translation>单击以选择第一个。</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Clients cannot reach a leader for these partitions.</source>
        <translation>客户端无法连接这些分区的 Leader。</translation>
    </message>
    <message>
        <source>Each partition is counted once, in its worst state. Kafka&apos;s metrics count it in every state that applies.</source>
        <translation>每个分区只按最严重的状态计算一次。Kafka 的指标则在每个符合的状态都会计算。</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>If one more replica leaves the ISR, these partitions reject acks=all writes.</source>
        <translation>再有一个副本离开 ISR，这些分区就会拒绝 acks=all 写入。</translation>
    </message>
    <message>
        <source>Matrix</source>
        <translation>矩阵</translation>
    </message>
    <message>
        <source>No client uses broker %1</source>
        <translation>没有客户端使用 broker %1</translation>
    </message>
    <message>
        <source>Partitions as rows, brokers as columns (M)</source>
        <translation>一行一个分区，一列一个 broker（M）</translation>
    </message>
    <message>
        <source>Partitions:</source>
        <translation>分区：</translation>
    </message>
    <message>
        <source>Partitions: none offline</source>
        <translation>没有分区离线</translation>
    </message>
    <message>
        <source>Running brokers whose heartbeats do not reach the controller.</source>
        <translation>仍在运行，但心跳无法到达控制器的 broker。</translation>
    </message>
    <message>
        <source>Show the matrix of partitions and brokers</source>
        <translation>显示分区与 Broker 的矩阵</translation>
    </message>
    <message>
        <source>The ISR is smaller than min.insync.replicas.</source>
        <translation>ISR 的副本数少于 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The coordinator of these groups is unavailable.</source>
        <translation>这些组的协调器不可用。</translation>
    </message>
    <message>
        <source>The leader is not the preferred leader (the first broker in Replicas).</source>
        <translation>当前的 Leader 不是首选 Leader（Replicas 中的第一个 broker）。</translation>
    </message>
    <message>
        <source>The leader was chosen by an unclean election and may be missing committed records.</source>
        <translation>Leader 由 Unclean 选举产生，可能缺少已提交的消息。</translation>
    </message>
    <message>
        <source>These partitions are under-replicated but still accept writes.</source>
        <translation>这些分区副本不足，但仍接受写入。</translation>
    </message>
    <message>
        <source>This count also includes partitions in other states.</source>
        <translation>这个数字也包含处于其他状态的分区。</translation>
    </message>
</context>
<context>
    <name>hw::ui::CommandDialog</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Equivalent command</source>
        <translation>对应的命令</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Settings, line %1: &apos;%2&apos; is not of the form key=value.</source>
        <translation>设置第 %1 行：“%2”不是 key=value 的形式。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ComparisonView</name>
    <message>
        <source>Brokers: %1 · Partitions: %2 · %3/s…</source>
        <translation>broker：%1 · 分区：%2 · %3/s…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Click a cell to see its writes over time, and to watch it.</source>
        <translation>点击一个单元格，可以查看它的写入情况并播放。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比较设置</translation>
    </message>
    <message>
        <source>Copy as Markdown</source>
        <translation>复制为 Markdown</translation>
    </message>
    <message>
        <source>Latency budget</source>
        <translation>延迟预算</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Saves the grid with its assumptions, as an HTML page or a picture</source>
        <translation>把对照表连同假设保存为 HTML 网页或图片</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Settings against failures</source>
        <translation>配置与故障对照</translation>
    </message>
    <message>
        <source>The longest time for which a write may wait</source>
        <translation>一次写入最多可以等待的时间</translation>
    </message>
    <message>
        <source>To compare another design, create it as a new cluster</source>
        <translation>要比较另一种设计，请把它创建为新的集群</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>播放</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsoleEdit</name>
    <message>
        <source>Console input</source>
        <translation>控制台输入</translation>
    </message>
    <message>
        <source>Each line is a record. Ctrl+C ends the producer.</source>
        <translation>每一行是一条消息。按 Ctrl+C 结束生产者。</translation>
    </message>
    <message>
        <source>Enter a command or a Kafka CLI command. Type help for a list.</source>
        <translation>输入命令或 Kafka 命令行工具的命令。输入 help 可列出所有命令。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsolePanel</name>
    <message numerus="yes">
        <source>%n pasted line(s) will run next.</source>
        <translation>
            <numerusform>接着会执行 %n 行粘贴的命令。</numerusform>
        </translation>
    </message>
    <message>
        <source>Console output</source>
        <translation>控制台输出</translation>
    </message>
    <message>
        <source>Load test: %1 of %2 records sent.</source>
        <translation>负载测试：共 %2 条消息，已发送 %1 条。</translation>
    </message>
</context>
<context>
    <name>hw::ui::CopyLine</name>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>复制：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::CreateTopicDialog</name>
    <message>
        <source>&amp;Assignment</source>
        <translation>副本分布(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Partitions</source>
        <translation>分区数(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Replication factor</source>
        <translation>副本因子(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Settings</source>
        <translation>设置(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;min.insync.replicas</source>
        <translation>&amp;min.insync.replicas</translation>
    </message>
    <message>
        <source>Applies only to acks=all</source>
        <translation>仅适用于 acks=all</translation>
    </message>
    <message>
        <source>Assignment: &apos;%1&apos; is not a list of broker ids like 1:2:3.</source>
        <translation>副本分布：“%1”不是像 1:2:3 这样的 broker 编号列表。</translation>
    </message>
    <message>
        <source>Broker ids for each partition. Overrides the partition count and replication factor</source>
        <translation>每个分区的 broker 编号。会覆盖分区数与副本因子</translation>
    </message>
    <message>
        <source>Brokers that are down</source>
        <translation>已停止的 broker</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Create topic</source>
        <translation>创建主题</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of brokers (%2).</source>
        <translation>每个副本都要放在不同的 broker 上，所以副本因子（%1）不能超过 broker 数（%2）。</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of brokers (%2, including those that are down).</source>
        <translation>每个副本都要放在不同的 broker 上，所以副本因子（%1）不能超过 broker 数（%2，含已停止的 broker）。</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of running brokers (%2).</source>
        <translation>每个副本都要放在不同的 broker 上，所以副本因子（%1）不能超过运行中的 broker 数（%2）。</translation>
    </message>
    <message>
        <source>One key=value per line</source>
        <translation>每行一个 key=value</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n broker(s)</source>
        <translation>
            <numerusform>集群有 %n 个 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>With KRaft, a broker that is down still counts, so some of these replicas will start offline.</source>
        <translation>在 KRaft 中，已停止的 broker 仍会被计入，所以部分副本一开始就会是离线的。</translation>
    </message>
    <message>
        <source>automatic, or 1:2:3,2:3:1</source>
        <translation>自动，或 1:2:3,2:3:1</translation>
    </message>
</context>
<context>
    <name>hw::ui::DamageLine</name>
    <message>
        <source>%1 duplicated</source>
        <translation>重复 %1 条</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>失败 %1 条</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>丢失 %1 条</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>%1 条重复处理</translation>
    </message>
    <message>
        <source>%1 reordered</source>
        <translation>%1 条乱序</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 条已跳过</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 个副本不足</translation>
    </message>
    <message>
        <source>%1 unread</source>
        <translation>未读 %1 条</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n 个 broker 停机</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 个 Leader 无法连接</numerusform>
        </translation>
    </message>
    <message>
        <source>Brokers, partitions and records that are in trouble. Click a figure to see why.</source>
        <translation>有问题的 broker、分区和消息。点击数字可以查看原因。</translation>
    </message>
    <message>
        <source>Damage: %1</source>
        <translation>损害：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::DemoResults</name>
    <message>
        <source>Before: %1</source>
        <translation>上一次：%1</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>这一次：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Demos</name>
    <message>
        <source>Real clients are connected and would time out while the simulation is paused.</source>
        <translation>有真实客户端连接中，模拟暂停时它们会超时。</translation>
    </message>
    <message>
        <source>Your cluster is kept.</source>
        <translation>你的集群会保留。</translation>
    </message>
</context>
<context>
    <name>hw::ui::DescribePanel</name>
    <message>
        <source>All topics</source>
        <translation>所有主题</translation>
    </message>
    <message>
        <source>Command on a real cluster</source>
        <translation>在真实集群上的命令</translation>
    </message>
    <message>
        <source>Copy output</source>
        <translation>复制输出</translation>
    </message>
    <message>
        <source>Copy the tool&apos;s exact output</source>
        <translation>复制工具的原始输出</translation>
    </message>
    <message>
        <source>Kafka CLI:</source>
        <translation>Kafka 命令行：</translation>
    </message>
    <message>
        <source>Last command on a real cluster</source>
        <translation>上一个操作在真实集群上的命令</translation>
    </message>
    <message>
        <source>Output of kafka-topics.sh --describe</source>
        <translation>kafka-topics.sh --describe 的输出</translation>
    </message>
    <message>
        <source>Topic to describe</source>
        <translation>要描述的主题</translation>
    </message>
    <message>
        <source>Your last action:</source>
        <translation>上一个操作：</translation>
    </message>
</context>
<context>
    <name>hw::ui::DifferenceModel</name>
    <message numerus="yes">
        <source>%n broker(s) up in only one branch</source>
        <translation>
            <numerusform>%n 个 broker 只在一个分支运行</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) with only a different log end offset or high watermark</source>
        <translation>
            <numerusform>只有日志末端位移或高水位不同：%n 个分区</numerusform>
        </translation>
    </message>
    <message>
        <source>Both branches have the same leaders, ISRs and losses.</source>
        <translation>两个分支的 Leader、ISR 与丢失的消息都相同。</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Differences between the two branches</source>
        <translation>两个分支的差异</translation>
    </message>
    <message>
        <source>Differences: %1</source>
        <translation>差异：%1</translation>
    </message>
    <message numerus="yes">
        <source>ISR of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>还有 %n 项</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>leader of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的 Leader</numerusform>
        </translation>
    </message>
    <message>
        <source>lost records: %1 here, %2 in the other branch</source>
        <translation>丢失的消息：此处 %1，另一分支 %2</translation>
    </message>
    <message>
        <source>only in the other branch</source>
        <translation>只在另一个分支</translation>
    </message>
    <message>
        <source>only in this branch</source>
        <translation>只在这个分支</translation>
    </message>
    <message numerus="yes">
        <source>replicas of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的副本</numerusform>
        </translation>
    </message>
    <message>
        <source>replicas on different brokers</source>
        <translation>副本在不同的 broker 上</translation>
    </message>
</context>
<context>
    <name>hw::ui::Dock</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Float or dock</source>
        <translation>浮动或停靠</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventFolds</name>
    <message numerus="yes">
        <source>%n ISR change(s)</source>
        <translation>
            <numerusform>%n 次 ISR 变动</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) moved</source>
        <translation>
            <numerusform>%n 个 Leader 转移</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other event(s)</source>
        <translation>
            <numerusform>其他 %n 个事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::EventModel</name>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventsPanel</name>
    <message numerus="yes">
        <source>%1 older event(s) not shown: too many at once</source>
        <translation>
            <numerusform>%1 个较早的事件未显示：同时发生的事件过多</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Why?</source>
        <translation>为什么(&amp;W)？</translation>
    </message>
    <message>
        <source>Collapse e&amp;ffects</source>
        <translation>折叠衍生事件(&amp;F)</translation>
    </message>
    <message>
        <source>Event types to show</source>
        <translation>要显示的事件类型</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Exp&amp;and effects</source>
        <translation>展开衍生事件(&amp;A)</translation>
    </message>
    <message>
        <source>Filter events</source>
        <translation>筛选事件</translation>
    </message>
    <message>
        <source>Go to this &amp;moment</source>
        <translation>跳转到此时刻(&amp;M)</translation>
    </message>
    <message>
        <source>Hide routine events</source>
        <translation>隐藏常规事件</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全选</translation>
    </message>
    <message>
        <source>Select none</source>
        <translation>全不选</translation>
    </message>
    <message>
        <source>Types</source>
        <translation>类型</translation>
    </message>
</context>
<context>
    <name>hw::ui::ExportDialog</name>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>从(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>说明(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Size</source>
        <translation>尺寸(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>到(&amp;T)</translation>
    </message>
    <message>
        <source>A screenshot, with the panels and the buttons.</source>
        <translation>屏幕截图，包含面板和按钮。</translation>
    </message>
    <message>
        <source>Animation (GIF)</source>
        <translation>动画（GIF）</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Enter a size from 320x240 to 7680x4320, such as 1280x720.</source>
        <translation>请输入 320x240 到 7680x4320 之间的尺寸，例如 1280x720。</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>F&amp;ormat</source>
        <translation>格式(&amp;O)</translation>
    </message>
    <message>
        <source>Include routine &amp;events</source>
        <translation>包含常规事件(&amp;E)</translation>
    </message>
    <message>
        <source>It is one file, and works offline.</source>
        <translation>它是单个文件，可离线使用。</translation>
    </message>
    <message>
        <source>It pauses for reading.</source>
        <translation>它会暂停以便阅读。</translation>
    </message>
    <message>
        <source>Picture (PNG)</source>
        <translation>图片（PNG）</translation>
    </message>
    <message>
        <source>Player for a browser (HTML)</source>
        <translation>浏览器播放器（HTML）</translation>
    </message>
    <message>
        <source>Plays all of &quot;%1&quot; with its texts.</source>
        <translation>播放整个“%1”及其文字。</translation>
    </message>
    <message>
        <source>Plays the run in this view, with its captions. Long waits are shortened.</source>
        <translation>以当前视图播放这次运行及其说明文字。长时间的等待会缩短。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Report (HTML)</source>
        <translation>报告（HTML）</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>T&amp;itle</source>
        <translation>标题(&amp;I)</translation>
    </message>
    <message>
        <source>The &amp;whole window, as it is</source>
        <translation>整个窗口的原貌(&amp;W)</translation>
    </message>
    <message>
        <source>The end time must be after the start time.</source>
        <translation>结束时间必须晚于开始时间。</translation>
    </message>
    <message>
        <source>The run up to the moment shown, with its events, tables and causes.</source>
        <translation>到当前显示时刻为止的运行，包含事件、表格和原因。</translation>
    </message>
    <message>
        <source>The view at %1 with its caption, without buttons.</source>
        <translation>%1 时的视图及其说明文字，不含按钮。</translation>
    </message>
    <message>
        <source>Vector picture (SVG)</source>
        <translation>矢量图（SVG）</translation>
    </message>
</context>
<context>
    <name>hw::ui::Files</name>
    <message>
        <source>An internal error in Highwater stopped the cluster. The window shows the last state before the error.</source>
        <translation>Highwater 发生内部错误，集群已停止。窗口显示的是错误发生前的最后状态。</translation>
    </message>
    <message>
        <source>Could not open a new window.</source>
        <translation>无法打开新窗口。</translation>
    </message>
    <message>
        <source>Could not save the session: %1</source>
        <translation>无法保存会话：%1</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Highwater exited without saving the last session. Restore it?</source>
        <translation>Highwater 上次退出时没有保存会话。要恢复吗？</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>现在不要</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Opened %1</source>
        <translation>已打开 %1</translation>
    </message>
    <message>
        <source>Opening the session…</source>
        <translation>正在打开会话文件…</translation>
    </message>
    <message>
        <source>Run restored</source>
        <translation>已恢复先前的运行</translation>
    </message>
    <message>
        <source>Save as scenario</source>
        <translation>另存为场景文件</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Scenarios (*.hw)</source>
        <translation>场景文件 (*.hw)</translation>
    </message>
    <message>
        <source>Scenarios, lessons, sessions and replays (*.hw *.hwsession *.hwreplay);;All files (*)</source>
        <translation>场景、课程、会话和回放 (*.hw *.hwsession *.hwreplay);;所有文件 (*)</translation>
    </message>
    <message>
        <source>The run is the same with today&apos;s rules.</source>
        <translation>按当前规则运行，结果相同。</translation>
    </message>
    <message>
        <source>The session remains available under File &gt; Recent runs.</source>
        <translation>会话会保留在“文件 &gt; 最近的运行”中。</translation>
    </message>
    <message>
        <source>The session up to the error was saved as %1</source>
        <translation>错误发生前的会话已保存为 %1</translation>
    </message>
    <message>
        <source>The simulation opens in a new window.</source>
        <translation>模拟会在新窗口打开。</translation>
    </message>
</context>
<context>
    <name>hw::ui::FilmPage</name>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Play again</source>
        <translation>再播放一次</translation>
    </message>
    <message>
        <source>This page needs JavaScript, and a browser of 2023 or later.</source>
        <translation>此页面需要 JavaScript，以及 2023 年或之后的浏览器。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>right</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
</context>
<context>
    <name>hw::ui::FilmRecorder</name>
    <message>
        <source>%1: step %2 of %3</source>
        <translation>%1：步骤 %2／%3</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>要点</translation>
    </message>
    <message>
        <source>The export was cancelled.</source>
        <translation>已取消导出。</translation>
    </message>
    <message>
        <source>The run has no partition %1.</source>
        <translation>本次运行没有分区 %1。</translation>
    </message>
    <message>
        <source>The simulation did not respond in time.</source>
        <translation>模拟未及时响应。</translation>
    </message>
</context>
<context>
    <name>hw::ui::Focus</name>
    <message>
        <source>New branch: replayed without that action</source>
        <translation>新分支：已略过该操作重放</translation>
    </message>
    <message>
        <source>That event is no longer in the history.</source>
        <translation>该事件已不在历史中。</translation>
    </message>
    <message>
        <source>Without: %1</source>
        <translation>省略：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::GoalButton</name>
    <message>
        <source>Add a goal</source>
        <translation>添加目标</translation>
    </message>
    <message numerus="yes">
        <source>Exercise with %n goal(s)</source>
        <translation>
            <numerusform>有 %n 个目标的练习</numerusform>
        </translation>
    </message>
    <message>
        <source>Goals of the exercise</source>
        <translation>练习的目标</translation>
    </message>
    <message>
        <source>Makes this step an exercise. Its actions become the solution.</source>
        <translation>把这一步变成练习，它的操作会成为答案。</translation>
    </message>
</context>
<context>
    <name>hw::ui::GoalList</name>
    <message>
        <source>A goal is broken. Find out why, and try again.</source>
        <translation>有一项目标已违反。请找出原因，再试一次。</translation>
    </message>
    <message>
        <source>All replicas are in sync</source>
        <translation>所有副本都已同步</translation>
    </message>
    <message>
        <source>Broken</source>
        <translation>已违反</translation>
    </message>
    <message>
        <source>Broker %1 has no replicas and is stopped</source>
        <translation>broker %1 没有副本且已停止</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Every broker has restarted</source>
        <translation>每个 broker 都已重启</translation>
    </message>
    <message>
        <source>Every partition has a leader</source>
        <translation>每个分区都有 Leader</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Kept</source>
        <translation>保持中</translation>
    </message>
    <message numerus="yes">
        <source>No ISR shrinks below %n replica(s)</source>
        <translation>
            <numerusform>没有任何 ISR 缩减到少于 %n 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>No acknowledged record is lost</source>
        <translation>没有丢失任何已确认的消息</translation>
    </message>
    <message>
        <source>No partition goes offline</source>
        <translation>没有分区离线</translation>
    </message>
    <message>
        <source>No unclean election is run or enabled</source>
        <translation>没有运行或启用 Unclean 选举</translation>
    </message>
    <message>
        <source>No write is rejected</source>
        <translation>没有写入被拒绝</translation>
    </message>
    <message>
        <source>Result of the exercise</source>
        <translation>练习结果</translation>
    </message>
    <message>
        <source>Solved. Every goal is met.</source>
        <translation>完成。所有目标都已达成。</translation>
    </message>
    <message>
        <source>The replication factor is at least %1</source>
        <translation>副本因子至少为 %1</translation>
    </message>
    <message>
        <source>The writes of %1 are acknowledged within a second</source>
        <translation>%1 的写入在一秒内得到确认</translation>
    </message>
    <message>
        <source>To do</source>
        <translation>未完成</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>再试一次</translation>
    </message>
    <message>
        <source>Two brokers have each record before it is acknowledged</source>
        <translation>每条消息在确认前已保存在两个 broker 上</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Writes continue if any one broker fails</source>
        <translation>任一 broker 故障时仍可写入</translation>
    </message>
</context>
<context>
    <name>hw::ui::GridTable</name>
    <message>
        <source>%1 lost nothing in these failures.</source>
        <translation>%1 在这些故障中没有丢失消息。</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Gives your cluster these settings</source>
        <translation>把这些配置应用到你的集群</translation>
    </message>
</context>
<context>
    <name>hw::ui::GroupsPanel</name>
    <message>
        <source>Consumer groups</source>
        <translation>消费者组</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Filter groups and consumers</source>
        <translation>筛选组与消费者</translation>
    </message>
    <message>
        <source>Start consumer…</source>
        <translation>启动消费者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::ImportDialog</name>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n 个 broker 已宕机</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)</source>
        <translation>
            <numerusform>%n 个主题</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Add files…</source>
        <translation>添加文件(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Plan a reassignment</source>
        <translation>规划重分配(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Query</source>
        <translation>查询(&amp;Q)</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>Assumption</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Choose one</source>
        <translation>请选一个</translation>
    </message>
    <message>
        <source>Cluster description</source>
        <translation>集群描述</translation>
    </message>
    <message>
        <source>Cluster description to import</source>
        <translation>要导入的集群描述</translation>
    </message>
    <message>
        <source>Cluster imported. Click a broker to stop it, or press Play.</source>
        <translation>集群已导入。可以单击 broker 将其停止，或按“播放”。</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>Double-click a finding to open the cluster and select the affected item</source>
        <translation>双击检查结果，即可打开集群并选中受影响的对象</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Fin&amp;dings</source>
        <translation>检查结果(&amp;D)</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>Ignored</source>
        <translation>已忽略</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>导入真实集群</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>缺少</translation>
    </message>
    <message>
        <source>Or query a running &amp;cluster:</source>
        <translation>或查询运行中的集群(&amp;C)：</translation>
    </message>
    <message>
        <source>Part of the input is damaged or was not read. What-if results may miss a failure.</source>
        <translation>部分输入已损坏或未能读取。假设分析的结果可能遗漏故障。</translation>
    </message>
    <message>
        <source>Paste the output or contents of one of these, or drop a file here:
kafka-topics --describe, kcat -L, kafka-reassign-partitions --generate,
kafka-configs, kafka-metadata-quorum, rpk, server.properties, Docker Compose, Strimzi</source>
        <translation>粘贴 kafka-topics --describe 或 kcat 的输出，模拟失去一个 broker 的影响
kafka-configs, kafka-metadata-quorum, rpk, server.properties, Docker Compose, Strimzi</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Querying %1…</source>
        <translation>正在查询 %1…</translation>
    </message>
    <message>
        <source>Reads the cluster&apos;s metadata and settings without SASL authentication. The cluster is not modified.</source>
        <translation>读取集群的元数据和设置，不使用 SASL 认证。不会修改集群。</translation>
    </message>
    <message>
        <source>Strip t&amp;railing comments from broker.rack</source>
        <translation>去除 broker.rack 末尾的注释(&amp;R)</translation>
    </message>
    <message>
        <source>The inputs conflict. S&amp;ource to use:</source>
        <translation>输入内容存在冲突。要采用的来源(&amp;O)：</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
</context>
<context>
    <name>hw::ui::ImportPlan</name>
    <message>
        <source> MB/s</source>
        <translation> MB/s</translation>
    </message>
    <message>
        <source>%1 (down)</source>
        <translation>%1（停机）</translation>
    </message>
    <message>
        <source>%1 of data</source>
        <translation>%1 数据</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) cannot be reassigned</source>
        <translation>
            <numerusform>%n 个分区无法重分配</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) to reassign</source>
        <translation>
            <numerusform>要重分配 %n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) to create</source>
        <translation>
            <numerusform>要创建 %n 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Simulate</source>
        <translation>模拟(&amp;S)</translation>
    </message>
    <message>
        <source>A&amp;t most one replica per rack</source>
        <translation>每个机架最多一个副本(&amp;T)</translation>
    </message>
    <message>
        <source>Batch %1 of %2</source>
        <translation>第 %1 批，共 %2 批</translation>
    </message>
    <message>
        <source>Brok&amp;ers to drain:</source>
        <translation>要清空的 broker(&amp;E)：</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers before and after</source>
        <translation>重分配前后的 broker</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Copy &amp;JSON</source>
        <translation>复制 JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Copy comma&amp;nds</source>
        <translation>复制命令(&amp;N)</translation>
    </message>
    <message>
        <source>Even out replicas and leaders</source>
        <translation>均衡副本和 Leader</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>Leader 数</translation>
    </message>
    <message>
        <source>No replicas need to move.</source>
        <translation>无需迁移任何副本。</translation>
    </message>
    <message>
        <source>Opens the cluster with this reassignment in progress</source>
        <translation>打开集群并执行此次重分配</translation>
    </message>
    <message>
        <source>Part&amp;itions per batch:</source>
        <translation>每批分区数(&amp;I)：</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Reassignment batch</source>
        <translation>重分配批次</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本数</translation>
    </message>
    <message>
        <source>Replication &amp;factor:</source>
        <translation>副本因子(&amp;F)：</translation>
    </message>
    <message>
        <source>Replication throttle, used in both the generated commands and the simulation</source>
        <translation>复制限速，同时用于生成的命令和模拟</translation>
    </message>
    <message>
        <source>Thr&amp;ottle:</source>
        <translation>限速(&amp;O)：</translation>
    </message>
    <message>
        <source>Throttle</source>
        <translation>限速</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>current</source>
        <translation>不变</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
</context>
<context>
    <name>hw::ui::IncidentPanel</name>
    <message>
        <source>All incidents</source>
        <translation>所有事故</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Export report…</source>
        <translation>导出报告…</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Incident %1: %2</source>
        <translation>事故 %1：%2</translation>
    </message>
    <message>
        <source>Reading the logs…</source>
        <translation>正在读取日志…</translation>
    </message>
    <message>
        <source>Save replay…</source>
        <translation>保存回放…</translation>
    </message>
    <message>
        <source>Summary of the incident</source>
        <translation>事故摘要</translation>
    </message>
</context>
<context>
    <name>hw::ui::InspectorPanel</name>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeyValueForm</name>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Clear text</source>
        <translation>清除文本</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeysDialog</name>
    <message>
        <source>&amp;New shortcut:</source>
        <translation>新快捷键(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation>重置(&amp;R)</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Ass&amp;ign</source>
        <translation>指定(&amp;I)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Customize shortcuts</source>
        <translation>自定义快捷键</translation>
    </message>
    <message>
        <source>New shortcut</source>
        <translation>新快捷键</translation>
    </message>
    <message>
        <source>Restore the default shortcut</source>
        <translation>恢复默认快捷键</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>快捷键</translation>
    </message>
</context>
<context>
    <name>hw::ui::LayoutForm</name>
    <message>
        <source>A cluster needs at least one broker.</source>
        <translation>集群至少需要一个 broker。</translation>
    </message>
    <message>
        <source>A rack&apos;s name cannot contain a comma, &lt; or &gt;.</source>
        <translation>机架名称不能包含逗号、&lt; 或 &gt;。</translation>
    </message>
    <message>
        <source>Add a rack</source>
        <translation>添加机架</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers in rack %1</source>
        <translation>第 %1 个机架的 broker 数</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Controllers in rack %1</source>
        <translation>第 %1 个机架的控制器数</translation>
    </message>
    <message>
        <source>Delay to %1</source>
        <translation>到 %1 的延迟</translation>
    </message>
    <message>
        <source>Each rack needs a name.</source>
        <translation>每个机架都需要名称。</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Name of rack %1</source>
        <translation>第 %1 个机架的名称</translation>
    </message>
    <message>
        <source>One rack</source>
        <translation>单个机架</translation>
    </message>
    <message>
        <source>One-way delay between racks %1 and %2</source>
        <translation>第 %1 和第 %2 个机架之间的单向延迟</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Three regions</source>
        <translation>三个地域</translation>
    </message>
    <message>
        <source>Three zones</source>
        <translation>三个可用区</translation>
    </message>
    <message>
        <source>Two racks have the name %1.</source>
        <translation>有两个机架都叫 %1。</translation>
    </message>
    <message>
        <source>Two sites</source>
        <translation>两个站点</translation>
    </message>
    <message>
        <source>Two sites with a witness</source>
        <translation>两个站点加见证站点</translation>
    </message>
    <message>
        <source>Without any, the cluster has one controller that never fails.</source>
        <translation>都不设置时，集群会有一个永不故障的控制器。</translation>
    </message>
    <message>
        <source>no name</source>
        <translation>未命名</translation>
    </message>
</context>
<context>
    <name>hw::ui::LayoutPreview</name>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) writable only inside the rack</source>
        <translation>
            <numerusform>%n 个分区只能从机架内写入</numerusform>
        </translation>
    </message>
    <message>
        <source>All brokers are in one rack, so its loss stops the cluster.</source>
        <translation>所有 broker 都在同一个机架，该机架故障时集群就会停止。</translation>
    </message>
    <message>
        <source>If it is isolated</source>
        <translation>如果它断网</translation>
    </message>
    <message>
        <source>If it is lost</source>
        <translation>如果它故障</translation>
    </message>
    <message>
        <source>One rack alone, such as %1, satisfies min ISR, so an acknowledged record may exist only there.</source>
        <translation>单个机架（例如 %1）就能满足最小 ISR，因此已确认的消息可能只存在于该处。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Quorum lost</source>
        <translation>控制器不过半</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Survives</source>
        <translation>可以承受</translation>
    </message>
    <message>
        <source>There is no preview for more than %1 brokers.</source>
        <translation>超过 %1 个 broker 时没有预览。</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>What the layout survives</source>
        <translation>这个布局能承受的故障</translation>
    </message>
    <message numerus="yes">
        <source>acks=all stops on %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区无法以 acks=all 写入</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::LedgerPanel</name>
    <message>
        <source>Consumer delivery report</source>
        <translation>消费者发送报告</translation>
    </message>
    <message>
        <source>Filter the report</source>
        <translation>筛选发送报告</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>Lost records: click a row to see the election that caused the loss</source>
        <translation>丢失的消息：点击某行，查看造成丢失的选举</translation>
    </message>
    <message>
        <source>Producer delivery report</source>
        <translation>生产者的发送报告</translation>
    </message>
    <message>
        <source>Start producer…</source>
        <translation>启动生产者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonDocument</name>
    <message>
        <source>A line cannot begin with a language code such as “en:”.</source>
        <translation>一行不能以“en:”之类的语言代码开头。</translation>
    </message>
    <message>
        <source>The question of step %1 still needs a text, two answers, a correct one, or an explanation.</source>
        <translation>步骤 %1 的问题还需要题目、两个答案、一个正确答案或解释。</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonEditor</name>
    <message>
        <source>Actions on the cluster do not change this lesson. To add one, close the editor and make a new lesson.</source>
        <translation>对集群的操作不会改变这节课。若要加入操作，请关闭编辑器并制作新的课程。</translation>
    </message>
    <message>
        <source>Add a pause</source>
        <translation>添加暂停</translation>
    </message>
    <message>
        <source>Another program has changed %1.</source>
        <translation>其他程序已更改 %1。</translation>
    </message>
    <message>
        <source>Another program has changed this lesson. Replace its changes with yours?</source>
        <translation>其他程序已更改这个课程。要用你的更改替换吗？</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Cannot be saved yet: %1</source>
        <translation>还不能保存：%1</translation>
    </message>
    <message>
        <source>Click another moment on the timeline first. This one has a pause, or is outside the lesson.</source>
        <translation>请先在时间轴上点击另一个时刻。这个时刻已有暂停，或不在课程范围内。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Close the editor</source>
        <translation>关闭编辑器</translation>
    </message>
    <message>
        <source>Could not save: %1</source>
        <translation>无法保存：%1</translation>
    </message>
    <message>
        <source>Discard my edits and reload</source>
        <translation>放弃我的编辑并重新加载</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>不保存</translation>
    </message>
    <message>
        <source>Editor status</source>
        <translation>编辑器状态</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Its version will be kept as %1.</source>
        <translation>它的版本会保留为 %1。</translation>
    </message>
    <message>
        <source>Later steps depend on its actions, so the selected step now runs them.</source>
        <translation>后面的步骤需要它的操作，因此改由选中的步骤执行。</translation>
    </message>
    <message>
        <source>Lesson title</source>
        <translation>课程标题</translation>
    </message>
    <message>
        <source>My lesson</source>
        <translation>我的课程</translation>
    </message>
    <message>
        <source>Not saved yet: %1</source>
        <translation>尚未保存：%1</translation>
    </message>
    <message>
        <source>Pause %1: %2</source>
        <translation>暂停 %1：%2</translation>
    </message>
    <message>
        <source>Pauses at the moment that the timeline shows</source>
        <translation>在时间轴当前显示的时刻暂停</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>播放课程</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Redo the edit</source>
        <translation>重做这次编辑</translation>
    </message>
    <message>
        <source>Remove the pause</source>
        <translation>移除暂停</translation>
    </message>
    <message>
        <source>Remove the step</source>
        <translation>移除步骤</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>Running the lesson…</source>
        <translation>正在运行课程…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as a new lesson</source>
        <translation>另存为新课程</translation>
    </message>
    <message>
        <source>Save the lesson</source>
        <translation>保存课程</translation>
    </message>
    <message>
        <source>Save your changes to this lesson?</source>
        <translation>要保存你对这个课程的更改吗？</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>Saves the lesson, and plays it</source>
        <translation>保存课程并播放</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>步骤 %1：%2</translation>
    </message>
    <message>
        <source>Steps and pauses</source>
        <translation>步骤与暂停</translation>
    </message>
    <message>
        <source>Text of the step or pause</source>
        <translation>步骤或暂停的文字</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Undo the last edit</source>
        <translation>撤销上一次编辑</translation>
    </message>
    <message>
        <source>View of the step</source>
        <translation>步骤的视图</translation>
    </message>
    <message>
        <source>View: all partitions</source>
        <translation>视图：所有分区</translation>
    </message>
    <message>
        <source>View: the records of %1</source>
        <translation>视图：%1 的消息</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonPage</name>
    <message>
        <source>About to happen</source>
        <translation>即将发生</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Command output</source>
        <translation>命令输出</translation>
    </message>
    <message>
        <source>Delivery results</source>
        <translation>发送结果</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Edit this lesson</source>
        <translation>编辑这节课程</translation>
    </message>
    <message>
        <source>End this lesson</source>
        <translation>结束这一课</translation>
    </message>
    <message>
        <source>Explore freely</source>
        <translation>自由探索</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Go to the start of the previous step (Page Up)</source>
        <translation>回到上一步的开头（Page Up）</translation>
    </message>
    <message>
        <source>Hide tool output</source>
        <translation>隐藏工具输出</translation>
    </message>
    <message>
        <source>Key moment</source>
        <translation>关键时刻</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Output of the commands that query the cluster in this step</source>
        <translation>这一步中集群查询命令的输出</translation>
    </message>
    <message>
        <source>Pause the lesson and control the running cluster yourself</source>
        <translation>暂停课程，自行操作运行中的集群</translation>
    </message>
    <message>
        <source>Paused. Press Space to resume.</source>
        <translation>已暂停。按空格键继续。</translation>
    </message>
    <message>
        <source>Play this step</source>
        <translation>执行这一步</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重学本课</translation>
    </message>
    <message>
        <source>Restart the lesson from the first step</source>
        <translation>从第一步重新开始课程</translation>
    </message>
    <message>
        <source>Return to this step. Your changes are kept as a branch.</source>
        <translation>返回这一步。你的更改会保留为分支。</translation>
    </message>
    <message>
        <source>Save this lesson as a page that plays in a browser, or as a GIF</source>
        <translation>将这节课保存为可在浏览器播放的网页或 GIF</translation>
    </message>
    <message>
        <source>Shortcut: Page Down</source>
        <translation>快捷键：Page Down</translation>
    </message>
    <message>
        <source>Show a solution</source>
        <translation>显示解法</translation>
    </message>
    <message>
        <source>Show hints</source>
        <translation>显示提示</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>看答案</translation>
    </message>
    <message>
        <source>Show tool output</source>
        <translation>显示工具输出</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>跳过等待</translation>
    </message>
    <message>
        <source>Skip the animation</source>
        <translation>跳过动画</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>Step of the record</source>
        <translation>消息的步骤</translation>
    </message>
    <message>
        <source>Step text</source>
        <translation>步骤说明</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>要点</translation>
    </message>
    <message>
        <source>The lesson is paused. The cluster is running, and you control it.</source>
        <translation>课程已暂停。集群继续运行，你可以自由操作。</translation>
    </message>
    <message>
        <source>Use the buttons above the brokers, right-click an item, or enter this command in the console: %1</source>
        <translation>可使用 broker 上方的按钮、右键单击对象，或在控制台输入此命令：%1</translation>
    </message>
    <message>
        <source>Wait progress</source>
        <translation>等待进度</translation>
    </message>
    <message>
        <source>You ran &quot;%1&quot;, but this step needs a different action. Press Ctrl+Z to undo.</source>
        <translation>你执行了“%1”，但这一步需要其他操作。按 Ctrl+Z 可撤销。</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>轮到你</translation>
    </message>
    <message>
        <source>‹ All lessons</source>
        <translation>‹ 所有课程</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonsPanel</name>
    <message>
        <source>%1 (completed)</source>
        <translation>%1（已完成）</translation>
    </message>
    <message>
        <source>%1 (started)</source>
        <translation>%1（已开始）</translation>
    </message>
    <message>
        <source>%1 has changed, and was reloaded.</source>
        <translation>%1 已更改，并已重新加载。</translation>
    </message>
    <message>
        <source>%1 has no commands.</source>
        <translation>%1 没有任何命令。</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>A lesson can only be made from a simulated run.</source>
        <translation>只能用模拟的运行制作课程。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Discard and start the lesson</source>
        <translation>丢弃并开始课程</translation>
    </message>
    <message>
        <source>Each lesson sets up a situation, asks you to predict the outcome, and then runs it. A lesson creates its own cluster.</source>
        <translation>每一课会先搭建场景，请你预测结果，再实际运行。课程会创建自己的集群。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Make a lesson from this run</source>
        <translation>用本次运行制作课程</translation>
    </message>
    <message>
        <source>Mark all lessons as not started</source>
        <translation>将所有课程标记为未开始</translation>
    </message>
    <message>
        <source>My lessons</source>
        <translation>我的课程</translation>
    </message>
    <message>
        <source>Open a lesson from a file…</source>
        <translation>从文件打开课程…</translation>
    </message>
    <message>
        <source>Reset progress</source>
        <translation>重置进度</translation>
    </message>
    <message>
        <source>The lesson has ended, and you can keep using its cluster. Your previous cluster could not be restored: %1</source>
        <translation>课程已结束，你可以继续使用课程的集群。无法恢复之前的集群：%1</translation>
    </message>
    <message>
        <source>The lesson has ended. Your previous cluster is restored.</source>
        <translation>课程已结束，之前的集群已恢复。</translation>
    </message>
    <message>
        <source>This lesson runs on real %1. Waits run in real time, and you cannot rewind.</source>
        <translation>此课程在真实的 %1 上运行。等待按实际时间进行，且无法回退。</translation>
    </message>
    <message>
        <source>Your actions become steps, with a pause at each key moment</source>
        <translation>你的操作会成为步骤，并在每个关键时刻暂停</translation>
    </message>
    <message>
        <source>Your changes are kept as a separate branch. The lesson resumes where it left off.</source>
        <translation>你的更改已保留为单独的分支。课程从中断处继续。</translation>
    </message>
    <message>
        <source>Your cluster cannot be restored after the lesson. Discard it?</source>
        <translation>课程结束后无法恢复你的集群。要丢弃它吗？</translation>
    </message>
</context>
<context>
    <name>hw::ui::LivePanel</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
</context>
<context>
    <name>hw::ui::Locator</name>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
</context>
<context>
    <name>hw::ui::MainWindow</name>
    <message>
        <source>%1. Every partition also needs a leader.</source>
        <translation>%1。每个分区也都需要有 Leader。</translation>
    </message>
    <message>
        <source>%1: bring it back online first</source>
        <translation>%1：请先让它恢复在线</translation>
    </message>
    <message>
        <source>At %1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Change the real cluster %1?</source>
        <translation>要更改真实集群 %1 吗？</translation>
    </message>
    <message>
        <source>Fetching offsets…</source>
        <translation>正在获取位移…</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Last command</source>
        <translation>刚才的命令</translation>
    </message>
    <message>
        <source>On a real cluster: %1</source>
        <translation>在真实集群上：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::MapLegend</name>
    <message>
        <source>Bold: broker id</source>
        <translation>粗体：broker ID</translation>
    </message>
    <message>
        <source>broker down</source>
        <translation>broker 已停机</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>leader count</source>
        <translation>Leader 数</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>offline or unreachable</source>
        <translation>离线或无法连接</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
</context>
<context>
    <name>hw::ui::NewClusterDialog</name>
    <message>
        <source>&amp;Brokers</source>
        <translation>Broker 数(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Partitions</source>
        <translation>分区数(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Replication factor</source>
        <translation>副本因子(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Seed</source>
        <translation>种子(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Zones</source>
        <translation>可用区(&amp;Z)</translation>
    </message>
    <message>
        <source>0.11: leader epochs, unclean election off</source>
        <translation>0.11：Leader epoch，Unclean 选举关闭</translation>
    </message>
    <message>
        <source>0.8: replica.lag.max.messages, unclean election on</source>
        <translation>0.8：replica.lag.max.messages，Unclean 选举开启</translation>
    </message>
    <message>
        <source>10 random keys: uneven distribution</source>
        <translation>10 个随机键：分布不均</translation>
    </message>
    <message>
        <source>2.8: ZooKeeper, with a broker as controller</source>
        <translation>2.8：ZooKeeper，由 broker 担任控制器</translation>
    </message>
    <message>
        <source>3.9: KRaft without ELR</source>
        <translation>3.9：KRaft，没有 ELR</translation>
    </message>
    <message>
        <source>4.1: a reassignment waits for all its replicas</source>
        <translation>4.1：重分配要等所有副本</translation>
    </message>
    <message>
        <source>4.4: KRaft, ELR, acks=all by default</source>
        <translation>4.4：KRaft、ELR，默认 acks=all</translation>
    </message>
    <message>
        <source>A record&apos;s key determines its partition</source>
        <translation>消息的键决定它的分区</translation>
    </message>
    <message>
        <source>Clients and settings</source>
        <translation>客户端与设置</translation>
    </message>
    <message>
        <source>Combined nodes: each controller is also a broker</source>
        <translation>合并节点：每个控制器同时也是 broker</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>First broker &amp;id</source>
        <translation>第一个 broker id(&amp;I)</translation>
    </message>
    <message>
        <source>If the table has no controllers, the first three brokers vote.</source>
        <translation>若表格中没有控制器，则由前三个 broker 投票。</translation>
    </message>
    <message>
        <source>Include topic test_repli, a producer and a consumer</source>
        <translation>包含主题 test_repli、一个生产者和一个消费者</translation>
    </message>
    <message>
        <source>Kafka &amp;version</source>
        <translation>Kafka 版本(&amp;V)</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>更多选项</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Racks and controllers</source>
        <translation>机架与控制器</translation>
    </message>
    <message>
        <source>Rec&amp;ords per second</source>
        <translation>每秒消息数(&amp;O)</translation>
    </message>
    <message>
        <source>Record &amp;keys</source>
        <translation>消息键(&amp;K)</translation>
    </message>
    <message>
        <source>S&amp;ettings</source>
        <translation>设置(&amp;E)</translation>
    </message>
    <message>
        <source>Settings for all brokers, one key=value per line</source>
        <translation>所有 broker 的设置，每行一个 key=value</translation>
    </message>
    <message>
        <source>The same seed and the same commands give the same run</source>
        <translation>相同的种子和命令会产生相同的运行结果</translation>
    </message>
    <message>
        <source>none: each batch goes to one partition</source>
        <translation>无：每个批次写入一个分区</translation>
    </message>
    <message>
        <source>sequential: spread over all partitions</source>
        <translation>顺序：分散到所有分区</translation>
    </message>
</context>
<context>
    <name>hw::ui::NextLine</name>
    <message>
        <source>Next expected event</source>
        <translation>预期的下一个事件</translation>
    </message>
    <message>
        <source>No forecast</source>
        <translation>无法预测</translation>
    </message>
    <message>
        <source>No forecast: %1</source>
        <translation>无法预测：%1</translation>
    </message>
    <message>
        <source>The limit is %1 (replica.lag.time.max.ms), and the leader checks it only every %2.</source>
        <translation>上限是 %1（replica.lag.time.max.ms），而 Leader 每 %2才检查一次。</translation>
    </message>
</context>
<context>
    <name>hw::ui::PanelBar</name>
    <message>
        <source>Details</source>
        <translation>详细信息</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Show or hide figures, timers, epochs and the timeline&apos;s lanes (O)</source>
        <translation>显示或隐藏数据、计时、epoch 与时间轴的泳道（O）</translation>
    </message>
    <message>
        <source>Show or hide the %1 panel</source>
        <translation>显示或隐藏“%1”面板</translation>
    </message>
</context>
<context>
    <name>hw::ui::Panels</name>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>控制台</translation>
    </message>
    <message>
        <source>Describe</source>
        <translation>描述</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Ledger</source>
        <translation>发送报告</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假设分析</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>为什么</translation>
    </message>
</context>
<context>
    <name>hw::ui::PartitionsPanel</name>
    <message>
        <source>Filter partitions</source>
        <translation>筛选分区</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
</context>
<context>
    <name>hw::ui::Plots</name>
    <message>
        <source>%1 (from the group offsets)</source>
        <translation>%1（从组位移起算）</translation>
    </message>
    <message>
        <source>%1 (with internal topics)</source>
        <translation>%1（含内部主题）</translation>
    </message>
    <message>
        <source>%1, max %2</source>
        <translation>%1，最高 %2</translation>
    </message>
    <message>
        <source>At least one metric must be selected.</source>
        <translation>至少要选择一个指标。</translation>
    </message>
    <message>
        <source>Choose or export metrics</source>
        <translation>选择或导出指标</translation>
    </message>
    <message>
        <source>Copy all as CSV</source>
        <translation>全部复制为 CSV</translation>
    </message>
    <message>
        <source>Metrics over time</source>
        <translation>指标变化</translation>
    </message>
    <message>
        <source>Save all as CSV</source>
        <translation>全部存为 CSV</translation>
    </message>
    <message>
        <source>Save all as CSV…</source>
        <translation>全部存为 CSV…</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Presenter</name>
    <message>
        <source>Window blanked. Press any key to restore it.</source>
        <translation>窗口已遮住。按任意键即可恢复。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ProducerForm</name>
    <message>
        <source> /s</source>
        <translation> /s</translation>
    </message>
    <message>
        <source>How keys and values are serialized to bytes</source>
        <translation>键与值序列化为字节的方式</translation>
    </message>
    <message>
        <source>Maximum batch size in bytes</source>
        <translation>批次大小上限（字节）</translation>
    </message>
    <message>
        <source>Maximum number of retries for a failed send</source>
        <translation>发送失败后最多重试几次</translation>
    </message>
    <message>
        <source>Maximum time to wait for a batch to fill</source>
        <translation>等待批次填满的最长时间</translation>
    </message>
    <message>
        <source>Records per second</source>
        <translation>每秒的消息数</translation>
    </message>
    <message>
        <source>all: wait for all in-sync replicas. 1: wait for the leader. 0: do not wait.</source>
        <translation>all：等待所有同步副本。1：等待 Leader。0：不等待。</translation>
    </message>
    <message>
        <source>idempotence</source>
        <translation>幂等性</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>max in flight</source>
        <translation>最多同时发送</translation>
    </message>
    <message>
        <source>none, sequence, random:N or fixed:TEXT. The key determines the partition.</source>
        <translation>none、sequence、random:N 或 fixed:TEXT。键决定分区。</translation>
    </message>
    <message>
        <source>rate</source>
        <translation>速率</translation>
    </message>
    <message>
        <source>serializer</source>
        <translation>序列化器</translation>
    </message>
</context>
<context>
    <name>hw::ui::QuestionForm</name>
    <message>
        <source>Answer %1</source>
        <translation>选项 %1</translation>
    </message>
    <message>
        <source>Answer %1 is right</source>
        <translation>选项 %1 是正确答案</translation>
    </message>
    <message>
        <source>Ask a question</source>
        <translation>提出问题</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>Explanation of the right answer</source>
        <translation>正确答案的说明</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
</context>
<context>
    <name>hw::ui::RackTitle</name>
    <message>
        <source>Stop, kill or start every broker in rack %1</source>
        <translation>停止、强制终止或启动机架 %1 的所有 broker</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReasonButton</name>
    <message>
        <source>Copy the equivalent command for a real cluster: %1</source>
        <translation>复制适用于真实集群的等效命令：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReassignDialog</name>
    <message>
        <source> bytes/s</source>
        <translation> 字节/秒</translation>
    </message>
    <message>
        <source>%1 will reject acks=all writes until the new replicas are in sync, because min.insync.replicas is %2.</source>
        <translation>在新副本同步之前，%1 会拒绝 acks=all 写入，因为 min.insync.replicas 是 %2。</translation>
    </message>
    <message>
        <source>%1 will reject all acks=all writes, because min.insync.replicas is %2.</source>
        <translation>%1 会拒绝所有 acks=all 写入，因为 min.insync.replicas 是 %2。</translation>
    </message>
    <message>
        <source>&amp;Replicas</source>
        <translation>副本(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Throttle</source>
        <translation>限速(&amp;T)</translation>
    </message>
    <message>
        <source>Adding replicas: %1. Removing once the new replicas are in sync: %2.</source>
        <translation>新增副本：%1。新副本同步后移除：%2。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重分配</translation>
    </message>
    <message>
        <source>Change anyway</source>
        <translation>仍然更改</translation>
    </message>
    <message>
        <source>Current replicas: %1</source>
        <translation>当前副本：%1</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>不会有任何改变。</translation>
    </message>
    <message>
        <source>Only the order changes: broker %1 becomes the preferred leader.</source>
        <translation>只有顺序改变：broker %1 成为首选 Leader。</translation>
    </message>
    <message>
        <source>Reassign</source>
        <translation>重分配</translation>
    </message>
    <message>
        <source>Reassign %1</source>
        <translation>重分配 %1 的副本</translation>
    </message>
    <message>
        <source>Replicas must be broker ids separated by commas, such as 2,3,1.</source>
        <translation>副本必须是用逗号分隔的 broker 编号，例如 2,3,1。</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>The first replica is the preferred leader. Brokers: %1</source>
        <translation>第一个副本是首选 Leader。broker：%1</translation>
    </message>
    <message numerus="yes">
        <source>The reassignment of %n partition(s) must end first. It waits until the new replica list is in sync.</source>
        <translation>
            <numerusform>%n 个分区的副本重分配必须先结束。它正在等待新的副本列表同步。</numerusform>
        </translation>
    </message>
    <message>
        <source>The replication factor of this partition changes from %1 to %2.</source>
        <translation>这个分区的副本因子从 %1 变成 %2。</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
</context>
<context>
    <name>hw::ui::RecordTableModel</name>
    <message>
        <source>Headers</source>
        <translation>消息头</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Offset</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>时间戳</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>When the leader appended the record (LogAppendTime)</source>
        <translation>Leader 追加这条消息的时间（LogAppendTime）</translation>
    </message>
    <message>
        <source>null (tombstone)</source>
        <translation>null（墓碑）</translation>
    </message>
</context>
<context>
    <name>hw::ui::RecordsPanel</name>
    <message>
        <source>Filter records</source>
        <translation>筛选消息</translation>
    </message>
    <message>
        <source>Newer</source>
        <translation>较新</translation>
    </message>
    <message>
        <source>No records</source>
        <translation>没有消息</translation>
    </message>
    <message>
        <source>Offsets %1 to %2</source>
        <translation>位移 %1 到 %2</translation>
    </message>
    <message>
        <source>Older</source>
        <translation>较旧</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
</context>
<context>
    <name>hw::ui::RecordsQuestion</name>
    <message>
        <source>Anyone who has the file can read the keys and values that it shows.</source>
        <translation>任何拿到此文件的人都能读取其中显示的键和值。</translation>
    </message>
    <message>
        <source>Anyone who has the link can read their keys, values and headers.</source>
        <translation>任何拿到此链接的人都能读取这些消息的键、值和消息头。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>This export can show records from real clients. Save it?</source>
        <translation>导出的内容可能显示真实客户端的消息。要保存吗？</translation>
    </message>
    <message>
        <source>This link contains records from real clients. Copy it?</source>
        <translation>此链接包含真实客户端的消息。要复制吗？</translation>
    </message>
</context>
<context>
    <name>hw::ui::RemedyList</name>
    <message>
        <source>None of the simulated fixes helps.</source>
        <translation>模拟过的解法都没有效果。</translation>
    </message>
    <message>
        <source>Result: %1</source>
        <translation>结果：%1</translation>
    </message>
    <message>
        <source>Result: %1, but %2</source>
        <translation>结果：%1，但%2</translation>
    </message>
    <message>
        <source>Suggested fixes (simulated)</source>
        <translation>建议的解法（经过模拟）</translation>
    </message>
</context>
<context>
    <name>hw::ui::Report</name>
    <message>
        <source>%1 from %2</source>
        <translation>%1 从 %2 起</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n change(s) of leader or ISR</source>
        <translation>
            <numerusform>%1：Leader 或 ISR 变更 %n 次</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n record(s) in %2, starting at offset %3</source>
        <translation>
            <numerusform>%1：%2 从位移 %3 起的 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more incident(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 个问题未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more replica(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 个副本未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more row(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 行未列出。</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Consumer groups</source>
        <translation>消费者组</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Delivery report by consumer group</source>
        <translation>各消费者组的发送报告</translation>
    </message>
    <message>
        <source>Delivery report by producer</source>
        <translation>各生产者的发送报告</translation>
    </message>
    <message>
        <source>Diverges at offset</source>
        <translation>分叉起始位移</translation>
    </message>
    <message>
        <source>Each entry starts with an incident, followed by its chain of causes.</source>
        <translation>每个条目先列出问题，再依次列出其因果链。</translation>
    </message>
    <message>
        <source>Earlier stalls of at least %1 in total</source>
        <translation>更早的停滞合计至少 %1</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>High watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Highwater %1</source>
        <translation>Highwater %1</translation>
    </message>
    <message>
        <source>Incidents and causes</source>
        <translation>问题与原因</translation>
    </message>
    <message>
        <source>Kafka version</source>
        <translation>Kafka 版本</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>Latest problem of %1</source>
        <translation>%1 最近的问题</translation>
    </message>
    <message>
        <source>Leader epochs</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日志末端</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>No acknowledged records were lost, no partitions went offline, and no writes were rejected.</source>
        <translation>没有已确认的消息丢失，没有分区离线，也没有写入被拒绝。</translation>
    </message>
    <message>
        <source>No notable events.</source>
        <translation>没有重要事件。</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Playback</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message numerus="yes">
        <source>Run with %n broker(s), up to %1</source>
        <translation>
            <numerusform>%n 个 broker 的一次运行，到 %1 为止</numerusform>
        </translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Scenario file: save it as run.hw, and open it in Highwater to reproduce this run</source>
        <translation>场景文件：保存为 run.hw，再用 Highwater 打开，即可重现这次运行</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>随机种子</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>设置与命令</translation>
    </message>
    <message>
        <source>Showing the latest %1 events (%2 omitted).</source>
        <translation>显示最新的 %1 个事件（省略 %2 个）。</translation>
    </message>
    <message>
        <source>Stalls</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The cluster at %1</source>
        <translation>%1 时的集群</translation>
    </message>
    <message>
        <source>The commands of this run are not available.</source>
        <translation>无法获取此次运行的命令。</translation>
    </message>
    <message>
        <source>The dashed line marks the moment shown. Ticks above a line are commands. Hover over a marker for details.</source>
        <translation>虚线标示所显示的时刻。线上方的刻度代表命令。将鼠标悬停在标记上可查看详情。</translation>
    </message>
    <message numerus="yes">
        <source>The history no longer includes the first %n event(s) of the run.</source>
        <translation>
            <numerusform>最早的 %n 个事件已不再保留。</numerusform>
        </translation>
    </message>
    <message>
        <source>The tables and the diagram show the state at virtual time %1 on branch “%2”.</source>
        <translation>表格和集群图显示分支“%2”在虚拟时间 %1 的状态。</translation>
    </message>
    <message>
        <source>The tables and the diagram show the state at virtual time %1.</source>
        <translation>表格和集群图显示虚拟时间 %1 的状态。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间轴</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message numerus="yes">
        <source>and %n more nearby</source>
        <translation>
            <numerusform>附近还有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>at risk</source>
        <translation>有丢失风险</translation>
    </message>
    <message>
        <source>broker %1: %2</source>
        <translation>broker %1：%2</translation>
    </message>
    <message>
        <source>brokers not running</source>
        <translation>未运行的 broker</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message numerus="yes">
        <source>first of %n occurrence(s)</source>
        <translation>
            <numerusform>共 %n 次，此为第一次</numerusform>
        </translation>
    </message>
    <message>
        <source>leader unreachable</source>
        <translation>Leader 不可达</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>processed twice</source>
        <translation>重复处理</translation>
    </message>
    <message>
        <source>reordered</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>sent but lost</source>
        <translation>发送后丢失</translation>
    </message>
    <message>
        <source>sent but not delivered</source>
        <translation>发送后未送达</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>topic %1: %2</source>
        <translation>主题 %1：%2</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
</context>
<context>
    <name>hw::ui::Reruns</name>
    <message>
        <source>Applied %1</source>
        <translation>已应用 %1</translation>
    </message>
    <message>
        <source>Back to the comparison</source>
        <translation>回到比较</translation>
    </message>
    <message>
        <source>Copied the grid with its assumptions</source>
        <translation>已复制对照表和它的假设</translation>
    </message>
    <message>
        <source>HTML files (*.html);;PNG pictures (*.png)</source>
        <translation>HTML 文件 (*.html);;PNG 图片 (*.png)</translation>
    </message>
    <message>
        <source>Preparing the comparison</source>
        <translation>正在准备比较</translation>
    </message>
    <message>
        <source>Save comparison</source>
        <translation>保存比较</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>The brokers started over with %1. Your earlier run is a branch in the timeline.</source>
        <translation>broker 已用 %1 重新开始。之前的模拟是时间轴上的一个分支。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SavedRunDialog</name>
    <message>
        <source>&amp;Rerun</source>
        <translation>重新运行(&amp;R)</translation>
    </message>
    <message>
        <source>Branch</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Rerun replays the session&apos;s inputs with the rules of this release. The file stays as it is.</source>
        <translation>“重新运行”会以此版本的规则重放会话文件的输入。文件不会更改。</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>保存的运行</translation>
    </message>
    <message>
        <source>The tables show the run as it was saved, under the rules of Kafka %1.</source>
        <translation>表格显示保存时按 Kafka %1 规则得到的运行结果。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SavedRunModel</name>
    <message>
        <source>Acked</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>After</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>Branch %1, up to %2</source>
        <translation>分支 %1，至 %2</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Delivery report</source>
        <translation>发送报告</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失败但已写入</translation>
    </message>
    <message>
        <source>High watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader (unclean election)</source>
        <translation>Leader（Unclean 选举）</translation>
    </message>
    <message>
        <source>Leader and ISR history</source>
        <translation>Leader 与 ISR 历史</translation>
    </message>
    <message>
        <source>Leader epoch</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Lost with acks=0</source>
        <translation>acks=0 丢失</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>顺序错乱</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Partitions at the end</source>
        <translation>结束时的分区</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
</context>
<context>
    <name>hw::ui::ScenarioRunner</name>
    <message>
        <source>%1 contains no commands.</source>
        <translation>%1 里没有命令。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n command(s) completed.</source>
        <translation>
            <numerusform>%1：完成 %n 条命令。</numerusform>
        </translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::SearchStatus</name>
    <message>
        <source>Cancel search</source>
        <translation>取消搜索</translation>
    </message>
    <message>
        <source>Searching: %1 of up to %2 records, %3 of %4 partitions complete</source>
        <translation>正在搜索：已搜索 %1 条消息（最多 %2 条），%4 个分区中已完成 %3 个</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
</context>
<context>
    <name>hw::ui::SendRecordDialog</name>
    <message>
        <source>&amp;Key</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Partition</source>
        <translation>分区(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>Records with the same key go to the same partition</source>
        <translation>键相同的消息会发往同一个分区</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Send a record</source>
        <translation>发送一条消息</translation>
    </message>
    <message>
        <source>The key has %1 bytes. Shorten it to %2 bytes.</source>
        <translation>键有 %1 字节。请缩短到 %2 字节以内。</translation>
    </message>
    <message>
        <source>The record goes to partition %1.</source>
        <translation>消息将发往分区 %1。</translation>
    </message>
    <message>
        <source>The record goes to partition %1. By its key alone, it would go to partition %2.</source>
        <translation>消息将发往分区 %1。若只看键，则会发往分区 %2。</translation>
    </message>
    <message>
        <source>The value has %1 bytes. Shorten it to %2 bytes.</source>
        <translation>值有 %1 字节。请缩短到 %2 字节以内。</translation>
    </message>
    <message>
        <source>There is no topic to write to. Create one first.</source>
        <translation>没有可写入的主题。请先创建主题。</translation>
    </message>
    <message>
        <source>This key goes to partition %1: its murmur2 hash modulo %2 partitions.</source>
        <translation>这个键会发往分区 %1：其 murmur2 哈希值对 %2 个分区取模。</translation>
    </message>
    <message>
        <source>Topic %1 does not exist. Choose another topic.</source>
        <translation>主题 %1 不存在。请选择其他主题。</translation>
    </message>
    <message>
        <source>Type a key or a value.</source>
        <translation>请输入键或值。</translation>
    </message>
    <message>
        <source>Without a key, the producer chooses any available partition.</source>
        <translation>没有键时，生产者会任选一个可用的分区。</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>no key</source>
        <translation>没有键</translation>
    </message>
</context>
<context>
    <name>hw::ui::SettingsEdit</name>
    <message>
        <source>Find a setting</source>
        <translation>查找设置</translation>
    </message>
    <message>
        <source>Find a setting…</source>
        <translation>查找设置…</translation>
    </message>
</context>
<context>
    <name>hw::ui::Sharing</name>
    <message>
        <source>Link copied to the clipboard. Open it with File &gt; Share &gt; Paste a run.</source>
        <translation>链接已复制到剪贴板。可用“文件 &gt; 分享 &gt; 粘贴一次运行”打开。</translation>
    </message>
    <message>
        <source>Nothing to paste. Copy a highwater: link or a scenario first.</source>
        <translation>没有可粘贴的内容。请先复制 highwater: 链接或场景文件。</translation>
    </message>
    <message>
        <source>Scenario copied to the clipboard, as text and as a file.</source>
        <translation>场景文件已复制到剪贴板，可粘贴为文本或文件。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SideBySide</name>
    <message>
        <source>%1 (at %2)</source>
        <translation>%1（在 %2）</translation>
    </message>
    <message>
        <source>Click or press Enter to select the item in both branches</source>
        <translation>单击或按 Enter，在两个分支中选择该项</translation>
    </message>
    <message>
        <source>Close the side-by-side view</source>
        <translation>关闭并排视图</translation>
    </message>
    <message>
        <source>Cluster in the other branch</source>
        <translation>另一个分支的集群</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Record outcomes in both branches</source>
        <translation>两个分支的消息发送结果</translation>
    </message>
    <message>
        <source>Return to this run</source>
        <translation>回到这次运行</translation>
    </message>
    <message>
        <source>Summary of differences</source>
        <translation>差异摘要</translation>
    </message>
    <message>
        <source>This item does not exist in the other branch.</source>
        <translation>另一个分支没有该项。</translation>
    </message>
    <message>
        <source>This side is read-only. To make changes, right-click its lane in the timeline and switch to that branch.</source>
        <translation>这一边是只读的。如需更改，请在时间轴上右键单击它的泳道，并切换到该分支。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SourceBar</name>
    <message>
        <source>%1 requests per minute</source>
        <translation>每分钟 %1 个请求</translation>
    </message>
    <message numerus="yes">
        <source>%n item(s) unavailable</source>
        <translation>
            <numerusform>%n 项信息无法获取</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses…</source>
        <translation>地址…</translation>
    </message>
    <message>
        <source>Allow changes to the cluster. You must type its name to confirm.</source>
        <translation>允许更改这个集群。必须输入集群名称以确认。</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比较设置</translation>
    </message>
    <message>
        <source>Last updated %1 ago.</source>
        <translation>上次更新于 %1 前。</translation>
    </message>
    <message>
        <source>Local %1 cluster: %2</source>
        <translation>本地 %1 集群：%2</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>锁定</translation>
    </message>
    <message>
        <source>Make the connection read-only again</source>
        <translation>将连接恢复为只读</translation>
    </message>
    <message>
        <source>Open the current state as a simulation in a new window. Stopping brokers there does not affect the real cluster.</source>
        <translation>在新窗口以模拟方式打开当前的状态。在模拟中停止 broker 不会影响真实集群。</translation>
    </message>
    <message>
        <source>Open this moment as a simulation that repeats the later broker failures. Compare can then try other settings.</source>
        <translation>将此刻打开为模拟，并重演之后的 broker 故障。随后可用“比较”尝试其他设置。</translation>
    </message>
    <message>
        <source>Real cluster %1</source>
        <translation>真实集群 %1</translation>
    </message>
    <message>
        <source>Replay of %1</source>
        <translation>%1 的回放</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>Simulate from here</source>
        <translation>从此处模拟</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message>
        <source>The brokers advertise addresses that are unreachable from this machine. Enter addresses that reach them.</source>
        <translation>从本机无法连接 broker 公布的地址。请输入可以连接到它们的地址。</translation>
    </message>
    <message>
        <source>This run repeats the broker failures of an incident with simulated producers. Its results were not observed.</source>
        <translation>此次运行以模拟的生产者重演事故中的 broker 故障。其结果并非实际观测所得。</translation>
    </message>
    <message>
        <source>Unlock…</source>
        <translation>解锁…</translation>
    </message>
    <message>
        <source>Unreachable: %1</source>
        <translation>无法连接：%1</translation>
    </message>
    <message>
        <source>active controller: node %1</source>
        <translation>活跃控制器：节点 %1</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>%1 时的状态</translation>
    </message>
    <message>
        <source>changes allowed</source>
        <translation>允许更改</translation>
    </message>
    <message>
        <source>connecting…</source>
        <translation>连接中…</translation>
    </message>
    <message>
        <source>next attempt in %1 s</source>
        <translation>%1 秒后重试</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
</context>
<context>
    <name>hw::ui::StartConsumerDialog</name>
    <message>
        <source>&amp;Assignor</source>
        <translation>分配策略(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>组(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Static member</source>
        <translation>静态成员(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>Auto &amp;offset reset</source>
        <translation>位移重置策略(&amp;O)</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Start consumer</source>
        <translation>启动消费者</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
</context>
<context>
    <name>hw::ui::StartProducerDialog</name>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Start producer</source>
        <translation>启动生产者</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
</context>
<context>
    <name>hw::ui::TableColumns</name>
    <message>
        <source>Show columns that fit</source>
        <translation>按宽度自动显示列</translation>
    </message>
</context>
<context>
    <name>hw::ui::TablesView</name>
    <message>
        <source>Partitions on broker %1: show all</source>
        <translation>broker %1 上的分区：显示全部</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeBar</name>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Switch to this branch</source>
        <translation>切换到这个分支(&amp;S)</translation>
    </message>
    <message>
        <source>Branch %1</source>
        <translation>分支 %1</translation>
    </message>
    <message>
        <source>Branch name</source>
        <translation>分支名称</translation>
    </message>
    <message>
        <source>Cannot switch branches while real clients are connected.</source>
        <translation>有真实客户端连接时，无法切换分支。</translation>
    </message>
    <message>
        <source>Close the side-&amp;by-side view</source>
        <translation>关闭并排视图(&amp;B)</translation>
    </message>
    <message>
        <source>Go to the latest state of this branch (End)</source>
        <translation>转到这个分支的最新状态（End）</translation>
    </message>
    <message>
        <source>History (read-only while real clients are connected)</source>
        <translation>历史（有真实客户端连接时为只读）</translation>
    </message>
    <message>
        <source>History: an action here starts a new branch</source>
        <translation>历史：在这里操作会创建新分支</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Original run</source>
        <translation>原始运行</translation>
    </message>
    <message>
        <source>Other branches start from this one. Remove them first.</source>
        <translation>有其他分支从这个分支分出。请先移除它们。</translation>
    </message>
    <message>
        <source>Play backwards</source>
        <translation>倒放</translation>
    </message>
    <message>
        <source>Play backwards. Click again to speed up.</source>
        <translation>倒放。再按一次可加快。</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>重命名(&amp;N)…</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>重做：%1</translation>
    </message>
    <message>
        <source>Show side &amp;by side</source>
        <translation>并排显示(&amp;B)</translation>
    </message>
    <message>
        <source>Start of the recording.</source>
        <translation>记录的起点。</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Step back to just before the previous notable event (Left)</source>
        <translation>后退到上一个重要事件之前（左方向键）</translation>
    </message>
    <message>
        <source>The first branch cannot be removed, because all other branches derive from it.</source>
        <translation>无法移除最初的分支，因为其他分支都由它分出。</translation>
    </message>
    <message>
        <source>There is no command to redo</source>
        <translation>没有可重做的命令</translation>
    </message>
    <message>
        <source>There is no command to undo</source>
        <translation>没有可撤销的命令</translation>
    </message>
    <message>
        <source>This is the current branch.</source>
        <translation>这是当前分支。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Timeline status</source>
        <translation>时间轴状态</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeTrack</name>
    <message>
        <source>%1 (beside)</source>
        <translation>%1（并排）</translation>
    </message>
    <message numerus="yes">
        <source>%n more branch(es)</source>
        <translation>
            <numerusform>还有 %n 个分支</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more branch(es). Scroll with Ctrl+wheel, or Up and Down.</source>
        <translation>
            <numerusform>还有 %n 个分支。可用 Ctrl+滚轮或上下方向键滚动。</numerusform>
        </translation>
    </message>
    <message>
        <source>Click to collapse the lanes.</source>
        <translation>单击可折叠泳道。</translation>
    </message>
    <message>
        <source>Click to expand the lanes.</source>
        <translation>单击可展开泳道。</translation>
    </message>
    <message>
        <source>Drag to move through time. Scroll to zoom. An action in the history starts a new branch.</source>
        <translation>拖动可移动时间，滚轮可缩放。在历史中操作会创建新分支。</translation>
    </message>
    <message>
        <source>History, at %1</source>
        <translation>历史，%1</translation>
    </message>
    <message>
        <source>Lane: %1</source>
        <translation>泳道：%1</translation>
    </message>
    <message>
        <source>Live, at %1</source>
        <translation>实时，%1</translation>
    </message>
    <message>
        <source>Scroll the branches</source>
        <translation>滚动分支</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间轴</translation>
    </message>
</context>
<context>
    <name>hw::ui::TopBar</name>
    <message>
        <source>Bootstrap server: %1</source>
        <translation>Bootstrap 服务器：%1</translation>
    </message>
    <message>
        <source>Bootstrap servers: %1</source>
        <translation>Bootstrap 服务器：%1</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>Copy the bootstrap servers</source>
        <translation>复制 bootstrap servers</translation>
    </message>
    <message>
        <source>Demos</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>结束放映</translation>
    </message>
    <message>
        <source>Kafka %1</source>
        <translation>Kafka %1</translation>
    </message>
    <message>
        <source>Kafka %1, rules of Highwater %2</source>
        <translation>Kafka %1，Highwater %2 的规则</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Pause (Space)</source>
        <translation>暂停（空格键）</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Play (Space)</source>
        <translation>播放（空格键）</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>放映</translation>
    </message>
    <message>
        <source>Presentation mode: full screen with large text (F5)</source>
        <translation>放映模式：全屏、大字（F5）</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>版本预设</translation>
    </message>
    <message>
        <source>Rerun with today&apos;s rules</source>
        <translation>按当前规则重新运行</translation>
    </message>
    <message>
        <source>Show or hide the lessons (F2)</source>
        <translation>显示或隐藏课程（F2）</translation>
    </message>
    <message>
        <source>Simulates Kafka %1 with seed %2.</source>
        <translation>模拟 Kafka %1，种子为 %2。</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Start a healthy cluster with the same layout and settings. Undo restores this run.</source>
        <translation>以相同的布局和设置启动健康的集群。“撤销”可回到这次运行。</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Step to the next notable event and pause (Right)</source>
        <translation>单步到下一个重要事件并暂停（右方向键）</translation>
    </message>
    <message>
        <source>This run keeps the rules of the release that saved it. Later releases corrected some of them. The file stays as it is.</source>
        <translation>这次运行沿用保存它的版本的规则，其中有些已在之后的版本修正。文件不会改变。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Virtual seconds per second: [ slower, ] faster, \ back to 1×</source>
        <translation>每秒的虚拟秒数：[ 变慢，] 变快，\ 回到 1×</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
    <message>
        <source>Virtual time %1</source>
        <translation>虚拟时间 %1</translation>
    </message>
    <message>
        <source>Virtual time since the cluster started</source>
        <translation>集群启动以来的虚拟时间</translation>
    </message>
    <message>
        <source>Wall-clock time</source>
        <translation>实际时间</translation>
    </message>
</context>
<context>
    <name>hw::ui::TopicsPanel</name>
    <message>
        <source>Create topic…</source>
        <translation>创建主题…</translation>
    </message>
    <message>
        <source>Filter topics</source>
        <translation>筛选主题</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主题</translation>
    </message>
</context>
<context>
    <name>hw::ui::TranscriptDialog</name>
    <message>
        <source>&amp;Newest</source>
        <translation>最新(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>另存为(&amp;S)…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Requests and responses of %1</source>
        <translation>%1 的请求与响应</translation>
    </message>
    <message>
        <source>Save the transcript</source>
        <translation>保存请求与响应</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文本文件 (*.txt)</translation>
    </message>
</context>
<context>
    <name>hw::ui::Views</name>
    <message>
        <source>All partitions are healthy.</source>
        <translation>所有分区都正常。</translation>
    </message>
    <message>
        <source>Unhealthy partition %1 of %2</source>
        <translation>第 %1 个异常分区，共 %2 个</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhatIfPanel</name>
    <message>
        <source>Affected partitions</source>
        <translation>受影响的分区</translation>
    </message>
    <message>
        <source>Failure impact</source>
        <translation>故障影响</translation>
    </message>
    <message>
        <source>Losing %1: %2</source>
        <translation>失去 %1：%2</translation>
    </message>
    <message>
        <source>No partitions affected by losing %1</source>
        <translation>%1 故障时没有分区受影响</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>暂无结果。</translation>
    </message>
    <message>
        <source>Partitions affected by losing %1</source>
        <translation>%1 故障时受影响的分区</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhyPanel</name>
    <message>
        <source>Back to the original run</source>
        <translation>回到原来的运行</translation>
    </message>
    <message>
        <source>Chain of causes</source>
        <translation>因果链</translation>
    </message>
    <message>
        <source>Go to this moment</source>
        <translation>跳转到此时刻</translation>
    </message>
    <message>
        <source>Repeat the run without this action in a new branch, shown side by side</source>
        <translation>在新分支中略过这个操作重新运行，并排显示</translation>
    </message>
    <message>
        <source>To see a chain of causes here, click an event, a range of lost records in the Ledger table, or &quot;Why?&quot; next to a client&apos;s error.</source>
        <translation>单击事件、发送报告中的一段丢失消息，或客户端错误旁的“为什么？”，即可在此查看因果链。</translation>
    </message>
    <message>
        <source>Without this action</source>
        <translation>若没有这个操作</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>fix</source>
        <translation>解法</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
</context>
<context>
    <name>hw::ui::Work</name>
    <message>
        <source>Autosave failed</source>
        <translation>自动保存失败</translation>
    </message>
    <message>
        <source>Autosave failed, so a crash would lose your latest changes.</source>
        <translation>自动保存失败。如果程序崩溃，最近的更改将会丢失。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>不保存</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Keep all</source>
        <translation>全部保留</translation>
    </message>
    <message numerus="yes">
        <source>Recent runs take more than %1. Delete the oldest %n run(s)?</source>
        <translation>
            <numerusform>最近的运行已占用超过 %1。要删除最早的 %n 次运行吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save session</source>
        <translation>保存会话</translation>
    </message>
    <message>
        <source>Save your changes to this cluster?</source>
        <translation>要保存对这个集群的更改吗？</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Saving the session…</source>
        <translation>正在保存会话文件…</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession)</source>
        <translation>会话文件 (*.hwsession)</translation>
    </message>
    <message>
        <source>This frees %1, and deletes the runs up to %2.</source>
        <translation>这将释放 %1，并删除 %2 及更早的运行。</translation>
    </message>
</context>
<context>
    <name>hw::ui::WritesChart</name>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) stalled</source>
        <translation>
            <numerusform>%n 个分区停滞</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly stalled</source>
        <translation>部分停滞</translation>
    </message>
    <message>
        <source>Stalled</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>Writes per second</source>
        <translation>每秒写入</translation>
    </message>
    <message>
        <source>Writes stalled</source>
        <translation>写入停滞</translation>
    </message>
</context>
</TS>
