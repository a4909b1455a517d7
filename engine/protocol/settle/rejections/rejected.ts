import { Fault } from '../../../../bricks/kit/fault'
import { REACTIONS, type Rejection, type RejectionClass } from './classes'

/** One node’s rejection, with its words. They hold neither an API key nor a node’s host. */
export interface NodeRejection extends Rejection {
  said: string
}

const FAULTS: Record<Exclude<RejectionClass, 'known'>, { code: string; remedy(account: string): string }> = {
  nonce_used: { code: 'nonce_taken', remedy: () => 'Do not use this account’s key anywhere else.' },
  replacement_underpriced: {
    code: 'fee_too_low',
    remedy: () => 'The node holds another transaction with this nonce, and either may be mined.',
  },
  fee_too_low: {
    code: 'fee_too_low',
    remedy: () => 'If this persists, raise the minimum tip or the max gas price in the chain’s settings.',
  },
  fee_too_high: { code: 'fee_above_node_cap', remedy: () => 'Wait until gas is cheaper, or add an RPC node with a higher fee cap.' },
  unfunded: { code: 'relayer_unfunded', remedy: (account) => `Send funds to ${account}.` },
  gas_too_low: { code: 'transaction_refused', remedy: () => 'The node’s own gas estimate is no higher, so add another RPC node.' },
  gas_too_high: {
    code: 'transaction_refused',
    remedy: () => 'The call needs more gas than the node allows. Lower its gas limit, or add another RPC node.',
  },
  type_unsupported: { code: 'fee_kind_unsupported', remedy: () => 'Set the chain’s fee kind to legacy.' },
  nonce_gap: { code: 'transaction_refused', remedy: () => 'The node has not seen an earlier transaction of this account yet.' },
  busy: { code: 'transaction_refused', remedy: () => 'If this persists, add another RPC node.' },
  refused: { code: 'transaction_refused', remedy: () => 'The node does not accept this transaction at any fee. Another RPC node may.' },
  unknown: { code: 'transaction_refused', remedy: () => 'This error is not known, so there is no remedy to suggest.' },
}

/** No node accepted a transaction, and at least one said why. The transaction may still have reached a pool, and be mined. */
export class TransactionRejected extends Fault {
  /** The rejection that the message quotes. */
  readonly rejection: NodeRejection

  constructor(
    { chain, account }: { chain: string; account: string },
    readonly rejections: readonly [NodeRejection, ...NodeRejection[]],
    cause?: unknown,
  ) {
    // A node that is busy or behind says nothing about the transaction itself.
    const rejection = rejections.find((one) => !REACTIONS[one.class].mayFollowFromGap) ?? rejections[0]
    const { code, remedy } = FAULTS[rejection.class === 'known' ? 'unknown' : rejection.class]
    const message = `${chain} rejected a transaction of ${account}: “${rejection.said}”.`
    super(code, message, { remedy: remedy(account), retry: rejection.class !== 'nonce_used', cause })
    this.rejection = rejection
  }
}
