import { defineBrick, formatDuration, hostOf, ioLimits, orFallback, secretNames } from '../kit'
import { identityOfUrl } from '../kit/sources/identity'
import { parseUrl } from '../kit/standards/url/url'
import { readLimits } from '../kit/storage/read-document'
import { codes } from './codes'
import { type StorageReadConfig, storageReadConfig } from './config'
import { migrate } from './migrate'
import { addressOf, checkNetworkSettings, gatewaysOf, readFromNetwork } from './network'
import { checkObjectSettings, objectPermissions, readObject } from './object'

const NETWORK_NAMES = { ipfs: 'IPFS', arweave: 'Arweave' }
const ADDRESS_PORTS = { object: ['path', 'Path'], ipfs: ['cid', 'CID'], arweave: ['id', 'ID'] } as const
const ON_NETWORK = { from: ['ipfs', 'arweave'] }
const SIGNED = { from: ['object'], access: ['signed'] }

function gatewayNames(config: StorageReadConfig): string {
  const [first, ...others] = gatewaysOf(config)
  if (first === undefined) return 'no gateway'
  return others.length > 0 ? `${hostOf(first)} and ${others.length} more` : hostOf(first)
}

export default defineBrick({
  id: 'storage-read',
  version: 6,
  migrate,
  kind: 'observe',
  title: 'Storage read',
  summary: 'Each worker reads a file from S3-compatible storage, IPFS or Arweave and verifies it.',
  keywords: ['file', 'bucket', 'download', 'cid', 'aws', 's3', 'hash', 'gateway', 'filecoin'],
  icon: 'database',
  needs: ['http'],
  config: storageReadConfig,
  settingConditions: {
    url: { from: ['object'] },
    cid: { from: ['ipfs'] },
    access: { from: ['object'] },
    region: SIGNED,
    accessKey: SIGNED,
    secretKey: SIGNED,
    fallback: { onFailure: ['value'] },
    arweaveId: { from: ['arweave'] },
    gateway: ON_NETWORK,
    fallbackGateways: ON_NETWORK,
  },
  inputs({ from }) {
    const [name, title] = ADDRESS_PORTS[from]
    return {
      [name]: { title, accepts: ['text'], optional: true },
      sha256: { title: 'SHA-256', accepts: ['bytes(32)', 'text'], optional: true },
    }
  },
  outputs: ({ config: { expect } }) => ({ ...(expect !== 'hash' && { value: expect }), sha256: 'bytes(32)' }),
  check: ({ config, inputs }) => (config.from === 'object' ? checkObjectSettings(config) : checkNetworkSettings(config, inputs)),
  source: {
    identity: ({ url }) => identityOfUrl(url),
    plainTextSetting: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
    endpoints: ({ from, url }) => (from === 'object' ? [{ url }] : []),
  },
  permissions(config) {
    if (config.from === 'object') return objectPermissions(config)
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
    autoWireHints: { aside: ['sha256'] },
    subtitle: (config) => (config.from === 'object' ? hostOf(config.url) : `${NETWORK_NAMES[config.from]} · ${gatewayNames(config)}`),
    rows: (config) => [
      config.from === 'object'
        ? { label: 'Object', value: parseUrl(config.url).pathname }
        : { label: config.from === 'ipfs' ? 'CID' : 'ID', value: addressOf(config, {}) || 'wired' },
      ...(config.sha256 === '' ? [] : [{ label: 'SHA-256', value: config.sha256 }]),
      { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
    ],
  },
  codes,
  execute(context) {
    const { from, expect } = context.config
    const fallbackPorts: Record<string, string> = expect === 'hash' ? { sha256: 'bytes(32)' } : { value: expect }
    return orFallback(context, fallbackPorts, () => (from === 'object' ? readObject(context) : readFromNetwork(context)))
  },
})
