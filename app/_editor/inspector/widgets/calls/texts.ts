/** Texts of the list of calls. */
export const callTexts = {
  call: (position: number) => `Call ${position}`,
  token: 'Token',
  recipient: 'Recipient',
  spender: 'Spender',
  amount: 'Amount',
  coins: 'Coins to send along',
  sources: { fixed: 'Fixed', input: 'Input', item: 'Item field' },
  sourceOf: (label: string) => `Source of ${label}`,
  inputName: 'the input’s name',
  decimalsOf: (name: string) => `Decimals of ${name}`,
  units: { token: 'tokens', coin: 'coins' },
  gas: 'Set a gas limit',
  tokenFacts: (symbol: string | undefined, decimals: number) => `${symbol?.slice(0, 20) || 'This token'} has ${decimals} decimals.`,
  applyDecimals: (decimals: number) => `Use ${decimals}`,
} as const
