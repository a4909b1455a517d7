/** Confirming a source by its chain and address. */

export {
  type AddressQuery,
  type AddressQuestion,
  type AddressResult,
  addressGuardsSchema,
  addressQuerySchema,
  type Candidate,
} from './candidate'
export { describeExcess, describeThinning, findEntryDeparture, hasSameTokens } from './compare-entries'
export { PROBE_HOSTS } from './markets'
export { probeAddress } from './probe-address'
export { priceEntriesIn, storePriceSources, wireQuotePrices } from './quote-prices'
