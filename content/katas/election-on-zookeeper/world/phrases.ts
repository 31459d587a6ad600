/** ZooKeeper's calls, answers and watch events, as a diagram labels them. */
import type { Phrase, Phrases, Short } from '#content/families/election/world/coordination.ts';
import { grouped } from '#contract/text/counted.ts';
import type { Granted, ZooKeeperTypes } from './calls.ts';

const plain = (brief: string, label = brief): Phrase => ({ brief, label });

/** A child of the election goes by its own name. */
const nameOf = (path: string, short: Short): string => short.claim(path.replace(/^\/[^/]+\/(?=.)/, ''));

const news = {
  NODE_CREATED: 'created',
  NODE_DELETED: 'deleted',
  NODE_DATA_CHANGED: 'changed',
  NODE_CHILDREN_CHANGED: 'changed',
};

export const phrases: Phrases<ZooKeeperTypes> = {
  call(call, short) {
    if (call.name === 'connect')
      return call.session === null ? plain('connect') : plain('reconnect', `reconnect to ${short.hold(call.session)}`);
    if (call.name === 'rush') return plain('writes', `${grouped(call.writes)} writes`);
    if (!('path' in call)) return plain(call.name);
    const label = `${call.name} ${nameOf(call.path, short)}`;
    const how =
      'mode' in call ? ` as ${call.mode}` : 'watch' in call ? ` ${call.watch ? 'with' : 'without'} a watch` : '';
    return { brief: call.name === 'getChildren' ? 'children' : call.name, label, text: label + how };
  },
  answer(answer, call, short) {
    if ('error' in answer)
      return { ...plain(answer.error === 'SESSION_EXPIRED' ? 'expired' : 'error', answer.error), refuses: true };
    const { value } = answer;
    if (call.name === 'connect') return plain('session', `session ${short.hold((value as Granted).session)}`);
    if (typeof value === 'string') return plain('created', nameOf(value, short));
    if (value === null) return plain('missing');
    if (value === undefined) return plain(call.name === 'ping' ? 'pong' : 'done');
    if (Array.isArray(value)) {
      const count = ['no child', '1 child'][value.length] ?? `${value.length} children`;
      const names = value.slice(0, 5).map((name) => short.claim(name));
      return { ...plain(count), text: names.join(', ') || count };
    }
    const stat = 'stat' in value ? value.stat : value;
    return plain('found', 'czxid' in stat ? `found, czxid ${stat.czxid}` : 'found');
  },
  notice: ({ type, path }, short) => ({ brief: news[type], label: type, text: `${type} ${nameOf(path, short)}` }),
};
