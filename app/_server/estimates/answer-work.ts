import type { RequestProtocol } from '@/bricks/kit/requests/protocol'
import { creationResources, type Write } from '@/engine/server'

const FUNCTIONS_WORK = {
  later: { gas: 24_700, calldataBytes: 160, reads: 3, writes: 2 },
  first: { gas: 61_600, calldataBytes: 160, reads: 3, writes: 2, newSlots: 2 },
  bytes: 130,
}
const VRF_ANSWER = { gas: 204_100, calldataBytes: 160, beaconChecks: 1, reads: 4, writes: 2, newSlots: 2 }

/**
 * The resources that an answer needs beyond a write to a feed with its full history, and `first` beyond a feed’s first write. They
 * follow from the benchmark in docs/reference/figures.md. Any API has no benchmark, and is assumed to cost the same as Functions.
 */
export const ANSWER_WORK: Record<RequestProtocol, NonNullable<Write['answer']>> = {
  functions: FUNCTIONS_WORK,
  'any-api': FUNCTIONS_WORK,
  vrf: { later: VRF_ANSWER, first: { ...VRF_ANSWER, gas: 204_000 }, bytes: 160 },
}

/** The resources of the transaction that creates a deployment’s router, or a chain’s `Randomness`. */
export const CREATION_WORK = {
  requests: { ...creationResources({ gas: 777_000, calldataBytes: 3_506, codeBytes: 3_227, codeUploads: 1, slots: 2 }), bytes: 3_550 },
  randomness: {
    ...creationResources({ gas: 1_310_000, calldataBytes: 8_100, beaconChecks: 1, codeBytes: 5_149, codeUploads: 1, slots: 0 }),
    bytes: 8_100,
  },
}
