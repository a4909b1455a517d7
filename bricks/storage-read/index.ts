import { defineBrick, formatDuration, hostOf, ioLimits, requireExamples, secretNames } from '../kit'
import { identityOfUrl } from '../kit/sources/identity'
import { parseUrl } from '../kit/standards/url/url'
import { readLimits } from '../kit/storage/read-document'
import { commonConditions, commonFields, inputPorts, outputPorts } from './common'
import { type FailoverStorageReadConfig, failoverStorageReadConfig } from './config'
import { checkSettings, permissionsOf, readPlainFile } from './definition'
import { addressOf, checkNetworkSettings, gatewaysOf, readFromNetwork } from './network'
import v1 from './v1'
import v2 from './v2'
import v3 from './v3'
import v4 from './v4'

const NETWORK_NAMES = { ipfs: 'IPFS', arweave: 'Arweave' }
const onNetwork = { from: ['ipfs', 'arweave'] }

/** Version 5 reads S3 objects exactly as version 4 does, so it delegates them. */
const asObject = (config: FailoverStorageReadConfig) => ({ ...config, from: 'object' as const })

function gatewayNames(config: FailoverStorageReadConfig): string {
  const [first, ...others] = gatewaysOf(config)
  if (first === undefined) return 'no gateway'
  return others.length > 0 ? `${hostOf(first)} and ${others.length} more` : hostOf(first)
}

const v5 = defineBrick({
  ...commonFields,
  version: 5,
  earlier: [v1, v2, v3, v4],
  summary: 'Each worker reads a file from S3-compatible storage, IPFS or Arweave and verifies it.',
  keywords: ['file', 'bucket', 'download', 'cid', 'aws', 's3', 'hash', 'gateway', 'filecoin'],
  config: failoverStorageReadConfig,
  settingConditions: { ...commonConditions, arweaveId: { from: ['arweave'] }, gateway: onNetwork, fallbackGateways: onNetwork },
  inputs: ({ from }) => inputPorts(from),
  outputs: ({ config }) => outputPorts(config),
  check: ({ config, inputs }) => (config.from === 'object' ? checkSettings(asObject(config), false) : checkNetworkSettings(config, inputs)),
  source: {
    identity: ({ url }) => identityOfUrl(url),
    plainTextSetting: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
    endpoints: ({ from, url }) => (from === 'object' ? [{ url }] : []),
  },
  permissions(config) {
    if (config.from === 'object') return permissionsOf(asObject(config))
    const gateways = gatewaysOf(config)
    const secrets = secretNames(gateways)
    return { hosts: [...new Set(gateways.map(hostOf))], ...(secrets.length > 0 ? { secrets } : {}) }
  },
  limits: (config) => (config.from === 'object' ? ioLimits(config) : readLimits({ ...config, gateways: gatewaysOf(config) })),
  data: { origins: () => ({ value: 'whole', sha256: 'whole' }) },
  summaryPhrase: (config) =>
    config.from === 'object'
      ? `read an object from ${hostOf(config.url)}`
      : `read ${NETWORK_NAMES[config.from]} content through ${gatewayNames(config)}`,
  editor: {
    ...commonFields.editor,
    subtitle: (config) => (config.from === 'object' ? hostOf(config.url) : `${NETWORK_NAMES[config.from]} · ${gatewayNames(config)}`),
    rows: (config) => [
      config.from === 'object'
        ? { label: 'Object', value: parseUrl(config.url).pathname }
        : { label: config.from === 'ipfs' ? 'CID' : 'ID', value: addressOf(config, {}) || 'wired' },
      ...(config.sha256 === '' ? [] : [{ label: 'SHA-256', value: config.sha256 }]),
      { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
    ],
  },
  execute: (context) =>
    context.config.from === 'object' ? readPlainFile(4, asObject(context.config), context) : readFromNetwork(context.config, context),
})

export default requireExamples(v5)
