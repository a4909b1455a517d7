import path from 'node:path'
import { createInterface } from 'node:readline'
import { type ParseArgsConfig, parseArgs } from 'node:util'
import { textOfBytes } from '../../../bricks/kit'
import type { ConnectionFlags } from '../../host/node/settings'
import { EXIT, UsageError } from '../command'
import { readBytes } from '../read-graph'
import { readSecretFile } from '../secret-file'

const MAX_HIDDEN_BYTES = 1024 * 1024

/** The programs run from `dist/`, beside the package’s migrations. */
export const migrationsDir = path.resolve(import.meta.dirname, '../prisma/migrations')

/** The options that say how to reach the installation and the chains. */
export const CONNECTION_OPTIONS = {
  at: { type: 'string' },
  rpc: { type: 'string', multiple: true },
  'rpc-file': { type: 'string' },
} as const

/** Reads the file of `--rpc-file`, which keeps the API keys in RPC URLs out of the process list. It may be a pipe, so call this once. */
export function readConnection(values: ConnectionFlags & { 'rpc-file'?: string | undefined }): ConnectionFlags {
  const { at, rpc, 'rpc-file': file } = values
  return { at, rpc, rpcText: file === undefined ? undefined : readSecretFile(file, '--rpc-file') }
}

/**
 * Parses the arguments of a `phat node` command, which all take `--dir`. A surplus argument is not repeated in the error, because it may be
 * a secret or an RPC URL. @throws {UsageError}
 */
export function parseNodeArgs<const Options extends NonNullable<ParseArgsConfig['options']>>(
  args: string[],
  options: Options,
  maxPositionals = 0,
) {
  const parsed = parseArgs({ args, allowPositionals: true, tokens: true, options: { ...options, dir: { type: 'string' } } })
  if (parsed.positionals.length > maxPositionals) throw new UsageError('There are too many arguments.')
  const given = parsed.tokens.flatMap((token) => (token.kind === 'option' && token.name === 'dir' ? [token.value] : [])).at(-1)
  return { ...parsed, dir: path.resolve(given || process.env.PHAT_NODE_DIR || '.phat-node') }
}

/** Reads a key or a secret from a file, from standard input, or at a prompt that does not show it. */
export async function readSecretInput(prompt: string, file?: string): Promise<string> {
  if (file !== undefined || !process.stdin.isTTY) return textOfBytes(await readBytes(file ?? '-', MAX_HIDDEN_BYTES)).trim()
  // Without an output, readline does not echo.
  const readline = createInterface({ input: process.stdin, terminal: true, historySize: 0 })
  const lines: string[] = []
  readline.on('line', (line) => lines.push(line))
  process.stderr.write(prompt)
  const { done } = await readline[Symbol.asyncIterator]().next()
  // Pasted text arrives at once, so its other lines have been read too.
  const value = [...lines, readline.line].join('\n').trim()
  readline.close()
  process.stderr.write('\n')
  if (done) process.exit(EXIT.stopped)
  if (value.includes('\n'))
    throw new UsageError('Several lines were pasted, but the prompt takes one. Nothing was stored. Pass a PEM file on standard input.')
  return value
}
