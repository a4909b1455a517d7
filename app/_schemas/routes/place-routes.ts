import * as allow from '../access'
import { describeBody } from '../audit'
import * as people from '../people'
import * as places from '../places'
import * as retention from '../retention'
import { defineRoute } from '../route'

/** The installation’s bricks, chains, network and health. */
export const placeRoutes = {
  listBricks: defineRoute('GET', 'bricks', {
    tag: 'Installation',
    summary: 'Lists the bricks of this installation.',
    reply: places.brickListSchema,
    access: allow.guests,
  }),
  getBrick: defineRoute('GET', 'bricks/{id}', {
    tag: 'Installation',
    summary: 'Returns a brick with its help page.',
    description: '`{id}` is `round` for the latest version, or `round@1` for settings of an earlier one, which are migrated.',
    params: places.brickParams,
    reply: places.brickHelpSchema,
    problems: ['brick_unknown'],
    access: allow.guests,
  }),
  tryBrick: defineRoute('POST', 'bricks/{id}/try', {
    tag: 'Installation',
    summary: 'Runs one brick by itself, with the permissions and limits of a run.',
    description: 'It runs in a job process, and is cancelled when the client disconnects.',
    params: places.brickParams,
    body: places.tryBrickRequestSchema,
    reply: places.tryBrickSchema,
    problems: ['brick_unknown', 'dry_runs_busy', 'time_exceeded', 'job_too_large'],
    access: allow.builders,
    audit: null,
  }),
  listChains: defineRoute('GET', 'chains', {
    tag: 'Installation',
    summary: 'Lists target chains, their contracts and who pays gas there.',
    reply: places.chainListSchema,
    access: allow.guests,
    handler: 'listAllChains',
  }),
  getNetwork: defineRoute('GET', 'network', {
    tag: 'Installation',
    summary: 'Describes the simulated network of workers.',
    reply: places.networkSchema,
    access: allow.viewers,
  }),
  getNetworkWorker: defineRoute('GET', 'network/workers/{worker}', {
    tag: 'Installation',
    summary: 'Returns a simulated worker with its state, history, committees and offences.',
    params: places.workerParams,
    reply: people.networkWorkerSchema,
    access: allow.viewers,
  }),
  getGovernance: defineRoute('GET', 'network/governance', {
    tag: 'Installation',
    summary: 'Returns the rules of the simulated network, with every proposal to change them and the votes on it.',
    reply: places.networkGovernanceSchema,
    access: allow.viewers,
  }),
  listOperators: defineRoute('GET', 'network/operators', {
    tag: 'Installation',
    summary: 'Lists the providers of simulated workers, each with its stake pool.',
    query: people.operatorQuery,
    reply: people.operatorListSchema,
    access: allow.viewers,
  }),
  getOperator: defineRoute('GET', 'network/operators/{operator}', {
    tag: 'Installation',
    summary: 'Returns a provider with its workers.',
    params: people.operatorParams,
    reply: people.operatorDetailSchema,
    problems: ['operator_unknown'],
    access: allow.viewers,
  }),
  listOffences: defineRoute('GET', 'network/offences', {
    tag: 'Installation',
    summary: 'Lists the newest runs in which a worker was wrong, and what that cost it.',
    reply: places.offenceListSchema,
    access: allow.viewers,
  }),
  getRetention: defineRoute('GET', 'retention', {
    tag: 'Installation',
    summary: 'Returns the retention settings, the database’s size, and what a given rule would prune.',
    query: retention.retentionQuery,
    reply: retention.retentionSchema,
    access: allow.viewers,
  }),
  saveRetention: defineRoute('PUT', 'retention', {
    tag: 'Installation',
    summary: 'Sets the retention of run details for all owners. Pruned details cannot be restored.',
    description: '`null` means no limit. If `PHAT_KEEP_DETAILS` sets the retention, it gets 409 `setting_fixed`.',
    body: retention.retentionRuleSchema,
    reply: retention.retentionSchema,
    problems: ['setting_fixed'],
    access: allow.admins,
    audit: { title: 'Set the retention of run details', describe: describeBody },
  }),
  getHealth: defineRoute('GET', 'health', {
    tag: 'Installation',
    summary: 'Returns the health of the database, engine and chains. The status is always 200.',
    reply: places.healthSchema,
    access: allow.viewers,
  }),
  openSession: defineRoute('POST', 'session', {
    tag: 'Installation',
    summary: 'Exchanges the access token for a session cookie.',
    body: places.sessionRequestSchema,
    reply: places.sessionSchema,
    problems: ['token_wrong'],
    access: allow.anybody,
    audit: { title: 'Sign in with the access token' },
  }),
} as const
