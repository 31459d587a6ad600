import { describe, expect, test } from 'vitest';
import { standsIn } from './quotation.ts';

const report = `We build with the assumption that parts fail.
  Orchestrator’s actions behaved as configured — despite our application tier
being un\u00ADable to support “this” topology change… We are sorry.`;

describe('quotations from the report', () => {
  test.each([
    ['as it is', 'the assumption that parts fail'],
    ['across a line break', 'behaved as configured — despite our application tier being'],
    ['with other quotation marks', `Orchestrator's actions behaved`],
    ['with other dashes, and no space around them', 'configured-despite our application'],
    ['with a soft hyphen set aside', 'tier being unable to support'],
    ['with dots for an ellipsis', 'topology change... We are sorry.'],
    ['within quotation marks of its author’s', '“able to support "this" topology change”'.replace('able', 'unable')],
    ['with dots at its ends', '… assumption that parts fail …'],
    ['as a Markdown quotation', '> We build with the assumption'],
    [
      'with no-break, zero-width and bidirectional characters',
      '\u202Ethe\u00A0assum\u200Bption\u2069 that parts\u061C fail',
    ],
    ['with breaks where a page had a link', 'the assumption\nthat\nparts\nfail\n. Orchestrator\n’s actions'],
    ['composed otherwise', 'We build with the assumption'.normalize('NFD')],
  ])('a quotation is found %s', (_how, quotation) => {
    expect(standsIn(quotation, report)).toBe(true);
  });

  test('a quotation is found if the report composes its characters differently', () => {
    expect(standsIn('the caf\u00E9 was closed', 'Then the cafe\u0301 was closed.')).toBe(true);
  });

  test('a quotation is found if importing the report broke its lines around a link', () => {
    const taken = 'On 21 September, as part of\na known and planned change\n, a record (\nnew\n) came.';
    expect(standsIn('as part of a known and planned change, a record (new) came', taken)).toBe(true);
  });

  test('a quotation is found later in the text if its first match begins inside a word', () => {
    expect(standsIn('all failed', 'small failed, and all failed')).toBe(true);
  });
});

describe('typed and copied quotations', () => {
  const page = 'Then the proxy did not read the file again, and stopped.';
  test.each([
    '…did not read the file again.',
    '“did not read the file,”',
    '„did not read the file“.',
    '‹ did not read › !',
    "''did not read''",
    '(did not read)',
    '[…] did not read [...]',
    '「did not read」。',
    '**did not read**',
    'did not read —',
    'did not read;',
    'did not read.[2]',
    '• Then the proxy',
    '•Then the proxy',
    '\uF0B7\tThen the proxy',
    '- Then the proxy',
    '– Then the proxy',
    '* Then the proxy',
    '1. Then the proxy',
    '12) Then the proxy',
    '(a) Then the proxy',
    '> - “Then the proxy”',
    '→ Then the proxy',
    '✓ Then the proxy',
    '✔️ Then the proxy',
  ])('a quotation is found despite the marks around it: %s', (quotation) => {
    expect(standsIn(quotation, page)).toBe(true);
  });

  test.each([
    ['at 98% of it', 'at 98 % of it'],
    ['at 98% of it', 'at 98\u202F% of it'],
    ['after 40ms or so', 'after 40 ms or so'],
    ['the file and its traffic', 'the ﬁle and its traﬃc'],
    ['new connections failed', 'new connec-\r\ntions failed'],
    ['new connections failed', 'new connec- tions failed'],
    ['new connections failed', 'new connec\u00AD\ntions failed'],
    ['well-known connections', 'well-\nknown connec-\ntions'],
    ['set max_connections to 9', 'set `max_connections` to 9'],
    ['it did not stop', 'it **did** _not_ stop'],
    ["it didn't stop", 'it didn`t stop'],
    ["it didn't stop", 'it didn´t stop'],
    ['fell behind and', 'fell behind¹ and'],
    ['fell behind and', 'fell behind1 and'],
    ['fell behind and', 'fell behind [12] and'],
    ['fell behind. Then', 'fell behind.1 Then'],
    ['it fell behind', 'it fell behind¹'],
    ['a "safe" change', "a ''safe'' change"],
    ['a "safe" change', 'a ‹safe› change'],
    ['a “safe” change', 'a ‘safe’ change'],
    ['all 3 nodes', 'all ３ nodes'],
    ['at 3x the load', 'at 3× the load'],
    ['from east -> west', 'from east→west'],
    ['two steps:\nDrain it\nStop it', 'two steps:\n- Drain it\n- Stop it'],
    ['two steps:\nDrain it.\nStop it', 'two steps: 1. Drain it. 2. Stop it'],
    ['Drain it\nStop it', 'Drain it • Stop it'],
  ])('a quotation is found if either it or the report has %j for %j', (one, other) => {
    expect([standsIn(one, `So ${other} then.`), standsIn(other, `So ${one} then.`)]).toEqual([true, true]);
  });

  test.each([
    ['at 98% of it', 'at 98 of it'],
    ['at 98% of it', 'at 9.8 % of it'],
    ['it rose to 98.', 'it rose to 98.5'],
    ['5 seconds passed', '1.5 seconds passed'],
    ['1.5 seconds passed', 'then 5 seconds passed'],
    ['-5 seconds of drift', 'with 5 seconds of drift'],
    ['then node1 failed', 'then node2 failed'],
    ['then EC failed', 'then EC2 failed'],
    ['we had to resign it', 'we had to re-sign it'],
    ['it is nowhere', 'it is now here'],
    ['servers, of them', 'servers, 12 of them'],
  ])('a quotation is not found if it says something else: %j for %j', (quotation, text) => {
    expect(standsIn(quotation, text)).toBe(false);
  });

  test('every run of words copied straight from a report is found', () => {
    const text =
      'At 10:32 (UTC), node1 — the “old” one[3] — held 1,204 rows: 98.5 %.\n1. Run `a_b *` vs. v2.1; -5 °C… ½ of it¹ was ﬁne';
    const words = text.split(' ');
    const runs = words.flatMap((_, from) =>
      words.slice(from + 3).map((__, more) => words.slice(from, from + 4 + more).join(' ')),
    );
    expect(runs.filter((run) => !standsIn(run, words.join(' ')))).toEqual([]);
  });
});

