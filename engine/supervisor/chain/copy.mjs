import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask } from './anvil.mjs'
import { openJournal } from './journal.mjs'
import { readState } from './snapshot.mjs'

const WRITTEN_WITHIN_MS = 30_000

// In this order: a save writes the state before it shortens the journal, so no block falls between the two. The others are of earlier releases.
export const CHAIN_FILES = ['journal', 'state', 'state.json', 'state.json.backup']

/** @param {string} dir */
const newestWritten = (dir) =>
  Math.max(openJournal(path.join(dir, 'journal')).blocks.at(-1)?.number ?? 0, readState(dir)?.about.number ?? 0)

/** The files of a chain, with every block that it has made by now. @param {string} dir @param {string | undefined} url where it answers, if it runs */
export async function copyChain(dir, url) {
  const isAsked = url !== undefined && existsSync(path.join(dir, 'state'))
  const head = isAsked ? await ask(url, 'eth_blockNumber').then(Number, () => null) : 0
  const behind = () => (head ? Math.max(0, head - newestWritten(dir)) : 0)
  for (const start = Date.now(); behind() > 0 && Date.now() - start < WRITTEN_WITHIN_MS; ) await sleep(20)
  const unwritten = head === null ? null : behind()
  const names = CHAIN_FILES.filter((name) => existsSync(path.join(dir, name)))
  return { unwritten, files: names.map((name) => ({ name, bytes: readFileSync(path.join(dir, name)) })) }
}
