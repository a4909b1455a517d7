/** Names of the coins that pay gas, where they are not called ETH. */
const SYMBOLS: Record<string, string> = {
  'eip155:97': 'tBNB',
  'eip155:43113': 'AVAX',
  'eip155:80002': 'POL',
  'eip155:56': 'BNB',
  'eip155:100': 'xDAI',
  'eip155:137': 'POL',
  'eip155:1284': 'GLMR',
  'eip155:1285': 'MOVR',
  'eip155:1287': 'DEV',
  'eip155:43114': 'AVAX',
  'eip155:420420417': 'PAS',
  'eip155:420420418': 'KSM',
  'eip155:420420419': 'DOT',
}

/** Returns the symbol of a chain’s native coin. */
export const symbolOf = (id: string, local: boolean): string => (local ? 'test ETH' : (SYMBOLS[id] ?? 'ETH'))
