/** How the relayer reacts to a class of errors. In every case it keeps broadcasting the nonce’s transaction. */
interface Reaction {
  /** What the error says something about. Unless that is the transaction itself, the error may pass once earlier nonces are mined. */
  about: 'transaction' | 'nonce' | 'node'
  /** How the transaction is signed again at once, to fit the node’s limit. */
  refit?: 'raise_fee' | 'lower_fee' | 'fit_balance' | 'estimate_gas' | 'lower_gas' | 'use_fee_kind'
  /** Whether its fee is raised after some blocks, like that of a stuck transaction. */
  bumpsFee?: true
  /** Whether a node may return the error only because an earlier nonce is missing. */
  mayFollowFromGap?: true
}

const reactions = {
  /** The node already has this very transaction. */
  known: { about: 'nonce' },
  /** A transaction with this nonce has been mined. The receipts show which one. */
  nonce_used: { about: 'nonce' },
  /** An earlier nonce is missing, and the node does not queue transactions behind a gap. */
  nonce_gap: { about: 'nonce', mayFollowFromGap: true },
  /** The node holds another transaction with this nonce, which this one does not outbid by enough. */
  replacement_underpriced: { about: 'transaction', bumpsFee: true },
  /** The max fee or the tip is below the base fee, the node’s minimum, or the cheapest transaction of a full pool. */
  fee_too_low: { about: 'transaction', refit: 'raise_fee', bumpsFee: true },
  /** The gas limit times the max fee, or the max fee itself, is above the node’s cap. */
  fee_too_high: { about: 'transaction', refit: 'lower_fee' },
  /** The balance does not cover the gas limit times the max fee, possibly together with the account’s other pending transactions. */
  unfunded: { about: 'transaction', refit: 'fit_balance' },
  /** The gas limit does not cover the intrinsic gas, which on some rollups includes the price of L1 data. */
  gas_too_low: { about: 'transaction', refit: 'estimate_gas' },
  /** The gas limit is above that of a block, or the cap for a transaction. */
  gas_too_high: { about: 'transaction', refit: 'lower_gas' },
  /** The chain or the node does not accept EIP-1559 transactions. */
  type_unsupported: { about: 'transaction', refit: 'use_fee_kind' },
  /** The node or its sequencer cannot take the transaction now: a full pool, too many from this account, a sync, a timeout or a rate limit. */
  busy: { about: 'node', mayFollowFromGap: true },
  /** The node will not take this transaction at any fee, because of its size, its recipient or a policy. */
  refused: { about: 'transaction' },
  /** The error is in no row of the table. */
  unknown: { about: 'transaction' },
} satisfies Record<string, Reaction>

/** Why a node rejects a transaction. */
export type RejectionClass = keyof typeof reactions

/** The reaction to each class. `runtime/tx-monitor/retry-pending.ts` also cancels a transaction that keeps blocking later ones. */
export const REACTIONS: Record<RejectionClass, Reaction> = reactions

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
