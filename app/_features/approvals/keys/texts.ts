/** Texts about an approver’s key and wallet. */
export const keyTexts = {
  wallets: { throwaway: 'the throwaway key', polkadot: 'a Polkadot wallet', ethereum: 'an Ethereum wallet' },
  page: 'Approver',
  title: 'Confirm your key',
  help: 'You are asked to be an approver. Sign once with the wallet that you will approve with. This approves nothing and costs no gas.',
  multisig: 'A multisig, such as a Safe, cannot sign here. Ask the owner to name its signers instead.',
  throwaway: 'A throwaway key is lost when this browser’s data is cleared. Use it only for a trial.',
  confirm: (wallet: string) => `Confirm with ${wallet}`,
  confirmed: 'Your key is confirmed. You can close this page.',
  failed: 'Not confirmed',
  notLoaded: 'The link could not be opened',
  text: 'Text to sign',
  command: 'With a key file',
} as const
