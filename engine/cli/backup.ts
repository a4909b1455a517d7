import { backUp } from '../backup/back-up'
import type { Command } from './command'
import { makeSealed, migrationsDir } from './sealed-work'

/** `phat backup`: the whole installation in one sealed file. */
export const command: Command = {
  help: `Usage: phat backup FILE [--passphrase-file FILE] [--replace] [--incomplete]

Writes the database, the keys and the local chain into one file, sealed with a passphrase. The installation may run meanwhile.
Run it with the data folder (PHAT_DIR) and the variables of “phat start”.

  --passphrase-file FILE  its first line is the passphrase (else PHAT_PASSPHRASE, else you are asked)
  --replace               takes the place of a backup of that name, once the new one is whole
  --incomplete            writes it even if it lacks a key or blocks of the local chain; the file says so`,
  run: (args) => makeSealed(args, (order) => backUp(order, migrationsDir), { mayLack: true }),
}
