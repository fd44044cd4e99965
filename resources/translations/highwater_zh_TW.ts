<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_TW" sourcelanguage="en">
<context>
    <name>BrokerModel</name>
    <message>
        <source>Acknowledged records that would be lost if this broker failed now</source>
        <translation>這個 broker 若現在故障，會遺失的已確認訊息</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Delay added to each log append</source>
        <translation>每次附加日誌的額外延遲</translation>
    </message>
    <message>
        <source>Delay added to each replica fetch by this broker</source>
        <translation>這個 broker 每次複寫抓取的額外延遲</translation>
    </message>
    <message>
        <source>Disk delay</source>
        <translation>磁碟延遲</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>抓取延遲</translation>
    </message>
    <message>
        <source>Leads</source>
        <translation>Leader 數</translation>
    </message>
    <message>
        <source>Lost if killed</source>
        <translation>故障時遺失</translation>
    </message>
    <message>
        <source>Offline if killed</source>
        <translation>故障時離線</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Partitions that this broker leads</source>
        <translation>這個 broker 擔任 Leader 的分割區</translation>
    </message>
    <message>
        <source>Partitions that would have no clean leader candidate if this broker failed now</source>
        <translation>這個 broker 若現在故障，無法以乾淨選舉選出 Leader 的分割區</translation>
    </message>
    <message>
        <source>Partitions whose preferred leader is this broker</source>
        <translation>以這個 broker 為偏好 Leader 的分割區</translation>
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
        <source>Registration state at the controller. A fenced broker cannot be a leader or in an ISR.</source>
        <translation>在控制器的註冊狀態。已隔離的 broker 不能擔任 Leader，也不能在 ISR 中。</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Replicas assigned to this broker</source>
        <translation>指派給這個 broker 的副本</translation>
    </message>
    <message>
        <source>Replicas on this broker that are not in the ISR</source>
        <translation>這個 broker 上不在 ISR 中的副本</translation>
    </message>
    <message>
        <source>State of the broker process</source>
        <translation>broker 行程的狀態</translation>
    </message>
</context>
<context>
    <name>BrokerPage</name>
    <message numerus="yes">
        <source>%1 (%n record(s) behind)</source>
        <translation>
            <numerusform>%1（落後 %n 則訊息）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>%1 秒前</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Kill (kill -9)</source>
        <translation>強制終止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (SIGSTOP)</source>
        <translation>凍結（SIGSTOP）(&amp;P)</translation>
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
        <source>If it fails now</source>
        <translation>若現在故障</translation>
    </message>
    <message>
        <source>Kills the broker. Each of its logs loses its last 3 unflushed records.</source>
        <translation>強制終止 broker。它的每份日誌都會遺失最後 3 則尚未寫入磁碟的訊息。</translation>
    </message>
    <message>
        <source>Power loss (last 3 records)</source>
        <translation>斷電（最後 3 則訊息）</translation>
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
        <source>fetch delay</source>
        <translation>抓取延遲</translation>
    </message>
    <message>
        <source>last heartbeat</source>
        <translation>最近的心跳</translation>
    </message>
    <message>
        <source>leader of</source>
        <translation>擔任 Leader</translation>
    </message>
    <message>
        <source>metadata offset</source>
        <translation>中繼資料位移</translation>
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
        <source>preferred leader of</source>
        <translation>擔任偏好 Leader</translation>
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
        <source>replica of</source>
        <translation>存放副本</translation>
    </message>
    <message>
        <source>risk</source>
        <translation>風險</translation>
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
    <name>ClientFaults</name>
    <message>
        <source>Another fault is still running. Wait for its result.</source>
        <translation>另一個故障尚未結束，請等待它的結果。</translation>
    </message>
    <message>
        <source>Running %1 on %2. The fault starts with the client&apos;s next request.</source>
        <translation>正在對 %2 執行 %1。故障會在用戶端的下一個請求時開始。</translation>
    </message>
</context>
<context>
    <name>ClientPages</name>
    <message>
        <source>Request &amp;transcript</source>
        <translation>請求與回應紀錄(&amp;T)</translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1／%2</translation>
    </message>
    <message>
        <source>%1 requests/min</source>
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
        <source>Click a broker, replica, record, client, link or packet to inspect it.</source>
        <translation>點選 broker、副本、訊息、用戶端、鏈路或封包，即可檢視詳細資訊。</translation>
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
        <source>broker %1, epoch %2</source>
        <translation>broker %1，epoch %2</translation>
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
        <source>leader unreachable</source>
        <translation>Leader 無法連線</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>節點 %1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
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
        <translation>分割區</translation>
    </message>
    <message>
        <source>polling</source>
        <translation>輪詢頻率</translation>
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
        <translation>Unclean 選舉</translation>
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
        <translation>若不再操作，預期會發生（按一下可跳到事件發生前）：</translation>
    </message>
    <message>
        <source>in %1: %2</source>
        <translation>再過 %1：%2</translation>
    </message>
</context>
<context>
    <name>CompareModel</name>
    <message>
        <source>%1 (current)</source>
        <translation>%1（目前）</translation>
    </message>
    <message>
        <source>%1 (worst %2)</source>
        <translation>%1（最差 %2）</translation>
    </message>
    <message>
        <source>A command was rejected with these settings: %1</source>
        <translation>使用這些設定時，有命令被拒絕：%1</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>Lost (acks=0)</source>
        <translation>遺失（acks=0）</translation>
    </message>
    <message>
        <source>Outage (s)</source>
        <translation>中斷（秒）</translation>
    </message>
    <message>
        <source>Records that were acknowledged and then lost</source>
        <translation>已確認、之後卻遺失的訊息</translation>
    </message>
    <message>
        <source>Records that were sent with acks=0 and lost</source>
        <translation>以 acks=0 送出而遺失的訊息</translation>
    </message>
    <message>
        <source>Seconds in which a partition accepted no writes</source>
        <translation>有分割區無法接受寫入的秒數</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>The settings that differ from the current run</source>
        <translation>與目前這次執行不同的設定</translation>
    </message>
