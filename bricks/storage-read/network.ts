// Reads from IPFS and Arweave.

import { type ConfigIssue, checkFallback, checkUrl, type ExecuteContext, Fault, type PortValues, wiredText } from '../kit'
import { decodeUtf } from '../kit/standards/encoding/utf'
import { DEFAULT_ARWEAVE_GATEWAY, parseArweaveId, parseIpfsAddress } from '../kit/storage/read-address'
import { readDocument } from '../kit/storage/read-document'
import { describeFailure } from '../kit/storage/read-failover'
import type { StorageReadConfig as Config } from './config'
import { checkHashSetting, hashExpected, notTextFault, outputsOf } from './content'
import { checkGateway, requireGateway } from './gateway'

const IPFS = { port: 'cid', setting: 'cid', parse: parseIpfsAddress, missing: 'Enter a CID, or wire one to the CID input.' } as const
const ARWEAVE = { port: 'id', setting: 'arweaveId', parse: parseArweaveId, missing: 'Enter an ID, or wire one to the ID input.' } as const

const networkOf = ({ from }: Config) => (from === 'ipfs' ? IPFS : ARWEAVE)

/** Returns the distinct gateways, in the order in which they are tried. */
export function gatewaysOf({ from, gateway, fallbackGateways }: Config): string[] {
  const first = gateway ?? (from === 'arweave' ? DEFAULT_ARWEAVE_GATEWAY : undefined)
  return [...new Set([...(first === undefined ? [] : [first]), ...fallbackGateways])]
}

/** Returns the unparsed CID or Arweave id, from the wire if there is one. @throws {Fault} `bad_input`. */
export function addressOf(config: Config, inputs: PortValues): string {
  const { port, setting } = networkOf(config)
  const wired = inputs[port]
  return wired === undefined ? config[setting] : wiredText(port, wired)
}

/** `inputs` has an entry for each wired port. */
export function checkNetworkSettings(config: Config, inputs: Readonly<Record<string, unknown>>): ConfigIssue[] {
  const checkOne = (gateway: string | undefined, path: string) =>
    config.from === 'ipfs' ? checkGateway(gateway, path) : checkUrl(gateway ?? DEFAULT_ARWEAVE_GATEWAY, path)
  // A fix can replace text only in a setting of its own, not in an item of a list.
  const fallbackIssues = config.fallbackGateways
    .flatMap((gateway, index) => checkOne(gateway, `fallbackGateways.${index}`))
    .map(({ fix: _, ...issue }) => issue)
  return [
    ...checkOne(config.gateway, 'gateway'),
    ...fallbackIssues,
    ...checkFallback(config, config.expect === 'hash' ? 'bytes(32)' : config.expect),
    ...checkHashSetting(config),
    ...(inputs[networkOf(config).port] === undefined ? checkAddressSetting(config) : []),
  ]
}

function checkAddressSetting(config: Config): ConfigIssue[] {
  const { setting, parse, missing } = networkOf(config)
  try {
    parse(config[setting])
    return []
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return [{ code, path: setting, message: config[setting] === '' ? missing : `${message} ${remedy}` }]
  }
}

/** Reads and verifies the file. The outputs depend only on its bytes, so workers agree even if different gateways served them. */
export async function readFromNetwork({ config, inputs, host, explain }: ExecuteContext<Config, 'http'>): Promise<PortValues> {
  const uri = uriOf(config, inputs)
  const expected = hashExpected(config, inputs)
  if (config.from === 'ipfs') requireGateway(config)
  const { bytes, failures } = await readDocument(host.http, uri, { ...config, gateways: gatewaysOf(config) })
  if (failures.length > 0) explain(`Used another gateway: ${failures.map(describeFailure).join(' ')}`)
  return outputsOf(config, bytes, expected, () => decodeText(bytes))
}

/** Parses the address for the selected network, so that a wired value cannot select the other one. */
function uriOf(config: Config, inputs: PortValues): string {
  const address = addressOf(config, inputs)
  if (config.from === 'arweave') return `ar://${parseArweaveId(address)}`
  parseIpfsAddress(address)
  return address
}

/** Decodes UTF-8, or UTF-16 with a byte-order mark. The gateway’s Content-Type is not verified, so its charset is ignored. */
function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes
  const charset = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8'
  try {
    return decodeUtf(bytes, charset, { fatal: true })
  } catch (cause) {
    throw notTextFault(`The file is not valid ${charset} text.`, 'Store text as UTF-8.', cause)
  }
}
