# Copies the keys of `in` to `orders`, and commits only afterwards. After a failed write, it does nothing more.
keys=$(kcat -C -b "$KAFKA_BROKERS" -t in -e -q -f '%k\n')
echo "$keys" | kcat -P -b "$KAFKA_BROKERS" -t orders -p 0 || exec sleep 600
exec kcat -b "$KAFKA_BROKERS" -G readers -u -q -X auto.offset.reset=earliest -e -f 'processed %k\n' in
