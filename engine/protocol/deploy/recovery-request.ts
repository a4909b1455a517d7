import * as z from 'zod'
import { actTextSchema, signedActSchema } from './act'
import { formatTime } from './format-time'
import { ownAddress } from './second-text'
import { signInSchema } from './sign-in'
import { type ActContext, checkContext, verifyText } from './verify-act'

/** An owner’s permission for nodes to list the owner’s deployments to one installation. It changes nothing, so it has no nonce. */
export const recoveryRequestSchema = signInSchema
  .pick({ instance: true, owner: true, expiryMs: true })
  .extend({ address: actTextSchema.shape.address })
export type RecoveryRequest = z.output<typeof recoveryRequestSchema>

export const signedRecoveryRequestSchema = z.strictObject({ request: recoveryRequestSchema, signature: signedActSchema.shape.signature })
export type SignedRecoveryRequest = z.output<typeof signedRecoveryRequestSchema>

/**
 * Returns the text that the owner signs. Nodes rebuild it to verify the signature, so it must never change.
 * @throws {Fault} `act_unfit` if the address in it is another owner’s.
 */
export const recoveryRequestMessage = ({ instance, owner, expiryMs, address }: RecoveryRequest): string =>
  [
    'Phat Bricks: let nodes show your deployments',
    'to this installation',
    'It moves no deployment and no funds.',
    `Good until: ${formatTime(expiryMs)}`,
    `Account: ${ownAddress(owner, address)}`,
    '',
    `Installation: ${instance}`,
  ].join('\n')

/**
 * Checks that the owner signed this request for the installation, and that it expires within an hour.
 * @throws {Fault} `act_foreign`, `act_expired`, `act_unfit`, `bad_signature`, `act_altered`.
 */
export async function verifyRecoveryRequest(
  { request, signature }: SignedRecoveryRequest,
  context: ActContext & { instance: string; nowMs: number },
): Promise<void> {
  checkContext(request, context)
  await verifyText(recoveryRequestMessage(request), signature, request.owner, context.recover)
}
