import { callApi, routes } from '@/app/_client/api'
import { ProblemError } from '@/app/_client/problem'
import { refreshQueries } from '@/app/_client/use-query'
import { useWallet } from '@/app/_features/wallet'
import { signIn } from '@/app/_features/wallet/sign-in'
import { hostOf, keyIn, keysInUrl, namesSecret, secretReference } from '@/bricks/kit'
import type { FieldName, RequestFields } from './request-fields'

/** A key that was stored as a secret. `account` is the name of its owner, if the browser knows it. */
export interface StoredKey {
  name: string
  host: string
  field: FieldName
  account: string | undefined
}

/**
 * Opens an owner session for the selected account, unless it has one, and returns the names of its secrets. Without an account, a local
 * installation uses the throwaway key, and any other asks the wallet. @throws {Fault} of the wallet, or a problem of the API.
 */
export async function openSession(): Promise<string[]> {
  const wallet = useWallet.getState
  const list = () => callApi(routes.listSecrets, {})
  const known = await list().catch((error: unknown) => {
    if (!(error instanceof ProblemError) || error.code !== 'owner_session_missing') throw error
  })
  if (known && known.owner === (wallet().account?.owner ?? known.owner)) return known.secrets.map(({ name }) => name)
  if (!wallet().account) await ((await callApi(routes.getHealth, {})).local ? wallet().selectThrowawayKey() : wallet().connect())
  const { account, fault } = wallet()
  if (!account) throw fault
  await signIn(account)
  return (await list()).secrets.map(({ name }) => name)
}

type KeyRange = { from: number; to: number }

/** Returns the position of a plain-text key in a URL. */
export function findKeyInUrl(url: string): KeyRange | undefined {
  const fix = keysInUrl(url, 'url')[0]?.fix
  return fix && 'secret' in fix ? fix.secret : undefined
}

/** Finds a key in lines of names and values. A value with braces is a template or a reference. */
function findKeyInLines(text: string): KeyRange | undefined {
  for (const { index, 0: line, 1: name = '', 2: value = '' } of text.matchAll(/^ *([^\s:=]+) *[:=] *([^{\n]{8,})$/gm)) {
    const key = keyIn(name, value, true)
    const start = index + line.length - value.length
    if (key) return { from: start + key.from, to: start + key.to }
  }
  return undefined
}

const findWhole = (text: string): KeyRange | undefined => (text === '' || namesSecret(text) ? undefined : { from: 0, to: text.length })

const KEY_FIELDS: readonly { field: FieldName; find: typeof findWhole; suffix?: string; auth?: string }[] = [
  { field: 'url', find: findKeyInUrl },
  { field: 'authValue', find: findWhole },
  { field: 'clientCertificate', find: findWhole, suffix: 'CERT' },
  { field: 'clientKey', find: findWhole, suffix: 'CERT_KEY' },
  { field: 'tokenFields', find: findKeyInLines, auth: 'oauth2' },
  { field: 'hmacHeaders', find: findKeyInLines, auth: 'hmac' },
]

/**
 * Stores the plain-text keys of a valid form as new secrets for its hosts, and returns the form with their references. It replaces only
 * `earlier` keys, which this form stored before the user corrected them.
 */
export async function storeKeys(
  given: RequestFields,
  earlier: readonly StoredKey[],
  onStored: (key: StoredKey) => void,
): Promise<RequestFields> {
  const form = { ...given }
  const { url = '', tokenUrl = '' } = form
  const host = hostOf(url.trim())
  for (const { field, find, suffix = 'KEY', auth = form.auth } of KEY_FIELDS) {
    if (auth !== form.auth) continue
    const hosts = [...new Set([host, ...(auth === 'oauth2' && field !== 'url' ? [hostOf(tokenUrl.trim())] : [])])]
    let text = (form[field] ?? '').trim().replace(auth === 'bearer' ? /^Bearer\s+/i : '', '')
    for (let range = find(text); range; range = find(text)) {
      const typed = text.slice(range.from, range.to)
      const value = field === 'url' ? (new URLSearchParams(`key=${typed.replaceAll('+', '%2B')}`).get('key') ?? '') : typed
      const taken = await openSession()
      const isUnused = ({ name }: StoredKey) => !Object.values(form).some((other) => other.includes(secretReference(name)))
      const corrected = find === findWhole ? earlier.find((key) => key.field === field && key.host === host && isUnused(key)) : undefined
      const name = corrected?.name ?? freeName(new URL(url).hostname, suffix, taken)
      await callApi(routes.putSecret, { params: { name }, body: { value, hosts } })
      void refreshQueries('secrets')
      onStored({ name, host, field, account: useWallet.getState().account?.name })
      text = text.slice(0, range.from) + secretReference(name) + text.slice(range.to)
    }
    form[field] = text
  }
  return form
}

/** Names a secret after its host, such as EXAMPLE_KEY for api.example.com. */
function freeName(hostname: string, suffix: string, taken: readonly string[]): string {
  const label = hostname.split('.').at(-2) ?? ''
  const base = `${/^[a-z]/.test(label) ? label.slice(0, 50).toUpperCase().replace(/\W/g, '_') : 'API'}_${suffix}`
  let name = base
  for (let n = 2; taken.includes(name); n++) name = `${base}_${n}`
  return name
}