</context>
<context>
    <name>ComparePage</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 個</translation>
    </message>
    <message>
        <source>%1: settings comparison</source>
        <translation>%1：設定比較</translation>
    </message>
    <message>
        <source>Availability versus data loss. The larger point marks the current settings.</source>
        <translation>可用性與資料遺失對照。較大的點代表目前的設定。</translation>
    </message>
    <message>
        <source>Settings comparison</source>
        <translation>設定比較</translation>
    </message>
    <message>
        <source>The same commands were run for each combination of %1. Runs per combination: %2.</source>
        <translation>對 %1 的每種組合執行相同的命令，各 %2 次。</translation>
    </message>
    <message>
        <source>records lost, up to %1</source>
        <translation>遺失的訊息，最多 %1</translation>
    </message>
    <message>
        <source>seconds without writes, up to %1</source>
        <translation>無法寫入的秒數，最多 %1</translation>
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
        <translation>%1／%2，%3</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>&amp;Explain last error</source>
        <translation>說明最近的錯誤(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill (crash)</source>
        <translation>強制終止（當機）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Stop (leaves group)</source>
        <translation>停止（離開群組）(&amp;S)</translation>
    </message>
    <message>
        <source>; group offset %1</source>
        <translation>；群組位移 %1</translation>
    </message>
    <message>
        <source>; open transaction from offset %1</source>
        <translation>；進行中的交易始於位移 %1</translation>
    </message>
    <message>
        <source>Assignment</source>
        <translation>分派的分割區</translation>
    </message>
    <message>
        <source>Assignment: position of high watermark, lag</source>
        <translation>分派的分割區：讀取位置／高水位，落後量</translation>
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
        <source>None yet: the consumer is finding its coordinator.</source>
        <translation>尚無：消費者正在尋找協調器。</translation>
    </message>
    <message>
        <source>None: the consumer is not running. See its group for the lag.</source>
        <translation>無：消費者未運作。落後量請見所屬群組。</translation>
    </message>
    <message>
        <source>None: the group has more consumers than partitions.</source>
        <translation>無：群組中的消費者比分割區多。</translation>
    </message>
    <message>
        <source>None: the group has no coordinator.</source>
        <translation>無：群組沒有協調器。</translation>
    </message>
    <message>
        <source>None: the group is rebalancing.</source>
        <translation>無：群組正在重新平衡。</translation>
    </message>
    <message>
        <source>The consumer is stopped.</source>
        <translation>消費者已停止。</translation>
    </message>
    <message>
        <source>The consumer no longer exists.</source>
        <translation>此消費者已不存在。</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已取得</translation>
    </message>
    <message>
        <source>exceeded</source>
        <translation>已超過</translation>
    </message>
    <message>
        <source>group</source>
        <translation>群組</translation>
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
        <source>member id</source>
        <translation>成員 ID</translation>
    </message>
    <message>
        <source>poll interval</source>
        <translation>poll 間隔</translation>
    </message>
    <message>
        <source>processing time per record</source>
        <translation>每則訊息的處理時間</translation>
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
        <translation>已釋放</translation>
    </message>
    <message>
        <source>session</source>
        <translation>工作階段</translation>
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
        <source>stalled</source>
        <translation>停滯</translation>
    </message>
    <message>
        <source>state</source>
        <translation>狀態</translation>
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
        <translation>強制終止（kill -9）(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Pause (SIGSTOP)</source>
        <translation>凍結（SIGSTOP）(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>解凍(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop (hands over leadership)</source>
        <translation>停止（移交 Leader）(&amp;S)</translation>
    </message>
    <message>
        <source>Add as &amp;voter</source>
        <translation>加入為投票者(&amp;V)</translation>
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
        <source>Rem&amp;ove</source>
        <translation>移除(&amp;O)</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>啟動(&amp;T)</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>directory id</source>
        <translation>目錄 ID</translation>
    </message>
    <message>
        <source>disk delay</source>
        <translation>磁碟延遲</translation>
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
        <translation>若現在故障</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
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
        <source>observer</source>
        <translation>觀察者</translation>
    </message>
    <message>
        <source>quorum lost: metadata cannot change</source>
        <translation>失去多數：無法變更中繼資料</translation>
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
            <numerusform>%1（另有 %n 個分割區已恢復）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 acked but lost</source>
        <translation>確認後遺失 %1 則</translation>
    </message>
    <message numerus="yes">
        <source>%1 duplicate(s)</source>
        <translation>
            <numerusform>重複 %1 則</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 duplicated</source>
        <translation>重複 %1 則</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>寫入失敗 %1 則</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>遺失 %1 則</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n consumer(s)</source>
        <translation>
            <numerusform>%n 個消費者中有 %1 個</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區中有 %1 個</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n producer(s)</source>
        <translation>
            <numerusform>%n 個生產者中有 %1 個</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>重複處理 %1 則</translation>
    </message>
    <message>
        <source>%1 reordered</source>
        <translation>%1 則亂序</translation>
    </message>
    <message>
        <source>%1 retried</source>
        <translation>重試 %1 則</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 sent but lost</source>
        <translation>送出後遺失 %1 則</translation>
    </message>
    <message>
        <source>%1 sent but not delivered</source>
        <translation>送出後未送達 %1 則</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>略過 %1 則</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>%1（持續中）</translation>
    </message>
    <message>
        <source>%1 stalled for up to %2</source>
        <translation>%1停滯，最長 %2</translation>
    </message>
    <message>
        <source>%1 unavailable</source>
        <translation>%1 無法使用</translation>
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
            <numerusform>遺失 %n 則訊息，寫入中斷 %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost and stalls for %1</source>
        <translation>
            <numerusform>遺失 %n 則訊息，停滯 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>A stall of %1</source>
        <translation>用戶端停滯 %1</translation>
    </message>
    <message>
        <source>Both runs have %1.</source>
        <translation>兩次執行的結果相同：%1。</translation>
    </message>
    <message>
        <source>Consumers stalled for %1</source>
        <translation>消費者停滯 %1</translation>
    </message>
    <message>
        <source>Delayed: %1</source>
        <translation>讀取延遲：%1</translation>
    </message>
    <message>
        <source>Has read every acked record</source>
        <translation>已讀取所有已確認的訊息</translation>
    </message>
    <message>
        <source>Has read every acked record since it joined</source>
        <translation>已讀取加入後所有已確認的訊息</translation>
    </message>
    <message>
        <source>Has read its share of the acked records since it joined</source>
        <translation>已讀完加入後分給它的已確認訊息</translation>
    </message>
    <message>
        <source>No errors, retries, losses or duplicates</source>
        <translation>沒有錯誤、重試、遺失或重複</translation>
    </message>
    <message>
        <source>Nothing was lost or duplicated.</source>
        <translation>沒有訊息遺失或重複。</translation>
    </message>
    <message>
        <source>Nothing was lost.</source>
        <translation>沒有訊息遺失。</translation>
    </message>
    <message>
        <source>Processing takes %1 per record</source>
        <translation>處理每則訊息需要 %1</translation>
    </message>
    <message>
        <source>Records so far: %1.</source>
        <translation>訊息累計：%1。</translation>
    </message>
    <message>
        <source>Stalled for %1</source>
        <translation>已停滯 %1</translation>
    </message>
    <message>
        <source>Stopped for %1</source>
        <translation>寫入中斷 %1</translation>
    </message>
    <message>
        <source>The left run has %1, against %2 on the right.</source>
        <translation>左側：%1；右側：%2。</translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but %n record(s) lost on its partitions</source>
        <translation>
            <numerusform>已讀到最新，但它的分割區遺失了 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but its group skipped %n record(s)</source>
        <translation>
            <numerusform>已讀到最新，但群組略過了 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>coordinator unavailable</source>
        <translation>協調器無法使用</translation>
    </message>
    <message>
        <source>leader change</source>
        <translation>Leader 變更</translation>
    </message>
    <message>
        <source>no controller</source>
        <translation>沒有控制器</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>沒有 Leader</translation>
    </message>
    <message>
        <source>no running owner</source>
        <translation>負責的消費者未運作</translation>
    </message>
    <message>
        <source>none duplicated</source>
        <translation>沒有重複</translation>
    </message>
    <message>
        <source>none lost</source>
        <translation>沒有遺失</translation>
    </message>
    <message>
        <source>none lost or duplicated</source>
        <translation>沒有遺失或重複</translation>
    </message>
    <message>
        <source>rebalance</source>
        <translation>正在重新平衡</translation>
    </message>
    <message>
        <source>request error</source>
        <translation>請求錯誤</translation>
    </message>
    <message>
        <source>too few brokers for __consumer_offsets</source>
        <translation>broker 太少，無法建立 __consumer_offsets</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>從批次的第一則訊息到收到回應的時間，第 99 百分位數。</translation>
    </message>
    <message>
        <source>Largest follower lag, in records.</source>
        <translation>Follower 的最大落後量，以訊息數計。</translation>
    </message>
    <message>
        <source>Leader elections. Each one briefly interrupts the partition&apos;s clients.</source>
        <translation>Leader 選舉。每次選舉都會短暫中斷該分割區的用戶端。</translation>
    </message>
    <message>
        <source>Median time from a batch&apos;s first record to the response.</source>
        <translation>從批次的第一則訊息到收到回應的時間中位數。</translation>
    </message>
    <message>
        <source>Partitions that reject acks=all writes.</source>
        <translation>拒絕 acks=all 寫入的分割區。</translation>
    </message>
    <message>
        <source>Partitions whose ISR is smaller than the replication factor. The value is 0 in a healthy cluster.</source>
        <translation>ISR 小於副本因子的分割區。叢集正常時為 0。</translation>
    </message>
    <message>
        <source>Partitions without a leader. Clients cannot read from or write to them.</source>
        <translation>沒有 Leader 的分割區。用戶端無法讀取或寫入。</translation>
    </message>
    <message>
        <source>Replicas removed from an ISR. A high rate without a broker failure means that followers cannot keep up.</source>
        <translation>被移出 ISR 的副本。若沒有 broker 故障而數值偏高，表示 Follower 跟不上。</translation>
    </message>
    <message>
        <source>Total lag of all groups, in records after the committed offsets.</source>
        <translation>所有群組的落後總和，即已提交位移之後的訊息數。</translation>
    </message>
    <message>
        <source>Writes that a broker failed to append to its log. Each attempt counts. Pending writes do not count.</source>
        <translation>broker 未能附加到日誌的寫入。每次嘗試都計入，等待中的寫入不計入。</translation>
    </message>
</context>
<context>
    <name>DemoList</name>
    <message>
        <source>Demo: a broker dies, and its leaders move</source>
        <translation>示範：broker 故障後，Leader 轉移到其他 broker</translation>
    </message>
    <message>
        <source>Demo: a consumer dies, and the others take its partitions</source>
        <translation>示範：一個消費者故障，其他成員接手它的分割區</translation>
    </message>
    <message>
        <source>Demo: a slow follower leaves the ISR and joins it again</source>
        <translation>示範：落後的 Follower 離開 ISR，追上後重新加入</translation>
    </message>
    <message>
        <source>Demo: acks=1 loses acknowledged records</source>
        <translation>示範：acks=1 會遺失已確認的訊息</translation>
    </message>
    <message>
        <source>Demo: rejected writes cannot be lost</source>
        <translation>示範：被拒絕的寫入不會悄悄遺失</translation>
    </message>
    <message>
        <source>Demo: stay offline, or lose records</source>
        <translation>示範：寧可讓分割區離線，還是寧可遺失訊息</translation>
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
        <source>Followers lag, then the leader fails</source>
        <translation>Follower 落後，接著 Leader 故障</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>副本落後</translation>
    </message>
    <message>
        <source>Leader failover</source>
        <translation>Leader 容錯移轉</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Rebalance</source>
        <translation>重新平衡</translation>
    </message>
    <message>
        <source>The leader fails and restarts</source>
        <translation>Leader 故障後重新啟動</translation>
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
        <translation>試試正常停止</translation>
    </message>
    <message>
        <source>Try a controlled shutdown</source>
        <translation>改用受控關閉</translation>
    </message>
    <message>
        <source>Try a kill (SIGKILL)</source>
        <translation>改用強制終止（SIGKILL）</translation>
    </message>
    <message>
        <source>Try an unclean election</source>
        <translation>改用 Unclean 選舉</translation>
    </message>
    <message>
        <source>Try waiting for broker 0</source>
        <translation>改為等待 broker 0</translation>
    </message>
    <message>
        <source>Unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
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
        <source>Jitter %1</source>
        <translation>抖動 %1</translation>
    </message>
    <message>
        <source>Loss %1</source>
        <translation>丟包 %1</translation>
    </message>
    <message>
        <source>The link has no faults.</source>
        <translation>鏈路沒有故障。</translation>
    </message>
    <message>
        <source>The link is already cut.</source>
        <translation>鏈路已切斷。</translation>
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
        <source>Group protocol. In a classic group, a member assigns partitions. In a consumer group, the coordinator assigns partitions. In a streams group, the coordinator assigns tasks.</source>
        <translation>群組協定。classic 群組由一個成員分派分割區，consumer 群組由協調器分派分割區，streams 群組由協調器分派任務。</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>Increases with each rebalance</source>
        <translation>每次重新平衡後遞增</translation>
    </message>
    <message>
        <source>Leader of __consumer_offsets-%1</source>
        <translation>__consumer_offsets-%1 的 Leader</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成員</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>沒有協調器</translation>
    </message>
    <message>
        <source>Offset lag</source>
        <translation>位移落後</translation>
    </message>
    <message>
        <source>Partition assignment strategy</source>
        <translation>分割區的分派策略</translation>
    </message>
    <message>
        <source>Records between the group offset and the high watermark. It includes processed records that are not committed yet.</source>
        <translation>群組位移與高水位之間的訊息數，包含已處理但尚未提交位移的訊息。</translation>
    </message>
    <message>
        <source>Records that share group members have acquired but not yet acknowledged</source>
        <translation>共享群組成員已取得但尚未確認的訊息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>The broker that leads the group&apos;s partition of __consumer_offsets</source>
        <translation>群組所屬的 __consumer_offsets 分割區的 Leader broker</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>類型</translation>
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
        <source>Finding its coordinator</source>
        <translation>正在尋找協調器</translation>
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
        <source>Members and assignments</source>
        <translation>成員與分派</translation>
    </message>
    <message>
        <source>No coordinator</source>
        <translation>沒有協調器</translation>
    </message>
    <message>
        <source>No coordinator is available.</source>
        <translation>沒有可用的協調器。</translation>
    </message>
    <message>
        <source>The group does not exist.</source>
        <translation>此群組不存在。</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>成員已取得</translation>
    </message>
    <message>
        <source>active %1</source>
        <translation>作用中任務 %1</translation>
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
        <source>commits</source>
        <translation>提交次數</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>協調器</translation>
    </message>
    <message>
        <source>fetched</source>
        <translation>已抓取</translation>
    </message>
    <message>
        <source>fetched again</source>
        <translation>重複抓取</translation>
    </message>
    <message>
        <source>generation</source>
        <translation>世代</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>lag from group offsets</source>
        <translation>自群組位移起的落後</translation>
    </message>
    <message>
        <source>last departure</source>
        <translation>最近離開的成員</translation>
    </message>
    <message>
        <source>none available</source>
        <translation>無可用協調器</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>還沒有</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>無：閒置</translation>
    </message>
    <message>
        <source>offsets partition</source>
        <translation>位移分割區</translation>
    </message>
    <message>
        <source>processed once</source>
        <translation>處理一次</translation>
    </message>
    <message>
        <source>processed twice</source>
        <translation>重複處理</translation>
    </message>
    <message>
        <source>rebalances without progress</source>
        <translation>沒有進展的重新平衡</translation>
    </message>
    <message>
        <source>rejected commits</source>
        <translation>被拒絕的提交</translation>
    </message>
    <message>
        <source>share group: members consume from the same partitions</source>
        <translation>共享群組：成員共同讀取相同的分割區</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已略過</translation>
    </message>
    <message>
        <source>skipped without a fetch</source>
        <translation>未抓取即略過</translation>
    </message>
    <message>
        <source>standby %1</source>
        <translation>待命任務 %1</translation>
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
        <source>type</source>
        <translation>類型</translation>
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
        <translation>暖機任務 %1</translation>
    </message>
</context>
<context>
    <name>Help</name>
    <message>
        <source>A Kafka cluster in a window. Highwater draws brokers, partitions, leaders and in-sync replicas live. Click to inject a failure and see what happens to each record.

It simulates Apache Kafka 4.4 (KRaft) unless you choose another preset. Apache Kafka is a trademark of the Apache Software Foundation. Highwater is not part of Apache Kafka.</source>
        <translation>視窗裡的 Kafka 叢集。Highwater 即時繪製 broker、分割區、Leader 與同步副本。按一下即可注入故障，觀察每則訊息的結果。

除非另選版本預設組，否則模擬的是 Apache Kafka 4.4（KRaft）。Apache Kafka 是 Apache 軟體基金會的商標。Highwater 並非 Apache Kafka 的一部分。</translation>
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
        <source>Keyboard shortcuts</source>
        <translation>鍵盤快速鍵</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>圖例</translation>
    </message>
    <message>
        <source>Shortcuts without Ctrl are disabled while you type text. Page Down and Page Up scroll tables and text, except in full screen, where they always control the presentation.</source>
        <translation>輸入文字時，不含 Ctrl 的快速鍵會停用。Page Down 與 Page Up 用來捲動表格與文字，但在全螢幕時一律用來控制簡報。</translation>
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
        <translation>遺失 %1 則</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Unclean off</source>
        <translation>Unclean 選舉關</translation>
    </message>
    <message>
        <source>Unclean on</source>
        <translation>Unclean 選舉開</translation>
    </message>
    <message>
        <source>at min ISR: one more failure blocks acks=all</source>
        <translation>剛好等於最小 ISR：再少一個副本就拒絕 acks=all</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>possible data loss</source>
        <translation>可能遺失資料</translation>
    </message>
    <message>
        <source>under min ISR</source>
        <translation>低於最小 ISR</translation>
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
        <translation>匯出報告</translation>
    </message>
    <message>
        <source>HTML files (*.html)</source>
        <translation>HTML 檔案 (*.html)</translation>
    </message>
    <message>
        <source>Replay an incident</source>
        <translation>重播事故</translation>
    </message>
    <message>
        <source>Replays (*.hwreplay)</source>
        <translation>重播檔 (*.hwreplay)</translation>
    </message>
    <message>
        <source>Save replay</source>
        <translation>儲存重播</translation>
    </message>
</context>
<context>
    <name>LedgerModel</name>
    <message>
        <source>Acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>Acknowledged records that are no longer in the leader&apos;s log</source>
        <translation>已確認，但已不在 Leader 日誌中的訊息</translation>
    </message>
    <message>
        <source>Duplicate records in the log</source>
        <translation>日誌中重複的訊息</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重複</translation>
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
        <source>In flight</source>
        <translation>傳送中</translation>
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
        <source>Other producers</source>
        <translation>其他生產者</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>順序錯亂</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Records for which the producer received a successful response</source>
        <translation>生產者收到成功回應的訊息</translation>
    </message>
    <message>
        <source>Records for which the producer received an error</source>
        <translation>生產者收到錯誤的訊息</translation>
    </message>
    <message>
        <source>Records passed to send()</source>
        <translation>傳給 send() 的訊息</translation>
    </message>
    <message>
        <source>Records sent and awaiting a response</source>
        <translation>已送出、正在等待回應的訊息</translation>
    </message>
    <message>
        <source>Records sent with acks=0 that are not in the leader&apos;s log</source>
        <translation>以 acks=0 送出，且不在 Leader 日誌中的訊息</translation>
    </message>
    <message>
        <source>Records sent with acks=0, for which the broker sends no response</source>
        <translation>以 acks=0 送出的訊息，broker 不會回應</translation>
    </message>
    <message>
        <source>Records that appear in the log after records that were produced later</source>
        <translation>在日誌中排在較晚產生的訊息之後的訊息</translation>
    </message>
    <message>
        <source>Records that are in the log although the producer received an error or no response</source>
        <translation>生產者收到錯誤或未收到回應，但已寫入日誌的訊息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>The producer is stopped. Its delivery report is kept.</source>
        <translation>生產者已停止，傳送報告仍會保留。</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>Unacked and lost</source>
        <translation>未確認且遺失</translation>
    </message>
    <message>
        <source>Unknown: this producer&apos;s records have no sequence numbers (enable.idempotence=false)</source>
        <translation>不明：這個生產者的訊息沒有序號（enable.idempotence=false）</translation>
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
        <translation>%1 太大，無法作為課程檔開啟。</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>無法讀取 %1：%2</translation>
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
        <translation>步驟</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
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
        <source>off</source>
        <translation>關</translation>
    </message>
    <message>
        <source>on</source>
        <translation>開</translation>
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
        <translation>雙向切斷(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>修復所有鏈路(&amp;H)</translation>
    </message>
    <message>
        <source>Both directions</source>
        <translation>雙向</translation>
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
        <translation>epoch</translation>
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
        <source>Offsets that the records had in the log</source>
        <translation>這些訊息原先在日誌中的位移</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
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
        <source>The election in which the records were lost. Click to see why.</source>
        <translation>造成這些訊息遺失的選舉。按一下以查看原因。</translation>
    </message>
    <message>
        <source>The leader epoch in which the records were written</source>
        <translation>寫入時的 Leader epoch</translation>
    </message>
    <message>
        <source>The leader that acknowledged the records</source>
        <translation>確認這些訊息的 Leader</translation>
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
        <translation>分割區</translation>
    </message>
    <message>
        <source>Partitions assigned to this consumer</source>
        <translation>分派給這個消費者的分割區</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>已讀取</translation>
    </message>
    <message>
        <source>Records between the consumer&apos;s position and the high watermark</source>
        <translation>消費者的讀取位置與高水位之間的訊息數</translation>
    </message>
    <message>
        <source>Records read</source>
        <translation>已讀取的訊息</translation>
    </message>
    <message>
        <source>Records that this share group member has acquired but not yet acknowledged</source>
        <translation>這個共享群組成員已取得但尚未確認的訊息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>none: idle</source>
        <translation>無：閒置</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message>
        <source>%1 asked to stop.</source>
        <translation>%1 曾收到停止要求。</translation>
    </message>
    <message numerus="yes">
        <source>%1 joined %n ISR(s).</source>
        <translation>
            <numerusform>%1 已加入 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 killed and restarted.</source>
        <translation>%1 被強制終止後重新啟動。</translation>
    </message>
    <message>
        <source>%1 killed.</source>
        <translation>%1 被強制終止。</translation>
    </message>
    <message>
        <source>%1 lag.</source>
        <translation>%1 的抓取有延遲。</translation>
    </message>
    <message numerus="yes">
        <source>%1 left %n ISR(s).</source>
        <translation>
            <numerusform>%1 已離開 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lost power and restarted.</source>
        <translation>%1 斷電後重新啟動。</translation>
    </message>
    <message>
        <source>%1 lost power.</source>
        <translation>%1 斷電。</translation>
    </message>
    <message>
        <source>%1 moved from %2 to %3.</source>
        <translation>%1 從 %2 移到了 %3。</translation>
    </message>
    <message>
        <source>%1 moved to %2.</source>
        <translation>%1 移到了 %2。</translation>
    </message>
    <message>
        <source>%1 paused earlier.</source>
        <translation>%1 先前曾凍結。</translation>
    </message>
    <message>
        <source>%1 paused.</source>
        <translation>%1 已凍結。</translation>
    </message>
    <message>
        <source>%1 restarted.</source>
        <translation>%1 已重新啟動。</translation>
    </message>
    <message>
        <source>%1 resumed earlier.</source>
        <translation>%1 先前已解凍。</translation>
    </message>
    <message>
        <source>%1 resumed.</source>
        <translation>%1 已解凍。</translation>
    </message>
    <message>
        <source>%1 shutting down.</source>
        <translation>%1 正在關閉。</translation>
    </message>
    <message>
        <source>%1 stalled for up to %2.</source>
        <translation>%1曾停滯，最長 %2。</translation>
    </message>
    <message numerus="yes">
        <source>%1 stalled on %n partition(s).</source>
        <translation>
            <numerusform>%1 在 %n 個分割區上停滯。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 started earlier.</source>
        <translation>%1 先前曾啟動。</translation>
    </message>
    <message>
        <source>%1 started.</source>
        <translation>%1 已啟動。</translation>
    </message>
    <message>
        <source>%1 starting.</source>
        <translation>%1 正在啟動。</translation>
    </message>
    <message>
        <source>%1 still act as leaders.</source>
        <translation>%1 仍以為自己是 Leader。</translation>
    </message>
    <message>
        <source>%1 still acts as a leader.</source>
        <translation>%1 仍以為自己是 Leader。</translation>
    </message>
    <message>
        <source>%1 stopped.</source>
        <translation>%1 已停止。</translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated %n record(s).</source>
        <translation>
            <numerusform>%1 截斷了 %n 則訊息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated up to %n record(s) each.</source>
        <translation>
            <numerusform>%1 各自截斷了訊息，最多 %n 則。</numerusform>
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
        <translation>%1：高水位沒有推進。</translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist on one broker only.</source>
        <translation>
            <numerusform>%n 則已確認的訊息只在一個 broker 上。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist only on broker %1.</source>
        <translation>
            <numerusform>%n 則已確認的訊息只在 broker %1 上。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled on %1.</source>
        <translation>
            <numerusform>%n 個用戶端在 %1上停滯。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, %1 completely.</source>
        <translation>
            <numerusform>%n 個用戶端停滯，其中 %1 個完全停止。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, none completely.</source>
        <translation>
            <numerusform>%n 個用戶端停滯，但都沒有完全停止。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled.</source>
        <translation>
            <numerusform>%n 個用戶端停滯。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n consumer(s) stalled.</source>
        <translation>
            <numerusform>%n 個消費者停滯。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable.</source>
        <translation>
            <numerusform>%n 個 Leader 無法連線。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s).</source>
        <translation>
            <numerusform>選出 %n 個新 Leader。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) moved to other members.</source>
        <translation>
            <numerusform>%n 個分割區移給了其他成員。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline.</source>
        <translation>
            <numerusform>%n 個分割區離線。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) reassigned.</source>
        <translation>
            <numerusform>%n 個分割區已重新指派。</numerusform>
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
        <source>%n producer(s) stalled.</source>
        <translation>
            <numerusform>%n 個生產者停滯。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed (%1 in total).</source>
        <translation>
            <numerusform>%n 則訊息寫入失敗（累計 %1 則）。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed.</source>
        <translation>
            <numerusform>%n 則訊息寫入失敗。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost (%1 in total).</source>
        <translation>
            <numerusform>遺失 %n 則訊息（累計 %1 則）。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost without acks=all.</source>
        <translation>
            <numerusform>%n 則未使用 acks=all 的訊息遺失。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost.</source>
        <translation>
            <numerusform>遺失 %n 則訊息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) joined the ISR.</source>
        <translation>
            <numerusform>%n 個副本已加入 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) left the ISR.</source>
        <translation>
            <numerusform>%n 個副本已離開 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s).</source>
        <translation>
            <numerusform>發生 %n 次 Unclean 選舉。</numerusform>
        </translation>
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
        <source>All replicas of your topics are in sync.</source>
        <translation>你建立的主題，副本都已同步。</translation>
    </message>
    <message>
        <source>At %1: %2</source>
        <translation>%1 時，%2</translation>
    </message>
    <message>
        <source>Automatic leader rebalance.</source>
        <translation>Leader 已自動重新平衡。</translation>
    </message>
    <message numerus="yes">
        <source>Balancing: %1 of %n partition(s) done.</source>
        <translation>
            <numerusform>平衡中：%n 個分割區已完成 %1 個。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 has %n cut link(s).</source>
        <translation>
            <numerusform>Broker %1 有 %n 條連結中斷。</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker %1 is cut off.</source>
        <translation>Broker %1 的連結全部中斷。</translation>
    </message>
    <message>
        <source>Broker %1 lags by %2.</source>
        <translation>Broker %1 的抓取延遲 %2。</translation>
    </message>
    <message>
        <source>Broker %1&apos;s lag set to %2.</source>
        <translation>Broker %1 的抓取延遲已設為 %2。</translation>
    </message>
    <message>
        <source>Broker returns in %1</source>
        <translation>%1後 broker 恢復</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>Commits wait for %1.</source>
        <translation>要等 %1 抓取後才能提交。</translation>
    </message>
    <message numerus="yes">
        <source>Commits wait on %n partition(s).</source>
        <translation>
            <numerusform>%n 個分割區的訊息等待提交。</numerusform>
        </translation>
    </message>
    <message>
        <source>Consumer %1 is stalled on %2.</source>
        <translation>消費者 %1 停滯：%2讀不到訊息。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled on %2: %3.</source>
        <translation>消費者 %1 在 %2上停滯：%3。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled.</source>
        <translation>消費者 %1 停滯。</translation>
    </message>
    <message>
        <source>Consumer %1 is stalled: %2.</source>
        <translation>消費者 %1 停滯：%2。</translation>
    </message>
    <message>
        <source>Consumer %1 is up to %2 behind the leader.</source>
        <translation>消費者 %1 最多比 Leader 晚 %2。</translation>
    </message>
    <message>
        <source>Consumer %1 stopped.</source>
        <translation>消費者 %1 已停止。</translation>
    </message>
    <message>
        <source>Controller change in %1</source>
        <translation>%1後更換控制器</translation>
    </message>
    <message>
        <source>Disk full in %1</source>
        <translation>%1後磁碟寫滿</translation>
    </message>
    <message>
        <source>Election in %1</source>
        <translation>%1後選舉 Leader</translation>
    </message>
    <message>
        <source>Elections await the controller&apos;s check.</source>
        <translation>控制器下次檢查時才會選舉。</translation>
    </message>
    <message>
        <source>Every known replica is in the ISR.</source>
        <translation>每個已知的副本都在 ISR 中。</translation>
    </message>
    <message>
        <source>Every replica is in the ISR.</source>
        <translation>每個副本都在 ISR 中。</translation>
    </message>
    <message>
        <source>ISR expands in %1</source>
        <translation>%1後 ISR 擴大</translation>
    </message>
    <message>
        <source>ISR shrinks in %1</source>
        <translation>%1後 ISR 縮小</translation>
    </message>
    <message>
        <source>ISRs flap around broker %1.</source>
        <translation>Broker %1 相關的 ISR 反覆變動。</translation>
    </message>
    <message numerus="yes">
        <source>ISRs flap: %n shrink(s).</source>
        <translation>
            <numerusform>ISR 反覆變動：已縮小 %n 次。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It joined %n ISR(s).</source>
        <translation>
            <numerusform>它已加入 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It left %n ISR(s).</source>
        <translation>
            <numerusform>它已離開 %n 個分割區的 ISR。</numerusform>
        </translation>
    </message>
    <message>
        <source>It still uses %1.</source>
        <translation>它的請求仍送往 %1。</translation>
    </message>
    <message>
        <source>Kafka waits for %1.</source>
        <translation>Kafka 正在等 %1 恢復。</translation>
    </message>
    <message>
        <source>Keys can move at the producer&apos;s next metadata refresh.</source>
        <translation>生產者下次更新中繼資料時，有些鍵會換到別的分割區。</translation>
    </message>
    <message>
        <source>Keys can now hash to other partitions, which can break their order.</source>
        <translation>有些鍵現在會對應到別的分割區，同一個鍵的順序可能因此打亂。</translation>
    </message>
    <message>
        <source>Leaders do not move back by themselves.</source>
        <translation>Leader 不會自動移回。</translation>
    </message>
    <message>
        <source>Load test: %1 left</source>
        <translation>負載測試還剩 %1</translation>
    </message>
    <message>
        <source>Metadata refresh in %1</source>
        <translation>%1後更新中繼資料</translation>
    </message>
    <message>
        <source>Min ISR set to %1.</source>
        <translation>最小 ISR 設為 %1。</translation>
    </message>
    <message>
        <source>No brokers are known yet.</source>
        <translation>還沒有發現任何 broker。</translation>
    </message>
    <message>
        <source>No consumer is reading %1.</source>
        <translation>%1無人讀取。</translation>
    </message>
    <message>
        <source>No controller is active.</source>
        <translation>沒有作用中的控制器。</translation>
    </message>
    <message>
        <source>No partition is left for %1.</source>
        <translation>沒有分割區可以分給 %1。</translation>
    </message>
    <message>
        <source>No topics are known at this time.</source>
        <translation>此時沒有已知的主題。</translation>
    </message>
    <message>
        <source>Now %1</source>
        <translation>目前 %1</translation>
    </message>
    <message>
        <source>Only an unclean election helps.</source>
        <translation>只能靠 Unclean 選舉恢復。</translation>
    </message>
    <message>
        <source>Only rack %1 has a quorum.</source>
        <translation>只有機架 %1 能形成仲裁。</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>分割區 %1</translation>
    </message>
    <message>
        <source>Preferred election in %1</source>
        <translation>%1後換回原 Leader</translation>
    </message>
    <message>
        <source>Preferred election requested.</source>
        <translation>已要求選回偏好 Leader。</translation>
    </message>
    <message>
        <source>Preferred leaders await the controller&apos;s check.</source>
        <translation>控制器下次檢查時才會選回偏好 Leader。</translation>
    </message>
    <message>
        <source>Producer %1 and consumer %2 are stalled.</source>
        <translation>生產者 %1 和消費者 %2 停滯。</translation>
    </message>
    <message>
        <source>Producer %1 gets %2.</source>
        <translation>生產者 %1 收到 %2。</translation>
    </message>
    <message>
        <source>Producer %1 has finished with errors.</source>
        <translation>生產者 %1 已結束，但有錯誤。</translation>
    </message>
    <message>
        <source>Producer %1 has finished.</source>
        <translation>生產者 %1 已結束。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled on %2.</source>
        <translation>生產者 %1 停滯：%2無法寫入。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled or delayed on %2.</source>
        <translation>生產者 %1 在 %2上停滯或延遲。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled.</source>
        <translation>生產者 %1 停滯。</translation>
    </message>
    <message>
        <source>Producer %1 is stalled: %2.</source>
        <translation>生產者 %1 停滯：%2。</translation>
    </message>
    <message>
        <source>Producer %1 waits %2 for acks, as requests queue up.</source>
        <translation>請求排隊，生產者 %1 要等 %2才收到確認。</translation>
    </message>
    <message>
        <source>Producer %1 waits %2 for acks.</source>
        <translation>生產者 %1 等待確認需要 %2。</translation>
    </message>
    <message>
        <source>Producer %1 waits for input.</source>
        <translation>生產者 %1 正在等待輸入。</translation>
    </message>
    <message>
        <source>Racks %1 and %2 have the quorum.</source>
        <translation>機架 %1 和 %2 能形成仲裁。</translation>
    </message>
    <message>
        <source>Reads resumed after %1.</source>
        <translation>讀取中斷 %1，現已恢復。</translation>
    </message>
    <message>
        <source>Reads resumed within %1.</source>
        <translation>讀取最多中斷 %1，現已恢復。</translation>
    </message>
    <message>
        <source>Reads stalled up to %2 on %1.</source>
        <translation>%1曾無法讀取，最長 %2。</translation>
    </message>
    <message>
        <source>Reads trail the leader by %1.</source>
        <translation>讀取比 Leader 晚 %1。</translation>
    </message>
    <message numerus="yes">
        <source>Reassigning %n partition(s).</source>
        <translation>
            <numerusform>正在重新指派 %n 個分割區。</numerusform>
        </translation>
    </message>
    <message>
        <source>Reassignment completes in %1</source>
        <translation>%1後指派完成</translation>
    </message>
    <message>
        <source>Rebalance in %1</source>
        <translation>%1後重新平衡</translation>
    </message>
    <message numerus="yes">
        <source>Rebalance storm: %n rebalance(s).</source>
        <translation>
            <numerusform>重新平衡風暴：已重新平衡 %n 次。</numerusform>
        </translation>
    </message>
    <message>
        <source>Record loss in %1</source>
        <translation>%1後訊息遺失</translation>
    </message>
    <message>
        <source>Records arrive faster than %1 processes them.</source>
        <translation>訊息到達的速度比 %1 處理得快。</translation>
    </message>
    <message>
        <source>Records arrive faster than its consumers process them.</source>
        <translation>訊息到達的速度超過消費者的處理速度。</translation>
    </message>
    <message>
        <source>Records fail in %1</source>
        <translation>%1後寫入失敗</translation>
    </message>
    <message>
        <source>Requests queue up, so writes wait %1.</source>
        <translation>請求排隊，寫入要等 %1。</translation>
    </message>
    <message>
        <source>Requests still go to %1.</source>
        <translation>請求仍送往 %1。</translation>
    </message>
    <message>
        <source>Rolling restart: broker %1 (%2 of %3).</source>
        <translation>滾動重啟：broker %1（第 %2 個，共 %3 個）。</translation>
    </message>
    <message>
        <source>Session timeout in %1</source>
        <translation>%1後心跳逾時</translation>
    </message>
    <message>
        <source>Shutdown ends in %1</source>
        <translation>%1後關閉完成</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>第 %1 步，共 %2 步：%3</translation>
    </message>
    <message>
        <source>The ISR keeps %1 where no record is missing.</source>
        <translation>%1 在不缺訊息的分割區仍留在 ISR 中。</translation>
    </message>
    <message>
        <source>The canvas shows its last known state.</source>
        <translation>畫面顯示的是最後已知的狀態。</translation>
    </message>
    <message>
        <source>The cluster is unreachable.</source>
        <translation>無法連線到叢集。</translation>
    </message>
    <message>
        <source>The copy is throttled to %1 per second.</source>
        <translation>複寫限速為每秒 %1。</translation>
    </message>
    <message>
        <source>The lag of group %1 is growing.</source>
        <translation>群組 %1 落後得越來越多。</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not have the state of %n partition(s).</source>
        <translation>
            <numerusform>有 %n 個分割區的狀態不在日誌中。</numerusform>
        </translation>
    </message>
    <message>
        <source>The lost writes did not use acks=all.</source>
        <translation>遺失的訊息不是以 acks=all 送出的。</translation>
    </message>
    <message>
        <source>The old session of %1 must end first.</source>
        <translation>%1 的舊工作階段必須先結束。</translation>
    </message>
    <message>
        <source>The reassignment waits for %1.</source>
        <translation>重新指派正在等待 %1。</translation>
    </message>
    <message>
        <source>The rolling restart waits for full ISRs before it begins.</source>
        <translation>滾動重啟要等 ISR 補齊才會開始。</translation>
    </message>
    <message>
        <source>Their writes and reads would fail.</source>
        <translation>這些分割區無法寫入，也無法讀取。</translation>
    </message>
    <message>
        <source>There are no topics.</source>
        <translation>沒有任何主題。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主題 %1</translation>
    </message>
    <message>
        <source>Unclean election in %1</source>
        <translation>%1後 Unclean 選舉</translation>
    </message>
    <message>
        <source>Unclean election requested.</source>
        <translation>已要求 Unclean 選舉。</translation>
    </message>
    <message>
        <source>With no ISR or ELR, the last known leader is elected.</source>
        <translation>ISR 與 ELR 皆空，選出最後已知的 Leader。</translation>
    </message>
    <message>
        <source>Writes did not stop.</source>
        <translation>寫入沒有中斷。</translation>
    </message>
    <message>
        <source>Writes get %1.</source>
        <translation>寫入時收到 %1。</translation>
    </message>
    <message>
        <source>Writes resumed after %1.</source>
        <translation>寫入中斷 %1，現已恢復。</translation>
    </message>
    <message>
        <source>Writes resumed within %1.</source>
        <translation>寫入最多中斷 %1，現已恢復。</translation>
    </message>
    <message>
        <source>Writes stalled up to %2 on %1.</source>
        <translation>%1曾無法寫入，最長 %2。</translation>
    </message>
    <message>
        <source>Writes wait %1.</source>
        <translation>每次寫入要等 %1。</translation>
    </message>
    <message>
        <source>acks=all would be rejected.</source>
        <translation>acks=all 的寫入會被拒絕。</translation>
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
        <translation>丟棄(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Hold for 1 s</source>
        <translation>延後 1 秒(&amp;H)</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>欄位</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>封包 %1</translation>
    </message>
    <message>
        <source>Packet fields</source>
        <translation>封包欄位</translation>
    </message>
    <message>
        <source>The packet is blocked by a cut link.</source>
        <translation>鏈路已切斷，封包受阻。</translation>
    </message>
    <message>
        <source>The packet is no longer in flight.</source>
        <translation>封包已不在傳送中。</translation>
    </message>
    <message>
        <source>The packet was already delivered.</source>
        <translation>封包已送達。</translation>
    </message>
    <message>
        <source>arrives</source>
        <translation>到達</translation>
    </message>
    <message>
        <source>blocked: link cut</source>
        <translation>受阻：鏈路已切斷</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>已送達</translation>
    </message>
    <message>
        <source>delivered or lost</source>
        <translation>已送達或已遺失</translation>
    </message>
    <message>
        <source>error code</source>
        <translation>錯誤碼</translation>
    </message>
    <message>
        <source>from</source>
        <translation>來源</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>傳送中</translation>
    </message>
    <message>
        <source>not while link is cut</source>
        <translation>鏈路切斷期間無法送達</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分割區</translation>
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
        <translation>目的地</translation>
    </message>
</context>
<context>
    <name>PartitionModel</name>
    <message>
        <source>Acknowledged records that would be lost if the leader failed now</source>
        <translation>Leader 若現在故障，會遺失的已確認訊息</translation>
    </message>
    <message>
        <source>Assigned replicas, including offline ones. The first is the preferred leader.</source>
        <translation>指派的副本，包含離線的副本。第一個是偏好 Leader。</translation>
    </message>
    <message>
        <source>Consumers can read only below this offset</source>
        <translation>消費者只能讀取這個位移之前的訊息</translation>
    </message>
    <message>
        <source>ELR IDs</source>
        <translation>ELR ID</translation>
    </message>
    <message>
        <source>Eligible leader replicas: replicas outside the ISR that have all records below the high watermark</source>
        <translation>合格 Leader 副本：不在 ISR 中，但擁有高水位以下所有訊息的副本</translation>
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
        <translation>Leader epoch：每次 Leader 選舉後遞增</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日誌末端</translation>
    </message>
    <message>
        <source>Log end offset of the leader</source>
        <translation>Leader 的日誌末端位移</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Replica IDs</source>
        <translation>副本 ID</translation>
    </message>
    <message>
        <source>State</source>
        <translation>狀態</translation>
    </message>
    <message>
        <source>The broker that currently leads the partition</source>
        <translation>目前擔任 Leader 的 broker</translation>
    </message>
    <message>
        <source>The preferred leader is broker %1</source>
        <translation>偏好 Leader 是 broker %1</translation>
    </message>
    <message>
        <source>Would lose</source>
        <translation>會遺失</translation>
    </message>
    <message>
        <source>goes offline</source>
        <translation>將離線</translation>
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
            <numerusform>%1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: a transaction is open</source>
        <translation>%1：有進行中的交易</translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) in rack %1</source>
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
        <translation>選出偏好 Leader(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即強制終止 Leader(&amp;K)</translation>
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
        <source>&amp;Unclean election</source>
        <translation>Unclean 選舉(&amp;U)</translation>
    </message>
    <message>
        <source>E&amp;xplain this state</source>
        <translation>說明此狀態的原因(&amp;X)</translation>
    </message>
    <message>
        <source>Elr</source>
        <translation>Elr</translation>
    </message>
    <message>
        <source>History</source>
        <translation>歷史紀錄</translation>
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
        <source>The partition no longer exists.</source>
        <translation>此分割區已不存在。</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主題 %1</translation>
    </message>
    <message>
        <source>adding</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>broker %1 reports: led by %2, ISR: %3</source>
        <translation>broker %1 回報：Leader 為 %2，ISR：%3</translation>
    </message>
    <message>
        <source>compacted records</source>
        <translation>壓縮移除的訊息</translation>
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
        <translation>若 Leader 現在故障</translation>
    </message>
    <message>
        <source>last stable offset</source>
        <translation>最後穩定位移</translation>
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
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>lost if the leader fails now</source>
        <translation>Leader 若現在故障將遺失</translation>
    </message>
    <message>
        <source>min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>offline replicas</source>
        <translation>離線的副本</translation>
    </message>
    <message>
        <source>other views</source>
        <translation>不一致的中繼資料</translation>
    </message>
    <message>
        <source>partition epoch</source>
        <translation>分割區 epoch</translation>
    </message>
    <message>
        <source>preferred</source>
        <translation>偏好 Leader</translation>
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
        <source>unclean election</source>
        <translation>Unclean 選舉</translation>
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
        <translation>關閉</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>偏好設定</translation>
    </message>
</context>
<context>
    <name>ProcessingModel</name>
    <message>
        <source>Consumer group</source>
        <translation>消費者群組</translation>
    </message>
    <message>
        <source>Processed once</source>
        <translation>處理一次</translation>
    </message>
    <message>
        <source>Processed twice</source>
        <translation>重複處理</translation>
    </message>
    <message>
        <source>Records that the group moved past without processing them</source>
        <translation>群組未處理就越過的訊息</translation>
    </message>
    <message>
        <source>Records that the group processed exactly once</source>
        <translation>群組剛好處理一次的訊息</translation>
    </message>
    <message>
        <source>Records that the group processed two or more times</source>
        <translation>群組處理了兩次以上的訊息</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>已略過</translation>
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
        <source>&amp;Explain last error</source>
        <translation>說明最近的錯誤(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Explain &amp;lost records</source>
        <translation>說明訊息遺失的原因(&amp;L)</translation>
    </message>
    <message>
        <source>No changes to apply.</source>
        <translation>沒有可套用的變更。</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生產者 %1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>The producer is stopped. Its delivery report is kept.</source>
        <translation>生產者已停止，傳送報告仍會保留。</translation>
    </message>
    <message>
        <source>The producer no longer exists.</source>
        <translation>此生產者已不存在。</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>acked, above the HW</source>
        <translation>已確認，高於高水位</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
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
        <source>failed but written</source>
        <translation>失敗但已寫入</translation>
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
        <source>in the log, waiting</source>
        <translation>已在日誌，等待確認</translation>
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
        <source>on one broker only</source>
        <translation>只在一個 broker 上</translation>
    </message>
    <message>
        <source>open since %1</source>
        <translation>自 %1 起進行中</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>順序錯亂</translation>
    </message>
    <message>
        <source>record size</source>
        <translation>訊息大小</translation>
    </message>
    <message>
        <source>request acks</source>
        <translation>請求的 acks</translation>
    </message>
    <message>
        <source>running</source>
        <translation>運作中</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>sent, not acked</source>
        <translation>已送出，未確認</translation>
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
        <source>unacked, lost</source>
        <translation>未確認且遺失</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>written, not acked</source>
        <translation>已寫入，未確認</translation>
    </message>
    <message>
        <source>yes (observed)</source>
        <translation>是（依觀察）</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>Actions in this window will change the real cluster.
Type its name to continue: %1</source>
        <translation>這個視窗中的操作會變更真實叢集。
請輸入叢集名稱以繼續：%1</translation>
    </message>
    <message>
        <source>Allow changes to this cluster</source>
        <translation>允許變更這個叢集</translation>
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
        <translation>訊息為何遺失(&amp;W)？</translation>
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
        <source>The replica no longer exists.</source>
        <translation>此副本已不存在。</translation>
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
        <source>below the high watermark</source>
        <translation>在高水位以下</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>different record, epoch %1</source>
        <translation>不同的訊息，epoch %1</translation>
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
        <translation>無</translation>
    </message>
    <message>
        <source>not in this log</source>
        <translation>不在此日誌中</translation>
    </message>
    <message>
        <source>offline, %1</source>
        <translation>離線，%1</translation>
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
        <source>zoom in to view</source>
        <translation>放大即可檢視</translation>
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
        <translation>凍結(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Thaw</source>
        <translation>解凍(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Why does it not lead?</source>
        <translation>為什麼它不是 Leader(&amp;W)？</translation>
    </message>
    <message>
        <source>A leader does not fetch.</source>
        <translation>Leader 不抓取。</translation>
    </message>
    <message>
        <source>Broker %1 no longer has a replica of this partition.</source>
        <translation>Broker %1 已沒有這個分割區的副本。</translation>
    </message>
    <message>
        <source>Fetcher faults</source>
        <translation>抓取故障</translation>
    </message>
    <message>
        <source>Go to the &amp;broker</source>
        <translation>前往 &amp;broker</translation>
    </message>
    <message>
        <source>Go to the &amp;partition</source>
        <translation>前往分割區(&amp;P)</translation>
    </message>
    <message>
        <source>Leader epochs</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Open &amp;log</source>
        <translation>開啟日誌(&amp;L)</translation>
    </message>
    <message>
        <source>The replica is already frozen.</source>
        <translation>副本已凍結。</translation>
    </message>
    <message>
        <source>The replica is not frozen.</source>
        <translation>副本未凍結。</translation>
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
        <translation>每次抓取前的延遲</translation>
    </message>
    <message>
        <source>diverges at</source>
        <translation>分歧起點</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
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
        <source>log directory</source>
        <translation>日誌目錄</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>log size</source>
        <translation>日誌大小</translation>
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
        <source>replica lag</source>
        <translation>副本落後量</translation>
    </message>
    <message>
        <source>status</source>
        <translation>狀態</translation>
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
        <translation>%1：圖片的檔名要以 .png 或 .svg 結尾。</translation>
    </message>
    <message>
        <source>Image size %1x%2 is out of range. Use a size from 200x150 to 16384x16384.</source>
        <translation>圖片大小 %1x%2 超出範圍。請使用 200x150 到 16384x16384 之間的大小。</translation>
    </message>
</context>
<context>
    <name>StorageSection</name>
    <message numerus="yes">
        <source>%1, %n replica(s)</source>
        <translation>
            <numerusform>%1，%n 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>Log directories</source>
        <translation>日誌目錄</translation>
    </message>
</context>
<context>
    <name>StoryPicture</name>
    <message numerus="yes">
        <source>%n more event(s)</source>
        <translation>
            <numerusform>另有 %n 個事件</numerusform>
        </translation>
    </message>
    <message>
        <source>Expected without further actions. Click to go to just before it.</source>
        <translation>若無其他操作，預期會發生。按一下可前往它發生之前。</translation>
    </message>
    <message>
        <source>Faint: forecast</source>
        <translation>淡色：預測</translation>
    </message>
</context>
<context>
    <name>StoryText</name>
    <message>
        <source>%1 is down</source>
        <translation>%1 已停機</translation>
    </message>
    <message>
        <source>%1 is down, but still the owner</source>
        <translation>%1 已停機，但仍持有分割區</translation>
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
            <numerusform>%n 個分割區的 ISR 擴大</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ISR(s) shrink</source>
        <translation>
            <numerusform>%n 個分割區的 ISR 縮小</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n last known leader(s) elected</source>
        <translation>
            <numerusform>選出 %n 個最後已知的 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more broker(s)</source>
        <translation>
            <numerusform>另有 %n 個 broker</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>另有 %n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s)</source>
        <translation>
            <numerusform>%n 個新 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost</source>
        <translation>
            <numerusform>遺失 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) recovered</source>
        <translation>
            <numerusform>找回 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s)</source>
        <translation>
            <numerusform>%n 次 Unclean 選舉</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>(+%n event(s))</source>
        <translation>
            <numerusform>（另有 %n 個事件）</numerusform>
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
        <translation>從 %1 起</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3)</source>
        <translation>從 %1 到 %2（%3）</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>群組 %1</translation>
    </message>
    <message>
        <source>ISR expands</source>
        <translation>ISR 擴大</translation>
    </message>
    <message>
        <source>ISR shrinks</source>
        <translation>ISR 縮小</translation>
    </message>
    <message>
        <source>Log truncated</source>
        <translation>日誌已截斷</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>分割區 %1</translation>
    </message>
    <message>
        <source>Partition offline</source>
        <translation>分割區離線</translation>
    </message>
    <message>
        <source>Partitions %1</source>
        <translation>分割區 %1</translation>
    </message>
    <message>
        <source>Times after %1 are a forecast.</source>
        <translation>%1 之後的時間是預測。</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
    </message>
    <message>
        <source>all running</source>
        <translation>全部運作中</translation>
    </message>
    <message>
        <source>assigned</source>
        <translation>已分派</translation>
    </message>
    <message numerus="yes">
        <source>assigned to %n member(s)</source>
        <translation>
            <numerusform>已分派給 %n 個成員</numerusform>
        </translation>
    </message>
    <message>
        <source>fenced</source>
        <translation>已隔離</translation>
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
        <translation>已強制終止</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>落後中</translation>
    </message>
    <message numerus="yes">
        <source>lagging on %n partition(s)</source>
        <translation>
            <numerusform>有 %n 個分割區落後</numerusform>
        </translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message numerus="yes">
        <source>leads %n partition(s)</source>
        <translation>
            <numerusform>是 %n 個分割區的 Leader</numerusform>
        </translation>
    </message>
    <message>
        <source>not yet fenced</source>
        <translation>尚未隔離</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message numerus="yes">
        <source>out of %n ISR(s)</source>
        <translation>
            <numerusform>已離開 %n 個分割區的 ISR</numerusform>
        </translation>
    </message>
    <message>
        <source>out of the ISR</source>
        <translation>不在 ISR 中</translation>
    </message>
    <message>
        <source>owner is down</source>
        <translation>負責的消費者已停機</translation>
    </message>
    <message>
        <source>process paused</source>
        <translation>行程已凍結</translation>
    </message>
    <message>
        <source>running</source>
        <translation>運作中</translation>
    </message>
    <message>
        <source>shutting down</source>
        <translation>關閉中</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>正在啟動</translation>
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
        <translation>未分派</translation>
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
        <translation>%1（僅發生在前任協調器上）</translation>
    </message>
    <message>
        <source>an ISR member is offline</source>
        <translation>有 ISR 成員離線</translation>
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
        <translation>分割區</translation>
    </message>
    <message>
        <source>Producer, writes to %1</source>
        <translation>生產者，寫入 %1</translation>
    </message>
    <message>
        <source>Reads all topics, newest records first</source>
        <translation>讀取所有主題，從最新的訊息開始</translation>
    </message>
    <message>
        <source>Record %1 of %2</source>
        <translation>%2 中位移 %1 的訊息</translation>
    </message>
    <message>
        <source>Search records for &quot;%1&quot;</source>
        <translation>在訊息中搜尋「%1」</translation>
    </message>
    <message numerus="yes">
        <source>Topic, %n partition(s)</source>
        <translation>
            <numerusform>主題，%n 個分割區</numerusform>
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
        <translation>分割區</translation>
    </message>
    <message>
        <source>Partitions with replicas that are not in the ISR</source>
        <translation>有副本不在 ISR 中的分割區</translation>
    </message>
    <message>
        <source>Partitions without a leader</source>
        <translation>沒有 Leader 的分割區</translation>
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
        <translation>主題</translation>
    </message>
    <message>
        <source>Topic-level configuration overrides</source>
        <translation>主題層級的覆寫設定</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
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
    <message>
        <source>unknown</source>
        <translation>未知</translation>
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
        <translation>選出偏好 Leader(&amp;E)</translation>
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
        <translation>分割區</translation>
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
        <source>Set</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>When enabled, any live replica can become leader if no in-sync replica is alive. Acknowledged records may be lost.</source>
        <translation>啟用後，若沒有存活的同步副本，任何存活的副本都可成為 Leader。已確認的訊息可能遺失。</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割區</translation>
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
        <source>Acknowledged or acks=0 records that the new leaders would not have, with unclean leader election disabled</source>
        <translation>停用 Unclean 選舉時，新 Leader 會缺少的已確認訊息或 acks=0 訊息</translation>
    </message>
    <message>
        <source>Additional partitions that would have a leader but fall below min.insync.replicas</source>
        <translation>仍有 Leader，但會因此降到 min.insync.replicas 以下的分割區</translation>
    </message>
    <message>
        <source>Age of the snapshot that the simulation started from</source>
        <translation>模擬所用的快照是多久以前的</translation>
    </message>
    <message>
        <source>As of</source>
        <translation>資料時間</translation>
    </message>
    <message>
        <source>Failure of</source>
        <translation>故障對象</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>遺失</translation>
    </message>
    <message>
        <source>No broker process is running here, so a failure would change nothing.</source>
        <translation>這裡沒有運作中的 broker 行程，故障不會造成任何變化。</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>Partitions that would have no leader, with unclean leader election disabled</source>
        <translation>停用 Unclean 選舉時，會沒有 Leader 的分割區</translation>
    </message>
    <message>
        <source>The broker or rack whose failure is simulated, starting from the current state</source>
        <translation>從目前狀態開始，模擬其故障的 broker 或機架</translation>
    </message>
    <message>
        <source>The result with unclean.leader.election.enable=true for every topic</source>
        <translation>所有主題都設為 unclean.leader.election.enable=true 時的結果</translation>
    </message>
    <message>
        <source>Unclean: lost</source>
        <translation>Unclean：遺失</translation>
    </message>
    <message>
        <source>Unclean: offline</source>
        <translation>Unclean：離線</translation>
    </message>
    <message>
        <source>Under min ISR</source>
        <translation>低於最小 ISR</translation>
    </message>
    <message>
        <source>broker %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未運作</translation>
    </message>
    <message>
        <source>now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>possible</source>
        <translation>可能</translation>
    </message>
    <message>
        <source>rack %1</source>
        <translation>機架 %1</translation>
    </message>
    <message>
        <source>simulating…</source>
        <translation>模擬中…</translation>
    </message>
