// The parts of the definition that every version shares.
import { badInput, type ConfigIssue, type Host, type PortValues, wiredText } from '../kit'
import { codes } from './codes'
import type { FailoverStorageReadConfig } from './config'

type Settings<Name extends keyof FailoverStorageReadConfig> = Pick<FailoverStorageReadConfig, Name>

/** The parts of the execution context that a read uses. */
export interface ReadContext {
  config: Settings<'onFailure' | 'fallback'>
  inputs: PortValues
  host: Pick<Host, 'http'>
  nowMs: number
  explain(reason: string): void
}

const HASH = /^(?:0x)?[0-9a-fA-F]{64}$/

export const commonFields = {
  id: 'storage-read',
  kind: 'observe',
  title: 'Storage read',
  keywords: ['s3', 'ipfs', 'file', 'bucket', 'download', 'cid', 'aws'],
  icon: 'database',
  needs: ['http'],
  editor: { autoWireHints: { aside: ['sha256'] } },
  codes,
} as const

const signed = { from: ['object'], access: ['signed'] }

/** The `settingConditions` that every version shares. Those for gateways differ by version. */
export const commonConditions = {
  url: { from: ['object'] },
  cid: { from: ['ipfs'] },
  access: { from: ['object'] },
  region: signed,
  accessKey: signed,
  secretKey: signed,
  fallback: { onFailure: ['value'] },
}

const ADDRESS_PORTS = { object: ['path', 'Path'], ipfs: ['cid', 'CID'], arweave: ['id', 'ID'] } as const

export function inputPorts(from: FailoverStorageReadConfig['from']) {
  const [name, title] = ADDRESS_PORTS[from]
  return {
    [name]: { title, accepts: ['text'], optional: true },
    sha256: { title: 'SHA-256', accepts: ['bytes(32)', 'text'], optional: true },
  }
}

export const isHashOnly = ({ expect }: Settings<'expect'>): boolean => expect === 'hash'

export const outputPorts = (config: Settings<'expect'>) => ({
  ...(isHashOnly(config) ? {} : { value: config.expect }),
  sha256: 'bytes(32)',
})

/** The output that gets the fallback value. */
export const fallbackPorts = (config: Settings<'expect'>): Record<string, string> =>
  isHashOnly(config) ? { sha256: 'bytes(32)' } : { value: config.expect }

/** Returns the expected SHA-256 hash from the wire or the settings, or an empty text. @throws {Fault} `bad_input`. */
export function hashExpected(config: Settings<'sha256'>, { sha256 }: PortValues): string {
  if (sha256 === undefined) return config.sha256
  const text = wiredText('sha256', sha256)
  if (HASH.test(text)) return text
  throw badInput('sha256', 'it is not 64 hex digits')
}

export const checkHashSetting = ({ sha256 }: Settings<'sha256'>): ConfigIssue[] =>
  sha256 === '' || HASH.test(sha256) ? [] : [{ code: 'bad_hash', path: 'sha256', message: 'A SHA-256 hash must have 64 hex digits.' }]
