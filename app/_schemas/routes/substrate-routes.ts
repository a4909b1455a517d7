import * as allow from '../access'
import { addedChainSchema } from '../chain-settings'
import { defineRoute } from '../route'
import * as substrate from '../substrate-chains'

const readProblems = ['chain_unreachable', 'chain_id_mismatch', 'metadata_undecodable', 'rpc_error'] as const
const nodeProblems = [...readProblems, 'http_refused_address'] as const

/** Substrate chains and their runtimes. `removeChain` and the budgets serve both families. */
export const substrateRoutes = {
  surveySubstrateChain: defineRoute('POST', 'chain-surveys/substrate', {
    tag: 'Chains',
    summary: 'Probes a Substrate node for its chain, token and block time, and for whether its runtime supports writes.',
    body: substrate.substrateSurveyRequestSchema,
    reply: substrate.substrateSurveySchema,
    problems: nodeProblems,
    access: allow.admins,
    audit: null,
  }),
  addSubstrateChain: defineRoute('POST', 'substrate-chains', {
    tag: 'Chains',
    summary: 'Adds a Substrate chain, which workflows can use immediately.',
    body: substrate.addSubstrateChainSchema,
    reply: addedChainSchema,
    status: 201,
    problems: ['chain_known', 'chain_not_writable', ...nodeProblems],
    access: allow.admins,
    audit: {
      title: 'Add Substrate chain',
      describe: ({ body }, { id }) => ({ name: body.name, detail: `${id}, ${body.isWritable ? 'writable' : 'read-only'}` }),
    },
  }),
  changeSubstrateChain: defineRoute('PUT', 'substrate-chains/{chain}', {
    tag: 'Chains',
    summary: 'Changes a Substrate chain’s name or nodes, or whether workflows may write to it.',
    description: 'Omitted fields are unchanged.',
    params: substrate.substrateChainParams,
    body: substrate.changeSubstrateChainSchema,
    reply: addedChainSchema,
    problems: ['chain_unknown', 'chain_fixed', 'chain_in_use', 'chain_without_node', 'chain_not_writable', ...nodeProblems],
    access: allow.admins,
    audit: {
      title: 'Change Substrate chain',
      describe: ({ params, body: { isWritable, ...others } }) => ({
        name: params.chain,
        detail: [...Object.keys(others), ...(isWritable === undefined ? [] : [isWritable ? 'writable' : 'read-only'])].join(', '),
      }),
    },
  }),
  listSubstrateEntries: defineRoute('GET', 'chains/{chain}/entries', {
    tag: 'Chains',
    summary: 'Lists the storage entries, constants, runtime APIs, events and calls of a Substrate chain’s current runtime.',
    params: substrate.substrateChainParams,
    reply: substrate.substrateEntriesSchema,
    problems: ['chain_unknown', ...readProblems],
    access: allow.viewers,
  }),
  readSubstrateEntry: defineRoute('GET', 'chains/{chain}/entries/{kind}/{pallet}/{name}', {
    tag: 'Chains',
    summary: 'Returns the excerpt of a Substrate chain’s metadata that a brick needs for one entry, or why bricks cannot use the entry.',
    description: 'The `excerpt` is the `entry` setting of a Substrate brick.',
    params: substrate.substrateEntryParams,
    reply: substrate.substrateEntrySchema,
    problems: ['chain_unknown', 'entry_missing', 'entry_unsupported', ...readProblems],
    access: allow.viewers,
  }),
  startLocalSubstrate: defineRoute('POST', 'chains/{chain}/start', {
    tag: 'Chains',
    summary: 'Starts the local Substrate chain.',
    description: '`localSubstrate` in `GET chains` has its state.',
    params: substrate.substrateChainParams,
    reply: substrate.startedSubstrateSchema,
    status: 202,
    problems: ['chain_not_local', 'local_chain_failed'],
    access: allow.admins,
    audit: { title: 'Start the local Substrate chain' },
  }),
  sendSampleTransfer: defineRoute('POST', 'chains/{chain}/sample-transfers', {
    tag: 'Chains',
    summary: 'Submits a transfer of test tokens on the local Substrate chain.',
    params: substrate.substrateChainParams,
    body: substrate.sampleTransferSchema,
    reply: substrate.submittedTransferSchema,
    status: 202,
    problems: ['chain_not_local', 'bad_address', 'chain_unreachable', 'rpc_error'],
    access: allow.editors,
    audit: { title: 'Send sample transfer', isFrequent: true, describe: ({ params }) => ({ name: params.chain }) },
  }),
} as const
