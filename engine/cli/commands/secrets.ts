import { parseArgs } from 'node:util'
import { createStore } from '../../adapters/prisma/store'
import { rotateSecretsKey, secretsOf } from '../../adapters/vault'
import { loadSavedEnv } from '../../host/start/saved-env'
import { type Command, EXIT, UsageError } from '../command'
import { manageSecrets } from '../deploying/manage-secrets'
import { KEY_OPTIONS } from '../deploying/read-key'
import { withInstallationDatabase } from '../installation-database'
import { REMOTE_OPTIONS } from '../remote'

const OPTIONS = {
  ...REMOTE_OPTIONS,
  ...KEY_OPTIONS,
  host: { type: 'string', multiple: true },
  force: { type: 'boolean' },
  json: { type: 'boolean' },
} as const

/** `phat secrets`: manages an owner’s secrets through the API, or re-encrypts all secrets with a new key. */
export const command: Command = {
  help: `phat secrets set NAME --host HOST --key-file KEY
phat secrets list --key-file KEY
phat secrets remove NAME --key-file KEY [--force]
phat secrets rotate [--json]

An owner sets, lists and removes the secrets that workflows use as {secret:NAME}. The value is read from standard input or a prompt.
A stored value cannot be read back. A secret without a host is never sent anywhere, and can only verify webhooks.
The installation can read these secrets. To give a key only to named operators, seal it with “phat deploy --seal NAME”.

  --url URL             the installation (default: PHAT_URL)
  --token-file FILE     an API token (default: the token in PHAT_TOKEN)
  --key-file FILE       the owner’s key, as for phat deploy
  --key-type TYPE       sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE  the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --host HOST           a host that may receive the secret; repeatable (default: the hosts that it has already)
  --force               remove a secret even if a deployment uses it; that deployment’s runs are then refused
  --json                print {ok, secret}, {ok, secrets}, {ok, name} for remove, or {ok, resealed, newKey} for rotate

An admin runs rotate on the installation’s machine.
It generates a new key in keys.json, and re-encrypts every owner’s secrets with it. The installation can be running or stopped.
The previous key stays in the file until the next rotation. If you set the keys with PHAT_SECRETS_KEY, put the new key first and the old
one after a comma. Then restart everything, and run this command. It re-encrypts every secret with the first key.

Environment of rotate:
  DATABASE_URL      your own Postgres (default: the embedded one in PHAT_DIR)
  PHAT_DIR          the folder with keys and settings (default: .phat)
  PHAT_SECRETS_KEY  encryption keys in hex, used instead of those in keys.json`,
  async run(args) {
    // The error of parseArgs quotes an unknown option, which may be a secret that starts with a dash, such as a PEM key.
    if (Object.keys(parseArgs({ args, options: OPTIONS, strict: false }).values).some((option) => !Object.hasOwn(OPTIONS, option)))
      throw new UsageError('An option is unknown. A secret’s value is read from standard input or a prompt, never from the command line.')
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    if (positionals[0] !== 'rotate') return manageSecrets(positionals, values)
    // With --url, an owner could believe that the key of that installation is rotated.
    if (positionals.length > 1 || Object.keys(values).some((option) => option !== 'json'))
      throw new UsageError('rotate works on the installation in PHAT_DIR, and takes only --json.')
    loadSavedEnv(process.env)
    const use = { task: 'key rotation', variables: ['PHAT_SECRETS_KEY'] }
    const { resealed, newKey } = await withInstallationDatabase(process.env, use, rotate)
    if (values.json) console.log(JSON.stringify({ ok: true, resealed, newKey }))
    else
      console.log(`${newKey ? 'A new key was generated. ' : ''}${resealed} ${resealed === 1 ? 'secret was' : 'secrets were'} re-encrypted.`)
    return EXIT.ok
  },
}

/** Re-encrypts every secret with a new key. If one cannot be decrypted, it stops without changing any row. */
export async function rotate(databaseUrl: string, dir: string): Promise<{ resealed: number; newKey: boolean }> {
  const store = createStore(databaseUrl, { connections: 1 })
  try {
    const vault = secretsOf(dir)
    const resealAll = () => store.resealSecrets((one) => (vault.isCurrent(one) ? null : vault.seal(vault.open(one), one)))
    // An interrupted rotation may have left rows encrypted with the key that this one is about to discard.
    const before = await resealAll()
    const newKey = rotateSecretsKey(dir)
    return { resealed: newKey ? await resealAll() : before, newKey }
  } finally {
    await store.close()
  }
}
