const REVIVE_CHAINS: ReadonlySet<string> = new Set(['eip155:420420417', 'eip155:420420418', 'eip155:420420419'])

/** Whether a chain is Polkadot Hub, Kusama Hub or their testnet, where pallet-revive runs the EVM contracts. */
export const isReviveChain = (id: string): boolean => REVIVE_CHAINS.has(id)

/** What an admin or an owner must know before relying on such a chain. */
export const REVIVE_WARNING = {
  message:
    'The contracts have not been run on pallet-revive, only checked against its source. Feeds and calls should work, and randomness cannot. Each new contract costs a storage deposit that is not returned.',
  remedy: 'Try the workflow on Polkadot Hub TestNet first. For an event trigger, use an RPC node in archive mode, or events can be missed.',
}

/** The proxy’s keyless transaction offers at most 0.01 of the chain’s coin, which is less than the deposit for any contract’s code. */
export const REVIVE_PROXY_REMEDY =
  'Do not fund the proxy’s keyless transaction: it cannot pay pallet-revive’s storage deposit. Only the chain’s governance can add the proxy.'
