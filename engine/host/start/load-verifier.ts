import type { VerifyQuote } from '../../protocol/enclave/check-enclave'

/** Loads the verifier of Intel’s quotes, which only evidence with an enclave policy needs. */
export const loadQuoteVerifier = async (): Promise<VerifyQuote> => (await import('../../adapters/intel/verify-quote')).createQuoteVerifier()
