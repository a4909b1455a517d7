import type { Hex } from 'viem'
import type { Bundle } from '../../workflow/bundle/bundle'

/** Returns what the store has for the version `n` of a deployment, as far as `loadVersion` reads it. */
export const storedVersionOf = (id: Hex, n: number, bundle: Bundle) => ({
  deployment: { id, nonce: 0, keyChanges: [] },
  version: { n, bundleId: bundle.id, bundleText: bundle.text, signedAct: { act: { nonce: n, terms: { bundleId: bundle.id } } } },
})
