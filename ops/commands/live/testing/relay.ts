import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

/** A way to a throwaway server that a test can cut. */
export async function openRelay(address: string) {
  const sockets: Socket[] = [];
  let isCut = false;
  const relay = createServer((near) => {
    if (isCut) return void near.destroy();
    const far = connect(Number(address.split(':')[1]), '127.0.0.1');
    for (const socket of [near, far]) sockets.push(socket.on('error', () => {}));
    near.pipe(far).pipe(near);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void relay.close());
  return {
    address: `127.0.0.1:${(relay.address() as AddressInfo).port}`,
    mend: () => (isCut = false),
    cut() {
      isCut = true;
      for (const socket of sockets.splice(0)) socket.destroy();
    },
  };
}
