import { setTimeout as sleep } from 'node:timers/promises'
import { emitSample } from '../../adapters/evm'
import type { Store } from '../../world'

const TRY_EVERY_MS = 50

/** What can be done with the sample contracts of a local chain. */
export interface SampleCases {
  emitSample: typeof emitSample
}

/** All presses share one account, and so take turns: in this process by a queue, between processes by a lock. */
export function sampleCases(store: Pick<Store, 'tryLead'>): SampleCases {
  let last: Promise<unknown> = Promise.resolve()
  const emitAlone: typeof emitSample = async (chain, event) => {
    for (;;) {
      const lead = await store.tryLead('samples')
      if (lead) return emitSample(chain, event).finally(lead.release)
      await sleep(TRY_EVERY_MS)
    }
  }
  return {
    emitSample(chain, event) {
      const emit = () => emitAlone(chain, event)
      const emitted = last.then(emit, emit)
      last = emitted
      return emitted
    },
  }
}
