import * as z from 'zod'
import type { ConfigIssue } from '../definition/config-issue'
import { hostOf } from '../http/host-of'
import { plaintextKeyIssue } from '../http/plaintext-key'
import { isPrivateHost } from '../http/private-host'
import { checkUrl } from '../http/request-parts'
import { namesSecret, secretNames } from '../http/secret'
import { httpUrl } from '../standards/url/http-url'

const urlSetting = (example: string) => httpUrl(`Enter a full URL, such as ${example}.`).max(2000)

const endpoint = (title: string, url: string, meta: { description?: string; advanced?: true }) =>
  urlSetting(url)
    .default(url)
    .meta({ title, widget: 'url', placeholder: url, ...meta })

const secret = (title: string, name: string, meta: { description?: string } = {}) =>
  z
    .string()
    .max(200)
    .default(`{secret:${name}}`)
    .meta({ title, widget: 'secret', placeholder: `{secret:${name}}`, ...meta })

/** The settings of an S3-compatible store. */
const s3Settings = {
  url: urlSetting('https://bucket.s3.eu-west-1.amazonaws.com/runs/{{run}}.json')
    .default('https://storage.example.com/oracle/{{run}}.json')
    .meta({
      title: 'Object URL',
      widget: 'url',
      exampleDefault: 'endpoint',
      placeholder: 'https://bucket.s3.eu-west-1.amazonaws.com/runs/{{run}}.json',
      description: 'The path can contain the placeholders {{run}}, {{deployment}} and {{time}}.',
    }),
  region: z.string().min(1).max(40).default('us-east-1').meta({ title: 'Region', widget: 'text' }),
  accessKey: secret('Access key', 'S3_ACCESS_KEY'),
  secretKey: secret('Secret key', 'S3_SECRET_KEY'),
}

/** The settings that select a storage service and give access to it. */
export const storeSettings = z.object({
  to: z
    .enum(['object', 'ipfs', 'filecoin', 'arweave'])
    .default('object')
    .meta({
      title: 'Storage',
      widget: 'select',
      names: { object: 'S3 object', ipfs: 'IPFS', filecoin: 'Filecoin, through Lighthouse', arweave: 'Arweave' },
      description: 'Content on IPFS, Filecoin and Arweave is public, and cannot be taken back.',
    }),
  service: z
    .enum(['kubo', 'pinata', 's3'])
    .default('kubo')
    .meta({ title: 'Service', widget: 'select', names: { kubo: 'kubo node', pinata: 'Pinata', s3: 'S3 service that pins' } }),
  ...s3Settings,
  nodeUrl: endpoint('RPC URL', 'http://127.0.0.1:5001', { description: 'The RPC API of your kubo node, not its gateway.' }),
  nodeAuthorization: z.string().max(200).default('').meta({
    title: 'Authorization',
    widget: 'secret',
    placeholder: 'Bearer {secret:IPFS_TOKEN}',
    description: 'The Authorization header, if the node requires one.',
  }),
  pinataJwt: secret('JWT', 'PINATA_JWT', { description: 'The JWT of an API key that may write files.' }),
  pinataUrl: endpoint('Pinata URL', 'https://uploads.pinata.cloud', { advanced: true }),
  lighthouseKey: secret('API key', 'LIGHTHOUSE_API_KEY'),
  lighthouseUrl: endpoint('Lighthouse URL', 'https://upload.lighthouse.storage', { advanced: true }),
  walletKey: secret('Wallet key', 'ARWEAVE_KEY', {
    description: 'A secret that holds an Arweave key file, or an Ethereum or Solana private key. It is never sent.',
  }),
  bundlerUrl: endpoint('Bundler URL', 'https://upload.ardrive.io', { advanced: true }),
  gateway: urlSetting('https://ipfs.example.com').optional().meta({
    title: 'Gateway',
    widget: 'url',
    placeholder: 'https://gateway.example.com',
    description: 'The run’s page links and checks the content through it. Only Arweave has a default, arweave.net.',
  }),
})

/** The settings of a storage service, with their defaults. */
export type StoreSettings = z.output<typeof storeSettings>

const s3 = [{ to: ['object'] }, { to: ['ipfs'], service: ['s3'] }]
const kubo = { to: ['ipfs'], service: ['kubo'] }
const pinata = { to: ['ipfs'], service: ['pinata'] }

/** When each of `storeSettings` applies, in the form of a brick’s `settingConditions`. */
export const storeSettingConditions = {
  service: { to: ['ipfs'] },
  gateway: { to: ['ipfs', 'filecoin', 'arweave'] },
  url: s3,
  region: s3,
  accessKey: s3,
  secretKey: s3,
  nodeUrl: kubo,
  nodeAuthorization: kubo,
  pinataJwt: pinata,
  pinataUrl: pinata,
  lighthouseKey: { to: ['filecoin'] },
  lighthouseUrl: { to: ['filecoin'] },
  walletKey: { to: ['arweave'] },
  bundlerUrl: { to: ['arweave'] },
}

