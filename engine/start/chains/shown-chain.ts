import { Fault } from '../../../bricks/kit'
import { createLruCache } from '../../runtime/async/lru-cache'
import type { Chain } from '../../world'

const minKeptMs = 5_000
const priceKeptMs = 30_000

interface Kept<T> {
  answer: Promise<T>
  untilMs: number
}

/**
 * A chain as pages read it. However many are open, its nodes are asked each thing once a block, and one that hangs holds a page up for
 * `timeoutMs` only. Nothing is to be signed by what it says.
 */
export function shownChain(chain: Chain, timeoutMs = 3_000): Chain {
  const { name, local, blockTimeMs } = chain.settings
  if (local) return chain
  const late = () =>
    new Fault('chain_unreachable', `${name} does not answer within ${timeoutMs / 1_000} s.`, {
      remedy: 'Check that its node runs, or add another RPC address.',
      retry: true,
    })

  function keeping<Args extends unknown[], T>(ask: (...args: Args) => Promise<T>, keptMs = Math.max(blockTimeMs, minKeptMs)) {
    const answers = createLruCache<Kept<T>>(500)
    return (...args: Args): Promise<T> => {
      const key = JSON.stringify(args, (_, value) => (typeof value === 'bigint' ? String(value) : value))
      const known = answers.get(key)
      if (known && performance.now() < known.untilMs) return known.answer
      const asked = ask(...args)
      const answer = new Promise<T>((resolve, reject) => {
        const timer = setTimeout(() => reject(late()), timeoutMs)
        void asked.then(resolve, reject).then(() => {
          clearTimeout(timer)
          // An answer that came too late serves whoever asks next.
          answers.set(key, { answer: asked, untilMs: performance.now() + keptMs })
        })
      })
      answers.set(key, { answer, untilMs: Number.POSITIVE_INFINITY })
      return answer
    }
  }

  return {
    ...chain,
    head: keeping(chain.head),
    call: keeping(chain.call),
    balanceWei: keeping(chain.balanceWei),
    gasPriceWei: keeping(chain.gasPriceWei, priceKeptMs),
  }
}
