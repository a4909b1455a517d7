import { backUp } from '../../host/backup/back-up'
import { migrationsDir, writeArchiveCommand } from '../archive-command'
import type { Command } from '../command'

/** `phat backup`: writes the whole installation to one encrypted file. */
export const command: Command = {
  help: `Usage: phat backup FILE [--passphrase-file FILE] [--replace] [--incomplete]

Writes the database, the keys and the local chain to one file, encrypted with a passphrase. The installation can keep running.
Use the same data folder (PHAT_DIR) as for “phat start”. The backup holds the settings of the installation’s last start.
If you started it with keys, DATABASE_URL or CHAIN_RPC_URL in the environment, set the same variables now. The data folder does not store them, and the command fails if one is missing.

  --passphrase-file FILE  read the passphrase from its first line (default: PHAT_PASSPHRASE, or a prompt)
  --replace               replace an existing backup of that name, once the new one is complete
  --incomplete            write the backup even if a key or blocks of the local chain are missing; the file records this`,
  run: (args) => writeArchiveCommand(args, (request) => backUp(request, migrationsDir), { allowIncomplete: true }),
}
