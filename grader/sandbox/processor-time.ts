/** What a piece of work costs the processor, over all the processes that do a part of it. */
import { AsyncLocalStorage } from 'node:async_hooks';

const bills = new AsyncLocalStorage<{ cpuMs: number }>();

/** Does `work`, and says how much processor time the sandbox, the parser and the static checks took for it. */
export async function billed<T>(action: () => Promise<T>): Promise<{ result: T; cpuMs: number }> {
  const bill = { cpuMs: 0 };
  const result = await bills.run(bill, action);
  return { result, cpuMs: bill.cpuMs };
}

/** Puts milliseconds on the bill of the work that this is called in, if anybody asked for one. */
export function putOnBill(cpuMs: number): void {
  const bill = bills.getStore();
  if (bill) bill.cpuMs += cpuMs;
}