</context>
<context>
    <name>hw::ui::ActionWords</name>
    <message>
        <source>Add a broker.</source>
        <translation>新增一個 broker。</translation>
    </message>
    <message>
        <source>Click *Send one* on producer %1.</source>
        <translation>按生產者 %1 的「送出一則」。</translation>
    </message>
    <message>
        <source>Create %1 topics.</source>
        <translation>建立 %1 個主題。</translation>
    </message>
    <message>
        <source>Create the cluster.</source>
        <translation>建立叢集。</translation>
    </message>
    <message>
        <source>Create topic %1.</source>
        <translation>建立主題 %1。</translation>
    </message>
    <message>
        <source>Delay the fetches of broker %1 by %2.</source>
        <translation>將 broker %1 的抓取延遲設為 %2。</translation>
    </message>
    <message>
        <source>Kill broker %1.</source>
        <translation>強制終止 broker %1。</translation>
    </message>
    <message>
        <source>Kill consumer %1.</source>
        <translation>強制終止消費者 %1。</translation>
    </message>
    <message>
        <source>Pause broker %1.</source>
        <translation>暫停 broker %1。</translation>
    </message>
    <message>
        <source>Remove the fetch delay of broker %1.</source>
        <translation>移除 broker %1 的抓取延遲。</translation>
    </message>
    <message>
        <source>Request a preferred election.</source>
        <translation>要求選回偏好 Leader。</translation>
    </message>
    <message>
        <source>Request an unclean election.</source>
        <translation>要求進行 Unclean 選舉。</translation>
    </message>
    <message>
        <source>Resume broker %1.</source>
        <translation>恢復 broker %1。</translation>
    </message>
    <message>
        <source>Run `%1`.</source>
        <translation>執行 `%1`。</translation>
    </message>
    <message>
        <source>Set %1 on consumer %2.</source>
        <translation>為消費者 %2 設定 %1。</translation>
    </message>
    <message>
        <source>Set %1 on producer %2.</source>
        <translation>將生產者 %2 設為 %1。</translation>
    </message>
    <message>
        <source>Set %1 on topic %2.</source>
        <translation>將主題 %2 設為 %1。</translation>
    </message>
    <message>
        <source>Set the replication factor of topic %1 to %2.</source>
        <translation>把主題 %1 的副本因子設為 %2。</translation>
    </message>
    <message>
        <source>Start broker %1.</source>
        <translation>啟動 broker %1。</translation>
    </message>
    <message>
        <source>Start consumer %1.</source>
        <translation>啟動消費者 %1。</translation>
    </message>
    <message>
        <source>Start producer %1 with %2.</source>
        <translation>以 %2 啟動生產者 %1。</translation>
    </message>
    <message>
        <source>Start producer %1.</source>
        <translation>啟動生產者 %1。</translation>
    </message>
    <message>
        <source>Stop broker %1.</source>
        <translation>停止 broker %1。</translation>
    </message>
    <message>
        <source>Stop consumer %1.</source>
        <translation>停止消費者 %1。</translation>
    </message>
