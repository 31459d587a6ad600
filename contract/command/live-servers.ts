/** The real server that `live` starts for each kata. Pages read this table, and a test holds it to the command's own. */
export const liveServers: ReadonlyMap<string, string> = new Map([
  ['election-on-etcd', 'etcd'],
  ['election-on-zookeeper', 'ZooKeeper'],
  ['idempotent-payments', 'PostgreSQL'],
  ['payments-on-redis', 'Redis'],
]);
