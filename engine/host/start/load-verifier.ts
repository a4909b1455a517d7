import { Fault } from '../../../bricks/kit'
import type { VerifiedQuote, VerifyQuote } from '../../protocol/enclave/check-enclave'
import { hashOf } from '../../protocol/observe/witness'
import { createLruCache } from '../../runtime/async/lru-cache'

/** Loads the verifier of Intel’s quotes, which only evidence with an enclave policy needs. */
export const loadQuoteVerifier = async (): Promise<VerifyQuote> => (await import('../../adapters/intel/verify-quote')).createQuoteVerifier()

const MAX_CACHED_RESULTS = 1000
const results = createLruCache<VerifiedQuote | Fault>(MAX_CACHED_RESULTS)

/** Loads a verifier that caches its results. Verifying blocks the engine’s event loop, and every run has the same few quotes. */
export async function loadCachingVerifier(): Promise<VerifyQuote> {
  const verifyQuote = await loadQuoteVerifier()
  function attempt(...args: Parameters<VerifyQuote>) {
    try {
      return verifyQuote(...args)
    } catch (error) {
      return Fault.from(error)
    }
  }
  return (quote, collateral, at) => {
    const key = hashOf('phat.verified-quote/1', { quote, collateral, at })
    const result = results.once(key, () => attempt(quote, collateral, at))
    if (result instanceof Fault) throw result
    return result
  }
}