</context>
<context>
    <name>hw::ui::Actions</name>
    <message>
        <source>%1 fps</source>
        <translation>每秒 %1 張</translation>
    </message>
    <message>
        <source>%1 is already the shortcut for &quot;%2&quot;.</source>
        <translation>%1 已經是「%2」的快速鍵。</translation>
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
        <source>&amp;Balance replicas and leaders</source>
        <translation>平衡副本和 Leader(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Bring all back</source>
        <translation>全部恢復(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>叢集(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Controller traffic</source>
        <translation>控制器流量(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Elect all preferred leaders</source>
        <translation>選舉所有偏好 Leader(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>匯出(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Failures</source>
        <translation>故障(&amp;F)</translation>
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
        <source>&amp;Heal all links</source>
        <translation>修復所有鏈路(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>說明(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Import a real cluster…</source>
        <translation>匯入真實叢集(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Internal topics</source>
        <translation>內部主題(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>鍵盤快速鍵(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill</source>
        <translation>強制終止(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Kill the leader now</source>
        <translation>立即強制終止 Leader(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>課程(&amp;L)</translation>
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
        <source>&amp;Open…</source>
        <translation>開啟(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Panels</source>
        <translation>面板(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>凍結行程(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Preferences…</source>
        <translation>偏好設定(&amp;P)…</translation>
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
        <source>&amp;Resume</source>
        <translation>解凍(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Rolling restart</source>
        <translation>滾動重啟(&amp;R)</translation>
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
        <translation>Broker 與分割區表格(&amp;T)</translation>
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
        <source>&amp;Unlock or lock the real cluster</source>
        <translation>解鎖或鎖定真實叢集(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>檢視(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Zoom</source>
        <translation>縮放(&amp;Z)</translation>
    </message>
    <message>
        <source>A broker, topic, partition, group, client, record or event</source>
        <translation>Broker、主題、分割區、群組、用戶端、訊息或事件</translation>
    </message>
    <message>
        <source>A replay has no connection to a cluster.</source>
        <translation>重播沒有連線到任何叢集。</translation>
    </message>
    <message>
        <source>A&amp;dd a broker</source>
        <translation>新增 broker(&amp;D)</translation>
    </message>
    <message>
        <source>Accept real &amp;clients during this lesson</source>
        <translation>在本課程中接受真實用戶端(&amp;C)</translation>
    </message>
    <message>
        <source>Action or console command</source>
        <translation>動作或主控台命令</translation>
    </message>
    <message>
        <source>All &amp;lanes of the timeline</source>
        <translation>時間軸的所有泳道(&amp;L)</translation>
    </message>
    <message>
        <source>Attach to a &amp;real cluster…</source>
        <translation>連線到真實叢集(&amp;R)…</translation>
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
        <source>Blank or restore the window (&quot;black screen&quot; on a presentation remote)</source>
        <translation>遮住或恢復視窗（簡報遙控器的「黑畫面」）</translation>
    </message>
    <message>
        <source>Blank the window</source>
        <translation>遮住視窗</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢復</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比較設定</translation>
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
        <source>Cust&amp;omize shortcuts…</source>
        <translation>自訂快速鍵(&amp;O)…</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Demos</source>
        <translation>示範</translation>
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
        <source>Export a picture, a GIF, a page that plays the run, or a report</source>
        <translation>匯出圖片、GIF、可播放這次執行的網頁或報告</translation>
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
        <source>Find an actio&amp;n…</source>
        <translation>尋找動作(&amp;N)…</translation>
    </message>
    <message>
        <source>Find and go to a broker, topic, client, record or event</source>
        <translation>尋找 Broker、主題、用戶端、訊息或事件，並前往</translation>
    </message>
    <message>
        <source>Fold i&amp;dentical partitions</source>
        <translation>摺疊相同的分割區(&amp;D)</translation>
    </message>
    <message>
        <source>Frame rate</source>
        <translation>影格率</translation>
    </message>
    <message>
        <source>Full motion</source>
        <translation>完整動畫</translation>
    </message>
    <message>
        <source>Full screen on or off</source>
        <translation>開啟或關閉全螢幕</translation>
    </message>
    <message>
        <source>Go back or clear the selection</source>
        <translation>返回，或取消選取</translation>
    </message>
    <message>
        <source>Go to a panel or a table: Events, Describe, Brokers, …</source>
        <translation>前往面板或表格：事件、Describe、Broker…</translation>
    </message>
    <message>
        <source>Go to the console</source>
        <translation>前往主控台</translation>
    </message>
    <message>
        <source>Go to the inspector</source>
        <translation>前往檢視器</translation>
    </message>
    <message>
        <source>Go to the next or previous unhealthy partition, worst first</source>
        <translation>前往下一個或上一個異常分割區，最嚴重的優先</translation>
    </message>
    <message>
        <source>Hide all panels</source>
        <translation>隱藏所有面板</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>高對比</translation>
    </message>
    <message>
        <source>In a lesson: answer the current question</source>
        <translation>課程中：回答目前的問題</translation>
    </message>
    <message>
        <source>In a lesson: next or previous step</source>
        <translation>課程中：下一步或上一步</translation>
    </message>
    <message>
        <source>In the console: command history and completion</source>
        <translation>在主控台：命令歷史與自動補完</translation>
    </message>
    <message>
        <source>In the timeline: select a branch and switch to it</source>
        <translation>在時間軸：選取分支並切換過去</translation>
    </message>
    <message>
        <source>It is already in progress.</source>
        <translation>已在進行中。</translation>
    </message>
    <message>
        <source>It needs a simulation, outside a lesson or a demo</source>
        <translation>需要模擬叢集，而且不能在課程或示範中</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即強制終止 Leader</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>語言</translation>
    </message>
    <message>
        <source>Large text</source>
        <translation>大字</translation>
    </message>
    <message>
        <source>Le&amp;gend</source>
        <translation>圖例(&amp;G)</translation>
    </message>
    <message>
        <source>Leave the lesson first: click All lessons in the Lessons panel (F2).</source>
        <translation>請先離開課程：在課程面板（F2）中按「所有課程」。</translation>
    </message>
    <message>
        <source>Left, Page Up</source>
        <translation>左方向鍵、Page Up</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>淺色</translation>
    </message>
    <message>
        <source>Maint&amp;enance</source>
        <translation>維護(&amp;E)</translation>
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
        <source>Motion</source>
        <translation>動畫</translation>
    </message>
    <message>
        <source>Move between controls, including those on the canvas</source>
        <translation>在控制項之間移動，包含畫布上的控制項</translation>
    </message>
    <message>
        <source>N, Shift+N</source>
        <translation>N、Shift+N</translation>
    </message>
    <message>
        <source>Ne&amp;xt unhealthy partition</source>
        <translation>下一個異常分割區(&amp;X)</translation>
    </message>
    <message>
        <source>No demo is running.</source>
        <translation>目前沒有進行中的示範。</translation>
    </message>
    <message>
        <source>No recent runs. A run that you changed is listed here after you open another one.</source>
        <translation>沒有最近的執行。你變更過的執行，會在開啟另一個之後列在這裡。</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>正常速度</translation>
    </message>
    <message>
        <source>Older runs…</source>
        <translation>較早的執行…</translation>
    </message>
    <message>
        <source>On the canvas: activate the focused control</source>
        <translation>在畫布上：啟動取得焦點的控制項</translation>
    </message>
    <message>
        <source>Only a lesson closes the brokers&apos; ports.</source>
        <translation>只有課程會關閉 broker 的連接埠。</translation>
    </message>
    <message>
        <source>Open a running cluster read-only in a new window</source>
        <translation>在新視窗以唯讀方式開啟運作中的叢集</translation>
    </message>
    <message>
        <source>Open a scenario, a lesson, a session or a saved replay</source>
        <translation>開啟情境檔、課程、工作紀錄檔或已儲存的重播</translation>
    </message>
    <message>
        <source>Pas&amp;te a run</source>
        <translation>貼上執行紀錄(&amp;T)</translation>
    </message>
    <message>
        <source>Paste the output of kafka-topics --describe or kcat to simulate the loss of a broker</source>
        <translation>貼上 kafka-topics --describe 或 kcat 的輸出，模擬失去一個 broker 的影響</translation>
    </message>
    <message>
        <source>Pause at key &amp;moments</source>
        <translation>在關鍵時刻暫停(&amp;M)</translation>
    </message>
    <message>
        <source>Pause just before an election, a rejected write or data loss, and skip long waits</source>
        <translation>在選舉、寫入被拒絕或資料遺失之前暫停，並跳過漫長的等待</translation>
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
        <source>Presentation mode on or off: full screen, large records, no panels</source>
        <translation>開啟或關閉簡報模式：全螢幕、放大訊息、不顯示面板</translation>
    </message>
    <message>
        <source>Real c&amp;luster</source>
        <translation>真實叢集(&amp;L)</translation>
    </message>
    <message>
        <source>Real clients are connected, and cannot go back in time. Disconnect them first.</source>
        <translation>真實用戶端已連線，無法回到過去。請先中斷其連線。</translation>
    </message>
    <message>
        <source>Real clients still have connections. End the clients, and resume to close them.</source>
        <translation>真實用戶端仍有連線。請結束用戶端，再繼續執行以關閉連線。</translation>
    </message>
    <message>
        <source>Record&amp;s of one partition</source>
        <translation>一個分割區的訊息(&amp;S)</translation>
    </message>
    <message>
        <source>Redone: %1</source>
        <translation>已重做：%1</translation>
    </message>
    <message>
        <source>Reduced motion</source>
        <translation>減少動畫</translation>
    </message>
    <message>
        <source>Replay &amp;log files…</source>
        <translation>重播日誌檔(&amp;L)…</translation>
    </message>
    <message>
        <source>Replay a &amp;folder of logs…</source>
        <translation>重播日誌資料夾(&amp;F)…</translation>
    </message>
    <message>
        <source>Replay the &amp;example incident</source>
        <translation>重播範例事故(&amp;E)</translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation>重設版面(&amp;L)</translation>
    </message>
    <message>
        <source>Restore a blanked window, close the record view, exit full screen, or clear the selection</source>
        <translation>恢復遮住的視窗、關閉訊息檢視、離開全螢幕，或取消選取</translation>
    </message>
    <message>
        <source>Right, Page Down</source>
        <translation>右方向鍵、Page Down</translation>
    </message>
    <message>
        <source>Rolling restart &amp;without waiting for ISRs</source>
        <translation>滾動重啟，不等待 ISR(&amp;W)</translation>
    </message>
    <message>
        <source>S&amp;hare</source>
        <translation>分享(&amp;H)</translation>
    </message>
    <message>
        <source>S&amp;how</source>
        <translation>顯示(&amp;H)</translation>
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
        <source>Save as s&amp;cenario…</source>
        <translation>另存為情境檔(&amp;C)…</translation>
    </message>
    <message>
        <source>Save the session: this run, with all its branches</source>
        <translation>儲存工作紀錄：這次執行和它的所有分支</translation>
    </message>
    <message>
        <source>Se&amp;nd a record…</source>
        <translation>送出一則訊息(&amp;N)…</translation>
    </message>
    <message>
        <source>Search all actions by name</source>
        <translation>依名稱搜尋所有動作</translation>
    </message>
    <message>
        <source>Select a broker first: click it, or press its number.</source>
        <translation>請先選取一個 broker：按一下，或按它的數字鍵。</translation>
    </message>
    <message>
        <source>Select the broker with that id</source>
        <translation>選取該編號的 broker</translation>
    </message>
    <message>
        <source>Selected broker</source>
        <translation>選取的 broker</translation>
    </message>
    <message>
        <source>Show all panels</source>
        <translation>顯示所有面板</translation>
    </message>
    <message>
        <source>Show or hide charts of Kafka metrics above the timeline</source>
        <translation>顯示或隱藏時間軸上方的 Kafka 指標圖表</translation>
    </message>
    <message>
        <source>Show or hide figures, timers, epochs and the timeline&apos;s lanes</source>
        <translation>顯示或隱藏數據、計時、epoch 與時間軸的泳道</translation>
    </message>
    <message>
        <source>Show or hide the full-size tables of brokers and partitions</source>
        <translation>顯示或隱藏 broker 與分割區的大型表格</translation>
    </message>
    <message>
        <source>Show or hide the lessons</source>
        <translation>顯示或隱藏課程</translation>
    </message>
    <message>
        <source>Show or hide the records of one partition (or double-click the partition)</source>
        <translation>顯示或隱藏一個分割區的訊息（也可以按兩下分割區）</translation>
    </message>
    <message>
        <source>Si&amp;mulate this cluster</source>
        <translation>模擬這個叢集(&amp;M)</translation>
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
        <source>Start over</source>
        <translation>重新開始</translation>
    </message>
    <message>
        <source>Start over with 3 controllers that can fail</source>
        <translation>以 3 個可故障的控制器重新開始</translation>
    </message>
    <message>
        <source>Step &amp;back</source>
        <translation>後退一步(&amp;B)</translation>
    </message>
    <message>
        <source>Step back to just before the previous notable event</source>
        <translation>後退到上一個重要事件之前</translation>
    </message>
    <message>
        <source>Step to the next notable event (&quot;next&quot; on a presentation remote)</source>
        <translation>單步到下一個重要事件（簡報遙控器的「下一張」）</translation>
    </message>
    <message>
        <source>Switch between the broker map and the partition matrix</source>
        <translation>在 broker 地圖與分割區矩陣之間切換</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>系統預設</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The controllers of this cluster can already fail.</source>
        <translation>這個叢集的控制器已經可以故障。</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>佈景主題</translation>
    </message>
    <message>
        <source>There is no broker %1.</source>
        <translation>沒有 broker %1。</translation>
    </message>
    <message>
        <source>There is no command to redo</source>
        <translation>沒有可重做的命令</translation>
    </message>
    <message>
        <source>There is no command to undo</source>
        <translation>沒有可復原的命令</translation>
    </message>
    <message>
        <source>There is no topic yet.</source>
        <translation>還沒有主題。</translation>
    </message>
    <message>
        <source>This action applies only to a real cluster. This window already shows a simulation.</source>
        <translation>這個動作只適用於真實叢集。這個視窗顯示的已經是模擬。</translation>
    </message>
    <message>
        <source>This window does not save settings.</source>
        <translation>這個視窗不會儲存設定。</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>已復原：%1</translation>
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
        <source>Zoom in, zoom out, zoom to fit</source>
        <translation>放大、縮小、縮放至適合大小</translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation>縮放至適合大小(&amp;F)</translation>
    </message>
</context>
<context>
    <name>hw::ui::AddedSettings</name>
    <message>
        <source>&amp;Setting</source>
        <translation>設定(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Values</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>加入</translation>
    </message>
    <message>
        <source>Add a setting</source>
        <translation>加入設定</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Other setting…</source>
        <translation>其他設定…</translation>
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
        <translation>較短的工作階段逾時</translation>
    </message>
    <message>
        <source>Unclean election</source>
        <translation>Unclean 選舉</translation>
    </message>
    <message>
        <source>separated by commas</source>
        <translation>以逗號分隔</translation>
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
        <source>&amp;Never allow changes from this window</source>
        <translation>一律禁止從這個視窗變更叢集(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>開啟(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Token command:</source>
        <translation>權杖命令(&amp;T)：</translation>
    </message>
    <message>
        <source>A shell command, such as a signer for Amazon MSK IAM. It is not saved with the recent clusters.</source>
        <translation>Shell 命令，例如 Amazon MSK IAM 的簽署程式。它不會隨最近使用的叢集一起儲存。</translation>
    </message>
    <message>
        <source>Address &amp;mapping:</source>
        <translation>位址對應(&amp;M)：</translation>
    </message>
    <message>
        <source>Attach to a real cluster</source>
        <translation>連線到真實叢集</translation>
    </message>
    <message>
        <source>C&amp;lient config:</source>
        <translation>用戶端設定檔(&amp;L)：</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Client config file</source>
        <translation>用戶端設定檔</translation>
    </message>
    <message>
        <source>For tunnels: maps a broker&apos;s advertised address to an address that is reachable from this computer</source>
        <translation>用於通道：將 broker 公告的位址對應到這台電腦可連線的位址</translation>
    </message>
    <message>
        <source>Optional: prints a token for SASL OAUTHBEARER</source>
        <translation>選填：輸出 SASL OAUTHBEARER 的權杖</translation>
    </message>
    <message>
        <source>Properties (*.properties);;All files (*)</source>
        <translation>屬性檔 (*.properties);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>The cluster opens in a new window. Viewing it does not change it.</source>
        <translation>叢集會在新視窗中開啟。檢視不會變更叢集。</translation>
    </message>
    <message>
        <source>client.properties, as for Kafka&apos;s tools: TLS and SASL</source>
        <translation>client.properties，格式與 Kafka 工具相同：TLS 與 SASL</translation>
    </message>
</context>
<context>
    <name>hw::ui::BrokerBar</name>
    <message>
        <source>Not available in a replay</source>
        <translation>重播中無法使用</translation>
    </message>
    <message>
        <source>Only in a simulation</source>
        <translation>僅限模擬</translation>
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
        <source>%1 % of the writes</source>
        <translation>寫入占 %1%</translation>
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
        <translation>確認後遺失 %1 則</translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) at risk</source>
        <translation>
            <numerusform>%1 則已確認的訊息有遺失風險</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) exist only on broker %2</source>
        <translation>
            <numerusform>%1 則已確認的訊息只存在於 broker %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>遺失 %1 則已確認訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 acknowledged, but on no disk</source>
        <translation>%1 則已確認的訊息不在任何磁碟上</translation>
    </message>
    <message>
        <source>%1 acknowledged, but only on broker %2</source>
        <translation>%1 則已確認的訊息只存在 broker %2 上</translation>
    </message>
    <message>
        <source>%1 acknowledged, then lost</source>
        <translation>%1 則已確認的訊息遺失</translation>
    </message>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 個分割區剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>%1 at offset %2</source>
        <translation>%1 的位移 %2</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>落後 %1 則</translation>
    </message>
    <message>
        <source>%1 being reassigned</source>
        <translation>%1 個分割區正在重新指派</translation>
    </message>
    <message>
        <source>%1 divergent</source>
        <translation>%1 則分歧</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%1，持續 %2</translation>
    </message>
    <message>
        <source>%1 has no majority</source>
        <translation>%1 連不上過半成員</translation>
    </message>
    <message>
        <source>%1 internal</source>
        <translation>%1 則內部訊息</translation>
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
        <source>%1 missing</source>
        <translation>少了 %1 則</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 則</translation>
    </message>
    <message>
        <source>%1 more acked but lost</source>
        <translation>另有 %1 則確認後遺失</translation>
    </message>
    <message>
        <source>%1 more at min ISR</source>
        <translation>另有 %1 個分割區剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>%1 more lost</source>
        <translation>再遺失 %1 則</translation>
    </message>
    <message>
        <source>%1 more offline</source>
        <translation>另有 %1 個離線</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 個分割區低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 個分割區副本不足</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1／%2</translation>
    </message>
    <message>
        <source>%1 of %2 partitions</source>
        <translation>%2 個分割區中的 %1 個</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 個分割區離線</translation>
    </message>
    <message>
        <source>%1 on broker %2</source>
        <translation>broker %2 上的 %1</translation>
    </message>
    <message>
        <source>%1 only here</source>
        <translation>%1 則只在這裡</translation>
    </message>
    <message>
        <source>%1 only on broker %2</source>
        <translation>%1 則僅在 broker %2 上</translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>%1 則重複處理</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) at risk</source>
        <translation>
            <numerusform>%1 則訊息有遺失風險</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) exist nowhere else</source>
        <translation>
            <numerusform>%1 則訊息沒有其他副本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>遺失 %1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 since %2</source>
        <translation>%1（自 %2 起）</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 則已略過</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 個分割區低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 個分割區副本不足</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 個分割區狀態未知</translation>
    </message>
    <message>
        <source>%1 unread</source>
        <translation>%1 則未讀</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 則等待中</translation>
    </message>
    <message>
        <source>%1 waiting, oldest %2 s</source>
        <translation>%1 則等待中，最久 %2 秒</translation>
    </message>
    <message>
        <source>%1 with %2 acked but lost</source>
        <translation>%1 則確認後遺失（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 being retried</source>
        <translation>%1 則正在重試（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 failed with a producer error</source>
        <translation>%1 則失敗並回報錯誤（%2）</translation>
    </message>
    <message>
        <source>%1 with %2 lost</source>
        <translation>%2 遺失 %1 則</translation>
    </message>
    <message>
        <source>%1 with %2 retried successfully</source>
        <translation>%1 則已重試成功（%2）</translation>
    </message>
    <message>
        <source>%1 writes to %2</source>
        <translation>%1 寫入 %2</translation>
    </message>
    <message>
        <source>%1% loss</source>
        <translation>丟包 %1%</translation>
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
        <translation>%1，其中 %2 則已確認</translation>
    </message>
    <message>
        <source>%1, nearly full</source>
        <translation>%1，快滿了</translation>
    </message>
    <message>
        <source>%1, static member</source>
        <translation>%1，靜態成員</translation>
    </message>
    <message>
        <source>%1, still in the ISR: no running leader to remove it</source>
        <translation>%1，仍在 ISR 中：沒有運作中的 Leader 可將它移出</translation>
    </message>
    <message>
        <source>%1. Differs from the other run: %2</source>
        <translation>%1。與另一次執行不同：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: %2 in this run, %3 in the other run</source>
        <translation>%1：這次執行為 %2，另一次執行為 %3</translation>
    </message>
    <message>
        <source>%1: from broker %2 to broker %3</source>
        <translation>%1：從 broker %2 移到 broker %3</translation>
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
        <translation>%1：下次抓取時截斷</translation>
    </message>
    <message>
        <source>%1: truncated when it returns</source>
        <translation>%1：恢復後截斷</translation>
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
        <source>%n broker(s) unavailable</source>
        <translation>
            <numerusform>%n 個 broker 無法使用</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n divergent record(s)</source>
        <translation>
            <numerusform>%n 則分歧的訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s)</source>
        <translation>
            <numerusform>%n 個鍵</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s)</source>
        <translation>
            <numerusform>%n 個 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 個 Leader 無法連線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more consumer(s)</source>
        <translation>
            <numerusform>另有 %n 個消費者</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group(s)</source>
        <translation>
            <numerusform>另有 %n 個群組</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>另有 %n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>再有 %n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n 個分割區低於最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) above the high watermark</source>
        <translation>
            <numerusform>%n 則訊息高於高水位</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) acquired</source>
        <translation>
            <numerusform>已取得 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) behind</source>
        <translation>
            <numerusform>落後 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) not fetched</source>
        <translation>
            <numerusform>%n 則訊息尚未抓取</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) only on broker %1</source>
        <translation>
            <numerusform>%n 則訊息僅在 broker %1 上</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) read</source>
        <translation>
            <numerusform>已讀取 %n 則</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) unread</source>
        <translation>
            <numerusform>%n 則訊息未讀</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) wait</source>
        <translation>
            <numerusform>%n 則訊息等待中</numerusform>
        </translation>
    </message>
    <message>
        <source>A Kafka server. It stores replicas of partitions.</source>
        <translation>一台 Kafka 伺服器，負責儲存分割區的副本。</translation>
    </message>
    <message>
        <source>A client that reads committed records.</source>
        <translation>讀取已提交訊息的用戶端。</translation>
    </message>
    <message>
        <source>A client that writes records to the leaders of their partitions.</source>
        <translation>把訊息寫入所屬分割區 Leader 的用戶端。</translation>
    </message>
    <message>
        <source>A consumer never reads past the high watermark.</source>
        <translation>消費者只能讀取高水位之前的訊息。</translation>
    </message>
    <message>
        <source>A delay that is added to the fetches of this broker&apos;s followers.</source>
        <translation>這個 broker 上的 Follower 每次抓取訊息時，額外等待的時間。</translation>
    </message>
    <message>
        <source>A named stream of records, split into partitions.</source>
        <translation>有名稱的訊息串流，分成數個分割區。</translation>
    </message>
    <message>
        <source>A new key for each record</source>
        <translation>每則訊息用新的鍵</translation>
    </message>
    <message>
        <source>A newer record has the same key. Compaction keeps only the newest record of each key and does not change offsets.</source>
        <translation>已有相同鍵的較新訊息。壓縮只保留每個鍵最新的訊息，不會改變位移。</translation>
    </message>
    <message>
        <source>A paused process cannot handle a stop signal. Kill it, or resume it first.</source>
        <translation>凍結的行程無法處理停止訊號。請強制終止它，或先解凍。</translation>
    </message>
    <message>
        <source>A replica that fetches the leader&apos;s records, so that it can replace the leader.</source>
        <translation>向 Leader 抓取訊息的副本，以便在需要時接替 Leader。</translation>
    </message>
    <message>
        <source>A replication throttle limits how fast this replica catches up.</source>
        <translation>複寫限速限制了這個副本追趕的速度。</translation>
    </message>
    <message>
        <source>A request or response without records, at its place on its path. Pause to inspect or drop it.</source>
        <translation>不含訊息的請求或回應，畫在它目前於路徑上的位置。暫停後可以檢視或丟棄它。</translation>
    </message>
    <message>
        <source>A retry wrote this record a second time.</source>
        <translation>重試讓這則訊息被寫入第二次。</translation>
    </message>
    <message>
        <source>A retry wrote this record after records that were sent later.</source>
        <translation>重試讓這則訊息排到了較晚送出的訊息後面。</translation>
    </message>
    <message>
        <source>A static member that restarts within its session gets its partitions back without a rebalance.</source>
        <translation>靜態成員若在工作階段內重新啟動，不需重新平衡就能取回分割區。</translation>
    </message>
    <message>
        <source>A successful produce response: the records are written as the producer&apos;s acks setting requires.</source>
        <translation>寫入成功的回應：訊息已依生產者的 acks 設定寫入。</translation>
    </message>
    <message>
        <source>A transaction has been open since offset %1, the last stable offset (LSO). Consumers with isolation.level=read_committed read only below that offset.</source>
        <translation>從位移 %1（最後穩定位移，LSO）起有進行中的交易。isolation.level=read_committed 的消費者只能讀取該位移之前的訊息。</translation>
    </message>
    <message>
        <source>Abort the transaction</source>
        <translation>中止交易</translation>
    </message>
    <message>
        <source>Above the HW</source>
        <translation>高於高水位</translation>
    </message>
    <message>
        <source>Above the high watermark (HW): %1. Consumers cannot read them now.</source>
        <translation>有 %1 則訊息高於高水位（HW），消費者目前無法讀取。</translation>
    </message>
    <message>
        <source>Above the mark (%1, replica.lag.time.max.ms), its followers leave the ISR. They can from half of that, because catching up takes two fetches.</source>
        <translation>延遲超過刻度（%1，replica.lag.time.max.ms）時，這個 broker 上的 Follower 會離開 ISR。追上 Leader 需要抓取兩次，因此延遲達到一半就可能離開。</translation>
    </message>
    <message>
        <source>Acked</source>
        <translation>已確認</translation>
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
        <source>Acked in %1</source>
        <translation>確認耗時 %1</translation>
    </message>
    <message>
        <source>Acked, not committed</source>
        <translation>已確認，未提交</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>Add a broker</source>
        <translation>新增 broker</translation>
    </message>
    <message>
        <source>Add a partition</source>
        <translation>增加一個分割區</translation>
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
        <translation>這個 broker 的每次副本抓取都會加上這段延遲。</translation>
    </message>
    <message>
        <source>After processing (at least once)</source>
        <translation>處理之後（至少一次）</translation>
    </message>
    <message>
        <source>All brokers</source>
        <translation>所有 broker</translation>
    </message>
    <message>
        <source>All brokers are up and there are no faults.</source>
        <translation>所有 broker 都在運作，也沒有故障。</translation>
    </message>
    <message>
        <source>All partitions</source>
        <translation>所有分割區</translation>
    </message>
    <message>
        <source>All partitions: %1</source>
        <translation>所有分割區：%1</translation>
    </message>
    <message>
        <source>An error response. Hover over it to see the error.</source>
        <translation>錯誤回應。將游標移到上面可查看錯誤。</translation>
    </message>
    <message>
        <source>An ordered log of records. Each record has a number, its offset.</source>
        <translation>有順序的訊息日誌。每則訊息都有編號，也就是它的位移。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection.</source>
        <translation>%1 時，%2 偵測到連線中斷。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It reconnects and resends after retry.backoff.ms.</source>
        <translation>%1 時，%2 偵測到連線中斷。它會重新連線，並在 retry.backoff.ms 後重送。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It reconnects and retries the request after retry.backoff.ms.</source>
        <translation>%1 時，%2 偵測到連線中斷。它會重新連線，並在 retry.backoff.ms 後重試請求。</translation>
    </message>
    <message>
        <source>At %1, %2 detects the lost connection. It retries the fetch after replica.fetch.backoff.ms.</source>
        <translation>%1 時，%2 偵測到連線中斷，並在 replica.fetch.backoff.ms 後重試抓取。</translation>
    </message>
    <message>
        <source>Back to all partitions</source>
        <translation>回到所有分割區</translation>
    </message>
    <message>
        <source>Becomes leader in %1</source>
        <translation>%1後成為 Leader</translation>
    </message>
    <message>
        <source>Before Kafka 0.9, a follower left the ISR if it was more records behind than this.</source>
        <translation>在 Kafka 0.9 之前，Follower 落後的訊息數超過這個上限就會離開 ISR。</translation>
    </message>
    <message>
        <source>Before processing (at most once)</source>
        <translation>處理之前（至多一次）</translation>
    </message>
    <message>
        <source>Being removed</source>
        <translation>移除中</translation>
    </message>
    <message>
        <source>Blocked by a cut link.</source>
        <translation>因鏈路切斷而受阻。</translation>
    </message>
    <message>
        <source>Bring all back</source>
        <translation>全部恢復</translation>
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
        <translation>broker %1 載入中</translation>
    </message>
    <message>
        <source>Broker %1, %2, leader replicas: %3 of %4</source>
        <translation>Broker %1，%2，%4 個副本中有 %3 個是 Leader</translation>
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
        <translation>依目前狀態計算。指向另一個 broker 可查看失去它的影響。</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重新指派</translation>
    </message>
    <message>
        <source>Click for the rack&apos;s actions and links.</source>
        <translation>按一下可顯示機架的操作和鏈路。</translation>
    </message>
    <message>
        <source>Click to see the records. Drag to another broker to reassign this replica.</source>
        <translation>按一下可查看訊息。拖曳到另一個 broker 可重新指派這個副本。</translation>
    </message>
    <message>
        <source>Click to show these records.</source>
        <translation>按一下以顯示這些訊息。</translation>
    </message>
    <message>
        <source>Click to stop ZooKeeper or kill the controller.</source>
        <translation>按一下可停止 ZooKeeper 或強制終止控制器。</translation>
    </message>
    <message>
        <source>Click to stop, kill or pause this controller.</source>
        <translation>按一下可停止、強制終止或凍結這個控制器。</translation>
    </message>
    <message>
        <source>Clients write only to the leader. Records wait here, with the reason, while it cannot acknowledge them.</source>
        <translation>用戶端只寫入 Leader。Leader 無法確認時，訊息在這裡等待，並顯示原因。</translation>
    </message>
    <message>
        <source>Commit offsets</source>
        <translation>提交位移</translation>
    </message>
    <message>
        <source>Commit the transaction</source>
        <translation>提交交易</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Committed records that the group has not processed. For a real client, they count from its committed offset.</source>
        <translation>群組尚未處理的已提交訊息。真實用戶端從它已提交的位移起算。</translation>
    </message>
    <message>
        <source>Committed: consumers can read</source>
        <translation>已提交：消費者可讀取</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比較設定</translation>
    </message>
    <message>
        <source>Connection lost</source>
        <translation>連線中斷</translation>
    </message>
    <message>
        <source>Consumer %1</source>
        <translation>消費者 %1</translation>
    </message>
    <message numerus="yes">
        <source>Consumer %1 processes %n record(s) per second</source>
        <translation>
            <numerusform>消費者 %1 每秒處理 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>Consumer %1 reads at full speed</source>
        <translation>消費者 %1 全速讀取</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>消費者群組</translation>
    </message>
    <message>
        <source>Consumer protocol (KIP-848)</source>
        <translation>Consumer 協定（KIP-848）</translation>
    </message>
    <message>
        <source>Consumers cannot read the record now. A new leader starts from the high watermark that it last fetched, so the former leader may have committed the record.</source>
        <translation>消費者目前無法讀取這則訊息。新 Leader 從它最後抓取到的高水位開始，因此前任 Leader 可能已經提交了這則訊息。</translation>
    </message>
    <message>
        <source>Consumers that divide the partitions of their topics among themselves.</source>
        <translation>彼此分攤主題各分割區的一組消費者。</translation>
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
        <translation>控制器的訊息</translation>
    </message>
    <message>
        <source>Controller notices in</source>
        <translation>距控制器察覺還有</translation>
    </message>
    <message>
        <source>Controller notices in %1</source>
        <translation>距控制器察覺還有 %1</translation>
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
        <translation>協作式重新平衡</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>協調器</translation>
    </message>
    <message>
        <source>Coordinator of group %1</source>
        <translation>群組 %1 的協調器</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>已複製：%1</translation>
    </message>
    <message>
        <source>Copy the equivalent Kafka command</source>
        <translation>複製對應的 Kafka 命令</translation>
    </message>
    <message>
        <source>Copy to broker %1: %2 of %3 records</source>
        <translation>複製到 broker %1：共 %3 則訊息，已完成 %2 則</translation>
    </message>
    <message>
        <source>Copying</source>
        <translation>複製中</translation>
    </message>
    <message>
        <source>Create a topic</source>
        <translation>建立主題</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切斷</translation>
    </message>
    <message>
        <source>Cut link in one direction</source>
        <translation>單向切斷鏈路</translation>
    </message>
    <message>
        <source>Cut the link</source>
        <translation>切斷鏈路</translation>
    </message>
    <message>
        <source>Cuts every link to the outside. The rack&apos;s processes keep running.</source>
        <translation>切斷所有對外鏈路。機架裡的行程繼續運作。</translation>
    </message>
    <message>
        <source>Dead leader</source>
        <translation>Leader 失效</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延遲</translation>
    </message>
    <message>
        <source>Delay by %1</source>
        <translation>延遲 %1</translation>
    </message>
    <message>
        <source>Delay by 1 s</source>
        <translation>延遲 1 秒</translation>
    </message>
    <message>
        <source>Delay of %1</source>
        <translation>延遲 %1</translation>
    </message>
    <message>
        <source>Delay the link to</source>
        <translation>延遲鏈路</translation>
    </message>
    <message>
        <source>Delayed</source>
        <translation>讀取延遲</translation>
    </message>
    <message>
        <source>Delete the topic</source>
        <translation>刪除主題</translation>
    </message>
    <message>
        <source>Differs from the other run:</source>
        <translation>與另一次執行不同：</translation>
    </message>
    <message>
        <source>Disable unclean leader election</source>
        <translation>關閉 Unclean 選舉</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>中斷連線</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁碟</translation>
    </message>
    <message>
        <source>Disk offline</source>
        <translation>磁碟離線</translation>
    </message>
    <message>
        <source>Double-click to show the packet&apos;s fields. Right-click to delay or drop it.</source>
        <translation>按兩下可顯示封包的欄位。按右鍵可延遲或丟棄封包。</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>停機</translation>
    </message>
    <message>
        <source>Drop below min ISR</source>
        <translation>降到最小 ISR 之下</translation>
    </message>
    <message>
        <source>Drop below min ISR with SIGKILL (delayed detection)</source>
        <translation>以 SIGKILL 降到最小 ISR 以下（較晚偵測到）</translation>
    </message>
    <message>
        <source>Drop this packet (breaks the connection)</source>
        <translation>丟棄這個封包（連線會中斷）</translation>
    </message>
    <message>
        <source>ELR</source>
        <translation>ELR</translation>
    </message>
    <message>
        <source>Each broker has a ZooKeeper session. The first broker to create /controller becomes the controller. If it fails, another broker can take over only after its session expires. No leaders are elected until the new controller has loaded the state of all partitions.</source>
        <translation>每個 broker 都有一個 ZooKeeper 工作階段。最先建立 /controller 的 broker 成為控制器。控制器故障後，要等它的工作階段過期，其他 broker 才能接手。新控制器載入所有分割區的狀態之前，不會選舉 Leader。</translation>
    </message>
    <message>
        <source>Each new leader starts a new epoch. A dotted line marks its first record.</source>
        <translation>每個新 Leader 都會開始新的 epoch。點線標出它的第一則訊息。</translation>
    </message>
    <message numerus="yes">
        <source>Each record takes %1. A poll returns at most %n record(s).</source>
        <translation>
            <numerusform>每則訊息需時 %1。每次 poll 最多傳回 %n 則訊息。</numerusform>
        </translation>
    </message>
    <message>
        <source>Eager rebalancing</source>
        <translation>Eager 重新平衡</translation>
    </message>
    <message>
        <source>Elect preferred leaders of all partitions</source>
        <translation>為所有分割區選出偏好 Leader</translation>
    </message>
    <message>
        <source>Elect the preferred leader</source>
        <translation>選出偏好 Leader</translation>
    </message>
    <message>
        <source>Electing</source>
        <translation>選舉中</translation>
    </message>
    <message>
        <source>Electing a controller: no metadata changes</source>
        <translation>正在選舉控制器：無法變更中繼資料</translation>
    </message>
    <message>
        <source>Eligible leader replicas: replicas that left the ISR while it was below min ISR. They have every committed record, so they can be elected without data loss.</source>
        <translation>合格 Leader 副本：在 ISR 低於最小 ISR 時離開的副本。它們擁有所有已提交的訊息，當選 Leader 也不會遺失資料。</translation>
    </message>
    <message>
        <source>Enable unclean leader election</source>
        <translation>開啟 Unclean 選舉</translation>
    </message>
    <message>
        <source>Equivalent to kill -9. The controller detects the failure after the session timeout.</source>
        <translation>等同 kill -9。控制器要等到工作階段逾時才會偵測到故障。</translation>
    </message>
    <message>
        <source>Every broker already has a replica of this partition.</source>
        <translation>每個 broker 都已有這個分割區的副本。</translation>
    </message>
    <message>
        <source>Every broker and controller in this rack is running.</source>
        <translation>這個機架裡的 broker 和控制器都在運作。</translation>
    </message>
    <message>
        <source>Every in-sync replica has the record, so consumers can read it.</source>
        <translation>每個同步副本都有這則訊息，因此消費者可以讀取。</translation>
    </message>
    <message>
        <source>Explain last error</source>
        <translation>說明最近的錯誤</translation>
    </message>
    <message>
        <source>Explain the duplicates</source>
        <translation>說明訊息重複的原因</translation>
    </message>
    <message>
        <source>Explain the lost records</source>
        <translation>說明訊息遺失的原因</translation>
    </message>
    <message>
        <source>Explain the wait</source>
        <translation>說明等待的原因</translation>
    </message>
    <message>
        <source>Fail a disk</source>
        <translation>讓磁碟故障</translation>
    </message>
    <message>
        <source>Fail after writing (REQUEST_TIMED_OUT)</source>
        <translation>寫入後才失敗（REQUEST_TIMED_OUT）</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失敗但已寫入</translation>
    </message>
    <message>
        <source>Fast</source>
        <translation>全速</translation>
    </message>
    <message>
        <source>Fenced</source>
        <translation>已隔離</translation>
    </message>
    <message>
        <source>Fenced, out of the ISR</source>
        <translation>已隔離，不在 ISR</translation>
    </message>
    <message>
        <source>Fetch (consumer)</source>
        <translation>抓取（消費者）</translation>
    </message>
    <message>
        <source>Fetch (follower)</source>
        <translation>抓取（Follower）</translation>
    </message>
    <message>
        <source>Fetch response</source>
        <translation>抓取回應</translation>
    </message>
    <message>
        <source>Fetch response (consumer)</source>
        <translation>抓取回應（消費者）</translation>
    </message>
    <message>
        <source>Fetches slowly</source>
        <translation>抓取緩慢</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Follows the record to the consumer, step by step.</source>
        <translation>一步步跟著訊息走到消費者。</translation>
    </message>
    <message>
        <source>Freeze the fetcher</source>
        <translation>凍結抓取</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>抓取凍結</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>群組</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>群組 %1</translation>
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
        <source>HW %1 (last checkpoint)</source>
        <translation>HW %1（最後的檢查點）</translation>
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
        <source>Heartbeats of broker %1</source>
        <translation>Broker %1 的心跳</translation>
    </message>
    <message>
        <source>High watermark %1, last known to the new leader</source>
        <translation>高水位 %1（新 Leader 最後得知的值）</translation>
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
        <translation>ISR（broker 編號）</translation>
    </message>
    <message>
        <source>ISR (in-sync replicas)</source>
        <translation>ISR（同步副本集）</translation>
    </message>
    <message>
        <source>ISR has %1, needs %2</source>
        <translation>ISR 有 %1 個，需 %2 個</translation>
    </message>
    <message>
        <source>ISR: broker</source>
        <translation>ISR：broker</translation>
    </message>
    <message>
        <source>Idempotence</source>
        <translation>冪等性</translation>
    </message>
    <message>
        <source>If broker %1 died</source>
        <translation>若 broker %1 故障</translation>
    </message>
    <message>
        <source>If broker %1 died now</source>
        <translation>若 broker %1 現在故障</translation>
    </message>
    <message>
        <source>If no in-sync replica is running, an out-of-sync replica may be elected. That loses records.</source>
        <translation>同步副本都停止運作時，允許未同步的副本當選 Leader。這會遺失訊息。</translation>
    </message>
    <message>
        <source>If the operation stops</source>
        <translation>假設操作停止</translation>
    </message>
    <message numerus="yes">
        <source>If this leader died now, %n record(s) would be lost.</source>
        <translation>
            <numerusform>若此 Leader 現在故障，將遺失 %n 則訊息。</numerusform>
        </translation>
    </message>
    <message>
        <source>If this leader died now, the partition would go offline: %1.</source>
        <translation>若這個 Leader 現在故障，分割區將離線：%1。</translation>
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
        <translation>有 %1 則訊息已寫入 Leader 的日誌，但生產者尚未收到確認。</translation>
    </message>
    <message>
        <source>In-sync replicas: the leader and the followers that keep up with it. A follower is removed if it does not catch up within replica.lag.time.max.ms.</source>
        <translation>同步副本集：Leader 和跟得上它的 Follower。未在 replica.lag.time.max.ms 內追上的 Follower 會被移出。</translation>
    </message>
    <message numerus="yes">
        <source>Inject a fault into the next %n request(s)</source>
        <translation>
            <numerusform>對接下來的 %n 個請求注入故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Injected fault: %1</source>
        <translation>注入的故障：%1</translation>
    </message>
    <message>
        <source>Isolate</source>
        <translation>斷網</translation>
    </message>
    <message>
        <source>Isolate (cut all of its links)</source>
        <translation>斷網（切斷它的所有鏈路）</translation>
    </message>
    <message>
        <source>Isolate rack %1</source>
        <translation>讓機架 %1 斷網</translation>
    </message>
    <message>
        <source>Isolate the rack</source>
        <translation>讓機架斷網</translation>
    </message>
    <message>
        <source>It then elects new leaders from the ISRs.</source>
        <translation>接著，控制器從各分割區的 ISR 選出新的 Leader。</translation>
    </message>
    <message>
        <source>Its previous process still owns %1</source>
        <translation>前一個行程仍持有：%1</translation>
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
        <source>Kafka waits for it, and then elects the last known leader</source>
        <translation>Kafka 等它回來，再選出最後已知的 Leader</translation>
    </message>
    <message>
        <source>Keeps its partitions for %1 s</source>
        <translation>分割區再保留 %1 秒</translation>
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
        <source>Kill (SIGKILL)</source>
        <translation>強制終止（SIGKILL）</translation>
    </message>
    <message>
        <source>Kill (detected after the session timeout)</source>
        <translation>強制終止（工作階段逾時後才會偵測到）</translation>
    </message>
    <message>
        <source>Kill broker %1</source>
        <translation>強制終止 broker %1</translation>
    </message>
    <message>
        <source>Kill consumer %1</source>
        <translation>強制終止消費者 %1</translation>
    </message>
    <message>
        <source>Kill rack %1</source>
        <translation>強制終止機架 %1</translation>
    </message>
    <message>
        <source>Kill the controller (broker %1)</source>
        <translation>強制終止控制器（broker %1）</translation>
    </message>
    <message>
        <source>Kill the leader now</source>
        <translation>立即強制終止 Leader</translation>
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
        <translation>抓取延遲</translation>
    </message>
    <message>
        <source>Lag is the high watermark minus the position, which is the next record to process. kafka-consumer-groups.sh measures from the group offset, which changes only with a commit.</source>
        <translation>落後量等於高水位減去讀取位置（下一則要處理的訊息）。kafka-consumer-groups.sh 則從群組位移算起，而群組位移只在提交時改變。</translation>
    </message>
    <message>
        <source>Lag: %1</source>
        <translation>落後量：%1</translation>
    </message>
    <message>
        <source>Lag: fetching %1 new</source>
        <translation>正在抓取 %1 則新訊息</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>落後中</translation>
    </message>
    <message>
        <source>Lagging, in ISR</source>
        <translation>落後，仍在 ISR</translation>
    </message>
    <message>
        <source>Lagging, still in the ISR</source>
        <translation>落後，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Last ack %1 s ago</source>
        <translation>上次確認在 %1 秒前</translation>
    </message>
    <message>
        <source>Last known high watermark %1</source>
        <translation>最後已知的高水位 %1</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延遲</translation>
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
        <source>Leader in %1</source>
        <translation>%1後當選</translation>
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
        <source>Leader: broker %1.</source>
        <translation>Leader：broker %1。</translation>
    </message>
    <message>
        <source>Leaves in %1</source>
        <translation>%1後離開</translation>
    </message>
    <message>
        <source>Leaves the ISR in %1</source>
        <translation>%1後離開 ISR</translation>
    </message>
    <message>
        <source>Left the ISR</source>
        <translation>已離開 ISR</translation>
    </message>
    <message>
        <source>Limit: %1 behind</source>
        <translation>上限：落後 %1 則</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>鏈路 %1 – %2</translation>
    </message>
    <message>
        <source>Link between racks %1 and %2: %3</source>
        <translation>機架 %1 和 %2 之間的鏈路：%3</translation>
    </message>
    <message>
        <source>Link to rack %1</source>
        <translation>通往機架 %1 的鏈路</translation>
    </message>
    <message>
        <source>Link to the leader</source>
        <translation>與 Leader 的鏈路</translation>
    </message>
    <message>
        <source>Log directory %1: %2</source>
        <translation>日誌目錄 %1：%2</translation>
    </message>
    <message>
        <source>Log directory offline</source>
        <translation>日誌目錄離線</translation>
    </message>
    <message>
        <source>Log start offset %1</source>
        <translation>日誌起始位移 %1</translation>
    </message>
    <message>
        <source>Lost connection</source>
        <translation>連線中斷</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>曾遺失訊息</translation>
    </message>
    <message>
        <source>Lost with its disk, or with a new leader</source>
        <translation>磁碟損毀或更換 Leader 時就會遺失</translation>
    </message>
    <message>
        <source>Lost: the new leader does not have them</source>
        <translation>已遺失：新 Leader 沒有這些訊息</translation>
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
        <source>Metadata is frozen</source>
        <translation>無法變更中繼資料</translation>
    </message>
    <message>
        <source>Move this replica to</source>
        <translation>把這個副本搬到</translation>
    </message>
    <message>
        <source>New controller (broker %1) is loading partition state</source>
        <translation>新控制器（broker %1）正在載入分割區狀態</translation>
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
        <translation>即將接任</translation>
    </message>
    <message>
        <source>Next leader</source>
        <translation>下任 Leader</translation>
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
        <translation>不等確認</translation>
    </message>
    <message>
        <source>No acks requested</source>
        <translation>不等待確認</translation>
    </message>
    <message>
        <source>No broker or controller in this rack is running.</source>
        <translation>這個機架裡沒有運作中的 broker 或控制器。</translation>
    </message>
    <message>
        <source>No consumers</source>
        <translation>沒有消費者</translation>
    </message>
    <message>
        <source>No controller</source>
        <translation>沒有控制器</translation>
    </message>
    <message>
        <source>No controller quorum: no new leaders, ISR changes or new topics</source>
        <translation>控制器未過半數：無法選舉 Leader、變更 ISR 或建立主題</translation>
    </message>
    <message>
        <source>No controller: leader elections wait until a broker takes over</source>
        <translation>沒有控制器：在 broker 接手之前無法選舉 Leader</translation>
    </message>
    <message>
        <source>No delay</source>
        <translation>無延遲</translation>
    </message>
    <message>
        <source>No group</source>
        <translation>沒有群組</translation>
    </message>
    <message>
        <source>No heartbeat</source>
        <translation>沒有心跳</translation>
    </message>
    <message>
        <source>No key</source>
        <translation>不用鍵</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>沒有 Leader</translation>
    </message>
    <message>
        <source>No leader elections, ISR changes or session expiry</source>
        <translation>不會選舉 Leader、變更 ISR，工作階段也不會過期</translation>
    </message>
    <message>
        <source>No leader.</source>
        <translation>沒有 Leader。</translation>
    </message>
    <message>
        <source>No link has a fault.</source>
        <translation>所有鏈路都正常。</translation>
    </message>
    <message>
        <source>No live replica is available for election.</source>
        <translation>沒有存活的副本可供選舉。</translation>
    </message>
    <message>
        <source>No producer</source>
        <translation>沒有生產者</translation>
    </message>
    <message>
        <source>No quorum: metadata is frozen</source>
        <translation>未過半數：無法變更中繼資料</translation>
    </message>
    <message>
        <source>No transaction is open.</source>
        <translation>沒有進行中的交易。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>無</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>無法確定是否已提交</translation>
    </message>
    <message>
        <source>Not known yet</source>
        <translation>尚未得知</translation>
    </message>
    <message numerus="yes">
        <source>Nothing lost: %n record(s) sent again</source>
        <translation>
            <numerusform>沒有遺失：已重送 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing new to read on %1: the high watermark is stalled</source>
        <translation>%1 沒有新訊息可讀：高水位停滯</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>Offline, in ISR</source>
        <translation>離線，在 ISR 中</translation>
    </message>
    <message>
        <source>Offline, in the ELR</source>
        <translation>離線，在 ELR 中</translation>
    </message>
    <message>
        <source>Offline, still in the ISR</source>
        <translation>離線，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Offsets %1 to %2</source>
        <translation>位移 %1 到 %2</translation>
    </message>
    <message>
        <source>Old leader</source>
        <translation>舊 Leader</translation>
    </message>
    <message>
        <source>On one broker only</source>
        <translation>只在一個 broker 上</translation>
    </message>
    <message>
        <source>On one broker only: %1. They are lost if another replica becomes the leader.</source>
        <translation>有 %1 則訊息只在一個 broker 上。若其他副本成為 Leader，它們就會遺失。</translation>
    </message>
    <message>
        <source>One more failure loses the quorum</source>
        <translation>再故障一個就不足半數</translation>
    </message>
    <message>
        <source>One more failure stops all metadata changes</source>
        <translation>再有一個故障，就無法變更中繼資料</translation>
    </message>
    <message>
        <source>One replica</source>
        <translation>僅一個副本</translation>
    </message>
    <message>
        <source>One share group member is processing the record. No other member receives it until that member responds or the acquisition lock expires.</source>
        <translation>共享群組的一個成員正在處理這則訊息。在該成員回應或鎖定到期之前，不會交付給其他成員。</translation>
    </message>
    <message>
        <source>Other records now have these offsets</source>
        <translation>這些位移現在是其他訊息</translation>
    </message>
    <message>
        <source>Out of ISR</source>
        <translation>不在 ISR</translation>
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
        <source>Packet loss</source>
        <translation>丟包</translation>
    </message>
    <message>
        <source>Pause broker %1 (SIGSTOP)</source>
        <translation>凍結 broker %1（SIGSTOP）</translation>
    </message>
    <message>
        <source>Pause the controller (broker %1)</source>
        <translation>凍結控制器（broker %1）</translation>
    </message>
    <message>
        <source>Pause the process (SIGSTOP)</source>
        <translation>凍結行程（SIGSTOP）</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已凍結</translation>
    </message>
    <message>
        <source>Poison record</source>
        <translation>毒訊息</translation>
    </message>
    <message>
        <source>Poll interval exceeded</source>
        <translation>已超過 poll 間隔</translation>
    </message>
    <message>
        <source>Poll timeout</source>
        <translation>poll 逾時</translation>
    </message>
    <message>
        <source>Power loss: kill and lose the last 3 unflushed records of each log</source>
        <translation>斷電：強制終止，並遺失每份日誌最後 3 則未刷入磁碟的訊息</translation>
    </message>
    <message>
        <source>Preferred leader: broker %1.</source>
        <translation>偏好 Leader：broker %1。</translation>
    </message>
    <message>
        <source>Processing time per record</source>
        <translation>每則訊息的處理時間</translation>
    </message>
    <message>
        <source>Produce</source>
        <translation>送出（Produce）</translation>
    </message>
    <message>
        <source>Produce response</source>
        <translation>Produce 回應</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Producer %1</source>
        <translation>生產者 %1</translation>
    </message>
    <message>
        <source>Quorum at risk</source>
        <translation>無法再容忍故障</translation>
    </message>
    <message>
        <source>RF</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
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
        <source>Read by %1</source>
        <translation>%1 已讀取</translation>
    </message>
    <message>
        <source>Reassign its replicas first.</source>
        <translation>請先重新指派它的副本。</translation>
    </message>
    <message>
        <source>Reassigns every partition. New replicas go to other racks first, and copy the leader&apos;s log.</source>
        <translation>重新指派每個分割區。新副本優先放到其他機架，並複製 Leader 的日誌。</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>恢復連線</translation>
    </message>
    <message>
        <source>Reconnect rack %1</source>
        <translation>恢復機架 %1 的連線</translation>
    </message>
    <message>
        <source>Reconnect the rack</source>
        <translation>恢復機架的連線</translation>
    </message>
    <message>
        <source>Records above the high watermark: %1</source>
        <translation>高水位之上的訊息：%1 則</translation>
    </message>
    <message>
        <source>Records below the high watermark are committed: every in-sync replica has them. Consumers read only these records.</source>
        <translation>高水位之前的訊息已提交：每個同步副本都有這些訊息。消費者只能讀取這些訊息。</translation>
    </message>
    <message>
        <source>Records that are not in the leader&apos;s log. They are truncated when this replica follows the leader again.</source>
        <translation>不在 Leader 日誌中的訊息。這個副本再次跟隨 Leader 時，會截斷這些訊息。</translation>
    </message>
    <message>
        <source>Records that the producer holds for this partition until they are acknowledged.</source>
        <translation>生產者為這個分割區保留、尚未獲得確認的訊息。</translation>
    </message>
    <message>
        <source>Records that the producer takes for written, and that the leader does not have.</source>
        <translation>生產者認為已寫入，但 Leader 沒有的訊息。</translation>
    </message>
    <message>
        <source>Records with the same key go to the same partition, until partitions are added.</source>
        <translation>鍵相同的訊息會進入同一個分割區，直到分割區增加為止。</translation>
    </message>
    <message>
        <source>Remove an injected fault</source>
        <translation>移除注入的故障</translation>
    </message>
    <message>
        <source>Remove from the cluster</source>
        <translation>從叢集移除</translation>
    </message>
    <message>
        <source>Remove from the voters</source>
        <translation>從投票者中移除</translation>
    </message>
    <message>
        <source>Remove this broker</source>
        <translation>移除這個 broker</translation>
    </message>
    <message>
        <source>Removes the cuts, and keeps the delays.</source>
        <translation>恢復被切斷的鏈路，並保留延遲。</translation>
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
        <translation>副本：%1。ISR 成員：%2。</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>Replication lag of broker %1</source>
        <translation>broker %1 的抓取延遲</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重新啟動</translation>
    </message>
    <message>
        <source>Restart the producer</source>
        <translation>重新啟動生產者</translation>
    </message>
    <message>
        <source>Restart with</source>
        <translation>以指定協定重新啟動</translation>
    </message>
    <message>
        <source>Restore the link</source>
        <translation>恢復鏈路</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>解凍</translation>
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
        <source>Retention risk</source>
        <translation>有過期風險</translation>
    </message>
    <message>
        <source>Retention will overtake it</source>
        <translation>訊息將在讀取前過期</translation>
    </message>
    <message>
        <source>Right-click to add delay or packet loss, or to cut the link.</source>
        <translation>按右鍵可加入延遲、丟包或切斷鏈路。</translation>
    </message>
    <message>
        <source>Run an unclean election (may lose records)</source>
        <translation>執行 Unclean 選舉（可能遺失訊息）</translation>
    </message>
    <message>
        <source>Run until it arrives</source>
        <translation>執行到封包抵達</translation>
    </message>
    <message>
        <source>Running, but fenced</source>
        <translation>運作中，但已隔離</translation>
    </message>
    <message>
        <source>Scroll the brokers</source>
        <translation>捲動 Broker</translation>
    </message>
    <message>
        <source>Scroll the partitions</source>
        <translation>捲動分割區</translation>
    </message>
    <message>
        <source>Scroll the records</source>
        <translation>捲動訊息</translation>
    </message>
    <message>
        <source>Send a record…</source>
        <translation>送出一則訊息…</translation>
    </message>
    <message>
        <source>Send and trace one record</source>
        <translation>送出並追蹤一則訊息</translation>
    </message>
    <message>
        <source>Send one</source>
        <translation>送出一則</translation>
    </message>
    <message>
        <source>Send one record with %1</source>
        <translation>用 %1 送出一則訊息</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>Sent again to the new leader</source>
        <translation>已重送給新的 Leader</translation>
    </message>
    <message>
        <source>Sent, not acked</source>
        <translation>已送出，未確認</translation>
    </message>
    <message>
        <source>Session ends in %1 s</source>
        <translation>工作階段 %1 秒後結束</translation>
    </message>
    <message>
        <source>Session lasts through the rebalance</source>
        <translation>工作階段持續到重新平衡結束</translation>
    </message>
    <message>
        <source>Share group %1: start offset %2</source>
        <translation>共享群組 %1：起始位移 %2</translation>
    </message>
    <message>
        <source>Share group member. Each record is delivered to one member, which locks it while processing it.</source>
        <translation>共享群組的成員。每則訊息交付給一個成員，處理期間由該成員鎖定。</translation>
    </message>
    <message>
        <source>Shares a connection with %1</source>
        <translation>與 %1 共用連線</translation>
    </message>
    <message>
        <source>Show fields</source>
        <translation>顯示欄位</translation>
    </message>
    <message>
        <source>Show the records of %1</source>
        <translation>顯示 %1 的訊息</translation>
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
        <source>Slow down the fetcher</source>
        <translation>放慢抓取</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>最慢</translation>
    </message>
    <message>
        <source>Slowest record</source>
        <translation>最慢的訊息</translation>
    </message>
    <message>
        <source>Stale</source>
        <translation>過時</translation>
    </message>
    <message>
        <source>Stale leader</source>
        <translation>過時的 Leader</translation>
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
        <source>Start another consumer</source>
        <translation>再啟動一個消費者</translation>
    </message>
    <message>
        <source>Start another consumer in this group</source>
        <translation>在這個群組再啟動一個消費者</translation>
    </message>
    <message>
        <source>Start another consumer with</source>
        <translation>以指定協定再啟動一個消費者</translation>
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
        <source>Start consumer %1</source>
        <translation>啟動消費者 %1</translation>
    </message>
    <message>
        <source>Start over with 3 controllers that can fail</source>
        <translation>以 3 個可故障的控制器重新開始</translation>
    </message>
    <message>
        <source>Start rack %1</source>
        <translation>啟動機架 %1</translation>
    </message>
    <message>
        <source>Start the rack</source>
        <translation>啟動整個機架</translation>
    </message>
    <message>
        <source>Start with an empty disk</source>
        <translation>以空白磁碟啟動</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>啟動中</translation>
    </message>
    <message>
        <source>Starting, still in the ISR</source>
        <translation>啟動中，仍在 ISR 中</translation>
    </message>
    <message>
        <source>Still a member of its group</source>
        <translation>仍是群組的成員</translation>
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
        <translation>停止（受控關閉）</translation>
    </message>
    <message>
        <source>Stop (leave the group)</source>
        <translation>停止（離開群組）</translation>
    </message>
    <message>
        <source>Stop (resign and name a successor)</source>
        <translation>停止（卸任並指定繼任者）</translation>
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
        <source>Stop consumer %1</source>
        <translation>停止消費者 %1</translation>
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
        <source>Thaw the fetcher</source>
        <translation>恢復抓取</translation>
    </message>
    <message>
        <source>The ISR is already below min.insync.replicas.</source>
        <translation>ISR 已低於 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The ISR is too small</source>
        <translation>ISR 成員不足</translation>
    </message>
    <message>
        <source>The active controller manages partition leaders, ISRs and topics. A metadata change is committed once a majority of the controllers has written it.</source>
        <translation>作用中的控制器負責管理分割區的 Leader、ISR 和主題。過半數的控制器寫入後，中繼資料變更才算提交。</translation>
    </message>
    <message>
        <source>The broker is already running.</source>
        <translation>這個 broker 已經在運作。</translation>
    </message>
    <message>
        <source>The broker is already shutting down.</source>
        <translation>這個 broker 已經在關閉中。</translation>
    </message>
    <message>
        <source>The broker is not running.</source>
        <translation>這個 broker 未運作。</translation>
    </message>
    <message>
        <source>The broker keeps its logs. Its replicas rejoin the ISR after they catch up.</source>
        <translation>broker 的日誌仍保留。它的副本追上後會重新加入 ISR。</translation>
    </message>
    <message>
        <source>The broker moves its leaders to other brokers, then shuts down.</source>
        <translation>broker 會先將 Leader 轉移到其他 broker，再關閉。</translation>
    </message>
    <message>
        <source>The broker that keeps a consumer group&apos;s members and committed offsets.</source>
        <translation>保存消費者群組成員與已提交位移的 broker。</translation>
    </message>
    <message>
        <source>The broker&apos;s process is not running.</source>
        <translation>這個 broker 的行程沒有在運作。</translation>
    </message>
    <message>
        <source>The consumer did not poll within %1 (max.poll.interval.ms), so it left the group.</source>
        <translation>消費者未在 %1（max.poll.interval.ms）內 poll，因此離開了群組。</translation>
    </message>
    <message>
        <source>The consumer is not running.</source>
        <translation>消費者未運作。</translation>
    </message>
    <message>
        <source>The controller fences a broker after %1 without a heartbeat.</source>
        <translation>broker 的心跳中斷 %1，控制器就會隔離它。</translation>
    </message>
    <message>
        <source>The controller is already running.</source>
        <translation>控制器已經在運作。</translation>
    </message>
    <message>
        <source>The controller will elect this replica if nothing else happens.</source>
        <translation>如果沒有其他變化，控制器會選出這個副本。</translation>
    </message>
    <message>
        <source>The controller&apos;s process is not running.</source>
        <translation>控制器的行程沒有運作。</translation>
    </message>
    <message>
        <source>The coordinator removes a member only when its heartbeats have been missing for the session timeout.</source>
        <translation>心跳中斷超過工作階段的逾時時間，協調器才會移除成員。</translation>
    </message>
    <message>
        <source>The delay is one way. Click to change it, or to cut the link.</source>
        <translation>這是單向延遲。按一下可變更延遲或切斷鏈路。</translation>
    </message>
    <message>
        <source>The election of a leader that is not in the ISR, and may lack records.</source>
        <translation>從 ISR 之外選出 Leader，它可能缺少訊息。</translation>
    </message>
    <message>
        <source>The follower is still in the ISR, but is at least 1 s behind or held back that long. acks=all waits for it.</source>
        <translation>這個 Follower 仍在 ISR 中，但已落後至少 1 秒，或抓取延遲達 1 秒。acks=all 的寫入要等它。</translation>
    </message>
    <message>
        <source>The high watermark is not known, so this record may or may not be committed.</source>
        <translation>高水位未知，因此無法確定這則訊息是否已提交。</translation>
    </message>
    <message>
        <source>The last voter cannot be removed.</source>
        <translation>無法移除最後一個投票者。</translation>
    </message>
    <message>
        <source>The leader accepts all writes to the partition. Followers replicate from it.</source>
        <translation>Leader 接收分割區的所有寫入，Follower 再向它抓取訊息。</translation>
    </message>
    <message>
        <source>The leader does not have them</source>
        <translation>Leader 沒有這些訊息</translation>
    </message>
    <message>
        <source>The leader has these records, and this replica does not.</source>
        <translation>Leader 有這些訊息，而這個副本沒有。</translation>
    </message>
    <message>
        <source>The link has no fault.</source>
        <translation>這條鏈路沒有故障。</translation>
    </message>
    <message>
        <source>The link is already cut.</source>
        <translation>鏈路已切斷。</translation>
    </message>
    <message>
        <source>The log directory is already offline.</source>
        <translation>這個日誌目錄已經離線。</translation>
    </message>
    <message>
        <source>The log starts after the consumer&apos;s position</source>
        <translation>日誌的起點已超過消費者的位置</translation>
    </message>
    <message>
        <source>The logs do not have the leader or the ISR at this time.</source>
        <translation>日誌中沒有此刻的 Leader 或 ISR。</translation>
    </message>
    <message>
        <source>The new leader wrote this record at an offset where the former leader had another one.</source>
        <translation>新 Leader 寫入了這則訊息，而前任 Leader 在同一位移上是另一則訊息。</translation>
    </message>
    <message>
        <source>The number of brokers that store each partition.</source>
        <translation>每個分割區要存放在幾個 broker 上。</translation>
    </message>
    <message>
        <source>The offset of the next record that a consumer reads.</source>
        <translation>消費者接下來要讀取的訊息的位移。</translation>
    </message>
    <message>
        <source>The offset of the next record to be appended.</source>
        <translation>下一則要附加的訊息的位移。</translation>
    </message>
    <message>
        <source>The offset that a consumer group has committed. A new owner of the partition starts there.</source>
        <translation>消費者群組已提交的位移。分割區的新擁有者從這裡開始讀取。</translation>
    </message>
    <message>
        <source>The packet has already arrived.</source>
        <translation>封包已抵達。</translation>
    </message>
    <message>
        <source>The packet is blocked by a cut link.</source>
        <translation>封包因鏈路切斷而受阻。</translation>
    </message>
    <message>
        <source>The part of the cluster that watches the brokers&apos; heartbeats and elects leaders.</source>
        <translation>叢集中監看 broker 心跳並選舉 Leader 的角色。</translation>
    </message>
    <message>
        <source>The partition has a leader. An unclean election applies only to offline partitions.</source>
        <translation>這個分割區已有 Leader。Unclean 選舉只適用於離線的分割區。</translation>
    </message>
    <message>
        <source>The partition has no leader.</source>
        <translation>這個分割區沒有 Leader。</translation>
    </message>
    <message numerus="yes">
        <source>The power loss erased %n record(s)</source>
        <translation>
            <numerusform>斷電清除了 %n 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>The preferred leader is already the leader.</source>
        <translation>偏好 Leader 已經擔任 Leader。</translation>
    </message>
    <message>
        <source>The preferred leader is not alive.</source>
        <translation>偏好 Leader 未運作。</translation>
    </message>
    <message>
        <source>The preferred leader is not in sync.</source>
        <translation>偏好 Leader 沒有同步。</translation>
    </message>
    <message>
        <source>The process is already paused.</source>
        <translation>行程已經凍結了。</translation>
    </message>
    <message>
        <source>The process is not paused.</source>
        <translation>行程沒有被凍結。</translation>
    </message>
    <message>
        <source>The record can be delivered to the next share group member that fetches.</source>
        <translation>這則訊息可以交付給下一個抓取的共享群組成員。</translation>
    </message>
    <message>
        <source>The record is lost if this broker is lost or another broker becomes the leader.</source>
        <translation>若這個 broker 損毀，或由其他 broker 擔任 Leader，這則訊息就會遺失。</translation>
    </message>
    <message>
        <source>The record is on the leader, but not yet on every in-sync replica. Consumers cannot read it, and it can still be lost.</source>
        <translation>訊息已寫入 Leader，但尚未複寫到所有同步副本。消費者無法讀取，而且仍可能遺失。</translation>
    </message>
    <message>
        <source>The record that you sent, wherever it is.</source>
        <translation>你送出的那則訊息，不論它在哪裡。</translation>
    </message>
    <message>
        <source>The record was rejected or reached the delivery limit. It is never delivered to this share group again.</source>
        <translation>訊息已被拒絕或達到交付次數上限，不會再交付給這個共享群組。</translation>
    </message>
    <message>
        <source>The replica fetcher is frozen.</source>
        <translation>副本抓取已凍結。</translation>
    </message>
    <message>
        <source>The replica fetcher waits %1 before each fetch.</source>
        <translation>副本每次抓取前會等待 %1。</translation>
    </message>
    <message>
        <source>The replica is in the ISR and keeps up with the leader. It can be elected leader, and acks=all waits for it.</source>
        <translation>副本在 ISR 中，跟得上 Leader。它可以當選 Leader，acks=all 會等待它。</translation>
    </message>
    <message>
        <source>The replica list shows broker ids in order. The first is the preferred leader. An election chooses the first replica that is running and in the ISR.</source>
        <translation>副本清單依序列出 broker id，第一個是偏好 Leader。選舉會選出第一個運作中且在 ISR 內的副本。</translation>
    </message>
    <message>
        <source>The replica still fetches, but it lags and is not in the ISR. acks=all does not wait for it.</source>
        <translation>副本仍在抓取，但因落後而不在 ISR 中。acks=all 不會等待它。</translation>
    </message>
    <message>
        <source>The replica&apos;s broker is down. Its log remains on disk.</source>
        <translation>副本所在的 broker 已停機。日誌仍保留在磁碟上。</translation>
    </message>
    <message>
        <source>The replica&apos;s log directory is offline, so its requests fail with KAFKA_STORAGE_ERROR.</source>
        <translation>副本的日誌目錄已離線，因此對它的請求會以 KAFKA_STORAGE_ERROR 失敗。</translation>
    </message>
    <message>
        <source>The replicas that must have a record before the producer gets an acknowledgement.</source>
        <translation>決定哪些副本收到訊息後，生產者才會得到確認。</translation>
    </message>
    <message>
        <source>The share group gave up on the record. The start offset stays here until the leader writes a dead letter or that write fails.</source>
        <translation>共享群組已放棄這則訊息。起始位移會停在這裡，直到 Leader 寫入死信或寫入失敗。</translation>
    </message>
    <message>
        <source>The share group has finished with the record. It stays in the log for other groups.</source>
        <translation>共享群組已處理完這則訊息。訊息仍留在日誌中，供其他群組讀取。</translation>
    </message>
    <message>
        <source>There is no active controller to make this change.</source>
        <translation>沒有作用中的控制器可以進行這項變更。</translation>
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
        <source>These offsets are below the log start offset. Retention or DeleteRecords removed their records.</source>
        <translation>這些位移低於日誌起始位移，訊息已被保留策略或 DeleteRecords 刪除。</translation>
    </message>
    <message>
        <source>Thinks that it leads</source>
        <translation>以為自己是 Leader</translation>
    </message>
    <message>
        <source>This action is not available on a real cluster. Try it in a simulation (File &gt; Real cluster &gt; Simulate this cluster).</source>
        <translation>真實叢集無法使用這個動作。請在模擬中嘗試（檔案 &gt; 真實叢集 &gt; 模擬這個叢集）。</translation>
    </message>
    <message>
        <source>This applies to the rack&apos;s brokers and controllers.</source>
        <translation>這會作用於機架裡的 broker 和控制器。</translation>
    </message>
    <message>
        <source>This client has not received an error.</source>
        <translation>這個用戶端沒有收到錯誤。</translation>
    </message>
    <message>
        <source>This cluster has a static controller quorum (kraft.version 0), so its voters cannot change.</source>
        <translation>這個叢集使用靜態的控制器仲裁（kraft.version 0），無法變更投票者。</translation>
    </message>
    <message>
        <source>This controller is already a voter.</source>
        <translation>這個控制器已經是投票者。</translation>
    </message>
    <message>
        <source>This controller is not a voter. Stop it to remove it from the cluster.</source>
        <translation>這個控制器不是投票者。停止後即可從叢集移除。</translation>
    </message>
    <message>
        <source>This controller never fails</source>
        <translation>這個控制器永遠不會故障</translation>
    </message>
    <message>
        <source>This is a real client. Configure it in its own application.</source>
        <translation>這是真實的用戶端。請在它自己的應用程式中設定。</translation>
    </message>
    <message>
        <source>This is an internal topic.</source>
        <translation>這是內部主題。</translation>
    </message>
    <message>
        <source>This item differs between the two runs shown side by side.</source>
        <translation>並排顯示的兩次執行，在這個項目上不同。</translation>
    </message>
    <message>
        <source>This new leader still has the high watermark that it received as a follower. The high watermark advances after the followers fetch.</source>
        <translation>新 Leader 仍沿用擔任 Follower 時收到的高水位。Follower 抓取後，高水位才會推進。</translation>
    </message>
    <message>
        <source>This real cluster is read-only. Unlock it first (File &gt; Real cluster &gt; Unlock).</source>
        <translation>這個真實叢集目前為唯讀。請先解鎖（檔案 &gt; 真實叢集 &gt; 解鎖）。</translation>
    </message>
    <message>
        <source>This replica exists only in the other run.</source>
        <translation>這個副本只存在於另一次執行。</translation>
    </message>
    <message>
        <source>This replica exists only in this run.</source>
        <translation>這個副本只存在於這次執行。</translation>
    </message>
    <message>
        <source>This replica is the leader. Only followers fetch.</source>
        <translation>這個副本是 Leader。只有 Follower 會抓取。</translation>
    </message>
    <message>
        <source>This replica was elected since your last action.</source>
        <translation>這個副本是在你上一個動作之後當選的。</translation>
    </message>
    <message>
        <source>Throttled</source>
        <translation>限速中</translation>
    </message>
    <message>
        <source>To partition %1</source>
        <translation>送往分割區 %1</translation>
    </message>
    <message numerus="yes">
        <source>Tolerates %n failure(s)</source>
        <translation>
            <numerusform>可容忍 %n 個故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>Topic %1</source>
        <translation>主題 %1</translation>
    </message>
    <message>
        <source>Total lag: %1</source>
        <translation>總落後：%1</translation>
    </message>
    <message>
        <source>Tries each acks value and min ISR against typical failures.</source>
        <translation>用常見的故障測試每一種 acks 和最小 ISR。</translation>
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
        <source>Uncommitted</source>
        <translation>未提交</translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s)</source>
        <translation>
            <numerusform>%1 則訊息未提交</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait for %2</source>
        <translation>
            <numerusform>%1 則訊息未提交，正在等 %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait until the ISR has %2 replicas</source>
        <translation>
            <numerusform>%1 則訊息未提交，要等 ISR 有 %2 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>Uncommitted: under min ISR</source>
        <translation>未提交：低於最小 ISR</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Unknown to the producer</source>
        <translation>生產者還不知道它</translation>
    </message>
    <message>
        <source>Unlike a killed process, a paused process keeps its connections open.</source>
        <translation>與強制終止不同，行程被凍結時連線仍保持開啟。</translation>
    </message>
    <message>
        <source>Unlimited</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>無法連線</translation>
    </message>
    <message>
        <source>Unread: %1 of the %2 records in the log</source>
        <translation>日誌共 %2 則訊息，%1 則未讀</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>運作中</translation>
    </message>
    <message numerus="yes">
        <source>Up to %1 record(s) lost if another replica is elected</source>
        <translation>
            <numerusform>若選出其他副本，最多遺失 %1 則訊息</numerusform>
        </translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>已讀到最新</translation>
    </message>
    <message>
        <source>Up to date, but %1 lost</source>
        <translation>已追上，但遺失 %1 則</translation>
    </message>
    <message>
        <source>High watermark stopped</source>
        <translation>高水位沒有推進</translation>
    </message>
    <message>
        <source>HW stopped</source>
        <translation>高水位停滯</translation>
    </message>
    <message>
        <source>Uses the old leader</source>
        <translation>仍使用舊 Leader</translation>
    </message>
    <message>
        <source>Verify against a fault</source>
        <translation>以故障驗證</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>Waiting %1 s for %2 brokers</source>
        <translation>已等 %1 秒，正在等 %2 個 broker</translation>
    </message>
    <message>
        <source>Waiting %1 s for broker %2</source>
        <translation>已等 broker %2 達 %1 秒</translation>
    </message>
    <message>
        <source>Waiting %1 s for brokers %2</source>
        <translation>已等 %1 秒，正在等 broker %2</translation>
    </message>
    <message>
        <source>Waiting %1 s for the high watermark</source>
        <translation>已等 %1 秒：高水位沒有推進</translation>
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
        <translation>已等 %1 秒，目前中繼資料過時</translation>
    </message>
    <message>
        <source>Waiting %1 s: no leader</source>
        <translation>已等 %1 秒：沒有 Leader</translation>
    </message>
    <message>
        <source>Waiting %1 s: under min ISR</source>
        <translation>已等 %1 秒：低於最小 ISR</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>Waiting to register</source>
        <translation>等待註冊</translation>
    </message>
    <message>
        <source>Waits for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>Waits until more is committed</source>
        <translation>等待更多訊息提交</translation>
    </message>
    <message>
        <source>Was in sync</source>
        <translation>原本同步</translation>
    </message>
    <message>
        <source>Why does broker %1 not lead this partition?</source>
        <translation>為什麼 broker %1 不是此分割區的 Leader？</translation>
    </message>
    <message>
        <source>With fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>同步副本少於這個數量時，acks=all 的寫入會被拒絕。</translation>
    </message>
    <message>
        <source>With min.insync.replicas=1, the ISR drops below the minimum only if the leader fails. Kill the leader instead.</source>
        <translation>min.insync.replicas=1 時，只有 Leader 故障才會低於最小 ISR。請改為強制終止 Leader。</translation>
    </message>
    <message>
        <source>Writing, after a loss</source>
        <translation>已恢復，先前有遺失</translation>
    </message>
    <message>
        <source>Written without acks=all</source>
        <translation>寫入時未使用 acks=all</translation>
    </message>
    <message>
        <source>Written, not acked</source>
        <translation>已寫入，未確認</translation>
    </message>
    <message>
        <source>ZooKeeper is stopped</source>
        <translation>ZooKeeper 已停止</translation>
    </message>
    <message numerus="yes">
        <source>ZooKeeper: %n session(s)</source>
        <translation>
            <numerusform>ZooKeeper：%n 個工作階段</numerusform>
        </translation>
    </message>
    <message>
        <source>a broker that shuts down leaves the ISR</source>
        <translation>關閉中的 broker 會離開 ISR</translation>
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
        <source>above the HW</source>
        <translation>高於高水位</translation>
    </message>
    <message>
        <source>ack</source>
        <translation>確認</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>acked but lost: %1</source>
        <translation>確認後遺失：%1</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>acknowledged to the producer</source>
        <translation>已向生產者確認</translation>
    </message>
    <message>
        <source>acks</source>
        <translation>acks</translation>
    </message>
    <message>
        <source>acks %1 for producer %2</source>
        <translation>生產者 %2 使用 acks=%1</translation>
    </message>
    <message>
        <source>acks=%1: not committed yet</source>
        <translation>acks=%1：尚未提交</translation>
    </message>
    <message>
        <source>acks=0: no acknowledgement</source>
        <translation>acks=0：不會確認</translation>
    </message>
    <message>
        <source>acks=0: the producer does not wait for a response. Highest throughput, highest risk of data loss.</source>
        <translation>acks=0：生產者不等待回應。吞吐量最高，資料遺失的風險也最高。</translation>
    </message>
    <message>
        <source>acks=1: the producer waits for the leader only. A record is lost if the leader fails before a follower fetches it.</source>
        <translation>acks=1：生產者只等待 Leader。若 Leader 在 Follower 抓取之前故障，訊息就會遺失。</translation>
    </message>
    <message numerus="yes">
        <source>acks=all stalls on %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區的 acks=all 寫入停滯</numerusform>
        </translation>
    </message>
    <message>
        <source>acks=all waits for %1</source>
        <translation>acks=all 等待 %1</translation>
    </message>
    <message>
        <source>acks=all: the producer waits for all in-sync replicas. Writes are rejected while the ISR is smaller than min.insync.replicas.</source>
        <translation>acks=all：生產者等待所有同步副本。ISR 小於 min.insync.replicas 時，寫入會被拒絕。</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已取得</translation>
    </message>
    <message>
        <source>acquired by %1</source>
        <translation>由 %1 取得</translation>
    </message>
    <message>
        <source>acquired by %1, %2</source>
        <translation>由 %1 取得，%2</translation>
    </message>
    <message>
        <source>archived</source>
        <translation>已封存</translation>
    </message>
    <message>
        <source>archived: will not be redelivered</source>
        <translation>已封存：不再交付</translation>
    </message>
    <message>
        <source>archiving</source>
        <translation>封存中</translation>
    </message>
    <message>
        <source>archiving: waiting for the dead letter to be written to %1</source>
        <translation>封存中：等待死信寫入 %1</translation>
    </message>
    <message>
        <source>assignment unknown</source>
        <translation>分派情況未知</translation>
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
        <translation>%1之後可再次取用</translation>
    </message>
    <message>
        <source>available again, delivered ×%1</source>
        <translation>可再次取用，已交付 %1 次</translation>
    </message>
    <message>
        <source>being added</source>
        <translation>正在加入</translation>
    </message>
    <message>
        <source>below the high watermark: visible to consumers</source>
        <translation>在高水位之下：消費者可以讀取</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>卡住</translation>
    </message>
    <message>
        <source>blocked at %1</source>
        <translation>卡在 %1</translation>
    </message>
    <message>
        <source>blocked by a poison record at offset %1</source>
        <translation>被位移 %1 的毒訊息卡住</translation>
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
        <translation>broker %1 在 %2 當選 Leader，但它沒有這些訊息</translation>
    </message>
    <message>
        <source>broker %1 was elected without them at %2 (unclean)</source>
        <translation>broker %1 在 %2 經 Unclean 選舉當選，但它沒有這些訊息</translation>
    </message>
    <message>
        <source>brokers %1</source>
        <translation>broker %1</translation>
    </message>
    <message>
        <source>calculating…</source>
        <translation>計算中…</translation>
    </message>
    <message>
        <source>can lead</source>
        <translation>可擔任 Leader</translation>
    </message>
    <message>
        <source>can lead only by unclean election</source>
        <translation>須經 Unclean 選舉才能擔任 Leader</translation>
    </message>
    <message>
        <source>cannot register until its old session ends in %1</source>
        <translation>舊的工作階段在 %1後結束，之後才能註冊</translation>
    </message>
    <message>
        <source>clears in %1</source>
        <translation>%1後追上</translation>
    </message>
    <message>
        <source>combined with broker %1</source>
        <translation>與 broker %1 合併部署</translation>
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
        <translation>已被壓縮移除</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>連線中</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>連線中斷</translation>
    </message>
    <message>
        <source>consumer</source>
        <translation>消費者</translation>
    </message>
    <message>
        <source>consumer group</source>
        <translation>消費者群組</translation>
    </message>
    <message>
        <source>consumer position</source>
        <translation>讀取位置</translation>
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
        <translation>複製</translation>
    </message>
    <message>
        <source>dead letter pending</source>
        <translation>等待寫入死信</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已刪除</translation>
    </message>
    <message>
        <source>delivery %1 of %2</source>
        <translation>第 %1 次交付（最多 %2 次）</translation>
    </message>
    <message>
        <source>differs from the other run</source>
        <translation>與另一次執行不同</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>已中斷連線</translation>
    </message>
    <message>
        <source>disputed</source>
        <translation>資訊不一致</translation>
    </message>
    <message>
        <source>divergent</source>
        <translation>分歧</translation>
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
        <translation>已停機</translation>
    </message>
    <message>
        <source>drop it on another broker</source>
        <translation>放到另一個 broker 上</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>duplicate of offset %1</source>
        <translation>與位移 %1 重複</translation>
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
        <translation>錯誤</translation>
    </message>
    <message>
        <source>error %1</source>
        <translation>錯誤 %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>failed but written: %1, duplicated: %2</source>
        <translation>失敗但已寫入：%1，重複：%2</translation>
    </message>
    <message>
        <source>fenced and removed from the ISR</source>
        <translation>已隔離並移出 ISR</translation>
    </message>
    <message>
        <source>fenced, but thinks that it leads</source>
        <translation>已隔離，但以為自己是 Leader</translation>
    </message>
    <message>
        <source>fetch</source>
        <translation>抓取</translation>
    </message>
    <message>
        <source>fetch delay %1</source>
        <translation>抓取延遲 %1</translation>
    </message>
    <message>
        <source>first in-sync replica in the list</source>
        <translation>副本清單中第一個同步副本</translation>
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
        <translation>原本的位移 %1</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>來自 %1</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已滿</translation>
    </message>
    <message>
        <source>gate</source>
        <translation>閘門</translation>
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
        <source>group coordinator</source>
        <translation>群組協調器</translation>
    </message>
    <message>
        <source>group offset</source>
        <translation>群組位移</translation>
    </message>
    <message>
        <source>group offset %1</source>
        <translation>群組位移 %1</translation>
    </message>
    <message>
        <source>group offset %1, position %2, high watermark %3, log end %4</source>
        <translation>群組位移 %1，讀取位置 %2，高水位 %3，日誌末端 %4</translation>
    </message>
    <message>
        <source>growing</source>
        <translation>持續增加</translation>
    </message>
    <message>
        <source>has all committed records: can lead when it returns</source>
        <translation>擁有所有已提交的訊息：恢復後可擔任 Leader</translation>
    </message>
    <message>
        <source>headers %1</source>
        <translation>標頭 %1</translation>
    </message>
    <message>
        <source>high watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>idle: no free partition</source>
        <translation>閒置：沒有可分派的分割區</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1後</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>in the ISR, not yet fenced</source>
        <translation>仍在 ISR 中，尚未隔離</translation>
    </message>
    <message>
        <source>injected</source>
        <translation>已注入故障</translation>
    </message>
    <message>
        <source>internal topic offline</source>
        <translation>內部主題離線</translation>
    </message>
    <message>
        <source>isolated</source>
        <translation>已斷網</translation>
    </message>
    <message>
        <source>isolated for %1</source>
        <translation>已斷網 %1</translation>
    </message>
    <message>
        <source>jitter %1</source>
        <translation>抖動 %1  {1?}</translation>
    </message>
    <message>
        <source>joining as voter</source>
        <translation>正在加入投票者</translation>
    </message>
    <message>
        <source>key</source>
        <translation>鍵</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>鍵 %1</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>已強制終止</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>lag %1</source>
        <translation>落後 %1</translation>
    </message>
    <message>
        <source>lag %1, %2</source>
        <translation>落後 %1，%2</translation>
    </message>
    <message>
        <source>lagging</source>
        <translation>落後中</translation>
    </message>
    <message>
        <source>lagging, still in the ISR</source>
        <translation>落後，仍在 ISR 中</translation>
    </message>
    <message>
        <source>last error: %1</source>
        <translation>最近的錯誤：%1</translation>
    </message>
    <message>
        <source>last heartbeat %1 ago, timeout %2</source>
        <translation>距上次心跳 %1，逾時上限 %2</translation>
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
        <translation>Leader epoch %1，寫入於 %2</translation>
    </message>
    <message>
        <source>leader since %1</source>
        <translation>自 %1 起擔任 Leader</translation>
    </message>
    <message>
        <source>leader, epoch %1</source>
        <translation>Leader，epoch %1</translation>
    </message>
    <message>
        <source>leader, unreachable</source>
        <translation>Leader，無法連線</translation>
    </message>
    <message>
        <source>led by broker %1, epoch %2</source>
        <translation>Leader 為 broker %1，epoch %2</translation>
    </message>
    <message>
        <source>left the ISR</source>
        <translation>已離開 ISR</translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation>上限 %1</translation>
    </message>
    <message>
        <source>limit %1, checked every %2</source>
        <translation>上限 %1，檢查間隔 %2</translation>
    </message>
    <message>
        <source>loading snapshot</source>
        <translation>載入快照</translation>
    </message>
    <message>
        <source>log %1 to %2</source>
        <translation>日誌 %1 到 %2</translation>
    </message>
    <message>
        <source>log end %1</source>
        <translation>日誌末端 %1</translation>
    </message>
    <message>
        <source>log end offset</source>
        <translation>日誌末端位移</translation>
    </message>
    <message>
        <source>log end offset %1, checkpointed high watermark %2, leader epoch %3</source>
        <translation>日誌末端位移 %1，檢查點中的高水位 %2，Leader epoch %3</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2</source>
        <translation>日誌末端位移 %1，高水位 %2</translation>
    </message>
    <message>
        <source>log end offset %1, high watermark %2, leader epoch %3</source>
        <translation>日誌末端位移 %1，高水位 %2，Leader epoch %3</translation>
    </message>
    <message>
        <source>log end offset (LEO)</source>
        <translation>日誌末端位移（LEO）</translation>
    </message>
    <message>
        <source>log end unknown</source>
        <translation>日誌末端未知</translation>
    </message>
    <message>
        <source>log to %1</source>
        <translation>日誌到 %1</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>遺失</translation>
    </message>
    <message>
        <source>lost, undetected by the producer (acks=0)</source>
        <translation>已遺失，生產者無從得知（acks=0）</translation>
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
        <translation>最小 ISR 上限為 %1</translation>
    </message>
    <message>
        <source>min ISR unknown</source>
        <translation>最小 ISR 未知</translation>
    </message>
    <message>
        <source>min.insync.replicas: with fewer in-sync replicas, acks=all writes are rejected.</source>
        <translation>min.insync.replicas：ISR 中的副本少於此數時，acks=all 的寫入會被拒絕。</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>new record at that offset</source>
        <translation>同一位移的新訊息</translation>
    </message>
    <message>
        <source>next leader</source>
        <translation>下任 Leader</translation>
    </message>
    <message>
        <source>no acks</source>
        <translation>不等確認</translation>
    </message>
    <message>
        <source>no broker</source>
        <translation>沒有 broker</translation>
    </message>
    <message>
        <source>no coordinator</source>
        <translation>沒有協調器</translation>
    </message>
    <message>
        <source>no delay</source>
        <translation>無延遲</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>沒有 Leader</translation>
    </message>
    <message>
        <source>no member</source>
        <translation>沒有成員</translation>
    </message>
    <message>
        <source>no partition</source>
        <translation>沒有分割區</translation>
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
        <source>not acknowledged: being retried</source>
        <translation>未確認：重試中</translation>
    </message>
    <message>
        <source>not being read</source>
        <translation>無人讀取</translation>
    </message>
    <message>
        <source>not below the leader&apos;s high watermark: not visible to consumers</source>
        <translation>不在 Leader 的高水位之下：消費者無法讀取</translation>
    </message>
    <message>
        <source>not delivered yet</source>
        <translation>尚未交付</translation>
    </message>
    <message>
        <source>not enough replicas</source>
        <translation>寫入被拒：ISR 不足</translation>
    </message>
    <message>
        <source>not fetched</source>
        <translation>尚未抓取</translation>
    </message>
    <message>
        <source>not fetching (frozen)</source>
        <translation>未抓取（已凍結）</translation>
    </message>
    <message>
        <source>not in the ISR</source>
        <translation>不在 ISR 中</translation>
    </message>
    <message>
        <source>not in the leader&apos;s log since %1</source>
        <translation>從 %1 起不在 Leader 的日誌裡</translation>
    </message>
    <message>
        <source>not in the logs</source>
        <translation>日誌未記載</translation>
    </message>
    <message>
        <source>not preferred leader</source>
        <translation>不是偏好 Leader</translation>
    </message>
    <message>
        <source>not the leader</source>
        <translation>對方不是 Leader</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>觀察者</translation>
    </message>
    <message>
        <source>offers %1</source>
        <translation>目標 %1</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>offline, disk failed</source>
        <translation>離線，磁碟故障</translation>
    </message>
    <message>
        <source>offline, disk full</source>
        <translation>離線，磁碟已滿</translation>
    </message>
    <message>
        <source>offline, still in the ISR</source>
        <translation>離線，仍在 ISR 中</translation>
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
        <translation>舊工作階段 %1後結束</translation>
    </message>
    <message>
        <source>on one broker only</source>
        <translation>只在一個 broker 上</translation>
    </message>
    <message>
        <source>one run</source>
        <translation>僅一側</translation>
    </message>
    <message>
        <source>out of order</source>
        <translation>順序錯亂</translation>
    </message>
    <message>
        <source>out of order: %1</source>
        <translation>順序錯亂：%1</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>out of the ISR, on a fenced broker</source>
        <translation>不在 ISR，所在的 broker 已隔離</translation>
    </message>
    <message>
        <source>overtaken in %1</source>
        <translation>%1後過期</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>分割區 %1</translation>
    </message>
    <message>
        <source>partitions %1</source>
        <translation>分割區 %1</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已凍結</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>讀取位置 %1</translation>
    </message>
    <message>
        <source>possible data loss</source>
        <translation>可能遺失資料</translation>
    </message>
    <message>
        <source>processed once: %1, processed twice: %2, skipped: %3</source>
        <translation>處理一次：%1，重複處理：%2，已略過：%3</translation>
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
        <source>record</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>records</source>
        <translation>則訊息</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>遺失的訊息</translation>
    </message>
    <message>
        <source>rejoins after catching up</source>
        <translation>追上後回到 ISR</translation>
    </message>
    <message>
        <source>rejoins the ISR after catching up</source>
        <translation>追上後重新加入 ISR</translation>
    </message>
    <message>
        <source>removed by compaction, which keeps only the newest record of each key</source>
        <translation>已被壓縮移除：每個鍵只保留最新的訊息</translation>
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
        <translation>請求</translation>
    </message>
    <message>
        <source>retention overtakes it in %1</source>
        <translation>%1後未讀訊息將超過保留期限</translation>
    </message>
    <message>
        <source>retried successfully</source>
        <translation>已重試成功</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>重試</translation>
    </message>
    <message>
        <source>sent %1, in flight %2, acknowledged %3, failed %4</source>
        <translation>已送出 %1，傳送中 %2，已確認 %3，失敗 %4</translation>
    </message>
    <message>
        <source>sent with acks=0 (never acknowledged): %1, lost: %2</source>
        <translation>以 acks=0 送出（不會確認）：%1，遺失：%2</translation>
    </message>
    <message>
        <source>sequence gap</source>
        <translation>序號不連續</translation>
    </message>
    <message>
        <source>share group</source>
        <translation>共享群組</translation>
    </message>
    <message>
        <source>shut down, so not in the ISR</source>
        <translation>已關閉，因此不在 ISR 中</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>慢磁碟</translation>
    </message>
    <message>
        <source>slow disk: %1</source>
        <translation>慢磁碟：%1</translation>
    </message>
    <message>
        <source>stale controller, epoch %1</source>
        <translation>過期的控制器，epoch %1</translation>
    </message>
    <message>
        <source>start offset %1</source>
        <translation>起始位移 %1</translation>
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
        <source>still in the ISR</source>
        <translation>仍在 ISR 中</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>stopped, no owner</source>
        <translation>已停止，未分派</translation>
    </message>
    <message>
        <source>the controller</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>the leader was elected from outside the ISR.</source>
        <translation>Leader 是從 ISR 之外選出的。</translation>
    </message>
    <message>
        <source>the preferred leader is broker %1</source>
        <translation>偏好 Leader 是 broker %1</translation>
    </message>
    <message>
        <source>the producer reported a failed send</source>
        <translation>生產者回報送出失敗</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>逾時</translation>
    </message>
    <message>
        <source>tombstone: a null value that deletes the key</source>
        <translation>墓碑：值為 null，用來刪除該鍵</translation>
    </message>
    <message>
        <source>topic</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>truncated on broker %1 at %2: not in the leader&apos;s log</source>
        <translation>broker %1 在 %2 截斷：Leader 的日誌沒有這些訊息</translation>
    </message>
    <message>
        <source>unclean</source>
        <translation>Unclean</translation>
    </message>
    <message>
        <source>unclean election off</source>
        <translation>Unclean 選舉：關</translation>
    </message>
    <message>
        <source>unclean election on</source>
        <translation>Unclean 選舉：開</translation>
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
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>無法連線</translation>
    </message>
    <message>
        <source>unreachable leader, not yet fenced</source>
        <translation>Leader 無法連線，尚未隔離</translation>
    </message>
    <message>
        <source>unread</source>
        <translation>未讀</translation>
    </message>
    <message>
        <source>until its session ends</source>
        <translation>之後工作階段結束</translation>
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
        <translation>等待分派分割區</translation>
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
        <translation>已寫入，未確認：%1，重複：%2</translation>
    </message>
    <message>
        <source>your record</source>
        <translation>你送出的訊息</translation>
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
        <translation>回到我的叢集</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>平衡</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>說明列</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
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
        <source>Elect now</source>
        <translation>立即選舉</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>結束簡報</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Next step (Right). Space plays the rest.</source>
        <translation>下一步（右方向鍵）。按空白鍵可播放其餘步驟。</translation>
    </message>
    <message>
        <source>Previous step (Left)</source>
        <translation>上一步（左方向鍵）</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重播</translation>
    </message>
    <message>
        <source>Runs the election at once, as kafka-leader-election does</source>
        <translation>立即進行選舉，如同 kafka-leader-election</translation>
    </message>
    <message>
        <source>Runs the simulation to the end of this wait</source>
        <translation>將模擬執行到這段等待結束</translation>
    </message>
    <message>
        <source>Show the forecast</source>
        <translation>顯示預測</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>略過等待</translation>
    </message>
    <message>
        <source>Spreads replicas and leaders evenly, with the fewest moves</source>
        <translation>以最少的搬移，平均分布副本和 Leader</translation>
    </message>
    <message>
        <source>Throttle</source>
        <translation>限速</translation>
    </message>
    <message>
        <source>Try another setting</source>
        <translation>試試其他設定</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>為什麼？</translation>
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
        <translation>這次執行即將發生：%1</translation>
    </message>
    <message>
        <source>Click Send one, or kill a broker.</source>
        <translation>按「送出一則」，或強制終止一個 broker。</translation>
    </message>
    <message>
        <source>Exercise: read the canvas, and then act.</source>
        <translation>練習：先觀察畫布，再動手操作。</translation>
    </message>
    <message>
        <source>No throttle</source>
        <translation>不限速</translation>
    </message>
    <message>
        <source>Paused. What happens next?</source>
        <translation>已暫停。接下來會發生什麼事？</translation>
    </message>
    <message>
        <source>The caption returns with your first action, or with the hints.</source>
        <translation>執行第一個動作或顯示提示後，說明就會恢復。</translation>
    </message>
</context>
<context>
    <name>hw::ui::CausesPanel</name>
    <message>
        <source>%1 is offline</source>
        <translation>%1 離線</translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>遺失 %1 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failure(s) not simulated yet.</source>
        <translation>
            <numerusform>尚有 %n 種故障未模擬。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>再有 %n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) under min ISR</source>
        <translation>
            <numerusform>再有 %n 個分割區低於最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n 個分割區低於最小 ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated</source>
        <translation>
            <numerusform>%n 個分割區副本不足</numerusform>
        </translation>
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
    <message>
        <source>Bring back brokers %1</source>
        <translation>恢復 broker %1</translation>
    </message>
    <message>
        <source>Broker %1 cannot lead: it was not in the ISR.</source>
        <translation>Broker %1 不在 ISR 中，無法成為 Leader。</translation>
    </message>
    <message>
        <source>Broker %1 is down.</source>
        <translation>broker %1 已停機。</translation>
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
        <source>Brokers %1 are down.</source>
        <translation>broker %1 已停機。</translation>
    </message>
    <message>
        <source>If broker %1 fails: %2.</source>
        <translation>broker %1 故障時：%2。</translation>
    </message>
    <message>
        <source>If rack %1 fails: %2.</source>
        <translation>機架 %1 故障時：%2。</translation>
    </message>
    <message>
        <source>No in-sync replica is up.</source>
        <translation>沒有運作中的同步副本。</translation>
    </message>
    <message>
        <source>No single broker takes more partitions offline or under min ISR.</source>
        <translation>任何單一 broker 故障都不會使更多分割區離線或低於最小 ISR。</translation>
    </message>
    <message>
        <source>Restart broker %1 to recover all.</source>
        <translation>重新啟動 broker %1 即可全部恢復。</translation>
    </message>
    <message>
        <source>Restart brokers %1 to recover all.</source>
        <translation>重啟 broker %1 可全部恢復。</translation>
    </message>
    <message>
        <source>The replicas of %1 are on %2.</source>
        <translation>%1 的副本位於 %2。</translation>
    </message>
    <message>
        <source>Their brokers are up. A replica lags, or cannot reach its leader.</source>
        <translation>這些 broker 都在運作，但有副本落後或連不上 Leader。</translation>
    </message>
    <message>
        <source>Worst next failure</source>
        <translation>影響最大的下一次故障</translation>
    </message>
    <message>
        <source>no more partitions offline or under min ISR</source>
        <translation>不會再有分割區離線或低於最小 ISR</translation>
    </message>
</context>
<context>
    <name>hw::ui::ChoiceButton</name>
    <message>
        <source>Correct: %1</source>
        <translation>正確：%1</translation>
    </message>
    <message>
        <source>Incorrect: %1</source>
        <translation>錯誤：%1</translation>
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
        <translation>在 %2 遺失 %1 則訊息。</translation>
    </message>
    <message>
        <source>%1 lost at %2. With acks=0, the producer did not learn that no leader took them.</source>
        <translation>在 %2 遺失 %1 則訊息。acks=0 的生產者不知道沒有 Leader 收下它們。</translation>
    </message>
    <message>
        <source>%1 still lost</source>
        <translation>%1 則仍遺失</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>Acknowledged writes, and reads, per second. The peak of a catch-up is cut off.</source>
        <translation>每秒確認的寫入數和每秒的讀取數。追趕時的尖峰超出圖表，未完整顯示。</translation>
    </message>
    <message>
        <source>Click to see why.</source>
        <translation>按一下查看原因。</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>讀取</translation>
    </message>
    <message>
        <source>Reads from %1 to %2. %3.</source>
        <translation>%1 到 %2 的讀取：%3。</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>寫入</translation>
    </message>
    <message>
        <source>Writes and reads per second</source>
        <translation>每秒寫入與讀取</translation>
    </message>
    <message>
        <source>Writes from %1 to %2. %3.</source>
        <translation>%1 到 %2 的寫入：%3。</translation>
    </message>
    <message>
        <source>the present</source>
        <translation>現在</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClientList</name>
    <message numerus="yes">
        <source>%n partition(s) on broker %1</source>
        <translation>
            <numerusform>broker %1 上的 %n 個分割區</numerusform>
        </translation>
    </message>
    <message>
        <source>Not running</source>
        <translation>未運作</translation>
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
        <translation>叢集</translation>
    </message>
    <message>
        <source>Columns are brokers, rows are partitions, and each cell is a replica.</source>
        <translation>直欄是 broker，橫列是分割區，一格是一個副本。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterMap</name>
    <message>
        <source>%1 at min ISR</source>
        <translation>%1 個剛好等於最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under min ISR</source>
        <translation>另有 %1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 more under-replicated</source>
        <translation>另有 %1 個分割區副本不足</translation>
    </message>
    <message>
        <source>%1 not preferred</source>
        <translation>%1 個未由偏好 Leader 擔任</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 個離線</translation>
    </message>
    <message>
        <source>%1 offline, %2 unreachable</source>
        <translation>%1 個離線，%2 個無法連線</translation>
    </message>
    <message>
        <source>%1 unclean</source>
        <translation>%1 個經過 Unclean 選舉</translation>
    </message>
    <message>
        <source>%1 under min ISR</source>
        <translation>%1 個低於最小 ISR</translation>
    </message>
    <message>
        <source>%1 under-replicated</source>
        <translation>%1 個分割區副本不足</translation>
    </message>
    <message>
        <source>%1 unreachable</source>
        <translation>%1 個無法連線</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) fenced</source>
        <translation>
            <numerusform>%n 個 broker 已隔離</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) killed</source>
        <translation>
            <numerusform>%n 個 broker 被強制終止</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) offline</source>
        <translation>
            <numerusform>%n 個 broker 離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) paused</source>
        <translation>
            <numerusform>%n 個 broker 已凍結</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) shutting down</source>
        <translation>
            <numerusform>%n 個 broker 正在關閉</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) stopped</source>
        <translation>
            <numerusform>%n 個 broker 已停止</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) use broker %1</source>
        <translation>
            <numerusform>%n 個用戶端使用 broker %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group(s) stuck</source>
        <translation>
            <numerusform>%n 個群組卡住</numerusform>
        </translation>
    </message>
    <message>
        <source>Broker map</source>
        <translation>broker 地圖</translation>
    </message>
    <message>
        <source>Brokers that are missing from the cluster metadata.</source>
        <translation>不在叢集中繼資料中的 broker。</translation>
    </message>
    <message>
        <source>Brokers that are transferring leadership before they stop.</source>
        <translation>正在轉移 Leader、即將停止的 broker。</translation>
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
        <source>Brokers whose process is paused (SIGSTOP).</source>
        <translation>行程已凍結（SIGSTOP）的 broker。</translation>
    </message>
    <message>
        <source>Causes of unhealthy partitions</source>
        <translation>分割區異常的原因</translation>
    </message>
    <message>
        <source>Click to select the first one.</source>
        <translation>按一下以選取第一個。</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>用戶端</translation>
    </message>
    <message>
        <source>Clients cannot reach a leader for these partitions.</source>
        <translation>用戶端連不到這些分割區的 Leader。</translation>
    </message>
    <message>
        <source>Each partition is counted once, in its worst state. Kafka&apos;s metrics count it in every state that applies.</source>
        <translation>每個分割區只依最嚴重的狀態計算一次。Kafka 的指標則在每個符合的狀態都會計算。</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>If one more replica leaves the ISR, these partitions reject acks=all writes.</source>
        <translation>再有一個副本離開 ISR，這些分割區就會拒絕 acks=all 寫入。</translation>
    </message>
    <message>
        <source>Matrix</source>
        <translation>矩陣</translation>
    </message>
    <message>
        <source>No client uses broker %1</source>
        <translation>沒有用戶端使用 broker %1</translation>
    </message>
    <message>
        <source>Partitions as rows, brokers as columns (M)</source>
        <translation>一列一個分割區，一欄一個 broker（M）</translation>
    </message>
    <message>
        <source>Partitions:</source>
        <translation>分割區：</translation>
    </message>
    <message>
        <source>Partitions: none offline</source>
        <translation>沒有分割區離線</translation>
    </message>
    <message>
        <source>Running brokers whose heartbeats do not reach the controller.</source>
        <translation>仍在運作，但心跳到不了控制器的 broker。</translation>
    </message>
    <message>
        <source>Show the matrix of partitions and brokers</source>
        <translation>顯示分割區與 Broker 的矩陣</translation>
    </message>
    <message>
        <source>The ISR is smaller than min.insync.replicas.</source>
        <translation>ISR 的副本數少於 min.insync.replicas。</translation>
    </message>
    <message>
        <source>The coordinator of these groups is unavailable.</source>
        <translation>這些群組的協調器無法使用。</translation>
    </message>
    <message>
        <source>The leader is not the preferred leader (the first broker in Replicas).</source>
        <translation>目前的 Leader 不是偏好 Leader（Replicas 中的第一個 broker）。</translation>
    </message>
    <message>
        <source>The leader was chosen by an unclean election and may be missing committed records.</source>
        <translation>Leader 由 Unclean 選舉產生，可能缺少已提交的訊息。</translation>
    </message>
    <message>
        <source>These partitions are under-replicated but still accept writes.</source>
        <translation>這些分割區副本不足，但仍接受寫入。</translation>
    </message>
    <message>
        <source>This count also includes partitions in other states.</source>
        <translation>這個數字也包含處於其他狀態的分割區。</translation>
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
        <translation>對應的命令</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>錯誤</translation>
    </message>
    <message>
        <source>Settings, line %1: &apos;%2&apos; is not of the form key=value.</source>
        <translation>設定第 %1 行：「%2」不是 key=value 的形式。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ComparisonView</name>
    <message>
        <source>Brokers: %1 · Partitions: %2 · %3/s…</source>
        <translation>broker：%1 · 分割區：%2 · %3/s…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Click a cell to see its writes over time, and to watch it.</source>
        <translation>按一個格子，可以查看它的寫入情況並播放。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比較設定</translation>
    </message>
    <message>
        <source>Copy as Markdown</source>
        <translation>複製為 Markdown</translation>
    </message>
    <message>
        <source>Latency budget</source>
        <translation>延遲預算</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新增叢集</translation>
    </message>
    <message>
        <source>Saves the grid with its assumptions, as an HTML page or a picture</source>
        <translation>把對照表連同假設儲存為 HTML 網頁或圖片</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>儲存…</translation>
    </message>
    <message>
        <source>Settings against failures</source>
        <translation>設定與故障對照</translation>
    </message>
    <message>
        <source>The longest time for which a write may wait</source>
        <translation>一次寫入最多可以等待的時間</translation>
    </message>
    <message>
        <source>To compare another design, create it as a new cluster</source>
        <translation>要比較另一種設計，請把它建立為新的叢集</translation>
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
        <translation>主控台輸入</translation>
    </message>
    <message>
        <source>Each line is a record. Ctrl+C ends the producer.</source>
        <translation>每一行是一則訊息。按 Ctrl+C 結束生產者。</translation>
    </message>
    <message>
        <source>Enter a command or a Kafka CLI command. Type help for a list.</source>
        <translation>輸入命令或 Kafka 命令列工具的命令。輸入 help 可列出所有命令。</translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsolePanel</name>
    <message numerus="yes">
        <source>%n pasted line(s) will run next.</source>
        <translation>
            <numerusform>接著會執行 %n 行貼上的命令。</numerusform>
        </translation>
    </message>
    <message>
        <source>Console output</source>
        <translation>主控台輸出</translation>
    </message>
    <message>
        <source>Load test: %1 of %2 records sent.</source>
        <translation>負載測試：共 %2 則訊息，已送出 %1 則。</translation>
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
        <translation>分割區數(&amp;P)</translation>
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
        <source>Applies only to acks=all</source>
        <translation>只適用於 acks=all</translation>
    </message>
    <message>
        <source>Assignment: &apos;%1&apos; is not a list of broker ids like 1:2:3.</source>
        <translation>副本配置：「%1」不是像 1:2:3 這樣的 broker 編號清單。</translation>
    </message>
    <message>
        <source>Broker ids for each partition. Overrides the partition count and replication factor</source>
        <translation>每個分割區的 broker 編號。會取代分割區數與副本因子</translation>
    </message>
    <message>
        <source>Brokers that are down</source>
        <translation>已停止的 broker</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>建立</translation>
    </message>
    <message>
        <source>Create topic</source>
        <translation>建立主題</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of brokers (%2).</source>
        <translation>每個副本都要放在不同的 broker 上，所以副本因子（%1）不能超過 broker 數（%2）。</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of brokers (%2, including those that are down).</source>
        <translation>每個副本都要放在不同的 broker 上，所以副本因子（%1）不能超過 broker 數（%2，含已停止的 broker）。</translation>
    </message>
    <message>
        <source>Each replica needs its own broker, so the replication factor (%1) cannot exceed the number of running brokers (%2).</source>
        <translation>每個副本都要放在不同的 broker 上，所以副本因子（%1）不能超過運作中的 broker 數（%2）。</translation>
    </message>
    <message>
        <source>One key=value per line</source>
        <translation>每行一個 key=value</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n broker(s)</source>
        <translation>
            <numerusform>叢集有 %n 個 broker</numerusform>
        </translation>
    </message>
    <message>
        <source>With KRaft, a broker that is down still counts, so some of these replicas will start offline.</source>
        <translation>在 KRaft 中，已停止的 broker 仍會被計入，所以部分副本一開始就會是離線的。</translation>
    </message>
    <message>
        <source>automatic, or 1:2:3,2:3:1</source>
        <translation>自動，或 1:2:3,2:3:1</translation>
    </message>
