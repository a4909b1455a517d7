import { Keyring } from '@polkadot/keyring'
import { isAscii, u8aToHex, u8aWrapBytes } from '@polkadot/util'
import { cryptoWaitReady } from '@polkadot/util-crypto'
import { beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { onToastsMounted } from '@/app/_ui/overlays/toast'
import { createEthereumWallet } from './ethereum/test-wallet.fixture'

// A page’s globals and wallets by the injected standard; the library that speaks to them, the keys and the signatures are real.
type Listed = { address: string; name: string; genesisHash?: string }
const POLKADOT = '0x91b171bb158e2d3848fa23a9f1c25182fb8e20313b2c1eb49219da7a70ce90c3'
const wallets = { 'polkadot-js': makeWallet(), talisman: makeWallet() }
let keyring: Keyring
let asked: string[] = []
let busy = 0
/** The user’s approval in the wallet, if a test delays it. */
let approval: Promise<void> | undefined

function makeWallet() {
  const tell = new Set<(accounts: Listed[]) => void>()
  const wallet = {
    accounts: [] as Listed[],
    share(accounts: Listed[]) {
      wallet.accounts = accounts
      for (const callback of tell) callback(accounts)
    },
    enable: async () => ({
      accounts: {
        get: async () => wallet.accounts,
        subscribe(callback: (accounts: Listed[]) => void) {
          tell.add(callback)
          callback(wallet.accounts)
          return () => tell.delete(callback)
        },
      },
      signer: {
        async signRaw({ address, data }: { address: string; data: string }) {
          if (busy-- > 0) throw new Error('Rate limit exceeded. Try again later.')
          asked.push(data)
          await approval
          return { id: 1, signature: u8aToHex(keyring.getPair(address).sign(u8aWrapBytes(data))) }
        },
      },
    }),
  }
  return wallet
}

beforeAll(async () => {
  await cryptoWaitReady()
  keyring = new Keyring({ type: 'sr25519' })
})

const kept = new Map<string, string>()

beforeEach(() => {
  vi.stubGlobal('window', Object.assign(new EventTarget(), { injectedWeb3: wallets }))
  vi.stubGlobal('document', { readyState: 'complete' })
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
    removeItem: (key: string) => kept.delete(key),
  })
})

const accountOf = (name: string): Listed => ({ address: keyring.addFromUri(`//${name}`).address, name })
const load = async () => ({ ...(await import('./wallet-store')), ...(await import('./sign')), ...(await import('./extension')) })

beforeEach(async () => {
  const { useWallet } = await load()
  useWallet.getState().disconnect()
  wallets['polkadot-js'].share([accountOf('Alice'), accountOf('Bob')])
  wallets.talisman.share([accountOf('Carol')])
  asked = []
  busy = 0
  approval = undefined
})

test('an account that is taken away stays chosen and signs nothing; back again, it signs', async () => {
  const { useWallet, signText } = await load()
  const state = () => useWallet.getState()
  await state().connect()
  expect(state()).toMatchObject({ account: { name: 'Alice' }, isGone: false })
  const owner = state().account?.owner ?? ''
  wallets['polkadot-js'].share([accountOf('Bob')])
  expect(state()).toMatchObject({ account: { name: 'Alice' }, isGone: true })
  await expect(signText(owner, 'a text')).rejects.toMatchObject({
    code: 'wallet_account_gone',
    message: expect.stringContaining('“Alice”'),
  })
  expect(asked).toEqual([])
  wallets['polkadot-js'].share([accountOf('Bob'), accountOf('Alice')])
  expect(state().isGone).toBe(false)
  await signText(owner, 'a text')
  expect(asked).toEqual(['a text'])
})

test('an account of an earlier visit is asked for before it signs, and another does not take its place', async () => {
  const { useWallet, signText } = await load()
  await useWallet.getState().connect()
  const { account } = useWallet.getState()
  wallets['polkadot-js'].share([accountOf('Bob')])
  useWallet.getState().disconnect()
  localStorage.setItem('phat.account', JSON.stringify(account))
  useWallet.getState().restore()
  await expect(signText(account?.owner ?? '', 'a text')).rejects.toMatchObject({ code: 'wallet_account_gone' })
  expect(useWallet.getState()).toMatchObject({ account: { name: 'Alice' }, isGone: true })
})

test('an account that was kept without its owner key is taken up too', async () => {
  const { useWallet } = await load()
  await useWallet.getState().connect()
  const { owner, ...kept } = useWallet.getState().account ?? {}
  useWallet.getState().disconnect()
  localStorage.setItem('phat.account', JSON.stringify(kept))
  useWallet.getState().restore()
  await vi.waitFor(() => expect(useWallet.getState().account).toEqual({ ...kept, owner }))
})

