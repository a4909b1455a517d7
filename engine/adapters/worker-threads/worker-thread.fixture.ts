import type { Workers } from '../../interfaces'
import { script } from '../../workflow/sandbox'
import { serveCalls } from './serve'

const never = () => Promise.reject(new Error('Not asked of this one.'))

// The worker index selects the behaviour: 0 returns immediately, 1 returns after 2.5 seconds, 2 loops forever, and 3 runs a script.
serveCalls<Workers>({
  async addresses([index]) {
    if (index === 1) await new Promise((done) => setTimeout(done, 2500))
    if (index === 2) for (;;);
    if (index === 3) {
      const { value } = await script.run({ code: 'return 6 * 7', language: 'javascript', inputs: null, gas: 1e6, nowMs: 0, seed: '' })
      return [`0x${String(value)}`]
    }
    return ['0x01']
  },
  publicKeys: never,
  signExtrinsic: never,
  observe: never,
  attest: never,
  perform: never,
  attestOutcome: () => Promise.reject(new Error('This thread signs no outcome.')),
  signHandover: () => Promise.reject(new Error('This thread signs no handover.')),
  signSet: never,
})