</context>
<context>
    <name>hw::ui::DamageLine</name>
    <message>
        <source>%1 duplicated</source>
        <translation>重複 %1 則</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>失敗 %1 則</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>遺失 %1 則</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 個離線</translation>
    </message>
    <message>
        <source>%1 processed twice</source>
        <translation>%1 則重複處理</translation>
    </message>
    <message>
        <source>%1 reordered</source>
        <translation>%1 則亂序</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 則已略過</translation>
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
        <translation>未讀 %1 則</translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n 個 broker 停擺</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n 個 Leader 無法連線</numerusform>
        </translation>
    </message>
    <message>
        <source>Brokers, partitions and records that are in trouble. Click a figure to see why.</source>
        <translation>有問題的 broker、分割區和訊息。按一下數字可以查看原因。</translation>
    </message>
    <message>
        <source>Damage: %1</source>
        <translation>損害：%1</translation>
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
        <translation>這一次：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::Demos</name>
    <message>
        <source>Real clients are connected and would time out while the simulation is paused.</source>
        <translation>有真實用戶端連線中，模擬暫停時它們會逾時。</translation>
    </message>
    <message>
        <source>Your cluster is kept.</source>
        <translation>你的叢集會保留。</translation>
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
        <source>Copy output</source>
        <translation>複製輸出</translation>
    </message>
    <message>
        <source>Copy the tool&apos;s exact output</source>
        <translation>複製工具的原始輸出</translation>
    </message>
    <message>
        <source>Kafka CLI:</source>
        <translation>Kafka 命令列：</translation>
    </message>
    <message>
        <source>Last command on a real cluster</source>
        <translation>上一個操作在真實叢集上的命令</translation>
    </message>
    <message>
        <source>Output of kafka-topics.sh --describe</source>
        <translation>kafka-topics.sh --describe 的輸出</translation>
    </message>
    <message>
        <source>Topic to describe</source>
        <translation>要描述的主題</translation>
    </message>
    <message>
        <source>Your last action:</source>
        <translation>上一個操作：</translation>
    </message>
