import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { openSnapshot } from '../../adapters/prisma/queries/snapshot'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { recordBackup } from '../../adapters/prisma/safeguards/record-backup'
import { withLocalServiceUrls } from '../../cli/local-parts'
import { copyChain } from '../supervisor/chain/copy'
import { findLockHolder } from '../supervisor/data-dir'
import { copySubstrate } from '../supervisor/substrate/files'
import { createFileAtomically } from './atomic-file'
import { FORMAT, type Manifest, manifestEntry, tableEntries } from './contents'
import { externalChainGaps, findMissingBlocks, findMissingKeys } from './gaps'
import { writeEncryptedArchive } from './sealed-file'
import { type ArchiveRequest, type Source, settingsEntries, withSource } from './source'
import { createArchiveSummary } from './summary'

/** The table of tasks that wait for operators’ nodes. A backup omits its rows, which expire in seconds and which engines store again. */
const NODE_TASKS = 'node_task'

/** Backs up an installation into one file, and returns lines that summarise its content. */
export const backUp = (request: ArchiveRequest, migrationsDir: string): Promise<string[]> =>
  createFileAtomically(request.file, request.replace, (tempFile, commit) =>
    withSource(request, async (source) => {
      const { manifest, lines } = await write(tempFile, source, request, migrationsDir)
      // The time is recorded once the file has its name, and while the database of a stopped installation still runs.
      await commit()
      return manifest.lacks?.length ? lines : [...lines, ...(await recordTime(source, manifest))]
    }),
  )

/** Returns a warning instead of failing, because a backup is most valuable when the database refuses writes. */
const recordTime = ({ databaseUrl }: Source, { madeAt }: Manifest): Promise<string[]> =>
  withQuery(databaseUrl, (query) => recordBackup(query, Date.parse(madeAt))).then(
    () => [],
    (error: unknown) => [`Warning: the backup is complete, but the installation could not record its time: ${Fault.from(error).message}`],
  )

async function write(
  file: string,
  { home, instance, databaseUrl, seal, unset, variables, warnings }: Source,
  { env, incomplete }: ArchiveRequest,
  migrationsDir: string,
) {
  const madeAt = new Date().toISOString()
  const snapshot = await openSnapshot(databaseUrl, migrationsDir)
  try {
    const holder = findLockHolder(home)
    const runsChain = holder && holder.task === undefined && !env.CHAIN_RPC_URL
    // The chain is copied after the database snapshot, never before. It then has everything that the database lists as settled, and the
    // keys decrypt all its secrets.
    const chain = await copyChain(path.join(home, 'chain'), runsChain ? withLocalServiceUrls(env).CHAIN_RPC_URL : undefined)
    const files = [
      ...settingsEntries(home),
      ...chain.files.map(({ name, bytes }) => ({ name: `chain/${name}`, bytes })),
      ...copySubstrate(home),
    ]
    const gaps = [...findMissingKeys(home, env, snapshot.facts), ...findMissingBlocks(home, chain.unwritten)]
    const gapNames = gaps.map(({ what }) => what)
    if (gaps.length > 0 && !incomplete)
      throw new Fault('backup_refused', `The backup would lack ${gapNames.join(', and ')}.`, {
        remedy: `Nothing was written. ${gaps.map(({ remedy }) => remedy).join(' ')} To back up the rest, add --incomplete.`,
      })
    const lacks = [...unset, ...gapNames, ...externalChainGaps(home, env)]
    const manifest: Manifest = {
      format: FORMAT,
      instance,
      madeAt,
      variables,
      database: snapshot.layout,
      terms: snapshot.facts.terms,
      lacks,
    }
    const summary = createArchiveSummary()
    async function* entries() {
      yield manifestEntry(manifest)
      yield* files.map(summary.count)
      for (const { name, text } of snapshot.tables())
        for await (const entry of tableEntries(name, text)) if (name !== NODE_TASKS) yield summary.count(entry)
    }
    await writeEncryptedArchive(file, seal, entries())
    return { manifest, lines: [...summary.lines(manifest), ...warnings] }
  } finally {
    await snapshot.close()
  }
}
