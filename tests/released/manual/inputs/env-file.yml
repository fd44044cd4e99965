services:
  kafka:
    image: apache/kafka:3.9.0
    env_file: kafka.env
    environment:
      KAFKA_NODE_ID: 1
  kafka-2:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_BROKER_RACK: middle
  kafka-3:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: 3
      KAFKA_BROKER_RACK: middle
