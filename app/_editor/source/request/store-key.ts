import { callApi, routes } from '@/app/_client/api'
import { ProblemError } from '@/app/_client/problem'
import { refreshQueries } from '@/app/_client/use-query'
import { useWallet } from '@/app/_features/wallet'
import { signIn } from '@/app/_features/wallet/sign-in'
import { hostOf } from '@/bricks/kit'

/** A key that was stored as a secret. `account` is the name of its owner, if the browser knows it. */
export interface StoredKey {
  name: string
  host: string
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

/** Stores a key as a new secret for a URL’s host. It replaces only `earlier`, a key that this step stored before the user corrected it. */
export async function storeKey(value: string, url: string, earlier?: StoredKey): Promise<StoredKey> {
  const taken = await openSession()
  const host = hostOf(url)
  const name = earlier?.host === host ? earlier.name : freeName(new URL(url).hostname, taken)
  await callApi(routes.putSecret, { params: { name }, body: { value, hosts: [host] } })
  void refreshQueries('secrets')
  return { name, host, account: useWallet.getState().account?.name }
}

/** Names a secret after its host, such as EXAMPLE_KEY for api.example.com. */
function freeName(hostname: string, taken: readonly string[]): string {
  const label = hostname.split('.').at(-2) ?? ''
  const base = `${/^[a-z]/.test(label) ? label.slice(0, 50).toUpperCase().replace(/\W/g, '_') : 'API'}_KEY`
  let name = base
  for (let n = 2; taken.includes(name); n++) name = `${base}_${n}`
  return name
}