</context>
<context>
    <name>hw::ui::DifferenceModel</name>
    <message numerus="yes">
        <source>%n broker(s) up in only one branch</source>
        <translation>
            <numerusform>%n 個 broker 只在一個分支運作</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) with only a different log end offset or high watermark</source>
        <translation>
            <numerusform>只有日誌末端位移或高水位不同：%n 個分割區</numerusform>
        </translation>
    </message>
    <message>
        <source>Both branches have the same leaders, ISRs and losses.</source>
        <translation>兩個分支的 Leader、ISR 與遺失的訊息都相同。</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差異</translation>
    </message>
    <message>
        <source>Differences between the two branches</source>
        <translation>兩個分支的差異</translation>
    </message>
    <message>
        <source>Differences: %1</source>
        <translation>差異：%1</translation>
    </message>
    <message numerus="yes">
        <source>ISR of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區的 ISR</numerusform>
        </translation>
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
            <numerusform>%n 個分割區的 Leader</numerusform>
        </translation>
    </message>
    <message>
        <source>lost records: %1 here, %2 in the other branch</source>
        <translation>遺失的訊息：此處 %1，另一分支 %2</translation>
    </message>
    <message>
        <source>only in the other branch</source>
        <translation>只在另一個分支</translation>
    </message>
    <message>
        <source>only in this branch</source>
        <translation>只在這個分支</translation>
    </message>
    <message numerus="yes">
        <source>replicas of %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區的副本</numerusform>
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
        <translation>關閉</translation>
    </message>
    <message>
        <source>Float or dock</source>
        <translation>浮動或停靠</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventFolds</name>
    <message numerus="yes">
        <source>%n ISR change(s)</source>
        <translation>
            <numerusform>%n 次 ISR 變動</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) moved</source>
        <translation>
            <numerusform>%n 個 Leader 轉移</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other event(s)</source>
        <translation>
            <numerusform>其他 %n 個事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n 個分割區離線</numerusform>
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
        <translation>時間</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虛擬時間</translation>
    </message>
