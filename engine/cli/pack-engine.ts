import { packEngine } from '../backup/pack-engine'
import type { Command } from './command'
import { makeSealed } from './sealed-work'

/** `phat pack-engine`: what an engine elsewhere needs, in one sealed file. */
export const command: Command = {
  help: `Usage: phat pack-engine FILE [--passphrase-file FILE] [--replace]

Writes what an engine on another machine needs into one file, sealed with a passphrase: keys, contracts, and the addresses of database and chain.
Run it with the data folder (PHAT_DIR) and the variables of “phat start”. There, run “phat restore FILE”, then “phat engine”.

  --passphrase-file FILE  its first line is the passphrase (else PHAT_PASSPHRASE, else you are asked)
  --replace               takes the place of an earlier pack of that name and passphrase`,
  run: (args) => makeSealed(args, packEngine),
}
