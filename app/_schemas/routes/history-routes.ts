import * as allow from '../access'
import { deploymentParams } from '../deployments'
import { agreedValuePageSchema, agreedValueQuery, candlePageSchema, candleQuery } from '../history'
import { defineRoute } from '../route'

/** The sources of a backtest’s history. */
export const historyRoutes = {
  listCandles: defineRoute('GET', 'candles', {
    tag: 'Compile',
    summary: 'Fetches one page of an exchange’s candles, for a backtest.',
    query: candleQuery,
    reply: candlePageSchema,
    problems: ['history_unavailable', 'history_source_failed'],
    access: allow.builders,
  }),
  listAgreedValues: defineRoute('GET', 'deployments/{id}/agreed-values', {
    tag: 'Deployments',
    summary: 'Lists the number that the committee agreed at one output in each finished run, newest first.',
    description: 'It is paginated, with 1,000 runs by default.',
    params: deploymentParams,
    query: agreedValueQuery,
    reply: agreedValuePageSchema,
    problems: ['deployment_unknown', 'replies_withheld'],
    access: { ...allow.deployment.guests, hasReplies: true },
  }),
} as const
