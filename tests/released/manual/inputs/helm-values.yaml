controller:
  replicaCount: 3
  minId: 1
broker:
  replicaCount: 0
