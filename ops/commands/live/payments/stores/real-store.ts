import type { StoreCall } from '#content/families/payments/world/store-service.ts';
import type { Store } from '#content/families/payments/world/store.ts';

/** A kata's store, over a connection to a real server. */
export interface RealStore<Call extends StoreCall = StoreCall> {
  contract: Pick<Store, 'member' | 'functions' | 'readable' | 'read' | 'errorOf' | 'failover'>;
  /** Resolves with the contract's answer, or with an `Unreadable`. `now` is the handlers' clock. */
  perform(call: Call, now: number): Promise<unknown>;
  /** Makes the store ready for use, without any key. */
  empty(): Promise<unknown>;
  /** Follows a skip of the handlers' clock. */
  age(milliseconds: number): Promise<unknown>;
  close(): Promise<unknown>;
}
