/** The contract's `Redis` on a real one: each call is the command of the same name. */
import { createClient } from '@redis/client';
import type { RedisCall } from '#content/katas/payments-on-redis/world/arguments.ts';
import { redis } from '#content/katas/payments-on-redis/world/redis.ts';
import type { RealStore } from './real-store.ts';

/** Redis's clock cannot be set, so every expiry comes forward instead. One in the past deletes its key. */
const ageing = `
for _, key in ipairs(redis.call('KEYS', '*')) do
  local at = redis.call('PEXPIRETIME', key)
  if at > 0 then redis.call('PEXPIREAT', key, string.format('%.0f', at - ARGV[1])) end
end`;

export async function openRedis(address: string): Promise<RealStore<RedisCall>> {
  // The library's timeouts would take a busy machine for a dead server.
  const client = createClient({
    url: `redis://${address}`,
    socket: { reconnectStrategy: false, connectTimeout: 120_000 },
    commandOptions: { timeout: undefined },
  });
  // The next call reports a broken connection.
  await client.on('error', () => {}).connect();
  return {
    contract: redis,
    perform: (call) => client.sendCommand([call.name.toUpperCase(), call.key, ...argumentsOf(call)]),
    empty: () => client.flushDb(),
    age: (milliseconds) => client.eval(ageing, { arguments: [String(milliseconds)] }),
    close: async () => client.isOpen && client.destroy(),
  };
}

function argumentsOf(call: RedisCall): string[] {
  switch (call.name) {
    case 'set': {
      const given = Object.entries(call.options).filter(([, value]) => value !== false);
      return [call.value, ...given.flatMap(([name, value]) => (value === true ? name : [name, String(value)]))];
    }
    case 'delex':
      return ['IFEQ', call.expected];
    case 'pexpire':
      return [String(call.ms)];
    default:
      return [];
  }
}