</context>
<context>
    <name>hw::ui::EventsPanel</name>
    <message numerus="yes">
        <source>%1 older event(s) not shown: too many at once</source>
        <translation>
            <numerusform>%1 個較早的事件未顯示：同時發生的事件過多</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Why?</source>
        <translation>為什麼(&amp;W)？</translation>
    </message>
    <message>
        <source>Collapse e&amp;ffects</source>
        <translation>收合衍生事件(&amp;F)</translation>
    </message>
    <message>
        <source>Event types to show</source>
        <translation>要顯示的事件類型</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Exp&amp;and effects</source>
        <translation>展開衍生事件(&amp;A)</translation>
    </message>
    <message>
        <source>Filter events</source>
        <translation>篩選事件</translation>
    </message>
    <message>
        <source>Go to this &amp;moment</source>
        <translation>跳到此時間點(&amp;M)</translation>
    </message>
    <message>
        <source>Hide routine events</source>
        <translation>隱藏例行事件</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全選</translation>
    </message>
    <message>
        <source>Select none</source>
        <translation>全部不選</translation>
    </message>
    <message>
        <source>Types</source>
        <translation>類型</translation>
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
        <translation>從(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>說明(&amp;N)</translation>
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
        <translation>螢幕截圖，包含面板和按鈕。</translation>
    </message>
    <message>
        <source>Animation (GIF)</source>
        <translation>動畫（GIF）</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Enter a size from 320x240 to 7680x4320, such as 1280x720.</source>
        <translation>請輸入 320x240 到 7680x4320 之間的尺寸，例如 1280x720。</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>匯出</translation>
    </message>
    <message>
        <source>F&amp;ormat</source>
        <translation>格式(&amp;O)</translation>
    </message>
    <message>
        <source>Include routine &amp;events</source>
        <translation>包含例行事件(&amp;E)</translation>
    </message>
    <message>
        <source>It is one file, and works offline.</source>
        <translation>它是單一檔案，可離線使用。</translation>
    </message>
    <message>
        <source>It pauses for reading.</source>
        <translation>它會暫停以便閱讀。</translation>
    </message>
    <message>
        <source>Picture (PNG)</source>
        <translation>圖片（PNG）</translation>
    </message>
    <message>
        <source>Player for a browser (HTML)</source>
        <translation>瀏覽器播放器（HTML）</translation>
    </message>
    <message>
        <source>Plays all of &quot;%1&quot; with its texts.</source>
        <translation>播放整個「%1」及其文字。</translation>
    </message>
    <message>
        <source>Plays the run in this view, with its captions. Long waits are shortened.</source>
        <translation>以目前的檢視播放這次執行及其說明文字。長時間的等待會縮短。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>預覽</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進度</translation>
    </message>
    <message>
        <source>Report (HTML)</source>
        <translation>報告（HTML）</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>儲存…</translation>
    </message>
    <message>
        <source>T&amp;itle</source>
        <translation>標題(&amp;I)</translation>
    </message>
    <message>
        <source>The &amp;whole window, as it is</source>
        <translation>整個視窗的原貌(&amp;W)</translation>
    </message>
    <message>
        <source>The end time must be after the start time.</source>
        <translation>結束時間必須晚於開始時間。</translation>
    </message>
    <message>
        <source>The run up to the moment shown, with its events, tables and causes.</source>
        <translation>到目前顯示時刻為止的執行，包含事件、表格和原因。</translation>
    </message>
    <message>
        <source>The view at %1 with its caption, without buttons.</source>
        <translation>%1 時的檢視及其說明文字，不含按鈕。</translation>
    </message>
    <message>
        <source>Vector picture (SVG)</source>
        <translation>向量圖（SVG）</translation>
    </message>
</context>
<context>
    <name>hw::ui::Files</name>
    <message>
        <source>An internal error in Highwater stopped the cluster. The window shows the last state before the error.</source>
        <translation>Highwater 發生內部錯誤，叢集已停止。視窗顯示的是錯誤發生前的最後狀態。</translation>
    </message>
    <message>
        <source>Could not open a new window.</source>
        <translation>無法開啟新視窗。</translation>
    </message>
    <message>
        <source>Could not save the session: %1</source>
        <translation>無法儲存工作紀錄：%1</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Highwater exited without saving the last session. Restore it?</source>
        <translation>Highwater 上次結束時沒有儲存工作紀錄。要還原嗎？</translation>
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
        <source>Opened %1</source>
        <translation>已開啟 %1</translation>
    </message>
    <message>
        <source>Opening the session…</source>
        <translation>正在開啟工作紀錄檔…</translation>
    </message>
    <message>
        <source>Run restored</source>
        <translation>已還原先前的執行</translation>
    </message>
    <message>
        <source>Save as scenario</source>
        <translation>另存為情境檔</translation>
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
        <source>Scenarios, lessons, sessions and replays (*.hw *.hwsession *.hwreplay);;All files (*)</source>
        <translation>情境、課程、工作階段與重播 (*.hw *.hwsession *.hwreplay);;所有檔案 (*)</translation>
    </message>
    <message>
        <source>The run is the same with today&apos;s rules.</source>
        <translation>依目前的規則執行，結果相同。</translation>
    </message>
    <message>
        <source>The session remains available under File &gt; Recent runs.</source>
        <translation>工作紀錄會保留在「檔案 &gt; 最近的執行」中。</translation>
    </message>
    <message>
        <source>The session up to the error was saved as %1</source>
        <translation>錯誤發生前的工作紀錄已儲存為 %1</translation>
    </message>
    <message>
        <source>The simulation opens in a new window.</source>
        <translation>模擬會在新視窗開啟。</translation>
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
        <translation>繼續</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暫停</translation>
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
        <translation>此頁面需要 JavaScript，以及 2023 年或之後的瀏覽器。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>right</source>
        <translation>正確</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>錯誤</translation>
    </message>
</context>
<context>
    <name>hw::ui::FilmRecorder</name>
    <message>
        <source>%1: step %2 of %3</source>
        <translation>%1：步驟 %2／%3</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>重點</translation>
    </message>
    <message>
        <source>The export was cancelled.</source>
        <translation>已取消匯出。</translation>
    </message>
    <message>
        <source>The run has no partition %1.</source>
        <translation>這次執行沒有分割區 %1。</translation>
    </message>
    <message>
        <source>The simulation did not respond in time.</source>
        <translation>模擬未及時回應。</translation>
    </message>
</context>
<context>
    <name>hw::ui::Focus</name>
    <message>
        <source>New branch: replayed without that action</source>
        <translation>新分支：已略過該動作重播</translation>
    </message>
    <message>
        <source>That event is no longer in the history.</source>
        <translation>該事件已不在歷史中。</translation>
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
        <translation>新增目標</translation>
    </message>
    <message numerus="yes">
        <source>Exercise with %n goal(s)</source>
        <translation>
            <numerusform>有 %n 個目標的練習</numerusform>
        </translation>
    </message>
    <message>
        <source>Goals of the exercise</source>
        <translation>練習的目標</translation>
    </message>
    <message>
        <source>Makes this step an exercise. Its actions become the solution.</source>
        <translation>把這一步變成練習，它的動作會成為解答。</translation>
    </message>
</context>
<context>
    <name>hw::ui::GoalList</name>
    <message>
        <source>A goal is broken. Find out why, and try again.</source>
        <translation>有一項目標已違反。請找出原因，再試一次。</translation>
    </message>
    <message>
        <source>All replicas are in sync</source>
        <translation>所有副本都已同步</translation>
    </message>
    <message>
        <source>Broken</source>
        <translation>已違反</translation>
    </message>
    <message>
        <source>Broker %1 has no replicas and is stopped</source>
        <translation>broker %1 沒有副本且已停止</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Every broker has restarted</source>
        <translation>每個 broker 都已重新啟動</translation>
    </message>
    <message>
        <source>Every partition has a leader</source>
        <translation>每個分割區都有 Leader</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目標</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Kept</source>
        <translation>維持中</translation>
    </message>
    <message numerus="yes">
        <source>No ISR shrinks below %n replica(s)</source>
        <translation>
            <numerusform>沒有任何 ISR 縮減到少於 %n 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>No acknowledged record is lost</source>
        <translation>沒有遺失任何已確認的訊息</translation>
    </message>
    <message>
        <source>No partition goes offline</source>
        <translation>沒有分割區離線</translation>
    </message>
    <message>
        <source>No unclean election is run or enabled</source>
        <translation>沒有執行或啟用 Unclean 選舉</translation>
    </message>
    <message>
        <source>No write is rejected</source>
        <translation>沒有寫入被拒絕</translation>
    </message>
    <message>
        <source>Result of the exercise</source>
        <translation>練習結果</translation>
    </message>
    <message>
        <source>Solved. Every goal is met.</source>
        <translation>完成。所有目標都已達成。</translation>
    </message>
    <message>
        <source>The replication factor is at least %1</source>
        <translation>副本因子至少為 %1</translation>
    </message>
    <message>
        <source>The writes of %1 are acknowledged within a second</source>
        <translation>%1 的寫入在一秒內獲得確認</translation>
    </message>
    <message>
        <source>To do</source>
        <translation>未完成</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>再試一次</translation>
    </message>
    <message>
        <source>Two brokers have each record before it is acknowledged</source>
        <translation>每則訊息在確認前已存在兩個 broker 上</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>為什麼？</translation>
    </message>
    <message>
        <source>Writes continue if any one broker fails</source>
        <translation>任一 broker 故障時仍可寫入</translation>
    </message>
</context>
<context>
    <name>hw::ui::GridTable</name>
    <message>
        <source>%1 lost nothing in these failures.</source>
        <translation>%1 在這些故障中沒有遺失訊息。</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>套用</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>目前</translation>
    </message>
    <message>
        <source>Gives your cluster these settings</source>
        <translation>把這些設定套用到你的叢集</translation>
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
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n 個 broker 已停機</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區</numerusform>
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
        <source>&amp;Query</source>
        <translation>查詢(&amp;Q)</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建議</translation>
    </message>
    <message>
        <source>Assumption</source>
        <translation>假設</translation>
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
        <source>Cluster description</source>
        <translation>叢集描述</translation>
    </message>
    <message>
        <source>Cluster description to import</source>
        <translation>要匯入的叢集描述</translation>
    </message>
    <message>
        <source>Cluster imported. Click a broker to stop it, or press Play.</source>
        <translation>叢集已匯入。可以點選 broker 將它停止，或按「播放」。</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>衝突</translation>
    </message>
    <message>
        <source>Double-click a finding to open the cluster and select the affected item</source>
        <translation>按兩下檢查結果，即可開啟叢集並選取受影響的項目</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>錯誤</translation>
    </message>
    <message>
        <source>Fin&amp;dings</source>
        <translation>檢查結果(&amp;D)</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>檢查結果</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>檢查結果</translation>
    </message>
    <message>
        <source>Ignored</source>
        <translation>已忽略</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>匯入真實叢集</translation>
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
        <translation>或查詢運作中的叢集(&amp;C)：</translation>
    </message>
    <message>
        <source>Part of the input is damaged or was not read. What-if results may miss a failure.</source>
        <translation>部分輸入已損毀或未能讀取。假設分析的結果可能遺漏故障。</translation>
    </message>
    <message>
        <source>Paste the output or contents of one of these, or drop a file here:
kafka-topics --describe, kcat -L, kafka-reassign-partitions --generate,
kafka-configs, kafka-metadata-quorum, rpk, server.properties, Docker Compose, Strimzi</source>
        <translation>貼上 kafka-topics --describe 或 kcat 的輸出，模擬失去一個 broker 的影響
kafka-configs, kafka-metadata-quorum, rpk, server.properties, Docker Compose, Strimzi</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>計畫</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>問題</translation>
    </message>
    <message>
        <source>Querying %1…</source>
        <translation>正在查詢 %1…</translation>
    </message>
    <message>
        <source>Reads the cluster&apos;s metadata and settings without SASL authentication. The cluster is not modified.</source>
        <translation>讀取叢集的中繼資料和設定，不使用 SASL 驗證。不會修改叢集。</translation>
    </message>
    <message>
        <source>Strip t&amp;railing comments from broker.rack</source>
        <translation>移除 broker.rack 結尾的註解(&amp;R)</translation>
    </message>
    <message>
        <source>The inputs conflict. S&amp;ource to use:</source>
        <translation>輸入內容互相衝突。要採用的來源(&amp;O)：</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>類型</translation>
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
        <translation>%1（停機）</translation>
    </message>
    <message>
        <source>%1 of data</source>
        <translation>%1 資料</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) cannot be reassigned</source>
        <translation>
            <numerusform>%n 個分割區無法重新指派</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) to reassign</source>
        <translation>
            <numerusform>要重新指派 %n 個分割區</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) to create</source>
        <translation>
            <numerusform>要建立 %n 個副本</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Simulate</source>
        <translation>模擬(&amp;S)</translation>
    </message>
    <message>
        <source>A&amp;t most one replica per rack</source>
        <translation>每個機架最多一個副本(&amp;T)</translation>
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
        <translation>重新指派前後的 broker</translation>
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
        <source>Even out replicas and leaders</source>
        <translation>平衡副本和 Leader</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>Leader 數</translation>
    </message>
    <message>
        <source>No replicas need to move.</source>
        <translation>不需要搬移任何副本。</translation>
    </message>
    <message>
        <source>Opens the cluster with this reassignment in progress</source>
        <translation>開啟叢集並執行這項重新指派</translation>
    </message>
    <message>
        <source>Part&amp;itions per batch:</source>
        <translation>每批分割區數(&amp;I)：</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>Reassignment batch</source>
        <translation>重新指派批次</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本數</translation>
    </message>
    <message>
        <source>Replication &amp;factor:</source>
        <translation>副本因子(&amp;F)：</translation>
    </message>
    <message>
        <source>Replication throttle, used in both the generated commands and the simulation</source>
        <translation>複寫限速，同時套用於產生的命令和模擬</translation>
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
        <translation>不變</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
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
        <translation>匯出報告…</translation>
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
        <translation>正在讀取日誌…</translation>
    </message>
    <message>
        <source>Save replay…</source>
        <translation>儲存重播…</translation>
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
        <source>Clear text</source>
        <translation>清除文字</translation>
    </message>
</context>
<context>
    <name>hw::ui::KeysDialog</name>
    <message>
        <source>&amp;New shortcut:</source>
        <translation>新快速鍵(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation>重設(&amp;R)</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>動作</translation>
    </message>
    <message>
        <source>Ass&amp;ign</source>
        <translation>指定(&amp;I)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Customize shortcuts</source>
        <translation>自訂快速鍵</translation>
    </message>
    <message>
        <source>New shortcut</source>
        <translation>新快速鍵</translation>
    </message>
    <message>
        <source>Restore the default shortcut</source>
        <translation>還原為預設快速鍵</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>快速鍵</translation>
    </message>
</context>
<context>
    <name>hw::ui::LayoutForm</name>
    <message>
        <source>A cluster needs at least one broker.</source>
        <translation>叢集至少需要一個 broker。</translation>
    </message>
    <message>
        <source>A rack&apos;s name cannot contain a comma, &lt; or &gt;.</source>
        <translation>機架名稱不能包含逗號、&lt; 或 &gt;。</translation>
    </message>
    <message>
        <source>Add a rack</source>
        <translation>新增機架</translation>
    </message>
    <message>
        <source>Brokers</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Brokers in rack %1</source>
        <translation>第 %1 個機架的 broker 數</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>控制器</translation>
    </message>
    <message>
        <source>Controllers in rack %1</source>
        <translation>第 %1 個機架的控制器數</translation>
    </message>
    <message>
        <source>Delay to %1</source>
        <translation>到 %1 的延遲</translation>
    </message>
    <message>
        <source>Each rack needs a name.</source>
        <translation>每個機架都需要名稱。</translation>
    </message>
    <message>
        <source>Min ISR</source>
        <translation>最小 ISR</translation>
    </message>
    <message>
        <source>Name of rack %1</source>
        <translation>第 %1 個機架的名稱</translation>
    </message>
    <message>
        <source>One rack</source>
        <translation>單一機架</translation>
    </message>
    <message>
        <source>One-way delay between racks %1 and %2</source>
        <translation>第 %1 和第 %2 個機架之間的單向延遲</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>Three regions</source>
        <translation>三個地區</translation>
    </message>
    <message>
        <source>Three zones</source>
        <translation>三個可用區</translation>
    </message>
    <message>
        <source>Two racks have the name %1.</source>
        <translation>有兩個機架都叫 %1。</translation>
    </message>
    <message>
        <source>Two sites</source>
        <translation>兩個站點</translation>
    </message>
    <message>
        <source>Two sites with a witness</source>
        <translation>兩個站點加見證站點</translation>
    </message>
    <message>
        <source>Without any, the cluster has one controller that never fails.</source>
        <translation>都不設定時，叢集會有一個永不故障的控制器。</translation>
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
            <numerusform>%n 個分割區離線</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) writable only inside the rack</source>
        <translation>
            <numerusform>%n 個分割區只能從機架內寫入</numerusform>
        </translation>
    </message>
    <message>
        <source>All brokers are in one rack, so its loss stops the cluster.</source>
        <translation>所有 broker 都在同一個機架，該機架故障時叢集就會停擺。</translation>
    </message>
    <message>
        <source>If it is isolated</source>
        <translation>如果它斷網</translation>
    </message>
    <message>
        <source>If it is lost</source>
        <translation>如果它故障</translation>
    </message>
    <message>
        <source>One rack alone, such as %1, satisfies min ISR, so an acknowledged record may exist only there.</source>
        <translation>單一機架（例如 %1）就能滿足最小 ISR，因此已確認的訊息可能只存在於該處。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>預覽</translation>
    </message>
    <message>
        <source>Quorum lost</source>
        <translation>控制器不過半</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>機架</translation>
    </message>
    <message>
        <source>Survives</source>
        <translation>可以承受</translation>
    </message>
    <message>
        <source>There is no preview for more than %1 brokers.</source>
        <translation>超過 %1 個 broker 時沒有預覽。</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>What the layout survives</source>
        <translation>這個配置能承受的故障</translation>
    </message>
    <message numerus="yes">
        <source>acks=all stops on %n partition(s)</source>
        <translation>
            <numerusform>%n 個分割區無法以 acks=all 寫入</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::LedgerPanel</name>
    <message>
        <source>Consumer delivery report</source>
        <translation>消費者傳送報告</translation>
    </message>
    <message>
        <source>Filter the report</source>
        <translation>篩選傳送報告</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>遺失的訊息</translation>
    </message>
    <message>
        <source>Lost records: click a row to see the election that caused the loss</source>
        <translation>遺失的訊息：按一下某列，查看造成遺失的選舉</translation>
    </message>
    <message>
        <source>Producer delivery report</source>
        <translation>生產者的傳送報告</translation>
    </message>
    <message>
        <source>Start producer…</source>
        <translation>啟動生產者…</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonDocument</name>
    <message>
        <source>A line cannot begin with a language code such as “en:”.</source>
        <translation>一行不能以「en:」之類的語言代碼開頭。</translation>
    </message>
    <message>
        <source>The question of step %1 still needs a text, two answers, a correct one, or an explanation.</source>
        <translation>步驟 %1 的問題還需要題目、兩個答案、一個正確答案或解說。</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonEditor</name>
    <message>
        <source>Actions on the cluster do not change this lesson. To add one, close the editor and make a new lesson.</source>
        <translation>對叢集的操作不會改變這堂課。若要加入操作，請關閉編輯器並製作新的課程。</translation>
    </message>
    <message>
        <source>Add a pause</source>
        <translation>新增暫停</translation>
    </message>
    <message>
        <source>Another program has changed %1.</source>
        <translation>其他程式已變更 %1。</translation>
    </message>
    <message>
        <source>Another program has changed this lesson. Replace its changes with yours?</source>
        <translation>其他程式已變更這個課程。要以你的變更取代嗎？</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Cannot be saved yet: %1</source>
        <translation>還不能儲存：%1</translation>
    </message>
    <message>
        <source>Click another moment on the timeline first. This one has a pause, or is outside the lesson.</source>
        <translation>請先在時間軸上點選另一個時刻。這個時刻已有暫停，或不在課程範圍內。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Close the editor</source>
        <translation>關閉編輯器</translation>
    </message>
    <message>
        <source>Could not save: %1</source>
        <translation>無法儲存：%1</translation>
    </message>
    <message>
        <source>Discard my edits and reload</source>
        <translation>捨棄我的編輯並重新載入</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>不儲存</translation>
    </message>
    <message>
        <source>Editor status</source>
        <translation>編輯器狀態</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>匯出…</translation>
    </message>
    <message>
        <source>Highwater</source>
        <translation>Highwater</translation>
    </message>
    <message>
        <source>Its version will be kept as %1.</source>
        <translation>它的版本會保留為 %1。</translation>
    </message>
    <message>
        <source>Later steps depend on its actions, so the selected step now runs them.</source>
        <translation>後面的步驟需要它的動作，因此改由選取的步驟執行。</translation>
    </message>
    <message>
        <source>Lesson title</source>
        <translation>課程標題</translation>
    </message>
    <message>
        <source>My lesson</source>
        <translation>我的課程</translation>
    </message>
    <message>
        <source>Not saved yet: %1</source>
        <translation>尚未儲存：%1</translation>
    </message>
    <message>
        <source>Pause %1: %2</source>
        <translation>暫停 %1：%2</translation>
    </message>
    <message>
        <source>Pauses at the moment that the timeline shows</source>
        <translation>在時間軸目前顯示的時刻暫停</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>播放課程</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Redo the edit</source>
        <translation>重做這次編輯</translation>
    </message>
    <message>
        <source>Remove the pause</source>
        <translation>移除暫停</translation>
    </message>
    <message>
        <source>Remove the step</source>
        <translation>移除步驟</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>取代</translation>
    </message>
    <message>
        <source>Running the lesson…</source>
        <translation>正在執行課程…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>儲存</translation>
    </message>
    <message>
        <source>Save as a new lesson</source>
        <translation>另存為新課程</translation>
    </message>
    <message>
        <source>Save the lesson</source>
        <translation>儲存課程</translation>
    </message>
    <message>
        <source>Save your changes to this lesson?</source>
        <translation>要儲存你對這個課程的變更嗎？</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已儲存：%1</translation>
    </message>
    <message>
        <source>Saves the lesson, and plays it</source>
        <translation>儲存課程並播放</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>步驟 %1：%2</translation>
    </message>
    <message>
        <source>Steps and pauses</source>
        <translation>步驟與暫停</translation>
    </message>
    <message>
        <source>Text of the step or pause</source>
        <translation>步驟或暫停的文字</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>復原</translation>
    </message>
    <message>
        <source>Undo the last edit</source>
        <translation>復原上一次編輯</translation>
    </message>
    <message>
        <source>View of the step</source>
        <translation>步驟的檢視</translation>
    </message>
    <message>
        <source>View: all partitions</source>
        <translation>檢視：所有分割區</translation>
    </message>
    <message>
        <source>View: the records of %1</source>
        <translation>檢視：%1 的訊息</translation>
    </message>
