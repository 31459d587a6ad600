/** What a learner writes in Go at each step of the lesson on the ideal table. */
import type { Edit } from '#content/testing/mutants.ts';
import { tableAfter } from './on-a-table.ts';

const refuseIf = (condition: string, status: number): string[] => [
  `if ${condition} {`,
  `\treturn refusal(${status}, "refused")`,
  '}',
];

const rows = 'var FailureModes = []payments.FailureMode{';
const row = (fault: string, first: string, second: number, charges: number): string[] => [
  '{',
  `Fault: payments.${fault},`,
  `Response: ${first},`,
  `RetryResponse: ${second},`,
  `Charges: ${charges},`,
  'Because: "The record stays.",',
  '},',
];

export const inGo: Edit[][] = [
  [
    ['panic("HandlePayment is not written yet")', ['resp := pay(env, req.Body)', 'return resp']],
    [
      'func refusal',
      [
        'func pay(env payments.Env, p payments.Payment) payments.Response {',
        '\tpaid, _ := env.Processor.Charge(p, "")',
        '\treturn payments.Response{Status: 201, Body: paid}',
        '}',
        '',
        'func refusal',
      ],
    ],
  ],
  [
    ['// key :=', 'key :='],
    ['resp := pay', [...refuseIf('key == ""', 400), 'resp := pay']],
  ],
  [
    ['"dojo/payments"', ['"time"', '', '"dojo/payments"']],
    [
      'resp := pay',
      [
        'record := payments.Record{RequestHash: env.Hash(req.Body), CreatedAt: time.Now()}',
        'found, ok, _ := env.Store.Get(key)',
        'if ok {',
        '\treturn answerFrom(found, record)',
        '}',
        'resp := pay',
      ],
    ],
    [
      'return resp',
      [
        'record.Status, record.Response = payments.Completed, &resp',
        'env.Store.Insert(key, record, 7*payments.KeyTTL)',
        'return resp',
      ],
    ],
    [
      'func refusal',
      [
        'func answerFrom(found, mine payments.Record) payments.Response {',
        '\treturn *found.Response',
        '}',
        '',
        'func refusal',
      ],
    ],
  ],
  [['return *found', [...refuseIf('found.RequestHash != mine.RequestHash', 422), 'return *found']]],
  [
    ['return *found', [...refuseIf('found.Response == nil', 409), 'return *found']],
    [
      'resp := pay',
      ['won, _ := env.Store.Insert(key, record, 7*payments.KeyTTL)', ...refuseIf('!won', 409), 'resp := pay'],
    ],
    ['Insert(key, record, 7*payments.KeyTTL)', 'CompareAndSwap(key, record.CreatedAt, record)'],
  ],
  [
    ['"time"', ['"errors"', '"time"']],
    [
      'paid, _ := env.Processor.Charge(p, "")',
      ['paid, err := env.Processor.Charge(p, "")', ...refuseIf('errors.Is(err, payments.ErrCardDeclined)', 402)],
    ],
  ],
  [
    ['p payments.Payment)', 'p payments.Payment, key string)'],
    ['pay(env, req.Body)', 'pay(env, req.Body, key)'],
    ['Charge(p, "")', 'Charge(p, key)'],
    ['return payments.Response{Status: 201', [...refuseIf('err != nil', 502), 'return payments.Response{Status: 201']],
    [
      [
        'record.Status, record.Response = payments.Completed, &resp',
        'env.Store.CompareAndSwap(key, record.CreatedAt, record)',
      ],
      'settle(env, key, record, resp)',
    ],
    [
      'func refusal',
      [
        'func settle(env payments.Env, key string, record payments.Record, resp payments.Response) {',
        '\tif resp.Status == 502 {',
        '\t\tenv.Store.Delete(key)',
        '\t\treturn',
        '\t}',
        '\trecord.Status, record.Response = payments.Completed, &resp',
        '\tenv.Store.CompareAndSwap(key, record.CreatedAt, record)',
        '}',
        '',
        'func refusal',
      ],
    ],
  ],
  [
    ['ok, _ :=', 'ok, err :='],
    ['if ok {', [...refuseIf('err != nil', 503), 'if ok {']],
    ['won, _ :=', 'won, err :='],
    ['if !won {', [...refuseIf('err != nil', 503), 'if !won {']],
  ],
  [['7*payments', 'payments']],
  [tableAfter('Schema = `')],
  [[rows, [rows, ...row('ResponseLostToClient', 'payments.NoResponse', 201, 1)]]],
  [
    [
      rows,
      [
        rows,
        ...row('ChargeDeclined', '402', 402, 0),
        ...row('CrashAfterCharge', 'payments.NoResponse', 409, 1),
        ...row('KeyReusedWithAnotherBody', '201', 422, 1),
      ],
    ],
  ],
];