test('the next visit offers the accounts of the last one, in their order, before any wallet is asked', async () => {
  const { useWallet } = await load()
  await useWallet.getState().connect()
  const { accounts } = useWallet.getState()
  const [, bob] = accounts
  if (bob) useWallet.getState().choose(bob)
  const kept = ['phat.account', 'phat.accounts'].map((key) => [key, localStorage.getItem(key) ?? ''] as const)
  useWallet.getState().disconnect()
  expect(localStorage.getItem('phat.accounts')).toBeNull()
  for (const [key, text] of kept) localStorage.setItem(key, text)
  useWallet.getState().restore()
  expect(useWallet.getState()).toMatchObject({ state: 'none', account: { name: 'Bob' }, accounts })
  wallets['polkadot-js'].share([accountOf('Bob')])
  await useWallet.getState().connect()
  expect(useWallet.getState().accounts.map(({ name }) => name)).toEqual(['Bob', 'Carol'])
})

test('what one wallet says of its accounts leaves those of another alone, and after leaving nothing comes back by itself', async () => {
  const { useWallet } = await load()
  await useWallet.getState().connect()
  const carol = useWallet.getState().accounts.find(({ name }) => name === 'Carol')
  if (carol) useWallet.getState().choose(carol)
  wallets['polkadot-js'].share([])
  expect(useWallet.getState()).toMatchObject({ account: { name: 'Carol' }, isGone: false, accounts: [{ name: 'Carol' }] })
  useWallet.getState().disconnect()
  wallets['polkadot-js'].share([accountOf('Bob')])
  expect(useWallet.getState()).toMatchObject({ account: null, accounts: [] })
})

test('an account bound to a chain stands under that chain’s prefix, and the wallet is asked by the address that it gave', async () => {
  const { useWallet, signText } = await load()
  const alice = accountOf('Alice')
  wallets['polkadot-js'].share([{ ...alice, genesisHash: POLKADOT }])
  await useWallet.getState().connect()
  const { account } = useWallet.getState()
  expect(account).toMatchObject({ address: '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5', given: alice.address })
  await signText(account?.owner ?? '', 'line one\nline two')
  expect(asked).toEqual(['line one\nline two'])
})

test('a busy wallet is asked again', async () => {
  const { useWallet, signText } = await load()
  await useWallet.getState().connect()
  busy = 1
  await signText(useWallet.getState().account?.owner ?? '', 'a text')
  expect(asked).toEqual(['a text'])
})

test('a text that reads as hex is signed as its letters, and is still shown as text', async () => {
  const { useWallet, signText, dataOf } = await load()
  await useWallet.getState().connect()
  for (const text of ['0x', '0x1234', '0xABCD']) {
    await signText(useWallet.getState().account?.owner ?? '', text)
    expect(isAscii(dataOf(text))).toBe(true)
    expect(Buffer.from(asked.at(-1)?.slice(2) ?? '', 'hex').toString()).toBe(text)
  }
})

test('accounts that are shared after connecting without any are noticed', async () => {
  const { useWallet } = await load()
  for (const wallet of Object.values(wallets)) wallet.share([])
  await useWallet.getState().connect()
  expect(useWallet.getState()).toMatchObject({ state: 'locked', fault: { code: 'wallet_locked' }, account: null })
  wallets.talisman.share([accountOf('Carol')])
  expect(useWallet.getState()).toMatchObject({ state: 'ready', fault: null, account: { name: 'Carol' } })
})

test('accounts that a wallet does not announce are noticed when the page regains focus', async () => {
  const { useWallet } = await load()
  await useWallet.getState().connect()
  wallets.talisman.accounts = [accountOf('Carol'), accountOf('Dave')]
  window.dispatchEvent(new Event('focus'))
  await vi.waitFor(() => expect(useWallet.getState().accounts.map(({ name }) => name)).toEqual(['Alice', 'Bob', 'Carol', 'Dave']))
})

test('a cancelled request rejects immediately, and its late signature is reported as discarded', async () => {
  const { useWallet, signText } = await load()
  const sonner = { info: vi.fn(), success: vi.fn(), warning: vi.fn(), error: vi.fn(), dismiss: vi.fn() }
  onToastsMounted(sonner)
  await useWallet.getState().connect()
  // Toasts of earlier tests have waited for the container.
  sonner.warning.mockClear()
  let approve = () => {}
  approval = new Promise((resolve) => {
    approve = resolve
  })
  const request = new AbortController()
  const signing = signText(useWallet.getState().account?.owner ?? '', 'a text', request.signal)
  await vi.waitFor(() => expect(asked).toEqual(['a text']))
  request.abort()
  await expect(signing).rejects.toMatchObject({ code: 'wallet_rejected', message: expect.stringContaining('cancelled') })
  expect(sonner.warning).not.toHaveBeenCalled()
  approve()
  await vi.waitFor(() => expect(sonner.warning).toHaveBeenCalledWith('Signature discarded', expect.anything()))
})