</context>
<context>
    <name>hw::ui::LessonPage</name>
    <message>
        <source>About to happen</source>
        <translation>即將發生</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>解答</translation>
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
        <source>Command output</source>
        <translation>命令輸出</translation>
    </message>
    <message>
        <source>Delivery results</source>
        <translation>傳送結果</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>編輯</translation>
    </message>
    <message>
        <source>Edit this lesson</source>
        <translation>編輯這堂課程</translation>
    </message>
    <message>
        <source>End this lesson</source>
        <translation>結束這一課</translation>
    </message>
    <message>
        <source>Explore freely</source>
        <translation>自由探索</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>匯出…</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Go to the start of the previous step (Page Up)</source>
        <translation>回到上一步的開頭（Page Up）</translation>
    </message>
    <message>
        <source>Hide tool output</source>
        <translation>隱藏工具輸出</translation>
    </message>
    <message>
        <source>Key moment</source>
        <translation>關鍵時刻</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Output of the commands that query the cluster in this step</source>
        <translation>這一步中叢集查詢命令的輸出</translation>
    </message>
    <message>
        <source>Pause the lesson and control the running cluster yourself</source>
        <translation>暫停課程，自行操作運作中的叢集</translation>
    </message>
    <message>
        <source>Paused. Press Space to resume.</source>
        <translation>已暫停。按空白鍵繼續。</translation>
    </message>
    <message>
        <source>Play this step</source>
        <translation>執行這一步</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>問題</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重上本課</translation>
    </message>
    <message>
        <source>Restart the lesson from the first step</source>
        <translation>從第一步重新開始課程</translation>
    </message>
    <message>
        <source>Return to this step. Your changes are kept as a branch.</source>
        <translation>返回這一步。你的變更會保留為分支。</translation>
    </message>
    <message>
        <source>Save this lesson as a page that plays in a browser, or as a GIF</source>
        <translation>將這堂課儲存為可在瀏覽器播放的網頁或 GIF</translation>
    </message>
    <message>
        <source>Shortcut: Page Down</source>
        <translation>快速鍵：Page Down</translation>
    </message>
    <message>
        <source>Show a solution</source>
        <translation>顯示解法</translation>
    </message>
    <message>
        <source>Show hints</source>
        <translation>顯示提示</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>看答案</translation>
    </message>
    <message>
        <source>Show tool output</source>
        <translation>顯示工具輸出</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>略過等待</translation>
    </message>
    <message>
        <source>Skip the animation</source>
        <translation>略過動畫</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>Step of the record</source>
        <translation>訊息的步驟</translation>
    </message>
    <message>
        <source>Step text</source>
        <translation>步驟說明</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>重點</translation>
    </message>
    <message>
        <source>The lesson is paused. The cluster is running, and you control it.</source>
        <translation>課程已暫停。叢集持續執行，你可以自由操作。</translation>
    </message>
    <message>
        <source>Use the buttons above the brokers, right-click an item, or enter this command in the console: %1</source>
        <translation>可使用 broker 上方的按鈕、在項目上按右鍵，或在主控台輸入此命令：%1</translation>
    </message>
    <message>
        <source>Wait progress</source>
        <translation>等待進度</translation>
    </message>
    <message>
        <source>You ran &quot;%1&quot;, but this step needs a different action. Press Ctrl+Z to undo.</source>
        <translation>你執行了「%1」，但這一步需要其他操作。按 Ctrl+Z 可復原。</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>換你動手</translation>
    </message>
    <message>
        <source>‹ All lessons</source>
        <translation>‹ 所有課程</translation>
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
        <translation>%1（已開始）</translation>
    </message>
    <message>
        <source>%1 has changed, and was reloaded.</source>
        <translation>%1 已變更，並已重新載入。</translation>
    </message>
    <message>
        <source>%1 has no commands.</source>
        <translation>%1 沒有任何命令。</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>A lesson can only be made from a simulated run.</source>
        <translation>只能用模擬的執行製作課程。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Discard and start the lesson</source>
        <translation>捨棄並開始課程</translation>
    </message>
    <message>
        <source>Each lesson sets up a situation, asks you to predict the outcome, and then runs it. A lesson creates its own cluster.</source>
        <translation>每一課會先建立情境，請你預測結果，再實際執行。課程會建立自己的叢集。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>課程</translation>
    </message>
    <message>
        <source>Make a lesson from this run</source>
        <translation>用這次執行製作課程</translation>
    </message>
    <message>
        <source>Mark all lessons as not started</source>
        <translation>將所有課程標示為尚未開始</translation>
    </message>
    <message>
        <source>My lessons</source>
        <translation>我的課程</translation>
    </message>
    <message>
        <source>Open a lesson from a file…</source>
        <translation>從檔案開啟課程…</translation>
    </message>
    <message>
        <source>Reset progress</source>
        <translation>重設進度</translation>
    </message>
    <message>
        <source>The lesson has ended, and you can keep using its cluster. Your previous cluster could not be restored: %1</source>
        <translation>課程已結束，你可以繼續使用課程的叢集。無法還原先前的叢集：%1</translation>
    </message>
    <message>
        <source>The lesson has ended. Your previous cluster is restored.</source>
        <translation>課程已結束，先前的叢集已還原。</translation>
    </message>
    <message>
        <source>This lesson runs on real %1. Waits run in real time, and you cannot rewind.</source>
        <translation>此課程在真實的 %1 上執行。等待以實際時間進行，且無法倒轉。</translation>
    </message>
    <message>
        <source>Your actions become steps, with a pause at each key moment</source>
        <translation>你的操作會成為步驟，並在每個關鍵時刻暫停</translation>
    </message>
    <message>
        <source>Your changes are kept as a separate branch. The lesson resumes where it left off.</source>
        <translation>你的變更已保留為獨立的分支。課程從中斷處繼續。</translation>
    </message>
    <message>
        <source>Your cluster cannot be restored after the lesson. Discard it?</source>
        <translation>課程結束後無法還原你的叢集。要捨棄它嗎？</translation>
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
        <source>%1. Every partition also needs a leader.</source>
        <translation>%1。每個分割區也都需要有 Leader。</translation>
    </message>
    <message>
        <source>%1: bring it back online first</source>
        <translation>%1：請先讓它恢復上線</translation>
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
        <translation>變更</translation>
    </message>
    <message>
        <source>Change the real cluster %1?</source>
        <translation>要變更真實叢集 %1 嗎？</translation>
    </message>
    <message>
        <source>Fetching offsets…</source>
        <translation>正在取得位移…</translation>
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
        <source>Bold: broker id</source>
        <translation>粗體：broker ID</translation>
    </message>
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
        <source>leader count</source>
        <translation>Leader 數</translation>
    </message>
    <message>
        <source>new leader</source>
        <translation>新 Leader</translation>
    </message>
    <message>
        <source>offline or unreachable</source>
        <translation>離線或無法連線</translation>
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
        <source>&amp;Brokers</source>
        <translation>Broker 數(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Partitions</source>
        <translation>分割區數(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Replication factor</source>
        <translation>副本因子(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Seed</source>
        <translation>種子(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Zones</source>
        <translation>可用區(&amp;Z)</translation>
    </message>
    <message>
        <source>0.11: leader epochs, unclean election off</source>
        <translation>0.11：Leader epoch，Unclean 選舉關閉</translation>
    </message>
    <message>
        <source>0.8: replica.lag.max.messages, unclean election on</source>
        <translation>0.8：replica.lag.max.messages，Unclean 選舉開啟</translation>
    </message>
    <message>
        <source>10 random keys: uneven distribution</source>
        <translation>10 個隨機鍵：分布不均</translation>
    </message>
    <message>
        <source>2.8: ZooKeeper, with a broker as controller</source>
        <translation>2.8：ZooKeeper，由 broker 擔任控制器</translation>
    </message>
    <message>
        <source>3.9: KRaft without ELR</source>
        <translation>3.9：KRaft，沒有 ELR</translation>
    </message>
    <message>
        <source>4.1: a reassignment waits for all its replicas</source>
        <translation>4.1：重新指派要等所有副本</translation>
    </message>
    <message>
        <source>4.4: KRaft, ELR, acks=all by default</source>
        <translation>4.4：KRaft、ELR，預設 acks=all</translation>
    </message>
    <message>
        <source>A record&apos;s key determines its partition</source>
        <translation>訊息的鍵決定它的分割區</translation>
    </message>
    <message>
        <source>Clients and settings</source>
        <translation>用戶端與設定</translation>
    </message>
    <message>
        <source>Combined nodes: each controller is also a broker</source>
        <translation>合併節點：每個控制器同時也是 broker</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>建立</translation>
    </message>
    <message>
        <source>First broker &amp;id</source>
        <translation>第一個 broker id(&amp;I)</translation>
    </message>
    <message>
        <source>If the table has no controllers, the first three brokers vote.</source>
        <translation>若表格中沒有控制器，則由前三個 broker 投票。</translation>
    </message>
    <message>
        <source>Include topic test_repli, a producer and a consumer</source>
        <translation>包含主題 test_repli、一個生產者和一個消費者</translation>
    </message>
    <message>
        <source>Kafka &amp;version</source>
        <translation>Kafka 版本(&amp;V)</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>更多選項</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新增叢集</translation>
    </message>
    <message>
        <source>Racks and controllers</source>
        <translation>機架與控制器</translation>
    </message>
    <message>
        <source>Rec&amp;ords per second</source>
        <translation>每秒訊息數(&amp;O)</translation>
    </message>
    <message>
        <source>Record &amp;keys</source>
        <translation>訊息鍵(&amp;K)</translation>
    </message>
    <message>
        <source>S&amp;ettings</source>
        <translation>設定(&amp;E)</translation>
    </message>
    <message>
        <source>Settings for all brokers, one key=value per line</source>
        <translation>所有 broker 的設定，每行一個 key=value</translation>
    </message>
    <message>
        <source>The same seed and the same commands give the same run</source>
        <translation>相同的種子和命令會產生相同的執行結果</translation>
    </message>
    <message>
        <source>none: each batch goes to one partition</source>
        <translation>無：每個批次寫入一個分割區</translation>
    </message>
    <message>
        <source>sequential: spread over all partitions</source>
        <translation>循序：分散到所有分割區</translation>
    </message>
</context>
<context>
    <name>hw::ui::NextLine</name>
    <message>
        <source>Next expected event</source>
        <translation>預期的下一個事件</translation>
    </message>
    <message>
        <source>No forecast</source>
        <translation>無法預測</translation>
    </message>
    <message>
        <source>No forecast: %1</source>
        <translation>無法預測：%1</translation>
    </message>
    <message>
        <source>The limit is %1 (replica.lag.time.max.ms), and the leader checks it only every %2.</source>
        <translation>上限是 %1（replica.lag.time.max.ms），而 Leader 每 %2才檢查一次。</translation>
    </message>
</context>
<context>
    <name>hw::ui::PanelBar</name>
    <message>
        <source>Details</source>
        <translation>詳細資料</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Show or hide figures, timers, epochs and the timeline&apos;s lanes (O)</source>
        <translation>顯示或隱藏數據、計時、epoch 與時間軸的泳道（O）</translation>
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
        <translation>傳送報告</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>課程</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Records</source>
        <translation>訊息</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主題</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假設分析</translation>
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
        <translation>篩選分割區</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割區</translation>
    </message>
</context>
<context>
    <name>hw::ui::Plots</name>
    <message>
        <source>%1 (from the group offsets)</source>
        <translation>%1（從群組位移起算）</translation>
    </message>
    <message>
        <source>%1 (with internal topics)</source>
        <translation>%1（含內部主題）</translation>
    </message>
    <message>
        <source>%1, max %2</source>
        <translation>%1，最高 %2</translation>
    </message>
    <message>
        <source>At least one metric must be selected.</source>
        <translation>至少要選取一個指標。</translation>
    </message>
    <message>
        <source>Choose or export metrics</source>
        <translation>選擇或匯出指標</translation>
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
        <source>Window blanked. Press any key to restore it.</source>
        <translation>視窗已遮住。按任意鍵即可恢復。</translation>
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
        <translation>鍵與值序列化為位元組的方式</translation>
    </message>
    <message>
        <source>Maximum batch size in bytes</source>
        <translation>批次大小上限（位元組）</translation>
    </message>
    <message>
        <source>Maximum number of retries for a failed send</source>
        <translation>送出失敗後最多重試幾次</translation>
    </message>
    <message>
        <source>Maximum time to wait for a batch to fill</source>
        <translation>等待批次填滿的最長時間</translation>
    </message>
    <message>
        <source>Records per second</source>
        <translation>每秒的訊息數</translation>
    </message>
    <message>
        <source>all: wait for all in-sync replicas. 1: wait for the leader. 0: do not wait.</source>
        <translation>all：等待所有同步副本。1：等待 Leader。0：不等待。</translation>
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
        <source>none, sequence, random:N or fixed:TEXT. The key determines the partition.</source>
        <translation>none、sequence、random:N 或 fixed:TEXT。鍵決定分割區。</translation>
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
        <translation>選項 %1</translation>
    </message>
    <message>
        <source>Answer %1 is right</source>
        <translation>選項 %1 是正確答案</translation>
    </message>
    <message>
        <source>Ask a question</source>
        <translation>提出問題</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>正確</translation>
    </message>
    <message>
        <source>Explanation of the right answer</source>
        <translation>正確答案的說明</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>問題</translation>
    </message>
</context>
<context>
    <name>hw::ui::RackTitle</name>
    <message>
        <source>Stop, kill or start every broker in rack %1</source>
        <translation>停止、強制終止或啟動機架 %1 的所有 broker</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReasonButton</name>
    <message>
        <source>Copy the equivalent command for a real cluster: %1</source>
        <translation>複製適用於真實叢集的對應命令：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::ReassignDialog</name>
    <message>
        <source> bytes/s</source>
        <translation> 位元組/秒</translation>
    </message>
    <message>
        <source>%1 will reject acks=all writes until the new replicas are in sync, because min.insync.replicas is %2.</source>
        <translation>在新副本同步之前，%1 會拒絕 acks=all 寫入，因為 min.insync.replicas 是 %2。</translation>
    </message>
    <message>
        <source>%1 will reject all acks=all writes, because min.insync.replicas is %2.</source>
        <translation>%1 會拒絕所有 acks=all 寫入，因為 min.insync.replicas 是 %2。</translation>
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
        <translation>新增副本：%1。新副本同步後移除：%2。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Cancel the reassignment</source>
        <translation>取消副本重新指派</translation>
    </message>
    <message>
        <source>Change anyway</source>
        <translation>仍要變更</translation>
    </message>
    <message>
        <source>Current replicas: %1</source>
        <translation>目前的副本：%1</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>不會有任何改變。</translation>
    </message>
    <message>
        <source>Only the order changes: broker %1 becomes the preferred leader.</source>
        <translation>只有順序改變：broker %1 成為偏好 Leader。</translation>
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
        <source>Replicas must be broker ids separated by commas, such as 2,3,1.</source>
        <translation>副本必須是以逗號分隔的 broker 編號，例如 2,3,1。</translation>
    </message>
    <message>
        <source>Replication factor</source>
        <translation>副本因子</translation>
    </message>
    <message>
        <source>The first replica is the preferred leader. Brokers: %1</source>
        <translation>第一個副本是偏好 Leader。broker：%1</translation>
    </message>
    <message numerus="yes">
        <source>The reassignment of %n partition(s) must end first. It waits until the new replica list is in sync.</source>
        <translation>
            <numerusform>%n 個分割區的副本重新指派必須先結束。它正在等待新的副本清單同步。</numerusform>
        </translation>
    </message>
    <message>
        <source>The replication factor of this partition changes from %1 to %2.</source>
        <translation>這個分割區的副本因子從 %1 變成 %2。</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>none</source>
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
    <name>hw::ui::RecordsQuestion</name>
    <message>
        <source>Anyone who has the file can read the keys and values that it shows.</source>
        <translation>任何取得這個檔案的人都能讀取其中顯示的鍵和值。</translation>
    </message>
    <message>
        <source>Anyone who has the link can read their keys, values and headers.</source>
        <translation>任何取得這個連結的人都能讀取這些訊息的鍵、值和標頭。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>複製連結</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>儲存</translation>
    </message>
    <message>
        <source>This export can show records from real clients. Save it?</source>
        <translation>匯出的內容可能顯示真實用戶端的訊息。要儲存嗎？</translation>
    </message>
    <message>
        <source>This link contains records from real clients. Copy it?</source>
        <translation>這個連結包含真實用戶端的訊息。要複製嗎？</translation>
    </message>
</context>
<context>
    <name>hw::ui::RemedyList</name>
    <message>
        <source>None of the simulated fixes helps.</source>
        <translation>模擬過的解法都沒有效果。</translation>
    </message>
    <message>
        <source>Result: %1</source>
        <translation>結果：%1</translation>
    </message>
    <message>
        <source>Result: %1, but %2</source>
        <translation>結果：%1，但%2</translation>
    </message>
    <message>
        <source>Suggested fixes (simulated)</source>
        <translation>建議的解法（經過模擬）</translation>
    </message>
</context>
<context>
    <name>hw::ui::Report</name>
    <message>
        <source>%1 from %2</source>
        <translation>%1 從 %2 起</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n change(s) of leader or ISR</source>
        <translation>
            <numerusform>%1：Leader 或 ISR 變更 %n 次</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n record(s) in %2, starting at offset %3</source>
        <translation>
            <numerusform>%1：%2 從位移 %3 起的 %n 則訊息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more incident(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 個問題未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more replica(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 個副本未列出。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more row(s) omitted.</source>
        <translation>
            <numerusform>另有 %n 列未列出。</numerusform>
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
        <translation>叢集</translation>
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
        <source>Delivery report by consumer group</source>
        <translation>各消費者群組的傳送報告</translation>
    </message>
    <message>
        <source>Delivery report by producer</source>
        <translation>各生產者的傳送報告</translation>
    </message>
    <message>
        <source>Diverges at offset</source>
        <translation>分歧起始位移</translation>
    </message>
    <message>
        <source>Each entry starts with an incident, followed by its chain of causes.</source>
        <translation>每個項目先列出問題，再依序列出其因果鏈。</translation>
    </message>
    <message>
        <source>Earlier stalls of at least %1 in total</source>
        <translation>更早的停滯合計至少 %1</translation>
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
        <translation>問題與原因</translation>
    </message>
    <message>
        <source>Kafka version</source>
        <translation>Kafka 版本</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>落後</translation>
    </message>
    <message>
        <source>Latest problem of %1</source>
        <translation>%1 最近的問題</translation>
    </message>
    <message>
        <source>Leader epochs</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Log end</source>
        <translation>日誌末端</translation>
    </message>
    <message>
        <source>Lost records</source>
        <translation>遺失的訊息</translation>
    </message>
    <message>
        <source>No acknowledged records were lost, no partitions went offline, and no writes were rejected.</source>
        <translation>沒有已確認的訊息遺失，沒有分割區離線，也沒有寫入被拒絕。</translation>
    </message>
    <message>
        <source>No notable events.</source>
        <translation>沒有重要事件。</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Playback</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>讀取</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>規則</translation>
    </message>
    <message numerus="yes">
        <source>Run with %n broker(s), up to %1</source>
        <translation>
            <numerusform>%n 個 broker 的一次執行，到 %1 為止</numerusform>
        </translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Scenario file: save it as run.hw, and open it in Highwater to reproduce this run</source>
        <translation>情境檔：存成 run.hw，再用 Highwater 開啟，即可重現這次執行</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>亂數種子</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>設定與命令</translation>
    </message>
    <message>
        <source>Showing the latest %1 events (%2 omitted).</source>
        <translation>顯示最新的 %1 個事件（省略 %2 個）。</translation>
    </message>
    <message>
        <source>Stalls</source>
        <translation>停滯</translation>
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
        <source>The cluster at %1</source>
        <translation>%1 時的叢集</translation>
    </message>
    <message>
        <source>The commands of this run are not available.</source>
        <translation>無法取得此次執行的命令。</translation>
    </message>
    <message>
        <source>The dashed line marks the moment shown. Ticks above a line are commands. Hover over a marker for details.</source>
        <translation>虛線標示所顯示的時間點。線上方的刻度代表命令。將游標移到標記上可查看詳細資訊。</translation>
    </message>
    <message numerus="yes">
        <source>The history no longer includes the first %n event(s) of the run.</source>
        <translation>
            <numerusform>最早的 %n 個事件已不再保留。</numerusform>
        </translation>
    </message>
    <message>
        <source>The tables and the diagram show the state at virtual time %1 on branch “%2”.</source>
        <translation>表格與叢集圖顯示分支「%2」在虛擬時間 %1 的狀態。</translation>
    </message>
    <message>
        <source>The tables and the diagram show the state at virtual time %1.</source>
        <translation>表格與叢集圖顯示虛擬時間 %1 的狀態。</translation>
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
        <source>Writes</source>
        <translation>寫入</translation>
    </message>
    <message>
        <source>acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已確認</translation>
    </message>
    <message numerus="yes">
        <source>and %n more nearby</source>
        <translation>
            <numerusform>附近還有 %n 個</numerusform>
        </translation>
    </message>
    <message>
        <source>at risk</source>
        <translation>有遺失風險</translation>
    </message>
    <message>
        <source>broker %1: %2</source>
        <translation>broker %1：%2</translation>
    </message>
    <message>
        <source>brokers not running</source>
        <translation>未運作的 broker</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重複</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message numerus="yes">
        <source>first of %n occurrence(s)</source>
        <translation>
            <numerusform>共 %n 次，此為第一次</numerusform>
        </translation>
    </message>
    <message>
        <source>leader unreachable</source>
        <translation>Leader 無法連線</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>離線</translation>
    </message>
    <message>
        <source>partitions</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>processed twice</source>
        <translation>重複處理</translation>
    </message>
    <message>
        <source>reordered</source>
        <translation>亂序</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>sent but lost</source>
        <translation>送出後遺失</translation>
    </message>
    <message>
        <source>sent but not delivered</source>
        <translation>送出後未送達</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已略過</translation>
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
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
</context>
<context>
    <name>hw::ui::Reruns</name>
    <message>
        <source>Applied %1</source>
        <translation>已套用 %1</translation>
    </message>
    <message>
        <source>Back to the comparison</source>
        <translation>回到比較</translation>
    </message>
    <message>
        <source>Copied the grid with its assumptions</source>
        <translation>已複製對照表和它的假設</translation>
    </message>
    <message>
        <source>HTML files (*.html);;PNG pictures (*.png)</source>
        <translation>HTML 檔案 (*.html);;PNG 圖片 (*.png)</translation>
    </message>
    <message>
        <source>Preparing the comparison</source>
        <translation>正在準備比較</translation>
    </message>
    <message>
        <source>Save comparison</source>
        <translation>儲存比較</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>The brokers started over with %1. Your earlier run is a branch in the timeline.</source>
        <translation>broker 已用 %1 重新開始。先前的模擬是時間軸上的一個分支。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SavedRunDialog</name>
    <message>
        <source>&amp;Rerun</source>
        <translation>重新執行(&amp;R)</translation>
    </message>
    <message>
        <source>Branch</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>關閉</translation>
    </message>
    <message>
        <source>Rerun replays the session&apos;s inputs with the rules of this release. The file stays as it is.</source>
        <translation>「重新執行」會以此版本的規則重播工作紀錄檔的輸入。檔案不會變更。</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>儲存的執行</translation>
    </message>
    <message>
        <source>The tables show the run as it was saved, under the rules of Kafka %1.</source>
        <translation>表格顯示儲存當時、依 Kafka %1 規則的執行結果。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SavedRunModel</name>
    <message>
        <source>Acked</source>
        <translation>已確認</translation>
    </message>
    <message>
        <source>Acked but lost</source>
        <translation>確認後遺失</translation>
    </message>
    <message>
        <source>After</source>
        <translation>之後</translation>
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
        <translation>變更</translation>
    </message>
    <message>
        <source>Delivery report</source>
        <translation>傳送報告</translation>
    </message>
    <message>
        <source>Duplicated</source>
        <translation>重複</translation>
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
        <translation>失敗</translation>
    </message>
    <message>
        <source>Failed but written</source>
        <translation>失敗但已寫入</translation>
    </message>
    <message>
        <source>High watermark</source>
        <translation>高水位</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>傳送中</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader (unclean election)</source>
        <translation>Leader（Unclean 選舉）</translation>
    </message>
    <message>
        <source>Leader and ISR history</source>
        <translation>Leader 與 ISR 歷程</translation>
    </message>
    <message>
        <source>Leader epoch</source>
        <translation>Leader epoch</translation>
    </message>
    <message>
        <source>Lost with acks=0</source>
        <translation>acks=0 遺失</translation>
    </message>
    <message>
        <source>Out of order</source>
        <translation>順序錯亂</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分割區</translation>
    </message>
    <message>
        <source>Partitions at the end</source>
        <translation>結束時的分割區</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>生產者</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已送出</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>none</source>
        <translation>無</translation>
    </message>
</context>
<context>
    <name>hw::ui::ScenarioRunner</name>
    <message>
        <source>%1 contains no commands.</source>
        <translation>%1 裡沒有命令。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n command(s) completed.</source>
        <translation>
            <numerusform>%1：完成 %n 個命令。</numerusform>
        </translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>無法讀取 %1：%2</translation>
    </message>
</context>
<context>
    <name>hw::ui::SearchStatus</name>
    <message>
        <source>Cancel search</source>
        <translation>取消搜尋</translation>
    </message>
    <message>
        <source>Searching: %1 of up to %2 records, %3 of %4 partitions complete</source>
        <translation>搜尋中：已搜尋 %1 則訊息（最多 %2 則），%4 個分割區中已完成 %3 個</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>搜尋中…</translation>
    </message>
</context>
<context>
    <name>hw::ui::SendRecordDialog</name>
    <message>
        <source>&amp;Key</source>
        <translation>鍵(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Partition</source>
        <translation>分割區(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主題(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>Records with the same key go to the same partition</source>
        <translation>鍵相同的訊息會送往同一個分割區</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>送出</translation>
    </message>
    <message>
        <source>Send a record</source>
        <translation>送出一則訊息</translation>
    </message>
    <message>
        <source>The key has %1 bytes. Shorten it to %2 bytes.</source>
        <translation>鍵有 %1 位元組。請縮短到 %2 位元組以內。</translation>
    </message>
    <message>
        <source>The record goes to partition %1.</source>
        <translation>訊息將送往分割區 %1。</translation>
    </message>
    <message>
        <source>The record goes to partition %1. By its key alone, it would go to partition %2.</source>
        <translation>訊息將送往分割區 %1。若只看鍵，則會送往分割區 %2。</translation>
    </message>
    <message>
        <source>The value has %1 bytes. Shorten it to %2 bytes.</source>
        <translation>值有 %1 位元組。請縮短到 %2 位元組以內。</translation>
    </message>
    <message>
        <source>There is no topic to write to. Create one first.</source>
        <translation>沒有可寫入的主題。請先建立主題。</translation>
    </message>
    <message>
        <source>This key goes to partition %1: its murmur2 hash modulo %2 partitions.</source>
        <translation>這個鍵會送往分割區 %1：其 murmur2 雜湊值除以 %2 個分割區的餘數。</translation>
    </message>
    <message>
        <source>Topic %1 does not exist. Choose another topic.</source>
        <translation>主題 %1 不存在。請選擇其他主題。</translation>
    </message>
    <message>
        <source>Type a key or a value.</source>
        <translation>請輸入鍵或值。</translation>
    </message>
    <message>
        <source>Without a key, the producer chooses any available partition.</source>
        <translation>沒有鍵時，生產者會任選一個可用的分割區。</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自動</translation>
    </message>
    <message>
        <source>no key</source>
        <translation>沒有鍵</translation>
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
        <source>Link copied to the clipboard. Open it with File &gt; Share &gt; Paste a run.</source>
        <translation>連結已複製到剪貼簿。可用「檔案 &gt; 分享 &gt; 貼上執行紀錄」開啟。</translation>
    </message>
    <message>
        <source>Nothing to paste. Copy a highwater: link or a scenario first.</source>
        <translation>沒有可貼上的內容。請先複製 highwater: 連結或情境檔。</translation>
    </message>
    <message>
        <source>Scenario copied to the clipboard, as text and as a file.</source>
        <translation>情境檔已複製到剪貼簿，可貼上為文字或檔案。</translation>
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
        <translation>按一下或按 Enter，在兩個分支中選取這個項目</translation>
    </message>
    <message>
        <source>Close the side-by-side view</source>
        <translation>關閉並排檢視</translation>
    </message>
    <message>
        <source>Cluster in the other branch</source>
        <translation>另一個分支的叢集</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差異</translation>
    </message>
    <message>
        <source>Record outcomes in both branches</source>
        <translation>兩個分支的訊息傳送結果</translation>
    </message>
    <message>
        <source>Return to this run</source>
        <translation>回到這次執行</translation>
    </message>
    <message>
        <source>Summary of differences</source>
        <translation>差異摘要</translation>
    </message>
    <message>
        <source>This item does not exist in the other branch.</source>
        <translation>另一個分支沒有這個項目。</translation>
    </message>
    <message>
        <source>This side is read-only. To make changes, right-click its lane in the timeline and switch to that branch.</source>
        <translation>這一邊是唯讀的。若要變更，請在時間軸上對它的泳道按右鍵，並切換到該分支。</translation>
    </message>
</context>
<context>
    <name>hw::ui::SourceBar</name>
    <message>
        <source>%1 requests per minute</source>
        <translation>每分鐘 %1 個請求</translation>
    </message>
    <message numerus="yes">
        <source>%n item(s) unavailable</source>
        <translation>
            <numerusform>%n 項資訊無法取得</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses…</source>
        <translation>位址…</translation>
    </message>
    <message>
        <source>Allow changes to the cluster. You must type its name to confirm.</source>
        <translation>允許變更這個叢集。必須輸入叢集名稱以確認。</translation>
    </message>
    <message>
        <source>Compare settings</source>
        <translation>比較設定</translation>
    </message>
    <message>
        <source>Last updated %1 ago.</source>
        <translation>上次更新於 %1 前。</translation>
    </message>
    <message>
        <source>Local %1 cluster: %2</source>
        <translation>本機 %1 叢集：%2</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>鎖定</translation>
    </message>
    <message>
        <source>Make the connection read-only again</source>
        <translation>將連線恢復為唯讀</translation>
    </message>
    <message>
        <source>Open the current state as a simulation in a new window. Stopping brokers there does not affect the real cluster.</source>
        <translation>在新視窗以模擬方式開啟目前的狀態。在模擬中停止 broker 不會影響真實叢集。</translation>
    </message>
    <message>
        <source>Open this moment as a simulation that repeats the later broker failures. Compare can then try other settings.</source>
        <translation>將此刻開啟為模擬，並重演之後的 broker 故障。接著可用「比較」嘗試其他設定。</translation>
    </message>
    <message>
        <source>Real cluster %1</source>
        <translation>真實叢集 %1</translation>
    </message>
    <message>
        <source>Replay of %1</source>
        <translation>%1 的重播</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>模擬</translation>
    </message>
    <message>
        <source>Simulate from here</source>
        <translation>從此處模擬</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>模擬</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message>
        <source>The brokers advertise addresses that are unreachable from this machine. Enter addresses that reach them.</source>
        <translation>從這台電腦連不到 broker 公告的位址。請輸入可以連到它們的位址。</translation>
    </message>
    <message>
        <source>This run repeats the broker failures of an incident with simulated producers. Its results were not observed.</source>
        <translation>此次執行以模擬的生產者重演事故中的 broker 故障。其結果並非實際觀測所得。</translation>
    </message>
    <message>
        <source>Unlock…</source>
        <translation>解鎖…</translation>
    </message>
    <message>
        <source>Unreachable: %1</source>
        <translation>無法連線：%1</translation>
    </message>
    <message>
        <source>active controller: node %1</source>
        <translation>作用中的控制器：節點 %1</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>%1 時的狀態</translation>
    </message>
    <message>
        <source>changes allowed</source>
        <translation>允許變更</translation>
    </message>
    <message>
        <source>connecting…</source>
        <translation>連線中…</translation>
    </message>
    <message>
        <source>next attempt in %1 s</source>
        <translation>%1 秒後重試</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>唯讀</translation>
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
        <source>&amp;Protocol</source>
        <translation>協定(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Static member</source>
        <translation>靜態成員(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Topic</source>
        <translation>主題(&amp;T)</translation>
    </message>
    <message>
        <source>Auto &amp;offset reset</source>
        <translation>位移重設策略(&amp;O)</translation>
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
        <source>Show columns that fit</source>
        <translation>依寬度自動顯示欄位</translation>
    </message>
</context>
<context>
    <name>hw::ui::TablesView</name>
    <message>
        <source>Partitions on broker %1: show all</source>
        <translation>broker %1 上的分割區：顯示全部</translation>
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
        <translation>切換到這個分支(&amp;S)</translation>
    </message>
    <message>
        <source>Branch %1</source>
        <translation>分支 %1</translation>
    </message>
    <message>
        <source>Branch name</source>
        <translation>分支名稱</translation>
    </message>
    <message>
        <source>Cannot switch branches while real clients are connected.</source>
        <translation>有真實用戶端連線時，無法切換分支。</translation>
    </message>
    <message>
        <source>Close the side-&amp;by-side view</source>
        <translation>關閉並排檢視(&amp;B)</translation>
    </message>
    <message>
        <source>Go to the latest state of this branch (End)</source>
        <translation>前往這個分支的最新狀態（End）</translation>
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
        <source>Original run</source>
        <translation>原始執行</translation>
    </message>
    <message>
        <source>Other branches start from this one. Remove them first.</source>
        <translation>有其他分支從這個分支分出。請先移除它們。</translation>
    </message>
    <message>
        <source>Play backwards</source>
        <translation>倒轉播放</translation>
    </message>
    <message>
        <source>Play backwards. Click again to speed up.</source>
        <translation>倒轉播放。再按一次可加快。</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>重新命名(&amp;N)…</translation>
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
        <translation>並排顯示(&amp;B)</translation>
    </message>
    <message>
        <source>Start of the recording.</source>
        <translation>記錄的起點。</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新開始</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>後退一步</translation>
    </message>
    <message>
        <source>Step back to just before the previous notable event (Left)</source>
        <translation>後退到上一個重要事件之前（左方向鍵）</translation>
    </message>
    <message>
        <source>The first branch cannot be removed, because all other branches derive from it.</source>
        <translation>無法移除最初的分支，因為其他分支都由它分出。</translation>
    </message>
    <message>
        <source>There is no command to redo</source>
        <translation>沒有可重做的命令</translation>
    </message>
    <message>
        <source>There is no command to undo</source>
        <translation>沒有可復原的命令</translation>
    </message>
    <message>
        <source>This is the current branch.</source>
        <translation>這是目前的分支。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Timeline status</source>
        <translation>時間軸狀態</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>復原</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>復原：%1</translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeTrack</name>
    <message>
        <source>%1 (beside)</source>
        <translation>%1（並排）</translation>
    </message>
    <message numerus="yes">
        <source>%n more branch(es)</source>
        <translation>
            <numerusform>還有 %n 個分支</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more branch(es). Scroll with Ctrl+wheel, or Up and Down.</source>
        <translation>
            <numerusform>還有 %n 個分支。可用 Ctrl+滾輪或上下方向鍵捲動。</numerusform>
        </translation>
    </message>
    <message>
        <source>Click to collapse the lanes.</source>
        <translation>按一下可收合泳道。</translation>
    </message>
    <message>
        <source>Click to expand the lanes.</source>
        <translation>按一下可展開泳道。</translation>
    </message>
    <message>
        <source>Drag to move through time. Scroll to zoom. An action in the history starts a new branch.</source>
        <translation>拖曳可移動時間，滾輪可縮放。在歷史中操作會建立新分支。</translation>
    </message>
    <message>
        <source>History, at %1</source>
        <translation>歷史，%1</translation>
    </message>
    <message>
        <source>Lane: %1</source>
        <translation>泳道：%1</translation>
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
        <source>Timeline</source>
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
        <source>Bootstrap servers: %1</source>
        <translation>Bootstrap 伺服器：%1</translation>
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
        <source>Exit presentation</source>
        <translation>結束簡報</translation>
    </message>
    <message>
        <source>Kafka %1</source>
        <translation>Kafka %1</translation>
    </message>
    <message>
        <source>Kafka %1, rules of Highwater %2</source>
        <translation>Kafka %1，Highwater %2 的規則</translation>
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
        <source>Rerun with today&apos;s rules</source>
        <translation>以目前的規則重新執行</translation>
    </message>
    <message>
        <source>Show or hide the lessons (F2)</source>
        <translation>顯示或隱藏課程（F2）</translation>
    </message>
    <message>
        <source>Simulates Kafka %1 with seed %2.</source>
        <translation>模擬 Kafka %1，種子為 %2。</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Start a healthy cluster with the same layout and settings. Undo restores this run.</source>
        <translation>以相同的配置和設定啟動健康的叢集。「復原」可回到這次執行。</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新開始</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>單步</translation>
    </message>
    <message>
        <source>Step to the next notable event and pause (Right)</source>
        <translation>單步到下一個重要事件並暫停（右方向鍵）</translation>
    </message>
    <message>
        <source>This run keeps the rules of the release that saved it. Later releases corrected some of them. The file stays as it is.</source>
        <translation>這次執行沿用儲存它的版本的規則，其中有些已在之後的版本修正。檔案不會改變。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Virtual seconds per second: [ slower, ] faster, \ back to 1×</source>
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
        <source>Virtual time since the cluster started</source>
        <translation>叢集啟動以來的虛擬時間</translation>
    </message>
    <message>
        <source>Wall-clock time</source>
        <translation>實際時間</translation>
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
        <translation>最新(&amp;N)</translation>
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
        <source>Requests and responses of %1</source>
        <translation>%1 的請求與回應</translation>
    </message>
    <message>
        <source>Save the transcript</source>
        <translation>儲存請求與回應</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文字檔 (*.txt)</translation>
    </message>
</context>
<context>
    <name>hw::ui::Views</name>
    <message>
        <source>All partitions are healthy.</source>
        <translation>所有分割區都正常。</translation>
    </message>
    <message>
        <source>Unhealthy partition %1 of %2</source>
        <translation>第 %1 個異常分割區，共 %2 個</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhatIfPanel</name>
    <message>
        <source>Affected partitions</source>
        <translation>受影響的分割區</translation>
    </message>
    <message>
        <source>Failure impact</source>
        <translation>故障影響</translation>
    </message>
    <message>
        <source>Losing %1: %2</source>
        <translation>失去 %1：%2</translation>
    </message>
    <message>
        <source>No partitions affected by losing %1</source>
        <translation>%1 故障時沒有分割區受影響</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>尚無結果。</translation>
    </message>
    <message>
        <source>Partitions affected by losing %1</source>
        <translation>%1 故障時受影響的分割區</translation>
    </message>
</context>
<context>
    <name>hw::ui::WhyPanel</name>
    <message>
        <source>Back to the original run</source>
        <translation>回到原本的執行</translation>
    </message>
    <message>
        <source>Chain of causes</source>
        <translation>因果鏈</translation>
    </message>
    <message>
        <source>Go to this moment</source>
        <translation>跳到此時間點</translation>
    </message>
    <message>
        <source>Repeat the run without this action in a new branch, shown side by side</source>
        <translation>在新分支中略過這個動作重新執行，並排顯示</translation>
    </message>
    <message>
        <source>To see a chain of causes here, click an event, a range of lost records in the Ledger table, or &quot;Why?&quot; next to a client&apos;s error.</source>
        <translation>點選事件、傳送報告中的一段遺失訊息，或用戶端錯誤旁的「為什麼？」，即可在這裡查看因果鏈。</translation>
    </message>
    <message>
        <source>Without this action</source>
        <translation>若沒有這個動作</translation>
    </message>
    <message>
        <source>client</source>
        <translation>用戶端</translation>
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
        <translation>規則</translation>
    </message>
</context>
<context>
    <name>hw::ui::Work</name>
    <message>
        <source>Autosave failed</source>
        <translation>自動儲存失敗</translation>
    </message>
    <message>
        <source>Autosave failed, so a crash would lose your latest changes.</source>
        <translation>自動儲存失敗。如果程式當機，最近的變更將會遺失。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>刪除</translation>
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
        <source>Keep all</source>
        <translation>全部保留</translation>
    </message>
    <message numerus="yes">
        <source>Recent runs take more than %1. Delete the oldest %n run(s)?</source>
        <translation>
            <numerusform>最近的執行已佔用超過 %1。要刪除最舊的 %n 次執行嗎？</numerusform>
        </translation>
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
        <source>Save your changes to this cluster?</source>
        <translation>要儲存對這個叢集的變更嗎？</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已儲存 %1</translation>
    </message>
    <message>
        <source>Saving the session…</source>
        <translation>正在儲存工作紀錄檔…</translation>
    </message>
    <message>
        <source>Sessions (*.hwsession)</source>
        <translation>工作紀錄檔 (*.hwsession)</translation>
    </message>
    <message>
        <source>This frees %1, and deletes the runs up to %2.</source>
        <translation>這會釋放 %1，並刪除 %2 及更早的執行。</translation>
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
            <numerusform>%n 個分割區停滯</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly stalled</source>
        <translation>部分停滯</translation>
    </message>
    <message>
        <source>Stalled</source>
        <translation>停滯</translation>
    </message>
    <message>
        <source>Writes per second</source>
        <translation>每秒寫入</translation>
    </message>
    <message>
        <source>Writes stalled</source>
        <translation>寫入停滯</translation>
    </message>
</context>
</TS>
