import path from 'node:path'
import { parseArgs } from 'node:util'
import { Fault } from '../../bricks/kit/fault'
import { inspect } from '../backup/inspect'
import { restore } from '../backup/restore'
import { checkSealed } from '../backup/sealed-file'
import { type Command, onlyFile } from './command'
import { readPassphrase } from './passphrase'
import { doSealedWork, migrationsDir } from './sealed-work'

const help = `Usage: phat restore FILE [--passphrase-file FILE] [--check]

Puts what “phat backup” or “phat pack-engine” wrote into an empty data folder. It overwrites nothing, and starts nothing.

  --passphrase-file FILE  its first line is the passphrase (else PHAT_PASSPHRASE, else you are asked)
  --check                 only reads the whole file, and says what it holds; fails if it lacks something

Environment:
  PHAT_DIR      the new data folder (default: .phat)
  DATABASE_URL  a Postgres of your own that holds no installation (default: the embedded one)`

/** `phat restore`: a data folder from a sealed file. */
export const command: Command = {
  help,
  run(args) {
    const options = { 'passphrase-file': { type: 'string' }, check: { type: 'boolean' } } as const
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
    const file = onlyFile(positionals, 'backup')
    const passphrase = () => readPassphrase(values['passphrase-file'], 'open')
    return doSealedWork('The restore is not done.', async () => {
      await checkSealed(file)
      if (values.check) return check(file, await passphrase())
      const { env } = process
      const { manifest, lines } = await restore({ file, env, migrationsDir, passphrase })
      const phat = `${env.PHAT_DIR ? `PHAT_DIR=${JSON.stringify(env.PHAT_DIR)} ` : ''}npx phat`
      const next = manifest.database
        ? `Stop the original if it still runs: both would send messages, and write to the same chains. Then: ${phat} start`
        : `Start the engine with: ${phat} engine`
      return [`Restored into ${path.resolve(env.PHAT_DIR || '.phat')}:`, ...lines, next]
    })
  },
}

async function check(file: string, passphrase: string): Promise<string[]> {
  const { manifest, lines } = await inspect(file, passphrase, migrationsDir)
  if (!manifest.lacks?.length) return [`${file} is whole:`, ...lines]
  console.log(lines.join('\n'))
  throw new Fault('backup_refused', `${file} is undamaged, but not the whole installation.`, { remedy: 'What it holds can be restored.' })
}
