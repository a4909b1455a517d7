import { type ConfigIssue, checkEvmAddress, defineBrick, type EventWatch, readSighting, truncate } from '../kit'
import { issuesThrownBy, shortenAbiAddress } from '../kit/abi/display'
import { chainName } from '../kit/chains/chain-names'
import { readRequestLog, requestTopic } from '../kit/requests/read-log'
import { checkRequestSettings, consumersText, lowerAddress, requestRows, requestWatchOf } from '../kit/requests/settings'
import { CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { codes } from './codes'
import { type RequestConfig, requestConfig } from './config'
import { jobIdTopics } from './job-id'
import { migrate } from './migrate'
import { anyApiOutputs, functionsOutputs, outputsOf } from './outputs'
import { minPaymentOf, sampleLog } from './sample'
import { checkSource, sourceText } from './source'

const FUNCTIONS = { protocol: ['functions'] }
const ANY_API = { protocol: ['any-api'] }

export default defineBrick({
  id: 'request',
  version: 2,
  migrate,
  kind: 'trigger',
  title: 'Request',
  summary: 'Starts a run when a contract sends a Functions or Any API request.',
  keywords: ['chainlink', 'functionsclient', 'chainlinkclient', 'direct request', 'directrequest', 'operator', 'consumer', 'on demand'],
  icon: 'plug',
  needs: [],
  config: requestConfig,
  settingConditions: {
    source: FUNCTIONS,
    router: FUNCTIONS,
    sampleArgs: FUNCTIONS,
    sampleBytesArgs: FUNCTIONS,
    operator: ANY_API,
    jobId: ANY_API,
    minPayment: ANY_API,
    sampleParams: ANY_API,
    confirmations: { finality: ['confirmations'] },
  },
  inputs: {},
  outputs: ({ config }) => outputsOf(config),
  check: ({ config }) => [
    ...(config.protocol === 'functions' ? checkFunctions(config) : checkAnyApi(config)),
    ...checkRequestSettings(config),
  ],
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  data: { origins: () => ({ time: 'block' }) },
  summaryPhrase: (config) =>
    `when ${config.consumers.length === 1 ? consumersText(config) : 'a listed consumer'} on ${chainName(config.chain)} sends ${config.protocol === 'functions' ? 'a Functions' : 'an Any API'} request`,
  editor: {
    autoWireHints: { aside: ['consumer', 'time'] },
    subtitle: ({ protocol }) => (protocol === 'functions' ? 'Functions' : 'Any API'),
    rows: (config) =>
      requestRows(
        config,
        config.protocol === 'functions'
          ? [{ label: 'Source', value: sourceText(config.source) }]
          : [
              { label: 'Operator', value: shortenAbiAddress(config.operator) },
              { label: 'Job', value: truncate(config.jobId, 11) || 'not set' },
            ],
      ),
  },
  codes,
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    sample: (config, nowMs) => ({ kind: 'event', block: sampleSightedBlock(nowMs), log: sampleLog(config, nowMs) }),
    watch: watchOf,
  },
  execute({ config, trigger, explain }) {
    const sighting = readSighting('event', trigger)
    return config.protocol === 'functions' ? functionsOutputs(config, sighting, explain) : anyApiOutputs(sighting)
  },
})

function watchOf(config: RequestConfig): EventWatch {
  const { protocol, router, operator } = config
  if (protocol === 'functions') return requestWatchOf(config, { protocol, contract: router === '' ? 'requests' : lowerAddress(router) })
  const watch = requestWatchOf(config, { protocol, contract: lowerAddress(operator) })
  return {
    ...watch,
    topics: [[requestTopic(protocol)], jobIdTopics(config.jobId)],
    passes: (log) => watch.passes(log) && readRequestLog(protocol, log).payment >= minPaymentOf(config),
  }
}

const checkFunctions = ({ source, router }: RequestConfig): ConfigIssue[] => [
  ...checkSource(source),
  ...checkEvmAddress('router', router, { needed: false }),
]

const checkAnyApi = (config: RequestConfig): ConfigIssue[] => [
  ...checkEvmAddress('operator', config.operator),
  ...(config.jobId === '' ? [{ code: 'job_id_missing', path: 'jobId', message: 'Enter the job id that your contract sends.' }] : []),
  ...issuesThrownBy('sampleParams', () => anyApiOutputs({ kind: 'event', block: sampleSightedBlock(0), log: sampleLog(config, 0) })),
]
