import type * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { MemberTask, RecoverSigner } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import { authorize } from '../../protocol/deploy/approvers/authorize'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { type ActContext, verifyAct } from '../../protocol/deploy/verify-act'
import type { Store } from '../prisma/store'
import { answerSchema, describeIssue } from './protocol'
import { parseJson } from './read-json'

interface AnswerDeps {
  store: Pick<Store, 'raiseNonce'>
  recover: RecoverSigner
}

/** Error codes that only the installation itself may report. A node could use them to hide its refusal, or to blame this machine. */
const RESERVED_CODES = ['worker_silent', 'machine_slow', 'run_overtaken', 'run_interrupted', 'set_unvouched']
/** Nonces are stored as 32-bit integers. */
const MAX_NONCE = 2 ** 31 - 2

/**
 * Parses a node’s answer and returns its result. A fault is thrown as that one member’s failure, with only its code, texts and `retry`.
 * @throws {Fault} `node_answer_invalid`, or the node’s own fault.
 */
export async function readAnswer<Result>(
  deps: AnswerDeps,
  text: string,
  schema: z.ZodType<Result>,
  { deployment, signedAct }: Partial<Pick<MemberTask, 'deployment' | 'signedAct'>>,
): Promise<Result> {
  const answer = answerSchema.safeParse(parseJson(text))
  if (!answer.success) throw invalidAnswer('is not a result or a fault in JSON')
  if ('result' in answer.data) {
    const result = schema.safeParse(answer.data.result)
    if (result.success) return result.data
    throw invalidAnswer(`is malformed at ${describeIssue(result.error)}`)
  }
  const { fault, newestAct } = answer.data
  const instance = (deployment?.transfer ?? signedAct)?.act.instance
  if (deployment && instance && newestAct && (await isActOf(deployment, newestAct, { instance, recover: deps.recover })))
    await deps.store.raiseNonce(deployment.owner, newestAct.act.nonce + 1)
  const { code, message, remedy, retry } = fault
  throw RESERVED_CODES.includes(code) ? new Fault('task_refused', message, { remedy }) : new Fault(code, message, { remedy, retry })
}

/**
 * Whether the deployment’s owner signed an act for this deployment and installation. Its expiry is ignored, because the act was applied
 * before it expired.
 */
async function isActOf({ id, ...keys }: MemberTask['deployment'], signed: SignedAct, context: ActContext): Promise<boolean> {
  const { act } = signed
  if (act.owner !== keys.owner || act.nonce > MAX_NONCE || (act.action === 'deploy' ? deploymentIdOf(act) : act.deployment) !== id)
    return false
  return Promise.all([verifyAct(signed, context), authorize(signed, keys)]).then(
    () => true,
    () => false,
  )
}

/** The fault for an answer that the run cannot use. `why` completes the sentence “The node’s answer …”. */
export const invalidAnswer = (why: string): Fault =>
  new Fault('node_answer_invalid', `The node’s answer ${why}.`, { remedy: 'The answer is ignored. Ask the operator to upgrade the node.' })
