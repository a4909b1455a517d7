import { formatEther, formatGwei, parseEther } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain } from '../../interfaces'
import { defaultFeeCapOf, gasLimitFor, LEAST_GAS_MARGIN } from '../../protocol/settle/gas'
import { TransactionRejected } from '../../protocol/settle/rejections/rejected'

/** Geth rounds the cap in its error to two decimals of a coin. */
const ROUNDING_WEI = parseEther('0.005')

/** The cap that each chain’s nodes have last named. It only decides when they are asked, so it needs no expiry. */
const namedCaps = new WeakMap<Chain, bigint>()

/** Remembers and returns the highest fee cap of a chain’s nodes, if each of them has named one in this error. */
export function learnFeeCap(chain: Chain, error: Fault): bigint | undefined {
  if (!(error instanceof TransactionRejected) || error.rejections.some(({ maxTotalFeeWei }) => maxTotalFeeWei === undefined))
    return undefined
  const capWei = error.rejections.reduce((max, { maxTotalFeeWei = 0n }) => (maxTotalFeeWei > max ? maxTotalFeeWei : max), 0n)
  namedCaps.set(chain, capWei)
  return capWei
}

/**
 * Checks, before a call takes a nonce, that it can meet the nodes’ fee cap at the current gas price. Providers choose their own cap, so a
 * call above the expected one is only refused once the nodes confirm it.
 * @throws {Fault} `fee_above_node_cap`, or the fault of a failed RPC request.
 */
export async function checkFeeCap(chain: Chain, estimate: bigint, maxFeePerGasWei: bigint): Promise<void> {
  const { id, name } = chain.settings
  const gas = gasLimitFor(estimate, LEAST_GAS_MARGIN)
  const expectedWei = namedCaps.get(chain) ?? defaultFeeCapOf(id)
  if (expectedWei === null || gas * maxFeePerGasWei <= expectedWei) return
  const priceWei = await chain.gasPriceWei()
  const capWei = gas * priceWei > expectedWei ? await askFeeCap(chain, gas) : undefined
  if (capWei === undefined || gas * priceWei <= capWei + ROUNDING_WEI) return
  throw new Fault(
    'fee_above_node_cap',
    `A transaction of ${gas.toLocaleString('en-US')} gas exceeds the fee cap of ${formatEther(capWei)} of the RPC nodes of ${name} while gas costs more than ${Number(Number(formatGwei(capWei / gas)).toPrecision(3))} gwei.`,
    { remedy: 'Nothing was sent. Wait until gas is cheaper, or add an RPC node with a higher fee cap.', retry: true },
  )
}

/**
 * No RPC method returns the cap, but Geth checks it before the nonce. So the nodes are offered an empty transfer with this gas limit and a
 * used nonce, which cannot be mined. Any other answer than a cap leaves the decision to the real transaction.
 */
async function askFeeCap(chain: Chain, gas: bigint): Promise<bigint | undefined> {
  if ((await chain.nonce(chain.relayer, 'latest')) === 0) return undefined
  const { raw } = await chain.sign({ to: chain.relayer, data: '0x', gas }, 0)
  return chain.broadcast(raw).then(
    () => undefined,
    (error: unknown) => learnFeeCap(chain, Fault.from(error)),
  )
}
