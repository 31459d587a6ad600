import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { holdPieces } from './hold-pieces.ts';

async function ask(answer: RequestListener): Promise<Response> {
  const server = createServer(answer).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

test('a page’s pieces wait for its end, and then leave at once', async () => {
  let heldBytes = 0;
  const answer = await ask((request, response) => {
    // The timer must not be what releases them.
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    holdPieces(response);
    vi.useRealTimers();
    response.write('first ');
    void nextTurn().then(() => {
      heldBytes = request.socket.writableLength;
      response.end('second');
    });
  });
  expect(await answer.text()).toBe('first second');
  expect(heldBytes).toBeGreaterThan(0);
});

test('an answer that does not end still streams', async () => {
  const answer = await ask((_request, response) => {
    holdPieces(response);
    response.write('first');
  });
  const { value } = await answer.body!.getReader().read();
  expect(new TextDecoder().decode(value)).toBe('first');
});
