import { Fault } from '../../../bricks/kit'
import { keyChangesSchema, signedActSchema, type TransferAct, transferActSchema } from './act'
import type { RecoveryRequest } from './recovery-request'
import { termsActRef } from './transfer'

/** A deployment as an installation offers it for a transfer. `signedAct` is its newest deploy or upgrade act. */
interface TransferOffer extends Pick<TransferAct, 'move' | 'status'> {
  id: string
  name: string
  signedAct: unknown
  keyChanges?: unknown
}

/**
 * Builds the transfer that an owner signs. The installation is not trusted: the terms that stay in force, and the name that the wallet
 * shows, must be those of an act that this owner signed for this deployment, with the approvals that it needed.
 * @throws {Fault} `reply_unexpected`, `upgrade_needed`.
 */
export async function draftTransfer(
  { id, name, move, status, signedAct, keyChanges }: TransferOffer,
  { instance, owner, address }: RecoveryRequest,
  { nonce, expiryMs }: Pick<TransferAct, 'nonce' | 'expiryMs'>,
): Promise<TransferAct> {
  const mismatch = (cause?: unknown) =>
    new Fault('reply_unexpected', `The installation’s description of the deployment ${id} does not match what its owner signed.`, {
      remedy: 'Check the installation’s URL. If it is right, tell its admin.',
      cause,
    })
  // The list of deployments imports this file and rarely recovers one, so the checks load on demand.
  const { verifyNewestVersion } = await import('./approvers/verify-version')
  const { parseKnown } = await import('../../workflow/bundle/unknown-parts')
  const subject = `the deployment ${id}`
  const { data: signed } = parseKnown(signedActSchema, signedAct, subject)
  if (signed?.act.text?.name !== name) throw mismatch()
  const keys = { id, owner, keyChanges: parseKnown(keyChangesSchema, keyChanges, subject).data }
  const act = await verifyNewestVersion(signed, keys).catch((cause: unknown) => Promise.reject(mismatch(cause)))
  const common = { text: { version: 2, name, address }, instance, owner, nonce, expiryMs }
  const transfer = transferActSchema.safeParse({ action: 'transfer', ...common, deployment: id, move, termsAct: termsActRef(act), status })
  if (!transfer.success) throw mismatch(transfer.error)
  return transfer.data
}
