import { addressResultSchema, lookedBackSchema } from '@/engine/core'
import * as allow from '../access'
import {
  addressRequestSchema,
  compileRequestSchema,
  compileResponseSchema,
  dryRunRequestSchema,
  dryRunResponseSchema,
  pastRequestSchema,
} from '../compile'
import { draftRequestSchema, draftResponseSchema } from '../drafts'
import { newPaymentsRequestSchema, newPaymentsSchema } from '../new-payments'
import { outsideBatchSchema } from '../outside'
import { defineRoute, defineStream } from '../route'
import { simulationRequestSchema, simulationResponseSchema } from '../simulations'

const PAST_OCCURRENCE_PROBLEMS = ['past_missing', 'does_not_compile', 'transaction_unknown', 'chain_unknown', 'chain_unreachable'] as const

/** Drafting, compiling and dry-running a graph. */
export const compileRoutes = {
  makeDraft: defineRoute('POST', 'drafts', {
    tag: 'Compile',
    summary: 'Drafts a graph from a sentence or from another product’s job, with what is open and what was left out; nothing is stored.',
    description:
      'To answer its `questions`, send the text again with `answers`, keyed by question id. It sends no request to its `sources`: fetch them and pass `responses` to get guarded sources. The text is not logged.',
    body: draftRequestSchema,
    reply: draftResponseSchema,
    problems: ['not_a_job', 'bad_job'],
    access: allow.builders,
    audit: null,
  }),
  compile: defineRoute('POST', 'compile', {
    tag: 'Compile',
    summary: 'Compiles a graph into a bundle, or returns its diagnostics.',
    body: compileRequestSchema,
    reply: compileResponseSchema,
    access: allow.viewers,
    audit: null,
    handler: 'compileGraph',
  }),
  dryRun: defineRoute('POST', 'dry-runs', {
    tag: 'Compile',
    summary: 'Runs a graph on a simulated committee with real requests; nothing is written to a chain.',
    description:
      '`faults`, `sources`, `until` and `past` work as in `phat dry-run`. It runs in a job process, and is cancelled when the client disconnects.',
    body: dryRunRequestSchema,
    reply: dryRunResponseSchema,
    problems: ['dry_runs_busy', 'time_exceeded', 'job_too_large', ...PAST_OCCURRENCE_PROBLEMS],
    access: allow.builders,
    audit: null,
  }),
  findNewPayments: defineRoute('POST', 'dry-runs/new-payments', {
    tag: 'Compile',
    summary: 'Lists the unpaid rows that a changed filter adds to a pay list, with their total.',
    description:
      'It makes a dry run of both versions with real requests, and reads the job’s paid ids. A list has `problem` if its rows cannot be found out.',
    body: newPaymentsRequestSchema,
    reply: newPaymentsSchema,
    problems: ['does_not_compile', 'dry_runs_busy', 'time_exceeded', 'job_too_large'],
    access: allow.builders,
    audit: null,
  }),
  findPast: defineRoute('POST', 'dry-runs/past', {
    tag: 'Compile',
    summary: 'Lists on-chain inputs for a dry run of a graph’s trigger: past events, the current value, or the latest block.',
    description:
      'It returns up to five events; `past` is `newest` or a transaction hash. Pass one to a dry run as `given.pins.NODE.input`. The dry run’s `start` says which input it used.',
    body: pastRequestSchema,
    reply: lookedBackSchema,
    problems: ['dry_runs_busy', 'time_exceeded', 'job_too_large', ...PAST_OCCURRENCE_PROBLEMS],
    access: allow.builders,
    audit: null,
  }),
  probeAddress: defineRoute('POST', 'dry-runs/addresses', {
    tag: 'Compile',
    summary: 'Finds out what is at a contract’s address, and proposes entries for a Sources brick; nothing is stored.',
    description:
      'It recognises tokens, pools, vaults, staking rates and other oracles’ feeds. To answer one of its `questions`, repeat the request with that `field` set.',
    body: addressRequestSchema,
    reply: addressResultSchema,
    problems: ['address_unsupported', 'chain_unknown', 'chain_unreachable', 'dry_runs_busy', 'time_exceeded'],
    access: allow.builders,
    audit: null,
  }),
  simulate: defineRoute('POST', 'dry-runs/simulations', {
    tag: 'Compile',
    summary: 'Simulates a dry run’s writes on their chains with read-only calls.',
    body: simulationRequestSchema,
    reply: simulationResponseSchema,
    problems: ['does_not_compile'],
    access: allow.builders,
    audit: null,
  }),
} as const

/** The proxy for the requests of a dry run in the browser. */
export const compileStreams = {
  dryRunRequests: defineStream('POST', 'dry-runs/requests', {
    tag: 'Compile',
    summary:
      'Proxies the requests of a dry run that runs elsewhere, such as in the browser. Each line of the response is a JSON object: first `{nowMs}`, then `{id, reply}` or `{id, fault}` as each request ends.',
    body: outsideBatchSchema,
    type: 'application/x-ndjson',
    access: allow.builders,
    handler: 'streamOutside',
  }),
} as const