describe('scripts without spaces', () => {
  test.each([
    ['Chinese', '切换以后旧的主节点仍然接受写入请求，直到租约到期。'],
    ['Japanese', '切り替えの後も古いリーダーがサーバーへの書き込みを受け付けた。'],
    ['Thai', 'ฐานข้อมูลหลักยังคงรับการเขียนหลังจากเครือข่ายถูกแบ่ง'],
    ['Lao', 'ຖານຂໍ້ມູນຫຼັກຍັງຮັບການຂຽນຫຼັງຈາກເຄືອຂ່າຍຂາດ'],
    ['Khmer', 'ម៉ាស៊ីនមេនៅតែទទួលការសរសេរបន្ទាប់ពីបណ្តាញដាច់'],
    ['Burmese', 'ကွန်ရက်ပြတ်ပြီးနောက်ဆာဗာသည်ဆက်လက်အလုပ်လုပ်သည်'],
    ['rare characters', '位于𠮷田的机房和𩸽号机柜同时断电'],
  ])('every passage of a sentence is found: %s', (_script, text) => {
    const letters = Array.from(new Intl.Segmenter('en').segment(text), ({ segment }) => segment);
    const passages = letters.slice(5).map((_, from) => letters.slice(from, from + 5).join(''));
    expect(passages.filter((passage) => !standsIn(passage, text))).toEqual([]);
  });

  const mixed = '切换以后Redis集群丢失了300个键，\n旧的主节点仍然\n接受写入。\n随后恢复。';

  test.each(['Redis集群丢失了300', '集群丢失了', '以后Redis', '以后 Redis 集群', '个键，旧的主节点仍然接受写入。随后'])(
    'a passage is found beside Latin words, numbers and line breaks: %s',
    (quotation) => expect(standsIn(quotation, mixed)).toBe(true),
  );

  test.each(['dis集群丢失了', '切换以后Red', '集群丢失了30', '00个键', '旧的节点仍然接受写入'])(
    'a cut Latin word, a cut number or a gap is not found: %s',
    (quotation) => expect(standsIn(quotation, mixed)).toBe(false),
  );
});

describe('false quotations', () => {
  test.each([
    ['other words', 'the assumption that parts never fail'],
    ['another case', 'The assumption that parts fail'],
    ['a gap', 'We build with … parts fail'],
    ['other punctuation', 'the assumption, that parts fail'],
    ['a beginning inside a word', 'umption that parts fail'],
    ['an end inside a word', 'with the assump'],
    ['nothing', ''],
    ['only marks', ' “ … ” '],
    ['only what nobody sees', '\u200B\u2066\u00AD'],
  ])('a false quotation is not found: %s', (_how, quotation) => {
    expect(standsIn(quotation, report)).toBe(false);
  });

  test('no quotation is found in an empty report', () => {
    expect(standsIn('parts fail', '')).toBe(false);
  });
});

test('a hostile quotation is searched for as plain text', () => {
  expect(standsIn('.*+?^${}()|[\\]\\\\', 'a .*+?^${}()|[\\]\\\\ b')).toBe(true);
  expect(standsIn('<script>alert(1)</script>', 'a <script>alert(1)</script> b')).toBe(true);
  expect(standsIn('\uD800 lone', 'a \uD800 lone half')).toBe(true);
  expect(standsIn('nul\u0000led', 'it was nulled')).toBe(true);
});

test('searching texts full of punctuation takes under 200 times as long as searching plain ones', () => {
  const processorTimeOf = (quotation: string, text: string): number => {
    const before = process.cpuUsage();
    for (let time = 0; time < 5; time += 1) expect(standsIn(quotation, text)).toBe(false);
    const { user, system } = process.cpuUsage(before);
    return user + system;
  };
  const plain = processorTimeOf('x '.repeat(500), 'word '.repeat(40_000));
  // Expect at most ten times as long. A pattern that rescanned the run from every mark would take thousands of times as
  // long.
  expect(processorTimeOf(`x${'. '.repeat(500)}`, '- . '.repeat(50_000))).toBeLessThan(200 * plain);
});

test('the search finds a line at the end of a long report, but gives up on one padded with layout marks', () => {
  const long = `${'The node sent a heartbeat to its leader. '.repeat(2000)}The node sent a vote.`;
  expect(standsIn('The node sent a vote', long)).toBe(true);
  expect(standsIn(`The ${'`'.repeat(900)}node sent a vote`, long)).toBe(false);
});
