import { EXCHANGE_IDS, exchanges } from '../../../../bricks/kit/exchanges'
import { CITIES } from './cities'
import type { Kind, Words } from './meaning'

const COINS = `BTC,bitcoin,bitcoins,xbt ETH,ethereum,ether SOL,solana DOT,polkadot KSM,kusama PHA,phala LINK,chainlink DOGE,dogecoin
  AVAX,avalanche XRP,ripple ADA,cardano BNB,binance_coin LTC,litecoin 1INCH UNI,uniswap AAVE ATOM,cosmos ARB,arbitrum OP,optimism
  POL,polygon MATIC TRX,tron TON,toncoin SHIB,shiba,shiba_inu PEPE XMR,monero XLM,stellar BCH,bitcoin_cash ETC,ethereum_classic NEAR
  SUI APT,aptos ALGO,algorand FIL,filecoin XTZ,tezos HBAR,hedera ICP INJ TIA,celestia MKR CRV LDO SNX GRT ZEC,zcash CELO BONK WIF WBTC
  STETH PAXG,pax_gold USDT,tether USDC,usd_coin DAI`

const FIATS =
  'USD,$ EUR,€,euro,euros GBP,£ CHF JPY,¥,yen AUD,australian_dollar,australian_dollars CAD,canadian_dollar,canadian_dollars BRL,r_$ INR,₹,rupees MXN KRW CNY SEK NOK DKK PLN SGD NZD ZAR'

/** Coins that are meant to be worth a dollar. */
export const STABLE_COINS = ['USDT', 'USDC', 'DAI']

/** The chains that a sentence may name, and the coin that each counts balances in. */
export const CHAINS = [
  { id: 'eip155:31337', name: 'the local chain', coin: 'ETH' },
  { id: 'eip155:1', name: 'Ethereum', coin: 'ETH' },
  { id: 'eip155:11155111', name: 'Sepolia', coin: 'ETH' },
  { id: 'eip155:8453', name: 'Base', coin: 'ETH' },
  { id: 'eip155:84532', name: 'Base Sepolia', coin: 'ETH' },
  { id: 'eip155:42161', name: 'Arbitrum', coin: 'ETH' },
  { id: 'eip155:10', name: 'Optimism', coin: 'ETH' },
  { id: 'eip155:137', name: 'Polygon', coin: 'POL' },
  { id: 'eip155:43114', name: 'Avalanche', coin: 'AVAX' },
  { id: 'eip155:56', name: 'BSC', coin: 'BNB' },
] as const

const phrase = (name: string) => name.replaceAll(' ', '_')
const symbols = (kind: Kind, list: string): Words =>
  Object.fromEntries(list.split(/\s+/).map((row) => [`${kind}:${row.split(',')[0]}`, row.replaceAll(',', ' ')]))

/** Names and signs, which are the same in every language. */
export const names: Words = {
  ...Object.fromEntries(CHAINS.map(({ id, name }) => [`chain:${id}`, phrase(name)])),
  'chain:eip155:1': 'mainnet ethereum_mainnet',
  ...symbols('coin', COINS),
  ...symbols('fiat', FIATS),
  ...Object.fromEntries(EXCHANGE_IDS.map((id) => [`exchange:${id}`, `${id} ${phrase(exchanges[id].title)}`])),
  'exchange:gate': 'gate gate.io',
  ...Object.fromEntries([...CITIES].map(([name, { otherNames }]) => [`city:${name}`, `${phrase(name)} ${otherNames}`])),
  'zone:UTC': 'utc gmt',
  'zone:Europe/Berlin': 'cet cest mez mesz',
  'zone:America/New_York': 'est edt et eastern',
  'zone:America/Los_Angeles': 'pst pdt pt pacific',
  'zone:Asia/Tokyo': 'jst',
  'channel:discord': 'discord discord_webhook',
  'channel:slack': 'slack slack_webhook',
  'channel:telegram': 'telegram tg',
  'channel:webhook': 'webhook web_hook hook',
  unsent: 'sms text text_message call_me phone whatsapp signal teams twitter tweet matrix pushover ntfy',
  'gauge:°C': '°_c c celsius centigrade',
  'gauge:°F': '°_f f fahrenheit',
  'gauge:km/h': 'km_/_h kmh kph km_/_u',
  'gauge:mph': 'mph miles_per_hour',
  'gauge:m/s': 'm_/_s',
  'gauge:kn': 'kn kt kts knots knoten noeuds nudos nodi knopen',
  'gauge:mm': 'mm millimeter millimeters millimetres',
  'gauge:cm': 'cm',
  'gauge:inch': 'inch inches',
  demo: 'demo demo_market offline',
  degrees: '°',
  percent: '%',
  slash: '/',
  dash: '-',
  and: '& +',
  at: '@ =',
  to: '→ -_> =_>',
  above: '> >_= ≥',
  below: '< <_= ≤',
  not: '≠',
  'move:moves': '±',
  'move:rises': '↑ ▲ 📈',
  'move:falls': '↓ ▼ 📉',
}
