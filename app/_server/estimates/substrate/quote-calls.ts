import { formatPlanck } from '@/app/_format/planck'
import type { SubstrateCost } from '@/app/_schemas'
import { Fault, type Hex } from '@/bricks/kit'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'
import { isMessageCall } from '@/bricks/kit/substrate/call-payload'
import { type BundleContent, findBrick } from '@/engine/core'
import { isProxyOf, type NeedsReader, readDeliveryFee, readSpendable, type SubstrateChain } from '@/engine/server'
import { catalogue } from '../../catalogue'

/** A Substrate call of a workflow. `payload` is unknown if its arguments are wired and no dry run gave them. */
export interface QuotedCall {
  payload: Hex | undefined
  isMessage: boolean
  onBehalfOf: Hex | undefined
}

type CallsQuote = Pick<SubstrateCost, 'deliveryFeePlanck' | 'warnings'>

/** A call’s payload depends on none of these. */
const NO_RUN = { nowMs: 0, deployment: '0x', bundle: '0x', run: '0x' } as const

/** Lists the calls that these nodes make. `payloads` are those of a dry run, by node. */
export function listCalls({ plan }: BundleContent, nodes: readonly string[], payloads: Readonly<Record<string, Hex>>): QuotedCall[] {
  return plan.steps.flatMap(({ id, brick, version, config }) => {
    const settle = nodes.includes(id) ? findBrick(catalogue, brick, version)?.settle : undefined
    if (!settle?.extrinsic) return []
    const [pallet = '', name = ''] = settle.extrinsic(config).name.split('.')
    const call = { isMessage: isMessageCall({ pallet, name }), onBehalfOf: settle.onBehalfOf?.(config) }
    if (Object.hasOwn(payloads, id)) return { ...call, payload: payloads[id] }
    try {
      return { ...call, payload: settle.call({ config, inputs: {}, inputTypes: {}, ...NO_RUN }).data }
    } catch (error) {
      if (error instanceof Fault) return { ...call, payload: undefined }
      throw error
    }
  })
}

/**
 * Returns the XCM delivery fees of a run, and warns about what the owner must provide for its calls: proxies, and funds for those fees.
 * `account` is the deployment’s, once it exists.
 */
export async function quoteCalls(
  chain: NeedsReader & Pick<SubstrateChain, 'head'>,
  calls: readonly QuotedCall[],
  account: Hex | undefined,
): Promise<CallsQuote> {
  const messages = calls.filter(({ isMessage }) => isMessage)
  const proxied = new Set(calls.flatMap(({ onBehalfOf }) => onBehalfOf ?? []))
  if (messages.length + proxied.size === 0) return { warnings: [] }
  const { name, token, ss58Prefix } = chain.settings
  const { hash } = await chain.head()
  const own = `the deployment’s account${account ? ` ${encodeSs58(account, ss58Prefix)}` : ''}`
  const when = account ? '' : ' The deployment’s page shows its address once it is open.'
  const warnings: CallsQuote['warnings'] = []
  for (const real of proxied)
    if (!account || !(await isProxyOf(chain, account, real, hash)))
      warnings.push({
        code: 'proxy_missing',
        message: `The deployment is not yet a proxy of ${encodeSs58(real, ss58Prefix)}. Until it is, a run that makes a call for that account writes nothing to ${name}.`,
        remedy: `From that account, add ${own} as a proxy without a delay.${when}`,
      })
  if (messages.length === 0) return { warnings }
  const fees = await Promise.all(messages.map(({ payload }) => (payload ? readDeliveryFee(chain, payload, hash) : null)))
  for (const real of new Set(messages.map(({ onBehalfOf }) => onBehalfOf))) {
    const fee = sumOf(fees.filter((_, index) => messages[index]?.onBehalfOf === real))
    const payer = real ?? account
    if (fee !== null && fee <= (payer ? await readSpendable(chain, payer, hash) : 0n)) continue
    const charge =
      fee === null
        ? 'may charge an XCM delivery fee in each run, whose amount could not be determined'
        : `charges an XCM delivery fee of ${formatPlanck(fee, token)} in each run`
    warnings.push({
      code: 'xcm_fee_unfunded',
      message: `${name} ${charge}. The sending account pays it, not the relayer.`,
      remedy: real ? `Keep ${token.symbol} in ${encodeSs58(real, ss58Prefix)}.` : `Send ${token.symbol} to ${own}.${when}`,
    })
  }
  return { deliveryFeePlanck: sumOf(fees)?.toString() ?? null, warnings }
}

const sumOf = (fees: readonly (bigint | null)[]): bigint | null =>
  fees.reduce((sum, fee) => (sum === null || fee === null ? null : sum + fee), 0n)