/** For each service: the setting that holds its URL, those that may reference secrets, and the one that must not be public. */
const SERVICES = {
  object: { url: 'url', keys: ['accessKey', 'secretKey'], private: 'secretKey', secretName: 'S3_SECRET_KEY' },
  s3: { url: 'url', keys: ['accessKey', 'secretKey'], private: 'secretKey', secretName: 'S3_SECRET_KEY' },
  kubo: { url: 'nodeUrl', keys: ['nodeAuthorization'], private: 'nodeAuthorization', secretName: 'IPFS_TOKEN' },
  pinata: { url: 'pinataUrl', keys: ['pinataJwt'], private: 'pinataJwt', secretName: 'PINATA_JWT' },
  filecoin: { url: 'lighthouseUrl', keys: ['lighthouseKey'], private: 'lighthouseKey', secretName: 'LIGHTHOUSE_API_KEY' },
  arweave: { url: 'bundlerUrl', keys: ['walletKey'], private: 'walletKey', secretName: 'ARWEAVE_KEY' },
} as const

/** A protocol for uploads. `s3` is an S3 service that pins to IPFS, and `object` is one that does not. */
export type StoreService = keyof typeof SERVICES

/** Returns the service that the settings select. */
export const serviceOf = ({ to, service }: Pick<StoreSettings, 'to' | 'service'>): StoreService => (to === 'ipfs' ? service : to)

/** Returns the URL of the selected service. */
export const storeUrlOf = (settings: StoreSettings): string => settings[SERVICES[serviceOf(settings)].url]

/** Returns the names of the secrets that an upload uses. */
export const storeSecretsOf = (settings: StoreSettings): string[] =>
  secretNames(SERVICES[serviceOf(settings)].keys.map((name) => settings[name]))

/** Checks the selected service’s URL, and warns of keys that are not secrets. */
export function checkStoreSettings(settings: StoreSettings): ConfigIssue[] {
  const { url, private: path, secretName } = SERVICES[serviceOf(settings)]
  // A node on the same machine or network has no certificate.
  const isOwnNode = url === 'nodeUrl' && isPrivateHost(hostOf(settings[url]))
  const issues = checkUrl(settings[url], url, false).filter(({ code }) => !(isOwnNode && code === 'insecure_url'))
  if (settings.to !== 'object' && settings.gateway !== undefined)
    issues.push(...checkUrl(settings.gateway, 'gateway', false).filter(({ code }) => code !== 'insecure_url'))
  if (settings.to !== 'object') issues.push(...[url, 'gateway' as const].flatMap((name) => checkNoSecret(settings[name], name)))
  const key = settings[path]
  const isUnset = path === 'nodeAuthorization' && key === ''
  if (!isUnset && secretNames([key]).length === 0) issues.push(plaintextKeyIssue(path, { from: 0, to: key.length }, secretName))
  return [...issues, ...checkUnusedKeys(settings, path)].map(rejectPlainWalletKey)
}

/** Turns the warning about a plaintext wallet key into an error. Such a key controls funds, and cannot be revoked like an API key. */
function rejectPlainWalletKey(issue: ConfigIssue): ConfigIssue {
  const { severity: _, ...error } = issue
  return issue.code === 'plain_key' && issue.path === 'walletKey' ? error : issue
}

/** Rejects a secret in a URL. A gateway’s URL is shown in links, and a service takes its key in a setting of its own. */
const checkNoSecret = (url: string | undefined, path: string): ConfigIssue[] =>
  url !== undefined && namesSecret(url)
    ? [
        {
          code: 'secret_in_url',
          path,
          message: 'This URL cannot contain a secret. Remove it, and enter the service’s key in its own setting.',
        },
      ]
    : []

/** Warns of keys that were entered for another service. The form hides their settings, but the bundle still contains them. */
function checkUnusedKeys(settings: StoreSettings, usedPath: string): ConfigIssue[] {
  const secretNameByPath = new Map(Object.values(SERVICES).map((service) => [service.private, service.secretName]))
  return [...secretNameByPath].flatMap(([path, secretName]) => {
    const key = settings[path]
    if (path === usedPath || key === '' || secretNames([key]).length > 0) return []
    const title = storeSettings.shape[path].meta()?.title
    const message = `“${title}” of another storage service still holds a key, which anyone can read in the bundle. Store it as a secret.`
    return [{ ...plaintextKeyIssue(path, { from: 0, to: key.length }, secretName), message }]
  })
}
