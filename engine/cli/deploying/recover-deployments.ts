import { Fault } from '../../../bricks/kit'
import { type SignedAct, signedTransferSchema } from '../../protocol/deploy/act'
import { draftTransfer } from '../../protocol/deploy/draft-transfer'
import { recoveryRequestMessage, type SignedRecoveryRequest } from '../../protocol/deploy/recovery-request'
import { ApiError, type Client, type ReplyOf } from '../../sdk/client'
import { requireKnown } from '../../workflow/bundle/unknown-parts'
import { isSameRequest, type Proposal, type ProposalSummary, signProposal, summarizeProposal } from '../approving/propose'
import { getOwnDeployment, verifyFeedAddresses } from './find-deployment'
import { targetsOf } from './print-outcome'
import type { Signer } from './read-key'
import { nextAction, withRetries } from './signed-action'

export type RecoveryList = ReplyOf<'findRecoverableDeployments'>
type Recoverable = RecoveryList['deployments'][number]

/**
 * What became of one deployment. It is `current` if the installation has it already and needs no transfer. An approved `transfer`
 * is returned, because replacing the owner without an installation needs it.
 */
export type RecoveryResult = { id: string; name: string | null } & (
  | { outcome: 'recovered' | 'current'; status: string; targets: ReturnType<typeof targetsOf>; transfer?: SignedAct }
  | { outcome: 'proposed'; proposal: ProposalSummary }
  | { outcome: 'failed'; problem: NonNullable<Recoverable['problem']> }
)

/** The installation waits for nodes, which takes longer than other requests. */
const WAIT_FOR_NODES = { timeoutMs: 120_000 }

/** Returns the steps of a recovery of one owner’s deployments. @throws {Fault} `engine_down`. */
export async function openRecovery(client: Client, signer: Signer) {
  const { owner, address } = signer
  const { instance } = await client.getHealth()
  if (instance === null)
    throw new Fault('engine_down', 'The installation’s engine has not been started yet.', { remedy: 'Start it, and run this again.' })

  // Each call gets a request of its own, so that none expires while many deployments are recovered.
  const signRequest = (expiryMs: number): SignedRecoveryRequest => {
    const request = { instance, owner, address, expiryMs }
    return { request, signature: signer.signText(recoveryRequestMessage(request)) }
  }

  const list = (): Promise<RecoveryList> =>
    withRetries(async () =>
      client.findRecoverableDeployments({ body: signRequest((await nextAction(client, owner)).expiryMs) }, WAIT_FOR_NODES),
    )

  /** Transfers a deployment, or returns the proposal that still waits for its approvers. */
  async function transfer(offer: Recoverable): Promise<Proposal | undefined> {
    if (offer.problem) throw new Fault(offer.problem.code, offer.problem.message, { remedy: offer.problem.remedy })
    const next = await nextAction(client, owner)
    const recovery = signRequest(next.expiryMs)
    const act = await draftTransfer(offer, recovery.request, next)
    const { proposal, signedAct } = offer
    let signed: SignedAct
    if (!('terms' in signedAct.act && signedAct.act.terms.approvers)) signed = signer.sign(act)
    else if (proposal?.status === 'approved') signed = proposal.signed
    else if (proposal && isSameRequest(proposal.signed.act, act)) return proposal
    else return client.createProposal({ body: { recovery, signed: signProposal(signer, act) } }, WAIT_FOR_NODES)
    const body = { recovery, signed: requireKnown(signedTransferSchema, signed, 'the transfer') }
    await client.transferDeployment({ params: { id: offer.id }, body }, WAIT_FOR_NODES)
    return undefined
  }

  /** Lists a deployment again, because an earlier attempt may have taken effect. Its absence proves that only if the same nodes answer. */
  async function findAgain(id: string, before: RecoveryList): Promise<Recoverable | undefined> {
    const { deployments, operators } = await list()
    const offer = deployments.find((one) => one.id === id)
    const hadAnswered = (node: string) => before.operators.some((one) => one.address === node && one.problem === null)
    const lost = operators.find((one) => one.problem !== null && hadAnswered(one.address))
    if (offer || !lost) return offer
    throw new Fault('operators_not_ready', `${lost.name} no longer answers, so the transfer’s result is unknown.`, {
      remedy: 'Run the command again.',
    })
  }

  /** Transfers a deployment if it is on offer. A failure is returned, so that it does not stop the owner’s other deployments. */
  async function recover(id: string, listed: RecoveryList): Promise<RecoveryResult> {
    const offer = listed.deployments.find((one) => one.id === id)
    let attempts = 0
    try {
      const proposal = await withRetries(async () => {
        const current = attempts++ === 0 ? offer : await findAgain(id, listed)
        return current && transfer(current)
      })
      if (proposal) return { id, name: offer?.name ?? null, outcome: 'proposed', proposal: summarizeProposal(proposal) }
      const deployment = await getOwnDeployment(client, id, owner)
      await verifyFeedAddresses(deployment)
      const { name, status } = deployment
      const approved = offer?.proposal && { transfer: offer.proposal.signed }
      return { id, name, outcome: offer ? 'recovered' : 'current', status, targets: targetsOf(deployment), ...approved }
    } catch (error) {
      if (!(error instanceof Fault || error instanceof ApiError)) throw error
      const { code, message, remedy } = error
      const unknown = {
        message: 'No node that answered has an open deployment of this key with that id.',
        remedy: 'Check the id, the key file and --key-type, and that the nodes are connected to this installation.',
      }
      const problem = code === 'deployment_unknown' && !offer ? { code, ...unknown } : { code, message, remedy }
      return { id, name: offer?.name ?? null, outcome: 'failed', problem }
    }
  }

  return { list, recover }
}
