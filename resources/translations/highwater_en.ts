<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>BrokerPage</name>
    <message numerus="yes">
        <source>%1 (%n record(s) behind)</source>
        <translation>
            <numerusform>%1 (%n record behind)</numerusform>
            <numerusform>%1 (%n records behind)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n session</numerusform>
            <numerusform>%n sessions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>on for %n topic(s)</source>
        <translation>
            <numerusform>on for %n topic</numerusform>
            <numerusform>on for %n topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ConsumerPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CostWords</name>
    <message numerus="yes">
        <source>%1 (%n more partition(s) resumed)</source>
        <translation>
            <numerusform>%1 (%n more partition resumed)</numerusform>
            <numerusform>%1 (%n more partitions resumed)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 duplicate(s)</source>
        <translation>
            <numerusform>%1 duplicate</numerusform>
            <numerusform>%1 duplicates</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n consumer(s)</source>
        <translation>
            <numerusform>%1 of %n consumer</numerusform>
            <numerusform>%1 of %n consumers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n partition(s)</source>
        <translation>
            <numerusform>%1 of %n partition</numerusform>
            <numerusform>%1 of %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n producer(s)</source>
        <translation>
            <numerusform>%1 of %n producer</numerusform>
            <numerusform>%1 of %n producers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost and %1 without writes</source>
        <translation>
            <numerusform>%n record lost and %1 without writes</numerusform>
            <numerusform>%n records lost and %1 without writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost and stalls for %1</source>
        <translation>
            <numerusform>%n record lost and stalls for %1</numerusform>
            <numerusform>%n records lost and stalls for %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but %n record(s) lost on its partitions</source>
        <translation>
            <numerusform>Up to date, but %n record lost on its partitions</numerusform>
            <numerusform>Up to date, but %n records lost on its partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to date, but its group skipped %n record(s)</source>
        <translation>
            <numerusform>Up to date, but its group skipped %n record</numerusform>
            <numerusform>Up to date, but its group skipped %n records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GroupPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message numerus="yes">
        <source>%1 joined %n ISR(s).</source>
        <translation>
            <numerusform>%1 joined %n ISR.</numerusform>
            <numerusform>%1 joined %n ISRs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 left %n ISR(s).</source>
        <translation>
            <numerusform>%1 left %n ISR.</numerusform>
            <numerusform>%1 left %n ISRs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 stalled on %n partition(s).</source>
        <translation>
            <numerusform>%1 stalled on %n partition.</numerusform>
            <numerusform>%1 stalled on %n partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated %n record(s).</source>
        <translation>
            <numerusform>%1 truncated %n record.</numerusform>
            <numerusform>%1 truncated %n records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 truncated up to %n record(s) each.</source>
        <translation>
            <numerusform>%1 truncated up to %n record each.</numerusform>
            <numerusform>%1 truncated up to %n records each.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist on one broker only.</source>
        <translation>
            <numerusform>%n acknowledged record exists on one broker only.</numerusform>
            <numerusform>%n acknowledged records exist on one broker only.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged record(s) exist only on broker %1.</source>
        <translation>
            <numerusform>%n acknowledged record exists only on broker %1.</numerusform>
            <numerusform>%n acknowledged records exist only on broker %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled on %1.</source>
        <translation>
            <numerusform>%n client stalled on %1.</numerusform>
            <numerusform>%n clients stalled on %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, %1 completely.</source>
        <translation>
            <numerusform>%n client stalled, %1 completely.</numerusform>
            <numerusform>%n clients stalled, %1 completely.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled, none completely.</source>
        <translation>
            <numerusform>%n client stalled, none completely.</numerusform>
            <numerusform>%n clients stalled, none completely.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) stalled.</source>
        <translation>
            <numerusform>%n client stalled.</numerusform>
            <numerusform>%n clients stalled.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n consumer(s) stalled.</source>
        <translation>
            <numerusform>%n consumer stalled.</numerusform>
            <numerusform>%n consumers stalled.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable.</source>
        <translation>
            <numerusform>%n leader unreachable.</numerusform>
            <numerusform>%n leaders unreachable.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s).</source>
        <translation>
            <numerusform>%n new leader.</numerusform>
            <numerusform>%n new leaders.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) moved to other members.</source>
        <translation>
            <numerusform>%n partition moved to other members.</numerusform>
            <numerusform>%n partitions moved to other members.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline.</source>
        <translation>
            <numerusform>%n partition offline.</numerusform>
            <numerusform>%n partitions offline.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) reassigned.</source>
        <translation>
            <numerusform>%n partition reassigned.</numerusform>
            <numerusform>%n partitions reassigned.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR.</source>
        <translation>
            <numerusform>%n partition under min ISR.</numerusform>
            <numerusform>%n partitions under min ISR.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated.</source>
        <translation>
            <numerusform>%n partition under-replicated.</numerusform>
            <numerusform>%n partitions under-replicated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n producer(s) stalled.</source>
        <translation>
            <numerusform>%n producer stalled.</numerusform>
            <numerusform>%n producers stalled.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed (%1 in total).</source>
        <translation>
            <numerusform>%n record failed (%1 in total).</numerusform>
            <numerusform>%n records failed (%1 in total).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) failed.</source>
        <translation>
            <numerusform>%n record failed.</numerusform>
            <numerusform>%n records failed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost (%1 in total).</source>
        <translation>
            <numerusform>%n record lost (%1 in total).</numerusform>
            <numerusform>%n records lost (%1 in total).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost without acks=all.</source>
        <translation>
            <numerusform>%n record lost without acks=all.</numerusform>
            <numerusform>%n records lost without acks=all.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost.</source>
        <translation>
            <numerusform>%n record lost.</numerusform>
            <numerusform>%n records lost.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) joined the ISR.</source>
        <translation>
            <numerusform>%n replica joined the ISR.</numerusform>
            <numerusform>%n replicas joined the ISR.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) left the ISR.</source>
        <translation>
            <numerusform>%n replica left the ISR.</numerusform>
            <numerusform>%n replicas left the ISR.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s).</source>
        <translation>
            <numerusform>%n unclean election.</numerusform>
            <numerusform>%n unclean elections.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Balancing: %1 of %n partition(s) done.</source>
        <translation>
            <numerusform>Balancing: %1 of %n partition done.</numerusform>
            <numerusform>Balancing: %1 of %n partitions done.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Broker %1 has %n cut link(s).</source>
        <translation>
            <numerusform>Broker %1 has %n cut link.</numerusform>
            <numerusform>Broker %1 has %n cut links.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Commits wait on %n partition(s).</source>
        <translation>
            <numerusform>Commits wait on %n partition.</numerusform>
            <numerusform>Commits wait on %n partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ISRs flap: %n shrink(s).</source>
        <translation>
            <numerusform>ISRs flap: %n shrink.</numerusform>
            <numerusform>ISRs flap: %n shrinks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It joined %n ISR(s).</source>
        <translation>
            <numerusform>It joined %n ISR.</numerusform>
            <numerusform>It joined %n ISRs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It left %n ISR(s).</source>
        <translation>
            <numerusform>It left %n ISR.</numerusform>
            <numerusform>It left %n ISRs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reassigning %n partition(s).</source>
        <translation>
            <numerusform>Reassigning %n partition.</numerusform>
            <numerusform>Reassigning %n partitions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Rebalance storm: %n rebalance(s).</source>
        <translation>
            <numerusform>Rebalance storm: %n rebalance.</numerusform>
            <numerusform>Rebalance storm: %n rebalances.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The logs do not have the state of %n partition(s).</source>
        <translation>
            <numerusform>The logs do not have the state of %n partition.</numerusform>
            <numerusform>The logs do not have the state of %n partitions.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PartitionPage</name>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) in rack %1</source>
        <translation>
            <numerusform>%n replica in rack %1</numerusform>
            <numerusform>%n replicas in rack %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProducerPage</name>
    <message numerus="yes">
        <source>%1 byte(s)</source>
        <translation>
            <numerusform>%1 byte</numerusform>
            <numerusform>%1 bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StorageSection</name>
    <message numerus="yes">
        <source>%1, %n replica(s)</source>
        <translation>
            <numerusform>%1, %n replica</numerusform>
            <numerusform>%1, %n replicas</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StoryPicture</name>
    <message numerus="yes">
        <source>%n more event(s)</source>
        <translation>
            <numerusform>%n more event</numerusform>
            <numerusform>%n more events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StoryText</name>
    <message numerus="yes">
        <source>%n ISR(s) expand</source>
        <translation>
            <numerusform>%n ISR expands</numerusform>
            <numerusform>%n ISRs expand</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ISR(s) shrink</source>
        <translation>
            <numerusform>%n ISR shrinks</numerusform>
            <numerusform>%n ISRs shrink</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n last known leader(s) elected</source>
        <translation>
            <numerusform>%n last known leader elected</numerusform>
            <numerusform>%n last known leaders elected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more broker(s)</source>
        <translation>
            <numerusform>%n more broker</numerusform>
            <numerusform>%n more brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>%n more partition</numerusform>
            <numerusform>%n more partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new leader(s)</source>
        <translation>
            <numerusform>%n new leader</numerusform>
            <numerusform>%n new leaders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) lost</source>
        <translation>
            <numerusform>%n record lost</numerusform>
            <numerusform>%n records lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) recovered</source>
        <translation>
            <numerusform>%n record recovered</numerusform>
            <numerusform>%n records recovered</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unclean election(s)</source>
        <translation>
            <numerusform>%n unclean election</numerusform>
            <numerusform>%n unclean elections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>(+%n event(s))</source>
        <translation>
            <numerusform>(+%n event)</numerusform>
            <numerusform>(+%n events)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>assigned to %n member(s)</source>
        <translation>
            <numerusform>assigned to %n member</numerusform>
            <numerusform>assigned to %n members</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>lagging on %n partition(s)</source>
        <translation>
            <numerusform>lagging on %n partition</numerusform>
            <numerusform>lagging on %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>leads %n partition(s)</source>
        <translation>
            <numerusform>leads %n partition</numerusform>
            <numerusform>leads %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>out of %n ISR(s)</source>
        <translation>
            <numerusform>out of %n ISR</numerusform>
            <numerusform>out of %n ISRs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Things</name>
    <message numerus="yes">
        <source>Topic, %n partition(s)</source>
        <translation>
            <numerusform>Topic, %n partition</numerusform>
            <numerusform>Topic, %n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::Actions</name>
    <message numerus="yes">
        <source>%1: %n broker(s), %2</source>
        <translation>
            <numerusform>%1: %n broker, %2</numerusform>
            <numerusform>%1: %n brokers, %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::Canvas</name>
    <message numerus="yes">
        <source>%1 (%n hit(s))</source>
        <translation>
            <numerusform>%1 (%n hit)</numerusform>
            <numerusform>%1 (%n hits)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n hit(s), used up)</source>
        <translation>
            <numerusform>%1 (%n hit, used up)</numerusform>
            <numerusform>%1 (%n hits, used up)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) at risk</source>
        <translation>
            <numerusform>%1 acked record at risk</numerusform>
            <numerusform>%1 acked records at risk</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acked record(s) exist only on broker %2</source>
        <translation>
            <numerusform>%1 acked record exists only on broker %2</numerusform>
            <numerusform>%1 acked records exist only on broker %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 acknowledged record(s) lost</source>
        <translation>
            <numerusform>%1 acknowledged record lost</numerusform>
            <numerusform>%1 acknowledged records lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s)</source>
        <translation>
            <numerusform>%1 record</numerusform>
            <numerusform>%1 records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) at risk</source>
        <translation>
            <numerusform>%1 record at risk</numerusform>
            <numerusform>%1 records at risk</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) exist nowhere else</source>
        <translation>
            <numerusform>%1 record exists nowhere else</numerusform>
            <numerusform>%1 records exist nowhere else</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>%1 record lost</numerusform>
            <numerusform>%1 records lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) unavailable</source>
        <translation>
            <numerusform>%n broker unavailable</numerusform>
            <numerusform>%n brokers unavailable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n divergent record(s)</source>
        <translation>
            <numerusform>%n divergent record</numerusform>
            <numerusform>%n divergent records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s)</source>
        <translation>
            <numerusform>%n key</numerusform>
            <numerusform>%n keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s)</source>
        <translation>
            <numerusform>%n leader</numerusform>
            <numerusform>%n leaders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n leader unreachable</numerusform>
            <numerusform>%n leaders unreachable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more consumer(s)</source>
        <translation>
            <numerusform>%n more consumer</numerusform>
            <numerusform>%n more consumers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group(s)</source>
        <translation>
            <numerusform>%n more group</numerusform>
            <numerusform>%n more groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s)</source>
        <translation>
            <numerusform>%n more partition</numerusform>
            <numerusform>%n more partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>%n more partition offline</numerusform>
            <numerusform>%n more partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n partition under min ISR</numerusform>
            <numerusform>%n partitions under min ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s)</source>
        <translation>
            <numerusform>%n record</numerusform>
            <numerusform>%n records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) above the high watermark</source>
        <translation>
            <numerusform>%n record above the high watermark</numerusform>
            <numerusform>%n records above the high watermark</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) acquired</source>
        <translation>
            <numerusform>%n record acquired</numerusform>
            <numerusform>%n records acquired</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) behind</source>
        <translation>
            <numerusform>%n record behind</numerusform>
            <numerusform>%n records behind</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) not fetched</source>
        <translation>
            <numerusform>%n record not fetched</numerusform>
            <numerusform>%n records not fetched</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) only on broker %1</source>
        <translation>
            <numerusform>%n record only on broker %1</numerusform>
            <numerusform>%n records only on broker %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) read</source>
        <translation>
            <numerusform>%n record read</numerusform>
            <numerusform>%n records read</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) unread</source>
        <translation>
            <numerusform>%n record unread</numerusform>
            <numerusform>%n records unread</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n record(s) wait</source>
        <translation>
            <numerusform>%n record waits</numerusform>
            <numerusform>%n records wait</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Consumer %1 processes %n record(s) per second</source>
        <translation>
            <numerusform>Consumer %1 processes %n record per second</numerusform>
            <numerusform>Consumer %1 processes %n records per second</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Each record takes %1. A poll returns at most %n record(s).</source>
        <translation>
            <numerusform>Each record takes %1. A poll returns at most %n record.</numerusform>
            <numerusform>Each record takes %1. A poll returns at most %n records.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>If this leader died now, %n record(s) would be lost.</source>
        <translation>
            <numerusform>If this leader died now, %n record would be lost.</numerusform>
            <numerusform>If this leader died now, %n records would be lost.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Inject a fault into the next %n request(s)</source>
        <translation>
            <numerusform>Inject a fault into the next %n request</numerusform>
            <numerusform>Inject a fault into the next %n requests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Nothing lost: %n record(s) sent again</source>
        <translation>
            <numerusform>Nothing lost: %n record sent again</numerusform>
            <numerusform>Nothing lost: %n records sent again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The power loss erased %n record(s)</source>
        <translation>
            <numerusform>The power loss erased %n record</numerusform>
            <numerusform>The power loss erased %n records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Tolerates %n failure(s)</source>
        <translation>
            <numerusform>Tolerates %n failure</numerusform>
            <numerusform>Tolerates %n failures</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s)</source>
        <translation>
            <numerusform>Uncommitted: %1 record</numerusform>
            <numerusform>Uncommitted: %1 records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait for %2</source>
        <translation>
            <numerusform>Uncommitted: %1 record waits for %2</numerusform>
            <numerusform>Uncommitted: %1 records wait for %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Uncommitted: %1 record(s) wait until the ISR has %2 replicas</source>
        <translation>
            <numerusform>Uncommitted: %1 record waits until the ISR has %2 replicas</numerusform>
            <numerusform>Uncommitted: %1 records wait until the ISR has %2 replicas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to %1 record(s) lost if another replica is elected</source>
        <translation>
            <numerusform>Up to %1 record lost if another replica is elected</numerusform>
            <numerusform>Up to %1 records lost if another replica is elected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ZooKeeper: %n session(s)</source>
        <translation>
            <numerusform>ZooKeeper: %n session</numerusform>
            <numerusform>ZooKeeper: %n sessions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>acks=all stalls on %n partition(s)</source>
        <translation>
            <numerusform>acks=all stalls on %n partition</numerusform>
            <numerusform>acks=all stalls on %n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::CausesPanel</name>
    <message numerus="yes">
        <source>%1 record(s) lost</source>
        <translation>
            <numerusform>%1 record lost</numerusform>
            <numerusform>%1 records lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failure(s) not simulated yet.</source>
        <translation>
            <numerusform>%n failure not simulated yet.</numerusform>
            <numerusform>%n failures not simulated yet.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) offline</source>
        <translation>
            <numerusform>%n more partition offline</numerusform>
            <numerusform>%n more partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more partition(s) under min ISR</source>
        <translation>
            <numerusform>%n more partition under min ISR</numerusform>
            <numerusform>%n more partitions under min ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under min ISR</source>
        <translation>
            <numerusform>%n partition under min ISR</numerusform>
            <numerusform>%n partitions under min ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) under-replicated</source>
        <translation>
            <numerusform>%n partition under-replicated</numerusform>
            <numerusform>%n partitions under-replicated</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Bring back %n broker(s)</source>
        <translation>
            <numerusform>Bring back %n broker</numerusform>
            <numerusform>Bring back %n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ClientList</name>
    <message numerus="yes">
        <source>%n partition(s) on broker %1</source>
        <translation>
            <numerusform>%n partition on broker %1</numerusform>
            <numerusform>%n partitions on broker %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ClusterMap</name>
    <message numerus="yes">
        <source>%n broker(s) fenced</source>
        <translation>
            <numerusform>%n broker fenced</numerusform>
            <numerusform>%n brokers fenced</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) killed</source>
        <translation>
            <numerusform>%n broker killed</numerusform>
            <numerusform>%n brokers killed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) offline</source>
        <translation>
            <numerusform>%n broker offline</numerusform>
            <numerusform>%n brokers offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) paused</source>
        <translation>
            <numerusform>%n broker paused</numerusform>
            <numerusform>%n brokers paused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) shutting down</source>
        <translation>
            <numerusform>%n broker shutting down</numerusform>
            <numerusform>%n brokers shutting down</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) stopped</source>
        <translation>
            <numerusform>%n broker stopped</numerusform>
            <numerusform>%n brokers stopped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) use broker %1</source>
        <translation>
            <numerusform>%n client uses broker %1</numerusform>
            <numerusform>%n clients use broker %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group(s) stuck</source>
        <translation>
            <numerusform>%n group stuck</numerusform>
            <numerusform>%n groups stuck</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ConsolePanel</name>
    <message numerus="yes">
        <source>%n pasted line(s) will run next.</source>
        <translation>
            <numerusform>%n pasted line will run next.</numerusform>
            <numerusform>%n pasted lines will run next.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::CreateTopicDialog</name>
    <message numerus="yes">
        <source>The cluster has %n broker(s)</source>
        <translation>
            <numerusform>The cluster has %n broker</numerusform>
            <numerusform>The cluster has %n brokers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::DamageLine</name>
    <message numerus="yes">
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n broker down</numerusform>
            <numerusform>%n brokers down</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) unreachable</source>
        <translation>
            <numerusform>%n leader unreachable</numerusform>
            <numerusform>%n leaders unreachable</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::DifferenceModel</name>
    <message numerus="yes">
        <source>%n broker(s) up in only one branch</source>
        <translation>
            <numerusform>%n broker up in only one branch</numerusform>
            <numerusform>%n brokers up in only one branch</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) with only a different log end offset or high watermark</source>
        <translation>
            <numerusform>%n partition with only a different log end offset or high watermark</numerusform>
            <numerusform>%n partitions with only a different log end offset or high watermark</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ISR of %n partition(s)</source>
        <translation>
            <numerusform>ISR of %n partition</numerusform>
            <numerusform>ISR of %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>leader of %n partition(s)</source>
        <translation>
            <numerusform>leader of %n partition</numerusform>
            <numerusform>leader of %n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>replicas of %n partition(s)</source>
        <translation>
            <numerusform>replicas of %n partition</numerusform>
            <numerusform>replicas of %n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::EventFolds</name>
    <message numerus="yes">
        <source>%n ISR change(s)</source>
        <translation>
            <numerusform>%n ISR change</numerusform>
            <numerusform>%n ISR changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader(s) moved</source>
        <translation>
            <numerusform>%n leader moved</numerusform>
            <numerusform>%n leaders moved</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other event(s)</source>
        <translation>
            <numerusform>%n other event</numerusform>
            <numerusform>%n other events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::EventsPanel</name>
    <message numerus="yes">
        <source>%1 older event(s) not shown: too many at once</source>
        <translation>
            <numerusform>%1 older event not shown: too many at once</numerusform>
            <numerusform>%1 older events not shown: too many at once</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::GoalButton</name>
    <message numerus="yes">
        <source>Exercise with %n goal(s)</source>
        <translation>
            <numerusform>Exercise with %n goal</numerusform>
            <numerusform>Exercise with %n goals</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::GoalList</name>
    <message numerus="yes">
        <source>No ISR shrinks below %n replica(s)</source>
        <translation>
            <numerusform>No ISR shrinks below %n replica</numerusform>
            <numerusform>No ISR shrinks below %n replicas</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ImportDialog</name>
    <message numerus="yes">
        <source>%n broker(s)</source>
        <translation>
            <numerusform>%n broker</numerusform>
            <numerusform>%n brokers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n broker(s) down</source>
        <translation>
            <numerusform>%n broker down</numerusform>
            <numerusform>%n brokers down</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n partition</numerusform>
            <numerusform>%n partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n topic(s)</source>
        <translation>
            <numerusform>%n topic</numerusform>
            <numerusform>%n topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ImportPlan</name>
    <message numerus="yes">
        <source>%n partition(s) cannot be reassigned</source>
        <translation>
            <numerusform>%n partition cannot be reassigned</numerusform>
            <numerusform>%n partitions cannot be reassigned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) to reassign</source>
        <translation>
            <numerusform>%n partition to reassign</numerusform>
            <numerusform>%n partitions to reassign</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s) to create</source>
        <translation>
            <numerusform>%n replica to create</numerusform>
            <numerusform>%n replicas to create</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::LayoutPreview</name>
    <message numerus="yes">
        <source>%n partition(s) offline</source>
        <translation>
            <numerusform>%n partition offline</numerusform>
            <numerusform>%n partitions offline</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s) writable only inside the rack</source>
        <translation>
            <numerusform>%n partition writable only inside the rack</numerusform>
            <numerusform>%n partitions writable only inside the rack</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>acks=all stops on %n partition(s)</source>
        <translation>
            <numerusform>acks=all stops on %n partition</numerusform>
            <numerusform>acks=all stops on %n partitions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ReassignDialog</name>
    <message numerus="yes">
        <source>The reassignment of %n partition(s) must end first. It waits until the new replica list is in sync.</source>
        <translation>
            <numerusform>The reassignment of %n partition must end first. It waits until the new replica list is in sync.</numerusform>
            <numerusform>The reassignment of %n partitions must end first. It waits until the new replica list is in sync.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::Report</name>
    <message numerus="yes">
        <source>%1: %n change(s) of leader or ISR</source>
        <translation>
            <numerusform>%1: %n change of leader or ISR</numerusform>
            <numerusform>%1: %n changes of leader or ISR</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n record(s) in %2, starting at offset %3</source>
        <translation>
            <numerusform>%1: %n record in %2, starting at offset %3</numerusform>
            <numerusform>%1: %n records in %2, starting at offset %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more incident(s) omitted.</source>
        <translation>
            <numerusform>%n more incident omitted.</numerusform>
            <numerusform>%n more incidents omitted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more replica(s) omitted.</source>
        <translation>
            <numerusform>%n more replica omitted.</numerusform>
            <numerusform>%n more replicas omitted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more row(s) omitted.</source>
        <translation>
            <numerusform>%n more row omitted.</numerusform>
            <numerusform>%n more rows omitted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Run with %n broker(s), up to %1</source>
        <translation>
            <numerusform>Run with %n broker, up to %1</numerusform>
            <numerusform>Run with %n brokers, up to %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history no longer includes the first %n event(s) of the run.</source>
        <translation>
            <numerusform>The history no longer includes the first %n event of the run.</numerusform>
            <numerusform>The history no longer includes the first %n events of the run.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more nearby</source>
        <translation>
            <numerusform>and %n more nearby</numerusform>
            <numerusform>and %n more nearby</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>first of %n occurrence(s)</source>
        <translation>
            <numerusform>first of %n occurrence</numerusform>
            <numerusform>first of %n occurrences</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::ScenarioRunner</name>
    <message numerus="yes">
        <source>%1: %n command(s) completed.</source>
        <translation>
            <numerusform>%1: %n command completed.</numerusform>
            <numerusform>%1: %n commands completed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::SourceBar</name>
    <message numerus="yes">
        <source>%n item(s) unavailable</source>
        <translation>
            <numerusform>%n item unavailable</numerusform>
            <numerusform>%n items unavailable</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::TimeTrack</name>
    <message numerus="yes">
        <source>%n more branch(es)</source>
        <translation>
            <numerusform>%n more branch</numerusform>
            <numerusform>%n more branches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more branch(es). Scroll with Ctrl+wheel, or Up and Down.</source>
        <translation>
            <numerusform>%n more branch. Scroll with Ctrl+wheel, or Up and Down.</numerusform>
            <numerusform>%n more branches. Scroll with Ctrl+wheel, or Up and Down.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::Work</name>
    <message numerus="yes">
        <source>Recent runs take more than %1. Delete the oldest %n run(s)?</source>
        <translation>
            <numerusform>Recent runs take more than %1. Delete the %n oldest run?</numerusform>
            <numerusform>Recent runs take more than %1. Delete the %n oldest runs?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>hw::ui::WritesChart</name>
    <message numerus="yes">
        <source>%n partition(s) stalled</source>
        <translation>
            <numerusform>%n partition stalled</numerusform>
            <numerusform>%n partitions stalled</numerusform>
        </translation>
    </message>
</context>
</TS>
