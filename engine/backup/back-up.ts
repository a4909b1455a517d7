import path from 'node:path'
import { copyChain } from '../../scripts/supervisor/chain/copy.mjs'
import { holderOf } from '../../scripts/supervisor/home.mjs'
import { openSnapshot } from '../adapters/prisma/snapshot'
import { withLocalParts } from '../cli/local-parts'
import { pickVariables, TRAVELLING } from '../start/kept-variables'
import { FORMAT, type Manifest, manifestEntry, tableEntries } from './contents'
import { writeSealed } from './sealed-file'
import { type Order, type Source, settingsEntries, withSource } from './source'
import { openSummary } from './summary'
import { makeWhole } from './whole-file'

/** Writes an installation into one file; gives lines that say what it holds. */
export const backUp = (order: Order, migrationsDir: string): Promise<string[]> =>
  makeWhole(order.file, order.replace, (aside) => withSource(order, (source) => write(aside, source, order.env, migrationsDir)))

async function write(file: string, { home, instance, databaseUrl, seal }: Source, env: NodeJS.ProcessEnv, migrationsDir: string) {
  const snapshot = await openSnapshot(databaseUrl, migrationsDir)
  try {
    const madeAt = new Date().toISOString()
    const holder = holderOf(home)
    const runsChain = holder && holder.task === undefined && !env.CHAIN_RPC_URL
    // After the snapshot, never before: the chain then has all that the database calls settled, and the keys open all its secrets.
    const chain = await copyChain(path.join(home, 'chain'), runsChain ? withLocalParts(env).CHAIN_RPC_URL : undefined)
    const files = [...settingsEntries(home), ...chain.files.map(({ name, bytes }) => ({ name: `chain/${name}`, bytes }))]
    const manifest: Manifest = { format: FORMAT, instance, madeAt, variables: pickVariables(env, TRAVELLING), database: snapshot.layout }
    const summary = openSummary()
    async function* entries() {
      yield manifestEntry(manifest)
      yield* files.map(summary.count)
      for (const { name, text } of snapshot.tables()) for await (const entry of tableEntries(name, text)) yield summary.count(entry)
    }
    await writeSealed(file, seal, entries())
    const lack = `It lacks the local chain’s last ${chain.unwritten} blocks, which are not on the disk yet. Make room in ${home}, and back up again.`
    return [...summary.lines(manifest), ...(chain.unwritten > 0 ? [lack] : [])]
  } finally {
    await snapshot.close()
  }
}
