import { DEMO_HOST } from '../../bricks/kit/http/demo-host'
import { type City, cities } from './cities'

/** Measured from several places: https://arbitron.app/learn/crypto-exchange-server-locations */
const measuredCities = {
  'api.binance.com': 'Tokyo',
  'api.bitget.com': 'Tokyo',
  'api.gateio.ws': 'Tokyo',
  'api.huobi.pro': 'Tokyo',
  'api.kucoin.com': 'Tokyo',
  'www.okx.com': 'Hong Kong',
}

/** The city of each data source’s servers, where it is known. */
const cityOf: Readonly<Record<string, string>> = {
  ...measuredCities,
  // https://bybit-exchange.github.io/docs/faq
  'api.bybit.com': 'Singapore',
  // The demo market is simulated, and so is its location.
  [DEMO_HOST]: 'Frankfurt',
  // https://docs.kraken.com/exchange/guides/general/colocation.md
  'api.kraken.com': 'London',
}

/** Returns the location of a source’s servers, or undefined if it is unknown. */
function locateSource(host: string): City | undefined {
  const city = Object.hasOwn(cityOf, host) ? cityOf[host] : undefined
  return cities.find(({ name }) => name === city)
}

type Coordinates = Pick<City, 'lat' | 'lon'>

const earthKm = 6_371
/** Light in fibre, km per ms. */
const kmPerMs = 200
/** The ratio of cable length to great-circle distance. */
const ROUTE_DETOUR_FACTOR = 1.5
/** The fixed latency of processing and the last mile, ms. */
const minMs = 5

/** Estimates the round-trip time between two places from their distance alone, ms. */
export function roundTripMs(one: Coordinates, other: Coordinates): number {
  const radians = (degrees: number) => (degrees * Math.PI) / 180
  const [lat, otherLat] = [radians(one.lat), radians(other.lat)]
  const haversine = (angle: number) => Math.sin(angle / 2) ** 2
  const part = haversine(otherLat - lat) + Math.cos(lat) * Math.cos(otherLat) * haversine(radians(other.lon - one.lon))
  const km = 2 * earthKm * Math.asin(Math.min(1, Math.sqrt(part)))
  return minMs + (2 * km * ROUTE_DETOUR_FACTOR) / kmPerMs
}

/** The fields of a worker that latency estimates need. */
interface LocatedWorker {
  city: string
  region: string
  stakePha: number
}

/** The latency from workers to a workflow’s sources. */
export interface LatencyEstimate {
  /** Sources with no published or measured location. They are left out of the estimate. */
  unplaced: string[]
  /** Each region’s stake, by which committees are drawn, and its mean round-trip time in ms (null if no source’s location is known). */
  regions: { region: string; eligible: number; stakePha: number; latencyMs: number | null }[]
}

/** Estimates each region’s mean round-trip time to a workflow’s sources, weighted by stake. */
export function estimateLatency(workers: readonly LocatedWorker[], hosts: readonly string[]): LatencyEstimate {
  const locations = hosts.flatMap((host) => locateSource(host) ?? [])
  const fromCity = new Map(
    cities.map((city) => [city.name, locations.reduce((sum, location) => sum + roundTripMs(city, location), 0) / locations.length]),
  )
  const sums = new Map<string, { eligible: number; stakePha: number; weightedLatencyMs: number }>()
  for (const { city, region, stakePha } of workers) {
    const sum = sums.get(region) ?? { eligible: 0, stakePha: 0, weightedLatencyMs: 0 }
    sums.set(region, sum)
    sum.eligible++
    sum.stakePha += stakePha
    sum.weightedLatencyMs += stakePha * (fromCity.get(city) ?? 0)
  }
  return {
    unplaced: hosts.filter((host) => locateSource(host) === undefined),
    regions: [...sums]
      .map(([region, { weightedLatencyMs, ...sum }]) => ({
        region,
        ...sum,
        latencyMs: locations.length === 0 ? null : weightedLatencyMs / sum.stakePha,
      }))
      .sort((one, other) => other.eligible - one.eligible),
  }
}
