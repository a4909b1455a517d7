import { Keyring } from '@polkadot/keyring'
import type { KeyringPair } from '@polkadot/keyring/types'
import { u8aToHex } from '@polkadot/util'
import { cryptoWaitReady, mnemonicValidate } from '@polkadot/util-crypto'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { OwnerAct, SignedAct } from '../../protocol/deploy/act'
import { type OwnerKey, ownerKeyOf } from '../../protocol/deploy/owner-key'
import { actBytes, textBytes } from '../../protocol/deploy/verify-act'
import { UsageError } from '../command'
import { readSecretFile } from '../secret-file'
import { promptHidden } from '../terminal/prompt-hidden'

/** The options of every command that signs. */
export const KEY_OPTIONS = { 'key-file': { type: 'string' }, 'key-type': { type: 'string' }, 'password-file': { type: 'string' } } as const

export interface Signer {
  owner: OwnerKey
  /** The address as a wallet shows it. */
  address: string
  sign(act: OwnerAct): SignedAct
  signText(text: string): string
  signBytes(bytes: Uint8Array): Uint8Array
}

const keyTypeSchema = z.enum(['sr25519', 'ed25519', 'ecdsa', 'ethereum'])
type KeyType = z.output<typeof keyTypeSchema>

const exportSchema = z.object({
  address: z.string(),
  encoded: z.string(),
  encoding: z.object({
    content: z.tuple([z.literal('pkcs8'), keyTypeSchema]),
    type: z.preprocess((type) => [type].flat(), z.array(z.enum(['none', 'scrypt', 'xsalsa20-poly1305']))),
    version: z.enum(['1', '2', '3']),
  }),
})

/** The first account of Ethereum wallets. Without a path, the keyring would use the master key. */
const ETHEREUM_PATH = "/m/44'/60'/0'/0/0"
const DEVELOPMENT_PHRASE = 'bottom drive obey lake curtain smoke basket hold race lonely fit walk'

/** No message quotes the file, and no error has a `cause`: the errors of parsers and of the keyring can contain the key. */
const invalid = (message: string, remedy = 'Save a mnemonic, a secret URI, a 32-byte hex seed or a Polkadot.js JSON export in it.') =>
  new Fault('key_invalid', message, { remedy })

/** Reads the key that the options name. @throws {UsageError} @throws {Fault} `no_file`, `key_invalid`, `key_password_wrong`. */
export async function readKey(values: { [Name in keyof typeof KEY_OPTIONS]?: string | undefined }): Promise<Signer> {
  const file = values['key-file']
  if (file === undefined) throw new UsageError('Specify the owner’s key with --key-file FILE.')
  const type = keyTypeSchema.optional().safeParse(values['key-type'])
  if (!type.success) throw new UsageError('--key-type takes sr25519, ed25519, ecdsa or ethereum.')
  const text = readSecretFile(file, '--key-file').trim()
  if (text === '') throw invalid('The key file is empty.', 'In CI, check that the secret is defined and that this job has access to it.')
  await cryptoWaitReady()
  const pair = text.startsWith('{') ? await openExport(text, values['password-file']) : deriveKey(text, type.data ?? 'sr25519')
  if (type.data && pair.type !== type.data) throw invalid(`The key file has an ${pair.type} key, not ${type.data}.`, 'Remove --key-type.')
  return {
    owner: ownerKeyOf(pair.address),
    address: pair.address,
    sign: (act) => ({ act, signature: u8aToHex(pair.sign(actBytes(act))) }),
    signText: (message) => u8aToHex(pair.sign(textBytes(message))),
    signBytes: (bytes) => pair.sign(bytes),
  }
}

function deriveKey(text: string, type: KeyType): KeyringPair {
  const slash = text.includes('/') ? text.indexOf('/') : text.length
  const words = text.slice(0, slash).trim().toLowerCase().split(/\s+/).join(' ')
  const path = text.slice(slash)
  const seed = /^(?:0x)?([0-9a-f]{64})$/.exec(words)?.[1]
  const phrase = seed ? `0x${seed}` : words === '' && path.startsWith('//') ? DEVELOPMENT_PHRASE : words
  // The keyring would accept any short text as a seed, and sign as an owner that nobody meant.
  if (!seed && !mnemonicValidate(phrase))
    throw /^\p{L}+( \p{L}+){11,23}$/u.test(phrase)
      ? invalid('The mnemonic in the key file has an unknown word or a wrong checksum.', 'Check the spelling and the order of its words.')
      : invalid('The key file does not contain a key.')
  if (/[\r\n]/.test(path)) throw invalid('The secret URI in the key file is followed by another line.', 'Save only the key in the file.')
  // The keyring ignores a password for these, and a path after an Ethereum private key.
  if ((path.includes('///') && (seed || type === 'ethereum')) || (seed && path && type === 'ethereum'))
    throw invalid('This kind of key cannot have the password or derivation path that follows it.', 'Remove it from the key file.')
  if (phrase === DEVELOPMENT_PHRASE) console.error('Warning: this is a public development key. Anyone can change its deployments.')
  try {
    return new Keyring({ type }).createFromUri(phrase + (path || (type === 'ethereum' && !seed ? ETHEREUM_PATH : '')))
  } catch {
    throw invalid(`The seed or the derivation path in the key file is not valid for an ${type} key.`, 'Check the file and --key-type.')
  }
}

async function openExport(text: string, passwordFile: string | undefined): Promise<KeyringPair> {
  let pair: KeyringPair
  let isEncrypted: boolean
  try {
    const json = exportSchema.parse(JSON.parse(text))
    pair = new Keyring().createFromJson({ ...json, meta: {} })
    isEncrypted = json.encoding.type.includes('xsalsa20-poly1305')
  } catch {
    throw invalid('The key file is not the Polkadot.js export of one account.', 'Export a single account from the wallet, not all of them.')
  }
  const password = isEncrypted ? await readPassword(passwordFile) : undefined
  try {
    pair.unlock(password)
    return pair
  } catch {
    throw new Fault('key_password_wrong', 'The key file cannot be decrypted: the password is wrong, or the file is damaged.', {
      remedy: 'Use the password that the account had when it was exported.',
    })
  }
}

async function readPassword(file: string | undefined): Promise<string | undefined> {
  if (file !== undefined) return readSecretFile(file, '--password-file').split(/\r?\n/)[0]
  if (process.env.PHAT_KEY_PASSWORD) return process.env.PHAT_KEY_PASSWORD.replace(/\r?\n$/, '')
  if (process.stdin.isTTY) return (await promptHidden('Password of the key file: '))[0]
  throw new Fault('key_password_wrong', 'The key file is encrypted, and there is no terminal to prompt for its password.', {
    remedy: 'Add --password-file FILE, or set PHAT_KEY_PASSWORD.',
  })
}
