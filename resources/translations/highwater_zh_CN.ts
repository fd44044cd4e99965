<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>BrokerModel</name>
    <message>
        <source>Acknowledged records lost if this broker died now</source>
        <translation>这个 broker 若现在挂掉，会丢失的已确认消息</translation>
    </message>
    <message>
        <source>Added to each append</source>
        <translation>加在每次追加上的时间</translation>
    </message>
    <message>
        <source>Added to each of its replication fetches</source>
        <translation>加在它每次复制拉取上的时间</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Disk delay</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>Its replicas that are not in the ISR</source>
        <translation>它不在 ISR 中的副本</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Leads</source>
        <translation>领导者数</translation>
    </message>
    <message>
        <source>Lost if it died</source>
        <translation>挂掉会丢失</translation>
    </message>
    <message>
        <source>Offline if it died</source>
        <translation>挂掉会离线</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Partitions it is the preferred leader of</source>
        <translation>以它为首选领导者的分区</translation>
    </message>
    <message>
        <source>Partitions it leads now</source>
        <translation>它现在担任领导者的分区</translation>
    </message>
    <message>
        <source>Partitions without a clean leader if this broker died now</source>
        <translation>这个 broker 若现在挂掉，选不出干净领导者的分区</translation>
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
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Replicas placed on it</source>
        <translation>放在它上面的副本</translation>
    </message>
    <message>
        <source>What the broker&apos;s process does</source>
        <translation>broker 的进程在做什么</translation>
    </message>
    <message>
        <source>What the controller thinks of it: a fenced broker leads nothing and is in no ISR</source>
        <translation>控制器怎么看它：被隔离的 broker 不担任领导者，也不在任何 ISR 中</translation>
    </message>
</context>
<context>
    <name>BrokerPage</name>
    <message>
        <source>%1 s ago</source>
        <translation>%1 秒前</translation>
    </message>
    <message>
        <source>%1, %2 behind</source>
        <translation>%1，落后 %2</translation>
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
        <source>&amp;Pause (the process hangs)</source>
        <translation>挂起（进程卡住）(&amp;P)</translation>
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
        <source>If it died now</source>
        <translation>如果它现在挂掉</translation>
    </message>
    <message>
        <source>Kills it; the last 3 unflushed records of each of its logs are gone when it returns</source>
        <translation>强制终止它；等它回来，每份日志最后 3 条未刷盘的消息都没了</translation>
    </message>
    <message>
        <source>Power loss (last 3 records)</source>
        <translation>断电：丢失最后 3 条消息</translation>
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
        <source>lag of its fetches</source>
        <translation>拉取的延迟</translation>
    </message>
    <message>
        <source>last heartbeat</source>
        <translation>最近的心跳</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>领导者数</translation>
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
        <source>preferred</source>
        <translation>首选领导者数</translation>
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
        <source>replicas</source>
        <translation>副本</translation>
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
    <name>ClientPages</name>
    <message>
        <source>What it asked, and was &amp;told</source>
        <translation>它问了什么、得到什么响应(&amp;T)</translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>%1 requests a minute</source>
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
        <source>Click a broker, a replica, a record, a client, a link or a packet to see it here.</source>
        <translation>单击 broker、副本、消息、客户端、链路或数据包，就在这里看它。</translation>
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
        <source>asked of it</source>
        <translation>对它的询问</translation>
    </message>
    <message>
        <source>broker %1, epoch %2</source>
        <translation>broker %1，纪元 %2</translation>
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
        <source>leader gives no answer</source>
        <translation>领导者没有响应</translation>
    </message>
    <message>
        <source>none</source>
        <translation>没有</translation>
    </message>
    <message>
        <source>not told</source>
        <translation>未告知</translation>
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
        <translation>不洁选举</translation>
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
    <name>Coming</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>What comes if nobody acts (a click goes to just before it):</source>
        <translation>没有人动手的话，接下来会发生（点一下就到它前一刻）：</translation>
    </message>
    <message>
        <source>in %1: %2</source>
        <translation>%1后：%2</translation>
    </message>
</context>
<context>
    <name>CompareModel</name>
    <message>
        <source>%1 (as it is now)</source>
        <translation>%1（现在的设置）</translation>
    </message>
    <message>
        <source>%1 (worst %2)</source>
        <translation>%1（最差 %2）</translation>
    </message>
    <message>
        <source>A command is refused with these settings: %1</source>
        <translation>这样设置时，有一条命令被拒绝：%1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>What was set otherwise, with all else as in the run</source>
        <translation>哪些设置不同，其余都和这次运行一样</translation>
    </message>
</context>
<context>
    <name>ComparePage</name>
    <message>
        <source>%1, other settings</source>
        <translation>%1，换别的设置</translation>
    </message>
    <message>
        <source>Availability against loss. The larger point is the run as it is now.</source>
        <translation>可用性对比丢失。较大的点是现在的设置。</translation>
    </message>
    <message>
        <source>One run, other settings</source>
        <translation>同一次运行，换别的设置</translation>
    </message>
    <message>
        <source>The same commands were run for each combination of %1; runs of each: %2.</source>
        <translation>对 %1 的每一种组合执行同样的命令，各 %2 次。</translation>
    </message>
    <message>
        <source>records lost, up to %1</source>
        <translation>丢失的消息，最多 %1</translation>
    </message>
    <message>
        <source>seconds without writes, up to %1</source>
        <translation>不能写入的秒数，最多 %1</translation>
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
        <source>&amp;Kill (vanishes)</source>
        <translation>强制终止（直接消失）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Stop (leaves its group)</source>
        <translation>停止（离开它的组）(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Why its last error?</source>
        <translation>为何出现最近的错误(&amp;W)？</translation>
    </message>
    <message>
        <source>; an open transaction begins at %1</source>
        <translation>；未结束的事务始于 %1</translation>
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
        <source>It has stopped.</source>
        <translation>它已停止。</translation>
    </message>
    <message>
        <source>Its partitions</source>
        <translation>它的分区</translation>
    </message>
    <message>
        <source>Its partitions: position of high watermark, lag</source>
        <translation>它的分区：读取位置/高水位，滞后</translation>
    </message>
    <message>
        <source>None: the consumer is not running. Its group shows the lag.</source>
        <translation>无：消费者未运行。延迟量请看它的组。</translation>
    </message>
    <message>
        <source>None: the group has more consumers than partitions.</source>
        <translation>无：组中的消费者比分区多。</translation>
    </message>
    <message>
        <source>None: the group has no coordinator.</source>
        <translation>无：组没有协调者。</translation>
    </message>
    <message>
        <source>None: the group is rebalancing.</source>
        <translation>无：组正在再平衡。</translation>
    </message>
    <message>
        <source>The consumer is gone.</source>
        <translation>这个消费者已经不在了。</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>持有</translation>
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
        <source>records read</source>
        <translation>已读取消息</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已放回</translation>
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
        <source>state</source>
        <translation>状态</translation>
    </message>
</context>
<context>
    <name>ControllerPage</name>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>强制终止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (the process hangs)</source>
        <translation>挂起（进程卡住）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (names who shall lead next)</source>
        <translation>停止（指名接任的领导者）(&amp;S)</translation>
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
        <source>Let it &amp;vote</source>
        <translation>让它投票(&amp;V)</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>启动(&amp;T)</translation>
    </message>
    <message>
        <source>Take it &amp;out</source>
        <translation>移除它(&amp;O)</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>behind</source>
        <translation>落后</translation>
    </message>
    <message>
        <source>directory id</source>
        <translation>目录 id</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>if it died now</source>
        <translation>如果它现在挂掉</translation>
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
        <source>no majority: nothing is decided any more</source>
        <translation>没有过半数：什么都不再决定</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>snapshot up to</source>
        <translation>快照到</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>voter, leads</source>
        <translation>投票者，领导中</translation>
    </message>
</context>
<context>
    <name>Curves</name>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>Elections. Each costs its clients a moment.</source>
        <translation>选举。每一次都让客户端等上片刻。</translation>
    </message>
    <message>
        <source>Half of the batches were answered within this time after their first record.</source>
        <translation>半数批次从第一条消息起，在这段时间内得到响应。</translation>
    </message>
    <message>
        <source>Of a hundred batches one took longer than this to be answered.</source>
        <translation>每一百个批次中，有一个等待响应超过这段时间。</translation>
    </message>
    <message>
        <source>Partitions that refuse writes of acks=all.</source>
        <translation>拒绝 acks=all 写入的分区。</translation>
    </message>
    <message>
        <source>Partitions with fewer replicas in sync than they have. 0 where all is well.</source>
        <translation>同步副本少于全部副本的分区。一切正常时为 0。</translation>
    </message>
    <message>
        <source>Partitions without a leader: nobody can write or read them.</source>
        <translation>没有领导者的分区：无法写入也无法读取。</translation>
    </message>
    <message>
        <source>Records that groups have not committed yet, of all groups together.</source>
        <translation>消费者组尚未提交的消息，所有组合计。</translation>
    </message>
    <message>
        <source>Records that the follower furthest behind does not have yet.</source>
        <translation>滞后最多的追随者还没有的消息。</translation>
    </message>
    <message>
        <source>Replicas that left an ISR. Many of them without a dead broker: followers cannot keep up.</source>
        <translation>离开 ISR 的副本。没有 Broker 故障却有很多：追随者跟不上。</translation>
    </message>
    <message>
        <source>Writes that a broker&apos;s log did not take; each try counts. Those that wait do not.</source>
        <translation>Broker 的日志没有接受的写入；每次尝试都算。等待中的不算。</translation>
    </message>
</context>
<context>
    <name>DemoScripts</name>
    <message numerus="yes">
        <source>%n leader(s) moved.</source>
        <translation>
            <numerusform>%n 个 Leader 已转移。</numerusform>
        </translation>
    </message>
    <message>
        <source>A controlled shutdown moves the leaders first, so producers do not wait for a timeout.</source>
        <translation>受控关闭会先转移 Leader，因此生产者不必等到超时。</translation>
    </message>
    <message>
        <source>A producer retries only records that were not acknowledged.</source>
        <translation>生产者只会重试尚未确认的消息。</translation>
    </message>
    <message>
        <source>A slow follower delays acks=all until it is removed from the ISR.</source>
        <translation>缓慢的 Follower 会拖慢 acks=all，直到它被移出 ISR。</translation>
    </message>
    <message>
        <source>An in-sync replica replaces a dead leader, but only after the session timeout.</source>
        <translation>同步副本会取代失效的 Leader，但要等会话超时之后。</translation>
    </message>
    <message>
        <source>Any record that only broker 0 has will be missing from the new leader&apos;s log.</source>
        <translation>只有 broker 0 才有的消息，都不会出现在新 Leader 的日志中。</translation>
    </message>
    <message>
        <source>Both followers stop.</source>
        <translation>两个 Follower 都停止了。</translation>
    </message>
    <message>
        <source>Broker 0 is killed, and broker 1 starts.</source>
        <translation>Broker 0 被强制终止，broker 1 启动。</translation>
    </message>
    <message>
        <source>Broker 0 is the whole ISR, so it acknowledges records that no other broker has.</source>
        <translation>ISR 只剩 broker 0，因此它确认的消息在其他 broker 上都没有。</translation>
    </message>
    <message>
        <source>Broker 0 returns.</source>
        <translation>Broker 0 回来了。</translation>
    </message>
    <message>
        <source>Broker 1 is out of sync: it does not have the latest records.</source>
        <translation>Broker 1 未同步：它没有最新的消息。</translation>
    </message>
    <message>
        <source>Broker 1 is stopping.</source>
        <translation>Broker 1 正在停止。</translation>
    </message>
    <message>
        <source>Broker 2 begins a controlled shutdown.</source>
        <translation>Broker 2 开始受控关闭。</translation>
    </message>
    <message>
        <source>Broker 2 falls behind, but it is still in the ISR.</source>
        <translation>Broker 2 滞后了，但仍在 ISR 中。</translation>
    </message>
    <message>
        <source>Broker 2 joins the ISR when it has caught up with the leader.</source>
        <translation>Broker 2 追上 Leader 后会加入 ISR。</translation>
    </message>
    <message>
        <source>Broker 2 killed (SIGKILL). Its leaders are unreachable.</source>
        <translation>Broker 2 被强制终止（SIGKILL）。它的 Leader 无法连接。</translation>
    </message>
    <message>
        <source>Broker 2 left the ISR.</source>
        <translation>Broker 2 已离开 ISR。</translation>
    </message>
    <message>
        <source>Broker 2 stopped. Two replicas are in sync.</source>
        <translation>Broker 2 已停止。两个副本保持同步。</translation>
    </message>
    <message numerus="yes">
        <source>Choice 1, stay offline: %n write(s) waiting, acked records lost: %1.</source>
        <translation>
            <numerusform>选择一，保持离线：%n 次写入等待中，已确认消息丢失 %1 条。</numerusform>
        </translation>
    </message>
    <message>
        <source>Choice 2 is an unclean election. This time, continue to wait for broker 0 instead.</source>
        <translation>选择二是 Unclean 选举。这一次请继续，改为等待 broker 0。</translation>
    </message>
    <message>
        <source>Choice 2 is an unclean election: broker 1 leads without the latest records. Continue to see it.</source>
        <translation>选择二是 Unclean 选举：broker 1 在缺少最新消息的情况下成为 Leader。请继续观看。</translation>
    </message>
    <message>
        <source>Choice 2: broker 1 is elected.</source>
        <translation>选择二：broker 1 当选。</translation>
    </message>
    <message>
        <source>Controlled shutdown</source>
        <translation>受控关闭</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, min.insync.replicas=1, one producer with acks=all. Your cluster is kept.</source>
        <translation>演示集群：3 个 broker，min.insync.replicas=1，一个 acks=all 的生产者。你的集群会保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, producers with acks=all (no retries) and acks=1. Your cluster is kept.</source>
        <translation>演示集群：3 个 broker，生产者分别使用 acks=all（不重试）和 acks=1。你的集群会保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replica.lag.time.max.ms=%1, producers with acks=all and acks=1. Your cluster is kept.</source>
        <translation>演示集群：3 个 broker，replica.lag.time.max.ms=%1，生产者分别使用 acks=all 和 acks=1。你的集群会保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replication factor 3, one producer with acks=all. Your cluster is kept.</source>
        <translation>演示集群：3 个 broker，副本因子 3，一个 acks=all 的生产者。你的集群会保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replication factor 3. Broker 0 is the leader. Your cluster is kept.</source>
        <translation>演示集群：3 个 broker，副本因子 3。Broker 0 是 Leader。你的集群会保留。</translation>
    </message>
    <message>
        <source>Demo: a broker dies, and its leaders move</source>
        <translation>演示：broker 失效，它的 Leader 转移</translation>
    </message>
    <message>
        <source>Demo: a slow follower leaves the ISR and joins it again</source>
        <translation>演示：缓慢的 Follower 离开 ISR 后再加入</translation>
    </message>
    <message>
        <source>Demo: acks=all is rejected while acks=1 is accepted</source>
        <translation>演示：acks=all 被拒绝，acks=1 被接受</translation>
    </message>
    <message>
        <source>Demo: stay offline, or lose records</source>
        <translation>演示：保持离线，或丢失消息</translation>
    </message>
    <message>
        <source>Demo: which producers lose records when the leader dies</source>
        <translation>演示：Leader 失效时，哪些生产者会丢失消息</translation>
    </message>
    <message>
        <source>Every record is replicated within milliseconds.</source>
        <translation>每条消息都在几毫秒内完成复制。</translation>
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
        <source>Follower lag: broker 2 follows both partitions.</source>
        <translation>Follower 滞后：broker 2 是两个分区的 Follower。</translation>
    </message>
    <message>
        <source>Followers that keep up</source>
        <translation>跟得上的 Follower</translation>
    </message>
    <message>
        <source>Followers that lag</source>
        <translation>滞后的 Follower</translation>
    </message>
    <message>
        <source>It asks the controller to move its leaders before it stops.</source>
        <translation>它在停止前请控制器转移它的 Leader。</translation>
    </message>
    <message>
        <source>It elects the first in-sync replica in each replica list. Watch the crowns.</source>
        <translation>它会选出每个副本列表中的第一个同步副本。请看皇冠。</translation>
    </message>
    <message>
        <source>It has every acknowledged record, and leads again.</source>
        <translation>它有每一条已确认的消息，再次成为 Leader。</translation>
    </message>
    <message>
        <source>It has lagged for more than %1 s (replica.lag.time.max.ms).</source>
        <translation>它已滞后超过 %1 秒（replica.lag.time.max.ms）。</translation>
    </message>
    <message>
        <source>Kill (SIGKILL)</source>
        <translation>强制终止（SIGKILL）</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>Leader failover</source>
        <translation>Leader 故障转移</translation>
    </message>
    <message>
        <source>Leader failover: each broker leads two partitions.</source>
        <translation>Leader 故障转移：每个 broker 是两个分区的 Leader。</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Min ISR: three replicas are in sync, and min.insync.replicas=%1.</source>
        <translation>最小 ISR：三个副本保持同步，min.insync.replicas=%1。</translation>
    </message>
    <message>
        <source>New records exist only on the leader. acks=1 is acknowledged, and acks=all waits.</source>
        <translation>新消息只存在于 Leader 上。acks=1 得到确认，acks=all 则在等待。</translation>
    </message>
    <message>
        <source>Only acks=all waits until the followers have a record, so only acks=all survives the loss of the leader.</source>
        <translation>只有 acks=all 会等到 Follower 也有这条消息，所以只有 acks=all 经得起 Leader 失效。</translation>
    </message>
    <message>
        <source>Only the leader is in sync.</source>
        <translation>只有 Leader 是同步的。</translation>
    </message>
    <message>
        <source>Only the leader will be in sync, and min.insync.replicas=%1. Watch the two producers.</source>
        <translation>将只剩 Leader 是同步的，而 min.insync.replicas=%1。请看两个生产者。</translation>
    </message>
    <message>
        <source>Paused: a follower is about to become the leader.</source>
        <translation>已暂停：一个 Follower 即将成为 Leader。</translation>
    </message>
    <message>
        <source>Paused: broker 1 is about to leave the ISR.</source>
        <translation>已暂停：broker 1 即将离开 ISR。</translation>
    </message>
    <message>
        <source>Paused: broker 2 is about to leave the ISR.</source>
        <translation>已暂停：broker 2 即将离开 ISR。</translation>
    </message>
    <message>
        <source>Paused: the controller is about to replace broker 2&apos;s leaders.</source>
        <translation>已暂停：控制器即将更换 broker 2 上的 Leader。</translation>
    </message>
    <message numerus="yes">
        <source>Result: %n leader(s) moved. Writes waited %1. Acked records lost: %2.</source>
        <translation>
            <numerusform>结果：%n 个 Leader 已转移。写入等待了 %1。已确认消息丢失 %2 条。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Result: %n record(s) lost: %1 with acks=0, %2 with acks=1, %3 with acks=all.</source>
        <translation>
            <numerusform>结果：丢失 %n 条消息：acks=0 有 %1 条，acks=1 有 %2 条，acks=all 有 %3 条。</numerusform>
        </translation>
    </message>
    <message>
        <source>Result: acks=all had %1 writes rejected and %2 accepted. acks=1 had %3 accepted.</source>
        <translation>结果：acks=all 有 %1 次写入被拒绝、%2 次被接受。acks=1 有 %3 次被接受。</translation>
    </message>
    <message>
        <source>Result: acks=all writes waited %1 for broker 2. Acked records lost: %2.</source>
        <translation>结果：acks=all 的写入为 broker 2 等待了 %1。已确认消息丢失 %2 条。</translation>
    </message>
    <message numerus="yes">
        <source>Result: staying offline lost %1. The unclean election lost %n acked record(s).</source>
        <translation>
            <numerusform>结果：保持离线丢失 %1 条。Unclean 选举丢失 %n 条已确认的消息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Result: waiting for broker 0 lost %n acked record(s).</source>
        <translation>
            <numerusform>结果：等待 broker 0，丢失 %n 条已确认的消息。</numerusform>
        </translation>
    </message>
    <message>
        <source>That is enough for both producers.</source>
        <translation>这对两个生产者都足够。</translation>
    </message>
    <message>
        <source>The controller notices only when the session times out (broker.session.timeout.ms). Writes wait.</source>
        <translation>控制器要等到会话超时（broker.session.timeout.ms）才会察觉。写入只能等待。</translation>
    </message>
    <message>
        <source>The controller waits for its session to time out.</source>
        <translation>控制器正在等待它的会话超时。</translation>
    </message>
    <message>
        <source>The followers keep up.</source>
        <translation>Follower 跟得上。</translation>
    </message>
    <message>
        <source>The followers stop fetching.</source>
        <translation>Follower 停止拉取。</translation>
    </message>
    <message>
        <source>The lag is removed.</source>
        <translation>滞后已解除。</translation>
    </message>
    <message>
        <source>The leader checks min.insync.replicas for acks=all only.</source>
        <translation>Leader 只对 acks=all 检查 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The leader is killed.</source>
        <translation>Leader 被强制终止。</translation>
    </message>
    <message>
        <source>The new leader takes over.</source>
        <translation>新 Leader 接手。</translation>
    </message>
    <message>
        <source>The partition is offline.</source>
        <translation>分区已离线。</translation>
    </message>
    <message>
        <source>The producer refreshes its metadata and sends to the new leaders.</source>
        <translation>生产者更新元数据，改送到新的 Leader。</translation>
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
        <source>Unclean election: three replicas are in sync.</source>
        <translation>Unclean 选举：三个副本保持同步。</translation>
    </message>
    <message>
        <source>Under min ISR, acks=all gets NOT_ENOUGH_REPLICAS, while acks=1 keeps writing to a single replica.</source>
        <translation>低于最小 ISR 时，acks=all 会收到 NOT_ENOUGH_REPLICAS，acks=1 则继续写入单一副本。</translation>
    </message>
    <message>
        <source>Waiting for the last in-sync replica</source>
        <translation>等待最后一个同步副本</translation>
    </message>
    <message>
        <source>When no in-sync replica is left, you choose between an outage and data loss.</source>
        <translation>没有任何同步副本时，只能在服务中断与数据丢失之间二选一。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1, acks=all can be acknowledged by a single replica.</source>
        <translation>min.insync.replicas=1 时，acks=all 可能只由单一副本确认。</translation>
    </message>
    <message>
        <source>Writes resume, on a log without the records that only broker 0 has.</source>
        <translation>写入恢复了，但日志中没有只存在于 broker 0 的消息。</translation>
    </message>
    <message>
        <source>acks 0 / 1 / all: three producers write to one partition.</source>
        <translation>acks 0 / 1 / all：三个生产者写入同一个分区。</translation>
    </message>
    <message>
        <source>acks=0 and acks=1 lose nothing only if the followers happen to be caught up.</source>
        <translation>只有在 Follower 刚好已追上时，acks=0 和 acks=1 才不会丢失消息。</translation>
    </message>
    <message>
        <source>acks=all no longer waits for it, and the stalled writes are acknowledged.</source>
        <translation>acks=all 不再等它，停滞的写入得到确认。</translation>
    </message>
    <message>
        <source>acks=all waits for every in-sync replica, so those writes stall. acks=1 does not wait.</source>
        <translation>acks=all 要等每个同步副本，所以这些写入停滞了。acks=1 不必等。</translation>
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
        <source>It has no fault.</source>
        <translation>它没有故障。</translation>
    </message>
    <message>
        <source>It is cut; heal it.</source>
        <translation>它已被切断；请修复它。</translation>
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
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>How partitions are shared out</source>
        <translation>分区怎么分配</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>Leads __consumer_offsets-%1</source>
        <translation>__consumer_offsets-%1 的领导者</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>没有协调者</translation>
    </message>
    <message>
        <source>Records that members of a share group have and have not answered for</source>
        <translation>共享组的成员们拿着、还没有回复结果的消息</translation>
    </message>
    <message>
        <source>Records up to the high watermark not yet committed</source>
        <translation>到高水位为止，还没提交的消息</translation>
    </message>
    <message>
        <source>Rises with each rebalance</source>
        <translation>每次再均衡就加一</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>The broker that leads the group&apos;s partition of __consumer_offsets</source>
        <translation>组所属的 __consumer_offsets 分区的领导者 broker</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Who shares out, and what: in a classic group a member, in a consumer group its coordinator, in a streams group the coordinator shares tasks out</source>
        <translation>由谁分配、分配什么：classic 组由一个成员分配，consumer 组由协调者分配，streams 组由协调者分配任务</translation>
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
        <source>Go to the &amp;coordinator</source>
        <translation>转到协调器(&amp;C)</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>Members and what they own</source>
        <translation>成员与它们拥有的分区</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>没有协调者</translation>
    </message>
    <message>
        <source>No coordinator is available.</source>
        <translation>没有可用的协调器。</translation>
    </message>
    <message>
        <source>There is no such group now.</source>
        <translation>现在没有这个组。</translation>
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
        <source>coordinator</source>
        <translation>协调器</translation>
    </message>
    <message>
        <source>copies of %1</source>
        <translation>%1 的副本</translation>
    </message>
    <message>
        <source>generation</source>
        <translation>世代</translation>
    </message>
    <message>
        <source>held by members</source>
        <translation>成员持有</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>none available</source>
        <translation>没有可用的</translation>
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
        <source>prepares %1</source>
        <translation>正在准备 %1</translation>
    </message>
    <message>
        <source>share group: its members take records of the same partitions</source>
        <translation>共享组：成员从同样的分区取消息</translation>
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
        <source>tasks %1</source>
        <translation>任务 %1</translation>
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
        <source>waits for %1</source>
        <translation>等待 %1</translation>
    </message>
</context>
<context>
    <name>Help</name>
    <message>
        <source>A Kafka cluster in a window. Brokers, partitions, leaders and in-sync replicas, drawn live; break them by clicking and see what becomes of each record.

Its rules are those of Apache Kafka 4.4 (KRaft) unless another preset is chosen. Apache Kafka is a trademark of the Apache Software Foundation; this program is not a part of it.</source>
        <translation>窗口里的 Kafka 集群。实时画出 broker、分区、领导者与同步副本；点一下就能弄坏它们，看看每条消息会怎样。

除非另选版本预设，规则就是 Apache Kafka 4.4（KRaft）的规则。Apache Kafka 是 Apache 软件基金会的商标；本程序并非其一部分。</translation>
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
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>Keys without Ctrl do nothing while text is typed. Page Down and Page Up scroll in tables and text, except in full screen, where they always belong to the speaker.</source>
        <translation>输入文字时，不含 Ctrl 的按键不起作用。Page Down 与 Page Up 在表格与文字里用来滚动；全屏时则一律属于讲者。</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>Words in the picture</source>
        <translation>图中的词语</translation>
    </message>
</context>
<context>
    <name>IfDiedPartitionModel</name>
    <message>
        <source>%1 acknowledged lost</source>
        <translation>丢失 %1 条已确认消息</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Unclean off</source>
        <translation>不洁选举关</translation>
    </message>
    <message>
        <source>Unclean on</source>
        <translation>不洁选举开</translation>
    </message>
    <message>
        <source>at min ISR: one more loss refuses writes</source>
        <translation>刚好等于最小 ISR：再少一个就拒绝写入</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
</context>
<context>
    <name>LedgerModel</name>
    <message>
        <source>Acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Acknowledged, and no longer in the leader&apos;s log</source>
        <translation>已确认，但已不在领导者的日志里</translation>
    </message>
    <message>
        <source>Acknowledged, lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Extra copies in the log</source>
        <translation>日志里多出来的份数</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Failed, yet kept</source>
        <translation>未确认却留存</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>发送中</translation>
    </message>
    <message>
        <source>In the log behind records that were made after them</source>
        <translation>在日志里排在比它们晚产生的消息后面</translation>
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
        <source>Never acknowledged, lost</source>
        <translation>未经确认而丢失</translation>
    </message>
    <message>
        <source>Not known: its records have no sequences (enable.idempotence=false)</source>
        <translation>未知：它的消息没有序号（enable.idempotence=false）</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>次序错乱</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Records handed to send()</source>
        <translation>交给 send() 的消息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Sent with acks=0, and not in the leader&apos;s log</source>
        <translation>以 acks=0 发出，而领导者的日志里没有</translation>
    </message>
    <message>
        <source>Sent with acks=0: nobody says what became of them</source>
        <translation>以 acks=0 发出：没有人会说它们后来怎么了</translation>
    </message>
    <message>
        <source>Sent, and not yet answered</source>
        <translation>已发送，还没有响应</translation>
    </message>
    <message>
        <source>Stopped; its ledger stays</source>
        <translation>已停止；它的账本会保留</translation>
    </message>
    <message>
        <source>The producer was told they are written</source>
        <translation>已告诉生产者写入成功</translation>
    </message>
    <message>
        <source>The producer was told they failed</source>
        <translation>已告诉生产者失败</translation>
    </message>
    <message>
        <source>Told failed, or never told, and in the log all the same</source>
        <translation>告知失败或从未告知，却仍在日志里</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
</context>
<context>
    <name>LessonLibrary</name>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 is too large for a lesson.</source>
        <translation>%1 太大，不会是课程。</translation>
    </message>
</context>
<context>
    <name>LessonResults</name>
    <message>
        <source>%1, yours</source>
        <translation>%1（你的）</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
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
        <source>refused</source>
        <translation>被拒绝</translation>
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
        <translation>两边都切断(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Heal every link</source>
        <translation>修复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>Both directions</source>
        <translation>两个方向</translation>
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
        <translation>纪元</translation>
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
        <source>The election that left them out; click to see why</source>
        <translation>把它们漏掉的那次选举；点一下看原因</translation>
    </message>
    <message>
        <source>The leader epoch they were written under</source>
        <translation>写入时的领导者纪元</translation>
    </message>
    <message>
        <source>The leader that acknowledged them</source>
        <translation>确认它们的领导者</translation>
    </message>
    <message>
        <source>Where they stood in the log</source>
        <translation>原先在日志里的位置</translation>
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
        <source>Read</source>
        <translation>已读取</translation>
    </message>
    <message>
        <source>Records read</source>
        <translation>已读取的消息</translation>
    </message>
    <message>
        <source>Records that a member of a share group has and has not answered for</source>
        <translation>共享组的成员拿着、还没有回复结果的消息</translation>
    </message>
    <message>
        <source>Records up to the high watermark not yet read</source>
        <translation>到高水位为止，还没读取的消息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>What the group gave it</source>
        <translation>组分配给它的</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>无：空闲</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message numerus="yes">
        <source>%1 joined the ISR of %n partition(s).</source>
        <translation>
            <numerusform>%1 已加入 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 killed (SIGKILL).</source>
        <translation>%1 被强制终止（SIGKILL）。</translation>
    </message>
    <message numerus="yes">
        <source>%1 left the ISR of %n partition(s).</source>
        <translation>
            <numerusform>%1 已离开 %n 个分区的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>%1 在 broker %2</translation>
    </message>
    <message>
        <source>%1 paused (SIGSTOP).</source>
        <translation>%1 已暂停（SIGSTOP）。</translation>
    </message>
    <message>
        <source>%1 running.</source>
        <translation>%1 运行中。</translation>
    </message>
    <message>
        <source>%1 starting.</source>
        <translation>%1 正在启动。</translation>
    </message>
    <message>
        <source>%1 stopped.</source>
        <translation>%1 已停止。</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 个 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) elected.</source>
        <translation>
            <numerusform>已选出 %n 个 Leader。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable.</source>
        <translation>
            <numerusform>%n 个 Leader 无法连接。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>另外 %n 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s): %1.</source>
        <translation>
            <numerusform>%n 个新 Leader：%1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 个分区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline.</source>
        <translation>
            <numerusform>%n 个分区离线。</numerusform>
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
        <source>%n record(s) lost.</source>
        <translation>
            <numerusform>丢失 %n 条消息。</numerusform>
        </translation>
    </message>
    <message>
        <source>A follower joins the ISR when it has caught up with the leader.</source>
        <translation>Follower 追上 Leader 后会加入 ISR。</translation>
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
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Brokers %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>Its session timed out after %1.</source>
        <translation>它的会话在 %1后超时。</translation>
    </message>
    <message>
        <source>No brokers are known yet.</source>
        <translation>尚未得知任何 broker。</translation>
    </message>
    <message>
        <source>No leader is elected until the broker&apos;s session times out.</source>
        <translation>在 broker 的会话超时之前，不会选出 Leader。</translation>
    </message>
    <message>
        <source>No replica that has every committed record is running.</source>
        <translation>拥有所有已提交消息的副本都没有在运行。</translation>
    </message>
    <message>
        <source>Preferred election: the first replica in the replica list leads again.</source>
        <translation>优先副本选举：副本列表中的第一个副本再次成为 Leader。</translation>
    </message>
    <message>
        <source>Producers with acks=all get NOT_ENOUGH_REPLICAS.</source>
        <translation>使用 acks=all 的生产者会收到 NOT_ENOUGH_REPLICAS。</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>第 %1 步，共 %2 步：%3</translation>
    </message>
    <message>
        <source>The ISR and the ELR were empty, so the last known leader was elected.</source>
        <translation>ISR 和 ELR 都是空的，因此选出最后已知的 Leader。</translation>
    </message>
    <message>
        <source>The ISR was empty, so an eligible leader replica (ELR) was elected.</source>
        <translation>ISR 是空的，因此选出合格的 Leader 副本（ELR）。</translation>
    </message>
    <message>
        <source>The first in-sync replica in each replica list was elected.</source>
        <translation>每个副本列表中的第一个同步副本当选。</translation>
    </message>
    <message>
        <source>The reassignment removed the old leader, so the first in-sync replica of the new list was elected.</source>
        <translation>重新分配移除了旧 Leader，因此新列表中的第一个同步副本当选。</translation>
    </message>
    <message>
        <source>There are no topics.</source>
        <translation>没有任何主题。</translation>
    </message>
    <message>
        <source>Unclean election: no in-sync replica was running, so an out-of-sync replica was elected.</source>
        <translation>Unclean 选举：没有同步副本在运行，因此选出未同步的副本。</translation>
    </message>
</context>
<context>
    <name>NumbersBeside</name>
    <message>
        <source>Consumer</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>确认后丢失</translation>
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
        <source>lag</source>
        <translation>滞后</translation>
    </message>
    <message>
        <source>records read</source>
        <translation>已读取消息</translation>
    </message>
