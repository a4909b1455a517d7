/**
 * Why a node rejects a transaction, and how the relayer reacts. Whatever the class, a transaction that keeps blocking later ones is
 * cancelled after a timeout (`runtime/tx-monitor/retry-pending.ts`).
 */
export const REACTIONS = {
  /** The node already has this very transaction. */
  known: 'wait',
  /** A transaction with this nonce has been mined. The receipts show which one. */
  nonce_used: 'wait',
  /** The node holds another transaction with this nonce, which this one does not outbid by enough. */
  replacement_underpriced: 'resend',
  /** The max fee or the tip is below the base fee, the node’s minimum, or the cheapest transaction of a full pool. */
  fee_too_low: 'raise_fee',
  /** The gas limit times the max fee, or the max fee itself, is above the node’s cap. */
  fee_too_high: 'lower_fee',
  /** The balance does not cover the gas limit times the max fee, possibly together with the account’s other pending transactions. */
  unfunded: 'fit_balance',
  /** The gas limit does not cover the intrinsic gas, which on some rollups includes the price of L1 data. */
  gas_too_low: 'estimate_gas',
  /** The gas limit is above that of a block, or the cap for a transaction. */
  gas_too_high: 'lower_gas',
  /** The chain or the node does not accept EIP-1559 transactions. */
  type_unsupported: 'use_fee_kind',
  /** An earlier nonce is missing, and the node does not queue transactions behind a gap. */
  nonce_gap: 'resend',
  /** The node or its sequencer cannot take the transaction now: a full pool, too many from this account, a sync, a timeout or a rate limit. */
  busy: 'resend',
  /** The node will not take this transaction at any fee, because of its size, its recipient or a policy. */
  refused: 'resend',
  /** The error is in no row of the table. */
  unknown: 'resend',
} as const

export type RejectionClass = keyof typeof REACTIONS

/** Whether a stored text names a class. A later release may have stored one that this release does not know. */
export const isRejectionClass = (name: unknown): name is RejectionClass => typeof name === 'string' && Object.hasOwn(REACTIONS, name)

/** The limits that an error’s text can name. */
export interface NamedLimits {
  /** The least tip per unit of gas. On a legacy chain it is the least gas price. */
  minTipWei?: bigint
  /** The least max fee per unit of gas. */
  minFeeWei?: bigint
  /** The most for the gas limit times the max fee. Geth rounds it to two decimals of a coin. */
  maxTotalFeeWei?: bigint
  /** The most for the gas limit. */
  maxGas?: bigint
}

/** A node’s error, as the table reads it. */
export interface Rejection extends NamedLimits {
  class: RejectionClass
}
