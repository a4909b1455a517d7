import * as z from 'zod'
import { pairSetting, splitPair, truncate } from '../../../../bricks/kit'
import { EXCHANGE_IDS, type ExchangeId, exchanges } from '../../../../bricks/kit/exchanges'
import { isChainEntry, otherQuotesOf, quotePortOf } from '../../../../bricks/kit/sources/entry-traits'
import { MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { type PriceEntry, priceEntrySchemas } from '../../../../bricks/kit/sources/price-entries'
import { sourceEntrySchema } from '../../../../bricks/kit/sources/schema'
import { type Catalogue, newestBrick } from '../../compile/catalogue'
import { unchosenMinimum } from '../../compile/min-sources'
import type { Graph, GraphNode } from '../../graph/graph'
import { placeProposedRange } from '../entries/proposed-range'
import type { AddressResult } from './candidate'
import { knownChain } from './known-chains'

type Settings = GraphNode['config']
type QuoteMarkets = AddressResult['quoteMarkets']

const ORACLE = 'price-oracle'
const ROW_HEIGHT = 240
const MAX_MARKETS = 5
const DOLLAR_MARKETS: ExchangeId[] = ['coinbase', 'kraken', 'bitstamp', 'gemini', 'bitfinex', 'cryptocom']

/** Coinbase treats USDC as dollars, so it has no market between them. */
const USUAL_MARKETS: Readonly<Record<string, ExchangeId[]>> = {
  ETH: DOLLAR_MARKETS,
  BTC: DOLLAR_MARKETS,
  USDC: ['kraken', 'bitstamp', 'bitfinex'],
  USDT: ['kraken', 'bitstamp', 'bitfinex', 'coinbase', 'cryptocom'],
}

/** Returns the exchanges that are asked for a currency’s dollar price. Those that quote dollars come first. */
export const usualMarketsOf = (currency: string): ExchangeId[] =>
  USUAL_MARKETS[currency] ?? [...DOLLAR_MARKETS, ...EXCHANGE_IDS.filter((id) => exchanges[id].dollars && id !== 'binanceus')]

const priceEntry = z.discriminatedUnion('kind', priceEntrySchemas)
const entriesIn = ({ sources }: Settings) => (Array.isArray(sources) ? sources : [])

/** Returns the valid entries of a Sources brick that are not URLs. */
export const priceEntriesIn = (settings: Settings): PriceEntry[] =>
  entriesIn(settings).flatMap((entry) => priceEntry.safeParse(entry).data ?? [])

/** Adds entries to a Sources brick, or replaces the one at `index`, and wires the prices of their quote currencies. */
export function storePriceSources(
  graph: Graph,
  id: string,
  { pair, entries, quoteMarkets }: { pair: string; entries: readonly PriceEntry[]; quoteMarkets?: QuoteMarkets | undefined },
  catalogue: Catalogue,
  index?: number,
): Graph {
  const node = graph.nodes.find((each) => each.id === id)
  if (!node) return graph
  const before = entriesIn(node.config)
  const kept = index === undefined ? before : before.toSpliced(index, 1)
  const taken = kept.flatMap((entry) => z.object({ name: z.string() }).safeParse(entry).data?.name ?? [])
  const named = entries.map((entry) => {
    const name = freeName(entry.name, taken)
    taken.push(name)
    // The round trip drops undefined fields, which a graph cannot hold.
    return JSON.parse(JSON.stringify({ ...entry, name }))
  })
  const config = { ...node.config, pair, sources: kept.toSpliced(index ?? kept.length, 0, ...named) }
  const stored = { ...graph, nodes: graph.nodes.map((each) => (each === node ? { ...node, config } : each)) }
  return wireQuotePrices(placeProposedRange(stored, id), id, catalogue, quoteMarkets)
}

/** Returns a name that no other entry has. */
export function freeName(wanted: string, taken: readonly string[]): string {
  let name = truncate(wanted, MAX_NAME_LENGTH)
  for (let n = 2; taken.includes(name); n++) name = `${truncate(wanted, MAX_NAME_LENGTH - 4)} (${n})`
  return name
}

/**
 * Gives each quote currency of a Sources brick a Price oracle, and removes a Price oracle that only an input which is gone has used. A brick
 * of another kind that the user has wired there stays. Nothing changes while the brick’s pair or one of its entries is invalid.
 */
export function wireQuotePrices(graph: Graph, id: string, catalogue: Catalogue, quoteMarkets: QuoteMarkets = {}): Graph {
  const node = graph.nodes.find((each) => each.id === id)
  const settings = z.object({ pair: pairSetting(), sources: sourceEntrySchema.array() }).safeParse(node?.config).data
  const version = newestBrick(catalogue, ORACLE)?.version
  if (!node || !settings || version === undefined) return graph
  const { quote } = splitPair(settings.pair)
  const currencies = otherQuotesOf(settings)
  const fits = ({ from, to }: Graph['wires'][number]) => {
    const giver = graph.nodes.find((each) => each.id === from.node)
    const currency = currencies.find((each) => quotePortOf(each) === to.port)
    return currency !== undefined && (giver?.brick !== ORACLE || giver.config.pair === `${currency}/${quote}`)
  }
  const stale = graph.wires.filter((wire) => wire.to.node === id && wire.to.port.startsWith(quotePortOf('')) && !fits(wire))
  let wires = graph.wires.filter((wire) => !stale.includes(wire))
  const isUnused = ({ id, brick }: GraphNode) =>
    brick === ORACLE && stale.some(({ from }) => from.node === id) && !wires.some(({ from }) => from.node === id)
  const unused = graph.nodes.filter(isUnused).map((each) => each.id)
  const nodes = graph.nodes.filter((each) => !unused.includes(each.id))
  wires = wires.filter(({ to }) => !unused.includes(to.node))

  const demo = settings.sources.some((entry) => (isChainEntry(entry) ? knownChain(entry.chain).isDemo : 'demo' in entry && entry.demo))
  const run = wires.find(({ to }) => to.node === id && to.port === 'run')?.from
  for (const currency of currencies) {
    const to = { node: id, port: quotePortOf(currency) }
    if (wires.some((wire) => wire.to.node === id && wire.to.port === to.port)) continue
    let oracle = `${currency}-${quote}`.toLowerCase().replace(/^(?=\d)/, 'price-')
    while (nodes.some((each) => each.id === oracle)) oracle += '-2'
    const config = { ...oracleSettings(currency, quote, quoteMarkets), ...(demo && { demo }) }
    const position = freePosition(nodes, nodes.find((each) => each.id === run?.node) ?? node)
    nodes.splice(nodes.indexOf(node), 0, { id: oracle, brick: ORACLE, version, config, position })
    wires.push(...(run ? [{ from: run, to: { node: oracle, port: 'run' } }] : []), { from: { node: oracle, port: 'price' }, to })
  }
  const groups = graph.meta.groups?.map((group) => ({ ...group, nodes: group.nodes.filter((each) => !unused.includes(each)) }))
  return { ...graph, nodes, wires, meta: { ...graph.meta, ...(groups && { groups: groups.filter((group) => group.nodes.length > 0) }) } }
}

/** Exchanges list most currencies only against the dollar, so any other pair is inverted or crossed. */
function oracleSettings(currency: string, quote: string, quoteMarkets: QuoteMarkets): Settings {
  const marketsOf = (each: string) => USUAL_MARKETS[each] ?? quoteMarkets[each]?.slice(0, MAX_MARKETS) ?? DOLLAR_MARKETS
  const [first = [], second = first] = [currency, quote].filter((each) => each !== 'USD').map(marketsOf)
  const shared = first.filter((id) => second.includes(id))
  const sources = shared.length >= 2 ? shared : [...new Set([...first, ...second])]
  return {
    pair: `${currency}/${quote}`,
    sources,
    ...unchosenMinimum(Math.max(shared.length, 2)),
    ...(sources.some((id) => exchanges[id].dollars) && { convertTether: true }),
    ...(currency === 'USD' ? { inverse: true } : quote !== 'USD' && { via: 'USD' }),
  }
}

/** Returns the first free place below a brick. */
function freePosition(nodes: readonly GraphNode[], { position: { x, y } }: GraphNode): GraphNode['position'] {
  const isTaken = (top: number) => nodes.some(({ position }) => Math.abs(position.x - x) < 200 && Math.abs(position.y - top) < ROW_HEIGHT)
  let top = y + ROW_HEIGHT
  while (isTaken(top)) top += ROW_HEIGHT
  return { x, y: top }
}
