<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_TW" sourcelanguage="en">
<context>
    <name>BrokerModel</name>
    <message>
        <source>Acknowledged records lost if this broker died now</source>
        <translation>這個 broker 若現在掛掉，會遺失的已確認訊息</translation>
    </message>
    <message>
        <source>Added to each append</source>
        <translation>加在每次附加上的時間</translation>
    </message>
    <message>
        <source>Added to each of its replication fetches</source>
        <translation>加在它每次複寫抓取上的時間</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Disk delay</source>
        <translation>磁碟延遲</translation>
    </message>
    <message>
        <source>Its replicas that are not in the ISR</source>
        <translation>它不在 ISR 中的副本</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>延遲</translation>
    </message>
    <message>
        <source>Leads</source>
        <translation>首領數</translation>
    </message>
    <message>
        <source>Lost if it died</source>
        <translation>掛掉會遺失</translation>
    </message>
    <message>
        <source>Offline if it died</source>
        <translation>掛掉會離線</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Partitions it is the preferred leader of</source>
        <translation>以它為偏好首領的分割槽</translation>
    </message>
    <message>
        <source>Partitions it leads now</source>
        <translation>它現在擔任首領的分割槽</translation>
    </message>
    <message>
        <source>Partitions without a clean leader if this broker died now</source>
        <translation>這個 broker 若現在掛掉，選不出乾淨首領的分割槽</translation>
    </message>
    <message>
        <source>Preferred</source>
        <translation>偏好</translation>
    </message>
    <message>
        <source>Process</source>
        <translation>行程</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>Registration</source>
        <translation>註冊</translation>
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
        <translation>broker 的行程在做什麼</translation>
    </message>
    <message>
        <source>What the controller thinks of it: a fenced broker leads nothing and is in no ISR</source>
        <translation>控制器怎麼看它：被隔離的 broker 不擔任首領，也不在任何 ISR 中</translation>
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
        <translation>%1，落後 %2</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>強制終止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (the process hangs)</source>
        <translation>凍住（行程停住不動）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>解凍(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (controlled shutdown)</source>
        <translation>停止（受控關閉）(&amp;S)</translation>
    </message>
    <message>
        <source>Broker %1</source>
        <translation>Broker %1</translation>
    </message>
    <message>
        <source>Broker %1 is not in the cluster.</source>
        <translation>叢集裡沒有 broker %1。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>If it died now</source>
        <translation>如果它現在掛掉</translation>
    </message>
    <message>
        <source>Kills it; the last 3 unflushed records of each of its logs are gone when it returns</source>
        <translation>強制終止它；等它回來，每份日誌最後 3 則未刷入磁碟的訊息都不見了</translation>
    </message>
    <message>
        <source>Power loss (last 3 records)</source>
        <translation>斷電：遺失最後 3 則訊息</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>啟動(&amp;T)</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>工作階段</translation>
    </message>
    <message>
        <source>Show all settings</source>
        <translation>顯示所有設定</translation>
    </message>
    <message>
        <source>acknowledged records lost</source>
        <translation>遺失的已確認訊息</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁碟延遲</translation>
    </message>
    <message>
        <source>lag of its fetches</source>
        <translation>抓取的延遲</translation>
    </message>
    <message>
        <source>last heartbeat</source>
        <translation>最近的心跳</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>首領數</translation>
    </message>
    <message>
        <source>metadata offset</source>
        <translation>詮釋資料位移</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>preferred</source>
        <translation>偏好首領數</translation>
    </message>
    <message>
        <source>process</source>
        <translation>行程</translation>
    </message>
    <message>
        <source>rack</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>registration</source>
        <translation>註冊</translation>
    </message>
    <message>
        <source>replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>session timeout</source>
        <translation>工作階段逾時</translation>
    </message>
    <message>
        <source>since</source>
        <translation>始於</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
    </message>
</context>
<context>
    <name>ClientPages</name>
    <message>
        <source>What it asked, and was &amp;told</source>
        <translation>它問了什麼、得到什麼回應(&amp;T)</translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1／%2</translation>
    </message>
    <message>
        <source>%1 requests a minute</source>
        <translation>每分鐘 %1 個請求</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n 個工作階段</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢復(&amp;B)</translation>
    </message>
    <message>
        <source>0 known</source>
        <translation>已知 0</translation>
    </message>
    <message>
        <source>Click a broker, a replica, a record, a client, a link or a packet to see it here.</source>
        <translation>點一下 broker、副本、訊息、用戶端、鏈路或封包，就在這裡看它。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>叢集</translation>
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
        <translation>對它的詢問</translation>
    </message>
    <message>
        <source>broker %1, epoch %2</source>
        <translation>broker %1，紀元 %2</translation>
    </message>
    <message>
        <source>brokers up</source>
        <translation>運作中的 broker</translation>
    </message>
    <message>
        <source>cluster id</source>
        <translation>叢集 ID</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>controllers up</source>
        <translation>運作中的控制器</translation>
    </message>
    <message>
        <source>events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>leader gives no answer</source>
        <translation>首領沒有回應</translation>
    </message>
    <message>
        <source>none</source>
        <translation>沒有</translation>
    </message>
    <message>
        <source>not told</source>
        <translation>未告知</translation>
    </message>
    <message>
        <source>off</source>
        <translation>關</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>on</source>
        <translation>開</translation>
    </message>
    <message numerus="yes">
        <source>on for %n topic(s)</source>
        <translation>
            <numerusform>%n 個主題開啟</numerusform>
        </translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>preset</source>
        <translation>版本預設組</translation>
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
        <translation>種子</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>unclean election</source>
        <translation>不潔選舉</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>沒有人動手的話，接下來會發生（點一下就到它前一刻）：</translation>
    </message>
    <message>
        <source>in %1: %2</source>
        <translation>%1後：%2</translation>
    </message>
</context>
<context>
    <name>CompareModel</name>
    <message>
        <source>%1 (as it is now)</source>
        <translation>%1（現在的設定）</translation>
    </message>
    <message>
        <source>%1 (worst %2)</source>
        <translation>%1（最差 %2）</translation>
    </message>
    <message>
        <source>A command is refused with these settings: %1</source>
        <translation>這樣設定時，有一個指令被拒絕：%1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>What was set otherwise, with all else as in the run</source>
        <translation>哪些設定不同，其餘都和這次執行一樣</translation>
    </message>
</context>
<context>
    <name>ComparePage</name>
    <message>
        <source>%1, other settings</source>
        <translation>%1，換別的設定</translation>
    </message>
    <message>
        <source>Availability against loss. The larger point is the run as it is now.</source>
        <translation>可用性對比丟失。較大的點是現在的設定。</translation>
    </message>
    <message>
        <source>One run, other settings</source>
        <translation>同一次執行，換別的設定</translation>
    </message>
    <message>
        <source>The same commands were run for each combination of %1; runs of each: %2.</source>
        <translation>對 %1 的每一種組合執行同樣的指令，各 %2 次。</translation>
    </message>
    <message>
        <source>records lost, up to %1</source>
        <translation>丟失的訊息，最多 %1</translation>
    </message>
    <message>
        <source>seconds without writes, up to %1</source>
        <translation>不能寫入的秒數，最多 %1</translation>
    </message>
</context>
<context>
    <name>ConsumerPage</name>
    <message>
        <source>%1 of %2, %3</source>
        <translation>%1／%2，%3</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Kill (vanishes)</source>
        <translation>強制終止（直接消失）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Stop (leaves its group)</source>
        <translation>停止（離開它的群組）(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Why its last error?</source>
        <translation>為何出現最近的錯誤(&amp;W)？</translation>
    </message>
    <message>
        <source>; an open transaction begins at %1</source>
        <translation>；未結束的交易始於 %1</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消費者 %1</translation>
    </message>
    <message>
        <source>Go to the &amp;group</source>
        <translation>前往群組(&amp;G)</translation>
    </message>
    <message>
        <source>It has stopped.</source>
        <translation>它已停止。</translation>
    </message>
    <message>
        <source>Its partitions</source>
        <translation>它的分割槽</translation>
    </message>
    <message>
        <source>Its partitions: position of high watermark, lag</source>
        <translation>它的分割槽：讀取位置／高水位，落後</translation>
    </message>
    <message>
        <source>None: the consumer is not running. Its group shows the lag.</source>
        <translation>無：消費者未執行。延遲量請看它的群組。</translation>
    </message>
    <message>
        <source>None: the group has more consumers than partitions.</source>
        <translation>無：群組中的消費者比分割區多。</translation>
    </message>
    <message>
        <source>None: the group has no coordinator.</source>
        <translation>無：群組沒有協調者。</translation>
    </message>
    <message>
        <source>None: the group is rebalancing.</source>
        <translation>無：群組正在重新平衡。</translation>
    </message>
    <message>
        <source>The consumer is gone.</source>
        <translation>這個消費者已經不在了。</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>group</source>
        <translation>群組</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>last error</source>
        <translation>最近的錯誤</translation>
    </message>
    <message>
        <source>records read</source>
        <translation>已讀取訊息</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已拒絕</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已放回</translation>
    </message>
    <message>
        <source>shared with the group&apos;s other members</source>
        <translation>與群組的其他成員共用</translation>
    </message>
    <message>
        <source>software</source>
        <translation>軟體</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
    </message>
</context>
<context>
    <name>ControllerPage</name>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>強制終止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (the process hangs)</source>
        <translation>凍住（行程停住不動）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>解凍(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (names who shall lead next)</source>
        <translation>停止（指名接任的首領）(&amp;S)</translation>
    </message>
    <message>
        <source>Controller %1</source>
        <translation>控制器 %1</translation>
    </message>
    <message>
        <source>Controller %1 is not in the cluster.</source>
        <translation>控制器 %1 不在叢集裡。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Let it &amp;vote</source>
        <translation>讓它投票(&amp;V)</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>啟動(&amp;T)</translation>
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
        <translation>落後</translation>
    </message>
    <message>
        <source>directory id</source>
        <translation>目錄 id</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁碟延遲</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>紀元</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>if it died now</source>
        <translation>如果它現在掛掉</translation>
    </message>
    <message>
        <source>log end</source>
        <translation>日誌末端</translation>
    </message>
    <message>
        <source>log start</source>
        <translation>日誌起點</translation>
    </message>
    <message>
        <source>no majority: nothing is decided any more</source>
        <translation>沒有過半數：什麼都不再決定</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>觀察者</translation>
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
        <translation>投票者，領導中</translation>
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
        <translation>選舉。每一次都讓用戶端等上片刻。</translation>
    </message>
    <message>
        <source>Half of the batches were answered within this time after their first record.</source>
        <translation>半數批次從第一筆訊息起，在這段時間內得到回應。</translation>
    </message>
    <message>
        <source>Of a hundred batches one took longer than this to be answered.</source>
        <translation>每一百個批次中，有一個等回應超過這段時間。</translation>
    </message>
    <message>
        <source>Partitions that refuse writes of acks=all.</source>
        <translation>拒絕 acks=all 寫入的分割槽。</translation>
    </message>
    <message>
        <source>Partitions with fewer replicas in sync than they have. 0 where all is well.</source>
        <translation>同步副本少於全部副本的分割槽。一切正常時為 0。</translation>
    </message>
    <message>
        <source>Partitions without a leader: nobody can write or read them.</source>
        <translation>沒有首領的分割槽：無法寫入也無法讀取。</translation>
    </message>
    <message>
        <source>Records that groups have not committed yet, of all groups together.</source>
        <translation>消費者群組尚未提交的訊息，所有群組合計。</translation>
    </message>
    <message>
        <source>Records that the follower furthest behind does not have yet.</source>
        <translation>落後最多的跟隨者還沒有的訊息。</translation>
    </message>
    <message>
        <source>Replicas that left an ISR. Many of them without a dead broker: followers cannot keep up.</source>
        <translation>離開 ISR 的副本。沒有 Broker 故障卻有很多：跟隨者跟不上。</translation>
    </message>
    <message>
        <source>Writes that a broker&apos;s log did not take; each try counts. Those that wait do not.</source>
        <translation>Broker 的日誌沒有接受的寫入；每次嘗試都算。等待中的不算。</translation>
    </message>
</context>
<context>
    <name>DemoScripts</name>
    <message numerus="yes">
        <source>%n leader(s) moved.</source>
        <translation>
            <numerusform>%n 個 Leader 已轉移。</numerusform>
        </translation>
    </message>
    <message>
        <source>A controlled shutdown moves the leaders first, so producers do not wait for a timeout.</source>
        <translation>受控關閉會先轉移 Leader，因此生產者不必等到逾時。</translation>
    </message>
    <message>
        <source>A producer retries only records that were not acknowledged.</source>
        <translation>生產者只會重試尚未確認的訊息。</translation>
    </message>
    <message>
        <source>A slow follower delays acks=all until it is removed from the ISR.</source>
        <translation>緩慢的 Follower 會拖慢 acks=all，直到它被移出 ISR。</translation>
    </message>
    <message>
        <source>An in-sync replica replaces a dead leader, but only after the session timeout.</source>
        <translation>同步副本會取代失效的 Leader，但要等工作階段逾時之後。</translation>
    </message>
    <message>
        <source>Any record that only broker 0 has will be missing from the new leader&apos;s log.</source>
        <translation>只有 broker 0 才有的訊息，都不會出現在新 Leader 的日誌中。</translation>
    </message>
    <message>
        <source>Both followers stop.</source>
        <translation>兩個 Follower 都停止了。</translation>
    </message>
    <message>
        <source>Broker 0 is killed, and broker 1 starts.</source>
        <translation>Broker 0 被強制終止，broker 1 啟動。</translation>
    </message>
    <message>
        <source>Broker 0 is the whole ISR, so it acknowledges records that no other broker has.</source>
        <translation>ISR 只剩 broker 0，因此它確認的訊息在其他 broker 上都沒有。</translation>
    </message>
    <message>
        <source>Broker 0 returns.</source>
        <translation>Broker 0 回來了。</translation>
    </message>
    <message>
        <source>Broker 1 is out of sync: it does not have the latest records.</source>
        <translation>Broker 1 未同步：它沒有最新的訊息。</translation>
    </message>
    <message>
        <source>Broker 1 is stopping.</source>
        <translation>Broker 1 正在停止。</translation>
    </message>
    <message>
        <source>Broker 2 begins a controlled shutdown.</source>
        <translation>Broker 2 開始受控關閉。</translation>
    </message>
    <message>
        <source>Broker 2 falls behind, but it is still in the ISR.</source>
        <translation>Broker 2 落後了，但仍在 ISR 中。</translation>
    </message>
    <message>
        <source>Broker 2 joins the ISR when it has caught up with the leader.</source>
        <translation>Broker 2 追上 Leader 後會加入 ISR。</translation>
    </message>
    <message>
        <source>Broker 2 killed (SIGKILL). Its leaders are unreachable.</source>
        <translation>Broker 2 被強制終止（SIGKILL）。它的 Leader 無法連線。</translation>
    </message>
    <message>
        <source>Broker 2 left the ISR.</source>
        <translation>Broker 2 已離開 ISR。</translation>
    </message>
    <message>
        <source>Broker 2 stopped. Two replicas are in sync.</source>
        <translation>Broker 2 已停止。兩個副本保持同步。</translation>
    </message>
    <message numerus="yes">
        <source>Choice 1, stay offline: %n write(s) waiting, acked records lost: %1.</source>
        <translation>
            <numerusform>選擇一，保持離線：%n 筆寫入等待中，已確認訊息遺失 %1 則。</numerusform>
        </translation>
    </message>
    <message>
        <source>Choice 2 is an unclean election. This time, continue to wait for broker 0 instead.</source>
        <translation>選擇二是 Unclean 選舉。這一次請繼續，改為等待 broker 0。</translation>
    </message>
    <message>
        <source>Choice 2 is an unclean election: broker 1 leads without the latest records. Continue to see it.</source>
        <translation>選擇二是 Unclean 選舉：broker 1 在缺少最新訊息的情況下成為 Leader。請繼續觀看。</translation>
    </message>
    <message>
        <source>Choice 2: broker 1 is elected.</source>
        <translation>選擇二：broker 1 當選。</translation>
    </message>
    <message>
        <source>Controlled shutdown</source>
        <translation>受控關閉</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, min.insync.replicas=1, one producer with acks=all. Your cluster is kept.</source>
        <translation>示範叢集：3 個 broker，min.insync.replicas=1，一個 acks=all 的生產者。你的叢集會保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, producers with acks=all (no retries) and acks=1. Your cluster is kept.</source>
        <translation>示範叢集：3 個 broker，生產者分別使用 acks=all（不重試）和 acks=1。你的叢集會保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replica.lag.time.max.ms=%1, producers with acks=all and acks=1. Your cluster is kept.</source>
        <translation>示範叢集：3 個 broker，replica.lag.time.max.ms=%1，生產者分別使用 acks=all 和 acks=1。你的叢集會保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replication factor 3, one producer with acks=all. Your cluster is kept.</source>
        <translation>示範叢集：3 個 broker，副本因子 3，一個 acks=all 的生產者。你的叢集會保留。</translation>
    </message>
    <message>
        <source>Demo cluster: 3 brokers, replication factor 3. Broker 0 is the leader. Your cluster is kept.</source>
        <translation>示範叢集：3 個 broker，副本因子 3。Broker 0 是 Leader。你的叢集會保留。</translation>
    </message>
    <message>
        <source>Demo: a broker dies, and its leaders move</source>
        <translation>示範：broker 失效，它的 Leader 轉移</translation>
    </message>
    <message>
        <source>Demo: a slow follower leaves the ISR and joins it again</source>
        <translation>示範：緩慢的 Follower 離開 ISR 後再加入</translation>
    </message>
    <message>
        <source>Demo: acks=all is rejected while acks=1 is accepted</source>
        <translation>示範：acks=all 被拒絕，acks=1 被接受</translation>
    </message>
    <message>
        <source>Demo: stay offline, or lose records</source>
        <translation>示範：保持離線，或遺失訊息</translation>
    </message>
    <message>
        <source>Demo: which producers lose records when the leader dies</source>
        <translation>示範：Leader 失效時，哪些生產者會遺失訊息</translation>
    </message>
    <message>
        <source>Every record is replicated within milliseconds.</source>
        <translation>每則訊息都在幾毫秒內完成複寫。</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>容錯移轉</translation>
    </message>
    <message>
        <source>Follower lag</source>
        <translation>Follower 落後</translation>
    </message>
    <message>
        <source>Follower lag: broker 2 follows both partitions.</source>
        <translation>Follower 落後：broker 2 是兩個分割區的 Follower。</translation>
    </message>
    <message>
        <source>Followers that keep up</source>
        <translation>跟得上的 Follower</translation>
    </message>
    <message>
        <source>Followers that lag</source>
        <translation>落後的 Follower</translation>
    </message>
    <message>
        <source>It asks the controller to move its leaders before it stops.</source>
        <translation>它在停止前請控制器轉移它的 Leader。</translation>
    </message>
    <message>
        <source>It elects the first in-sync replica in each replica list. Watch the crowns.</source>
        <translation>它會選出每個副本清單中的第一個同步副本。請看皇冠。</translation>
    </message>
    <message>
        <source>It has every acknowledged record, and leads again.</source>
        <translation>它有每一則已確認的訊息，再次成為 Leader。</translation>
    </message>
    <message>
        <source>It has lagged for more than %1 s (replica.lag.time.max.ms).</source>
        <translation>它已落後超過 %1 秒（replica.lag.time.max.ms）。</translation>
    </message>
    <message>
        <source>Kill (SIGKILL)</source>
        <translation>強制終止（SIGKILL）</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>Leader failover</source>
        <translation>Leader 容錯移轉</translation>
    </message>
    <message>
        <source>Leader failover: each broker leads two partitions.</source>
        <translation>Leader 容錯移轉：每個 broker 是兩個分割區的 Leader。</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Min ISR: three replicas are in sync, and min.insync.replicas=%1.</source>
        <translation>最小 ISR：三個副本保持同步，min.insync.replicas=%1。</translation>
    </message>
    <message>
        <source>New records exist only on the leader. acks=1 is acknowledged, and acks=all waits.</source>
        <translation>新訊息只存在於 Leader 上。acks=1 得到確認，acks=all 則在等待。</translation>
    </message>
    <message>
        <source>Only acks=all waits until the followers have a record, so only acks=all survives the loss of the leader.</source>
        <translation>只有 acks=all 會等到 Follower 也有這則訊息，所以只有 acks=all 經得起 Leader 失效。</translation>
    </message>
    <message>
        <source>Only the leader is in sync.</source>
        <translation>只有 Leader 是同步的。</translation>
    </message>
    <message>
        <source>Only the leader will be in sync, and min.insync.replicas=%1. Watch the two producers.</source>
        <translation>將只剩 Leader 是同步的，而 min.insync.replicas=%1。請看兩個生產者。</translation>
    </message>
    <message>
        <source>Paused: a follower is about to become the leader.</source>
        <translation>已暫停：一個 Follower 即將成為 Leader。</translation>
    </message>
    <message>
        <source>Paused: broker 1 is about to leave the ISR.</source>
        <translation>已暫停：broker 1 即將離開 ISR。</translation>
    </message>
    <message>
        <source>Paused: broker 2 is about to leave the ISR.</source>
        <translation>已暫停：broker 2 即將離開 ISR。</translation>
    </message>
    <message>
        <source>Paused: the controller is about to replace broker 2&apos;s leaders.</source>
        <translation>已暫停：控制器即將更換 broker 2 上的 Leader。</translation>
    </message>
    <message numerus="yes">
        <source>Result: %n leader(s) moved. Writes waited %1. Acked records lost: %2.</source>
        <translation>
            <numerusform>結果：%n 個 Leader 已轉移。寫入等待了 %1。已確認訊息遺失 %2 則。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Result: %n record(s) lost: %1 with acks=0, %2 with acks=1, %3 with acks=all.</source>
        <translation>
            <numerusform>結果：遺失 %n 則訊息：acks=0 有 %1 則，acks=1 有 %2 則，acks=all 有 %3 則。</numerusform>
        </translation>
    </message>
    <message>
        <source>Result: acks=all had %1 writes rejected and %2 accepted. acks=1 had %3 accepted.</source>
        <translation>結果：acks=all 有 %1 筆寫入被拒絕、%2 筆被接受。acks=1 有 %3 筆被接受。</translation>
    </message>
    <message>
        <source>Result: acks=all writes waited %1 for broker 2. Acked records lost: %2.</source>
        <translation>結果：acks=all 的寫入為 broker 2 等待了 %1。已確認訊息遺失 %2 則。</translation>
    </message>
    <message numerus="yes">
        <source>Result: staying offline lost %1. The unclean election lost %n acked record(s).</source>
        <translation>
            <numerusform>結果：保持離線遺失 %1 則。Unclean 選舉遺失 %n 則已確認的訊息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Result: waiting for broker 0 lost %n acked record(s).</source>
        <translation>
            <numerusform>結果：等待 broker 0，遺失 %n 則已確認的訊息。</numerusform>
        </translation>
    </message>
    <message>
        <source>That is enough for both producers.</source>
        <translation>這對兩個生產者都足夠。</translation>
    </message>
    <message>
        <source>The controller notices only when the session times out (broker.session.timeout.ms). Writes wait.</source>
        <translation>控制器要等到工作階段逾時（broker.session.timeout.ms）才會察覺。寫入只能等待。</translation>
    </message>
    <message>
        <source>The controller waits for its session to time out.</source>
        <translation>控制器正在等待它的工作階段逾時。</translation>
    </message>
    <message>
        <source>The followers keep up.</source>
        <translation>Follower 跟得上。</translation>
    </message>
    <message>
        <source>The followers stop fetching.</source>
        <translation>Follower 停止擷取。</translation>
    </message>
    <message>
        <source>The lag is removed.</source>
        <translation>落後已解除。</translation>
    </message>
    <message>
        <source>The leader checks min.insync.replicas for acks=all only.</source>
        <translation>Leader 只對 acks=all 檢查 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The leader is killed.</source>
        <translation>Leader 被強制終止。</translation>
    </message>
    <message>
        <source>The new leader takes over.</source>
        <translation>新 Leader 接手。</translation>
    </message>
    <message>
        <source>The partition is offline.</source>
        <translation>分割區已離線。</translation>
    </message>
    <message>
        <source>The producer refreshes its metadata and sends to the new leaders.</source>
        <translation>生產者更新中繼資料，改送到新的 Leader。</translation>
    </message>
    <message>
        <source>Unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
    </message>
    <message>
        <source>Unclean election: three replicas are in sync.</source>
        <translation>Unclean 選舉：三個副本保持同步。</translation>
    </message>
    <message>
        <source>Under min ISR, acks=all gets NOT_ENOUGH_REPLICAS, while acks=1 keeps writing to a single replica.</source>
        <translation>低於最小 ISR 時，acks=all 會收到 NOT_ENOUGH_REPLICAS，acks=1 則繼續寫入單一副本。</translation>
    </message>
    <message>
        <source>Waiting for the last in-sync replica</source>
        <translation>等待最後一個同步副本</translation>
    </message>
    <message>
        <source>When no in-sync replica is left, you choose between an outage and data loss.</source>
        <translation>沒有任何同步副本時，只能在服務中斷與資料遺失之間二選一。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1, acks=all can be acknowledged by a single replica.</source>
        <translation>min.insync.replicas=1 時，acks=all 可能只由單一副本確認。</translation>
    </message>
    <message>
        <source>Writes resume, on a log without the records that only broker 0 has.</source>
        <translation>寫入恢復了，但日誌中沒有只存在於 broker 0 的訊息。</translation>
    </message>
    <message>
        <source>acks 0 / 1 / all: three producers write to one partition.</source>
        <translation>acks 0 / 1 / all：三個生產者寫入同一個分割區。</translation>
    </message>
    <message>
        <source>acks=0 and acks=1 lose nothing only if the followers happen to be caught up.</source>
        <translation>只有在 Follower 剛好已追上時，acks=0 和 acks=1 才不會遺失訊息。</translation>
    </message>
    <message>
        <source>acks=all no longer waits for it, and the stalled writes are acknowledged.</source>
        <translation>acks=all 不再等它，停滯的寫入得到確認。</translation>
    </message>
    <message>
        <source>acks=all waits for every in-sync replica, so those writes stall. acks=1 does not wait.</source>
        <translation>acks=all 要等每個同步副本，所以這些寫入停滯了。acks=1 不必等。</translation>
    </message>
</context>
<context>
    <name>Direction</name>
    <message>
        <source>Cut</source>
        <translation>切斷</translation>
    </message>
    <message>
        <source>Cut %1</source>
        <translation>切斷 %1</translation>
    </message>
    <message>
        <source>Delay %1</source>
        <translation>延遲 %1</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修復</translation>
    </message>
    <message>
        <source>Heal %1</source>
        <translation>修復 %1</translation>
    </message>
    <message>
        <source>It has no fault.</source>
        <translation>它沒有故障。</translation>
    </message>
    <message>
        <source>It is cut; heal it.</source>
        <translation>它已被切斷；請修復它。</translation>
    </message>
    <message>
        <source>Jitter %1</source>
        <translation>抖動 %1</translation>
    </message>
    <message>
        <source>Loss %1</source>
        <translation>丟包 %1</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>延遲</translation>
    </message>
    <message>
        <source>jitter</source>
        <translation>抖動</translation>
    </message>
    <message>
        <source>loss</source>
        <translation>丟包</translation>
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
        <translation>分派策略</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>協調器</translation>
    </message>
    <message>
        <source>Generation</source>
        <translation>世代</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>群組</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>How partitions are shared out</source>
        <translation>分割槽怎麼分派</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>Leads __consumer_offsets-%1</source>
        <translation>__consumer_offsets-%1 的首領</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成員</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>沒有協調者</translation>
    </message>
    <message>
        <source>Records that members of a share group have and have not answered for</source>
        <translation>共享群組的成員們拿著、還沒有回覆結果的訊息</translation>
    </message>
    <message>
        <source>Records up to the high watermark not yet committed</source>
        <translation>到高水位為止，還沒提交的訊息</translation>
    </message>
    <message>
        <source>Rises with each rebalance</source>
        <translation>每次重新平衡就加一</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>The broker that leads the group&apos;s partition of __consumer_offsets</source>
        <translation>群組所屬的 __consumer_offsets 分割槽的首領 broker</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>類型</translation>
    </message>
    <message>
        <source>Who shares out, and what: in a classic group a member, in a consumer group its coordinator, in a streams group the coordinator shares tasks out</source>
        <translation>由誰分派、分派什麼：classic 群組由一個成員分派，consumer 群組由協調者分派，streams 群組由協調者分派任務</translation>
    </message>
</context>
<context>
    <name>GroupPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>Describe &amp;offsets</source>
        <translation>描述位移(&amp;O)</translation>
    </message>
    <message>
        <source>Go to the &amp;coordinator</source>
        <translation>前往協調器(&amp;C)</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>群組 %1</translation>
    </message>
    <message>
        <source>Members and what they own</source>
        <translation>成員與它們擁有的分割槽</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>沒有協調者</translation>
    </message>
    <message>
        <source>No coordinator is available.</source>
        <translation>沒有可用的協調器。</translation>
    </message>
    <message>
        <source>There is no such group now.</source>
        <translation>現在沒有這個群組。</translation>
    </message>
    <message>
        <source>assignor</source>
        <translation>分派策略</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>協調器</translation>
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
        <translation>成員持有</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>none available</source>
        <translation>沒有可用的</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>無：閒置</translation>
    </message>
    <message>
        <source>offsets partition</source>
        <translation>位移分割槽</translation>
    </message>
    <message>
        <source>prepares %1</source>
        <translation>正在準備 %1</translation>
    </message>
    <message>
        <source>share group: its members take records of the same partitions</source>
        <translation>共享群組：成員從同樣的分割槽取訊息</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>卡住</translation>
    </message>
    <message>
        <source>tasks %1</source>
        <translation>任務 %1</translation>
    </message>
    <message>
        <source>type</source>
        <translation>類型</translation>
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
        <translation>視窗裡的 Kafka 叢集。即時畫出 broker、分割槽、首領與同步副本；點一下就能弄壞它們，看看每則訊息會怎樣。

除非另選版本預設組，規則就是 Apache Kafka 4.4（KRaft）的規則。Apache Kafka 是 Apache 軟體基金會的商標；本程式並非其一部分。</translation>
    </message>
    <message>
        <source>About Highwater</source>
        <translation>關於 Highwater</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按鍵</translation>
    </message>
    <message>
        <source>Keys without Ctrl do nothing while text is typed. Page Down and Page Up scroll in tables and text, except in full screen, where they always belong to the speaker.</source>
        <translation>輸入文字時，不含 Ctrl 的按鍵沒有作用。Page Down 與 Page Up 在表格與文字裡用來捲動；全螢幕時則一律屬於講者。</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>Words in the picture</source>
        <translation>圖中的詞語</translation>
    </message>
</context>
<context>
    <name>IfDiedPartitionModel</name>
    <message>
        <source>%1 acknowledged lost</source>
        <translation>遺失 %1 則已確認訊息</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Unclean off</source>
        <translation>不潔選舉關</translation>
    </message>
    <message>
        <source>Unclean on</source>
        <translation>不潔選舉開</translation>
    </message>
    <message>
        <source>at min ISR: one more loss refuses writes</source>
        <translation>剛好等於最小 ISR：再少一個就拒絕寫入</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
    </message>
</context>
<context>
    <name>LedgerModel</name>
    <message>
        <source>Acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>Acknowledged, and no longer in the leader&apos;s log</source>
        <translation>已確認，但已不在首領的日誌裡</translation>
    </message>
    <message>
        <source>Acknowledged, lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>Extra copies in the log</source>
        <translation>日誌裡多出來的份數</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Failed, yet kept</source>
        <translation>未確認卻留存</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>傳送中</translation>
    </message>
    <message>
        <source>In the log behind records that were made after them</source>
        <translation>在日誌裡排在比它們晚產生的訊息後面</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>最近的錯誤</translation>
    </message>
    <message>
        <source>Never acknowledged</source>
        <translation>從未確認</translation>
    </message>
    <message>
        <source>Never acknowledged, lost</source>
        <translation>未經確認而遺失</translation>
    </message>
    <message>
        <source>Not known: its records have no sequences (enable.idempotence=false)</source>
        <translation>不明：它的訊息沒有序號（enable.idempotence=false）</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>次序錯亂</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Records handed to send()</source>
        <translation>交給 send() 的訊息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>Sent with acks=0, and not in the leader&apos;s log</source>
        <translation>以 acks=0 送出，而首領的日誌裡沒有</translation>
    </message>
    <message>
        <source>Sent with acks=0: nobody says what became of them</source>
        <translation>以 acks=0 送出：沒有人會說它們後來怎麼了</translation>
    </message>
    <message>
        <source>Sent, and not yet answered</source>
        <translation>已送出，還沒有回應</translation>
    </message>
    <message>
        <source>Stopped; its ledger stays</source>
        <translation>已停止；它的帳本會保留</translation>
    </message>
    <message>
        <source>The producer was told they are written</source>
        <translation>已告訴生產者寫入成功</translation>
    </message>
    <message>
        <source>The producer was told they failed</source>
        <translation>已告訴生產者失敗</translation>
    </message>
    <message>
        <source>Told failed, or never told, and in the log all the same</source>
        <translation>告知失敗或從未告知，卻仍在日誌裡</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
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
        <translation>無法讀取 %1：%2</translation>
    </message>
    <message>
        <source>%1 is too large for a lesson.</source>
        <translation>%1 太大，不會是課程。</translation>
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
        <translation>步驟</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>遺失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒絕</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
</context>
<context>
    <name>LinkPage</name>
    <message>
        <source>&amp;Cut both</source>
        <translation>兩邊都切斷(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Heal every link</source>
        <translation>修復所有鏈路(&amp;H)</translation>
    </message>
    <message>
        <source>Both directions</source>
        <translation>兩個方向</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>鏈路</translation>
    </message>
</context>
<context>
    <name>LostModel</name>
    <message>
        <source>Acknowledged by</source>
        <translation>由誰確認</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>紀元</translation>
    </message>
    <message>
        <source>Lost in</source>
        <translation>遺失於</translation>
    </message>
    <message>
        <source>Offsets</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>The election that left them out; click to see why</source>
        <translation>把它們漏掉的那次選舉；點一下看原因</translation>
    </message>
    <message>
        <source>The leader epoch they were written under</source>
        <translation>寫入時的首領紀元</translation>
    </message>
    <message>
        <source>The leader that acknowledged them</source>
        <translation>確認它們的首領</translation>
    </message>
    <message>
        <source>Where they stood in the log</source>
        <translation>原先在日誌裡的位置</translation>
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
        <translation>消費者</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>群組</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>最近的錯誤</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>已讀取</translation>
    </message>
    <message>
        <source>Records read</source>
        <translation>已讀取的訊息</translation>
    </message>
    <message>
        <source>Records that a member of a share group has and has not answered for</source>
        <translation>共享群組的成員拿著、還沒有回覆結果的訊息</translation>
    </message>
    <message>
        <source>Records up to the high watermark not yet read</source>
        <translation>到高水位為止，還沒讀取的訊息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>What the group gave it</source>
        <translation>群組分派給它的</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>無：閒置</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message numerus="yes">
        <source>%1 joined the ISR of %n partition(s).</source>
        <translation>
            <numerusform>%1 已加入 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 killed (SIGKILL).</source>
        <translation>%1 被強制終止（SIGKILL）。</translation>
    </message>
    <message numerus="yes">
        <source>%1 left the ISR of %n partition(s).</source>
        <translation>
            <numerusform>%1 已離開 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>%1 在 broker %2</translation>
    </message>
    <message>
        <source>%1 paused (SIGSTOP).</source>
        <translation>%1 已暫停（SIGSTOP）。</translation>
    </message>
    <message>
        <source>%1 running.</source>
        <translation>%1 執行中。</translation>
    </message>
    <message>
        <source>%1 starting.</source>
        <translation>%1 正在啟動。</translation>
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
            <numerusform>%n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) elected.</source>
        <translation>
            <numerusform>已選出 %n 個 Leader。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable.</source>
        <translation>
            <numerusform>%n 個 Leader 無法連線。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>另外 %n 個</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s): %1.</source>
        <translation>
            <numerusform>%n 個新 Leader：%1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline.</source>
        <translation>
            <numerusform>%n 個分割區離線。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR.</source>
        <translation>
            <numerusform>%n 個分割區低於最小 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated.</source>
        <translation>
            <numerusform>%n 個分割區副本不足。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost.</source>
        <translation>
            <numerusform>遺失 %n 則訊息。</numerusform>
        </translation>
    </message>
    <message>
        <source>A follower joins the ISR when it has caught up with the leader.</source>
        <translation>Follower 追上 Leader 後會加入 ISR。</translation>
    </message>
    <message>
        <source>About to happen: %1</source>
        <translation>即將發生：%1</translation>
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
        <translation>它的工作階段在 %1後逾時。</translation>
    </message>
    <message>
        <source>No brokers are known yet.</source>
        <translation>尚未得知任何 broker。</translation>
    </message>
    <message>
        <source>No leader is elected until the broker&apos;s session times out.</source>
        <translation>在 broker 的工作階段逾時之前，不會選出 Leader。</translation>
    </message>
    <message>
        <source>No replica that has every committed record is running.</source>
        <translation>擁有所有已提交訊息的副本都沒有在執行。</translation>
    </message>
    <message>
        <source>Preferred election: the first replica in the replica list leads again.</source>
        <translation>優先副本選舉：副本清單中的第一個副本再次成為 Leader。</translation>
    </message>
    <message>
        <source>Producers with acks=all get NOT_ENOUGH_REPLICAS.</source>
        <translation>使用 acks=all 的生產者會收到 NOT_ENOUGH_REPLICAS。</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>第 %1 步，共 %2 步：%3</translation>
    </message>
    <message>
        <source>The ISR and the ELR were empty, so the last known leader was elected.</source>
        <translation>ISR 和 ELR 都是空的，因此選出最後已知的 Leader。</translation>
    </message>
    <message>
        <source>The ISR was empty, so an eligible leader replica (ELR) was elected.</source>
        <translation>ISR 是空的，因此選出合格的 Leader 副本（ELR）。</translation>
    </message>
    <message>
        <source>The first in-sync replica in each replica list was elected.</source>
        <translation>每個副本清單中的第一個同步副本當選。</translation>
    </message>
    <message>
        <source>The reassignment removed the old leader, so the first in-sync replica of the new list was elected.</source>
        <translation>重新分配移除了舊 Leader，因此新清單中的第一個同步副本當選。</translation>
    </message>
    <message>
        <source>There are no topics.</source>
        <translation>沒有任何主題。</translation>
    </message>
    <message>
        <source>Unclean election: no in-sync replica was running, so an out-of-sync replica was elected.</source>
        <translation>Unclean 選舉：沒有同步副本在執行，因此選出未同步的副本。</translation>
    </message>
</context>
<context>
    <name>NumbersBeside</name>
    <message>
        <source>Consumer</source>
        <translation>消費者</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>records read</source>
        <translation>已讀取訊息</translation>
    </message>
</context>
<context>
    <name>PacketPage</name>
    <message>
        <source>&amp;Drop it</source>
        <translation>丟棄它(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Hold it back for 1 s</source>
        <translation>扣住 1 秒(&amp;H)</translation>
    </message>
    <message>
        <source>Fields of the message</source>
        <translation>封包的欄位</translation>
    </message>
    <message>
        <source>It has arrived already.</source>
        <translation>它已經到了。</translation>
    </message>
    <message>
        <source>It is not on its way any more.</source>
        <translation>它已不在路上。</translation>
    </message>
    <message>
        <source>It stands at a cut.</source>
        <translation>它停在切斷的地方。</translation>
    </message>
    <message>
        <source>Its fields</source>
        <translation>它的欄位</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>封包 %1</translation>
    </message>
    <message>
        <source>arrived</source>
        <translation>已到達</translation>
    </message>
    <message>
        <source>arrived, or lost</source>
        <translation>已到達，或已遺失</translation>
    </message>
    <message>
        <source>arrives</source>
        <translation>到達</translation>
    </message>
    <message>
        <source>error code</source>
        <translation>錯誤碼</translation>
    </message>
    <message>
        <source>from</source>
        <translation>來自</translation>
    </message>
    <message>
        <source>held at a cut</source>
        <translation>卡在切斷的地方</translation>
    </message>
    <message>
        <source>never, while cut</source>
        <translation>切斷期間永遠到不了</translation>
    </message>
    <message>
        <source>on its way</source>
        <translation>在路上</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>records</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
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
        <translation>首領若現在掛掉，會遺失的已確認訊息</translation>
    </message>
    <message>
        <source>Consumers read up to here</source>
        <translation>消費者讀到這裡為止</translation>
    </message>
    <message>
        <source>Eligible leader replicas: out of the ISR, but with everything below the high watermark</source>
        <translation>合格首領副本：不在 ISR 中，但高水位以下的一則不缺</translation>
    </message>
    <message>
        <source>Elr</source>
        <translation>Elr</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>紀元</translation>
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
        <translation>首領</translation>
    </message>
    <message>
        <source>Leader epoch: rises with each new leader</source>
        <translation>首領紀元：每換一次首領就加一</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日誌末端</translation>
    </message>
    <message>
        <source>Log end offset of the leader</source>
        <translation>首領的日誌末端位移</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Preferred is broker %1</source>
        <translation>偏好的是 broker %1</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>The broker that leads it now</source>
        <translation>現在擔任首領的 broker</translation>
    </message>
    <message>
        <source>Where its replicas are placed, whether they live or not; the first is preferred</source>
        <translation>副本放在哪裡，不論死活；第一個是偏好首領</translation>
    </message>
    <message>
        <source>Would lose</source>
        <translation>會遺失</translation>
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
        <translation>已確認 %1 則</translation>
    </message>
    <message>
        <source>%1: a transaction is open</source>
        <translation>%1：有進行中的交易</translation>
    </message>
    <message numerus="yes">
        <source>%n copies in rack %1</source>
        <translation>
            <numerusform>機架 %1 有 %n 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Drop below min ISR</source>
        <translation>降到最小 ISR 之下(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leader</source>
        <translation>選出偏好首領(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即強制終止首領(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Produce 10 (acks=all)</source>
        <translation>送 10 則（acks=all）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Reassign…</source>
        <translation>重新指派副本(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Why is it so?</source>
        <translation>為什麼會這樣？(&amp;W)</translation>
    </message>
    <message>
        <source>Elect &amp;uncleanly</source>
        <translation>不潔選舉(&amp;U)</translation>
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
        <translation>開啟日誌(&amp;L)</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>The partition is gone.</source>
        <translation>這個分割槽已經不在了。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主題 %1</translation>
    </message>
    <message>
        <source>What happened to it</source>
        <translation>發生過什麼</translation>
    </message>
    <message>
        <source>adding</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>broker %1: leader %2, Isr %3</source>
        <translation>broker %1：首領 %2，Isr %3</translation>
    </message>
    <message>
        <source>elected uncleanly</source>
        <translation>經不潔選舉選出</translation>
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
        <translation>首領</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>首領紀元</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>lost if the leader died now</source>
        <translation>首領若現在掛掉會遺失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>partition epoch</source>
        <translation>分割槽紀元</translation>
    </message>
    <message>
        <source>preferred</source>
        <translation>偏好首領</translation>
    </message>
    <message>
        <source>racks</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>recovery</source>
        <translation>復原</translation>
    </message>
    <message>
        <source>removing</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>taken by compaction</source>
        <translation>壓縮拿走的訊息</translation>
    </message>
    <message>
        <source>told otherwise by</source>
        <translation>說法不同的</translation>
    </message>
</context>
<context>
    <name>ProducerPage</name>
    <message numerus="yes">
        <source>%1 byte(s)</source>
        <translation>
            <numerusform>%1 位元組</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 committed, %2 aborted</source>
        <translation>已提交 %1，已中止 %2</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>套用(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Why its last error?</source>
        <translation>為何出現最近的錯誤(&amp;W)？</translation>
    </message>
    <message>
        <source>It has stopped; its ledger stays.</source>
        <translation>它已停止；它的帳本會保留。</translation>
    </message>
    <message>
        <source>Nothing is changed.</source>
        <translation>沒有任何更改。</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生產者 %1</translation>
    </message>
    <message>
        <source>See the same with acks=&amp;all</source>
        <translation>看看 acks=all 會怎樣(&amp;A)</translation>
    </message>
    <message>
        <source>Settings, from the next batch on</source>
        <translation>設定，從下一個批次起生效</translation>
    </message>
    <message>
        <source>The producer is gone.</source>
        <translation>這個生產者已經不在了。</translation>
    </message>
    <message>
        <source>Why were records &amp;lost?</source>
        <translation>訊息為何遺失(&amp;L)？</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>acks of its requests</source>
        <translation>請求的 acks</translation>
    </message>
    <message>
        <source>delivery.timeout.ms</source>
        <translation>delivery.timeout.ms</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>failed, yet kept</source>
        <translation>未確認卻留存</translation>
    </message>
    <message>
        <source>idempotent</source>
        <translation>冪等</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>傳送中</translation>
    </message>
    <message>
        <source>last error</source>
        <translation>最近的錯誤</translation>
    </message>
    <message>
        <source>never acknowledged</source>
        <translation>從未確認</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>of them lost</source>
        <translation>其中遺失</translation>
    </message>
    <message>
        <source>open since %1</source>
        <translation>自 %1 起進行中</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>次序錯亂</translation>
    </message>
    <message>
        <source>record size</source>
        <translation>訊息大小</translation>
    </message>
    <message>
        <source>running</source>
        <translation>執行中</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>software</source>
        <translation>軟體</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>交易</translation>
    </message>
    <message>
        <source>yes, as far as was seen</source>
        <translation>是，就所見而言</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>Let this cluster be changed</source>
        <translation>允許更改這個叢集</translation>
    </message>
    <message>
        <source>What you do in this window will happen to the real cluster.
Type its name to go on: %1</source>
        <translation>你在這個視窗所做的，會發生在真實的叢集上。
要繼續，請輸入它的名稱：%1</translation>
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
        <translation>它為何遺失(&amp;W)？</translation>
    </message>
    <message>
        <source>As text, JSON and &amp;bytes</source>
        <translation>文字、JSON 與位元組(&amp;B)</translation>
    </message>
    <message>
        <source>Go to the &amp;replica</source>
        <translation>前往副本(&amp;R)</translation>
    </message>
    <message>
        <source>On each replica</source>
        <translation>在每個副本上</translation>
    </message>
    <message>
        <source>The replica is gone.</source>
        <translation>這個副本已經不在了。</translation>
    </message>
    <message>
        <source>above the high watermark</source>
        <translation>在高水位以上</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>another record, epoch %1</source>
        <translation>是另一則訊息，紀元 %1</translation>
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
        <translation>分歧</translation>
    </message>
    <message>
        <source>key</source>
        <translation>鍵</translation>
    </message>
    <message>
        <source>leader epoch</source>
        <translation>首領紀元</translation>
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
        <translation>無</translation>
    </message>
    <message>
        <source>not in this log (any more)</source>
        <translation>（已）不在這份日誌裡</translation>
    </message>
    <message>
        <source>offset</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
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
        <translation>%1 位元組</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>&amp;Freeze</source>
        <translation>停住(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Thaw</source>
        <translation>放行(&amp;T)</translation>
    </message>
    <message>
        <source>A leader does not fetch.</source>
        <translation>首領不抓取。</translation>
    </message>
    <message>
        <source>Broker %1 has no replica of this partition any more.</source>
        <translation>Broker %1 已沒有這個分割槽的副本。</translation>
    </message>
    <message>
        <source>Faults of its fetcher</source>
        <translation>抓取的故障</translation>
    </message>
    <message>
        <source>Go to the &amp;broker</source>
        <translation>前往 &amp;broker</translation>
    </message>
    <message>
        <source>Go to the &amp;partition</source>
        <translation>前往分割槽(&amp;P)</translation>
    </message>
    <message>
        <source>It is frozen.</source>
        <translation>它已停住。</translation>
    </message>
    <message>
        <source>It is not frozen.</source>
        <translation>它沒有停住。</translation>
    </message>
    <message>
        <source>Leader epochs of its log</source>
        <translation>日誌裡的首領紀元</translation>
    </message>
    <message>
        <source>Open &amp;log</source>
        <translation>開啟日誌(&amp;L)</translation>
    </message>
    <message>
        <source>behind the leader</source>
        <translation>落後首領</translation>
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
        <translation>分歧起點</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>紀元 %1</translation>
    </message>
    <message>
        <source>follower, in sync</source>
        <translation>跟隨者，同步</translation>
    </message>
    <message>
        <source>follower, out of sync</source>
        <translation>跟隨者，未同步</translation>
    </message>
    <message>
        <source>from %1, empty</source>
        <translation>從 %1 起，空</translation>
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
        <translation>首領</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>log start offset</source>
        <translation>日誌起始位移</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>reassignment</source>
        <translation>副本重新指派</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>size of the log</source>
        <translation>日誌大小</translation>
    </message>
    <message>
        <source>slow: wait before each fetch</source>
        <translation>放慢：每次抓取前先等</translation>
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
        <translation>無法寫入 %1：%2</translation>
    </message>
    <message>
        <source>%1: a picture ends in .png or .svg.</source>
        <translation>%1：圖片的檔名要以 .png 或 .svg 結尾。</translation>
    </message>
    <message>
        <source>A picture is at least 200x150 and at most 16384x16384; %1x%2 is not.</source>
        <translation>圖片最小 200x150，最大 16384x16384；%1x%2 不在範圍內。</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>%1 min</source>
        <translation>%1 分鐘</translation>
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
        <translation>已隔離</translation>
    </message>
    <message>
        <source>in controlled shutdown</source>
        <translation>受控關閉中</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
    <message>
        <source>not registered</source>
        <translation>未註冊</translation>
    </message>
    <message>
        <source>unfenced</source>
        <translation>已解除隔離</translation>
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
        <translation>群組 %1 的消費者</translation>
    </message>
    <message>
        <source>Event, %1</source>
        <translation>事件，%1</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>群組</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Producer, writes to %1</source>
        <translation>生產者，寫入 %1</translation>
    </message>
    <message>
        <source>Record %1 of %2</source>
        <translation>%2 的訊息 %1</translation>
    </message>
    <message numerus="yes">
        <source>Topic, %n partition(s)</source>
        <translation>
            <numerusform>主題，%n 個分割槽</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicModel</name>
    <message>
        <source>Configs</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Partitions with replicas that are not in the ISR</source>
        <translation>有副本不在 ISR 中的分割槽</translation>
    </message>
    <message>
        <source>Partitions without a leader</source>
        <translation>沒有首領的分割槽</translation>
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
        <translation>主題自己的設定</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>不潔選舉</translation>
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
        <translation>關</translation>
    </message>
    <message>
        <source>on</source>
        <translation>開</translation>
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
        <translation>刪除主題(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leaders</source>
        <translation>選出偏好首領(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Produce 10 (acks=all)</source>
        <translation>送 10 則（acks=all）(&amp;P)</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>動作</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Show all settings</source>
        <translation>顯示所有設定</translation>
    </message>
    <message>
        <source>The topic was deleted.</source>
        <translation>主題已被刪除。</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>topic id</source>
        <translation>主題識別碼</translation>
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
        <translation>開：沒有存活的同步副本時，任何存活的副本都可擔任首領；已確認的訊息可能遺失</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割槽</translation>
    </message>
</context>
<context>
    <name>WhatIfModel</name>
    <message>
        <source>%1 (worst)</source>
        <translation>%1（最嚴重）</translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>%1 秒前</translation>
    </message>
    <message>
        <source>Acknowledged records that the new leaders would not have, with unclean leader election off</source>
        <translation>不潔首領選舉關閉時，新首領所缺少的已確認訊息</translation>
    </message>
    <message>
        <source>Acknowledged, lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>資料時間</translation>
    </message>
    <message>
        <source>Found by letting it die in a copy of the cluster and running that</source>
        <translation>在叢集的一份拷貝裡讓它掛掉，再執行下去而得</translation>
    </message>
    <message>
        <source>How old the copy is</source>
        <translation>這份拷貝有多舊</translation>
    </message>
    <message>
        <source>If it died now</source>
        <translation>如果現在掛掉</translation>
    </message>
    <message>
        <source>No process of it runs: nothing more would happen.</source>
        <translation>它沒有行程在執行：不會再發生什麼。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>Partitions still led, but below min.insync.replicas, and not yet so</source>
        <translation>仍有首領、但低於 min.insync.replicas 的分割槽，現在還不是如此</translation>
    </message>
    <message>
        <source>Partitions without a leader, with unclean leader election off</source>
        <translation>不潔首領選舉關閉時沒有首領的分割槽</translation>
    </message>
    <message>
        <source>The same with unclean.leader.election.enable=true for every topic</source>
        <translation>每個主題都設為 unclean.leader.election.enable=true 時的同一項</translation>
    </message>
    <message>
        <source>Unclean: lost</source>
        <translation>不潔：遺失</translation>
    </message>
    <message>
        <source>Unclean: offline</source>
        <translation>不潔：離線</translation>
    </message>
    <message>
        <source>Under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>未執行</translation>
    </message>
    <message>
        <source>now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>rack %1</source>
        <translation>機架 %1</translation>
    </message>
</context>
<context>
    <name>core</name>
    <message>
        <source>&quot;cluster&quot; is not a cluster command</source>
        <translation>「cluster」的內容不是建立叢集的命令</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is a real client: change its settings where it runs</source>
        <translation>「{0}」是真實用戶端：請在它執行的地方更改設定</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is a real client: stop it where it runs</source>
        <translation>「{0}」是真實用戶端：請在它執行的地方停止它</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; is no address of a broker (expected: HOST:PORT, like localhost:9092)</source>
        <translation>「{0}」不是 broker 的位址（應為 HOST:PORT，例如 localhost:9092）</translation>
    </message>
    <message>
        <source>&apos;{0}&apos; maps no address (expected: TOLD=REACHED, like broker1:9092=localhost:19092)</source>
        <translation>「{0}」沒有對應任何位址（應為 自稱=實際，例如 broker1:9092=localhost:19092）</translation>
    </message>
    <message>
        <source>1 acknowledged record of {1} is lost</source>
        <translation>{1} 的 1 則已確認訊息遺失</translation>
    </message>
    <message>
        <source>1 lost record is back</source>
        <translation>1 則遺失的訊息回來了</translation>
    </message>
    <message>
        <source>1 partition goes offline</source>
        <translation>1 個分割槽離線</translation>
    </message>
    <message>
        <source>1 partition has a leader again</source>
        <translation>1 個分割槽又有首領</translation>
    </message>
    <message>
        <source>1 partition has all replicas in sync again</source>
        <translation>1 個分割槽的副本又全部同步</translation>
    </message>
    <message>
        <source>1 partition refuses writes of acks=all</source>
        <translation>1 個分割槽拒絕 acks=all 的寫入</translation>
    </message>
    <message>
        <source>1 partition takes writes of acks=all again</source>
        <translation>1 個分割槽又接受 acks=all 的寫入</translation>
    </message>
    <message>
        <source>1 record fails no more</source>
        <translation>1 則訊息不再失敗</translation>
    </message>
    <message>
        <source>1 record is lost</source>
        <translation>1 則訊息遺失</translation>
    </message>
    <message>
        <source>1 record is lost all the same</source>
        <translation>仍有 1 則訊息遺失</translation>
    </message>
    <message>
        <source>1 record is not lost</source>
        <translation>1 則訊息不會丟失</translation>
    </message>
    <message>
        <source>1 record more fails</source>
        <translation>多 1 則訊息失敗</translation>
    </message>
    <message>
        <source>1 record of {1} is lost</source>
        <translation>{1} 的 1 則訊息遺失</translation>
    </message>
    <message>
        <source>A batch lies in one segment of the log: {1} takes at most {9} bytes (segment.bytes of the topic, or log.segment.bytes)</source>
        <translation>一個批次位於單一日誌區段內：{1} 最多接受 {9} 位元組（主題的 segment.bytes，或 log.segment.bytes）</translation>
    </message>
    <message>
        <source>A batch that is not acknowledged within delivery.timeout.ms = {6} of its making fails; meanwhile each try waits for request.timeout.ms = {7}</source>
        <translation>批次建立後 delivery.timeout.ms = {6} 內未獲確認即失敗；其間每次嘗試等待 request.timeout.ms = {7}</translation>
    </message>
    <message>
        <source>A batch that is not acknowledged within request.timeout.ms = {7} of its making fails</source>
        <translation>批次建立後 request.timeout.ms = {7} 內未獲確認即失敗</translation>
    </message>
    <message>
        <source>A client that adds partitions before it writes (AddPartitionsToTxn), as Kafka&apos;s own do</source>
        <translation>寫入前先加入分割槽（AddPartitionsToTxn）的用戶端，Kafka 自己的用戶端即是如此</translation>
    </message>
    <message>
        <source>A clock that is right</source>
        <translation>準確的時鐘</translation>
    </message>
    <message>
        <source>A delivery.timeout.ms longer than it takes to fence a silent broker ({9}) and to elect a leader</source>
        <translation>比隔離無聲的 broker（{9}）再加選出首領更長的 delivery.timeout.ms</translation>
    </message>
    <message>
        <source>A larger group.max.size, or fewer members</source>
        <translation>較大的 group.max.size，或較少的成員</translation>
    </message>
    <message>
        <source>A larger max.message.bytes of the topic</source>
        <translation>主題較大的 max.message.bytes</translation>
    </message>
    <message>
        <source>A larger segment.bytes of the topic</source>
        <translation>主題較大的 segment.bytes</translation>
    </message>
    <message>
        <source>A longer session.timeout.ms than {6}, or a shorter heartbeat.interval.ms than {8}</source>
        <translation>比 {6} 更長的 session.timeout.ms，或比 {8} 更短的 heartbeat.interval.ms</translation>
    </message>
    <message>
        <source>A longer transaction.timeout.ms, if it was fenced because its transaction took too long</source>
        <translation>較長的 transaction.timeout.ms（若因交易過久而被隔離）</translation>
    </message>
    <message>
        <source>A lower min.insync.replicas than {3}, at the price of fewer copies behind each acknowledgement</source>
        <translation>比 {3} 更低的 min.insync.replicas，代價是每次確認背後的副本更少</translation>
    </message>
    <message>
        <source>A new leader does not know yet how far its partition was committed (KIP-207)</source>
        <translation>新首領還不知道分割槽已提交到哪裡（KIP-207）</translation>
    </message>
    <message>
        <source>A newer client</source>
        <translation>較新的用戶端</translation>
    </message>
    <message>
        <source>A producer id is written to under one epoch: {1} has seen a higher one, so another producer (or a newer life of this one) has taken over</source>
        <translation>一個 producer id 只以一個紀元寫入：{1} 已見過更高的紀元，所以另一個生產者（或它自己的新一次啟動）已接手</translation>
    </message>
    <message>
        <source>A producer of transactional id {0} is fenced</source>
        <translation>transactional id {0} 的生產者被隔離了</translation>
    </message>
    <message>
        <source>A record as the topic&apos;s settings want it (a compacted topic needs keys)</source>
        <translation>符合主題設定的訊息（壓實的主題需要鍵）</translation>
    </message>
    <message>
        <source>A replication factor above 1: broker {0} had the only copy</source>
        <translation>副本因子大於 1：唯一的副本在 broker {0}</translation>
    </message>
    <message>
        <source>A request of {0} to broker {1} is dropped</source>
        <translation>{0} 送往 broker {1} 的請求被丟棄</translation>
    </message>
    <message>
        <source>A request.timeout.ms longer than it takes to fence a silent broker ({9}) and to elect a leader</source>
        <translation>比隔離無聲的 broker（{9}）再加選出首領更長的 request.timeout.ms</translation>
    </message>
    <message>
        <source>A smaller batch.size, or fewer bytes in a record</source>
        <translation>較小的 batch.size，或較小的訊息</translation>
    </message>
    <message>
        <source>A strategy that all members name</source>
        <translation>所有成員都列出的策略</translation>
    </message>
    <message>
        <source>Abort the transaction and begin it anew</source>
        <translation>中止交易並重新開始</translation>
    </message>
    <message>
        <source>All faults are taken away</source>
        <translation>所有故障都已解除</translation>
    </message>
    <message>
        <source>All links are healed</source>
        <translation>所有鏈路都已修復</translation>
    </message>
    <message>
        <source>An answer of broker {1} to {0} is dropped</source>
        <translation>broker {1} 給 {0} 的回應被丟棄</translation>
    </message>
    <message>
        <source>Another consumer has the same group.instance.id and joined later</source>
        <translation>另一個消費者有相同的 group.instance.id，而且較晚加入</translation>
    </message>
    <message>
        <source>Another name</source>
        <translation>另一個名稱</translation>
    </message>
    <message>
        <source>Another replica in the ISR with them (min.insync.replicas=2, acks=all): a power loss takes only what one disk had not flushed</source>
        <translation>ISR 中另有一個副本也有它們（min.insync.replicas=2、acks=all）：斷電只會帶走一顆磁碟尚未寫入的部分</translation>
    </message>
    <message>
        <source>ApiVersions came a second time, where only a login may come</source>
        <translation>ApiVersions 來了第二次，而這時只能登入</translation>
    </message>
    <message>
        <source>Bring a broker of its ISR or ELR back</source>
        <translation>讓它的 ISR 或 ELR 裡的一個 broker 回來</translation>
    </message>
    <message>
        <source>Bring back a broker with an in-sync replica of {5}</source>
        <translation>讓有 {5} 同步副本的 broker 恢復</translation>
    </message>
    <message>
        <source>Bring back who does not fetch: a member of the ISR that hangs holds up acks=all until it leaves the ISR</source>
        <translation>讓不再抓取的成員恢復：ISR 中停住不動的成員會拖住 acks=all，直到它離開 ISR</translation>
    </message>
    <message>
        <source>Bring broker {3} back, or let another one be elected</source>
        <translation>讓 broker {3} 回來，或讓另一個被選上</translation>
    </message>
    <message>
        <source>Bring broker(s) {6} back: once in sync, the ISR is large enough</source>
        <translation>讓 broker {6} 回來：重新同步後，ISR 就夠大了</translation>
    </message>
    <message>
        <source>Bring broker(s) {8} back</source>
        <translation>讓 broker {8} 恢復</translation>
    </message>
    <message>
        <source>Bring broker(s) {8} back: once in sync, the ISR is large enough</source>
        <translation>讓 broker {8} 恢復：重新同步後，ISR 就夠大</translation>
    </message>
    <message>
        <source>Broker state</source>
        <translation>Broker 狀態</translation>
    </message>
    <message>
        <source>Broker {0} coordinates the transactions of {1} transactional id(s) now</source>
        <translation>Broker {0} 現在協調 {1} 個 transactional id 的交易</translation>
    </message>
    <message>
        <source>Broker {0} goes on</source>
        <translation>Broker {0} 繼續執行</translation>
    </message>
    <message>
        <source>Broker {0} had them, and holds no replica of {1} any more</source>
        <translation>broker {0} 曾有它們，現在已不持有 {1} 的副本</translation>
    </message>
    <message>
        <source>Broker {0} has just become leader of {5} and reads the groups from there before it answers</source>
        <translation>broker {0} 剛成為 {5} 的首領，先從那裡讀入群組再回應</translation>
    </message>
    <message>
        <source>Broker {0} has stopped</source>
        <translation>Broker {0} 已停止</translation>
    </message>
    <message>
        <source>Broker {0} has them on its disk; its process is {2}, and when it returns it cuts them off to follow the leader of epoch {3}</source>
        <translation>broker {0} 的磁碟上有它們；它的行程狀態是 {2}，回來後會截斷它們以跟隨紀元 {3} 的首領</translation>
    </message>
    <message>
        <source>Broker {0} has them, and leads {1} again: they are back</source>
        <translation>broker {0} 有它們，又擔任 {1} 的首領：它們回來了</translation>
    </message>
    <message>
        <source>Broker {0} is paused</source>
        <translation>Broker {0} 被凍住</translation>
    </message>
    <message>
        <source>Broker {0} is ready as the controller: it has read the state of {1} partition(s)</source>
        <translation>broker {0} 可以當控制器了：它讀完了 {1} 個分割槽的狀態</translation>
    </message>
    <message>
        <source>Broker {0} is shutting down</source>
        <translation>Broker {0} 正在關閉</translation>
    </message>
    <message>
        <source>Broker {0} is starting</source>
        <translation>Broker {0} 正在啟動</translation>
    </message>
    <message>
        <source>Broker {0} is the controller no more, epoch {1}</source>
        <translation>broker {0} 不再是控制器，紀元 {1}</translation>
    </message>
    <message>
        <source>Broker {0} is up</source>
        <translation>Broker {0} 開始運作</translation>
    </message>
    <message>
        <source>Broker {0} refuses what broker {1} has decided</source>
        <translation>broker {0} 拒絕 broker {1} 的決定</translation>
    </message>
    <message>
        <source>Broker {0} registered</source>
        <translation>Broker {0} 已註冊</translation>
    </message>
    <message>
        <source>Broker {0} still has them in its log; it cuts them off when it follows the leader of epoch {3}</source>
        <translation>broker {0} 的日誌裡仍有它們；跟隨紀元 {3} 的首領時會截斷</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: ISR and ELR were empty, and it was the last known leader</source>
        <translation>選了 broker {0}：ISR 與 ELR 都是空的，而它是最後已知的首領</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: no member of the ISR ({2}) or the ELR ({3}) was alive, and it was the first of Replicas {1} that was</source>
        <translation>選了 broker {0}：ISR（{2}）與 ELR（{3}）的成員都不在運作，而它是 Replicas {1} 中第一個在運作的</translation>
    </message>
    <message>
        <source>Broker {0} was chosen: of Replicas {1} the first that was alive and in the ISR {2}</source>
        <translation>選了 broker {0}：Replicas {1} 中第一個在運作且在 ISR {2} 中的</translation>
    </message>
    <message>
        <source>Broker {0} was killed</source>
        <translation>Broker {0} 被強制終止</translation>
    </message>
    <message>
        <source>Broker {0} was taken out of the cluster</source>
        <translation>Broker {0} 已移出叢集</translation>
    </message>
    <message>
        <source>Broker {0} won /controller, epoch {1}</source>
        <translation>broker {0} 搶到 /controller，紀元 {1}</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s disk is no longer delayed</source>
        <translation>Broker {0} 的磁碟不再延遲</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s disk takes {1} longer</source>
        <translation>Broker {0} 的磁碟多花 {1}</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s fetches are no longer delayed</source>
        <translation>Broker {0} 的抓取不再延遲</translation>
    </message>
    <message>
        <source>Broker {0}&apos;s fetches take {1} longer</source>
        <translation>Broker {0} 的抓取多花 {1}</translation>
    </message>
    <message>
        <source>Broker {0}, leader of {1} in epoch {2}, acknowledged {3} record(s) of producer {4}: offsets {5}</source>
        <translation>broker {0}（{1} 在紀元 {2} 的首領）確認了生產者 {4} 的 {3} 則訊息：位移 {5}</translation>
    </message>
    <message>
        <source>Broker {3} cut {4} record(s) off {5}: log end {6} → {7}</source>
        <translation>Broker {3} 從 {5} 截掉 {4} 則訊息：日誌末端 {6} → {7}</translation>
    </message>
    <message>
        <source>Broker {3} does not answer: it is {6}</source>
        <translation>broker {3} 沒有回應：它的狀態是 {6}</translation>
    </message>
    <message>
        <source>Broker {3} has not answered: the way to it or back is slow or cut</source>
        <translation>broker {3} 還沒回應：來回的路很慢，或斷了</translation>
    </message>
    <message>
        <source>Broker {3} is gone: the cluster does not list it any more</source>
        <translation>Broker {3} 不見了：叢集不再列出它</translation>
    </message>
    <message>
        <source>Broker {3} is there</source>
        <translation>Broker {3} 在了</translation>
    </message>
    <message>
        <source>Broker(s) {0} did not have them when they were lost</source>
        <translation>它們遺失時，broker {0} 沒有它們</translation>
    </message>
    <message>
        <source>Clean elections</source>
        <translation>乾淨選舉</translation>
    </message>
    <message>
        <source>Client {0} consumes</source>
        <translation>用戶端 {0} 開始讀取</translation>
    </message>
    <message>
        <source>Client {0} is told {1}</source>
        <translation>告知用戶端 {0}：{1}</translation>
    </message>
    <message>
        <source>Client {0} produces</source>
        <translation>用戶端 {0} 開始送出</translation>
    </message>
    <message>
        <source>Clients started</source>
        <translation>用戶端啟動</translation>
    </message>
    <message>
        <source>Clients stopped</source>
        <translation>用戶端停止</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>連線</translation>
    </message>
    <message>
        <source>Consumer {0} has no partition</source>
        <translation>消費者 {0} 沒有分割槽</translation>
    </message>
    <message>
        <source>Consumer {0} is asked to stop</source>
        <translation>要求消費者 {0} 停止</translation>
    </message>
    <message>
        <source>Consumer {0} reads {1}</source>
        <translation>消費者 {0} 讀取 {1}</translation>
    </message>
    <message>
        <source>Consumer {0} started: group {1}, topic(s) {2}</source>
        <translation>消費者 {0} 已啟動：群組 {1}，主題 {2}</translation>
    </message>
    <message>
        <source>Consumer {0} stopped; it read {1} record(s)</source>
        <translation>消費者 {0} 已停止；讀了 {1} 則訊息</translation>
    </message>
    <message>
        <source>Consumer {0} takes records of {1}</source>
        <translation>消費者 {0} 從 {1} 取訊息</translation>
    </message>
    <message>
        <source>Consumer {0} was told {1}</source>
        <translation>消費者 {0} 收到 {1}</translation>
    </message>
    <message>
        <source>Consumer {0}: offset {1} of {2} is out of range</source>
        <translation>消費者 {0}：{2} 的位移 {1} 超出範圍</translation>
    </message>
    <message>
        <source>Consumer {0}: {1} was cut off below offset {2}, where it was to read on</source>
        <translation>消費者 {0}：{1} 在位移 {2} 之下被截斷，而它正要從那裡讀下去</translation>
    </message>
    <message>
        <source>Controller fenced broker {0}</source>
        <translation>控制器隔離了 broker {0}</translation>
    </message>
    <message>
        <source>Controller unfenced broker {0}</source>
        <translation>控制器解除了 broker {0} 的隔離</translation>
    </message>
    <message>
        <source>Controller {0} goes on</source>
        <translation>控制器 {0} 繼續執行</translation>
    </message>
    <message>
        <source>Controller {0} has left the cluster</source>
        <translation>控制器 {0} 離開了叢集</translation>
    </message>
    <message>
        <source>Controller {0} has stopped</source>
        <translation>控制器 {0} 已停止</translation>
    </message>
    <message>
        <source>Controller {0} is paused</source>
        <translation>控制器 {0} 被凍住</translation>
    </message>
    <message>
        <source>Controller {0} is starting</source>
        <translation>控制器 {0} 正在啟動</translation>
    </message>
    <message>
        <source>Controller {0} leads no more</source>
        <translation>控制器 {0} 不再領導</translation>
    </message>
    <message>
        <source>Controller {0} leads, epoch {1}</source>
        <translation>控制器 {0} 領導，紀元 {1}</translation>
    </message>
    <message>
        <source>Controller {0} loads a snapshot of the metadata, up to offset {1}</source>
        <translation>控制器 {0} 載入詮釋資料的快照，到位移 {1} 為止</translation>
    </message>
    <message>
        <source>Controller {0} votes no more</source>
        <translation>控制器 {0} 不再投票</translation>
    </message>
    <message>
        <source>Controller {0} votes now</source>
        <translation>控制器 {0} 現在可以投票</translation>
    </message>
    <message>
        <source>Controller {0} was killed</source>
        <translation>控制器 {0} 被強制終止</translation>
    </message>
    <message>
        <source>Controller {0}&apos;s disk is no longer delayed</source>
        <translation>控制器 {0} 的磁碟不再延遲</translation>
    </message>
    <message>
        <source>Controller {0}&apos;s disk takes {1} longer</source>
        <translation>控制器 {0} 的磁碟多花 {1}</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Coordinators</source>
        <translation>協調器</translation>
    </message>
    <message>
        <source>Create the topic</source>
        <translation>建立主題</translation>
    </message>
    <message>
        <source>Create the topic, with that many partitions</source>
        <translation>建立主題，並有足夠的分割槽</translation>
    </message>
    <message>
        <source>ELR changes</source>
        <translation>ELR 變動</translation>
    </message>
    <message>
        <source>Event {0}, which led to this, is no longer kept</source>
        <translation>導致此事的事件 {0} 已不再保留</translation>
    </message>
    <message>
        <source>Fencing</source>
        <translation>隔離</translation>
    </message>
    <message>
        <source>Group members</source>
        <translation>群組成員</translation>
    </message>
    <message>
        <source>Group {0} gets {1} record(s) of {2} back</source>
        <translation>群組 {0} 收回 {2} 的 {1} 則訊息</translation>
    </message>
    <message>
        <source>Group {0} gives up {1} record(s) of {2}</source>
        <translation>群組 {0} 放棄 {2} 的 {1} 則訊息</translation>
    </message>
    <message>
        <source>Group {0}: broker {1} is its coordinator now</source>
        <translation>群組 {0}：現在由 broker {1} 擔任協調器</translation>
    </message>
    <message>
        <source>Group {0}: generation {1}, {2} member(s)</source>
        <translation>群組 {0}：第 {1} 世代，{2} 個成員</translation>
    </message>
    <message>
        <source>Group {0}: no dead letter for {1} record(s) of {2}</source>
        <translation>群組 {0}：{2} 的 {1} 則訊息沒有留下死信</translation>
    </message>
    <message>
        <source>Group {0}: the lock of {1} record(s) of {2} is over</source>
        <translation>群組 {0}：{2} 的 {1} 則訊息鎖定到期</translation>
    </message>
    <message>
        <source>Group {0}: {1} is back under its group.instance.id</source>
        <translation>群組 {0}：{1} 以原來的 group.instance.id 回來了</translation>
    </message>
    <message>
        <source>Group {0}: {1} is out</source>
        <translation>群組 {0}：{1} 出局</translation>
    </message>
    <message>
        <source>Group {0}: {1} joined</source>
        <translation>群組 {0}：{1} 加入</translation>
    </message>
    <message>
        <source>Group {0}: {1} left</source>
        <translation>群組 {0}：{1} 離開</translation>
    </message>
    <message>
        <source>Group {0}: {1} left for a while, and keeps its partitions</source>
        <translation>群組 {0}：{1} 暫時離開，分割槽替它留著</translation>
    </message>
    <message>
        <source>Group {0}: {1} record(s) of {2} went to the dead letters in {3}</source>
        <translation>群組 {0}：{2} 的 {1} 則訊息的死信已寫入 {3}</translation>
    </message>
    <message>
        <source>Group {0}: {1} was removed</source>
        <translation>群組 {0}：{1} 被移除</translation>
    </message>
    <message>
        <source>Group {1} has as many members as group.max.size allows</source>
        <translation>群組 {1} 的成員已達 group.max.size 上限</translation>
    </message>
    <message>
        <source>Group {1} shares out its partitions anew: each member must join again (state {2}, generation {3})</source>
        <translation>群組 {1} 正在重新分派分割槽：每個成員都要重新加入（狀態 {2}、世代 {3}）</translation>
    </message>
    <message>
        <source>Heal the link</source>
        <translation>修復連線</translation>
    </message>
    <message>
        <source>ISR expansions</source>
        <translation>ISR 擴大</translation>
    </message>
    <message>
        <source>ISR shrinks</source>
        <translation>ISR 縮小</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (delivery.timeout.ms), and the records have failed</source>
        <translation>如果什麼都不變，它此刻會得到 REQUEST_TIMED_OUT（delivery.timeout.ms），這些訊息就算失敗</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (request.timeout.ms = {7}), and sends them again until {8} (delivery.timeout.ms)</source>
        <translation>如果什麼都不變，它此刻會得到 REQUEST_TIMED_OUT（request.timeout.ms = {7}），並重送到 {8} 為止（delivery.timeout.ms）</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (request.timeout.ms = {7}), and the records have failed</source>
        <translation>如果什麼都不變，它此刻會得到 REQUEST_TIMED_OUT（request.timeout.ms = {7}），這些訊息就算失敗</translation>
    </message>
    <message>
        <source>If nothing changes, it is told REQUEST_TIMED_OUT now (the timeout of its request)</source>
        <translation>如果什麼都不變，它此刻會得到 REQUEST_TIMED_OUT（它的請求所帶的時限）</translation>
    </message>
    <message>
        <source>Invalid value {0} for configuration eligible.leader.replicas.version: 0 or 1</source>
        <translation>設定 eligible.leader.replicas.version 的值 {0} 無效：應為 0 或 1</translation>
    </message>
    <message>
        <source>Invalid value {0} for configuration kraft.version: 0 or 1</source>
        <translation>設定 kraft.version 的值 {0} 無效：只能是 0 或 1</translation>
    </message>
    <message>
        <source>JSON that begins here does not end: the text is cut off at line {0}; nothing of it is taken</source>
        <translation>從這裡開始的 JSON 沒有結尾：文字在第 {0} 行被截斷；其中沒有任何內容被採用</translation>
    </message>
    <message>
        <source>JSON that is not as Kafka&apos;s tools write it: {0}</source>
        <translation>這不是 Kafka 工具寫出的 JSON：{0}</translation>
    </message>
    <message>
        <source>Kafka&apos;s names of topics have at most 249 letters, digits, &apos;.&apos;, &apos;_&apos; and &apos;-&apos;</source>
        <translation>Kafka 的主題名稱最多 249 個字元，只用字母、數字、「.」、「_」與「-」</translation>
    </message>
    <message>
        <source>Leader epochs (Kafka 0.11, KIP-101): a follower then cuts where its log parts from the leader&apos;s, not at its own high watermark</source>
        <translation>首領紀元（Kafka 0.11、KIP-101）：跟隨者會在日誌與首領分歧處截斷，而不是在自己的高水位</translation>
    </message>
    <message>
        <source>Less work between two polls, or a longer max.poll.interval.ms than {7}</source>
        <translation>兩次 poll 之間少做些事，或比 {7} 更長的 max.poll.interval.ms</translation>
    </message>
    <message>
        <source>Link {0} → {1} is cut</source>
        <translation>鏈路 {0} → {1} 被切斷</translation>
    </message>
    <message>
        <source>Link {0} → {1} is healed</source>
        <translation>鏈路 {0} → {1} 已修復</translation>
    </message>
    <message>
        <source>Link {0} → {1} loses {2} of its packets</source>
        <translation>鏈路 {0} → {1} 丟掉 {2} 的封包</translation>
    </message>
    <message>
        <source>Link {0} → {1}: up to {2} longer, by chance</source>
        <translation>鏈路 {0} → {1}：隨機多花，最多 {2}</translation>
    </message>
    <message>
        <source>Link {0} → {1}: {2} longer</source>
        <translation>鏈路 {0} → {1}：多花 {2}</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>遺失的訊息</translation>
    </message>
    <message>
        <source>More replicas of {1}: all that it has are in sync, and they are too few</source>
        <translation>給 {1} 更多副本：現有的全都同步，但數量不夠</translation>
    </message>
    <message>
        <source>Network faults</source>
        <translation>網路故障</translation>
    </message>
    <message>
        <source>No answer came within request.timeout.ms: the broker hangs, or the way to it is cut</source>
        <translation>request.timeout.ms 內沒有回應：broker 停住不動，或通往它的路被切斷</translation>
    </message>
    <message>
        <source>Node {3} leads the controllers</source>
        <translation>節點 {3} 領導控制器</translation>
    </message>
    <message>
        <source>Nothing has to be done: the client asks for metadata and goes to the new leader, as long as retries and delivery.timeout.ms ({6}) last</source>
        <translation>什麼都不必做：用戶端會詢問中繼資料並轉向新首領，只要 retries 與 delivery.timeout.ms（{6}）還夠</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer asks again</source>
        <translation>什麼都不必做：消費者會再問一次</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer asks for metadata</source>
        <translation>什麼都不必做：消費者會詢問中繼資料</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer connects again, or to the next leader</source>
        <translation>什麼都不必做：消費者會重新連線，或連到下一個首領</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer joins again</source>
        <translation>什麼都不必做：消費者會重新加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer joins as a new member</source>
        <translation>什麼都不必做：消費者會以新成員的身分加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the consumer looks for the coordinator again, and joins again if it must</source>
        <translation>什麼都不必做：消費者會重新尋找協調器，必要時重新加入</translation>
    </message>
    <message>
        <source>Nothing has to be done: the producer raises its epoch and begins its sequences anew (KIP-360)</source>
        <translation>什麼都不必做：生產者會提高自己的紀元，並重新開始序號（KIP-360）</translation>
    </message>
    <message>
        <source>Offsets out of range</source>
        <translation>位移超出範圍</translation>
    </message>
    <message>
        <source>One controller decides, and never fails. With controllers=3 a cluster has several that may.</source>
        <translation>由一個從不故障的控制器決定。用 controllers=3，叢集就有幾個可能故障的控制器。</translation>
    </message>
    <message>
        <source>One running consumer for each group.instance.id</source>
        <translation>每個 group.instance.id 只有一個執行中的消費者</translation>
    </message>
    <message>
        <source>One running producer for each transactional.id</source>
        <translation>每個 transactional.id 只有一個執行中的生產者</translation>
    </message>
    <message>
        <source>Only the leader answers (or a follower that the leader named), and it has moved</source>
        <translation>只有首領（或首領指定的跟隨者）會回應，而首領已換</translation>
    </message>
    <message>
        <source>Only the leader of {1} takes records, and broker {0} is not (or no longer) its leader: that is {5}</source>
        <translation>只有 {1} 的首領接受訊息，而 broker {0} 不是（或不再是）它的首領：首領是 {5}</translation>
    </message>
    <message>
        <source>Packet {0} from {1} to {2} is held back for {3}</source>
        <translation>從 {1} 到 {2} 的封包 {0} 被扣住 {3}</translation>
    </message>
    <message>
        <source>Packet {0} from {1} to {2} was dropped, and its connection with it</source>
        <translation>從 {1} 到 {2} 的封包 {0} 被丟棄，它的連線也斷了</translation>
    </message>
    <message>
        <source>Partitions offline</source>
        <translation>分割槽離線</translation>
    </message>
    <message>
        <source>Produce errors</source>
        <translation>送出錯誤</translation>
    </message>
    <message>
        <source>Producer {0} aborted its transaction</source>
        <translation>生產者 {0} 中止了它的交易</translation>
    </message>
    <message>
        <source>Producer {0} is asked for {1} record(s) to {2}</source>
        <translation>生產者 {0}：要求送出 {1} 則訊息到 {2}</translation>
    </message>
    <message>
        <source>Producer {0} started: {1} record(s)/s to {2}</source>
        <translation>生產者 {0} 已啟動：每秒 {1} 則訊息到 {2}</translation>
    </message>
    <message>
        <source>Producer {0} stopped</source>
        <translation>生產者 {0} 已停止</translation>
    </message>
    <message>
        <source>Producer {0} was fenced</source>
        <translation>生產者 {0} 被隔離</translation>
    </message>
    <message>
        <source>Producer {0} was told no error: it waits since then for broker {3} to answer {2} record(s) for {1}</source>
        <translation>生產者 {0} 沒有收到錯誤：從那時起，它一直在等 broker {3} 回應送往 {1} 的 {2} 則訊息</translation>
    </message>
    <message>
        <source>Producer {0} was told no error: it waits since then, with {2} record(s) for {1} that it cannot send</source>
        <translation>生產者 {0} 沒有收到錯誤：從那時起它一直在等，送往 {1} 的 {2} 則訊息送不出去</translation>
    </message>
    <message>
        <source>Producer {0}: acknowledged {1}, failed {2}</source>
        <translation>生產者 {0}：已確認 {1}，失敗 {2}</translation>
    </message>
    <message>
        <source>Producer {0}: {1}</source>
        <translation>生產者 {0}：{1}</translation>
    </message>
    <message>
        <source>Producer {0}: {1} for {2}; tries again</source>
        <translation>生產者 {0}：{2} 得到 {1}；再試一次</translation>
    </message>
    <message>
        <source>Producer {0}: {1} for {2}; {3} record(s) failed</source>
        <translation>生產者 {0}：{2} 得到 {1}；{3} 則訊息失敗</translation>
    </message>
    <message>
        <source>Producer {4} counted {3} record(s) to {1} as written when it sent them: offsets {5}, epoch {2}</source>
        <translation>生產者 {4} 送出時就把給 {1} 的 {3} 則訊息當作已寫入：位移 {5}，紀元 {2}</translation>
    </message>
    <message>
        <source>Real clients cannot connect to this cluster</source>
        <translation>真實的用戶端無法連線到這個叢集</translation>
    </message>
    <message>
        <source>Reassignments</source>
        <translation>副本重新指派</translation>
    </message>
    <message>
        <source>Rebalances</source>
        <translation>重新平衡</translation>
    </message>
    <message>
        <source>Records back</source>
        <translation>訊息回來了</translation>
    </message>
    <message>
        <source>Registrations</source>
        <translation>註冊</translation>
    </message>
    <message>
        <source>Replica faults</source>
        <translation>副本故障</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} fetches again</source>
        <translation>broker {1} 上的副本 {0} 恢復抓取</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} is frozen</source>
        <translation>broker {1} 上的副本 {0} 被停住</translation>
    </message>
    <message>
        <source>Replica {0} on broker {1} waits {2} before each fetch</source>
        <translation>broker {1} 上的副本 {0} 每次抓取前先等 {2}</translation>
    </message>
    <message>
        <source>Resume or kill the broker that hangs, or heal the link</source>
        <translation>解凍或強制終止停住不動的 broker，或修復鏈路</translation>
    </message>
    <message>
        <source>Send it again: it was damaged on its way or in the client</source>
        <translation>再送一次：它在路上或用戶端裡損壞了</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Shared records</source>
        <translation>共享的訊息</translation>
    </message>
    <message>
        <source>TLS failed: {0}</source>
        <translation>TLS 失敗：{0}</translation>
    </message>
    <message>
        <source>TLS: the other side uses TLS, this listener does not</source>
        <translation>TLS：對方使用 TLS，這個接聽埠不使用</translation>
    </message>
    <message>
        <source>The broker does not take this format of batches</source>
        <translation>broker 不接受這種批次格式</translation>
    </message>
    <message>
        <source>The broker knows no such topic</source>
        <translation>broker 不認得這個主題</translation>
    </message>
    <message>
        <source>The checksum of the batch is not that of its bytes</source>
        <translation>批次的檢查碼與其內容不符</translation>
    </message>
    <message>
        <source>The cluster answers</source>
        <translation>叢集有回應了</translation>
    </message>
    <message>
        <source>The cluster does not answer: {3}</source>
        <translation>叢集沒有回應：{3}</translation>
    </message>
    <message>
        <source>The connection to broker {0} ended before its answer came: whether the records were written is not known</source>
        <translation>與 broker {0} 的連線在回應之前就結束了：不知道訊息是否已寫入</translation>
    </message>
    <message>
        <source>The connection to the broker ended before its answer came</source>
        <translation>與 broker 的連線在回應之前就結束了</translation>
    </message>
    <message>
        <source>The consumer knows a newer leader epoch than the broker, which has not heard of it yet</source>
        <translation>消費者知道的首領紀元比 broker 的新，broker 還沒聽說</translation>
    </message>
    <message>
        <source>The consumer knows an older leader epoch than the broker</source>
        <translation>消費者知道的首領紀元比 broker 的舊</translation>
    </message>
    <message>
        <source>The controller has heard of broker {0}</source>
        <translation>控制器知道 broker {0} 了</translation>
    </message>
    <message>
        <source>The coordinator does not know the member: it left, or was taken out because no heartbeat came within session.timeout.ms = {6}, or it did not join again within max.poll.interval.ms = {7}</source>
        <translation>協調器不認得這個成員：它離開了，或因 session.timeout.ms = {6} 內沒有心跳而被移除，或沒有在 max.poll.interval.ms = {7} 內重新加入</translation>
    </message>
    <message>
        <source>The coordinator of group {1} is the leader of {5}, and the broker that was asked is not (or no longer)</source>
        <translation>群組 {1} 的協調器是 {5} 的首領，而被詢問的 broker 不是（或不再是）</translation>
    </message>
    <message>
        <source>The coordinator of group {1} is the leader of {5}; it has none now, or that one cannot write there</source>
        <translation>群組 {1} 的協調器是 {5} 的首領；它現在沒有首領，或首領無法寫入</translation>
    </message>
    <message>
        <source>The group is in generation {3}, and the consumer still speaks for an older one</source>
        <translation>群組已在世代 {3}，而消費者仍以較舊的世代發言</translation>
    </message>
    <message>
        <source>The leader of {1} checks each record of a batch before it writes it</source>
        <translation>{1} 的首領在寫入前檢查批次中的每則訊息</translation>
    </message>
    <message>
        <source>The leader of {1} takes timestamps between message.timestamp.before.max.ms and message.timestamp.after.max.ms of its clock</source>
        <translation>{1} 的首領接受的時間戳記，在其時鐘的 message.timestamp.before.max.ms 與 message.timestamp.after.max.ms 之間</translation>
    </message>
    <message>
        <source>The leader&apos;s log has no such offset: it was cut off in an election, or deleted; auto.offset.reset is {9}</source>
        <translation>首領的日誌沒有這個位移：它在選舉中被截斷，或已刪除；auto.offset.reset 是 {9}</translation>
    </message>
    <message>
        <source>The log of {1} has no record of this producer any more: lost in an election, or deleted by retention</source>
        <translation>{1} 的日誌已沒有這個生產者的訊息：在選舉中遺失，或因保留期限刪除</translation>
    </message>
    <message>
        <source>The log of {1} takes of each producer id the sequences without a gap, and a batch before this one is missing there: lost in an election, or given up by the producer</source>
        <translation>{1} 的日誌只接受每個 producer id 連續的序號，而這一批之前缺了一批：在選舉中遺失，或被生產者放棄</translation>
    </message>
    <message>
        <source>The members of group {1} have no partition.assignment.strategy in common</source>
        <translation>群組 {1} 的成員沒有共同的 partition.assignment.strategy</translation>
    </message>
    <message>
        <source>The transaction coordinator gave the transactional id to a newer producer, with a higher epoch; the older one is fenced</source>
        <translation>交易協調器已把 transactional id 交給較新的生產者，紀元更高；舊的被隔離</translation>
    </message>
    <message>
        <source>There is no packet {0} on its way</source>
        <translation>路上沒有封包 {0}</translation>
    </message>
    <message>
        <source>There is no partition {1} as far as broker {0} knows; auto.create.topics.enable is {9}</source>
        <translation>就 broker {0} 所知沒有分割槽 {1}；auto.create.topics.enable 是 {9}</translation>
    </message>
    <message>
        <source>There is no producer &apos;{0}&apos;</source>
        <translation>沒有生產者「{0}」</translation>
    </message>
    <message>
        <source>Topic &apos;{0}&apos; has no partition {1}: it has {2}</source>
        <translation>主題「{0}」沒有分割槽 {1}：它有 {2} 個</translation>
    </message>
    <message>
        <source>Topic changes</source>
        <translation>主題變更</translation>
    </message>
    <message>
        <source>Topic {0} created: {1} partition(s), replication factor {2}</source>
        <translation>主題 {0} 已建立：{1} 個分割槽，副本因子 {2}</translation>
    </message>
    <message>
        <source>Topic {0} deleted</source>
        <translation>主題 {0} 已刪除</translation>
    </message>
    <message>
        <source>Topic {0} now has {1} partitions</source>
        <translation>主題 {0} 現在有 {1} 個分割槽</translation>
    </message>
    <message>
        <source>Topic {0}: min.insync.replicas {1} is above the replication factor; Kafka takes it as the replication factor</source>
        <translation>主題 {0}：min.insync.replicas {1} 大於副本因子；Kafka 當作等於副本因子</translation>
    </message>
    <message>
        <source>Topic {0}: min.insync.replicas {1} is above the replication factor; nothing can be written with acks=all</source>
        <translation>主題 {0}：min.insync.replicas {1} 大於副本因子；以 acks=all 什麼都寫不進去</translation>
    </message>
    <message>
        <source>Topic {3} has other settings</source>
        <translation>主題 {3} 的設定變了</translation>
    </message>
    <message>
        <source>Topic {3} is gone</source>
        <translation>主題 {3} 不見了</translation>
    </message>
    <message>
        <source>Topic {3} is new: {4} partition(s)</source>
        <translation>新主題 {3}：{4} 個分割槽</translation>
    </message>
    <message>
        <source>Topic {3} now has {4} partition(s)</source>
        <translation>主題 {3} 現在有 {4} 個分割槽</translation>
    </message>
    <message>
        <source>Topics created</source>
        <translation>建立主題</translation>
    </message>
    <message>
        <source>Topics deleted</source>
        <translation>刪除主題</translation>
    </message>
    <message>
        <source>Transaction {0} is aborted</source>
        <translation>交易 {0} 已中止</translation>
    </message>
    <message>
        <source>Truncations</source>
        <translation>截斷</translation>
    </message>
    <message>
        <source>Unclean elections</source>
        <translation>不潔選舉</translation>
    </message>
    <message>
        <source>Unfencing</source>
        <translation>解除隔離</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>YAML that cannot be read: {0}</source>
        <translation>無法讀取的 YAML：{0}</translation>
    </message>
    <message>
        <source>ZooKeeper ended the session of broker {0}</source>
        <translation>ZooKeeper 結束了 broker {0} 的工作階段</translation>
    </message>
    <message>
        <source>ZooKeeper ended the session of broker {0}, the controller</source>
        <translation>ZooKeeper 結束了控制器 broker {0} 的工作階段</translation>
    </message>
    <message>
        <source>ZooKeeper has stopped</source>
        <translation>ZooKeeper 停止了</translation>
    </message>
    <message>
        <source>ZooKeeper is not running</source>
        <translation>ZooKeeper 沒有在執行</translation>
    </message>
    <message>
        <source>ZooKeeper is running already</source>
        <translation>ZooKeeper 已經在執行</translation>
    </message>
    <message>
        <source>ZooKeeper refused what it wrote: there is a newer one</source>
        <translation>ZooKeeper 拒絕了它寫的內容：已經有更新的控制器</translation>
    </message>
    <message>
        <source>ZooKeeper runs again</source>
        <translation>ZooKeeper 又在執行了</translation>
    </message>
    <message>
        <source>__consumer_offsets cannot be made: it wants {0} replicas (offsets.topic.replication.factor), and only {1} broker(s) can hold one</source>
        <translation>無法建立 __consumer_offsets：它需要 {0} 個副本（offsets.topic.replication.factor），而只有 {1} 個 broker 能放</translation>
    </message>
    <message>
        <source>a TLS alert: the other side speaks TLS and refuses these bytes</source>
        <translation>TLS 警示：對方說 TLS，並拒絕這些位元組</translation>
    </message>
    <message>
        <source>a branch ends before its last input</source>
        <translation>分支在它最後一個輸入之前就結束了</translation>
    </message>
    <message>
        <source>a changed min.insync.replicas clears the eligible leader replicas</source>
        <translation>min.insync.replicas 改變會清除合格首領副本</translation>
    </message>
    <message>
        <source>a client</source>
        <translation>一個用戶端</translation>
    </message>
    <message>
        <source>a client asked for it (DeleteRecords)</source>
        <translation>用戶端要求的（DeleteRecords）</translation>
    </message>
    <message>
        <source>a cluster has at most {0} brokers here</source>
        <translation>這裡的叢集最多有 {0} 個 broker</translation>
    </message>
    <message>
        <source>a cluster has at most {0} controllers here</source>
        <translation>這裡的叢集最多有 {0} 個控制器</translation>
    </message>
    <message>
        <source>a cluster needs at least one broker</source>
        <translation>叢集至少需要一個 broker</translation>
    </message>
    <message>
        <source>a consumer needs a name</source>
        <translation>消費者需要名稱</translation>
    </message>
    <message>
        <source>a consumer needs a topic</source>
        <translation>消費者需要主題</translation>
    </message>
    <message>
        <source>a delay is between 0 and 1 hour</source>
        <translation>延遲時間須在 0 到 1 小時之間</translation>
    </message>
    <message>
        <source>a disk delay is between 0 and 1 hour</source>
        <translation>磁碟延遲須在 0 到 1 小時之間</translation>
    </message>
    <message>
        <source>a fault of the program has stopped the cluster; start it again</source>
        <translation>程式的錯誤使叢集停止；請重新啟動</translation>
    </message>
    <message>
        <source>a file&apos;s commands go on with the cluster that it began with: a line that is typed, or a lesson, makes another</source>
        <translation>檔案裡的指令繼續用它一開始的叢集：要另一個叢集，請自己輸入這一行，或打開一課</translation>
    </message>
    <message>
        <source>a follower of this age cuts to its own high watermark, {0}, before it fetches</source>
        <translation>這個年代的跟隨者在抓取之前，先截到自己的高水位 {0}</translation>
    </message>
    <message>
        <source>a frame of {0} bytes ({1}): not Kafka&apos;s protocol</source>
        <translation>{0} 位元組的訊框（{1}）：不是 Kafka 的協定</translation>
    </message>
    <message>
        <source>a frame of {0} bytes ({1}); most: {2}</source>
        <translation>{0} 位元組的訊框（{1}）；最多 {2}</translation>
    </message>
    <message>
        <source>a frame of {0} bytes; the shortest has {1}</source>
        <translation>{0} 位元組的訊框；最短也有 {1}</translation>
    </message>
    <message>
        <source>a frame that is no request of the cluster</source>
        <translation>這個訊框不是對叢集的請求</translation>
    </message>
    <message>
        <source>a jitter is between 0 and 1 hour</source>
        <translation>抖動須在 0 到 1 小時之間</translation>
    </message>
    <message>
        <source>a lag is between 0 and 1 hour</source>
        <translation>延遲須在 0 到 1 小時之間</translation>
    </message>
    <message>
        <source>a link joins two different nodes</source>
        <translation>鏈路要接兩個不同的節點</translation>
    </message>
    <message>
        <source>a loss is between 0% and 100%</source>
        <translation>丟包率須在 0% 到 100% 之間</translation>
    </message>
    <message>
        <source>a mail client</source>
        <translation>郵件用戶端</translation>
    </message>
    <message>
        <source>a mail or file client</source>
        <translation>郵件或檔案用戶端</translation>
    </message>
    <message>
        <source>a majority of the controllers voted for it</source>
        <translation>過半數的控制器投票給它</translation>
    </message>
    <message>
        <source>a member of a share group; acknowledge={5}, work.ms={6}</source>
        <translation>共享群組的成員；acknowledge={5}，work.ms={6}</translation>
    </message>
    <message>
        <source>a member that had not joined yet left</source>
        <translation>一個還沒加入的成員離開了</translation>
    </message>
    <message>
        <source>a moment that no run has come to: it is counted from 0, and at most {0} events</source>
        <translation>沒有任何執行到過的時刻：從 0 算起，最多 {0} 個事件</translation>
    </message>
    <message>
        <source>a new cluster took the place of the one this was for</source>
        <translation>它所屬的叢集已由新的叢集取代</translation>
    </message>
    <message>
        <source>a number is not whole, or does not fit</source>
        <translation>有個數字不是整數，或超出範圍</translation>
    </message>
    <message>
        <source>a producer needs a name</source>
        <translation>生產者需要名稱</translation>
    </message>
    <message>
        <source>a producer of the same transactional id began anew</source>
        <translation>同一個 transactional id 的生產者重新開始</translation>
    </message>
    <message>
        <source>a real client sends its records itself</source>
        <translation>真實用戶端自己送出訊息</translation>
    </message>
    <message>
        <source>a real cluster cannot be asked for that</source>
        <translation>無法要求真實叢集做這件事</translation>
    </message>
    <message>
        <source>a real cluster does not tell that</source>
        <translation>真實叢集不會告訴這件事</translation>
    </message>
    <message>
        <source>a real cluster does not tell what became of single records</source>
        <translation>真實叢集不會告訴單一訊息的下落</translation>
    </message>
    <message>
        <source>a reassignment to {0} was asked for</source>
        <translation>有人要求重新指派到 {0}</translation>
    </message>
    <message>
        <source>a row that is left out: {0}</source>
        <translation>略過一列：{0}</translation>
    </message>
    <message>
        <source>a simulated consumer begins where auto.offset.reset says; kafka-consumer-groups.sh sets offsets of real clients, over an open port</source>
        <translation>模擬的消費者從 auto.offset.reset 所說的地方開始；真實用戶端的位移由 kafka-consumer-groups.sh 經由開啟的埠設定</translation>
    </message>
    <message>
        <source>a value is missing here, or of another kind than it should be</source>
        <translation>這裡缺少一個值，或值的類型不對</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>確認後丟失</translation>
    </message>
    <message>
        <source>acks=0: it asked for no answer; the ISR was {6}</source>
        <translation>acks=0：它不要求回應；當時 ISR 是 {6}</translation>
    </message>
    <message>
        <source>acks=0: its producer asks for no answer, and takes it as written</source>
        <translation>acks=0：生產者不要回應，當作已經寫入</translation>
    </message>
    <message>
        <source>acks=1 does not ask for min.insync.replicas: the leader would have acknowledged alone, and consumers would see the records only later</source>
        <translation>acks=1 不看 min.insync.replicas：首領會獨自確認，消費者要晚些才看得到這些訊息</translation>
    </message>
    <message>
        <source>acks=1: it did not wait for the other replicas; the ISR was {6}</source>
        <translation>acks=1：它不等其他副本；當時 ISR 是 {6}</translation>
    </message>
    <message>
        <source>acks=1: the leader has it, and its producer is told that it is written</source>
        <translation>acks=1：首領有了，生產者得到「已寫入」的回應</translation>
    </message>
    <message>
        <source>acks=all instead of acks={0}: acknowledged only when all of the ISR ({1}) had them</source>
        <translation>以 acks=all 取代 acks={0}：ISR（{1}）全部都有了才確認</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2 and unclean.leader.election.enable=false: what was read is then not cut off</source>
        <translation>acks=all 搭配 min.insync.replicas=2 與 unclean.leader.election.enable=false：讀過的就不會被截斷</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2 instead of acks={0}: while the ISR was {1} they would have been refused, not acknowledged</source>
        <translation>以 acks=all 搭配 min.insync.replicas=2 取代 acks={0}：ISR 是 {1} 時它們會被拒絕，而不是被確認</translation>
    </message>
    <message>
        <source>acks=all with min.insync.replicas=2: an acknowledged batch is then not missing in a later leader&apos;s log</source>
        <translation>acks=all 搭配 min.insync.replicas=2：已確認的批次就不會在之後首領的日誌中缺少</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and answers when all of the ISR ({4}) have them; not yet: broker(s) {6}</source>
        <translation>acks=all：broker {3} 已經寫下，等 ISR（{4}）全都有了才回應；broker {6} 還沒有</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and its high watermark waits while the ISR, {4}, has fewer members than min.insync.replicas = {5}</source>
        <translation>acks=all：broker {3} 已經寫下；ISR（{4}）的成員少於 min.insync.replicas = {5} 時，它的高水位不會前進</translation>
    </message>
    <message>
        <source>acks=all: broker {3} has written them, and waits for broker(s) {6} too: it asked the controller to take them into the ISR, and has no answer</source>
        <translation>acks=all：broker {3} 已經寫下，也在等 broker {6}：它請控制器讓它們加入 ISR，還沒有得到回應</translation>
    </message>
    <message>
        <source>acks=all: every in-sync replica has it, and its producer is told that it is written</source>
        <translation>acks=all：每個同步副本都有了，生產者得到「已寫入」的回應</translation>
    </message>
    <message>
        <source>acks=all: every member of the ISR had them, and that was {6}; min.insync.replicas was {7}</source>
        <translation>acks=all：ISR 的每個成員都有它們，而 ISR 是 {6}；min.insync.replicas 是 {7}</translation>
    </message>
    <message>
        <source>acks=all: the leader answers only when all of the ISR ({2}) have the records</source>
        <translation>acks=all：首領要等 ISR（{2}）全部成員都有這些訊息才回應</translation>
    </message>
    <message>
        <source>acks=all: the leader takes nothing while the ISR, which was {2}, has fewer members than min.insync.replicas = {3}</source>
        <translation>acks=all：ISR（當時是 {2}）的成員少於 min.insync.replicas = {3} 時，首領什麼都不接受</translation>
    </message>
    <message>
        <source>acks=all: the records were appended, but before the ISR had them it fell to {2}, below min.insync.replicas = {3}</source>
        <translation>acks=all：訊息已附加，但在 ISR 都有它們之前，ISR 縮到 {2}，低於 min.insync.replicas = {3}</translation>
    </message>
    <message>
        <source>acks={3}, enable.idempotence={4}</source>
        <translation>acks={3}，enable.idempotence={4}</translation>
    </message>
    <message>
        <source>after an unclean shutdown: its high watermarks are those of its last checkpoint</source>
        <translation>在非正常關閉之後：高水位是最後一次檢查點的值</translation>
    </message>
    <message>
        <source>all its copies are in rack {0}: with it the partition goes offline</source>
        <translation>所有副本都在機架 {0}：它一倒下，分割槽就離線</translation>
    </message>
    <message>
        <source>all of it, by a stop</source>
        <translation>整個停下，是有人停的</translation>
    </message>
    <message>
        <source>an AMQP client</source>
        <translation>AMQP 用戶端</translation>
    </message>
    <message>
        <source>an HTTP answer: the other side is a web server</source>
        <translation>HTTP 回應：對方是網頁伺服器</translation>
    </message>
    <message>
        <source>an HTTP request (CONNECT): a proxy&apos;s client</source>
        <translation>HTTP 請求（CONNECT）：代理伺服器的用戶端</translation>
    </message>
    <message>
        <source>an HTTP request (DELETE)</source>
        <translation>HTTP 請求（DELETE）</translation>
    </message>
    <message>
        <source>an HTTP request (GET): a browser or a health check</source>
        <translation>HTTP 請求（GET）：瀏覽器或健康檢查</translation>
    </message>
    <message>
        <source>an HTTP request (HEAD): a health check</source>
        <translation>HTTP 請求（HEAD）：健康檢查</translation>
    </message>
    <message>
        <source>an HTTP request (OPTIONS)</source>
        <translation>HTTP 請求（OPTIONS）</translation>
    </message>
    <message>
        <source>an HTTP request (PATCH)</source>
        <translation>HTTP 請求（PATCH）</translation>
    </message>
    <message>
        <source>an HTTP request (POST)</source>
        <translation>HTTP 請求（POST）</translation>
    </message>
    <message>
        <source>an HTTP request (PUT)</source>
        <translation>HTTP 請求（PUT）</translation>
    </message>
    <message>
        <source>an HTTP request (TRACE)</source>
        <translation>HTTP 請求（TRACE）</translation>
    </message>
    <message>
        <source>an SSH client</source>
        <translation>SSH 用戶端</translation>
    </message>
    <message>
        <source>an answer to something else came</source>
        <translation>來的是另一個問題的回應</translation>
    </message>
    <message>
        <source>an eligible replica is alive again</source>
        <translation>有資格的副本又活過來了</translation>
    </message>
    <message>
        <source>an input of a kind that is not known</source>
        <translation>不認得這一類輸入</translation>
    </message>
    <message>
        <source>an input stands before the first branch</source>
        <translation>有輸入寫在第一個分支之前</translation>
    </message>
    <message>
        <source>an unclean leader election was asked for</source>
        <translation>有人要求不潔首領選舉</translation>
    </message>
    <message>
        <source>another comparison took its place</source>
        <translation>另一個比較取代了它</translation>
    </message>
    <message>
        <source>another moment was asked for</source>
        <translation>已要求顯示另一個時刻</translation>
    </message>
    <message>
        <source>another one began with transactional.id={1}, or its transaction took too long</source>
        <translation>另一個用 transactional.id={1} 開始了，或是它的交易太久</translation>
    </message>
    <message>
        <source>another one is being run; wait until it is there</source>
        <translation>另一次還在執行；請等它完成</translation>
    </message>
    <message>
        <source>another run took the place of the one this was for</source>
        <translation>它所屬的執行已由另一次執行取代</translation>
    </message>
    <message>
        <source>another session was opened</source>
        <translation>已開啟另一份工作紀錄檔</translation>
    </message>
    <message>
        <source>auto.offset.reset=earliest or latest says where to go on</source>
        <translation>auto.offset.reset=earliest 或 latest 說明從哪裡繼續</translation>
    </message>
    <message>
        <source>auto.offset.reset={3}, partition.assignment.strategy={4}</source>
        <translation>auto.offset.reset={3}，partition.assignment.strategy={4}</translation>
    </message>
    <message>
        <source>automatic preferred leader election (auto.leader.rebalance.enable, every {0})</source>
        <translation>自動偏好首領選舉（auto.leader.rebalance.enable，每 {0} 一次）</translation>
    </message>
    <message>
        <source>balanced-leaders wants as many leaders in each rack, and {0} partitions do not go into {1} racks</source>
        <translation>balanced-leaders 要每個機架的首領一樣多，而 {0} 個分割槽不能平分到 {1} 個機架</translation>
    </message>
    <message>
        <source>branch {0} stands twice</source>
        <translation>分支 {0} 出現了兩次</translation>
    </message>
    <message>
        <source>broker id {0} is negative</source>
        <translation>broker 編號 {0} 是負數</translation>
    </message>
    <message>
        <source>broker id {0} stands twice</source>
        <translation>broker 編號 {0} 出現了兩次</translation>
    </message>
    <message>
        <source>broker {0}</source>
        <translation>broker {0}</translation>
    </message>
    <message>
        <source>broker {0} came back from an unclean shutdown</source>
        <translation>broker {0} 從非正常關閉中回來了</translation>
    </message>
    <message>
        <source>broker {0} cuts 1 record off</source>
        <translation>broker {0} 截斷 1 則訊息</translation>
    </message>
    <message>
        <source>broker {0} gets {2} record(s) of {1}</source>
        <translation>broker {0} 收到 {1} 的 {2} 則訊息</translation>
    </message>
    <message>
        <source>broker {0} gets {2} record(s) of {1} for {3}</source>
        <translation>broker {0} 收到 {1} 寫給 {3} 的 {2} 則訊息</translation>
    </message>
    <message>
        <source>broker {0} has caught up with the leader&apos;s log</source>
        <translation>broker {0} 已追上首領的日誌</translation>
    </message>
    <message>
        <source>broker {0} has fetched it</source>
        <translation>broker {0} 抓取到了</translation>
    </message>
    <message>
        <source>broker {0} has fetched {2} record(s) of {3} from broker {1}</source>
        <translation>broker {0} 從 broker {1} 取得 {3} 的 {2} 則訊息</translation>
    </message>
    <message>
        <source>broker {0} has no replica of {1}-{2} (Replicas: {3})</source>
        <translation>broker {0} 沒有 {1}-{2} 的副本（Replicas：{3}）</translation>
    </message>
    <message>
        <source>broker {0} has no session in ZooKeeper any more</source>
        <translation>broker {0} 在 ZooKeeper 裡已經沒有工作階段</translation>
    </message>
    <message>
        <source>broker {0} has stopped</source>
        <translation>broker {0} 已停止</translation>
    </message>
    <message>
        <source>broker {0} has written it, at offset {1}</source>
        <translation>broker {0} 寫入了，在位移 {1}</translation>
    </message>
    <message>
        <source>broker {0} has {1} replicas, broker {2} has {3}; {4} would be even</source>
        <translation>broker {0} 有 {1} 個副本，broker {2} 有 {3} 個；平均應為 {4}</translation>
    </message>
    <message>
        <source>broker {0} is fenced</source>
        <translation>broker {0} 被隔離</translation>
    </message>
    <message>
        <source>broker {0} is gone, and for {1} nobody could elect: the controller was gone too</source>
        <translation>broker {0} 不見了，而且有 {1} 沒有誰能選舉：控制器也不見了</translation>
    </message>
    <message>
        <source>broker {0} is not paused</source>
        <translation>broker {0} 沒有凍住</translation>
    </message>
    <message>
        <source>broker {0} is not running</source>
        <translation>broker {0} 沒有在執行</translation>
    </message>
    <message>
        <source>broker {0} is not the controller</source>
        <translation>broker {0} 不是控制器</translation>
    </message>
    <message>
        <source>broker {0} is paused already</source>
        <translation>broker {0} 已經凍住了</translation>
    </message>
    <message>
        <source>broker {0} is paused, not stopped: resume it</source>
        <translation>broker {0} 是凍住，不是停止：請將它解凍</translation>
    </message>
    <message>
        <source>broker {0} is paused: a hung process does not answer a signal; resume or kill it</source>
        <translation>broker {0} 已凍住：卡住的行程不會回應訊號；請將它解凍，或強制終止</translation>
    </message>
    <message>
        <source>broker {0} is running already</source>
        <translation>broker {0} 已經在執行</translation>
    </message>
    <message>
        <source>broker {0} is shutting down (controlled shutdown)</source>
        <translation>broker {0} 正在關閉（受控關閉）</translation>
    </message>
    <message>
        <source>broker {0} is shutting down already</source>
        <translation>broker {0} 已經在關閉</translation>
    </message>
    <message>
        <source>broker {0} is unfenced</source>
        <translation>broker {0} 解除隔離</translation>
    </message>
    <message>
        <source>broker {0} leads {1} partitions, broker {2} leads {3}; {4} would be even</source>
        <translation>broker {0} 領導 {1} 個分割槽，broker {2} 領導 {3} 個；平均應為 {4}</translation>
    </message>
    <message>
        <source>broker {0} leads {2}, which holds their state</source>
        <translation>broker {0} 擔任 {2} 的首領，它們的狀態就存在其中</translation>
    </message>
    <message>
        <source>broker {0} runs: stop it first</source>
        <translation>broker {0} 正在執行：先停止它</translation>
    </message>
    <message>
        <source>broker {0} still has {1} replica(s), like that of {2}: move them away first; Kafka would take the broker out and leave them without it</source>
        <translation>broker {0} 還有 {1} 個副本，例如 {2} 的：先把它們移走；Kafka 會移除這個 broker，讓它們少了這一份</translation>
    </message>
    <message>
        <source>broker {0} was fenced</source>
        <translation>broker {0} 被隔離</translation>
    </message>
    <message>
        <source>broker {0} wrote it into ZooKeeper, and was the controller no more: no broker hears of it</source>
        <translation>broker {0} 把它寫進 ZooKeeper 時已經不是控制器：沒有 broker 會聽說</translation>
    </message>
    <message>
        <source>broker {0}: Kafka reads {1} as &apos;{2}&apos;, with all that stands behind it; &apos;{3}&apos; was probably meant</source>
        <translation>broker {0}：Kafka 把 {1} 讀成「{2}」，連後面的內容也算在內；原意大概是「{3}」</translation>
    </message>
    <message>
        <source>broker {0}: {1} stands twice; the last one counts</source>
        <translation>broker {0}：{1} 出現兩次；以最後一次為準</translation>
    </message>
    <message>
        <source>broker {1} answers broker {0}: {4}</source>
        <translation>broker {1} 回覆 broker {0}：{4}</translation>
    </message>
    <message>
        <source>broker {1} answers {0}: {4}</source>
        <translation>broker {1} 回覆 {0}：{4}</translation>
    </message>
    <message>
        <source>broker {1} cuts {0} records off</source>
        <translation>broker {1} 截斷 {0} 則訊息</translation>
    </message>
    <message>
        <source>broker {1} joins the ISR of {0}</source>
        <translation>broker {1} 加入 {0} 的 ISR</translation>
    </message>
    <message>
        <source>broker {1} joins the ISR of {0} partitions</source>
        <translation>broker {1} 加入 {0} 個分割槽的 ISR</translation>
    </message>
    <message>
        <source>broker {1} leads {0}</source>
        <translation>broker {1} 擔任 {0} 的首領</translation>
    </message>
    <message>
        <source>broker {1} leads {2}, which holds the group&apos;s offsets</source>
        <translation>broker {1} 擔任 {2} 的首領，群組的位移就存在其中</translation>
    </message>
    <message>
        <source>broker {1} leaves the ISR of {0}</source>
        <translation>broker {1} 離開 {0} 的 ISR</translation>
    </message>
    <message>
        <source>broker {1} leaves the ISR of {0} partitions</source>
        <translation>broker {1} 離開 {0} 個分割槽的 ISR</translation>
    </message>
    <message>
        <source>broker {3} leads since epoch {4}, and does not have it</source>
        <translation>從紀元 {4} 起由 broker {3} 領導，它沒有這些訊息</translation>
    </message>
    <message>
        <source>broker.heartbeat.interval.ms must be below broker.session.timeout.ms</source>
        <translation>broker.heartbeat.interval.ms 必須小於 broker.session.timeout.ms</translation>
    </message>
    <message>
        <source>brokers {0} run and hold nothing, and all copies are on {1}, which do not: the same machines under new numbers? With their old ones they find their logs again</source>
        <translation>broker {0} 在執行卻什麼都沒有，而所有副本都在沒有執行的 {1} 上：是同樣的機器換了編號嗎？換回舊編號就能找回它們的日誌</translation>
    </message>
    <message>
        <source>by a kill</source>
        <translation>因為強制終止</translation>
    </message>
    <message>
        <source>by a power loss</source>
        <translation>因為斷電</translation>
    </message>
    <message>
        <source>by a power loss; counted as written, and on no disk any more: {1} record(s), {3}</source>
        <translation>因為斷電；算是已寫入的 {1} 則訊息，任何磁碟上都沒有了：{3}</translation>
    </message>
    <message>
        <source>by a power loss; counted as written, and only on replicas that may not be elected now: {2} record(s), {3}</source>
        <translation>因為斷電；算是已寫入的 {2} 則訊息，現在只在不能當選的副本上：{3}</translation>
    </message>
    <message>
        <source>by a power loss; of records that count as written {1} are on no disk any more, {2} only on replicas that may not be elected: {3}</source>
        <translation>因為斷電；算是已寫入的訊息中，有 {1} 則任何磁碟上都沒有了，{2} 則只在不能當選的副本上：{3}</translation>
    </message>
    <message>
        <source>by a stop</source>
        <translation>因為停止</translation>
    </message>
    <message>
        <source>by a stop: it hands over its leaders first</source>
        <translation>因為停止：它先交出它的首領</translation>
    </message>
    <message>
        <source>combined= counts brokers that are controllers too: there are not so many</source>
        <translation>combined= 是兼任控制器的 broker 數：沒有那麼多 broker</translation>
    </message>
    <message>
        <source>compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; already runs</source>
        <translation>消費者「{0}」已經在執行</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; does not run</source>
        <translation>消費者「{0}」沒有在執行</translation>
    </message>
    <message>
        <source>consumer &apos;{0}&apos; is still leaving its group</source>
        <translation>消費者「{0}」還在離開它的群組</translation>
    </message>
    <message>
        <source>consumer {0} was told no error</source>
        <translation>消費者 {0} 沒有收到過錯誤</translation>
    </message>
    <message>
        <source>consumers with isolation.level=read_committed never see its records</source>
        <translation>isolation.level=read_committed 的消費者永遠看不到這些訊息</translation>
    </message>
    <message>
        <source>controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>controller id {0} is negative</source>
        <translation>控制器 id {0} 是負數</translation>
    </message>
    <message>
        <source>controller {0}</source>
        <translation>控制器 {0}</translation>
    </message>
    <message>
        <source>controller {0} is an observer already</source>
        <translation>控制器 {0} 已經是觀察者</translation>
    </message>
    <message>
        <source>controller {0} is not paused</source>
        <translation>控制器 {0} 沒有被凍住</translation>
    </message>
    <message>
        <source>controller {0} is not running</source>
        <translation>控制器 {0} 沒有在執行</translation>
    </message>
    <message>
        <source>controller {0} is paused already</source>
        <translation>控制器 {0} 已經凍住</translation>
    </message>
    <message>
        <source>controller {0} is paused: a hung process does not answer a signal; resume or kill it</source>
        <translation>控制器 {0} 已凍住：卡住的行程不會回應訊號；請將它解凍，或強制終止</translation>
    </message>
    <message>
        <source>controller {0} is running already</source>
        <translation>控制器 {0} 已在執行</translation>
    </message>
    <message>
        <source>controllers are added and removed since Kafka 3.9; those of preset {0} are fixed</source>
        <translation>Kafka 3.9 起才能增減控制器；預設組 {0} 的控制器是固定的</translation>
    </message>
    <message>
        <source>controllers decide again</source>
        <translation>控制器又能做決定</translation>
    </message>
    <message>
        <source>count must be at least 1, not {0}</source>
        <translation>count 至少要是 1，不能是 {0}</translation>
    </message>
    <message>
        <source>cross-rack wants each of {0} copies in a rack of its own, and there are {1} racks</source>
        <translation>cross-rack 要 {0} 個副本各在一個機架，而機架有 {1} 個</translation>
    </message>
    <message>
        <source>delivered {3} times without being accepted (share.delivery.count.limit)</source>
        <translation>交出了 {3} 次都沒有被接受（share.delivery.count.limit）</translation>
    </message>
    <message>
        <source>delivered {4} times without being accepted</source>
        <translation>它們交出了 {4} 次，都沒有被接受</translation>
    </message>
    <message>
        <source>down= and combined= do not go together: stop the broker afterwards</source>
        <translation>down= 和 combined= 不能並用：請之後再停止 broker</translation>
    </message>
    <message>
        <source>down= names broker {0}, which is not among the brokers</source>
        <translation>down= 提到 broker {0}，但它不在 broker 之中</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>eligible leader replicas came with Kafka 4.0; preset {0} has none</source>
        <translation>合格首領副本（ELR）從 Kafka 4.0 才有；版本預設組 {0} 沒有</translation>
    </message>
    <message>
        <source>enable.idempotence=true: if the first try was written, the second one is not written again</source>
        <translation>enable.idempotence=true：若第一次已寫入，第二次就不會再寫</translation>
    </message>
    <message>
        <source>enable.idempotence=true: what is sent again is then not written twice</source>
        <translation>enable.idempotence=true：重送的就不會寫入兩次</translation>
    </message>
    <message>
        <source>ended after {0} bytes of a frame&apos;s size</source>
        <translation>訊框長度只送了 {0} 位元組就結束</translation>
    </message>
    <message>
        <source>ended after {0} of a frame&apos;s {1} bytes</source>
        <translation>訊框共 {1} 位元組，只送了 {0} 就結束</translation>
    </message>
    <message>
        <source>epoch {2} of share group {3}, which others may read with it</source>
        <translation>共享群組 {3} 的 epoch {2}，其他成員可以一起讀</translation>
    </message>
    <message>
        <source>event {0} is no longer kept</source>
        <translation>事件 {0} 已不再保留</translation>
    </message>
    <message>
        <source>for {1} no majority of the controllers fetched from it</source>
        <translation>{1} 來沒有過半數的控制器向它抓取</translation>
    </message>
    <message>
        <source>from its next batch on</source>
        <translation>從它的下一個批次起</translation>
    </message>
    <message>
        <source>generation {2} of group {3}, shared out by {4}</source>
        <translation>群組 {3} 的第 {2} 世代，由 {4} 分派</translation>
    </message>
    <message>
        <source>group {0} rebalances</source>
        <translation>群組 {0} 重新平衡</translation>
    </message>
    <message>
        <source>group.instance.id: a member that comes back within session.timeout.ms ({6}) does not make the group share out anew</source>
        <translation>group.instance.id：在 session.timeout.ms（{6}）內回來的成員不會讓群組重新分派</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>閒置</translation>
    </message>
    <message>
        <source>in the ISR does not mean identical: its log ended at offset {4}, and it would have left the ISR only when it had lagged for longer than {6}</source>
        <translation>在 ISR 中不等於完全相同：它的日誌止於位移 {4}，要落後超過 {6} 才會離開 ISR</translation>
    </message>
    <message>
        <source>in the log of leader {0}, epoch {1} ends at offset {2}</source>
        <translation>在首領 {0} 的日誌裡，紀元 {1} 結束於位移 {2}</translation>
    </message>
    <message>
        <source>in the log of leader {3}, epoch {4} ends at offset {5}: it goes on there</source>
        <translation>在首領 {3} 的日誌中，紀元 {4} 止於位移 {5}：它從那裡繼續</translation>
    </message>
    <message>
        <source>in {4} tries no leader of {3} was reached</source>
        <translation>試了 {4} 次，{3} 都沒有首領收下</translation>
    </message>
    <message>
        <source>it cannot be read</source>
        <translation>無法讀取</translation>
    </message>
    <message>
        <source>it changes no election: the controller reads the cluster-wide setting and the topic&apos;s</source>
        <translation>它不會改變任何選舉：控制器看的是整個叢集的設定與主題的設定</translation>
    </message>
    <message>
        <source>it connects to a broker that does not exist</source>
        <translation>它連到一個不存在的 broker</translation>
    </message>
    <message>
        <source>it could not hand over its leaders in time</source>
        <translation>它沒能及時交出它的首領</translation>
    </message>
    <message>
        <source>it did not give back what it must within {2} (max.poll.interval.ms)</source>
        <translation>它沒在 {2} 內歸還該還的分割槽（max.poll.interval.ms）</translation>
    </message>
    <message>
        <source>it did not join again within {2} (max.poll.interval.ms)</source>
        <translation>它沒在 {2} 內重新加入（max.poll.interval.ms）</translation>
    </message>
    <message>
        <source>it does not read its answer of {0} bytes</source>
        <translation>它不讀取 {0} 位元組的回應</translation>
    </message>
    <message>
        <source>it does not vote, and does not run</source>
        <translation>它不投票，也沒有執行</translation>
    </message>
    <message>
        <source>it ends a transaction with epoch {1}, and epoch {2} is in force</source>
        <translation>它以紀元 {1} 結束交易，但現行的是紀元 {2}</translation>
    </message>
    <message>
        <source>it had not shut down cleanly, so nobody could know that it had everything; its log had nothing from offset {4} on</source>
        <translation>它沒有正常關閉，所以沒有人能知道它什麼都有；它的日誌從位移 {4} 起沒有內容</translation>
    </message>
    <message>
        <source>it had them once, but it had cut its log to offset {4} before</source>
        <translation>它曾有它們，但之前已把日誌截斷到位移 {4}</translation>
    </message>
    <message>
        <source>it has a new session: the old one had ended</source>
        <translation>它有了新的工作階段：舊的已經結束</translation>
    </message>
    <message>
        <source>it has a session in ZooKeeper</source>
        <translation>它在 ZooKeeper 裡有工作階段</translation>
    </message>
    <message>
        <source>it has epoch {1}, and a newer one began with epoch {2}</source>
        <translation>它的紀元是 {1}，而更新的一個已從紀元 {2} 開始</translation>
    </message>
    <message>
        <source>it has no leader, so that nothing can be copied</source>
        <translation>它沒有首領，所以無從複製</translation>
    </message>
    <message>
        <source>it is new, and its logs are empty</source>
        <translation>它是新的，日誌是空的</translation>
    </message>
    <message>
        <source>it is new, and takes over the metadata log first</source>
        <translation>它是新的，先接收詮釋資料日誌</translation>
    </message>
    <message>
        <source>it is no voter any more</source>
        <translation>它不再是投票者</translation>
    </message>
    <message>
        <source>it is registered, and the controller has told it its partitions</source>
        <translation>它已註冊，控制器也把它的分割槽告訴它了</translation>
    </message>
    <message>
        <source>it is registered, unfenced and serves clients</source>
        <translation>它已註冊、已解除隔離，開始服務用戶端</translation>
    </message>
    <message>
        <source>it is {1}</source>
        <translation>它是 {1}</translation>
    </message>
    <message>
        <source>it joined and then did not ask for its share within {2}</source>
        <translation>它加入後，沒在 {2} 內索取它的那一份</translation>
    </message>
    <message>
        <source>it knows what it knew, and gives each session its whole time</source>
        <translation>它還記得原來的一切，並重新給每個工作階段完整的時間</translation>
    </message>
    <message>
        <source>it left its group</source>
        <translation>它離開了群組</translation>
    </message>
    <message>
        <source>it names no replicas</source>
        <translation>沒有列出副本</translation>
    </message>
    <message>
        <source>it started</source>
        <translation>它啟動了</translation>
    </message>
    <message>
        <source>it started after an unclean shutdown</source>
        <translation>它在非正常關閉之後啟動</translation>
    </message>
    <message>
        <source>it still sends what it has</source>
        <translation>它還在送出手上的訊息</translation>
    </message>
    <message>
        <source>it waited too long for its first generation</source>
        <translation>它等第一個世代等太久了</translation>
    </message>
    <message>
        <source>it was killed: its group finds out by session.timeout.ms</source>
        <translation>它被強制終止：群組要等 session.timeout.ms 才會知道</translation>
    </message>
    <message>
        <source>it was killed: leaders take back what it held, its group finds out by group.share.session.timeout.ms</source>
        <translation>它被強制終止：首領收回它持有的訊息，群組要等 group.share.session.timeout.ms 才知道</translation>
    </message>
    <message>
        <source>it was not ended within {1} (transaction.timeout.ms)</source>
        <translation>它沒在 {1} 內結束（transaction.timeout.ms）</translation>
    </message>
    <message>
        <source>it was opened to be looked at only (--read-only)</source>
        <translation>它只供觀看（--read-only）</translation>
    </message>
    <message>
        <source>it was stopped</source>
        <translation>它被停止</translation>
    </message>
    <message>
        <source>it was stopped; its coordinator did not answer</source>
        <translation>它被停止；它的協調器沒有回應</translation>
    </message>
    <message>
        <source>it was the controller in epoch {2}, and broker {0} knows of epoch {3}</source>
        <translation>它是紀元 {2} 的控制器，而 broker {0} 已經知道紀元 {3}</translation>
    </message>
    <message>
        <source>it was to send {3} record(s)</source>
        <translation>它要送出 {3} 則訊息</translation>
    </message>
    <message>
        <source>its assignment could not be written: {0}</source>
        <translation>無法寫入它的分派：{0}</translation>
    </message>
    <message>
        <source>its certificate is not trusted</source>
        <translation>它的憑證不受信任</translation>
    </message>
    <message>
        <source>its connection ended before the answer to {2} came</source>
        <translation>在 {2} 的回應到達之前，它的連線已結束</translation>
    </message>
    <message>
        <source>its connection ended while {2} was on its way</source>
        <translation>{2} 還在途中時，它的連線已結束</translation>
    </message>
    <message>
        <source>its controllers</source>
        <translation>它的控制器</translation>
    </message>
    <message>
        <source>its coordinator cannot write: {0} has {1} replica(s) in sync, and min.insync.replicas is {2}</source>
        <translation>它的協調器無法寫入：{0} 有 {1} 個同步副本，而 min.insync.replicas 是 {2}</translation>
    </message>
    <message>
        <source>its coordinator is the leader of {0}, and there is none</source>
        <translation>它的協調器是 {0} 的首領，而現在沒有首領</translation>
    </message>
    <message>
        <source>its coordinator, broker {0}, does not work, and the controller has not noticed yet</source>
        <translation>它的協調器 broker {0} 已不運作，控制器尚未察覺</translation>
    </message>
    <message>
        <source>its coordinator, broker {0}, is still reading {1}</source>
        <translation>它的協調器 broker {0} 還在讀取 {1}</translation>
    </message>
    <message>
        <source>its heartbeat says it has caught up with the metadata</source>
        <translation>它的心跳說它已追上中繼資料</translation>
    </message>
    <message>
        <source>its leader is no number of a broker</source>
        <translation>它的 leader 不是 broker 編號</translation>
    </message>
    <message>
        <source>its leader, broker {0}, waited longer than {1} for the others to catch up</source>
        <translation>它的首領 broker {0} 等其他副本追上，等超過了 {1}</translation>
    </message>
    <message>
        <source>its leaders have moved away</source>
        <translation>它的首領都搬走了</translation>
    </message>
    <message>
        <source>its log is as it left it</source>
        <translation>它的日誌和離開時一樣</translation>
    </message>
    <message>
        <source>its process hangs: connections stay open, nothing answers</source>
        <translation>它的行程停住不動：連線開著，但沒有回應</translation>
    </message>
    <message>
        <source>its process was resumed</source>
        <translation>它的行程已解凍</translation>
    </message>
    <message>
        <source>its producer gives up: the record has failed</source>
        <translation>生產者放棄：這則訊息失敗了</translation>
    </message>
    <message>
        <source>its registration was deleted</source>
        <translation>它的註冊已刪除</translation>
    </message>
    <message>
        <source>its replicas are no numbers of brokers</source>
        <translation>它的副本不是 broker 編號</translation>
    </message>
    <message>
        <source>its replicas are to be {0}</source>
        <translation>它的副本將是 {0}</translation>
    </message>
    <message>
        <source>its requests hold {0} bytes</source>
        <translation>它的請求佔用 {0} 位元組</translation>
    </message>
    <message>
        <source>its session had ended, and it has heard of it only now</source>
        <translation>它的工作階段早已結束，它現在才知道</translation>
    </message>
    <message>
        <source>its settings have changed</source>
        <translation>它的設定已變更</translation>
    </message>
    <message>
        <source>joining</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>looks like {0} (the first bytes are {1}, a size of {2} to Kafka)</source>
        <translation>看起來像是{0}（開頭的位元組是 {1}，在 Kafka 看來是長度 {2}）</translation>
    </message>
    <message>
        <source>lose= counts records and cannot be negative</source>
        <translation>lose= 是訊息的數目，不能是負數</translation>
    </message>
    <message>
        <source>lose= goes with kill only</source>
        <translation>lose= 只能與 kill 一起用</translation>
    </message>
    <message>
        <source>lose=: what a killed process has written is the system&apos;s, and stays; only a power loss would take it</source>
        <translation>lose=：被強制終止的行程已寫出的資料歸系統保管，不會消失；只有斷電才會帶走它</translation>
    </message>
    <message>
        <source>member {3} did not answer for them within {4} (share.record.lock.duration.ms)</source>
        <translation>成員 {3} 在 {4} 內沒有回覆結果（share.record.lock.duration.ms）</translation>
    </message>
    <message>
        <source>message.timestamp.type=LogAppendTime</source>
        <translation>message.timestamp.type=LogAppendTime</translation>
    </message>
    <message>
        <source>min.insync.replicas is 1: below it there is no leader; kill the leader instead</source>
        <translation>min.insync.replicas 是 1：低於它就沒有首領了；請改為強制終止首領</translation>
    </message>
    <message>
        <source>min.insync.replicas is not in the texts: 1 is taken, as Kafka does without it</source>
        <translation>文字中沒有 min.insync.replicas：採用 1，如同 Kafka 未設定時</translation>
    </message>
    <message>
        <source>min.insync.replicas is the replication factor, {0}: one broker down, for a restart too, refuses acks=all</source>
        <translation>min.insync.replicas 等於副本數 {0}：只要一個 broker 停下，重新啟動也算，就會拒絕 acks=all</translation>
    </message>
    <message>
        <source>min.insync.replicas is {0}; who writes with acks=all is told NOT_ENOUGH_REPLICAS</source>
        <translation>min.insync.replicas 是 {0}；以 acks=all 寫入的會收到 NOT_ENOUGH_REPLICAS</translation>
    </message>
    <message>
        <source>min.insync.replicas {0} is above the replication factor {1}: before Kafka 4 acks=all is refused for ever; since then it counts as {2}</source>
        <translation>min.insync.replicas {0} 高於副本數 {1}：Kafka 4 之前會永遠拒絕 acks=all；之後則算作 {2}</translation>
    </message>
    <message>
        <source>min.insync.replicas=2 instead of {0}: while the ISR was {1} they would have been refused, not acknowledged</source>
        <translation>以 min.insync.replicas=2 取代 {0}：ISR 是 {1} 時它們會被拒絕，而不是被確認</translation>
    </message>
    <message>
        <source>more than 1 GiB: describe fewer topics at a time</source>
        <translation>超過 1 GiB：請一次描述較少的主題</translation>
    </message>
    <message>
        <source>more than {0} branches</source>
        <translation>超過 {0} 條分支</translation>
    </message>
    <message>
        <source>more than {0} values in one line, or nested too deeply</source>
        <translation>一行中超過 {0} 個值，或巢狀太深</translation>
    </message>
    <message>
        <source>never acknowledged, lost</source>
        <translation>從未確認，丟失</translation>
    </message>
    <message>
        <source>no acknowledged record of {0} was lost</source>
        <translation>{0} 沒有已確認的訊息遺失</translation>
    </message>
    <message>
        <source>no address was given</source>
        <translation>沒有給位址</translation>
    </message>
    <message>
        <source>no answer to {0} within {1} ms</source>
        <translation>{1} 毫秒內沒有回應 {0}</translation>
    </message>
    <message>
        <source>no answer within {0} ms</source>
        <translation>{0} 毫秒內沒有回應</translation>
    </message>
    <message>
        <source>no broker is in rack &apos;{0}&apos;</source>
        <translation>機架「{0}」裡沒有 broker</translation>
    </message>
    <message>
        <source>no broker is left that runs and has no copy of it</source>
        <translation>沒有其他執行中而還沒有它的副本的 broker</translation>
    </message>
    <message>
        <source>no broker is the controller just now</source>
        <translation>現在沒有 broker 是控制器</translation>
    </message>
    <message>
        <source>no broker is the controller just now: ask again when another one has won, after zookeeper.session.timeout.ms at most</source>
        <translation>現在沒有 broker 是控制器：等另一個當上再問，最多要 zookeeper.session.timeout.ms</translation>
    </message>
    <message>
        <source>no controller decides any more</source>
        <translation>再也沒有控制器能做決定</translation>
    </message>
    <message>
        <source>no controller leads just now: ask again in a few seconds, as Kafka&apos;s tools do</source>
        <translation>現在沒有領導的控制器：請過幾秒再試，Kafka 的工具也是如此</translation>
    </message>
    <message>
        <source>no controller leads: name one</source>
        <translation>沒有領導的控制器：請指名一個</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>沒有協調器</translation>
    </message>
    <message>
        <source>no heartbeat for {1} ({2})</source>
        <translation>{1} 沒有心跳（{2}）</translation>
    </message>
    <message>
        <source>no heartbeat for {1} ({2}) since controller {3} leads, which was {4} after its last</source>
        <translation>自控制器 {3} 領導起（該 broker 最後一次心跳後 {4}），{1} 沒有心跳（{2}）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.consumer.session.timeout.ms)</source>
        <translation>{2} 沒有心跳（group.consumer.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.share.session.timeout.ms)</source>
        <translation>{2} 沒有心跳（group.share.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (group.streams.session.timeout.ms)</source>
        <translation>{2} 沒有心跳（group.streams.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no heartbeat for {2} (session.timeout.ms)</source>
        <translation>{2} 沒有心跳（session.timeout.ms）</translation>
    </message>
    <message>
        <source>no port for broker {0} from {1} on at {2}: {3}</source>
        <translation>在 {2} 上從 {1} 起沒有連接埠可給 broker {0}：{3}</translation>
    </message>
    <message>
        <source>no real brokers run now: wait until they have started, or start others with `cluster brokers=3`</source>
        <translation>現在沒有真正的 broker 在執行：等它們啟動，或用 `cluster brokers=3` 啟動別的</translation>
    </message>
    <message>
        <source>no real client of the name {0} has asked anything</source>
        <translation>沒有名為 {0} 的真實用戶端問過任何事</translation>
    </message>
    <message>
        <source>no sign of it for {1} (zookeeper.session.timeout.ms)</source>
        <translation>{1} 沒有它的動靜（zookeeper.session.timeout.ms）</translation>
    </message>
    <message>
        <source>no such host</source>
        <translation>沒有這個主機</translation>
    </message>
    <message>
        <source>no version of ApiVersions is known to both</source>
        <translation>雙方沒有共同的 ApiVersions 版本</translation>
    </message>
    <message>
        <source>no writes, s</source>
        <translation>不能寫入（秒）</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>沒有</translation>
    </message>
    <message>
        <source>nobody can decide that: ZooKeeper is stopped</source>
        <translation>沒有誰能決定：ZooKeeper 停了</translation>
    </message>
    <message>
        <source>nobody can decide that: of the {0} who would be left to vote {1} run, and it takes {2}</source>
        <translation>沒有人能決定這件事：剩下的 {0} 個投票者中有 {1} 個在執行，需要 {2} 個</translation>
    </message>
    <message>
        <source>nobody can decide that: {0} of {1} controllers run, and it takes {2}. Kafka&apos;s tools say so after a minute</source>
        <translation>沒有誰能決定：{1} 個控制器中有 {0} 個在執行，需要 {2} 個。Kafka 的工具要一分鐘後才說</translation>
    </message>
    <message>
        <source>nobody knows where broker {0} is</source>
        <translation>沒有人知道 broker {0} 在哪裡</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
    <message>
        <source>none is left</source>
        <translation>已全部用完</translation>
    </message>
    <message>
        <source>not listed by the cluster</source>
        <translation>叢集沒有列出它</translation>
    </message>
    <message>
        <source>nothing is left to happen</source>
        <translation>再也沒有事會發生</translation>
    </message>
    <message>
        <source>nothing is left to happen, and the records have no answer</source>
        <translation>再也沒有事會發生，而訊息還沒有得到回應</translation>
    </message>
    <message>
        <source>nothing is recorded</source>
        <translation>沒有任何記錄</translation>
    </message>
    <message>
        <source>nothing would be different: no command of this branch has such a setting</source>
        <translation>不會有任何不同：這個分支沒有命令用到這樣的設定</translation>
    </message>
    <message>
        <source>of a request only {0} bytes came</source>
        <translation>一個請求只到了 {0} 位元組</translation>
    </message>
    <message>
        <source>offset {0} of {1} is not among the records that were lost</source>
        <translation>{1} 的位移 {0} 不在遺失的訊息之中</translation>
    </message>
    <message>
        <source>one connection carries all partitions between two real brokers: a single replica cannot be held back; `lag broker` holds back all of a broker&apos;s</source>
        <translation>兩個真實 broker 之間所有分割區共用一條連線：無法只拖住一個副本；`lag broker` 會拖住該 broker 的全部副本</translation>
    </message>
    <message>
        <source>one copy of a topic that coordinators need: with its broker groups and transactions stand still</source>
        <translation>協調者需要的主題只有一份副本：它的 broker 一停，群組和交易就停擺</translation>
    </message>
    <message>
        <source>only the first branch has no parent</source>
        <translation>只有第一個分支沒有上層分支</translation>
    </message>
    <message>
        <source>only the ways between brokers lead through here, and those to the controller</source>
        <translation>只有 broker 之間以及通往 controller 的連線會經過這裡</translation>
    </message>
    <message>
        <source>open session</source>
        <translation>開啟工作紀錄檔</translation>
    </message>
    <message>
        <source>opening was given up here after {0} events: the run in this file is too long</source>
        <translation>跑了 {0} 個事件後，在這裡放棄開啟：檔案裡的這次執行太長</translation>
    </message>
    <message>
        <source>other branches left this one; remove them first</source>
        <translation>還有別的分支從這裡分出；請先移除它們</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>次序錯亂</translation>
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
        <translation>封包 {0} 不在（或已不在）路上</translation>
    </message>
    <message>
        <source>packet {0} stands at a cut: heal the link first</source>
        <translation>封包 {0} 停在切斷的地方：先修復鏈路</translation>
    </message>
    <message>
        <source>partition.assignment.strategy=cooperative-sticky: members keep reading what they keep</source>
        <translation>partition.assignment.strategy=cooperative-sticky：成員繼續讀取它們保留的分割槽</translation>
    </message>
    <message>
        <source>paused before it was done</source>
        <translation>還沒做完就暫停了</translation>
    </message>
    <message>
        <source>ports are opened by the window, by `highwater serve` and by `highwater play`</source>
        <translation>連接埠由視窗、`highwater serve` 和 `highwater play` 開啟</translation>
    </message>
    <message>
        <source>preferred leader election was asked for</source>
        <translation>有人要求偏好首領選舉</translation>
    </message>
    <message>
        <source>preset {0} has its metadata in ZooKeeper, and no controllers of its own</source>
        <translation>預設 {0} 的中繼資料在 ZooKeeper 裡，沒有自己的控制器</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; already runs</source>
        <translation>生產者「{0}」已經在執行</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; does not run</source>
        <translation>生產者「{0}」沒有在執行</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; has no transaction open</source>
        <translation>生產者 &apos;{0}&apos; 沒有進行中的交易</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; still has records for {1} on their way</source>
        <translation>生產者「{0}」還有給 {1} 的訊息在路上</translation>
    </message>
    <message>
        <source>producer &apos;{0}&apos; writes in no transactions: start one with transactional.id=NAME</source>
        <translation>生產者 &apos;{0}&apos; 不在交易中寫入：請用 transactional.id=名稱 啟動一個</translation>
    </message>
    <message>
        <source>producer {0} was told no error</source>
        <translation>生產者 {0} 沒有收到過錯誤</translation>
    </message>
    <message>
        <source>real brokers are starting, which takes some seconds</source>
        <translation>真正的 broker 正在啟動，要幾秒鐘</translation>
    </message>
    <message>
        <source>real brokers cannot do that: only a simulation can</source>
        <translation>真實 broker 做不到：只有模擬可以</translation>
    </message>
    <message>
        <source>real brokers keep the clock&apos;s time: `advance` waits, and nothing else moves it</source>
        <translation>真實 broker 照時鐘走：`advance` 會等待，此外無法移動時間</translation>
    </message>
    <message>
        <source>real clients are connected, and nobody knows what they will do</source>
        <translation>有真正的用戶端連著，沒有人知道它們會做什麼</translation>
    </message>
    <message>
        <source>real clients are connected: their cluster goes on, and its past can be looked at but not changed (go live, or let them disconnect)</source>
        <translation>有真實用戶端連線：它們的叢集繼續運作，過去只能看、不能改（請回到即時，或讓它們中斷連線）</translation>
    </message>
    <message>
        <source>real clients are connected; opening another run would take the cluster from them</source>
        <translation>有真實用戶端連線；開啟另一次執行會奪走它們的叢集</translation>
    </message>
    <message>
        <source>real clients&apos; records took {0} MiB of memory, and may take {1} (highwater.log.max.bytes): those older than {2} go</source>
        <translation>真實用戶端的訊息佔了 {0} MiB 記憶體，上限是 {1}（highwater.log.max.bytes）：早於 {2} 的先刪除</translation>
    </message>
    <message>
        <source>reassignments under way</source>
        <translation>進行中的副本重新指派</translation>
    </message>
    <message>
        <source>records of {0} fail: {1}</source>
        <translation>{0} 的訊息失敗：{1}</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒絕</translation>
    </message>
    <message>
        <source>refused: {0}</source>
        <translation>被拒絕：{0}</translation>
    </message>
    <message>
        <source>rejected by a member</source>
        <translation>有成員拒絕了它們</translation>
    </message>
    <message>
        <source>remove branch</source>
        <translation>移除分支</translation>
    </message>
    <message>
        <source>replay with</source>
        <translation>改用其他設定重跑</translation>
    </message>
    <message>
        <source>replica.lag.max.messages or replica.lag.time.max.ms allow</source>
        <translation>replica.lag.max.messages 或 replica.lag.time.max.ms 所容許的</translation>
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
        <translation>retries 大於 0：批次會重送給屆時的首領</translation>
    </message>
    <message>
        <source>sasl.jaas.config: no username in it (expected: ...LoginModule required username=&quot;NAME&quot; password=&quot;...&quot;;)</source>
        <translation>sasl.jaas.config：裡面沒有使用者名稱（應為 ...LoginModule required username=&quot;NAME&quot; password=&quot;...&quot;;）</translation>
    </message>
    <message>
        <source>sasl.mechanism={0}: not there yet; PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512 are</source>
        <translation>sasl.mechanism={0}：還不支援；支援的是 PLAIN、SCRAM-SHA-256 與 SCRAM-SHA-512</translation>
    </message>
    <message>
        <source>save scenario</source>
        <translation>儲存情境檔</translation>
    </message>
    <message>
        <source>save session</source>
        <translation>儲存工作紀錄檔</translation>
    </message>
    <message>
        <source>security.protocol={0}: expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL</source>
        <translation>security.protocol={0}：應為 PLAINTEXT、SSL、SASL_PLAINTEXT 或 SASL_SSL</translation>
    </message>
    <message>
        <source>seen between two looks that were {0} apart</source>
        <translation>在相隔 {0} 的兩次查看之間看到</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>share coordinators are told of its topics first</source>
        <translation>先把它的主題告訴共享協調器</translation>
    </message>
    <message>
        <source>share coordinators know its partitions now</source>
        <translation>共享協調器現在知道它的分割槽了</translation>
    </message>
    <message>
        <source>somebody acted in the past: this belongs to the branch that was left</source>
        <translation>有人在過去做了改變：這屬於已離開的分支</translation>
    </message>
    <message>
        <source>stable</source>
        <translation>穩定</translation>
    </message>
    <message>
        <source>static has places for {0} partitions, and {1} are wanted</source>
        <translation>static 寫了 {0} 個分割槽的位置，而要的是 {1} 個</translation>
    </message>
    <message>
        <source>static wants {0} different brokers for each partition, and one has &apos;{1}&apos;</source>
        <translation>static 的每個分割槽要 {0} 個不同的 broker，而其中一個是「{1}」</translation>
    </message>
    <message>
        <source>static-in-rack has racks for {0} partitions, and {1} are wanted</source>
        <translation>static-in-rack 寫了 {0} 個分割槽的機架，而要的是 {1} 個</translation>
    </message>
    <message>
        <source>still waiting</source>
        <translation>還在等待</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>taken for down, as no partition has them in its ISR beside a leader: {0}</source>
        <translation>視為停機，因為沒有任何有 leader 的分割槽把它們列在 ISR 中：{0}</translation>
    </message>
    <message>
        <source>the PROXY protocol of a load balancer, which Kafka does not know</source>
        <translation>負載平衡器的 PROXY 協定，Kafka 不認得</translation>
    </message>
    <message>
        <source>the answer to its {0} request would take more than {1} MiB</source>
        <translation>對它的 {0} 請求的回應會超過 {1} MiB</translation>
    </message>
    <message>
        <source>the beginning of this run, where the brokers&apos; settings are made, is no longer kept</source>
        <translation>broker 的設定在這次執行的開頭就已決定，而那個開頭已不再保留</translation>
    </message>
    <message>
        <source>the branch it begins from was removed</source>
        <translation>它的起點分支已被移除</translation>
    </message>
    <message>
        <source>the branch that goes on, {0}, is not in it</source>
        <translation>繼續前進的分支 {0} 不在裡面</translation>
    </message>
    <message>
        <source>the broker closed the connection</source>
        <translation>broker 關閉了連線</translation>
    </message>
    <message>
        <source>the broker could not prove that it knows the password: it may be another one than it claims</source>
        <translation>broker 無法證明它知道密碼：它可能不是它自稱的那一個</translation>
    </message>
    <message>
        <source>the broker does not take {0}; it takes {1}</source>
        <translation>broker 不接受 {0}；它接受 {1}</translation>
    </message>
    <message>
        <source>the broker knows no login that can be used here</source>
        <translation>broker 沒有這裡能用的登入方式</translation>
    </message>
    <message>
        <source>the broker wants a number of SCRAM iterations that is not safe</source>
        <translation>broker 要求的 SCRAM 迭代次數不安全</translation>
    </message>
    <message>
        <source>the broker&apos;s part of the SCRAM login makes no sense</source>
        <translation>broker 在 SCRAM 登入中送來的內容不合理</translation>
    </message>
    <message>
        <source>the brokers listen already</source>
        <translation>broker 已經在監聽</translation>
    </message>
    <message>
        <source>the bytes of a frame are not hexadecimal</source>
        <translation>訊框的位元組不是十六進位</translation>
    </message>
    <message>
        <source>the client does not know the password</source>
        <translation>用戶端不知道密碼</translation>
    </message>
    <message>
        <source>the client does not trust this port&apos;s certificate ({0}): it needs the CA in its ssl.truststore</source>
        <translation>用戶端不信任這個埠的憑證（{0}）：它的 ssl.truststore 裡要有這個 CA</translation>
    </message>
    <message>
        <source>the client shows no certificate (ssl.keystore), and this port wants one</source>
        <translation>用戶端沒有出示憑證（ssl.keystore），而這個埠要求憑證</translation>
    </message>
    <message>
        <source>the client wants to log in by {0}, and this port takes {1}</source>
        <translation>用戶端想用 {0} 登入，而這個埠接受 {1}</translation>
    </message>
    <message>
        <source>the client&apos;s certificate is not trusted: {0}</source>
        <translation>用戶端的憑證不受信任：{0}</translation>
    </message>
    <message>
        <source>the client&apos;s first message is none of SCRAM</source>
        <translation>用戶端的第一則訊息不是 SCRAM</translation>
    </message>
    <message>
        <source>the client&apos;s last message belongs to another login</source>
        <translation>用戶端的最後一則訊息屬於另一次登入</translation>
    </message>
    <message>
        <source>the client&apos;s last message is none of SCRAM</source>
        <translation>用戶端的最後一則訊息不是 SCRAM</translation>
    </message>
    <message>
        <source>the client&apos;s own</source>
        <translation>用戶端自己的</translation>
    </message>
    <message>
        <source>the cluster did not tell {0}: {1}</source>
        <translation>叢集沒有告知{0}：{1}</translation>
    </message>
    <message>
        <source>the cluster has not settled within {0}</source>
        <translation>叢集在 {0} 內沒有穩定下來</translation>
    </message>
    <message>
        <source>the connection was closed while TLS began: {0}</source>
        <translation>TLS 開始時連線就被關閉：{0}</translation>
    </message>
    <message>
        <source>the connection was closed without an answer</source>
        <translation>連線沒有回應就被關閉</translation>
    </message>
    <message>
        <source>the connection was closed without an answer: the port may want TLS (security.protocol=SSL)</source>
        <translation>連線沒有回應就被關閉：這個埠可能要求 TLS（security.protocol=SSL）</translation>
    </message>
    <message>
        <source>the controller answers broker {0}: {4}</source>
        <translation>控制器回覆 broker {0}：{4}</translation>
    </message>
    <message>
        <source>the controllers run inside the brokers here: name a broker</source>
        <translation>這裡的 controller 在 broker 之內執行：請指名 broker</translation>
    </message>
    <message>
        <source>the disk of a real broker is this machine&apos;s</source>
        <translation>真實 broker 的磁碟就是這部機器的磁碟</translation>
    </message>
    <message>
        <source>the eligible leader replicas</source>
        <translation>合格首領副本</translation>
    </message>
    <message>
        <source>the first branch is where all others come from</source>
        <translation>其他分支都由第一個分支而來</translation>
    </message>
    <message>
        <source>the first command that would be different is refused with these settings</source>
        <translation>用這些設定，第一個會不同的命令就被拒絕了</translation>
    </message>
    <message>
        <source>the group names no topic for dead letters any more</source>
        <translation>群組已不再指定死信的主題</translation>
    </message>
    <message>
        <source>the high watermark has passed it: consumers may read it</source>
        <translation>高水位越過了它：消費者可以讀到</translation>
    </message>
    <message>
        <source>the leader before answered its producer all the same: it had not heard that it leads no more, or the answer was on its way</source>
        <translation>前一個首領仍回應了生產者：它還不知道自己已不是首領，或者回應已在路上</translation>
    </message>
    <message>
        <source>the leader of {3} answered {4}, and there is no second try</source>
        <translation>{3} 的首領回應 {4}，死信不會重送</translation>
    </message>
    <message>
        <source>the leader&apos;s log has no such offset any more; auto.offset.reset={3} says where it goes on</source>
        <translation>首領的日誌已沒有這個位移；接下來從哪裡讀，由 auto.offset.reset={3} 決定</translation>
    </message>
    <message>
        <source>the leader&apos;s log on broker {2} does not have offsets {3}</source>
        <translation>broker {2} 上首領的日誌沒有位移 {3}</translation>
    </message>
    <message>
        <source>the log of controller {2} does not go back to where its own ends</source>
        <translation>控制器 {2} 的日誌起點已超過載入快照一方的日誌末端</translation>
    </message>
    <message>
        <source>the log of leader {0} ends at {1}</source>
        <translation>首領 {0} 的日誌到 {1} 為止</translation>
    </message>
    <message>
        <source>the log of leader {3} has nothing of epoch {4} or before it; auto.offset.reset={6} says where it goes on</source>
        <translation>首領 {3} 的日誌沒有紀元 {4} 或更早的內容；auto.offset.reset={6} 決定從哪裡繼續</translation>
    </message>
    <message>
        <source>the login by {0} failed: {1}</source>
        <translation>以 {0} 登入失敗：{1}</translation>
    </message>
    <message>
        <source>the login failed: {0}</source>
        <translation>登入失敗：{0}</translation>
    </message>
    <message>
        <source>the moment where it would begin to differ is no longer kept</source>
        <translation>開始不同的那一刻已不再保留</translation>
    </message>
    <message>
        <source>the name &apos;{0}&apos; is taken by a produce command</source>
        <translation>名稱「{0}」已由 produce 命令使用</translation>
    </message>
    <message>
        <source>the name &apos;{0}&apos; is taken by a real client</source>
        <translation>名稱「{0}」已由真實用戶端使用</translation>
    </message>
    <message>
        <source>the name {3} does not begin with {4} (errors.deadletterqueue.topic.name.prefix)</source>
        <translation>名稱 {3} 不是以 {4} 開頭（errors.deadletterqueue.topic.name.prefix）</translation>
    </message>
    <message>
        <source>the new leader, broker {2}, has them</source>
        <translation>新首領 broker {2} 有這些訊息</translation>
    </message>
    <message>
        <source>the other side sent something that is no base64</source>
        <translation>對方送來的不是 base64</translation>
    </message>
    <message>
        <source>the others are further behind its leader, broker {0}, than {1}</source>
        <translation>其他副本落後首領 broker {0}，超過 {1}</translation>
    </message>
    <message>
        <source>the parent of branch {0} does not stand before it</source>
        <translation>分支 {0} 的上層分支沒有寫在它前面</translation>
    </message>
    <message>
        <source>the partition</source>
        <translation>該分割槽</translation>
    </message>
    <message>
        <source>the partition has no number</source>
        <translation>分割槽沒有編號</translation>
    </message>
    <message>
        <source>the plan moves a copy to broker {0}, which is down: it will not end</source>
        <translation>計畫把副本移到停機的 broker {0}：它不會結束</translation>
    </message>
    <message>
        <source>the plan names broker {0} twice; Kafka refuses it</source>
        <translation>計畫兩次提到 broker {0}；Kafka 會拒絕</translation>
    </message>
    <message>
        <source>the ports of real brokers are open</source>
        <translation>真實 broker 的埠已經開著</translation>
    </message>
    <message>
        <source>the power loss took what broker {0} had not flushed</source>
        <translation>斷電帶走了 broker {0} 還沒刷入磁碟的內容</translation>
    </message>
    <message>
        <source>the quorum says nothing of itself</source>
        <translation>控制器仲裁組沒有回報自己的狀態</translation>
    </message>
    <message>
        <source>the reassignment of {0} is complete</source>
        <translation>{0} 的副本重新指派完成</translation>
    </message>
    <message>
        <source>the reassignment was cancelled</source>
        <translation>副本重新指派被取消</translation>
    </message>
    <message>
        <source>the reassignments under way</source>
        <translation>進行中的重新分配</translation>
    </message>
    <message>
        <source>the record is on its way to broker {0}, which leads {1}</source>
        <translation>訊息正送往 broker {0}，它是 {1} 的首領</translation>
    </message>
    <message>
        <source>the session of the member that held them has ended</source>
        <translation>持有它們的成員，工作階段結束了</translation>
    </message>
    <message>
        <source>the settings of all topics</source>
        <translation>所有主題的設定</translation>
    </message>
    <message>
        <source>the settings of topics</source>
        <translation>主題的設定</translation>
    </message>
    <message>
        <source>the sizes of logs</source>
        <translation>日誌的大小</translation>
    </message>
    <message>
        <source>the start of HTTP/2</source>
        <translation>HTTP/2 的開頭</translation>
    </message>
    <message>
        <source>the start of a TLS handshake: the other side uses TLS, this listener does not</source>
        <translation>TLS 交握的開頭：對方使用 TLS，這個接聽埠不使用</translation>
    </message>
    <message>
        <source>the tool failed</source>
        <translation>工具執行失敗</translation>
    </message>
    <message>
        <source>the tool failed: no broker was registered when it asked</source>
        <translation>工具執行失敗：它詢問時沒有已註冊的 broker</translation>
    </message>
    <message>
        <source>the tool failed: the replication factor is larger than the number of live brokers</source>
        <translation>工具執行失敗：副本數大於執行中的 broker 數</translation>
    </message>
    <message>
        <source>the topic is compacted: there is a newer record with the same key, or a deletion has had its time</source>
        <translation>這個主題會壓縮：同一個鍵有更新的訊息，或者刪除標記的時間到了</translation>
    </message>
    <message>
        <source>the transaction of producer &apos;{0}&apos; is ending already</source>
        <translation>生產者 &apos;{0}&apos; 的交易已經在結束</translation>
    </message>
    <message>
        <source>the trusted certificates cannot be read</source>
        <translation>無法讀取受信任的憑證</translation>
    </message>
    <message>
        <source>there are no share groups in Kafka {0}: they came with 4.2</source>
        <translation>Kafka {0} 沒有共享群組：4.2 才有</translation>
    </message>
    <message>
        <source>there is a broker {0} already</source>
        <translation>已經有 broker {0}</translation>
    </message>
    <message>
        <source>there is no branch in it</source>
        <translation>裡面沒有任何分支</translation>
    </message>
    <message>
        <source>there is no broker {0}</source>
        <translation>沒有 broker {0}</translation>
    </message>
    <message>
        <source>there is no broker {0} (there are {1})</source>
        <translation>沒有 broker {0}（有 {1}）</translation>
    </message>
    <message>
        <source>there is no cluster in it</source>
        <translation>裡面沒有叢集</translation>
    </message>
    <message>
        <source>there is no cluster yet</source>
        <translation>還沒有叢集</translation>
    </message>
    <message>
        <source>there is no cluster yet (make one with: cluster brokers=3)</source>
        <translation>還沒有叢集（可用此命令建立：cluster brokers=3）</translation>
    </message>
    <message>
        <source>there is no consumer &apos;{0}&apos;</source>
        <translation>沒有消費者「{0}」</translation>
    </message>
    <message>
        <source>there is no controller {0}</source>
        <translation>沒有控制器 {0}</translation>
    </message>
    <message>
        <source>there is no controller {0} (there are {1})</source>
        <translation>沒有控制器 {0}（有 {1}）</translation>
    </message>
    <message>
        <source>there is no event {0}</source>
        <translation>沒有事件 {0}</translation>
    </message>
    <message>
        <source>there is no event {0} (the newest is {1})</source>
        <translation>沒有事件 {0}（最新的是 {1}）</translation>
    </message>
    <message>
        <source>there is no partition {0}-{1}</source>
        <translation>沒有分割槽 {0}-{1}</translation>
    </message>
    <message>
        <source>there is no preset &apos;{0}&apos; (there are {1})</source>
        <translation>沒有版本預設組 &apos;{0}&apos;（有 {1}）</translation>
    </message>
    <message>
        <source>there is no producer &apos;{0}&apos;</source>
        <translation>沒有生產者「{0}」</translation>
    </message>
    <message>
        <source>there is no producer or consumer &apos;{0}&apos;</source>
        <translation>沒有生產者或消費者「{0}」</translation>
    </message>
    <message>
        <source>there is no simulated producer &apos;{0}&apos; that runs</source>
        <translation>沒有執行中的模擬生產者 &apos;{0}&apos;</translation>
    </message>
    <message>
        <source>there is no such branch</source>
        <translation>沒有這個分支</translation>
    </message>
    <message>
        <source>there is no topic {3}, and it is not made (errors.deadletterqueue.auto.create.topics.enable)</source>
        <translation>沒有主題 {3}，也不會自動建立（errors.deadletterqueue.auto.create.topics.enable）</translation>
    </message>
    <message>
        <source>there is no user {0}</source>
        <translation>沒有使用者 {0}</translation>
    </message>
    <message>
        <source>there is nothing in it</source>
        <translation>裡面什麼都沒有</translation>
    </message>
    <message>
        <source>there was none any more, and it was the first to notice</source>
        <translation>已經沒有控制器，而它最先發現</translation>
    </message>
    <message>
        <source>this belongs to the branch that was left</source>
        <translation>這屬於已離開的分支</translation>
    </message>
    <message>
        <source>this branch is the one that goes on; switch to another one first</source>
        <translation>繼續前進的正是這個分支；請先切換到別的分支</translation>
    </message>
    <message>
        <source>this client&apos;s certificate cannot be read</source>
        <translation>無法讀取這個用戶端的憑證</translation>
    </message>
    <message>
        <source>this client&apos;s key cannot be read</source>
        <translation>無法讀取這個用戶端的金鑰</translation>
    </message>
    <message>
        <source>this cluster has no ZooKeeper: presets up to 2.8 have one</source>
        <translation>這個叢集沒有 ZooKeeper：2.8 以前的版本預設組才有</translation>
    </message>
    <message>
        <source>this cluster has one controller, which never fails: begin one with controllers=3</source>
        <translation>這個叢集只有一個從不故障的控制器：請用 controllers=3 另建一個</translation>
    </message>
    <message>
        <source>this cluster is called {0}</source>
        <translation>這個叢集叫做 {0}</translation>
    </message>
    <message>
        <source>this is a question, or moves time: ask the session</source>
        <translation>這是提問，或是移動時間的命令：要由執行中的叢集來回答</translation>
    </message>
    <message>
        <source>this is a real cluster, and only looked at: `unlock {0}` lets it be changed</source>
        <translation>這是真實的叢集，只供觀看：`unlock {0}` 允許更改它</translation>
    </message>
    <message>
        <source>this is a real cluster: only a simulation can do that</source>
        <translation>這是真實的叢集：只有模擬做得到</translation>
    </message>
    <message>
        <source>this is a simulation: nobody has to unlock it</source>
        <translation>這是模擬：不需要解鎖</translation>
    </message>
    <message>
        <source>this is no session file: its first line does not say so</source>
        <translation>這不是工作紀錄檔：第一行沒有這樣寫明</translation>
    </message>
    <message>
        <source>this is not the password of {0}</source>
        <translation>這不是 {0} 的密碼</translation>
    </message>
    <message>
        <source>this line is not JSON</source>
        <translation>這一行不是 JSON</translation>
    </message>
    <message>
        <source>this link is not whole: a part of it is missing, or was changed on its way</source>
        <translation>這個連結不完整：少了一部分，或在傳送途中被改動了</translation>
    </message>
    <message>
        <source>this link is of version {0}, which takes a newer Highwater</source>
        <translation>這個連結是第 {0} 版，需要較新的 Highwater</translation>
    </message>
    <message>
        <source>this port takes no logins (security.protocol without SASL is right there)</source>
        <translation>這個埠不接受登入（這裡該用沒有 SASL 的 security.protocol）</translation>
    </message>
    <message>
        <source>this port wants TLS, and the client speaks plain text (security.protocol is to be SSL or SASL_SSL)</source>
        <translation>這個埠要求 TLS，而用戶端說的是明文（security.protocol 應該是 SSL 或 SASL_SSL）</translation>
    </message>
    <message>
        <source>this port wants TLS, and what came looks like {0}</source>
        <translation>這個埠要求 TLS，而送來的看起來像是{0}</translation>
    </message>
    <message>
        <source>this run does not fit into a link of {0} characters: hand it on as a file</source>
        <translation>這次執行放不進 {0} 個字元的連結：請改用檔案分享</translation>
    </message>
    <message>
        <source>throttles are not set from here: use kafka-reassign-partitions.sh --throttle</source>
        <translation>這裡不設定限速：請用 kafka-reassign-partitions.sh --throttle</translation>
    </message>
    <message>
        <source>time goes on from an earlier moment: this belongs to what came after it</source>
        <translation>時間從較早的時刻繼續：這屬於那之後發生的事</translation>
    </message>
    <message>
        <source>time is moved by the time controls here, not by this command</source>
        <translation>這裡的時間由時間控制項移動，不用這個命令</translation>
    </message>
    <message>
        <source>tombstones: a record that deletes a key must have one; see key and keys</source>
        <translation>tombstones：要刪除鍵的訊息必須有鍵；見 key 和 keys</translation>
    </message>
    <message>
        <source>topic {0} has partitions 0 to {1}, not {2}</source>
        <translation>主題 {0} 的分割槽是 0 到 {1}，沒有 {2}</translation>
    </message>
    <message>
        <source>topic {3} takes none (errors.deadletterqueue.group.enable)</source>
        <translation>主題 {3} 不收死信（errors.deadletterqueue.group.enable）</translation>
    </message>
    <message>
        <source>topicctl has no strategy &apos;{0}&apos; (there are any, balanced-leaders, in-rack, cross-rack, static and static-in-rack)</source>
        <translation>topicctl 沒有策略「{0}」（有 any、balanced-leaders、in-rack、cross-rack、static 和 static-in-rack）</translation>
    </message>
    <message>
        <source>transactional.id stays as the producer began with it: start another one</source>
        <translation>transactional.id 在生產者啟動後不能改：請另外啟動一個</translation>
    </message>
    <message>
        <source>transactional.id: simulated producers join transactions as those of Kafka 4 do (KIP-890); real clients can do so with any preset</source>
        <translation>transactional.id：模擬的生產者照 Kafka 4 的方式加入交易（KIP-890）；真實的用戶端在任何版本預設組都可以</translation>
    </message>
    <message>
        <source>two of its copies share a rack, though there is another one</source>
        <translation>它有兩份副本在同一機架，雖然還有別的機架</translation>
    </message>
    <message>
        <source>typed by hand or by a port scanner</source>
        <translation>手動輸入，或連接埠掃描器</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable is true, and the controller looks for partitions without a leader every {0}</source>
        <translation>unclean.leader.election.enable 是 true，控制器每 {0} 尋找沒有首領的分割槽</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable lets a replica lead that may lack records; its log had nothing from offset {4} on</source>
        <translation>unclean.leader.election.enable 讓可能缺少訊息的副本擔任首領；它的日誌從位移 {4} 起沒有內容</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable=false, and no unclean election by hand: {0} would have waited without a leader until broker {1} was back</source>
        <translation>unclean.leader.election.enable=false，也不手動做不潔選舉：{0} 會在沒有首領的情況下等到 broker {1} 回來</translation>
    </message>
    <message>
        <source>unclean.leader.election.enable=true lets another replica lead, and may lose records</source>
        <translation>unclean.leader.election.enable=true 讓另一個副本擔任首領，但可能遺失訊息</translation>
    </message>
    <message>
        <source>version {0} of session files is not known here</source>
        <translation>這裡不認得第 {0} 版的工作紀錄檔</translation>
    </message>
    <message>
        <source>what answers there does not speak Kafka&apos;s protocol</source>
        <translation>那裡回應的不是 Kafka 的協定</translation>
    </message>
    <message>
        <source>what answers there does not speak TLS: the port is probably one for plain text</source>
        <translation>那裡回應的不是 TLS：這個埠大概是明文的</translation>
    </message>
    <message>
        <source>what broker {0} says</source>
        <translation>broker {0} 的說法</translation>
    </message>
    <message>
        <source>what is not decided yet is decided now</source>
        <translation>還沒決定的，現在決定</translation>
    </message>
    <message>
        <source>what real brokers send each other is bytes here, not packets that could be taken out</source>
        <translation>真實 broker 互傳的內容在這裡只是位元組，不是可以抽掉的封包</translation>
    </message>
    <message>
        <source>what takes time stands alone in its line</source>
        <translation>需要時間的命令要單獨寫一行</translation>
    </message>
    <message>
        <source>who may lead outside the ISR</source>
        <translation>ISR 以外誰可以當首領</translation>
    </message>
    <message>
        <source>why of what?</source>
        <translation>要問什麼的原因？</translation>
    </message>
    <message>
        <source>without a controlled shutdown</source>
        <translation>沒有經過受控關閉</translation>
    </message>
    <message>
        <source>writes are taken {0} s sooner</source>
        <translation>提早 {0} 秒恢復寫入</translation>
    </message>
    <message>
        <source>writes to {0} are refused: {1} in sync, {2} required</source>
        <translation>{0} 拒絕寫入：{1} 個同步，需要 {2} 個</translation>
    </message>
    <message>
        <source>writes to {0} partitions of {1} are refused: {2} in sync, {3} required</source>
        <translation>{1} 的 {0} 個分割槽拒絕寫入：{2} 個同步，需要 {3} 個</translation>
    </message>
    <message>
        <source>{0} acknowledged records of {1} are lost</source>
        <translation>{1} 的 {0} 則已確認訊息遺失</translation>
    </message>
    <message>
        <source>{0} are connected, and the system gives no room for another: {1}</source>
        <translation>已有 {0} 個連線，系統不再給新的空間：{1}</translation>
    </message>
    <message>
        <source>{0} asked for a new assignment</source>
        <translation>{0} 要求重新分派</translation>
    </message>
    <message>
        <source>{0} by {1}</source>
        <translation>{0}，以 {1}</translation>
    </message>
    <message>
        <source>{0} came back while the group was sharing out</source>
        <translation>{0} 在群組分派時回來了</translation>
    </message>
    <message>
        <source>{0} came back with another choice of assignors</source>
        <translation>{0} 回來了，選的分派策略不同</translation>
    </message>
    <message>
        <source>{0} came before a login, which this port wants (security.protocol is to be SASL_PLAINTEXT or SASL_SSL)</source>
        <translation>{0} 在登入之前就來了，而這個埠要求登入（security.protocol 應該是 SASL_PLAINTEXT 或 SASL_SSL）</translation>
    </message>
    <message>
        <source>{0} came in the middle of a login</source>
        <translation>{0} 在登入途中來了</translation>
    </message>
    <message>
        <source>{0} cannot be run: {1}</source>
        <translation>{0} 無法執行：{1}</translation>
    </message>
    <message>
        <source>{0} commands could not be carried out on the new branch</source>
        <translation>有 {0} 個命令無法在新分支上執行</translation>
    </message>
    <message>
        <source>{0} connected to broker {1}</source>
        <translation>{0} 連上 broker {1}</translation>
    </message>
    <message>
        <source>{0} copies are wanted, and {1} brokers run</source>
        <translation>要 {0} 個副本，而執行中的 broker 有 {1} 個</translation>
    </message>
    <message>
        <source>{0} did not ask for its share</source>
        <translation>{0} 沒有索取它的那一份</translation>
    </message>
    <message>
        <source>{0} did not give back its partitions in time</source>
        <translation>{0} 沒有及時歸還分割槽</translation>
    </message>
    <message>
        <source>{0} did not give back its tasks in time</source>
        <translation>{0} 沒有及時歸還任務</translation>
    </message>
    <message>
        <source>{0} did not join again</source>
        <translation>{0} 沒有重新加入</translation>
    </message>
    <message>
        <source>{0} does not serve {1} in a version that is known here</source>
        <translation>{0} 沒有提供這裡認得的 {1} 版本</translation>
    </message>
    <message>
        <source>{0} gets a leader that may lack records</source>
        <translation>{0} 的新首領可能缺少訊息</translation>
    </message>
    <message>
        <source>{0} goes offline</source>
        <translation>{0} 離線</translation>
    </message>
    <message>
        <source>{0} has no other in-sync replica than broker {1}</source>
        <translation>{0} 除了 broker {1} 之外，沒有其他同步副本</translation>
    </message>
    <message>
        <source>{0} has read {2} record(s) of {3} from broker {1}</source>
        <translation>{0} 從 broker {1} 讀到 {3} 的 {2} 則訊息</translation>
    </message>
    <message>
        <source>{0} has {1} lost record(s) again</source>
        <translation>{0}：{1} 則遺失的訊息回來了</translation>
    </message>
    <message>
        <source>{0} in sync, {1} required</source>
        <translation>{0} 份同步，需要 {1} 份</translation>
    </message>
    <message>
        <source>{0} is a setting of share consumers: it goes with share=true</source>
        <translation>{0} 是共享消費者的設定：要和 share=true 一起用</translation>
    </message>
    <message>
        <source>{0} is being reassigned: drain broker {1} when that is done</source>
        <translation>{0} 的副本正在重新指派：完成後再清空 broker {1}</translation>
    </message>
    <message>
        <source>{0} is below min.insync.replicas {1} already</source>
        <translation>{0} 已經低於 min.insync.replicas {1}</translation>
    </message>
    <message>
        <source>{0} is no number of a broker: &apos;{1}&apos;</source>
        <translation>{0} 不是 broker 編號：「{1}」</translation>
    </message>
    <message>
        <source>{0} is the id of a broker</source>
        <translation>{0} 是某個 broker 的 id</translation>
    </message>
    <message>
        <source>{0} is told that its records for {3} are written</source>
        <translation>{0} 得知它寫給 {3} 的訊息已寫入</translation>
    </message>
    <message>
        <source>{0} joined</source>
        <translation>{0} 加入了</translation>
    </message>
    <message>
        <source>{0} joined again with another subscription</source>
        <translation>{0} 以不同的訂閱重新加入</translation>
    </message>
    <message>
        <source>{0} leaders move</source>
        <translation>{0} 個首領換人</translation>
    </message>
    <message>
        <source>{0} leaders move (to broker {1})</source>
        <translation>{0} 個首領換人（換成 broker {1}）</translation>
    </message>
    <message>
        <source>{0} left</source>
        <translation>{0} 離開了</translation>
    </message>
    <message>
        <source>{0} lost records are back</source>
        <translation>{0} 則遺失的訊息回來了</translation>
    </message>
    <message>
        <source>{0} lost {1} acknowledged record(s)</source>
        <translation>{0}：{1} 則已確認的訊息不見了</translation>
    </message>
    <message>
        <source>{0} lost {1} record(s) sent with acks=0</source>
        <translation>{0}：{1} 則以 acks=0 送出的訊息不見了</translation>
    </message>
    <message>
        <source>{0} messages</source>
        <translation>{0} 則訊息</translation>
    </message>
    <message>
        <source>{0} more lines that say nothing of a cluster</source>
        <translation>另有 {0} 行與叢集無關</translation>
    </message>
    <message>
        <source>{0} needs the racks of all brokers, and the texts do not have them</source>
        <translation>{0} 需要所有 broker 的機架，而文字中沒有</translation>
    </message>
    <message>
        <source>{0} of {1} brokers have no rack: Kafka&apos;s tools refuse to place replicas by racks then</source>
        <translation>{1} 個 broker 中有 {0} 個沒有機架：這時 Kafka 的工具拒絕按機架放置副本</translation>
    </message>
    <message>
        <source>{0} partitions get a leader that may lack records</source>
        <translation>{0} 個分割槽的新首領可能缺少訊息</translation>
    </message>
    <message>
        <source>{0} partitions go offline</source>
        <translation>{0} 個分割槽離線</translation>
    </message>
    <message>
        <source>{0} partitions have a leader again</source>
        <translation>{0} 個分割槽又有首領</translation>
    </message>
    <message>
        <source>{0} partitions have all replicas in sync again</source>
        <translation>{0} 個分割槽的副本又全部同步</translation>
    </message>
    <message>
        <source>{0} partitions refuse writes of acks=all</source>
        <translation>{0} 個分割槽拒絕 acks=all 的寫入</translation>
    </message>
    <message>
        <source>{0} partitions take writes of acks=all again</source>
        <translation>{0} 個分割槽又接受 acks=all 的寫入</translation>
    </message>
    <message>
        <source>{0} racks for {1} brokers: name no more than one for each</source>
        <translation>{1} 個 broker 卻有 {0} 個機架：每個 broker 最多一個</translation>
    </message>
    <message>
        <source>{0} reassignments are complete</source>
        <translation>{0} 個副本重新指派完成</translation>
    </message>
    <message>
        <source>{0} records are lost</source>
        <translation>{0} 則訊息遺失</translation>
    </message>
    <message>
        <source>{0} records are lost all the same</source>
        <translation>仍有 {0} 則訊息遺失</translation>
    </message>
    <message>
        <source>{0} records are not lost</source>
        <translation>{0} 則訊息不會丟失</translation>
    </message>
    <message>
        <source>{0} records fail no more</source>
        <translation>{0} 則訊息不再失敗</translation>
    </message>
    <message>
        <source>{0} records more fail</source>
        <translation>多 {0} 則訊息失敗</translation>
    </message>
    <message>
        <source>{0} records of {1} are lost</source>
        <translation>{1} 的 {0} 則訊息遺失</translation>
    </message>
    <message>
        <source>{0} says something else of itself</source>
        <translation>{0} 更改了自己的資料</translation>
    </message>
    <message>
        <source>{0} waited too long</source>
        <translation>{0} 等太久了</translation>
    </message>
    <message>
        <source>{0} wants all {1} copies of a partition in one rack, and rack {2} has {3} brokers</source>
        <translation>{0} 要一個分割槽的 {1} 個副本都在同一機架，而機架 {2} 有 {3} 個 broker</translation>
    </message>
    <message>
        <source>{0} wants other topics</source>
        <translation>{0} 想要其他主題</translation>
    </message>
    <message>
        <source>{0} was removed</source>
        <translation>{0} 被移除</translation>
    </message>
    <message>
        <source>{0}, and all clients together hold more than {1} MiB</source>
        <translation>{0}，而所有用戶端合計佔用超過 {1} MiB</translation>
    </message>
    <message>
        <source>{0}, and nothing has moved for {1} ms</source>
        <translation>{0}，而且已有 {1} 毫秒毫無動靜</translation>
    </message>
    <message>
        <source>{0}-{1} does not tell its offsets</source>
        <translation>{0}-{1} 沒有告知它的位移</translation>
    </message>
    <message>
        <source>{0}-{1} has no leader</source>
        <translation>{0}-{1} 沒有首領</translation>
    </message>
    <message>
        <source>{0}-{1} has no record at offset {2}</source>
        <translation>{0}-{1} 在位移 {2} 沒有訊息</translation>
    </message>
    <message>
        <source>{0}-{1}: {2} replicas and {3} log_dirs; kafka-reassign-partitions refuses that, both must be equally long</source>
        <translation>{0}-{1}：{2} 個副本卻有 {3} 個 log_dirs；kafka-reassign-partitions 會拒絕，兩者必須一樣長</translation>
    </message>
    <message>
        <source>{0}. It calls itself {1}; if that does not lead there from here, say where it is: --map {2}={3}:PORT</source>
        <translation>{0}。它自稱 {1}；如果從這裡到不了，請說明它在哪裡：--map {2}={3}:PORT</translation>
    </message>
    <message>
        <source>{0}: a JKS file, which only Java reads. Make a PKCS12 file of it: keytool -importkeystore -srckeystore OLD -destkeystore NEW -deststoretype PKCS12</source>
        <translation>{0}：這是只有 Java 能讀的 JKS 檔。請轉成 PKCS12：keytool -importkeystore -srckeystore OLD -destkeystore NEW -deststoretype PKCS12</translation>
    </message>
    <message>
        <source>{0}: cleaned {1} of {2} record(s)</source>
        <translation>{0}：{2} 則訊息清掉了 {1} 則</translation>
    </message>
    <message>
        <source>{0}: connection to broker {1} ended</source>
        <translation>{0}：與 broker {1} 的連線結束</translation>
    </message>
    <message>
        <source>{0}: it cannot be written</source>
        <translation>{0}：無法寫入</translation>
    </message>
    <message>
        <source>{0}: it cannot be written: {1}</source>
        <translation>{0}：無法寫入：{1}</translation>
    </message>
    <message>
        <source>{0}: its header says replication factor {1}, partition {2} has {3}; the rows count</source>
        <translation>{0}：標頭說副本數是 {1}，分割槽 {2} 卻有 {3} 個；以各列為準</translation>
    </message>
    <message>
        <source>{0}: its leader {1} is down</source>
        <translation>{0}：它的 leader {1} 已停機</translation>
    </message>
    <message>
        <source>{0}: its leader {1} is not in its ISR</source>
        <translation>{0}：它的 leader {1} 不在 ISR 中</translation>
    </message>
    <message>
        <source>{0}: its state names a broker that has no replica of it</source>
        <translation>{0}：它的狀態提到一個沒有其副本的 broker</translation>
    </message>
    <message>
        <source>{0}: neither PEM nor PKCS12</source>
        <translation>{0}：既不是 PEM 也不是 PKCS12</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.consumer.session.timeout.ms)</source>
        <translation>{0}：{1} 沒有心跳（group.consumer.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.share.session.timeout.ms)</source>
        <translation>{0}：{1} 沒有心跳（group.share.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (group.streams.session.timeout.ms)</source>
        <translation>{0}：{1} 沒有心跳（group.streams.session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: no heartbeat for {1} (session.timeout.ms)</source>
        <translation>{0}：{1} 沒有心跳（session.timeout.ms）</translation>
    </message>
    <message>
        <source>{0}: only its header is in the text, so nobody knows where its partitions are; it is left out</source>
        <translation>{0}：文字中只有它的標頭，不知道分割槽在哪裡；略過它</translation>
    </message>
    <message>
        <source>{0}: partition {1} is not in the text; what comes behind it is left out</source>
        <translation>{0}：文字中沒有分割槽 {1}；略過它後面的部分</translation>
    </message>
    <message>
        <source>{0}: real brokers get their records from a plain producer here, which does not know that setting</source>
        <translation>{0}：真實 broker 的記錄來自這裡一個簡單的 producer，它不認得這個設定</translation>
    </message>
    <message>
        <source>{0}: real clients have sent so much that the beginning of this run is no longer kept; it cannot be saved whole</source>
        <translation>{0}：真實用戶端送來太多資料，這次執行的開頭已不再保留，無法完整儲存</translation>
    </message>
    <message>
        <source>{0}: reassignment to {1} begins</source>
        <translation>{0}：開始重新指派到 {1}</translation>
    </message>
    <message>
        <source>{0}: the file cannot be opened: {1}</source>
        <translation>{0}：檔案無法開啟：{1}</translation>
    </message>
    <message>
        <source>{0}: the file cannot be read: {1}</source>
        <translation>{0}：檔案無法讀取：{1}</translation>
    </message>
    <message>
        <source>{0}: the file has more than {1} bytes</source>
        <translation>{0}：檔案超過 {1} 位元組</translation>
    </message>
    <message>
        <source>{0}: the file has {1} bytes; at most {2} are read</source>
        <translation>{0}：檔案有 {1} 位元組；最多讀取 {2}</translation>
    </message>
    <message>
        <source>{0}: the password does not open it</source>
        <translation>{0}：密碼打不開它</translation>
    </message>
    <message>
        <source>{0}: the reassignment is cancelled</source>
        <translation>{0}：副本重新指派已取消</translation>
    </message>
    <message>
        <source>{0}: there is no certificate in {1}</source>
        <translation>{0}：{1} 裡沒有憑證</translation>
    </message>
    <message>
        <source>{0}: there is no key in {1}</source>
        <translation>{0}：{1} 裡沒有金鑰</translation>
    </message>
    <message>
        <source>{0}: there is no such file</source>
        <translation>{0}：沒有這個檔案</translation>
    </message>
    <message>
        <source>{0}: this is a directory, not a scenario file</source>
        <translation>{0}：這是目錄，不是情境檔</translation>
    </message>
    <message>
        <source>{0}: topics or partitions came or went</source>
        <translation>{0}：主題或分割槽有增減</translation>
    </message>
    <message>
        <source>{0}: what broker {1} acknowledged from offset {2} on is lost</source>
        <translation>{0}：broker {1} 從位移 {2} 起確認的訊息遺失了</translation>
    </message>
    <message>
        <source>{0}: {1} cannot be read: {2}</source>
        <translation>{0}：無法讀取 {1}：{2}</translation>
    </message>
    <message>
        <source>{0}: {1} is the default again</source>
        <translation>{0}：{1} 恢復為預設值</translation>
    </message>
    <message>
        <source>{0}: {1} is too large</source>
        <translation>{0}：{1} 太大</translation>
    </message>
    <message>
        <source>{0}: {1} of {2} partitions are in the text</source>
        <translation>{0}：{2} 個分割槽中只有 {1} 個在文字中</translation>
    </message>
    <message>
        <source>{0}: {1}; it is placed as Kafka places new topics</source>
        <translation>{0}：{1}；改依 Kafka 放置新主題的方式放置</translation>
    </message>
    <message>
        <source>{0}: {1}={2} is left out: {3}</source>
        <translation>{0}：略過 {1}={2}：{3}</translation>
    </message>
    <message>
        <source>{0}:1: the file is UTF-16; scenario files are UTF-8</source>
        <translation>{0}:1：檔案是 UTF-16；情境檔要用 UTF-8</translation>
    </message>
    <message>
        <source>{0}:{1}: the file goes on after this line; at most {2} lines are read</source>
        <translation>{0}:{1}：檔案在這一行之後還有內容；最多讀取 {2} 行</translation>
    </message>
    <message>
        <source>{1} controllers vote, and {2} of them decide</source>
        <translation>{1} 個控制器投票，其中 {2} 個就能決定</translation>
    </message>
    <message>
        <source>{1} has no leader to send them to</source>
        <translation>{1} 沒有首領可以送</translation>
    </message>
    <message>
        <source>{1} has no leader: no member of its ISR ({2}) or ELR is alive</source>
        <translation>{1} 沒有首領：其 ISR（{2}）與 ELR 的成員都不在運作</translation>
    </message>
    <message>
        <source>{1} is out of group {0}</source>
        <translation>{1} 被移出群組 {0}</translation>
    </message>
    <message>
        <source>{1} takes batches of at most {9} bytes (max.message.bytes of the topic, or message.max.bytes)</source>
        <translation>{1} 接受的批次最多 {9} 位元組（主題的 max.message.bytes，或 message.max.bytes）</translation>
    </message>
    <message>
        <source>{1} takes records of a transaction only after the coordinator has added the partition to it</source>
        <translation>協調器把分割槽加入交易之後，{1} 才接受該交易的訊息</translation>
    </message>
    <message>
        <source>{3} is offline: leader {4} → none, epoch {5}</source>
        <translation>{3} 離線：首領 {4} → 無，紀元 {5}</translation>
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
        <translation>{3}：副本重新指派開始，副本 {4}</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}</source>
        <translation>{3}：首領 {4} → {5}，紀元 {6}</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}, by an unclean election</source>
        <translation>{3}：首領 {4} → {5}，紀元 {6}，經不潔選舉</translation>
    </message>
    <message>
        <source>{3}: leader {4} → {5}, epoch {6}, elected as the last known leader</source>
        <translation>{3}：首領 {4} → {5}，紀元 {6}，以最後已知首領的身分當選</translation>
    </message>
    <message>
        <source>{3}: reassignment complete, replicas {4}</source>
        <translation>{3}：副本重新指派完成，副本 {4}</translation>
    </message>
    <message>
        <source>{3}: the cluster refused: {4}</source>
        <translation>{3}：叢集拒絕了：{4}</translation>
    </message>
    <message>
        <source>{3}: {4} old record(s) deleted, the log starts at {5}</source>
        <translation>{3}：刪除了 {4} 則舊訊息，日誌從 {5} 開始</translation>
    </message>
</context>
<context>
    <name>hw::ui::Actions</name>
    <message>
        <source>%1 a second</source>
        <translation>每秒 %1 張</translation>
    </message>
    <message>
        <source>%1 is the key of &quot;%2&quot;.</source>
        <translation>%1 是「%2」的按鍵。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n broker(s), %2</source>
        <translation>
            <numerusform>%1：%n 個 broker，%2</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;About Highwater</source>
        <translation>關於 Highwater(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Break a copy</source>
        <translation>弄壞一份複本(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢復(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Broker %1</source>
        <translation>&amp;Broker %1</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>叢集(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Controller traffic</source>
        <translation>控制器的往來訊息(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Elect preferred leaders everywhere</source>
        <translation>全部選出偏好首領(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>檔案(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>全螢幕(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Heal every link</source>
        <translation>修復所有鏈路(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>說明(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;High contrast</source>
        <translation>高對比(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Import a real cluster…</source>
        <translation>匯入真實叢集(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>按鍵(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill</source>
        <translation>強制終止(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即強制終止首領(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>課程(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>淺色(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Live</source>
        <translation>即時(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Map of all brokers</source>
        <translation>所有 broker 的地圖(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;New cluster…</source>
        <translation>新增叢集(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Open scenario…</source>
        <translation>開啟情境檔(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Panels</source>
        <translation>面板(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>凍住(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>結束(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Recent runs</source>
        <translation>最近的執行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Reduced motion</source>
        <translation>減少動態(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>解凍(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save session</source>
        <translation>儲存工作紀錄(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Step</source>
        <translation>單步(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Tables of brokers and partitions</source>
        <translation>Broker 與分割槽表格(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>佈景主題(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Timeline</source>
        <translation>時間軸(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>復原(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Unlock the real cluster, or lock it</source>
        <translation>將真實叢集解鎖或鎖上(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>檢視(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Words in the picture</source>
        <translation>圖中的詞語(&amp;W)</translation>
    </message>
    <message>
        <source>A broker, topic, partition, group, client, record or event</source>
        <translation>Broker、主題、分割槽、群組、用戶端、訊息或事件</translation>
    </message>
    <message>
        <source>A running cluster in a window of its own: nothing of it changes</source>
        <translation>在獨立視窗中查看執行中的叢集：它不會有任何改變</translation>
    </message>
    <message>
        <source>A&amp;dd a broker</source>
        <translation>新增 broker(&amp;D)</translation>
    </message>
    <message>
        <source>All brokers and partitions as two large tables, and back</source>
        <translation>所有 Broker 與分割槽的兩個大表格，再按返回</translation>
    </message>
    <message>
        <source>An action, or a command of the console</source>
        <translation>一個動作，或主控台的一個命令</translation>
    </message>
    <message>
        <source>B  or  .</source>
        <translation>B 或 .</translation>
    </message>
    <message>
        <source>Back to my cluster</source>
        <translation>回到我的叢集</translation>
    </message>
    <message>
        <source>Blank the window</source>
        <translation>遮住視窗</translation>
    </message>
    <message>
        <source>Blank the window, and show it again (a remote control&apos;s &quot;black screen&quot;)</source>
        <translation>遮住視窗，再顯示回來（簡報遙控器的「黑畫面」）</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢復</translation>
    </message>
    <message>
        <source>Cop&amp;y the run as a scenario</source>
        <translation>將這次執行複製為情境檔(&amp;Y)</translation>
    </message>
    <message>
        <source>Copy the run as a lin&amp;k</source>
        <translation>將這次執行複製為連結(&amp;K)</translation>
    </message>
    <message>
        <source>Create &amp;topic…</source>
        <translation>建立主題(&amp;T)…</translation>
    </message>
    <message>
        <source>Curves over the time bar, by the names of Kafka&apos;s metrics</source>
        <translation>時間列上方的曲線，以 Kafka 指標命名</translation>
    </message>
    <message>
        <source>D&amp;ark</source>
        <translation>深色(&amp;A)</translation>
    </message>
    <message>
        <source>De&amp;mos</source>
        <translation>示範(&amp;M)</translation>
    </message>
    <message>
        <source>Det&amp;ails</source>
        <translation>詳細資料(&amp;A)</translation>
    </message>
    <message>
        <source>Drop below min &amp;ISR</source>
        <translation>降到最小 &amp;ISR 之下</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 之下</translation>
    </message>
    <message>
        <source>E&amp;xport canvas as PNG or SVG…</source>
        <translation>將畫布匯出為 PNG 或 SVG(&amp;X)…</translation>
    </message>
    <message>
        <source>Everything that can be done, by its name</source>
        <translation>所有能做的事，按名稱尋找</translation>
    </message>
    <message>
        <source>Export &amp;animation…</source>
        <translation>匯出動畫(&amp;A)…</translation>
    </message>
    <message>
        <source>Export &amp;report…</source>
        <translation>匯出報告(&amp;R)…</translation>
    </message>
    <message>
        <source>F&amp;ailure scenarios on this cluster</source>
        <translation>在這個叢集上執行故障情境(&amp;A)</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>更快</translation>
    </message>
    <message>
        <source>Fi&amp;nd…</source>
        <translation>尋找(&amp;N)…</translation>
    </message>
    <message>
        <source>Find a broker, a topic, a client, a record, an event, and go there</source>
        <translation>尋找 Broker、主題、用戶端、訊息或事件，並前往</translation>
    </message>
    <message>
        <source>Find an actio&amp;n…</source>
        <translation>尋找動作(&amp;N)…</translation>
    </message>
    <message>
        <source>Fold i&amp;dentical partitions</source>
        <translation>摺疊相同的分割槽(&amp;D)</translation>
    </message>
    <message>
        <source>Fra&amp;mes</source>
        <translation>每秒張數(&amp;M)</translation>
    </message>
    <message>
        <source>From control to control; inside the canvas too</source>
        <translation>在控制項之間移動；畫布裡也可以</translation>
    </message>
    <message>
        <source>Full screen on or off</source>
        <translation>開啟或關閉全螢幕</translation>
    </message>
    <message>
        <source>Go back, or select nothing</source>
        <translation>返回，或取消選取</translation>
    </message>
    <message>
        <source>Hide all panels</source>
        <translation>隱藏所有面板</translation>
    </message>
    <message>
        <source>In a lesson: answer the question that is open</source>
        <translation>課程中：回答正在問的問題</translation>
    </message>
    <message>
        <source>In a lesson: on, and back</source>
        <translation>在課程中：前進、後退</translation>
    </message>
    <message>
        <source>In the canvas: do what the marked control does</source>
        <translation>在畫布裡：執行被標示的控制項</translation>
    </message>
    <message>
        <source>In the console line: history, completion</source>
        <translation>在主控台輸入列：歷史記錄、自動補完</translation>
    </message>
    <message>
        <source>In the time bar: from branch to branch, and on with it</source>
        <translation>在時間軸：逐一到各分支，並從該分支繼續</translation>
    </message>
    <message>
        <source>Internal &amp;topics</source>
        <translation>內部主題(&amp;T)</translation>
    </message>
    <message>
        <source>Keys of your &amp;own…</source>
        <translation>自訂按鍵(&amp;O)…</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即強制終止首領</translation>
    </message>
    <message>
        <source>Lan&amp;guage</source>
        <translation>語言（Lan&amp;guage）</translation>
    </message>
    <message>
        <source>Large te&amp;xt</source>
        <translation>大字(&amp;X)</translation>
    </message>
    <message>
        <source>Left, Page Up</source>
        <translation>左方向鍵、Page Up</translation>
    </message>
    <message>
        <source>Lessons, and away with them</source>
        <translation>顯示課程，再按一次收起</translation>
    </message>
    <message>
        <source>Like the &amp;desktop</source>
        <translation>跟隨桌面(&amp;D)</translation>
    </message>
    <message>
        <source>Look at a &amp;real cluster…</source>
        <translation>查看真實叢集(&amp;R)…</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>選單</translation>
    </message>
    <message>
        <source>Metrics o&amp;ver time</source>
        <translation>指標變化(&amp;V)</translation>
    </message>
    <message>
        <source>N, Shift+N</source>
        <translation>N、Shift+N</translation>
    </message>
    <message>
        <source>Ne&amp;xt trouble</source>
        <translation>下一個問題(&amp;X)</translation>
    </message>
    <message>
        <source>No demo is running.</source>
        <translation>目前沒有示範在執行。</translation>
    </message>
    <message>
        <source>None yet: a run that you did something in is kept here when another takes its place</source>
        <translation>還沒有：你做過事的執行，在別的執行取代它時會保留在這裡</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>正常速度</translation>
    </message>
    <message>
        <source>Nothing is kept in this window.</source>
        <translation>這個視窗不保存任何設定。</translation>
    </message>
    <message>
        <source>One partition, record by record, and back (also a double click on it)</source>
        <translation>逐筆訊息看一個分割槽，再按一次返回（在分割槽上按兩下也行）</translation>
    </message>
    <message>
        <source>Open &amp;lesson…</source>
        <translation>開啟課程(&amp;L)…</translation>
    </message>
    <message>
        <source>Open s&amp;ession…</source>
        <translation>開啟工作紀錄檔(&amp;E)…</translation>
    </message>
    <message>
        <source>Pas&amp;te a run</source>
        <translation>貼上一次執行(&amp;T)</translation>
    </message>
    <message>
        <source>Paste what kafka-topics --describe or kcat prints, and ask what if a broker were lost</source>
        <translation>貼上 kafka-topics --describe 或 kcat 的輸出，看看失去一個 broker 會怎樣</translation>
    </message>
    <message>
        <source>Pause or &amp;play</source>
        <translation>暫停或播放(&amp;P)</translation>
    </message>
    <message>
        <source>Pause or play</source>
        <translation>暫停或播放</translation>
    </message>
    <message>
        <source>Play back&amp;wards</source>
        <translation>倒轉播放(&amp;W)</translation>
    </message>
    <message>
        <source>Pr&amp;esentation mode</source>
        <translation>簡報模式(&amp;E)</translation>
    </message>
    <message>
        <source>Presentation mode on or off: full screen, large text, no panels</source>
        <translation>開啟或關閉簡報模式：全螢幕、大字、沒有面板</translation>
    </message>
    <message>
        <source>Record&amp;s of one partition</source>
        <translation>一個分割槽的訊息(&amp;S)</translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation>重設版面(&amp;L)</translation>
    </message>
    <message>
        <source>Right, Page Down</source>
        <translation>右方向鍵、Page Down</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>啟動(&amp;T)</translation>
    </message>
    <message>
        <source>Sa&amp;ve session as…</source>
        <translation>工作紀錄另存為(&amp;V)…</translation>
    </message>
    <message>
        <source>Same commands with &amp;other settings…</source>
        <translation>相同命令，換其他設定(&amp;O)…</translation>
    </message>
    <message>
        <source>Same commands with acks=&amp;all</source>
        <translation>相同命令，改用 acks=all(&amp;A)</translation>
    </message>
    <message>
        <source>Same commands with acks=all, as a branch beside this one</source>
        <translation>以 acks=all 執行相同的命令，成為並列的分支</translation>
    </message>
    <message>
        <source>Save &amp;picture…</source>
        <translation>儲存圖片(&amp;P)…</translation>
    </message>
    <message>
        <source>Save as s&amp;cenario…</source>
        <translation>另存為情境檔(&amp;C)…</translation>
    </message>
    <message>
        <source>Save the session: this run, with all its branches</source>
        <translation>儲存工作紀錄：這次執行和它的所有分支</translation>
    </message>
    <message>
        <source>Select a broker first: click it, or press its number.</source>
        <translation>請先選取一個 broker：點一下，或按它的數字鍵。</translation>
    </message>
    <message>
        <source>Select the broker with that id</source>
        <translation>選取該編號的 broker</translation>
    </message>
    <message>
        <source>Selected &amp;broker</source>
        <translation>選取的 &amp;broker</translation>
    </message>
    <message>
        <source>Show a blank window again, go back from one partition&apos;s records, leave full screen, or select nothing</source>
        <translation>讓空白的視窗再度顯示、從一個分割槽的訊息返回、離開全螢幕，或取消選取</translation>
    </message>
    <message>
        <source>Show all panels</source>
        <translation>顯示所有面板</translation>
    </message>
    <message>
        <source>Show offsets, epochs and zero counters</source>
        <translation>顯示位移、epoch 和為零的計數</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>更慢</translation>
    </message>
    <message>
        <source>Slower, faster, back to 1×</source>
        <translation>變慢、變快、回到 1×</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>空白鍵</translation>
    </message>
    <message>
        <source>Start &amp;consumer…</source>
        <translation>啟動消費者(&amp;C)…</translation>
    </message>
    <message>
        <source>Start &amp;producer…</source>
        <translation>啟動生產者(&amp;P)…</translation>
    </message>
    <message>
        <source>Step &amp;back</source>
        <translation>後退一步(&amp;B)</translation>
    </message>
    <message>
        <source>Step back: to just before the newest such event</source>
        <translation>後退一步：回到最近一個這樣的事件之前</translation>
    </message>
    <message>
        <source>Step: to the next event a person would notice (a remote control&apos;s &quot;next&quot;)</source>
        <translation>單步：到下一個看得見的事件（簡報遙控器的「下一張」）</translation>
    </message>
    <message>
        <source>Stop at what &amp;matters</source>
        <translation>停在關鍵時刻(&amp;M)</translation>
    </message>
    <message>
        <source>Stop at what matters: time stands still just before an election, a refusal or a loss, and long waits are skipped</source>
        <translation>停在關鍵時刻：在選舉、拒絕或丟失之前，時間停住；漫長的等待會跳過</translation>
    </message>
    <message>
        <source>The map of all brokers, or the matrix of partitions and brokers</source>
        <translation>所有 Broker 的地圖，或分割槽與 Broker 的矩陣</translation>
    </message>
    <message>
        <source>There is no broker %1.</source>
        <translation>沒有 broker %1。</translation>
    </message>
    <message>
        <source>There is no command after this moment</source>
        <translation>這個時刻之後沒有命令</translation>
    </message>
    <message>
        <source>There is no command before this moment</source>
        <translation>這個時刻之前沒有命令</translation>
    </message>
    <message>
        <source>There is no topic yet.</source>
        <translation>還沒有主題。</translation>
    </message>
    <message>
        <source>This is a simulation: it can be broken as it is.</source>
        <translation>這是模擬：可以直接弄壞它。</translation>
    </message>
    <message>
        <source>To a panel: events, brokers, partitions, …</source>
        <translation>到某個面板：事件、broker、分割槽…</translation>
    </message>
    <message>
        <source>To the console line</source>
        <translation>到主控台輸入列</translation>
    </message>
    <message>
        <source>To the inspector</source>
        <translation>到檢視器</translation>
    </message>
    <message>
        <source>To the next partition in trouble, the worst first; and back</source>
        <translation>到下一個有問題的分割槽，最嚴重的先；以及回到前一個</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>縮小(&amp;O)</translation>
    </message>
    <message>
        <source>Zoom in, zoom out, fit everything</source>
        <translation>放大、縮小、全部納入</translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation>縮放到全部(&amp;F)</translation>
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
            <numerusform>%n 格，%1 秒，%2 × %3 像素</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Clock and events under the picture</source>
        <translation>圖下方顯示時鐘與事件(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>從(&amp;F)</translation>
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
        <translation>寬度(&amp;W)</translation>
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
        <translation>匯出動畫</translation>
    </message>
    <message>
        <source>F&amp;rames a second</source>
        <translation>每秒格數(&amp;R)</translation>
    </message>
    <message>
        <source>GIF animation (*.gif)</source>
        <translation>GIF 動畫 (*.gif)</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>淺色</translation>
    </message>
    <message>
        <source>Virtual seconds in a second of the animation; below 1 is slow motion</source>
        <translation>動畫每一秒等於幾秒虛擬時間；小於 1 就是慢動作</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虛擬時間</translation>
    </message>
</context>
<context>
    <name>hw::ui::AnimationMaker</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>無法寫入 %1：%2</translation>
    </message>
    <message>
        <source>%1 could not be shown in time; no animation was made.</source>
        <translation>等不到 %1 那一刻的畫面，沒有產生動畫。</translation>
    </message>
    <message>
        <source>Another branch took the place of this one; no animation was made.</source>
        <translation>顯示的分支換成了另一個，沒有產生動畫。</translation>
    </message>
    <message>
        <source>Another cluster took the place of this one; no animation was made.</source>
        <translation>叢集換成了另一個，沒有產生動畫。</translation>
    </message>
    <message>
        <source>No animation was made.</source>
        <translation>沒有產生動畫。</translation>
    </message>
    <message>
        <source>Nothing is recorded that could be shown again.</source>
        <translation>沒有任何記錄可以重播。</translation>
    </message>
    <message numerus="yes">
        <source>Saved %1: %n frame(s), %2.</source>
        <translation>
            <numerusform>已儲存 %1：%n 格，%2。</numerusform>
        </translation>
    </message>
    <message>
        <source>That is more than %1 frames. Choose a shorter stretch, a higher speed or fewer frames a second.</source>
        <translation>這樣會超過 %1 格。請縮短時間、加快速度，或減少每秒格數。</translation>
    </message>
    <message>
        <source>The end must come after the beginning.</source>
        <translation>結束必須在開始之後。</translation>
    </message>
</context>
<context>
    <name>hw::ui::AttachDialog</name>
    <message>
        <source>&amp;Address:</source>
        <translation>位址(&amp;A)：</translation>
    </message>
    <message>
        <source>&amp;Choose…</source>
        <translation>選擇(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Login file:</source>
        <translation>登入檔案(&amp;L)：</translation>
    </message>
    <message>
        <source>&amp;Never change anything from this window</source>
        <translation>絕不從這個視窗更改任何東西(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>開啟(&amp;O)</translation>
    </message>
    <message>
        <source>Addresses &amp;mapped:</source>
        <translation>位址對應(&amp;M)：</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>It opens in a window of its own. Looking changes nothing of the cluster.</source>
        <translation>它在獨立的視窗開啟。查看不會改變叢集。</translation>
    </message>
    <message>
        <source>Login file</source>
        <translation>登入檔案</translation>
    </message>
    <message>
        <source>Look at a real cluster</source>
        <translation>查看真實叢集</translation>
    </message>
    <message>
        <source>Properties (*.properties);;All files (*)</source>
        <translation>屬性檔 (*.properties);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>Through a tunnel: what a broker calls itself, and where it is to be reached from here</source>
        <translation>經由通道時：broker 自稱什麼，以及從這裡要到哪裡找它</translation>
    </message>
    <message>
        <source>client.properties, as Kafka&apos;s tools take it: TLS and logins</source>
        <translation>client.properties，與 Kafka 工具所用的相同：TLS 與登入</translation>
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
        <translation>篩選 broker</translation>
    </message>
</context>
<context>
    <name>hw::ui::Canvas</name>
    <message>
        <source>%1 % lost</source>
        <translation>丟包 %1 %</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 acknowledged lost</source>
        <translation>遺失 %1 則已確認</translation>
    </message>
    <message numerus="yes">
        <source>%1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>遺失 %1 則已確認訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 alike</source>
        <translation>%1 個相同</translation>
    </message>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 個剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>落後 %1</translation>
    </message>
    <message>
        <source>%1 committed up to %2, reads on at %3</source>
        <translation>%1 已提交到 %2，接著讀取 %3</translation>
    </message>
    <message>
        <source>%1 divergent</source>
        <translation>%1 則分歧</translation>
    </message>
    <message>
        <source>%1 for %2, limit %3: out at the next check</source>
        <translation>%1，已 %2（上限 %3）：下次檢查就會移出</translation>
    </message>
    <message>
        <source>%1 is a real client</source>
        <translation>%1 是真實的用戶端</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>遺失 %1 則</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分鐘</translation>
    </message>
    <message>
        <source>%1 missing</source>
        <translation>少了 %1 則</translation>
    </message>
    <message>
        <source>%1 more acknowledged lost</source>
        <translation>再丟 %1 則已確認</translation>
    </message>
    <message>
        <source>%1 more offline</source>
        <translation>另有 %1 個離線</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 not working</source>
        <translation>%1 個沒在運作</translation>
    </message>
    <message>
        <source>%1 of %2 are sent again</source>
        <translation>%2 的 %1 則會重新送出</translation>
    </message>
    <message>
        <source>%1 of %2 given up, as their producer knows</source>
        <translation>%2 的 %1 則已放棄，生產者知道</translation>
    </message>
    <message>
        <source>%1 of %2 lost</source>
        <translation>%2 的 %1 則遺失</translation>
    </message>
    <message>
        <source>%1 of %2 lost though acknowledged</source>
        <translation>%2 的 %1 則已確認卻遺失</translation>
    </message>
    <message>
        <source>%1 of %2 were sent again and are safe</source>
        <translation>%2 的 %1 則已重新送出，沒有遺失</translation>
    </message>
    <message>
        <source>%1 of the cluster&apos;s own</source>
        <translation>叢集自己的 %1 則</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 個離線</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>%1 reads on at %2</source>
        <translation>%1 接著讀取 %2</translation>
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
        <translation>%1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 個副本不足</translation>
    </message>
    <message>
        <source>%1 unread</source>
        <translation>%1 筆未讀</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 則等待中</translation>
    </message>
    <message>
        <source>%1 waiting for %2 s</source>
        <translation>%1 則已等待 %2 秒</translation>
    </message>
    <message>
        <source>%1 writes to %2</source>
        <translation>%1 寫入 %2</translation>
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
        <translation>%1，其中 %2 則已確認</translation>
    </message>
    <message>
        <source>%1, but only for %2 of %3</source>
        <translation>%1，但才過了 %2（上限 %3）</translation>
    </message>
    <message>
        <source>%1, but still counted: there is no leader alive to check it</source>
        <translation>%1，但仍算在內：沒有活著的首領來檢查</translation>
    </message>
    <message>
        <source>%1, not %2</source>
        <translation>%1，缺 %2</translation>
    </message>
    <message>
        <source>%1. Not the same on the other side: %2</source>
        <translation>%1。與另一邊不同：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: %2 here, %3 on the other side</source>
        <translation>%1：這邊 %2，另一邊 %3</translation>
    </message>
    <message>
        <source>%1: cut off as soon as it fetches</source>
        <translation>%1：它一抓取就會截斷</translation>
    </message>
    <message>
        <source>%1: cut off when it returns</source>
        <translation>%1：它回來時會截斷</translation>
    </message>
    <message>
        <source>%1: from broker %2 to %3</source>
        <translation>%1：從 broker %2 到 %3</translation>
    </message>
    <message>
        <source>%1: min.insync.replicas=%2</source>
        <translation>%1：min.insync.replicas=%2</translation>
    </message>
    <message>
        <source>%1: unclean leader election</source>
        <translation>%1：Unclean 選舉</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s)</source>
        <translation>
            <numerusform>%n 個首領</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 個 Leader 無法連線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more may fail</source>
        <translation>
            <numerusform>還可以失去 %n 個</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n only here</source>
        <translation>
            <numerusform>只有這裡有 %n 則</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割槽離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) that only broker %1 has</source>
        <translation>
            <numerusform>只有 broker %1 才有的 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>A hung process does not answer a stop signal. Kill it, or resume it first.</source>
        <translation>停住不動的行程不會理會停止訊號。請強制終止它，或先解凍它。</translation>
    </message>
    <message>
        <source>A message on its way to a broker: records, or the question for them.</source>
        <translation>送往 broker 的一則請求：送出訊息，或索取訊息。</translation>
    </message>
    <message>
        <source>A new leader: its high watermark is what it heard as a follower, and rises when the others have fetched.</source>
        <translation>新首領：它的高水位是當跟隨者時聽到的，等其他副本抓取後才會上升。</translation>
    </message>
    <message>
        <source>A process that hangs is not one that died: its connections stay open.</source>
        <translation>停住不動不等於掛掉：它的連線仍然開著。</translation>
    </message>
    <message>
        <source>A transaction is open since offset %1 (last stable offset, LSO): consumers with isolation.level=read_committed stop there.</source>
        <translation>從位移 %1 起有進行中的交易（last stable offset，LSO）：isolation.level=read_committed 的消費者停在那裡。</translation>
    </message>
    <message>
        <source>Abort its transaction</source>
        <translation>中止它的交易</translation>
    </message>
    <message>
        <source>Acked</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>已確認但遺失</translation>
    </message>
    <message>
        <source>Acked by ISR</source>
        <translation>ISR 已確認</translation>
    </message>
    <message>
        <source>Acked by all in-sync replicas</source>
        <translation>所有同步副本已確認</translation>
    </message>
    <message>
        <source>Acked by leader</source>
        <translation>Leader 已確認</translation>
    </message>
    <message>
        <source>Acked by the ISR</source>
        <translation>ISR 已確認</translation>
    </message>
    <message>
        <source>Acked by the leader</source>
        <translation>Leader 已確認</translation>
    </message>
    <message>
        <source>Acked, not committed</source>
        <translation>已確認，未提交</translation>
    </message>
    <message>
        <source>Add a broker</source>
        <translation>新增 broker</translation>
    </message>
    <message>
        <source>Add a partition</source>
        <translation>增加一個分割槽</translation>
    </message>
    <message>
        <source>Add controller %1</source>
        <translation>加入控制器 %1</translation>
    </message>
    <message>
        <source>All brokers are up and there are no faults.</source>
        <translation>所有 broker 都在運作，也沒有故障。</translation>
    </message>
    <message>
        <source>An answer that says no. Point at it to see which error it is.</source>
        <translation>表示拒絕的回應。指著它就能看到是哪個錯誤。</translation>
    </message>
    <message>
        <source>As kill -9: the controller notices when the session timeout has passed.</source>
        <translation>等同 kill -9：要過了工作階段逾時，控制器才會發現。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost.</source>
        <translation>%1 時，%2 得知連線斷了。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It connects again, and asks again after retry.backoff.ms.</source>
        <translation>%1 時，%2 得知連線斷了。它會重新連線，過了 retry.backoff.ms 再問一次。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It connects again, and sends again after retry.backoff.ms.</source>
        <translation>%1 時，%2 得知連線斷了。它會重新連線，過了 retry.backoff.ms 再送一次。</translation>
    </message>
    <message>
        <source>At %1 %2 hears that the connection is lost. It fetches again after replica.fetch.backoff.ms.</source>
        <translation>%1 時，%2 得知連線斷了。過了 replica.fetch.backoff.ms 它會再抓取。</translation>
    </message>
    <message>
        <source>Back to all partitions</source>
        <translation>回到所有分割槽</translation>
    </message>
    <message>
        <source>Beyond the mark (%1, replica.lag.time.max.ms) it leaves the ISR.</source>
        <translation>超過標記（%1，replica.lag.time.max.ms）就會離開 ISR。</translation>
    </message>
    <message>
        <source>Bring everything back</source>
        <translation>全部恢復</translation>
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
        <translation>broker %1 是控制器，紀元 %2</translation>
    </message>
    <message>
        <source>Broker %1 reads</source>
        <translation>broker %1 在讀</translation>
    </message>
    <message>
        <source>Broker %1 won, and reads the state of all partitions first</source>
        <translation>broker %1 當上了，先讀所有分割槽的狀態</translation>
    </message>
    <message>
        <source>Broker %1, %2, leads %3 of %4</source>
        <translation>Broker %1，%2，%4 個副本中有 %3 個是首領</translation>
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
        <translation>broker 在這裡有工作階段，其中一個是控制器：沒有控制器時最先寫下 /controller 的那個。它倒下後，要等它的工作階段結束，別人才能當上；而且要等新的讀完所有分割槽的狀態，才有誰能選首領。</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重新指派</translation>
    </message>
    <message>
        <source>Click for its fields; right click to hold it back or to drop it.</source>
        <translation>點一下看它的欄位；按右鍵可扣住或丟掉它。</translation>
    </message>
    <message>
        <source>Click to stop it or to kill the controller.</source>
        <translation>點一下可以停止它，或強制終止控制器。</translation>
    </message>
    <message>
        <source>Click to stop, kill or pause it.</source>
        <translation>點按即可停止、強制終止或凍住它。</translation>
    </message>
    <message>
        <source>Commit its transaction</source>
        <translation>提交它的交易</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消費者 %1</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消費者</translation>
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
        <translation>控制器的訊息</translation>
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
        <translation>已複製：%1</translation>
    </message>
    <message>
        <source>Copy the command of a real cluster</source>
        <translation>複製真實叢集上的命令</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切斷</translation>
    </message>
    <message>
        <source>Cut one way</source>
        <translation>單向切斷</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延遲</translation>
    </message>
    <message>
        <source>Delete the topic</source>
        <translation>刪除主題</translation>
    </message>
    <message>
        <source>Drag to another broker to move it; right click for more.</source>
        <translation>拖曳到另一個 broker 可搬移它；按右鍵有更多選項。</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 之下</translation>
    </message>
    <message>
        <source>Drop below min ISR with a kill (noticed late)</source>
        <translation>用強制終止降到最小 ISR 以下（較晚發現）</translation>
    </message>
    <message>
        <source>Drop this packet (its connection breaks)</source>
        <translation>丟棄這個封包（它的連線會中斷）</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>ELR</source>
        <translation>ELR</translation>
    </message>
    <message>
        <source>Each new leader begins a new epoch. A record keeps the colour of the one it was written in.</source>
        <translation>每位新首領都開始一個新紀元。訊息保有它寫入時那個紀元的顏色。</translation>
    </message>
    <message>
        <source>Each of its replication fetches takes that much longer.</source>
        <translation>它的每次複寫抓取都多花這麼久。</translation>
    </message>
    <message>
        <source>Elect preferred leaders of all partitions</source>
        <translation>為所有分割槽選出偏好首領</translation>
    </message>
    <message>
        <source>Elect the preferred leader</source>
        <translation>選出偏好首領</translation>
    </message>
    <message>
        <source>Elect uncleanly (may lose records)</source>
        <translation>不潔選舉（可能遺失訊息）</translation>
    </message>
    <message>
        <source>Eligible leader replicas: they left the ISR when it was already too small, have every committed record, and may lead without loss.</source>
        <translation>合格首領副本：在 ISR 已經過小時離開了它，但擁有每一則已提交的訊息，可以擔任首領而不遺失訊息。</translation>
    </message>
    <message>
        <source>Every broker already has a replica of this partition.</source>
        <translation>每個 broker 都已有這個分割槽的副本。</translation>
    </message>
    <message>
        <source>Every in-sync replica has it. Consumers may read it.</source>
        <translation>每個同步副本都有它。消費者可以讀取。</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失敗但已寫入</translation>
    </message>
    <message>
        <source>Fenced</source>
        <translation>已隔離</translation>
    </message>
    <message>
        <source>Fetch (consumer)</source>
        <translation>抓取（消費者）</translation>
    </message>
    <message>
        <source>Fetch (follower)</source>
        <translation>抓取（跟隨者）</translation>
    </message>
    <message>
        <source>Fetch answer</source>
        <translation>抓取的回應</translation>
    </message>
    <message>
        <source>Fetch answer to a consumer</source>
        <translation>給消費者的抓取回應</translation>
    </message>
    <message>
        <source>Found from the state of this moment. Select another broker to see its cost.</source>
        <translation>依此刻的狀態算出。選取另一個 broker 可看它的代價。</translation>
    </message>
    <message>
        <source>Freeze its fetcher</source>
        <translation>停住它的抓取</translation>
    </message>
    <message>
        <source>Go on until it arrives</source>
        <translation>進行到它抵達為止</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>不見了</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>群組 %1</translation>
    </message>
    <message>
        <source>Group lag %1</source>
        <translation>群組落後 %1</translation>
    </message>
    <message>
        <source>Group request</source>
        <translation>群組請求</translation>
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
        <translation>先交出它的首領，再結束。</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修復</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修復所有鏈路</translation>
    </message>
    <message>
        <source>Held at a cut.</source>
        <translation>卡在切斷的地方。</translation>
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
        <translation>冪等性</translation>
    </message>
    <message>
        <source>If %1 died now</source>
        <translation>broker %1 若掛掉</translation>
    </message>
    <message>
        <source>If broker %1 died now</source>
        <translation>如果 broker %1 現在掛掉</translation>
    </message>
    <message>
        <source>If no in-sync replica is running, an out-of-sync replica may be elected. That loses records.</source>
        <translation>沒有同步副本在執行時，可以選出未同步的副本。這會遺失訊息。</translation>
    </message>
    <message>
        <source>If one more fails, nothing is decided any more</source>
        <translation>再失去一個，就什麼都決定不了</translation>
    </message>
    <message>
        <source>If this broker is lost, or another one leads, the record is gone.</source>
        <translation>這個 broker 一旦損毀，或由別的 broker 擔任首領，這則訊息就沒了。</translation>
    </message>
    <message numerus="yes">
        <source>If this leader died now, %n acknowledged record(s) would be lost.</source>
        <translation>
            <numerusform>這個首領若現在掛掉，會遺失 %n 則已確認的訊息。</numerusform>
        </translation>
    </message>
    <message>
        <source>In sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>In the ISR: it keeps up with the leader. It may lead next, and acks=all waits for it.</source>
        <translation>在 ISR 中：它跟得上首領。它可以接任首領，acks=all 會等它。</translation>
    </message>
    <message>
        <source>In-sync replicas: the leader and those that keep up with it. Whoever has not caught up for replica.lag.time.max.ms leaves.</source>
        <translation>同步副本集：首領和跟得上它的副本。在 replica.lag.time.max.ms 內一直沒有趕上的就會離開。</translation>
    </message>
    <message>
        <source>It applies to no broker in this rack.</source>
        <translation>不適用於這個機架中的任何 broker。</translation>
    </message>
    <message>
        <source>It does not vote. Stopped, it can leave the cluster.</source>
        <translation>它不投票。停止之後就能離開叢集。</translation>
    </message>
    <message>
        <source>It exists on the other side only.</source>
        <translation>只存在於另一邊。</translation>
    </message>
    <message>
        <source>It exists on this side only.</source>
        <translation>只存在於這邊。</translation>
    </message>
    <message>
        <source>It has already arrived.</source>
        <translation>它已經到了。</translation>
    </message>
    <message>
        <source>It has no fault.</source>
        <translation>它沒有故障。</translation>
    </message>
    <message>
        <source>It is a real client: change it where it runs.</source>
        <translation>它是真實的用戶端：請在它執行的地方更改。</translation>
    </message>
    <message>
        <source>It is an internal topic.</source>
        <translation>這是內部主題。</translation>
    </message>
    <message>
        <source>It is cut.</source>
        <translation>它已被切斷。</translation>
    </message>
    <message>
        <source>It is not running.</source>
        <translation>它沒有在執行。</translation>
    </message>
    <message>
        <source>It is the leader; only followers fetch.</source>
        <translation>它是首領；只有跟隨者才抓取。</translation>
    </message>
    <message>
        <source>It never reads past the high watermark.</source>
        <translation>它絕不會讀過高水位。</translation>
    </message>
    <message>
        <source>It stands at a cut.</source>
        <translation>它停在切斷的地方。</translation>
    </message>
    <message>
        <source>It votes already.</source>
        <translation>它已經在投票。</translation>
    </message>
    <message>
        <source>It was rejected, or given out too often: the share group never gets it again.</source>
        <translation>它被拒絕了，或交付太多次：共享群組不會再拿到它。</translation>
    </message>
    <message>
        <source>It was told no error.</source>
        <translation>它沒有收到任何錯誤。</translation>
    </message>
    <message>
        <source>Its broker is gone. What it has written stays on its disk.</source>
        <translation>它的 broker 不在了。已寫入的內容仍留在它的磁碟上。</translation>
    </message>
    <message>
        <source>Its fetcher is frozen.</source>
        <translation>它的抓取已停住。</translation>
    </message>
    <message>
        <source>Its fetcher waits %1 before each fetch.</source>
        <translation>它每次抓取前先等 %1。</translation>
    </message>
    <message>
        <source>Its log was kept; it catches up before it is in sync.</source>
        <translation>它的日誌還在；追上之後才算同步。</translation>
    </message>
    <message>
        <source>Its records have this colour. acks says what it waits for before it takes a record as written.</source>
        <translation>它的訊息用這個顏色。acks 說明它等到什麼才算訊息已寫入。</translation>
    </message>
    <message>
        <source>Jitter up to 100 ms</source>
        <translation>抖動，最多 100 ms</translation>
    </message>
    <message>
        <source>Joined the ISR</source>
        <translation>已加入 ISR</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>鍵</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>強制終止</translation>
    </message>
    <message>
        <source>Kill (as kill -9)</source>
        <translation>強制終止（等同 kill -9）</translation>
    </message>
    <message>
        <source>Kill (the group notices by session timeout)</source>
        <translation>強制終止（群組要等工作階段逾時才會發現）</translation>
    </message>
    <message>
        <source>Kill broker %1</source>
        <translation>強制終止 broker %1</translation>
    </message>
    <message>
        <source>Kill the controller (broker %1)</source>
        <translation>強制終止控制器（broker %1）</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即強制終止首領</translation>
    </message>
    <message>
        <source>Kill the rack</source>
        <translation>強制終止整個機架</translation>
    </message>
    <message>
        <source>Killed</source>
        <translation>已強制終止</translation>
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
        <translation>落後</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>落後中</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader again</source>
        <translation>再次成為 Leader</translation>
    </message>
    <message>
        <source>Leader unreachable</source>
        <translation>Leader 無法連線</translation>
    </message>
    <message>
        <source>Leader, unreachable</source>
        <translation>Leader，無法連線</translation>
    </message>
    <message>
        <source>Left the ISR</source>
        <translation>已離開 ISR</translation>
    </message>
    <message>
        <source>Let it vote</source>
        <translation>讓它投票</translation>
    </message>
    <message>
        <source>Let it vote no more</source>
        <translation>不再讓它投票</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>鏈路 %1 – %2</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丟包</translation>
    </message>
    <message>
        <source>Lost (acks=0)</source>
        <translation>遺失（acks=0）</translation>
    </message>
    <message>
        <source>Lost connection</source>
        <translation>連線中斷</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>Metadata</source>
        <translation>中繼資料（Metadata）</translation>
    </message>
    <message>
        <source>Move this replica to</source>
        <translation>把這個副本搬到</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>New leader, from %1</source>
        <translation>新 Leader，來自 %1</translation>
    </message>
    <message>
        <source>New leader, from broker %1</source>
        <translation>新 Leader，來自 broker %1</translation>
    </message>
    <message>
        <source>No ack for %1 s</source>
        <translation>%1 秒未獲確認</translation>
    </message>
    <message>
        <source>No ack yet</source>
        <translation>尚未確認</translation>
    </message>
    <message>
        <source>No acks</source>
        <translation>不確認</translation>
    </message>
    <message>
        <source>No acks requested</source>
        <translation>不要求確認</translation>
    </message>
    <message>
        <source>No broker is the controller: until another has won, nobody elects leaders</source>
        <translation>沒有 broker 是控制器：在另一個當上以前，沒有誰選首領</translation>
    </message>
    <message>
        <source>No controller</source>
        <translation>沒有控制器</translation>
    </message>
    <message>
        <source>No controller leads that could decide it.</source>
        <translation>沒有領導中的控制器能決定這件事。</translation>
    </message>
    <message>
        <source>No group</source>
        <translation>無群組</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>沒有 Leader</translation>
    </message>
    <message>
        <source>No link has a fault.</source>
        <translation>沒有鏈路有故障。</translation>
    </message>
    <message>
        <source>No majority of controllers: no new leaders, no ISR changes, no new topics</source>
        <translation>控制器沒有過半數：沒有新首領、ISR 不變、沒有新主題</translation>
    </message>
    <message>
        <source>No majority: nothing is decided</source>
        <translation>沒有過半數：什麼都決定不了</translation>
    </message>
    <message>
        <source>No new leaders, no ISR changes, and no session ends</source>
        <translation>不選新首領，ISR 不變，工作階段也不會結束</translation>
    </message>
    <message>
        <source>No replica is alive that could be elected.</source>
        <translation>沒有存活的副本可選。</translation>
    </message>
    <message>
        <source>No transaction is open.</source>
        <translation>沒有進行中的交易。</translation>
    </message>
    <message>
        <source>Nobody would be left who votes.</source>
        <translation>這樣就沒有人投票了。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>無</translation>
    </message>
    <message>
        <source>None may fail now</source>
        <translation>現在一個都不能少</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>Not in the ISR: it still copies, but is behind, and acks=all does not wait for it.</source>
        <translation>不在 ISR 中：它仍在複寫，但落後了，acks=all 不會等它。</translation>
    </message>
    <message>
        <source>Not sent yet</source>
        <translation>尚未送出</translation>
    </message>
    <message>
        <source>Not slowed</source>
        <translation>不放慢</translation>
    </message>
    <message>
        <source>Not the same on the other side:</source>
        <translation>與另一邊不同：</translation>
    </message>
    <message>
        <source>Nothing is decided</source>
        <translation>什麼都不會決定</translation>
    </message>
    <message>
        <source>Of a share group: each record goes to one member, which holds it until it is done.</source>
        <translation>屬於共享群組：每則訊息交給一個成員，由它持有到處理完。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>One member of the share group works on it. No other gets it until that one answers or its lock is over.</source>
        <translation>共享群組的一個成員正在處理。在它回應或鎖到期之前，別的成員拿不到。</translation>
    </message>
    <message>
        <source>One more failure, and nothing is decided</source>
        <translation>再少一個，就決定不了</translation>
    </message>
    <message>
        <source>One of the controllers leads and decides who leads partitions, who is in an ISR and which topics there are. What it decides holds once a majority of them has written it down.</source>
        <translation>控制器中有一個領導，決定誰是分割區的首領、誰在 ISR 裡、有哪些主題。過半數的控制器寫下後，決定才算數。</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>順序錯亂</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>封包 %1</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>分割槽 %1</translation>
    </message>
    <message>
        <source>Pause broker %1 (it hangs)</source>
        <translation>凍住 broker %1（行程停住不動）</translation>
    </message>
    <message>
        <source>Pause the controller (broker %1)</source>
        <translation>凍住控制器（broker %1）</translation>
    </message>
    <message>
        <source>Pause the process (it hangs)</source>
        <translation>凍住行程（停住不動）</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已凍住</translation>
    </message>
    <message>
        <source>Power loss: kill and lose the last 3 unflushed records of each log</source>
        <translation>斷電：強制終止，並遺失每份日誌最後 3 則未刷入磁碟的訊息</translation>
    </message>
    <message>
        <source>Produce</source>
        <translation>送出（Produce）</translation>
    </message>
    <message>
        <source>Produce answer</source>
        <translation>送出的回應</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生產者 %1</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Rack %1</source>
        <translation>機架 %1</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>速率</translation>
    </message>
    <message>
        <source>Reassign its replicas first.</source>
        <translation>請先重新分配它的副本。</translation>
    </message>
    <message>
        <source>Records that the leader&apos;s log does not have. They are cut off when this replica follows it again.</source>
        <translation>首領的日誌裡沒有的訊息。這個副本再次跟隨首領時，它們會被截掉。</translation>
    </message>
    <message>
        <source>Remove this broker</source>
        <translation>移除這個 broker</translation>
    </message>
    <message>
        <source>Replicas %1</source>
        <translation>副本 %1</translation>
    </message>
    <message>
        <source>Replication lag</source>
        <translation>複寫延遲</translation>
    </message>
    <message>
        <source>Replication lag of broker %1</source>
        <translation>broker %1 的複寫延遲</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>繼續</translation>
    </message>
    <message>
        <source>Resume broker %1</source>
        <translation>解凍 broker %1</translation>
    </message>
    <message>
        <source>Resume the process</source>
        <translation>解凍行程</translation>
    </message>
    <message>
        <source>Right click: delay, loss, cut.</source>
        <translation>按右鍵：延遲、丟包、切斷。</translation>
    </message>
    <message>
        <source>Scroll the brokers</source>
        <translation>捲動 Broker</translation>
    </message>
    <message>
        <source>Scroll the partitions</source>
        <translation>捲動分割槽</translation>
    </message>
    <message>
        <source>Scroll the records</source>
        <translation>捲動訊息</translation>
    </message>
    <message>
        <source>Send one record, and watch its way</source>
        <translation>送出一則訊息，看它怎麼走</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>Sent with acks=0</source>
        <translation>以 acks=0 送出</translation>
    </message>
    <message>
        <source>Share group %1: start offset %2</source>
        <translation>共享群組 %1：起始 offset %2</translation>
    </message>
    <message>
        <source>Show its fields</source>
        <translation>顯示它的欄位</translation>
    </message>
    <message>
        <source>Shutting down</source>
        <translation>關閉中</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>慢磁碟</translation>
    </message>
    <message>
        <source>Slow its fetcher</source>
        <translation>放慢它的抓取</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>啟動</translation>
    </message>
    <message>
        <source>Start ZooKeeper</source>
        <translation>啟動 ZooKeeper</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新啟動</translation>
    </message>
    <message>
        <source>Start another consumer</source>
        <translation>再啟動一個消費者</translation>
    </message>
    <message>
        <source>Start another consumer in this group</source>
        <translation>在這個群組再啟動一個消費者</translation>
    </message>
    <message>
        <source>Start another producer</source>
        <translation>再啟動一個生產者</translation>
    </message>
    <message>
        <source>Start broker %1</source>
        <translation>啟動 broker %1</translation>
    </message>
    <message>
        <source>Start the producer again</source>
        <translation>重新啟動生產者</translation>
    </message>
    <message>
        <source>Start the rack</source>
        <translation>啟動整個機架</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>啟動中</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stop (controlled shutdown)</source>
        <translation>停止（受控關閉）</translation>
    </message>
    <message>
        <source>Stop (leaves its group)</source>
        <translation>停止（離開它的群組）</translation>
    </message>
    <message>
        <source>Stop (names who shall lead next)</source>
        <translation>停止（並指名下一個）</translation>
    </message>
    <message>
        <source>Stop ZooKeeper</source>
        <translation>停止 ZooKeeper</translation>
    </message>
    <message>
        <source>Stop broker %1 (controlled shutdown)</source>
        <translation>停止 broker %1（受控關閉）</translation>
    </message>
    <message>
        <source>Stop it first.</source>
        <translation>請先停止它。</translation>
    </message>
    <message>
        <source>Stop the producer</source>
        <translation>停止生產者</translation>
    </message>
    <message>
        <source>Stop the rack</source>
        <translation>停止整個機架</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>Take it out of the cluster</source>
        <translation>把它移出叢集</translation>
    </message>
    <message>
        <source>Takes all writes to the partition; the others copy from it.</source>
        <translation>接收分割槽的所有寫入；其他副本從它複寫。</translation>
    </message>
    <message>
        <source>Thaw its fetcher</source>
        <translation>放行它的抓取</translation>
    </message>
    <message>
        <source>The ISR is already below min.insync.replicas.</source>
        <translation>ISR 已低於 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The answer to a producer: its records are written, as far as its acks asked for.</source>
        <translation>給生產者的回應：它的訊息已照 acks 的要求寫入。</translation>
    </message>
    <message>
        <source>The broker is already running.</source>
        <translation>這個 broker 已經在執行。</translation>
    </message>
    <message>
        <source>The broker is already shutting down.</source>
        <translation>這個 broker 已經在關閉中。</translation>
    </message>
    <message>
        <source>The broker&apos;s process is not running.</source>
        <translation>這個 broker 的行程沒有在執行。</translation>
    </message>
    <message>
        <source>The controller fences it when it heard no heartbeat for %1.</source>
        <translation>控制器若 %1 沒收到心跳，就會隔離它。</translation>
    </message>
    <message>
        <source>The controller is already running.</source>
        <translation>控制器已經在執行。</translation>
    </message>
    <message>
        <source>The controller&apos;s process is not running.</source>
        <translation>控制器的行程沒有執行。</translation>
    </message>
    <message>
        <source>The follower is still in the ISR, but its fetches are slow. acks=all waits for it.</source>
        <translation>這個 Follower 仍在 ISR 中，但擷取很慢。acks=all 會等它。</translation>
    </message>
    <message>
        <source>The next member of the share group that asks may get it.</source>
        <translation>共享群組中下一個來要的成員可以拿到它。</translation>
    </message>
    <message>
        <source>The offset that the next record will get.</source>
        <translation>下一則訊息會得到的位移。</translation>
    </message>
    <message>
        <source>The partition has a leader; an unclean election is for one that has none.</source>
        <translation>這個分割槽有首領；不潔選舉是給沒有首領的分割槽用的。</translation>
    </message>
    <message>
        <source>The partition has no leader.</source>
        <translation>這個分割槽沒有首領。</translation>
    </message>
    <message>
        <source>The preferred leader already leads.</source>
        <translation>偏好首領已經擔任首領。</translation>
    </message>
    <message>
        <source>The preferred leader is not alive.</source>
        <translation>偏好首領沒有存活。</translation>
    </message>
    <message>
        <source>The preferred leader is not in sync.</source>
        <translation>偏好首領沒有同步。</translation>
    </message>
    <message>
        <source>The process is already paused.</source>
        <translation>行程已經凍住了。</translation>
    </message>
    <message>
        <source>The process is not paused.</source>
        <translation>行程沒有被凍住。</translation>
    </message>
    <message>
        <source>The records before it are committed: every in-sync replica has them. Consumers read no further.</source>
        <translation>在它之前的訊息已提交：每個同步副本都有。消費者只讀到這裡。</translation>
    </message>
    <message>
        <source>The share group has finished with it. It stays in the log, for other groups.</source>
        <translation>共享群組已處理完。它仍留在日誌裡，供其他群組讀取。</translation>
    </message>
    <message>
        <source>The share group has given it up. Its start offset waits here until the leader has written a dead letter, or has failed to.</source>
        <translation>共享群組已放棄它。起始 offset 停在這裡，直到首領寫好死信，或寫入失敗為止。</translation>
    </message>
    <message>
        <source>There is a newer record of its key. In a compacted topic only that one stays; offsets do not change.</source>
        <translation>同一個鍵有更新的紀錄。在壓縮的主題裡只留下最新的那一筆；位移不變。</translation>
    </message>
    <message>
        <source>There is no topic to read from.</source>
        <translation>沒有可讀取的主題。</translation>
    </message>
    <message>
        <source>There is no topic to write to.</source>
        <translation>沒有可寫入的主題。</translation>
    </message>
    <message>
        <source>They vote</source>
        <translation>它們在投票</translation>
    </message>
    <message>
        <source>They vote. Until one leads, nothing is decided</source>
        <translation>它們在投票。選出之前什麼都決定不了</translation>
    </message>
    <message>
        <source>This is a real cluster, and only looked at. Unlock it first (File &gt; Unlock).</source>
        <translation>這是真實的叢集，只供觀看。請先解鎖（檔案 &gt; 解鎖）。</translation>
    </message>
    <message>
        <source>This is a real cluster: only a simulation can do that. A copy of it can be broken (File &gt; Break a copy).</source>
        <translation>這是真實的叢集：只有模擬做得到。可以弄壞它的一份複本（檔案 &gt; 弄壞一份複本）。</translation>
    </message>
    <message>
        <source>This replica was elected since your last action.</source>
        <translation>這個副本是在你上一個動作之後當選的。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主題 %1</translation>
    </message>
    <message>
        <source>Two runs are shown beside each other, and here they are not alike.</source>
        <translation>兩次執行並排顯示，這裡兩邊不一樣。</translation>
    </message>
    <message>
        <source>Unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
    </message>
    <message>
        <source>Unclean leader election off</source>
        <translation>關閉不潔選舉</translation>
    </message>
    <message>
        <source>Unclean leader election on</source>
        <translation>開啟不潔選舉</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>無法連線</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>運作中</translation>
    </message>
    <message>
        <source>Vote of controllers</source>
        <translation>控制器的投票</translation>
    </message>
    <message>
        <source>What a broker sends back.</source>
        <translation>broker 傳回的回應。</translation>
    </message>
    <message>
        <source>Which controllers vote is fixed in this cluster (kraft.version 0).</source>
        <translation>這個叢集裡由哪些控制器投票是固定的（kraft.version 0）。</translation>
    </message>
    <message>
        <source>Why its last error?</source>
        <translation>為何出現最近的錯誤？</translation>
    </message>
    <message>
        <source>Why were its records lost?</source>
        <translation>它的訊息為何遺失？</translation>
    </message>
    <message>
        <source>With acks=0</source>
        <translation>以 acks=0</translation>
    </message>
    <message>
        <source>With fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>同步副本少於這個數量時，acks=all 的寫入會被拒絕。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1 only the leader&apos;s death goes below it; kill the leader.</source>
        <translation>min.insync.replicas=1 時，只有首領掛掉才會低於它；請強制終止首領。</translation>
    </message>
    <message>
        <source>Written by the leader, not yet by every in-sync replica. No consumer sees it, and it can still be lost.</source>
        <translation>首領已寫入，但還不是每個同步副本都有。消費者看不到它，它也還可能遺失。</translation>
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
            <numerusform>ZooKeeper：%n 個工作階段</numerusform>
        </translation>
    </message>
    <message>
        <source>a client</source>
        <translation>某個用戶端</translation>
    </message>
    <message>
        <source>a consumer</source>
        <translation>某個消費者</translation>
    </message>
    <message>
        <source>a member</source>
        <translation>一個成員</translation>
    </message>
    <message>
        <source>a producer</source>
        <translation>某個生產者</translation>
    </message>
    <message>
        <source>a tombstone: it has no value and deletes its key</source>
        <translation>墓碑：沒有值，用來刪除它的鍵</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged and lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>acknowledged to its producer</source>
        <translation>已向生產者確認</translation>
    </message>
    <message>
        <source>acknowledged, then lost: %1</source>
        <translation>確認後遺失：%1</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
    <message>
        <source>acks %1 for producer %2</source>
        <translation>生產者 %2 用 acks %1</translation>
    </message>
    <message>
        <source>acks=0: nobody acknowledges it</source>
        <translation>acks=0：沒有人會確認</translation>
    </message>
    <message>
        <source>acks=0: sends and does not wait. Highest throughput, most loss.</source>
        <translation>acks=0：送出就不等。吞吐量最高，遺失最多。</translation>
    </message>
    <message>
        <source>acks=1: the leader has written it. Lost if the leader dies before a follower fetched it.</source>
        <translation>acks=1：首領已寫入。若首領在跟隨者抓取之前掛掉，就會遺失。</translation>
    </message>
    <message>
        <source>acks=all: every in-sync replica has it. Refused while the ISR is smaller than min.insync.replicas.</source>
        <translation>acks=all：每個同步副本都有了。ISR 小於 min.insync.replicas 時會被拒絕。</translation>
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
        <translation>還有 %1 個相同</translation>
    </message>
    <message>
        <source>archived</source>
        <translation>已封存</translation>
    </message>
    <message>
        <source>archived: never given out again</source>
        <translation>已封存：不再交出</translation>
    </message>
    <message>
        <source>archiving</source>
        <translation>封存中</translation>
    </message>
    <message>
        <source>at min ISR</source>
        <translation>剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>available</source>
        <translation>可取用</translation>
    </message>
    <message>
        <source>available again after %1</source>
        <translation>%1之後又可取用</translation>
    </message>
    <message>
        <source>available again, given out ×%1</source>
        <translation>又可取用，交出過 ×%1</translation>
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
        <translation>以為自己是控制器，紀元 %1</translation>
    </message>
    <message>
        <source>below its start offset: done</source>
        <translation>在起始 offset 之前：已完成</translation>
    </message>
    <message>
        <source>below the high watermark: consumers may read it</source>
        <translation>在高水位之下：消費者可以讀取</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>broker %1 is preferred</source>
        <translation>偏好 broker %1</translation>
    </message>
    <message>
        <source>broker %1 says otherwise</source>
        <translation>broker %1 說法不同</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2</source>
        <translation>broker %1 在 %2 當選首領，沒有這些訊息</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2 (unclean)</source>
        <translation>broker %1 在 %2 當選首領，沒有這些訊息（不潔選舉）</translation>
    </message>
    <message>
        <source>catches up, then votes</source>
        <translation>追上之後投票</translation>
    </message>
    <message>
        <source>client</source>
        <translation>用戶端</translation>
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
        <translation>已切斷</translation>
    </message>
    <message>
        <source>cut </source>
        <translation>已切斷 </translation>
    </message>
    <message>
        <source>cut off broker %1 at %2: the leader does not have them</source>
        <translation>%2 從 broker %1 截斷：首領沒有這些訊息</translation>
    </message>
    <message>
        <source>delay %1 </source>
        <translation>延遲 %1 </translation>
    </message>
    <message>
        <source>delivery %1 of %2</source>
        <translation>第 %1 次交出（最多 %2 次）</translation>
    </message>
    <message>
        <source>divergent</source>
        <translation>分歧</translation>
    </message>
    <message>
        <source>does not fetch (frozen)</source>
        <translation>不抓取（已停住）</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>drop it on another broker</source>
        <translation>放到另一個 broker 上</translation>
    </message>
    <message>
        <source>ends at %1</source>
        <translation>末端 %1</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>紀元 %1</translation>
    </message>
    <message>
        <source>error</source>
        <translation>錯誤</translation>
    </message>
    <message>
        <source>error %1</source>
        <translation>錯誤 %1</translation>
    </message>
    <message>
        <source>fenced in %1</source>
        <translation>%1後隔離</translation>
    </message>
    <message>
        <source>fetches %1 late</source>
        <translation>抓取晚了 %1</translation>
    </message>
    <message>
        <source>follows</source>
        <translation>跟隨</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已停住</translation>
    </message>
    <message>
        <source>given up: waits until its dead letter is in %1</source>
        <translation>已放棄：等它的死信寫入 %1</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已離開</translation>
    </message>
    <message>
        <source>gone by compaction</source>
        <translation>被壓縮清掉</translation>
    </message>
    <message>
        <source>gone: the topic is compacted, and only the newest record of a key stays</source>
        <translation>已經不在：主題會壓縮，每個鍵只留最新的一則</translation>
    </message>
    <message>
        <source>group %1</source>
        <translation>群組 %1</translation>
    </message>
    <message>
        <source>group %1: %2</source>
        <translation>群組 %1：%2</translation>
    </message>
    <message>
        <source>has all that was committed: leads again when it returns</source>
        <translation>有全部已提交的訊息：回來就再當首領</translation>
    </message>
    <message>
        <source>headers %1</source>
        <translation>標頭 %1</translation>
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
        <translation>由成員持有</translation>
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
        <translation>高水位 %1（新首領最後聽到的）</translation>
    </message>
    <message>
        <source>high watermark %1, as the new leader last heard it: it rises when the others have fetched</source>
        <translation>高水位 %1（新首領最後聽到的）：其他副本抓取後就會上升</translation>
    </message>
    <message>
        <source>high watermark %1: consumers read up to here</source>
        <translation>高水位 %1：消費者最多讀到這裡</translation>
    </message>
    <message>
        <source>high watermark (HW)</source>
        <translation>高水位（HW）</translation>
    </message>
    <message numerus="yes">
        <source>holds %n record(s)</source>
        <translation>
            <numerusform>持有 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>idle: no partition left</source>
        <translation>閒置：沒有剩下的分割槽</translation>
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
        <translation>在 broker %1 裡</translation>
    </message>
    <message>
        <source>its log ends at %1</source>
        <translation>它的日誌到 %1 為止</translation>
    </message>
    <message>
        <source>its producer gave it up</source>
        <translation>生產者已放棄</translation>
    </message>
    <message>
        <source>jitter %1 </source>
        <translation>抖動 %1 </translation>
    </message>
    <message>
        <source>kept, though not acknowledged: %1; duplicated: %2</source>
        <translation>未確認卻留存：%1；重複：%2</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>鍵 %1</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>被強制終止</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>落後中</translation>
    </message>
    <message>
        <source>last error: %1</source>
        <translation>最近的錯誤：%1</translation>
    </message>
    <message>
        <source>last heartbeat %1 ago, limit %2</source>
        <translation>上次心跳在 %1 前，上限 %2</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>首領</translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation>首領 %1</translation>
    </message>
    <message>
        <source>leader %1 (%2)</source>
        <translation>首領 %1（%2）</translation>
    </message>
    <message>
        <source>leader %1, epoch %2</source>
        <translation>首領 %1，紀元 %2</translation>
    </message>
    <message>
        <source>leader epoch %1, written %2</source>
        <translation>首領紀元 %1，寫入於 %2</translation>
    </message>
    <message>
        <source>leads, epoch %1</source>
        <translation>領導，紀元 %1</translation>
    </message>
    <message>
        <source>leaves the ISR in %1</source>
        <translation>%1後離開 ISR</translation>
    </message>
    <message>
        <source>left the ISR</source>
        <translation>已離開 ISR</translation>
    </message>
    <message>
        <source>loads a snapshot</source>
        <translation>載入快照</translation>
    </message>
    <message>
        <source>log %1</source>
        <translation>日誌 %1</translation>
    </message>
    <message>
        <source>log %1 to %2</source>
        <translation>日誌 %1 到 %2</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2</source>
        <translation>日誌末端位移 %1，高水位 %2</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2, leader epoch %3</source>
        <translation>日誌末端位移 %1，高水位 %2，首領紀元 %3</translation>
    </message>
    <message>
        <source>log end offset (LEO)</source>
        <translation>日誌末端位移（LEO）</translation>
    </message>
    <message>
        <source>log to %1</source>
        <translation>日誌到 %1</translation>
    </message>
    <message>
        <source>loss %1 % </source>
        <translation>丟包 %1 % </translation>
    </message>
    <message>
        <source>lost</source>
        <translation>遺失</translation>
    </message>
    <message>
        <source>lost, though it was acknowledged to its producer</source>
        <translation>遺失，雖然已向生產者確認</translation>
    </message>
    <message>
        <source>lost; with acks=0 its producer does not know</source>
        <translation>遺失；acks=0 的生產者不知道</translation>
    </message>
    <message>
        <source>may lead</source>
        <translation>可以當首領</translation>
    </message>
    <message>
        <source>may lead only by an unclean election</source>
        <translation>只有不潔選舉才能當首領</translation>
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
        <translation>min.insync.replicas：ISR 中的副本少於此數時，acks=all 的寫入會被拒絕。</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>沒有協調器</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>沒有首領</translation>
    </message>
    <message>
        <source>no partition</source>
        <translation>沒有分割槽</translation>
    </message>
    <message>
        <source>no rack</source>
        <translation>沒有機架</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>還沒有</translation>
    </message>
    <message>
        <source>not acknowledged yet</source>
        <translation>尚未確認</translation>
    </message>
    <message>
        <source>not acknowledged: it is sent again</source>
        <translation>未確認：會重新送出</translation>
    </message>
    <message>
        <source>not below the leader&apos;s high watermark: no consumer sees it</source>
        <translation>不在首領的高水位之下：沒有消費者看得到</translation>
    </message>
    <message>
        <source>not given out yet</source>
        <translation>還沒交出</translation>
    </message>
    <message>
        <source>not in the ISR until it has caught up</source>
        <translation>追上之前不在 ISR 裡</translation>
    </message>
    <message>
        <source>not in the leader&apos;s log since %1</source>
        <translation>從 %1 起不在首領的日誌裡</translation>
    </message>
    <message>
        <source>not preferred</source>
        <translation>非偏好首領</translation>
    </message>
    <message>
        <source>not preferred leader</source>
        <translation>不是偏好首領</translation>
    </message>
    <message>
        <source>not the same on the other side</source>
        <translation>與另一邊不同</translation>
    </message>
    <message>
        <source>not told by clusters</source>
        <translation>叢集不會告知</translation>
    </message>
    <message>
        <source>noticed by the controller: out of the ISR</source>
        <translation>控制器已發現：不在 ISR 裡</translation>
    </message>
    <message>
        <source>observes</source>
        <translation>觀察</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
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
        <translation>單邊</translation>
    </message>
    <message>
        <source>only one broker has it</source>
        <translation>只有一個 broker 有</translation>
    </message>
    <message>
        <source>out in %1</source>
        <translation>%1後離開</translation>
    </message>
    <message>
        <source>out of order: %1</source>
        <translation>次序錯亂：%1</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>分割槽 %1</translation>
    </message>
    <message>
        <source>partitions %1</source>
        <translation>分割槽 %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>凍住</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>producer %1</source>
        <translation>生產者 %1</translation>
    </message>
    <message>
        <source>rack %1</source>
        <translation>機架 %1</translation>
    </message>
    <message>
        <source>reads ≤ LSO</source>
        <translation>讀到 LSO 為止</translation>
    </message>
    <message>
        <source>real client</source>
        <translation>真實用戶端</translation>
    </message>
    <message>
        <source>records, by leader epoch</source>
        <translation>訊息（依 Leader epoch）</translation>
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
        <translation>請求</translation>
    </message>
    <message>
        <source>response</source>
        <translation>回應</translation>
    </message>
    <message>
        <source>returns when it has caught up</source>
        <translation>追上後回到 ISR</translation>
    </message>
    <message>
        <source>sent %1, in flight %2, acknowledged %3, failed %4</source>
        <translation>已送出 %1，傳送中 %2，已確認 %3，失敗 %4</translation>
    </message>
    <message>
        <source>sent with acks=0 and never acknowledged: %1; lost: %2</source>
        <translation>以 acks=0 送出、從未確認：%1；遺失：%2</translation>
    </message>
    <message>
        <source>share group</source>
        <translation>共享群組</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>從 %1 起</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>磁碟慢</translation>
    </message>
    <message>
        <source>slow disk: %1</source>
        <translation>磁碟慢：%1</translation>
    </message>
    <message>
        <source>start offset %1</source>
        <translation>起始 offset %1</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>正在啟動</translation>
    </message>
    <message>
        <source>state %1, records read: %2, lag %3</source>
        <translation>狀態 %1，已讀取訊息：%2，落後 %3</translation>
    </message>
    <message>
        <source>still in sync for the controller</source>
        <translation>對控制器仍是同步</translation>
    </message>
    <message>
        <source>still in the ISR</source>
        <translation>仍在 ISR 裡</translation>
    </message>
    <message>
        <source>still leader for the controller, gone for clients</source>
        <translation>對控制器仍是首領，用戶端已連不上</translation>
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
        <translation>控制器，紀元 %1</translation>
    </message>
    <message>
        <source>the first of Replicas that is in sync</source>
        <translation>Replicas 中第一個同步的</translation>
    </message>
    <message>
        <source>unclean</source>
        <translation>不潔</translation>
    </message>
    <message>
        <source>unclean election off</source>
        <translation>不潔選舉：關</translation>
    </message>
    <message>
        <source>unclean election on</source>
        <translation>不潔選舉：開</translation>
    </message>
    <message>
        <source>uncommitted</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>無法連線</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>值 %1</translation>
    </message>
    <message>
        <source>votes, epoch %1</source>
        <translation>投票中，紀元 %1</translation>
    </message>
    <message>
        <source>waits for its dead letter</source>
        <translation>等死信寫好</translation>
    </message>
    <message>
        <source>was leader</source>
        <translation>原 Leader</translation>
    </message>
    <message>
        <source>was offset %1</source>
        <translation>原本的位移 %1</translation>
    </message>
    <message>
        <source>was sent again, and is safe</source>
        <translation>已重新送出，沒有遺失</translation>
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
        <translation>回到我的叢集</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>說明列</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>繼續</translation>
    </message>
    <message>
        <source>Continue (Space)</source>
        <translation>繼續（空白鍵）</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>結束簡報</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重播</translation>
    </message>
    <message>
        <source>Try another setting</source>
        <translation>換個設定試試</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>為什麼？</translation>
    </message>
</context>
<context>
    <name>hw::ui::CausesPanel</name>
    <message>
        <source>%1 is offline</source>
        <translation>%1 離線</translation>
    </message>
    <message>
        <source>%1 more offline, %2 more under min ISR</source>
        <translation>再有 %1 個離線，%2 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 個副本不足</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割槽離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>, %1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>，遺失 %1 則已確認訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>After one more failure</source>
        <translation>若再有一次故障</translation>
    </message>
    <message>
        <source>Bring back %1</source>
        <translation>恢復 %1</translation>
    </message>
    <message numerus="yes">
        <source>Bring back %n broker(s)</source>
        <translation>
            <numerusform>恢復 %n 個 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>Bring back broker %1</source>
        <translation>恢復 broker %1</translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 alone recovers %n</source>
        <translation>
            <numerusform>僅重啟 broker %1 可恢復 %n 個</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker %1 cannot lead: it was not in the ISR.</source>
        <translation>Broker %1 不在 ISR 中，無法成為 Leader。</translation>
    </message>
    <message>
        <source>Broker %1 is up, but out of sync.</source>
        <translation>Broker %1 運作中，但未同步。</translation>
    </message>
    <message>
        <source>Broker %1 recovers it without loss.</source>
        <translation>重啟 broker %1 即可恢復，不會遺失訊息。</translation>
    </message>
    <message>
        <source>Broker %1 recovers it, but records may be lost.</source>
        <translation>重啟 broker %1 即可恢復，但可能遺失訊息。</translation>
    </message>
    <message>
        <source>Brokers %1 recover all.</source>
        <translation>重啟 broker %1 可全部恢復。</translation>
    </message>
    <message>
        <source>Brokers %1 recover all. Fewer may be enough.</source>
        <translation>重啟 broker %1 可全部恢復，也可能不需要這麼多。</translation>
    </message>
    <message>
        <source>Brokers down: %1.</source>
        <translation>已停機的 broker：%1。</translation>
    </message>
    <message>
        <source>No in-sync replica is up.</source>
        <translation>沒有運作中的同步副本。</translation>
    </message>
    <message numerus="yes">
        <source>No restart recovers %n of them.</source>
        <translation>
            <numerusform>其中 %n 個無法靠重啟恢復。</numerusform>
        </translation>
    </message>
    <message>
        <source>No single broker takes more partitions offline or under min ISR.</source>
        <translation>任何單一 broker 故障都不會使更多分割槽離線或低於最小 ISR。</translation>
    </message>
    <message>
        <source>Not simulated yet: %1.</source>
        <translation>尚未模擬：%1 項。</translation>
    </message>
    <message>
        <source>Restart them all to recover all.</source>
        <translation>全部重啟才能全部恢復。</translation>
    </message>
    <message>
        <source>Their brokers are up. A replica lags, or cannot reach its leader.</source>
        <translation>其 broker 都在運作。有副本落後，或連不上 Leader。</translation>
    </message>
    <message>
        <source>Worst is broker %1: %2.</source>
        <translation>影響最大的是 broker %1：%2。</translation>
    </message>
    <message>
        <source>Worst is rack %1: %2.</source>
        <translation>影響最大的是機架 %1：%2。</translation>
    </message>
    <message numerus="yes">
        <source>broker %1 recovers %n</source>
        <translation>
            <numerusform>broker %1 可恢復 %n 個</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ChoiceButton</name>
    <message>
        <source>Right: %1</source>
        <translation>正確：%1</translation>
    </message>
    <message>
        <source>Wrong: %1</source>
        <translation>錯誤：%1</translation>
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
        <translation>直欄是 broker，橫列是分割槽，一格是一個副本。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>叢集</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterMap</name>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 個剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>%1 fenced</source>
        <translation>%1 個已隔離</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 個不見了</translation>
    </message>
    <message>
        <source>%1 killed</source>
        <translation>%1 個被強制終止</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 個副本不足</translation>
    </message>
    <message>
        <source>%1 not preferred</source>
        <translation>%1 個非偏好首領</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 個離線</translation>
    </message>
    <message>
        <source>%1 paused</source>
        <translation>%1 個凍住</translation>
    </message>
    <message>
        <source>%1 shutting down</source>
        <translation>%1 個正在關閉</translation>
    </message>
    <message>
        <source>%1 stopped</source>
        <translation>%1 個已停止</translation>
    </message>
    <message>
        <source>%1 unclean</source>
        <translation>%1 個不潔</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 個副本不足</translation>
    </message>
    <message numerus="yes">
        <source>%n group(s) stuck</source>
        <translation>
            <numerusform>%n 個群組卡住</numerusform>
        </translation>
    </message>
    <message>
        <source>A click picks the first.</source>
        <translation>點一下選取第一個。</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>Another broker than the first of Replicas leads them.</source>
        <translation>擔任首領的不是 Replicas 裡的第一個 broker。</translation>
    </message>
    <message>
        <source>Brokers that hand over what they lead.</source>
        <translation>正在交出首領的 broker。</translation>
    </message>
    <message>
        <source>Brokers that run, and that the controller does not hear.</source>
        <translation>在運作、但控制器聽不到的 broker。</translation>
    </message>
    <message>
        <source>Brokers that the cluster does not list.</source>
        <translation>叢集沒有列出的 broker。</translation>
    </message>
    <message>
        <source>Brokers that were killed.</source>
        <translation>被強制終止的 broker。</translation>
    </message>
    <message>
        <source>Brokers that were shut down.</source>
        <translation>已關閉的 broker。</translation>
    </message>
    <message>
        <source>Brokers whose process hangs.</source>
        <translation>行程卡住的 broker。</translation>
    </message>
    <message>
        <source>Counted whatever else is wrong with them.</source>
        <translation>不論它們還有什麼問題都算進來。</translation>
    </message>
    <message>
        <source>Each partition is counted once, in its worst state. Kafka&apos;s metrics count it in every state that applies.</source>
        <translation>每個分割區只依最嚴重的狀態計算一次。Kafka 的指標則在每個符合的狀態都會計算。</translation>
    </message>
    <message>
        <source>Fewer replicas are in sync than min.insync.replicas asks for.</source>
        <translation>同步的副本比 min.insync.replicas 要求的少。</translation>
    </message>
    <message>
        <source>Map of the brokers</source>
        <translation>broker 的地圖</translation>
    </message>
    <message>
        <source>Matrix</source>
        <translation>矩陣</translation>
    </message>
    <message>
        <source>No client reaches a leader.</source>
        <translation>沒有用戶端連得到首領。</translation>
    </message>
    <message>
        <source>One loss more, and they refuse writes.</source>
        <translation>再少一個，就拒絕寫入。</translation>
    </message>
    <message>
        <source>Partitions as rows, brokers as columns (M)</source>
        <translation>一列一個分割槽，一欄一個 broker（M）</translation>
    </message>
    <message>
        <source>Show the matrix of partitions and brokers</source>
        <translation>顯示分割槽與 Broker 的矩陣</translation>
    </message>
    <message>
        <source>Their coordinator does not work.</source>
        <translation>它們的協調器沒在運作。</translation>
    </message>
    <message>
        <source>Their leader was elected without being known to have everything.</source>
        <translation>它們的首領當選時，不確定訊息齊全。</translation>
    </message>
    <message>
        <source>Under-replicated; they take writes.</source>
        <translation>副本不足；還接受寫入。</translation>
    </message>
    <message>
        <source>Why partitions are not well</source>
        <translation>分割槽為什麼有問題</translation>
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
        <translation>錯誤</translation>
    </message>
    <message>
        <source>Settings, line %1: &apos;%2&apos; is not of the form key=value.</source>
        <translation>設定第 %1 行：「%2」不是 key=value 的形式。</translation>
    </message>
    <message>
        <source>The command this sends</source>
        <translation>會送出的命令</translation>
    </message>
</context>
<context>
    <name>hw::ui::CompareChart</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 個</translation>
    </message>
    <message>
        <source>Availability against loss: what the table says, as a picture</source>
        <translation>可用性對比丟失：把表格畫成圖</translation>
    </message>
    <message>
        <source>seconds without writes →</source>
        <translation>不能寫入的秒數 →</translation>
    </message>
    <message>
        <source>↑ records lost</source>
        <translation>↑ 丟失的訊息</translation>
    </message>
</context>
<context>
    <name>hw::ui::ComparePanel</name>
    <message>
        <source>&amp;Compare</source>
        <translation>比較(&amp;C)</translation>
    </message>
    <message>
        <source>A double click opens that run beside this one.</source>
        <translation>按兩下，就把那次執行放在旁邊對照。</translation>
    </message>
    <message>
        <source>A new branch: the same commands with %1</source>
        <translation>新的分支：同樣的指令，%1</translation>
    </message>
    <message>
        <source>A rack is lost</source>
        <translation>失去一個機架</translation>
    </message>
    <message>
        <source>A rolling restart</source>
        <translation>滾動重啟</translation>
    </message>
    <message>
        <source>A run with other replicas can only be compared, not shown beside this one.</source>
        <translation>副本數不同的執行只能比較，不能放在旁邊對照。</translation>
    </message>
    <message>
        <source>A setting and its values</source>
        <translation>一個設定和它的值</translation>
    </message>
    <message>
        <source>A setting and the values to try: acks=0,1,all or replication=1,2,3</source>
        <translation>要試的設定和值：acks=0,1,all 或 replication=1,2,3</translation>
    </message>
    <message>
        <source>Each combination is being run…</source>
        <translation>正在執行每一種組合…</translation>
    </message>
    <message>
        <source>One broker after the other dies</source>
        <translation>broker 一個接一個倒下</translation>
    </message>
    <message>
        <source>Runs of each combination</source>
        <translation>每種組合執行幾次</translation>
    </message>
    <message>
        <source>Runs of each combination, with other chance</source>
        <translation>每種組合執行幾次，每次的偶然都不同</translation>
    </message>
    <message>
        <source>Runs: </source>
        <translation>次數： </translation>
    </message>
    <message>
        <source>Save as &amp;page…</source>
        <translation>存成網頁(&amp;P)…</translation>
    </message>
    <message>
        <source>Slow followers, then their leader dies</source>
        <translation>跟隨者變慢，接著首領倒下</translation>
    </message>
    <message>
        <source>That is another run: open resources/accidents to see it.</source>
        <translation>那是另一次執行：開啟 resources/accidents 來看。</translation>
    </message>
    <message>
        <source>The leader dies</source>
        <translation>首領倒下</translation>
    </message>
    <message>
        <source>The network is cut in two</source>
        <translation>網路斷成兩半</translation>
    </message>
    <message>
        <source>This run, as it was</source>
        <translation>這次執行，照原樣</translation>
    </message>
    <message>
        <source>What each combination costs and saves</source>
        <translation>每種組合的代價和好處</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>發生什麼事</translation>
    </message>
    <message>
        <source>setting=value,value</source>
        <translation>設定=值,值</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsoleEdit</name>
    <message>
        <source>A command, or a line of Kafka&apos;s tools: help lists them</source>
        <translation>輸入命令，或 Kafka 工具的一行命令：help 會列出</translation>
    </message>
    <message>
        <source>Console line</source>
        <translation>主控台輸入列</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsolePanel</name>
    <message>
        <source>Console output</source>
        <translation>主控台輸出</translation>
    </message>
</context>
<context>
    <name>hw::ui::CopyLine</name>
    <message>
        <source>Copy</source>
        <translation>複製</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>複製：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::CreateTopicDialog</name>
    <message>
        <source>&amp;Assignment</source>
        <translation>副本配置(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名稱(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Partitions</source>
        <translation>分割槽數(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Replication factor</source>
        <translation>副本因子(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Settings</source>
        <translation>設定(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;min.insync.replicas</source>
        <translation>&amp;min.insync.replicas</translation>
    </message>
    <message>
        <source>Acts with acks=all only</source>
        <translation>只對 acks=all 起作用</translation>
    </message>
    <message>
        <source>Assignment: &apos;%1&apos; is not a list of broker ids like 1:2:3.</source>
        <translation>副本配置：「%1」不是像 1:2:3 這樣的 broker 編號清單。</translation>
    </message>
    <message>
        <source>Brokers of each partition; then partitions and replication follow from it</source>
        <translation>每個分割槽的 broker；分割槽數與副本因子就由此而定</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>建立</translation>
    </message>
    <message>
        <source>Create topic</source>
        <translation>建立主題</translation>
    </message>
    <message numerus="yes">
        <source>There are %n broker(s)</source>
        <translation>
            <numerusform>共有 %n 個 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>by the controller; or 1:2:3,2:3:1</source>
        <translation>由控制器決定；或 1:2:3,2:3:1</translation>
    </message>
    <message>
        <source>key=value, one a line</source>
        <translation>key=value，一行一個</translation>
    </message>
</context>
<context>
    <name>hw::ui::DemoPlayer</name>
    <message>
        <source>The demo stopped: %1</source>
        <translation>示範已停止：%1</translation>
    </message>
    <message>
        <source>the expected event is not in the forecast</source>
        <translation>預測中沒有預期的事件</translation>
    </message>
</context>
<context>
    <name>hw::ui::Demonstration</name>
    <message>
        <source>Followers fall behind, then their leader dies</source>
        <translation>跟隨者落後，接著首領倒下</translation>
    </message>
    <message>
        <source>Real clients are connected: they would time out while time stands still.</source>
        <translation>有真實用戶端連著：時間停住時它們會逾時。</translation>
    </message>
    <message>
        <source>That partition needs a leader and a follower that run.</source>
        <translation>那個分割槽要有在運行的首領和跟隨者。</translation>
    </message>
    <message>
        <source>The leader dies, and comes back</source>
        <translation>首領倒下，又回來</translation>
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
        <translation>所有主題</translation>
    </message>
    <message>
        <source>Command on a real cluster</source>
        <translation>在真實叢集上的命令</translation>
    </message>
    <message>
        <source>Copy what the tool prints</source>
        <translation>複製工具印出的內容</translation>
    </message>
    <message>
        <source>Copy what the tool prints, to the letter</source>
        <translation>一字不差地複製工具印出的內容</translation>
    </message>
    <message>
        <source>Last command on a real cluster</source>
        <translation>剛才的操作在真實叢集上的命令</translation>
    </message>
    <message>
        <source>Topic to describe</source>
        <translation>要描述的主題</translation>
    </message>
    <message>
        <source>What kafka-topics.sh --describe prints</source>
        <translation>kafka-topics.sh --describe 印出的內容</translation>
    </message>
    <message>
        <source>What you did last:</source>
        <translation>你剛才做的：</translation>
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
            <numerusform>%n 個 broker 只在一邊運作</numerusform>
        </translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差異</translation>
    </message>
    <message numerus="yes">
        <source>ISR of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽的 ISR</numerusform>
        </translation>
    </message>
    <message>
        <source>Leaders, ISR and losses are the same on both.</source>
        <translation>兩邊的首領、ISR 與遺失的訊息都相同。</translation>
    </message>
    <message>
        <source>Not the same: %1</source>
        <translation>不同之處：%1</translation>
    </message>
    <message>
        <source>What is not the same on both sides</source>
        <translation>兩邊不同之處</translation>
    </message>
    <message>
        <source>acknowledged and lost: %1 here, %2 beside</source>
        <translation>確認後遺失：這邊 %1，並列的一邊 %2</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>還有 %n 項</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>leader of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽的首領</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>log end offset or high watermark alone: %n partition(s)</source>
        <translation>
            <numerusform>只有日誌末端位移或高水位不同：%n 個分割槽</numerusform>
        </translation>
    </message>
    <message>
        <source>only here</source>
        <translation>只在這邊</translation>
    </message>
    <message>
        <source>only on the other side</source>
        <translation>只在另一邊</translation>
    </message>
    <message numerus="yes">
        <source>replicas of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽的副本</numerusform>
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
        <translation>關閉</translation>
    </message>
    <message>
        <source>Float or dock again</source>
        <translation>浮動或停靠</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventFolds</name>
    <message>
        <source>%1 offline</source>
        <translation>%1 個離線</translation>
    </message>
    <message numerus="yes">
        <source>%n ISR change(s)</source>
        <translation>
            <numerusform>%n 次 ISR 變動</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) moved</source>
        <translation>
            <numerusform>%n 個首領換人</numerusform>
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
        <translation>時間</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虛擬時間</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>發生了什麼</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventsPanel</name>
    <message numerus="yes">
        <source>%1 older event(s) were not shown: too many at once</source>
        <translation>
            <numerusform>有 %1 個較早的事件沒有顯示：一次太多了</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Fold what came of it</source>
        <translation>收起由它引起的事件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Why?</source>
        <translation>為什麼(&amp;W)？</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>所有種類</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Filter events</source>
        <translation>篩選事件</translation>
    </message>
    <message>
        <source>Kinds</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>No kinds</source>
        <translation>全部不選</translation>
    </message>
    <message>
        <source>Only what is loud</source>
        <translation>只看重要的</translation>
    </message>
    <message>
        <source>Show &amp;all that came of it</source>
        <translation>顯示由它引起的所有事件(&amp;A)</translation>
    </message>
    <message>
        <source>Show its &amp;moment</source>
        <translation>顯示當時(&amp;M)</translation>
    </message>
    <message>
        <source>Which kinds of events are shown</source>
        <translation>顯示哪些種類的事件</translation>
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
        <translation>錯誤</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進度</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>儲存…</translation>
    </message>
    <message>
        <source>What will be written</source>
        <translation>將會寫入的內容</translation>
    </message>
</context>
<context>
    <name>hw::ui::Files</name>
    <message>
        <source>A fault of Highwater itself has stopped the cluster. What is shown stays as it was just before.</source>
        <translation>Highwater 自身的錯誤使叢集停止。畫面停留在錯誤發生前的樣子。</translation>
    </message>
    <message>
        <source>Another window cannot be opened.</source>
        <translation>無法開啟另一個視窗。</translation>
    </message>
    <message>
        <source>Export canvas</source>
        <translation>匯出畫布</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Highwater ended last time without saving. Open what was going on then?</source>
        <translation>Highwater 上次未儲存就結束了。要開啟當時的狀況嗎？</translation>
    </message>
    <message>
        <source>It stays for a while under File &gt; Recent runs.</source>
        <translation>它會在「檔案 &gt; 最近的執行」裡保留一段時間。</translation>
    </message>
    <message>
        <source>Lessons (*.hw);;All files (*)</source>
        <translation>課程 (*.hw);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>現在不要</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>開啟</translation>
    </message>
    <message>
        <source>Open lesson</source>
        <translation>開啟課程</translation>
    </message>
    <message>
        <source>Open scenario</source>
        <translation>開啟情境檔</translation>
    </message>
    <message>
        <source>Open session</source>
        <translation>開啟工作紀錄檔</translation>
    </message>
    <message>
        <source>Opened %1</source>
        <translation>已開啟 %1</translation>
    </message>
    <message>
        <source>Opened what was going on</source>
        <translation>已開啟當時的狀況</translation>
    </message>
    <message>
        <source>PNG picture (*.png);;SVG drawing (*.svg)</source>
        <translation>PNG 圖片 (*.png);;SVG 圖形 (*.svg)</translation>
    </message>
    <message>
        <source>Pages (*.html)</source>
        <translation>網頁 (*.html)</translation>
    </message>
    <message>
        <source>Save as scenario</source>
        <translation>另存為情境檔</translation>
    </message>
    <message>
        <source>Save comparison</source>
        <translation>儲存比較</translation>
    </message>
    <message>
        <source>Save picture</source>
        <translation>儲存圖片</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Scenarios (*.hw)</source>
        <translation>情境檔 (*.hw)</translation>
    </message>
    <message>
        <source>Scenarios (*.hw);;All files (*)</source>
        <translation>情境檔 (*.hw);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession);;All files (*)</source>
        <translation>工作紀錄檔 (*.hwsession);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>The copy opens in a window of its own.</source>
        <translation>複本在獨立的視窗開啟。</translation>
    </message>
    <message>
        <source>What was going on could not be saved: %1</source>
        <translation>無法儲存先前的經過：%1</translation>
    </message>
    <message>
        <source>What was going on until then is saved as %1</source>
        <translation>到那時為止的經過已存為 %1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Focus</name>
    <message>
        <source>That event is no longer kept.</source>
        <translation>那個事件已不再保留。</translation>
    </message>
</context>
<context>
    <name>hw::ui::GroupsPanel</name>
    <message>
        <source>Consumer groups</source>
        <translation>消費者群組</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消費者</translation>
    </message>
    <message>
        <source>Filter groups and consumers</source>
        <translation>篩選群組與消費者</translation>
    </message>
    <message>
        <source>Start consumer…</source>
        <translation>啟動消費者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::ImportDialog</name>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of them down</source>
        <translation>
            <numerusform>其中 %n 個停機</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割槽</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)</source>
        <translation>
            <numerusform>%n 個主題</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Add files…</source>
        <translation>加入檔案(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>開啟(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Plan a reassignment</source>
        <translation>規劃重新指派(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Racks without what is probably a slip</source>
        <translation>機架去掉可能的筆誤(&amp;R)</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建議</translation>
    </message>
    <message>
        <source>As&amp;k</source>
        <translation>詢問(&amp;K)</translation>
    </message>
    <message>
        <source>Asking %1…</source>
        <translation>正在詢問 %1…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Choose one</source>
        <translation>請選一個</translation>
    </message>
    <message>
        <source>Differs</source>
        <translation>不一致</translation>
    </message>
    <message>
        <source>Double-click a remark to open the cluster at its place</source>
        <translation>按兩下一則說明，就會開啟叢集並選取它說的地方</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>錯誤</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>匯入真實叢集</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>類別</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>缺少</translation>
    </message>
    <message>
        <source>Or ask a running &amp;cluster:</source>
        <translation>或詢問執行中的叢集(&amp;C)：</translation>
    </message>
    <message>
        <source>Passed over</source>
        <translation>略過</translation>
    </message>
    <message>
        <source>Paste what one of these prints, or drop its file here:
kafka-topics --describe, kcat -L, kafka-reassign-partitions --generate,
kafka-consumer-groups --describe, server.properties, KafkaTopic</source>
        <translation>貼上下列任一項的輸出，或把檔案拖放到這裡：
kafka-topics --describe、kcat -L、kafka-reassign-partitions --generate、
kafka-consumer-groups --describe、server.properties、KafkaTopic</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>計畫</translation>
    </message>
    <message>
        <source>Re&amp;marks</source>
        <translation>說明(&amp;M)</translation>
    </message>
    <message>
        <source>Reads its metadata and settings, without a login; nothing of it changes</source>
        <translation>讀取它的中繼資料和設定，不登入；不會更動它</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>說明</translation>
    </message>
    <message>
        <source>Remarks</source>
        <translation>說明</translation>
    </message>
    <message>
        <source>Text about the cluster</source>
        <translation>關於叢集的文字</translation>
    </message>
    <message>
        <source>Texts about the cluster</source>
        <translation>關於叢集的文字</translation>
    </message>
    <message>
        <source>The cluster is there. Click a broker and stop it, or press play.</source>
        <translation>叢集已就緒。點一個 broker 並停止它，或按播放。</translation>
    </message>
    <message>
        <source>The texts do not agree. Which one c&amp;ounts?</source>
        <translation>這些文字不一致。以哪一個為準(&amp;O)？</translation>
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
        <translation>%1（停機）</translation>
    </message>
    <message>
        <source>%1 of data</source>
        <translation>%1 資料</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) cannot be brought there</source>
        <translation>
            <numerusform>%n 個分割槽做不到</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) change</source>
        <translation>
            <numerusform>%n 個分割槽會改變</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) to copy</source>
        <translation>
            <numerusform>要複製 %n 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Empty these brokers:</source>
        <translation>清空這些 broker(&amp;E)：</translation>
    </message>
    <message>
        <source>&amp;Simulate it</source>
        <translation>模擬(&amp;S)</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers before and after</source>
        <translation>前後的 broker</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Copy &amp;JSON</source>
        <translation>複製 JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Copy comma&amp;nds</source>
        <translation>複製命令(&amp;N)</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>首領</translation>
    </message>
    <message>
        <source>No &amp;two copies in one rack</source>
        <translation>同一機架不放兩個副本(&amp;T)</translation>
    </message>
    <message>
        <source>Nothing has to move.</source>
        <translation>不必移動任何東西。</translation>
    </message>
    <message>
        <source>Opens the cluster with this reassignment under way</source>
        <translation>開啟叢集，並讓這個重新指派正在進行</translation>
    </message>
    <message>
        <source>Part %1 of %2</source>
        <translation>第 %1 批，共 %2 批</translation>
    </message>
    <message>
        <source>Part of the plan</source>
        <translation>計畫的哪一批</translation>
    </message>
    <message>
        <source>Partitions &amp;in each part:</source>
        <translation>每一批的分割槽數(&amp;I)：</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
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
        <translation>每秒最多複製這麼多；指令和模擬都照這個</translation>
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
        <translation>同現在</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
</context>
<context>
    <name>hw::ui::InspectorPanel</name>
    <message>
        <source>Inspector</source>
        <translation>檢視器</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeyValueForm</name>
    <message>
        <source>&amp;Copy</source>
        <translation>複製(&amp;C)</translation>
    </message>
    <message>
        <source>Take away what was typed</source>
        <translation>清除輸入的文字</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeysDialog</name>
    <message>
        <source>&amp;New key:</source>
        <translation>新按鍵(&amp;N)：</translation>
    </message>
    <message>
        <source>As &amp;it was</source>
        <translation>恢復原樣(&amp;I)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>按鍵</translation>
    </message>
    <message>
        <source>Keys of your own</source>
        <translation>自訂按鍵</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>新按鍵</translation>
    </message>
    <message>
        <source>Set &amp;it</source>
        <translation>設定(&amp;I)</translation>
    </message>
    <message>
        <source>The key that Highwater gives it</source>
        <translation>Highwater 原本給它的按鍵</translation>
    </message>
    <message>
        <source>What it does</source>
        <translation>它做什麼</translation>
    </message>
</context>
<context>
    <name>hw::ui::LedgerPanel</name>
    <message>
        <source>Acknowledged, then lost: click one to see which election lost it</source>
        <translation>確認後遺失：點一筆，看是哪次選舉弄丟的</translation>
    </message>
    <message>
        <source>Filter the ledger</source>
        <translation>篩選帳本</translation>
    </message>
    <message>
        <source>Ledger of the producers</source>
        <translation>生產者的帳本</translation>
    </message>
    <message>
        <source>Records acknowledged and then lost</source>
        <translation>確認後遺失的訊息</translation>
    </message>
    <message>
        <source>Start producer…</source>
        <translation>啟動生產者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonPage</name>
    <message>
        <source>%1 of %2 of the cluster&apos;s time</source>
        <translation>叢集時間 %1，共 %2</translation>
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
        <translation>回到課程</translation>
    </message>
    <message>
        <source>By the buttons above the brokers, a right click on a thing, or this line in the console: %1</source>
        <translation>用 broker 上方的按鈕，在東西上按右鍵，或在主控台輸入這一行：%1</translation>
    </message>
    <message>
        <source>Ends this lesson</source>
        <translation>結束這一課</translation>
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
        <translation>等待時看多久</translation>
    </message>
    <message>
        <source>How much of the wait is over</source>
        <translation>等待過了多少</translation>
    </message>
    <message>
        <source>It takes its time</source>
        <translation>它需要時間</translation>
    </message>
    <message>
        <source>Let it happen</source>
        <translation>讓它發生</translation>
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
        <translation>已暫停：按空白鍵繼續。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>問題</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重來</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>解答</translation>
    </message>
    <message>
        <source>Reveals without a choice; page down does the same</source>
        <translation>不選就看解答；Page Down 也可以</translation>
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
        <translation>那是「%1」。課程還在等它要求的動作；Ctrl+Z 可以收回你的。</translation>
    </message>
    <message>
        <source>The lesson from its first step</source>
        <translation>從這一課的第一步開始</translation>
    </message>
    <message>
        <source>The step before, from its beginning (Page up)</source>
        <translation>回到上一步的開頭（Page Up）</translation>
    </message>
    <message>
        <source>Time runs and the cluster is yours. The lesson waits for you.</source>
        <translation>時間在走，叢集隨你操作。課程會等你。</translation>
    </message>
    <message>
        <source>Time runs and the cluster is yours; the lesson waits</source>
        <translation>時間在走，叢集隨你操作；課程會等你</translation>
    </message>
    <message>
        <source>To take home</source>
        <translation>帶走的一句話</translation>
    </message>
    <message>
        <source>To where this step stood; what you did stays as a branch</source>
        <translation>回到這一步停下的地方；你做過的留在分支裡</translation>
    </message>
    <message>
        <source>Try it freely</source>
        <translation>自由試試</translation>
    </message>
    <message>
        <source>Waits last</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Watch what happens.</source>
        <translation>看看會發生什麼。</translation>
    </message>
    <message>
        <source>What became of the records</source>
        <translation>訊息的下落</translation>
    </message>
    <message>
        <source>What the commands print</source>
        <translation>命令印出的內容</translation>
    </message>
    <message>
        <source>What the questions to the cluster print in this step</source>
        <translation>這一步裡各種查詢印出的內容</translation>
    </message>
    <message>
        <source>What the tools print</source>
        <translation>工具印出的內容</translation>
    </message>
    <message>
        <source>Words of the step</source>
        <translation>這一步的說明</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>換你動手</translation>
    </message>
    <message>
        <source>not at all</source>
        <translation>不等</translation>
    </message>
    <message>
        <source>‹ All lessons</source>
        <translation>‹ 所有課程</translation>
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
        <translation>每一課先讓你看一件事，問你接下來會怎樣，再讓你親眼看到。課程會建立自己的叢集。</translation>
    </message>
    <message>
        <source>Forget the marks</source>
        <translation>清除記號</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>課程</translation>
    </message>
    <message>
        <source>No lesson counts as begun or gone through any more</source>
        <translation>所有課程都當作還沒看過</translation>
    </message>
    <message>
        <source>Open a lesson from a file…</source>
        <translation>從檔案開啟課程…</translation>
    </message>
    <message>
        <source>Open the ports for real clients again, and go on with the lesson</source>
        <translation>重新開啟給真實用戶端的連接埠，並繼續課程</translation>
    </message>
    <message>
        <source>Open them</source>
        <translation>開啟</translation>
    </message>
    <message>
        <source>The lesson is over, and what was there before it is back.</source>
        <translation>課程結束了，之前的叢集已經回來。</translation>
    </message>
    <message>
        <source>The lesson is over. Its cluster goes on, and is yours; the one before it could not be brought back: %1</source>
        <translation>課程結束了。它的叢集繼續運作，隨你操作；之前的叢集無法恢復：%1</translation>
    </message>
    <message>
        <source>The ports for real clients are closed while a lesson runs.</source>
        <translation>課程進行時，給真實用戶端的連接埠是關閉的。</translation>
    </message>
    <message>
        <source>This runs on real %1: waits take as long as they take, and there is no way back in time.</source>
        <translation>這是在真正的 %1 上執行：等待要多久就是多久，時間也不能倒回。</translation>
    </message>
    <message>
        <source>What you did is kept as a branch of its own; the lesson goes on from where it stood.</source>
        <translation>你做過的另存成一個分支；課程從原來的地方繼續。</translation>
    </message>
</context>
<context>
    <name>hw::ui::LivePanel</name>
    <message>
        <source>Filter</source>
        <translation>篩選</translation>
    </message>
</context>
<context>
    <name>hw::ui::Locator</name>
    <message>
        <source>Find</source>
        <translation>尋找</translation>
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
        <translation>要更改真實叢集 %1 嗎？</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Last command</source>
        <translation>剛才的命令</translation>
    </message>
    <message>
        <source>On a real cluster: %1</source>
        <translation>在真實叢集上：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::MapLegend</name>
    <message>
        <source>broker down</source>
        <translation>broker 已停機</translation>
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
        <translation>離線</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>&amp;Broker 編號</translation>
    </message>
    <message>
        <source>&amp;Keys of its records</source>
        <translation>訊息的鍵(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Preset</source>
        <translation>版本預設組(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Racks</source>
        <translation>機架(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Seed</source>
        <translation>種子(&amp;S)</translation>
    </message>
    <message>
        <source>0.11: leader epochs, unclean election off</source>
        <translation>0.11：首領紀元，不潔選舉關閉</translation>
    </message>
    <message>
        <source>0.8: replica.lag.max.messages, unclean election on</source>
        <translation>0.8：replica.lag.max.messages，不潔選舉開啟</translation>
    </message>
    <message>
        <source>2.8: ZooKeeper, and a broker is the controller</source>
        <translation>2.8：有 ZooKeeper，由一個 broker 當控制器</translation>
    </message>
    <message>
        <source>3.9: KRaft without ELR</source>
        <translation>3.9：KRaft，沒有 ELR</translation>
    </message>
    <message>
        <source>4.1: a reassignment waits for all its replicas</source>
        <translation>4.1：重新分配要等所有副本</translation>
    </message>
    <message>
        <source>4.4: KRaft, ELR, acks=all by default</source>
        <translation>4.4：KRaft、ELR，預設 acks=all</translation>
    </message>
    <message>
        <source>A record&apos;s key decides its partition</source>
        <translation>訊息的鍵決定它的分割槽</translation>
    </message>
    <message>
        <source>Begin anew</source>
        <translation>重新開始</translation>
    </message>
    <message>
        <source>Broker co&amp;unt</source>
        <translation>Broker 數量(&amp;U)</translation>
    </message>
    <message>
        <source>Broker ids are whole numbers from 0, separated by commas: 0,1,2.</source>
        <translation>broker 編號是從 0 起的整數，以逗號分隔：0,1,2。</translation>
    </message>
    <message>
        <source>Brokers are assigned to the racks in turn</source>
        <translation>Broker 會輪流分配到各機架</translation>
    </message>
    <message>
        <source>Brokers: %1, racks: %2. There is a broker for each rack at least.</source>
        <translation>broker：%1 個，機架：%2 個。每個機架至少要有一個 broker。</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新增叢集</translation>
    </message>
    <message>
        <source>Numbers the brokers from 0</source>
        <translation>Broker 從 0 開始編號</translation>
    </message>
    <message>
        <source>R&amp;ack count</source>
        <translation>機架數量(&amp;A)</translation>
    </message>
    <message>
        <source>S&amp;ettings</source>
        <translation>設定(&amp;E)</translation>
    </message>
    <message>
        <source>Separated by commas</source>
        <translation>以逗號分隔</translation>
    </message>
    <message>
        <source>Settings of every broker, key=value, one a line</source>
        <translation>每個 broker 的設定，key=value，一行一個</translation>
    </message>
    <message>
        <source>The same seed and the same commands give the same run</source>
        <translation>同樣的種子加上同樣的命令，就有同樣的過程</translation>
    </message>
    <message>
        <source>Whose rules hold</source>
        <translation>用哪一版的規則</translation>
    </message>
    <message>
        <source>With the topic test_repli (6 partitions), a producer and a consumer</source>
        <translation>附帶主題 test_repli（6 個分割槽）、一個生產者與一個消費者</translation>
    </message>
    <message>
        <source>in turn: spread over all partitions</source>
        <translation>輪流：分散到所有分割槽</translation>
    </message>
    <message>
        <source>none: each batch goes to one partition</source>
        <translation>無：每個批次寫入一個分割槽</translation>
    </message>
    <message>
        <source>none; or one for each broker: a,b,c</source>
        <translation>無；或每個 broker 一個：a,b,c</translation>
    </message>
    <message>
        <source>ten, by chance: some partitions get more</source>
        <translation>十個，隨機：有些分割槽得到較多</translation>
    </message>
</context>
<context>
    <name>hw::ui::NextLine</name>
    <message>
        <source>Next, in %1: %2</source>
        <translation>接下來，%1後：%2</translation>
    </message>
    <message>
        <source>No changes expected</source>
        <translation>預期不會有變化</translation>
    </message>
    <message>
        <source>No changes expected for %1 s</source>
        <translation>預期 %1 秒內不會有變化</translation>
    </message>
    <message>
        <source>What comes next</source>
        <translation>接下來會發生什麼</translation>
    </message>
    <message>
        <source>Without further actions, in %1: %2</source>
        <translation>若沒有其他動作，%1後：%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::OtherSettingsDialog</name>
    <message>
        <source>A new branch: the same commands with %1</source>
        <translation>新的分支：以 %1 執行相同的命令</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Every command of this branch is carried out again at its moment, with this setting of its producers, topics or brokers. It becomes a new branch; this one stays, and is shown beside it.</source>
        <translation>這個分支的每個命令都在原來的時刻重新執行一次，但生產者、主題或 broker 使用這個設定。結果成為新的分支；原來的分支保留，並列顯示。</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Same commands, other settings</source>
        <translation>相同的命令，其他設定</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Whose</source>
        <translation>屬於</translation>
    </message>
    <message>
        <source>Whose setting</source>
        <translation>屬於誰的設定</translation>
    </message>
    <message>
        <source>Why not</source>
        <translation>為什麼不行</translation>
    </message>
</context>
<context>
    <name>hw::ui::OutcomeTable</name>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Even acks=all lost acknowledged records: no replica that had them was left.</source>
        <translation>連 acks=all 都丟了確認過的訊息：有它們的副本一個也不剩。</translation>
    </message>
    <message>
        <source>One accident, three producers: %1</source>
        <translation>一場事故，三個生產者：%1</translation>
    </message>
    <message>
        <source>The same accident for all three: only acks=all lost nothing.</source>
        <translation>三者遇到同樣的事故：只有 acks=all 什麼都沒丟。</translation>
    </message>
    <message>
        <source>This time nobody lost a record.</source>
        <translation>這次誰都沒丟訊息。</translation>
    </message>
    <message>
        <source>What became of the records</source>
        <translation>訊息的下場</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged, lost</source>
        <translation>確認後丟失</translation>
    </message>
    <message>
        <source>acks=all refused what too few replicas would have had; the other two were never told of the risk.</source>
        <translation>副本不夠時，acks=all 被拒絕；另外兩個從來不知道有風險。</translation>
    </message>
    <message>
        <source>never acknowledged, lost</source>
        <translation>從未確認，丟失</translation>
    </message>
    <message>
        <source>never asks</source>
        <translation>從不詢問</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒絕</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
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
        <translation>顯示或隱藏「%1」面板</translation>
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
        <translation>比較</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>主控台</translation>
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
        <translation>群組</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>檢視器</translation>
    </message>
    <message>
        <source>Ledger</source>
        <translation>帳本</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>課程</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假如</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>為什麼</translation>
    </message>
</context>
<context>
    <name>hw::ui::PartitionsPanel</name>
    <message>
        <source>Filter partitions</source>
        <translation>篩選分割槽</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割槽</translation>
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
        <translation>選擇指標，或儲存</translation>
    </message>
    <message>
        <source>Copy all as CSV</source>
        <translation>全部複製為 CSV</translation>
    </message>
    <message>
        <source>Metrics over time</source>
        <translation>指標變化</translation>
    </message>
    <message>
        <source>One of them stays.</source>
        <translation>至少要留一個。</translation>
    </message>
    <message>
        <source>Save all as CSV</source>
        <translation>全部存成 CSV</translation>
    </message>
    <message>
        <source>Save all as CSV…</source>
        <translation>全部存成 CSV…</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Presenter</name>
    <message>
        <source>Blank: any key shows the window again</source>
        <translation>已遮住：按任意鍵再顯示視窗</translation>
    </message>
    <message>
        <source>Click Stop on broker %1 and watch its leaders move</source>
        <translation>按下 broker %1 的「停止」，看它的 Leader 轉移</translation>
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
        <translation>一個批次最多的位元組數</translation>
    </message>
    <message>
        <source>How keys and values become bytes</source>
        <translation>鍵與值怎麼變成位元組</translation>
    </message>
    <message>
        <source>How long a batch waits to fill</source>
        <translation>批次等多久來湊滿</translation>
    </message>
    <message>
        <source>How often a failed send is tried again</source>
        <translation>送出失敗後最多重試幾次</translation>
    </message>
    <message>
        <source>Records a second</source>
        <translation>每秒的訊息數</translation>
    </message>
    <message>
        <source>all: every in-sync replica has it; 1: the leader has it; 0: do not wait</source>
        <translation>all：每個同步副本都有了；1：首領有了；0：不等</translation>
    </message>
    <message>
        <source>idempotence</source>
        <translation>冪等性</translation>
    </message>
    <message>
        <source>key</source>
        <translation>鍵</translation>
    </message>
    <message>
        <source>max in flight</source>
        <translation>最多同時傳送</translation>
    </message>
    <message>
        <source>none, sequence, random:N or fixed:TEXT; the key chooses the partition</source>
        <translation>none、sequence、random:N 或 fixed:TEXT；鍵決定分割槽</translation>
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
        <translation>複製真實叢集上的命令：%1</translation>
    </message>
    <message>
        <source>Copy what does the same on a real cluster: %1</source>
        <translation>複製在真實叢集上做同一件事的命令：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReassignDialog</name>
    <message>
        <source> bytes/s</source>
        <translation> 位元組/秒</translation>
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
        <translation>複寫到：%1。新副本同步後移除：%2。</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>不會有任何改變。</translation>
    </message>
    <message>
        <source>Only the order changes: broker %1 becomes the preferred leader.</source>
        <translation>只有順序改變：broker %1 成為偏好首領。</translation>
    </message>
    <message>
        <source>Reassign</source>
        <translation>重新指派</translation>
    </message>
    <message>
        <source>Reassign %1</source>
        <translation>重新指派 %1 的副本</translation>
    </message>
    <message>
        <source>Replicas are broker ids separated by commas: 2,3,1.</source>
        <translation>副本是以逗號分隔的 broker 編號：2,3,1。</translation>
    </message>
    <message>
        <source>Replicas now: %1</source>
        <translation>現在的副本：%1</translation>
    </message>
    <message>
        <source>The first is the preferred leader. Brokers: %1</source>
        <translation>第一個是偏好首領。broker：%1</translation>
    </message>
    <message>
        <source>The replication factor of this partition goes from %1 to %2.</source>
        <translation>這個分割槽的副本因子從 %1 變成 %2。</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>無</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>無</translation>
    </message>
</context>
<context>
    <name>hw::ui::RecordTableModel</name>
    <message>
        <source>Headers</source>
        <translation>標頭</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>鍵</translation>
    </message>
    <message>
        <source>Offset</source>
        <translation>位移</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>時間戳記</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>When the leader appended the record (LogAppendTime)</source>
        <translation>Leader 附加這則訊息的時間（LogAppendTime）</translation>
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
        <translation>篩選訊息</translation>
    </message>
    <message>
        <source>Newer</source>
        <translation>較新</translation>
    </message>
    <message>
        <source>No records</source>
        <translation>沒有訊息</translation>
    </message>
    <message>
        <source>Offsets %1 to %2</source>
        <translation>位移 %1 到 %2</translation>
    </message>
    <message>
        <source>Older</source>
        <translation>較舊</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
</context>
<context>
    <name>hw::ui::RemedyList</name>
    <message>
        <source>Nothing that was tried helps.</source>
        <translation>試過的都沒有用。</translation>
    </message>
    <message>
        <source>Suggested fixes (simulated)</source>
        <translation>建議的修正（模擬結果）</translation>
    </message>
    <message>
        <source>tried: %1</source>
        <translation>試過：%1</translation>
    </message>
    <message>
        <source>tried: %1; but %2</source>
        <translation>試過：%1；但是%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::Report</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>無法寫入 %1：%2</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%1 從 %2 起</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n record(s) of %2 from offset %3 on</source>
        <translation>
            <numerusform>%1：%2 從位移 %3 起的 %n 則訊息</numerusform>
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
            <numerusform>另有 %n 個副本未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more row(s) are left out.</source>
        <translation>
            <numerusform>另有 %n 列未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n time(s), first then</source>
        <translation>
            <numerusform>共 %n 次，這是第一次</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A run of %n broker(s), up to %1</source>
        <translation>
            <numerusform>%n 個 broker 的一次執行，到 %1 為止</numerusform>
        </translation>
    </message>
    <message>
        <source>All tables and the picture show the moment %1 of virtual time, on the branch “%2”.</source>
        <translation>所有表格與圖都是虛擬時間 %1 那一刻的狀態，位於分支「%2」。</translation>
    </message>
    <message>
        <source>All tables and the picture show the moment %1 of virtual time.</source>
        <translation>所有表格與圖都是虛擬時間 %1 那一刻的狀態。</translation>
    </message>
    <message>
        <source>Because</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Behind</source>
        <translation>落後</translation>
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
        <translation>消費者群組</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消費者</translation>
    </message>
    <message>
        <source>Differs from the leader from</source>
        <translation>從此位移起與首領不同</translation>
    </message>
    <message>
        <source>Each begins with what happened; under it stands what led to it, and what led to that.</source>
        <translation>每一則先寫發生了什麼，下面是它的原因，再下面是原因的原因。</translation>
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
        <translation>如何產生</translation>
    </message>
    <message>
        <source>Its commands are not known.</source>
        <translation>無法得知它的命令。</translation>
    </message>
    <message>
        <source>Leader epochs of its log</source>
        <translation>其日誌的首領紀元</translation>
    </message>
    <message>
        <source>Ledger of each producer</source>
        <translation>各生產者的帳本</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日誌末端</translation>
    </message>
    <message>
        <source>No record that was acknowledged was lost, no partition went offline, and no producer had an error.</source>
        <translation>沒有已確認的訊息遺失，沒有分割槽離線，也沒有生產者出錯。</translation>
    </message>
    <message>
        <source>Nothing happened that is worth a line.</source>
        <translation>沒有值得一提的事件。</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>Records that were acknowledged and then lost</source>
        <translation>確認後遺失的訊息</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rules of Kafka</source>
        <translation>Kafka 規則版本</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>亂數種子</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The cluster</source>
        <translation>叢集</translation>
    </message>
    <message>
        <source>The cluster at %1</source>
        <translation>%1 時的叢集</translation>
    </message>
    <message>
        <source>The dashed line is the moment shown. Short strokes above a line are commands. Point at a mark to read what it is.</source>
        <translation>虛線是所顯示的那一刻，線上方的短豎線是命令。把指標移到標記上就能看到它是什麼。</translation>
    </message>
    <message numerus="yes">
        <source>The first %n event(s) of the run are no longer kept.</source>
        <translation>
            <numerusform>最早的 %n 個事件已不再保留。</numerusform>
        </translation>
    </message>
    <message>
        <source>The newest %1; %2 older ones are left out.</source>
        <translation>最新的 %1 個；更早的 %2 個未列出。</translation>
    </message>
    <message>
        <source>The same as a scenario file: save it as run.hw, and `highwater run.hw` does it all again</source>
        <translation>同樣的內容寫成情境檔：存成 run.hw，執行 `highwater run.hw` 就會全部重來一次</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>時間軸</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>發生了什麼</translation>
    </message>
    <message>
        <source>What went wrong, and why</source>
        <translation>哪裡出了問題，為什麼</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged and then lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message numerus="yes">
        <source>and %n more close by</source>
        <translation>
            <numerusform>附近還有 %n 個</numerusform>
        </translation>
    </message>
    <message>
        <source>broker %1: %2</source>
        <translation>broker %1：%2</translation>
    </message>
    <message>
        <source>brokers not running</source>
        <translation>未執行的 broker</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>拷貝</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>instead</source>
        <translation>改為</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>首領</translation>
    </message>
    <message>
        <source>leader gives no answer</source>
        <translation>首領沒有回應</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割槽</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>規則</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>told</source>
        <translation>告知</translation>
    </message>
    <message>
        <source>topic %1: %2</source>
        <translation>主題 %1：%2</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>說明(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Title</source>
        <translation>標題(&amp;T)</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>匯出報告</translation>
    </message>
    <message>
        <source>HTML file (*.html)</source>
        <translation>HTML 檔案 (*.html)</translation>
    </message>
    <message>
        <source>One HTML file of the run up to the moment shown: its commands, timeline, picture, tables, and why records were lost.</source>
        <translation>一個 HTML 檔，內容是到所顯示那一刻為止的執行過程：命令、時間軸、圖、表格，以及訊息為什麼遺失。</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>發生了什麼</translation>
    </message>
    <message>
        <source>What you want to say first</source>
        <translation>你想先說的話</translation>
    </message>
</context>
<context>
    <name>hw::ui::ScenarioRunner</name>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>無法讀取 %1：%2</translation>
    </message>
    <message>
        <source>%1 holds no commands.</source>
        <translation>%1 裡沒有命令。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n command(s) done.</source>
        <translation>
            <numerusform>%1：完成 %n 個命令。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::SettingsEdit</name>
    <message>
        <source>Find a setting</source>
        <translation>尋找設定</translation>
    </message>
    <message>
        <source>Find a setting…</source>
        <translation>尋找設定…</translation>
    </message>
</context>
<context>
    <name>hw::ui::Sharing</name>
    <message>
        <source>The link is on the clipboard. File &gt; Paste a run opens it.</source>
        <translation>連結已在剪貼簿裡。用「檔案 &gt; 貼上一次執行」即可開啟。</translation>
    </message>
    <message>
        <source>The scenario is on the clipboard, as text and as a file.</source>
        <translation>情境檔已在剪貼簿裡，可以貼成文字或檔案。</translation>
    </message>
    <message>
        <source>There is no run to paste: neither a link that begins with highwater: nor a scenario.</source>
        <translation>沒有可以貼上的執行：既不是以 highwater: 開頭的連結，也不是情境檔。</translation>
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
        <translation>按一下或按 Enter，在兩邊都選取它</translation>
    </message>
    <message>
        <source>Cluster of the branch beside</source>
        <translation>並列分支的叢集</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差異</translation>
    </message>
    <message>
        <source>Do not show it beside any more</source>
        <translation>不再並列顯示</translation>
    </message>
    <message>
        <source>There is no such thing on the other side.</source>
        <translation>另一邊沒有這個東西。</translation>
    </message>
    <message>
        <source>This side is only looked at. To act on it, go on with its branch: right click on its lane in the time bar.</source>
        <translation>這一邊只供查看。要操作它，請從它的分支繼續：在時間軸上對它的軌道按右鍵。</translation>
    </message>
    <message>
        <source>What became of the records, on both sides</source>
        <translation>兩邊訊息的下場</translation>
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
        <translation>每分鐘 %1 個請求</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) not told</source>
        <translation>
            <numerusform>%n 件事未告知</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses…</source>
        <translation>位址…</translation>
    </message>
    <message>
        <source>Break a copy</source>
        <translation>弄壞一份複本</translation>
    </message>
    <message>
        <source>Brokers call themselves by addresses that lead nowhere from here: say where they are to be reached</source>
        <translation>broker 自稱的位址從這裡連不到：請說明它們在哪裡可以連到</translation>
    </message>
    <message>
        <source>It can only be looked at again</source>
        <translation>它又只供觀看</translation>
    </message>
    <message>
        <source>Lets it be changed from here, after you have typed its name</source>
        <translation>輸入它的名稱後，就能從這裡更改它</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>鎖上</translation>
    </message>
    <message>
        <source>No answer: %1</source>
        <translation>沒有回應：%1</translation>
    </message>
    <message>
        <source>Opens this state as a simulation, in a window of its own: stop its brokers, and the real ones do not notice</source>
        <translation>把這個狀態在獨立視窗中開成模擬：停掉它的 broker，真實的毫無察覺</translation>
    </message>
    <message>
        <source>Real %1, started here: %2</source>
        <translation>真實的 %1，在這裡啟動：%2</translation>
    </message>
    <message>
        <source>Real cluster %1</source>
        <translation>真實叢集 %1</translation>
    </message>
    <message>
        <source>The picture is %1 old.</source>
        <translation>這幅畫面是 %1 前的。</translation>
    </message>
    <message>
        <source>Unlock…</source>
        <translation>解鎖…</translation>
    </message>
    <message>
        <source>as it was at %1</source>
        <translation>%1 當時的樣子</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>詢問中…</translation>
    </message>
    <message>
        <source>can be changed from here</source>
        <translation>可以從這裡更改</translation>
    </message>
    <message>
        <source>node %1 leads the controllers</source>
        <translation>節點 %1 領導控制器</translation>
    </message>
    <message>
        <source>only looked at</source>
        <translation>只供觀看</translation>
    </message>
</context>
<context>
    <name>hw::ui::StartConsumerDialog</name>
    <message>
        <source>&amp;Assignor</source>
        <translation>分派策略(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Group</source>
        <translation>群組(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名稱(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主題(&amp;T)</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>啟動</translation>
    </message>
    <message>
        <source>Start consumer</source>
        <translation>啟動消費者</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>Without an &amp;offset</source>
        <translation>沒有位移時(&amp;O)</translation>
    </message>
</context>
<context>
    <name>hw::ui::StartProducerDialog</name>
    <message>
        <source>&amp;Name</source>
        <translation>名稱(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主題(&amp;T)</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>啟動</translation>
    </message>
    <message>
        <source>Start producer</source>
        <translation>啟動生產者</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
</context>
<context>
    <name>hw::ui::TableColumns</name>
    <message>
        <source>As many as have room</source>
        <translation>放得下幾欄就幾欄</translation>
    </message>
</context>
<context>
    <name>hw::ui::TablesView</name>
    <message>
        <source>Those with a replica on broker %1: show all</source>
        <translation>在 Broker %1 上有副本的分割槽：顯示全部</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeBar</name>
    <message>
        <source>&amp;Go on with this branch</source>
        <translation>從這個分支繼續(&amp;G)</translation>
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
        <translation>不再並列顯示(&amp;B)</translation>
    </message>
    <message>
        <source>History (read-only while real clients are connected)</source>
        <translation>歷史（有真實用戶端連線時為唯讀）</translation>
    </message>
    <message>
        <source>History: an action here starts a new branch</source>
        <translation>歷史：在這裡操作會建立新分支</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>即時</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名稱</translation>
    </message>
    <message>
        <source>Name of the branch</source>
        <translation>分支名稱</translation>
    </message>
    <message>
        <source>Other branches left this one; remove them first.</source>
        <translation>有其他分支從這裡分出；請先移除它們。</translation>
    </message>
    <message>
        <source>Play backwards</source>
        <translation>倒轉播放</translation>
    </message>
    <message>
        <source>Play backwards; again: faster</source>
        <translation>倒轉播放；再按一次加快</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>重新命名(&amp;N)…</translation>
    </message>
    <message>
        <source>Real clients are connected; their branch goes on.</source>
        <translation>有真實的用戶端連線中；由它們的分支繼續。</translation>
    </message>
    <message>
        <source>Real clients are connected; what they did cannot be done again.</source>
        <translation>有真實的用戶端連線中；它們做過的事無法重來。</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Running the same commands with %1…</source>
        <translation>正在以 %1 執行相同命令…</translation>
    </message>
    <message>
        <source>Same commands with &amp;other settings…</source>
        <translation>相同命令，換其他設定(&amp;O)…</translation>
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
        <translation>並列顯示(&amp;B)</translation>
    </message>
    <message>
        <source>Start of the recording.</source>
        <translation>記錄的起點。</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>後退一步</translation>
    </message>
    <message>
        <source>The first branch is where all others come from.</source>
        <translation>其他分支都由最初的分支分出。</translation>
    </message>
    <message>
        <source>The newest state of this branch (End)</source>
        <translation>這個分支的最新狀態（End）</translation>
    </message>
    <message>
        <source>There is no command after this moment</source>
        <translation>這個時刻之後沒有命令</translation>
    </message>
    <message>
        <source>There is no command before this moment</source>
        <translation>這個時刻之前沒有命令</translation>
    </message>
    <message>
        <source>This branch is the one shown.</source>
        <translation>目前顯示的就是這個分支。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>To just after: %1</source>
        <translation>到這個命令剛執行後：%1</translation>
    </message>
    <message>
        <source>To just before the newest event a person would notice (Left)</source>
        <translation>回到最近一個值得注意的事件之前（Left）</translation>
    </message>
    <message>
        <source>To just before: %1</source>
        <translation>到這個命令即將執行前：%1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>復原</translation>
    </message>
    <message>
        <source>What is shown</source>
        <translation>目前顯示的內容</translation>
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
        <translation>%1（並列）</translation>
    </message>
    <message numerus="yes">
        <source>%n branch(es) out of sight</source>
        <translation>
            <numerusform>%n 個分支不在畫面中</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n branch(es) out of sight; Ctrl and the wheel, or Up and Down, scroll</source>
        <translation>
            <numerusform>%n 個分支不在畫面中；用 Ctrl 加滾輪，或上下方向鍵捲動</numerusform>
        </translation>
    </message>
    <message>
        <source>Drag to show another moment. The wheel zooms. Acting in the past makes a branch.</source>
        <translation>拖曳可顯示另一個時刻，滾輪可縮放。在過去做事會產生分支。</translation>
    </message>
    <message>
        <source>Lane: %1</source>
        <translation>軌道：%1</translation>
    </message>
    <message>
        <source>Live, at %1</source>
        <translation>即時，%1</translation>
    </message>
    <message>
        <source>Scroll the branches</source>
        <translation>捲動分支</translation>
    </message>
    <message>
        <source>The past, at %1</source>
        <translation>過去，%1</translation>
    </message>
    <message>
        <source>Time bar</source>
        <translation>時間軸</translation>
    </message>
</context>
<context>
    <name>hw::ui::TopBar</name>
    <message>
        <source>Bootstrap server: %1</source>
        <translation>Bootstrap 伺服器：%1</translation>
    </message>
    <message>
        <source>Bootstrap servers: %1–%2</source>
        <translation>Bootstrap 伺服器：%1–%2</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已複製</translation>
    </message>
    <message>
        <source>Copy the bootstrap servers</source>
        <translation>複製 bootstrap servers</translation>
    </message>
    <message>
        <source>Demos</source>
        <translation>示範</translation>
    </message>
    <message>
        <source>Kafka %1</source>
        <translation>Kafka %1</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>課程</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>選單</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暫停</translation>
    </message>
    <message>
        <source>Pause (Space)</source>
        <translation>暫停（空白鍵）</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Play (Space)</source>
        <translation>播放（空白鍵）</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>簡報</translation>
    </message>
    <message>
        <source>Presentation mode: full screen with large text (F5)</source>
        <translation>簡報模式：全螢幕、大字（F5）</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>版本預設組</translation>
    </message>
    <message>
        <source>Show or hide the lessons (F2)</source>
        <translation>顯示或隱藏課程（F2）</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>單步</translation>
    </message>
    <message>
        <source>The clock&apos;s time</source>
        <translation>時鐘的時間</translation>
    </message>
    <message>
        <source>The rules of Kafka %1. Seed %2.</source>
        <translation>Kafka %1 的規則。種子 %2。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>To the next event a person would notice, then stay paused (Right)</source>
        <translation>到下一個看得見的事件，然後停住（右方向鍵）</translation>
    </message>
    <message>
        <source>Virtual seconds a second: [ slower, ] faster, \ back to 1×</source>
        <translation>每秒的虛擬秒數：[ 變慢，] 變快，\ 回到 1×</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虛擬時間</translation>
    </message>
    <message>
        <source>Virtual time %1</source>
        <translation>虛擬時間 %1</translation>
    </message>
    <message>
        <source>Virtual time since the cluster began</source>
        <translation>叢集開始以來的虛擬時間</translation>
    </message>
</context>
<context>
    <name>hw::ui::TopicsPanel</name>
    <message>
        <source>Create topic…</source>
        <translation>建立主題…</translation>
    </message>
    <message>
        <source>Filter topics</source>
        <translation>篩選主題</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主題</translation>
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
        <translation>另存為(&amp;S)…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Save the transcript</source>
        <translation>儲存請求與回應</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文字檔 (*.txt)</translation>
    </message>
    <message>
        <source>What %1 asked, and what it was told</source>
        <translation>%1 問了什麼、得到什麼回應</translation>
    </message>
</context>
<context>
    <name>hw::ui::Views</name>
    <message>
        <source>%1 of %2 in trouble</source>
        <translation>第 %1 個，共 %2 個有問題</translation>
    </message>
    <message>
        <source>No partition is in trouble.</source>
        <translation>沒有分割槽有問題。</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhatIfPanel</name>
    <message>
        <source>If it died now</source>
        <translation>如果現在掛掉</translation>
    </message>
    <message>
        <source>No partition would suffer: %1</source>
        <translation>沒有分割槽會受影響：%1</translation>
    </message>
    <message>
        <source>Nothing is found out yet.</source>
        <translation>還沒有結果。</translation>
    </message>
    <message>
        <source>Partitions that would suffer</source>
        <translation>會受影響的分割槽</translation>
    </message>
    <message>
        <source>Partitions that would suffer: %1</source>
        <translation>會受影響的分割槽：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhyPanel</name>
    <message>
        <source>Chain of causes</source>
        <translation>因果鏈</translation>
    </message>
    <message>
        <source>Click an event, a run of lost records in the ledger, or &quot;Why?&quot; at a client&apos;s error: here stands what led to it.</source>
        <translation>點選事件、帳本中的一段遺失訊息，或用戶端錯誤旁的「為什麼？」：這裡會說明起因。</translation>
    </message>
    <message>
        <source>Shows this moment</source>
        <translation>顯示這個時刻</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>拷貝</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>instead</source>
        <translation>改為</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>規則</translation>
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
        <translation>不儲存</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>儲存</translation>
    </message>
    <message>
        <source>Save session</source>
        <translation>儲存工作紀錄</translation>
    </message>
    <message>
        <source>Save what you did to this cluster?</source>
        <translation>要儲存你對這個叢集做的事嗎？</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession)</source>
        <translation>工作紀錄檔 (*.hwsession)</translation>
    </message>
    <message>
        <source>Without a file it stays for a while under File &gt; Recent runs.</source>
        <translation>不存檔的話，它會在「檔案 &gt; 最近的執行」裡保留一段時間。</translation>
    </message>
</context>
</TS>
