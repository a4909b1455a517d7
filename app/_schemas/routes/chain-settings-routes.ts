import * as allow from '../access'
import { describeBody } from '../audit'
import { anyChainParams } from '../chain-activity'
import * as settings from '../chain-settings'
import { defineRoute } from '../route'

const nodeProblems = ['chain_unreachable', 'chain_refused', 'chain_id_mismatch', 'http_refused_address'] as const

/** Chains that are added, changed and removed while the installation runs. */
export const chainSettingsRoutes = {
  listChainPresets: defineRoute('GET', 'chain-presets', {
    tag: 'Chains',
    summary: 'Lists the chain presets, with public RPC URLs.',
    reply: settings.chainPresetsSchema,
    access: allow.viewers,
  }),
  surveyChain: defineRoute('POST', 'chain-surveys', {
    tag: 'Chains',
    summary: 'Probes an RPC node for its chain id, block time, fees, finality, max log range and supported features.',
    body: settings.surveyRequestSchema,
    reply: settings.chainSurveySchema,
    problems: nodeProblems,
    access: allow.admins,
    audit: null,
  }),
  listChainSettings: defineRoute('GET', 'chain-settings', {
    tag: 'Chains',
    summary: 'Lists the chains’ settings, and the progress of chains that are being added.',
    description: 'RPC URLs are reduced to their hosts.',
    reply: settings.chainSettingsListSchema,
    access: allow.viewers,
  }),
  addChain: defineRoute('POST', 'chain-settings', {
    tag: 'Chains',
    summary: 'Adds a chain. An engine then names the accounts to fund, deploys the contracts and settles a test report.',
    body: settings.addChainSchema,
    reply: settings.probedChainSchema,
    status: 202,
    problems: ['chain_known', ...nodeProblems],
    access: allow.admins,
    audit: { title: 'Add chain', describe: ({ body }) => ({ name: body.name }) },
  }),
  changeChain: defineRoute('PUT', 'chain-settings/{chain}', {
    tag: 'Chains',
    summary: 'Changes a chain’s settings, which apply immediately.',
    description: 'Omitted fields are unchanged.',
    params: settings.chainSettingsParams,
    body: settings.changeChainSchema,
    reply: settings.addedChainSchema,
    problems: ['chain_unknown', 'chain_without_node', ...nodeProblems],
    access: allow.admins,
    audit: { title: 'Change chain', describe: ({ params, body }) => ({ name: params.chain, detail: Object.keys(body).join(', ') }) },
  }),
  removeChain: defineRoute('DELETE', 'chain-settings/{chain}', {
    tag: 'Chains',
    summary: 'Removes a chain that no deployment writes to or is triggered by. Its contracts are reused if it is added again.',
    params: anyChainParams,
    reply: settings.addedChainSchema,
    problems: ['chain_unknown', 'chain_first', 'chain_fixed', 'chain_in_use'],
    access: allow.admins,
    audit: { title: 'Remove chain', describe: ({ params }) => ({ name: params.chain }) },
  }),
  retryChainSetup: defineRoute('POST', 'chain-settings/{chain}/retries', {
    tag: 'Chains',
    summary: 'Restarts a chain’s setup that has stopped, with a new limit on attempts and fees. Existing contracts are reused.',
    params: settings.chainSettingsParams,
    reply: settings.addedChainSchema,
    status: 202,
    problems: ['chain_unknown', 'setup_not_stopped'],
    access: allow.admins,
    audit: { title: 'Retry chain setup', describe: ({ params }) => ({ name: params.chain }) },
  }),
  deploySecondGeneration: defineRoute('POST', 'chain-settings/{chain}/second-generation', {
    tag: 'Chains',
    summary:
      'Deploys the second generation of contracts to a chain that lacks it. An engine then names the amount that the deployer needs.',
    description: '`secondGenerationSetup` in `GET chain-settings` has the progress, and `secondAnchor` in `GET chains` the result.',
    params: settings.chainSettingsParams,
    reply: settings.addedChainSchema,
    status: 202,
    problems: ['chain_unknown'],
    access: allow.admins,
    audit: { title: 'Deploy the second generation of contracts', describe: ({ params }) => ({ name: params.chain }) },
  }),
  cancelSecondGeneration: defineRoute('DELETE', 'chain-settings/{chain}/second-generation', {
    tag: 'Chains',
    summary: 'Cancels the deployment of the second generation of contracts, or dismisses its error.',
    params: settings.chainSettingsParams,
    reply: settings.addedChainSchema,
    problems: ['chain_unknown'],
    access: allow.admins,
    audit: { title: 'Cancel the second generation of contracts', describe: ({ params }) => ({ name: params.chain }) },
  }),
  checkDeliveryGas: defineRoute('GET', 'chains/{chain}/delivery-gas', {
    tag: 'Chains',
    summary: 'Simulates a feed’s first write. If it runs out of gas, returns the delivery multiplier to set.',
    params: settings.chainSettingsParams,
    reply: settings.deliveryGasSchema,
    problems: ['chain_unknown', 'chain_unreachable'],
    access: allow.viewers,
  }),
  listChainNodes: defineRoute('GET', 'chains/{chain}/nodes', {
    tag: 'Chains',
    summary: 'Returns the latest block and the kept state of each RPC node of a chain, and compares an older block to detect forks.',
    params: anyChainParams,
    reply: settings.chainNodesSchema,
    problems: ['chain_unknown'],
    access: allow.viewers,
  }),
  pushTransaction: defineRoute('POST', 'chains/{chain}/pushes', {
    tag: 'Chains',
    summary: 'Resends, speeds up or cancels a pending transaction.',
    params: settings.chainSettingsParams,
    body: settings.pushRequestSchema,
    reply: settings.pushedSchema,
    status: 202,
    problems: ['chain_unknown', 'transaction_over', 'engine_down'],
    access: allow.admins,
    audit: { title: 'Push transaction', describe: (call) => ({ ...describeBody(call), name: call.params.chain }) },
  }),
} as const
