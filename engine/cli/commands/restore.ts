import path from 'node:path'
import { parseArgs } from 'node:util'
import { Fault } from '../../../bricks/kit/fault'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { inspectBackup } from '../../host/backup/inspect'
import { restore } from '../../host/backup/restore'
import { confirmFromShell } from '../../host/backup/review'
import { checkIsArchive } from '../../host/backup/sealed-file'
import { loadSavedEnv } from '../../host/start/saved-env'
import { migrationsDir, runArchiveCommand } from '../archive-command'
import { type Command, onlyFile, UsageError } from '../command'
import { withInstallationDatabase } from '../installation-database'
import { readPassphrase } from '../passphrase'

const help = `Usage: phat restore FILE [--passphrase-file FILE] [--check] [--hold | --no-hold] [--replaces OLD]
       phat restore --confirm

Restores a file from “phat backup” or “phat pack-engine” into an empty data folder. It overwrites nothing and starts nothing.
It lists what may have been paused or revoked since the backup, which an admin must then confirm.

  --passphrase-file FILE  read the passphrase from its first line (default: PHAT_PASSPHRASE, or a prompt)
  --check                 only verify the file and list its contents; fails if anything is missing
  --hold                  run nothing until the restore is confirmed (default if you type the passphrase at the prompt)
  --no-hold               run at the next start, with a warning until the restore is confirmed (default otherwise)
  --replaces OLD          keep the later pauses and revocations of the original, given as its data folder or Postgres URL
  --confirm               confirm that the copy in PHAT_DIR is reviewed and replaces the original; it may be running or stopped

Environment:
  PHAT_DIR      the new data folder (default: .phat)
  DATABASE_URL  your own Postgres, which must not contain an installation (default: the embedded one)`

/** `phat restore`: restores a data folder from an encrypted file. */
export const command: Command = {
  help,
  run(args) {
    const options = {
      'passphrase-file': { type: 'string' },
      check: { type: 'boolean' },
      hold: { type: 'boolean' },
      'no-hold': { type: 'boolean' },
      replaces: { type: 'string' },
      confirm: { type: 'boolean' },
    } as const
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
    if (values.confirm && args.length > 1) throw new UsageError('Restore the file first. Then run “phat restore --confirm” on its own.')
    if (values.confirm) return runArchiveCommand('The restore was not confirmed.', confirm)
    if (values.hold && values['no-hold']) throw new UsageError('Specify either --hold or --no-hold.')
    const file = onlyFile(positionals, 'backup')
    const passphrase = () => readPassphrase(values['passphrase-file'], 'open')
    return runArchiveCommand('The restore did not complete.', async () => {
      await checkIsArchive(file)
      if (values.check) return check(file, await passphrase())
      const { env } = process
      // A script that is started from a terminal has one too, so only a typed passphrase shows that a person is present.
      const isAttended = Boolean(process.stdin.isTTY) && !values['passphrase-file'] && !env.PHAT_PASSPHRASE
      const hold = values.hold ?? (isAttended && !values['no-hold'])
      const { manifest, lines } = await restore({ file, env, migrationsDir, passphrase, hold, replaces: values.replaces })
      const phat = `${env.PHAT_DIR ? `PHAT_DIR=${JSON.stringify(env.PHAT_DIR)} ` : ''}npx --no-install phat`
      const next = manifest.database
        ? `Stop the original if it is still running, or both will send messages and write to the same chains. Then run: ${phat} start`
        : `Start the engine with: ${phat} engine`
      return [`Restored into ${path.resolve(env.PHAT_DIR || '.phat')}:`, ...lines, next]
    })
  },
}

function confirm(): Promise<string[]> {
  loadSavedEnv(process.env)
  return withInstallationDatabase(process.env, { task: 'confirmation' }, (url) => withQuery(url, confirmFromShell))
}

async function check(file: string, passphrase: string): Promise<string[]> {
  const { manifest, lines } = await inspectBackup(file, passphrase, migrationsDir)
  if (!manifest.lacks?.length) return [`${file} is complete:`, ...lines]
  console.log(lines.join('\n'))
  throw new Fault('backup_refused', `${file} is intact, but does not contain the whole installation.`, {
    remedy: 'Its contents can still be restored.',
  })
}
