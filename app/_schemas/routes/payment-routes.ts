import * as allow from '../access'
import { deploymentParams } from '../deployments'
import { paymentListQuery, paymentListSchema } from '../payments'
import { defineRoute, defineStream } from '../route'

/** What a deployment has paid from its Safes, and what it has not. */
export const paymentRoutes = {
  listPayments: defineRoute('GET', 'deployments/{id}/payments', {
    tag: 'Deployments',
    summary: 'Lists a deployment’s payments from Safes in a period, newest first, with the total of each asset.',
    description: 'Give a `month`, or `from` and `to`; without them, all payments are listed. `gaps` says what the totals may lack.',
    params: deploymentParams,
    query: paymentListQuery,
    reply: paymentListSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
} as const

export const paymentStreams = {
  downloadStatement: defineStream('GET', 'deployments/{id}/payments/csv', {
    tag: 'Deployments',
    summary: 'Downloads the payments of a period as CSV, with one line for each transfer. It takes `month`, `from`, `to` and `state`.',
    description:
      'The header `Statement-Gaps` has the codes of the list’s `gaps`, if there are any. The file’s name says if it is incomplete.',
    type: 'text/csv',
    access: allow.deployment.guests,
  }),
} as const
