import { injectExtension } from '@polkadot/extension-inject'
import { isAscii, u8aToString, u8aUnwrapBytes } from '@polkadot/util'

/** The settings of the test wallet. */
export interface TestWallet {
  /** Secret URIs of its keys, such as `//Alice`. */
  uris: readonly string[]
  /** The command line’s keys are ed25519. */
  keyType: 'sr25519' | 'ed25519'
  /** The URIs whose accounts are hidden from this site. */
  hidden: readonly string[]
  /**
   * With `close-popup`, the user closes the popup of every request. As in the extension, the request then stays pending until it is
   * approved (https://github.com/polkadot-js/extension/issues/690).
   */
  policy: 'approve' | 'reject-connect' | 'reject-sign' | 'locked' | 'close-popup'
  /** Subscribers are not notified of changes, as in https://github.com/polkadot-js/extension/issues/1411. */
  isSilent?: boolean
  /** Ms after the page’s start at which it injects itself. */
  appearAfterMs?: number
  /** The chain that its accounts are bound to, by genesis hash. */
  genesisHash?: string
}

declare global {
  interface Window {
    testWallet: TestWallet
    /** The address of each of the wallet's secret URIs. */
    testWalletAddresses: Record<string, string>
    /** Signs in the test's process, so that no page has to load and initialize the WebAssembly of the keyring. */
    signWithTestKey: (address: string, data: string) => Promise<`0x${string}`>
    /** Changes the wallet while a page runs; subscribers to its accounts are notified. */
    changeTestWallet: (change: Partial<TestWallet>) => void
    /** What the wallet’s window showed for each request to sign, in order. */
    testWalletShown: string[]
    /** The site that the wallet’s window names. As in the extension, it is the URL with which the document was loaded. */
    testWalletSite: string
    /** Approves the oldest request whose popup was closed. */
    approvePendingRequest: () => void
  }
}

/** The name by which pages know this wallet; that of the most common one, so that nothing treats it differently. */
const NAME = 'polkadot-js'
/** The extension refuses a second request of one site within this time, whichever tab it comes from. */
const REQUEST_EVERY_MS = 3_000
const LAST_REQUEST = 'test-wallet.last-request'

const wallet = window.testWallet
window.testWalletShown = []
window.testWalletSite = location.href
let lastId = 0

const subscribers = new Set<() => void>()
window.changeTestWallet = (change) => {
  Object.assign(wallet, change)
  if (!wallet.isSilent) for (const notify of subscribers) notify()
}

const pending: (() => void)[] = []
window.approvePendingRequest = () => pending.shift()?.()

async function waitForApproval() {
  if (wallet.policy === 'close-popup') await new Promise<void>((approve) => pending.push(approve))
}

let authorization: 'none' | 'pending' | 'granted' = 'none'

/** Like the extension, it prompts once, and rejects a second request while the first is pending. */
async function authorize() {
  if (wallet.policy === 'reject-connect') throw new Error('Connection request was rejected by the user.')
  if (authorization === 'pending') throw new Error(`The source ${location.href} has a pending authorization request`)
  if (authorization === 'granted') return
  authorization = 'pending'
  await waitForApproval()
  authorization = 'granted'
}

/** What the extension’s window shows: hex is read only where it is printable ASCII without line breaks; any other text stands as it came. */
const shownFor = (data: string): string => (isAscii(data) ? u8aToString(u8aUnwrapBytes(data)) : data)

function limitRequests() {
  const now = performance.timeOrigin + performance.now()
  if (now - Number(localStorage.getItem(LAST_REQUEST)) < REQUEST_EVERY_MS) throw new Error('Rate limit exceeded. Try again later.')
  localStorage.setItem(LAST_REQUEST, String(now))
}

async function enable() {
  await authorize()
  const list = () =>
    wallet.policy === 'locked'
      ? []
      : wallet.uris
          .filter((uri) => !wallet.hidden.includes(uri))
          .map((uri) => ({
            address: window.testWalletAddresses[uri] ?? '',
            name: uri.replace('//', ''),
            type: wallet.keyType,
            genesisHash: wallet.genesisHash ?? null,
          }))
  return {
    accounts: {
      get: async () => list(),
      subscribe(callback: (accounts: ReturnType<typeof list>) => void) {
        const notify = () => callback(list())
        subscribers.add(notify)
        notify()
        return () => subscribers.delete(notify)
      },
    },
    metadata: { get: async () => [], provide: async () => true },
    signer: {
      /** Like the extension, it signs with any of its keys, also with one that it does not show to this site. */
      async signRaw({ address, data }: { address: string; data: string }) {
        limitRequests()
        window.testWalletShown.push(shownFor(data))
        if (wallet.policy === 'reject-sign') throw new Error('Cancelled')
        await waitForApproval()
        lastId++
        return { id: lastId, signature: await window.signWithTestKey(address, data) }
      },
    },
  }
}

setTimeout(() => injectExtension(enable, { name: NAME, version: '0.63.1' }), wallet.appearAfterMs ?? 0)
