import { existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Fault, readPlainJson, textOfBytes } from '../../bricks/kit'
import type { ChainSettings } from '../world'

/** Writes a settings file whole or not at all. */
export function writeJson(file: string, value: unknown): void {
  writeFileSync(`${file}.new`, `${toText(value)}\n`)
  renameSync(`${file}.new`, file)
}

const toText = (value: unknown): string => JSON.stringify(value, (_, each) => (typeof each === 'bigint' ? String(each) : each), 2)

/** Adds a chain to those of `chains.json`, where nothing else changes. @throws {Fault} `settings_invalid` when people wrote what cannot be added to. */
export function addChain(phatDir: string, chain: ChainSettings): void {
  const file = path.join(phatDir, 'chains.json')
  const text = existsSync(file) ? textOfBytes(readFileSync(file)) : '[]'
  const chains = listIn(text)
  if (chains?.some((one) => typeof one === 'object' && one !== null && 'id' in one && one.id === chain.id)) return
  // Comments and order are the writer’s own: only the end is written to.
  const end = text.lastIndexOf(']')
  const before = text.slice(0, end).trimEnd()
  const comma = /[[,]$/.test(before) ? '' : ','
  const added = `${before}${comma}\n${toText(chain)}\n${text.slice(end)}`
  if (chains === undefined || listIn(added)?.length !== chains.length + 1)
    throw new Fault('settings_invalid', `${file} cannot be added to.`, { remedy: `Add this to its list: ${toText(chain)}` })
  // RPC addresses hold keys.
  writeFileSync(`${file}.new`, added, { mode: existsSync(file) ? statSync(file).mode : 0o600 })
  renameSync(`${file}.new`, file)
}

function listIn(text: string): unknown[] | undefined {
  try {
    const { value } = readPlainJson(text)
    return Array.isArray(value) ? value : undefined
  } catch {
    return undefined
  }
}
