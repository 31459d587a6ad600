/** etcd's calls, answers and watch events, as a diagram labels them. */
import type { Phrase, Phrases, Short } from '#content/families/election/world/coordination.ts';
import { grouped } from '#contract/text/counted.ts';
import type { KeyValue, Operation } from '../api.d.ts';
import type { EtcdTypes } from './calls.ts';

const refusal = (brief: string, label: string): Phrase => ({ brief, label, refuses: true });

const operationIn = (operation: Operation, short: Short): string =>
  `${operation.type} ${short.claim(operation.key)}${'prefix' in operation && operation.prefix ? '*' : ''}`;

const keysIn = (kvs: readonly KeyValue[], short: Short): string =>
  kvs
    .slice(0, 5)
    .map(({ key, createRevision }) => `${short.claim(key)} created at revision ${createRevision}`)
    .join(', ') || 'no key';

export const phrases: Phrases<EtcdTypes> = {
  call(call, short) {
    switch (call.name) {
      case 'leaseGrant':
        return { brief: 'grant', label: `leaseGrant ${call.TTL} s` };
      case 'leaseKeepAlive':
        return { brief: 'keep-alive', label: `leaseKeepAlive ${short.hold(call.ID)}` };
      case 'leaseRevoke':
        return { brief: 'revoke', label: `leaseRevoke ${short.hold(call.ID)}` };
      case 'get':
      case 'delete':
      case 'put':
        return { brief: call.name, label: operationIn({ ...call, type: call.name } as Operation, short) };
      case 'watch': {
        const label = `watch ${short.claim(call.key)}${call.prefix ? '*' : ''}`;
        const from = call.startRevision ? `revision ${call.startRevision}` : 'now';
        return { brief: 'watch', label, text: `${label} from ${from}` };
      }
      case 'txn': {
        const first = call.success?.[0] ?? call.failure?.[0];
        const label = first ? `txn: ${operationIn(first, short)}` : 'txn';
        const tests = call.compare
          .slice(0, 3)
          .map(({ target, result, value }) => `${target} ${result} ${short.claim(String(value))}`);
        return { brief: 'txn', label, text: tests.length > 0 ? `${label} if ${tests.join(' and ')}` : label };
      }
      case 'compact':
        return { brief: 'compact', label: 'compact' };
      case 'rush':
        return { brief: 'writes', label: `${grouped(call.writes)} writes` };
    }
  },
  answer(answer, call, short) {
    if ('error' in answer) return refusal('error', answer.error);
    if ('TTL' in answer) {
      if (answer.TTL === 0) return refusal('TTL 0', 'TTL 0: lease is gone');
      return { brief: `TTL ${answer.TTL}`, label: `lease ${short.hold(answer.ID)}, TTL ${answer.TTL}` };
    }
    const revision = `revision ${answer.revision}`;
    if ('succeeded' in answer) {
      const found = answer.responses.flatMap((one) => (one.type === 'get' ? [keysIn(one.kvs, short)] : []));
      const brief = answer.succeeded ? 'succeeded' : 'failed';
      const text = [`${brief} at ${revision}`, ...found.slice(0, 2)].join(': ');
      return answer.succeeded ? { brief, label: brief, text } : { ...refusal(brief, 'compare failed'), text };
    }
    if ('kvs' in answer) {
      const brief = ['no key', '1 key'][answer.kvs.length] ?? `${answer.kvs.length} keys`;
      return { brief, label: brief, text: `${keysIn(answer.kvs, short)}, as of ${revision}` };
    }
    if ('deleted' in answer) return { brief: `${answer.deleted} deleted`, label: `${answer.deleted} deleted` };
    const brief = call.name === 'watch' ? 'watching' : call.name === 'leaseRevoke' ? 'revoked' : 'done';
    return { brief, label: call.name === 'put' ? revision : brief };
  },
  notice(notice, short) {
    if (notice.canceled) return refusal(notice.code, notice.code);
    const { type, kv } = notice.events.at(-1)!;
    const label = `${type} ${short.claim(kv.key)}`;
    return { brief: type, label, text: `${label} at revision ${kv.modRevision}` };
  },
};
