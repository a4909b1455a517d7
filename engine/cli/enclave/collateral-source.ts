import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { Hex } from '../../../bricks/kit/chains/hex'
import { systemClock } from '../../adapters/clock/system-clock'
import { createHttp } from '../../adapters/http'
import { fetchCollateral } from '../../adapters/intel/fetch-collateral'
import { type Platform, platformOf } from '../../adapters/intel/verify-quote'
import { type Collateral, collateralSchema } from '../../protocol/enclave/claim'
import { tryParseJson } from '../../protocol/enclave/event-log'
import { UsageError } from '../command'
import { readPlain } from '../read-graph'

/** Returns the collateral for a quote. @throws {Fault} `enclave_collateral`, `enclave_quote`. */
export type CollateralSource = (quote: Hex) => Promise<Collateral>

const fileSchema = z.union([collateralSchema, z.object({ collateral: collateralSchema }).transform(({ collateral }) => collateral)])
const ratedSchema = z.object({ id: z.string().toLowerCase(), fmspc: z.string().toLowerCase() })

/** Opens the values of `--collateral`: one service’s URL, or files, of which each covers one processor model. @throws {UsageError} */
export async function openCollateral(sources: readonly string[]): Promise<CollateralSource> {
  const url = sources.find((source) => /^https?:\/\//i.test(source))
  if (url !== undefined && (sources.length > 1 || !URL.canParse(url))) throw new UsageError('--collateral takes one URL, or files.')
  return url === undefined ? fromFiles(await Promise.all(sources.map(readCollateral))) : fromService(url)
}

async function readCollateral(file: string): Promise<Collateral> {
  const parsed = fileSchema.safeParse(await readPlain(file))
  if (parsed.success) return parsed.data
  throw new Fault('enclave_collateral', `${file} is not a file of collateral.`, {
    remedy: `Use a JSON object with the text fields ${Object.keys(collateralSchema.shape).join(', ')}.`,
  })
}

const fromFiles =
  (all: readonly Collateral[]): CollateralSource =>
  async (quote) => {
    const { tee, fmspc } = platformOf(quote)
    const found = all.find(({ tcb_info }) => {
      const rated = ratedSchema.safeParse(tryParseJson(tcb_info)).data
      return rated?.id === tee && rated.fmspc === fmspc
    })
    if (found) return found
    throw new Fault('enclave_collateral', `No --collateral file rates this processor, which is ${tee.toUpperCase()} with FMSPC ${fmspc}.`, {
      remedy: 'Add a file for it, or give the URL of a collateral service instead.',
    })
  }

function fromService(url: string): CollateralSource {
  const fetched = new Map<string, Promise<Collateral>>()
  async function fetchFor(platform: Platform) {
    // The SSRF guard protects a network from workflows. This service is the user’s own choice, so it may be private.
    const http = createHttp({ clock: systemClock, allow: () => true })
    try {
      return await fetchCollateral(http, url, platform)
    } finally {
      await http.close()
    }
  }
  return async (quote) => {
    const platform = platformOf(quote)
    const key = JSON.stringify(platform)
    const collateral = fetched.get(key) ?? fetchFor(platform)
    fetched.set(key, collateral)
    return collateral
  }
}
