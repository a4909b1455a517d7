import { QuoteVerifier } from '@phala/dcap-qvl'
import { vi } from 'vitest'

const { verify } = QuoteVerifier.prototype

/** Makes the verification library trust a test vendor’s root in place of Intel’s until the test ends. The spy counts the verifications. */
export const trustRoot = (root: Buffer) =>
  vi.spyOn(QuoteVerifier.prototype, 'verify').mockImplementation((...args) => verify.apply(new QuoteVerifier(root), args))
