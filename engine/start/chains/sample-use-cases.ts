import { setTimeout as sleep } from 'node:timers/promises'
import { emitSample } from '../../adapters/evm'
import type { Store } from '../../world'

const LOCK_RETRY_MS = 50

/** Use cases for the sample contracts on a local chain. */
export interface SampleCases {
  emitSample: typeof emitSample
}

/**
 * Creates the sample use cases. All sample events are sent from one account, so calls are serialized: by a promise queue within this
 * process, and by a database lock across processes.
 */
export function sampleCases(store: Pick<Store, 'tryLead'>): SampleCases {
  let last: Promise<unknown> = Promise.resolve()
  const emitWithLock: typeof emitSample = async (chain, event) => {
    for (;;) {
      const lock = await store.tryLead('samples')
      if (lock) return emitSample(chain, event).finally(lock.release)
      await sleep(LOCK_RETRY_MS)
    }
  }
  return {
    emitSample(chain, event) {
      const emit = () => emitWithLock(chain, event)
      const emitted = last.then(emit, emit)
      last = emitted
      return emitted
    },
  }
}
