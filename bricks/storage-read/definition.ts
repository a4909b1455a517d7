import {
  type ConfigIssue,
  checkFallback,
  checkUrl,
  defineBrick,
  Fault,
  formatDuration,
  type HttpRequest,
  hostOf,
  ioLimits,
  onlySecretsOf,
  orFallback,
  type PortValues,
  parseLossless,
  plaintextKeyIssue,
  requestWithRetries,
  secretNames,
  wiredText,
} from '../kit'
import { parseJsonReply } from '../kit/http/json-reply'
import { identityOfUrl } from '../kit/sources/identity'
import { parseUrl, withPath } from '../kit/standards/url/url'
import { bytesOfReply } from '../kit/storage/read-gateway'
import {
  checkHashSetting,
  commonConditions,
  commonFields,
  fallbackPorts,
  hashExpected,
  inputPorts,
  isHashOnly,
  outputPorts,
  type ReadContext,
} from './common'
import { binaryStorageReadConfig, ownGatewayStorageReadConfig, type StorageReadConfig, storageReadConfig } from './config'
import { checkGateway, requireGateway } from './gateway'
import { requestBytes } from './request-bytes'
import { checkCid, checkContent, checkHash, hashOf, readCid } from './verify'

const CONFIGS = { 1: storageReadConfig, 2: storageReadConfig, 3: binaryStorageReadConfig, 4: ownGatewayStorageReadConfig }

/**
 * Defines one of versions 1 to 4 of the brick. From 2 on, IPFS files may have several blocks. From 3 on, the stored bytes are hashed
 * instead of the text. From 4 on, there is no default gateway.
 */
export const defineStorageRead = (version: keyof typeof CONFIGS) =>
  defineBrick({
    ...commonFields,
    version,
    summary: 'Each worker reads a file from S3-compatible storage or IPFS and verifies its hash.',
    config: CONFIGS[version],
    settingConditions: { ...commonConditions, gateway: { from: ['ipfs'] } },
    inputs: ({ from }) => inputPorts(from),
    outputs: ({ config }) => outputPorts(config),
    check: ({ config, inputs }) => checkSettings(config, inputs.cid !== undefined),
    source: {
      identity: ({ url }) => identityOfUrl(url),
      plainTextSetting: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
      endpoints: ({ url }) => [{ url }],
    },
    permissions: permissionsOf,
    limits: (config) => ioLimits(config),
    data: { origins: () => ({ value: 'whole', sha256: 'whole' }) },
    summaryPhrase: (config) =>
      config.from === 'ipfs' ? `read IPFS content through ${gatewayName(config)}` : `read an object from ${hostOf(config.url)}`,
    editor: {
      ...commonFields.editor,
      subtitle: (config) => (config.from === 'ipfs' ? `IPFS · ${gatewayName(config)}` : hostOf(config.url)),
      rows: (config) => [
        config.from === 'ipfs'
          ? { label: 'CID', value: config.cid === '' ? 'wired' : config.cid }
          : { label: 'Object', value: parseUrl(config.url).pathname },
        ...(config.sha256 === '' ? [] : [{ label: 'SHA-256', value: config.sha256 }]),
        { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
      ],
    },
    execute: (context) => readPlainFile(version, context.config, context),
  })

/** Reads an S3 object, or IPFS content as versions 1 to 4 do. */
export function readPlainFile(version: keyof typeof CONFIGS, config: StorageReadConfig, context: ReadContext): Promise<PortValues> {
  const { inputs, host } = context
  return orFallback(context, fallbackPorts(config), async () => {
    const address = config.from === 'ipfs' ? readCid(inputs.cid === undefined ? config.cid : wiredText('cid', inputs.cid)) : undefined
    const expected = hashExpected(config, inputs)
    const request = onlySecretsOf([sourceOf(config)], buildRequest(config, inputs, address?.cid))
    const reply = await (version >= 3 ? requestBytes : requestWithRetries)(host.http, request, config)
    const { body } = reply
    const content = version >= 3 ? bytesOfReply(reply) : body
    const check = version === 1 ? checkCid : checkContent
    const named = address ? check(content, address) : hashOf(content)
    const sha256 = expected === '' ? named : checkHash(content, expected)
    const parse = () => (version >= 3 ? parseJsonReply(body, 'Content') : parseLossless(body))
    return { ...(isHashOnly(config) ? {} : { value: config.expect === 'json' ? parse() : body }), sha256: `0x${sha256}` }
  })
}

export function permissionsOf(config: StorageReadConfig) {
  if (config.from === 'ipfs' && config.gateway === undefined) return { hosts: [] }
  const secrets = isSigned(config) ? secretNames([config.accessKey, config.secretKey]) : []
  const named = secretNames([sourceOf(config)])
  return { hosts: [hostOf(sourceOf(config))], ...(secrets.length + named.length > 0 ? { secrets: [...secrets, ...named] } : {}) }
}

const sourceOf = (config: StorageReadConfig): string => (config.from === 'ipfs' ? requireGateway(config) : config.url)

const gatewayName = ({ gateway }: StorageReadConfig): string => (gateway === undefined ? 'no gateway' : hostOf(gateway))

const isSigned = ({ from, access }: StorageReadConfig): boolean => from === 'object' && access === 'signed'

function buildRequest(config: StorageReadConfig, { path }: PortValues, cid: string | undefined): HttpRequest {
  let url = parseUrl(sourceOf(config))
  if (cid !== undefined) url = withPath(url, `${url.pathname.replace(/\/$/, '')}/ipfs/${cid}`)
  else if (path !== undefined) url = withPath(url, wiredText('path', path))
  const { timeoutMs, maxBytes, region, accessKey, secretKey } = config
  return {
    method: 'GET',
    url: url.href,
    headers: {},
    timeoutMs,
    maxBytes,
    ...(isSigned(config) ? { sign: { kind: 'aws4', region, accessKey, secretKey } } : {}),
  }
}

export function checkSettings(config: StorageReadConfig, cidWired: boolean): ConfigIssue[] {
  const sourceIssues = config.from === 'ipfs' ? checkGateway(config.gateway) : checkUrl(config.url, 'url')
  const issues = [...sourceIssues, ...checkFallback(config, config.expect)]
  issues.push(...checkHashSetting(config))
  if (config.from === 'ipfs' && !cidWired) issues.push(...checkCidSetting(config.cid))
  if (isSigned(config) && secretNames([config.secretKey]).length === 0)
    issues.push(plaintextKeyIssue('secretKey', { from: 0, to: config.secretKey.length }, 'S3_SECRET_KEY'))
  return issues
}

function checkCidSetting(cid: string): ConfigIssue[] {
  try {
    readCid(cid)
    return []
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, path: 'cid', message: cid === '' ? 'Enter a CID, or wire one to the CID input.' : message }]
  }
}
