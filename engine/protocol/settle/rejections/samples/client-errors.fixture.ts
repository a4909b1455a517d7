import type { NamedLimits, RejectionClass } from '../classes'

/** The errors of one client. Their wording is the source’s, and their numbers and addresses are examples. */
export interface ClientErrors {
  client: string
  /** The GitHub repository with the commit and files that were read, or the URL of a bug report. */
  source: string
  errors: readonly (readonly [RejectionClass, code: number, message: string, NamedLimits?])[]
}

export const SENDER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
export const GWEI = 10n ** 9n
export const COIN = 10n ** 18n
/** The most gas for one transaction under EIP-7825. */
export const GAS_CAP = { maxGas: 16_777_216n }
