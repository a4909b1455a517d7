import { utf8ToBytes } from '@noble/hashes/utils.js'
import { type ConfigIssue, defineBrick, hostOf } from '../kit'
import { rawCidOf } from '../kit/storage/cid'
import { checkStoreSettings, serviceOf, storeSecretsOf, storeSettingConditions, storeUrlOf } from '../kit/storage/store-settings'
import { uploadDocument } from '../kit/storage/upload'
import { MAX_RAW_BYTES } from '../kit/storage/upload-ipfs'
import { MAX_REPLY_BYTES } from '../kit/storage/upload-request'
import { codes } from './codes'
import { type StorageWriteConfig, storageWriteConfig } from './config'
import { addressOf, contentHash, contentOf, contentTypeOf, isFixedAddress } from './content'
import { migrate } from './migrate'
import { checkObjectName, objectNameOf, putObject } from './put-object'

const NETWORKS = { object: 'S3', ipfs: 'IPFS', filecoin: 'Filecoin', arweave: 'Arweave' } as const

export default defineBrick({
  id: 'storage-write',
  version: 3,
  migrate,
  kind: 'effect',
  title: 'Storage write',
  summary: 'Uploads an agreed value to S3, IPFS, Filecoin or Arweave and outputs its hash.',
  keywords: ['file', 'bucket', 'save', 'upload', 'archive', 'aws', 'cid', 'pin', 'pinata', 'kubo', 'filebase', 'lighthouse', 'permanent'],
  icon: 'upload',
  needs: ['http'],
  config: storageWriteConfig,
  settingConditions: storeSettingConditions,
  inputs: ({ content }) => ({ value: { title: 'Value', accepts: content === 'text' ? ['text'] : ['any'] } }),
  outputs: ({ config }) => ({ ...(hasCid(config) ? { cid: 'text', uri: 'text' } : {}), hash: 'bytes(32)' }),
  check: ({ config }) => [
    ...checkStoreSettings(config),
    ...(usesBucket(config) ? checkObjectName(config.url) : []),
    ...checkPinName(config),
  ],
  permissions(config) {
    const secrets = storeSecretsOf(config)
    return { hosts: [storeHost(config)], ...(secrets.length > 0 ? { secrets } : {}) }
  },
  limits(config) {
    const requests = serviceOf(config) === 'kubo' ? 2 : 1
    return { requests, bytes: requests * MAX_REPLY_BYTES, timeMs: config.timeoutMs }
  },
  summaryPhrase: (config) =>
    `store the value ${config.to === 'object' ? 'at' : `publicly and irrevocably on ${NETWORKS[config.to]} through`} ${storeHost(config)}`,
  editor: {
    subtitle: (config) => (config.to === 'object' ? storeHost(config) : `${NETWORKS[config.to]} · ${storeHost(config)}`),
    rows: (config) => [
      ...(usesBucket(config) ? [{ label: 'Object', value: objectNameOf(config.url) }] : []),
      { label: 'Content', value: config.content === 'json' ? 'canonical JSON' : 'text' },
      { label: 'Settles', value: config.storeFirst ? 'after the upload' : 'without waiting' },
    ],
  },
  codes,
  execute({ config, inputs, explain }) {
    const text = contentOf(config, inputs.value ?? null, maxBytesOf(config))
    explain(`To ${storeHost(config)}, once it is agreed: ${text.length} characters`)
    const hash = contentHash(text)
    if (!hasCid(config)) return { hash }
    const cid = rawCidOf(utf8ToBytes(text)).toString()
    return { cid, uri: `ipfs://${cid}`, hash }
  },
  effect: {
    async perform({ config, inputs, host, run, deployment, nowMs }) {
      const text = contentOf(config, inputs.value ?? null)
      const settings = { ...config, url: addressOf(config.url, { run, deployment, nowMs }) }
      if (config.to === 'object') return putObject(host.http, settings, text)
      const document = await uploadDocument(host.http, settings, {
        text,
        contentType: contentTypeOf(config),
        name: `${run}.${config.content === 'json' ? 'json' : 'txt'}`,
        tags: Object.entries({ 'App-Name': 'Phat-Bricks', Deployment: deployment, Run: run }).map(([name, value]) => ({ name, value })),
        timeoutMs: config.timeoutMs,
      })
      return { line: `Stored as ${document.uri} through ${storeHost(config)}.`, document }
    },
    describe: ({ config, inputs }) => ({
      action: `upload a document to ${storeHost(config)}`,
      content: contentOf(config, inputs.value ?? null),
    }),
    results: (config) => [{ kind: 'action', verb: 'store', object: `a document at ${storeHost(config)}` }],
    overwrites: (config) => usesBucket(config) && isFixedAddress(config.url),
    precedesSettlement: ({ storeFirst }) => storeFirst,
  },
})

const hasCid = ({ to }: StorageWriteConfig): boolean => to === 'ipfs' || to === 'filecoin'

const usesBucket = (config: StorageWriteConfig): boolean => config.to === 'object' || serviceOf(config) === 's3'

const storeHost = (config: StorageWriteConfig): string => hostOf(storeUrlOf(config))

function checkPinName(config: StorageWriteConfig): ConfigIssue[] {
  if (serviceOf(config) !== 's3' || !isFixedAddress(config.url)) return []
  const message = 'Each run replaces this object, which unpins the content of the run before. Put {{run}} into its name.'
  return [{ code: 'pin_replaced', severity: 'warning', path: 'url', message }]
}

function maxBytesOf(config: StorageWriteConfig): number | undefined {
  const service = serviceOf(config)
  return service === 'object' || service === 'arweave' ? undefined : MAX_RAW_BYTES[service]
}
