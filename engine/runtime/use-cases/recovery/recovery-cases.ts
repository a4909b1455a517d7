import type { Hex } from 'viem'
import type { DeploymentTerms, SignedAct, SignedTransfer, TransferAct } from '../../../protocol/deploy/act'
import type { KeyChanges } from '../../../protocol/deploy/approvers/key-changes'
import type { SignedRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import type { ProposalView } from '../proposals/proposal-status'

/** A deployment that nodes keep, and that needs a transfer to run on this installation. */
export interface RecoverableDeployment extends Pick<TransferAct, 'move' | 'termsAct' | 'status'> {
  id: Hex
  /** The name that the transfer’s text must have. */
  name: string
  /** The deploy or upgrade act that stays in force, from which a signer can compute `termsAct` itself. */
  signedAct: SignedAct
  /** What a signer needs to verify `signedAct`, if the deployment has had approvers. */
  keyChanges?: SignedAct[]
  terms: DeploymentTerms
  /** The id of the installation that the nodes serve it for now. */
  home: string
  /** Whether this installation has an outdated copy of it, as after a restore. */
  existsHere: boolean
  /** The due time of a recent run, in Unix ms. */
  lastRunMs: number | null
  /** Set if too few nodes can rule out that it was paused or closed. It is then offered as paused. */
  isStatusUnknown?: boolean
  /** For a webhook: senders must repeat the messages that were accepted at or after this time. */
  repeatFromMs?: number
  /** For a chain trigger: the block time from which events are backfilled. */
  backfillFromMs?: number
  /** The sealed secrets that no node has returned. */
  lostSeals?: string[]
  /** The names of its operators whose nodes did not answer. */
  missingOperators: string[]
  /** Why a transfer would be refused now, for example because too few operators answered or a secret is missing. */
  problem: { code: string; message: string; remedy: string } | null
  /** The open proposal of a transfer that the nodes would accept, preferably one that has its approvals. */
  proposal?: ProposalView
}

/** What the operators’ nodes know of an owner’s deployments. */
export interface RecoveryList {
  /** Deployments that are here and up to date are left out. A closed one is listed, with a `problem`, only if it is still open here. */
  deployments: RecoverableDeployment[]
  /** The nonce of the first transfer. Each further one takes the next. */
  nextNonce: number
  /** Every operator of this installation. `problem` says why its node did not answer, and is null if it did. */
  operators: { name: string; address: Hex; problem: string | null; remedy?: string }[]
}

/** The use cases that bring deployments back from their operators’ nodes. */
export interface RecoveryCases {
  /**
   * Asks all operators for an owner’s deployments, and raises the owner’s next nonce above every act that they have seen.
   * @throws {Fault} `act_foreign`, `act_expired`, `act_altered`, `act_unfit`, `bad_signature`, `recovery_busy`.
   */
  findRecoverable(request: SignedRecoveryRequest): Promise<RecoveryList>
  /**
   * Moves a deployment to this installation. It returns once a quorum of the operators has recorded the transfer, and can be repeated with
   * the same transfer if that fails. `request` is the one that listed the deployment.
   * @throws {Fault} those of `findRecoverable`, a deployment’s `problem`, `deployment_unknown`, `act_replayed`, `operators_not_ready`,
   * `stake_short`.
   */
  acceptTransfer(input: { request: SignedRecoveryRequest; signed: SignedTransfer }): Promise<{ deployment: Hex; version: number }>
  /** Makes the checks of `acceptTransfer` except for signatures and approvals, and tells the nodes nothing. */
  checkProposedTransfer(input: {
    request: SignedRecoveryRequest
    signed: SignedTransfer
  }): Promise<{ name: string; baseVersion: number; termsAct: SignedAct; keyChanges: KeyChanges }>
}
