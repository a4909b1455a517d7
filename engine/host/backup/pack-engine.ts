import { existsSync } from 'node:fs'
import { Fault } from '../../../bricks/kit/fault'
import { withLocalServiceUrls, workersUrlIn } from '../../cli/local-parts'
import { DATABASE_VARIABLES, INSTALLATION_VARIABLES, pickVariables } from '../start/saved-env'
import { createFileAtomically } from './atomic-file'
import { FORMAT, type Manifest, manifestEntry, readManifest } from './contents'
import { readEncryptedArchive, writeEncryptedArchive } from './sealed-file'
import { type ArchiveRequest, type Source, settingsEntries, withSource } from './source'
import { createArchiveSummary } from './summary'

/** Packs what an engine on another machine needs into one file, and returns lines that summarise its content. */
export const packEngine = (request: ArchiveRequest): Promise<string[]> =>
  createFileAtomically(request.file, request.replace, (tempFile) =>
    withSource(request, async (source) => {
      if (existsSync(request.file)) await checkIsPack(request.file, source.seal.passphrase)
      return write(tempFile, source, request.env)
    }),
  )

/** Refuses to replace a backup with an engine pack. The two cannot be told apart without decrypting the file. */
async function checkIsPack(file: string, passphrase: string) {
  const entries = readEncryptedArchive(file, passphrase)
  const { value } = await entries.next().finally(() => entries.return(undefined))
  if (readManifest(file, value).database !== null)
    throw new Fault('backup_refused', `${file} is a backup, and a pack holds no database.`, { remedy: 'Name another file.' })
}

async function write(file: string, source: Source, env: NodeJS.ProcessEnv) {
  const { home, instance, databaseUrl, seal, warnings } = source
  const addresses = {
    DATABASE_URL: databaseUrl,
    WORKERS_DATABASE_URL: env.WORKERS_DATABASE_URL || (await workersUrlIn(home, databaseUrl)),
    CHAIN_RPC_URL: withLocalServiceUrls(env).CHAIN_RPC_URL,
  }
  const variables = pickVariables({ ...source.variables, ...addresses }, [...DATABASE_VARIABLES, ...INSTALLATION_VARIABLES])
  const manifest: Manifest = { format: FORMAT, instance, madeAt: new Date().toISOString(), variables, database: null }
  const summary = createArchiveSummary()
  await writeEncryptedArchive(file, seal, [manifestEntry(manifest), ...settingsEntries(home).map(summary.count)])
  return [...summary.lines(manifest), ...warnings, ...sshTunnelHint(Object.values(addresses))]
}

function sshTunnelHint(addresses: readonly (string | undefined)[]): string[] {
  const urls = addresses.flatMap((address) => (address && URL.canParse(address) ? [new URL(address)] : []))
  const forwards = urls
    .filter(({ hostname }) => ['127.0.0.1', 'localhost', '[::1]'].includes(hostname))
    .map(({ hostname, port, protocol }) => ({ hostname, port: port || ({ 'http:': 80, 'https:': 443 }[protocol] ?? 5432) }))
    .map(({ hostname, port }) => `-L ${port}:${hostname}:${port}`)
  if (forwards.length === 0) return []
  return [
    'It names addresses that only this machine reaches. On another one, keep a tunnel open:',
    `  ssh -N ${[...new Set(forwards)].join(' ')} THIS-MACHINE`,
  ]
}
