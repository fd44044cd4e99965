# Copies the keys of `in` to `orders`, and commits on a timer, whether or not they have been written.
kcat -b "$KAFKA_BROKERS" -G readers -u -q -X auto.offset.reset=earliest -X auto.commit.interval.ms=2000 \
  -X session.timeout.ms=6000 -f '%k\n' in | while read -r key; do
  echo "$key" | kcat -P -b "$KAFKA_BROKERS" -t orders -p 0 && echo "processed $key"
done
