import { callApi, routes } from '@/app/_client/api'
import type { routes as described, Proposal, RouteInput } from '@/app/_schemas'
import { type Approvers, maxProposalLifeMs, needsApprovals, type OwnerAct } from '@/engine/core'
import { expiryFrom } from './act-time'

const MINUTE_MS = 60_000

type Action = Pick<OwnerAct, 'action'>

/** Whether an action becomes a proposal, given the approvers that are in force. */
export const isProposed = (act: Action, approvers: Approvers | undefined): boolean => approvers !== undefined && needsApprovals(act)

/**
 * Returns the expiry of a new act, by the server’s clock. A proposal lasts as long as it may, less a minute or two for the clocks of
 * other servers.
 */
export const expiryOfAct = (act: Action, approvers: Approvers | undefined, serverMs: number): number =>
  isProposed(act, approvers) ? (Math.floor((serverMs + maxProposalLifeMs(act)) / MINUTE_MS) - 1) * MINUTE_MS : expiryFrom(serverMs)

/** A signed act is either carried out, or waits for approvers as a proposal. */
export type SentAct<Reply> = { isDone: true; reply: Reply } | { isDone: false; proposal: Proposal }

/**
 * Sends the request of a signed act with `send`, or stores it as a proposal if approvers must sign it too. Pages send every act that can
 * need approvals this way.
 * @example
 * const sent = await sendAct({ signed }, approvers, (body) => callApi(routes.resumeDeployment, { params: { id }, body }))
 */
export async function sendAct<Body extends RouteInput<typeof described.createProposal>['body'], Reply>(
  body: Body,
  approvers: Approvers | undefined,
  send: (body: Body) => Promise<Reply>,
): Promise<SentAct<Reply>> {
  if (!isProposed(body.signed.act, approvers)) return { isDone: true, reply: await send(body) }
  return { isDone: false, proposal: await callApi(routes.createProposal, { body }) }
}
