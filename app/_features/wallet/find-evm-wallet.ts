/** An EIP-1193 provider, which a browser wallet injects as `window.ethereum`. */
export interface EvmWallet {
  request(call: { method: string; params?: unknown[] }): Promise<unknown>
}

const isEvmWallet = (value: unknown): value is EvmWallet =>
  typeof value === 'object' && value !== null && 'request' in value && typeof value.request === 'function'

/** Returns the browser’s EVM wallet, if it has one. */
export function findEvmWallet(): EvmWallet | undefined {
  const injected: unknown = Reflect.get(globalThis, 'ethereum')
  return isEvmWallet(injected) ? injected : undefined
}