</context>
<context>
    <name>PacketPage</name>
    <message>
        <source>&amp;Drop it</source>
        <translation>丢弃它(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Hold it back for 1 s</source>
        <translation>扣住 1 秒(&amp;H)</translation>
    </message>
    <message>
        <source>Fields of the message</source>
        <translation>数据包的字段</translation>
    </message>
    <message>
        <source>It has arrived already.</source>
        <translation>它已经到了。</translation>
    </message>
    <message>
        <source>It is not on its way any more.</source>
        <translation>它已不在路上。</translation>
    </message>
    <message>
        <source>It stands at a cut.</source>
        <translation>它停在切断的地方。</translation>
    </message>
    <message>
        <source>Its fields</source>
        <translation>它的字段</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>数据包 %1</translation>
    </message>
    <message>
        <source>arrived</source>
        <translation>已到达</translation>
    </message>
    <message>
        <source>arrived, or lost</source>
        <translation>已到达，或已丢失</translation>
    </message>
    <message>
        <source>arrives</source>
        <translation>到达</translation>
    </message>
    <message>
        <source>error code</source>
        <translation>错误码</translation>
    </message>
    <message>
        <source>from</source>
        <translation>来自</translation>
    </message>
    <message>
        <source>held at a cut</source>
        <translation>卡在切断的地方</translation>
    </message>
    <message>
        <source>never, while cut</source>
        <translation>切断期间永远到不了</translation>
    </message>
    <message>
        <source>on its way</source>
        <translation>在路上</translation>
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
        <translation>去往</translation>
    </message>
</context>
<context>
    <name>PartitionModel</name>
    <message>
        <source>Acknowledged records lost if its leader died now</source>
        <translation>领导者若现在挂掉，会丢失的已确认消息</translation>
    </message>
    <message>
        <source>Consumers read up to here</source>
        <translation>消费者读到这里为止</translation>
    </message>
    <message>
        <source>Eligible leader replicas: out of the ISR, but with everything below the high watermark</source>
        <translation>合格领导者副本：不在 ISR 中，但高水位以下的一条不缺</translation>
    </message>
    <message>
        <source>Elr</source>
        <translation>Elr</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>High watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>In-sync replicas</source>
        <translation>同步副本</translation>
    </message>
    <message>
        <source>Isr</source>
        <translation>Isr</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Leader epoch: rises with each new leader</source>
        <translation>领导者纪元：每换一次领导者就加一</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日志末端</translation>
    </message>
    <message>
        <source>Log end offset of the leader</source>
        <translation>领导者的日志末端位移</translation>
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
        <source>Preferred is broker %1</source>
        <translation>首选的是 broker %1</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>The broker that leads it now</source>
        <translation>现在担任领导者的 broker</translation>
    </message>
    <message>
        <source>Where its replicas are placed, whether they live or not; the first is preferred</source>
        <translation>副本放在哪里，不论死活；第一个是首选领导者</translation>
    </message>
    <message>
        <source>Would lose</source>
        <translation>会丢失</translation>
    </message>
    <message>
        <source>min.insync.replicas</source>
        <translation>min.insync.replicas</translation>
    </message>
</context>
<context>
    <name>PartitionPage</name>
    <message>
        <source>%1 acknowledged</source>
        <translation>已确认 %1 条</translation>
    </message>
    <message>
        <source>%1: a transaction is open</source>
        <translation>%1：有进行中的事务</translation>
    </message>
    <message numerus="yes">
        <source>%n copies in rack %1</source>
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
        <translation>选举首选领导者(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即强制终止领导者(&amp;K)</translation>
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
        <source>&amp;Why is it so?</source>
        <translation>为什么会这样？(&amp;W)</translation>
    </message>
    <message>
        <source>Elect &amp;uncleanly</source>
        <translation>不洁选举(&amp;U)</translation>
    </message>
    <message>
        <source>Elr</source>
        <translation>Elr</translation>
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
        <source>The partition is gone.</source>
        <translation>这个分区已经不在了。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主题 %1</translation>
    </message>
    <message>
        <source>What happened to it</source>
        <translation>发生过什么</translation>
    </message>
    <message>
        <source>adding</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>broker %1: leader %2, Isr %3</source>
        <translation>broker %1：领导者 %2，Isr %3</translation>
    </message>
    <message>
        <source>elected uncleanly</source>
        <translation>经不洁选举选出</translation>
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
        <source>last stable offset</source>
        <translation>last stable offset</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>领导者纪元</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
    </message>
    <message>
        <source>lost if the leader died now</source>
        <translation>领导者若现在挂掉会丢失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>partition epoch</source>
        <translation>分区纪元</translation>
    </message>
    <message>
        <source>preferred</source>
        <translation>首选领导者</translation>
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
        <source>taken by compaction</source>
        <translation>被压缩拿走的消息</translation>
    </message>
    <message>
        <source>told otherwise by</source>
        <translation>说法不同的</translation>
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
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Why its last error?</source>
        <translation>为何出现最近的错误(&amp;W)？</translation>
    </message>
    <message>
        <source>It has stopped; its ledger stays.</source>
        <translation>它已停止；它的账本会保留。</translation>
    </message>
    <message>
        <source>Nothing is changed.</source>
        <translation>没有任何更改。</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生产者 %1</translation>
    </message>
    <message>
        <source>See the same with acks=&amp;all</source>
        <translation>看看 acks=all 会怎样(&amp;A)</translation>
    </message>
    <message>
        <source>Settings, from the next batch on</source>
        <translation>设置，从下一个批次起生效</translation>
    </message>
    <message>
        <source>The producer is gone.</source>
        <translation>这个生产者已经不在了。</translation>
    </message>
    <message>
        <source>Why were records &amp;lost?</source>
        <translation>消息为何丢失(&amp;L)？</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acks of its requests</source>
        <translation>请求的 acks</translation>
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
        <source>failed, yet kept</source>
        <translation>未确认却留存</translation>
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
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>of them lost</source>
        <translation>其中丢失</translation>
    </message>
    <message>
        <source>open since %1</source>
        <translation>自 %1 起进行中</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>次序错乱</translation>
    </message>
    <message>
        <source>record size</source>
        <translation>消息大小</translation>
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
        <source>yes, as far as was seen</source>
        <translation>是，就所见而言</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>Let this cluster be changed</source>
        <translation>允许更改这个集群</translation>
    </message>
    <message>
        <source>What you do in this window will happen to the real cluster.
Type its name to go on: %1</source>
        <translation>你在这个窗口所做的，会发生在真实的集群上。
要继续，请输入它的名称：%1</translation>
    </message>
</context>
<context>
    <name>RecordPage</name>
    <message>
        <source>%1, offset %2</source>
        <translation>%1，位移 %2</translation>
    </message>
    <message>
        <source>&amp;Why is it lost?</source>
        <translation>它为何丢失(&amp;W)？</translation>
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
        <source>The replica is gone.</source>
        <translation>这个副本已经不在了。</translation>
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
        <source>another record, epoch %1</source>
        <translation>是另一条消息，纪元 %1</translation>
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
        <source>divergent</source>
        <translation>分叉</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>领导者纪元</translation>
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
        <source>not in this log (any more)</source>
        <translation>（已）不在这份日志里</translation>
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
        <source>zoom in to see it</source>
        <translation>放大才看得到</translation>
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
        <source>A leader does not fetch.</source>
        <translation>领导者不拉取。</translation>
    </message>
    <message>
        <source>Broker %1 has no replica of this partition any more.</source>
        <translation>Broker %1 已没有这个分区的副本。</translation>
    </message>
    <message>
        <source>Faults of its fetcher</source>
        <translation>拉取的故障</translation>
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
        <source>It is frozen.</source>
        <translation>它已冻结。</translation>
    </message>
    <message>
        <source>It is not frozen.</source>
        <translation>它没有冻结。</translation>
    </message>
    <message>
        <source>Leader epochs of its log</source>
        <translation>日志里的领导者纪元</translation>
    </message>
    <message>
        <source>Open &amp;log</source>
        <translation>打开日志(&amp;L)</translation>
    </message>
    <message>
        <source>behind the leader</source>
        <translation>滞后领导者</translation>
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
        <source>divergent from</source>
        <translation>分叉起点</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>follower, in sync</source>
        <translation>追随者，同步</translation>
    </message>
    <message>
        <source>follower, out of sync</source>
        <translation>追随者，未同步</translation>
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
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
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
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>size of the log</source>
        <translation>日志大小</translation>
    </message>
    <message>
        <source>slow: wait before each fetch</source>
        <translation>减慢：每次拉取前先等</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
</context>
<context>
    <name>Shot</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>%1: a picture ends in .png or .svg.</source>
        <translation>%1：图片的文件名要以 .png 或 .svg 结尾。</translation>
    </message>
    <message>
        <source>A picture is at least 200x150 and at most 16384x16384; %1x%2 is not.</source>
        <translation>图片最小 200x150，最大 16384x16384；%1x%2 不在范围内。</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1 µs</translation>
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
</context>
<context>
    <name>Things</name>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Consumer of group %1</source>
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
        <source>Record %1 of %2</source>
        <translation>%2 的消息 %1</translation>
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
        <translation>没有领导者的分区</translation>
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
        <source>Settings of the topic itself</source>
        <translation>主题自己的设置</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>不洁选举</translation>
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
</context>
<context>
    <name>TopicPage</name>
    <message>
        <source>&amp;Delete topic</source>
        <translation>删除主题(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leaders</source>
        <translation>选举首选领导者(&amp;E)</translation>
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
        <source>On: any live replica may lead when no in-sync one is alive; acknowledged records may be lost</source>
        <translation>开：没有存活的同步副本时，任何存活的副本都可担任领导者；已确认的消息可能丢失</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>设置</translation>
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
        <source>Acknowledged records that the new leaders would not have, with unclean leader election off</source>
        <translation>不洁领导者选举关闭时，新领导者所缺少的已确认消息</translation>
    </message>
    <message>
        <source>Acknowledged, lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>数据时间</translation>
    </message>
    <message>
        <source>Found by letting it die in a copy of the cluster and running that</source>
        <translation>在集群的一份拷贝里让它挂掉，再运行下去而得</translation>
    </message>
    <message>
        <source>How old the copy is</source>
        <translation>这份拷贝有多旧</translation>
    </message>
    <message>
        <source>If it died now</source>
        <translation>如果现在挂掉</translation>
    </message>
    <message>
        <source>No process of it runs: nothing more would happen.</source>
        <translation>它没有进程在运行：不会再发生什么。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Partitions still led, but below min.insync.replicas, and not yet so</source>
        <translation>仍有领导者、但低于 min.insync.replicas 的分区，现在还不是如此</translation>
    </message>
    <message>
        <source>Partitions without a leader, with unclean leader election off</source>
        <translation>不洁领导者选举关闭时没有领导者的分区</translation>
    </message>
    <message>
        <source>The same with unclean.leader.election.enable=true for every topic</source>
        <translation>每个主题都设为 unclean.leader.election.enable=true 时的同一项</translation>
    </message>
    <message>
        <source>Unclean: lost</source>
        <translation>不洁：丢失</translation>
    </message>
    <message>
        <source>Unclean: offline</source>
        <translation>不洁：离线</translation>
    </message>
    <message>
        <source>Under min ISR</source>
        <translation>低于最小 ISR</translation>
    </message>
    <message>
        <source>being found out</source>
        <translation>正在求得</translation>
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
        <source>rack %1</source>
        <translation>机架 %1</translation>
    </message>
</context>
<context>
    <name>core</name>
    <message>
        <source>&quot;cluster&quot; is not a cluster command</source>
        <translation>“cluster”的内容不是创建集群的命令</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is a real client: change its settings where it runs</source>
        <translation>“{0}”是真实客户端：请在它运行的地方更改设置</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is a real client: stop it where it runs</source>
        <translation>“{0}”是真实客户端：请在它运行的地方停止它</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is no address of a broker (expected: HOST:PORT, like localhost:9092)</source>
        <translation>“{0}”不是 broker 的地址（应为 HOST:PORT，例如 localhost:9092）</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; maps no address (expected: TOLD=REACHED, like broker1:9092=localhost:19092)</source>
        <translation>“{0}”没有对应任何地址（应为 自称=实际，例如 broker1:9092=localhost:19092）</translation>
    </message>
    <message>
        <source>1 acknowledged record of {1} is lost</source>
        <translation>{1} 的 1 条已确认消息丢失</translation>
    </message>
    <message>
        <source>1 lost record is back</source>
        <translation>1 条丢失的消息回来了</translation>
    </message>
    <message>
        <source>1 partition goes offline</source>
        <translation>1 个分区离线</translation>
    </message>
    <message>
        <source>1 partition has a leader again</source>
        <translation>1 个分区又有领导者</translation>
    </message>
    <message>
        <source>1 partition has all replicas in sync again</source>
        <translation>1 个分区的副本又全部同步</translation>
    </message>
    <message>
        <source>1 partition refuses writes of acks=all</source>
        <translation>1 个分区拒绝 acks=all 的写入</translation>
    </message>
    <message>
        <source>1 partition takes writes of acks=all again</source>
        <translation>1 个分区又接受 acks=all 的写入</translation>
    </message>
    <message>
        <source>1 record fails no more</source>
        <translation>1 条消息不再失败</translation>
    </message>
    <message>
        <source>1 record is lost</source>
        <translation>1 条消息丢失</translation>
    </message>
    <message>
        <source>1 record is lost all the same</source>
        <translation>仍有 1 条消息丢失</translation>
    </message>
    <message>
        <source>1 record is not lost</source>
        <translation>1 条消息不会丢失</translation>
    </message>
    <message>
        <source>1 record more fails</source>
        <translation>多 1 条消息失败</translation>
    </message>
    <message>
        <source>1 record of {1} is lost</source>
        <translation>{1} 的 1 条消息丢失</translation>
    </message>
    <message>
        <source>A batch lies in one segment of the log: {1} takes at most {9} bytes (segment.bytes of the topic, or log.segment.bytes)</source>
        <translation>一个批次位于单个日志段内：{1} 最多接受 {9} 字节（主题的 segment.bytes，或 log.segment.bytes）</translation>
    </message>
    <message>
        <source>A batch that is not acknowledged within delivery.timeout.ms = {6} of its making fails; meanwhile each try waits for request.timeout.ms = {7}</source>
        <translation>批次创建后 delivery.timeout.ms = {6} 内未获确认即失败；其间每次尝试等待 request.timeout.ms = {7}</translation>
    </message>
    <message>
        <source>A batch that is not acknowledged within request.timeout.ms = {7} of its making fails</source>
        <translation>批次创建后 request.timeout.ms = {7} 内未获确认即失败</translation>
    </message>
    <message>
        <source>A client that adds partitions before it writes (AddPartitionsToTxn), as Kafka&apos;s own do</source>
        <translation>写入前先加入分区（AddPartitionsToTxn）的客户端，Kafka 自己的客户端即是如此</translation>
    </message>
    <message>
        <source>A clock that is right</source>
        <translation>准确的时钟</translation>
    </message>
    <message>
        <source>A delivery.timeout.ms longer than it takes to fence a silent broker ({9}) and to elect a leader</source>
        <translation>比隔离无声的 broker（{9}）再加选出领导者更长的 delivery.timeout.ms</translation>
    </message>
    <message>
        <source>A larger group.max.size, or fewer members</source>
        <translation>较大的 group.max.size，或较少的成员</translation>
    </message>
    <message>
        <source>A larger max.message.bytes of the topic</source>
        <translation>主题较大的 max.message.bytes</translation>
    </message>
    <message>
        <source>A larger segment.bytes of the topic</source>
        <translation>主题较大的 segment.bytes</translation>
    </message>
    <message>
        <source>A longer session.timeout.ms than {6}, or a shorter heartbeat.interval.ms than {8}</source>
        <translation>比 {6} 更长的 session.timeout.ms，或比 {8} 更短的 heartbeat.interval.ms</translation>
    </message>
    <message>
        <source>A longer transaction.timeout.ms, if it was fenced because its transaction took too long</source>
        <translation>较长的 transaction.timeout.ms（若因事务过久而被隔离）</translation>
    </message>
    <message>
        <source>A lower min.insync.replicas than {3}, at the price of fewer copies behind each acknowledgement</source>
        <translation>比 {3} 更低的 min.insync.replicas，代价是每次确认背后的副本更少</translation>
    </message>
    <message>
        <source>A new leader does not know yet how far its partition was committed (KIP-207)</source>
        <translation>新领导者还不知道分区已提交到哪里（KIP-207）</translation>
    </message>
    <message>
        <source>A newer client</source>
        <translation>较新的客户端</translation>
    </message>
    <message>
        <source>A producer id is written to under one epoch: {1} has seen a higher one, so another producer (or a newer life of this one) has taken over</source>
        <translation>一个 producer id 只以一个纪元写入：{1} 已见过更高的纪元，所以另一个生产者（或它自己的新一次启动）已接手</translation>
    </message>
    <message>
        <source>A producer of transactional id {0} is fenced</source>
        <translation>transactional id {0} 的生产者被隔离了</translation>
    </message>
    <message>
        <source>A record as the topic&apos;s settings want it (a compacted topic needs keys)</source>
        <translation>符合主题设置的消息（压实的主题需要键）</translation>
    </message>
    <message>
        <source>A replication factor above 1: broker {0} had the only copy</source>
        <translation>副本因子大于 1：唯一的副本在 broker {0}</translation>
    </message>
    <message>
        <source>A request of {0} to broker {1} is dropped</source>
        <translation>{0} 发往 broker {1} 的请求被丢弃</translation>
    </message>
    <message>
        <source>A request.timeout.ms longer than it takes to fence a silent broker ({9}) and to elect a leader</source>
        <translation>比隔离无声的 broker（{9}）再加选出领导者更长的 request.timeout.ms</translation>
    </message>
    <message>
        <source>A smaller batch.size, or fewer bytes in a record</source>
        <translation>较小的 batch.size，或较小的消息</translation>
    </message>
    <message>
        <source>A strategy that all members name</source>
        <translation>所有成员都列出的策略</translation>
    </message>
    <message>
        <source>Abort the transaction and begin it anew</source>
        <translation>中止事务并重新开始</translation>
    </message>
    <message>
        <source>All faults are taken away</source>
        <translation>所有故障都已解除</translation>
    </message>
    <message>
        <source>All links are healed</source>
        <translation>所有链路都已修复</translation>
    </message>
    <message>
        <source>An answer of broker {1} to {0} is dropped</source>
        <translation>broker {1} 给 {0} 的响应被丢弃</translation>
    </message>
    <message>
        <source>Another consumer has the same group.instance.id and joined later</source>
        <translation>另一个消费者有相同的 group.instance.id，而且较晚加入</translation>
    </message>
    <message>
        <source>Another name</source>
        <translation>另一个名称</translation>
    </message>
    <message>
        <source>Another replica in the ISR with them (min.insync.replicas=2, acks=all): a power loss takes only what one disk had not flushed</source>
        <translation>ISR 中另有一个副本也有它们（min.insync.replicas=2、acks=all）：断电只会带走一块磁盘尚未写入的部分</translation>
    </message>
    <message>
        <source>ApiVersions came a second time, where only a login may come</source>
        <translation>ApiVersions 来了第二次，而这时只能登录</translation>
    </message>
    <message>
        <source>Bring a broker of its ISR or ELR back</source>
        <translation>让它的 ISR 或 ELR 里的一个 broker 回来</translation>
    </message>
    <message>
        <source>Bring back a broker with an in-sync replica of {5}</source>
        <translation>让有 {5} 同步副本的 broker 恢复</translation>
    </message>
    <message>
        <source>Bring back who does not fetch: a member of the ISR that hangs holds up acks=all until it leaves the ISR</source>
        <translation>让不再拉取的成员恢复：ISR 中卡住的成员会拖住 acks=all，直到它离开 ISR</translation>
    </message>
    <message>
        <source>Bring broker {3} back, or let another one be elected</source>
        <translation>让 broker {3} 回来，或让另一个被选上</translation>
    </message>
    <message>
        <source>Bring broker(s) {6} back: once in sync, the ISR is large enough</source>
        <translation>让 broker {6} 回来：重新同步后，ISR 就够大了</translation>
    </message>
    <message>
        <source>Bring broker(s) {8} back</source>
        <translation>让 broker {8} 恢复</translation>
    </message>
    <message>
        <source>Bring broker(s) {8} back: once in sync, the ISR is large enough</source>
        <translation>让 broker {8} 恢复：重新同步后，ISR 就够大</translation>
    </message>
    <message>
        <source>Broker state</source>
        <translation>Broker 状态</translation>
    </message>
    <message>
        <source>Broker {0} coordinates the transactions of {1} transactional id(s) now</source>
        <translation>Broker {0} 现在协调 {1} 个 transactional id 的事务</translation>
    </message>
    <message>
        <source>Broker {0} goes on</source>
        <translation>Broker {0} 继续运行</translation>
    </message>
    <message>
        <source>Broker {0} had them, and holds no replica of {1} any more</source>
        <translation>broker {0} 曾有它们，现在已不持有 {1} 的副本</translation>
    </message>
    <message>
        <source>Broker {0} has just become leader of {5} and reads the groups from there before it answers</source>
        <translation>broker {0} 刚成为 {5} 的领导者，先从那里读入消费者组再响应</translation>
    </message>
    <message>
        <source>Broker {0} has stopped</source>
        <translation>Broker {0} 已停止</translation>
    </message>
    <message>
        <source>Broker {0} has them on its disk; its process is {2}, and when it returns it cuts them off to follow the leader of epoch {3}</source>
        <translation>broker {0} 的磁盘上有它们；它的进程状态是 {2}，回来后会截断它们以追随纪元 {3} 的领导者</translation>
    </message>
    <message>
        <source>Broker {0} has them, and leads {1} again: they are back</source>
        <translation>broker {0} 有它们，又担任 {1} 的领导者：它们回来了</translation>
    </message>
    <message>
        <source>Broker {0} is paused</source>
        <translation>Broker {0} 被挂起</translation>
    </message>
    <message>
        <source>Broker {0} is ready as the controller: it has read the state of {1} partition(s)</source>
        <translation>broker {0} 可以当控制器了：它读完了 {1} 个分区的状态</translation>
    </message>
    <message>
        <source>Broker {0} is shutting down</source>
        <translation>Broker {0} 正在关闭</translation>
    </message>
    <message>
        <source>Broker {0} is starting</source>
        <translation>Broker {0} 正在启动</translation>
    </message>
    <message>
        <source>Broker {0} is the controller no more, epoch {1}</source>
        <translation>broker {0} 不再是控制器，纪元 {1}</translation>
    </message>
    <message>
        <source>Broker {0} is up</source>
        <translation>Broker {0} 开始运行</translation>
    </message>
    <message>
        <source>Broker {0} refuses what broker {1} has decided</source>
        <translation>broker {0} 拒绝 broker {1} 的决定</translation>
    </message>
    <message>
        <source>Broker {0} registered</source>
        <translation>Broker {0} 已注册</translation>
    </message>
    <message>
        <source>Broker {0} still has them in its log; it cuts them off when it follows the leader of epoch {3}</source>
        <translation>broker {0} 的日志里仍有它们；追随纪元 {3} 的领导者时会截断</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: ISR and ELR were empty, and it was the last known leader</source>
        <translation>选了 broker {0}：ISR 与 ELR 都是空的，而它是最后已知的领导者</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: no member of the ISR ({2}) or the ELR ({3}) was alive, and it was the first of Replicas {1} that was</source>
        <translation>选了 broker {0}：ISR（{2}）与 ELR（{3}）的成员都不在运行，而它是 Replicas {1} 中第一个在运行的</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: of Replicas {1} the first that was alive and in the ISR {2}</source>
        <translation>选了 broker {0}：Replicas {1} 中第一个在运行且在 ISR {2} 中的</translation>
    </message>
    <message>
        <source>Broker {0} was killed</source>
        <translation>Broker {0} 被强制终止</translation>
    </message>
    <message>
        <source>Broker {0} was taken out of the cluster</source>
        <translation>Broker {0} 已移出集群</translation>
    </message>
    <message>
        <source>Broker {0} won /controller, epoch {1}</source>
        <translation>broker {0} 抢到 /controller，纪元 {1}</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s disk is no longer delayed</source>
        <translation>Broker {0} 的磁盘不再延迟</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s disk takes {1} longer</source>
        <translation>Broker {0} 的磁盘多花 {1}</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s fetches are no longer delayed</source>
        <translation>Broker {0} 的拉取不再延迟</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s fetches take {1} longer</source>
        <translation>Broker {0} 的拉取多花 {1}</translation>
    </message>
    <message>
        <source>Broker {0}, leader of {1} in epoch {2}, acknowledged {3} record(s) of producer {4}: offsets {5}</source>
        <translation>broker {0}（{1} 在纪元 {2} 的领导者）确认了生产者 {4} 的 {3} 条消息：位移 {5}</translation>
    </message>
    <message>
        <source>Broker {3} cut {4} record(s) off {5}: log end {6} → {7}</source>
        <translation>Broker {3} 从 {5} 截掉 {4} 条消息：日志末端 {6} → {7}</translation>
    </message>
    <message>
        <source>Broker {3} does not answer: it is {6}</source>
        <translation>broker {3} 没有响应：它的状态是 {6}</translation>
    </message>
    <message>
        <source>Broker {3} has not answered: the way to it or back is slow or cut</source>
        <translation>broker {3} 还没响应：来回的路很慢，或断了</translation>
    </message>
    <message>
        <source>Broker {3} is gone: the cluster does not list it any more</source>
        <translation>Broker {3} 不见了：集群不再列出它</translation>
    </message>
    <message>
        <source>Broker {3} is there</source>
        <translation>Broker {3} 在了</translation>
    </message>
    <message>
        <source>Broker(s) {0} did not have them when they were lost</source>
        <translation>它们丢失时，broker {0} 没有它们</translation>
    </message>
    <message>
        <source>Clean elections</source>
        <translation>干净选举</translation>
    </message>
    <message>
        <source>Client {0} consumes</source>
        <translation>客户端 {0} 开始读取</translation>
    </message>
    <message>
        <source>Client {0} is told {1}</source>
        <translation>告知客户端 {0}：{1}</translation>
    </message>
    <message>
        <source>Client {0} produces</source>
        <translation>客户端 {0} 开始发送</translation>
    </message>
    <message>
        <source>Clients started</source>
        <translation>客户端启动</translation>
    </message>
    <message>
        <source>Clients stopped</source>
        <translation>客户端停止</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Consumer {0} has no partition</source>
        <translation>消费者 {0} 没有分区</translation>
    </message>
    <message>
        <source>Consumer {0} is asked to stop</source>
        <translation>要求消费者 {0} 停止</translation>
    </message>
    <message>
        <source>Consumer {0} reads {1}</source>
        <translation>消费者 {0} 读取 {1}</translation>
    </message>
    <message>
        <source>Consumer {0} started: group {1}, topic(s) {2}</source>
        <translation>消费者 {0} 已启动：组 {1}，主题 {2}</translation>
    </message>
    <message>
        <source>Consumer {0} stopped; it read {1} record(s)</source>
        <translation>消费者 {0} 已停止；读了 {1} 条消息</translation>
    </message>
    <message>
        <source>Consumer {0} takes records of {1}</source>
        <translation>消费者 {0} 从 {1} 取消息</translation>
    </message>
    <message>
        <source>Consumer {0} was told {1}</source>
        <translation>消费者 {0} 收到 {1}</translation>
    </message>
    <message>
        <source>Consumer {0}: offset {1} of {2} is out of range</source>
        <translation>消费者 {0}：{2} 的位移 {1} 超出范围</translation>
    </message>
    <message>
        <source>Consumer {0}: {1} was cut off below offset {2}, where it was to read on</source>
        <translation>消费者 {0}：{1} 在位移 {2} 之下被截断，而它正要从那里读下去</translation>
    </message>
    <message>
        <source>Controller fenced broker {0}</source>
        <translation>控制器隔离了 broker {0}</translation>
    </message>
    <message>
        <source>Controller unfenced broker {0}</source>
        <translation>控制器解除了 broker {0} 的隔离</translation>
    </message>
    <message>
        <source>Controller {0} goes on</source>
        <translation>控制器 {0} 继续运行</translation>
    </message>
    <message>
        <source>Controller {0} has left the cluster</source>
        <translation>控制器 {0} 离开了集群</translation>
    </message>
    <message>
        <source>Controller {0} has stopped</source>
        <translation>控制器 {0} 已停止</translation>
    </message>
    <message>
        <source>Controller {0} is paused</source>
        <translation>控制器 {0} 被冻住</translation>
    </message>
    <message>
        <source>Controller {0} is starting</source>
        <translation>控制器 {0} 正在启动</translation>
    </message>
    <message>
        <source>Controller {0} leads no more</source>
        <translation>控制器 {0} 不再领导</translation>
    </message>
    <message>
        <source>Controller {0} leads, epoch {1}</source>
        <translation>控制器 {0} 领导，纪元 {1}</translation>
    </message>
    <message>
        <source>Controller {0} loads a snapshot of the metadata, up to offset {1}</source>
        <translation>控制器 {0} 载入元数据的快照，到位移 {1} 为止</translation>
    </message>
    <message>
        <source>Controller {0} votes no more</source>
        <translation>控制器 {0} 不再投票</translation>
    </message>
    <message>
        <source>Controller {0} votes now</source>
        <translation>控制器 {0} 现在可以投票</translation>
    </message>
    <message>
        <source>Controller {0} was killed</source>
        <translation>控制器 {0} 被强制终止</translation>
    </message>
    <message>
        <source>Controller {0}&apos;s disk is no longer delayed</source>
        <translation>控制器 {0} 的磁盘不再延迟</translation>
    </message>
    <message>
        <source>Controller {0}&apos;s disk takes {1} longer</source>
        <translation>控制器 {0} 的磁盘多花 {1}</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Coordinators</source>
        <translation>协调器</translation>
    </message>
    <message>
        <source>Create the topic</source>
        <translation>创建主题</translation>
    </message>
    <message>
        <source>Create the topic, with that many partitions</source>
        <translation>创建主题，并有足够的分区</translation>
    </message>
    <message>
        <source>ELR changes</source>
        <translation>ELR 变化</translation>
    </message>
    <message>
        <source>Event {0}, which led to this, is no longer kept</source>
        <translation>导致此事的事件 {0} 已不再保留</translation>
    </message>
    <message>
        <source>Fencing</source>
        <translation>隔离</translation>
    </message>
    <message>
        <source>Group members</source>
        <translation>组成员</translation>
    </message>
    <message>
        <source>Group {0} gets {1} record(s) of {2} back</source>
        <translation>组 {0} 收回 {2} 的 {1} 条消息</translation>
    </message>
    <message>
        <source>Group {0} gives up {1} record(s) of {2}</source>
        <translation>组 {0} 放弃 {2} 的 {1} 条消息</translation>
    </message>
    <message>
        <source>Group {0}: broker {1} is its coordinator now</source>
        <translation>组 {0}：现在由 broker {1} 担任协调器</translation>
    </message>
    <message>
        <source>Group {0}: generation {1}, {2} member(s)</source>
        <translation>组 {0}：第 {1} 世代，{2} 个成员</translation>
    </message>
    <message>
        <source>Group {0}: no dead letter for {1} record(s) of {2}</source>
        <translation>组 {0}：{2} 的 {1} 条消息没有留下死信</translation>
    </message>
    <message>
        <source>Group {0}: the lock of {1} record(s) of {2} is over</source>
        <translation>组 {0}：{2} 的 {1} 条消息锁定到期</translation>
    </message>
    <message>
        <source>Group {0}: {1} is back under its group.instance.id</source>
        <translation>组 {0}：{1} 以原来的 group.instance.id 回来了</translation>
    </message>
    <message>
        <source>Group {0}: {1} is out</source>
        <translation>组 {0}：{1} 出局</translation>
    </message>
    <message>
        <source>Group {0}: {1} joined</source>
        <translation>组 {0}：{1} 加入</translation>
    </message>
    <message>
        <source>Group {0}: {1} left</source>
        <translation>组 {0}：{1} 离开</translation>
    </message>
    <message>
        <source>Group {0}: {1} left for a while, and keeps its partitions</source>
        <translation>组 {0}：{1} 暂时离开，分区替它留着</translation>
    </message>
    <message>
        <source>Group {0}: {1} record(s) of {2} went to the dead letters in {3}</source>
        <translation>组 {0}：{2} 的 {1} 条消息的死信已写入 {3}</translation>
    </message>
    <message>
        <source>Group {0}: {1} was removed</source>
        <translation>组 {0}：{1} 被移除</translation>
    </message>
    <message>
        <source>Group {1} has as many members as group.max.size allows</source>
        <translation>消费者组 {1} 的成员已达 group.max.size 上限</translation>
    </message>
    <message>
        <source>Group {1} shares out its partitions anew: each member must join again (state {2}, generation {3})</source>
        <translation>消费者组 {1} 正在重新分配分区：每个成员都要重新加入（状态 {2}、世代 {3}）</translation>
    </message>
    <message>
        <source>Heal the link</source>
        <translation>修复链路</translation>
    </message>
    <message>
        <source>ISR expansions</source>
        <translation>ISR 扩大</translation>
    </message>
    <message>
        <source>ISR shrinks</source>
        <translation>ISR 缩小</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (delivery.timeout.ms), and the records have failed</source>
        <translation>如果什么都不变，它此刻会得到 REQUEST_TIMED_OUT（delivery.timeout.ms），这些消息就算失败</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (request.timeout.ms = {7}), and sends them again until {8} (delivery.timeout.ms)</source>
        <translation>如果什么都不变，它此刻会得到 REQUEST_TIMED_OUT（request.timeout.ms = {7}），并重发到 {8} 为止（delivery.timeout.ms）</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (request.timeout.ms = {7}), and the records have failed</source>
        <translation>如果什么都不变，它此刻会得到 REQUEST_TIMED_OUT（request.timeout.ms = {7}），这些消息就算失败</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (the timeout of its request)</source>
        <translation>如果什么都不变，它此刻会得到 REQUEST_TIMED_OUT（它的请求所带的时限）</translation>
    </message>
    <message>
        <source>Invalid value {0} for configuration eligible.leader.replicas.version: 0 or 1</source>
        <translation>设置 eligible.leader.replicas.version 的值 {0} 无效：应为 0 或 1</translation>
    </message>
    <message>
        <source>Invalid value {0} for configuration kraft.version: 0 or 1</source>
        <translation>配置 kraft.version 的值 {0} 无效：只能是 0 或 1</translation>
    </message>
    <message>
        <source>JSON that begins here does not end: the text is cut off at line {0}; nothing of it is taken</source>
        <translation>从这里开始的 JSON 没有结尾：文本在第 {0} 行被截断；其中没有任何内容被采用</translation>
    </message>
    <message>
        <source>JSON that is not as Kafka&apos;s tools write it: {0}</source>
        <translation>这不是 Kafka 工具写出的 JSON：{0}</translation>
    </message>
    <message>
        <source>Kafka&apos;s names of topics have at most 249 letters, digits, &apos;.&apos;, &apos;_&apos; and &apos;-&apos;</source>
        <translation>Kafka 的主题名称最多 249 个字符，只用字母、数字、“.”、“_”与“-”</translation>
    </message>
    <message>
        <source>Leader epochs (Kafka 0.11, KIP-101): a follower then cuts where its log parts from the leader&apos;s, not at its own high watermark</source>
        <translation>领导者纪元（Kafka 0.11、KIP-101）：追随者会在日志与领导者分叉处截断，而不是在自己的高水位</translation>
    </message>
    <message>
        <source>Less work between two polls, or a longer max.poll.interval.ms than {7}</source>
        <translation>两次 poll 之间少做些事，或比 {7} 更长的 max.poll.interval.ms</translation>
    </message>
    <message>
        <source>Link {0} → {1} is cut</source>
        <translation>链路 {0} → {1} 被切断</translation>
    </message>
    <message>
        <source>Link {0} → {1} is healed</source>
        <translation>链路 {0} → {1} 已修复</translation>
    </message>
    <message>
        <source>Link {0} → {1} loses {2} of its packets</source>
        <translation>链路 {0} → {1} 丢掉 {2} 的数据包</translation>
    </message>
    <message>
        <source>Link {0} → {1}: up to {2} longer, by chance</source>
        <translation>链路 {0} → {1}：随机多花，最多 {2}</translation>
    </message>
    <message>
        <source>Link {0} → {1}: {2} longer</source>
        <translation>链路 {0} → {1}：多花 {2}</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>More replicas of {1}: all that it has are in sync, and they are too few</source>
        <translation>给 {1} 更多副本：现有的全都同步，但数量不够</translation>
    </message>
    <message>
        <source>Network faults</source>
        <translation>网络故障</translation>
    </message>
    <message>
        <source>No answer came within request.timeout.ms: the broker hangs, or the way to it is cut</source>
        <translation>request.timeout.ms 内没有响应：broker 卡住了，或通往它的路被切断</translation>
    </message>
    <message>
        <source>Node {3} leads the controllers</source>
        <translation>节点 {3} 领导控制器</translation>
    </message>
    <message>
        <source>Nothing has to be done: the client asks for metadata and goes to the new leader, as long as retries and delivery.timeout.ms ({6}) last</source>
        <translation>什么都不必做：客户端会询问元数据并转向新领导者，只要 retries 与 delivery.timeout.ms（{6}）还够</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer asks again</source>
        <translation>什么都不必做：消费者会再问一次</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer asks for metadata</source>
        <translation>什么都不必做：消费者会询问元数据</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer connects again, or to the next leader</source>
        <translation>什么都不必做：消费者会重新连接，或连到下一个领导者</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer joins again</source>
        <translation>什么都不必做：消费者会重新加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer joins as a new member</source>
        <translation>什么都不必做：消费者会以新成员的身份加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer looks for the coordinator again, and joins again if it must</source>
        <translation>什么都不必做：消费者会重新寻找协调器，必要时重新加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the producer raises its epoch and begins its sequences anew (KIP-360)</source>
        <translation>什么都不必做：生产者会提高自己的纪元，并重新开始序号（KIP-360）</translation>
    </message>
    <message>
        <source>Offsets out of range</source>
        <translation>位移超出范围</translation>
    </message>
    <message>
        <source>One controller decides, and never fails. With controllers=3 a cluster has several that may.</source>
        <translation>由一个从不故障的控制器决定。用 controllers=3，集群就有几个可能故障的控制器。</translation>
    </message>
    <message>
        <source>One running consumer for each group.instance.id</source>
        <translation>每个 group.instance.id 只有一个运行中的消费者</translation>
    </message>
    <message>
        <source>One running producer for each transactional.id</source>
        <translation>每个 transactional.id 只有一个运行中的生产者</translation>
    </message>
    <message>
        <source>Only the leader answers (or a follower that the leader named), and it has moved</source>
        <translation>只有领导者（或领导者指定的追随者）会响应，而领导者已换</translation>
    </message>
    <message>
        <source>Only the leader of {1} takes records, and broker {0} is not (or no longer) its leader: that is {5}</source>
        <translation>只有 {1} 的领导者接受消息，而 broker {0} 不是（或不再是）它的领导者：领导者是 {5}</translation>
    </message>
    <message>
        <source>Packet {0} from {1} to {2} is held back for {3}</source>
        <translation>从 {1} 到 {2} 的数据包 {0} 被扣住 {3}</translation>
    </message>
    <message>
        <source>Packet {0} from {1} to {2} was dropped, and its connection with it</source>
        <translation>从 {1} 到 {2} 的数据包 {0} 被丢弃，它的连接也断了</translation>
    </message>
    <message>
        <source>Partitions offline</source>
        <translation>分区离线</translation>
    </message>
    <message>
        <source>Produce errors</source>
        <translation>发送错误</translation>
    </message>
    <message>
        <source>Producer {0} aborted its transaction</source>
        <translation>生产者 {0} 中止了它的事务</translation>
    </message>
    <message>
        <source>Producer {0} is asked for {1} record(s) to {2}</source>
        <translation>生产者 {0}：要求发送 {1} 条消息到 {2}</translation>
    </message>
    <message>
        <source>Producer {0} started: {1} record(s)/s to {2}</source>
        <translation>生产者 {0} 已启动：每秒 {1} 条消息到 {2}</translation>
    </message>
    <message>
        <source>Producer {0} stopped</source>
        <translation>生产者 {0} 已停止</translation>
    </message>
    <message>
        <source>Producer {0} was fenced</source>
        <translation>生产者 {0} 被隔离</translation>
    </message>
    <message>
        <source>Producer {0} was told no error: it waits since then for broker {3} to answer {2} record(s) for {1}</source>
        <translation>生产者 {0} 没有收到错误：从那时起，它一直在等 broker {3} 响应发往 {1} 的 {2} 条消息</translation>
    </message>
    <message>
        <source>Producer {0} was told no error: it waits since then, with {2} record(s) for {1} that it cannot send</source>
        <translation>生产者 {0} 没有收到错误：从那时起它一直在等，发往 {1} 的 {2} 条消息发不出去</translation>
    </message>
    <message>
        <source>Producer {0}: acknowledged {1}, failed {2}</source>
        <translation>生产者 {0}：已确认 {1}，失败 {2}</translation>
    </message>
    <message>
        <source>Producer {0}: {1}</source>
        <translation>生产者 {0}：{1}</translation>
    </message>
    <message>
        <source>Producer {0}: {1} for {2}; tries again</source>
        <translation>生产者 {0}：{2} 得到 {1}；再试一次</translation>
    </message>
    <message>
        <source>Producer {0}: {1} for {2}; {3} record(s) failed</source>
        <translation>生产者 {0}：{2} 得到 {1}；{3} 条消息失败</translation>
    </message>
    <message>
        <source>Producer {4} counted {3} record(s) to {1} as written when it sent them: offsets {5}, epoch {2}</source>
        <translation>生产者 {4} 发送时就把给 {1} 的 {3} 条消息当作已写入：位移 {5}，纪元 {2}</translation>
    </message>
    <message>
        <source>Real clients cannot connect to this cluster</source>
        <translation>真实的客户端无法连上这个集群</translation>
    </message>
    <message>
        <source>Reassignments</source>
        <translation>副本重分配</translation>
    </message>
    <message>
        <source>Rebalances</source>
        <translation>再均衡</translation>
    </message>
    <message>
        <source>Records back</source>
        <translation>消息回来了</translation>
    </message>
    <message>
        <source>Registrations</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>Replica faults</source>
        <translation>副本故障</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} fetches again</source>
        <translation>broker {1} 上的副本 {0} 恢复拉取</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} is frozen</source>
        <translation>broker {1} 上的副本 {0} 被冻结</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} waits {2} before each fetch</source>
        <translation>broker {1} 上的副本 {0} 每次拉取前先等 {2}</translation>
    </message>
    <message>
        <source>Resume or kill the broker that hangs, or heal the link</source>
        <translation>恢复或强制终止卡住的 broker，或修复链路</translation>
    </message>
    <message>
        <source>Send it again: it was damaged on its way or in the client</source>
        <translation>再发一次：它在路上或客户端里损坏了</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Shared records</source>
        <translation>共享的消息</translation>
    </message>
    <message>
        <source>TLS failed: {0}</source>
        <translation>TLS 失败：{0}</translation>
    </message>
    <message>
        <source>TLS: the other side uses TLS, this listener does not</source>
        <translation>TLS：对方使用 TLS，这个监听端口不使用</translation>
    </message>
    <message>
        <source>The broker does not take this format of batches</source>
        <translation>broker 不接受这种批次格式</translation>
    </message>
    <message>
        <source>The broker knows no such topic</source>
        <translation>broker 不认得这个主题</translation>
    </message>
    <message>
        <source>The checksum of the batch is not that of its bytes</source>
        <translation>批次的校验码与其内容不符</translation>
    </message>
    <message>
        <source>The cluster answers</source>
        <translation>集群有响应了</translation>
    </message>
    <message>
        <source>The cluster does not answer: {3}</source>
        <translation>集群没有响应：{3}</translation>
    </message>
    <message>
        <source>The connection to broker {0} ended before its answer came: whether the records were written is not known</source>
        <translation>与 broker {0} 的连接在响应之前就结束了：不知道消息是否已写入</translation>
    </message>
    <message>
        <source>The connection to the broker ended before its answer came</source>
        <translation>与 broker 的连接在响应之前就结束了</translation>
    </message>
    <message>
        <source>The consumer knows a newer leader epoch than the broker, which has not heard of it yet</source>
        <translation>消费者知道的领导者纪元比 broker 的新，broker 还没听说</translation>
    </message>
    <message>
        <source>The consumer knows an older leader epoch than the broker</source>
        <translation>消费者知道的领导者纪元比 broker 的旧</translation>
    </message>
    <message>
        <source>The controller has heard of broker {0}</source>
        <translation>控制器知道 broker {0} 了</translation>
    </message>
    <message>
        <source>The coordinator does not know the member: it left, or was taken out because no heartbeat came within session.timeout.ms = {6}, or it did not join again within max.poll.interval.ms = {7}</source>
        <translation>协调器不认得这个成员：它离开了，或因 session.timeout.ms = {6} 内没有心跳而被移除，或没有在 max.poll.interval.ms = {7} 内重新加入</translation>
    </message>
    <message>
        <source>The coordinator of group {1} is the leader of {5}, and the broker that was asked is not (or no longer)</source>
        <translation>消费者组 {1} 的协调器是 {5} 的领导者，而被询问的 broker 不是（或不再是）</translation>
    </message>
    <message>
        <source>The coordinator of group {1} is the leader of {5}; it has none now, or that one cannot write there</source>
        <translation>消费者组 {1} 的协调器是 {5} 的领导者；它现在没有领导者，或领导者无法写入</translation>
    </message>
    <message>
        <source>The group is in generation {3}, and the consumer still speaks for an older one</source>
        <translation>消费者组已在世代 {3}，而消费者仍以较旧的世代发言</translation>
    </message>
    <message>
        <source>The leader of {1} checks each record of a batch before it writes it</source>
        <translation>{1} 的领导者在写入前检查批次中的每条消息</translation>
    </message>
    <message>
        <source>The leader of {1} takes timestamps between message.timestamp.before.max.ms and message.timestamp.after.max.ms of its clock</source>
        <translation>{1} 的领导者接受的时间戳，在其时钟的 message.timestamp.before.max.ms 与 message.timestamp.after.max.ms 之间</translation>
    </message>
    <message>
        <source>The leader&apos;s log has no such offset: it was cut off in an election, or deleted; auto.offset.reset is {9}</source>
        <translation>领导者的日志没有这个位移：它在选举中被截断，或已删除；auto.offset.reset 是 {9}</translation>
    </message>
    <message>
        <source>The log of {1} has no record of this producer any more: lost in an election, or deleted by retention</source>
        <translation>{1} 的日志已没有这个生产者的消息：在选举中丢失，或因保留期限删除</translation>
    </message>
    <message>
        <source>The log of {1} takes of each producer id the sequences without a gap, and a batch before this one is missing there: lost in an election, or given up by the producer</source>
        <translation>{1} 的日志只接受每个 producer id 连续的序号，而这一批之前缺了一批：在选举中丢失，或被生产者放弃</translation>
    </message>
    <message>
        <source>The members of group {1} have no partition.assignment.strategy in common</source>
        <translation>消费者组 {1} 的成员没有共同的 partition.assignment.strategy</translation>
    </message>
    <message>
        <source>The transaction coordinator gave the transactional id to a newer producer, with a higher epoch; the older one is fenced</source>
        <translation>事务协调器已把 transactional id 交给较新的生产者，纪元更高；旧的被隔离</translation>
    </message>
    <message>
        <source>There is no packet {0} on its way</source>
        <translation>路上没有数据包 {0}</translation>
    </message>
    <message>
        <source>There is no partition {1} as far as broker {0} knows; auto.create.topics.enable is {9}</source>
        <translation>就 broker {0} 所知没有分区 {1}；auto.create.topics.enable 是 {9}</translation>
    </message>
    <message>
        <source>There is no producer &apos;{0}&apos;</source>
        <translation>没有生产者“{0}”</translation>
    </message>
    <message>
        <source>Topic &apos;{0}&apos; has no partition {1}: it has {2}</source>
        <translation>主题“{0}”没有分区 {1}：它有 {2} 个</translation>
    </message>
    <message>
        <source>Topic changes</source>
        <translation>主题变更</translation>
    </message>
    <message>
        <source>Topic {0} created: {1} partition(s), replication factor {2}</source>
        <translation>主题 {0} 已创建：{1} 个分区，副本因子 {2}</translation>
    </message>
    <message>
        <source>Topic {0} deleted</source>
        <translation>主题 {0} 已删除</translation>
    </message>
    <message>
        <source>Topic {0} now has {1} partitions</source>
        <translation>主题 {0} 现在有 {1} 个分区</translation>
    </message>
    <message>
        <source>Topic {0}: min.insync.replicas {1} is above the replication factor; Kafka takes it as the replication factor</source>
        <translation>主题 {0}：min.insync.replicas {1} 大于副本因子；Kafka 当作等于副本因子</translation>
    </message>
    <message>
        <source>Topic {0}: min.insync.replicas {1} is above the replication factor; nothing can be written with acks=all</source>
        <translation>主题 {0}：min.insync.replicas {1} 大于副本因子；以 acks=all 什么都写不进去</translation>
    </message>
    <message>
        <source>Topic {3} has other settings</source>
        <translation>主题 {3} 的设置变了</translation>
    </message>
    <message>
        <source>Topic {3} is gone</source>
        <translation>主题 {3} 不见了</translation>
    </message>
    <message>
        <source>Topic {3} is new: {4} partition(s)</source>
        <translation>新主题 {3}：{4} 个分区</translation>
    </message>
    <message>
        <source>Topic {3} now has {4} partition(s)</source>
        <translation>主题 {3} 现在有 {4} 个分区</translation>
    </message>
    <message>
        <source>Topics created</source>
        <translation>创建主题</translation>
    </message>
    <message>
        <source>Topics deleted</source>
        <translation>删除主题</translation>
    </message>
    <message>
        <source>Transaction {0} is aborted</source>
        <translation>事务 {0} 已中止</translation>
    </message>
    <message>
        <source>Truncations</source>
        <translation>截断</translation>
    </message>
    <message>
        <source>Unclean elections</source>
        <translation>不洁选举</translation>
    </message>
    <message>
        <source>Unfencing</source>
        <translation>解除隔离</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>YAML that cannot be read: {0}</source>
        <translation>无法读取的 YAML：{0}</translation>
    </message>
    <message>
        <source>ZooKeeper ended the session of broker {0}</source>
        <translation>ZooKeeper 结束了 broker {0} 的会话</translation>
    </message>
    <message>
        <source>ZooKeeper ended the session of broker {0}, the controller</source>
        <translation>ZooKeeper 结束了控制器 broker {0} 的会话</translation>
    </message>
    <message>
        <source>ZooKeeper has stopped</source>
        <translation>ZooKeeper 停止了</translation>
    </message>
    <message>
        <source>ZooKeeper is not running</source>
        <translation>ZooKeeper 没有在运行</translation>
    </message>
    <message>
        <source>ZooKeeper is running already</source>
        <translation>ZooKeeper 已经在运行</translation>
    </message>
    <message>
        <source>ZooKeeper refused what it wrote: there is a newer one</source>
        <translation>ZooKeeper 拒绝了它写的内容：已经有更新的控制器</translation>
    </message>
    <message>
        <source>ZooKeeper runs again</source>
        <translation>ZooKeeper 又在运行了</translation>
    </message>
    <message>
        <source>__consumer_offsets cannot be made: it wants {0} replicas (offsets.topic.replication.factor), and only {1} broker(s) can hold one</source>
        <translation>无法创建 __consumer_offsets：它需要 {0} 个副本（offsets.topic.replication.factor），而只有 {1} 个 broker 能放</translation>
    </message>
    <message>
        <source>a TLS alert: the other side speaks TLS and refuses these bytes</source>
        <translation>TLS 警报：对方使用 TLS，并拒绝这些字节</translation>
    </message>
    <message>
        <source>a branch ends before its last input</source>
        <translation>分支在它最后一个输入之前就结束了</translation>
    </message>
    <message>
        <source>a changed min.insync.replicas clears the eligible leader replicas</source>
        <translation>min.insync.replicas 改变会清除合格领导者副本</translation>
    </message>
    <message>
        <source>a client</source>
        <translation>一个客户端</translation>
    </message>
    <message>
        <source>a client asked for it (DeleteRecords)</source>
        <translation>客户端要求的（DeleteRecords）</translation>
    </message>
    <message>
        <source>a cluster has at most {0} brokers here</source>
        <translation>这里的集群最多有 {0} 个 broker</translation>
    </message>
    <message>
        <source>a cluster has at most {0} controllers here</source>
        <translation>这里的集群最多有 {0} 个控制器</translation>
    </message>
    <message>
        <source>a cluster needs at least one broker</source>
        <translation>集群至少需要一个 broker</translation>
    </message>
    <message>
        <source>a consumer needs a name</source>
        <translation>消费者需要名称</translation>
    </message>
    <message>
        <source>a consumer needs a topic</source>
        <translation>消费者需要主题</translation>
    </message>
    <message>
        <source>a delay is between 0 and 1 hour</source>
        <translation>延迟时间须在 0 到 1 小时之间</translation>
    </message>
    <message>
        <source>a disk delay is between 0 and 1 hour</source>
        <translation>磁盘延迟须在 0 到 1 小时之间</translation>
    </message>
    <message>
        <source>a fault of the program has stopped the cluster; start it again</source>
        <translation>程序的错误使集群停止；请重新启动</translation>
    </message>
    <message>
        <source>a file&apos;s commands go on with the cluster that it began with: a line that is typed, or a lesson, makes another</source>
        <translation>文件里的命令继续用它一开始的集群：要另一个集群，请自己输入这一行，或打开一课</translation>
    </message>
    <message>
        <source>a follower of this age cuts to its own high watermark, {0}, before it fetches</source>
        <translation>这个年代的追随者在拉取之前，先截到自己的高水位 {0}</translation>
    </message>
    <message>
        <source>a frame of {0} bytes ({1}): not Kafka&apos;s protocol</source>
        <translation>{0} 字节的帧（{1}）：不是 Kafka 的协议</translation>
    </message>
    <message>
        <source>a frame of {0} bytes ({1}); most: {2}</source>
        <translation>{0} 字节的帧（{1}）；最多 {2}</translation>
    </message>
    <message>
        <source>a frame of {0} bytes; the shortest has {1}</source>
        <translation>{0} 字节的帧；最短也有 {1}</translation>
    </message>
    <message>
        <source>a frame that is no request of the cluster</source>
        <translation>这个帧不是对集群的请求</translation>
    </message>
    <message>
        <source>a jitter is between 0 and 1 hour</source>
        <translation>抖动须在 0 到 1 小时之间</translation>
    </message>
    <message>
        <source>a lag is between 0 and 1 hour</source>
        <translation>延迟须在 0 到 1 小时之间</translation>
    </message>
    <message>
        <source>a link joins two different nodes</source>
        <translation>链路要连接两个不同的节点</translation>
    </message>
    <message>
        <source>a loss is between 0% and 100%</source>
        <translation>丢包率须在 0% 到 100% 之间</translation>
    </message>
    <message>
        <source>a mail client</source>
        <translation>邮件客户端</translation>
    </message>
    <message>
        <source>a mail or file client</source>
        <translation>邮件或文件客户端</translation>
    </message>
    <message>
        <source>a majority of the controllers voted for it</source>
        <translation>过半数的控制器投票给它</translation>
    </message>
    <message>
        <source>a member of a share group; acknowledge={5}, work.ms={6}</source>
        <translation>共享组的成员；acknowledge={5}，work.ms={6}</translation>
    </message>
    <message>
        <source>a member that had not joined yet left</source>
        <translation>一个还没加入的成员离开了</translation>
    </message>
    <message>
        <source>a moment that no run has come to: it is counted from 0, and at most {0} events</source>
        <translation>没有任何运行到过的时刻：从 0 算起，最多 {0} 个事件</translation>
    </message>
    <message>
        <source>a new cluster took the place of the one this was for</source>
        <translation>它所属的集群已被新的集群取代</translation>
    </message>
    <message>
        <source>a number is not whole, or does not fit</source>
        <translation>有个数字不是整数，或超出范围</translation>
    </message>
    <message>
        <source>a producer needs a name</source>
        <translation>生产者需要名称</translation>
    </message>
    <message>
        <source>a producer of the same transactional id began anew</source>
        <translation>同一个 transactional id 的生产者重新开始</translation>
    </message>
    <message>
        <source>a real client sends its records itself</source>
        <translation>真实客户端自己发送消息</translation>
    </message>
    <message>
        <source>a real cluster cannot be asked for that</source>
        <translation>无法要求真实集群做这件事</translation>
    </message>
    <message>
        <source>a real cluster does not tell that</source>
        <translation>真实集群不会告诉这件事</translation>
    </message>
    <message>
        <source>a real cluster does not tell what became of single records</source>
        <translation>真实集群不会告诉单条消息的下落</translation>
    </message>
    <message>
        <source>a reassignment to {0} was asked for</source>
        <translation>有人要求重分配到 {0}</translation>
    </message>
    <message>
        <source>a row that is left out: {0}</source>
        <translation>略过一行：{0}</translation>
    </message>
    <message>
        <source>a simulated consumer begins where auto.offset.reset says; kafka-consumer-groups.sh sets offsets of real clients, over an open port</source>
        <translation>模拟的消费者从 auto.offset.reset 所说的地方开始；真实客户端的位移由 kafka-consumer-groups.sh 经由打开的端口设置</translation>
    </message>
    <message>
        <source>a value is missing here, or of another kind than it should be</source>
        <translation>这里缺少一个值，或值的类型不对</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acks=0: it asked for no answer; the ISR was {6}</source>
        <translation>acks=0：它不要求响应；当时 ISR 是 {6}</translation>
    </message>
    <message>
        <source>acks=0: its producer asks for no answer, and takes it as written</source>
        <translation>acks=0：生产者不要响应，当作已经写入</translation>
    </message>
    <message>
        <source>acks=1 does not ask for min.insync.replicas: the leader would have acknowledged alone, and consumers would see the records only later</source>
        <translation>acks=1 不看 min.insync.replicas：领导者会独自确认，消费者要晚些才看得到这些消息</translation>
    </message>
    <message>
        <source>acks=1: it did not wait for the other replicas; the ISR was {6}</source>
        <translation>acks=1：它不等其他副本；当时 ISR 是 {6}</translation>
    </message>
    <message>
        <source>acks=1: the leader has it, and its producer is told that it is written</source>
        <translation>acks=1：领导者有了，生产者得到“已写入”的响应</translation>
    </message>
    <message>
        <source>acks=all instead of acks={0}: acknowledged only when all of the ISR ({1}) had them</source>
        <translation>以 acks=all 取代 acks={0}：ISR（{1}）全部都有了才确认</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2 and unclean.leader.election.enable=false: what was read is then not cut off</source>
        <translation>acks=all 搭配 min.insync.replicas=2 与 unclean.leader.election.enable=false：读过的就不会被截断</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2 instead of acks={0}: while the ISR was {1} they would have been refused, not acknowledged</source>
        <translation>以 acks=all 搭配 min.insync.replicas=2 取代 acks={0}：ISR 是 {1} 时它们会被拒绝，而不是被确认</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2: an acknowledged batch is then not missing in a later leader&apos;s log</source>
        <translation>acks=all 搭配 min.insync.replicas=2：已确认的批次就不会在之后领导者的日志中缺少</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and answers when all of the ISR ({4}) have them; not yet: broker(s) {6}</source>
        <translation>acks=all：broker {3} 已经写下，等 ISR（{4}）全都有了才响应；broker {6} 还没有</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and its high watermark waits while the ISR, {4}, has fewer members than min.insync.replicas = {5}</source>
        <translation>acks=all：broker {3} 已经写下；ISR（{4}）的成员少于 min.insync.replicas = {5} 时，它的高水位不会前进</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and waits for broker(s) {6} too: it asked the controller to take them into the ISR, and has no answer</source>
        <translation>acks=all：broker {3} 已经写下，也在等 broker {6}：它请控制器让它们加入 ISR，还没有得到响应</translation>
    </message>
    <message>
        <source>acks=all: every in-sync replica has it, and its producer is told that it is written</source>
        <translation>acks=all：每个同步副本都有了，生产者得到“已写入”的响应</translation>
    </message>
    <message>
        <source>acks=all: every member of the ISR had them, and that was {6}; min.insync.replicas was {7}</source>
        <translation>acks=all：ISR 的每个成员都有它们，而 ISR 是 {6}；min.insync.replicas 是 {7}</translation>
    </message>
    <message>
        <source>acks=all: the leader answers only when all of the ISR ({2}) have the records</source>
        <translation>acks=all：领导者要等 ISR（{2}）全部成员都有这些消息才响应</translation>
    </message>
    <message>
        <source>acks=all: the leader takes nothing while the ISR, which was {2}, has fewer members than min.insync.replicas = {3}</source>
        <translation>acks=all：ISR（当时是 {2}）的成员少于 min.insync.replicas = {3} 时，领导者什么都不接受</translation>
    </message>
    <message>
        <source>acks=all: the records were appended, but before the ISR had them it fell to {2}, below min.insync.replicas = {3}</source>
        <translation>acks=all：消息已追加，但在 ISR 都有它们之前，ISR 缩到 {2}，低于 min.insync.replicas = {3}</translation>
    </message>
    <message>
        <source>acks={3}, enable.idempotence={4}</source>
        <translation>acks={3}，enable.idempotence={4}</translation>
    </message>
    <message>
        <source>after an unclean shutdown: its high watermarks are those of its last checkpoint</source>
        <translation>在非正常关闭之后：高水位是最后一次检查点的值</translation>
    </message>
    <message>
        <source>all its copies are in rack {0}: with it the partition goes offline</source>
        <translation>所有副本都在机架 {0}：它一倒下，分区就离线</translation>
    </message>
    <message>
        <source>all of it, by a stop</source>
        <translation>整个停下，是有人停的</translation>
    </message>
    <message>
        <source>an AMQP client</source>
        <translation>AMQP 客户端</translation>
    </message>
    <message>
        <source>an HTTP answer: the other side is a web server</source>
        <translation>HTTP 响应：对方是 Web 服务器</translation>
    </message>
    <message>
        <source>an HTTP request (CONNECT): a proxy&apos;s client</source>
        <translation>HTTP 请求（CONNECT）：代理的客户端</translation>
    </message>
    <message>
        <source>an HTTP request (DELETE)</source>
        <translation>HTTP 请求（DELETE）</translation>
    </message>
    <message>
        <source>an HTTP request (GET): a browser or a health check</source>
        <translation>HTTP 请求（GET）：浏览器或健康检查</translation>
    </message>
    <message>
        <source>an HTTP request (HEAD): a health check</source>
        <translation>HTTP 请求（HEAD）：健康检查</translation>
    </message>
    <message>
        <source>an HTTP request (OPTIONS)</source>
        <translation>HTTP 请求（OPTIONS）</translation>
    </message>
    <message>
        <source>an HTTP request (PATCH)</source>
        <translation>HTTP 请求（PATCH）</translation>
    </message>
    <message>
        <source>an HTTP request (POST)</source>
        <translation>HTTP 请求（POST）</translation>
    </message>
    <message>
        <source>an HTTP request (PUT)</source>
        <translation>HTTP 请求（PUT）</translation>
    </message>
    <message>
        <source>an HTTP request (TRACE)</source>
        <translation>HTTP 请求（TRACE）</translation>
    </message>
    <message>
        <source>an SSH client</source>
        <translation>SSH 客户端</translation>
    </message>
    <message>
        <source>an answer to something else came</source>
        <translation>来的是另一个问题的响应</translation>
    </message>
    <message>
        <source>an eligible replica is alive again</source>
        <translation>有资格的副本又活过来了</translation>
    </message>
    <message>
        <source>an input of a kind that is not known</source>
        <translation>不认得这一类输入</translation>
    </message>
    <message>
        <source>an input stands before the first branch</source>
        <translation>有输入写在第一个分支之前</translation>
    </message>
    <message>
        <source>an unclean leader election was asked for</source>
        <translation>有人要求不洁领导者选举</translation>
    </message>
    <message>
        <source>another comparison took its place</source>
        <translation>另一个比较取代了它</translation>
    </message>
    <message>
        <source>another moment was asked for</source>
        <translation>已要求显示另一个时刻</translation>
    </message>
    <message>
        <source>another one began with transactional.id={1}, or its transaction took too long</source>
        <translation>另一个用 transactional.id={1} 开始了，或是它的事务太久</translation>
    </message>
    <message>
        <source>another one is being run; wait until it is there</source>
        <translation>另一次还在运行；请等它完成</translation>
    </message>
    <message>
        <source>another run took the place of the one this was for</source>
        <translation>它所属的运行已被另一次运行取代</translation>
    </message>
    <message>
        <source>another session was opened</source>
        <translation>已打开另一份会话文件</translation>
    </message>
    <message>
        <source>auto.offset.reset=earliest or latest says where to go on</source>
        <translation>auto.offset.reset=earliest 或 latest 说明从哪里继续</translation>
    </message>
    <message>
        <source>auto.offset.reset={3}, partition.assignment.strategy={4}</source>
        <translation>auto.offset.reset={3}，partition.assignment.strategy={4}</translation>
    </message>
    <message>
        <source>automatic preferred leader election (auto.leader.rebalance.enable, every {0})</source>
        <translation>自动首选领导者选举（auto.leader.rebalance.enable，每 {0} 一次）</translation>
    </message>
    <message>
        <source>balanced-leaders wants as many leaders in each rack, and {0} partitions do not go into {1} racks</source>
        <translation>balanced-leaders 要每个机架的领导者一样多，而 {0} 个分区不能平分到 {1} 个机架</translation>
    </message>
    <message>
        <source>branch {0} stands twice</source>
        <translation>分支 {0} 出现了两次</translation>
    </message>
    <message>
        <source>broker id {0} is negative</source>
        <translation>broker 编号 {0} 是负数</translation>
    </message>
    <message>
        <source>broker id {0} stands twice</source>
        <translation>broker 编号 {0} 出现了两次</translation>
    </message>
    <message>
        <source>broker {0}</source>
        <translation>broker {0}</translation>
    </message>
    <message>
        <source>broker {0} came back from an unclean shutdown</source>
        <translation>broker {0} 从非正常关闭中回来了</translation>
    </message>
    <message>
        <source>broker {0} cuts 1 record off</source>
        <translation>broker {0} 截断 1 条消息</translation>
    </message>
    <message>
        <source>broker {0} gets {2} record(s) of {1}</source>
        <translation>broker {0} 收到 {1} 的 {2} 条消息</translation>
    </message>
    <message>
        <source>broker {0} gets {2} record(s) of {1} for {3}</source>
        <translation>broker {0} 收到 {1} 写给 {3} 的 {2} 条消息</translation>
    </message>
    <message>
        <source>broker {0} has caught up with the leader&apos;s log</source>
        <translation>broker {0} 已追上领导者的日志</translation>
    </message>
    <message>
        <source>broker {0} has fetched it</source>
        <translation>broker {0} 拉取到了</translation>
    </message>
    <message>
        <source>broker {0} has fetched {2} record(s) of {3} from broker {1}</source>
        <translation>broker {0} 从 broker {1} 取得 {3} 的 {2} 条消息</translation>
    </message>
    <message>
        <source>broker {0} has no replica of {1}-{2} (Replicas: {3})</source>
        <translation>broker {0} 没有 {1}-{2} 的副本（Replicas：{3}）</translation>
    </message>
    <message>
        <source>broker {0} has no session in ZooKeeper any more</source>
        <translation>broker {0} 在 ZooKeeper 里已经没有会话</translation>
    </message>
    <message>
        <source>broker {0} has stopped</source>
        <translation>broker {0} 已停止</translation>
    </message>
    <message>
        <source>broker {0} has written it, at offset {1}</source>
        <translation>broker {0} 写入了，在偏移量 {1}</translation>
    </message>
    <message>
        <source>broker {0} has {1} replicas, broker {2} has {3}; {4} would be even</source>
        <translation>broker {0} 有 {1} 个副本，broker {2} 有 {3} 个；平均应为 {4}</translation>
    </message>
    <message>
        <source>broker {0} is fenced</source>
        <translation>broker {0} 被隔离</translation>
    </message>
    <message>
        <source>broker {0} is gone, and for {1} nobody could elect: the controller was gone too</source>
        <translation>broker {0} 不见了，而且有 {1} 没有谁能选举：控制器也不见了</translation>
    </message>
    <message>
        <source>broker {0} is not paused</source>
        <translation>broker {0} 没有挂起</translation>
    </message>
    <message>
        <source>broker {0} is not running</source>
        <translation>broker {0} 没有在运行</translation>
    </message>
    <message>
        <source>broker {0} is not the controller</source>
        <translation>broker {0} 不是控制器</translation>
    </message>
    <message>
        <source>broker {0} is paused already</source>
        <translation>broker {0} 已经挂起了</translation>
    </message>
    <message>
        <source>broker {0} is paused, not stopped: resume it</source>
        <translation>broker {0} 是挂起，不是停止：请恢复它</translation>
    </message>
    <message>
        <source>broker {0} is paused: a hung process does not answer a signal; resume or kill it</source>
        <translation>broker {0} 已挂起：卡住的进程不会响应信号；请恢复它，或强制终止</translation>
    </message>
    <message>
        <source>broker {0} is running already</source>
        <translation>broker {0} 已经在运行</translation>
    </message>
    <message>
        <source>broker {0} is shutting down (controlled shutdown)</source>
        <translation>broker {0} 正在关闭（受控关闭）</translation>
    </message>
    <message>
        <source>broker {0} is shutting down already</source>
        <translation>broker {0} 已经在关闭</translation>
    </message>
    <message>
        <source>broker {0} is unfenced</source>
        <translation>broker {0} 解除隔离</translation>
    </message>
    <message>
        <source>broker {0} leads {1} partitions, broker {2} leads {3}; {4} would be even</source>
        <translation>broker {0} 领导 {1} 个分区，broker {2} 领导 {3} 个；平均应为 {4}</translation>
    </message>
    <message>
        <source>broker {0} leads {2}, which holds their state</source>
        <translation>broker {0} 担任 {2} 的领导者，它们的状态就存在其中</translation>
    </message>
    <message>
        <source>broker {0} runs: stop it first</source>
        <translation>broker {0} 正在运行：先停止它</translation>
    </message>
    <message>
        <source>broker {0} still has {1} replica(s), like that of {2}: move them away first; Kafka would take the broker out and leave them without it</source>
        <translation>broker {0} 还有 {1} 个副本，例如 {2} 的：先把它们移走；Kafka 会移除这个 broker，让它们少了这一份</translation>
    </message>
    <message>
        <source>broker {0} was fenced</source>
        <translation>broker {0} 被隔离</translation>
    </message>
    <message>
        <source>broker {0} wrote it into ZooKeeper, and was the controller no more: no broker hears of it</source>
        <translation>broker {0} 把它写进 ZooKeeper 时已经不是控制器：没有 broker 会听说</translation>
    </message>
    <message>
        <source>broker {0}: Kafka reads {1} as &apos;{2}&apos;, with all that stands behind it; &apos;{3}&apos; was probably meant</source>
        <translation>broker {0}：Kafka 把 {1} 读成“{2}”，连后面的内容也算在内；原意大概是“{3}”</translation>
    </message>
    <message>
        <source>broker {0}: {1} stands twice; the last one counts</source>
        <translation>broker {0}：{1} 出现两次；以最后一次为准</translation>
    </message>
    <message>
        <source>broker {1} answers broker {0}: {4}</source>
        <translation>broker {1} 回复 broker {0}：{4}</translation>
    </message>
    <message>
        <source>broker {1} answers {0}: {4}</source>
        <translation>broker {1} 回复 {0}：{4}</translation>
    </message>
    <message>
        <source>broker {1} cuts {0} records off</source>
        <translation>broker {1} 截断 {0} 条消息</translation>
    </message>
    <message>
        <source>broker {1} joins the ISR of {0}</source>
        <translation>broker {1} 加入 {0} 的 ISR</translation>
    </message>
    <message>
        <source>broker {1} joins the ISR of {0} partitions</source>
        <translation>broker {1} 加入 {0} 个分区的 ISR</translation>
    </message>
    <message>
        <source>broker {1} leads {0}</source>
        <translation>broker {1} 担任 {0} 的领导者</translation>
    </message>
    <message>
        <source>broker {1} leads {2}, which holds the group&apos;s offsets</source>
        <translation>broker {1} 担任 {2} 的领导者，组的位移就存在其中</translation>
    </message>
    <message>
        <source>broker {1} leaves the ISR of {0}</source>
        <translation>broker {1} 离开 {0} 的 ISR</translation>
    </message>
    <message>
        <source>broker {1} leaves the ISR of {0} partitions</source>
        <translation>broker {1} 离开 {0} 个分区的 ISR</translation>
    </message>
    <message>
        <source>broker {3} leads since epoch {4}, and does not have it</source>
        <translation>从纪元 {4} 起由 broker {3} 领导，它没有这些消息</translation>
    </message>
    <message>
        <source>broker.heartbeat.interval.ms must be below broker.session.timeout.ms</source>
        <translation>broker.heartbeat.interval.ms 必须小于 broker.session.timeout.ms</translation>
    </message>
    <message>
        <source>brokers {0} run and hold nothing, and all copies are on {1}, which do not: the same machines under new numbers? With their old ones they find their logs again</source>
        <translation>broker {0} 在运行却什么都没有，而所有副本都在没有运行的 {1} 上：是同样的机器换了编号吗？换回旧编号就能找回它们的日志</translation>
    </message>
    <message>
        <source>by a kill</source>
        <translation>因为强制终止</translation>
    </message>
    <message>
        <source>by a power loss</source>
        <translation>因为断电</translation>
    </message>
    <message>
        <source>by a power loss; counted as written, and on no disk any more: {1} record(s), {3}</source>
        <translation>因为断电；算是已写入的 {1} 条消息，任何磁盘上都没有了：{3}</translation>
    </message>
    <message>
        <source>by a power loss; counted as written, and only on replicas that may not be elected now: {2} record(s), {3}</source>
        <translation>因为断电；算是已写入的 {2} 条消息，现在只在不能当选的副本上：{3}</translation>
    </message>
    <message>
        <source>by a power loss; of records that count as written {1} are on no disk any more, {2} only on replicas that may not be elected: {3}</source>
        <translation>因为断电；算是已写入的消息中，有 {1} 条任何磁盘上都没有了，{2} 条只在不能当选的副本上：{3}</translation>
    </message>
    <message>
        <source>by a stop</source>
        <translation>因为停止</translation>
    </message>
    <message>
        <source>by a stop: it hands over its leaders first</source>
        <translation>因为停止：它先交出它的领导者</translation>
    </message>
    <message>
        <source>combined= counts brokers that are controllers too: there are not so many</source>
        <translation>combined= 是兼任控制器的 broker 数：没有那么多 broker</translation>
    </message>
    <message>
        <source>compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; already runs</source>
        <translation>消费者“{0}”已经在运行</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; does not run</source>
        <translation>消费者“{0}”没有在运行</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; is still leaving its group</source>
        <translation>消费者“{0}”还在离开它的组</translation>
    </message>
    <message>
        <source>consumer {0} was told no error</source>
        <translation>消费者 {0} 没有收到过错误</translation>
    </message>
    <message>
        <source>consumers with isolation.level=read_committed never see its records</source>
        <translation>isolation.level=read_committed 的消费者永远看不到这些消息</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>controller id {0} is negative</source>
        <translation>控制器 id {0} 是负数</translation>
    </message>
    <message>
        <source>controller {0}</source>
        <translation>控制器 {0}</translation>
    </message>
    <message>
        <source>controller {0} is an observer already</source>
        <translation>控制器 {0} 已经是观察者</translation>
    </message>
    <message>
        <source>controller {0} is not paused</source>
        <translation>控制器 {0} 没有被冻住</translation>
    </message>
    <message>
        <source>controller {0} is not running</source>
        <translation>控制器 {0} 没有在运行</translation>
    </message>
    <message>
        <source>controller {0} is paused already</source>
        <translation>控制器 {0} 已经冻住</translation>
    </message>
    <message>
        <source>controller {0} is paused: a hung process does not answer a signal; resume or kill it</source>
        <translation>控制器 {0} 已冻住：卡住的进程不会响应信号；请将它解冻，或强制终止</translation>
    </message>
    <message>
        <source>controller {0} is running already</source>
        <translation>控制器 {0} 已在运行</translation>
    </message>
    <message>
        <source>controllers are added and removed since Kafka 3.9; those of preset {0} are fixed</source>
        <translation>Kafka 3.9 起才能增减控制器；预设 {0} 的控制器是固定的</translation>
    </message>
    <message>
        <source>controllers decide again</source>
        <translation>控制器又能做决定</translation>
    </message>
    <message>
        <source>count must be at least 1, not {0}</source>
        <translation>count 至少要是 1，不能是 {0}</translation>
    </message>
    <message>
        <source>cross-rack wants each of {0} copies in a rack of its own, and there are {1} racks</source>
        <translation>cross-rack 要 {0} 个副本各在一个机架，而机架有 {1} 个</translation>
    </message>
    <message>
        <source>delivered {3} times without being accepted (share.delivery.count.limit)</source>
        <translation>交出了 {3} 次都没有被接受（share.delivery.count.limit）</translation>
    </message>
    <message>
        <source>delivered {4} times without being accepted</source>
        <translation>它们交出了 {4} 次，都没有被接受</translation>
    </message>
    <message>
        <source>down= and combined= do not go together: stop the broker afterwards</source>
        <translation>down= 和 combined= 不能并用：请之后再停止 broker</translation>
    </message>
    <message>
        <source>down= names broker {0}, which is not among the brokers</source>
        <translation>down= 提到 broker {0}，但它不在 broker 之中</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>eligible leader replicas came with Kafka 4.0; preset {0} has none</source>
        <translation>合格领导者副本（ELR）从 Kafka 4.0 才有；版本预设 {0} 没有</translation>
    </message>
    <message>
        <source>enable.idempotence=true: if the first try was written, the second one is not written again</source>
        <translation>enable.idempotence=true：若第一次已写入，第二次就不会再写</translation>
    </message>
    <message>
        <source>enable.idempotence=true: what is sent again is then not written twice</source>
        <translation>enable.idempotence=true：重发的就不会写入两次</translation>
    </message>
    <message>
        <source>ended after {0} bytes of a frame&apos;s size</source>
        <translation>帧长度只发了 {0} 字节就结束</translation>
    </message>
    <message>
        <source>ended after {0} of a frame&apos;s {1} bytes</source>
        <translation>帧共 {1} 字节，只发了 {0} 就结束</translation>
    </message>
    <message>
        <source>epoch {2} of share group {3}, which others may read with it</source>
        <translation>共享组 {3} 的 epoch {2}，其他成员可以一起读</translation>
    </message>
    <message>
        <source>event {0} is no longer kept</source>
        <translation>事件 {0} 已不再保留</translation>
    </message>
    <message>
        <source>for {1} no majority of the controllers fetched from it</source>
        <translation>{1} 来没有过半数的控制器向它抓取</translation>
    </message>
    <message>
        <source>from its next batch on</source>
        <translation>从它的下一个批次起</translation>
    </message>
    <message>
        <source>generation {2} of group {3}, shared out by {4}</source>
        <translation>组 {3} 的第 {2} 世代，由 {4} 分配</translation>
    </message>
    <message>
        <source>group {0} rebalances</source>
        <translation>组 {0} 再均衡</translation>
    </message>
    <message>
        <source>group.instance.id: a member that comes back within session.timeout.ms ({6}) does not make the group share out anew</source>
        <translation>group.instance.id：在 session.timeout.ms（{6}）内回来的成员不会让消费者组重新分配</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>in the ISR does not mean identical: its log ended at offset {4}, and it would have left the ISR only when it had lagged for longer than {6}</source>
        <translation>在 ISR 中不等于完全相同：它的日志止于位移 {4}，要落后超过 {6} 才会离开 ISR</translation>
    </message>
    <message>
        <source>in the log of leader {0}, epoch {1} ends at offset {2}</source>
        <translation>在领导者 {0} 的日志里，纪元 {1} 结束于位移 {2}</translation>
    </message>
    <message>
        <source>in the log of leader {3}, epoch {4} ends at offset {5}: it goes on there</source>
        <translation>在领导者 {3} 的日志中，纪元 {4} 止于位移 {5}：它从那里继续</translation>
    </message>
    <message>
        <source>in {4} tries no leader of {3} was reached</source>
        <translation>试了 {4} 次，{3} 都没有领导者收下</translation>
    </message>
    <message>
        <source>it cannot be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>it changes no election: the controller reads the cluster-wide setting and the topic&apos;s</source>
        <translation>它不会改变任何选举：控制器看的是整个集群的设置与主题的设置</translation>
    </message>
    <message>
        <source>it connects to a broker that does not exist</source>
        <translation>它连接到一个不存在的 broker</translation>
    </message>
    <message>
        <source>it could not hand over its leaders in time</source>
        <translation>它没能及时交出它的领导者</translation>
    </message>
    <message>
        <source>it did not give back what it must within {2} (max.poll.interval.ms)</source>
        <translation>它没在 {2} 内归还该还的分区（max.poll.interval.ms）</translation>
    </message>
    <message>
        <source>it did not join again within {2} (max.poll.interval.ms)</source>
        <translation>它没在 {2} 内重新加入（max.poll.interval.ms）</translation>
    </message>
    <message>
        <source>it does not read its answer of {0} bytes</source>
        <translation>它不读取 {0} 字节的响应</translation>
    </message>
    <message>
        <source>it does not vote, and does not run</source>
        <translation>它不投票，也没有运行</translation>
    </message>
    <message>
        <source>it ends a transaction with epoch {1}, and epoch {2} is in force</source>
        <translation>它以纪元 {1} 结束事务，但现行的是纪元 {2}</translation>
    </message>
    <message>
        <source>it had not shut down cleanly, so nobody could know that it had everything; its log had nothing from offset {4} on</source>
        <translation>它没有正常关闭，所以没有人能知道它什么都有；它的日志从位移 {4} 起没有内容</translation>
    </message>
    <message>
        <source>it had them once, but it had cut its log to offset {4} before</source>
        <translation>它曾有它们，但之前已把日志截断到位移 {4}</translation>
    </message>
    <message>
        <source>it has a new session: the old one had ended</source>
        <translation>它有了新的会话：旧的已经结束</translation>
    </message>
    <message>
        <source>it has a session in ZooKeeper</source>
        <translation>它在 ZooKeeper 里有会话</translation>
    </message>
    <message>
        <source>it has epoch {1}, and a newer one began with epoch {2}</source>
        <translation>它的纪元是 {1}，而更新的一个已从纪元 {2} 开始</translation>
    </message>
    <message>
        <source>it has no leader, so that nothing can be copied</source>
        <translation>它没有领导者，所以无从复制</translation>
    </message>
    <message>
        <source>it is new, and its logs are empty</source>
        <translation>它是新的，日志是空的</translation>
    </message>
    <message>
        <source>it is new, and takes over the metadata log first</source>
        <translation>它是新的，先接收元数据日志</translation>
    </message>
    <message>
        <source>it is no voter any more</source>
        <translation>它不再是投票者</translation>
    </message>
    <message>
        <source>it is registered, and the controller has told it its partitions</source>
        <translation>它已注册，控制器也把它的分区告诉它了</translation>
    </message>
    <message>
        <source>it is registered, unfenced and serves clients</source>
        <translation>它已注册、已解除隔离，开始服务客户端</translation>
    </message>
    <message>
        <source>it is {1}</source>
        <translation>它是 {1}</translation>
    </message>
    <message>
        <source>it joined and then did not ask for its share within {2}</source>
        <translation>它加入后，没在 {2} 内索取它的那一份</translation>
    </message>
    <message>
        <source>it knows what it knew, and gives each session its whole time</source>
        <translation>它还记得原来的一切，并重新给每个会话完整的时间</translation>
    </message>
    <message>
        <source>it left its group</source>
        <translation>它离开了组</translation>
    </message>
    <message>
        <source>it names no replicas</source>
        <translation>没有列出副本</translation>
    </message>
    <message>
        <source>it started</source>
        <translation>它启动了</translation>
    </message>
    <message>
        <source>it started after an unclean shutdown</source>
        <translation>它在非正常关闭之后启动</translation>
    </message>
    <message>
        <source>it still sends what it has</source>
        <translation>它还在发送手上的消息</translation>
    </message>
    <message>
        <source>it waited too long for its first generation</source>
        <translation>它等第一个世代等太久了</translation>
    </message>
    <message>
        <source>it was killed: its group finds out by session.timeout.ms</source>
        <translation>它被强制终止：组要等 session.timeout.ms 才会知道</translation>
    </message>
    <message>
        <source>it was killed: leaders take back what it held, its group finds out by group.share.session.timeout.ms</source>
        <translation>它被强制终止：领导者收回它持有的消息，组要等 group.share.session.timeout.ms 才知道</translation>
    </message>
    <message>
        <source>it was not ended within {1} (transaction.timeout.ms)</source>
        <translation>它没在 {1} 内结束（transaction.timeout.ms）</translation>
    </message>
    <message>
        <source>it was opened to be looked at only (--read-only)</source>
        <translation>它只供查看（--read-only）</translation>
    </message>
    <message>
        <source>it was stopped</source>
        <translation>它被停止</translation>
    </message>
    <message>
        <source>it was stopped; its coordinator did not answer</source>
        <translation>它被停止；它的协调器没有响应</translation>
    </message>
    <message>
        <source>it was the controller in epoch {2}, and broker {0} knows of epoch {3}</source>
        <translation>它是纪元 {2} 的控制器，而 broker {0} 已经知道纪元 {3}</translation>
    </message>
    <message>
        <source>it was to send {3} record(s)</source>
        <translation>它要发送 {3} 条消息</translation>
    </message>
    <message>
        <source>its assignment could not be written: {0}</source>
        <translation>无法写入它的分配：{0}</translation>
    </message>
    <message>
        <source>its certificate is not trusted</source>
        <translation>它的证书不受信任</translation>
    </message>
    <message>
        <source>its connection ended before the answer to {2} came</source>
        <translation>在 {2} 的响应到达之前，它的连接已结束</translation>
    </message>
    <message>
        <source>its connection ended while {2} was on its way</source>
        <translation>{2} 还在途中时，它的连接已结束</translation>
    </message>
    <message>
        <source>its controllers</source>
        <translation>它的控制器</translation>
    </message>
    <message>
        <source>its coordinator cannot write: {0} has {1} replica(s) in sync, and min.insync.replicas is {2}</source>
        <translation>它的协调器无法写入：{0} 有 {1} 个同步副本，而 min.insync.replicas 是 {2}</translation>
    </message>
    <message>
        <source>its coordinator is the leader of {0}, and there is none</source>
        <translation>它的协调器是 {0} 的领导者，而现在没有领导者</translation>
    </message>
    <message>
        <source>its coordinator, broker {0}, does not work, and the controller has not noticed yet</source>
        <translation>它的协调器 broker {0} 已不工作，控制器尚未察觉</translation>
    </message>
    <message>
        <source>its coordinator, broker {0}, is still reading {1}</source>
        <translation>它的协调器 broker {0} 还在读取 {1}</translation>
    </message>
    <message>
        <source>its heartbeat says it has caught up with the metadata</source>
        <translation>它的心跳说它已追上元数据</translation>
    </message>
    <message>
        <source>its leader is no number of a broker</source>
        <translation>它的 leader 不是 broker 编号</translation>
    </message>
    <message>
        <source>its leader, broker {0}, waited longer than {1} for the others to catch up</source>
        <translation>它的领导者 broker {0} 等其他副本追上，等超过了 {1}</translation>
    </message>
    <message>
        <source>its leaders have moved away</source>
        <translation>它的领导者都移走了</translation>
    </message>
    <message>
        <source>its log is as it left it</source>
        <translation>它的日志和离开时一样</translation>
    </message>
    <message>
        <source>its process hangs: connections stay open, nothing answers</source>
        <translation>它的进程卡住了：连接开着，但没有响应</translation>
    </message>
    <message>
        <source>its process was resumed</source>
        <translation>它的进程已恢复</translation>
    </message>
    <message>
        <source>its producer gives up: the record has failed</source>
        <translation>生产者放弃：这条消息失败了</translation>
    </message>
    <message>
        <source>its registration was deleted</source>
        <translation>它的注册已删除</translation>
    </message>
    <message>
        <source>its replicas are no numbers of brokers</source>
        <translation>它的副本不是 broker 编号</translation>
    </message>
    <message>
        <source>its replicas are to be {0}</source>
        <translation>它的副本将是 {0}</translation>
    </message>
    <message>
        <source>its requests hold {0} bytes</source>
        <translation>它的请求占用 {0} 字节</translation>
    </message>
    <message>
        <source>its session had ended, and it has heard of it only now</source>
        <translation>它的会话早已结束，它现在才知道</translation>
    </message>
    <message>
        <source>its settings have changed</source>
        <translation>它的设置已更改</translation>
    </message>
    <message>
        <source>joining</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>looks like {0} (the first bytes are {1}, a size of {2} to Kafka)</source>
        <translation>看起来像是{0}（开头的字节是 {1}，在 Kafka 看来是长度 {2}）</translation>
    </message>
    <message>
        <source>lose= counts records and cannot be negative</source>
        <translation>lose= 是消息的数目，不能是负数</translation>
    </message>
    <message>
        <source>lose= goes with kill only</source>
        <translation>lose= 只能与 kill 一起用</translation>
    </message>
    <message>
        <source>lose=: what a killed process has written is the system&apos;s, and stays; only a power loss would take it</source>
        <translation>lose=：被强制终止的进程已写出的数据归系统保管，不会消失；只有断电才会带走它</translation>
    </message>
    <message>
        <source>member {3} did not answer for them within {4} (share.record.lock.duration.ms)</source>
        <translation>成员 {3} 在 {4} 内没有回复结果（share.record.lock.duration.ms）</translation>
    </message>
    <message>
        <source>message.timestamp.type=LogAppendTime</source>
        <translation>message.timestamp.type=LogAppendTime</translation>
    </message>
    <message>
        <source>min.insync.replicas is 1: below it there is no leader; kill the leader instead</source>
        <translation>min.insync.replicas 是 1：低于它就没有领导者了；请改为强制终止领导者</translation>
    </message>
    <message>
        <source>min.insync.replicas is not in the texts: 1 is taken, as Kafka does without it</source>
        <translation>文本中没有 min.insync.replicas：采用 1，如同 Kafka 未设置时</translation>
    </message>
    <message>
        <source>min.insync.replicas is the replication factor, {0}: one broker down, for a restart too, refuses acks=all</source>
        <translation>min.insync.replicas 等于副本数 {0}：只要一个 broker 停下，重启也算，就会拒绝 acks=all</translation>
    </message>
    <message>
        <source>min.insync.replicas is {0}; who writes with acks=all is told NOT_ENOUGH_REPLICAS</source>
        <translation>min.insync.replicas 是 {0}；以 acks=all 写入的会收到 NOT_ENOUGH_REPLICAS</translation>
    </message>
    <message>
        <source>min.insync.replicas {0} is above the replication factor {1}: before Kafka 4 acks=all is refused for ever; since then it counts as {2}</source>
        <translation>min.insync.replicas {0} 高于副本数 {1}：Kafka 4 之前会永远拒绝 acks=all；之后则算作 {2}</translation>
    </message>
    <message>
        <source>min.insync.replicas=2 instead of {0}: while the ISR was {1} they would have been refused, not acknowledged</source>
        <translation>以 min.insync.replicas=2 取代 {0}：ISR 是 {1} 时它们会被拒绝，而不是被确认</translation>
    </message>
    <message>
        <source>more than 1 GiB: describe fewer topics at a time</source>
        <translation>超过 1 GiB：请一次描述较少的主题</translation>
    </message>
    <message>
        <source>more than {0} branches</source>
        <translation>超过 {0} 条分支</translation>
    </message>
    <message>
        <source>more than {0} values in one line, or nested too deeply</source>
        <translation>一行中超过 {0} 个值，或嵌套太深</translation>
    </message>
    <message>
        <source>never acknowledged, lost</source>
        <translation>从未确认，丢失</translation>
    </message>
    <message>
        <source>no acknowledged record of {0} was lost</source>
        <translation>{0} 没有已确认的消息丢失</translation>
    </message>
    <message>
        <source>no address was given</source>
        <translation>没有给地址</translation>
    </message>
    <message>
        <source>no answer to {0} within {1} ms</source>
        <translation>{1} 毫秒内没有响应 {0}</translation>
    </message>
    <message>
        <source>no answer within {0} ms</source>
        <translation>{0} 毫秒内没有响应</translation>
    </message>
    <message>
        <source>no broker is in rack &apos;{0}&apos;</source>
        <translation>机架“{0}”里没有 broker</translation>
    </message>
    <message>
        <source>no broker is left that runs and has no copy of it</source>
        <translation>没有其他正在运行而还没有它的副本的 broker</translation>
    </message>
    <message>
        <source>no broker is the controller just now</source>
        <translation>现在没有 broker 是控制器</translation>
    </message>
    <message>
        <source>no broker is the controller just now: ask again when another one has won, after zookeeper.session.timeout.ms at most</source>
        <translation>现在没有 broker 是控制器：等另一个当上再问，最多要 zookeeper.session.timeout.ms</translation>
    </message>
    <message>
        <source>no controller decides any more</source>
        <translation>再也没有控制器能做决定</translation>
    </message>
    <message>
        <source>no controller leads just now: ask again in a few seconds, as Kafka&apos;s tools do</source>
        <translation>现在没有领导的控制器：请过几秒再试，Kafka 的工具也是如此</translation>
    </message>
    <message>
        <source>no controller leads: name one</source>
        <translation>没有领导的控制器：请指名一个</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>没有协调器</translation>
    </message>
    <message>
        <source>no heartbeat for {1} ({2})</source>
        <translation>{1} 没有心跳（{2}）</translation>
    </message>
    <message>
        <source>no heartbeat for {1} ({2}) since controller {3} leads, which was {4} after its last</source>
        <translation>自控制器 {3} 领导起（该 broker 最后一次心跳后 {4}），{1} 没有心跳（{2}）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.consumer.session.timeout.ms)</source>
        <translation>{2} 没有心跳（group.consumer.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.share.session.timeout.ms)</source>
        <translation>{2} 没有心跳（group.share.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.streams.session.timeout.ms)</source>
        <translation>{2} 没有心跳（group.streams.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (session.timeout.ms)</source>
        <translation>{2} 没有心跳（session.timeout.ms）</translation>
    </message>
    <message>
        <source>no port for broker {0} from {1} on at {2}: {3}</source>
        <translation>在 {2} 上从 {1} 起没有端口可给 broker {0}：{3}</translation>
    </message>
    <message>
        <source>no real brokers run now: wait until they have started, or start others with `cluster brokers=3`</source>
        <translation>现在没有真正的 broker 在运行：等它们启动，或用 `cluster brokers=3` 启动别的</translation>
    </message>
    <message>
        <source>no real client of the name {0} has asked anything</source>
        <translation>没有名为 {0} 的真实客户端问过任何事</translation>
    </message>
    <message>
        <source>no sign of it for {1} (zookeeper.session.timeout.ms)</source>
        <translation>{1} 没有它的动静（zookeeper.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no such host</source>
        <translation>没有这个主机</translation>
    </message>
    <message>
        <source>no version of ApiVersions is known to both</source>
        <translation>双方没有共同的 ApiVersions 版本</translation>
    </message>
    <message>
        <source>no writes, s</source>
        <translation>不能写入（秒）</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>没有</translation>
    </message>
    <message>
        <source>nobody can decide that: ZooKeeper is stopped</source>
        <translation>没有谁能决定：ZooKeeper 停了</translation>
    </message>
    <message>
        <source>nobody can decide that: of the {0} who would be left to vote {1} run, and it takes {2}</source>
        <translation>没有人能决定这件事：剩下的 {0} 个投票者中有 {1} 个在运行，需要 {2} 个</translation>
    </message>
    <message>
        <source>nobody can decide that: {0} of {1} controllers run, and it takes {2}. Kafka&apos;s tools say so after a minute</source>
        <translation>没有谁能决定：{1} 个控制器中有 {0} 个在运行，需要 {2} 个。Kafka 的工具要一分钟后才说</translation>
    </message>
    <message>
        <source>nobody knows where broker {0} is</source>
        <translation>没有人知道 broker {0} 在哪里</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>none is left</source>
        <translation>已全部用完</translation>
    </message>
    <message>
        <source>not listed by the cluster</source>
        <translation>集群没有列出它</translation>
    </message>
    <message>
        <source>nothing is left to happen</source>
        <translation>再也没有事会发生</translation>
    </message>
    <message>
        <source>nothing is left to happen, and the records have no answer</source>
        <translation>再也没有事会发生，而消息还没有得到响应</translation>
    </message>
    <message>
        <source>nothing is recorded</source>
        <translation>没有任何记录</translation>
    </message>
    <message>
        <source>nothing would be different: no command of this branch has such a setting</source>
        <translation>不会有任何不同：这个分支没有命令用到这样的设置</translation>
    </message>
    <message>
        <source>of a request only {0} bytes came</source>
        <translation>一个请求只到了 {0} 字节</translation>
    </message>
    <message>
        <source>offset {0} of {1} is not among the records that were lost</source>
        <translation>{1} 的位移 {0} 不在丢失的消息之中</translation>
    </message>
    <message>
        <source>one connection carries all partitions between two real brokers: a single replica cannot be held back; `lag broker` holds back all of a broker&apos;s</source>
        <translation>两个真实 broker 之间所有分区共用一条连接：无法只拖住一个副本；`lag broker` 会拖住该 broker 的全部副本</translation>
    </message>
    <message>
        <source>one copy of a topic that coordinators need: with its broker groups and transactions stand still</source>
        <translation>协调者需要的主题只有一份副本：它的 broker 一停，消费组和事务就停摆</translation>
    </message>
    <message>
        <source>only the first branch has no parent</source>
        <translation>只有第一个分支没有父分支</translation>
    </message>
    <message>
        <source>only the ways between brokers lead through here, and those to the controller</source>
        <translation>只有 broker 之间以及通往 controller 的连接会经过这里</translation>
    </message>
    <message>
        <source>open session</source>
        <translation>打开会话文件</translation>
    </message>
    <message>
        <source>opening was given up here after {0} events: the run in this file is too long</source>
        <translation>跑了 {0} 个事件后，在这里放弃打开：文件里的这次运行太长</translation>
    </message>
    <message>
        <source>other branches left this one; remove them first</source>
        <translation>还有别的分支从这里分出；请先移除它们</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>次序错乱</translation>
    </message>
    <message>
        <source>p50, ms</source>
        <translation>p50（毫秒）</translation>
    </message>
    <message>
        <source>p99, ms</source>
        <translation>p99（毫秒）</translation>
    </message>
    <message>
        <source>packet {0} is not on its way (any more)</source>
        <translation>数据包 {0} 不在（或已不在）路上</translation>
    </message>
    <message>
        <source>packet {0} stands at a cut: heal the link first</source>
        <translation>数据包 {0} 停在切断的地方：先修复链路</translation>
    </message>
    <message>
        <source>partition.assignment.strategy=cooperative-sticky: members keep reading what they keep</source>
        <translation>partition.assignment.strategy=cooperative-sticky：成员继续读取它们保留的分区</translation>
    </message>
    <message>
        <source>paused before it was done</source>
        <translation>还没做完就暂停了</translation>
    </message>
    <message>
        <source>ports are opened by the window, by `highwater serve` and by `highwater play`</source>
        <translation>端口由窗口、`highwater serve` 和 `highwater play` 打开</translation>
    </message>
    <message>
        <source>preferred leader election was asked for</source>
        <translation>有人要求首选领导者选举</translation>
    </message>
    <message>
        <source>preset {0} has its metadata in ZooKeeper, and no controllers of its own</source>
        <translation>预设 {0} 的元数据在 ZooKeeper 里，没有自己的控制器</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; already runs</source>
        <translation>生产者“{0}”已经在运行</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; does not run</source>
        <translation>生产者“{0}”没有在运行</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; has no transaction open</source>
        <translation>生产者 &apos;{0}&apos; 没有进行中的事务</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; still has records for {1} on their way</source>
        <translation>生产者“{0}”还有给 {1} 的消息在路上</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; writes in no transactions: start one with transactional.id=NAME</source>
        <translation>生产者 &apos;{0}&apos; 不在事务中写入：请用 transactional.id=名称 启动一个</translation>
    </message>
    <message>
        <source>producer {0} was told no error</source>
        <translation>生产者 {0} 没有收到过错误</translation>
    </message>
    <message>
        <source>real brokers are starting, which takes some seconds</source>
        <translation>真正的 broker 正在启动，要几秒钟</translation>
    </message>
    <message>
        <source>real brokers cannot do that: only a simulation can</source>
        <translation>真实 broker 做不到：只有模拟可以</translation>
    </message>
    <message>
        <source>real brokers keep the clock&apos;s time: `advance` waits, and nothing else moves it</source>
        <translation>真实 broker 照时钟走：`advance` 会等待，此外无法移动时间</translation>
    </message>
    <message>
        <source>real clients are connected, and nobody knows what they will do</source>
        <translation>有真正的客户端连着，没有人知道它们会做什么</translation>
    </message>
    <message>
        <source>real clients are connected: their cluster goes on, and its past can be looked at but not changed (go live, or let them disconnect)</source>
        <translation>有真实客户端连接：它们的集群继续运行，过去只能看、不能改（请回到实时，或让它们断开连接）</translation>
    </message>
    <message>
        <source>real clients are connected; opening another run would take the cluster from them</source>
        <translation>有真实客户端连接；打开另一次运行会夺走它们的集群</translation>
    </message>
    <message>
        <source>real clients&apos; records took {0} MiB of memory, and may take {1} (highwater.log.max.bytes): those older than {2} go</source>
        <translation>真实客户端的消息占了 {0} MiB 内存，上限是 {1}（highwater.log.max.bytes）：早于 {2} 的先删除</translation>
    </message>
    <message>
        <source>reassignments under way</source>
        <translation>进行中的副本重分配</translation>
    </message>
    <message>
        <source>records of {0} fail: {1}</source>
        <translation>{0} 的消息失败：{1}</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>refused: {0}</source>
        <translation>被拒绝：{0}</translation>
    </message>
    <message>
        <source>rejected by a member</source>
        <translation>有成员拒绝了它们</translation>
    </message>
    <message>
        <source>remove branch</source>
        <translation>移除分支</translation>
    </message>
    <message>
        <source>replay with</source>
        <translation>改用其他设置重跑</translation>
    </message>
    <message>
        <source>replica.lag.max.messages or replica.lag.time.max.ms allow</source>
        <translation>replica.lag.max.messages 或 replica.lag.time.max.ms 所允许的</translation>
    </message>
    <message>
        <source>retention.bytes is {0}</source>
        <translation>retention.bytes 是 {0}</translation>
    </message>
    <message>
        <source>retention.ms is {0}</source>
        <translation>retention.ms 是 {0}</translation>
    </message>
    <message>
        <source>retries above 0: the batch is sent again, to the leader there is then</source>
        <translation>retries 大于 0：批次会重发给届时的领导者</translation>
    </message>
    <message>
        <source>sasl.jaas.config: no username in it (expected: ...LoginModule required username=&quot;NAME&quot; password=&quot;...&quot;;)</source>
        <translation>sasl.jaas.config：里面没有用户名（应为 ...LoginModule required username=&quot;NAME&quot; password=&quot;...&quot;;）</translation>
    </message>
    <message>
        <source>sasl.mechanism={0}: not there yet; PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512 are</source>
        <translation>sasl.mechanism={0}：还不支持；支持的是 PLAIN、SCRAM-SHA-256 和 SCRAM-SHA-512</translation>
    </message>
    <message>
        <source>save scenario</source>
        <translation>保存场景文件</translation>
    </message>
    <message>
        <source>save session</source>
        <translation>保存会话文件</translation>
    </message>
    <message>
        <source>security.protocol={0}: expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL</source>
        <translation>security.protocol={0}：应为 PLAINTEXT、SSL、SASL_PLAINTEXT 或 SASL_SSL</translation>
    </message>
    <message>
        <source>seen between two looks that were {0} apart</source>
        <translation>在相隔 {0} 的两次查看之间看到</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>share coordinators are told of its topics first</source>
        <translation>先把它的主题告诉共享协调器</translation>
    </message>
    <message>
        <source>share coordinators know its partitions now</source>
        <translation>共享协调器现在知道它的分区了</translation>
    </message>
    <message>
        <source>somebody acted in the past: this belongs to the branch that was left</source>
        <translation>有人在过去做了改变：这属于已离开的分支</translation>
    </message>
    <message>
        <source>stable</source>
        <translation>稳定</translation>
    </message>
    <message>
        <source>static has places for {0} partitions, and {1} are wanted</source>
        <translation>static 写了 {0} 个分区的位置，而要的是 {1} 个</translation>
    </message>
    <message>
        <source>static wants {0} different brokers for each partition, and one has &apos;{1}&apos;</source>
        <translation>static 的每个分区要 {0} 个不同的 broker，而其中一个是“{1}”</translation>
    </message>
    <message>
        <source>static-in-rack has racks for {0} partitions, and {1} are wanted</source>
        <translation>static-in-rack 写了 {0} 个分区的机架，而要的是 {1} 个</translation>
    </message>
    <message>
        <source>still waiting</source>
        <translation>还在等待</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>taken for down, as no partition has them in its ISR beside a leader: {0}</source>
        <translation>视为停机，因为没有任何有 leader 的分区把它们列在 ISR 中：{0}</translation>
    </message>
    <message>
        <source>the PROXY protocol of a load balancer, which Kafka does not know</source>
        <translation>负载均衡器的 PROXY 协议，Kafka 不认识</translation>
    </message>
    <message>
        <source>the answer to its {0} request would take more than {1} MiB</source>
        <translation>对它的 {0} 请求的响应会超过 {1} MiB</translation>
    </message>
    <message>
        <source>the beginning of this run, where the brokers&apos; settings are made, is no longer kept</source>
        <translation>broker 的设置在这次运行的开头就已决定，而那个开头已不再保留</translation>
    </message>
    <message>
        <source>the branch it begins from was removed</source>
        <translation>它的起点分支已被移除</translation>
    </message>
    <message>
        <source>the branch that goes on, {0}, is not in it</source>
        <translation>继续前进的分支 {0} 不在里面</translation>
    </message>
    <message>
        <source>the broker closed the connection</source>
        <translation>broker 关闭了连接</translation>
    </message>
    <message>
        <source>the broker could not prove that it knows the password: it may be another one than it claims</source>
        <translation>broker 无法证明它知道密码：它可能不是它自称的那一个</translation>
    </message>
    <message>
        <source>the broker does not take {0}; it takes {1}</source>
        <translation>broker 不接受 {0}；它接受 {1}</translation>
    </message>
    <message>
        <source>the broker knows no login that can be used here</source>
        <translation>broker 没有这里能用的登录方式</translation>
    </message>
    <message>
        <source>the broker wants a number of SCRAM iterations that is not safe</source>
        <translation>broker 要求的 SCRAM 迭代次数不安全</translation>
    </message>
    <message>
        <source>the broker&apos;s part of the SCRAM login makes no sense</source>
        <translation>broker 在 SCRAM 登录中发来的内容不合理</translation>
    </message>
    <message>
        <source>the brokers listen already</source>
        <translation>broker 已经在监听</translation>
    </message>
    <message>
        <source>the bytes of a frame are not hexadecimal</source>
        <translation>帧的字节不是十六进制</translation>
    </message>
    <message>
        <source>the client does not know the password</source>
        <translation>客户端不知道密码</translation>
    </message>
    <message>
        <source>the client does not trust this port&apos;s certificate ({0}): it needs the CA in its ssl.truststore</source>
        <translation>客户端不信任这个端口的证书（{0}）：它的 ssl.truststore 里要有这个 CA</translation>
    </message>
    <message>
        <source>the client shows no certificate (ssl.keystore), and this port wants one</source>
        <translation>客户端没有出示证书（ssl.keystore），而这个端口要求证书</translation>
    </message>
    <message>
        <source>the client wants to log in by {0}, and this port takes {1}</source>
        <translation>客户端想用 {0} 登录，而这个端口接受 {1}</translation>
    </message>
    <message>
        <source>the client&apos;s certificate is not trusted: {0}</source>
        <translation>客户端的证书不受信任：{0}</translation>
    </message>
    <message>
        <source>the client&apos;s first message is none of SCRAM</source>
        <translation>客户端的第一条消息不是 SCRAM</translation>
    </message>
    <message>
        <source>the client&apos;s last message belongs to another login</source>
        <translation>客户端的最后一条消息属于另一次登录</translation>
    </message>
    <message>
        <source>the client&apos;s last message is none of SCRAM</source>
        <translation>客户端的最后一条消息不是 SCRAM</translation>
    </message>
    <message>
        <source>the client&apos;s own</source>
        <translation>客户端自己的</translation>
    </message>
    <message>
        <source>the cluster did not tell {0}: {1}</source>
        <translation>集群没有告知{0}：{1}</translation>
    </message>
    <message>
        <source>the cluster has not settled within {0}</source>
        <translation>集群在 {0} 内没有稳定下来</translation>
    </message>
    <message>
        <source>the connection was closed while TLS began: {0}</source>
        <translation>TLS 开始时连接就被关闭：{0}</translation>
    </message>
    <message>
        <source>the connection was closed without an answer</source>
        <translation>连接没有响应就被关闭</translation>
    </message>
    <message>
        <source>the connection was closed without an answer: the port may want TLS (security.protocol=SSL)</source>
        <translation>连接没有响应就被关闭：这个端口可能要求 TLS（security.protocol=SSL）</translation>
    </message>
    <message>
        <source>the controller answers broker {0}: {4}</source>
        <translation>控制器回复 broker {0}：{4}</translation>
    </message>
    <message>
        <source>the controllers run inside the brokers here: name a broker</source>
        <translation>这里的 controller 在 broker 之内运行：请指名 broker</translation>
    </message>
    <message>
        <source>the disk of a real broker is this machine&apos;s</source>
        <translation>真实 broker 的磁盘就是这台机器的磁盘</translation>
    </message>
    <message>
        <source>the eligible leader replicas</source>
        <translation>合格领导者副本</translation>
    </message>
    <message>
        <source>the first branch is where all others come from</source>
        <translation>其他分支都来自第一个分支</translation>
    </message>
    <message>
        <source>the first command that would be different is refused with these settings</source>
        <translation>用这些设置，第一个会不同的命令就被拒绝了</translation>
    </message>
    <message>
        <source>the group names no topic for dead letters any more</source>
        <translation>组已不再指定死信的主题</translation>
    </message>
    <message>
        <source>the high watermark has passed it: consumers may read it</source>
        <translation>高水位越过了它：消费者可以读到</translation>
    </message>
    <message>
        <source>the leader before answered its producer all the same: it had not heard that it leads no more, or the answer was on its way</source>
        <translation>前一个领导者仍响应了生产者：它还不知道自己已不是领导者，或者响应已在路上</translation>
    </message>
    <message>
        <source>the leader of {3} answered {4}, and there is no second try</source>
        <translation>{3} 的领导者响应 {4}，死信不会重发</translation>
    </message>
    <message>
        <source>the leader&apos;s log has no such offset any more; auto.offset.reset={3} says where it goes on</source>
        <translation>领导者的日志已没有这个位移；接下来从哪里读，由 auto.offset.reset={3} 决定</translation>
    </message>
    <message>
        <source>the leader&apos;s log on broker {2} does not have offsets {3}</source>
        <translation>broker {2} 上领导者的日志没有位移 {3}</translation>
    </message>
    <message>
        <source>the log of controller {2} does not go back to where its own ends</source>
        <translation>控制器 {2} 的日志起点已超过加载快照一方的日志末端</translation>
    </message>
    <message>
        <source>the log of leader {0} ends at {1}</source>
        <translation>领导者 {0} 的日志到 {1} 为止</translation>
    </message>
    <message>
        <source>the log of leader {3} has nothing of epoch {4} or before it; auto.offset.reset={6} says where it goes on</source>
        <translation>领导者 {3} 的日志没有纪元 {4} 或更早的内容；auto.offset.reset={6} 决定从哪里继续</translation>
    </message>
    <message>
        <source>the login by {0} failed: {1}</source>
        <translation>以 {0} 登录失败：{1}</translation>
    </message>
    <message>
        <source>the login failed: {0}</source>
        <translation>登录失败：{0}</translation>
    </message>
    <message>
        <source>the moment where it would begin to differ is no longer kept</source>
        <translation>开始不同的那一刻已不再保留</translation>
    </message>
    <message>
        <source>the name &apos;{0}&apos; is taken by a produce command</source>
        <translation>名称“{0}”已被 produce 命令使用</translation>
    </message>
    <message>
        <source>the name &apos;{0}&apos; is taken by a real client</source>
        <translation>名称“{0}”已被真实客户端使用</translation>
    </message>
    <message>
        <source>the name {3} does not begin with {4} (errors.deadletterqueue.topic.name.prefix)</source>
        <translation>名称 {3} 不是以 {4} 开头（errors.deadletterqueue.topic.name.prefix）</translation>
    </message>
    <message>
        <source>the new leader, broker {2}, has them</source>
        <translation>新领导者 broker {2} 有这些消息</translation>
    </message>
    <message>
        <source>the other side sent something that is no base64</source>
        <translation>对方发来的不是 base64</translation>
    </message>
    <message>
        <source>the others are further behind its leader, broker {0}, than {1}</source>
        <translation>其他副本滞后领导者 broker {0}，超过 {1}</translation>
    </message>
    <message>
        <source>the parent of branch {0} does not stand before it</source>
        <translation>分支 {0} 的父分支没有写在它前面</translation>
    </message>
    <message>
        <source>the partition</source>
        <translation>该分区</translation>
    </message>
    <message>
        <source>the partition has no number</source>
        <translation>分区没有编号</translation>
    </message>
    <message>
        <source>the plan moves a copy to broker {0}, which is down: it will not end</source>
        <translation>计划把副本移到停机的 broker {0}：它不会结束</translation>
    </message>
    <message>
        <source>the plan names broker {0} twice; Kafka refuses it</source>
        <translation>计划两次提到 broker {0}；Kafka 会拒绝</translation>
    </message>
    <message>
        <source>the ports of real brokers are open</source>
        <translation>真实 broker 的端口已经开着</translation>
    </message>
    <message>
        <source>the power loss took what broker {0} had not flushed</source>
        <translation>断电带走了 broker {0} 还没刷盘的内容</translation>
    </message>
    <message>
        <source>the quorum says nothing of itself</source>
        <translation>仲裁组没有说明自己</translation>
    </message>
    <message>
        <source>the reassignment of {0} is complete</source>
        <translation>{0} 的副本重分配完成</translation>
    </message>
    <message>
        <source>the reassignment was cancelled</source>
        <translation>副本重分配被取消</translation>
    </message>
    <message>
        <source>the reassignments under way</source>
        <translation>进行中的重新分配</translation>
    </message>
    <message>
        <source>the record is on its way to broker {0}, which leads {1}</source>
        <translation>消息正发往 broker {0}，它是 {1} 的领导者</translation>
    </message>
    <message>
        <source>the session of the member that held them has ended</source>
        <translation>持有它们的成员，会话结束了</translation>
    </message>
    <message>
        <source>the settings of all topics</source>
        <translation>所有主题的设置</translation>
    </message>
    <message>
        <source>the settings of topics</source>
        <translation>主题的设置</translation>
    </message>
    <message>
        <source>the sizes of logs</source>
        <translation>日志的大小</translation>
    </message>
    <message>
        <source>the start of HTTP/2</source>
        <translation>HTTP/2 的开头</translation>
    </message>
    <message>
        <source>the start of a TLS handshake: the other side uses TLS, this listener does not</source>
        <translation>TLS 握手的开头：对方使用 TLS，这个监听端口不使用</translation>
    </message>
    <message>
        <source>the tool failed</source>
        <translation>工具执行失败</translation>
    </message>
    <message>
        <source>the tool failed: no broker was registered when it asked</source>
        <translation>工具执行失败：它询问时没有已注册的 broker</translation>
    </message>
    <message>
        <source>the tool failed: the replication factor is larger than the number of live brokers</source>
        <translation>工具执行失败：副本数大于运行中的 broker 数</translation>
    </message>
    <message>
        <source>the topic is compacted: there is a newer record with the same key, or a deletion has had its time</source>
        <translation>这个主题会压缩：同一个键有更新的消息，或者删除标记的时间到了</translation>
    </message>
    <message>
        <source>the transaction of producer &apos;{0}&apos; is ending already</source>
        <translation>生产者 &apos;{0}&apos; 的事务已经在结束</translation>
    </message>
    <message>
        <source>the trusted certificates cannot be read</source>
        <translation>无法读取受信任的证书</translation>
    </message>
    <message>
        <source>there are no share groups in Kafka {0}: they came with 4.2</source>
        <translation>Kafka {0} 没有共享组：4.2 才有</translation>
    </message>
    <message>
        <source>there is a broker {0} already</source>
        <translation>已经有 broker {0}</translation>
    </message>
    <message>
        <source>there is no branch in it</source>
        <translation>里面没有任何分支</translation>
    </message>
    <message>
        <source>there is no broker {0}</source>
        <translation>没有 broker {0}</translation>
    </message>
    <message>
        <source>there is no broker {0} (there are {1})</source>
        <translation>没有 broker {0}（有 {1}）</translation>
    </message>
    <message>
        <source>there is no cluster in it</source>
        <translation>里面没有集群</translation>
    </message>
    <message>
        <source>there is no cluster yet</source>
        <translation>还没有集群</translation>
    </message>
    <message>
        <source>there is no cluster yet (make one with: cluster brokers=3)</source>
        <translation>还没有集群（可用此命令创建：cluster brokers=3）</translation>
    </message>
    <message>
        <source>there is no consumer &apos;{0}&apos;</source>
        <translation>没有消费者“{0}”</translation>
    </message>
    <message>
        <source>there is no controller {0}</source>
        <translation>没有控制器 {0}</translation>
    </message>
    <message>
        <source>there is no controller {0} (there are {1})</source>
        <translation>没有控制器 {0}（有 {1}）</translation>
    </message>
    <message>
        <source>there is no event {0}</source>
        <translation>没有事件 {0}</translation>
    </message>
    <message>
        <source>there is no event {0} (the newest is {1})</source>
        <translation>没有事件 {0}（最新的是 {1}）</translation>
    </message>
    <message>
        <source>there is no partition {0}-{1}</source>
        <translation>没有分区 {0}-{1}</translation>
    </message>
    <message>
        <source>there is no preset &apos;{0}&apos; (there are {1})</source>
        <translation>没有版本预设 &apos;{0}&apos;（有 {1}）</translation>
    </message>
    <message>
        <source>there is no producer &apos;{0}&apos;</source>
        <translation>没有生产者“{0}”</translation>
    </message>
    <message>
        <source>there is no producer or consumer &apos;{0}&apos;</source>
        <translation>没有生产者或消费者“{0}”</translation>
    </message>
    <message>
        <source>there is no simulated producer &apos;{0}&apos; that runs</source>
        <translation>没有运行中的模拟生产者 &apos;{0}&apos;</translation>
    </message>
    <message>
        <source>there is no such branch</source>
        <translation>没有这个分支</translation>
    </message>
    <message>
        <source>there is no topic {3}, and it is not made (errors.deadletterqueue.auto.create.topics.enable)</source>
        <translation>没有主题 {3}，也不会自动创建（errors.deadletterqueue.auto.create.topics.enable）</translation>
    </message>
    <message>
        <source>there is no user {0}</source>
        <translation>没有用户 {0}</translation>
    </message>
    <message>
        <source>there is nothing in it</source>
        <translation>里面什么都没有</translation>
    </message>
    <message>
        <source>there was none any more, and it was the first to notice</source>
        <translation>已经没有控制器，而它最先发现</translation>
    </message>
    <message>
        <source>this belongs to the branch that was left</source>
        <translation>这属于已离开的分支</translation>
    </message>
    <message>
        <source>this branch is the one that goes on; switch to another one first</source>
        <translation>继续前进的正是这个分支；请先切换到别的分支</translation>
    </message>
    <message>
        <source>this client&apos;s certificate cannot be read</source>
        <translation>无法读取这个客户端的证书</translation>
    </message>
    <message>
        <source>this client&apos;s key cannot be read</source>
        <translation>无法读取这个客户端的密钥</translation>
    </message>
    <message>
        <source>this cluster has no ZooKeeper: presets up to 2.8 have one</source>
        <translation>这个集群没有 ZooKeeper：2.8 以前的版本预设才有</translation>
    </message>
    <message>
        <source>this cluster has one controller, which never fails: begin one with controllers=3</source>
        <translation>这个集群只有一个从不故障的控制器：请用 controllers=3 另建一个</translation>
    </message>
    <message>
        <source>this cluster is called {0}</source>
        <translation>这个集群叫做 {0}</translation>
    </message>
    <message>
        <source>this is a question, or moves time: ask the session</source>
        <translation>这是提问，或是移动时间的命令：要由运行中的集群来回答</translation>
    </message>
    <message>
        <source>this is a real cluster, and only looked at: `unlock {0}` lets it be changed</source>
        <translation>这是真实的集群，只供查看：`unlock {0}` 允许更改它</translation>
    </message>
    <message>
        <source>this is a real cluster: only a simulation can do that</source>
        <translation>这是真实的集群：只有模拟做得到</translation>
    </message>
    <message>
        <source>this is a simulation: nobody has to unlock it</source>
        <translation>这是模拟：不需要解锁</translation>
    </message>
    <message>
        <source>this is no session file: its first line does not say so</source>
        <translation>这不是会话文件：第一行没有这样写明</translation>
    </message>
    <message>
        <source>this is not the password of {0}</source>
        <translation>这不是 {0} 的密码</translation>
    </message>
    <message>
        <source>this line is not JSON</source>
        <translation>这一行不是 JSON</translation>
    </message>
    <message>
        <source>this link is not whole: a part of it is missing, or was changed on its way</source>
        <translation>这个链接不完整：少了一部分，或在传送途中被改动了</translation>
    </message>
    <message>
        <source>this link is of version {0}, which takes a newer Highwater</source>
        <translation>这个链接是第 {0} 版，需要较新的 Highwater</translation>
    </message>
    <message>
        <source>this port takes no logins (security.protocol without SASL is right there)</source>
        <translation>这个端口不接受登录（这里该用没有 SASL 的 security.protocol）</translation>
    </message>
    <message>
        <source>this port wants TLS, and the client speaks plain text (security.protocol is to be SSL or SASL_SSL)</source>
        <translation>这个端口要求 TLS，而客户端说的是明文（security.protocol 应该是 SSL 或 SASL_SSL）</translation>
    </message>
    <message>
        <source>this port wants TLS, and what came looks like {0}</source>
        <translation>这个端口要求 TLS，而送来的看起来像是{0}</translation>
    </message>
    <message>
        <source>this run does not fit into a link of {0} characters: hand it on as a file</source>
        <translation>这次运行放不进 {0} 个字符的链接：请改用文件分享</translation>
    </message>
    <message>
        <source>throttles are not set from here: use kafka-reassign-partitions.sh --throttle</source>
        <translation>这里不设置限速：请用 kafka-reassign-partitions.sh --throttle</translation>
    </message>
    <message>
        <source>time goes on from an earlier moment: this belongs to what came after it</source>
        <translation>时间从较早的时刻继续：这属于那之后发生的事</translation>
    </message>
    <message>
        <source>time is moved by the time controls here, not by this command</source>
        <translation>这里的时间由时间控件移动，不用这个命令</translation>
    </message>
    <message>
        <source>tombstones: a record that deletes a key must have one; see key and keys</source>
        <translation>tombstones：要删除键的消息必须有键；见 key 和 keys</translation>
    </message>
    <message>
        <source>topic {0} has partitions 0 to {1}, not {2}</source>
        <translation>主题 {0} 的分区是 0 到 {1}，没有 {2}</translation>
    </message>
    <message>
        <source>topic {3} takes none (errors.deadletterqueue.group.enable)</source>
        <translation>主题 {3} 不收死信（errors.deadletterqueue.group.enable）</translation>
    </message>
    <message>
        <source>topicctl has no strategy &apos;{0}&apos; (there are any, balanced-leaders, in-rack, cross-rack, static and static-in-rack)</source>
        <translation>topicctl 没有策略“{0}”（有 any、balanced-leaders、in-rack、cross-rack、static 和 static-in-rack）</translation>
    </message>
    <message>
        <source>transactional.id stays as the producer began with it: start another one</source>
        <translation>transactional.id 在生产者启动后不能改：请另外启动一个</translation>
    </message>
    <message>
        <source>transactional.id: simulated producers join transactions as those of Kafka 4 do (KIP-890); real clients can do so with any preset</source>
        <translation>transactional.id：模拟的生产者按 Kafka 4 的方式加入事务（KIP-890）；真实的客户端在任何版本预设都可以</translation>
    </message>
    <message>
        <source>two of its copies share a rack, though there is another one</source>
        <translation>它有两份副本在同一机架，虽然还有别的机架</translation>
    </message>
    <message>
        <source>typed by hand or by a port scanner</source>
        <translation>手动输入，或端口扫描器</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable is true, and the controller looks for partitions without a leader every {0}</source>
        <translation>unclean.leader.election.enable 是 true，控制器每 {0} 寻找没有领导者的分区</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable lets a replica lead that may lack records; its log had nothing from offset {4} on</source>
        <translation>unclean.leader.election.enable 让可能缺少消息的副本担任领导者；它的日志从位移 {4} 起没有内容</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable=false, and no unclean election by hand: {0} would have waited without a leader until broker {1} was back</source>
        <translation>unclean.leader.election.enable=false，也不手动做不洁选举：{0} 会在没有领导者的情况下等到 broker {1} 回来</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable=true lets another replica lead, and may lose records</source>
        <translation>unclean.leader.election.enable=true 让另一个副本担任领导者，但可能丢失消息</translation>
    </message>
    <message>
        <source>version {0} of session files is not known here</source>
        <translation>这里不认得第 {0} 版的会话文件</translation>
    </message>
    <message>
        <source>what answers there does not speak Kafka&apos;s protocol</source>
        <translation>那里响应的不是 Kafka 的协议</translation>
    </message>
    <message>
        <source>what answers there does not speak TLS: the port is probably one for plain text</source>
        <translation>那里响应的不是 TLS：这个端口大概是明文的</translation>
    </message>
    <message>
        <source>what broker {0} says</source>
        <translation>broker {0} 的说法</translation>
    </message>
    <message>
        <source>what is not decided yet is decided now</source>
        <translation>还没决定的，现在决定</translation>
    </message>
    <message>
        <source>what real brokers send each other is bytes here, not packets that could be taken out</source>
        <translation>真实 broker 互传的内容在这里只是字节，不是可以抽掉的数据包</translation>
    </message>
    <message>
        <source>what takes time stands alone in its line</source>
        <translation>需要时间的命令要单独写一行</translation>
    </message>
    <message>
        <source>who may lead outside the ISR</source>
        <translation>ISR 以外谁可以当领导者</translation>
    </message>
    <message>
        <source>why of what?</source>
        <translation>要问什么的原因？</translation>
    </message>
    <message>
        <source>without a controlled shutdown</source>
        <translation>没有经过受控关闭</translation>
    </message>
    <message>
        <source>writes are taken {0} s sooner</source>
        <translation>提早 {0} 秒恢复写入</translation>
    </message>
    <message>
        <source>writes to {0} are refused: {1} in sync, {2} required</source>
        <translation>{0} 拒绝写入：{1} 个同步，需要 {2} 个</translation>
    </message>
    <message>
        <source>writes to {0} partitions of {1} are refused: {2} in sync, {3} required</source>
        <translation>{1} 的 {0} 个分区拒绝写入：{2} 个同步，需要 {3} 个</translation>
    </message>
    <message>
        <source>{0} acknowledged records of {1} are lost</source>
        <translation>{1} 的 {0} 条已确认消息丢失</translation>
    </message>
    <message>
        <source>{0} are connected, and the system gives no room for another: {1}</source>
        <translation>已有 {0} 个连接，系统不再给新的空间：{1}</translation>
    </message>
    <message>
        <source>{0} asked for a new assignment</source>
        <translation>{0} 要求重新分配</translation>
    </message>
    <message>
        <source>{0} by {1}</source>
        <translation>{0}，以 {1}</translation>
    </message>
    <message>
        <source>{0} came back while the group was sharing out</source>
        <translation>{0} 在组分配时回来了</translation>
    </message>
    <message>
        <source>{0} came back with another choice of assignors</source>
        <translation>{0} 回来了，选的分配策略不同</translation>
    </message>
    <message>
        <source>{0} came before a login, which this port wants (security.protocol is to be SASL_PLAINTEXT or SASL_SSL)</source>
        <translation>{0} 在登录之前就来了，而这个端口要求登录（security.protocol 应该是 SASL_PLAINTEXT 或 SASL_SSL）</translation>
    </message>
    <message>
        <source>{0} came in the middle of a login</source>
        <translation>{0} 在登录途中来了</translation>
    </message>
    <message>
        <source>{0} cannot be run: {1}</source>
        <translation>{0} 无法运行：{1}</translation>
    </message>
    <message>
        <source>{0} commands could not be carried out on the new branch</source>
        <translation>有 {0} 个命令无法在新分支上执行</translation>
    </message>
    <message>
        <source>{0} connected to broker {1}</source>
        <translation>{0} 连上 broker {1}</translation>
    </message>
    <message>
        <source>{0} copies are wanted, and {1} brokers run</source>
        <translation>要 {0} 个副本，而正在运行的 broker 有 {1} 个</translation>
    </message>
    <message>
        <source>{0} did not ask for its share</source>
        <translation>{0} 没有索取它的那一份</translation>
    </message>
    <message>
        <source>{0} did not give back its partitions in time</source>
        <translation>{0} 没有及时归还分区</translation>
    </message>
    <message>
        <source>{0} did not give back its tasks in time</source>
        <translation>{0} 没有及时归还任务</translation>
    </message>
    <message>
        <source>{0} did not join again</source>
        <translation>{0} 没有重新加入</translation>
    </message>
    <message>
        <source>{0} does not serve {1} in a version that is known here</source>
        <translation>{0} 没有提供这里认得的 {1} 版本</translation>
    </message>
    <message>
        <source>{0} gets a leader that may lack records</source>
        <translation>{0} 的新领导者可能缺少消息</translation>
    </message>
    <message>
        <source>{0} goes offline</source>
        <translation>{0} 离线</translation>
    </message>
    <message>
        <source>{0} has no other in-sync replica than broker {1}</source>
        <translation>{0} 除 broker {1} 外没有其他同步副本</translation>
    </message>
    <message>
        <source>{0} has read {2} record(s) of {3} from broker {1}</source>
        <translation>{0} 从 broker {1} 读到 {3} 的 {2} 条消息</translation>
    </message>
    <message>
        <source>{0} has {1} lost record(s) again</source>
        <translation>{0}：{1} 条丢失的消息回来了</translation>
    </message>
    <message>
        <source>{0} in sync, {1} required</source>
        <translation>{0} 份同步，需要 {1} 份</translation>
    </message>
    <message>
        <source>{0} is a setting of share consumers: it goes with share=true</source>
        <translation>{0} 是共享消费者的设置：要和 share=true 一起用</translation>
    </message>
    <message>
        <source>{0} is being reassigned: drain broker {1} when that is done</source>
        <translation>{0} 正在进行副本重分配：完成后再清空 broker {1}</translation>
    </message>
    <message>
        <source>{0} is below min.insync.replicas {1} already</source>
        <translation>{0} 已经低于 min.insync.replicas {1}</translation>
    </message>
    <message>
        <source>{0} is no number of a broker: &apos;{1}&apos;</source>
        <translation>{0} 不是 broker 编号：“{1}”</translation>
    </message>
    <message>
        <source>{0} is the id of a broker</source>
        <translation>{0} 是某个 broker 的 id</translation>
    </message>
    <message>
        <source>{0} is told that its records for {3} are written</source>
        <translation>{0} 得知它写给 {3} 的消息已写入</translation>
    </message>
    <message>
        <source>{0} joined</source>
        <translation>{0} 加入了</translation>
    </message>
    <message>
        <source>{0} joined again with another subscription</source>
        <translation>{0} 以不同的订阅重新加入</translation>
    </message>
    <message>
        <source>{0} leaders move</source>
        <translation>{0} 个领导者换人</translation>
    </message>
    <message>
        <source>{0} leaders move (to broker {1})</source>
        <translation>{0} 个领导者换人（换成 broker {1}）</translation>
    </message>
    <message>
        <source>{0} left</source>
        <translation>{0} 离开了</translation>
    </message>
    <message>
        <source>{0} lost records are back</source>
        <translation>{0} 条丢失的消息回来了</translation>
    </message>
    <message>
        <source>{0} lost {1} acknowledged record(s)</source>
        <translation>{0}：{1} 条已确认的消息没了</translation>
    </message>
    <message>
        <source>{0} lost {1} record(s) sent with acks=0</source>
        <translation>{0}：{1} 条以 acks=0 发出的消息没了</translation>
    </message>
    <message>
        <source>{0} messages</source>
        <translation>{0} 条消息</translation>
    </message>
    <message>
        <source>{0} more lines that say nothing of a cluster</source>
        <translation>另有 {0} 行与集群无关</translation>
    </message>
    <message>
        <source>{0} needs the racks of all brokers, and the texts do not have them</source>
        <translation>{0} 需要所有 broker 的机架，而文本中没有</translation>
    </message>
    <message>
        <source>{0} of {1} brokers have no rack: Kafka&apos;s tools refuse to place replicas by racks then</source>
        <translation>{1} 个 broker 中有 {0} 个没有机架：这时 Kafka 的工具拒绝按机架放置副本</translation>
    </message>
    <message>
        <source>{0} partitions get a leader that may lack records</source>
        <translation>{0} 个分区的新领导者可能缺少消息</translation>
    </message>
    <message>
        <source>{0} partitions go offline</source>
        <translation>{0} 个分区离线</translation>
    </message>
    <message>
        <source>{0} partitions have a leader again</source>
        <translation>{0} 个分区又有领导者</translation>
    </message>
    <message>
        <source>{0} partitions have all replicas in sync again</source>
        <translation>{0} 个分区的副本又全部同步</translation>
    </message>
    <message>
        <source>{0} partitions refuse writes of acks=all</source>
        <translation>{0} 个分区拒绝 acks=all 的写入</translation>
    </message>
    <message>
        <source>{0} partitions take writes of acks=all again</source>
        <translation>{0} 个分区又接受 acks=all 的写入</translation>
    </message>
    <message>
        <source>{0} racks for {1} brokers: name no more than one for each</source>
        <translation>{1} 个 broker 却有 {0} 个机架：每个 broker 最多一个</translation>
    </message>
    <message>
        <source>{0} reassignments are complete</source>
        <translation>{0} 个副本重分配完成</translation>
    </message>
    <message>
        <source>{0} records are lost</source>
        <translation>{0} 条消息丢失</translation>
    </message>
    <message>
        <source>{0} records are lost all the same</source>
        <translation>仍有 {0} 条消息丢失</translation>
    </message>
    <message>
        <source>{0} records are not lost</source>
        <translation>{0} 条消息不会丢失</translation>
    </message>
    <message>
        <source>{0} records fail no more</source>
        <translation>{0} 条消息不再失败</translation>
    </message>
    <message>
        <source>{0} records more fail</source>
        <translation>多 {0} 条消息失败</translation>
    </message>
    <message>
        <source>{0} records of {1} are lost</source>
        <translation>{1} 的 {0} 条消息丢失</translation>
    </message>
    <message>
        <source>{0} says something else of itself</source>
        <translation>{0} 更改了自己的信息</translation>
    </message>
    <message>
        <source>{0} waited too long</source>
        <translation>{0} 等太久了</translation>
    </message>
    <message>
        <source>{0} wants all {1} copies of a partition in one rack, and rack {2} has {3} brokers</source>
        <translation>{0} 要一个分区的 {1} 个副本都在同一机架，而机架 {2} 有 {3} 个 broker</translation>
    </message>
    <message>
        <source>{0} wants other topics</source>
        <translation>{0} 想要其他主题</translation>
    </message>
    <message>
        <source>{0} was removed</source>
        <translation>{0} 被移除</translation>
    </message>
    <message>
        <source>{0}, and all clients together hold more than {1} MiB</source>
        <translation>{0}，而所有客户端合计占用超过 {1} MiB</translation>
    </message>
    <message>
        <source>{0}, and nothing has moved for {1} ms</source>
        <translation>{0}，而且已有 {1} 毫秒毫无动静</translation>
    </message>
    <message>
        <source>{0}-{1} does not tell its offsets</source>
        <translation>{0}-{1} 没有告知它的位移</translation>
    </message>
    <message>
        <source>{0}-{1} has no leader</source>
        <translation>{0}-{1} 没有领导者</translation>
    </message>
    <message>
        <source>{0}-{1} has no record at offset {2}</source>
        <translation>{0}-{1} 在位移 {2} 没有消息</translation>
    </message>
    <message>
        <source>{0}-{1}: {2} replicas and {3} log_dirs; kafka-reassign-partitions refuses that, both must be equally long</source>
        <translation>{0}-{1}：{2} 个副本却有 {3} 个 log_dirs；kafka-reassign-partitions 会拒绝，两者必须一样长</translation>
    </message>
    <message>
        <source>{0}. It calls itself {1}; if that does not lead there from here, say where it is: --map {2}={3}:PORT</source>
        <translation>{0}。它自称 {1}；如果从这里到不了，请说明它在哪里：--map {2}={3}:PORT</translation>
    </message>
    <message>
        <source>{0}: a JKS file, which only Java reads. Make a PKCS12 file of it: keytool -importkeystore -srckeystore OLD -destkeystore NEW -deststoretype PKCS12</source>
        <translation>{0}：这是只有 Java 能读的 JKS 文件。请转成 PKCS12：keytool -importkeystore -srckeystore OLD -destkeystore NEW -deststoretype PKCS12</translation>
    </message>
    <message>
        <source>{0}: cleaned {1} of {2} record(s)</source>
        <translation>{0}：{2} 条消息清掉了 {1} 条</translation>
    </message>
    <message>
        <source>{0}: connection to broker {1} ended</source>
        <translation>{0}：与 broker {1} 的连接结束</translation>
    </message>
    <message>
        <source>{0}: it cannot be written</source>
        <translation>{0}：无法写入</translation>
    </message>
    <message>
        <source>{0}: it cannot be written: {1}</source>
        <translation>{0}：无法写入：{1}</translation>
    </message>
    <message>
        <source>{0}: its header says replication factor {1}, partition {2} has {3}; the rows count</source>
        <translation>{0}：标题行说副本数是 {1}，分区 {2} 却有 {3} 个；以各行为准</translation>
    </message>
    <message>
        <source>{0}: its leader {1} is down</source>
        <translation>{0}：它的 leader {1} 已停机</translation>
    </message>
    <message>
        <source>{0}: its leader {1} is not in its ISR</source>
        <translation>{0}：它的 leader {1} 不在 ISR 中</translation>
    </message>
    <message>
        <source>{0}: its state names a broker that has no replica of it</source>
        <translation>{0}：它的状态提到一个没有其副本的 broker</translation>
    </message>
    <message>
        <source>{0}: neither PEM nor PKCS12</source>
        <translation>{0}：既不是 PEM 也不是 PKCS12</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.consumer.session.timeout.ms)</source>
        <translation>{0}：{1} 没有心跳（group.consumer.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.share.session.timeout.ms)</source>
        <translation>{0}：{1} 没有心跳（group.share.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.streams.session.timeout.ms)</source>
        <translation>{0}：{1} 没有心跳（group.streams.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (session.timeout.ms)</source>
        <translation>{0}：{1} 没有心跳（session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: only its header is in the text, so nobody knows where its partitions are; it is left out</source>
        <translation>{0}：文本中只有它的标题行，不知道分区在哪里；略过它</translation>
    </message>
    <message>
        <source>{0}: partition {1} is not in the text; what comes behind it is left out</source>
        <translation>{0}：文本中没有分区 {1}；略过它后面的部分</translation>
    </message>
    <message>
        <source>{0}: real brokers get their records from a plain producer here, which does not know that setting</source>
        <translation>{0}：真实 broker 的记录来自这里一个简单的 producer，它不认得这个设置</translation>
    </message>
    <message>
        <source>{0}: real clients have sent so much that the beginning of this run is no longer kept; it cannot be saved whole</source>
        <translation>{0}：真实客户端发来的数据太多，这次运行的开头已不再保留，无法完整保存</translation>
    </message>
    <message>
        <source>{0}: reassignment to {1} begins</source>
        <translation>{0}：开始重分配到 {1}</translation>
    </message>
    <message>
        <source>{0}: the file cannot be opened: {1}</source>
        <translation>{0}：文件无法打开：{1}</translation>
    </message>
    <message>
        <source>{0}: the file cannot be read: {1}</source>
        <translation>{0}：文件无法读取：{1}</translation>
    </message>
    <message>
        <source>{0}: the file has more than {1} bytes</source>
        <translation>{0}：文件超过 {1} 字节</translation>
    </message>
    <message>
        <source>{0}: the file has {1} bytes; at most {2} are read</source>
        <translation>{0}：文件有 {1} 字节；最多读取 {2}</translation>
    </message>
    <message>
        <source>{0}: the password does not open it</source>
        <translation>{0}：密码打不开它</translation>
    </message>
    <message>
        <source>{0}: the reassignment is cancelled</source>
        <translation>{0}：副本重分配已取消</translation>
    </message>
    <message>
        <source>{0}: there is no certificate in {1}</source>
        <translation>{0}：{1} 里没有证书</translation>
    </message>
    <message>
        <source>{0}: there is no key in {1}</source>
        <translation>{0}：{1} 里没有密钥</translation>
    </message>
    <message>
        <source>{0}: there is no such file</source>
        <translation>{0}：没有这个文件</translation>
    </message>
    <message>
        <source>{0}: this is a directory, not a scenario file</source>
        <translation>{0}：这是目录，不是场景文件</translation>
    </message>
    <message>
        <source>{0}: topics or partitions came or went</source>
        <translation>{0}：主题或分区有增减</translation>
    </message>
    <message>
        <source>{0}: what broker {1} acknowledged from offset {2} on is lost</source>
        <translation>{0}：broker {1} 从位移 {2} 起确认的消息丢失了</translation>
    </message>
    <message>
        <source>{0}: {1} cannot be read: {2}</source>
        <translation>{0}：无法读取 {1}：{2}</translation>
    </message>
    <message>
        <source>{0}: {1} is the default again</source>
        <translation>{0}：{1} 恢复为默认值</translation>
    </message>
    <message>
        <source>{0}: {1} is too large</source>
        <translation>{0}：{1} 太大</translation>
    </message>
    <message>
        <source>{0}: {1} of {2} partitions are in the text</source>
        <translation>{0}：{2} 个分区中只有 {1} 个在文本中</translation>
    </message>
    <message>
        <source>{0}: {1}; it is placed as Kafka places new topics</source>
        <translation>{0}：{1}；改按 Kafka 放置新主题的方式放置</translation>
    </message>
    <message>
        <source>{0}: {1}={2} is left out: {3}</source>
        <translation>{0}：略过 {1}={2}：{3}</translation>
    </message>
    <message>
        <source>{0}:1: the file is UTF-16; scenario files are UTF-8</source>
        <translation>{0}:1：文件是 UTF-16；场景文件要用 UTF-8</translation>
    </message>
    <message>
        <source>{0}:{1}: the file goes on after this line; at most {2} lines are read</source>
        <translation>{0}:{1}：文件在这一行之后还有内容；最多读取 {2} 行</translation>
    </message>
    <message>
        <source>{1} controllers vote, and {2} of them decide</source>
        <translation>{1} 个控制器投票，其中 {2} 个就能决定</translation>
    </message>
    <message>
        <source>{1} has no leader to send them to</source>
        <translation>{1} 没有领导者可以发</translation>
    </message>
    <message>
        <source>{1} has no leader: no member of its ISR ({2}) or ELR is alive</source>
        <translation>{1} 没有领导者：其 ISR（{2}）与 ELR 的成员都不在运行</translation>
    </message>
    <message>
        <source>{1} is out of group {0}</source>
        <translation>{1} 被移出组 {0}</translation>
    </message>
    <message>
        <source>{1} takes batches of at most {9} bytes (max.message.bytes of the topic, or message.max.bytes)</source>
        <translation>{1} 接受的批次最多 {9} 字节（主题的 max.message.bytes，或 message.max.bytes）</translation>
    </message>
    <message>
        <source>{1} takes records of a transaction only after the coordinator has added the partition to it</source>
        <translation>协调器把分区加入事务之后，{1} 才接受该事务的消息</translation>
    </message>
    <message>
        <source>{3} is offline: leader {4} → none, epoch {5}</source>
        <translation>{3} 离线：领导者 {4} → 无，纪元 {5}</translation>
    </message>
    <message>
        <source>{3}: ELR {4} → {5}</source>
        <translation>{3}：ELR {4} → {5}</translation>
    </message>
    <message>
        <source>{3}: ISR {4} → {5}</source>
        <translation>{3}：ISR {4} → {5}</translation>
    </message>
    <message>
        <source>{3}: a reassignment began, replicas {4}</source>
        <translation>{3}：副本重分配开始，副本 {4}</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}</source>
        <translation>{3}：领导者 {4} → {5}，纪元 {6}</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}, by an unclean election</source>
        <translation>{3}：领导者 {4} → {5}，纪元 {6}，经不洁选举</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}, elected as the last known leader</source>
        <translation>{3}：领导者 {4} → {5}，纪元 {6}，以最后已知领导者的身份当选</translation>
    </message>
    <message>
        <source>{3}: reassignment complete, replicas {4}</source>
        <translation>{3}：副本重分配完成，副本 {4}</translation>
    </message>
    <message>
        <source>{3}: the cluster refused: {4}</source>
        <translation>{3}：集群拒绝了：{4}</translation>
    </message>
    <message>
        <source>{3}: {4} old record(s) deleted, the log starts at {5}</source>
        <translation>{3}：删除了 {4} 条旧消息，日志从 {5} 开始</translation>
    </message>
