import path from 'node:path'
import type { BrowserContext, Page } from '@playwright/test'
import type { TestWallet } from './provider'

/** Bundles the provider into one script and creates the keyring. The imports are dynamic because most tests need no wallet. */
async function loadWallet() {
  const [{ build }, { Keyring }, { cryptoWaitReady }, { u8aToHex, u8aWrapBytes }] = await Promise.all([
    import('esbuild'),
    import('@polkadot/keyring'),
    import('@polkadot/util-crypto'),
    import('@polkadot/util'),
  ])
  const entryPoints = [path.join(import.meta.dirname, 'provider.ts')]
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, format: 'iife', minify: true, logLevel: 'error' })
  await cryptoWaitReady()
  const keyring = new Keyring()
  return {
    script: outputFiles[0]?.text ?? '',
    addKey: (uri: string, type: TestWallet['keyType']) => keyring.addFromUri(uri, {}, type).address,
    sign: (address: string, data: string) => u8aToHex(keyring.getPair(address).sign(u8aWrapBytes(data))),
  }
}

let loaded: ReturnType<typeof loadWallet> | undefined
const installed = new WeakMap<BrowserContext, { dispose(): Promise<void> }[]>()

/** Registers the parts of a wallet for `removeTestWallet`. */
export const removeWithTestWallet = (context: BrowserContext, parts: { dispose(): Promise<void> }[]): void =>
  void installed.set(context, [...(installed.get(context) ?? []), ...parts])

/**
 * Gives every page of a browser context a wallet that follows the injected standard of `@polkadot/extension-inject`, with real keys.
 * Without it a context has no wallet.
 */
export async function installTestWallet(context: BrowserContext, wallet: Partial<TestWallet> = {}): Promise<void> {
  const settings: TestWallet = { uris: ['//Alice'], keyType: 'sr25519', hidden: [], policy: 'approve', ...wallet }
  loaded ??= loadWallet()
  const { script, addKey, sign } = await loaded
  const testWalletAddresses = Object.fromEntries(settings.uris.map((uri) => [uri, addKey(uri, settings.keyType)]))
  const globals = { testWallet: settings, testWalletAddresses }
  removeWithTestWallet(context, [
    await context.exposeFunction('signWithTestKey', sign),
    await context.addInitScript(`Object.assign(window, ${JSON.stringify(globals)});${script}`),
  ])
}

/** Removes the test wallets from the documents that the context opens from now on. */
export async function removeTestWallet(context: BrowserContext): Promise<void> {
  for (const part of installed.get(context)?.splice(0) ?? []) await part.dispose()
}

/** Changes the wallet of one page from now on. */
export const changeWallet = (page: Page, change: Partial<TestWallet>): Promise<void> =>
  page.evaluate((next) => window.changeTestWallet(next), change)

/** What a page’s wallet showed for each request to sign, in order. */
export const shownByWallet = (page: Page): Promise<string[]> => page.evaluate(() => window.testWalletShown)

/** The requesting site that a page’s wallet shows. */
export const siteShownByWallet = (page: Page): Promise<string> => page.evaluate(() => window.testWalletSite)

/** Approves the oldest pending request of a wallet with the policy `close-popup`. */
export const approvePending = (page: Page): Promise<void> => page.evaluate(() => window.approvePendingRequest())
