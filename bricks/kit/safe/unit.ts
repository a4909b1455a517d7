/** The symbols of those tokens that have a usable one, by address. */
export type TokenSymbols = ReadonlyMap<string, string>

/**
 * Returns the words that follow an amount of an asset. A token chooses its own symbol, so its address is added if that symbol could pass
 * for the chain’s coin or for another of the tokens.
 */
export function nameUnit(asset: string, coin: string, symbols: TokenSymbols, shownAddress = asset): string {
  if (/^0x0{40}$/.test(asset)) return coin
  const symbol = symbols.get(asset)
  if (symbol === undefined) return `of the token ${shownAddress}`
  // The local chain’s coin is “test ETH”, and only its last word is a symbol.
  const others = [...coin.split(' ').slice(-1), ...[...symbols].flatMap(([token, name]) => (token === asset ? [] : name))]
  const isAmbiguous = others.some((name) => name.toLowerCase() === symbol.toLowerCase())
  return isAmbiguous ? `${symbol} (token ${shownAddress})` : symbol
}