</context>
<context>
    <name>hw::ui::Actions</name>
    <message>
        <source>%1 a second</source>
        <translation>每秒 %1 帧</translation>
    </message>
    <message>
        <source>%1 is the key of &quot;%2&quot;.</source>
        <translation>%1 是“%2”的按键。</translation>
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
        <source>&amp;Break a copy</source>
        <translation>弄坏一份副本(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢复(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Broker %1</source>
        <translation>&amp;Broker %1</translation>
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
        <source>&amp;Elect preferred leaders everywhere</source>
        <translation>全部选举首选领导者(&amp;E)</translation>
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
        <source>&amp;Heal every link</source>
        <translation>修复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;High contrast</source>
        <translation>高对比度(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Import a real cluster…</source>
        <translation>导入真实集群(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>按键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill</source>
        <translation>强制终止(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即强制终止领导者(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>课程(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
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
        <source>&amp;Open scenario…</source>
        <translation>打开场景文件(&amp;O)…</translation>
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
        <source>&amp;Reduced motion</source>
        <translation>减少动态效果(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>恢复(&amp;R)</translation>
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
        <source>&amp;Theme</source>
        <translation>主题外观(&amp;T)</translation>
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
        <source>&amp;Unlock the real cluster, or lock it</source>
        <translation>将真实集群解锁或锁上(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Words in the picture</source>
        <translation>图中的词语(&amp;W)</translation>
    </message>
    <message>
        <source>A broker, topic, partition, group, client, record or event</source>
        <translation>Broker、主题、分区、组、客户端、消息或事件</translation>
    </message>
    <message>
        <source>A running cluster in a window of its own: nothing of it changes</source>
        <translation>在独立窗口中查看运行中的集群：它不会有任何改变</translation>
    </message>
    <message>
        <source>A&amp;dd a broker</source>
        <translation>添加 broker(&amp;D)</translation>
    </message>
    <message>
        <source>All brokers and partitions as two large tables, and back</source>
        <translation>所有 Broker 与分区的两个大表格，再按返回</translation>
    </message>
    <message>
        <source>An action, or a command of the console</source>
        <translation>一个动作，或控制台的一个命令</translation>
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
        <source>Blank the window</source>
        <translation>遮住窗口</translation>
    </message>
    <message>
        <source>Blank the window, and show it again (a remote control&apos;s &quot;black screen&quot;)</source>
        <translation>遮住窗口，再显示回来（翻页笔的“黑屏”）</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢复</translation>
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
        <source>Curves over the time bar, by the names of Kafka&apos;s metrics</source>
        <translation>时间栏上方的曲线，以 Kafka 指标命名</translation>
    </message>
    <message>
        <source>D&amp;ark</source>
        <translation>深色(&amp;A)</translation>
    </message>
    <message>
        <source>De&amp;mos</source>
        <translation>演示(&amp;M)</translation>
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
        <source>E&amp;xport canvas as PNG or SVG…</source>
        <translation>将画布导出为 PNG 或 SVG(&amp;X)…</translation>
    </message>
    <message>
        <source>Everything that can be done, by its name</source>
        <translation>所有能做的事，按名称查找</translation>
    </message>
    <message>
        <source>Export &amp;animation…</source>
        <translation>导出动画(&amp;A)…</translation>
    </message>
    <message>
        <source>Export &amp;report…</source>
        <translation>导出报告(&amp;R)…</translation>
    </message>
    <message>
        <source>F&amp;ailure scenarios on this cluster</source>
        <translation>在这个集群上执行故障场景(&amp;A)</translation>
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
        <source>Find a broker, a topic, a client, a record, an event, and go there</source>
        <translation>查找 Broker、主题、客户端、消息或事件，并前往</translation>
    </message>
    <message>
        <source>Find an actio&amp;n…</source>
        <translation>查找动作(&amp;N)…</translation>
    </message>
    <message>
        <source>Fold i&amp;dentical partitions</source>
        <translation>折叠相同的分区(&amp;D)</translation>
    </message>
    <message>
        <source>Fra&amp;mes</source>
        <translation>帧数(&amp;M)</translation>
    </message>
    <message>
        <source>From control to control; inside the canvas too</source>
        <translation>在控件之间移动；画布里也可以</translation>
    </message>
    <message>
        <source>Full screen on or off</source>
        <translation>打开或关闭全屏</translation>
    </message>
    <message>
        <source>Go back, or select nothing</source>
        <translation>返回，或取消选择</translation>
    </message>
    <message>
        <source>Hide all panels</source>
        <translation>隐藏所有面板</translation>
    </message>
    <message>
        <source>In a lesson: answer the question that is open</source>
        <translation>课程中：回答正在问的问题</translation>
    </message>
    <message>
        <source>In a lesson: on, and back</source>
        <translation>在课程中：前进、后退</translation>
    </message>
    <message>
        <source>In the canvas: do what the marked control does</source>
        <translation>在画布里：执行被标示的控件</translation>
    </message>
    <message>
        <source>In the console line: history, completion</source>
        <translation>在控制台输入行：历史记录、自动补全</translation>
    </message>
    <message>
        <source>In the time bar: from branch to branch, and on with it</source>
        <translation>在时间轴：逐个到各分支，并从该分支继续</translation>
    </message>
    <message>
        <source>Internal &amp;topics</source>
        <translation>内部主题(&amp;T)</translation>
    </message>
    <message>
        <source>Keys of your &amp;own…</source>
        <translation>自定义按键(&amp;O)…</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即强制终止领导者</translation>
    </message>
    <message>
        <source>Lan&amp;guage</source>
        <translation>语言（Lan&amp;guage）</translation>
    </message>
    <message>
        <source>Large te&amp;xt</source>
        <translation>大字(&amp;X)</translation>
    </message>
    <message>
        <source>Left, Page Up</source>
        <translation>左方向键、Page Up</translation>
    </message>
    <message>
        <source>Lessons, and away with them</source>
        <translation>显示课程，再按一次收起</translation>
    </message>
    <message>
        <source>Like the &amp;desktop</source>
        <translation>跟随桌面(&amp;D)</translation>
    </message>
    <message>
        <source>Look at a &amp;real cluster…</source>
        <translation>查看真实集群(&amp;R)…</translation>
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
        <source>N, Shift+N</source>
        <translation>N、Shift+N</translation>
    </message>
    <message>
        <source>Ne&amp;xt trouble</source>
        <translation>下一个问题(&amp;X)</translation>
    </message>
    <message>
        <source>No demo is running.</source>
        <translation>目前没有演示在运行。</translation>
    </message>
    <message>
        <source>None yet: a run that you did something in is kept here when another takes its place</source>
        <translation>还没有：你做过事的运行，在别的运行取代它时会保留在这里</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>正常速度</translation>
    </message>
    <message>
        <source>Nothing is kept in this window.</source>
        <translation>这个窗口不保存任何设置。</translation>
    </message>
    <message>
        <source>One partition, record by record, and back (also a double click on it)</source>
        <translation>逐条消息看一个分区，再按一次返回（双击该分区也行）</translation>
    </message>
    <message>
        <source>Open &amp;lesson…</source>
        <translation>打开课程(&amp;L)…</translation>
    </message>
    <message>
        <source>Open s&amp;ession…</source>
        <translation>打开会话文件(&amp;E)…</translation>
    </message>
    <message>
        <source>Pas&amp;te a run</source>
        <translation>粘贴一次运行(&amp;T)</translation>
    </message>
    <message>
        <source>Paste what kafka-topics --describe or kcat prints, and ask what if a broker were lost</source>
        <translation>粘贴 kafka-topics --describe 或 kcat 的输出，看看失去一个 broker 会怎样</translation>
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
        <source>Presentation mode on or off: full screen, large text, no panels</source>
        <translation>开启或关闭放映模式：全屏、大字、没有面板</translation>
    </message>
    <message>
        <source>Record&amp;s of one partition</source>
        <translation>一个分区的消息(&amp;S)</translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation>重置布局(&amp;L)</translation>
    </message>
    <message>
        <source>Right, Page Down</source>
        <translation>右方向键、Page Down</translation>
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
        <source>Same commands with &amp;other settings…</source>
        <translation>相同命令，换其他设置(&amp;O)…</translation>
    </message>
    <message>
        <source>Same commands with acks=&amp;all</source>
        <translation>相同命令，改用 acks=all(&amp;A)</translation>
    </message>
    <message>
        <source>Same commands with acks=all, as a branch beside this one</source>
        <translation>以 acks=all 执行相同的命令，成为并列的分支</translation>
    </message>
    <message>
        <source>Save &amp;picture…</source>
        <translation>保存图片(&amp;P)…</translation>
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
        <source>Select a broker first: click it, or press its number.</source>
        <translation>请先选择一个 broker：点一下，或按它的数字键。</translation>
    </message>
    <message>
        <source>Select the broker with that id</source>
        <translation>选择该编号的 broker</translation>
    </message>
    <message>
        <source>Selected &amp;broker</source>
        <translation>选中的 &amp;broker</translation>
    </message>
    <message>
        <source>Show a blank window again, go back from one partition&apos;s records, leave full screen, or select nothing</source>
        <translation>让空白的窗口重新显示、从一个分区的消息返回、退出全屏，或取消选择</translation>
    </message>
    <message>
        <source>Show all panels</source>
        <translation>显示所有面板</translation>
    </message>
    <message>
        <source>Show offsets, epochs and zero counters</source>
        <translation>显示偏移量、epoch 和为零的计数</translation>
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
        <source>Step &amp;back</source>
        <translation>后退一步(&amp;B)</translation>
    </message>
    <message>
        <source>Step back: to just before the newest such event</source>
        <translation>后退一步：回到最近一个这样的事件之前</translation>
    </message>
    <message>
        <source>Step: to the next event a person would notice (a remote control&apos;s &quot;next&quot;)</source>
        <translation>单步：到下一个看得见的事件（翻页笔的“下一页”）</translation>
    </message>
    <message>
        <source>Stop at what &amp;matters</source>
        <translation>停在关键时刻(&amp;M)</translation>
    </message>
    <message>
        <source>Stop at what matters: time stands still just before an election, a refusal or a loss, and long waits are skipped</source>
        <translation>停在关键时刻：在选举、拒绝或丢失之前，时间停住；漫长的等待会跳过</translation>
    </message>
    <message>
        <source>The map of all brokers, or the matrix of partitions and brokers</source>
        <translation>所有 Broker 的地图，或分区与 Broker 的矩阵</translation>
    </message>
    <message>
        <source>There is no broker %1.</source>
        <translation>没有 broker %1。</translation>
    </message>
    <message>
        <source>There is no command after this moment</source>
        <translation>此刻之后没有命令</translation>
    </message>
    <message>
        <source>There is no command before this moment</source>
        <translation>此刻之前没有命令</translation>
    </message>
    <message>
        <source>There is no topic yet.</source>
        <translation>还没有主题。</translation>
    </message>
    <message>
        <source>This is a simulation: it can be broken as it is.</source>
        <translation>这是模拟：可以直接弄坏它。</translation>
    </message>
    <message>
        <source>To a panel: events, brokers, partitions, …</source>
        <translation>到某个面板：事件、broker、分区…</translation>
    </message>
    <message>
        <source>To the console line</source>
        <translation>到控制台输入行</translation>
    </message>
    <message>
        <source>To the inspector</source>
        <translation>到检查器</translation>
    </message>
    <message>
        <source>To the next partition in trouble, the worst first; and back</source>
        <translation>到下一个有问题的分区，最严重的先；以及回到前一个</translation>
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
        <source>Zoom in, zoom out, fit everything</source>
        <translation>放大、缩小、全部纳入</translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation>缩放到全部(&amp;F)</translation>
    </message>
</context>
<context>
    <name>hw::ui::AnimationDialog</name>
    <message>
        <source> pixels</source>
        <translation> 像素</translation>
    </message>
    <message numerus="yes">
        <source>%n frame(s), %1 s, %2 × %3 pixels</source>
        <translation>
            <numerusform>%n 帧，%1 秒，%2 × %3 像素</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Clock and events under the picture</source>
        <translation>图下方显示时钟和事件(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>从(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Speed</source>
        <translation>速度(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>到(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Width</source>
        <translation>宽度(&amp;W)</translation>
    </message>
    <message>
        <source>C&amp;olours</source>
        <translation>配色(&amp;O)</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Export animation</source>
        <translation>导出动画</translation>
    </message>
    <message>
        <source>F&amp;rames a second</source>
        <translation>每秒帧数(&amp;R)</translation>
    </message>
    <message>
        <source>GIF animation (*.gif)</source>
        <translation>GIF 动画 (*.gif)</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Virtual seconds in a second of the animation; below 1 is slow motion</source>
        <translation>动画每一秒等于多少秒虚拟时间；小于 1 就是慢动作</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
</context>
<context>
    <name>hw::ui::AnimationMaker</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>%1 could not be shown in time; no animation was made.</source>
        <translation>等不到 %1 那一刻的画面，没有生成动画。</translation>
    </message>
    <message>
        <source>Another branch took the place of this one; no animation was made.</source>
        <translation>显示的分支换成了另一个，没有生成动画。</translation>
    </message>
    <message>
        <source>Another cluster took the place of this one; no animation was made.</source>
        <translation>集群换成了另一个，没有生成动画。</translation>
    </message>
    <message>
        <source>No animation was made.</source>
        <translation>没有生成动画。</translation>
    </message>
    <message>
        <source>Nothing is recorded that could be shown again.</source>
        <translation>没有任何记录可以重放。</translation>
    </message>
    <message numerus="yes">
        <source>Saved %1: %n frame(s), %2.</source>
        <translation>
            <numerusform>已保存 %1：%n 帧，%2。</numerusform>
        </translation>
    </message>
    <message>
        <source>That is more than %1 frames. Choose a shorter stretch, a higher speed or fewer frames a second.</source>
        <translation>这样会超过 %1 帧。请缩短时间、加快速度，或减少每秒帧数。</translation>
    </message>
    <message>
        <source>The end must come after the beginning.</source>
        <translation>结束必须在开始之后。</translation>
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
        <source>&amp;Login file:</source>
        <translation>登录文件(&amp;L)：</translation>
    </message>
    <message>
        <source>&amp;Never change anything from this window</source>
        <translation>绝不从这个窗口更改任何东西(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>Addresses &amp;mapped:</source>
        <translation>地址对应(&amp;M)：</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>It opens in a window of its own. Looking changes nothing of the cluster.</source>
        <translation>它在独立的窗口打开。查看不会改变集群。</translation>
    </message>
    <message>
        <source>Login file</source>
        <translation>登录文件</translation>
    </message>
    <message>
        <source>Look at a real cluster</source>
        <translation>查看真实集群</translation>
    </message>
    <message>
        <source>Properties (*.properties);;All files (*)</source>
        <translation>属性文件 (*.properties);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Through a tunnel: what a broker calls itself, and where it is to be reached from here</source>
        <translation>经由隧道时：broker 自称什么，以及从这里要到哪里找它</translation>
    </message>
    <message>
        <source>client.properties, as Kafka&apos;s tools take it: TLS and logins</source>
        <translation>client.properties，与 Kafka 工具所用的相同：TLS 与登录</translation>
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
        <source>%1 % lost</source>
        <translation>丢包 %1 %</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 acknowledged lost</source>
        <translation>丢失 %1 条已确认</translation>
    </message>
    <message numerus="yes">
        <source>%1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>丢失 %1 条已确认消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 alike</source>
        <translation>%1 个相同</translation>
    </message>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 个刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>滞后 %1</translation>
    </message>
    <message>
        <source>%1 committed up to %2, reads on at %3</source>
        <translation>%1 已提交到 %2，接着读取 %3</translation>
    </message>
    <message>
        <source>%1 divergent</source>
        <translation>%1 条分叉</translation>
    </message>
    <message>
        <source>%1 for %2, limit %3: out at the next check</source>
        <translation>%1，已 %2（上限 %3）：下次检查就会移出</translation>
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
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 missing</source>
        <translation>少了 %1 条</translation>
    </message>
    <message>
        <source>%1 more acknowledged lost</source>
        <translation>再丢 %1 条已确认</translation>
    </message>
    <message>
        <source>%1 more offline</source>
        <translation>另有 %1 个离线</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 not working</source>
        <translation>%1 个没在运行</translation>
    </message>
    <message>
        <source>%1 of %2 are sent again</source>
        <translation>%2 的 %1 条会重新发送</translation>
    </message>
    <message>
        <source>%1 of %2 given up, as their producer knows</source>
        <translation>%2 的 %1 条已放弃，生产者知道</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>%2 的 %1 条丢失</translation>
    </message>
    <message>
        <source>%1 of %2 lost though acknowledged</source>
        <translation>%2 的 %1 条已确认却丢失</translation>
    </message>
    <message>
        <source>%1 of %2 were sent again and are safe</source>
        <translation>%2 的 %1 条已重新发送，没有丢失</translation>
    </message>
    <message>
        <source>%1 of the cluster&apos;s own</source>
        <translation>集群自己的 %1 条</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>%1 reads on at %2</source>
        <translation>%1 接着读取 %2</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 since %2</source>
        <translation>%1，自 %2 起</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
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
        <translation>%1 条未读</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 条等待中</translation>
    </message>
    <message>
        <source>%1 waiting for %2 s</source>
        <translation>%1 条已等待 %2 秒</translation>
    </message>
    <message>
        <source>%1 writes to %2</source>
        <translation>%1 写入 %2</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 → ZooKeeper</source>
        <translation>%1 → ZooKeeper</translation>
    </message>
    <message>
        <source>%1 → controller</source>
        <translation>%1 → 控制器</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1, %2 of them acknowledged</source>
        <translation>%1，其中 %2 条已确认</translation>
    </message>
    <message>
        <source>%1, but only for %2 of %3</source>
        <translation>%1，但才过了 %2（上限 %3）</translation>
    </message>
    <message>
        <source>%1, but still counted: there is no leader alive to check it</source>
        <translation>%1，但仍算在内：没有存活的领导者来检查</translation>
    </message>
    <message>
        <source>%1, not %2</source>
        <translation>%1，缺 %2</translation>
    </message>
    <message>
        <source>%1. Not the same on the other side: %2</source>
        <translation>%1。与另一边不同：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: %2 here, %3 on the other side</source>
        <translation>%1：这边 %2，另一边 %3</translation>
    </message>
    <message>
        <source>%1: cut off as soon as it fetches</source>
        <translation>%1：它一拉取就会截断</translation>
    </message>
    <message>
        <source>%1: cut off when it returns</source>
        <translation>%1：它回来时会截断</translation>
    </message>
    <message>
        <source>%1: from broker %2 to %3</source>
        <translation>%1：从 broker %2 到 %3</translation>
    </message>
    <message>
        <source>%1: min.insync.replicas=%2</source>
        <translation>%1：min.insync.replicas=%2</translation>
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
        <source>%n leader(s)</source>
        <translation>
            <numerusform>%n 个领导者</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 个 Leader 无法连接</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more may fail</source>
        <translation>
            <numerusform>还可以失去 %n 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n only here</source>
        <translation>
            <numerusform>只有这里有 %n 条</numerusform>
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
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) that only broker %1 has</source>
        <translation>
            <numerusform>只有 broker %1 才有的 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>A hung process does not answer a stop signal. Kill it, or resume it first.</source>
        <translation>卡住的进程不会理会停止信号。请强制终止它，或先恢复它。</translation>
    </message>
    <message>
        <source>A message on its way to a broker: records, or the question for them.</source>
        <translation>发往 broker 的一个请求：发送消息，或索取消息。</translation>
    </message>
    <message>
        <source>A new leader: its high watermark is what it heard as a follower, and rises when the others have fetched.</source>
        <translation>新领导者：它的高水位是当追随者时听到的，等其他副本抓取后才会上升。</translation>
    </message>
    <message>
        <source>A process that hangs is not one that died: its connections stay open.</source>
        <translation>卡住不等于挂掉：它的连接仍然开着。</translation>
    </message>
    <message>
        <source>A transaction is open since offset %1 (last stable offset, LSO): consumers with isolation.level=read_committed stop there.</source>
        <translation>从位移 %1 起有进行中的事务（last stable offset，LSO）：isolation.level=read_committed 的消费者停在那里。</translation>
    </message>
    <message>
        <source>Abort its transaction</source>
        <translation>中止它的事务</translation>
    </message>
    <message>
        <source>Acked</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>已确认但丢失</translation>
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
        <source>Acked, not committed</source>
        <translation>已确认，未提交</translation>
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
        <source>All brokers are up and there are no faults.</source>
        <translation>所有 broker 都在运行，也没有故障。</translation>
    </message>
    <message>
        <source>An answer that says no. Point at it to see which error it is.</source>
        <translation>表示拒绝的响应。指着它就能看到是哪个错误。</translation>
    </message>
    <message>
        <source>As kill -9: the controller notices when the session timeout has passed.</source>
        <translation>等同 kill -9：要过了会话超时，控制器才会发现。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost.</source>
        <translation>%1 时，%2 得知连接断了。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It connects again, and asks again after retry.backoff.ms.</source>
        <translation>%1 时，%2 得知连接断了。它会重新连接，过了 retry.backoff.ms 再问一次。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It connects again, and sends again after retry.backoff.ms.</source>
        <translation>%1 时，%2 得知连接断了。它会重新连接，过了 retry.backoff.ms 再发一次。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It fetches again after replica.fetch.backoff.ms.</source>
        <translation>%1 时，%2 得知连接断了。过了 replica.fetch.backoff.ms 它会再拉取。</translation>
    </message>
    <message>
        <source>Back to all partitions</source>
        <translation>返回所有分区</translation>
    </message>
    <message>
        <source>Beyond the mark (%1, replica.lag.time.max.ms) it leaves the ISR.</source>
        <translation>超过标记（%1，replica.lag.time.max.ms）就会离开 ISR。</translation>
    </message>
    <message>
        <source>Bring everything back</source>
        <translation>全部恢复</translation>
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
        <source>Broker %1 is the controller, epoch %2</source>
        <translation>broker %1 是控制器，纪元 %2</translation>
    </message>
    <message>
        <source>Broker %1 reads</source>
        <translation>broker %1 在读</translation>
    </message>
    <message>
        <source>Broker %1 won, and reads the state of all partitions first</source>
        <translation>broker %1 当上了，先读所有分区的状态</translation>
    </message>
    <message>
        <source>Broker %1, %2, leads %3 of %4</source>
        <translation>Broker %1，%2，%4 个副本中有 %3 个是领导者</translation>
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
        <source>Brokers have sessions here, and one of them is the controller: the first to write /controller when there is none. If it dies, its session has to end before another can win, and nobody elects leaders until that one has read the state of all partitions.</source>
        <translation>broker 在这里有会话，其中一个是控制器：没有控制器时最先写下 /controller 的那个。它倒下后，要等它的会话结束，别人才能当上；而且要等新的读完所有分区的状态，才有谁能选领导者。</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重分配</translation>
    </message>
    <message>
        <source>Click for its fields; right click to hold it back or to drop it.</source>
        <translation>点一下看它的字段；右击可扣住或丢掉它。</translation>
    </message>
    <message>
        <source>Click to stop it or to kill the controller.</source>
        <translation>点一下可以停止它，或强制终止控制器。</translation>
    </message>
    <message>
        <source>Click to stop, kill or pause it.</source>
        <translation>点击即可停止、强制终止或冻住它。</translation>
    </message>
    <message>
        <source>Commit its transaction</source>
        <translation>提交它的事务</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消费者 %1</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Controller</source>
        <translation>控制器</translation>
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
        <source>Controller: %1</source>
        <translation>控制器：%1</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>已复制：%1</translation>
    </message>
    <message>
        <source>Copy the command of a real cluster</source>
        <translation>复制真实集群上的命令</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Cut one way</source>
        <translation>单向切断</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Delete the topic</source>
        <translation>删除主题</translation>
    </message>
    <message>
        <source>Drag to another broker to move it; right click for more.</source>
        <translation>拖到另一个 broker 可移动它；右键有更多选项。</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 以下</translation>
    </message>
    <message>
        <source>Drop below min ISR with a kill (noticed late)</source>
        <translation>用强制终止降到最小 ISR 以下（较晚发现）</translation>
    </message>
    <message>
        <source>Drop this packet (its connection breaks)</source>
        <translation>丢弃这个数据包（它的连接会断开）</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>ELR</source>
        <translation>ELR</translation>
    </message>
    <message>
        <source>Each new leader begins a new epoch. A record keeps the colour of the one it was written in.</source>
        <translation>每个新领导者都开始一个新纪元。消息保留它写入时那个纪元的颜色。</translation>
    </message>
    <message>
        <source>Each of its replication fetches takes that much longer.</source>
        <translation>它的每次复制拉取都多花这么久。</translation>
    </message>
    <message>
        <source>Elect preferred leaders of all partitions</source>
        <translation>为所有分区选举首选领导者</translation>
    </message>
    <message>
        <source>Elect the preferred leader</source>
        <translation>选举首选领导者</translation>
    </message>
    <message>
        <source>Elect uncleanly (may lose records)</source>
        <translation>不洁选举（可能丢失消息）</translation>
    </message>
    <message>
        <source>Eligible leader replicas: they left the ISR when it was already too small, have every committed record, and may lead without loss.</source>
        <translation>合格领导者副本：在 ISR 已经过小时离开了它，但拥有每一条已提交的消息，可以担任领导者而不丢失消息。</translation>
    </message>
    <message>
        <source>Every broker already has a replica of this partition.</source>
        <translation>每个 broker 都已有这个分区的副本。</translation>
    </message>
    <message>
        <source>Every in-sync replica has it. Consumers may read it.</source>
        <translation>每个同步副本都有它。消费者可以读取。</translation>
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
        <source>Fenced</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>Fetch (consumer)</source>
        <translation>拉取（消费者）</translation>
    </message>
    <message>
        <source>Fetch (follower)</source>
        <translation>拉取（追随者）</translation>
    </message>
    <message>
        <source>Fetch answer</source>
        <translation>拉取的响应</translation>
    </message>
    <message>
        <source>Fetch answer to a consumer</source>
        <translation>给消费者的拉取响应</translation>
    </message>
    <message>
        <source>Found from the state of this moment. Select another broker to see its cost.</source>
        <translation>根据此刻的状态得出。选择另一个 broker 可看它的代价。</translation>
    </message>
    <message>
        <source>Freeze its fetcher</source>
        <translation>冻结它的拉取</translation>
    </message>
    <message>
        <source>Go on until it arrives</source>
        <translation>进行到它到达为止</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>不见了</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>组 %1</translation>
    </message>
    <message>
        <source>Group lag %1</source>
        <translation>组滞后 %1</translation>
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
        <source>Hands its leaders over first, then ends.</source>
        <translation>先交出它的领导者，再结束。</translation>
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
        <source>Held at a cut.</source>
        <translation>卡在切断的地方。</translation>
    </message>
    <message>
        <source>Hold it back for 1 s</source>
        <translation>扣住 1 秒</translation>
    </message>
    <message>
        <source>ISR</source>
        <translation>ISR</translation>
    </message>
    <message>
        <source>ISR none</source>
        <translation>ISR 空</translation>
    </message>
    <message>
        <source>Idempotence</source>
        <translation>幂等性</translation>
    </message>
    <message>
        <source>If %1 died now</source>
        <translation>broker %1 若挂掉</translation>
    </message>
    <message>
        <source>If broker %1 died now</source>
        <translation>如果 broker %1 现在挂掉</translation>
    </message>
    <message>
        <source>If no in-sync replica is running, an out-of-sync replica may be elected. That loses records.</source>
        <translation>没有同步副本在运行时，可以选出未同步的副本。这会丢失消息。</translation>
    </message>
    <message>
        <source>If one more fails, nothing is decided any more</source>
        <translation>再失去一个，就什么都决定不了</translation>
    </message>
    <message>
        <source>If this broker is lost, or another one leads, the record is gone.</source>
        <translation>这个 broker 一旦损毁，或由别的 broker 担任领导者，这条消息就没了。</translation>
    </message>
    <message numerus="yes">
        <source>If this leader died now, %n acknowledged record(s) would be lost.</source>
        <translation>
            <numerusform>这个领导者若现在挂掉，会丢失 %n 条已确认的消息。</numerusform>
        </translation>
    </message>
    <message>
        <source>In sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>In the ISR: it keeps up with the leader. It may lead next, and acks=all waits for it.</source>
        <translation>在 ISR 中：它跟得上领导者。它可以接任领导者，acks=all 会等它。</translation>
    </message>
    <message>
        <source>In-sync replicas: the leader and those that keep up with it. Whoever has not caught up for replica.lag.time.max.ms leaves.</source>
        <translation>同步副本集合：领导者和跟得上它的副本。在 replica.lag.time.max.ms 内一直没有赶上的就会离开。</translation>
    </message>
    <message>
        <source>It applies to no broker in this rack.</source>
        <translation>不适用于这个机架中的任何 broker。</translation>
    </message>
    <message>
        <source>It does not vote. Stopped, it can leave the cluster.</source>
        <translation>它不投票。停止之后就能离开集群。</translation>
    </message>
    <message>
        <source>It exists on the other side only.</source>
        <translation>只存在于另一边。</translation>
    </message>
    <message>
        <source>It exists on this side only.</source>
        <translation>只存在于这边。</translation>
    </message>
    <message>
        <source>It has already arrived.</source>
        <translation>它已经到了。</translation>
    </message>
    <message>
        <source>It has no fault.</source>
        <translation>它没有故障。</translation>
    </message>
    <message>
        <source>It is a real client: change it where it runs.</source>
        <translation>它是真实的客户端：请在它运行的地方更改。</translation>
    </message>
    <message>
        <source>It is an internal topic.</source>
        <translation>这是内部主题。</translation>
    </message>
    <message>
        <source>It is cut.</source>
        <translation>它已被切断。</translation>
    </message>
    <message>
        <source>It is not running.</source>
        <translation>它没有在运行。</translation>
    </message>
    <message>
        <source>It is the leader; only followers fetch.</source>
        <translation>它是领导者；只有追随者才拉取。</translation>
    </message>
    <message>
        <source>It never reads past the high watermark.</source>
        <translation>它绝不会读过高水位。</translation>
    </message>
    <message>
        <source>It stands at a cut.</source>
        <translation>它停在切断的地方。</translation>
    </message>
    <message>
        <source>It votes already.</source>
        <translation>它已经在投票。</translation>
    </message>
    <message>
        <source>It was rejected, or given out too often: the share group never gets it again.</source>
        <translation>它被拒绝了，或投递太多次：共享组不会再拿到它。</translation>
    </message>
    <message>
        <source>It was told no error.</source>
        <translation>它没有收到任何错误。</translation>
    </message>
    <message>
        <source>Its broker is gone. What it has written stays on its disk.</source>
        <translation>它的 broker 不在了。已写入的内容仍留在它的磁盘上。</translation>
    </message>
    <message>
        <source>Its fetcher is frozen.</source>
        <translation>它的拉取已冻结。</translation>
    </message>
    <message>
        <source>Its fetcher waits %1 before each fetch.</source>
        <translation>它每次拉取前先等 %1。</translation>
    </message>
    <message>
        <source>Its log was kept; it catches up before it is in sync.</source>
        <translation>它的日志还在；追上之后才算同步。</translation>
    </message>
    <message>
        <source>Its records have this colour. acks says what it waits for before it takes a record as written.</source>
        <translation>它的消息用这个颜色。acks 说明它等到什么才算消息已写入。</translation>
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
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>强制终止</translation>
    </message>
    <message>
        <source>Kill (as kill -9)</source>
        <translation>强制终止（等同 kill -9）</translation>
    </message>
    <message>
        <source>Kill (the group notices by session timeout)</source>
        <translation>强制终止（组要等会话超时才会发现）</translation>
    </message>
    <message>
        <source>Kill broker %1</source>
        <translation>强制终止 broker %1</translation>
    </message>
    <message>
        <source>Kill the controller (broker %1)</source>
        <translation>强制终止控制器（broker %1）</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即强制终止领导者</translation>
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
        <translation>滞后</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>滞后中</translation>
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
        <source>Leader unreachable</source>
        <translation>Leader 无法连接</translation>
    </message>
    <message>
        <source>Leader, unreachable</source>
        <translation>Leader，无法连接</translation>
    </message>
    <message>
        <source>Left the ISR</source>
        <translation>已离开 ISR</translation>
    </message>
    <message>
        <source>Let it vote</source>
        <translation>让它投票</translation>
    </message>
    <message>
        <source>Let it vote no more</source>
        <translation>不再让它投票</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>链路 %1 – %2</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Lost (acks=0)</source>
        <translation>丢失（acks=0）</translation>
    </message>
    <message>
        <source>Lost connection</source>
        <translation>连接中断</translation>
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
        <source>Move this replica to</source>
        <translation>把这个副本移到</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>New leader, from %1</source>
        <translation>新 Leader，来自 %1</translation>
    </message>
    <message>
        <source>New leader, from broker %1</source>
        <translation>新 Leader，来自 broker %1</translation>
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
        <translation>不确认</translation>
    </message>
    <message>
        <source>No acks requested</source>
        <translation>不要求确认</translation>
    </message>
    <message>
        <source>No broker is the controller: until another has won, nobody elects leaders</source>
        <translation>没有 broker 是控制器：在另一个当上以前，没有谁选领导者</translation>
    </message>
    <message>
        <source>No controller</source>
        <translation>没有控制器</translation>
    </message>
    <message>
        <source>No controller leads that could decide it.</source>
        <translation>没有领导中的控制器能决定这件事。</translation>
    </message>
    <message>
        <source>No group</source>
        <translation>无消费组</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>No link has a fault.</source>
        <translation>没有链路有故障。</translation>
    </message>
    <message>
        <source>No majority of controllers: no new leaders, no ISR changes, no new topics</source>
        <translation>控制器没有过半数：没有新领导者、ISR 不变、没有新主题</translation>
    </message>
    <message>
        <source>No majority: nothing is decided</source>
        <translation>没有过半数：什么都决定不了</translation>
    </message>
    <message>
        <source>No new leaders, no ISR changes, and no session ends</source>
        <translation>不选新领导者，ISR 不变，会话也不会结束</translation>
    </message>
    <message>
        <source>No replica is alive that could be elected.</source>
        <translation>没有存活的副本可选。</translation>
    </message>
    <message>
        <source>No transaction is open.</source>
        <translation>没有进行中的事务。</translation>
    </message>
    <message>
        <source>Nobody would be left who votes.</source>
        <translation>这样就没有人投票了。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>None may fail now</source>
        <translation>现在一个都不能少</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>Not in the ISR: it still copies, but is behind, and acks=all does not wait for it.</source>
        <translation>不在 ISR 中：它仍在复制，但落后了，acks=all 不会等它。</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>尚未发送</translation>
    </message>
    <message>
        <source>Not slowed</source>
        <translation>不减速</translation>
    </message>
    <message>
        <source>Not the same on the other side:</source>
        <translation>与另一边不同：</translation>
    </message>
    <message>
        <source>Nothing is decided</source>
        <translation>什么都不会决定</translation>
    </message>
    <message>
        <source>Of a share group: each record goes to one member, which holds it until it is done.</source>
        <translation>属于共享组：每条消息交给一个成员，由它持有到处理完。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>One member of the share group works on it. No other gets it until that one answers or its lock is over.</source>
        <translation>共享组的一个成员正在处理。在它响应或锁到期之前，别的成员拿不到。</translation>
    </message>
    <message>
        <source>One more failure, and nothing is decided</source>
        <translation>再少一个，就决定不了</translation>
    </message>
    <message>
        <source>One of the controllers leads and decides who leads partitions, who is in an ISR and which topics there are. What it decides holds once a majority of them has written it down.</source>
        <translation>控制器中有一个领导，决定谁是分区的领导者、谁在 ISR 里、有哪些主题。过半数的控制器写下后，决定才算数。</translation>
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
        <source>Partition %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>Pause broker %1 (it hangs)</source>
        <translation>挂起 broker %1（进程卡住）</translation>
    </message>
    <message>
        <source>Pause the controller (broker %1)</source>
        <translation>冻住控制器（broker %1）</translation>
    </message>
    <message>
        <source>Pause the process (it hangs)</source>
        <translation>挂起进程（卡住）</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>Power loss: kill and lose the last 3 unflushed records of each log</source>
        <translation>断电：强制终止，并丢失每份日志最后 3 条未刷盘的消息</translation>
    </message>
    <message>
        <source>Produce</source>
        <translation>发送（Produce）</translation>
    </message>
    <message>
        <source>Produce answer</source>
        <translation>发送的响应</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生产者 %1</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>生产者</translation>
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
        <source>Reassign its replicas first.</source>
        <translation>请先重新分配它的副本。</translation>
    </message>
    <message>
        <source>Records that the leader&apos;s log does not have. They are cut off when this replica follows it again.</source>
        <translation>领导者的日志里没有的消息。这个副本再次跟随领导者时，它们会被截掉。</translation>
    </message>
    <message>
        <source>Remove this broker</source>
        <translation>移除这个 broker</translation>
    </message>
    <message>
        <source>Replicas %1</source>
        <translation>副本 %1</translation>
    </message>
    <message>
        <source>Replication lag</source>
        <translation>复制延迟</translation>
    </message>
    <message>
        <source>Replication lag of broker %1</source>
        <translation>broker %1 的复制延迟</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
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
        <source>Right click: delay, loss, cut.</source>
        <translation>右键：延迟、丢包、切断。</translation>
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
        <source>Send one record, and watch its way</source>
        <translation>发送一条消息，看它怎么走</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Sent with acks=0</source>
        <translation>以 acks=0 发送</translation>
    </message>
    <message>
        <source>Share group %1: start offset %2</source>
        <translation>共享组 %1：起始 offset %2</translation>
    </message>
    <message>
        <source>Show its fields</source>
        <translation>显示它的字段</translation>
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
        <source>Slow its fetcher</source>
        <translation>减慢它的拉取</translation>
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
        <source>Start again</source>
        <translation>重新启动</translation>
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
        <source>Start another producer</source>
        <translation>再启动一个生产者</translation>
    </message>
    <message>
        <source>Start broker %1</source>
        <translation>启动 broker %1</translation>
    </message>
    <message>
        <source>Start the producer again</source>
        <translation>重新启动生产者</translation>
    </message>
    <message>
        <source>Start the rack</source>
        <translation>启动整个机架</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>启动中</translation>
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
        <source>Stop (leaves its group)</source>
        <translation>停止（离开它的组）</translation>
    </message>
    <message>
        <source>Stop (names who shall lead next)</source>
        <translation>停止（并指名下一个领导者）</translation>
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
        <source>Take it out of the cluster</source>
        <translation>把它移出集群</translation>
    </message>
    <message>
        <source>Takes all writes to the partition; the others copy from it.</source>
        <translation>接收分区的所有写入；其他副本从它复制。</translation>
    </message>
    <message>
        <source>Thaw its fetcher</source>
        <translation>解冻它的拉取</translation>
    </message>
    <message>
        <source>The ISR is already below min.insync.replicas.</source>
        <translation>ISR 已低于 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The answer to a producer: its records are written, as far as its acks asked for.</source>
        <translation>给生产者的响应：它的消息已按 acks 的要求写入。</translation>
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
        <source>The broker&apos;s process is not running.</source>
        <translation>这个 broker 的进程没有在运行。</translation>
    </message>
    <message>
        <source>The controller fences it when it heard no heartbeat for %1.</source>
        <translation>控制器若 %1 没收到心跳，就会隔离它。</translation>
    </message>
    <message>
        <source>The controller is already running.</source>
        <translation>控制器已经在运行。</translation>
    </message>
    <message>
        <source>The controller&apos;s process is not running.</source>
        <translation>控制器的进程没有运行。</translation>
    </message>
    <message>
        <source>The follower is still in the ISR, but its fetches are slow. acks=all waits for it.</source>
        <translation>这个 Follower 仍在 ISR 中，但拉取很慢。acks=all 会等它。</translation>
    </message>
    <message>
        <source>The next member of the share group that asks may get it.</source>
        <translation>共享组中下一个来要的成员可以拿到它。</translation>
    </message>
    <message>
        <source>The offset that the next record will get.</source>
        <translation>下一条消息会得到的位移。</translation>
    </message>
    <message>
        <source>The partition has a leader; an unclean election is for one that has none.</source>
        <translation>这个分区有领导者；不洁选举是给没有领导者的分区用的。</translation>
    </message>
    <message>
        <source>The partition has no leader.</source>
        <translation>这个分区没有领导者。</translation>
    </message>
    <message>
        <source>The preferred leader already leads.</source>
        <translation>首选领导者已经担任领导者。</translation>
    </message>
    <message>
        <source>The preferred leader is not alive.</source>
        <translation>首选领导者没有存活。</translation>
    </message>
    <message>
        <source>The preferred leader is not in sync.</source>
        <translation>首选领导者没有同步。</translation>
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
        <source>The records before it are committed: every in-sync replica has them. Consumers read no further.</source>
        <translation>在它之前的消息已提交：每个同步副本都有。消费者只读到这里。</translation>
    </message>
    <message>
        <source>The share group has finished with it. It stays in the log, for other groups.</source>
        <translation>共享组已处理完。它仍留在日志里，供其他组读取。</translation>
    </message>
    <message>
        <source>The share group has given it up. Its start offset waits here until the leader has written a dead letter, or has failed to.</source>
        <translation>共享组已放弃它。起始 offset 停在这里，直到领导者写好死信，或写入失败为止。</translation>
    </message>
    <message>
        <source>There is a newer record of its key. In a compacted topic only that one stays; offsets do not change.</source>
        <translation>同一个键有更新的记录。在压缩的主题里只留下最新的那一条；位移不变。</translation>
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
        <source>They vote</source>
        <translation>它们在投票</translation>
    </message>
    <message>
        <source>They vote. Until one leads, nothing is decided</source>
        <translation>它们在投票。选出之前什么都决定不了</translation>
    </message>
    <message>
        <source>This is a real cluster, and only looked at. Unlock it first (File &gt; Unlock).</source>
        <translation>这是真实的集群，只供查看。请先解锁（文件 &gt; 解锁）。</translation>
    </message>
    <message>
        <source>This is a real cluster: only a simulation can do that. A copy of it can be broken (File &gt; Break a copy).</source>
        <translation>这是真实的集群：只有模拟做得到。可以弄坏它的一份副本（文件 &gt; 弄坏一份副本）。</translation>
    </message>
    <message>
        <source>This replica was elected since your last action.</source>
        <translation>这个副本是在你上一个操作之后当选的。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主题 %1</translation>
    </message>
    <message>
        <source>Two runs are shown beside each other, and here they are not alike.</source>
        <translation>两次运行并排显示，这里两边不一样。</translation>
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
        <source>Unclean leader election off</source>
        <translation>关闭不洁选举</translation>
    </message>
    <message>
        <source>Unclean leader election on</source>
        <translation>开启不洁选举</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>Vote of controllers</source>
        <translation>控制器的投票</translation>
    </message>
    <message>
        <source>What a broker sends back.</source>
        <translation>broker 发回的响应。</translation>
    </message>
    <message>
        <source>Which controllers vote is fixed in this cluster (kraft.version 0).</source>
        <translation>这个集群里由哪些控制器投票是固定的（kraft.version 0）。</translation>
    </message>
    <message>
        <source>Why its last error?</source>
        <translation>为何出现最近的错误？</translation>
    </message>
    <message>
        <source>Why were its records lost?</source>
        <translation>它的消息为何丢失？</translation>
    </message>
    <message>
        <source>With acks=0</source>
        <translation>以 acks=0</translation>
    </message>
    <message>
        <source>With fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>同步副本少于这个数量时，acks=all 的写入会被拒绝。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1 only the leader&apos;s death goes below it; kill the leader.</source>
        <translation>min.insync.replicas=1 时，只有领导者挂掉才会低于它；请强制终止领导者。</translation>
    </message>
    <message>
        <source>Written by the leader, not yet by every in-sync replica. No consumer sees it, and it can still be lost.</source>
        <translation>领导者已写入，但还不是每个同步副本都有。消费者看不到它，它也还可能丢失。</translation>
    </message>
    <message>
        <source>ZooKeeper is stopped</source>
        <translation>ZooKeeper 停了</translation>
    </message>
    <message>
        <source>ZooKeeper → %1</source>
        <translation>ZooKeeper → %1</translation>
    </message>
    <message numerus="yes">
        <source>ZooKeeper: %n session(s)</source>
        <translation>
            <numerusform>ZooKeeper：%n 个会话</numerusform>
        </translation>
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
        <source>a tombstone: it has no value and deletes its key</source>
        <translation>墓碑：没有值，用来删除它的键</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged and lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acknowledged to its producer</source>
        <translation>已向生产者确认</translation>
    </message>
    <message>
        <source>acknowledged, then lost: %1</source>
        <translation>确认后丢失：%1</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
    <message>
        <source>acks %1 for producer %2</source>
        <translation>生产者 %2 用 acks %1</translation>
    </message>
    <message>
        <source>acks=0: nobody acknowledges it</source>
        <translation>acks=0：没有人会确认</translation>
    </message>
    <message>
        <source>acks=0: sends and does not wait. Highest throughput, most loss.</source>
        <translation>acks=0：发出就不等。吞吐量最高，丢失最多。</translation>
    </message>
    <message>
        <source>acks=1: the leader has written it. Lost if the leader dies before a follower fetched it.</source>
        <translation>acks=1：领导者已写入。若领导者在追随者拉取之前挂掉，就会丢失。</translation>
    </message>
    <message>
        <source>acks=all: every in-sync replica has it. Refused while the ISR is smaller than min.insync.replicas.</source>
        <translation>acks=all：每个同步副本都有了。ISR 小于 min.insync.replicas 时会被拒绝。</translation>
    </message>
    <message>
        <source>adding</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>again</source>
        <translation>再次</translation>
    </message>
    <message>
        <source>and %1 alike</source>
        <translation>还有 %1 个相同</translation>
    </message>
    <message>
        <source>archived</source>
        <translation>已归档</translation>
    </message>
    <message>
        <source>archived: never given out again</source>
        <translation>已归档：不再交出</translation>
    </message>
    <message>
        <source>archiving</source>
        <translation>归档中</translation>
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
        <translation>%1之后又可取用</translation>
    </message>
    <message>
        <source>available again, given out ×%1</source>
        <translation>又可取用，交出过 ×%1</translation>
    </message>
    <message>
        <source>being added</source>
        <translation>正在加入</translation>
    </message>
    <message>
        <source>being found out</source>
        <translation>正在求得</translation>
    </message>
    <message>
        <source>believes that it is the controller, epoch %1</source>
        <translation>以为自己是控制器，纪元 %1</translation>
    </message>
    <message>
        <source>below its start offset: done</source>
        <translation>在起始 offset 之前：已完成</translation>
    </message>
    <message>
        <source>below the high watermark: consumers may read it</source>
        <translation>在高水位之下：消费者可以读取</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>broker %1 is preferred</source>
        <translation>首选 broker %1</translation>
    </message>
    <message>
        <source>broker %1 says otherwise</source>
        <translation>broker %1 说法不同</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2</source>
        <translation>broker %1 在 %2 当选领导者，没有这些消息</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2 (unclean)</source>
        <translation>broker %1 在 %2 当选领导者，没有这些消息（不洁选举）</translation>
    </message>
    <message>
        <source>catches up, then votes</source>
        <translation>追上之后投票</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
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
        <source>controller → %1</source>
        <translation>控制器 → %1</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>cut </source>
        <translation>已切断 </translation>
    </message>
    <message>
        <source>cut off broker %1 at %2: the leader does not have them</source>
        <translation>%2 从 broker %1 截断：领导者没有这些消息</translation>
    </message>
    <message>
        <source>delay %1 </source>
        <translation>延迟 %1 </translation>
    </message>
    <message>
        <source>delivery %1 of %2</source>
        <translation>第 %1 次交出（最多 %2 次）</translation>
    </message>
    <message>
        <source>divergent</source>
        <translation>分叉</translation>
    </message>
    <message>
        <source>does not fetch (frozen)</source>
        <translation>不拉取（已冻结）</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>drop it on another broker</source>
        <translation>放到另一个 broker 上</translation>
    </message>
    <message>
        <source>ends at %1</source>
        <translation>末端 %1</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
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
        <source>fenced in %1</source>
        <translation>%1后隔离</translation>
    </message>
    <message>
        <source>fetches %1 late</source>
        <translation>拉取晚了 %1</translation>
    </message>
    <message>
        <source>follows</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>given up: waits until its dead letter is in %1</source>
        <translation>已放弃：等它的死信写入 %1</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已离开</translation>
    </message>
    <message>
        <source>gone by compaction</source>
        <translation>被压缩清掉</translation>
    </message>
    <message>
        <source>gone: the topic is compacted, and only the newest record of a key stays</source>
        <translation>已经不在：主题会压缩，每个键只留最新的一条</translation>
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
        <source>has all that was committed: leads again when it returns</source>
        <translation>有全部已提交的消息：回来就再当领导者</translation>
    </message>
    <message>
        <source>headers %1</source>
        <translation>消息头 %1</translation>
    </message>
    <message>
        <source>held by %1</source>
        <translation>由 %1 持有</translation>
    </message>
    <message>
        <source>held by %1, %2</source>
        <translation>由 %1 持有，%2</translation>
    </message>
    <message>
        <source>held by a member</source>
        <translation>由成员持有</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>high watermark %1</source>
        <translation>高水位 %1</translation>
    </message>
    <message>
        <source>high watermark %1, as the new leader last heard it</source>
        <translation>高水位 %1（新领导者最后听到的）</translation>
    </message>
    <message>
        <source>high watermark %1, as the new leader last heard it: it rises when the others have fetched</source>
        <translation>高水位 %1（新领导者最后听到的）：其他副本抓取后就会上升</translation>
    </message>
    <message>
        <source>high watermark %1: consumers read up to here</source>
        <translation>高水位 %1：消费者最多读到这里</translation>
    </message>
    <message>
        <source>high watermark (HW)</source>
        <translation>高水位（HW）</translation>
    </message>
    <message numerus="yes">
        <source>holds %n record(s)</source>
        <translation>
            <numerusform>持有 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>idle: no partition left</source>
        <translation>空闲：没有剩余分区</translation>
    </message>
    <message>
        <source>in force to %1</source>
        <translation>生效到 %1</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>inside broker %1</source>
        <translation>在 broker %1 里</translation>
    </message>
    <message>
        <source>its log ends at %1</source>
        <translation>它的日志到 %1 为止</translation>
    </message>
    <message>
        <source>its producer gave it up</source>
        <translation>生产者已放弃</translation>
    </message>
    <message>
        <source>jitter %1 </source>
        <translation>抖动 %1 </translation>
    </message>
    <message>
        <source>kept, though not acknowledged: %1; duplicated: %2</source>
        <translation>未确认却留存：%1；重复：%2</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>被强制终止</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>滞后中</translation>
    </message>
    <message>
        <source>last error: %1</source>
        <translation>最近的错误：%1</translation>
    </message>
    <message>
        <source>last heartbeat %1 ago, limit %2</source>
        <translation>上次心跳在 %1 前，上限 %2</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation>领导者 %1</translation>
    </message>
    <message>
        <source>leader %1 (%2)</source>
        <translation>领导者 %1（%2）</translation>
    </message>
    <message>
        <source>leader %1, epoch %2</source>
        <translation>领导者 %1，纪元 %2</translation>
    </message>
    <message>
        <source>leader epoch %1, written %2</source>
        <translation>领导者纪元 %1，写入于 %2</translation>
    </message>
    <message>
        <source>leads, epoch %1</source>
        <translation>领导，纪元 %1</translation>
    </message>
    <message>
        <source>leaves the ISR in %1</source>
        <translation>%1后离开 ISR</translation>
    </message>
    <message>
        <source>left the ISR</source>
        <translation>已离开 ISR</translation>
    </message>
    <message>
        <source>loads a snapshot</source>
        <translation>载入快照</translation>
    </message>
    <message>
        <source>log %1</source>
        <translation>日志 %1</translation>
    </message>
    <message>
        <source>log %1 to %2</source>
        <translation>日志 %1 到 %2</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日志末端位移</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2</source>
        <translation>日志末端位移 %1，高水位 %2</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2, leader epoch %3</source>
        <translation>日志末端位移 %1，高水位 %2，领导者纪元 %3</translation>
    </message>
    <message>
        <source>log end offset (LEO)</source>
        <translation>日志末端位移（LEO）</translation>
    </message>
    <message>
        <source>log to %1</source>
        <translation>日志到 %1</translation>
    </message>
    <message>
        <source>loss %1 % </source>
        <translation>丢包 %1 % </translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>lost, though it was acknowledged to its producer</source>
        <translation>丢失，虽然已向生产者确认</translation>
    </message>
    <message>
        <source>lost; with acks=0 its producer does not know</source>
        <translation>丢失；acks=0 的生产者不知道</translation>
    </message>
    <message>
        <source>may lead</source>
        <translation>可以当领导者</translation>
    </message>
    <message>
        <source>may lead only by an unclean election</source>
        <translation>只有不洁选举才能当领导者</translation>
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
        <source>min.insync.replicas: with fewer in the ISR, writes with acks=all are refused.</source>
        <translation>min.insync.replicas：ISR 中的副本少于此数时，acks=all 的写入会被拒绝。</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>没有协调器</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有领导者</translation>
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
        <source>not acknowledged: it is sent again</source>
        <translation>未确认：会重新发送</translation>
    </message>
    <message>
        <source>not below the leader&apos;s high watermark: no consumer sees it</source>
        <translation>不在领导者的高水位之下：没有消费者看得到</translation>
    </message>
    <message>
        <source>not given out yet</source>
        <translation>还没交出</translation>
    </message>
    <message>
        <source>not in the ISR until it has caught up</source>
        <translation>追上之前不在 ISR 里</translation>
    </message>
    <message>
        <source>not in the leader&apos;s log since %1</source>
        <translation>从 %1 起不在领导者的日志里</translation>
    </message>
    <message>
        <source>not preferred</source>
        <translation>非首选</translation>
    </message>
    <message>
        <source>not preferred leader</source>
        <translation>不是首选领导者</translation>
    </message>
    <message>
        <source>not the same on the other side</source>
        <translation>与另一边不同</translation>
    </message>
    <message>
        <source>not told by clusters</source>
        <translation>集群不会告知</translation>
    </message>
    <message>
        <source>noticed by the controller: out of the ISR</source>
        <translation>控制器已发现：不在 ISR 里</translation>
    </message>
    <message>
        <source>observes</source>
        <translation>观察</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>位移 %1</translation>
    </message>
    <message>
        <source>once</source>
        <translation>一次</translation>
    </message>
    <message>
        <source>one side</source>
        <translation>单边</translation>
    </message>
    <message>
        <source>only one broker has it</source>
        <translation>只有一个 broker 有</translation>
    </message>
    <message>
        <source>out in %1</source>
        <translation>%1后离开</translation>
    </message>
    <message>
        <source>out of order: %1</source>
        <translation>次序错乱：%1</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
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
        <translation>冻住</translation>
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
        <source>records, by leader epoch</source>
        <translation>消息（按 Leader epoch）</translation>
    </message>
    <message>
        <source>removing</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>replication factor %1</source>
        <translation>副本因子 %1</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>response</source>
        <translation>响应</translation>
    </message>
    <message>
        <source>returns when it has caught up</source>
        <translation>追上后回到 ISR</translation>
    </message>
    <message>
        <source>sent %1, in flight %2, acknowledged %3, failed %4</source>
        <translation>已发送 %1，发送中 %2，已确认 %3，失败 %4</translation>
    </message>
    <message>
        <source>sent with acks=0 and never acknowledged: %1; lost: %2</source>
        <translation>以 acks=0 发出、从未确认：%1；丢失：%2</translation>
    </message>
    <message>
        <source>share group</source>
        <translation>共享组</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>磁盘慢</translation>
    </message>
    <message>
        <source>slow disk: %1</source>
        <translation>磁盘慢：%1</translation>
    </message>
    <message>
        <source>start offset %1</source>
        <translation>起始 offset %1</translation>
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
        <source>still in sync for the controller</source>
        <translation>对控制器仍是同步</translation>
    </message>
    <message>
        <source>still in the ISR</source>
        <translation>仍在 ISR 里</translation>
    </message>
    <message>
        <source>still leader for the controller, gone for clients</source>
        <translation>对控制器仍是领导者，客户端已连不上</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>the controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>the controller, epoch %1</source>
        <translation>控制器，纪元 %1</translation>
    </message>
    <message>
        <source>the first of Replicas that is in sync</source>
        <translation>Replicas 中第一个同步的</translation>
    </message>
    <message>
        <source>unclean</source>
        <translation>不洁</translation>
    </message>
    <message>
        <source>unclean election off</source>
        <translation>不洁选举：关</translation>
    </message>
    <message>
        <source>unclean election on</source>
        <translation>不洁选举：开</translation>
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
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>值 %1</translation>
    </message>
    <message>
        <source>votes, epoch %1</source>
        <translation>投票中，纪元 %1</translation>
    </message>
    <message>
        <source>waits for its dead letter</source>
        <translation>等死信写好</translation>
    </message>
    <message>
        <source>was leader</source>
        <translation>原 Leader</translation>
    </message>
    <message>
        <source>was offset %1</source>
        <translation>原来的位移 %1</translation>
    </message>
    <message>
        <source>was sent again, and is safe</source>
        <translation>已重新发送，没有丢失</translation>
    </message>
    <message>
        <source>without %1</source>
        <translation>缺 %1</translation>
    </message>
</context>
<context>
    <name>hw::ui::CaptionStrip</name>
    <message>
        <source>Back to my cluster</source>
        <translation>回到我的集群</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>说明栏</translation>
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
        <source>Exit presentation</source>
        <translation>结束放映</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重播</translation>
    </message>
    <message>
        <source>Try another setting</source>
        <translation>换个设置试试</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>hw::ui::CausesPanel</name>
    <message>
        <source>%1 is offline</source>
        <translation>%1 离线</translation>
    </message>
    <message>
        <source>%1 more offline, %2 more under min ISR</source>
        <translation>再有 %1 个离线，%2 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 个副本不足</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 个分区离线</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>, %1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>，丢失 %1 条已确认消息</numerusform>
        </translation>
    </message>
    <message>
        <source>After one more failure</source>
        <translation>若再有一次故障</translation>
    </message>
    <message>
        <source>Bring back %1</source>
        <translation>恢复 %1</translation>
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
    <message numerus="yes">
        <source>Broker %1 alone recovers %n</source>
        <translation>
            <numerusform>仅重启 broker %1 可恢复 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker %1 cannot lead: it was not in the ISR.</source>
        <translation>Broker %1 不在 ISR 中，无法成为 Leader。</translation>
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
        <source>Brokers %1 recover all.</source>
        <translation>重启 broker %1 可全部恢复。</translation>
    </message>
    <message>
        <source>Brokers %1 recover all. Fewer may be enough.</source>
        <translation>重启 broker %1 可全部恢复，也可能不需要这么多。</translation>
    </message>
    <message>
        <source>Brokers down: %1.</source>
        <translation>已停机的 broker：%1。</translation>
    </message>
    <message>
        <source>No in-sync replica is up.</source>
        <translation>没有运行中的同步副本。</translation>
    </message>
    <message numerus="yes">
        <source>No restart recovers %n of them.</source>
        <translation>
            <numerusform>其中 %n 个无法靠重启恢复。</numerusform>
        </translation>
    </message>
    <message>
        <source>No single broker takes more partitions offline or under min ISR.</source>
        <translation>任何单一 broker 故障都不会使更多分区离线或低于最小 ISR。</translation>
    </message>
    <message>
        <source>Not simulated yet: %1.</source>
        <translation>尚未模拟：%1 项。</translation>
    </message>
    <message>
        <source>Restart them all to recover all.</source>
        <translation>全部重启才能全部恢复。</translation>
    </message>
    <message>
        <source>Their brokers are up. A replica lags, or cannot reach its leader.</source>
        <translation>其 broker 都在运行。有副本滞后，或连不上 Leader。</translation>
    </message>
    <message>
        <source>Worst is broker %1: %2.</source>
        <translation>影响最大的是 broker %1：%2。</translation>
    </message>
    <message>
        <source>Worst is rack %1: %2.</source>
        <translation>影响最大的是机架 %1：%2。</translation>
    </message>
    <message numerus="yes">
        <source>broker %1 recovers %n</source>
        <translation>
            <numerusform>broker %1 可恢复 %n 个</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ChoiceButton</name>
    <message>
        <source>Right: %1</source>
        <translation>正确：%1</translation>
    </message>
    <message>
        <source>Wrong: %1</source>
        <translation>错误：%1</translation>
    </message>
    <message>
        <source>Your answer: %1</source>
        <translation>你的答案：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterCanvas</name>
    <message>
        <source>Brokers are columns, partitions are rows, a cell is one replica.</source>
        <translation>列是 broker，行是分区，一格是一个副本。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterMap</name>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 个刚好等于最小 ISR</translation>
    </message>
    <message>
        <source>%1 fenced</source>
        <translation>%1 个已隔离</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 个不见了</translation>
    </message>
    <message>
        <source>%1 killed</source>
        <translation>%1 个被强制终止</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 个副本不足</translation>
    </message>
    <message>
        <source>%1 not preferred</source>
        <translation>%1 个非首选领导者</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message>
        <source>%1 paused</source>
        <translation>%1 个挂起</translation>
    </message>
    <message>
        <source>%1 shutting down</source>
        <translation>%1 个正在关闭</translation>
    </message>
    <message>
        <source>%1 stopped</source>
        <translation>%1 个已停止</translation>
    </message>
    <message>
        <source>%1 unclean</source>
        <translation>%1 个不洁</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 个低于最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 个副本不足</translation>
    </message>
    <message numerus="yes">
        <source>%n group(s) stuck</source>
        <translation>
            <numerusform>%n 个组卡住</numerusform>
        </translation>
    </message>
    <message>
        <source>A click picks the first.</source>
        <translation>点一下选取第一个。</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>Another broker than the first of Replicas leads them.</source>
        <translation>担任领导者的不是 Replicas 里的第一个 broker。</translation>
    </message>
    <message>
        <source>Brokers that hand over what they lead.</source>
        <translation>正在交出领导者的 broker。</translation>
    </message>
    <message>
        <source>Brokers that run, and that the controller does not hear.</source>
        <translation>在运行、但控制器听不到的 broker。</translation>
    </message>
    <message>
        <source>Brokers that the cluster does not list.</source>
        <translation>集群没有列出的 broker。</translation>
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
        <source>Brokers whose process hangs.</source>
        <translation>进程卡住的 broker。</translation>
    </message>
    <message>
        <source>Counted whatever else is wrong with them.</source>
        <translation>不论它们还有什么问题都算进来。</translation>
    </message>
    <message>
        <source>Each partition is counted once, in its worst state. Kafka&apos;s metrics count it in every state that applies.</source>
        <translation>每个分区只按最严重的状态计算一次。Kafka 的指标则在每个符合的状态都会计算。</translation>
    </message>
    <message>
        <source>Fewer replicas are in sync than min.insync.replicas asks for.</source>
        <translation>同步的副本比 min.insync.replicas 要求的少。</translation>
    </message>
    <message>
        <source>Map of the brokers</source>
        <translation>broker 的地图</translation>
    </message>
    <message>
        <source>Matrix</source>
        <translation>矩阵</translation>
    </message>
    <message>
        <source>No client reaches a leader.</source>
        <translation>没有客户端连得到领导者。</translation>
    </message>
    <message>
        <source>One loss more, and they refuse writes.</source>
        <translation>再少一个，就拒绝写入。</translation>
    </message>
    <message>
        <source>Partitions as rows, brokers as columns (M)</source>
        <translation>一行一个分区，一列一个 broker（M）</translation>
    </message>
    <message>
        <source>Show the matrix of partitions and brokers</source>
        <translation>显示分区与 Broker 的矩阵</translation>
    </message>
    <message>
        <source>Their coordinator does not work.</source>
        <translation>它们的协调器没在运行。</translation>
    </message>
    <message>
        <source>Their leader was elected without being known to have everything.</source>
        <translation>它们的领导者当选时，不确定消息齐全。</translation>
    </message>
    <message>
        <source>Under-replicated; they take writes.</source>
        <translation>副本不足；还接受写入。</translation>
    </message>
    <message>
        <source>Why partitions are not well</source>
        <translation>分区为什么有问题</translation>
    </message>
</context>
<context>
    <name>hw::ui::CommandDialog</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Settings, line %1: &apos;%2&apos; is not of the form key=value.</source>
        <translation>设置第 %1 行：“%2”不是 key=value 的形式。</translation>
    </message>
    <message>
        <source>The command this sends</source>
        <translation>将发送的命令</translation>
    </message>
</context>
<context>
    <name>hw::ui::CompareChart</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 个</translation>
    </message>
    <message>
        <source>Availability against loss: what the table says, as a picture</source>
        <translation>可用性对比丢失：把表格画成图</translation>
    </message>
    <message>
        <source>seconds without writes →</source>
        <translation>不能写入的秒数 →</translation>
    </message>
    <message>
        <source>↑ records lost</source>
        <translation>↑ 丢失的消息</translation>
    </message>
</context>
<context>
    <name>hw::ui::ComparePanel</name>
    <message>
        <source>&amp;Compare</source>
        <translation>比较(&amp;C)</translation>
    </message>
    <message>
        <source>A double click opens that run beside this one.</source>
        <translation>双击，就把那次运行放在旁边对照。</translation>
    </message>
    <message>
        <source>A new branch: the same commands with %1</source>
        <translation>新的分支：同样的命令，%1</translation>
    </message>
    <message>
        <source>A rack is lost</source>
        <translation>失去一个机架</translation>
    </message>
    <message>
        <source>A rolling restart</source>
        <translation>滚动重启</translation>
    </message>
    <message>
        <source>A run with other replicas can only be compared, not shown beside this one.</source>
        <translation>副本数不同的运行只能比较，不能放在旁边对照。</translation>
    </message>
    <message>
        <source>A setting and its values</source>
        <translation>一个设置和它的值</translation>
    </message>
    <message>
        <source>A setting and the values to try: acks=0,1,all or replication=1,2,3</source>
        <translation>要试的设置和值：acks=0,1,all 或 replication=1,2,3</translation>
    </message>
    <message>
        <source>Each combination is being run…</source>
        <translation>正在运行每一种组合…</translation>
    </message>
    <message>
        <source>One broker after the other dies</source>
        <translation>broker 一个接一个倒下</translation>
    </message>
    <message>
        <source>Runs of each combination</source>
        <translation>每种组合运行几次</translation>
    </message>
    <message>
        <source>Runs of each combination, with other chance</source>
        <translation>每种组合运行几次，每次的偶然都不同</translation>
    </message>
    <message>
        <source>Runs: </source>
        <translation>次数： </translation>
    </message>
    <message>
        <source>Save as &amp;page…</source>
        <translation>存成网页(&amp;P)…</translation>
    </message>
    <message>
        <source>Slow followers, then their leader dies</source>
        <translation>追随者变慢，接着领导者倒下</translation>
    </message>
    <message>
        <source>That is another run: open resources/accidents to see it.</source>
        <translation>那是另一次运行：打开 resources/accidents 来看。</translation>
    </message>
    <message>
        <source>The leader dies</source>
        <translation>领导者倒下</translation>
    </message>
    <message>
        <source>The network is cut in two</source>
        <translation>网络断成两半</translation>
    </message>
    <message>
        <source>This run, as it was</source>
        <translation>这次运行，照原样</translation>
    </message>
    <message>
        <source>What each combination costs and saves</source>
        <translation>每种组合的代价和好处</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>发生什么事</translation>
    </message>
    <message>
        <source>setting=value,value</source>
        <translation>设置=值,值</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsoleEdit</name>
    <message>
        <source>A command, or a line of Kafka&apos;s tools: help lists them</source>
        <translation>输入命令，或 Kafka 工具的一行命令：help 会列出</translation>
    </message>
    <message>
        <source>Console line</source>
        <translation>控制台输入行</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsolePanel</name>
    <message>
        <source>Console output</source>
        <translation>控制台输出</translation>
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
        <source>Acts with acks=all only</source>
        <translation>只对 acks=all 起作用</translation>
    </message>
    <message>
        <source>Assignment: &apos;%1&apos; is not a list of broker ids like 1:2:3.</source>
        <translation>副本分布：“%1”不是像 1:2:3 这样的 broker 编号列表。</translation>
    </message>
    <message>
        <source>Brokers of each partition; then partitions and replication follow from it</source>
        <translation>每个分区的 broker；分区数与副本因子由此而定</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Create topic</source>
        <translation>创建主题</translation>
    </message>
    <message numerus="yes">
        <source>There are %n broker(s)</source>
        <translation>
            <numerusform>共有 %n 个 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>by the controller; or 1:2:3,2:3:1</source>
        <translation>由控制器决定；或 1:2:3,2:3:1</translation>
    </message>
    <message>
        <source>key=value, one a line</source>
        <translation>key=value，一行一个</translation>
    </message>
</context>
<context>
    <name>hw::ui::DemoPlayer</name>
    <message>
        <source>The demo stopped: %1</source>
        <translation>演示已停止：%1</translation>
    </message>
    <message>
        <source>the expected event is not in the forecast</source>
        <translation>预测中没有预期的事件</translation>
    </message>
</context>
<context>
    <name>hw::ui::Demonstration</name>
    <message>
        <source>Followers fall behind, then their leader dies</source>
        <translation>追随者落后，接着领导者倒下</translation>
    </message>
    <message>
        <source>Real clients are connected: they would time out while time stands still.</source>
        <translation>有真实客户端连着：时间停住时它们会超时。</translation>
    </message>
    <message>
        <source>That partition needs a leader and a follower that run.</source>
        <translation>那个分区要有在运行的领导者和追随者。</translation>
    </message>
    <message>
        <source>The leader dies, and comes back</source>
        <translation>领导者倒下，又回来</translation>
    </message>
    <message>
        <source>Too few replicas are in sync</source>
        <translation>同步的副本太少</translation>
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
        <source>Copy what the tool prints</source>
        <translation>复制工具打印的内容</translation>
    </message>
    <message>
        <source>Copy what the tool prints, to the letter</source>
        <translation>一字不差地复制工具打印的内容</translation>
    </message>
    <message>
        <source>Last command on a real cluster</source>
        <translation>刚才的操作在真实集群上的命令</translation>
    </message>
    <message>
        <source>Topic to describe</source>
        <translation>要描述的主题</translation>
    </message>
    <message>
        <source>What kafka-topics.sh --describe prints</source>
        <translation>kafka-topics.sh --describe 打印的内容</translation>
    </message>
    <message>
        <source>What you did last:</source>
        <translation>你刚才做的：</translation>
    </message>
    <message>
        <source>With Kafka&apos;s tools:</source>
        <translation>用 Kafka 的工具：</translation>
    </message>
</context>
<context>
    <name>hw::ui::DifferenceModel</name>
    <message numerus="yes">
        <source>%n broker(s) up on one side only</source>
        <translation>
            <numerusform>%n 个 broker 只在一边运行</numerusform>
        </translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message numerus="yes">
        <source>ISR of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的 ISR</numerusform>
        </translation>
    </message>
    <message>
        <source>Leaders, ISR and losses are the same on both.</source>
        <translation>两边的领导者、ISR 与丢失的消息都相同。</translation>
    </message>
    <message>
        <source>Not the same: %1</source>
        <translation>不同之处：%1</translation>
    </message>
    <message>
        <source>What is not the same on both sides</source>
        <translation>两边不同之处</translation>
    </message>
    <message>
        <source>acknowledged and lost: %1 here, %2 beside</source>
        <translation>确认后丢失：这边 %1，并列的一边 %2</translation>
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
            <numerusform>%n 个分区的领导者</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>log end offset or high watermark alone: %n partition(s)</source>
        <translation>
            <numerusform>只有日志末端位移或高水位不同：%n 个分区</numerusform>
        </translation>
    </message>
    <message>
        <source>only here</source>
        <translation>只在这边</translation>
    </message>
    <message>
        <source>only on the other side</source>
        <translation>只在另一边</translation>
    </message>
    <message numerus="yes">
        <source>replicas of %n partition(s)</source>
        <translation>
            <numerusform>%n 个分区的副本</numerusform>
        </translation>
    </message>
    <message>
        <source>replicas on other brokers</source>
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
        <source>Float or dock again</source>
        <translation>浮动或停靠</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventFolds</name>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message numerus="yes">
        <source>%n ISR change(s)</source>
        <translation>
            <numerusform>%n 次 ISR 变动</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) moved</source>
        <translation>
            <numerusform>%n 个领导者换人</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other(s)</source>
        <translation>
            <numerusform>其他 %n 件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::EventModel</name>
    <message>
        <source>Because</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventsPanel</name>
    <message numerus="yes">
        <source>%1 older event(s) were not shown: too many at once</source>
        <translation>
            <numerusform>有 %1 个较早的事件没有显示：一次太多了</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Fold what came of it</source>
        <translation>收起由它引起的事件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Why?</source>
        <translation>为什么(&amp;W)？</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>所有种类</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Filter events</source>
        <translation>筛选事件</translation>
    </message>
    <message>
        <source>Kinds</source>
        <translation>种类</translation>
    </message>
    <message>
        <source>No kinds</source>
        <translation>全部不选</translation>
    </message>
    <message>
        <source>Only what is loud</source>
        <translation>只看重要的</translation>
    </message>
    <message>
        <source>Show &amp;all that came of it</source>
        <translation>显示由它引起的所有事件(&amp;A)</translation>
    </message>
    <message>
        <source>Show its &amp;moment</source>
        <translation>显示当时(&amp;M)</translation>
    </message>
    <message>
        <source>Which kinds of events are shown</source>
        <translation>显示哪些种类的事件</translation>
    </message>
</context>
<context>
    <name>hw::ui::ExportDialog</name>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>What will be written</source>
        <translation>将要写入的内容</translation>
    </message>
</context>
<context>
    <name>hw::ui::Files</name>
    <message>
        <source>A fault of Highwater itself has stopped the cluster. What is shown stays as it was just before.</source>
        <translation>Highwater 自身的错误使集群停止。画面停留在错误发生前的样子。</translation>
    </message>
    <message>
        <source>Another window cannot be opened.</source>
        <translation>无法打开另一个窗口。</translation>
    </message>
    <message>
        <source>Export canvas</source>
        <translation>导出画布</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Highwater ended last time without saving. Open what was going on then?</source>
        <translation>Highwater 上次未保存就结束了。要打开当时的状况吗？</translation>
    </message>
    <message>
        <source>It stays for a while under File &gt; Recent runs.</source>
        <translation>它会在“文件 &gt; 最近的运行”里保留一段时间。</translation>
    </message>
    <message>
        <source>Lessons (*.hw);;All files (*)</source>
        <translation>课程 (*.hw);;所有文件 (*)</translation>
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
        <source>Open lesson</source>
        <translation>打开课程</translation>
    </message>
    <message>
        <source>Open scenario</source>
        <translation>打开场景文件</translation>
    </message>
    <message>
        <source>Open session</source>
        <translation>打开会话文件</translation>
    </message>
    <message>
        <source>Opened %1</source>
        <translation>已打开 %1</translation>
    </message>
    <message>
        <source>Opened what was going on</source>
        <translation>已打开当时的状况</translation>
    </message>
    <message>
        <source>PNG picture (*.png);;SVG drawing (*.svg)</source>
        <translation>PNG 图片 (*.png);;SVG 图形 (*.svg)</translation>
    </message>
    <message>
        <source>Pages (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
    <message>
        <source>Save as scenario</source>
        <translation>另存为场景文件</translation>
    </message>
    <message>
        <source>Save comparison</source>
        <translation>保存比较</translation>
    </message>
    <message>
        <source>Save picture</source>
        <translation>保存图片</translation>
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
        <source>Scenarios (*.hw);;All files (*)</source>
        <translation>场景文件 (*.hw);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession);;All files (*)</source>
        <translation>会话文件 (*.hwsession);;所有文件 (*)</translation>
    </message>
    <message>
        <source>The copy opens in a window of its own.</source>
        <translation>副本在独立的窗口打开。</translation>
    </message>
    <message>
        <source>What was going on could not be saved: %1</source>
        <translation>无法保存先前的经过：%1</translation>
    </message>
    <message>
        <source>What was going on until then is saved as %1</source>
        <translation>到那时为止的经过已存为 %1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Focus</name>
    <message>
        <source>That event is no longer kept.</source>
        <translation>那个事件已不再保留。</translation>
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
        <source>%n of them down</source>
        <translation>
            <numerusform>其中 %n 个停机</numerusform>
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
        <source>&amp;Racks without what is probably a slip</source>
        <translation>机架去掉可能的笔误(&amp;R)</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>As&amp;k</source>
        <translation>询问(&amp;K)</translation>
    </message>
    <message>
        <source>Asking %1…</source>
        <translation>正在询问 %1…</translation>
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
        <source>Differs</source>
        <translation>不一致</translation>
    </message>
    <message>
        <source>Double-click a remark to open the cluster at its place</source>
        <translation>双击一条说明，就会打开集群并选中它所说的地方</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>导入真实集群</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>缺少</translation>
    </message>
    <message>
        <source>Or ask a running &amp;cluster:</source>
        <translation>或询问运行中的集群(&amp;C)：</translation>
    </message>
    <message>
        <source>Passed over</source>
        <translation>略过</translation>
    </message>
    <message>
        <source>Paste what one of these prints, or drop its file here:
kafka-topics --describe, kcat -L, kafka-reassign-partitions --generate,
kafka-consumer-groups --describe, server.properties, KafkaTopic</source>
        <translation>粘贴下列任一项的输出，或把文件拖放到这里：
kafka-topics --describe、kcat -L、kafka-reassign-partitions --generate、
kafka-consumer-groups --describe、server.properties、KafkaTopic</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>Re&amp;marks</source>
        <translation>说明(&amp;M)</translation>
    </message>
    <message>
        <source>Reads its metadata and settings, without a login; nothing of it changes</source>
        <translation>读取它的元数据和设置，不登录；不会改动它</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Remarks</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Text about the cluster</source>
        <translation>关于集群的文本</translation>
    </message>
    <message>
        <source>Texts about the cluster</source>
        <translation>关于集群的文本</translation>
    </message>
    <message>
        <source>The cluster is there. Click a broker and stop it, or press play.</source>
        <translation>集群已就绪。点一个 broker 并停止它，或按播放。</translation>
    </message>
    <message>
        <source>The texts do not agree. Which one c&amp;ounts?</source>
        <translation>这些文本不一致。以哪一个为准(&amp;O)？</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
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
        <source>%n partition(s) cannot be brought there</source>
        <translation>
            <numerusform>%n 个分区做不到</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) change</source>
        <translation>
            <numerusform>%n 个分区会改变</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) to copy</source>
        <translation>
            <numerusform>要复制 %n 个副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Empty these brokers:</source>
        <translation>清空这些 broker(&amp;E)：</translation>
    </message>
    <message>
        <source>&amp;Simulate it</source>
        <translation>模拟(&amp;S)</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers before and after</source>
        <translation>前后的 broker</translation>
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
        <source>Leaders</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>No &amp;two copies in one rack</source>
        <translation>同一机架不放两个副本(&amp;T)</translation>
    </message>
    <message>
        <source>Nothing has to move.</source>
        <translation>不必移动任何东西。</translation>
    </message>
    <message>
        <source>Opens the cluster with this reassignment under way</source>
        <translation>打开集群，并让这个重分配正在进行</translation>
    </message>
    <message>
        <source>Part %1 of %2</source>
        <translation>第 %1 批，共 %2 批</translation>
    </message>
    <message>
        <source>Part of the plan</source>
        <translation>计划的哪一批</translation>
    </message>
    <message>
        <source>Partitions &amp;in each part:</source>
        <translation>每一批的分区数(&amp;I)：</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Replication &amp;factor:</source>
        <translation>副本因子(&amp;F)：</translation>
    </message>
    <message>
        <source>So much may be copied a second, in the commands and in the simulation</source>
        <translation>每秒最多复制这么多；命令和模拟都按这个</translation>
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
        <source>as now</source>
        <translation>同现在</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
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
        <source>Take away what was typed</source>
        <translation>清除输入的文字</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeysDialog</name>
    <message>
        <source>&amp;New key:</source>
        <translation>新按键(&amp;N)：</translation>
    </message>
    <message>
        <source>As &amp;it was</source>
        <translation>恢复原样(&amp;I)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>Keys of your own</source>
        <translation>自定义按键</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>新按键</translation>
    </message>
    <message>
        <source>Set &amp;it</source>
        <translation>设置(&amp;I)</translation>
    </message>
    <message>
        <source>The key that Highwater gives it</source>
        <translation>Highwater 原本给它的按键</translation>
    </message>
    <message>
        <source>What it does</source>
        <translation>它做什么</translation>
    </message>
</context>
<context>
    <name>hw::ui::LedgerPanel</name>
    <message>
        <source>Acknowledged, then lost: click one to see which election lost it</source>
        <translation>确认后丢失：点一条，看是哪次选举弄丢的</translation>
    </message>
    <message>
        <source>Filter the ledger</source>
        <translation>筛选账本</translation>
    </message>
    <message>
        <source>Ledger of the producers</source>
        <translation>生产者的账本</translation>
    </message>
    <message>
        <source>Records acknowledged and then lost</source>
        <translation>确认后丢失的消息</translation>
    </message>
    <message>
        <source>Start producer…</source>
        <translation>启动生产者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonPage</name>
    <message>
        <source>%1 of %2 of the cluster&apos;s time</source>
        <translation>集群时间 %1，共 %2</translation>
    </message>
    <message>
        <source>10 s</source>
        <translation>10 秒</translation>
    </message>
    <message>
        <source>2 s</source>
        <translation>2 秒</translation>
    </message>
    <message>
        <source>5 s</source>
        <translation>5 秒</translation>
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
        <source>By the buttons above the brokers, a right click on a thing, or this line in the console: %1</source>
        <translation>用 broker 上方的按钮，在东西上点右键，或在控制台输入这一行：%1</translation>
    </message>
    <message>
        <source>Ends this lesson</source>
        <translation>结束这一课</translation>
    </message>
    <message>
        <source>Explore freely</source>
        <translation>自由探索</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>How long waits last for the eye</source>
        <translation>等待时看多久</translation>
    </message>
    <message>
        <source>How much of the wait is over</source>
        <translation>等待过了多少</translation>
    </message>
    <message>
        <source>It takes its time</source>
        <translation>它需要时间</translation>
    </message>
    <message>
        <source>Let it happen</source>
        <translation>让它发生</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Page down does the same</source>
        <translation>Page Down 也可以</translation>
    </message>
    <message>
        <source>Paused: the space bar lets it go on.</source>
        <translation>已暂停：按空格键继续。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重来</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Reveals without a choice; page down does the same</source>
        <translation>不选，直接看答案；Page Down 也可以</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>看答案</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>不等了</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>That was &quot;%1&quot;. The lesson waits for what it asked for; Ctrl+Z takes yours back.</source>
        <translation>那是“%1”。课程还在等它要求的动作；Ctrl+Z 可以撤回你的。</translation>
    </message>
    <message>
        <source>The lesson from its first step</source>
        <translation>从这一课的第一步开始</translation>
    </message>
    <message>
        <source>The step before, from its beginning (Page up)</source>
        <translation>回到上一步的开头（Page Up）</translation>
    </message>
    <message>
        <source>Time runs and the cluster is yours. The lesson waits for you.</source>
        <translation>时间在走，集群随你操作。课程会等你。</translation>
    </message>
    <message>
        <source>Time runs and the cluster is yours; the lesson waits</source>
        <translation>时间在走，集群随你操作；课程会等你</translation>
    </message>
    <message>
        <source>To take home</source>
        <translation>带走的一句话</translation>
    </message>
    <message>
        <source>To where this step stood; what you did stays as a branch</source>
        <translation>回到这一步停下的地方；你做过的留在分支里</translation>
    </message>
    <message>
        <source>Try it freely</source>
        <translation>自由试试</translation>
    </message>
    <message>
        <source>Waits last</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Watch what happens.</source>
        <translation>看看会发生什么。</translation>
    </message>
    <message>
        <source>What became of the records</source>
        <translation>消息的下落</translation>
    </message>
    <message>
        <source>What the commands print</source>
        <translation>命令输出的内容</translation>
    </message>
    <message>
        <source>What the questions to the cluster print in this step</source>
        <translation>这一步里各种查询输出的内容</translation>
    </message>
    <message>
        <source>What the tools print</source>
        <translation>工具输出的内容</translation>
    </message>
    <message>
        <source>Words of the step</source>
        <translation>这一步的说明</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>轮到你</translation>
    </message>
    <message>
        <source>not at all</source>
        <translation>不等</translation>
    </message>
    <message>
        <source>‹ All lessons</source>
        <translation>‹ 所有课程</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonsPanel</name>
    <message>
        <source>%1 (begun)</source>
        <translation>%1（看了一部分）</translation>
    </message>
    <message>
        <source>%1 (gone through to the end)</source>
        <translation>%1（已看完）</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>A lesson shows something, asks what will happen, and lets you see it. It makes a cluster of its own.</source>
        <translation>每一课先让你看一件事，问你接下来会怎样，再让你亲眼看到。课程会创建自己的集群。</translation>
    </message>
    <message>
        <source>Forget the marks</source>
        <translation>清除标记</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>No lesson counts as begun or gone through any more</source>
        <translation>所有课程都当作还没看过</translation>
    </message>
    <message>
        <source>Open a lesson from a file…</source>
        <translation>从文件打开课程…</translation>
    </message>
    <message>
        <source>Open the ports for real clients again, and go on with the lesson</source>
        <translation>重新打开给真实客户端的端口，并继续课程</translation>
    </message>
    <message>
        <source>Open them</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>The lesson is over, and what was there before it is back.</source>
        <translation>课程结束了，之前的集群已经回来。</translation>
    </message>
    <message>
        <source>The lesson is over. Its cluster goes on, and is yours; the one before it could not be brought back: %1</source>
        <translation>课程结束了。它的集群继续运行，随你操作；之前的集群无法恢复：%1</translation>
    </message>
    <message>
        <source>The ports for real clients are closed while a lesson runs.</source>
        <translation>课程进行时，给真实客户端的端口是关闭的。</translation>
    </message>
    <message>
        <source>This runs on real %1: waits take as long as they take, and there is no way back in time.</source>
        <translation>这是在真正的 %1 上运行：等待要多久就是多久，时间也不能倒回。</translation>
    </message>
    <message>
        <source>What you did is kept as a branch of its own; the lesson goes on from where it stood.</source>
        <translation>你做过的另存为一个分支；课程从原来的地方继续。</translation>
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
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Change it</source>
        <translation>更改它</translation>
    </message>
    <message>
        <source>Change the real cluster %1?</source>
        <translation>要更改真实集群 %1 吗？</translation>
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
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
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
        <source>&amp;Broker ids</source>
        <translation>&amp;Broker 编号</translation>
    </message>
    <message>
        <source>&amp;Keys of its records</source>
        <translation>消息的键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Preset</source>
        <translation>版本预设(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Racks</source>
        <translation>机架(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Seed</source>
        <translation>种子(&amp;S)</translation>
    </message>
    <message>
        <source>0.11: leader epochs, unclean election off</source>
        <translation>0.11：领导者纪元，不洁选举关闭</translation>
    </message>
    <message>
        <source>0.8: replica.lag.max.messages, unclean election on</source>
        <translation>0.8：replica.lag.max.messages，不洁选举开启</translation>
    </message>
    <message>
        <source>2.8: ZooKeeper, and a broker is the controller</source>
        <translation>2.8：有 ZooKeeper，由一个 broker 当控制器</translation>
    </message>
    <message>
        <source>3.9: KRaft without ELR</source>
        <translation>3.9：KRaft，没有 ELR</translation>
    </message>
    <message>
        <source>4.1: a reassignment waits for all its replicas</source>
        <translation>4.1：重新分配要等所有副本</translation>
    </message>
    <message>
        <source>4.4: KRaft, ELR, acks=all by default</source>
        <translation>4.4：KRaft、ELR，默认 acks=all</translation>
    </message>
    <message>
        <source>A record&apos;s key decides its partition</source>
        <translation>消息的键决定它的分区</translation>
    </message>
    <message>
        <source>Begin anew</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Broker co&amp;unt</source>
        <translation>Broker 数量(&amp;U)</translation>
    </message>
    <message>
        <source>Broker ids are whole numbers from 0, separated by commas: 0,1,2.</source>
        <translation>broker 编号是从 0 起的整数，用逗号分隔：0,1,2。</translation>
    </message>
    <message>
        <source>Brokers are assigned to the racks in turn</source>
        <translation>Broker 会轮流分配到各机架</translation>
    </message>
    <message>
        <source>Brokers: %1, racks: %2. There is a broker for each rack at least.</source>
        <translation>broker：%1 个，机架：%2 个。每个机架至少要有一个 broker。</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Numbers the brokers from 0</source>
        <translation>Broker 从 0 开始编号</translation>
    </message>
    <message>
        <source>R&amp;ack count</source>
        <translation>机架数量(&amp;A)</translation>
    </message>
    <message>
        <source>S&amp;ettings</source>
        <translation>设置(&amp;E)</translation>
    </message>
    <message>
        <source>Separated by commas</source>
        <translation>用逗号分隔</translation>
    </message>
    <message>
        <source>Settings of every broker, key=value, one a line</source>
        <translation>每个 broker 的设置，key=value，一行一个</translation>
    </message>
    <message>
        <source>The same seed and the same commands give the same run</source>
        <translation>同样的种子加上同样的命令，就有同样的过程</translation>
    </message>
    <message>
        <source>Whose rules hold</source>
        <translation>用哪一版的规则</translation>
    </message>
    <message>
        <source>With the topic test_repli (6 partitions), a producer and a consumer</source>
        <translation>附带主题 test_repli（6 个分区）、一个生产者与一个消费者</translation>
    </message>
    <message>
        <source>in turn: spread over all partitions</source>
        <translation>轮流：分散到所有分区</translation>
    </message>
    <message>
        <source>none: each batch goes to one partition</source>
        <translation>无：每个批次写入一个分区</translation>
    </message>
    <message>
        <source>none; or one for each broker: a,b,c</source>
        <translation>无；或每个 broker 一个：a,b,c</translation>
    </message>
    <message>
        <source>ten, by chance: some partitions get more</source>
        <translation>十个，随机：有些分区得到较多</translation>
    </message>
</context>
<context>
    <name>hw::ui::NextLine</name>
    <message>
        <source>Next, in %1: %2</source>
        <translation>接下来，%1后：%2</translation>
    </message>
    <message>
        <source>No changes expected</source>
        <translation>预期不会有变化</translation>
    </message>
    <message>
        <source>No changes expected for %1 s</source>
        <translation>预期 %1 秒内不会有变化</translation>
    </message>
    <message>
        <source>What comes next</source>
        <translation>接下来会发生什么</translation>
    </message>
    <message>
        <source>Without further actions, in %1: %2</source>
        <translation>若没有其他操作，%1后：%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::OtherSettingsDialog</name>
    <message>
        <source>A new branch: the same commands with %1</source>
        <translation>新的分支：以 %1 执行相同的命令</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Every command of this branch is carried out again at its moment, with this setting of its producers, topics or brokers. It becomes a new branch; this one stays, and is shown beside it.</source>
        <translation>这个分支的每个命令都在原来的时刻重新执行一次，但生产者、主题或 broker 使用这个设置。结果成为新的分支；原来的分支保留，并列显示。</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Same commands, other settings</source>
        <translation>相同的命令，其他设置</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Whose</source>
        <translation>属于</translation>
    </message>
    <message>
        <source>Whose setting</source>
        <translation>属于谁的设置</translation>
    </message>
    <message>
        <source>Why not</source>
        <translation>为什么不行</translation>
    </message>
</context>
<context>
    <name>hw::ui::OutcomeTable</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Even acks=all lost acknowledged records: no replica that had them was left.</source>
        <translation>连 acks=all 都丢了确认过的消息：有它们的副本一个也不剩。</translation>
    </message>
    <message>
        <source>One accident, three producers: %1</source>
        <translation>一场事故，三个生产者：%1</translation>
    </message>
    <message>
        <source>The same accident for all three: only acks=all lost nothing.</source>
        <translation>三者遇到同样的事故：只有 acks=all 什么都没丢。</translation>
    </message>
    <message>
        <source>This time nobody lost a record.</source>
        <translation>这次谁都没丢消息。</translation>
    </message>
    <message>
        <source>What became of the records</source>
        <translation>消息的下场</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message>
        <source>acks=all refused what too few replicas would have had; the other two were never told of the risk.</source>
        <translation>副本不够时，acks=all 被拒绝；另外两个从来不知道有风险。</translation>
    </message>
    <message>
        <source>never acknowledged, lost</source>
        <translation>从未确认，丢失</translation>
    </message>
    <message>
        <source>never asks</source>
        <translation>从不询问</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
</context>
<context>
    <name>hw::ui::PanelBar</name>
    <message>
        <source>All panels</source>
        <translation>所有面板</translation>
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
        <source>Compare</source>
        <translation>比较</translation>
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
        <translation>账本</translation>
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
        <source>Topics</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假如</translation>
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
        <source>%1, up to %2</source>
        <translation>%1，最高 %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Choose metrics, or save them</source>
        <translation>选择指标，或保存</translation>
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
        <source>One of them stays.</source>
        <translation>至少要留一个。</translation>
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
        <source>Blank: any key shows the window again</source>
        <translation>已遮住：按任意键再显示窗口</translation>
    </message>
    <message>
        <source>Click Stop on broker %1 and watch its leaders move</source>
        <translation>点击 broker %1 的“停止”，看它的 Leader 转移</translation>
    </message>
</context>
<context>
    <name>hw::ui::ProducerForm</name>
    <message>
        <source> /s</source>
        <translation> /s</translation>
    </message>
    <message>
        <source>Bytes of a batch at most</source>
        <translation>一个批次最多的字节数</translation>
    </message>
    <message>
        <source>How keys and values become bytes</source>
        <translation>键与值怎么变成字节</translation>
    </message>
    <message>
        <source>How long a batch waits to fill</source>
        <translation>批次等多久来凑满</translation>
    </message>
    <message>
        <source>How often a failed send is tried again</source>
        <translation>发送失败后最多重试几次</translation>
    </message>
    <message>
        <source>Records a second</source>
        <translation>每秒的消息数</translation>
    </message>
    <message>
        <source>all: every in-sync replica has it; 1: the leader has it; 0: do not wait</source>
        <translation>all：每个同步副本都有了；1：领导者有了；0：不等</translation>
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
        <source>none, sequence, random:N or fixed:TEXT; the key chooses the partition</source>
        <translation>none、sequence、random:N 或 fixed:TEXT；键决定分区</translation>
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
    <name>hw::ui::ReasonButton</name>
    <message>
        <source>Copy the command of a real cluster: %1</source>
        <translation>复制真实集群上的命令：%1</translation>
    </message>
    <message>
        <source>Copy what does the same on a real cluster: %1</source>
        <translation>复制在真实集群上做同一件事的命令：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReassignDialog</name>
    <message>
        <source> bytes/s</source>
        <translation> 字节/秒</translation>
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
        <source>Copied to: %1. Taken away when the copies are in sync: %2.</source>
        <translation>复制到：%1。新副本同步后移除：%2。</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>不会有任何改变。</translation>
    </message>
    <message>
        <source>Only the order changes: broker %1 becomes the preferred leader.</source>
        <translation>只有顺序改变：broker %1 成为首选领导者。</translation>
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
        <source>Replicas are broker ids separated by commas: 2,3,1.</source>
        <translation>副本是用逗号分隔的 broker 编号：2,3,1。</translation>
    </message>
    <message>
        <source>Replicas now: %1</source>
        <translation>现在的副本：%1</translation>
    </message>
    <message>
        <source>The first is the preferred leader. Brokers: %1</source>
        <translation>第一个是首选领导者。broker：%1</translation>
    </message>
    <message>
        <source>The replication factor of this partition goes from %1 to %2.</source>
        <translation>这个分区的副本因子从 %1 变成 %2。</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>nothing</source>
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
        <translation>偏移量</translation>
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
        <translation>偏移量 %1 到 %2</translation>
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
    <name>hw::ui::RemedyList</name>
    <message>
        <source>Nothing that was tried helps.</source>
        <translation>试过的都没有用。</translation>
    </message>
    <message>
        <source>Suggested fixes (simulated)</source>
        <translation>建议的修正（模拟结果）</translation>
    </message>
    <message>
        <source>tried: %1</source>
        <translation>试过：%1</translation>
    </message>
    <message>
        <source>tried: %1; but %2</source>
        <translation>试过：%1；但是%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::Report</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%1 从 %2 起</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n record(s) of %2 from offset %3 on</source>
        <translation>
            <numerusform>%1：%2 从位移 %3 起的 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more are not told here.</source>
        <translation>
            <numerusform>另有 %n 件未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more replica(s) are left out.</source>
        <translation>
            <numerusform>另有 %n 个副本未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more row(s) are left out.</source>
        <translation>
            <numerusform>另有 %n 行未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n time(s), first then</source>
        <translation>
            <numerusform>共 %n 次，这是第一次</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A run of %n broker(s), up to %1</source>
        <translation>
            <numerusform>%n 个 broker 的一次运行，到 %1 为止</numerusform>
        </translation>
    </message>
    <message>
        <source>All tables and the picture show the moment %1 of virtual time, on the branch “%2”.</source>
        <translation>所有表格和图都是虚拟时间 %1 那一刻的状态，位于分支“%2”。</translation>
    </message>
    <message>
        <source>All tables and the picture show the moment %1 of virtual time.</source>
        <translation>所有表格和图都是虚拟时间 %1 那一刻的状态。</translation>
    </message>
    <message>
        <source>Because</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Behind</source>
        <translation>滞后</translation>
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
        <source>Differs from the leader from</source>
        <translation>从此位移起与领导者不同</translation>
    </message>
    <message>
        <source>Each begins with what happened; under it stands what led to it, and what led to that.</source>
        <translation>每一则先写发生了什么，下面是它的原因，再下面是原因的原因。</translation>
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
        <source>How it was made</source>
        <translation>如何产生</translation>
    </message>
    <message>
        <source>Its commands are not known.</source>
        <translation>无法得知它的命令。</translation>
    </message>
    <message>
        <source>Leader epochs of its log</source>
        <translation>其日志的领导者纪元</translation>
    </message>
    <message>
        <source>Ledger of each producer</source>
        <translation>各生产者的账本</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日志末端</translation>
    </message>
    <message>
        <source>No record that was acknowledged was lost, no partition went offline, and no producer had an error.</source>
        <translation>没有已确认的消息丢失，没有分区离线，也没有生产者出错。</translation>
    </message>
    <message>
        <source>Nothing happened that is worth a line.</source>
        <translation>没有值得一提的事件。</translation>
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
        <source>Records that were acknowledged and then lost</source>
        <translation>确认后丢失的消息</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rules of Kafka</source>
        <translation>Kafka 规则版本</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>随机种子</translation>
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
        <source>The cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>The cluster at %1</source>
        <translation>%1 时的集群</translation>
    </message>
    <message>
        <source>The dashed line is the moment shown. Short strokes above a line are commands. Point at a mark to read what it is.</source>
        <translation>虚线是所显示的那一刻，线上方的短竖线是命令。把指针移到标记上就能看到它是什么。</translation>
    </message>
    <message numerus="yes">
        <source>The first %n event(s) of the run are no longer kept.</source>
        <translation>
            <numerusform>最早的 %n 个事件已不再保留。</numerusform>
        </translation>
    </message>
    <message>
        <source>The newest %1; %2 older ones are left out.</source>
        <translation>最新的 %1 个；更早的 %2 个未列出。</translation>
    </message>
    <message>
        <source>The same as a scenario file: save it as run.hw, and `highwater run.hw` does it all again</source>
        <translation>同样的内容写成场景文件：保存为 run.hw，运行 `highwater run.hw` 就会全部重来一次</translation>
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
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>What went wrong, and why</source>
        <translation>哪里出了问题，为什么</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>acknowledged and then lost</source>
        <translation>确认后丢失</translation>
    </message>
    <message numerus="yes">
        <source>and %n more close by</source>
        <translation>
            <numerusform>附近还有 %n 个</numerusform>
        </translation>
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
        <source>copy</source>
        <translation>拷贝</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>instead</source>
        <translation>改为</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>leader gives no answer</source>
        <translation>领导者没有响应</translation>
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
        <source>partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>told</source>
        <translation>告知</translation>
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
</context>
<context>
    <name>hw::ui::ReportDialog</name>
    <message>
        <source>&amp;Every event, quiet ones too</source>
        <translation>所有事件，包括平常的(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>说明(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Title</source>
        <translation>标题(&amp;T)</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>导出报告</translation>
    </message>
    <message>
        <source>HTML file (*.html)</source>
        <translation>HTML 文件 (*.html)</translation>
    </message>
    <message>
        <source>One HTML file of the run up to the moment shown: its commands, timeline, picture, tables, and why records were lost.</source>
        <translation>一个 HTML 文件，内容是到所显示那一刻为止的运行过程：命令、时间轴、图、表格，以及消息为什么丢失。</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>What you want to say first</source>
        <translation>你想先说的话</translation>
    </message>
</context>
<context>
    <name>hw::ui::ScenarioRunner</name>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 holds no commands.</source>
        <translation>%1 里没有命令。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n command(s) done.</source>
        <translation>
            <numerusform>%1：完成 %n 条命令。</numerusform>
        </translation>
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
        <source>The link is on the clipboard. File &gt; Paste a run opens it.</source>
        <translation>链接已在剪贴板里。用“文件 &gt; 粘贴一次运行”即可打开。</translation>
    </message>
    <message>
        <source>The scenario is on the clipboard, as text and as a file.</source>
        <translation>场景文件已在剪贴板里，可以粘贴成文本或文件。</translation>
    </message>
    <message>
        <source>There is no run to paste: neither a link that begins with highwater: nor a scenario.</source>
        <translation>没有可以粘贴的运行：既不是以 highwater: 开头的链接，也不是场景文件。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SideBySide</name>
    <message>
        <source>%1 (at %2)</source>
        <translation>%1（在 %2）</translation>
    </message>
    <message>
        <source>Click, or press Enter, to select it on both sides</source>
        <translation>单击或按 Enter，在两边都选中它</translation>
    </message>
    <message>
        <source>Cluster of the branch beside</source>
        <translation>并列分支的集群</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Do not show it beside any more</source>
        <translation>不再并列显示</translation>
    </message>
    <message>
        <source>There is no such thing on the other side.</source>
        <translation>另一边没有这个东西。</translation>
    </message>
    <message>
        <source>This side is only looked at. To act on it, go on with its branch: right click on its lane in the time bar.</source>
        <translation>这一边只供查看。要操作它，请从它的分支继续：在时间轴上右键单击它的轨道。</translation>
    </message>
    <message>
        <source>What became of the records, on both sides</source>
        <translation>两边消息的结局</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>有何不同</translation>
    </message>
</context>
<context>
    <name>hw::ui::SourceBar</name>
    <message>
        <source>%1 requests a minute</source>
        <translation>每分钟 %1 个请求</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) not told</source>
        <translation>
            <numerusform>%n 件事未告知</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses…</source>
        <translation>地址…</translation>
    </message>
    <message>
        <source>Break a copy</source>
        <translation>弄坏一份副本</translation>
    </message>
    <message>
        <source>Brokers call themselves by addresses that lead nowhere from here: say where they are to be reached</source>
        <translation>broker 自称的地址从这里连不到：请说明在哪里可以连到它们</translation>
    </message>
    <message>
        <source>It can only be looked at again</source>
        <translation>它又只供查看</translation>
    </message>
    <message>
        <source>Lets it be changed from here, after you have typed its name</source>
        <translation>输入它的名称后，就能从这里更改它</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>锁上</translation>
    </message>
    <message>
        <source>No answer: %1</source>
        <translation>没有响应：%1</translation>
    </message>
    <message>
        <source>Opens this state as a simulation, in a window of its own: stop its brokers, and the real ones do not notice</source>
        <translation>把这个状态在独立窗口中打开成模拟：停掉它的 broker，真实的毫无察觉</translation>
    </message>
    <message>
        <source>Real %1, started here: %2</source>
        <translation>真实的 %1，在这里启动：%2</translation>
    </message>
    <message>
        <source>Real cluster %1</source>
        <translation>真实集群 %1</translation>
    </message>
    <message>
        <source>The picture is %1 old.</source>
        <translation>这幅画面是 %1 前的。</translation>
    </message>
    <message>
        <source>Unlock…</source>
        <translation>解锁…</translation>
    </message>
    <message>
        <source>as it was at %1</source>
        <translation>%1 当时的样子</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>询问中…</translation>
    </message>
    <message>
        <source>can be changed from here</source>
        <translation>可以从这里更改</translation>
    </message>
    <message>
        <source>node %1 leads the controllers</source>
        <translation>节点 %1 领导控制器</translation>
    </message>
    <message>
        <source>only looked at</source>
        <translation>只供查看</translation>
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
        <source>&amp;Topic</source>
        <translation>主题(&amp;T)</translation>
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
    <message>
        <source>Without an &amp;offset</source>
        <translation>没有位移时(&amp;O)</translation>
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
        <source>As many as have room</source>
        <translation>放得下几列就几列</translation>
    </message>
</context>
<context>
    <name>hw::ui::TablesView</name>
    <message>
        <source>Those with a replica on broker %1: show all</source>
        <translation>在 Broker %1 上有副本的分区：显示全部</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeBar</name>
    <message>
        <source>&amp;Go on with this branch</source>
        <translation>从这个分支继续(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>A new branch: the same commands with %1</source>
        <translation>新的分支：相同命令，改用 %1</translation>
    </message>
    <message>
        <source>Do not show it &amp;beside any more</source>
        <translation>不再并列显示(&amp;B)</translation>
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
        <source>Name of the branch</source>
        <translation>分支名称</translation>
    </message>
    <message>
        <source>Other branches left this one; remove them first.</source>
        <translation>有其他分支从这里分出；请先移除它们。</translation>
    </message>
    <message>
        <source>Play backwards</source>
        <translation>倒放</translation>
    </message>
    <message>
        <source>Play backwards; again: faster</source>
        <translation>倒放；再按一次加快</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>重命名(&amp;N)…</translation>
    </message>
    <message>
        <source>Real clients are connected; their branch goes on.</source>
        <translation>有真实客户端连接中；由它们的分支继续。</translation>
    </message>
    <message>
        <source>Real clients are connected; what they did cannot be done again.</source>
        <translation>有真实客户端连接中；它们做过的事无法重来。</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Running the same commands with %1…</source>
        <translation>正在以 %1 执行相同命令…</translation>
    </message>
    <message>
        <source>Same commands with &amp;other settings…</source>
        <translation>相同命令，换其他设置(&amp;O)…</translation>
    </message>
    <message>
        <source>Same commands with acks=&amp;1</source>
        <translation>相同命令，改用 acks=1(&amp;1)</translation>
    </message>
    <message>
        <source>Same commands with acks=&amp;all</source>
        <translation>相同命令，改用 acks=all(&amp;A)</translation>
    </message>
    <message>
        <source>Same commands with min.insync.replicas=&amp;2</source>
        <translation>相同命令，改用 min.insync.replicas=2(&amp;2)</translation>
    </message>
    <message>
        <source>Show it &amp;beside</source>
        <translation>并列显示(&amp;B)</translation>
    </message>
    <message>
        <source>Start of the recording.</source>
        <translation>记录的起点。</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>The first branch is where all others come from.</source>
        <translation>其他分支都由最初的分支分出。</translation>
    </message>
    <message>
        <source>The newest state of this branch (End)</source>
        <translation>这个分支的最新状态（End）</translation>
    </message>
    <message>
        <source>There is no command after this moment</source>
        <translation>这个时刻之后没有命令</translation>
    </message>
    <message>
        <source>There is no command before this moment</source>
        <translation>这个时刻之前没有命令</translation>
    </message>
    <message>
        <source>This branch is the one shown.</source>
        <translation>目前显示的就是这个分支。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>To just after: %1</source>
        <translation>到这个命令刚执行后：%1</translation>
    </message>
    <message>
        <source>To just before the newest event a person would notice (Left)</source>
        <translation>回到最近一个值得注意的事件之前（Left）</translation>
    </message>
    <message>
        <source>To just before: %1</source>
        <translation>到这个命令即将执行前：%1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>What is shown</source>
        <translation>目前显示的内容</translation>
    </message>
    <message>
        <source>first</source>
        <translation>最初</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeTrack</name>
    <message>
        <source>%1 (beside)</source>
        <translation>%1（并列）</translation>
    </message>
    <message numerus="yes">
        <source>%n branch(es) out of sight</source>
        <translation>
            <numerusform>%n 个分支不在画面中</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n branch(es) out of sight; Ctrl and the wheel, or Up and Down, scroll</source>
        <translation>
            <numerusform>%n 个分支不在画面中；用 Ctrl 加滚轮，或上下方向键滚动</numerusform>
        </translation>
    </message>
    <message>
        <source>Drag to show another moment. The wheel zooms. Acting in the past makes a branch.</source>
        <translation>拖动可显示另一个时刻，滚轮可缩放。在过去做事会产生分支。</translation>
    </message>
    <message>
        <source>Lane: %1</source>
        <translation>轨道：%1</translation>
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
        <source>The past, at %1</source>
        <translation>过去，%1</translation>
    </message>
    <message>
        <source>Time bar</source>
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
        <source>Bootstrap servers: %1–%2</source>
        <translation>Bootstrap 服务器：%1–%2</translation>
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
        <source>Kafka %1</source>
        <translation>Kafka %1</translation>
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
        <source>Show or hide the lessons (F2)</source>
        <translation>显示或隐藏课程（F2）</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>The clock&apos;s time</source>
        <translation>时钟的时间</translation>
    </message>
    <message>
        <source>The rules of Kafka %1. Seed %2.</source>
        <translation>Kafka %1 的规则。种子 %2。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>To the next event a person would notice, then stay paused (Right)</source>
        <translation>到下一个看得见的事件，然后停住（右方向键）</translation>
    </message>
    <message>
        <source>Virtual seconds a second: [ slower, ] faster, \ back to 1×</source>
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
        <source>Virtual time since the cluster began</source>
        <translation>集群开始以来的虚拟时间</translation>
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
        <translation>最新的(&amp;N)</translation>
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
        <source>Save the transcript</source>
        <translation>保存请求与响应</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文本文件 (*.txt)</translation>
    </message>
    <message>
        <source>What %1 asked, and what it was told</source>
        <translation>%1 问了什么、得到什么响应</translation>
    </message>
</context>
<context>
    <name>hw::ui::Views</name>
    <message>
        <source>%1 of %2 in trouble</source>
        <translation>第 %1 个，共 %2 个有问题</translation>
    </message>
    <message>
        <source>No partition is in trouble.</source>
        <translation>没有分区有问题。</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhatIfPanel</name>
    <message>
        <source>If it died now</source>
        <translation>如果现在挂掉</translation>
    </message>
    <message>
        <source>No partition would suffer: %1</source>
        <translation>没有分区会受影响：%1</translation>
    </message>
    <message>
        <source>Nothing is found out yet.</source>
        <translation>还没有结果。</translation>
    </message>
    <message>
        <source>Partitions that would suffer</source>
        <translation>会受影响的分区</translation>
    </message>
    <message>
        <source>Partitions that would suffer: %1</source>
        <translation>会受影响的分区：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhyPanel</name>
    <message>
        <source>Chain of causes</source>
        <translation>因果链</translation>
    </message>
    <message>
        <source>Click an event, a run of lost records in the ledger, or &quot;Why?&quot; at a client&apos;s error: here stands what led to it.</source>
        <translation>单击事件、账本中的一段丢失消息，或客户端错误旁的“为什么？”：这里会说明起因。</translation>
    </message>
    <message>
        <source>Shows this moment</source>
        <translation>显示这个时刻</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>拷贝</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>instead</source>
        <translation>改为</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>told</source>
        <translation>告知</translation>
    </message>
</context>
<context>
    <name>hw::ui::Work</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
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
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save session</source>
        <translation>保存会话</translation>
    </message>
    <message>
        <source>Save what you did to this cluster?</source>
        <translation>要保存你对这个集群做的事吗？</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession)</source>
        <translation>会话文件 (*.hwsession)</translation>
    </message>
    <message>
        <source>Without a file it stays for a while under File &gt; Recent runs.</source>
        <translation>不存档的话，它会在“文件 &gt; 最近的运行”里保留一段时间。</translation>
    </message>
</context>
</TS>
