import { DEMO_CONTRACTS, SAMPLE_CONSUMERS_CHAIN } from '../../../contracts/sample-addresses'

/** A token that is known by its address, and the currency that it counts as. */
export interface MainCoin {
  address: string
  symbol: string
  currency: string
}

/** A factory of pools of Uniswap v3’s kind, and its fees in millionths. */
export interface PoolFactory {
  title: string
  address: string
  fees: readonly number[]
}

/** Where a token’s pools are looked for. The first coins are the better quotes. */
export interface KnownChain {
  factories: readonly PoolFactory[]
  coins: readonly MainCoin[]
  /** Set if its tokens are made up, so that the demo market prices them. */
  isDemo?: boolean
}

const uniswap = (address = '0x1F98431c8aD98523631AE4a59f267346ea31F984', moreFees: readonly number[] = []) => ({
  title: 'Uniswap v3',
  address,
  fees: [100, ...moreFees, 500, 3000, 10_000],
})
const PANCAKE = { title: 'PancakeSwap v3', address: '0x0BFbCF9fa4f9C56B0F40a671Ad40E0805A091865', fees: [100, 500, 2500, 10_000] }

const WRAPPED: Readonly<Record<string, string>> = { WETH: 'ETH', WBNB: 'BNB', WAVAX: 'AVAX', WPOL: 'POL', WBTC: 'BTC', cbBTC: 'BTC' }

const coins = (addresses: Record<string, string>): MainCoin[] =>
  Object.entries(addresses).map(([symbol, address]) => ({ address, symbol, currency: WRAPPED[symbol] ?? symbol }))

/** The addresses are those of Uniswap’s SDK and default token list, and of PancakeSwap’s SDK. */
const KNOWN_CHAINS: Readonly<Record<string, KnownChain>> = {
  'eip155:1': {
    factories: [uniswap(), PANCAKE],
    coins: coins({
      USDC: '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48',
      USDT: '0xdAC17F958D2ee523a2206206994597C13D831ec7',
      WETH: '0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2',
      WBTC: '0x2260FAC5E5542a773Aa44fBCfeDf7C193bc2C599',
    }),
  },
  'eip155:10': {
    factories: [uniswap()],
    coins: coins({
      USDC: '0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85',
      USDT: '0x94b008aA00579c1307B0EF2c499aD98a8ce58e58',
      WETH: '0x4200000000000000000000000000000000000006',
    }),
  },
  'eip155:56': {
    factories: [PANCAKE, uniswap('0xdB1d10011AD0Ff90774D0C6Bb92e5C5c8b4461F7')],
    coins: coins({
      USDT: '0x55d398326f99059fF775485246999027B3197955',
      USDC: '0x8AC76a51cc950d9822D68b83fE1Ad97B32Cd580d',
      WBNB: '0xbb4CdB9CBd36B01bD1cBaEBF2De08d9173bc095c',
    }),
  },
  'eip155:137': {
    factories: [uniswap()],
    coins: coins({
      USDC: '0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359',
      USDT: '0xc2132D05D31c914a87C6611C10748AEb04B58e8F',
      WETH: '0x7ceB23fD6bC0adD59E62ac25578270cFf1b9f619',
      WPOL: '0x0d500B1d8E8eF31E21C99d1Db9A6444d3ADf1270',
    }),
  },
  'eip155:8453': {
    factories: [uniswap('0x33128a8fC17869897dcE68Ed026d694621f6FDfD', [200, 300, 400]), PANCAKE],
    coins: coins({
      USDC: '0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913',
      WETH: '0x4200000000000000000000000000000000000006',
      cbBTC: '0xcbB7C0000aB88B473b1f5aFd9ef808440eed33Bf',
    }),
  },
  'eip155:42161': {
    factories: [uniswap(), PANCAKE],
    coins: coins({
      USDC: '0xaf88d065e77c8cC2239327C5EDb3A432268e5831',
      USDT: '0xFd086bC7CD5C481DCC9C85ebE478A1C0b69FCbb9',
      WETH: '0x82aF49447D8a07e3bd95BD0d56f35241523fBab1',
      WBTC: '0x2f2a2543B76A4166549F7aaB2e75Bef0aefC5B0f',
    }),
  },
  [SAMPLE_CONSUMERS_CHAIN]: {
    factories: [{ ...uniswap(DEMO_CONTRACTS.factory), title: 'Demo' }],
    coins: coins({ WETH: DEMO_CONTRACTS.weth }),
    isDemo: true,
  },
  'eip155:43114': {
    factories: [uniswap('0x740b1c1de25031C31FF4fC9A62f554A55cdC1baD')],
    coins: coins({
      USDC: '0xB97EF9Ef8734C71904D8002F8b6Bc66Dd9c48a6E',
      USDT: '0x9702230A8Ea53601f5cD2dc00fDBc13d4dF4A8c7',
      WAVAX: '0xB31f66AA3C1e785363F0875A1B74E27b85FD66c7',
    }),
  },
}

/** Returns what is known of a chain. On any other chain, a pool or a vault can still be added by its own address. */
export const knownChain = (id: string): KnownChain => KNOWN_CHAINS[id] ?? { factories: [], coins: [] }

/** Returns the currency for which a token with this symbol would like to be taken, if that is a main one. */
export const mainCurrencyOf = (symbol: string): string | undefined => /^W?(ETH|BTC|BNB|AVAX|POL|USDC|USDT|USD|EUR)$/.exec(symbol)?.[1]