test('a request that is cancelled while the wallet connects never reaches the wallet', async () => {
  const { useWallet, signText } = await load()
  await useWallet.getState().connect()
  const { account } = useWallet.getState()
  useWallet.getState().disconnect()
  if (account) useWallet.getState().choose(account)
  const request = new AbortController()
  const cancelled = signText(account?.owner ?? '', 'cancelled', request.signal)
  request.abort()
  await expect(cancelled).rejects.toMatchObject({ code: 'wallet_rejected' })
  await signText(account?.owner ?? '', 'next')
  expect(asked).toEqual(['next'])
})

/** Adds a wallet that announces itself under a new uuid each time, as after a reload. */
function installMetaMask() {
  const wallet = createEthereumWallet({ keys: [`0x${'a1'.repeat(32)}`, `0x${'a2'.repeat(32)}`] })
  window.addEventListener('eip6963:requestProvider', () => {
    const detail = { info: { uuid: crypto.randomUUID(), name: 'MetaMask', rdns: 'io.metamask' }, provider: wallet.provider }
    window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }))
  })
  return wallet
}
const METAMASK = 'evm:io.metamask'

test('an Ethereum wallet alone connects and signs, also after a reload and while it is locked', async () => {
  const { useWallet, signText } = await load()
  const state = () => useWallet.getState()
  window.injectedWeb3 = {}
  const wallet = installMetaMask()
  await state().connect()
  const [address] = wallet.addresses
  expect(state()).toMatchObject({ state: 'ready', account: { name: 'MetaMask', address, owner: address.toLowerCase() } })
  const stored = localStorage.getItem('phat.account')
  state().disconnect()
  localStorage.setItem('phat.account', stored)
  state().restore()
  await signText(address.toLowerCase(), 'line one\nline two')
  await wallet.lock()
  await signText(address.toLowerCase(), '0x1234')
  expect(wallet.shown).toEqual(['line one\nline two', '0x1234'])
})

test('with both kinds of wallet, each opens its popup only when asked, and Polkadot accounts come first', async () => {
  const { useWallet } = await load()
  const { otherWalletsOf } = await import('./other-wallets')
  const state = () => useWallet.getState()
  const names = () => state().accounts.map(({ name }) => name)
  const wallet = installMetaMask()
  state().restore()
  expect(otherWalletsOf(state()).map(({ label }) => label)).toEqual(['Use a Polkadot wallet', 'Use MetaMask'])
  await state().connect()
  await vi.waitFor(() => expect(wallet.methods).toEqual(['eth_accounts']))
  wallet.rejectNext('eth_requestAccounts')
  await state().switchTo(METAMASK)
  expect(state()).toMatchObject({ fault: { code: 'wallet_refused' }, account: { name: 'Alice' }, isGone: false })
  await state().reach()

  state().disconnect()
  await state().switchTo(METAMASK)
  expect(names()).toEqual(['MetaMask'])
  await state().switchTo('polkadot')
  expect([names(), state().account?.name, otherWalletsOf(state())]).toEqual([['Alice', 'Bob', 'Carol', 'MetaMask'], 'Alice', []])

  state().disconnect()
  await state().connect()
  await vi.waitFor(() => expect(names()).toEqual(['Alice', 'Bob', 'Carol', 'MetaMask']))
  expect(state().account?.name).toBe('Alice')
})

test('an Ethereum wallet’s errors, another account and a contract’s signature each have their own fault', async () => {
  const { useWallet, signText } = await load()
  const wallet = installMetaMask()
  await useWallet.getState().switchTo(METAMASK)
  const sign = () => signText(wallet.addresses[0].toLowerCase(), 'a text')
  for (const [number, code] of [
    [4001, 'wallet_rejected'],
    [4100, 'wallet_locked'],
    [-32002, 'wallet_failed'],
  ] as const) {
    wallet.rejectNext('personal_sign', number)
    await expect(sign()).rejects.toMatchObject({ code })
  }
  await wallet.switchAccount(1)
  expect(useWallet.getState()).toMatchObject({ isGone: true, accounts: [{ address: wallet.addresses[1] }] })
  await expect(sign()).rejects.toMatchObject({ code: 'wallet_account_gone' })
  await wallet.switchAccount(0)
  for (const signature of ['0x', `0x${'1b'.repeat(65)}`, `0x${'00'.repeat(224)}`]) {
    vi.spyOn(wallet.provider, 'request').mockResolvedValueOnce(signature)
    await expect(sign()).rejects.toMatchObject({ code: 'bad_signature', remedy: expect.stringContaining('contract account') })
  }
})
