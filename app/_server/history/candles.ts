import { fetchCandlePage } from '@/engine/core'
import { allowedAddresses, createHttp, ssrfExemptionFor } from '@/engine/server'
import type { Call, Reply } from '../http/use-case'
import { hostLimits } from '../installation'

/** Fetches a page of candles for a browser. The request counts against the same rate limit per host as the workers’ requests. */
export async function listCandles({ query }: Call<'listCandles'>): Reply<'listCandles'> {
  const http = createHttp({ clock: { nowMs: () => Date.now() }, ...hostLimits(), allow: ssrfExemptionFor(allowedAddresses()) })
  try {
    return { candles: await fetchCandlePage(http, query) }
  } finally {
    await http.close()
  }
}
