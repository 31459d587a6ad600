/** The help on the services' contracts, which use more of Go than the three that help.test.ts reads. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { isVariant } from '#content/kata-definition/variants.ts';
import { givenContract } from '#content/testing/given-code.ts';
import { completionsAt, hoverAt, libraryWith, signatureAt } from './help.ts';
import { isInText } from './token-tree.ts';

const libraryOf = (kata: string) => libraryWith(givenContract(kata, 'go'));
const etcd = libraryOf('election-on-etcd');

/** `‸` marks the caret. */
function inFunction(body: string, library = etcd) {
  const marked = `package solution\n\nfunc run(ctx context.Context, env ${library[0]!.home}.Env) {\n${body}\n}\n`;
  return [marked.replace('‸', ''), marked.indexOf('‸'), library] as const;
}

const txn = ['If', 'Then', 'Else', 'Commit'];
const watchResponse = ['Revision', 'Events', 'Canceled', 'CompactRevision', 'Err'];
const keyValue = ['Key', 'Value', 'CreateRevision', 'ModRevision', 'Version', 'Lease'];
const context = ['Done', 'Err', 'Deadline'];

test.each([
  ['env.Etcd.‸', ['Grant', 'KeepAliveOnce', 'Revoke', 'Get', 'Put', 'Delete', 'Txn', 'Watch']],
  ['env.Etcd.Txn(ctx).‸', txn],
  ['env.Etcd.Txn(ctx).\nIf(etcd.Compare(etcd.Version("a"), "=", 0)).\nThen(etcd.OpGet("a")).\n‸', txn],
  ['answer, err := env.Etcd.Txn(ctx).\nCommit()\nanswer.Responses[0].Kvs[0].‸', keyValue],
  ['etcd.OpGet("a").‸', ['Type', 'Key', 'Value', 'Options', 'Prefix', 'Lease', 'Rev']],
  ['for got := range env.Etcd.Watch(ctx, "a", etcd.WithPrefix()) {\ngot.‸\n}', watchResponse],
  ['(<-env.Etcd.Watch(ctx, "a")).‸', watchResponse],
  ['watch := env.Etcd.Watch(ctx, "a")\nselect {\ncase got, open := <-watch:\ngot.‸\n}', watchResponse],
  ['got := <-env.Etcd.Watch(ctx, "a")\nfor _, event := range got.Events {\nevent.Kv.‸\n}', keyValue],
  ['ctx, cancel := context.WithDeadline(ctx, time.Now())\nctx.‸', context],
  ['context.WithoutCancel(ctx).‸', context],
  ['if lease, ok := errors.AsType[*etcd.Lease](nil); ok {\nlease.‸\n}', ['ID', 'TTL']],
])('the editor offers etcd’s members after %j', (body, names) => {
  expect(completionsAt(...inFunction(body)).map(({ name }) => name)).toEqual(names);
});

test.each([
  ['election-on-zookeeper', 'conn, _ := env.Connect()\n_, changed, err := conn.GetW(ctx, "/a")\n(<-changed).‸', 'Path'],
  ['payments-on-redis', 'env.Redis.‸', 'Get'],
  ['payments-on-dynamodb', 'dynamodb.Name("pk").AttributeExists().And().‸', 'Not'],
  ['payments-on-dynamodb', 'env.Table.GetItem(ctx, &dynamodb.GetItemInput{Key: "a", ‸})', 'ConsistentRead'],
])('in %s, the editor follows %j to its type', (kata, body, member) => {
  const names = completionsAt(...inFunction(body, libraryOf(kata))).map(({ name }) => name);
  expect(names).toContain(member);
  // A value of an unknown type would get the members of every type.
  expect(names).not.toContain('Processor');
  expect(names).not.toContain('Lead');
});

test('a field that holds a function has a signature', () => {
  expect(signatureAt(...inFunction('env.Lead(‸)'))).toMatchObject({
    parameters: ['token int64'],
    doc: expect.stringMatching(/^Lead says/),
  });
});

test('every option of a call belongs to its last parameter', () => {
  expect(signatureAt(...inFunction('env.Etcd.Watch(ctx, "a", etcd.WithPrefix(), ‸)'))).toMatchObject({
    parameters: ['ctx context.Context', 'key string', 'opts ...Option'],
    results: ['<-chan WatchResponse'],
    active: 2,
  });
});

test('a hover shows a field without its tag, and an error with its own comment', () => {
  expect(hoverAt(...inFunction('_ = etcd.OpGet("a").‸Prefix'))?.text).toBe('Prefix bool');
  expect(hoverAt(...inFunction('_ = etcd.‸ErrLeaseNotFound'))?.doc).toMatch(/^ErrLeaseNotFound means/);
});

const programs = catalogue
  .filter(isVariant)
  .flatMap(({ slug }) => globSync(`content/katas/${slug}/{starter,solutions/*}.go`).map((file) => [file, slug]));

test.each(programs)('the editor knows every name after a dot in %s', (file, kata) => {
  const source = readFileSync(file, 'utf8');
  const library = libraryOf(kata);
  const unknown = [...source.matchAll(/(?<=[\w)\]])\.\s*[a-z]\w*/gi)]
    .filter(({ index }) => !isInText(source, index))
    .filter(({ 0: text, index }) => !hoverAt(source, index + text.length - 1, library));
  expect(unknown.map(([text]) => text)).toEqual([]);
});
